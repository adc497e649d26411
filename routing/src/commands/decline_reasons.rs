//! Validates the setting `decline_reasons`.

use super::checks::{invalid, text};
use super::validate::span;
use crate::Rejected;
use crate::decline::DeclineReason;
use crate::settings::limits::{DECLINE_REASON_BYTES_MAX, DECLINE_REASONS_MAX};

pub(super) fn check(reasons: &[DeclineReason]) -> Result<(), Rejected> {
    if reasons.len() > DECLINE_REASONS_MAX {
        let count = reasons.len();
        return invalid("reasons", format!("{count} reasons, at most {DECLINE_REASONS_MAX} are kept"));
    }
    for (place, DeclineReason { reason, excluded }) in reasons.iter().enumerate() {
        let field = format!("reasons[{place}].reason");
        if reason.is_empty() {
            return invalid(&field, "empty: give it a text");
        }
        text(&field, reason, DECLINE_REASON_BYTES_MAX)?;
        if reasons[..place].iter().any(|earlier| earlier.reason == *reason) {
            return invalid(&field, format!("'{reason}' is listed twice"));
        }
        span(&format!("reasons[{place}].excluded"), *excluded)?;
    }
    Ok(())
}
