"""Checks that every link and image of the built manual leads to a file and an anchor of the site."""

import sys
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import unquote, urlsplit

from .checkout import ROOT

SITE = ROOT / "target/manual"
LINK_ATTRIBUTES = {("a", "href"), ("img", "src")}


class Page(HTMLParser):
    def __init__(self, file: Path) -> None:
        super().__init__()
        self.anchors: set[str] = set()
        self.links: list[str] = []
        self.feed(file.read_text())

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        for name, value in attrs:
            if value and name == "id":
                self.anchors.add(value)
            if value and (tag, name) in LINK_ATTRIBUTES:
                self.links.append(value)


def broken(site: Path) -> list[str]:
    site = site.resolve()
    pages = {file: Page(file) for file in sorted(site.rglob("*.html"))}

    def works(file: Path, link: str) -> bool:
        url = urlsplit(link)
        if url.scheme:
            return True
        target = (file.parent / unquote(url.path)).resolve() if url.path else file
        if url.fragment:
            return target in pages and unquote(url.fragment) in pages[target].anchors
        return target.is_relative_to(site) and target.is_file()

    links = [(file, link) for file, page in pages.items() for link in page.links]
    return [f"{file.relative_to(site)}: {link}" for file, link in links if not works(file, link)]


def main() -> None:
    if not (SITE / "index.html").exists():
        sys.exit("the manual is not built: run ./test manual")
    if links := broken(SITE):
        sys.exit("\n".join(["correct these links in the pages' Markdown:", *links]))


if __name__ == "__main__":
    main()
