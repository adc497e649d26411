"""The chart against Kubernetes' schemas and its own, and the plain manifests against the chart."""

import shutil
from pathlib import Path

import kubernetes_validate
import pytest
import yaml

from stage.policies import NAME, Host, admits
from stage.shell import K8S, Failed, Json, run

pytestmark = pytest.mark.skipif(not shutil.which("helm"), reason="helm is not installed")

VERSIONS = ("1.34", "1.35", "1.36")
APP = "app.kubernetes.io/name"
WEB = "web.enabled=true,web.url=https://desk.example.com,web.publicUrl=https://chat.example.com"
SIP = "web.sip.ports[0].port=5060,web.sip.ports[0].protocol=UDP"
TRUNK = "web.sip.address=203.0.113.7,web.sip.service.type=LoadBalancer"
EXCHANGE = "networkPolicy.exchanges[0].ipBlock.cidr=198.51.100.9/32"
FILES = f"{WEB},web.files.bucket=s3://files,networkPolicy.webEgress[0].ports[0].port=443"
ROLE = "arn:aws:iam::123456789012:role/files"
NAT = ("--set-json", 'media.publicAddresses={"10.0.1.5": "203.0.113.5", "10.0.1.6": "203.0.113.6"}')
VARIANTS = {
    "default": (),
    "open": ("--set", f"{WEB},tls=off,tokens=off,web.proxies={{10.0.0.0/8}},monitoring.enabled=true"),
    "closing": ("--set", f"{WEB},tls=both,tokens=both,certManager.enabled=true"),
    "calls": ("--set", f"{WEB},{SIP},{TRUNK},{EXCHANGE}"),
    "media": ("--set", f"{FILES},media.enabled=true,monitoring.enabled=true,certManager.enabled=true", *NAT),
    "role": ("--set", f"{FILES},web.files.credentials=webIdentity,web.files.roleArn={ROLE}"),
    "everything": ("--set", WEB, "--values", str(K8S / "tests/everything.yaml")),
}
# Their schemas come with their operators.
CUSTOM_APIS = ("cert-manager.io/v1", "monitoring.coreos.com/v1")


def render(*options: str, version: str = VERSIONS[0]) -> dict[str, Json]:
    text = run("helm", "template", K8S / "chart", "--kube-version", f"{version}.0", *options)
    return {f"{one['kind']}/{one['metadata']['name']}": one for one in yaml.safe_load_all(text) if one}


def pods(objects: dict[str, Json]) -> dict[str, Json]:
    specs = [one["spec"].get("jobTemplate", one)["spec"] for one in objects.values() if "spec" in one]
    templates = [spec["template"] for spec in specs if "template" in spec]
    return {template["metadata"]["labels"][APP]: template["spec"] for template in templates}


def variables(pod: Json) -> dict[str, str]:
    return {variable["name"]: variable.get("value", "") for variable in pod["containers"][0]["env"]}


def secret_files(pod: Json) -> set[str]:
    sources = [source for volume in pod["volumes"] for source in volume.get("projected", {}).get("sources") or []]
    return {f"/run/centralita/{item['path']}" for source in sources for item in source["secret"]["items"]}


def open_ports(source: Host, *options: str) -> set[int]:
    policies = [one for one in render(*options).values() if one["kind"] == "NetworkPolicy"]
    return {
        port
        for app, ports in {"centralita": (7400, 7401), "centralita-web": (5060, 7401, 7480, 7481)}.items()
        for port in ports
        if admits(policies, source, Host("10.0.0.1", {NAME: "own"}, {APP: app}), port)
    }


def test_the_chart_passes_lint() -> None:
    run("helm", "lint", "--strict", "--kube-version", f"{VERSIONS[0]}.0", K8S / "chart", *VARIANTS["everything"])


@pytest.mark.parametrize("version", VERSIONS)
@pytest.mark.parametrize("variant", VARIANTS)
def test_objects_match_the_schemas_of_kubernetes(variant: str, version: str) -> None:
    objects = render(*VARIANTS[variant], version=version)
    assert "StatefulSet/centralita" in objects
    for one in objects.values():
        if one["apiVersion"] not in CUSTOM_APIS:
            assert kubernetes_validate.validate(one, version, strict=True) == version


def test_the_validator_notices_a_misspelt_field() -> None:
    objects = render()
    pods(objects)["centralita"]["containers"][0]["readynessProbe"] = {}
    with pytest.raises(kubernetes_validate.utils.ValidationError, match="readynessProbe"):
        kubernetes_validate.validate(objects["StatefulSet/centralita"], VERSIONS[0], strict=True)


@pytest.mark.parametrize(
    ("values", "named"),
    [
        ("tokens=yes", "tokens"),
        ("tls=both", "tls"),
        ("tls=off,tokens=both", "tokens"),
        ("nodes.replicas=2", "replicas"),
        ("nodes.replica=5", "replica"),
        ("nodes.storage.size=20GB", "size"),
        ("nodes.pod.hostNetwork=true", "hostNetwork"),
        ("web.enabled=true", "url"),
        (f"{WEB},web.url=desk.example.com", "url"),
        (f"{WEB},tls=off,tokens=off", "proxies"),
        ("web.oidc.issuer=https://id.example.com", "clientId"),
        ("web.oidc.trustEmail=true", "issuer"),
        ("web.privateNetworks={mail.example.com}", "privateNetworks"),
        ("secrets.smtp=smtps://mail.example.com", "smtp"),
        ("tokenKeyUrls={http://id.example.com}", "tokenKeyUrls"),
        ("web.sip.address=pbx.example.com", "address"),
        ("web.sip.address=203.0.113.7:5060", "address"),
        (f"{SIP},web.sip.ports[0].port=506", "port"),
        (f"{SIP},web.sip.ports[0].protocol=TLS", "protocol"),
        (TRUNK, "ports"),
        (f"{FILES},web.files.credentials=webIdentity", "roleArn"),
        (f"{FILES},web.files.roleArn={ROLE}", "roleArn"),
        ("media.rtpPorts=20000", "rtpPorts"),
        ("media.publicAddresses.a=media.example.com", "publicAddresses"),
        ("backup.keep=0", "keep"),
        ("backup.schedule=hourly", "schedule"),
        ("restore.from=../other", "from"),
    ],
)
def test_bad_values_are_refused(values: str, named: str) -> None:
    with pytest.raises(Failed, match=f"(?s)specifications of the schema.*{named}"):
        render("--set", values)


def test_the_plain_manifests_are_current(tmp_path: Path) -> None:
    def objects(file: Path) -> list[Json]:
        return sorted(filter(None, yaml.safe_load_all(file.read_text())), key=str)

    run(K8S / "render", tmp_path)
    files = [file.relative_to(tmp_path) for file in tmp_path.rglob("*.yaml")]
    assert files
    for file in files:
        assert objects(K8S / file) == objects(tmp_path / file), "run k8s/render"
        assert file.name in objects(K8S / file.with_name("kustomization.yaml"))[0]["resources"]


@pytest.mark.parametrize("app", ["centralita", "centralita-web"])
def test_the_default_is_closed(app: str) -> None:
    env = variables(pods(render("--set", WEB))[app])
    assert env["CENTRALITA_TLS"] == env["CENTRALITA_TOKENS"] == "required"


@pytest.mark.parametrize("variant", VARIANTS)
def test_pods_mount_exactly_the_secrets_that_they_use(variant: str) -> None:
    for pod in pods(render(*VARIANTS[variant])).values():
        assert secret_files(pod) == {path.split(",")[0] for path in variables(pod).values() if path.startswith("/run/")}


def test_immutable_fields_are_those_of_the_first_release() -> None:
    spec = render()["StatefulSet/centralita"]["spec"]
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "20Gi"}}}
    assert spec["selector"] == {"matchLabels": {APP: "centralita"}}
    assert (spec["serviceName"], spec["podManagementPolicy"]) == ("centralita-nodes", "Parallel")
    assert spec["volumeClaimTemplates"] == [{"metadata": {"name": "data"}, "spec": claim}]


@pytest.mark.parametrize(
    ("namespace", "labels", "inner_ports"),
    [
        (None, {}, set()),
        ({NAME: "own"}, {}, set()),
        ({NAME: "own"}, {"centralita-client": "true"}, {7400}),
        ({NAME: "own"}, {APP: "centralita-web"}, {7400}),
        ({NAME: "own"}, {APP: "centralita-backup"}, {7400}),
        ({NAME: "other"}, {APP: "centralita", "centralita-client": "true"}, set()),
        ({NAME: "other", "centralita-staff": "true"}, {}, {7480}),
        ({NAME: "monitoring"}, {}, {7401}),
    ],
)
def test_policies_separate_the_ports(namespace: Json | None, labels: Json, inner_ports: set[int]) -> None:
    assert open_ports(Host("192.0.2.1", namespace, labels)) == {7481} | inner_ports


def test_an_empty_list_of_peers_admits_none() -> None:
    nobody = '{"callers": [], "staff": [], "customers": [], "monitors": []}'
    assert open_ports(Host("192.0.2.1", {NAME: "monitoring"}), "--set-json", f"networkPolicy={nobody}") == set()


@pytest.mark.parametrize("kind", ["LoadBalancer", "NodePort"])
def test_a_staff_service_that_leads_outside_admits_all_or_the_listed(kind: str) -> None:
    exposed = ("--set", f"{WEB},web.staffService.type={kind}")
    office = ("--set-json", 'networkPolicy.staff=[{"ipBlock": {"cidr": "198.51.100.0/24"}}]')
    assert open_ports(Host("192.0.2.1"), *exposed) == open_ports(Host("2001:db8::1"), *exposed) == {7480, 7481}
    assert open_ports(Host("198.51.100.7"), *exposed, *office) == {7480, 7481}
    assert open_ports(Host("192.0.2.1"), *exposed, *office) == {7481}
    assert open_ports(Host("192.0.2.1"), *exposed, "--set-json", "networkPolicy.staff=[]") == {7481}
    assert open_ports(Host("192.0.2.1"), "--set", f"{WEB},web.publicService.type={kind}") == {7481}


def test_a_gateway_can_be_asked_for_http_2_without_tls() -> None:
    objects = render(*VARIANTS["closing"], "--set", "web.publicService.h2c=true")
    for name, plain in {"centralita-public": "kubernetes.io/h2c", "centralita-web": "http"}.items():
        assert [port["appProtocol"] for port in objects[f"Service/{name}"]["spec"]["ports"]] == ["https", plain]


def test_the_options_of_single_sign_on_reach_the_tier() -> None:
    env = variables(pods(render(*VARIANTS["everything"]))["centralita-web"])
    assert env["CENTRALITA_OIDC_CLIENT_AUTH"] == "client_secret_post"
    assert env["CENTRALITA_OIDC_TRUST_EMAIL"] == "true"


def test_the_options_of_mail_reach_the_tier_only_when_set() -> None:
    tier = pods(render(*VARIANTS["everything"]))["centralita-web"]
    account = {"name": "CENTRALITA_SMTP", "valueFrom": {"secretKeyRef": {"name": "postbox", "key": "url"}}}
    assert account in tier["containers"][0]["env"]
    assert variables(tier)["CENTRALITA_WEBHOOK_NETWORKS"] == "10.1.0.0/16,fd00::/8"
    plain = variables(pods(render("--set", WEB))["centralita-web"])
    assert plain.keys().isdisjoint({"CENTRALITA_SMTP", "CENTRALITA_WEBHOOK_NETWORKS"})


def test_the_ports_for_sip_admit_the_listed_exchanges_alone() -> None:
    exchange = Host("198.51.100.9")
    assert open_ports(exchange, *VARIANTS["calls"]) == {5060, 7481}
    assert open_ports(Host("198.51.100.10"), *VARIANTS["calls"]) == {7481}
    assert open_ports(exchange, "--set", f"{WEB},{SIP}") == {7481}
    # A rule without ports would open them all.
    assert open_ports(exchange, "--set", f"{WEB},{EXCHANGE}") == {7481}


def test_the_pods_of_the_tier_reach_each_other_on_the_ports_for_sip() -> None:
    objects = render(*VARIANTS["calls"], "--set", "networkPolicy.webEgress[0].ports[0].port=443")
    assert objects["Deployment/centralita-web"]["spec"]["replicas"] == 2
    tier = {"podSelector": {"matchLabels": {"app.kubernetes.io/name": "centralita-web"}}}
    for policy, direction, peers in (("centralita-web", "ingress", "from"), ("centralita-web-egress", "egress", "to")):
        rules = objects[f"NetworkPolicy/{policy}"]["spec"][direction]
        ports = [rule["ports"] for rule in rules if tier in rule.get(peers, [])]
        assert ports == [[{"port": 5060, "protocol": "UDP"}]]


def test_media_servers_exist_only_when_enabled_and_get_no_key_of_the_data() -> None:
    assert "media" not in str(render("--set", WEB)).lower()
    objects = render(*VARIANTS["media"])
    host = variables(pods(objects)["centralita-web"])["CENTRALITA_MEDIA_SERVERS"].removesuffix(":7490")
    assert host.replace("$(POD_NAMESPACE)", "default") in objects["Certificate/centralita-media"]["spec"]["dnsNames"]
    assert {"ports": [{"port": 7490}]} in objects["NetworkPolicy/centralita-web-egress"]["spec"]["egress"]
    files = {Path(file).name for file in secret_files(pods(objects)["centralita-media"])}
    assert files == {"media.secret", "tls.crt", "tls.key", "ca.crt", "keys.json"}


def test_web_pods_get_the_turn_secret_only_with_turn_servers() -> None:
    assert "turn.secret" not in str(render("--set", WEB))
    web = pods(render("--set", f"{WEB},web.turnServers={{turns:a.example.com:443,turn:b}}"))["centralita-web"]
    assert variables(web)["CENTRALITA_TURN_SERVERS"] == "turns:a.example.com:443,turn:b"
    assert variables(web)["CENTRALITA_TURN_SECRET_FILE"] in secret_files(web)


def test_a_media_server_behind_nat_advertises_its_machines_public_address() -> None:
    container = pods(render(*VARIANTS["media"]))["centralita-media"]["containers"][0]
    script = container["args"][0].replace("centralita media", "printenv CENTRALITA_MEDIA_PUBLIC_ADDRESS")
    assert run("env", "CENTRALITA_MEDIA_ADDRESS=10.0.1.6", *container["command"], script).strip() == "203.0.113.6"
    with pytest.raises(Failed, match=r"add 10\.0\.1\.7 to"):
        run("env", "CENTRALITA_MEDIA_ADDRESS=10.0.1.7", *container["command"], script)


def test_zero_planning_workers_differs_from_the_default() -> None:
    for values, expected in ((WEB, None), (f"{WEB},web.planningWorkers=0", "0")):
        web = pods(render("--set", values))["centralita-web"]
        assert variables(web).get("CENTRALITA_PLANNING_WORKERS") == expected


def test_sip_has_a_service_and_an_address_only_when_set() -> None:
    objects = render(*VARIANTS["calls"])
    service = objects["Service/centralita-sip"]["spec"]
    assert service["ports"] == [{"name": "sip-udp-5060", "port": 5060, "protocol": "UDP"}]
    assert service["externalTrafficPolicy"] == "Local"
    assert variables(pods(objects)["centralita-web"])["CENTRALITA_SIP_ADDRESS"] == "203.0.113.7"
    for plain in (render("--set", f"{WEB},{SIP}"), render("--set", f"{WEB},web.sip=null")):
        assert "Service/centralita-sip" not in plain
        assert "CENTRALITA_SIP_ADDRESS" not in variables(pods(plain)["centralita-web"])


@pytest.mark.parametrize(
    ("credentials", "account", "local_addresses"),
    [
        ("accessKey", None, []),
        (f"webIdentity,web.files.roleArn={ROLE}", "centralita-files", []),
        ("podIdentity", "centralita-files", ["169.254.170.23/32", "fd00:ec2::23/128"]),
        ("instanceRole", None, ["169.254.169.254/32"]),
    ],
)
def test_pods_get_only_the_chosen_credentials(
    credentials: str, account: str | None, local_addresses: list[str]
) -> None:
    objects = render("--set", f"{FILES},web.files.credentials={credentials}")
    assert ("ServiceAccount/centralita-files" in objects) == bool(account)
    assert "serviceAccountName" not in pods(objects)["centralita"]
    for app in ("centralita-web", "centralita-backup"):
        pod = pods(objects)[app]
        assert pod.get("serviceAccountName") == account
        assert ("AWS_ACCESS_KEY_ID" in variables(pod)) == (credentials == "accessKey")
        assert ("AWS_EC2_METADATA_DISABLED" in variables(pod)) == bool(account)
    rules = objects["NetworkPolicy/centralita-web-egress"]["spec"]["egress"]
    peers = [peer for rule in rules for peer in rule.get("to", [])]
    assert [peer["ipBlock"]["cidr"] for peer in peers if "ipBlock" in peer] == local_addresses
    assert {"ports": [{"port": 443}]} in rules


def test_the_service_account_has_the_role_and_yields_to_an_own_one() -> None:
    objects = render(*VARIANTS["role"], "--set", "web.pod.serviceAccountName=own")
    assert objects["ServiceAccount/centralita-files"]["metadata"]["annotations"] == {"eks.amazonaws.com/role-arn": ROLE}
    assert pods(objects)["centralita-web"]["serviceAccountName"] == "own"


def test_no_policy_limits_outgoing_connections_unasked() -> None:
    policies = [one for one in render(*VARIANTS["everything"]).values() if one["kind"] == "NetworkPolicy"]
    assert {kind for policy in policies for kind in policy["spec"]["policyTypes"]} == {"Ingress"}


def test_alert_rules_arrive_unchanged() -> None:
    file = K8S.parent / "monitoring/alerts.yaml"
    objects = render("--set", "monitoring.enabled=true", "--set-file", f"monitoring.rules={file}")
    assert objects["PrometheusRule/centralita"]["spec"] == yaml.safe_load(file.read_text())


def test_the_load_job_fits_the_schemas_and_starts_all_its_generators_at_once() -> None:
    job = yaml.safe_load((K8S / "load/job.yaml").read_text())
    for version in VERSIONS:
        kubernetes_validate.validate(job, version, strict=True)
    spec = job["spec"]
    assert spec["completions"] == spec["parallelism"]
    assert f"--generators={spec['completions']}" in spec["template"]["spec"]["containers"][0]["args"]
