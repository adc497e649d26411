//! The causes for which a rule fails without a service.

words! {
    /// A cause within the product. Pages have its texts as `cause.WORD` and `remedy.WORD`.
    pub enum RuleFailure {
        /// The condition cannot be evaluated.
        Condition = "condition",
        TooOften = "too_often",
        DailyLimit = "daily_limit",
        /// The rule was disabled or deleted while the deed waited.
        RuleOff = "rule_off",
        ConnectionGone = "connection_gone",
        UnknownTag = "unknown_tag",
        TooManyTags = "too_many_tags",
        /// A priority came after the end.
        ConversationOver = "conversation_over",
    }
}
