//! Whether the points in a file's numbers are decimal points. Many countries write 32,330 as `32.330`.

/// The evidence so far on whether points in numbers are decimal points.
pub enum Points {
    /// No number has had a point.
    Unseen,
    /// Every point could also separate thousands. This is the first such number.
    Ambiguous { line: u64, text: String },
    /// They are decimal points.
    Decimal,
}

impl Points {
    /// A spreadsheet separates fields by commas only where the comma is not the decimal sign.
    pub fn in_file_with(delimiter: u8) -> Self {
        if delimiter == b',' { Self::Decimal } else { Self::Unseen }
    }

    /// Takes the next number into account.
    pub fn note(&mut self, line: u64, text: &str) {
        let Some((before, after)) = text.split_once('.') else { return };
        let could_be_thousands =
            (1..=3).contains(&before.len()) && !before.starts_with('0') && after.len() == 3;
        if !could_be_thousands {
            *self = Self::Decimal;
        } else if matches!(self, Self::Unseen) {
            *self = Self::Ambiguous { line, text: text.to_owned() };
        }
    }
}
