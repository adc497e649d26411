"""Scenario: the open manifests of the first release become the present plain ones, in two rollouts."""

import json
import os

from .calls import calls
from .shell import K8S, run, say, succeeds, until
from .site import Site

OPEN_RELEASE = "2d9a98c"


def play(site: Site) -> None:
    run("git", "-C", K8S.parent, "archive", "--output", site.folder / "open.tar", OPEN_RELEASE, "k8s")
    run("tar", "-C", site.folder, "-xf", site.folder / "open.tar")
    run("kubectl", "apply", "-k", site.folder / "k8s")
    until("an open cluster is founded", site.settled)

    overlay = site.folder / "overlay"
    overlay.mkdir()
    base = os.path.relpath(K8S, overlay)
    (overlay / "kustomization.yaml").write_text(json.dumps({"resources": [base], "components": [f"{base}/both"]}))
    with calls(site, "plain", ()):
        run("kubectl", "apply", "-k", overlay)
        # A scheduled backup speaks TLS, so it can fail during this rollout.
        run("kubectl", "patch", "cronjob/centralita-backup", "-p", '{"spec": {"suspend": true}}')
        site.await_rollout("rollout 1: TLS and tokens are optional")
    assert served(site) == ["plain", "TLS", "TLS and token"]

    with calls(site, "secured", site.credentials):
        run("kubectl", "apply", "-k", K8S)
        site.await_rollout("rollout 2: TLS and tokens are required")
        run("kubectl", "create", "job", "centralita-backup-now", "--from=cronjob/centralita-backup")
        site.await_job("centralita-backup-now")
    assert served(site) == ["TLS and token"]


def served(site: Site) -> list[str]:
    def serves(flags: tuple[str, ...]) -> bool:
        ctl = (*site.caller, "centralita", "ctl", "--target=centralita:7400", *flags)
        return succeeds(lambda: run(*ctl, "list", "accounts"))

    callers = {"plain": (), "TLS": site.credentials[:1], "TLS and token": site.credentials}
    names = [name for name, flags in callers.items() if serves(flags)]
    say(f"callers that are served: {', '.join(names)}")
    return names
