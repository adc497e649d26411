//! Limits the work spent on parsing one e-mail.

use super::Defect;

const PARTS_MAX: usize = 1000;
/// Each level of nesting searches its bytes again.
const SEARCHED_BYTES_MAX: usize = 256 << 20;
const HEADER_BYTES_MAX: usize = 2 << 20;
/// A text beyond this is kept as a file.
const TEXT_BYTES_MAX: usize = 4 << 20;

/// What remains of each limit, and what has been omitted so far.
pub struct Budget {
    pub parts: Allowance,
    pub searched_bytes: Allowance,
    pub header_bytes: Allowance,
    pub text_bytes: Allowance,
    pub defects: Vec<Defect>,
}

pub struct Allowance(usize);

impl Default for Budget {
    fn default() -> Self {
        Self {
            parts: Allowance(PARTS_MAX),
            searched_bytes: Allowance(SEARCHED_BYTES_MAX),
            header_bytes: Allowance(HEADER_BYTES_MAX),
            text_bytes: Allowance(TEXT_BYTES_MAX),
            defects: Vec::new(),
        }
    }
}

impl Budget {
    pub fn note(&mut self, defect: Defect) {
        if !self.defects.contains(&defect) {
            self.defects.push(defect);
        }
    }
}

impl Allowance {
    /// Takes this much, if it is left.
    pub fn take(&mut self, amount: usize) -> bool {
        let is_left = amount <= self.0;
        if is_left {
            self.0 -= amount;
        }
        is_left
    }

    /// Takes as much of this as is left.
    pub fn take_up_to(&mut self, amount: usize) -> usize {
        let taken = amount.min(self.0);
        self.0 -= taken;
        taken
    }

    pub fn use_up(&mut self) {
        self.0 = 0;
    }
}
