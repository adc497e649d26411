//! The stored state of a message that goes through a provider.

words! {
    /// The state of a message. It moves only forward in this list.
    #[derive(ts_rs::TS)]
    #[ts(rename = "DeliveryState")]
    pub enum State {
        Queued = "queued",
        /// The provider's response was lost. The message is not sent again.
        PerhapsSent = "perhaps_sent",
        Sent = "sent",
        Failed = "failed",
        Delivered = "delivered",
        Read = "read",
        /// A message that no provider carries for us, and whose content has changed.
        Received = "received",
    }
}

record! {
    /// A message's state, and the number of its last change.
    pub struct StoredDelivery in "delivery" {
        pub(crate) number: i64,
        pub(crate) change: i64,
        pub(crate) state: State,
        pub(crate) cause: String,
        /// Encrypted.
        pub(crate) detail: String,
        /// The start of the last attempt to send it.
        pub(crate) left_at: Option<i64>,
    }
}
