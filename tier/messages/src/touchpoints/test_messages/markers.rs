//! The id and the code of a round trip. Both are recognised by their form, so ordinary traffic costs no query.

use crate::encryption;

/// With 16 random digits it has the form of an e-mail's id, which replies and bounces return.
const ID_PREFIX: &str = "7e577e57";
const CODE_PREFIX: &str = "TEST-";
const CODE_DIGITS: usize = 8;
/// The words at the start of a message among which a code is found.
const WORDS_MAX: usize = 50;

fn random() -> u64 {
    u64::from_le_bytes(encryption::random())
}

pub(super) fn new_id() -> String {
    format!("{ID_PREFIX}{:016x}", random())
}

pub(super) fn is_id(text: &str) -> bool {
    let is_random_part = |rest: &str| rest.len() == 16 && rest.bytes().all(|byte| byte.is_ascii_hexdigit());
    text.strip_prefix(ID_PREFIX).is_some_and(is_random_part)
}

pub(super) fn new_code() -> String {
    format!("{CODE_PREFIX}{:0CODE_DIGITS$}", random() % 10_u64.pow(CODE_DIGITS as u32))
}

/// The code that a whole text is, in any case and with any punctuation around it.
pub(super) fn as_code(text: &str) -> Option<String> {
    let bare = text.trim_matches(|letter: char| letter.is_whitespace() || letter.is_ascii_punctuation());
    let (prefix, digits) = bare.split_at_checked(CODE_PREFIX.len())?;
    let has_digits = digits.len() == CODE_DIGITS && digits.bytes().all(|byte| byte.is_ascii_digit());
    (has_digits && prefix.eq_ignore_ascii_case(CODE_PREFIX)).then(|| bare.to_ascii_uppercase())
}

pub(super) fn find_code(text: &str) -> Option<String> {
    text.split_whitespace().take(WORDS_MAX).find_map(as_code)
}
