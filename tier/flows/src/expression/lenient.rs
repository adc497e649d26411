//! Lenient evaluation for rules. A flow has the exit `error` for a value that is missing or of another type; a rule
//! has none, and meets every kind of conversation.

use super::{DEPTH_MAX, Expression, path, size_limits};
use crate::facts::{Figures, Value};
use crate::rule_variables::TAGS;
use crate::variable_name::{Name, Scope};
use cel::common::ast::{CallExpr, EntryExpr, Expr, IdedExpr, ListExpr, LiteralValue, operators};

const ORDERINGS: [&str; 4] =
    [operators::LESS, operators::LESS_EQUALS, operators::GREATER, operators::GREATER_EQUALS];
const EQUALITIES: [&str; 2] = [operators::EQUALS, operators::NOT_EQUALS];

impl Expression {
    /// Its value by the terms of [`Context::holds`](crate::rule::Context::holds).
    pub(crate) fn lenient_value(&self, scope: Scope<'_>) -> Result<Value, String> {
        size_limits::check(&self.tree, scope)?;
        let mut tree = self.tree.clone();
        put_values(&mut tree, scope);
        self.resolve(&tree, scope, &Figures::default())
    }
}

/// Puts each value in place of its name. True if the node's own value rests on one that is missing or empty.
fn put_values(node: &mut IdedExpr, scope: Scope<'_>) -> bool {
    if let Some(dotted) = path(node, DEPTH_MAX).map(|parts| parts.join(".")) {
        return put_value(node, &dotted, scope);
    }
    let children: Vec<&mut IdedExpr> = match &mut node.expr {
        Expr::Call(call) => call.target.as_deref_mut().into_iter().chain(&mut call.args).collect(),
        Expr::List(list) => list.elements.iter_mut().collect(),
        Expr::Map(map) => (map.entries.iter_mut())
            .flat_map(|entry| match &mut entry.expr {
                EntryExpr::MapEntry(entry) => vec![&mut entry.key, &mut entry.value],
                EntryExpr::StructField(field) => vec![&mut field.value],
            })
            .collect(),
        Expr::Select(select) => vec![&mut select.operand],
        _ => Vec::new(),
    };
    let lacking = children.into_iter().map(|child| put_values(child, scope));
    let is_lacking = lacking.fold(false, |one, other| one | other);
    let Expr::Call(call) = &mut node.expr else { return false };
    let name = call.func_name.as_str();
    let is_ordering = ORDERINGS.contains(&name);
    if !is_ordering && !EQUALITIES.contains(&name) {
        // An empty text has a size, and a choice has its other value.
        return is_lacking && !["size", operators::CONDITIONAL].contains(&name);
    }
    let is_comparable = read_numbers(call) && !is_lacking;
    if is_ordering && !is_comparable {
        node.expr = literal(Value::Bool(false));
    }
    false
}

fn put_value(node: &mut IdedExpr, dotted: &str, scope: Scope<'_>) -> bool {
    if let Some(context) = scope.context.filter(|_| dotted == TAGS) {
        let tag = |tag: &String| IdedExpr { id: node.id, expr: literal(Value::Text(tag.clone())) };
        node.expr = Expr::List(ListExpr::new(context.conversation.tags.iter().map(tag).collect()));
        return false;
    }
    // A whole map stays, as in `"plan" in data`.
    let Some(name) = Name::read(dotted) else { return false };
    let nothing = Value::Text(String::new());
    let value = name.value(scope).unwrap_or_else(|| nothing.clone());
    let is_lacking = value == nothing;
    node.expr = literal(value);
    is_lacking
}

/// Reads a text that is compared with a number as one. False if it is none.
fn read_numbers(comparison: &mut CallExpr) -> bool {
    let is_number =
        |side: &IdedExpr| matches!(side.expr, Expr::Literal(LiteralValue::Int(_) | LiteralValue::Double(_)));
    if !comparison.args.iter().any(is_number) {
        return true;
    }
    for side in &mut comparison.args {
        let Some(text) = super::literal(side).map(str::trim) else { continue };
        let whole = text.parse().ok().map(Value::Whole);
        let fraction = text.parse().ok().filter(|number: &f64| number.is_finite()).map(Value::Fraction);
        let Some(number) = whole.or(fraction) else { return false };
        side.expr = literal(number);
    }
    true
}

fn literal(value: Value) -> Expr {
    Expr::Literal(match value {
        Value::Bool(value) => LiteralValue::Boolean(value.into()),
        Value::Whole(value) => LiteralValue::Int(value.into()),
        Value::Fraction(value) => LiteralValue::Double(value.into()),
        Value::Text(value) => LiteralValue::String(value.into()),
    })
}
