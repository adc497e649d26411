//! What several targets share. Each target is a program in `bin/`.

pub mod mail;

/// Asserts that an output is at most `factor` times its input, beyond what fixed words add.
#[track_caller]
pub fn assert_bounded(output_bytes: usize, input: &[u8], factor: usize) {
    const FIXED_BYTES: usize = 4 << 10;
    let input_bytes = input.len();
    assert!(output_bytes <= input_bytes * factor + FIXED_BYTES, "{input_bytes} bytes became {output_bytes}");
}
