#!/usr/bin/env python3
"""Records the data that a commit writes, for OldDataTest: testing/old-data/record.py COMMIT [JAR]

Builds the commit unless its jar is given. Requires Linux, Git, Maven, OpenSSL, faketime and a JDK for the commit.
"""
import base64
import hashlib
import http.client
import json
import os
import socket
import subprocess
import sys
import tempfile
import time
import zipfile
from pathlib import Path

import scenario
from peers import Provider, ZooKeeper

HOME = Path(__file__).resolve().parents[2]
ARCHIVES = HOME / "config-center-server/src/test/resources/old-data"
ADMIN_KEY = "the admin key of the golden files"
SUPER_USER = b"super:super-secret-12"
# The server's clock starts in the year 2100, so that nothing expires or becomes due when the test runs.
CLOCK_OFFSET_S = 4_102_444_800 - int(time.time())


def build(commit, sources):
    """Deletes the tests instead of skipping them, because modules depend on each other's test jars."""
    subprocess.run(["sh", "-ec", """
        git -C "$1" archive "$2" | tar -x
        find . -path '*/src/test' -prune -exec rm -r {} +
        if [ -d distribution ]; then module=distribution; else module=config-center-server; fi
        mvn -B -ntp -q -Dquick -DskipTests -Djdeb.skip -pl "$module" -am package
        """, "sh", HOME, commit], cwd=sources, check=True)
    return next(sources.glob("*/target/latchkey.jar"))


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as probe:
        return probe.getsockname()[1]


class Server:
    """A standalone server of the commit."""

    def __init__(self, commit, jar, directory):
        self.commit, self.jar, self.directory = commit, jar, directory
        self.client_port, self.http_port = free_port(), free_port()
        self.provider = Provider(directory, self.now)
        self.credentials = {"admin": {"Authorization": "Bearer " + ADMIN_KEY}}
        self.process = None

    def since(self, commit):
        return subprocess.run(["git", "-C", HOME, "merge-base", "--is-ancestor", commit, self.commit]).returncode == 0

    def now(self):
        return int(time.time()) + CLOCK_OFFSET_S

    def start(self, snapshot_txns):
        digest = "super:" + base64.b64encode(hashlib.sha1(SUPER_USER).digest()).decode()
        flags = {"data-dir": "data", "client-port": self.client_port, "http-port": self.http_port,
                 "http-admin-key": ADMIN_KEY, "client-super-digest": digest, "engine-snapshot-txns": snapshot_txns,
                 "engine-snapshots-kept": 1, "client-max-session-timeout-ms": scenario.DAY_MS}
        if self.since(scenario.USERS):
            flags |= {"http-password-rounds": 10_000, "http-url": f"http://127.0.0.1:{self.http_port}",
                      "http-oidc-issuer": self.provider.url, "http-oidc-client-id": "latchkey",
                      "http-oidc-client-secret": "the secret of the client", "http-oidc-roles": "staff=admin"}
        settings = {"LATCHKEY_" + name.upper().replace("-", "_"): str(value) for name, value in flags.items()}
        clock = {"LD_PRELOAD": subprocess.getoutput("faketime -m now printenv LD_PRELOAD"),
                 "FAKETIME": f"+{CLOCK_OFFSET_S}", "FAKETIME_DONT_FAKE_MONOTONIC": "1",
                 "FAKETIME_FORCE_MONOTONIC_FIX": "0"}
        java = Path(os.environ["JAVA_HOME"], "bin/java") if "JAVA_HOME" in os.environ else "java"
        self.process = subprocess.Popen([java, "-Xmx512m", "-XX:TieredStopAtLevel=1", "-jar", self.jar, "server"],
                                        cwd=self.directory, env=os.environ | settings | clock)
        self.until("the server is ready", self.is_ready)

    def is_ready(self):
        try:
            return self.send("admin", "GET", "/readyz")[0].status == 200
        except ConnectionError:
            return False

    def until(self, what, condition):
        deadline = time.monotonic() + 60
        while not condition():
            if self.process.poll() is not None or time.monotonic() > deadline:
                sys.exit("record.py: gave up waiting until " + what)
            time.sleep(0.1)

    def stop(self):
        self.process.terminate()
        self.process.wait()

    def send(self, user, method, path, body=None, headers=None):
        """The path is relative to /api/v1/ unless it starts with a slash. A dict is sent as JSON."""
        headers = self.credentials.get(user, {}) | (headers or {})
        if isinstance(body, dict):
            body, headers["Content-Type"] = json.dumps(body), "application/json"
        connection = http.client.HTTPConnection("127.0.0.1", self.http_port, timeout=60)
        connection.request(method, path if path.startswith("/") else "/api/v1/" + path, body, headers)
        response = connection.getresponse()
        return response, response.read()

    def ok(self, user, method, path, body=None, headers=None):
        response, content = self.send(user, method, path, body, headers)
        if response.status >= 300:
            sys.exit(f"record.py: {method} {path} failed with {response.status}: {content.decode()}")
        return json.loads(content) if "json" in response.getheader("Content-Type", "") else content


def record(server, archive):
    server.start(snapshot_txns=1)
    scenario.store(server)
    server.stop()
    server.start(snapshot_txns=100_000)
    scenario.store_journal_tail(server)
    reader = ZooKeeper(server.client_port, SUPER_USER)
    backup = server.ok("admin", "GET", "cluster/backup") if server.since(scenario.USERS) else None
    contents = {"responses": scenario.responses(server), "znodes": dict(reader.walk("/")),
                "credentials": server.credentials,
                "identities": {user: server.ok(user, "GET", "access/me")
                               for user in server.credentials if server.since(scenario.USERS)}}
    server.stop()
    with zipfile.ZipFile(archive, "w", zipfile.ZIP_DEFLATED) as out:
        out.writestr("contents.json", json.dumps(contents, indent=1))
        if backup:
            out.writestr("backup", backup)
        for file in sorted(path for path in (server.directory / "data").rglob("*") if path.is_file()):
            # Journal segments are mostly zeros, so an entry omits trailing zeros and has the size as its comment.
            name = str(file.relative_to(server.directory))
            out.writestr(name, file.read_bytes().rstrip(b"\0"))
            out.getinfo(name).comment = b"%d" % file.stat().st_size


def main(commit, jar=None):
    with tempfile.TemporaryDirectory() as sources, tempfile.TemporaryDirectory() as directory:
        server = Server(commit, Path(jar).resolve() if jar else build(commit, Path(sources)), Path(directory))
        try:
            record(server, ARCHIVES / f"{commit}.zip")
        finally:
            if server.process:
                server.process.kill()


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3) or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    main(*sys.argv[1:])
