//! A look-up's request and response.

use super::machine::{Course, Machine, exit, read_template};
use super::{LookUpRequest, Request, Response};
use crate::exits::{FOUND, REFUSED};
use crate::facts::{Fields, Value, Variables};
use crate::format::LookUp;
use crate::template::Budget;
use serde_json::Value as Json;

impl Machine<'_> {
    pub(super) fn look_up(&mut self, look_up: &LookUp) -> Course {
        let scope = self.run.scope();
        let budget = &mut Budget::of_step();
        let address = read_template(&look_up.address)?
            .address(scope, budget)?
            .ok_or("a value would leave the address's path")?;
        let mut headers = Fields::new();
        for (name, template) in &look_up.headers {
            let value = read_template(template)?.text(scope, budget)?.trim().to_owned();
            if value.contains(char::is_control) {
                return Err(format!("the header '{name}' would have a line break"));
            }
            headers.insert(name.clone(), value);
        }
        let mut body = Variables::new();
        for (name, template) in &look_up.body {
            body.insert(name.clone(), read_template(template)?.value(scope, budget)?);
        }
        let LookUp { connection, method, timeout_s, .. } = look_up.clone();
        self.request(
            Request::LookUp(LookUpRequest { connection, address, method, headers, body, timeout_s }),
            0,
        )
    }

    /// The server's "no", as for an unknown order or session, is no error.
    pub(super) fn take_response(&mut self, look_up: &LookUp, Response { status, body }: &Response) -> Course {
        match status {
            200..300 => {}
            400..500 if ![408, 429].contains(status) => return exit(REFUSED),
            _ => return Err(format!("the server answered {status}")),
        }
        for (variable, path) in &look_up.save {
            let value = find(body, path).ok_or_else(|| format!("the response has no '{path}'"))?;
            self.set(variable, scalar(value))?;
        }
        exit(FOUND)
    }
}

/// The value at a path such as `orders.0.state`, or `$.orders[0].state`.
fn find<'a>(body: &'a Json, path: &str) -> Option<&'a Json> {
    let mut parts =
        path.trim().trim_start_matches('$').split(['.', '[', ']']).filter(|part| !part.is_empty());
    parts.try_fold(body, |value, part| match value {
        Json::Array(items) => items.get(part.parse::<usize>().ok()?),
        other => other.get(part),
    })
}

/// Null is the empty text; a list or an object is its JSON.
fn scalar(json: &Json) -> Value {
    match json {
        Json::Null => Value::Text(String::new()),
        other => serde_json::from_value(other.clone()).unwrap_or_else(|_| Value::Text(other.to_string())),
    }
}
