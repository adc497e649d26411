//! The secret that media servers and web instances share. It never crosses the network.

use super::frames::Binary;
use ring::hmac;
use std::str::FromStr;

const CHARACTERS_MIN: usize = 16;
const LINES_MAX: usize = 4;

/// One secret on each line, so that it can be rotated: two sides accept each other if they have a line in common.
#[derive(Debug, Clone)]
pub struct Secret(Vec<hmac::Key>);

impl FromStr for Secret {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let lines = text.trim_start_matches('\u{feff}').lines().map(str::trim);
        let lines: Vec<&str> = lines.filter(|line| !line.is_empty()).collect();
        if lines.is_empty() || lines.iter().any(|line| line.len() < CHARACTERS_MIN) {
            return Err(format!("a secret needs at least {CHARACTERS_MIN} characters"));
        }
        if lines.len() > LINES_MAX {
            return Err(format!("each line is a secret, and there can be at most {LINES_MAX}"));
        }
        Ok(Self(lines.iter().map(|line| hmac::Key::new(hmac::HMAC_SHA256, line.as_bytes())).collect()))
    }
}

impl Secret {
    pub(super) fn sign(&self, challenge: &[u8]) -> Vec<Binary> {
        self.0.iter().map(|key| Binary(hmac::sign(key, challenge).as_ref().to_vec())).collect()
    }

    pub(super) fn accepts(&self, challenge: &[u8], signatures: &[Binary]) -> bool {
        let is_valid =
            |signature: &Binary| self.0.iter().any(|key| hmac::verify(key, challenge, &signature.0).is_ok());
        signatures.iter().any(is_valid)
    }
}
