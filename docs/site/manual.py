"""The MkDocs hook that makes a site of the repository's Markdown, with the repository's paths, so that the same links work in both."""

import os
import re
import subprocess
from pathlib import Path
from typing import Iterator

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.exceptions import PluginError
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page
from mkdocs.utils import get_relative_url

SITE = Path(__file__).resolve().parent
ROOT = SITE.parent.parent
GENERATED = SITE / "target/generated"
MERMAID = "mermaid.min.js"

CODE_BLOCK = re.compile(r"(?ms)^ *```.*?^ *```")
LINK = re.compile(r"\[([^\]]+)]\(([^):#\s]+)(#[^)\s]*)?\)")
INDEX_LINE = re.compile(r"(?m)^(##|###) (.+)$|^- \[([^\]]+)]\(([^)#]+)\)")
OTHER_HOST = re.compile(r"<(?:script|link|img|iframe)\b[^>]*\b(?:src|href)=\"(?:\w+:)?//[^\"]*")

# A search should find the manual before the reasons behind it.
SEARCH_BOOSTS = {"docs/decisions/": 0.2, "docs/internals/": 0.4, "docs/README.md": 0.2, "arquillian-tests/": 0.2}

Navigation = list[dict[str, "str | Navigation"]]


def resolve(page: str, link: str) -> str:
    return Path(os.path.normpath(Path(page).parent / link)).as_posix()


def on_config(config: MkDocsConfig) -> None:
    """Each `##` of the index becomes a tab, each `###` a section, and the first link of each list item an entry."""
    tabs: Navigation = []
    tab = section = tabs
    for level, heading, title, link in INDEX_LINE.findall((ROOT / "docs/README.md").read_text(encoding="utf-8")):
        if level == "##":
            tab = section = []
            tabs.append({heading: tab})
        elif level == "###":
            section = []
            tab.append({heading: section})
        else:
            section.append({title: resolve("docs/README.md", link)})
    config.nav = [*tabs, {"Javadoc": "javadoc/index.html"}, {"All pages": "docs/README.md"}]
    config.watch += [str(ROOT / "README.md"), *(str(page) for page in (ROOT / "docs").rglob("*.md"))]


def on_startup(command: str, dirty: bool) -> None:
    # Javadoc also reads the classes that are generated from the specs of the private messages.
    messages = ["-f", str(ROOT / "pom.xml"), "-pl", "ejb-broker/protocol", "-am", "compile"]
    javadoc = ["-f", str(SITE / "pom.xml"), "generate-resources"]
    for arguments in (messages, javadoc):
        if subprocess.run(["mvn", "-B", "-q", *arguments], check=False).returncode != 0:
            raise PluginError("The Javadoc could not be generated. Maven's messages are above.")


def linked_files(page: str, seen: set[str]) -> Iterator[str]:
    """The page, and all files that can be reached from it."""
    if page in seen or not (ROOT / page).is_file():
        return
    seen.add(page)
    yield page
    if page.endswith(".md"):
        for _, link, _ in LINK.findall(CODE_BLOCK.sub("", (ROOT / page).read_text(encoding="utf-8"))):
            yield from linked_files(resolve(page, link), seen)


def on_files(files: Files, config: MkDocsConfig) -> None:
    sources = [(ROOT, path) for path in [*linked_files("README.md", set()), config.theme["logo"]]]
    sources += [(GENERATED, path.relative_to(GENERATED).as_posix()) for path in GENERATED.rglob("*") if path.is_file() and path.suffix != ".md"]
    for directory, path in sources:
        files.append(File(path, str(directory), config.site_dir, config.use_directory_urls))


def on_page_markdown(markdown: str, page: Page, config: MkDocsConfig, files: Files) -> str:
    """A site cannot list a directory, so a link to one becomes its index or its path."""

    def without_directory(link: re.Match[str]) -> str:
        target = resolve(page.file.src_uri, link[2])
        if not (ROOT / target).is_dir():
            return link[0]
        if files.get_file_from_path(f"{target}/README.md"):
            return f"[{link[1]}]({link[2].rstrip('/')}/README.md)"
        return link[1] if target in link[1] else f"{link[1]} (`{target}`)"

    for prefix, boost in SEARCH_BOOSTS.items():
        if page.file.src_uri.startswith(prefix):
            page.meta["search"] = {"boost": boost}
    return LINK.sub(without_directory, markdown)


def on_page_content(html: str, page: Page, config: MkDocsConfig, files: Files) -> str:
    """The theme loads Mermaid from another host unless the page has it."""
    return html + f'<script src="{get_relative_url(MERMAID, page.url)}"></script>' if 'class="mermaid"' in html else html


def on_post_page(html: str, page: Page, config: MkDocsConfig) -> None:
    if found := OTHER_HOST.search(html):
        raise PluginError(f"{page.file.src_uri} loads from another host: {found[0]}")
