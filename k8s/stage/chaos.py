"""Scenario: `centralita-chaos` on a closed installation by Helm, with the web tier. No fault may outlast it."""

import json
import signal
from pathlib import Path

from . import life
from .company import PUBLIC
from .control import GATEWAY, MACHINE, NAMESPACE
from .kit import CALM, FAILED, PASSED, PROBES, REFUSED, Kit, fault
from .mesh import Mesh, objection
from .shell import K8S, Json, run, say, until
from .site import Site

SHIPPED = K8S.parent / "chaos" / "scenarios"
# Each has a fault for which Chaos Mesh has no form.
ONE_MACHINE_ONLY = {"expired-certificate", "slow-network", "wrong-clocks"}
CORDONED_FOR = "centralita-chaos-cordoned-for"
PROBES_ACCOUNT = "Probes of centralita-chaos"
CUT_SHORT = ["the run ends as planned"]
CENTRE = """
[load.centre]
arrivals = { chat = 0.3, app = 0.3 }
conversations = { turns = 2, customer_typing = "1s", agent_typing = "1s", wrap_up = "1s" }
queues = { offers = 1 }
staff = { agents = 6 }
"""
# Faults of Chaos Mesh, one of each kind of resource.
MESH_FAULTS: list[Json] = [
    {"kind": "partition", "target": "node-1", "from": "nodes"},
    {"kind": "slow-disk", "target": "node-2", "delay": "50ms"},
    {"kind": "clock", "target": "node-3", "offset": "+10m"},
]
OTHER_FORMS: list[Json] = [
    {"kind": "freeze", "target": "instances"},
    {"kind": "partition", "target": "node-1"},
    {"kind": "partition", "target": "node-1", "one_way": True},
    {"kind": "delay", "target": "instances", "from": "database", "delay": "1.5s"},
    {"kind": "full-disk", "target": "node-1"},
    {"kind": "clock", "target": "database", "offset": "-250ms"},
]


def play(site: Site, crds: Path | None = None) -> None:
    install(site)
    mesh = Mesh(site.control)
    refusals(site, mesh)
    break_pods(site)
    watch(site)
    if crds:
        mesh.install(crds)
        validate(site, mesh)
        play_resources(site, mesh)
    else:
        say("skipped, without --chaos-mesh-crds: the resources of Chaos Mesh")
    interrupt(site, mesh)
    abort(site, mesh)
    crash(site, mesh)
    clean(site, mesh)

    [account] = (one for one in site.read("list", "accounts")["accounts"] if one["name"] == PROBES_ACCOUNT)
    assert len(site.read("list", "domains", "--account", account["id"])["domains"]) == PROBES
    say("all runs have shared the probes' account and domains")


def install(site: Site) -> None:
    for zone in "bc":
        site.control.add_machine(f"{MACHINE}-{zone}", zone)
    # The kit speaks for many customers, as a proxy does.
    life.install(site, f"web.proxies={{{GATEWAY}/32}},backup.enabled=false")


def pods(site: Site) -> dict[str, Json]:
    """By name, without those that are being deleted."""
    present = (pod for pod in site.control.items("pods") if "deletionTimestamp" not in pod["metadata"])
    return {pod["metadata"]["name"]: pod for pod in present}


def uids(site: Site) -> dict[str, str]:
    return {name: pod["metadata"]["uid"] for name, pod in pods(site).items()}


def cordoned(site: Site) -> set[str]:
    return {machine["metadata"]["name"] for machine in site.control.machines() if machine["spec"].get("unschedulable")}


def remains(site: Site, mesh: Mesh) -> set[str]:
    """The names of the machines and resources that have a fault, or the kit's mark."""
    marked = [machine for machine in site.control.machines() if CORDONED_FOR in machine["metadata"]["labels"]]
    return cordoned(site) | {one["metadata"]["name"] for one in marked + mesh.resources()}


def state(site: Site, mesh: Mesh) -> object:
    """All that the kit could change."""
    return uids(site), site.control.machines(), mesh.resources(), site.read("list", "accounts")["accounts"]


def refusals(site: Site, mesh: Mesh) -> None:
    before = state(site, mesh)
    scenario = CALM + fault("kill", "node-1") + fault("drain", "node-2")
    Kit(site, "no-label", scenario).ends("a namespace without the label is refused", REFUSED, "has not opted in")
    run("kubectl", "label", "namespace", NAMESPACE, "centralita-chaos=no")
    Kit(site, "other-label", scenario).ends("so is one with another value", REFUSED, "has not opted in")
    run("kubectl", "label", "namespace", NAMESPACE, "centralita-chaos=allowed", "--overwrite")
    Kit(site, "dry", scenario, "--dry-run").ends("a dry run names the pods", PASSED, "node-3 is centralita-2, in zone-")
    kit = Kit(site, "no-mesh", scenario + fault("freeze", "node-3", at=60))
    kit.ends("a fault that needs Chaos Mesh is refused without it", REFUSED, "needs Chaos Mesh")
    assert run("centralita-chaos", "clean", "--namespace", NAMESPACE) == "no fault was left\n"
    assert state(site, mesh) == before
    say("none of these has changed anything")


def break_pods(site: Site) -> None:
    account = site.ctl("create", "account", "Example").strip()
    link = site.exec("centralita-web", "centralita", "store", "link", "--account", account).strip()
    before, machine = uids(site), pods(site)["centralita-1"]["spec"]["nodeName"]
    faults = fault("kill", "node-1", 0, 5) + fault("restart", "instance-1", 10, 5) + fault("drain", "node-2", 30, 20)
    kit = Kit(site, "pods", CALM + CENTRE + faults, f"--link={link}", f"--public-url={PUBLIC}")

    def pending() -> bool:
        pod = pods(site).get("centralita-1")
        return pod is not None and "nodeName" not in pod["spec"] and cordoned(site) == {machine}

    kit.reaches("the drained node's machine is cordoned, and its new pod waits", pending)
    kit.ends("a kill, a restart and a drain pass under a centre's load", PASSED)
    verdict, after = kit.verdict(), uids(site)
    assert len(verdict["faults"]) == 3 and verdict["calls_acknowledged"] and verdict["messages_acknowledged"], verdict
    instance = min(name for name in before if name.startswith("centralita-web"))
    assert {name for name in before if after.get(name) != before[name]} == {"centralita-0", "centralita-1", instance}
    graces = [site.kubelet.pods[before[name]].grace_s for name in ("centralita-0", "centralita-1", instance)]
    assert graces[0] == 1 and min(graces[1:]) > 1, graces
    assert len(after) == len(before) and not remains(site, Mesh(site.control))
    say("these three pods are replaced, and no other; the cordon is gone")


def watch(site: Site) -> None:
    kit = Kit(site, "watch", CALM + fault("kill", "nodes"), command="watch")
    kit.reaches("a watch has begun", lambda: "the steady state holds" in kit.output())
    before = uids(site)
    # A node that hangs ignores SIGTERM, so this is a crash.
    site.kubelet.pods[before["centralita-2"]].send(signal.SIGSTOP)
    run("kubectl", "delete", "pod", "centralita-2", "--now")
    site.await_nodes(3)
    kit.send(signal.SIGINT)
    kit.ends("Ctrl-C ends the watch with a verdict", PASSED)
    verdict = kit.verdict()
    assert verdict["faults"] and "not_whole" in [trouble["cause"] for trouble in verdict["troubles"]], verdict
    assert {name for name, uid in uids(site).items() if uid != before.get(name)} == {"centralita-2"}
    say(f"it has noticed a pod that kubectl deleted: {verdict['faults'][0]['fault']}")


def validate(site: Site, mesh: Mesh) -> None:
    # The database is outside Kubernetes. A pod that is never scheduled lends it a name.
    security = {"runAsNonRoot": True, "allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}}
    container = {"name": "none", "image": "none", "securityContext": security}
    spec = {"containers": [container], "securityContext": {"seccompProfile": {"type": "RuntimeDefault"}}}
    pod = {"metadata": {"name": "database", "labels": {"role": "database"}}}
    site.control.ask("POST", "pods", pod | {"spec": spec | {"schedulingGates": [{"name": "never"}]}})

    before = state(site, mesh)
    scenarios = {file.stem: file.read_text() for file in sorted(SHIPPED.glob("*.toml"))}
    forms = MESH_FAULTS + OTHER_FORMS
    scenarios["forms"] = "".join(fault(at=10 * place, lasts=5, **form) for place, form in enumerate(forms))
    made: dict[str, list[Json]] = {}
    for name, scenario in scenarios.items():
        kit = Kit(site, f"dry-{name}", f'{scenario}\n[kubernetes]\ndatabase = "role=database"\n', "--dry-run")
        status, output = kit.process.wait(120), kit.output()
        expected = REFUSED if name in ONE_MACHINE_ONLY else PASSED
        assert status == expected and ("on one machine" in output) == (expected == REFUSED), output
        made[name] = [json.JSONDecoder().raw_decode(text)[0] for text in output.split("\n---\n")[1:]]
    assert len(made["forms"]) == len(forms)
    resources = [resource for some in made.values() for resource in some]
    assert not (reason := objection({"apiVersion": "v1", "kind": "List", "items": resources})), reason
    assert all(resource["spec"]["duration"] for resource in resources)
    say(f"{len(resources)} resources of {len(scenarios)} scenarios fit the schemas of Chaos Mesh")

    network, disk, clock = made["forms"][:3]
    for resource, field, value in (
        (network, "direction", "sideways"),
        (disk, "percent", "all"),
        (clock, "offset", "1s"),
    ):
        assert f"spec.{field}" in (objection(resource | {"spec": resource["spec"] | {field: value}}) or ""), field
    assert state(site, mesh) == before
    say("a wrong value, a wrong type and an unknown field do not; the dry runs have changed nothing")
    run("kubectl", "delete", "pod", "database")


def play_resources(site: Site, mesh: Mesh) -> None:
    scenario = CALM + "".join(fault(lasts=5, **form) for form in MESH_FAULTS)
    kit = Kit(site, "no-controller", scenario)
    kit.reaches("resources wait for a controller", mesh.resources)
    kit.ends("without one the run fails", REFUSED, "has not put the fault into effect")
    assert not remains(site, mesh)

    mesh.start_controller()
    kit = Kit(site, "resources", scenario)
    kit.reaches("with a stand-in, each kind is in force", lambda: len(mesh.injected()) == len(MESH_FAULTS))
    kit.ends("the run passes", PASSED)
    assert not remains(site, mesh)


def begin_faults(site: Site, mesh: Mesh, name: str, settings: str = "") -> Kit:
    """A run with a cordon, and with resources if they are served, that would last for minutes."""
    until("the web tier is available", lambda: site.settled(life.TIER))
    forms, before = MESH_FAULTS if mesh.kinds else [], uids(site)
    kit = Kit(site, name, CALM + settings + fault("drain", "instance-1") + "".join(fault(**form) for form in forms))
    kit.reaches(
        f"{name}: the faults are in force",
        lambda: cordoned(site) and uids(site) != before and len(mesh.injected()) == len(forms),
    )
    return kit


def interrupt(site: Site, mesh: Mesh) -> None:
    kit = begin_faults(site, mesh, "interrupt")
    kit.send(signal.SIGINT)
    kit.ends("Ctrl-C ends the run", FAILED, "it was interrupted")
    assert kit.failed_checks() == CUT_SHORT and not remains(site, mesh), kit.output()


def abort(site: Site, mesh: Mesh) -> None:
    kit = begin_faults(site, mesh, "abort", '[abort]\nwithout_offers = "8s"\n')
    majority = site.kubelet.ready("centralita")[:2]
    for pod in majority:
        pod.send(signal.SIGSTOP)
    kit.reaches("two nodes hang, and the run aborts", lambda: "(abort.without_offers)" in kit.output())
    until("its faults are undone while they still hang", lambda: not remains(site, mesh), 30)
    for pod in majority:
        pod.send(signal.SIGCONT)
    kit.ends("the verdict names the abort", FAILED, "it was aborted")
    assert kit.failed_checks() == CUT_SHORT and not remains(site, mesh), kit.output()


def crash(site: Site, mesh: Mesh) -> None:
    kit = begin_faults(site, mesh, "crash")
    kit.send(signal.SIGKILL)
    kit.ends("the kit is killed", -signal.SIGKILL)
    until("its guards have undone the faults", lambda: not remains(site, mesh), 60)


def clean(site: Site, mesh: Mesh) -> None:
    by_hand, for_others = f"{MACHINE}-b", f"{MACHINE}-c"
    run("kubectl", "cordon", MACHINE, by_hand, for_others)
    run("kubectl", "label", "node", MACHINE, f"{CORDONED_FOR}={NAMESPACE}")
    run("kubectl", "label", "node", for_others, f"{CORDONED_FOR}=another")
    foreign = {by_hand, for_others}
    if mesh.kinds:
        kit = Kit(site, "planted", "".join(fault(**form) for form in MESH_FAULTS), "--dry-run")
        kit.ends("resources are planted", PASSED)
        planted = [json.loads(text) for text in kit.output().split("\n---\n")[1:]]
        for resource in (*planted, planted[0] | {"metadata": {"name": "foreign"}}):
            run("kubectl", "create", "-f", "-", stdin=json.dumps(resource))
        foreign.add("foreign")
    count = len(remains(site, mesh) - foreign)
    undone = run("centralita-chaos", "clean", "--namespace", NAMESPACE).splitlines()
    assert remains(site, mesh) == foreign and cordoned(site) == {by_hand, for_others}
    assert len(undone) == count and undone[-1] == f"uncordoned {MACHINE}", undone
    say(f"clean has undone the kit's faults ({count}), and left those of others ({len(foreign)})")

    kit = Kit(site, "foreign-cordon", CALM + fault("drain", "instances", lasts=5))
    assert {pod.machine for pod in site.kubelet.ready("centralita-web")} & foreign
    kit.ends("a drain leaves the cordons of others too", PASSED)
    assert remains(site, mesh) == foreign and cordoned(site) == {by_hand, for_others}
