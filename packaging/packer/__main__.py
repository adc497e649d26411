"""Makes an archive, a Debian package and an OCI image of the three programs, with checksums and their components."""

import argparse
import os
import shutil
import sys
import tempfile
from pathlib import Path

from . import archive, components, crates, deb, image, licences, prefix, programs, tarball
from .cosign import Key
from .programs import Selection
from .release import Release
from .shell import PACKAGING, ROOT, Refusal, require_tools


class Options(argparse.Namespace):
    programs: Path | None
    output: Path
    object_store: bool
    maintainer: str
    key: str | None
    licences_only: bool


def parse() -> Options:
    parser = argparse.ArgumentParser(
        prog="./package", description=__doc__, epilog="All files have the time SOURCE_DATE_EPOCH, or else the commit's."
    )
    add = parser.add_argument
    add("--programs", type=Path, metavar="DIR", help="take programs built from this checkout, and build none")
    add("--output", type=Path, metavar="DIR", default=ROOT / "target/dist", help="default: target/dist")
    add("--object-store", action="store_true", help="with the feature for backups in object stores")
    add("--maintainer", metavar="'NAME <ADDRESS>'", default="Centralita's maintainers", help="of the Debian package")
    add("--key", help="sign the checksums and the image with this key of cosign; its password is COSIGN_PASSWORD")
    add("--licences-only", action="store_true", help="write only the third-party licences, as the Dockerfile does")
    return parser.parse_args(namespace=Options())


def package(options: Options, selection: Selection) -> None:
    require_tools()
    key = None if options.key is None else Key.checked(options.key)
    release = Release.of_checkout()
    options.output.mkdir(parents=True, exist_ok=True)
    linked = crates.linked(selection)
    folder = options.programs or programs.build(selection)
    built = programs.checked(folder.resolve(), release.version)

    with tempfile.TemporaryDirectory(prefix="centralita-package-") as temporary:
        work = Path(temporary)
        texts, root, tree, made = work / "licences", work / "root", work / "prefix", work / "made"
        made.mkdir()
        component_list = made / f"{release.stem}.cdx.json"
        image_signature, checksums_signature = made / f"{release.stem}.oci.sig.tar", made / "SHA256SUMS.sig"

        licences.write(linked, texts)
        shipped = image.assemble_root(built, texts, root)
        components.write(release, linked, shipped, root, component_list)
        prefix.assemble(shipped, texts, component_list, tree)
        archive.write(release, tree, work, made)
        deb.write(release, options.maintainer, tree, work, made)
        manifest = image.write(release, root, work, made)
        if key:
            image.write_signature(release, manifest, key, work, image_signature)
        prefix.install(PACKAGING / "compose.yaml", made / "compose.yaml")
        checksums = write_checksums(made)
        if key:
            checksums_signature.write_text(key.sign(checksums))

        # Only now, so that a failed run leaves the former packages whole.
        for signature in (image_signature, checksums_signature):
            (options.output / signature.name).unlink(missing_ok=True)
        for file in sorted(made.iterdir()):
            print(shutil.move(file, options.output / file.name))
    if not key:
        print("./package: the packages are unsigned: give --key to sign them", file=sys.stderr)


def write_checksums(folder: Path) -> Path:
    lines = [f"{tarball.sha256(file)}  {file.name}\n" for file in sorted(folder.iterdir())]
    checksums = folder / "SHA256SUMS"
    checksums.write_text("".join(lines))
    return checksums


def main() -> None:
    options = parse()
    selection = Selection(options.object_store)
    # The modes of folders go into the packages.
    os.umask(0o022)
    try:
        if options.licences_only:
            licences.write(crates.linked(selection), options.output)
        else:
            package(options, selection)
    except (Refusal, OSError) as error:
        sys.exit(f"./package: {error}")


if __name__ == "__main__":
    main()
