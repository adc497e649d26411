//! Injects faults into a Kubernetes namespace. Each lasting fault has a guard that undoes it if the kit dies.

use super::chaos_mesh::{self, Placement};
use super::duration::Hold;
use crate::cleanup::CleanupGuard;
use crate::kubernetes::{Kubectl, List, Namespace, Object};
use crate::scenario::{Action, Fault};
use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::time::Duration;
use tokio::time::sleep;

/// Marks the machines that the kit has cordoned. Its value is the namespace.
const CORDONED_FOR: &str = "centralita-chaos-cordoned-for";
const EVICT_EVERY: Duration = Duration::from_secs(1);

/// Whether Kubernetes, and not `for`, decides the time for which the target is away.
pub fn is_deletion(fault: &Fault) -> bool {
    matches!(fault.action, Action::Kill {} | Action::Restart {} | Action::Failover {} | Action::Drain {})
}

fn names(pods: &[Object]) -> Vec<String> {
    pods.iter().map(|pod| pod.metadata.name.clone()).collect()
}

/// The fault's resource of Chaos Mesh, if it needs one.
pub async fn resource(namespace: &Namespace, fault: &Fault) -> Result<Option<Value>> {
    let needs_peers = matches!(fault.action, Action::Partition { .. } | Action::Delay { .. });
    let peers = if needs_peers { namespace.pods(&fault.peers(&namespace.layout)).await? } else { Vec::new() };
    let place = Placement {
        namespace: &namespace.kubectl.namespace,
        name: format!("{}-{}", chaos_mesh::MANAGER, uuid::Uuid::now_v7().simple()),
        pods: names(&namespace.pods(&fault.target).await?),
        peers: names(&peers),
        volume: namespace.volume(&fault.target),
    };
    chaos_mesh::resource(fault, &place).with_context(|| format!("the {fault}"))
}

/// Fails unless the API server would take the fault. It changes nothing.
pub async fn rehearse(namespace: &Namespace, fault: &Fault) -> Result<()> {
    if let Some(resource) = resource(namespace, fault).await? {
        let tried = namespace.kubectl.send(&["create", "--dry-run=server", "--filename=-"], &resource).await;
        tried.with_context(|| {
            format!("the {fault} needs Chaos Mesh, and the right to create its resources")
        })?;
    }
    Ok(())
}

pub async fn play(namespace: &Namespace, fault: &Fault, hold: &Hold) -> Result<()> {
    let kubectl = &namespace.kubectl;
    namespace.require_opt_in().await?;
    let (resource, pods) = (resource(namespace, fault).await?, namespace.pods(&fault.target).await?);
    // The run may have ended during these questions.
    if hold.stop.is_cancelled() {
        return Ok(());
    }
    if let Some(resource) = resource {
        return apply(kubectl, &resource, hold).await;
    }
    if fault.action == (Action::Drain {}) {
        return drain(kubectl, &pods, hold).await;
    }
    let mut delete = vec!["delete", "pods", "--wait=false"];
    delete.extend((fault.action != Action::Restart {}).then_some("--now"));
    delete.extend(pods.iter().map(|pod| pod.metadata.name.as_str()));
    kubectl.run(&delete).await?;
    hold.wait().await;
    Ok(())
}

async fn apply(kubectl: &Kubectl, resource: &Value, hold: &Hold) -> Result<()> {
    let text = |pointer| resource.pointer(pointer).and_then(Value::as_str).unwrap_or_default();
    let name = format!("{}.chaos-mesh.org/{}", text("/kind").to_lowercase(), text("/metadata/name"));
    let guard = CleanupGuard::new(&kubectl.command(&["delete", &name]))?;
    let played = async {
        kubectl.send(&["create", "--filename=-"], resource).await?;
        let patience = format!("--timeout={}s", chaos_mesh::INJECTION_MAX.as_secs());
        let wait = ["wait", &name, "--for=condition=AllInjected", &patience];
        if let Some(injected) = hold.stop.run_until_cancelled(kubectl.run(&wait)).await {
            let advice = match text("/kind") {
                "IOChaos" => "see its log. A fault of a disk needs a writable root file system",
                _ => "see its log",
            };
            injected.with_context(|| format!("Chaos Mesh has not put the fault into effect: {advice}"))?;
            hold.wait().await;
        }
        Ok(())
    };
    let played = played.await;
    kubectl.run(&["delete", &name, "--ignore-not-found"]).await.context(NOT_UNDONE)?;
    guard.dismiss().await;
    played
}

const NOT_UNDONE: &str = "a fault may remain: run centralita-chaos clean";

/// The patch that cordons a machine for a namespace, or with `None` undoes that.
fn cordon(namespace: Option<&str>) -> String {
    let patch = json!({ "metadata": { "labels": { CORDONED_FOR: namespace } }, "spec": { "unschedulable": namespace.map(|_| true) } });
    format!("--patch={patch}")
}

/// The patch that undoes a cordon of the kit's, and fails without one.
fn guarded_uncordon(namespace: &str) -> String {
    let label = format!("/metadata/labels/{CORDONED_FOR}");
    let patch = json!([
        { "op": "test", "path": label, "value": namespace },
        { "op": "remove", "path": label },
        { "op": "add", "path": "/spec/unschedulable", "value": false },
    ]);
    format!("--patch={patch}")
}

/// `kubectl drain` would evict the pods of all namespaces.
async fn drain(kubectl: &Kubectl, pods: &[Object], hold: &Hold) -> Result<()> {
    let mut machines = Vec::new();
    for name in BTreeSet::from_iter(pods.iter().filter_map(|pod| pod.spec.node_name.as_deref())) {
        // A cordon that is not the kit's must stay.
        if !kubectl.get::<Object>(&["node", name]).await?.spec.unschedulable {
            machines.push(name);
        }
    }
    let (close, open) = (cordon(Some(&kubectl.namespace)), cordon(None));
    let mut guards = Vec::new();
    let played = async {
        for machine in &machines {
            let undo = ["patch", "node", machine, "--type=json", &guarded_uncordon(&kubectl.namespace)];
            guards.push(CleanupGuard::new(&kubectl.command(&undo))?);
            kubectl.run(&["patch", "node", machine, &close]).await?;
        }
        evict_during(kubectl, names(pods), hold).await
    };
    let played = played.await;
    for (machine, guard) in machines.iter().zip(guards) {
        kubectl.run(&["patch", "node", machine, &open]).await.context(NOT_UNDONE)?;
        guard.dismiss().await;
    }
    played
}

/// A disruption budget may let only some go.
async fn evict_during(kubectl: &Kubectl, mut pods: Vec<String>, hold: &Hold) -> Result<()> {
    let (count, mut refusal) = (pods.len(), String::new());
    let evict = async {
        loop {
            for pod in pods.clone() {
                let path = format!("--raw=/api/v1/namespaces/{}/pods/{pod}/eviction", kubectl.namespace);
                let eviction =
                    json!({ "apiVersion": "policy/v1", "kind": "Eviction", "metadata": { "name": pod } });
                match kubectl.send(&["create", &path, "--filename=-"], &eviction).await {
                    Ok(_) => pods.retain(|other| *other != pod),
                    Err(error) => refusal = error.to_string(),
                }
            }
            sleep(EVICT_EVERY).await;
        }
    };
    tokio::select! {
        biased;
        () = hold.wait() => {}
        () = evict => {}
    }
    ensure!(pods.len() < count || hold.stop.is_cancelled(), "no pod was evicted: {refusal}");
    if !pods.is_empty() {
        eprintln!("not evicted: {}", pods.join(", "));
    }
    Ok(())
}

/// Undoes all that any run has left for the namespace, and lists it.
pub async fn clean(kubectl: &Kubectl) -> Result<Vec<String>> {
    // A failure of one must not keep the other from its work.
    let (deleted, uncordoned) = tokio::join!(delete_resources(kubectl), uncordon_machines(kubectl));
    Ok([deleted?, uncordoned?].concat())
}

async fn delete_resources(kubectl: &Kubectl) -> Result<Vec<String>> {
    let mut undone = Vec::new();
    let selector = format!("--selector=app.kubernetes.io/managed-by={}", chaos_mesh::MANAGER);
    for kind in chaos_mesh::KINDS {
        let deleted = match kubectl.run(&["delete", kind, &selector, "--output=name"]).await {
            Err(error) if error.to_string().contains("doesn't have a resource type") => continue,
            deleted => deleted?,
        };
        undone
            .extend(deleted.lines().filter(|line| line.contains('/')).map(|name| format!("deleted {name}")));
    }
    Ok(undone)
}

async fn uncordon_machines(kubectl: &Kubectl) -> Result<Vec<String>> {
    let mut undone = Vec::new();
    let selector = format!("--selector={CORDONED_FOR}={}", kubectl.namespace);
    for machine in names(&kubectl.get::<List>(&["nodes", &selector]).await?.items) {
        kubectl.run(&["patch", "node", &machine, &cordon(None)]).await?;
        undone.push(format!("uncordoned {machine}"));
    }
    Ok(undone)
}
