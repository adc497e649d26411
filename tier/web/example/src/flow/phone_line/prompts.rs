//! The example's prompts, in µ-law at 8 kHz. The flow finds them by their texts.
//!
//! The audio is machine-made. It was synthesised from these texts with Piper and its voice `en_US-ljspeech-medium`,
//! which was trained on the LJ Speech data set (public domain).

pub(super) struct ExamplePrompt {
    pub(super) name: &'static str,
    pub(super) text: &'static str,
    pub(super) audio: &'static [u8],
}

pub(super) const PROMPTS: &[ExamplePrompt] = &[
    ExamplePrompt {
        name: "Welcome",
        text: "Welcome to Example Cycles.",
        audio: include_bytes!("welcome.ulaw"),
    },
    ExamplePrompt {
        name: "Main menu",
        text: "To talk to an agent, press 1. To continue on WhatsApp, press 2. To leave a message, press 3.",
        audio: include_bytes!("menu.ulaw"),
    },
    ExamplePrompt {
        name: "Link notice",
        text: "We will send you a text message with the link.",
        audio: include_bytes!("link.ulaw"),
    },
    ExamplePrompt {
        name: "Voicemail greeting",
        text: "Please leave your message after the tone.",
        audio: include_bytes!("voicemail.ulaw"),
    },
    ExamplePrompt {
        name: "Please wait",
        text: "Thank you for waiting. We will be with you soon.",
        audio: include_bytes!("waiting.ulaw"),
    },
    ExamplePrompt {
        name: "Recording notice",
        text: "This call is recorded.",
        audio: include_bytes!("recorded.ulaw"),
    },
];
