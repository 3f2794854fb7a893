"""Usage: prepare.py FOLDER. Converts the documents, which are written for GitHub, into a project for Zensical (ADR 62)."""

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import yaml

import api

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
DOCS = ROOT / "docs"
CONSOLE = ROOT / "console-service/src/main/resources"
ASSETS = [
    HERE / "site.css",
    CONSOLE / "console/assets/favicon.svg",
    CONSOLE / "console/assets/fonts/inter-latin-wght-normal.woff2",
    CONSOLE / "META-INF/inter-LICENSE.txt",
]
IMAGES = {".png", ".svg", ".gif", ".jpg"}
CODE_OR_LINK = re.compile(r"(`+).+?\1|(?<=\]\()(?!\w+:)(?P<path>[^)#\s]+)", re.DOTALL)
GENERATED = re.compile(r"<!-- generated: (\S+) -->")
LIST_ITEM = re.compile(r" *([-*]|\d+\.) +")


def repository_url():
    """Returns the address of this clone's origin if it is on GitHub, without any credentials."""
    if not shutil.which("git"):
        return None
    origin = subprocess.run(["git", "remote", "get-url", "origin"], cwd=ROOT, capture_output=True, text=True).stdout
    name = re.search(r"github\.com[:/](.+?)(\.git)?$", origin)
    return name and f"https://github.com/{name[1]}"


def convert_dialect(text):
    """Unlike GitHub, Python-Markdown needs four spaces for each level of a list, and an empty line before a list."""
    lines, margins, fenced, loose = [], [], False, False
    for line in text.splitlines():
        if not line.strip():
            lines.append("")
            loose = True
            continue
        in_list = bool(margins)
        while not fenced and margins and not line.startswith(" " * margins[-1]):
            margins.pop()
        converted = "    " * len(margins) + line[margins[-1] if margins else 0 :]
        item = not fenced and LIST_ITEM.match(line)
        # A sentence may be wrapped before a number at its end.
        if item and (in_list or not lines or not lines[-1] or item[1] in ("-", "*", "1.")):
            if loose or not in_list:
                lines.append("")
            converted = "    " * len(margins) + line.lstrip()
            margins.append(item.end())
            loose = False
        elif re.fullmatch(r" *```[^`]*", line):
            fenced = not fenced
        elif not fenced and line.lstrip().startswith("|"):
            converted = re.sub(r"`[^`]+`", lambda code: code[0].replace(r"\|", "|"), converted)
            converted = converted.replace(" †", "&nbsp;†")
        lines.append(converted)
    return "\n".join(lines) + "\n"


def front_matter(path):
    if path == DOCS / "README.md":
        return {"hide": ["navigation", "toc", "footer"]}
    # The search cannot rank a page lower, and the many headings of the API references would displace the guides.
    return {"search": {"exclude": path.suffix != ".md" or bool(GENERATED.search(path.read_text()))}}


class Site:
    def __init__(self, folder):
        self.folder = folder
        self.repository = repository_url()
        self.api = api.Api(ROOT)
        self.added = set()
        self.broken_links = []

    def add(self, path):
        """Adds a file or folder of the repository and everything that it links to. Returns its place in the site."""
        place = self.folder / (path.relative_to(DOCS) if path.is_relative_to(DOCS) else "repository" / path.relative_to(ROOT))
        if path.is_dir():
            place /= "README.md"
        elif path.suffix not in IMAGES | {".md"}:
            place = place.with_name(place.name.replace(".", "-") + ".md")
        # Zensical leaves hidden folders out.
        place = self.folder.joinpath(*(part.lstrip(".") for part in place.relative_to(self.folder).parts))
        if path not in self.added:
            self.added.add(path)
            place.parent.mkdir(parents=True, exist_ok=True)
            if path.suffix in IMAGES:
                shutil.copy(path, place)
            else:
                place.write_text(f"---\n{yaml.dump(front_matter(path))}---\n{self.page(path, place)}")
        return place

    def page(self, path, place):
        if path.is_dir():
            names = "".join(f"- `{child.name}`\n" for child in sorted(path.iterdir()) if child.name != "target")
            return f"# {path.name}\n\nThe folder `{path.relative_to(ROOT)}` of the repository contains:\n\n{names}"
        if path.suffix != ".md":
            return f'# {path.name}\n\n````{path.suffix[1:] or "text"} title="{path.relative_to(ROOT)}"\n{path.read_text()}\n````\n'
        text, *generated = GENERATED.split(path.read_text())
        text = CODE_OR_LINK.sub(lambda found: self.link(path, place, found["path"]) if found["path"] else found[0], text)
        return convert_dialect(text) + (self.api.reference(generated[0]) if generated else "")

    def link(self, page, place, link):
        """Documents become pages. Source files are linked on GitHub, or become pages too if the origin is not there."""
        target = (page.parent / link).resolve()
        if not target.exists() or not target.is_relative_to(ROOT):
            self.broken_links.append(f"{page.relative_to(ROOT)}: the target of the link {link} does not exist")
            return link
        if (target / "README.md").exists():
            target /= "README.md"
        if self.repository and target.suffix not in IMAGES | {".md"} and not target.is_relative_to(DOCS):
            return f"{self.repository}/{'tree' if target.is_dir() else 'blob'}/HEAD/{target.relative_to(ROOT)}"
        return os.path.relpath(self.add(target), place.parent)

    def expand_lists(self, entry):
        """Turns the nested lists of an overview page into sections, so that the guides are listed in one place."""
        if not entry.startswith("lists of "):
            return [entry]
        page = Path(entry.removeprefix("lists of "))
        groups = re.findall(r"^- \*\*(.+)\*\*\n((?:\n| +- .*)+)", (self.folder / page).read_text(), re.MULTILINE)
        return [
            {group: [{title: os.path.normpath(page.parent / link)} for title, link in re.findall(r"\[(.+)\]\((.+)\)", links)]}
            for group, links in groups
        ]

    def navigation(self, entries):
        entries = flat_map(entries, self.expand_lists)
        listed = json.dumps(entries)

        def expand_pattern(entry):
            pages = sorted(str(page.relative_to(self.folder)) for page in self.folder.glob(entry))
            return [page for page in pages if f'"{page}"' not in listed] if "*" in entry else [entry]

        entries = flat_map(entries, expand_pattern)
        self.check_navigation(entries)
        # With the setting repo_url instead, every visitor's browser would ask GitHub for the number of stars.
        return entries + ([{"GitHub": self.repository}] if self.repository else [])

    def check_navigation(self, entries):
        """Zensical checks the links in pages, but not the navigation."""
        listed = set(re.findall(r'"([^"]+\.md)"', json.dumps(entries)))
        pages = {str(page.relative_to(DOCS)) for page in DOCS.rglob("*.md")}
        problems = [f"the navigation lacks {page}" for page in pages - listed]
        problems += [f"the page {page} does not exist" for page in listed if not (self.folder / page).exists()]
        if problems:
            sys.exit("\n".join(f"docs/site/mkdocs.yml: {problem}" for problem in sorted(problems)))


def flat_map(entries, expand):
    """Replaces each entry of the navigation that has no title by the entries that `expand` returns for it."""
    result = []
    for entry in entries:
        if isinstance(entry, str):
            result += expand(entry)
        else:
            result.append({title: flat_map(value, expand) if isinstance(value, list) else value for title, value in entry.items()})
    return result


def main(project):
    site = Site(project / "docs")
    for path in [*sorted(DOCS.rglob("*.md")), *sorted(ROOT.glob("*.md")), *sorted(ROOT.glob(".github/*.md"))]:
        site.add(path)
    if site.broken_links:
        sys.exit("\n".join(site.broken_links))
    (site.folder / "assets").mkdir()
    for asset in ASSETS:
        shutil.copy(asset, site.folder / "assets")
    (site.folder / "reference/openapi.json").write_text(json.dumps(site.api.openapi(), indent=2))

    config = {
        "INHERIT": str(HERE / "mkdocs.yml"),
        "nav": site.navigation(yaml.load((HERE / "mkdocs.yml").read_text(), yaml.BaseLoader)["nav"]),
        "site_url": os.environ.get("SITE_URL"),
    }
    (project / "mkdocs.yml").write_text(yaml.dump(config))


if __name__ == "__main__":
    main(Path(sys.argv[1]).resolve())
