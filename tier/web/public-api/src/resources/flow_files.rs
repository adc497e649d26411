//! Single flows as files, by their names. Unlike the configuration, this also reaches drafts.

use crate::call::Call;
use crate::errors::unknown_reference;
use crate::values::{inputs, outputs};
use flows::Flow;
use messages::self_service::flows as stored;
use serde_json::{Map, Value};
use web_base::audit;
use web_base::http::{mistyped, typed};
use web_base::{Problem, Result};
use web_staff::flows::editor::{self, CheckFlow};

inputs! {
    pub(crate) struct WhichFlow {
        /// The flow's name.
        name: String,
        /// Whether to get the draft instead of the published version.
        #[serde(default)]
        draft: bool,
    }

    pub(crate) struct FlowImport {
        /// The content of a flow file. It replaces the draft of the flow with its name.
        flow: Map<String, Value>,
        /// Whether to publish it, if it passes its checks and test cases.
        #[serde(default)]
        publish: bool,
    }
}

outputs! {
    pub(crate) struct FlowFile {
        /// The content of a flow file.
        flow: Map<String, Value>,
    }

    pub(crate) struct ImportedFlow {
        /// Whether the workspace had no flow of this name.
        is_new: bool,
        /// `null` if it has stayed a draft.
        published_version: Option<i64>,
        /// Its errors and failed test cases.
        problems: Vec<String>,
    }
}

pub(crate) async fn export(call: &Call, WhichFlow { name, draft }: WhichFlow) -> Result<FlowFile> {
    let (store, domain) = (call.store(), &call.caller.domain.id);
    let all = stored::list(store, domain).await?;
    let Some(listed) = all.iter().find(|flow| flow.name == name.trim()) else {
        let names: Vec<&str> = all.iter().map(|flow| flow.name.as_str()).collect();
        return Err(Problem::invalid(format!("this workspace has no flow '{name:.80}'; it has {names:?}")));
    };
    let unpublished = || Problem::invalid(format!("'{name}' is not published: ask for its draft"));
    let number = if draft { 0 } else { listed.published.ok_or_else(unpublished)? };
    Ok(FlowFile { flow: outside::form::write(&stored::content(store, domain, &listed.id, number).await?) })
}

pub(crate) async fn import(call: &Call, FlowImport { flow, publish }: FlowImport) -> Result<ImportedFlow> {
    let caller = &call.caller;
    let flow: Flow = typed::read(Value::Object(flow))
        .map_err(|mismatch| mistyped(format_args!("flow.{}", mismatch.path), mismatch.cause))?;
    let draft = editor::save_by_name(caller, flow.clone()).await.map_err(unknown_reference)?;
    let is_new = draft.revision == 1;
    if !publish {
        let review = editor::check(caller, CheckFlow { flow }).await?;
        return Ok(ImportedFlow { is_new, published_version: None, problems: review.sentences });
    }
    let subject = format!("{}, {}", caller.domain.id, draft.id);
    let publish = editor::publish(caller, draft);
    let publication =
        audit::record(call.store(), &caller.audit_actor(), "flows/publish", &subject, publish).await?;
    Ok(ImportedFlow { is_new, published_version: publication.number, problems: publication.review.sentences })
}
