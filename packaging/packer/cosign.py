"""Signatures, which cosign makes with a given key and without Sigstore's public services."""

import os
import shutil
from dataclasses import dataclass
from pathlib import Path

from .shell import Refusal, run

# No list of services is fetched, and no transparency log is told. The signature is printed bare.
_OFFLINE = ("--use-signing-config=false", "--tlog-upload=false", "--new-bundle-format=false")


@dataclass(frozen=True)
class Key:
    # A file, or a URI that cosign knows, such as `env://NAME`.
    reference: str

    @staticmethod
    def checked(reference: str) -> "Key":
        """The key, if it can sign. A fault must show before the long build."""
        if not shutil.which("cosign"):
            raise Refusal("cosign is missing: install version 2.6 or 3 (docs/operate/packages.md), or leave --key out")
        # This also refuses an empty text, for which cosign would ask the public services for a certificate.
        if ":" not in reference and not Path(reference).is_file():
            raise Refusal(f"the key {reference!r} is no file: give the cosign.key of `cosign generate-key-pair`")
        key = Key(reference)
        key.sign(Path(os.devnull))
        return key

    def sign(self, file: Path) -> str:
        """Gives the signature in base64."""
        try:
            return run("cosign", "sign-blob", *_OFFLINE, f"--key={self.reference}", file, folder=Path.cwd()).strip()
        except Refusal as error:
            remedy = "give --key a private key, set COSIGN_PASSWORD to its password, and use cosign 2.6 or 3"
            raise Refusal(f"cosign cannot sign: {remedy}. It says:\n{str(error).splitlines()[-1]}") from error
