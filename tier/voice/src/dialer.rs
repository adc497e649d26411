//! The commands for calls, common to the SIP dialer and the simulated one.

use async_trait::async_trait;
use audio::{LocalEndpoint, RemoteEndpoint};

use crate::{Caller, Number, Prefixes};

/// The parties that a dialer keeps at once: two for each of 1,000 agents, and 2,000 callers who wait.
pub const PARTIES_MAX: usize = 4_000;

/// One end of a call. A dialer never reuses an id.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Party(pub u64);

/// All that another dialer of the same account needs to hang up or adopt a party. It contains the party's number, and
/// the keys of its audio.
#[derive(Clone, PartialEq, Eq)]
pub struct SavedDialog(pub String);

impl std::fmt::Debug for SavedDialog {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str("SavedDialog(..)")
    }
}

/// A party that a previous dialer had connected to a media server.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Adopted {
    /// The id that it had before.
    pub party: Party,
    /// The media server's end when it was saved.
    pub local: LocalEndpoint,
    /// Its own end when it was saved, unless that was not negotiated yet.
    pub remote: Option<RemoteEndpoint>,
}

/// A phone to ring.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Ring {
    /// The number to dial.
    pub to: Number,
    /// The caller that the phone shows. An outside phone gets our own number, and this as a name alone.
    pub shown: Caller,
    /// Our own number for this call. `None` stands for the account's.
    pub from: Option<Number>,
    /// The party that it will probably be joined to, so that both agree on a codec. This does not join them.
    pub with: Option<Party>,
}

/// The refusal for an incoming party that nobody has answered. Any other party is just hung up.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reason {
    /// There is no room for the call.
    Busy,
    /// The installation is overloaded, and the caller may try again soon.
    Overloaded,
    /// Nobody takes the call now.
    Unavailable,
    /// The call is not wanted.
    Declined,
}

/// The reason for which a dialer refuses a command.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum Refusal {
    /// The number starts with none of the allowed prefixes.
    #[error("the number starts with none of the allowed prefixes")]
    Forbidden,
    /// [`PARTIES_MAX`] is reached.
    #[error("too many calls at once")]
    Full,
    /// A party has ended, or the dialer has stopped.
    #[error("the party has hung up")]
    Gone,
    /// A phone that we ring has not answered yet.
    #[error("the party has not answered")]
    Unanswered,
    /// The phones have no codec in common. Both stay connected, and are parked.
    #[error("the phones have no codec in common")]
    NoCommonCodec,
}

/// Rings, joins and hangs up phones. The results arrive as [`Events`](crate::Events).
#[async_trait]
pub trait Dialer: Send + Sync + 'static {
    /// Rings a phone until it answers, refuses or is hung up. It returns at once, without waiting for the network; another
    /// task may read the party's first event before that.
    async fn ring(&self, ring: Ring) -> Result<Party, Refusal>;

    /// Rings a phone like [`ring`](Self::ring), with its audio at a media server. [`Event::Media`](crate::Event::Media)
    /// comes before `Answered`, and earlier if the network plays something. Such a party is never joined or parked.
    async fn ring_with_media(&self, ring: Ring, local: LocalEndpoint) -> Result<Party, Refusal>;

    /// Sends a party's audio to a media server: it answers an incoming party, moves a connected one, and moves a ringing
    /// one once that answers. It returns at once, and repeating it is harmless. [`Event::Media`](crate::Event::Media)
    /// follows, or `Ended` if the party cannot use the endpoint.
    async fn connect_media(&self, party: Party, local: LocalEndpoint) -> Result<(), Refusal>;

    /// Takes over a party that a previous dialer had connected to a media server, and tells it our address. It returns at
    /// once. `Ended` follows if the party has hung up meanwhile. Any other saved party is [`Refusal::Gone`].
    async fn adopt(&self, dialog: SavedDialog) -> Result<Adopted, Refusal>;

    /// Lets two parties hear each other, and returns when they do. An incoming party is answered by it, and a previous
    /// partner of either is parked.
    async fn join(&self, one: Party, other: Party) -> Result<(), Refusal>;

    /// Keeps a party connected and in silence, and so its partner. An incoming party that is not answered rings on.
    async fn park(&self, party: Party) -> Result<(), Refusal>;

    /// Ends a party in any state. Its partner is parked.
    async fn hang_up(&self, party: Party, reason: Reason);

    /// The dialog of a connected party, if that would outlast this process.
    async fn save(&self, party: Party) -> Option<SavedDialog>;

    /// Hangs up a party that a previous dialer has left behind.
    async fn hang_up_saved(&self, dialog: SavedDialog);

    /// Replaces what may be dialled. No call is disturbed.
    fn allow(&self, prefixes: Prefixes);

    /// The parties that have not ended.
    fn parties(&self) -> usize;

    /// Takes no more calls, and ends every party but those that are joined or connected to a media server, which keep
    /// their audio and get no `Ended`. The events end, and the port is free when it returns.
    async fn stop(&self);
}
