"""Scenario: a closed installation by Helm, with the web tier, from its birth to a restore."""

import ssl
from functools import partial

from . import volumes
from .calls import calls
from .company import PUBLIC, STAFF, Company
from .control import Refused
from .database import Database
from .policies import NAME
from .shell import K8S, run, say, succeeds, until
from .site import Site

CHART = K8S / "chart"
TIER = "deployments/centralita-web"
LEAP_DAY = "0 0 29 2 *"


def install(site: Site, values: str) -> Database:
    """Installs the chart with the web tier on a new database, and with further values."""
    database = Database(site.folder / "postgres")
    site.set_secret("centralita-store", "url", database.create("first"))
    site.set_secret("store-ca", "ca.crt", database.authority.read_text())
    web = f"web.enabled=true,web.url={STAFF},web.publicUrl={PUBLIC},web.authoritySecret=store-ca"
    run("helm", "install", "centralita", CHART, "--set", f"{web},{values}")
    site.await_nodes(3)
    until("nodes and web tier are available", lambda: site.settled() and site.settled(TIER))
    return database


def play(site: Site) -> None:
    database = install(site, f"backup.keep=1,backup.schedule={LEAP_DAY}")
    company = Company(site)

    with calls(site, "closed", site.credentials), company.writing():
        check_ports(site)
        renew_certificates(site)
        run("kubectl", "rollout", "restart", TIER)
        until("the web tier is restarted", lambda: site.settled(TIER))
        evict(site)
        grow_and_shrink(site)
        saved, accounts = list(company.sent), site.read("list", "accounts")["accounts"]
        back_up(site)
    company.check_messages()

    site.ctl("create", "account", "After the backup")
    former = site.read("cluster")["cluster_id"]
    restore(site, database.create("second"))
    restored = site.read("list", "accounts")["accounts"]
    assert site.read("cluster")["cluster_id"] != former
    assert all(account in restored for account in accounts)
    assert "After the backup" not in [account["name"] for account in restored]
    company.sent = saved
    company.check_messages()
    with calls(site, "restored", site.credentials), company.writing():
        run("kubectl", "create", "job", "centralita-backup-now", "--from=cronjob/centralita-backup")
        site.await_job("centralita-backup-now")
    company.check_messages()
    volume = volumes.claimed(site.control, site.folder, "centralita-backup")
    assert {path.name for path in volume.iterdir()} == {"latest", (volume / "latest").resolve(strict=True).name}


def upgrade(values: str) -> None:
    run("helm", "upgrade", "centralita", CHART, "--reuse-values", "--set", values)


def check_ports(site: Site) -> None:
    customer, monitor = site.host(None, {}), site.host({NAME: "monitoring"}, {})

    def reached(host: tuple[str, ...]) -> set[int]:
        pods = [site.kubelet.ready(app)[0] for app in ("centralita", "centralita-web")]
        return {
            port
            for pod in pods
            for port in pod.ports.values()
            if succeeds(partial(run, *host, "timeout", "2", "bash", "-c", f": </dev/tcp/{pod.address}/{port}"))
        }

    def status(host: tuple[str, ...], *request: str) -> int:
        return int(run(*host, "curl", "-sSo/dev/null", "-w%{http_code}", "--cacert", site.keys / "ca.crt", *request))

    until("a host outside reaches the customers' port alone", lambda: reached(customer) == {7481}, 60)
    assert [status(customer, f"{PUBLIC}/{path}") for path in ("widget.js", "admin")] == [200, 404]
    token = (site.keys / "prometheus.token").read_text()
    for pod in site.kubelet.ready("centralita") + site.kubelet.ready("centralita-web"):
        scrape = ("--resolve", f"{pod.app}:7401:{pod.address}", f"https://{pod.app}:7401/metrics")
        assert (status(monitor, *scrape), status(monitor, *scrape, "--oauth2-bearer", token)) == (401, 200)
    say("metrics need the monitor's token")


def renew_certificates(site: Site) -> None:
    def presented() -> set[str]:
        ports = {"centralita": 7400, "centralita-web": 7481}
        addresses = [(pod.address, port) for app, port in ports.items() for pod in site.kubelet.ready(app)]
        return {ssl.get_server_certificate(address, timeout=30) for address in addresses}

    former = presented()
    site.apply_secrets()
    until("all pods present new certificates, without a restart", lambda: former.isdisjoint(presented()), 120)


def evict(site: Site) -> None:
    def evicted(pod: str) -> bool:
        eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": pod}}
        try:
            site.control.ask("POST", f"pods/{pod}/eviction", eviction)
        except Refused as refused:
            if refused.status != 429:
                raise
            return False
        return True

    former = set(site.kubelet.ready("centralita"))
    assert evicted("centralita-0") and not evicted("centralita-1")
    until("one node was evicted and is back, a second was not", lambda: set(site.kubelet.ready("centralita")) - former)


def grow_and_shrink(site: Site) -> None:
    def voters() -> set[int]:
        return {sum(member["voter"] for member in shard["members"]) for shard in site.read("cluster")["shards"]}

    upgrade("nodes.replicas=5")
    site.await_nodes(5)
    until("every shard has five voters", lambda: voters() == {5})
    for last in (4, 3):
        site.ctl("node", "drain", str(site.members()[f"centralita-{last}"]))
        upgrade(f"nodes.replicas={last}")
        run("kubectl", "delete", "pvc", f"data-centralita-{last}")
        site.await_nodes(last)
    until("every shard has three voters", lambda: voters() == {3})


def back_up(site: Site) -> None:
    upgrade("backup.schedule=* * * * *")
    until("the CronJob has started a backup", lambda: site.control.items("jobs"))
    run("kubectl", "patch", "cronjob/centralita-backup", "-p", '{"spec": {"suspend": true}}')
    for job in site.control.items("jobs"):
        site.await_job(job["metadata"]["name"])


def restore(site: Site, empty_database: str) -> None:
    run("kubectl", "scale", TIER, "statefulset/centralita", "--replicas=0")
    run("kubectl", "delete", "pvc", "-l", "app.kubernetes.io/name=centralita")
    say("all nodes and their volumes are gone")
    site.set_secret("centralita-store", "url", empty_database)
    values = run("helm", "get", "values", "centralita", "-o", "yaml")
    only = ("--set", "restore.from=latest", "--show-only", "templates/restore.yaml")
    run("kubectl", "create", "-f", "-", stdin=run("helm", "template", CHART, "-f", "-", *only, stdin=values))
    site.await_job("centralita-restore")
    run("kubectl", "delete", "job/centralita-restore")
    for count in (1, 3):
        run("kubectl", "scale", "statefulset/centralita", f"--replicas={count}")
        site.await_nodes(count)
    run("kubectl", "scale", TIER, "--replicas=2")
    until("the web tier is available", lambda: site.settled(TIER))
