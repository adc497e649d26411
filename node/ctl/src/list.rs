//! `ctl list`: lists entities, page by page.

use super::client::Client;
use super::output::{Output, channel, intent, seconds, stage, table, table_and};
use super::{callback, consult, criteria, hours, policy, queue_name, settings, skills};
use clap::{Subcommand, ValueEnum};
use comfy_table::Table;
use node::failure::Failure;
use proto::v1;
use proto::v1::admin_client::AdminClient;
use proto::v1::supervisor_client::SupervisorClient;

/// Entries asked for at once.
const PAGE: u32 = 1_000;

/// A stage to filter by.
#[derive(Debug, Clone, Copy, ValueEnum)]
pub(super) enum Stage {
    Queued,
    Offered,
    Assigned,
    Wrapping,
    Closed,
    InInbox,
    Abandoned,
    Transferring,
    Connecting,
}

impl Stage {
    fn code(self) -> i32 {
        match self {
            Stage::Queued => v1::Stage::Queued,
            Stage::Offered => v1::Stage::Offered,
            Stage::Assigned => v1::Stage::Assigned,
            Stage::Wrapping => v1::Stage::Wrapping,
            Stage::Closed => v1::Stage::Closed,
            Stage::InInbox => v1::Stage::InInbox,
            Stage::Abandoned => v1::Stage::Abandoned,
            Stage::Transferring => v1::Stage::Transferring,
            Stage::Connecting => v1::Stage::Connecting,
        }
        .into()
    }
}

/// The resources to list.
#[derive(Debug, Subcommand)]
pub(super) enum What {
    /// List accounts.
    Accounts,
    /// List domains.
    Domains {
        /// Filter by account.
        #[arg(long, default_value = "")]
        account: String,
    },
    /// List queues with their current figures.
    Queues(InDomain),
    /// List agents with their presence and load.
    Agents(InDomain),
    /// List touchpoints.
    Touchpoints(InDomain),
    /// List live and recently ended conversations.
    Conversations {
        /// The domain, and the limit of entries.
        #[command(flatten)]
        of: InDomain,
        /// Filter by stage. Repeatable.
        #[arg(long = "stage", value_name = "STAGE")]
        stages: Vec<Stage>,
        /// Filter by queue (id or name).
        #[arg(long, default_value = "")]
        queue: String,
        /// Filter by the assigned or offered agent.
        #[arg(long, default_value = "")]
        agent: String,
        /// Filter by channel. Repeatable.
        #[arg(long = "channel", value_name = "CHANNEL", value_parser = settings::channel)]
        channels: Vec<v1::Channel>,
        /// Filter by customer: a number or mail address in any notation, or an exact name.
        #[arg(long, default_value = "")]
        customer: String,
        /// Filter by your exact reference.
        #[arg(long, default_value = "")]
        reference: String,
    },
}

/// The domain, and the limit of entries.
#[derive(Debug, clap::Args)]
pub(super) struct InDomain {
    /// Domain id, for example dom_1.
    #[arg(long)]
    domain: String,
    /// Maximum number of entries.
    #[arg(long, default_value_t = 1_000)]
    limit: usize,
}

impl InDomain {
    fn request(&self, after: &str) -> v1::ListRequest {
        v1::ListRequest {
            domain: self.domain.clone(),
            after: after.to_owned(),
            limit: PAGE,
            follows_next: true,
        }
    }
}

/// Pages through a list into one. `$request` is made for each page, of where the one before ended.
macro_rules! pages {
    // The first release has no pages of these: it ignores where they go on, and sends all.
    ($client:ident, $method:ident, $field:ident, $request:expr) => {
        pages!($client, $method, $field, $request, usize::MAX, false)
    };
    // At most `$limit` entries. The first release does not say where they go on: they do after a full page.
    ($client:ident, $method:ident, $field:ident, $request:expr, $limit:expr) => {
        pages!($client, $method, $field, $request, $limit, true)
    };
    ($client:ident, $method:ident, $field:ident, $request:expr, $limit:expr, $counts:expr) => {{
        let (limit, make): (usize, _) = ($limit, $request);
        let mut all = Vec::new();
        let mut after = String::new();
        loop {
            let request = make(&after);
            let page = $client
                .call(|| async { AdminClient::new($client.channel()).$method(request.clone()).await })
                .await?;
            let full = $counts && page.$field.len() == PAGE as usize;
            all.extend(page.$field);
            after = match all.last() {
                Some(last) if full && page.next.is_empty() => last.id.clone(),
                _ => page.next,
            };
            if after.is_empty() || all.len() >= limit {
                break;
            }
        }
        all.truncate(limit);
        all
    }};
}

impl What {
    pub(super) async fn run(self, client: &Client, out: Output) -> Result<(), Failure> {
        match self {
            What::Accounts => {
                let request = |after: &str| v1::ListAccountsRequest { after: after.to_owned(), limit: PAGE };
                let accounts = pages!(client, list_accounts, accounts, request);
                let list = v1::ListAccountsResponse { accounts, ..Default::default() };
                out.print("ListAccountsResponse", &list, |list| {
                    let mut table = table(["ACCOUNT", "NAME"]);
                    table.add_rows(list.accounts.iter().map(|one| [one.id.clone(), one.name.clone()]));
                    table
                })
            }
            What::Domains { account } => {
                let found = fetch_domains(client, &account, usize::MAX).await?;
                let list = v1::ListDomainsResponse { domains: found, ..Default::default() };
                out.print("ListDomainsResponse", &list, |list| domains(&list.domains))
            }
            What::Queues(of) => {
                let queues = fetch_queues(client, &of.domain, of.limit).await?;
                let list = v1::ListQueuesResponse { queues, ..Default::default() };
                out.print("ListQueuesResponse", &list, |list| queue_table(&list.queues))
            }
            What::Agents(of) => {
                let agents = pages!(client, list_agents, agents, |after: &str| of.request(after), of.limit);
                let list = v1::ListAgentsResponse { agents, ..Default::default() };
                out.print("ListAgentsResponse", &list, |list| agent_table(&list.agents))
            }
            What::Touchpoints(of) => {
                let touchpoints =
                    pages!(client, list_touchpoints, touchpoints, |after: &str| of.request(after), of.limit);
                let list = v1::ListTouchpointsResponse { touchpoints, ..Default::default() };
                out.print("ListTouchpointsResponse", &list, |list| touchpoints_table(&list.touchpoints))
            }
            What::Conversations { of, stages, mut queue, agent, channels, customer, reference } => {
                queue_name::resolve_in(client, &of.domain, [&mut queue]).await?;
                let wanted = v1::ListConversationsRequest {
                    domain: of.domain,
                    limit: PAGE,
                    stages: stages.iter().map(|stage| stage.code()).collect(),
                    queue,
                    agent,
                    channels: channels.into_iter().map(i32::from).collect(),
                    customer,
                    reference,
                    ..Default::default()
                };
                conversations(client, out, wanted, of.limit).await
            }
        }
    }
}

/// The first domains of an account; of all accounts if it is empty.
pub(super) async fn fetch_domains(
    client: &Client,
    account: &str,
    limit: usize,
) -> Result<Vec<v1::Domain>, Failure> {
    let request = |after: &str| v1::ListDomainsRequest {
        account: account.to_owned(),
        after: after.to_owned(),
        limit: PAGE,
    };
    Ok(pages!(client, list_domains, domains, request, limit, false))
}

/// The first queues of a domain.
pub(super) async fn fetch_queues(
    client: &Client,
    domain: &str,
    limit: usize,
) -> Result<Vec<v1::Queue>, Failure> {
    let of = InDomain { domain: domain.to_owned(), limit };
    Ok(pages!(client, list_queues, queues, |after: &str| of.request(after), limit))
}

async fn conversations(
    client: &Client,
    out: Output,
    wanted: v1::ListConversationsRequest,
    limit: usize,
) -> Result<(), Failure> {
    let mut list = v1::ListConversationsResponse::default();
    loop {
        let request = v1::ListConversationsRequest { after: list.next.clone(), ..wanted.clone() };
        let page = client
            .call(|| async {
                SupervisorClient::new(client.channel()).list_conversations(request.clone()).await
            })
            .await?;
        list.conversations.extend(page.conversations);
        list.next = page.next;
        if list.next.is_empty() || list.conversations.len() >= limit {
            break;
        }
    }
    list.conversations.truncate(limit);
    out.print("ListConversationsResponse", &list, |list| conversation_table(&list.conversations))
}

fn domains(domains: &[v1::Domain]) -> Table {
    let mut table = table(["DOMAIN", "ACCOUNT", "NAME", "SHARD", "EVENTS", "STATE"]);
    table.add_rows(domains.iter().map(|one| {
        let state = if one.quarantined.is_empty() { "in service" } else { "QUARANTINED" };
        let name = one.settings.as_ref().map(|settings| settings.name.clone()).unwrap_or_default();
        [
            one.id.clone(),
            one.account.clone(),
            name,
            one.shard.to_string(),
            one.sequence.to_string(),
            state.to_owned(),
        ]
    }));
    table
}

/// Queues with their figures.
pub(super) fn queue_table(queues: &[v1::Queue]) -> Table {
    let rows = queues.iter().map(|one| {
        let row = [
            one.id.clone(),
            one.settings.as_ref().map(|settings| settings.name.clone()).unwrap_or_default(),
            one.waiting.to_string(),
            one.longest_wait_us.map(seconds).unwrap_or_default(),
            one.inbox.to_string(),
            one.staffed.to_string(),
            one.agents.to_string(),
            hours::state(one),
        ];
        (row, [policy::level(one)])
    });
    let header = ["QUEUE", "NAME", "WAITING", "LONGEST", "INBOX", "STAFFED", "AGENTS", "STATE"];
    table_and(header, ["SERVICE"], rows.collect())
}

/// Agents with what they do.
pub(super) fn agent_table(agents: &[v1::Agent]) -> Table {
    let rows = agents.iter().map(|one| {
        let settings = one.settings.clone().unwrap_or_default();
        let row = [
            one.id.clone(),
            settings.name,
            intent(one.intent.as_ref()) + if one.forced.is_some() { ", forced" } else { "" },
            one.lease.clone(),
            format!("{} of {}", one.load, settings.capacity.unwrap_or(100)),
            one.offers.len().to_string(),
            one.holdings.len().to_string(),
        ];
        (row, [skills::text(&one.skills)])
    });
    let header = ["AGENT", "NAME", "PRESENCE", "SESSION", "LOAD", "OFFERS", "HOLDS"];
    table_and(header, ["SKILLS"], rows.collect())
}

/// Touchpoints and where they lead.
pub(super) fn touchpoints_table(touchpoints: &[v1::Touchpoint]) -> Table {
    use v1::touchpoint_settings::Mode;
    let rows = touchpoints.iter().map(|one| {
        let settings = one.settings.clone().unwrap_or_default();
        let to = match settings.mode {
            Some(Mode::Simplified(to)) => format!("inbox of {}", to.queues.join(", ")),
            Some(Mode::Dedicated(to)) => to.agent,
            Some(Mode::ToQueue(to)) => to.queues.join(", "),
            None => String::new(),
        };
        let row = [one.id.clone(), channel(settings.channel), settings.address, to];
        (row, [one.criteria.as_ref().map(criteria::text).unwrap_or_default()])
    });
    table_and(["TOUCHPOINT", "CHANNEL", "ADDRESS", "LEADS TO"], ["ASKS FOR"], rows.collect())
}

/// Who has a conversation or where it waits, and at whose desks it rings; where it has gone on, if it has moved.
fn whereabouts(one: &v1::Conversation) -> String {
    if !one.moved_to.is_empty() {
        return format!("moved to {}", one.moved_to);
    }
    let at = if one.agent.is_empty() { one.queues.join(", ") } else { one.agent.clone() };
    let rings: Vec<&str> =
        one.offer.iter().chain(&one.also_offered).map(|offer| offer.agent.as_str()).collect();
    match rings[..] {
        [] => at,
        _ => format!("{at}, rings at {}", rings.join(", ")),
    }
}

/// Conversations and where they stand.
pub(super) fn conversation_table(conversations: &[v1::Conversation]) -> Table {
    let header = ["CONVERSATION", "STAGE", "CHANNEL", "PRIORITY", "AGE", "WHERE", "CUSTOMER"];
    let rows = conversations.iter().map(|one| {
        let at = whereabouts(one);
        let until = one.ended_at_us.unwrap_or(one.now_us);
        let row = [
            one.id.clone(),
            stage(one.stage),
            channel(one.channel),
            one.priority.to_string(),
            seconds(until.saturating_sub(one.arrived_at_us)),
            at,
            one.customer.clone(),
        ];
        let asks = one.seeking.as_ref().map(criteria::now).unwrap_or_default();
        let stands = one.standing.as_ref().map(|stands| policy::standing(stands, one.now_us));
        let calls = callback::standing(one.callback.as_ref(), one.now_us);
        (row, [asks, stands.unwrap_or_default(), calls, consult::standing(one)])
    });
    table_and(header, ["ASKS FOR", "POLICY", "CALL BACK", "CONSULTED"], rows.collect())
}
