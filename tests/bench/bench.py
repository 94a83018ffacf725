#!/usr/bin/env python3
"""Times builds of a tree of Markdown by site-gen, Hugo and Zensical, in interleaved rounds, and prints ratios.

    python3 bench.py DOCS --ours target/release/site-gen [--hugo PROGRAM] [--zensical PROGRAM] [--rounds 9] [--copies 10]

Peers are looked for on the PATH when they aren't named, and left out when they aren't there. What each does in a run stands in
README.md beside this file. Another peer needs a function that makes a project of the tree, and its command. Needs Python 3.9 and
a POSIX system.
"""

import argparse
import collections
import contextlib
import json
import os
import re
import shutil
import socket
import statistics
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from urllib.request import urlopen

HUGO_CONFIG = """\
baseURL = "https://example.org/"
title = "Track"
disableKinds = ["taxonomy", "term", "rss"]
[markup.goldmark.renderer]
unsafe = true
[markup.goldmark.renderHooks.link]
useEmbedded = "always"
[markup.highlight]
noClasses = false
"""

# A page as ours has it: title, navigation of tracks and of the section, breadcrumbs, contents, previous and next.
HUGO_PAGE = """\
<!doctype html>
<html lang="en"><head><meta charset="utf-8"><title>{{ .Title }}</title><link rel="stylesheet" href="/style.css"></head>
<body><nav>
{{ range site.Home.Sections }}<a href="{{ .RelPermalink }}">{{ .LinkTitle }}</a>{{ end }}
{{ range .CurrentSection.Pages }}<a href="{{ .RelPermalink }}">{{ .LinkTitle }}</a>{{ end }}
</nav><main>
{{ range .Ancestors.Reverse }}<a href="{{ .RelPermalink }}">{{ .LinkTitle }}</a>{{ end }}
{{ .Content }}
{{ with .PrevInSection }}<a href="{{ .RelPermalink }}">{{ .LinkTitle }}</a>{{ end }}
{{ with .NextInSection }}<a href="{{ .RelPermalink }}">{{ .LinkTitle }}</a>{{ end }}
</main><aside>{{ .TableOfContents }}</aside></body></html>
"""

# A code block: its opening line (with its indentation and fence), its code, and its closing fence.
FENCE = re.compile(r"^(( *)(`{3,})[^`\n]*\n)(.*?)^( *\3`* *)$", re.MULTILINE | re.DOTALL)

# Hugo's server collects changes on a timer with this period, in seconds.
HUGO_TICK = 0.5

# The configuration that `site-gen init` writes.
STARTER = Path(__file__).resolve().parents[2] / "site-gen/first-site/book/site.toml"


def pages(docs):
    """Every page by its path, sorted by number where a name has one; an index comes first in its folder."""

    def place(path):
        names = ["" if part == "README.md" else part for part in path.parts]
        return [[int(piece) if piece.isdigit() else 0 for piece in re.split(r"(\d+)", name)] + [name] for name in names]

    paths = [path.relative_to(docs) for path in docs.rglob("*.md")]
    return {path: (docs / path).read_text(encoding="utf-8") for path in sorted(paths, key=lambda path: str(place(path)))}


def title(path, text):
    """A page's first heading of the first level, without markup; else its name."""
    found = re.search(r"^#\s+(.+?)\s*#*$", text, re.MULTILINE)
    return re.sub(r"[`*]", "", found.group(1)) if found else path.stem


def write(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, encoding="utf-8")


def replicate(docs, copies, target):
    """Copies the tree into several folders. Every page and code block is made unique, so that no cache can skip a copy."""

    def unique(block, copy):
        opening, indent, _, code, closing = block.groups()
        comment = "%%" if "mermaid" in opening else "#"
        return f"{opening}{code}{indent}{comment} copy {copy}\n{closing}"

    originals = pages(docs)
    write(target / "README.md", "# All copies\n")
    for copy in range(copies):
        for path, text in originals.items():
            text = FENCE.sub(lambda block, copy=copy: unique(block, copy), text)
            write(target / f"copy-{copy}" / path, f"{text}\n\nCopy {copy}.\n")
    return target


def ours_project(docs, project):
    write(project / "site.toml", 'title = "Track"\n')
    shutil.copytree(docs, project / "content")


def hugo_project(docs, project):
    """Front matter with title and order, and `README.md` as `_index.md`; the text stays as it is."""
    write(project / "hugo.toml", HUGO_CONFIG)
    write(project / "static/style.css", "body { font: 1rem sans-serif }\n")
    for layout in ["home", "list", "single", "section"]:
        write(project / f"layouts/_default/{layout}.html", HUGO_PAGE)
    for weight, (path, text) in enumerate(pages(docs).items(), start=1):
        name = path.with_name("_index.md") if path.name == "README.md" else path
        matter = f"---\ntitle: {json.dumps(title(path, text))}\nweight: {weight}\n---\n"
        # A shortcode is Hugo's own syntax, which these pages show but don't mean.
        shown = re.sub(r"{{([<%])(.*?)([>%])}}", r"{{\1/*\2*/\3}}", text)
        write(project / "content" / name, matter + shown)


def zensical_project(docs, project):
    """Its own theme with search and highlighting, and a navigation that shows the current section only, as ours does."""
    features = "theme:\n  features: [navigation.tabs, navigation.prune, navigation.footer]\n"
    extensions = "markdown_extensions: [tables, toc, md_in_html, pymdownx.highlight, pymdownx.superfences]\n"
    write(project / "mkdocs.yml", "site_name: Track\nsite_dir: out\n" + features + extensions)
    shutil.copytree(docs, project / "docs")


PROJECTS = {"ours": ours_project, "hugo": hugo_project, "zensical": zensical_project}


def command(name, program, project, out):
    return {
        "ours": [program, "build", "--config", project / "site.toml", "--demos", "none", "--out", out],
        "hugo": [program, "--source", project, "--destination", out, "--quiet"],
        "zensical": [program, "build", "--config-file", project / "mkdocs.yml"],
    }[name]


def forget(project):
    """Removes all that a build has left."""
    for left in ["out", "resources", ".cache"]:
        shutil.rmtree(project / left, ignore_errors=True)


def edit(folder):
    """Adds a new word to a page in the middle of the content; returns the page's path and the word."""
    paths = sorted(path for path in folder.rglob("*.md") if path.stem not in ["README", "_index", "index"])
    path, word = paths[len(paths) // 2], f"edit{time.monotonic_ns()}"
    with path.open("a", encoding="utf-8") as page:
        page.write(f"\n\n{word}\n")
    return path.relative_to(folder), word


def cpu_seconds(pid: int) -> float:
    """The CPU time of a running process, or NaN on a system without `/proc`."""
    with contextlib.suppress(FileNotFoundError):
        user, system = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:13]
        return (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")
    return float("nan")


def wait_until_idle(pid: int, interval: float = 0.3) -> None:
    """Waits until a process stops using the CPU. Without `/proc`, it waits only briefly."""
    before = -1.0
    while (now := cpu_seconds(pid)) > before:
        before = now
        time.sleep(interval)


@contextlib.contextmanager
def serving(name: str, program: str, project: Path) -> Iterator[tuple[int, Callable[[], float]]]:
    """Runs a server. Yields its process ID, and a function that saves a page and returns the seconds until it is served."""
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port = str(probe.getsockname()[1])
    words = {"ours": ["serve", "--demos", "none"], "hugo": ["server", "--renderToMemory"]}[name]

    def wait_for(path, word):
        start = time.perf_counter()
        while time.perf_counter() - start < 600:
            with contextlib.suppress(OSError), urlopen(f"http://127.0.0.1:{port}/{path.with_suffix('')}/") as page:
                if word.encode() in page.read():
                    return time.perf_counter() - start
            time.sleep(0.005)
        raise SystemExit(f"{name} doesn't serve {path}")

    first = edit(project / "content")
    quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
    server = subprocess.Popen([os.path.abspath(program), *words, "--port", port], cwd=project, **quiet)
    try:
        wait_for(*first)
        yield server.pid, lambda: wait_for(*edit(project / "content"))
    finally:
        server.terminate()
        server.wait()


def time_saves(programs: dict[str, str], folder: Path, edits: int) -> dict[str, list[float]]:
    """Serves each program's project in `folder`, and returns the median and the longest time until a save is served, and its mean
    CPU time, in seconds. The servers take turns, so that a change in load affects them all."""
    with contextlib.ExitStack() as stack:
        servers = {}
        for label, program in programs.items():
            os.environ["SITE_GEN_CACHE"] = str(folder / label / ".cache")
            servers[label] = stack.enter_context(serving("hugo" if label == "hugo" else "ours", program, folder / label))
            wait_until_idle(servers[label][0])

        # The first builds' files must not be flushed to disk during the measurement.
        os.sync()
        times = {label: [] for label in servers}
        cpu_before = {label: cpu_seconds(pid) for label, (pid, _) in servers.items()}
        for number in range(edits):
            # Spread the saves evenly over the period of Hugo's timer.
            time.sleep(HUGO_TICK * (number + 0.5) / edits)
            for label, (pid, save) in servers.items():
                times[label].append(save())
                wait_until_idle(pid, interval=0.05)
        cpu = {label: (cpu_seconds(pid) - cpu_before[label]) / edits for label, (pid, _) in servers.items()}
    return {label: [statistics.median(times[label]), max(times[label]), cpu[label]] for label in programs}


def run(name, program, project):
    """One build: wall seconds, processor seconds, peak MB, bytes and pages written."""
    out = project / "out"
    start = time.perf_counter()
    process = subprocess.Popen(
        [str(part) for part in command(name, program, project, out)],
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
    )
    said = process.stdout.read()
    _, status, used = os.wait4(process.pid, 0)
    wall = time.perf_counter() - start
    if status != 0:
        raise SystemExit(f"{name} failed:\n{said.decode(errors='replace')[-2000:]}")
    files = [path for path in out.rglob("*") if path.is_file()]
    return {
        "wall": wall,
        "CPU": used.ru_utime + used.ru_stime,
        "peak memory": used.ru_maxrss / 1024,
        "output": sum(path.stat().st_size for path in files),
        "pages": sum(path.suffix == ".html" for path in files),
    }


def compare_starter(docs, folder, options):
    """Prints the cost of the starter's settings, relative to the same settings without `one_page`."""
    starter = STARTER.read_text(encoding="utf-8")
    configs = {"with": starter, "without": starter.replace("one_page = true", "")}
    for name, config in configs.items():
        ours_project(docs, folder / name)
        write(folder / name / "site.toml", config)

    samples = collections.defaultdict(lambda: {name: [] for name in configs})
    for _ in range(options.rounds):
        for name in configs:
            project = folder / name
            os.environ["SITE_GEN_CACHE"] = str(project / ".cache")
            forget(project)
            cold = run("ours", options.ours, project)
            samples["Cold build, CPU s"][name].append(cold["CPU"])
            samples["Cold build, peak MB"][name].append(cold["peak memory"])

            edit(project / "content")
            samples["One page changed, CPU s"][name].append(run("ours", options.ours, project)["CPU"])

    if options.edits:
        for name, (latency, _, cpu) in time_saves(dict.fromkeys(configs, options.ours), folder, options.edits).items():
            samples["Save in `serve`, CPU s"][name].append(cpu)
            samples["Save until served, s"][name].append(latency)

    print("| The starter's settings | With `one_page` | Without | Ratio |\n|---|---|---|---|")
    for measure, values in samples.items():
        ratios = [over / under for over, under in zip(values["with"], values["without"])]
        cells = [f"{statistics.median(column):.2f}" for column in [*values.values(), ratios]]
        print(f"| {measure} | {' | '.join(cells)} |")


def compare_peers(docs, folder, options):
    """Prints the cost of site-gen's builds with default settings, relative to the other generators."""
    programs = {name: getattr(options, name) for name in PROJECTS if getattr(options, name)}
    files = sum(1 for _ in docs.rglob("*.md"))
    for name in programs:
        PROJECTS[name](docs, Path(folder, name))
    os.environ["SITE_GEN_CACHE"] = str(Path(folder, "ours/.cache"))
    runs = {name: [] for name in [*programs, "nothing changed", "one page changed"]}
    for _ in range(options.rounds):
        for name, program in programs.items():
            forget(Path(folder, name))
            runs[name].append(run(name, program, Path(folder, name)))
            if (written := runs[name][-1]["pages"]) < files:
                raise SystemExit(f"{name} wrote {written} pages for {files} files; prepare the folder as README.md describes")
        runs["nothing changed"].append(run("ours", options.ours, Path(folder, "ours")))
        edit(Path(folder, "ours/content"))
        runs["one page changed"].append(run("ours", options.ours, Path(folder, "ours")))

    print(f"{files} files of Markdown, {options.rounds} rounds; each ratio is the median of the rounds' ratios\n")
    measures = ["wall", "CPU", "peak memory", "output"]
    print("| | " + " | ".join(measures) + " |\n" + "|---" * (len(measures) + 1) + "|")
    wall, cpu, peak, output = [statistics.median(result[measure] for result in runs["ours"]) for measure in measures]
    print(f"| site-gen, cold | {wall:.2f} s | {cpu:.2f} s | {peak:.0f} MB | {output / 1e6:.0f} MB |")
    for name in list(runs)[1:]:
        over, under = ("ours", name) if name in programs else (name, "ours")
        ratios = [statistics.median(a[measure] / b[measure] for a, b in zip(runs[over], runs[under])) for measure in measures]
        print(f"| {over} / {under} | ".replace("ours", "cold") + " | ".join(f"{ratio:.2f}" for ratio in ratios) + " |")
    if "hugo" in programs and options.edits:
        print()
        compare_saves(docs, Path(folder, "saves"), {name: programs[name] for name in ["ours", "hugo"]}, options.edits)


def compare_saves(docs: Path, folder: Path, programs: dict[str, str], edits: int) -> None:
    """Prints the latency and the CPU time of saves."""
    for label in programs:
        PROJECTS["hugo" if label == "hugo" else "ours"](docs, folder / label)
    results = time_saves(programs, folder, edits)

    print(f"| {len(pages(docs))} pages, {edits} saves | Median until served | Slowest | CPU time per save |\n|---|---|---|---|")
    for label, values in results.items():
        print(f"| {label} | " + " | ".join(f"{value * 1000:.0f} ms" for value in values) + " |")
    for label in list(results)[1:]:
        ratios = [ours / other for ours, other in zip(results["ours"], results[label])]
        print(f"| ours / {label} | " + " | ".join(f"{ratio:.2f}" for ratio in ratios) + " |")
    print(flush=True)


def compare_saves_at_two_sizes(docs: Path, folder: Path, options: argparse.Namespace) -> None:
    """Compares saves on the site, and then on one that is ten times as large. Only site-gen serves the larger site."""
    programs = {label: getattr(options, label) for label in ["ours", "baseline", "hugo"] if getattr(options, label)}
    if options.edits:
        compare_saves(docs, folder / "small", programs, options.edits)
    if options.large_edits:
        programs.pop("hugo", None)
        compare_saves(replicate(docs, 10, folder / "large/docs"), folder / "large", programs, options.large_edits)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("docs", type=Path)
    parser.add_argument("--ours", default="target/release/site-gen")
    parser.add_argument("--hugo", default=shutil.which("hugo"))
    parser.add_argument("--zensical", default=shutil.which("zensical"))
    parser.add_argument("--rounds", type=int, default=9)
    parser.add_argument("--copies", type=int, default=1, help="measure a site made of this many copies of DOCS")
    parser.add_argument("--edits", type=int, default=15, help="the number of saves to time in each server; 0 skips the servers")
    parser.add_argument("--starter-only", action="store_true", help="measure only the starter's settings")
    parser.add_argument("--saves-only", action="store_true", help="measure only saves, also on a site ten times as large")
    parser.add_argument("--baseline", help="with --saves-only: another version of site-gen to compare with")
    parser.add_argument("--large-edits", type=int, default=7, help="with --saves-only: the number of saves on the larger site")
    options = parser.parse_args()

    with tempfile.TemporaryDirectory() as folder:
        docs = options.docs.resolve()
        if options.copies > 1:
            docs = replicate(docs, options.copies, Path(folder, "copies"))
        if options.saves_only:
            compare_saves_at_two_sizes(docs, Path(folder), options)
            return
        if not options.starter_only:
            compare_peers(docs, folder, options)
            print()
        compare_starter(docs, Path(folder), options)


if __name__ == "__main__":
    main()
