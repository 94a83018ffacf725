"""Times the first run in a fresh copy of the repository: until the book is served, and until its demos work.

Usage: python3 tests/bench/first_run.py FOLDER COMMAND...
The command must be one that runs `site-gen serve`, such as `cargo book`.
"""

import os
import re
import signal
import socket
import subprocess
import sys
import tempfile
import time
import urllib.request

LIMIT_SECONDS = 3600
MODULE_URL = re.compile(rb"assets/[\w.-]+\.wasm")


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


def measure(folder: str, command: list[str], cache: str) -> None:
    port = free_port()
    environment = {**os.environ, "XDG_CACHE_HOME": cache, "BROWSER": "true"}
    start = time.monotonic()
    server = subprocess.Popen([*command, "--port", str(port)], cwd=folder, env=environment, start_new_session=True)
    is_served = False
    try:
        while server.poll() is None and time.monotonic() - start < LIMIT_SECONDS:
            page = home_page(port)
            if page and not is_served:
                is_served = True
                print(f"book served: {time.monotonic() - start:.0f} s", flush=True)
            if MODULE_URL.search(page):
                print(f"demos working: {time.monotonic() - start:.0f} s", flush=True)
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
