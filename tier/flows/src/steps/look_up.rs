//! The Look-up step, which makes an HTTP request and saves values from its response.

use super::Behaviour;
use crate::Fault;
use crate::check::settings::{Check, has_spaces, host, is_path};
use crate::check::uses::{Kind, Uses};
use crate::exits::{ERROR, Exit, FOUND, REFUSED};
use crate::facts::{Fields, Value, Variables};
use crate::format::{Step, choice, part};
use crate::limits::{ENTRIES_MAX, LOOK_UP_MAX_S, TEXT_MAX};
use crate::run::machine::{Machine, StepResult, exit, read_template};
use crate::run::{Input, LookUpRequest, Request, Response};
use crate::spoken::secrets;
use crate::template::Budget;
use crate::variable_name::Scope;
use serde_json::Value as Json;
use std::collections::BTreeMap;

part! {
    /// An HTTP request.
    #[ts(rename = "LookUpStep")]
    pub struct LookUp {
        /// The connection that gives the start of the address, and a secret; optional.
        connection: String,
        /// The address, or its rest after the connection's.
        address: String,
        method: Method,
        /// Further headers.
        headers: BTreeMap<String, String>,
        /// The fields of a POST's JSON.
        body: BTreeMap<String, String>,
        /// By variable, its path in the response's JSON, such as `orders.0.state`.
        save: BTreeMap<String, String>,
        timeout_s: u32 = 3,
    }
}

choice! {
    /// The method of a look-up.
    #[ts(rename = "FlowMethod")]
    pub enum Method {
        Get,
        /// POST with JSON.
        Post,
    }
}

impl Behaviour for LookUp {
    fn exits(&self, _: &Step) -> Vec<Exit<'_>> {
        vec![Exit::required(FOUND), Exit::required(REFUSED), Exit::optional(ERROR)]
    }

    fn check(&self, check: &mut Check) {
        check.unless(has_fixed_host(self), Fault::BadAddress);
        check.length("address", &self.address, TEXT_MAX);
        check.range("timeout_s", self.timeout_s, 1..=LOOK_UP_MAX_S);
        for (field, entries) in [("headers", &self.headers), ("body", &self.body), ("save", &self.save)] {
            check.count(field, entries.len(), ENTRIES_MAX);
            entries.values().for_each(|value| check.length(field, value, TEXT_MAX));
        }
        check.headers(&self.headers);
    }

    fn uses(&self) -> Uses<'_> {
        let texts = [&self.address].into_iter().chain(self.headers.values()).chain(self.body.values());
        let sets = self.save.keys().map(String::as_str).collect();
        let confidential_texts =
            self.headers.values().chain(self.body.values()).map(String::as_str).collect();
        Uses { texts: texts.map(String::as_str).collect(), confidential_texts, sets, ..Uses::default() }
            .naming_service(Kind::Connection, &self.connection, Some("http"))
    }

    fn enter(&self, machine: &mut Machine<'_>) -> StepResult {
        let scope = machine.run.scope();
        let budget = &mut Budget::of_step();
        let address = read_template(&self.address)?
            .address(scope, budget)?
            .ok_or("a value would leave the address's path")?;
        // Addresses appear in logs, so only the headers and the body get secret answers.
        let variables = secrets::revealed(machine.run);
        let scope = Scope { variables: &variables, ..scope };
        let mut headers = Fields::new();
        for (name, template) in &self.headers {
            let value = read_template(template)?.text(scope, budget)?.trim().to_owned();
            if value.contains(char::is_control) {
                return Err(format!("the header '{name}' would have a line break"));
            }
            headers.insert(name.clone(), value);
        }
        let mut body = Variables::new();
        for (name, template) in &self.body {
            body.insert(name.clone(), read_template(template)?.value(scope, budget)?);
        }
        let LookUp { connection, method, timeout_s, .. } = self.clone();
        machine.request(
            Request::LookUp(LookUpRequest { connection, address, method, headers, body, timeout_s }),
            0,
        )
    }

    fn resume(&self, machine: &mut Machine<'_>, input: Input) -> StepResult {
        match input {
            Input::Response(response) => self.take_response(machine, &response),
            other => machine.resume_default(&other),
        }
    }
}

impl LookUp {
    /// A 4xx status, as for an unknown order, is an expected result and not an error.
    fn take_response(&self, machine: &mut Machine<'_>, Response { status, body }: &Response) -> StepResult {
        match status {
            200..300 => {}
            400..500 if ![408, 429].contains(status) => return exit(REFUSED),
            _ => return Err(format!("the server answered {status}")),
        }
        for (variable, path) in &self.save {
            let value = find(body, path).ok_or_else(|| format!("the response has no '{path}'"))?;
            machine.set(variable, scalar(value))?;
        }
        exit(FOUND)
    }
}

/// Whether no placeholder can choose the server.
fn has_fixed_host(LookUp { connection, address, .. }: &LookUp) -> bool {
    if !connection.is_empty() {
        return is_path(address);
    }
    let host = host(address);
    !has_spaces(address) && !host.is_empty() && !host.contains(['{', '@', '#'])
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
