"""In place of a network plugin and DNS: a routed namespace for each pod, policies by nftables, a hosts file."""

import itertools
from ipaddress import ip_address
from pathlib import Path

from .control import GATEWAY, NAMESPACE, Control
from .policies import Host, admits
from .shell import run

# The file is bind-mounted, so it is overwritten in place, at a constant size.
HOSTS_BYTES = 4000


class Network:
    def __init__(self, folder: Path) -> None:
        self.hosts: dict[str, Host] = {}
        self.numbers = itertools.count(1)
        self.rules = ""
        self.names = folder / "hosts"
        self.names.write_text("127.0.0.1 localhost\n")
        run("mount", "--bind", self.names, "/etc/hosts")
        # The machine's own resolver is never asked.
        (folder / "nsswitch.conf").write_text("hosts: files\n")
        run("mount", "--bind", folder / "nsswitch.conf", "/etc/nsswitch.conf")
        run("mount", "-t", "tmpfs", "run", "/run")
        Path("/proc/sys/net/ipv4/ip_forward").write_text("1")
        # A bridge without ports swallows the packets for pods that are gone.
        setup = f"link set lo up\nlink add void up type bridge\naddress add {GATEWAY}/14 dev void\n"
        run("ip", "-batch", "-", stdin=setup)

    def attach(self) -> str:
        """Makes a namespace with an address that was never used, and names it by that."""
        number = next(self.numbers)
        address, link = str(ip_address(GATEWAY) + number), f"pod{number}"
        outer = f"""netns add {address}
            link add {link} up type veth peer name eth0 netns {address}
            route add {address} dev {link} src {GATEWAY}
        """
        inner = f"""link set lo up
            link set eth0 up
            address add {address} peer {GATEWAY} dev eth0
            route add default via {GATEWAY}
        """
        run("ip", "-batch", "-", stdin=outer)
        run("ip", "-n", address, "-batch", "-", stdin=inner)
        return address

    def detach(self, address: str) -> None:
        del self.hosts[address]
        run("ip", "-n", address, "link", "delete", "eth0")
        run("ip", "netns", "delete", address)

    def publish_names(self, control: Control) -> None:
        lines = ["127.0.0.1 localhost"]
        for service in control.items("services"):
            name, address = service["metadata"]["name"], service["spec"]["clusterIP"]
            if address != "None":
                lines.append(f"{address} {name} {name}.{NAMESPACE}.svc")
        for part in control.items("endpointslices"):
            domain = f"{part['metadata']['labels']['kubernetes.io/service-name']}.{NAMESPACE}.svc"
            for endpoint in part["endpoints"] or []:
                if "hostname" in endpoint and endpoint["conditions"]["ready"]:
                    lines.append(f"{endpoint['addresses'][0]} {endpoint['hostname']}.{domain}")
        with self.names.open("r+") as file:
            file.write("\n".join(lines).ljust(HOSTS_BYTES, "\n"))

    def enforce_policies(self, control: Control) -> None:
        """Filters between namespaces. The machine itself reaches every pod, as in Kubernetes."""
        policies = control.items("networkpolicies")
        rules = "".join(
            f"ip saddr {source.address} ip daddr {target.address} tcp dport {port} accept\n"
            for source, target in itertools.product(list(self.hosts.values()), repeat=2)
            for port in target.ports.values()
            if admits(policies, source, target, port)
        )
        if rules != self.rules:
            chain = f"type filter hook forward priority 10; policy drop; ct state established,related accept\n{rules}"
            table = "table ip policies"
            run("nft", "-f", "-", stdin=f"add {table}\ndelete {table}\n{table} {{\nchain pods {{\n{chain}}}\n}}\n")
            self.rules = rules
