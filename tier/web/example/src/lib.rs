//! The example company of `centralita try`: a bicycle shop with simulated customers, a colleague and providers.
//!
//! No other crate of the tier depends on it. It plugs itself in through an [`Extension`].

mod appearance;
mod backlog;
mod call_log;
mod calls;
mod colleague;
mod company;
mod customers;
mod flow;
mod history;
mod knowledge;
mod mailbox;
mod pages;
mod past_conversations;
mod phone;
mod quality;
mod routes;
mod services;
mod set_aside;
mod tester;

use futures::future::BoxFuture;
use messages::accounts::domains;
use messages::staff::{sessions, users};
use messages::touchpoints::touchpoint_configs;
use services::Services;
use std::sync::{Arc, OnceLock};
use web_base::http::Request;
use web_base::{Extension, Result, Tier};

/// The sign-in link may be opened in several browsers.
const LINK_USES: i64 = 100;
/// The instance itself serves the simulated providers, so it must be allowed to reach its own address.
const LOOPBACK: [&str; 2] = ["127.0.0.0/8", "::1"];

/// The example company. Start an instance with its [`extension`](Self::extension), then call [`start`](Self::start).
#[derive(Clone, Default)]
pub struct Example {
    services: Arc<Services>,
    /// Set once the company is in the store.
    company: Arc<OnceLock<StoredCompany>>,
}

struct StoredCompany {
    chat_key: String,
    /// False if an earlier run created it.
    is_new: bool,
}

impl Example {
    /// What an instance needs in its [`Config`](web_base::Config) to serve this example.
    #[must_use]
    pub fn extension(&self) -> Extension {
        Extension {
            routes: routes::router(self),
            provider_networks: LOOPBACK.iter().filter_map(|network| network.parse().ok()).collect(),
            home: "/try",
            find_tester: tester::find,
        }
    }

    /// Creates or resumes the company, and returns the link that signs its administrator in.
    #[must_use]
    pub fn start<'a>(&'a self, tier: &'a Arc<Tier>, customers: u32) -> BoxFuture<'a, Result<String>> {
        Box::pin(async move {
            self.set_up(tier, customers).await?;
            tier.spawn(colleague::work(Arc::clone(tier)));
            tier.spawn(calls::attend(Arc::clone(tier)));
            for number in 0..customers as usize {
                tier.spawn(customers::visit(Arc::clone(tier), number));
            }
            sign_in_link(tier).await
        })
    }

    async fn set_up(&self, tier: &Tier, customers: u32) -> Result {
        let is_new = domains::accounts(&tier.store).await?.is_empty();
        if is_new {
            company::create(tier).await?;
            appearance::add_pictures_and_wallboard(&tier.store).await?;
            flow::set_up(tier).await?;
            knowledge::set_up(&tier.store).await?;
        }
        let chat = touchpoint_configs::get(&tier.store, company::CHAT).await?.unwrap_or_default();
        self.company.get_or_init(|| StoredCompany { chat_key: chat.public_key, is_new });
        phone::connect(tier).await?;
        if !is_new {
            return services::reconnect(tier, &self.services).await;
        }
        services::set_up(tier, &self.services).await?;
        set_aside::receive(tier).await?;
        let scorecard = quality::add_scorecard(tier).await?;
        // These conversations come after the rules, so that they fill the rules' log.
        if customers > 0 {
            let past = past_conversations::write(tier).await?;
            quality::add_reviews(tier, &scorecard, &past).await?;
            backlog::write(tier).await?;
        }
        Ok(())
    }

    fn of(request: &Request) -> Self {
        request.head.extensions.get().cloned().expect("the example's router adds it to each request")
    }
}

async fn sign_in_link(tier: &Tier) -> Result<String> {
    let staff = users::list(&tier.store, company::ACCOUNT).await?;
    let administrator = staff.iter().find(|user| user.role == users::Role::Administrator && !user.disabled);
    let secret = sessions::link(&tier.store, administrator.map_or("", |user| &user.id), LINK_USES).await?;
    Ok(web_base::link(&tier.url, &secret))
}

#[cfg(debug_assertions)]
/// Adds the types of its pages.
pub fn declare(types: &mut web_base::api::typescript::Types) {
    use ts_rs::TypeVisitor;
    types.endpoint::<mailbox::SimulatedDraft, mailbox::SimulatedMailbox>("ExampleCalls", "mailbox");
    types.endpoint::<phone::SimulatedUse, Vec<phone::SimulatedText>>("ExampleCalls", "phone");
    types.endpoint::<calls::SimulatedCallUse, calls::SimulatedCall>("ExampleCalls", "call");
    types.visit::<services::SimulatedSheet>();
}
