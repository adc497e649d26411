"""A PostgreSQL server outside Kubernetes, which requires TLS."""

import shutil
from pathlib import Path

from .control import GATEWAY
from .shell import run


class Database:
    def __init__(self, folder: Path) -> None:
        programs = max(Path("/usr/lib/postgresql").glob("*/bin"))
        self.authority = folder / "ca.crt"
        run("centralita", "certs", "ca", "--dir", folder)
        run("centralita", "certs", "web", "--dir", folder, "--host", GATEWAY)
        for path in (folder, *folder.iterdir()):
            shutil.chown(path, "postgres")
        owner, data = ("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"), folder / "data"
        run(*owner, programs / "initdb", "--no-sync", "--encoding=UTF8", "--locale=C", data)
        (data / "pg_hba.conf").write_text("hostssl all all all trust\n")
        options = f"-h {GATEWAY} -k {folder} -l --ssl_cert_file=../web.crt --ssl_key_file=../web.key"
        options += " --dynamic_shared_memory_type=mmap"
        run(*owner, programs / "pg_ctl", "start", "-D", data, "-l", folder / "log", "-o", options)

    def create(self, name: str) -> str:
        run("createdb", "--host", GATEWAY, "--username", "postgres", name)
        return f"postgres://postgres@{GATEWAY}/{name}?sslmode=require"
