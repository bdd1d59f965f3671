"""What a copy of the data reveals, and how nodes behave when Vault or a key is missing."""

import os
import shutil
import signal
import unittest
from pathlib import Path

from formats import data_key, decrypt_file, decrypt_row
from harness import CASSANDRA, PASSWORD, Installation, Node, Vault, call, nodetool
from launcher import request, until

needs_cassandra = unittest.skipUnless(CASSANDRA, "needs HOLDFAST_CASSANDRA")


def converse(node, word, file_bytes=200_000):
    """Puts the word into every field of a closed and an open conversation and of their contact."""
    public, staff, email = node.url("public"), node.url("staff", "/v1"), f"{word}@example.com"
    agent = call(f"{staff}/sign-in", {"agent": "load-1", "password": PASSWORD, "device": word}, None)["token"]
    call(f"{staff}/agents/me/state", {"state": "ready"}, agent)
    content = (word * (file_bytes // len(word))).encode()
    for is_closed in (True, False):
        body = {"service": "default", "nick": word, "text": word, "data": {f"customer.{word}": word}}
        created = call(
            f"{public}/v1/sessions", body | {"contact": {"email": email, "name": word, "street": word}}, None
        )
        own, token = f"{public}/v1/sessions/{created['session']}", created["token"]
        session = f"{staff}/sessions/{created['session']}"
        [offer] = until("the offer", lambda: call(f"{staff}/agents/me", None, agent)["offers"], 60, 0.2)
        call(f"{staff}/offers/{offer['reservation']}/accept", {"session": created["session"]}, agent)
        call(f"{own}/messages", {"id": word, "text": word}, token)
        call(f"{session}/notes", {"text": word}, agent)
        sent = call(f"{own}/files?name={word}.txt", content, token)
        link = public + call(f"{own}/files/{sent['seq']}", None, token)["url"]
        assert request(link) == (200, content)
        assert request(link, headers={"range": "bytes=65530-131080"}) == (206, content[65_530:131_081])
        if is_closed:
            call(f"{own}/close", {}, token)
            call(f"{session}/conclude", {"disposition": "solved", "note": word}, agent)
    [contact] = until("the contact", lambda: call(f"{staff}/contacts?email={email}")["contacts"])
    call(f"{staff}/contacts/{contact['contact_id']}/notes", {"id": word, "text": word})
    identifiers = [{"kind": "email", "value": email}]
    call(
        f"{staff}/contacts/items",
        {"id": f"{word}2", "kind": "call", "identifiers": identifiers, "title": word, "text": word},
    )
    call(f"{staff}/admin/holds", {"session": created["session"], "reference": word})
    return content


def places_with_word(site):
    word = site.word.encode()
    files = {
        "store": site.home.glob("n1/store.*"),
        "uploads": site.home.glob("bucket/chat/**/*"),
        "decision log": site.home.glob("decisions/**/*"),
    }
    found = set()
    if site.cql:
        found = {table for table, *cells in site.rows() if word in b"".join(cells)}
        server = Path(os.environ["CASSANDRA_FILES"])
        files["commit log"] = server.glob("**/CommitLog-*.log")
        # Compression could hide the word in the snapshot.
        site.cql.execute(f"ALTER TABLE {site.keyspace}.records WITH compression = {{'enabled': false}}")
        nodetool("snapshot", "-t", site.word[2:], site.keyspace)
        site.callback(nodetool, "clearsnapshot", "-t", site.word[2:])
        files["backup"] = server.glob(f"**/{site.keyspace}/*/snapshots/*/*")
    return found | {
        name
        for name, paths in files.items()
        if any(path.is_file() and word in path.read_bytes() for path in paths)
    }


class Encryption(unittest.TestCase):
    def search(self, on_cassandra, expected):
        for is_encrypted in (False, True):
            with Installation(on_cassandra) as site:
                if is_encrypted:
                    site.key = Vault(site).key("first")
                if not on_cassandra:
                    site.use_bucket()
                node = Node(site).spawn().wait_for()
                # The larger file needs a multipart upload.
                converse(node, site.word, 200_000 if on_cassandra else 9_000_000)
                node.stop()
                found = places_with_word(site)
                self.assertEqual(found if is_encrypted else expected - found, set())

    def test_the_word_is_not_in_the_embedded_store_or_a_bucket(self):
        self.search(False, {"store", "uploads"})

    @needs_cassandra
    def test_the_word_is_not_in_cassandra(self):
        tables = {"journal", "records", "record_heads", "contacts", "config", "privacy"}
        self.search(True, tables | {"commit log", "backup"})

    @needs_cassandra
    def test_the_documented_formats_and_starts_without_the_key(self):
        site = self.enterContext(Installation(True))
        site.key = site.key_file("key") | {"HOLDFAST_FILES__URL": "uploads"}
        node = Node(site).spawn().wait_for()
        content = converse(node, site.word)
        node.stop()
        rows = site.rows()
        [key_row] = [row for row in rows if row[:2] == ("cluster", b"encryption")]
        key_name, key = data_key(site.home / "key", key_row[3])
        values = [decrypt_row(key, *row) for row in rows if row != key_row and row[0] != "fences"]
        self.assertIn(site.word.encode(), b"".join(values))
        self.assertEqual(b"".join(decrypt_file(key, next(site.home.glob("uploads/*/*/*")))), content)

        for settings in (site.key_file("wrong"), {}):
            site.key = settings
            self.assertEqual(node.spawn().process.wait(180), 2)
            self.assertIn(key_name, site.log("n1"))
        if released := os.environ.get("RELEASED_BIN"):
            node.spawn(released).wait_for("cluster row cannot be read").stop()
        self.assertEqual(site.rows(), rows)

    def test_a_backup_is_restored_with_only_the_second_key(self):
        site = self.enterContext(Installation(False))
        vault = Vault(site)
        vault.allow("encrypt")
        site.key = vault.key("first")
        node = Node(site).spawn().wait_for("403 Forbidden")
        vault.allow("encrypt", "decrypt")
        converse(node.wait_for(), site.word)
        node.stop()

        vault.write("transit/keys/first/rotate")
        old = site.run("store encryption add --vault-key first").split()[0]
        site.run(f"store encryption remove {old}")
        vault.write("transit/keys/first/config", min_decryption_version=2)
        spare = site.key_file("spare")
        site.run("store encryption add --key-file spare")
        shutil.copytree(site.home / "n1", site.home / "backup")
        for settings in (vault.key("second"), vault.key("absent")):
            site.key = settings
            self.assertEqual(node.spawn().process.wait(60), 2)
            self.assertIn("vault:transit/first:", site.log("n1"))
        vault.write("sys/seal")
        node.spawn().wait_for("Vault is sealed").stop()

        if released := os.environ.get("RELEASED_BIN"):
            # With a decision log it waits, and without one it exits.
            node.spawn(released).wait_for("could be a backup").stop()
            site.key = {"HOLDFAST_DECISION_LOG__URL": ""}
            self.assertEqual(node.spawn(released).process.wait(60), 1)
        site.key = spare
        node.spawn().wait_for().stop()
        shutil.rmtree(site.home / "n1")
        shutil.copytree(site.home / "backup", site.home / "n1")
        site.run("store restore")
        node.spawn().wait_for()
        self.assertIn("2 intact", site.run(f"store verify --ops {node.url('ops')}"))

    @needs_cassandra
    def test_a_cluster_loses_nothing_in_an_outage_of_vault_and_a_rotation(self):
        site = self.enterContext(Installation(True))
        vault, nodes = Vault(site), [Node(site, name) for name in ("n1", "n2", "n3")]
        peers = ",".join(node.addresses["peer"] for node in nodes)
        site.settings |= {"HOLDFAST_CLUSTER__JOIN": peers, "HOLDFAST_CLUSTER__FOUND": "once"}
        site.key = vault.key("first")
        # Every node finds the keyspace empty, and proposes a data key of its own.
        vault.process.send_signal(signal.SIGSTOP)
        for node in [node.spawn() for node in nodes]:
            node.wait_for("no response")
        vault.process.send_signal(signal.SIGCONT)
        for node in nodes:
            node.wait_for()
        [first] = site.run("store encryption list").splitlines()
        self.assertIn("warn   encryption_keys", site.run("doctor"))

        options = "--synthetic --sessions 10 --rate 20 --duration 30"
        load = site.load(nodes, options)

        def sends():
            return sum(node.sends() for node in nodes if node.process.poll() is None)

        def traffic_continues():
            """Starts the clients again whenever they have finished."""
            sent = sends()

            def has_more():
                nonlocal load
                if load.poll() is not None:
                    self.assertEqual(load.returncode, 0, site.log("load"))
                    load = site.load(nodes, options)
                return sends() > sent + 20

            until("more messages", has_more, 120, 0.5)

        traffic_continues()
        vault.process.send_signal(signal.SIGSTOP)
        nodes[2].process.kill()
        nodes[2].process.wait()
        traffic_continues()
        nodes[2].spawn().wait_for("no response")
        vault.process.send_signal(signal.SIGCONT)
        nodes[2].wait_for()

        site.run("store encryption add --vault-key second")
        site.key = vault.key("second")
        for node in nodes:
            traffic_continues()
            node.stop()
            node.spawn().wait_for()
        self.assertNotIn("first", site.run(f"store encryption remove {first.split()[0]}"))
        traffic_continues()
        self.assertEqual(load.wait(300), 0, site.log("load"))
        site.run(f"store verify --ops {nodes[0].url('ops')}")
