//! The company's look, which comes from its chat touchpoint.

use crate::knowledge::help_centre::visit::Visit;
use articles::help_centre;
use base64::prelude::{BASE64_STANDARD, Engine};
use channels::chat;
use ring::digest::{SHA256, digest};
use std::fmt;
use web_base::Result;

/// That of a chat widget without a colour.
const DEFAULT_COLOUR: Colour = Colour([0x0f, 0x76, 0x6e]);
/// Above this luminance, black text has more contrast than white.
const LIGHT_FROM: f64 = 0.179;
/// Gives links a contrast of 4.5 against the page's light grey.
const LINK_LUMINANCE_MAX: f64 = 0.16;

#[derive(Default)]
pub(super) struct Brand {
    /// May be empty.
    pub(super) name: String,
    pub(super) logo_url: Option<String>,
    /// The public key of a chat that takes anonymous visitors.
    pub(super) chat_key: Option<String>,
    colour: Option<Colour>,
}

impl Brand {
    pub(super) async fn of(visit: &Visit) -> Result<Self> {
        let name = visit.settings.name.clone();
        let Some(touchpoint) =
            help_centre::chat(&visit.request.tier.store, &visit.domain, &visit.settings).await?
        else {
            return Ok(Self { name, ..Self::default() });
        };
        let chat: chat::Settings = touchpoint.settings.own()?;
        Ok(Self {
            name: if name.is_empty() { chat.widget.get("title").cloned().unwrap_or_default() } else { name },
            logo_url: (!chat.logo.is_empty()).then(|| format!("/pictures/{}", chat.logo)),
            chat_key: (!chat.identity_required).then_some(touchpoint.public_key),
            colour: chat.widget.get("color").and_then(|colour| Colour::from_hex(colour)),
        })
    }

    /// The content of the page's only `<style>`.
    pub(super) fn style(&self) -> String {
        let colour = self.colour.unwrap_or(DEFAULT_COLOUR);
        let on_brand = if colour.luminance() > LIGHT_FROM { "#000" } else { "#fff" };
        format!(":root{{--brand:{colour};--on-brand:{on_brand};--link:{}}}", colour.darkened_for_links())
    }

    /// The page's Content-Security-Policy, which allows that style by its hash.
    pub(super) fn policy(&self) -> String {
        let hash = BASE64_STANDARD.encode(digest(&SHA256, self.style().as_bytes()));
        let widget = if self.chat_key.is_some() { "; script-src 'self'; frame-src 'self'" } else { "" };
        format!(
            "default-src 'none'; style-src 'self' 'sha256-{hash}'; img-src 'self'; base-uri 'none'; \
             form-action 'self'; frame-ancestors 'none'{widget}"
        )
    }
}

/// Red, green and blue.
#[derive(Clone, Copy)]
struct Colour([u8; 3]);

impl Colour {
    fn from_hex(text: &str) -> Option<Self> {
        let digits = text.trim().trim_start_matches('#');
        let digits: String = match digits.len() {
            3 => digits.chars().flat_map(|digit| [digit, digit]).collect(),
            6 => digits.to_owned(),
            _ => return None,
        };
        let [_, red, green, blue] = u32::from_str_radix(&digits, 16).ok()?.to_be_bytes();
        Some(Self([red, green, blue]))
    }

    /// By WCAG's measure.
    fn luminance(self) -> f64 {
        let [red, green, blue] = self.0.map(|part| ((f64::from(part) / 255.0 + 0.055) / 1.055).powf(2.4));
        0.2126 * red + 0.7152 * green + 0.0722 * blue
    }

    fn darkened_for_links(mut self) -> Self {
        while self.luminance() > LINK_LUMINANCE_MAX {
            self.0 = self.0.map(|part| part - part.div_ceil(20));
        }
        self
    }
}

impl fmt::Display for Colour {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [red, green, blue] = self.0;
        write!(out, "#{red:02x}{green:02x}{blue:02x}")
    }
}
