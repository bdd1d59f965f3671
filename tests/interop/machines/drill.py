"""Runs the commands of docs/runbook/three-machines.md, and cuts the power of each machine under load."""

import http.client
import json
import os
import re
import shutil
import signal
import ssl
import subprocess
import sys
import time
import traceback
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import launcher
from capture import Capture
from machines import network, shell

HOME, IMAGE, PACKAGE = map(Path, sys.argv[1:4])
PAGE = (Path(__file__).resolve().parents[3] / "docs/runbook/three-machines.md").read_text()
ADDRESS, PASSWORD = "10.0.0.10", "a password for the test"
CERTIFICATE = HOME / "ca.pem"
TEXT = "a text that only its conversation may read"
AGENTS, SESSIONS, RATE = 50, 150, 10
# The length of each measurement, in seconds.
WINDOW = 30
# No message may wait longer during an outage. It is generous, because the machines share the host's cores.
PAUSE_LIMIT = 15
CENTER = """
[queue.load]
unit = "main"
[service.default]
unit = "main"
queue = "load"
[queue.later]
unit = "main"
[service.later]
unit = "main"
queue = "later"
timers = { absent_after = "1h", leave_after = "1d", longest_wait = "1d" }
leave_message = false
"""
AGENT = """
[agent.load-{}]
nick = "Agent"
units = ["main"]
roles = ["agent"]
queues = ["load"]
capacity = 4
password_hash = "{}"
"""


def report(text):
    print(time.strftime("%T"), text)


def blocks(heading):
    """The command blocks of one section of the page."""
    section = PAGE.split(f"\n## {heading}\n")[1].split("\n## ")[0]
    return re.findall(r"^```sh\n(.*?)^```", section, re.DOTALL | re.MULTILINE)


def each(machines, action):
    with ThreadPoolExecutor() as pool:
        return list(pool.map(action, machines))


def request(port, path, body=None, token=None):
    """Goes through the shared address, and retries while the outcome is unknown."""

    def attempt():
        context = ssl.create_default_context(cafile=CERTIFICATE)
        connection = http.client.HTTPSConnection(ADDRESS, port, timeout=15, context=context)
        try:
            response = launcher.send(path, body, token, connection=connection)
            return None if response.status in (502, 503, 504) else (response.status, response.read())
        except OSError, http.client.HTTPException:
            return None
        finally:
            connection.close()

    return launcher.until(path, attempt, 90, 0.5)


def call(*arguments):
    status, body = request(*arguments)
    assert status < 300, (arguments[1], status, body)
    return json.loads(body)


class Chat:
    """A conversation with a message and a file of 2 MiB."""

    def __init__(self):
        created = call(443, "/v1/sessions", {"service": "later", "nick": "Cleo"})
        self.id, self.token, self.file = (
            created["session"],
            created["token"],
            (TEXT + os.urandom(2**20).hex())[: 2**21].encode(),
        )
        self.path = f"/v1/sessions/{self.id}"
        call(443, f"{self.path}/messages", {"id": "m", "text": TEXT}, self.token)
        self.seq = call(443, f"{self.path}/files?id=f&name=a.txt", self.file, self.token)["seq"]

    def check(self):
        link = call(443, f"{self.path}/files/{self.seq}", None, self.token)["url"]
        assert request(443, link) == (200, self.file)
        call(443, f"{self.path}/messages", {"id": os.urandom(8).hex(), "text": TEXT}, self.token)


def sign_in():
    return call(8443, "/v1/sign-in", {"agent": "admin", "password": PASSWORD, "device": "test"})["token"]


def admin(machine):
    return f"""export HOLDFAST_OPS_URL=https://{machine.address}:7082 SSL_CERT_FILE=/etc/holdfast/ca.pem
        export HOLDFAST_KEY=$(cat /etc/holdfast/admin.key)\n"""


def start_capture(machines):
    first = machines[0]
    names = ("admin.key", "maintenance.key", "cluster.secret", "cassandra.password", "drill.password")
    private = {name: first.run(f"cat {first.address}/etc/holdfast/{name}") for name in names}
    return Capture(machines, private | {"password": PASSWORD, "message": TEXT, "any request": " HTTP/1."})


def wait_until_whole(machines):
    def is_whole(machine):
        status = machine.run(admin(machine) + "holdfast cluster status --json", check=False)
        states = [node["state"] for node in json.loads(status or "{}").get("nodes", [])]
        return states == ["up"] * 3 and machine.run("nodetool status", check=False).count("\nUN ") == 3

    for machine in machines:
        launcher.until(f"three nodes and servers at {machine.name}", lambda m=machine: is_whole(m), 600, 5)


def install_commands(machine):
    [commands] = blocks("2. Install each machine")
    # The machines have a stand-in for Apache's repository, which needs no key.
    commands = re.sub(r"^curl .*apache\.org.*\n", "", commands, flags=re.MULTILINE)
    return commands.replace("10.0.0.1", machine.address)


def install(machines):
    first, _, third = machines
    shutil.copy(PACKAGE, first.root / "root")
    [create], [each_machine] = blocks("1. Create the files"), blocks("2. Install each machine")
    [setup], [status, drill] = blocks("3. Create the store"), blocks("4. Run a drill")
    for commands in (create + each_machine, each_machine + setup + status + drill):
        assert commands.replace("\\\n", "").count("\n") <= 10, f"more than ten commands:\n{commands}"
    first.run(create, typed=PASSWORD)
    capture = start_capture(machines)
    each(machines, lambda machine: machine.run(install_commands(machine)))
    third.run(setup)
    shutil.copy(first.root / "etc/holdfast/ca.pem", CERTIFICATE)
    wait_until_whole(machines)
    assert "statements applied: 0" in third.run(setup)
    # On a busy host, the drill may fail its limit on pauses. Its verdict on the messages must hold.
    print(third.run(status + drill.rstrip() + " || [[ $? = [15] ]]"))
    verdict = json.loads((third.root / "root/drill-report/report.json").read_text())["verdict"]
    assert verdict.startswith("verdict: ok"), verdict
    shutil.copytree(third.root / "root/drill-report", HOME / "drill-report")
    for machine in machines:
        assert machine.run("ps -C holdfast -o user:20=") == "holdfast"
        assert machine.run("systemctl is-system-running; sync") == "running"
    wait_until_whole(machines)
    report("installed")
    return capture


def configure(machine):
    hashed = machine.run("holdfast hash-password", typed=PASSWORD)
    center = CENTER + "".join(AGENT.format(number + 1, hashed) for number in range(AGENTS))
    machine.run(admin(machine) + "holdfast apply <(holdfast export) <(cat)", typed=center)


def start_load(machine):
    command = f"""load --url https://{ADDRESS} --staff-url https://{ADDRESS}:8443 --synthetic --duration 3600
        --agents-count {AGENTS} --sessions {SESSIONS} --rate {RATE} --ramp 10"""
    env = {"SSL_CERT_FILE": str(CERTIFICATE), "HOLDFAST_LOAD_PASSWORD": PASSWORD}
    with (HOME / "load.log").open("w") as log:
        return subprocess.Popen(
            [HOME / "holdfast", *command.split()], cwd=HOME, env=env, stdout=log, stderr=log
        )


def pauses():
    """The intended send time of each acknowledged message, and how long it waited, in seconds."""
    intended, waited, began = {}, {}, 0
    for line in (HOME / "history.jsonl").read_text().split("\n")[:-1]:
        [(kind, entry)] = json.loads(line).items()
        if kind == "header":
            began = entry["began_unix_ms"] / 1e3
        elif kind == "send":
            intended.setdefault((entry["s"], entry["m"]), entry["i"])
        elif kind == "answer" and "ack" in entry["r"]:
            waited.setdefault((entry["s"], entry["m"]), entry["e"])
    return [(began + at / 1e6, (waited[key] - at) / 1e6) for key, at in intended.items() if key in waited]


def holders(machines):
    return [
        machine for machine in machines if machine.process and f" {ADDRESS}/" in machine.run("ip address")
    ]


def outages(machines):
    load, windows, chats = start_load(machines[0]), {}, []
    log = HOME / "load.log"
    launcher.until("the load", lambda: load.poll() or re.search(r"\d{3} ack", log.read_text()), 600, 2)
    assert load.poll() is None, log.read_text()
    windows["no fault"], before = time.time(), [machine.cpu_seconds() for machine in machines]
    time.sleep(WINDOW)
    for machine, cpu in zip(machines, before, strict=True):
        cores = (machine.cpu_seconds() - cpu) / (time.time() - windows["no fault"])
        report(f"{machine.name}: {cores:.2f} cores, {machine.memory_mib()} MiB")
    remaining = list(machines)
    while remaining:
        [holder] = holders(machines)
        machine = holder if holder in remaining else remaining[0]
        remaining.remove(machine)
        name = f"{machine.name} loses power" + (", with the address" if machine is holder else "")
        report(name)
        windows[name] = time.time()
        machine.lose_power()
        sign_in()
        chats.append(Chat())
        time.sleep(max(0, windows[name] + WINDOW - time.time()))
        if not remaining:
            other = next(other for other in machines if other.process)
            windows["a second node restarts"] = time.time()
            other.run("systemctl restart holdfast")
            probe = f"curl -s --cacert /etc/holdfast/ca.pem https://{other.address}:7082/readyz"
            launcher.until(
                "the node", lambda m=other, p=probe: '"ready":true' in m.run(p, check=False), 300, 1
            )
            chats.append(Chat())
            time.sleep(WINDOW)
        windows[f"{machine.name} returns"] = time.time()
        machine.boot()
        wait_until_whole(machines)
        for chat in chats:
            chat.check()
    windows["the package is upgraded"] = time.time()
    upgrade(machines)
    windows["the certificates are renewed"] = time.time()
    renew(machines)
    load.send_signal(signal.SIGINT)
    assert load.wait(600) == 0, log.read_text()[-3000:]
    report(log.read_text().splitlines()[-1])
    print_pauses(windows)
    return chats


def print_pauses(windows):
    every, ends = pauses(), [*list(windows.values())[1:], time.time()]
    for (name, start), end in zip(windows.items(), ends, strict=True):
        waits = sorted(wait for at, wait in every if start <= at < end)
        median, p99, longest = (waits[int((len(waits) - 1) * share)] for share in (0.5, 0.99, 1))
        print(
            f"{name:35} {len(waits):6} messages; median {median:.2f} s, p99 {p99:.2f} s, max {longest:.2f} s"
        )
    assert max(wait for _, wait in every) < PAUSE_LIMIT


def upgrade(machines):
    shell(f"""cd {HOME}; dpkg-deb --raw-extract {PACKAGE} next; sed -i 's/^Version: .*/&+next/' next/DEBIAN/control
        dpkg-deb -Znone --build next next.deb >/dev/null; rm -r next""")
    for machine in machines:
        before = machine.run("systemctl show -P MainPID holdfast")
        shutil.copy(HOME / "next.deb", machine.root / "root")
        machine.run("apt install -y ./next.deb")
        assert machine.run("systemctl show -P MainPID holdfast") not in (before, "0")
        wait_until_whole([machine])


def renew(machines):
    first = machines[0]
    issue, install_renewed = blocks("Renew the certificates")
    first.run(issue)
    for machine in machines:
        if machine is not first:
            first.run(f"scp -r {machine.address} {machine.address}:")
        before = machine.run("cat /etc/holdfast/peer.pem")
        machine.run(install_renewed.replace("10.0.0.1", machine.address))
        assert machine.run("cat /etc/holdfast/peer.pem") != before
        wait_until_whole(machines)


def replace(machines, chats):
    first, second, _ = machines
    second.lose_power()
    second.format()
    chats.append(Chat())
    # A backup must also work while a machine is down.
    launcher.until("the server to be down", lambda: "\nDN " in first.run("nodetool status"), 120, 1)
    first.run(blocks("Backups and repairs")[0])
    repair, prepare, finish = blocks("Replace a machine")
    first.run(repair)
    second.boot()
    first.run(f"scp -r {second.address} holdfast_*.deb {second.address}:")
    second.run(prepare + install_commands(second).split("\n", 1)[1])
    wait_until_whole(machines)
    second.run(finish)
    for chat in chats:
        chat.check()
    report("replaced a machine")


def restore(machines, chats):
    first, _, third = machines
    # The third machine misses a conversation, and must still have it in its backup.
    each(machines[:2], lambda machine: machine.run("nodetool disablehandoff"))
    third.lose_power()
    erased, missed = Chat(), Chat()
    third.boot()
    wait_until_whole(machines)
    [back_up] = blocks("Backups and repairs")
    third.run(back_up)
    later, token = Chat(), sign_in()
    erasure = call(
        8443, "/v1/admin/erasures", {"session": erased.id, "reference": "1", "confirmed_count": 1}, token
    )
    path = f"/v1/admin/erasures/{erasure['id']}"
    launcher.until("the erasure", lambda: call(8443, path, None, token)["status"] == "complete", 600, 1)
    newest = "find /var/lib/holdfast-decisions -type f -printf '%P\\n' | sort"
    launcher.until(
        "equal decision logs", lambda: len(set(each(machines, lambda m: m.run(newest)))) == 1, 60, 1
    )
    report("backed up and erased")

    stop, start_cassandra, load, start_nodes, release = blocks("Restore a backup")
    for commands in (stop, start_cassandra):
        each(machines, lambda machine, c=commands: machine.run(c))
    backup = third.run("ls -d /var/backups/holdfast/holdfast-*").splitlines()[-1]
    third.run(re.sub(r"/var/backups/holdfast/\S+", backup, load))
    each(machines, lambda machine: machine.run(start_nodes))
    wait_until_whole(machines)
    print(third.run(release))
    for chat in [*chats, missed]:
        chat.check()
    for chat in (erased, later):
        status, body = request(443, f"{chat.path}/files/{chat.seq}", None, chat.token)
        assert status in (404, 410), (status, body)
    assert call(8443, path, None, sign_in())["status"] == "complete"
    report("restored; the erased conversation stays erased")
    print(first.run("cd /etc/holdfast; runuser -u holdfast -- holdfast doctor"))


def single_node(machine):
    """Removes the package, and installs it again for one node with the files of a plain `init`."""
    machine.run("apt purge -y holdfast; pgrep -x holdfast && exit 1; test -e /etc/holdfast/admin.key")
    machine.run("rm -r /etc/holdfast /var/lib/holdfast*; apt install -y ./holdfast_*.deb")
    machine.run("holdfast init /etc/holdfast --encrypt; systemctl enable --now holdfast", typed=PASSWORD)
    export = "holdfast export --key-file /etc/holdfast/admin.key"
    launcher.until("a single node", lambda: "[agent.admin]" in machine.run(export, check=False), 120, 1)
    assert machine.run("ps -C holdfast -o user:20=") == "holdfast"


def main():
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    with network(HOME, IMAGE) as machines:
        try:
            capture = install(machines)
            configure(machines[0])
            if "--capture-only" in sys.argv:
                sign_in()
                Chat().check()
            else:
                chats = outages(machines)
                replace(machines, chats)
                restore(machines, chats)
            report(f"nothing private is readable in {capture.check()} packets")
            single_node(machines[0])
        except Exception:
            if "--hold" in sys.argv:
                traceback.print_exc()
                time.sleep(3600)
            raise
    report("1 passed, 0 failed")


main()
