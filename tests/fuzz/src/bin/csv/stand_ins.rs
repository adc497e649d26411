//! The little that the readers of imports need from the rest of the tier.

#[path = "../../../../../tier/messages/src/customers/address/email.rs"]
mod email;
#[path = "../../../../../tier/messages/src/base/folding.rs"]
mod folding;
#[path = "../../../../../tier/reports/src/file_formats/formula_injection.rs"]
pub mod formula_injection;

pub type Result<T = ()> = std::result::Result<T, Problem>;

#[derive(Clone)]
pub struct Problem;

impl Problem {
    pub fn wrong(_: store::Wording) -> Self {
        Self
    }
}

impl From<store::Error> for Problem {
    fn from(_: store::Error) -> Self {
        Self
    }
}

pub mod base {
    pub use store::validation as limits;
}

pub mod customers {
    pub use super::address;
}

pub mod staff {
    pub use super::people;
}

pub mod address {
    pub enum Kind {
        Email,
    }

    pub struct Address;

    impl Address {
        pub fn read(_: Kind, text: &str, _country: &str) -> super::Result<Self> {
            super::email::normal(text).map(|_| Self).ok_or(super::Problem)
        }
    }
}

pub mod people {
    pub fn fold(name: &str) -> String {
        super::folding::fold(name.trim())
    }
}

pub mod file_formats {
    pub use super::formula_injection;
}
