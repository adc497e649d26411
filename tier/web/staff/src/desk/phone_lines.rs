//! The lines at which an agent can call, and the checks before a call.

use channels::Transport;
use channels::voice::{Carrier, ChosenBy, Dialable, Forbidden, Settings};
use messages::accounts::cluster_config;
use messages::customers::address::Kind;
use messages::customers::contacts::{self, trusted_identity};
use messages::lists::conversation_lists::Summary;
use messages::staff::phones::{self, Phone};
use messages::touchpoints::health;
use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use messages::voice::{browser_phones, calls};
use messages::{ContactId, Error, Wording, wording};
use web_base::Caller;
use web_base::api::answers;
use web_base::cluster::{Actor, directory};
use web_base::{Problem, Result};
use web_calls::pbx;
use web_services::live::capacity::{Rules, Shortage};

answers! {
    /// A touchpoint at which an agent can call.
    pub(crate) struct CallLine {
        touchpoint: String,
        is_simulated: bool,
        /// Whether it can ring a browser.
        carries_audio: bool,
        /// Whether its prefixes allow the agent's own phone.
        may_ring_own: bool,
    }
}

/// An enabled voice touchpoint.
pub(crate) struct Line {
    pub(crate) touchpoint_config: TouchpointConfig,
    pub settings: Settings,
}

/// The caller's own line, then those of its queues, then the others: a flow may lead a number to any queue.
/// A colleague's own line is not among them.
async fn own_lines(caller: &Caller, touchpoint_configs: &[TouchpointConfig]) -> Result<Vec<Line>> {
    let mut ranked = Vec::new();
    for touchpoint_config in touchpoint_configs.iter().filter(|_| !caller.agent().is_empty()) {
        let Some(settings) = touchpoint_config.calls() else { continue };
        let touchpoint = cluster_config::settings_of(caller.store(), &touchpoint_config.touchpoint).await?;
        let is_shared = touchpoint.dedicated_agent.is_empty();
        if is_shared || caller.is(&touchpoint.dedicated_agent) {
            let is_foreign = !caller.queues().await?.iter().any(|queue| touchpoint.queues.contains(queue));
            ranked.push((
                (is_shared, is_foreign, touchpoint.name),
                Line { touchpoint_config: touchpoint_config.clone(), settings },
            ));
        }
    }
    ranked.sort_by(|(one, _), (other, _)| one.cmp(other));
    Ok(ranked.into_iter().map(|(_, line)| line).collect())
}

/// The caller's lines, for the pages.
pub(crate) async fn list(caller: &Caller, touchpoint_configs: &[TouchpointConfig]) -> Result<Vec<CallLine>> {
    let own = phones::of_user(caller.store(), &caller.user.id).await?.normal;
    let shown = |Line { touchpoint_config, settings }| CallLine {
        carries_audio: settings.carries_audio,
        may_ring_own: settings.permit(&own, ChosenBy::Setting).is_ok(),
        is_simulated: touchpoint_config
            .connector()
            .is_ok_and(|one| matches!(one.transport, Transport::Calls(Carrier::Simulated))),
        touchpoint: touchpoint_config.touchpoint,
    };
    Ok(own_lines(caller, touchpoint_configs).await?.into_iter().map(shown).collect())
}

fn refusal(wording: Wording) -> Problem {
    Error::conflict(wording).into()
}

pub(crate) fn pbx_unreachable() -> Problem {
    refusal(wording!("exchange_away", "the PBX cannot be reached: try again, or tell an administrator"))
}

impl Line {
    pub(crate) async fn chosen(caller: &Caller, touchpoint: &str) -> Result<Self> {
        caller.check_id(touchpoint)?;
        let mut touchpoint_configs = touchpoint_configs::list(caller.store(), &caller.domain.id).await?;
        touchpoint_configs
            .retain(|touchpoint_config| touchpoint.is_empty() || touchpoint_config.touchpoint == touchpoint);
        own_lines(caller, &touchpoint_configs).await?.into_iter().next().ok_or_else(|| {
            refusal(wording!("no_line", "this phone line is disabled, or not yours: ask an administrator"))
        })
    }

    pub(crate) async fn check_phone(&self, caller: &Caller) -> Result {
        if self.settings.carries_audio && browser_phones::is_chosen(caller.store(), &caller.user.id).await? {
            return Ok(());
        }
        let Phone { normal, typed } = phones::of_user(caller.store(), &caller.user.id).await?;
        if normal.is_empty() {
            return Err(refusal(wording!(
                "no_own_phone",
                "you have no phone yet: give your extension or number"
            )));
        }
        match self.settings.permit(&normal, ChosenBy::Setting) {
            Ok(_) => Ok(()),
            Err(_) => Err(refusal(wording!(
                "forbidden_phone",
                "this line may not dial your phone, {typed}: change it, or ask an administrator to allow its prefix",
                typed
            ))),
        }
    }

    /// Whether the latest registration has failed, or the latest check of a trunk that has none.
    pub(crate) async fn is_failing(&self, caller: &Caller) -> Result<bool> {
        let all = health::list(caller.store(), &self.touchpoint_config.domain).await?;
        let mut own = all.iter().filter(|health| health.touchpoint == self.touchpoint_config.touchpoint);
        let is_failure = |cause: &str| {
            !cause.is_empty() && !outside::Cause::from_word(cause).is_some_and(pbx::has_working_trunk)
        };
        Ok(own.any(|health| health.direction == health::Direction::In && is_failure(&health.cause)))
    }

    /// The number of the queue that the call is about, or else of the agent's queues. Empty stands for the main one.
    pub(crate) async fn caller_id(&self, caller: &Caller, former: Option<&Summary>) -> Result<String> {
        let queue = former.map(|former| &former.conversation.queue).filter(|queue| !queue.is_empty());
        let number = match queue {
            Some(queue) => self.settings.caller_id(std::slice::from_ref(queue)),
            None => self.settings.caller_id(&caller.queues().await?),
        };
        Ok(number.unwrap_or_default().to_owned())
    }

    /// The typed number; or else that at which the previous conversation has its customer, or the contact's only one.
    pub(crate) async fn number(
        &self,
        caller: &Caller,
        typed: &str,
        root: &ContactId,
        former: Option<&Summary>,
    ) -> Result<Dialable> {
        let number = if typed.trim().is_empty() {
            let addresses = contacts::addresses(caller.store(), root).await?.into_iter();
            let own: Vec<String> =
                addresses.filter(|one| one.kind == Kind::Phone).map(|one| one.normal).collect();
            let used =
                former.filter(|former| !former.number.is_empty() || own.contains(&former.details.reply_to));
            match (used, &own[..]) {
                (Some(former), _) => former.details.reply_to.clone(),
                (None, [only]) => only.clone(),
                (None, _) => return Err(refusal(wording!("no_number", "choose or type the number to call"))),
            }
        } else {
            phones::number(typed, &trusted_identity::country(caller.store(), &self.touchpoint_config).await?)?
        };
        let refuse = |forbidden: Forbidden| refusal(forbidden.wording(&number));
        self.settings.permit(&number, ChosenBy::Agent).map_err(refuse)
    }

    /// The cluster has the last say. Checking first gives a more detailed error, and leaves no refused conversation
    /// behind.
    pub(crate) async fn check_room(&self, caller: &Caller) -> Result {
        let cluster = caller.tier.cluster.acting(Actor::service(&caller.user.account));
        let (rules, agent) = tokio::try_join!(
            Rules::fetch(&cluster, &caller.domain.id),
            directory::fetch_agent(&cluster, caller.agent())
        )?;
        match agent.and_then(|agent| rules.shortage(&agent, self.touchpoint_config.channel)) {
            None => Ok(()),
            Some(Shortage::Channel) => Err(refusal(wording!(
                "takes_no_calls",
                "calls are not among your channels: ask an administrator"
            ))),
            // The agent's own call is in the way, and the store has a better error for that.
            Some(_) if calls::live_of(caller.store(), caller.agent()).await?.is_some() => Ok(()),
            Some(Shortage::Points { needed, free }) => Err(refusal(wording!(
                "no_room_for_call",
                "a call needs {needed} points, and you have {free} free: finish or transfer a conversation first",
                needed,
                free
            ))),
        }
    }
}
