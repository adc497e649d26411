//! A page's side of its parties. Any instance can serve it.

use audio::Key;
use media::TurnCredentials;
use messages::accounts::cluster_config;
use messages::base::signals::Topic;
use messages::voice::browser_phones::page::{self, Offer};
use messages::voice::browser_phones::{self, PartyId, Purpose, Stage};
use messages::voice::calls::{self, Customer};
use messages::{Store, wording};
use std::time::Duration;
use web_base::api::{answers, requests};
use web_base::{Problem, Result, Tier};

/// A browser's offer for one audio track has about 1.5 kB.
const OFFER_BYTES_MAX: usize = 16 * 1024;
/// Time for the switchboard to answer an offer. The page then makes another.
const ANSWER_MAX: Duration = Duration::from_secs(6);

requests! {
    pub struct ConnectBrowser {
        id: PartyId,
        offer: Offer,
    }

    pub struct PressKeys {
        id: PartyId,
        /// Digits, `*` and `#`.
        keys: String,
    }
}

answers! {
    /// A call for which a user's browser rings, or in which it takes part.
    pub struct BrowserParty {
        #[serde(flatten)]
        id: PartyId,
        /// The cluster's id of the call.
        routing: String,
        purpose: Purpose,
        is_answered: bool,
        /// The window that has its audio; empty if none has.
        window: String,
        /// The page connects again whenever this changes.
        moves: i64,
        /// The name of the agent who consults the user, or to whom the user listens; optional.
        colleague: String,
        /// The customer's name or number, in a call that is not the user's own.
        customer: String,
    }

    /// The media server's answer to a WebRTC offer.
    pub struct BrowserAnswer {
        sdp: String,
        /// The relays that the browser may use if it has no direct path.
        ice_servers: Vec<IceServer>,
    }

    pub struct IceServer {
        urls: Vec<String>,
        username: String,
        credential: String,
    }
}

impl BrowserAnswer {
    pub(super) fn new(tier: &Tier, user: &str, sdp: String) -> Self {
        let credentials = tier.config.turn.iter().map(|turn| turn.credentials(user, tier.store.now()));
        let server =
            |TurnCredentials { urls, username, credential }| IceServer { urls, username, credential };
        Self { sdp, ice_servers: credentials.map(server).collect() }
    }
}

pub async fn list(store: &Store, user: &str) -> Result<Vec<BrowserParty>> {
    let mut parties = Vec::new();
    for (stored, routing) in page::list(store, user).await? {
        let Customer { name, number } = match stored.purpose {
            Purpose::Call => Customer::default(),
            _ => calls::call_state(store, &stored.conversation).await?.customer,
        };
        parties.push(BrowserParty {
            colleague: cluster_config::name(store, &stored.colleague).await?,
            customer: if name.is_empty() { number } else { name },
            id: PartyId { conversation: stored.conversation, party: stored.party },
            routing,
            purpose: stored.purpose,
            is_answered: stored.stage == Stage::Answered,
            window: stored.window_id,
            moves: stored.moves,
        });
    }
    Ok(parties)
}

pub(super) fn check_offer(sdp: &str) -> Result {
    if !sdp.starts_with("v=0") || sdp.len() > OFFER_BYTES_MAX || sdp.contains('\0') {
        return Err(Problem::invalid(format!("the offer must be SDP of at most {OFFER_BYTES_MAX} bytes")));
    }
    Ok(())
}

/// Passes an offer to the call's switchboard, and waits for the answer.
pub async fn connect(tier: &Tier, user: &str, request: ConnectBrowser) -> Result<BrowserAnswer> {
    let store = &tier.store;
    let ConnectBrowser { id, offer } = request;
    check_offer(&offer.sdp)?;
    let offer_number = page::offer(store, user, &id, &offer).await?;
    let answer = tokio::time::timeout(ANSWER_MAX, await_answer(store, &id, offer_number)).await;
    let sdp = answer
        .unwrap_or(Ok(None))?
        .ok_or_else(|| Problem::unavailable("the media server has not answered"))?;
    Ok(BrowserAnswer::new(tier, user, sdp))
}

/// `None` if the media server has none, or a newer offer has replaced this one.
async fn await_answer(store: &Store, id: &PartyId, offer_number: i64) -> Result<Option<String>> {
    let mut signals = store.subscribe(Topic::Browsers(&id.conversation));
    loop {
        signals.changed().await;
        let stored = browser_phones::get(store, id).await?.ok_or_else(|| Problem::unknown("call"))?;
        if stored.offer_number != offer_number {
            return Ok(None);
        }
        if stored.sdp_offer.is_empty() {
            return Ok(Some(stored.sdp_answer).filter(|sdp| !sdp.is_empty()));
        }
    }
}

/// The keys may be a card number, so no error repeats them.
pub async fn press(store: &Store, user: &str, PressKeys { id, keys }: PressKeys) -> Result {
    if keys.chars().any(|key| Key::from_char(key).is_none()) {
        return Err(Problem::wrong(wording!("not_on_keypad", "a keypad has only digits, * and #")));
    }
    Ok(page::press(store, user, &id, &keys).await?)
}
