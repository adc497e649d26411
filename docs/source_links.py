"""An mdBook preprocessor for links to files of the repository that are not part of the site.

Such a link leads to CENTRALITA_SOURCE_URL followed by the file's path.
Without that variable, the path is shown as text.
"""

import json
import os
import posixpath
import re
import sys
from typing import Any

CODE_BLOCK_OR_LINK = re.compile(r"```.*?```|\[([^\[\]]+)\]\((\.\./[^)\s]+)\)", re.DOTALL)


def rewrite(page: str, markdown: str) -> str:
    def replace(found: re.Match[str]) -> str:
        text, link = found.groups()
        if link is None:
            return found[0]
        target = posixpath.normpath(posixpath.join("docs", posixpath.dirname(page), link))
        if target.startswith("docs/"):
            return found[0]
        if base_url := os.environ.get("CENTRALITA_SOURCE_URL"):
            return f"[{text}]({base_url.rstrip('/')}/{target})"
        path = target.partition("#")[0]
        return f"`{path}`" if path.endswith(text.strip("`/")) else f"{text} (`{path}`)"

    return CODE_BLOCK_OR_LINK.sub(replace, markdown)


def rewrite_chapters(items: list[Any]) -> None:
    for item in items:
        if "Chapter" in item:
            chapter = item["Chapter"]
            chapter["content"] = rewrite(chapter["path"] or "", chapter["content"])
            rewrite_chapters(chapter["sub_items"])


# mdBook first calls with the argument `supports`, and takes a successful exit as yes.
if __name__ == "__main__" and len(sys.argv) == 1:
    _context, book = json.load(sys.stdin)
    rewrite_chapters(book["items"])
    json.dump(book, sys.stdout)
