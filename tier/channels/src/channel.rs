//! The channels as the cluster routes them, and the kinds of their addresses.

words! {
    /// A channel, by the cluster's name in lower case.
    #[derive(ts_rs::TS)]
    pub enum Channel {
        Chat = "chat",
        App = "digital_connect",
        Voice = "voice",
        Sms = "sms",
        Email = "email",
        WhatsApp = "whatsapp",
        Messenger = "messenger",
    }
}

impl Channel {
    /// Those whose conversations the cluster lets wait in an inbox.
    pub const WITH_INBOX: [Self; 5] = [Self::App, Self::Sms, Self::Email, Self::WhatsApp, Self::Messenger];

    /// Whether its messages have a subject and recipients.
    #[must_use]
    pub fn has_letters(self) -> bool {
        self == Self::Email
    }
}

words! {
    /// The kind of an address.
    #[derive(ts_rs::TS)]
    pub enum AddressKind {
        /// The customer's id in the company's own systems.
        Id = "id",
        Phone = "phone",
        Email = "email",
        /// The customer's id at a provider, after a prefix that names the provider.
        User = "user",
    }
}

/// Finds a channel by an English or Spanish name, given in lower case and with only its letters.
#[must_use]
pub fn channel_by_name(word: &str) -> Option<Channel> {
    match word {
        "app" | "digitalconnect" | "aplicacion" => Some(Channel::App),
        "phone" | "voz" | "telefono" => Some(Channel::Voice),
        "mail" | "correo" | "correoelectronico" => Some(Channel::Email),
        _ => Channel::from_word(word),
    }
}
