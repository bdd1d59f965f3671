"""An installation in a temporary directory, with its own Vault, bucket and keyspace."""

import base64
import os
import shlex
import subprocess
import tempfile
from contextlib import ExitStack
from pathlib import Path

import launcher
from cassandra.cluster import Cluster
from launcher import KEY, KEY_SHA256, request, until

BINARY = os.environ["HOLDFAST_BIN"]
CASSANDRA = os.environ.get("HOLDFAST_CASSANDRA")
PASSWORD = "holdfast-load"
CENTER = """
[unit.main]
title = "Main"
[queue.main]
unit = "main"
[service.default]
unit = "main"
queue = "main"
identity_key = "{word}-{word}-{word}"
limits = {{ events_per_second = 1000000, burst = 1000000 }}
[key.tests]
key_sha256 = "{key_hash}"
roles = ["supervisor", "admin"]
units = ["main"]
[agent.load-1]
nick = "Ann"
units = ["main"]
roles = ["agent"]
queues = ["main"]
capacity = 50
password_hash = "{password_hash}"
"""


def call(url, body=None, token=KEY):
    return launcher.call(url, body, token, 60)


def free_address():
    return f"127.0.0.1:{launcher.free_port()}"


def nodetool(*arguments):
    subprocess.run([*shlex.split(os.environ["NODETOOL"]), *arguments], check=True, capture_output=True)


class Installation(ExitStack):
    """`key` holds the encryption settings of the next process. `word` occurs nowhere else."""

    def __init__(self, on_cassandra):
        super().__init__()
        self.home = Path(self.enter_context(tempfile.TemporaryDirectory()))
        self.word, self.key, self.cql = f"qz{os.urandom(6).hex()}", {}, None
        self.settings = {
            "HOLDFAST_SEARCH__INDEX": "false",
            "HOLDFAST_STORE__DIRECTORY": "n1",
            "HOLDFAST_DECISION_LOG__URL": str(self.home / "decisions"),
            "HOLDFAST_KEY": KEY,
        }
        if on_cassandra:
            self.settings |= launcher.cassandra(BINARY, "encryption")
            self.keyspace = self.settings["HOLDFAST_STORE__CASSANDRA__KEYSPACE"]
            host, port = CASSANDRA.split(":")
            self.cql = self.enter_context(Cluster([host], int(port), schema_metadata_enabled=False)).connect()
            self.cql.default_timeout = 120
            self.callback(self.cql.execute, f"DROP KEYSPACE {self.keyspace}")
        password_hash = subprocess.check_output([BINARY, "hash-password"], input=PASSWORD, text=True).strip()
        center = CENTER.format(word=self.word, key_hash=KEY_SHA256, password_hash=password_hash)
        (self.home / "center.toml").write_text(center)

    def spawn(self, name, command, settings=None):
        env = launcher.environment(self.settings | self.key | (settings or {}))
        with (self.home / f"{name}.log").open("w") as log:
            process = subprocess.Popen(command, cwd=self.home, env=env, stdout=log, stderr=log)
        self.enter_context(process)
        self.callback(process.kill)
        return process

    def log(self, name):
        return (self.home / f"{name}.log").read_text()

    def run(self, line, code=0):
        assert self.spawn("command", [BINARY, *line.split()]).wait(180) == code, self.log("command")
        return self.log("command")

    def key_file(self, name):
        (self.home / name).write_bytes(base64.b64encode(os.urandom(32)))
        return {"HOLDFAST_ENCRYPTION__KEY_FILE": name}

    def use_bucket(self):
        address, (user, password) = free_address(), ("holdfast", "test-password")
        (self.home / "bucket/chat").mkdir(parents=True)
        env = {
            "MINIO_ROOT_USER": user,
            "MINIO_ROOT_PASSWORD": password,
            "MINIO_BROWSER": "off",
            "MINIO_UPDATE": "off",
        }
        self.spawn("minio", ["minio", "server", "--certs-dir", "certs", "--address", address, "bucket"], env)
        until("MinIO", lambda: request(f"http://{address}/minio/health/cluster")[0] == 200, 120, 0.2)
        files = {"URL": "s3://chat", "ENDPOINT": f"http://{address}", "KEY": f"{user} {password}"}
        self.settings |= {f"HOLDFAST_FILES__{name}": value for name, value in files.items()}

    def rows(self):
        """Every row of every table, as (table, partition, clustering, value)."""
        query = "SELECT table_name, column_name FROM system_schema.columns WHERE keyspace_name = %s"
        tables = [table for table, column in self.cql.execute(query, [self.keyspace]) if column == "body"]
        return [
            (table, *row)
            for table in tables
            for row in self.cql.execute(f"SELECT * FROM {self.keyspace}.{table}")
        ]

    def load(self, nodes, options):
        """Starts clients that verify every message."""
        command = [BINARY, "load", "--agents-count", "1", "--password", PASSWORD, *options.split()]
        for node in nodes:
            command += ["--url", node.url("public"), "--staff-url", node.url("staff")]
        return self.spawn("load", command)


class Node:
    """Unlike the launcher's node, it keeps its ports, and can be observed before it is ready."""

    def __init__(self, site, name="n1"):
        self.site, self.name = site, name
        self.addresses = {listener: free_address() for listener in launcher.LISTENERS}

    def url(self, listener, path=""):
        return f"http://{self.addresses[listener]}{path}"

    def spawn(self, binary=BINARY):
        flags = [f"--{listener}={address}" for listener, address in self.addresses.items()]
        flags += ["--name", self.name, "--data", self.name, "--center", "center.toml"]
        self.process = self.site.spawn(self.name, [binary, "serve", *flags])
        return self

    def wait_for(self, readiness='"ready":true'):
        def is_reached():
            assert self.process.poll() is None, self.site.log(self.name)
            return readiness.encode() in request(self.url("ops", "/readyz"))[1]

        until(readiness, is_reached, 180, 0.2)
        return self

    def stop(self):
        self.process.terminate()
        self.process.wait()

    def sends(self):
        metrics = request(self.url("ops", "/metrics"))[1].decode()
        return float(metrics.split("\nholdfast_sends_acknowledged_total ")[1].split()[0])


class Vault:
    """A development server with the Transit keys `first` and `second`, and a token for only those."""

    def __init__(self, site):
        address = free_address()
        self.url, self.token_file = f"http://{address}", site.home / "token"
        flags = ["-dev", "-dev-no-store-token", "-dev-root-token-id=root", f"-dev-listen-address={address}"]
        self.process = site.spawn("vault", ["vault", "server", *flags])
        until("Vault", lambda: "Root Token:" in site.log("vault"), 120, 0.2)
        self.write("sys/mounts/transit", type="transit")
        for key in ("first", "second"):
            self.write(f"transit/keys/{key}")
        self.allow("encrypt", "decrypt")
        self.token_file.write_text(
            self.write("auth/token/create", policies=["chat"])["auth"]["client_token"] + "\n"
        )

    def write(self, path, **body):
        return call(f"{self.url}/v1/{path}", body, "root")

    def allow(self, *operations):
        rules = [f'path "transit/{operation}/*" {{ capabilities = ["update"] }}' for operation in operations]
        self.write("sys/policies/acl/chat", policy="\n".join(rules))

    def key(self, name):
        settings = {"URL": self.url, "KEY": name, "TOKEN_FILE": str(self.token_file)}
        return {f"HOLDFAST_ENCRYPTION__VAULT__{name}": value for name, value in settings.items()}
