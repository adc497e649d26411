//! The limits of flows, rules and runs. Times are in seconds.

/// Steps of a flow.
pub const STEPS_MAX: usize = 250;
/// Bytes of a flow as JSON, with its cases.
pub const FLOW_BYTES_MAX: usize = 1 << 20;
/// Cases of a flow.
pub const CASES_MAX: usize = 100;
/// Inputs of a case.
pub const CASE_INPUTS_MAX: usize = 200;
/// Sub-flows that a flow uses, directly or not.
pub const SUB_FLOWS_MAX: usize = 20;
/// Branches, shares, headers or values of one step.
pub const ENTRIES_MAX: usize = 20;
/// Queues or skills of one assignment, as in the cluster.
pub const TARGETS_MAX: usize = 8;
/// Messages of a bot in one turn.
pub const BOT_MESSAGES_MAX: usize = 5;
/// Buttons of a message, and choices of a question.
pub const CHOICES_MAX: usize = 10;
/// Pictures and cards of a message.
pub const CARDS_MAX: usize = 10;
/// Characters of a card's text.
pub const CARD_TEXT_MAX: usize = 600;
/// Characters of a card's link.
pub const CARD_LINK_MAX: usize = 1_000;
/// Characters of the label of a card's button, as on WhatsApp and Messenger.
pub const CARD_LABEL_MAX: usize = 20;
/// Languages that a step is translated into.
pub const LANGUAGES_MAX: usize = 40;
/// Characters of a name or a label.
pub const NAME_MAX: usize = 80;
/// Characters of a text or a value.
pub const TEXT_MAX: usize = 4_000;
/// Characters of the words before a link in an SMS.
pub const LINK_TEXT_MAX: usize = 600;
/// Characters of the address of a chat's page.
pub const PAGE_MAX: usize = 300;
/// Bytes of a CEL expression.
pub const EXPRESSION_BYTES_MAX: usize = 1 << 10;
/// Bytes of the values that an expression joins into one text, list or map. A transcript and the notes fit twice.
pub const JOINED_BYTES_MAX: usize = 512 << 10;
/// Characters of an expression's patterns with their repeats written out. A large class counts as several.
/// Together they may be about as large as the largest single pattern that the library compiles.
pub const PATTERNS_SIZE_MAX: usize = 12_000;
/// The same for all expressions of a flow together.
pub const FLOW_PATTERNS_SIZE_MAX: usize = 120_000;
/// Bytes of a step's text with its placeholders filled; also of a look-up's address, headers and body together.
pub const STEP_BYTES_MAX: usize = 64 << 10;
/// Bytes of all texts of an action with their placeholders filled. A transcript and the notes fit twice in any script.
pub const ACTION_BYTES_MAX: usize = 512 << 10;
/// Bytes of a look-up's response.
pub const RESPONSE_BYTES_MAX: usize = 64 << 10;
/// Keys of one answer on a call.
pub const KEYS_MAX: usize = 32;

/// Actions of a rule.
pub const ACTIONS_MAX: usize = 10;
/// Recipients of an e-mail.
pub const RECIPIENTS_MAX: usize = 10;
/// Queues that one rule names in its trigger.
pub const WATCHED_QUEUES_MAX: usize = 200;
/// The threshold of a queue's statistic.
pub const THRESHOLD_MAX: u32 = 1_000_000;
/// The shortest wait after which a reply is overdue.
pub const OVERDUE_MIN_S: u32 = 1;

/// Steps of a run.
pub const RUN_STEPS_MAX: usize = 1_000;
/// Actions of a run.
pub const RUN_ACTIONS_MAX: usize = 50;
/// Messages in a row that a customer does not answer.
pub const UNANSWERED_MAX: usize = 30;
/// Messages of a customer that are joined into one answer.
pub const FRAGMENTS_MAX: usize = 10;
/// Values that a customer is asked to confirm after one answer.
pub const SUGGESTIONS_MAX: usize = 2;
/// Times that a run repeats a question after a message that was not meant for it.
pub const REPEATS_MAX: u32 = 5;
/// Bytes of a run's variables.
pub const VARIABLES_BYTES_MAX: usize = 32 << 10;
/// Bytes of the inputs that a run keeps for replay.
pub const RECORDING_BYTES_MAX: usize = 128 << 10;

/// One wait.
pub const WAIT_MAX_S: u32 = 7 * 86_400;
/// The longest time that a rule waits for in one state of a case, and the longest until a reminder.
pub const CASE_WAIT_MAX_S: u32 = 365 * 86_400;
/// A whole run.
pub const RUN_MAX_S: u32 = 30 * 86_400;
/// A look-up.
pub const LOOK_UP_MAX_S: u32 = 10;
/// The wait for an action.
pub const ACTION_MAX_S: u32 = 600;
/// The wait for the first message of a conversation that starts without one.
pub const OPENING_S: u32 = 2;
/// The wait for a request's result. Each request has a shorter limit of its own; this one outlasts a failover.
pub const REQUEST_MAX_S: u32 = 300;
/// The wait for a caller's next key.
pub const KEY_WAIT_MAX_S: u32 = 30;
/// A voicemail.
pub const VOICEMAIL_MAX_S: u32 = 300;
/// The wait for the result of a spoken step. It runs out only if the call's audio has failed.
pub const EXCHANGE_MAX_S: u32 = 900;

const _: () = assert!(STEPS_MAX < RUN_STEPS_MAX && WAIT_MAX_S < RUN_MAX_S && LOOK_UP_MAX_S < REQUEST_MAX_S);
const _: () = assert!(RESPONSE_BYTES_MAX < RECORDING_BYTES_MAX && BOT_MESSAGES_MAX < UNANSWERED_MAX);
