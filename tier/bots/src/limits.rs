//! The limits of a bot. The limits of its replies are in the crate `flows`.

/// The most answers in a bot.
pub const ANSWERS_MAX: usize = 500;
/// The most examples in a bot, including those that are out of scope.
pub const EXAMPLES_MAX: usize = 16_000;
/// The most characters in an example. A question is truncated to the same length.
pub const EXAMPLE_MAX: usize = 500;
/// The total size of a bot's texts and examples.
pub const KNOWLEDGE_BYTES_MAX: usize = 3 << 20;
/// The most characters in the instructions for a language model.
pub const INSTRUCTIONS_MAX: usize = 20_000;
/// The most queues that a bot may propose.
pub const QUEUES_MAX: usize = 50;
/// The longest timeout that can be set for a turn.
pub const TIME_LIMIT_S_MAX: u32 = 120;
/// The most words and phrases that hand over immediately.
pub const HAND_OVER_WORDS_MAX: usize = 200;
/// By default, a bot with fewer examples confirms before it answers. The page of a bot has the same number.
pub const SMALL_BOT_EXAMPLES: usize = 1_000;
/// Characters of a language model's extra fields, as JSON.
pub const EXTRA_FIELDS_MAX: usize = 2_000;
/// The default rate of a language model. With its burst it stays below the 500 requests of OpenAI's first paid tier.
pub const MODEL_TURNS_PER_MINUTE: u32 = 400;
/// The highest rate that can be set.
pub const TURNS_PER_MINUTE_MAX: u32 = 1_000_000;
