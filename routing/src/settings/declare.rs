//! Declares settings once: as the fields of a structure, and as the variants of an enum that changes them one by one.

/// Each line is `field: Type = default => Variant`.
///
/// - `attached` settings have state of their own and are no fields of the structure.
/// - `basic` ones are those that `UpdateDomain` and `UpdateQueue` replace as a whole.
/// - New ones go to the end of `further`, with a default that is stored as zero (docs/contribute/formats.md).
macro_rules! settings {
    (
        $(#[$all_doc:meta])* struct $all:ident;
        $(#[$one_doc:meta])* enum $one:ident;
        attached { $($(#[$a_doc:meta])* $a_name:ident => $a_variant:ident($($a_type:ty),+),)* }
        basic { $($(#[$b_doc:meta])* $b_field:ident: $b_type:ty = $b_default:expr => $b_variant:ident,)* }
        further { $($(#[$doc:meta])* $field:ident: $type:ty = $default:expr => $variant:ident,)* }
    ) => {
        $(#[$all_doc])*
        #[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
        pub struct $all {
            $($(#[$b_doc])* pub $b_field: $b_type,)*
            $($(#[$doc])* pub $field: $type,)*
        }

        $(#[$one_doc])*
        #[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
        pub enum $one {
            $($(#[$a_doc])* $a_variant($($a_type),+),)*
            $($(#[$b_doc])* $b_variant($b_type),)*
            $($(#[$doc])* $variant($type),)*
        }

        impl Default for $all {
            fn default() -> Self {
                Self { $($b_field: $b_default,)* $($field: $default,)* }
            }
        }

        impl $all {
            /// Each field as a setting.
            #[must_use]
            pub fn each(&self) -> Vec<$one> {
                let Self { $($b_field,)* $($field,)* } = self.clone();
                vec![$($one::$b_variant($b_field),)* $($one::$variant($field),)*]
            }

            /// Sets one field; whether it had another value. An attached setting changes nothing.
            pub fn set(&mut self, setting: $one) -> bool {
                match setting {
                    $($one::$a_variant(..))|* => false,
                    $($one::$b_variant(value) => std::mem::replace(&mut self.$b_field, value) != self.$b_field,)*
                    $($one::$variant(value) => std::mem::replace(&mut self.$field, value) != self.$field,)*
                }
            }

            /// These settings with the basic ones of `other`.
            #[must_use]
            pub fn with_basics(self, other: &Self) -> Self {
                Self { $($field: self.$field,)* ..other.clone() }
            }
        }

        impl $one {
            /// The name of its field.
            #[must_use]
            pub fn name(&self) -> &'static str {
                match self {
                    $(Self::$a_variant(..) => stringify!($a_name),)*
                    $(Self::$b_variant(_) => stringify!($b_field),)*
                    $(Self::$variant(_) => stringify!($field),)*
                }
            }

            /// Whether an update of all basic settings replaces it.
            #[must_use]
            pub fn is_basic(&self) -> bool {
                matches!(self, $(Self::$b_variant(_))|*)
            }
        }
    };
}

pub(super) use settings;
