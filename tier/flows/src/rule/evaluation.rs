//! Evaluates a rule's condition and fills in its texts. An invalid template is used literally.

use crate::action::Action;
use crate::context::Context;
use crate::expression::Expression;
use crate::facts::Value;
use crate::template::{Budget, Template, TooLong};
use crate::variable_name::Scope;

impl Context {
    pub(super) fn scope(&self) -> Scope<'_> {
        Scope { facts: &self.facts, variables: &self.vars, message: &self.message, context: Some(self) }
    }

    /// Whether a condition holds. An empty one does.
    ///
    /// A missing value is the empty text, and neither above nor below anything. A text that is compared with a number
    /// is read as one.
    ///
    /// # Errors
    /// The reason why it is neither true nor false.
    pub fn holds(&self, condition: &str) -> Result<bool, String> {
        if condition.trim().is_empty() {
            return Ok(true);
        }
        let expression = Expression::read(condition).map_err(|fault| fault.to_string())?;
        match expression.lenient_value(self.scope())? {
            Value::Bool(holds) => Ok(holds),
            _ => Err("its value is neither true nor false".to_owned()),
        }
    }

    /// Checks that an action's texts, once they are filled, fit [`ACTION_BYTES_MAX`](crate::limits::ACTION_BYTES_MAX).
    ///
    /// # Errors
    /// The cause with which the action fails.
    pub fn check_size(&self, action: &Action) -> Result<(), String> {
        Ok(action.check_size(self.scope())?)
    }

    /// A text with its placeholders filled. It is cut at the limit of [`Self::check_size`].
    #[must_use]
    pub fn text(&self, template: &str) -> String {
        self.escaped(template, str::to_owned)
    }

    /// The same with each value escaped. The author's words, a placeholder's default too, are not.
    #[must_use]
    pub fn escaped(&self, template: &str, escape: impl Fn(&str) -> String) -> String {
        let filled = Template::lenient(template).escaped(self.scope(), &mut Budget::of_action(), escape);
        filled.unwrap_or_else(TooLong::into_prefix)
    }

    /// The same for JSON: a lone placeholder keeps the type of its value.
    #[must_use]
    pub fn value(&self, template: &str) -> Value {
        let filled = Template::lenient(template).value(self.scope(), &mut Budget::of_action());
        filled.unwrap_or_else(|too_long| Value::Text(too_long.into_prefix()))
    }

    /// The same for a URL: a value stays within its segment or parameter. `None` if one would climb the path,
    /// or if the URL is too long.
    #[must_use]
    pub fn address(&self, template: &str) -> Option<String> {
        Template::lenient(template).address(self.scope(), &mut Budget::of_action()).ok()?
    }
}
