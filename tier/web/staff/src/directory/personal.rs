//! The part of the directory that depends on its user.

use super::shared::Shared;
use crate::auth::time_limits::SessionLimits;
use crate::calls::browser_phones::BrowserPhone;
use crate::desk::phone_lines::{self, CallLine};
use crate::organisation::key_creators;
use messages::accounts::domains::{self, Domain};
use messages::automations::connections::health::Notice;
use messages::content::pictures;
use messages::customers::companies;
use messages::maintenance::restore_notice;
use messages::organisation::area::Area;
use messages::organisation::key_creators::CreatedKey;
use messages::organisation::rights::Right;
use messages::staff::users::User;
use messages::staff::{phones, signatures};
use messages::touchpoints::health::{self, Health};
use messages::voice::emergency_notice::{self, EmergencyNotice};
use std::collections::BTreeMap;
use web_base::api::answers;
use web_base::{Caller, Result, http};

answers! {
    /// It also has the few facts that change without a signal, or differ between instances.
    #[ts(rename = "PersonalDirectory")]
    pub(crate) struct Personal {
        user: User,
        /// The rights that the user holds in this domain, and where.
        rights: BTreeMap<Right, Area>,
        /// The user's signature for e-mails, as HTML.
        signature: String,
        /// The id of the user's picture; empty without one.
        picture: String,
        /// The user's agent in this domain; empty if there is none.
        agent: String,
        domain: Domain,
        /// All that the user may open.
        domains: Vec<Domain>,
        /// The lines at which the user's agent can call, its likeliest first.
        lines: Vec<CallLine>,
        /// The user's extension or number, as it was typed; optional.
        phone: String,
        browser_phone: BrowserPhone,
        /// For administrators: the touchpoints with a lasting failure.
        notices: Vec<Health>,
        /// The same of connections and rules.
        automation_notices: Vec<Notice>,
        /// For administrators: the end of the day, while a daily limit is reached.
        daily_limit_until: Option<i64>,
        /// For administrators: whether a restore awaits them.
        has_restore_notice: bool,
        /// For administrators: the working keys whose creator has left.
        leavers_keys: Vec<CreatedKey>,
        /// For supervisors and administrators: a recent call to an emergency number.
        emergency_notice: Option<EmergencyNotice>,
        has_companies: bool,
        session: SessionLimits,
        /// The swaps that wait for the user's answer. Absent without a desk or a published week.
        swap_offers: Option<i64>,
        public_url: Option<String>,
        /// The version of the pages.
        version: String,
    }
}

impl Personal {
    pub(super) async fn read(caller: &Caller, shared: &Shared) -> Result<Self> {
        let (store, domain) = (caller.store(), &caller.domain.id);
        let grants = caller.permissions.grants();
        let is_open =
            |domain: &&Domain| caller.user.is_listed_in(&domain.id) || grants.has_role_in(&domain.id);
        // Of a domain in which the user has no right, the page gets only the name.
        let shown = |domain: &Domain| match caller.is_staff_of(&domain.id) {
            true => domain.clone(),
            false => Domain { settings: Default::default(), ..domain.clone() },
        };
        Ok(Self {
            user: caller.user.clone(),
            rights: caller.permissions.areas(),
            signature: signatures::get(store, &caller.user.id).await?,
            picture: pictures::of_user(store, &caller.user.id).await?,
            agent: caller.agent().to_owned(),
            domain: shown(&caller.domain),
            domains: domains::cached_list(store, &caller.user.account)
                .await?
                .iter()
                .filter(is_open)
                .map(shown)
                .collect(),
            lines: phone_lines::list(caller, &shared.phone_lines).await?,
            phone: phones::of_user(store, &caller.user.id).await?.typed,
            browser_phone: BrowserPhone::read(caller, &shared.phone_lines).await?,
            notices: if caller.has(Right::ManageTouchpoints) {
                health::lasting(store, Some(domain)).await?
            } else {
                Vec::new()
            },
            automation_notices: if caller.has(Right::ManageAutomations) {
                messages::automations::connections::health::lasting(store, Some(domain)).await?
            } else {
                Vec::new()
            },
            daily_limit_until: if caller.has(Right::ManageSettings) {
                messages::accounts::daily_limits::reached_until(store, domain).await?
            } else {
                None
            },
            has_restore_notice: caller.has(Right::ManageSettings)
                && restore_notice::find(store, &caller.user.account).await?.is_some(),
            leavers_keys: key_creators::left_behind(caller).await?,
            emergency_notice: if caller.has(Right::ViewLive) || caller.has(Right::ManageSettings) {
                emergency_notice::find(store, domain).await?
            } else {
                None
            },
            session: SessionLimits::of(&caller.session),
            has_companies: caller.is_staff() && companies::exist(store, &caller.user.account).await?,
            swap_offers: if shared.common().has_published_week && !caller.agent().is_empty() {
                Some(workforce::requests::swaps::count_offers(store, caller.agent()).await?)
            } else {
                None
            },
            public_url: caller.tier.public_url.clone(),
            version: http::assets::version(),
        })
    }
}
