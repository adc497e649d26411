//! Decodes text, even if its declared character set is wrong.

use super::detection;
use mail_parser::decoders::charsets::DecoderFnc;
use mail_parser::decoders::charsets::map::charset_decoder;

const WESTERN: &str = "windows-1252";
/// The character sets that mail clients declare by default, often wrongly.
const VAGUE: [&str; 6] = ["us-ascii", "ascii", "iso-8859-1", "latin1", "utf-8", "utf8"];
const JAPANESE_SHIFT: &str = "\x1b$B";
/// The bytes at a document's start in which it may name its character set.
const META_BYTES_MAX: usize = 4096;

/// The text of these bytes. The declared character set is in lower case, or empty.
pub fn decode(bytes: &[u8], declared: &str) -> String {
    match bytes {
        [0xef, 0xbb, 0xbf, rest @ ..] => String::from_utf8_lossy(rest).into_owned(),
        [0xff, 0xfe, rest @ ..] => decode_as(rest, "utf-16le"),
        [0xfe, 0xff, rest @ ..] => decode_as(rest, "utf-16be"),
        _ => match real(bytes, declared) {
            "utf-8" => unshift(String::from_utf8_lossy(bytes).into_owned()),
            name => decode_as(bytes, name),
        },
    }
}

/// As [`decode`], but a `<meta>` counts where the header is vague.
pub fn decode_html(bytes: &[u8], declared: &str) -> String {
    let head = String::from_utf8_lossy(&bytes[..bytes.len().min(META_BYTES_MAX)]).to_ascii_lowercase();
    let named = head.split_once("charset=").map_or("", |(_, after)| after.trim_start_matches(['"', '\'']));
    let named = named.split(['"', '\'', ';', '>', ' ', '/']).next().unwrap_or_default();
    let is_better = !is_definite(declared) && is_definite(named) && !named.starts_with("utf");
    decode(bytes, if is_better { named } else { declared })
}

/// Restores a Windows-1252 character that was once decoded as Latin-1, and so became a control character.
pub fn fix(character: char) -> char {
    match u8::try_from(character) {
        Ok(byte @ 0x80..=0x9f) => decode_as(&[byte], WESTERN).chars().next().unwrap_or(character),
        _ => character,
    }
}

fn real<'a>(bytes: &[u8], declared: &'a str) -> &'a str {
    if declared.starts_with("utf-16") {
        return if bytes.contains(&0) || str::from_utf8(bytes).is_err() { declared } else { "utf-8" };
    }
    match str::from_utf8(bytes) {
        Ok(text) if !text.is_ascii() => "utf-8",
        _ if declared.ends_with("utf-7") => "utf-7",
        _ if is_definite(declared) => declared,
        Ok(_) => "utf-8",
        Err(_) if is_mostly_utf8(bytes) => "utf-8",
        Err(_) if matches!(declared, "iso-8859-1" | "latin1") => WESTERN,
        Err(_) => detection::charset_of(bytes).unwrap_or(WESTERN),
    }
}

/// ISO-2022-JP passes for UTF-8. It is read line by line, since a server may have added a footer in real UTF-8.
fn unshift(text: String) -> String {
    if !text.contains(JAPANESE_SHIFT) {
        return text;
    }
    let decode_line = |line: &str| match line.is_ascii() && line.contains(JAPANESE_SHIFT) {
        true => decode_as(line.as_bytes(), "iso-2022-jp"),
        false => line.to_owned(),
    };
    text.split_inclusive('\n').map(decode_line).collect()
}

fn is_definite(name: &str) -> bool {
    !VAGUE.contains(&name) && decoder(name).is_some()
}

fn is_mostly_utf8(bytes: &[u8]) -> bool {
    let mut sound = 0;
    let mut broken = 0;
    for chunk in bytes.utf8_chunks() {
        sound += chunk.valid().chars().filter(|character| !character.is_ascii()).count();
        broken += usize::from(!chunk.invalid().is_empty());
    }
    sound >= broken
}

fn decode_as(bytes: &[u8], name: &str) -> String {
    match decoder(name).filter(|_| name != "utf-8") {
        Some(decode) => decode(bytes),
        None => String::from_utf8_lossy(bytes).into_owned(),
    }
}

fn decoder(name: &str) -> Option<DecoderFnc> {
    charset_decoder(name.as_bytes()).or_else(|| charset_decoder(code_page(name)?.as_bytes()))
}

/// The registered name of a code page that is written as `cp-850`, `win1251` or the like.
fn code_page(name: &str) -> Option<String> {
    let (maker, number) = name.split_at(name.find(|character: char| character.is_ascii_digit())?);
    let maker = maker.trim_start_matches("x-").trim_end_matches(['-', '_']);
    matches!(maker, "" | "cp" | "ibm" | "dos" | "ms" | "win" | "windows").then(|| match number {
        "874" => "windows-874".to_owned(),
        "932" => "shift_jis".to_owned(),
        "936" => "gbk".to_owned(),
        "949" => "euc-kr".to_owned(),
        "950" => "big5".to_owned(),
        _ => format!("cp{number}"),
    })
}
