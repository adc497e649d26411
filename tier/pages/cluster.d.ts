// Generated from the .proto files by tests/pages/cluster-types.test.js.

declare namespace Cluster {

interface Responses {
  "Admin/CreateAccount": Account;
  "Admin/ListAccounts": ListAccountsResponse;
  "Admin/CreateDomain": Domain;
  "Admin/ChangeDomain": Receipt;
  "Admin/UpdateDomain": Receipt;
  "Admin/GetDomain": Domain;
  "Admin/ListDomains": ListDomainsResponse;
  "Admin/CreateQueue": Created;
  "Admin/ChangeQueue": Receipt;
  "Admin/UpdateQueue": Receipt;
  "Admin/DeleteQueue": Receipt;
  "Admin/ListQueues": ListQueuesResponse;
  "Admin/CreateAgent": Created;
  "Admin/UpdateAgent": Receipt;
  "Admin/DeleteAgent": Receipt;
  "Admin/ListAgents": ListAgentsResponse;
  "Admin/CreateTouchpoint": Created;
  "Admin/UpdateTouchpoint": Receipt;
  "Admin/DeleteTouchpoint": Receipt;
  "Admin/ListTouchpoints": ListTouchpointsResponse;
  "Admin/SetCriteria": Receipt;
  "Admin/PanicDomain": Receipt;
  "Admin/SetChannelRules": Receipt;
  "Admin/SetHandling": Receipt;
  "Admin/SetPace": Receipt;
  "Admin/SetWeightBounds": Receipt;
  "Admin/SetIdleTimeout": Receipt;
  "Admin/SetInterruptible": Receipt;
  "Admin/SetDevices": Receipt;
  "Admin/SetDeclineReasons": Receipt;
  "Admin/SetCallback": Receipt;
  "Admin/SetSchedule": Receipt;
  "Admin/ListSchedules": ListSchedulesResponse;
  "AgentDesk/Accept": AcceptResponse;
  "AgentDesk/Reject": Receipt;
  "AgentDesk/Assign": AcceptResponse;
  "AgentDesk/Start": AcceptResponse;
  "AgentDesk/EndContact": Receipt;
  "AgentDesk/Complete": Receipt;
  "AgentDesk/Transfer": Receipt;
  "AgentDesk/SetPresence": Receipt;
  "AgentDesk/Connected": AcceptResponse;
  "AgentDesk/ConnectFailed": Receipt;
  "AgentDesk/SetIdle": Receipt;
  "AgentDesk/ChangeWeight": Receipt;
  "AgentDesk/ExtendWrapUp": Receipt;
  "AgentDesk/Consult": Receipt;
  "AgentDesk/EndConsult": Receipt;
  "AgentDesk/CompleteConsult": Receipt;
  "AgentDesk/Close": Receipt;
  "AgentDesk/GetDesk": Welcome;
  "AgentDesk/ListInbox": ListInboxResponse;
  "Supervisor/ListConversations": ListConversationsResponse;
  "Supervisor/Transfer": Receipt;
  "Supervisor/ForceClose": Receipt;
  "Supervisor/SetPresence": Receipt;
  "Supervisor/LogOut": Receipt;
  "Supervisor/Reprioritise": Receipt;
  "Supervisor/PauseQueue": Receipt;
  "Supervisor/SetHours": Receipt;
  "Supervisor/SetRing": Receipt;
  "Supervisor/SetIdle": Receipt;
  "Supervisor/ChangeWeight": Receipt;
  "Supervisor/ExtendWrapUp": Receipt;
  "Supervisor/EndContact": Receipt;
  "Supervisor/Consult": Receipt;
  "Supervisor/EndConsult": Receipt;
  "Supervisor/CompleteConsult": Receipt;
  "Supervisor/ExplainWait": ExplainWaitResponse;
  "Supervisor/SetSkills": Receipt;
  "Supervisor/ChangeCriteria": Receipt;
  "Supervisor/SetPolicy": Receipt;
  "Supervisor/ExplainPick": ExplainPickResponse;
  "Supervisor/ExplainQueue": ExplainQueueResponse;
  "Supervisor/ExpectedWait": ExpectedWaitResponse;
}

interface AcceptMode {
  manual?: AcceptMode_Manual;
  automatic?: AcceptMode_Automatic;
}

interface AcceptMode_Automatic {
  confirm_ms: number;
}

interface AcceptMode_Manual {
  ring_ms: number;
}

interface AcceptResponse {
  receipt?: Receipt;
  conversation: string;
  agent: string;
  connect_by_us?: number;
  consult_until_us?: number;
}

interface Account {
  id: string;
  name: string;
}

interface Agent {
  id: string;
  version: number;
  settings?: AgentSettings;
  intent?: Intent;
  lease: string;
  epoch: number;
  load: number;
  offers: Offer[];
  holdings: Holding[];
  misses: number;
  skills: Skill[];
  paced_until_us?: number;
  idle_at_us?: number;
  forced?: ForcedPresence;
  devices: number[];
  overdraft: number;
  returns_at_us?: number;
  presence_by: string;
  lost_since_us?: number;
}

interface AgentSettings {
  name: string;
  capacity?: number;
  channels: Channel[];
  caps: AgentSettings_Cap[];
  queues: string[];
}

interface AgentSettings_Cap {
  channel: Channel;
  conversations: number;
}

interface AgingCredit {
  priority: number;
  credit_ms: number;
}

interface Callback {
  contact: string;
  requested_at_us: number;
  attempts: number;
  not_before_us?: number;
  expires_at_us: number;
}

interface CallbackSettings {
  attempts: number;
  retry_after_ms: number;
  dial_ms: number;
  expires_after_ms: number;
  resume_within_ms: number;
}

type Channel = "CHANNEL_UNSPECIFIED" | "CHANNEL_VOICE" | "CHANNEL_CHAT" | "CHANNEL_SMS" | "CHANNEL_EMAIL" | "CHANNEL_WHATSAPP" | "CHANNEL_MESSENGER" | "CHANNEL_DIGITAL_CONNECT";

interface ChannelBounds {
  channel: Channel;
  least: number;
  most: number;
}

interface ChannelHandling {
  channel: Channel;
  connect_ms?: number;
  idle_weight?: number;
}

interface ChannelRule {
  effect: ChannelRule_Effect;
  channels: Channel[];
  during: Channel[];
}

type ChannelRule_Effect = "EFFECT_UNSPECIFIED" | "EFFECT_BLOCK" | "EFFECT_ALLOW";

interface ChannelRules {
  rules: ChannelRule[];
}

interface Condition {
  of: string;
  measure: Condition_Measure;
  at_least?: number;
  below?: number;
}

type Condition_Measure = "MEASURE_UNSPECIFIED" | "MEASURE_SIGNED_ON" | "MEASURE_AVAILABLE" | "MEASURE_WAITING" | "MEASURE_POSITION" | "MEASURE_SERVICE_LEVEL" | "MEASURE_OPEN" | "MEASURE_FREE";

interface Conversation {
  id: string;
  version: number;
  stage: Stage;
  channel: Channel;
  touchpoint: string;
  priority: number;
  arrived_at_us: number;
  weight: number;
  queues: string[];
  agent: string;
  offer?: Offer;
  hops: number;
  customer: string;
  reference: string;
  assigned_at_us?: number;
  ended_at_us?: number;
  ending: string;
  dedicated: boolean;
  now_us: number;
  transferring_to: string;
  moved_to: string;
  seeking?: Seeking;
  standing?: Standing;
  idle: boolean;
  callback?: Callback;
  also_offered: Offer[];
  own_weight?: number;
  last_agent: string;
  deadline_us?: number;
  continues: string;
  enquiry: string;
  disposition: string;
  end_reason: string;
  ended_by: string;
}

interface Created {
  id: string;
  receipt?: Receipt;
}

interface Criteria {
  steps: Step[];
}

interface DeclineReason {
  reason: string;
  excluded_ms: number;
}

interface Dispositions {
  queue: string;
  choices: string[];
  required: boolean;
}

interface Domain {
  id: string;
  account: string;
  version: number;
  settings?: DomainSettings;
  sequence: number;
  quarantined: string;
  shard: number;
  channel_rules?: ChannelRules;
  handling?: Handling;
  pace?: Pace;
  callback?: CallbackSettings;
  weight_bounds?: WeightBounds;
  idle_timeout_ms?: number;
  interruptible: Channel[];
  devices: number;
  decline_reasons: DeclineReason[];
}

interface DomainSettings {
  name: string;
  weights: DomainSettings_Weight[];
  by_priority?: DomainSettings_RankByPriority;
  by_aging?: DomainSettings_RankByAging;
  wrap_up_hold_points?: number;
  overdraft?: boolean;
  hold_max_ms?: number;
  exclude_rejected_ms?: number;
  exclude_missed_ms?: number;
  miss_limit?: number;
  miss_return_ms?: number;
  leases: DomainSettings_Lease[];
  closed_retention_ms?: number;
  request_window_ms?: number;
  wait_max_ms?: number;
  assigned_max_ms?: number;
  channel_rules?: ChannelRules;
  handling?: Handling;
  offer_rate_limit?: Pace;
  callback?: CallbackSettings;
  weight_bounds?: WeightBounds;
  idle_timeout_ms?: number;
  interruptible: Channel[];
  devices?: number;
  decline_reasons: DeclineReason[];
  skip_absent_last_agent: boolean;
  refuse_unserved_transfers: boolean;
  transfer_wrap_up_ms: number;
}

interface DomainSettings_Lease {
  channel: Channel;
  grace_ms: number;
  then: DomainSettings_LeaseLoss;
}

type DomainSettings_LeaseLoss = "LEASE_LOSS_UNSPECIFIED" | "LEASE_LOSS_KEEP" | "LEASE_LOSS_REQUEUE" | "LEASE_LOSS_CLOSE";

interface DomainSettings_RankByAging {
  credits: AgingCredit[];
}

interface DomainSettings_RankByPriority {
}

interface DomainSettings_Weight {
  channel: Channel;
  points: number;
}

type ExpectedBy = "EXPECTED_BY_UNSPECIFIED" | "EXPECTED_BY_AT_ONCE" | "EXPECTED_BY_QUEUE_LENGTH" | "EXPECTED_BY_HEAD_OF_LINE";

interface ExpectedWaitResponse {
  conversation: string;
  now_us: number;
  waited_us: number;
  wait_us?: number;
  by: ExpectedBy;
  queue: string;
  position: number;
  unknown: string;
  detail: string;
  queues: ExpectedWaitResponse_InQueue[];
}

interface ExpectedWaitResponse_Estimate {
  by: ExpectedBy;
  wait_us: number;
}

interface ExpectedWaitResponse_InQueue {
  queue: string;
  position: number;
  estimates: ExpectedWaitResponse_Estimate[];
  unknown: string;
}

interface ExplainPickResponse {
  offer: string;
  conversation: string;
  agent: string;
  queue: string;
  sequence: number;
  made_at_us: number;
  way: string;
  detail: string;
  priority: number;
  waited_us: number;
  policy: PickPolicy;
  place: string;
  preferred: number;
  passed_over: ExplainPickResponse_PassedOver[];
  next: ExplainPickResponse_Next[];
}

interface ExplainPickResponse_Next {
  agent: string;
  place: string;
}

interface ExplainPickResponse_PassedOver {
  agent: string;
  gate: string;
  detail: string;
}

interface ExplainQueueResponse {
  queue: string;
  paused: boolean;
  waiting: number;
  inbox: number;
  offers: number;
  conversation: string;
  waited_us: number;
  gates: ExplainQueueResponse_Gate[];
  agents_left_out: number;
  summary: string;
}

interface ExplainQueueResponse_Gate {
  gate: string;
  agents: number;
  examples: ExplainQueueResponse_Gate_Agent[];
}

interface ExplainQueueResponse_Gate_Agent {
  agent: string;
  detail: string;
}

interface ExplainWaitResponse {
  conversation: string;
  stage: Stage;
  waited_us: number;
  position: number;
  agents: ExplainWaitResponse_Agent[];
  agents_left_out: number;
}

interface ExplainWaitResponse_Agent {
  agent: string;
  gate: string;
  detail: string;
}

interface ForcedPresence {
  intent?: Intent;
  by: string;
}

interface Handling {
  channels: ChannelHandling[];
  extend_max_ms: number;
}

interface Holding {
  conversation: string;
  channel: Channel;
  weight: number;
  wrapping: boolean;
  idle: boolean;
  deadline_us?: number;
  dispositions?: Dispositions;
}

interface Hours {
  schedule: string;
  closing: Hours_Closing;
}

type Hours_Closing = "CLOSING_UNSPECIFIED" | "CLOSING_HOLD" | "CLOSING_SERVE_OUT";

interface Intent {
  available?: Intent_Available;
  unavailable?: Intent_Unavailable;
  draining?: Intent_Draining;
}

interface Intent_Available {
}

interface Intent_Draining {
  next: string;
}

interface Intent_Unavailable {
  reason: string;
}

interface KnownSchedule {
  name: string;
  schedule?: Schedule;
  open: boolean;
  until_ms?: number;
  known_until_ms?: number;
}

interface ListAccountsResponse {
  accounts: Account[];
  next: string;
}

interface ListAgentsResponse {
  agents: Agent[];
  next: string;
}

interface ListConversationsResponse {
  conversations: Conversation[];
  next: string;
}

interface ListDomainsResponse {
  domains: Domain[];
  next: string;
}

interface ListInboxResponse {
  conversations: Conversation[];
  more: boolean;
}

interface ListQueuesResponse {
  queues: Queue[];
  now_us: number;
  next: string;
}

interface ListSchedulesResponse {
  schedules: KnownSchedule[];
  next: string;
}

interface ListTouchpointsResponse {
  touchpoints: Touchpoint[];
  next: string;
}

interface Offer {
  id: string;
  conversation: string;
  agent: string;
  queue: string;
  weight: number;
  automatic: boolean;
  made_at_us: number;
  deadline_us: number;
  channel: Channel;
  customer: string;
  connecting: boolean;
  consult: boolean;
  dedicated: boolean;
  call_back?: string;
}

interface Pace {
  offers: number;
  per_ms: number;
}

type PickPolicy = "PICK_POLICY_UNSPECIFIED" | "PICK_POLICY_LONGEST_IDLE" | "PICK_POLICY_LEAST_LOADED" | "PICK_POLICY_ROUND_ROBIN" | "PICK_POLICY_LEAST_FLEXIBLE" | "PICK_POLICY_MOST_PROFICIENT";

interface Policy {
  rules: Rule[];
  target?: ServiceTarget;
}

interface PolicyState {
  number: number;
  policy?: Policy;
  older: number[];
  service: Service[];
}

interface Queue {
  id: string;
  version: number;
  settings?: QueueSettings;
  paused: boolean;
  agents: number;
  staffed: number;
  waiting: number;
  inbox: number;
  longest_wait_us?: number;
  policy?: PolicyState;
  hours?: QueueHours;
  ring: number;
}

interface QueueHours {
  hours?: Hours;
  state: QueueHours_State;
  until_ms?: number;
}

type QueueHours_State = "STATE_UNSPECIFIED" | "STATE_OPEN" | "STATE_CLOSING" | "STATE_CLOSED";

interface QueueSettings {
  name: string;
  pick: PickPolicy;
  wrap_up_max_ms: number;
  dispositions: string[];
  disposition_required: boolean;
  waiting_max?: number;
  simultaneous_offers?: number;
  short_abandon_ms: number;
  recheck_rules_ms: number;
}

interface Receipt {
  version: number;
  sequence: number;
  at_us: number;
  warning?: Receipt_Warning;
}

type Receipt_Warning = "WARNING_UNSPECIFIED" | "WARNING_QUEUE_CLOSED" | "WARNING_QUEUE_PAUSED" | "WARNING_QUEUE_UNSTAFFED";

interface Rule {
  after_ms: number;
  when: Condition[];
  prioritise?: number;
  add_queue?: string;
  move_to?: string;
  to_inbox?: boolean;
  send_to?: string;
  close?: string;
  call_back?: boolean;
  ask?: Criteria;
}

interface Schedule {
  zone: string;
  week: WeekOpening[];
  dates: ScheduleDate[];
}

interface ScheduleDate {
  date: string;
  openings: ScheduleDate_Opening[];
}

interface ScheduleDate_Opening {
  from_s: number;
  to_s: number;
}

interface Seeking {
  criteria?: Criteria;
  step: number;
  until_us?: number;
  statuses: Seeking_Status[];
}

type Seeking_Status = "STATUS_UNSPECIFIED" | "STATUS_INACTIVE" | "STATUS_ACTIVE" | "STATUS_JOINED" | "STATUS_EXPIRED";

interface Service {
  minutes: number;
  answered: number;
  within: number;
  abandoned: number;
  overflowed: number;
  percent?: number;
  mean_wait_ms?: number;
}

interface ServiceTarget {
  within_ms: number;
  percent: number;
}

interface Skill {
  name: string;
  level: number;
}

type Stage = "STAGE_UNSPECIFIED" | "STAGE_QUEUED" | "STAGE_OFFERED" | "STAGE_ASSIGNED" | "STAGE_WRAPPING" | "STAGE_CLOSED" | "STAGE_IN_INBOX" | "STAGE_ABANDONED" | "STAGE_TRANSFERRING" | "STAGE_CONNECTING";

interface Standing {
  queue: string;
  number: number;
  since_us: number;
  decided: number;
  due_us?: number;
}

interface Step {
  agents: string[];
  required: Skill[];
  preferred: Skill[];
  widen: string[];
  lasts_ms: number;
  last_agent: boolean;
}

interface Touchpoint {
  id: string;
  version: number;
  settings?: TouchpointSettings;
  criteria?: Criteria;
}

interface TouchpointSettings {
  address: string;
  channel: Channel;
  simplified?: TouchpointSettings_Simplified;
  dedicated?: TouchpointSettings_Dedicated;
  to_queue?: TouchpointSettings_ToQueue;
}

interface TouchpointSettings_Dedicated {
  agent: string;
  accept?: AcceptMode;
  fallback_queue?: string;
  fallback_after_ms: number;
}

interface TouchpointSettings_Simplified {
  queues: string[];
}

interface TouchpointSettings_ToQueue {
  queues: string[];
  priority: number;
  accept?: AcceptMode;
}

interface WeekOpening {
  day: Weekday;
  from_s: number;
  to_s: number;
}

type Weekday = "WEEKDAY_UNSPECIFIED" | "WEEKDAY_MONDAY" | "WEEKDAY_TUESDAY" | "WEEKDAY_WEDNESDAY" | "WEEKDAY_THURSDAY" | "WEEKDAY_FRIDAY" | "WEEKDAY_SATURDAY" | "WEEKDAY_SUNDAY";

interface WeightBounds {
  channels: ChannelBounds[];
}

interface Welcome {
  epoch: number;
  cursor: number;
  now_us: number;
  agent?: Agent;
  wall_ms: number;
}

}
