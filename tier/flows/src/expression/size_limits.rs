//! The size of the texts, lists and maps that an expression would build, known before it builds them.

use super::{DEPTH_MAX, children, path};
use crate::limits::JOINED_BYTES_MAX;
use crate::text_normalisation::plain;
use crate::variable_name::{Name, Scope};
use cel::common::ast::{Expr, IdedExpr, operators};

/// These calls give one of their arguments back, or a part of one.
const PASSING: [&str; 5] = ["plain", "string", "dyn", operators::CONDITIONAL, operators::INDEX];

/// Checks that nothing in an expression joins more than [`JOINED_BYTES_MAX`].
pub(super) fn check(node: &IdedExpr, scope: Scope<'_>) -> Result<(), String> {
    if is_join(node) && bytes(node, scope, false) > JOINED_BYTES_MAX {
        let limit_kib = JOINED_BYTES_MAX >> 10;
        return Err(format!("it joins more than {limit_kib} KiB of text: test each value by itself"));
    }
    children(node).into_iter().try_for_each(|child| check(child, scope))
}

fn is_join(node: &IdedExpr) -> bool {
    match &node.expr {
        Expr::Call(call) => call.func_name == operators::ADD,
        other => matches!(other, Expr::List(_) | Expr::Map(_)),
    }
}

/// The most bytes of named values in a node's value. `plain()` can lengthen a text, as it does "½".
fn bytes(node: &IdedExpr, scope: Scope<'_>, is_plain: bool) -> usize {
    if let Some(path) = path(node, DEPTH_MAX) {
        let text = text_of(&path, scope);
        return if is_plain { plain(&text).len().max(text.len()) } else { text.len() };
    }
    let function = if let Expr::Call(call) = &node.expr { Some(call.func_name.as_str()) } else { None };
    let is_plain = is_plain || function == Some("plain");
    let sizes = children(node).into_iter().map(|child| bytes(child, scope, is_plain));
    if is_join(node) {
        sizes.sum()
    } else if function.is_none_or(|name| PASSING.contains(&name)) {
        sizes.max().unwrap_or(0)
    } else {
        0
    }
}

/// A named value as a text; a whole map as JSON.
fn text_of(path: &[&str], scope: Scope<'_>) -> String {
    let map = match path {
        ["vars"] => serde_json::to_string(scope.variables),
        ["form"] => serde_json::to_string(&scope.facts.form),
        ["data"] => serde_json::to_string(&scope.facts.data),
        ["contact"] | ["contact", "properties"] => serde_json::to_string(&scope.facts.contact),
        _ => {
            let value = Name::read(&path.join(".")).and_then(|name| name.value(scope));
            return value.map(|value| value.to_string()).unwrap_or_default();
        }
    };
    map.unwrap_or_default()
}
