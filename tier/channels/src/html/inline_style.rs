//! Reads and filters the declarations of a `style` attribute.

/// The properties that a quoted e-mail keeps. None of them can move an element over the reply or load anything.
const QUOTED_PROPERTIES: [&str; 19] = [
    "background",
    "background-color",
    "border",
    "border-bottom",
    "border-collapse",
    "border-color",
    "border-left",
    "border-right",
    "border-style",
    "border-top",
    "border-width",
    "color",
    "font-style",
    "font-weight",
    "text-align",
    "text-decoration",
    "text-decoration-line",
    "vertical-align",
    "white-space",
];
/// These are kept too, unless they are negative.
const QUOTED_SPACING: [&str; 4] = ["margin", "margin-left", "padding", "padding-left"];

/// Each property with its value, in lower case.
pub(super) fn declarations(style: &str) -> impl Iterator<Item = (String, String)> {
    let pairs = style.split(';').filter_map(|declaration| declaration.split_once(':'));
    pairs.map(|(property, value)| (property.trim().to_ascii_lowercase(), value.trim().to_ascii_lowercase()))
}

/// The part of a style that a quoted e-mail keeps.
pub(super) fn for_quote(style: &str) -> String {
    let kept = declarations(style).filter(|(property, value)| {
        let is_spacing = QUOTED_SPACING.contains(&property.as_str()) && !value.contains('-');
        let hides = property == "display" && value.starts_with("none");
        (is_spacing || hides || QUOTED_PROPERTIES.contains(&property.as_str())) && is_simple(value)
    });
    kept.map(|(property, value)| format!("{property}:{value}")).collect::<Vec<_>>().join(";")
}

/// Whether a value holds only words, numbers and colours.
fn is_simple(value: &str) -> bool {
    let without_colours = value.replace("rgba(", " ").replace("rgb(", " ");
    without_colours
        .chars()
        .all(|character| character.is_ascii_alphanumeric() || " #%.,-!)".contains(character))
}
