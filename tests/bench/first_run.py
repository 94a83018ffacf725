"""Times the first run in a fresh copy of the repository: until the book is served, and until its demos work.

Usage: python3 tests/bench/first_run.py FOLDER COMMAND...
The command must be one that runs `site-gen serve`, such as `cargo book`.
Each result has the wall time, the CPU time of the command and its finished subprocesses, and the load average.
"""

from __future__ import annotations

import os
import re
import signal
import socket
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.request

LIMIT_SECONDS = 3600
# The module of the home page's demo. The page names a precompiled pack from the start, so another module proves nothing.
MODULE_URL = re.compile(rb'data-consensus="[^"]+\.wasm')


def free_port() -> int:
    with socket.socket() as listener:
        listener.bind(("127.0.0.1", 0))
        return int(listener.getsockname()[1])


def home_page(port: int) -> bytes:
    """Returns the home page, or nothing while the server is not ready."""
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    try:
        with opener.open(f"http://127.0.0.1:{port}/", timeout=1) as response:
            return bytes(response.read())
    except OSError:
        return b""


def cpu_seconds(pid: int) -> float | None:
    """Returns the CPU time of a process and its finished subprocesses, or nothing on a system without `/proc`."""
    try:
        with open(f"/proc/{pid}/stat", encoding="utf-8") as file:
            fields = file.read().rpartition(")")[2].split()
    except OSError:
        return None
    # The fields utime, stime, cutime, and cstime of proc(5).
    return sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK")


def report(event: str, start: float, pid: int, loads: list[float]) -> None:
    cpu = cpu_seconds(pid)
    cpu_text = "unknown" if cpu is None else f"{cpu:.0f} s"
    wall = time.monotonic() - start
    print(f"{event}: {wall:.0f} s (CPU time {cpu_text}, mean load {statistics.mean(loads):.1f})", flush=True)


def measure(folder: str, command: list[str], cache: str) -> None:
    port = free_port()
    environment = {**os.environ, "XDG_CACHE_HOME": cache, "BROWSER": "true"}
    start = time.monotonic()
    server = subprocess.Popen([*command, "--port", str(port)], cwd=folder, env=environment, start_new_session=True)
    is_served = False
    loads: list[float] = []
    try:
        while server.poll() is None and time.monotonic() - start < LIMIT_SECONDS:
            loads.append(os.getloadavg()[0])
            page = home_page(port)
            if page and not is_served:
                is_served = True
                report("book served", start, server.pid, loads)
            if MODULE_URL.search(page):
                report("demos working", start, server.pid, loads)
                return
            time.sleep(1)
        sys.exit("error: the command did not serve a page with a working demo")
    finally:
        if server.poll() is None:
            os.killpg(server.pid, signal.SIGTERM)


def main() -> None:
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    folder, *command = sys.argv[1:]
    if os.path.exists(os.path.join(folder, "target")):
        sys.exit(f"error: {folder} has already been compiled; use a fresh clone")
    with tempfile.TemporaryDirectory() as cache:
        measure(folder, command, cache)


if __name__ == "__main__":
    main()
