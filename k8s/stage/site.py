"""An installation, and the operator's steps of docs/operate/kubernetes.md."""

import json
from pathlib import Path

from .control import NAMESPACE, Control
from .image import Image
from .kubelet import Kubelet
from .network import Network
from .policies import NAME, Host
from .shell import K8S, Json, run, until


class Site:
    def __init__(self, image: Image, folder: Path) -> None:
        self.folder, self.keys = folder, folder / "keys"
        self.network = Network(folder)
        self.control = Control(folder)
        self.kubelet = Kubelet(self.control, self.network, image, folder)
        self.caller = self.host({NAME: NAMESPACE}, {"centralita-client": "true"})
        self.apply_secrets()
        self.token = self.keys / "rehearsal.token"
        claims = ("--role=operator", "--name=rehearsal", "--valid=2h")
        self.token.write_text(run("centralita", "token", "issue", "--key", self.keys / "operator.key", *claims))
        self.credentials = (f"--tls-ca={self.keys / 'ca.crt'}", f"--token-file={self.token}")

    def host(self, namespace: dict[str, str] | None, labels: dict[str, str]) -> tuple[str, ...]:
        """Adds a host with these labels; returns the prefix of commands that run on it."""
        address = self.network.attach()
        self.network.hosts[address] = Host(address, namespace, labels)
        return ("nsenter", f"--net=/run/netns/{address}")

    def apply_secrets(self) -> None:
        run("kubectl", "apply", "--server-side", "-f", "-", stdin=run(K8S / "secrets", self.keys, NAMESPACE))

    def set_secret(self, name: str, key: str, value: str) -> None:
        secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "stringData": {key: value}}
        run("kubectl", "apply", "--server-side", "-f", "-", stdin=json.dumps(secret))

    def exec(self, app: str, *command: str, stdin: str = "") -> str:
        """In place of `kubectl exec`: runs with the variables, mounts and network of the first ready pod."""
        pod = min(self.kubelet.ready(app), key=lambda pod: pod.name)
        return run(*pod.container.line(*command), stdin=stdin)

    def ctl(self, *arguments: str) -> str:
        script = 'CENTRALITA_TOKEN=$(cat) centralita ctl "$@"'
        return self.exec("centralita", "sh", "-c", script, "ctl", *arguments, stdin=self.token.read_text())

    def read(self, *arguments: str) -> Json:
        return dict(json.loads(self.ctl("--json", *arguments)))

    def members(self) -> dict[str, int]:
        """Node numbers by pod."""
        nodes = self.read("cluster")["nodes"]
        return {node["address"].split(".")[0]: node["id"] for node in nodes if node["stage"] == "STAGE_MEMBER"}

    def settled(self, workload: str = "statefulsets/centralita") -> bool:
        state = self.control.get(workload)
        status, counts = state["status"], ("replicas", "updatedReplicas", "availableReplicas")
        current = status.get("observedGeneration") == state["metadata"]["generation"]
        return current and all(status.get(count, 0) == state["spec"]["replicas"] for count in counts)

    def await_nodes(self, count: int) -> None:
        until(
            f"nodes that are ready and members: {count}",
            lambda: len(self.kubelet.ready("centralita")) == count and len(self.members()) == count,
        )

    def await_rollout(self, what: str) -> None:
        former = set(self.kubelet.ready("centralita"))

        def replaced() -> bool:
            ready = self.kubelet.ready("centralita")
            assert len(ready) >= 2, "two of three nodes are down at once"
            return former.isdisjoint(ready) and self.settled()

        until(what, replaced)

    def await_job(self, name: str) -> None:
        until(f"the job {name} has succeeded", lambda: self.control.get(f"jobs/{name}")["status"].get("succeeded"))

    def check_logs(self) -> None:
        logs = self.folder.glob("centralita-*.log")
        errors = [(log.name, line) for log in logs for line in log.read_text().splitlines() if '"ERROR"' in line]
        assert not errors, errors[:5]
