//! A whole e-mail: headers, parts, character sets, invitations, bounces and attached e-mails.

#![no_main]

libfuzzer_sys::fuzz_target!(|raw: &[u8]| {
    centralita_fuzz::mail::receive(raw);
});
