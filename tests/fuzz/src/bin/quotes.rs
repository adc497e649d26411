//! The plain text of a reply, in which the trailing quote or signature is sought.

#![no_main]

use channels::email::read::read;

const HEADERS: &[u8] = b"Subject: Re: a\r\nContent-Type: text/plain; charset=utf-8\r\n\r\n";

libfuzzer_sys::fuzz_target!(|text: &[u8]| {
    let mail = read(&[HEADERS, text].concat());
    assert!(mail.text.is_char_boundary(mail.fold_at));
    assert_eq!(mail.reply_text().is_empty(), mail.text.is_empty(), "all of the text is folded away");
    centralita_fuzz::assert_bounded(mail.text.len(), text, 3);
});
