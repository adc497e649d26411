"""The meaning of ingress network policies, for selectors by `matchLabels`."""

from dataclasses import dataclass, field
from ipaddress import ip_address, ip_network

from .shell import Json

NAME = "kubernetes.io/metadata.name"


@dataclass
class Host:
    """A pod with its namespace's labels; without those, a host outside Kubernetes."""

    address: str
    namespace: dict[str, str] | None = None
    labels: dict[str, str] = field(default_factory=dict)
    ports: dict[str, int] = field(default_factory=dict)


def admits(policies: list[Json], source: Host, target: Host, port: int) -> bool:
    own = [policy["spec"] for policy in policies if _selects(policy["spec"]["podSelector"], target.labels)]
    assert all(spec["policyTypes"] == ["Ingress"] for spec in own)
    return not own or any(_allows(rule, source, target, port) for spec in own for rule in spec.get("ingress") or [])


def _allows(rule: Json, source: Host, target: Host, port: int) -> bool:
    ports = [target.ports.get(entry["port"], entry["port"]) for entry in rule["ports"]]
    return port in ports and (not rule.get("from") or any(_is(peer, source, target) for peer in rule["from"]))


def _is(peer: Json, source: Host, target: Host) -> bool:
    if "ipBlock" in peer:
        return ip_address(source.address) in ip_network(peer["ipBlock"]["cidr"])
    if source.namespace is None or not _selects(peer.get("podSelector", {}), source.labels):
        return False
    if "namespaceSelector" in peer:
        return _selects(peer["namespaceSelector"], source.namespace)
    return source.namespace == target.namespace


def _selects(selector: Json, labels: dict[str, str]) -> bool:
    assert "matchExpressions" not in selector
    return all(labels.get(key) == value for key, value in selector.get("matchLabels", {}).items())
