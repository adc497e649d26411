//! This version opens the data folders and backups that a released binary wrote under load, and continues from them.
//!
//! `RELEASE/` has a folder for each kind: `young` was never snapshotted, `grown` has snapshots and the log after
//! them. Each holds a node's `data`, a `backup`, and what the release itself said of them (`expected.json`), every file
//! compressed. Recorded folders never change. The script `record` makes them, by the test `make`.

use super::{Release, folders_in};
use crate::harness;

use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;
use harness::{BINARY, Client, Desk, Node, Start, Tenant, mutation, run_by, until};
use proto::v1;
use proto::v1::desk_request::Message as Ask;
use serde_json::{Value, json};
use simulator::replay::Player;
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;
use tempfile::TempDir;
use tonic_types::StatusExt;

/// Where the nodes say they can be reached. Each is alone when it is opened again.
const ADVERTISED: &str = "127.0.0.1:7400";
const SHARDS: u64 = 2;
/// The events that are kept verbatim. The others are only checked for gaps.
const TOLD_MAX: usize = 2_000;

fn text(path: &Path) -> &str {
    path.to_str().expect("text")
}

/// Copies a folder, each file by `copy`, which may give it another name.
fn each_file(from: &Path, to: &Path, copy: &dyn Fn(&Path, &Path)) {
    fs::create_dir_all(to).expect("a folder");
    for entry in fs::read_dir(from).expect("a folder") {
        let entry = entry.expect("an entry");
        let to = to.join(entry.file_name());
        if entry.file_type().expect("a type").is_dir() {
            each_file(&entry.path(), &to, copy);
        } else {
            copy(&entry.path(), &to);
        }
    }
}

fn pack(from: &Path, to: &Path) {
    each_file(from, to, &|from, to| {
        let packed = File::create(format!("{}.gz", text(to))).expect("a file");
        let mut packed = GzEncoder::new(packed, Compression::best());
        io::copy(&mut File::open(from).expect("a file"), &mut packed).expect("written");
        packed.finish().expect("written");
    });
}

fn unpack(from: &Path, to: &Path) {
    each_file(from, to, &|from, to| {
        let mut packed = GzDecoder::new(File::open(from).expect("a file"));
        io::copy(&mut packed, &mut File::create(to.with_extension("")).expect("a file")).expect("whole");
    });
}

/// What a binary says as JSON when it is run.
fn said(binary: &Path, args: &[&str]) -> Value {
    let output = run_by(binary, args);
    assert!(output.status.success(), "{args:?}: {}", String::from_utf8_lossy(&output.stderr));
    serde_json::from_slice(&output.stdout).expect("JSON")
}

/// What a node says through a binary's `ctl`.
fn asked(binary: &Path, node: &Node, args: &[&str]) -> Value {
    said(binary, &[&["ctl", "--target", &node.address, "--json"], args].concat())
}

fn export(binary: &Path, node: &Node, shard: u64, file: &Path) -> Value {
    asked(binary, node, &["export-log", "--shard", &shard.to_string(), text(file)])
}

/// The ids in a list.
fn ids(list: &Value) -> BTreeSet<String> {
    let lists = list.as_object().expect("a response").values().filter_map(Value::as_array);
    lists.flatten().filter_map(|one| one["id"].as_str()).map(ToOwned::to_owned).collect()
}

/// All that is listed of a node's domains, by name.
fn listed(binary: &Path, node: &Node, domains: &[String]) -> Value {
    let mut all = json!({ "accounts": ids(&asked(binary, node, &["list", "accounts"])) });
    all["domains"] = json!(ids(&asked(binary, node, &["list", "domains"])));
    for domain in domains {
        for what in ["queues", "agents", "touchpoints", "conversations"] {
            let list = asked(binary, node, &["list", what, "--domain", domain, "--limit", "100000"]);
            all[format!("{what} of {domain}")] = json!(ids(&list));
        }
    }
    all
}

/// The record of a domain from a sequence on, an event a line.
fn record(binary: &Path, node: &Node, domain: &str, from: u64) -> Vec<Value> {
    let from = from.to_string();
    let args = ["events", "--domain", domain, "--from", &from, "--until-now"];
    let output =
        run_by(binary, &[&["ctl", "--target", &node.address, "--json", "watch"][..], &args].concat());
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let lines = String::from_utf8(output.stdout).expect("text");
    lines.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect()
}

fn sequence(event: &Value) -> u64 {
    event["sequence"].as_u64().expect("a sequence")
}

/// The hash of a shard after an index, by an exported log: every hash in the file is compared on the way.
fn hash_at(release: &Release, file: &Path, index: u64) -> String {
    let bytes: &'static [u8] = fs::read(file).expect("the file").leak();
    let mut player = Player::open(bytes).expect("a log");
    while player.index() != Some(index) {
        assert!(player.step(&mut |_| {}).expect("a state like the node's"), "it ends before {index}");
    }
    let hash =
        if release.is_first() { routing::released::state_hash(player.shard()) } else { player.state_hash() };
    format!("{hash:016x}")
}

/// An agent at work: customers call, and are answered, declined, or leave, again and again.
async fn at_work(client: Client, tenant: Tenant, agent: usize, calls: usize) {
    let mut desk = Desk::open(&client, &tenant.agents[agent]).await;
    desk.available().await;
    for call in 0..calls {
        let started = client.start(&tenant.call()).await.conversation;
        if call % 10 == 3 {
            let request = v1::AbandonRequest { mutation: mutation(), conversation: started };
            // An agent may have been faster.
            let _ = client.routing().abandon(request).await;
            continue;
        }
        // Another agent may have it, and the call of another ring here.
        let Ok(offer) = tokio::time::timeout(Duration::from_millis(500), desk.offer()).await else {
            continue;
        };
        if call % 10 == 7 {
            let (offer, reason) = (offer.id, "busy".to_owned());
            let request = v1::RejectRequest { mutation: mutation(), offer, reason, ..Default::default() };
            desk.ask(Ask::Reject(request)).await;
            continue;
        }
        desk.accept(&offer.id).await;
        // Some are still on the line in the end.
        if call + 1 < calls {
            desk.end_contact(&offer.conversation).await;
        }
    }
}

/// All agents but the last are at work at the same time.
async fn load(client: &Client, tenant: &Tenant, calls: usize) {
    let agents = 0..tenant.agents.len() - 1;
    let work = agents.map(|agent| tokio::spawn(at_work(client.clone(), tenant.clone(), agent, calls)));
    for done in work.collect::<Vec<_>>() {
        done.await.expect("a day's work");
    }
}

/// Customers of four lines who call and leave at once: entries of the log, and little else.
async fn come_and_go(client: &Client, tenant: &Tenant, calls: usize) {
    let lines = (0..4).map(|_| {
        let (client, tenant) = (client.clone(), tenant.clone());
        tokio::spawn(async move {
            for _ in 0..calls {
                let conversation = client.start(&tenant.call()).await.conversation;
                let request = v1::AbandonRequest { mutation: mutation(), conversation };
                client.routing().abandon(request).await.expect("nobody is there to take it");
            }
        })
    });
    for line in lines.collect::<Vec<_>>() {
        line.await.expect("all have called");
    }
}

/// Ended calls and answers are forgotten soon, so that a long load leaves a small state.
async fn forgets_soon(client: &Client, tenant: &Tenant) {
    let settings = v1::DomainSettings {
        name: "Support".to_owned(),
        closed_retention_ms: Some(10_000),
        request_window_ms: Some(10_000),
        ..Default::default()
    };
    let request = v1::UpdateDomainRequest {
        mutation: mutation(),
        domain: tenant.domain.clone(),
        settings: Some(settings),
        ..Default::default()
    };
    client.admin().update_domain(request).await.expect("settings");
}

/// Whether a node's folder has a snapshot of this shard.
fn snapshotted(data: &Path, shard: u32) -> bool {
    let Ok(files) = fs::read_dir(data.join("snapshots")) else { return false };
    let prefix = format!("group_{shard}.");
    files.flatten().any(|file| {
        let name = file.file_name().to_string_lossy().into_owned();
        name.starts_with(&prefix) && name.ends_with(".snapshot")
    })
}

/// Writes down what a node says of itself, takes its backup, stops it and keeps its folder.
async fn keep(binary: &Path, node: Node, data: &Path, tenants: &[Tenant], folder: &Path) {
    let client = Client::of(&node);
    let place = TempDir::new().expect("a folder");
    let domains: Vec<String> = tenants.iter().map(|tenant| tenant.domain.clone()).collect();
    let backup = place.path().join("backup");
    let backed = asked(binary, &node, &["backup", text(&backup)]);
    let shards: Vec<Value> = (1..=SHARDS)
        .map(|shard| {
            let said = export(binary, &node, shard, &place.path().join(shard.to_string()));
            json!({ "shard": shard, "index": said["last_index"], "state_hash": said["state_hash"] })
        })
        .collect();
    let mut events = Vec::new();
    for domain in &domains {
        let mut all = record(binary, &node, domain, oldest(&client, domain).await);
        let (first, last) = (sequence(&all[0]), sequence(&all[all.len() - 1]));
        let told = all.split_off(all.len().saturating_sub(TOLD_MAX));
        events.push(json!({ "domain": domain, "first": first, "last": last, "told": told }));
    }
    let expected = json!({
        "backup": backed["groups"],
        "shards": shards,
        "listed": listed(binary, &node, &domains),
        "events": events,
        "works": tenants.iter().map(|tenant| json!({
            "account": tenant.account, "domain": tenant.domain, "queue": tenant.queue,
            "touchpoint": tenant.touchpoint, "agents": tenant.agents,
        })).collect::<Vec<_>>(),
    });
    assert!(node.stop().0.success());
    fs::write(place.path().join("expected.json"), expected.to_string()).expect("written");
    for file in ["1", "2"] {
        fs::remove_file(place.path().join(file)).expect("an export");
    }
    pack(place.path(), folder);
    pack(data, &folder.join("data"));
}

/// The first event that a node has of a domain.
async fn oldest(client: &Client, domain: &str) -> u64 {
    let request =
        v1::WatchRequest { domain: domain.to_owned(), from: 1, until_now: true, ..Default::default() };
    match client.events().watch(request).await {
        Ok(_) => 1,
        Err(gone) => {
            let info = gone.get_details_error_info().expect("why");
            info.metadata["oldest"].parse().expect("a sequence")
        }
    }
}

/// One node since its bootstrap, without a snapshot.
async fn young(binary: &Path, folder: &Path) {
    let place = TempDir::new().expect("a folder");
    let data = place.path().join("data");
    let node = Start::new(&data).by(binary).arg("--advertise").arg(ADVERTISED).serve();
    let client = Client::of(&node);
    let tenants = [Tenant::make(&client, 5).await, Tenant::make(&client, 3).await];
    tokio::join!(load(&client, &tenants[0], 60), load(&client, &tenants[1], 40));
    waiting(&client, &tenants).await;
    assert!((1..=2).all(|shard| !snapshotted(&data, shard)));
    keep(binary, node, &data, &tenants, folder).await;
}

/// A node that joined another one after that had taken snapshots, and stayed alone: so its log is short.
async fn grown(binary: &Path, folder: &Path) {
    let place = TempDir::new().expect("a folder");
    let [first, data] = ["first", "data"].map(|name| place.path().join(name));
    let founder = Start::new(&first).by(binary).serve();
    let client = Client::of(&founder);
    let tenants = [Tenant::make(&client, 5).await, Tenant::make(&client, 5).await];
    for tenant in &tenants {
        forgets_soon(&client, tenant).await;
    }
    load(&client, &tenants[0], 20).await;
    for round in 0.. {
        assert!(round < 1_000, "no snapshot in {round} rounds");
        // The log is cut some time after the snapshot is there; who joins before gets the log.
        let cut = |shard: u32| {
            let file = place.path().join("cut");
            snapshotted(&first, shard)
                && export(binary, &founder, shard.into(), &file)["first_index"].as_u64() > Some(0)
        };
        if (1..=2).any(cut) {
            break;
        }
        come_and_go(&client, &tenants[0], 50).await;
    }
    let joins = Start::new(&data).by(binary).arg("--join").arg(&founder.address);
    let node = joins.serve();
    let client = Client::of(&node);
    until("a node that has all", || async { client.serves("").await.then_some(()) }).await;
    let has_snapshot = || (1..=2).any(|shard| snapshotted(&data, shard));
    until("the founder's snapshot", || async { has_snapshot().then_some(()) }).await;
    until("two members of every shard", || async {
        client.state().await.shards.iter().all(|shard| shard.members.len() == 2).then_some(())
    })
    .await;
    tokio::join!(load(&client, &tenants[0], 20), load(&client, &tenants[1], 20));
    let removed = run_by(binary, &["ctl", "--target", &node.address, "node", "remove", "1"]);
    assert!(removed.status.success(), "{}", String::from_utf8_lossy(&removed.stderr));
    until("a node that is alone", || async {
        let state = client.state().await;
        let alone = state.shards.iter().all(|shard| shard.members.len() == 1 && shard.leader == 2);
        (state.nodes.len() == 1 && alone).then_some(())
    })
    .await;
    drop(founder);
    waiting(&client, &tenants).await;
    keep(binary, node, &data, &tenants, folder).await;
}

/// Some customers wait in the end.
async fn waiting(client: &Client, tenants: &[Tenant]) {
    for tenant in tenants {
        for _ in 0..3 {
            client.start(&tenant.call()).await;
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "writes the folders of a release, by its binary"]
async fn make() {
    let binary = PathBuf::from(std::env::var("RELEASED").expect("RELEASED names the binary"));
    let folder = Release::being_recorded().folder();
    // What was written once stays as it is.
    if !folder.join("young").exists() {
        young(&binary, &folder.join("young")).await;
    }
    if !folder.join("grown").exists() {
        grown(&binary, &folder.join("grown")).await;
    }
}

fn tenant(said: &Value) -> Tenant {
    let [account, domain, queue, touchpoint] = ["account", "domain", "queue", "touchpoint"]
        .map(|name| said[name].as_str().expect("an id").to_owned());
    let agents = said["agents"].as_array().expect("agents").iter();
    let agents = agents.map(|id| id.as_str().expect("an id").to_owned()).collect();
    Tenant { account, domain, queue, touchpoint, agents }
}

/// Each domain's last agent, who never had anything to do, takes who has waited longest, and ends the call.
async fn works_on(client: &Client, expected: &Value) -> Vec<String> {
    let mut ended = Vec::new();
    for said in expected["works"].as_array().expect("domains") {
        let tenant = tenant(said);
        let mut desk = Desk::open(client, tenant.agents.last().expect("an agent")).await;
        desk.available().await;
        let offer = desk.offer().await;
        desk.accept(&offer.id).await;
        desk.end_contact(&offer.conversation).await;
        assert_eq!(client.conversation(&offer.conversation).await.stage(), v1::Stage::Closed);
        client.start(&tenant.call()).await;
        ended.push(offer.conversation);
    }
    ended
}

fn domains(expected: &Value) -> Vec<String> {
    let works = expected["works"].as_array().expect("domains").iter();
    works.map(|one| one["domain"].as_str().expect("an id").to_owned()).collect()
}

/// All that was listed is there, but for conversations that had ended, as the record says: they are forgotten after a while.
fn has_all(node: &Node, expected: &Value) {
    let now = listed(Path::new(BINARY), node, &domains(expected));
    let told = expected["events"].as_array().expect("domains").iter().flat_map(|of| of["told"].as_array());
    let ended: BTreeSet<&str> = told
        .flatten()
        .filter(|event| event["type"] == "ended")
        .filter_map(|event| event["subject"].as_str())
        .collect();
    for (what, then) in expected["listed"].as_object().expect("lists") {
        let [then, now] = [then, &now[what]].map(|list| {
            list.as_array().expect("ids").iter().filter_map(Value::as_str).collect::<BTreeSet<_>>()
        });
        // The backup is a little older than the list.
        let differ: Vec<&&str> = then.symmetric_difference(&now).filter(|id| !ended.contains(**id)).collect();
        assert!(differ.is_empty(), "{what}: {differ:?} are in one alone");
    }
}

/// The folder's whole content is intact: bit-identical states, lists and the original events.
fn is_whole(release: &Release, node: &Node, expected: &Value, place: &Path) {
    let binary = Path::new(BINARY);
    has_all(node, expected);
    for shard in expected["shards"].as_array().expect("shards") {
        let number = shard["shard"].as_u64().expect("a shard");
        let file = place.join(format!("shard-{number}.log"));
        export(binary, node, number, &file);
        let index = shard["index"].as_u64().expect("an index");
        assert_eq!(hash_at(release, &file, index), shard["state_hash"], "shard {number}");
    }
    for of in expected["events"].as_array().expect("domains") {
        let (first, last) = (of["first"].as_u64().expect("a number"), of["last"].as_u64().expect("a number"));
        let now = record(binary, node, of["domain"].as_str().expect("an id"), first);
        assert!(now.iter().map(sequence).zip(first..).all(|(is, should)| is == should), "none is missing");
        let told = of["told"].as_array().expect("events");
        let from = usize::try_from(last - first + 1).expect("a count") - told.len();
        assert!(told.len() > 100 && now.len() >= from + told.len(), "{} of {last}", now.len());
        for (then, now) in told.iter().zip(&now[from..]) {
            assert_eq!(then, now);
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn folders_and_backups_of_each_release_are_whole_and_work_on() {
    for release in Release::all() {
        are_whole_and_work_on(&release).await;
    }
}

async fn are_whole_and_work_on(release: &Release) {
    let folders = folders_in(&release.folder());
    assert!(!folders.is_empty(), "release {} has no folders", release.name);
    for folder in folders {
        println!("{}", folder.display());
        let place = TempDir::new().expect("a folder");
        unpack(&folder, place.path());
        let [data, backup, restored] = ["data", "backup", "restored"].map(|name| place.path().join(name));
        let expected = fs::read(place.path().join("expected.json")).expect("what was said");
        let expected: Value = serde_json::from_slice(&expected).expect("JSON");

        let node = Start::new(&data).arg("--advertise").arg(ADVERTISED).serve();
        is_whole(release, &node, &expected, place.path());
        let ended = works_on(&Client::of(&node), &expected).await;
        node.assert_no_errors();
        let (status, start) = node.stop();
        assert!(status.success());
        let node = start.serve();
        for conversation in &ended {
            assert_eq!(Client::of(&node).conversation(conversation).await.stage(), v1::Stage::Closed);
        }
        drop(node);

        let shown = said(Path::new(BINARY), &["restore", text(&backup), "--dry-run", "--json"]);
        let groups = expected["backup"].as_array().expect("groups");
        for shard in shown["shards"].as_array().expect("shards") {
            let group = groups.iter().find(|group| group["group"] == shard["shard"]);
            let group = group.unwrap_or_else(|| panic!("{shard} is not in {groups:?}"));
            assert_eq!(shard["state_hash"], group["state_hash"], "{shard}");
        }
        let args = ["restore", text(&backup), "--data", text(&restored), "--advertise", ADVERTISED];
        let done = run_by(Path::new(BINARY), &args);
        assert!(done.status.success(), "{}", String::from_utf8_lossy(&done.stderr));
        let node = Start::new(&restored).arg("--advertise").arg(ADVERTISED).serve();
        has_all(&node, &expected);
        works_on(&Client::of(&node), &expected).await;
    }
}
