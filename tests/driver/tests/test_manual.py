"""The manual: its test map is current and complete, and its links lead somewhere."""

import re
from collections.abc import Iterator
from pathlib import Path

from driver import contract, site_links
from driver.checkout import ROOT

PAGES = [*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md"), *ROOT.glob("benches/*.md")]


def prose(page: Path) -> str:
    return re.sub(r"```.*?```", "", page.read_text(), flags=re.DOTALL)


def anchors(page: Path) -> set[str]:
    """As GitHub makes them."""
    text = prose(page)
    headings = re.findall(r"^#+ (.*)", text, re.MULTILINE)
    made = {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}
    return made | set(re.findall(r'<a id="(.*?)"', text))


def broken_links(page: Path) -> Iterator[str]:
    for link in re.findall(r"\]\(([^)\s:]+)\)", prose(page)):
        path, _, anchor = link.partition("#")
        target = page.parent / path if path else page
        if not target.exists() or (anchor and target.suffix == ".md" and anchor not in anchors(target)):
            yield link


def test_every_link_leads_to_a_file_and_a_heading() -> None:
    assert len(PAGES) > 100
    assert [f"{page.relative_to(ROOT)}: {link}" for page in PAGES for link in broken_links(page)] == []


def test_a_missing_file_or_heading_is_found(tmp_path: Path) -> None:
    (tmp_path / "other.md").write_text("# Who is `next`?\n```sh\n# comment\n```\n")
    page = tmp_path / "page.md"
    page.write_text("[a](other.md#who-is-next) [b](other.md#comment) [c](gone.md) [d](https://example.com/gone)")
    assert list(broken_links(page)) == ["other.md#comment", "gone.md"]


def test_a_broken_link_of_the_built_site_is_found(tmp_path: Path) -> None:
    (tmp_path / "other.html").write_text('<h2 id="año">')
    links = ["other.html#a%C3%B1o", "other.html#gone", "../outside.rs", "https://example.com/gone"]
    (tmp_path / "page.html").write_text("".join(f'<a href="{link}">' for link in links) + '<img src="gone.png">')
    assert site_links.broken(tmp_path) == [f"page.html: {link}" for link in [*links[1:3], "gone.png"]]


def test_the_table_of_contents_lists_every_page_once() -> None:
    listed = re.findall(r"\]\((.+)\)", (ROOT / "docs/SUMMARY.md").read_text())
    pages = [str(page.relative_to(ROOT / "docs")) for page in ROOT.glob("docs/**/*.md")]
    assert sorted([*listed, "SUMMARY.md"]) == sorted(pages)


def test_every_guide_for_staff_has_a_picture() -> None:
    guides = [page for part in ("desk", "supervise", "administer") for page in ROOT.glob(f"docs/{part}/*.md")]
    assert len(guides) > 30
    assert [page.name for page in guides if "![" not in prose(page) and page.name != "README.md"] == []


def test_the_test_map_is_current() -> None:
    assert contract.PAGE.read_text() == contract.page(), "run `python3 -m driver.contract` in tests/"


def test_every_invariant_has_a_scenario_and_every_scenario_an_invariant() -> None:
    scenarios = contract.scenarios()
    assert {number for number, _ in scenarios} == set(contract.INVARIANTS)
    assert len(scenarios) == contract.count_tests(contract.FAILURES)


def test_every_file_of_the_map_has_tests() -> None:
    found = {contract.name_of(file) for layer in contract.LAYERS for file in contract.layer_files(layer)}
    assert [name for names in contract.TOPICS.values() for name in names.split() if name not in found] == []
    assert [
        file for files in contract.ON_NODES.values() for file in files if not contract.count_tests(ROOT / file)
    ] == []


def test_every_page_of_rules_and_every_command_is_in_the_map() -> None:
    assert {page.stem for page in ROOT.glob("docs/contribute/rules/*.md")} == set(contract.TOPICS)
    listed = " ".join(contract.TOPICS.values()).split()
    commands = map(contract.name_of, contract.files_with_tests(contract.COMMANDS))
    assert [name for name in commands if name not in listed] == []
