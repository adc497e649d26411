//! The reasons for which a rule can fail before it reaches an outside service.

words! {
    /// A cause within the product. Pages have its texts as `cause.WORD` and `remedy.WORD`.
    pub enum RuleFailure {
        /// The condition cannot be evaluated.
        Condition = "condition",
        TooOften = "too_often",
        DailyLimit = "daily_limit",
        /// The rule was disabled or deleted while the action run waited.
        RuleOff = "rule_off",
        ConnectionGone = "connection_gone",
        UnknownTag = "unknown_tag",
        TooManyTags = "too_many_tags",
        /// A priority was set after the conversation had ended.
        ConversationOver = "conversation_over",
        /// The case cannot take the change, or its channel the reply. The detail says why.
        CaseRefused = "case_refused",
    }
}
