//! Parses channel names on the command line.

use routing::Channel;

/// Reads a channel in any case, with or without separators. `phone` is voice, `mail` is email.
pub(super) fn parse(text: &str) -> Result<Channel, String> {
    let plain = |name: &str| name.to_lowercase().replace(['-', '_', ' '], "");
    match plain(text).as_str() {
        "phone" => Ok(Channel::Voice),
        "mail" => Ok(Channel::Email),
        typed => match Channel::ALL.into_iter().find(|channel| plain(channel.name()) == typed) {
            Some(channel) => Ok(channel),
            None => text.parse().map_err(|error: routing::UnknownChannel| error.to_string()),
        },
    }
}

/// The name that output uses for a typed channel.
pub(super) fn canonical(text: &str) -> Result<String, String> {
    parse(text).map(|channel| channel.name().to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn channels_are_read_as_typed() {
        for channel in Channel::ALL {
            assert_eq!(parse(channel.name()), Ok(channel));
        }
        for (text, name) in [
            ("Email", "email"),
            ("e-mail", "email"),
            ("mail", "email"),
            ("Phone", "voice"),
            ("SMS", "sms"),
            ("WhatsApp", "whatsapp"),
            ("digital-connect", "digital_connect"),
        ] {
            assert_eq!(canonical(text).as_deref(), Ok(name));
        }
        assert!(parse("Fax").expect_err("unknown").starts_with("'Fax' is not a channel: use voice"));
    }
}
