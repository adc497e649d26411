//! The attributes of a `winmail.dat`, which follow its signature and key.

#![no_main]

const START: &[u8] = b"Content-Type: application/ms-tnef; name=winmail.dat\r\n\r\n\x78\x9f\x3e\x22\0\0";

libfuzzer_sys::fuzz_target!(|attributes: &[u8]| {
    let message = centralita_fuzz::mail::receive(&[START, attributes].concat());
    assert!(message.media.iter().all(|file| !file.name.is_empty() && !file.name.contains(['/', '\0'])));
});
