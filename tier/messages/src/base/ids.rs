//! The ids that the store gives. The cluster's ids name their own kind, as in `queue_1_2`, and stay texts.

use crate::sql::{Column, Parameter, Value};

/// Declares the id type of one kind of row. It dereferences to text, but cannot be mixed up with another id. The empty
/// default means none.
macro_rules! id_type {
    ($(#[$meta:meta])* pub struct $name:ident;) => {
        $(#[$meta])*
        #[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[derive(serde::Serialize, serde::Deserialize, ts_rs::TS)]
        pub struct $name(String);

        impl From<String> for $name {
            fn from(id: String) -> Self {
                Self(id)
            }
        }

        impl std::ops::Deref for $name {
            type Target = str;
            fn deref(&self) -> &str {
                &self.0
            }
        }

        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                self.0.fmt(f)
            }
        }

        impl Parameter for $name {
            fn value(&self) -> Value {
                self.0.value()
            }
        }

        impl Column for $name {
            fn read(value: Value) -> Option<Self> {
                String::read(value).map(Self)
            }
        }
    };
}

id_type! {
    /// The id of a contact.
    pub struct ContactId;
}

id_type! {
    /// The id of a thread.
    pub struct ThreadId;
}

id_type! {
    /// The store's id of a conversation. The cluster's is its `routing`.
    pub struct ConversationId;
}

id_type! {
    /// The id of a case, which is that of its first conversation. People use its number.
    pub struct CaseId;
}
