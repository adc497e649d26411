"""Folders stay small enough to be read at a glance."""

from collections import Counter

from driver.checkout import CLONE
from driver.mirror import listed_files

TIER_ENTRIES_MAX = 25


def test_no_folder_of_the_tier_has_too_many_entries() -> None:
    files = [file for file in listed_files(CLONE) if file.parts[0] == "tier"]
    entries = {entry for file in files for entry in (file, *file.parents)}
    sizes = Counter(str(entry.parent) for entry in entries)
    assert len(sizes) > 100
    crowded = [folder for folder, size in sizes.items() if size > TIER_ENTRIES_MAX]
    assert crowded == [], "group their files in folders by subject"
