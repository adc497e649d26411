//! The limits of flows and runs.

/// Messages of a virtual agent in one turn.
pub const BOT_MESSAGES_MAX: usize = 5;
/// Buttons of a message, and choices of a question.
pub const CHOICES_MAX: usize = 10;
/// Characters of a name or a label.
pub const NAME_MAX: usize = 80;
/// Characters of a text or a value.
pub const TEXT_MAX: usize = 4_000;
