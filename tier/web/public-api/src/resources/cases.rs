//! Cases.

use super::conversations::{Conversation, filtered_contact};
use crate::call::Call;
use crate::errors::unknown_reference;
use crate::operation::Identified;
use crate::paging::{Page, Paging, Unfiltered, list_query};
use crate::values::{
    FieldChanges, FieldValues, NoInput, Optional, Time, choices, inputs, non_empty, outputs, read_channel,
};
use messages::cases::actions::Update;
use messages::cases::lists::{self, CaseFilter, CaseRow};
use messages::cases::locking;
use messages::cases::row::Case as StoredCase;
use messages::cases::state::State;
use web_base::auth::access::outside_area;
use web_base::{Problem, Result};
use web_staff::cases::changes::{self, MergeCases, UpdateCase};
use web_staff::cases::detail::{self, CaseRequest};
use web_staff::cases::lists::visibility;

choices! {
    /// `open` needs an agent, `pending` waits for the customer, and `on_hold` for a third party. A reply reopens a
    /// `solved` case, and starts a new one after a `closed` case.
    pub(super) enum CaseState { Open, Pending, OnHold, Solved, Closed }

    /// A state, or `unsolved` for open, pending and on hold together.
    enum CaseStateFilter { Unsolved, Open, Pending, OnHold, Solved, Closed }
}

outputs! {
    /// A customer's matter, across its conversations.
    pub(crate) struct Case {
        id: String,
        /// The number that staff and customers see.
        number: i64,
        /// Its id in the system that it was imported from.
        external_id: Option<String>,
        subject: Option<String>,
        state: CaseState,
        /// From 0 to 255. Higher goes first.
        priority: i64,
        contact_id: String,
        company_id: Option<String>,
        queue_id: Option<String>,
        /// The agent who owns it.
        agent_id: Option<String>,
        /// Its latest conversation with the customer.
        conversation_id: String,
        /// The channel of that conversation.
        channel: &'static str,
        /// The tags of that conversation.
        tags: Vec<String>,
        fields: FieldValues,
        created_at: Time,
        state_changed_at: Time,
        /// The next deadline of its SLA policy.
        due_at: Option<Time>,
        /// The time at which it opens again by itself, if it is pending or on hold.
        reopens_at: Option<Time>,
        /// Only in the answer of `import_case`: what was left out or changed on the way, for people.
        import_warnings: Option<Vec<String>>,
    }
}

list_query! {
    pub(crate) struct CasesQuery {
        /// By default all cases are listed.
        state: Optional<CaseStateFilter>,
        /// Those in this queue.
        queue_id: Optional<String>,
        /// Those that this agent owns.
        agent_id: Optional<String>,
        /// Those whose owner is a member of this team now.
        team_id: Optional<String>,
        /// Those of this contact.
        contact_id: Optional<String>,
        /// Those of this company.
        company_id: Optional<String>,
        /// Those whose latest conversation is on this channel.
        channel: Optional<String>,
        /// Those whose latest conversation has this tag.
        tag: Optional<String>,
        /// A case's number or external id, a customer, or words of a subject or a message.
        search: Optional<String>,
    }
}

inputs! {
    /// The fields that are left out stay as they are. A closed case cannot be changed.
    #[derive(Default)]
    #[serde(default)]
    pub(crate) struct CaseChanges {
        /// Any state but `open` ends the case's live conversations.
        state: Optional<CaseState>,
        /// For a case that is pending or on hold: a time within a year at which it opens again.
        reopens_at: Optional<Option<Time>>,
        priority: Optional<u8>,
        subject: Optional<Option<String>>,
        /// A case that moves to another queue loses its owner, unless `agent_id` is given too.
        queue_id: Optional<String>,
        agent_id: Optional<Option<String>>,
        company_id: Optional<Option<String>>,
        fields: Optional<FieldChanges>,
    }

    pub(crate) struct CaseMerge {
        /// The case that gets the conversations. The other one closes, and its id and number then lead here.
        into_case_id: String,
    }
}

impl CaseState {
    fn of(state: State) -> Self {
        match state {
            State::Open => Self::Open,
            State::Pending => Self::Pending,
            State::OnHold => Self::OnHold,
            State::Solved => Self::Solved,
            State::Closed => Self::Closed,
        }
    }

    pub(super) fn stored(self) -> State {
        match self {
            Self::Open => State::Open,
            Self::Pending => State::Pending,
            Self::OnHold => State::OnHold,
            Self::Solved => State::Solved,
            Self::Closed => State::Closed,
        }
    }
}

fn filtered_states(filter: Option<CaseStateFilter>) -> Vec<State> {
    match filter {
        None => vec![State::Open, State::Pending, State::OnHold, State::Solved, State::Closed],
        Some(CaseStateFilter::Unsolved) => vec![State::Open, State::Pending, State::OnHold],
        Some(CaseStateFilter::Open) => vec![State::Open],
        Some(CaseStateFilter::Pending) => vec![State::Pending],
        Some(CaseStateFilter::OnHold) => vec![State::OnHold],
        Some(CaseStateFilter::Solved) => vec![State::Solved],
        Some(CaseStateFilter::Closed) => vec![State::Closed],
    }
}

impl Identified for Case {
    fn id(&self) -> String {
        self.id.clone()
    }
}

impl From<CaseRow> for Case {
    fn from(CaseRow { case, subject, fields, latest, .. }: CaseRow) -> Self {
        Self {
            id: case.id.to_string(),
            number: case.number,
            external_id: non_empty(&case.external_id),
            subject: non_empty(&subject),
            state: CaseState::of(case.state),
            priority: case.priority,
            contact_id: latest.labels.root.to_string(),
            company_id: non_empty(&case.company),
            queue_id: non_empty(&case.queue),
            agent_id: non_empty(&case.owner),
            conversation_id: case.conversation.to_string(),
            channel: case.channel.word(),
            tags: latest.tags,
            fields: FieldValues(fields),
            created_at: Time(case.created_at),
            state_changed_at: Time(case.state_since),
            due_at: case.due_at.map(Time),
            reopens_at: case.reminder_at.map(Time),
            import_warnings: None,
        }
    }
}

impl Case {
    pub(super) fn with_import_warnings(self, warnings: Vec<String>) -> Self {
        Self { import_warnings: Some(warnings), ..self }
    }
}

pub(crate) async fn list(call: &Call, query: CasesQuery) -> Result<Page<Case>> {
    let paging = Paging::<i64>::of(call, query.limit, query.cursor)?;
    let channel = query.channel.0.as_deref().map(read_channel).transpose()?;
    let contact = filtered_contact(call, query.contact_id).await?;
    let filter = CaseFilter {
        contact,
        states: filtered_states(query.state.0),
        queues: Vec::from_iter(query.queue_id.0),
        owners: Vec::from_iter(query.agent_id.0),
        teams: Vec::from_iter(query.team_id.0),
        channels: Vec::from_iter(channel),
        company: query.company_id.or_default(),
        tag: query.tag.or_default(),
        search: query.search.or_default(),
        ..CaseFilter::default()
    };
    let visible = visibility(&call.caller).await?;
    let mut cases = lists::by_number(call.store(), &visible, &filter, paging.after, paging.limit + 1).await?;
    let next = paging.cut(&mut cases, false, |case| case.number);
    let rows = lists::describe(call.store(), cases).await?;
    Ok(paging.page(rows.into_iter().map(Case::from), next))
}

/// The case with this id, or the one that it was merged into.
pub(super) async fn readable(call: &Call, id: &str) -> Result<StoredCase> {
    let case = detail::find(&call.caller, CaseRequest::by_id(id)).await?;
    if call.caller.may_read_case(&case, &[]) { Ok(case) } else { Err(outside_area()) }
}

pub(super) async fn describe(call: &Call, case: StoredCase) -> Result<Case> {
    let row = lists::describe(call.store(), vec![case]).await?.pop();
    row.map(Case::from).ok_or_else(|| Problem::unknown("case"))
}

pub(crate) async fn read(call: &Call, id: &str) -> Result<Case> {
    describe(call, readable(call, id).await?).await
}

pub(crate) async fn get(call: &Call, _: NoInput) -> Result<Case> {
    read(call, call.id()).await
}

pub(crate) async fn update(call: &Call, wanted: CaseChanges) -> Result<Case> {
    let case = readable(call, call.id()).await?;
    let (state, until) = state_change(&case, &wanted)?;
    let update = Update {
        state,
        until,
        priority: wanted.priority.0,
        owner: wanted.agent_id.text(),
        queue: wanted.queue_id.0,
        company: wanted.company_id.text(),
        subject: wanted.subject.text(),
        fields: wanted.fields.or_default().into_texts(),
        ..Update::default()
    };
    changes::update(&call.caller, UpdateCase { id: case.id.clone(), update })
        .await
        .map_err(unknown_reference)?;
    // The change may have moved it out of the key's queues, and is answered all the same.
    describe(call, locking::get(call.store(), &case.id).await?).await
}

pub(crate) async fn merge(call: &Call, CaseMerge { into_case_id }: CaseMerge) -> Result<Case> {
    let present = readable(call, call.id()).await?.id;
    let into = readable(call, &into_case_id).await.map_err(unknown_reference)?.id;
    let is_merged_already = present == into && *present != *call.id();
    if !is_merged_already {
        changes::merge(&call.caller, MergeCases { id: call.id().to_owned().into(), into: into.clone() })
            .await?;
    }
    describe(call, locking::get(call.store(), &into).await?).await
}

/// The store sets a state together with the time at which it ends, while a request may give either alone.
fn state_change(case: &StoredCase, wanted: &CaseChanges) -> Result<(Option<State>, Option<i64>)> {
    let given = wanted.state.0.map(CaseState::stored);
    let state = given.unwrap_or(case.state);
    match wanted.reopens_at.0 {
        Some(until) if state.is_paused() => Ok((Some(state), until.map(|time| time.0))),
        Some(Some(_)) => {
            Err(Problem::invalid("reopens_at: only a case that is pending or on hold opens again"))
        }
        _ => Ok((given, case.reminder_at.filter(|_| given == Some(case.state)))),
    }
}

pub(crate) async fn conversations(call: &Call, query: Unfiltered) -> Result<Page<Conversation>> {
    let paging = Paging::<String>::of(call, query.limit, query.cursor)?;
    let case = readable(call, call.id()).await?;
    let summaries = detail::get(&call.caller, CaseRequest::by_id(&case.id)).await?.conversations;
    Ok(paging.page_of_all(summaries.into_iter().map(Conversation::from), Conversation::id))
}
