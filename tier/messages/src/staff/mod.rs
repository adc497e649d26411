//! The people who work in the centre: their sign-ins, desks, absences, signatures and reply templates.

pub mod absences;
mod common_passwords;
pub mod desk_locks;
pub mod imports;
pub mod login_attempts;
pub mod oidc_subjects;
pub mod people;
pub mod phones;
pub mod reply_templates;
pub mod request_texts;
pub mod second_factor;
pub mod sessions;
pub mod sign_in_limits;
pub mod sign_in_rule;
pub mod signatures;
pub mod users;
