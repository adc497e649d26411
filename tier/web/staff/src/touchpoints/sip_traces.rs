//! The SIP traces of a phone line's calls, which an administrator can send to the carrier.

use super::settings::{self, OfTouchpoint};
use messages::voice::sip_traces::{self, TracedCall};
use messages::wording;
use web_base::api::{answers, requests};
use web_base::{Caller, Problem, Result};
use web_calls::pbx;

const HEADING: &str = "The SIP messages of one call, as Centralita sent and received them. Times are in UTC.\n\
    Digits of phone numbers are replaced with x. Names, passwords, keys and unknown headers are removed.\n\n";

requests! {
    pub(crate) struct OfTracedCall {
        touchpoint: String,
        call_id: String,
    }
}

answers! {
    pub(crate) struct SipTraceFile {
        text: String,
    }
}

pub(crate) async fn list(caller: &Caller, request: OfTouchpoint) -> Result<Vec<TracedCall>> {
    let line = settings::own(caller, &request.touchpoint).await?;
    pbx::traces::save(&caller.tier).await?;
    Ok(sip_traces::list(caller.store(), &line.touchpoint).await?)
}

pub(crate) async fn download(caller: &Caller, request: OfTracedCall) -> Result<SipTraceFile> {
    let line = settings::own(caller, &request.touchpoint).await?;
    pbx::traces::save(&caller.tier).await?;
    let Some(messages) = sip_traces::read(caller.store(), &line.touchpoint, &request.call_id).await? else {
        return Err(Problem::wrong(wording!(
            "no_sip_trace",
            "this call has no trace: try again ten seconds after its end, or repeat the call if it is an old one"
        )));
    };
    Ok(SipTraceFile { text: format!("{HEADING}{messages}") })
}
