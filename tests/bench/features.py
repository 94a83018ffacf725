#!/usr/bin/env python3
"""Times the features that an ordinary folder of Markdown lacks, on generated sites, for several programs in turn.

    python3 features.py OLD/site-gen target/release/site-gen [--only WORD] [--real DOCS --hugo PROGRAM]

README.md beside this file describes the rows.
"""

import argparse
import os
import random
import resource
import shutil
import statistics
import subprocess
import tempfile
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path

import bench

# The text or the bytes of each file in a content folder.
Content = dict[str, str | bytes]

# Takes a program and an empty folder, and returns the seconds of the work and of what it is compared with.
Row = Callable[[Path, Path], tuple[float, float]]

SCRIPT = "```demo\nid = \"raft-log\"\nseed = {}\nsteps = '''\n> S1 leads.\nAnn: Write x\nS1: Crash\n> S1 is replaced.\n'''\n```"


def pages(count: int, blocks: int, block: Callable[[int], str]) -> Content:
    """Returns `count` pages with `blocks` blocks each. The blocks are numbered across the site."""
    return {
        f"p{page}.md": f"# Page {page}\n\n" + "\n\n".join(block(page * blocks + index) for index in range(blocks)) + "\n"
        for page in range(count)
    }


def formulas(mark: str) -> Content:
    return pages(100, 100, lambda n: rf"Let {mark}x_{{{n}}}{mark} be {mark}\sum_{{i=1}}^{{n}} \frac{{a_i^2}}{{{n} + b_i}}{mark}.")


def diagrams(language: str, edges: int) -> Content:
    def diagram(n: int) -> str:
        lines = "".join(f"  n{edge // 2}[Step {edge // 2} of {n}] --> n{edge + 1}\n" for edge in range(edges))
        return f"```{language}\nflowchart TD\n{lines}```"

    return pages(100, 2, diagram)


def glossary(terms: int, front_matter: str) -> Content:
    entries = "".join(f"## Term {n}\n\nThe meaning of term {n}.\n\n" for n in range(terms))
    links = pages(terms // 10, 10, lambda n: f"See [term {n}](glossary.md#term-{n}).")
    return {**links, "glossary.md": f"{front_matter}# Glossary\n\n{entries}"}


def figures(count: int) -> Content:
    def block(n: int) -> str:
        table = f"| A |\n|---|\n| {n} |\n\n: Votes {n} {{#tbl-t{n}}}"
        return f"![Ring {n}](ring.svg){{#fig-f{n}}}\n\n{table}\n\nSee @fig-f{n} and @tbl-t{n}."

    return {**pages(1, count, block), "ring.svg": '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>'}


def theorems(count: int, is_numbered: bool) -> Content:
    """Returns ten theorems on each page, each followed by a reference to one on another page, or the same words as prose."""

    def block(n: int) -> str:
        statement = f"Any two majorities of {n} servers share a server, so a later leader learns of every committed entry."
        other = (n + 37) % count
        proof = "count the servers in both sets. Their sum exceeds the size of the cluster, so one was counted twice."
        if is_numbered:
            return f"::: theorem Overlap {{#thm-t{n}}}\n{statement}\n:::\n\nAs in @thm-t{other}, {proof}"
        return f"**Theorem {n}** (Overlap)\n\n{statement}\n\nAs in Theorem {other}, {proof}"

    return pages(count // 10, 10, block)


def question_bank(count: int, is_shared: bool) -> Content:
    """Returns pages that each include one question, from one shared file or from a file of its own."""

    def question(n: int) -> str:
        text = f"Which of {n} servers stores the entry? " * 8
        return f"<!-- ANCHOR: q{n} -->\n{text}\n\n::: {{.hidden}}\nA majority.\n:::\n<!-- ANCHOR_END: q{n} -->\n\n"

    if is_shared:
        return {**pages(count, 1, "{{{{#include _bank.md:q{}}}}}".format), "_bank.md": "".join(map(question, range(count)))}
    return {**pages(count, 1, "{{{{#include _{0}.md:q{0}}}}}".format), **{f"_{n}.md": question(n) for n in range(count)}}


def album(image_bytes: int) -> Content:
    images = {f"{n}.png": b"\x89PNG" + random.Random(n).randbytes(image_bytes) for n in range(100)}
    return {**pages(10, 10, lambda n: f"![Photo {n}]({n}.png)"), **images}


def scripts() -> Content:
    return pages(1, 40, SCRIPT.format)


def project(folder: Path, content: Content | Path) -> Path:
    """Creates a site from generated content, or from a folder of Markdown."""
    if isinstance(content, Path):
        bench.ours_project(content, folder)
        return folder

    bench.write(folder / "site.toml", 'title = "Track"\n')
    bench.write(folder / "content/README.md", "# Home\n")
    for name, data in content.items():
        (folder / "content" / name).write_bytes(data.encode() if isinstance(data, str) else data)
        # The server doesn't trust a recent modification time.
        os.utime(folder / "content" / name, (0, 0))
    return folder


def cpu(folder: Path, *command: str | Path) -> float:
    """Runs a command in a site that has its own cache, and returns its CPU time in seconds."""
    environment = {**os.environ, "SITE_GEN_CACHE": str(folder / ".cache")}
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    process = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=False)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    if process.returncode != 0:
        raise SystemExit(f"{command} failed:\n{(process.stdout + process.stderr)[-2000:]}")
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def build(program: Path, site: Path) -> float:
    return cpu(site, program, "build", "--demos", "none")


def two_builds(content: Content, reference: Content, program: Path, folder: Path) -> tuple[float, float]:
    return build(program, project(folder / "a", content)), build(program, project(folder / "b", reference))


def check_after_build(content: Content | Path, program: Path, folder: Path) -> tuple[float, float]:
    cold = build(program, project(folder, content))
    return cpu(folder, program, "check"), cold


def serve_after_build(content: Content | Path, program: Path, folder: Path) -> tuple[float, float]:
    cold = build(program, project(folder, content))
    environment = {**os.environ, "SITE_GEN_CACHE": str(folder / ".cache")}
    command = [str(program), "serve", "--demos", "none", "--port", "0"]
    with subprocess.Popen(command, cwd=folder, env=environment, stderr=subprocess.PIPE, text=True) as server:
        if not any("serving on" in line for line in server.stderr or []):
            raise SystemExit(f"{command} failed")
        server.kill()
        usage = os.wait4(server.pid, 0)[2]
    return usage.ru_utime + usage.ru_stime, cold


def edit_and_build(content: Content, program: Path, folder: Path) -> tuple[float, float]:
    cold = build(program, project(folder, content))
    bench.edit(folder / "content")
    return build(program, folder), cold


def two_saves(content: Content, reference: Content, program: Path, folder: Path) -> tuple[float, float]:
    project(folder / "a", content)
    project(folder / "b", reference)
    times = bench.time_saves({"a": str(program), "b": str(program)}, folder, edits=10)
    return times["a"][2], times["b"][2]


def hunt_all(program: Path, folder: Path) -> tuple[float, float]:
    start = time.perf_counter()
    used = cpu(folder, program.with_name("demo"), "hunt-all", "paxos", "lock", "raft-log", "--seeds", "1000")
    return time.perf_counter() - start, used


def beside_hugo(docs: Path, hugo: str, program: Path, folder: Path) -> tuple[float, float]:
    bench.hugo_project(docs, folder / "hugo")
    reference = cpu(folder / "hugo", hugo, "--quiet")
    if len(list((folder / "hugo/public").rglob("*.html"))) < len(bench.pages(docs)):
        raise SystemExit(f"Hugo left out pages of {docs}; prepare the folder as README.md describes")
    return build(program, project(folder / "ours", docs)), reference


def rows(options: argparse.Namespace) -> dict[str, Row]:
    marked = "---\nglossary: true\n---\n"
    prose = pages(1, 40, "Paragraph {}.".format)
    found: dict[str, Row] = {
        "20,000 formulas / as code": partial(two_builds, formulas("$"), formulas("`")),
        "200 Mermaid diagrams of 2 nodes / as code": partial(two_builds, diagrams("mermaid", 1), diagrams("none", 1)),
        "200 Mermaid diagrams of 12 nodes / as code": partial(two_builds, diagrams("mermaid", 11), diagrams("none", 11)),
        "A glossary of 5,000 terms / without previews": partial(two_builds, glossary(5000, marked), glossary(5000, "")),
        "A glossary of 5,000 terms / of 500": partial(two_builds, glossary(5000, marked), glossary(500, marked)),
        "10,000 figures and tables each / 1,000": partial(two_builds, figures(10_000), figures(1000)),
        "5,000 theorems with references / as prose": partial(two_builds, theorems(5000, True), theorems(5000, False)),
        "5,000 theorems with references / 500": partial(two_builds, theorems(5000, True), theorems(500, True)),
        "500 includes of one file / of 500 files": partial(two_builds, question_bank(500, True), question_bank(500, False)),
        "Starting `serve` after `build` / cold build, diagrams": partial(serve_after_build, diagrams("mermaid", 11)),
        "`check` after `build` / cold build, diagrams": partial(check_after_build, diagrams("mermaid", 11)),
        "`build` after an edit / cold build, 40 scripts": partial(edit_and_build, scripts()),
        "A save among 40 scripts / among paragraphs": partial(two_saves, scripts(), prose),
        "A save beside 50 MB of images / 50 KB": partial(two_saves, album(500_000), album(500)),
        "`demo hunt-all`, elapsed time / CPU time": hunt_all,
    }
    for docs in options.real:
        found[f"`check` after `build` / cold build, {docs.name}"] = partial(check_after_build, docs.resolve())
        found[f"Starting `serve` after `build` / cold build, {docs.name}"] = partial(serve_after_build, docs.resolve())
        if options.hugo:
            found[f"Cold build / Hugo's, {docs.name}"] = partial(beside_hugo, docs.resolve(), options.hugo)
    return {name: row for name, row in found.items() if options.only in name}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs", nargs="+", type=Path, help="versions of site-gen, each with `demo` beside it")
    parser.add_argument("--real", type=Path, action="append", default=[], help="also measure this folder of Markdown")
    parser.add_argument("--hugo", default=shutil.which("hugo"))
    parser.add_argument("--only", default="", help="measure only the rows whose names contain this text")
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()

    print("| CPU time | " + " | ".join(map(str, options.programs)) + " |\n" + "|---" * (len(options.programs) + 1) + "|")
    for name, row in rows(options).items():
        samples: list[list[tuple[float, float]]] = [[] for _ in options.programs]
        for _ in range(options.rounds):
            for program, results in zip(options.programs, samples, strict=True):
                with tempfile.TemporaryDirectory() as folder:
                    results.append(row(program.resolve(), Path(folder)))

        cells = []
        for results in samples:
            work, reference = (statistics.median(column) for column in zip(*results, strict=True))
            cells.append(f"{work:.3f} s / {reference:.3f} s = {work / reference:.2f}")
        print(f"| {name} | {' | '.join(cells)} |", flush=True)


if __name__ == "__main__":
    main()
