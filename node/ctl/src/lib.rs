//! `ctl`: operates a running cluster from the shell.

mod abandon;
mod access;
mod backup;
mod callback;
mod channel_name;
mod channel_rules;
mod client;
mod cluster;
mod consult;
mod create;
mod criteria;
mod decline_reasons;
mod delete;
mod devices;
mod expected_wait;
mod explain;
mod export_log;
mod fetch;
mod get;
mod handling;
mod hours;
mod idle_timeout;
mod inbox;
mod interruptible;
mod json;
mod level;
mod list;
mod move_domain;
mod node;
mod offer_rate;
mod output;
mod partial_update;
mod policy;
mod queue_name;
mod replicas;
mod schedule;
mod set;
mod settings;
mod simultaneous_offers;
mod skills;
mod snapshot;
mod supervise;
mod update;
mod watch;
mod weights;

pub use schedule::OpeningHours;

use ::node::failure::Failure;
use clap::Subcommand;
use client::Client;
use futures::future::LocalBoxFuture;
use output::Output;

const EXAMPLES: &str = "\
Examples:
  centralita ctl cluster
  centralita ctl node drain 3 --dry-run
  centralita ctl replicas 3
  centralita ctl create account Acme
  centralita ctl create domain --account acct_1 Support
  centralita ctl create queue --domain dom_1 Sales --wrap-up 30s
  centralita ctl create agent --domain dom_1 Ana --queue queue_1_1 --channel voice
  centralita ctl create touchpoint --domain dom_1 --channel voice --queue queue_1_1 +34900123456
  centralita ctl create conversation --touchpoint touch_1_1 +34600111222
  centralita ctl show dom_1
  centralita ctl set dom_1 idle_timeout=15m
  centralita ctl update agent_1_1 '{\"capacity\": 60}'
  centralita ctl skills agent_1_1 es=90 billing=50
  centralita ctl policy queue_1_1 --service '80% in 20s' --rule '60s then move queue_1_2'
  centralita ctl channel-rules dom_1 --rule 'block chat,sms during voice'
  centralita ctl handling dom_1 --connect-timeout voice=10s --wrap-up-extension 5m
  centralita ctl offer-rate-limit dom_1 --offers 3 --per 60s
  centralita ctl weight-bounds dom_1 --own email=5-80
  centralita ctl idle-timeout dom_1 15m
  centralita ctl decline-reasons dom_1 busy=30s wrong-skill=1h
  centralita ctl callback settings dom_1 --attempts 3 --retry 10m --expire 4h --resume 2m
  centralita ctl callback request conv_1_9 --contact '+34 600 111 222'
  centralita ctl schedule dom_1 office --zone Europe/Madrid --week 'mon-fri 09:00-18:00'
  centralita ctl hours queue_1_1 office --serve-out
  centralita ctl simultaneous-offers queue_1_1 3
  centralita ctl consult conv_1_9 --agent agent_1_2
  centralita ctl abandon conv_1_9
  centralita ctl inbox agent_1_1
  centralita ctl list conversations --domain dom_1 --stage queued
  centralita ctl list conversations --domain dom_1 --customer +34600111222
  centralita ctl explain wait conv_1_1
  centralita ctl explain pick offer_1_1
  centralita ctl explain queue queue_1_1
  centralita ctl expected-wait conv_1_1
  centralita ctl export-log --domain dom_1 incident.log
  centralita ctl backup /var/backups/centralita
  centralita ctl watch queues --domain dom_1
  centralita ctl watch conversation conv_1_9
  centralita ctl snapshot dom_1
  centralita ctl --json get agent_1_1 | jq .load";

/// Operate a running cluster.
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// Node addresses, separated by commas; the first that answers is used.
    #[arg(long, env = "CENTRALITA_TARGET", default_value = "127.0.0.1:7400", global = true)]
    target: String,
    #[command(flatten)]
    credentials: ::client::CredentialArgs,
    /// Print JSON instead of tables.
    #[arg(long, global = true)]
    json: bool,
    /// Supervisor name to record in events; a token's name replaces it.
    #[arg(long = "as", value_name = "NAME", env = "USER", default_value = "ctl", global = true)]
    supervisor: String,
    /// The subcommand.
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Show nodes, shards, leaders, lag, moves, and problems with their remedies.
    Cluster,
    /// Drain, undrain or remove a node.
    Node {
        /// The subcommand.
        #[command(subcommand)]
        what: node::Node,
    },
    /// Move a running domain to another shard.
    #[command(name = "move", after_help = move_domain::EXAMPLES)]
    Move(move_domain::MoveDomain),
    /// Show, hold or release the cluster's feature level.
    #[command(after_help = level::EXAMPLES)]
    Level(level::Level),
    /// Set the number of replicas per shard and wait for them.
    #[command(after_help = replicas::EXAMPLES)]
    Replicas(replicas::Replicas),
    /// Create a resource and print its id.
    Create {
        /// The resource to create.
        #[command(subcommand)]
        what: create::What,
    },
    /// Show the settings of a domain or a queue.
    #[command(after_help = set::EXAMPLES)]
    Show(set::Show),
    /// Change settings of a domain or a queue.
    #[command(after_help = set::EXAMPLES)]
    Set(set::Set),
    /// Update the settings of a resource.
    #[command(after_help = update::EXAMPLES)]
    Update(update::Update),
    /// Delete a queue, an agent or a touchpoint.
    #[command(after_help = delete::EXAMPLES)]
    Delete(delete::Delete),
    /// List resources.
    List {
        /// The resources to list.
        #[command(subcommand)]
        what: list::What,
    },
    /// Show one resource.
    Get {
        /// An id (dom_1, queue_1_1, agent_1_1, touch_1_1, conv_1_1) or a queue's name.
        id: String,
    },
    /// Follow events or queues until Ctrl-C.
    Watch {
        /// The stream to follow.
        #[command(subcommand)]
        what: watch::What,
    },
    /// Show a whole domain as of one event, and the command to watch later events.
    #[command(name = "snapshot", visible_alias = "picture", after_help = snapshot::EXAMPLES)]
    Picture(snapshot::Picture),
    /// Explain a routing decision.
    Explain {
        /// The decision to explain.
        #[command(subcommand)]
        what: explain::What,
    },
    /// Show the position and expected wait of a conversation or a new arrival.
    #[command(after_help = expected_wait::EXAMPLES)]
    ExpectedWait(expected_wait::ExpectedWait),
    /// Export a shard's log to a file for `centralita-sim replay`.
    #[command(after_help = export_log::EXAMPLES)]
    ExportLog(export_log::ExportLog),
    /// Create or update a backup.
    #[command(after_help = backup::EXAMPLES)]
    Backup(backup::Backup),
    /// Transfer a conversation.
    #[command(after_help = supervise::TRANSFER_EXAMPLES)]
    Transfer(supervise::Transfer),
    /// Close a conversation in any state.
    #[command(after_help = "Example: centralita ctl close conv_1_9 --reason spam")]
    Close(supervise::Close),
    /// Set an agent's presence.
    #[command(
        after_help = "Examples: centralita ctl presence agent_1_1 unavailable --reason lunch\n          centralita ctl presence agent_1_1 unavailable --reason coaching --force"
    )]
    Presence(supervise::Presence),
    /// Pause or resume a queue.
    #[command(
        after_help = "Examples: centralita ctl pause queue_1_1\n          centralita ctl pause queue_1_1 --resume"
    )]
    Pause(supervise::Pause),
    /// Show or change an agent's skills.
    #[command(after_help = skills::EXAMPLES)]
    Skills(skills::Skills),
    /// Show or set the agent criteria of a touchpoint or a conversation.
    #[command(after_help = criteria::EXAMPLES)]
    Criteria(criteria::Criteria),
    /// Show or change a queue's policy: waiting rules and service target.
    #[command(after_help = policy::EXAMPLES)]
    Policy(policy::Policy),
    /// Log an agent out; its conversations wait again and keep their age.
    #[command(after_help = "Example: centralita ctl log-out agent_1_1")]
    LogOut(supervise::LogOut),
    /// Set the priority of a waiting conversation; it keeps its age.
    #[command(after_help = "Example: centralita ctl reprioritise conv_1_9 2")]
    Reprioritise(supervise::Reprioritise),

    /// Show or change the channels that are blocked during work on other channels.
    #[command(after_help = channel_rules::EXAMPLES)]
    ChannelRules(channel_rules::ChannelRules),
    /// Show or change connect timeouts, awaiting-customer weights and the wrap-up extension.
    #[command(after_help = handling::EXAMPLES)]
    Handling(handling::Handling),
    /// Show or change the limit of offers per agent and period.
    #[command(name = "offer-rate-limit", visible_alias = "pace", after_help = offer_rate::EXAMPLES)]
    Pace(offer_rate::Pace),
    /// Show or change the bounds of conversations' own weights.
    #[command(after_help = weights::EXAMPLES)]
    WeightBounds(weights::WeightBounds),
    /// Set or clear a conversation's own weight.
    #[command(after_help = weights::WEIGHT_EXAMPLES)]
    Weight(weights::Weight),
    /// Show or set the agents' idle timeout.
    #[command(after_help = idle_timeout::EXAMPLES)]
    IdleTimeout(idle_timeout::IdleTimeout),
    /// Show or set the number of devices per agent.
    #[command(after_help = devices::EXAMPLES)]
    Devices(devices::Devices),
    /// Show or change the channels that other work may interrupt.
    #[command(after_help = interruptible::EXAMPLES)]
    Interruptible(interruptible::Interruptible),
    /// Show or change the exclusion time for each decline reason.
    #[command(after_help = decline_reasons::EXAMPLES)]
    DeclineReasons(decline_reasons::DeclineReasons),
    /// Request or cancel a callback; show or change callback settings.
    Callback(callback::Callback),
    /// Request or cancel a callback: an alias of `ctl callback request`.
    #[command(hide = true, after_help = callback::REQUEST_EXAMPLES)]
    CallBack(callback::Request),
    /// Show or set the number of agents that a queue offers a conversation to at once.
    #[command(name = "simultaneous-offers", visible_alias = "ring", after_help = simultaneous_offers::EXAMPLES)]
    Ring(simultaneous_offers::Ring),
    /// Show, start, complete or end a consultation.
    #[command(after_help = consult::EXAMPLES)]
    Consult(consult::Consult),
    /// Mark a conversation as awaiting its customer, or clear the mark.
    #[command(
        name = "awaiting-customer",
        visible_alias = "idle",
        after_help = "Examples: centralita ctl awaiting-customer conv_1_9\n          centralita ctl awaiting-customer conv_1_9 --over"
    )]
    Idle(supervise::Idle),
    /// End the contact of an assigned conversation; wrap-up follows.
    #[command(after_help = "Example: centralita ctl end-contact conv_1_9")]
    EndContact(supervise::EndContact),
    /// Report that a customer has left.
    #[command(after_help = abandon::EXAMPLES)]
    Abandon(abandon::Abandon),
    /// List the conversations that an agent may pull.
    #[command(after_help = inbox::EXAMPLES)]
    Inbox(inbox::Inbox),
    /// Extend a wrap-up.
    #[command(after_help = "Example: centralita ctl extend conv_1_9 2m")]
    Extend(supervise::Extend),
    /// Show, create, change or delete a schedule of a domain.
    #[command(after_help = schedule::EXAMPLES)]
    Schedule(schedule::Schedule),
    /// List the schedules of a domain.
    #[command(after_help = "Example: centralita ctl schedules dom_1")]
    Schedules(schedule::Schedules),
    /// Show or set a queue's opening hours.
    #[command(after_help = hours::EXAMPLES)]
    Hours(hours::Hours),
    /// Revoke a token, or all tokens of a name.
    #[command(after_help = "Example: centralita ctl revoke --account acct_1 --name ivr")]
    Revoke(access::Revoke),
    /// List revoked tokens.
    #[command(after_help = "Example: centralita ctl revocations --account acct_1")]
    Revocations(access::Account),
    /// Show the audit trail of the cluster or of an account.
    #[command(after_help = "Example: centralita ctl audit")]
    Audit(access::Account),
}

/// Carries the command out.
///
/// # Errors
/// When no node answers or the cluster refuses.
pub fn run(args: Args) -> Result<(), Failure> {
    ::node::runtime::run(None, execute(args))
}

async fn execute(args: Args) -> Result<(), Failure> {
    let client = Client::connect(&args.target, args.credentials.load()?).await?;
    let out = Output { json: args.json };
    let by = args.supervisor;
    let client = &client;
    // Boxed one by one: together they are a function that takes minutes to compile.
    let done: LocalBoxFuture<'_, Result<(), Failure>> = match args.command {
        Command::Cluster => Box::pin(cluster::run(client, out)),
        Command::Node { what } => Box::pin(what.run(client, out)),
        Command::Move(move_domain) => Box::pin(move_domain.run(client, out)),
        Command::Level(level) => Box::pin(level.run(client, out)),
        Command::Replicas(replicas) => Box::pin(replicas.run(client, out)),
        Command::Create { what } => Box::pin(what.run(client, out, by)),
        Command::Show(show) => Box::pin(show.run(client, out)),
        Command::Set(set) => Box::pin(set.run(client, out, by)),
        Command::Update(update) => Box::pin(update.run(client, out, by)),
        Command::Delete(delete) => Box::pin(delete.run(client, out, by)),
        Command::List { what } => Box::pin(what.run(client, out)),
        Command::Get { mut id } => Box::pin(async move {
            queue_name::resolve(client, &mut id).await?;
            get::run(client, out, &id).await
        }),
        Command::Watch { what } => Box::pin(what.run(client, out)),
        Command::Picture(picture) => Box::pin(picture.run(client, out)),
        Command::Explain { what } => Box::pin(what.run(client, out)),
        Command::ExpectedWait(expected) => Box::pin(expected.run(client, out)),
        Command::ExportLog(export) => Box::pin(export.run(client, out)),
        Command::Backup(backup) => Box::pin(backup.run(client, out)),
        Command::Transfer(transfer) => Box::pin(transfer.run(client, out, by)),
        Command::Close(close) => Box::pin(close.run(client, out, by)),
        Command::Presence(presence) => Box::pin(presence.run(client, out, by)),
        Command::Pause(pause) => Box::pin(pause.run(client, out, by)),
        Command::Skills(skills) => Box::pin(skills.run(client, out, by)),
        Command::Criteria(criteria) => Box::pin(criteria.run(client, out, by)),
        Command::Policy(policy) => Box::pin(policy.run(client, out, by)),
        Command::LogOut(log_out) => Box::pin(log_out.run(client, out, by)),
        Command::Reprioritise(reprioritise) => Box::pin(reprioritise.run(client, out, by)),

        Command::ChannelRules(rules) => Box::pin(rules.run(client, out, by)),
        Command::Handling(handling) => Box::pin(handling.run(client, out, by)),
        Command::Pace(pace) => Box::pin(pace.run(client, out, by)),
        Command::WeightBounds(bounds) => Box::pin(bounds.run(client, out, by)),
        Command::Weight(weight) => Box::pin(weight.run(client, out, by)),
        Command::IdleTimeout(timeout) => Box::pin(timeout.run(client, out, by)),
        Command::Devices(devices) => Box::pin(devices.run(client, out, by)),
        Command::Interruptible(interruptible) => Box::pin(interruptible.run(client, out, by)),
        Command::DeclineReasons(reasons) => Box::pin(reasons.run(client, out, by)),
        Command::Callback(callback) => Box::pin(callback.run(client, out, by)),
        Command::Ring(ring) => Box::pin(ring.run(client, out, by)),
        Command::CallBack(call_back) => Box::pin(call_back.run(client, out)),
        Command::Consult(consult) => Box::pin(consult.run(client, out, by)),
        Command::Idle(idle) => Box::pin(idle.run(client, out, by)),
        Command::EndContact(end) => Box::pin(end.run(client, out, by)),
        Command::Abandon(abandon) => Box::pin(abandon.run(client, out)),
        Command::Inbox(inbox) => Box::pin(inbox.run(client, out)),
        Command::Extend(extend) => Box::pin(extend.run(client, out, by)),
        Command::Schedule(schedule) => Box::pin(schedule.run(client, out, by)),
        Command::Schedules(schedules) => Box::pin(schedules.run(client, out)),
        Command::Hours(hours) => Box::pin(hours.run(client, out, by)),
        Command::Revoke(revoke) => Box::pin(revoke.run(client, out)),
        Command::Revocations(of) => Box::pin(of.revocations(client, out)),
        Command::Audit(of) => Box::pin(of.audit(client, out)),
    };
    done.await
}
