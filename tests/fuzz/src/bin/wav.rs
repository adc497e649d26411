//! A prompt that is uploaded, or that a speech server returns.

#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let file = [b"RIFF\0\0\0\0WAVE", bytes].concat();
    if let Ok(samples) = audio::wav::read(&file) {
        assert!(samples.len() <= file.len());
        assert_eq!(audio::wav::read(&audio::wav::write(&samples)), Ok(samples));
    }
});
