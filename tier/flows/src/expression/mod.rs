//! CEL without macros. It has no loops, and its joined texts and its patterns have limits, so its cost is bounded.

mod lenient;
mod pattern;
mod size_limits;

use crate::Fault;
use crate::facts::{Figures, Value};
use crate::limits::{EXPRESSION_BYTES_MAX, PATTERNS_SIZE_MAX};
use crate::rule_variables::Term;
use crate::text_normalisation::{cut, plain};
use crate::variable_name::{CONTACT_FIELDS, MAPS, Name, QUEUE_FIELDS, Scope, TEXTS};
use cel::common::ast::{CallExpr, EntryExpr, Expr, IdedExpr, LiteralValue, operators};
use cel::extractors::This;
use cel::parser::PrattParser;
use cel::{Context, Env};
use std::collections::BTreeSet;
use std::sync::{Arc, LazyLock};

/// The functions that expressions may call, apart from operators.
const FUNCTIONS: [&str; 11] = [
    "size",
    "contains",
    "startsWith",
    "endsWith",
    "matches",
    "int",
    "uint",
    "double",
    "string",
    "dyn",
    "plain",
];
/// The parser's recursion must fit a worker's stack.
const NESTING_MAX: u16 = 16;
/// The same for evaluation, which also recurses along a chain such as `a + b + c`.
const DEPTH_MAX: usize = 40;
/// The most characters kept of the CEL library's error message.
const DETAIL_MAX: usize = 200;

static ENV: LazyLock<Arc<Env>> = LazyLock::new(|| Arc::new(Env::default().with_stdlib()));

/// A parsed expression, and the names in it.
#[derive(Debug, Default)]
pub(crate) struct Expression {
    tree: IdedExpr,
    /// Without those that only rules know.
    roots: BTreeSet<String>,
    names: BTreeSet<String>,
    pub(crate) queues: BTreeSet<String>,
    patterns: Vec<IdedExpr>,
    pub(crate) patterns_size: usize,
}

impl Expression {
    pub(crate) fn read(source: &str) -> Result<Self, Fault> {
        if source.len() > EXPRESSION_BYTES_MAX {
            return Err(Fault::TooLong { field: "expression", max: EXPRESSION_BYTES_MAX });
        }
        let parser = PrattParser::new().max_recursion_depth(NESTING_MAX).error_recovery_limit(1);
        let tree = parser.parse(source).map_err(|errors| {
            let first = errors.errors.first();
            malformed(first.map(|error| format!("{} (at {})", error.msg, error.pos.1)).unwrap_or_default())
        })?;
        let mut expression = Self::default();
        expression.visit(&tree, 0)?;
        Ok(Self { tree, ..expression })
    }

    fn visit(&mut self, node: &IdedExpr, depth: usize) -> Result<(), Fault> {
        if depth > DEPTH_MAX {
            return Err(malformed("it is nested too deeply"));
        }
        if let Some(path) = path(node, DEPTH_MAX) {
            return self.note(&path);
        }
        match &node.expr {
            Expr::Call(call) => self.check_call(call)?,
            Expr::Select(select) if select.test => {
                return Err(Fault::UnknownName { name: "has()".to_owned() });
            }
            Expr::Struct(object) => return Err(Fault::UnknownName { name: object.type_name.clone() }),
            Expr::Comprehension(_) | Expr::Unspecified => {
                return Err(Fault::UnknownName { name: "all(), exists(), filter() or map()".to_owned() });
            }
            Expr::List(_) | Expr::Map(_) | Expr::Select(_) | Expr::Literal(_) | Expr::Ident(_) => {}
        }
        children(node).into_iter().try_for_each(|child| self.visit(child, depth + 1))
    }

    fn check_call(&mut self, call: &CallExpr) -> Result<(), Fault> {
        let name = &call.func_name;
        let is_operator = !name.starts_with(|first: char| first.is_ascii_alphabetic());
        if !is_operator && !FUNCTIONS.contains(&name.as_str()) {
            return Err(Fault::UnknownName { name: format!("{name}()") });
        }
        if name != "matches" {
            return Ok(());
        }
        // A customer's text must not become a pattern.
        let Some((argument, pattern)) = call.args.last().and_then(|last| Some((last, literal(last)?))) else {
            return Err(malformed("the pattern of matches() must be in quotes"));
        };
        self.patterns_size = self.patterns_size.saturating_add(pattern::size(pattern).map_err(malformed)?);
        if self.patterns_size > PATTERNS_SIZE_MAX {
            return Err(malformed(
                "its patterns are too large: write + instead of a count such as {1,500}, or [a-z0-9] instead of \\w",
            ));
        }
        self.patterns.push(argument.clone());
        Ok(())
    }

    /// Compiles its patterns, which takes long. The library has a limit of its own for one pattern.
    pub(crate) fn check_patterns(&self) -> Result<(), Fault> {
        for pattern in &self.patterns {
            let target = Some(Box::new(pattern.clone()));
            let trial = CallExpr { func_name: "matches".to_owned(), target, args: vec![pattern.clone()] };
            let trial = IdedExpr { id: 0, expr: Expr::Call(trial) };
            Context::with_env(Arc::clone(&ENV)).resolve(&trial).map_err(malformed)?;
        }
        Ok(())
    }

    fn note(&mut self, path: &[&str]) -> Result<(), Fault> {
        let dotted = path.join(".");
        self.names.insert(dotted.clone());
        if Term::of_rules(&dotted).is_some() {
            return Ok(());
        }
        let is_known = match *path {
            ["queues", name] | ["queues", name, _] => {
                self.queues.insert(name.to_owned());
                path.get(2).is_none_or(|field| QUEUE_FIELDS.contains(field))
            }
            ["contact"] | ["contact", "properties", _] => true,
            ["case" | "company", "fields"] | ["case" | "company", "fields", _] => true,
            ["case", "number" | "state"] | ["company", "name"] => true,
            ["contact", field] => CONTACT_FIELDS.contains(&field),
            [root] => TEXTS.contains(&root) || MAPS.contains(&root),
            [root, _] => MAPS.contains(&root),
            _ => false,
        };
        self.roots.insert(path[0].to_owned());
        if is_known { Ok(()) } else { Err(Fault::UnknownName { name: dotted }) }
    }

    pub(crate) fn dotted_names(&self) -> Vec<String> {
        self.names.iter().cloned().collect()
    }

    pub(crate) fn reads_contact(&self) -> bool {
        self.roots.contains("contact")
    }

    /// Evaluates the expression. An error is returned, and never treated as false.
    pub(crate) fn value(&self, scope: Scope<'_>, figures: &Figures) -> Result<Value, String> {
        size_limits::check(&self.tree, scope)?;
        self.resolve(&self.tree, scope, figures)
    }

    fn resolve(&self, tree: &IdedExpr, scope: Scope<'_>, figures: &Figures) -> Result<Value, String> {
        let mut context = Context::with_env(Arc::clone(&ENV));
        context.add_function("plain", |This(text): This<Arc<String>>| plain(&text)).map_err(detail)?;
        for root in &self.roots {
            let added = match root.as_str() {
                "vars" => context.add_variable(root, scope.variables),
                "form" => context.add_variable(root, &scope.facts.form),
                "data" => context.add_variable(root, &scope.facts.data),
                "contact" => context.add_variable(root, &scope.facts.contact),
                "case" => context.add_variable(root, &scope.facts.case),
                "company" => context.add_variable(root, &scope.facts.company),
                "queues" => context.add_variable(root, &figures.queues),
                text => context.add_variable(root, Name::read(text).and_then(|name| name.value(scope))),
            };
            added.map_err(detail)?;
        }
        match context.resolve(tree).map_err(detail)? {
            cel::Value::Bool(value) => Ok(Value::Bool(value)),
            cel::Value::Int(value) => Ok(Value::Whole(value)),
            cel::Value::Float(value) if value.is_finite() => Ok(Value::Fraction(value)),
            cel::Value::String(text) => Ok(Value::Text(text.to_string())),
            _ => Err("its value is no text, int, finite double or bool".to_owned()),
        }
    }
}

fn detail(error: impl ToString) -> String {
    cut(&error.to_string(), DETAIL_MAX)
}

pub(crate) fn malformed(error: impl ToString) -> Fault {
    Fault::BadExpression { detail: detail(error) }
}

/// The parts of a name such as `queues["Sales"].open`.
fn path(node: &IdedExpr, parts_max: usize) -> Option<Vec<&str>> {
    let (parent, last) = match &node.expr {
        Expr::Ident(root) => return Some(vec![root]),
        Expr::Select(select) if !select.test => (&*select.operand, select.field.as_str()),
        Expr::Call(call) if call.func_name == operators::INDEX => {
            (call.args.first()?, literal(call.args.get(1)?)?)
        }
        _ => return None,
    };
    let mut parts = path(parent, parts_max.checked_sub(1)?)?;
    parts.push(last);
    Some(parts)
}

fn literal(node: &IdedExpr) -> Option<&str> {
    match &node.expr {
        Expr::Literal(LiteralValue::String(text)) => Some(text.inner()),
        _ => None,
    }
}

fn children(node: &IdedExpr) -> Vec<&IdedExpr> {
    match &node.expr {
        Expr::Call(call) => call.target.as_deref().into_iter().chain(&call.args).collect(),
        Expr::List(list) => list.elements.iter().collect(),
        Expr::Map(map) => (map.entries.iter())
            .flat_map(|entry| match &entry.expr {
                EntryExpr::MapEntry(entry) => vec![&entry.key, &entry.value],
                EntryExpr::StructField(field) => vec![&field.value],
            })
            .collect(),
        Expr::Select(select) => vec![&select.operand],
        _ => Vec::new(),
    }
}
