//! Generates contacts.

pub struct Person {
    pub name: String,
    pub email: String,
    pub phone: String,
}

/// Made-up names, as uneven as real ones: the commonest given name has 4 % of all, the commonest family name 3 %.
pub fn person(number: u64) -> Person {
    const SYLLABLES: [&str; 16] =
        ["ma", "ri", "lo", "gar", "ne", "su", "ta", "ber", "ki", "do", "van", "el", "pe", "zu", "ho", "fi"];
    let word = |spread: f64, names: f64, skew: i32, syllables| -> String {
        let rank = ((number as f64 * spread).fract().powi(skew) * names) as usize;
        (0..syllables).map(|place| SYLLABLES[((rank >> (4 * place)) + place + syllables) % 16]).collect()
    };
    let (given, family) =
        (word(std::f64::consts::SQRT_2, 600.0, 2, 3), word(std::f64::consts::E, 40_000.0, 3, 4));
    Person {
        email: format!("{given}.{family}{number}@example.com"),
        name: format!("{given} {family}"),
        phone: format!("+346{:08}", number * 61_803_399 % 100_000_000),
    }
}
