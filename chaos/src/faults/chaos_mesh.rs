//! Faults as resources of Chaos Mesh.

use crate::scenario::{Action, Fault, Span};
use anyhow::{Result, bail, ensure};
use serde_json::{Value, json};
use std::time::Duration;

/// The value of the label `app.kubernetes.io/managed-by`.
pub const MANAGER: &str = "centralita-chaos";
pub const KINDS: [&str; 3] =
    ["networkchaos.chaos-mesh.org", "iochaos.chaos-mesh.org", "timechaos.chaos-mesh.org"];
/// Time for Chaos Mesh to put a fault into effect. A resource ends by itself this long after the kit would delete it.
pub const INJECTION_MAX: Duration = Duration::from_secs(30);
const NO_SPACE_LEFT: u32 = 28;

/// A fault's place in a namespace.
pub struct Placement<'a> {
    pub namespace: &'a str,
    pub name: String,
    pub pods: Vec<String>,
    /// The pods on the other side of a network fault.
    pub peers: Vec<String>,
    /// The mount path of the pods' data; `None` if they differ in it.
    pub volume: Option<&'a str>,
}

impl Placement<'_> {
    fn selection(&self, pods: &[String]) -> Value {
        json!({ "mode": "all", "selector": { "pods": { self.namespace: pods } } })
    }

    fn other_side(&self) -> Result<Value> {
        ensure!(!self.peers.is_empty(), "Chaos Mesh needs pods on the other side: name some in `from`");
        Ok(self.selection(&self.peers))
    }

    fn volume(&self) -> Result<&str> {
        let Some(volume) = self.volume else {
            bail!("nodes and database have different volumes: give each a fault")
        };
        Ok(volume)
    }
}

/// `None` for a fault that needs no Chaos Mesh.
pub fn resource(fault: &Fault, place: &Placement) -> Result<Option<Value>> {
    let is_alone = fault.from.is_empty() && place.pods.len() == 1;
    let (kind, details) = match fault.action {
        Action::Kill {} | Action::Restart {} | Action::Drain {} | Action::Failover {} => return Ok(None),
        Action::ProviderHangs {} | Action::ProviderFails {} => return Ok(None),
        // Chaos Mesh stops no process. To the others, a pod without any traffic looks the same.
        Action::Freeze {} => ("NetworkChaos", json!({ "action": "partition", "direction": "both" })),
        Action::Partition { one_way } => {
            let mut details =
                json!({ "action": "partition", "direction": if one_way { "to" } else { "both" } });
            if !is_alone {
                details["target"] = place.other_side()?;
            }
            ("NetworkChaos", details)
        }
        Action::Delay { delay } => (
            "NetworkChaos",
            json!({ "action": "delay", "direction": "both", "delay": { "latency": delay }, "target": place.other_side()? }),
        ),
        Action::SlowDisk { delay } => (
            "IOChaos",
            json!({ "action": "latency", "delay": delay, "methods": ["fsync"], "percent": 100, "volumePath": place.volume()? }),
        ),
        Action::FullDisk {} => (
            "IOChaos",
            json!({ "action": "fault", "errno": NO_SPACE_LEFT, "methods": ["write"], "percent": 100, "volumePath": place.volume()? }),
        ),
        Action::Clock { offset, drift: 0.0 } => {
            ("TimeChaos", json!({ "timeOffset": offset, "clockIds": ["CLOCK_REALTIME"] }))
        }
        Action::Clock { .. }
        | Action::Silence {}
        | Action::DropSignals {}
        | Action::LoseCommits {}
        | Action::CertificateExpires {} => {
            bail!("Chaos Mesh has no such fault: remove it, or run the scenario on one machine")
        }
    };
    let mut spec = place.selection(&place.pods);
    spec["duration"] = json!(Span(fault.lasts.0 + INJECTION_MAX));
    for (key, value) in details.as_object().into_iter().flatten() {
        spec[key] = value.clone();
    }
    let labels = json!({ "app.kubernetes.io/managed-by": MANAGER });
    let metadata = json!({ "name": place.name, "namespace": place.namespace, "labels": labels });
    Ok(Some(
        json!({ "apiVersion": "chaos-mesh.org/v1alpha1", "kind": kind, "metadata": metadata, "spec": spec }),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn spec(keys: &str, pods: &[&str]) -> Result<Value> {
        let fault = toml::from_str(&format!("at = 0\nfor = 20\n{}", keys.replace("; ", "\n")))?;
        let (name, pods) = ("chaos-1".to_owned(), pods.iter().map(ToString::to_string).collect());
        let place =
            Placement { namespace: "staging", name, pods, peers: vec!["c".into()], volume: Some("/data") };
        Ok(resource(&fault, &place)?.unwrap_or_default()["spec"].take())
    }

    #[test]
    fn every_resource_ends_by_itself_and_names_pods_of_the_namespace() {
        for (keys, field, value) in [
            ("kind = 'freeze'", "/direction", json!("both")),
            ("kind = 'partition'; one_way = true", "/direction", json!("to")),
            ("kind = 'delay'; delay = '0.1s'", "/delay/latency", json!("100ms")),
            ("kind = 'slow-disk'; delay = '1m'", "/delay", json!("60s")),
            ("kind = 'full-disk'", "/errno", json!(28)),
            ("kind = 'clock'; offset = '-10m'", "/timeOffset", json!("-600s")),
        ] {
            let spec = spec(keys, &["a"]).unwrap();
            assert_eq!(spec.pointer(field), Some(&value), "{keys}");
            assert_eq!(spec["duration"], "50s", "{keys}");
            assert_eq!(spec["selector"], json!({ "pods": { "staging": ["a"] } }), "{keys}");
        }
    }

    #[test]
    fn the_pods_of_a_partition_still_reach_each_other() {
        let other_side =
            |keys, pods| spec(keys, pods).unwrap()["target"]["selector"]["pods"]["staging"].take();
        assert_eq!(other_side("kind = 'partition'", &["a"]), Value::Null);
        assert_eq!(other_side("kind = 'partition'", &["a", "b"]), json!(["c"]));
        assert_eq!(other_side("kind = 'partition'; from = 'node-3'", &["a"]), json!(["c"]));
    }

    #[test]
    fn a_fault_without_a_form_is_refused() {
        for keys in ["kind = 'silence'", "kind = 'certificate-expires'", "kind = 'clock'; drift = 0.1"] {
            assert!(spec(keys, &["a"]).unwrap_err().to_string().contains("on one machine"), "{keys}");
        }
    }
}
