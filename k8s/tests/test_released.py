"""The chart takes the values of each release, whose files `released/COMMIT/` keeps. Additions are fine."""

import json
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from stage.shell import K8S, Json, run

CHART = K8S / "chart"
RELEASES = sorted((K8S / "tests/released").iterdir())
KUBERNETES = "1.34.0"
WEB = "web.enabled=true,web.url=https://desk.example.com,web.publicUrl=https://chat.example.com"

each_release = pytest.mark.parametrize("release", RELEASES, ids=lambda release: release.name)


def allowed(schema: Json, part: Json, path: str = "") -> Iterator[str]:
    """Each name that a part of a schema allows, with its type and its choices."""
    if "$ref" in part:
        part = schema["definitions"][part["$ref"].rpartition("/")[2]]
    kinds = part.get("type", [])
    yield from (f"{path}: {kind}" for kind in ([kinds] if isinstance(kinds, str) else kinds))
    yield from (f"{path} may be {choice}" for choice in part.get("enum", []))
    for name, inner in part.get("properties", {}).items():
        yield from allowed(schema, inner, f"{path}.{name}")
    if "items" in part:
        yield from allowed(schema, part["items"], f"{path}[]")


def defaults(values: Json, path: str = "") -> Iterator[str]:
    for name, value in values.items():
        if isinstance(value, dict):
            yield from defaults(value, f"{path}.{name}")
        else:
            yield f"{path}.{name} = {json.dumps(value)}"


def facts(chart: Path) -> set[str]:
    schema = json.loads((chart / "values.schema.json").read_text())
    return {*allowed(schema, schema), *defaults(yaml.safe_load((chart / "values.yaml").read_text()))}


@each_release
def test_every_value_keeps_its_name_type_choices_and_default(release: Path) -> None:
    released = facts(release)
    assert len(released) > 200
    assert sorted(released - facts(CHART)) == []


def test_a_renamed_value_is_noticed(tmp_path: Path) -> None:
    for name in ("values.yaml", "values.schema.json"):
        (tmp_path / name).write_text((CHART / name).read_text().replace("existingClaim", "claim"))
    assert facts(CHART) - facts(tmp_path) == {".backup.existingClaim: string", '.backup.existingClaim = ""'}


@pytest.mark.skipif(not shutil.which("helm"), reason="helm is not installed")
@each_release
def test_the_values_of_a_release_still_render(release: Path) -> None:
    files = [f"--values={release / name}" for name in ("values.yaml", "everything.yaml")]
    text = run("helm", "template", CHART, "--kube-version", KUBERNETES, *files, "--set", WEB)
    objects = {f"{one['kind']}/{one['metadata']['name']}": one for one in yaml.safe_load_all(text) if one}
    replicas = yaml.safe_load((release / "everything.yaml").read_text())["nodes"]["replicas"]
    assert objects["StatefulSet/centralita"]["spec"]["replicas"] == replicas
    assert "Deployment/centralita-web" in objects
