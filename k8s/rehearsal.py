#!/usr/bin/env python3
"""Runs the chart and the manifests under load, on a real control plane with imitated machines.

    apt-get install bubblewrap busybox curl iproute2 nftables postgresql procps
    micromamba create -p target/k8s-tools -c conda-forge kubernetes-server kubernetes-client kubernetes-helm etcd
    cargo build --release -p centralita-node -p centralita-simulator -p centralita-chaos
    sudo env PATH="$PWD/target/k8s-tools/bin:$PATH" .venv/bin/python k8s/rehearsal.py target/release/centralita

`./test k8s` makes .venv. Each scenario has its own network, mounts and processes, and no route to the outside.
docs/contribute/system-tests.md lists what is real and what is imitated.
"""

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path

from stage import chaos, closing, life, mesh
from stage.image import Image
from stage.shell import say
from stage.site import Site

SCENARIOS: dict[str, Callable[[Site], None]] = {"closing": closing.play, "life": life.play, "chaos": chaos.play}
COMPANIONS = ("centralita-sim", "centralita-chaos")
TOOLS = "etcd kube-apiserver kube-controller-manager kube-proxy kubectl helm bwrap busybox createdb curl ip nft pgrep"
ISOLATED = ("unshare", "--net", "--ipc", "--pid", "--mount-proc", "--kill-child")


def play(scenario: str, program: Path, folder: Path, crds: Path | None) -> None:
    assert os.getpid() == 1, "the rehearsal changes mounts and routes: it must run in its own namespaces"
    os.umask(0o022)
    image = Image(program, folder / "image")
    for name in COMPANIONS:
        shutil.copy(program.with_name(name), folder)
    path = f"{image.root}/usr/local/bin:{folder}:{os.environ['PATH']}"
    # No proxies, credentials or clusters of the user's.
    os.environ.clear()
    os.environ.update(PATH=path, HOME=str(folder))
    site = Site(image, folder)
    if crds and scenario == "chaos":
        chaos.play(site, crds)
    else:
        SCENARIOS[scenario](site)
    site.check_logs()
    say(f"{scenario}: passed")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("binary", type=Path, help="the program centralita, beside centralita-sim and centralita-chaos")
    parser.add_argument("--only", choices=SCENARIOS, help="run one scenario")
    parser.add_argument("--keep", action="store_true", help="keep logs and volumes after a success too")
    parser.add_argument(
        "--chaos-mesh-crds",
        type=Path,
        metavar="FOLDER",
        help="config/crd/bases of Chaos Mesh's repository; without it, the scenario chaos skips its resources",
    )
    parser.add_argument("--inside", type=Path, help=argparse.SUPPRESS)
    arguments = parser.parse_args()
    program, crds = arguments.binary.resolve(), arguments.chaos_mesh_crds
    if arguments.inside:
        return play(arguments.only, program, arguments.inside, crds)
    needed = [*TOOLS.split(), str(program), *(str(program.with_name(name)) for name in COMPANIONS)]
    if missing := [tool for tool in needed if not shutil.which(tool)]:
        sys.exit(f"not found: {', '.join(missing)}. See --help")
    if crds and (missing := [str(file) for file in mesh.definitions(crds) if not file.is_file()]):
        sys.exit(f"not found: {', '.join(missing)}. See --help")
    if os.geteuid() != 0:
        sys.exit("network namespaces need root: see --help")
    for scenario in [arguments.only] if arguments.only else SCENARIOS:
        folder = Path(tempfile.mkdtemp(prefix=f"centralita-{scenario}-"))
        folder.chmod(0o755)
        print(f"{scenario}: logs are in {folder}", flush=True)
        flags = [f"--only={scenario}", f"--inside={folder}", *([f"--chaos-mesh-crds={crds}"] if crds else [])]
        if subprocess.call([*ISOLATED, sys.executable, __file__, program, *flags]):
            sys.exit(f"{scenario}: failed, see {folder}")
        if not arguments.keep:
            shutil.rmtree(folder)


if __name__ == "__main__":
    main()
