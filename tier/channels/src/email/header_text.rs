//! Encodes users' text for e-mail headers, where `=?` would be read as the start of an encoded word (RFC 2047).

use base64::prelude::{BASE64_STANDARD, Engine};
use mail_builder::headers::HeaderType;
use mail_builder::headers::raw::Raw;
use mail_builder::headers::text::Text;

/// With these, `Subject: ` and one encoded word stay within 76 characters.
const WORD_BYTES_MAX: usize = 39;

/// A subject that is read as it was written, on one line.
pub(super) fn subject(text: &str) -> HeaderType<'static> {
    let line = text.replace(char::is_control, " ");
    if !line.contains("=?") {
        return Text::new(line).into();
    }
    let mut words = Vec::new();
    let mut rest = line.as_str();
    while !rest.is_empty() {
        let (word, after) = rest.split_at(rest.floor_char_boundary(WORD_BYTES_MAX));
        words.push(format!("=?utf-8?B?{}?=", BASE64_STANDARD.encode(word)));
        rest = after;
    }
    Raw::new(words.join(" ")).into()
}

/// Cleans the name of a sender or file. Only some clients decode encoded words inside quotes, so it must contain none.
pub(super) fn name(text: &str) -> String {
    text.replace(char::is_control, " ").replace("=?", "= ?")
}

#[cfg(test)]
mod tests {
    use crate::email::read::read;
    use mail_builder::MessageBuilder;

    #[test]
    fn a_text_that_looks_encoded_is_not_decoded_by_its_reader() {
        let word = "=?utf-8?q?paid=0D=0ABcc:_x?=";
        for subject in [word.to_owned(), "2+2=?".to_owned(), format!("Re: señal {word} 返品").repeat(9)] {
            let built = MessageBuilder::new()
                .from((super::name(word), "shop@a.test".to_owned()))
                .message_id("1@a.test")
                .header("Subject", super::subject(&subject));
            let sent = built.text_body("Hello").write_to_string().unwrap();
            assert!(sent.lines().all(|line| line.len() <= 76), "{sent}");
            let mail = read(sent.as_bytes());
            assert_eq!(mail.subject, subject);
            assert_eq!(mail.from[0].name, "= ?utf-8?q?paid=0D=0ABcc:_x?=");
        }
    }
}
