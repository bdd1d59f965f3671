"""Machines on one bridge. Each boots systemd in a container, and has its own disk."""

import contextlib
import os
import subprocess
import time
from pathlib import Path

import launcher

CGROUPS = Path("/sys/fs/cgroup")
ENVIRONMENT = {"PATH": "/usr/sbin:/usr/bin", "HOME": "/root", "DEBIAN_FRONTEND": "noninteractive"}


def shell(script):
    subprocess.run(["sh", "-ec", script], check=True)


@contextlib.contextmanager
def network(home, image):
    """Yields the machines 10.0.0.1 to .3. This process is the client at 10.0.0.100."""
    assert not subprocess.check_output(["ip", "link", "show", "up"]), "this is not a new network namespace"
    if (CGROUPS / "unified").exists():
        shell(f"mount --bind {CGROUPS}/unified {CGROUPS}")
    shell("""mount -t tmpfs none /run
        ip link set lo up
        ip link add lan up address 02:00:00:00:00:64 type bridge
        ip address add 10.0.0.100/24 dev lan""")
    own = Path("/proc/self/cgroup").read_text().rsplit("0::/")[-1].strip()
    group = CGROUPS / own / f"holdfast-machines-{os.urandom(4).hex()}"
    machines = [Machine(number, home, image, group) for number in (1, 2, 3)]
    try:
        for machine in machines:
            machine.boot()
        yield machines
    finally:
        for machine in machines:
            if machine.process:
                machine.run("journalctl --sync", check=False)
                (home / f"{machine.name}.log").write_text(
                    machine.run("journalctl -o short-precise", check=False)
                )
                machine.lose_power()
            machine.file.unlink()
        shell(f"find {group} -depth -type d -exec rmdir {{}} +")


class Machine:
    def __init__(self, number, home, image, group):
        self.number, self.name, self.address = number, f"m{number}", f"10.0.0.{number}"
        self.home, self.image, self.group, self.process = home, image, group / self.name, None
        self.file, self.disk = home / f"{self.name}.img", home / self.name
        self.disk.mkdir()
        self.format()

    def format(self):
        shell(f"rm -f {self.file}; truncate -s 16G {self.file}; mkfs.xfs -q {self.file}")

    def boot(self):
        name = self.name
        self.group.mkdir(parents=True)
        shell(f"""ip netns add {name}
            ip link add {name} up master lan type veth peer eth0 address 02:00:00:00:00:0{self.number} netns {name}
            ip -n {name} address add {self.address}/24 dev eth0
            ip -n {name} link set eth0 up
            ip -n {name} link set lo up""")
        script = f"""echo $$ >{self.group}/cgroup.procs
            mount -o loop {self.file} {self.disk}
            cd {self.disk}
            mkdir -p upper work root
            mount -t overlay -o lowerdir={self.image},upperdir=upper,workdir=work none root
            exec systemd-nspawn --boot --quiet --register=no --keep-unit --console=read-only --link-journal=no \
                --resolv-conf=off --timezone=off --network-namespace-path=/run/netns/{name} \
                --capability=CAP_NET_ADMIN,CAP_IPC_LOCK --rlimit=NOFILE=1024:$(ulimit -Hn) \
                --machine={name} --directory={self.disk}/root"""
        with (self.home / f"{name}.console.log").open("a") as log:
            self.process = subprocess.Popen(
                ["unshare", "--mount", "sh", "-ec", script],
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                env=ENVIRONMENT,
            )
        self.init = launcher.until(f"{name} to boot", self.find_init, 120)
        self.root = Path(f"/proc/{self.init}/root")
        launcher.until(
            f"{name}'s sshd", lambda: self.run("systemctl is-active ssh", check=False) == "active", 120, 1
        )

    def find_init(self):
        assert self.process.poll() is None, f"see {self.name}.console.log"
        with contextlib.suppress(OSError):
            return (self.group / "payload/init.scope/cgroup.procs").read_text().split("\n")[0]

    def lose_power(self):
        """Peers get no reset, and the disk keeps only what was synced."""
        shell(f"""ip link delete {self.name}
            xfs_io -x -c shutdown /proc/{self.process.pid}/root{self.disk}
            echo 1 >{self.group}/cgroup.kill""")
        self.process.wait()
        self.process = None
        launcher.until(
            "the processes to end", lambda: "populated 0" in (self.group / "cgroup.events").read_text()
        )
        launcher.until(
            "the disk to detach", lambda: not subprocess.check_output(["losetup", "-j", self.file])
        )
        shell(f"ip netns delete {self.name}; find {self.group} -depth -type d -exec rmdir {{}} +")

    def run(self, script, check=True, typed=""):
        """Runs commands as root in /root, and returns their output."""
        enter = ["nsenter", "-t", self.init, "--mount", "--uts", "--ipc", "--net", "--pid", "--root", "--wd"]
        command = [*enter, "bash", "-euo", "pipefail", "-c", f"cd\n{script}"]
        done = subprocess.run(
            command, input=typed, env=ENVIRONMENT, capture_output=True, text=True, check=False, timeout=1800
        )
        if check:
            with (self.home / "commands.log").open("a") as log:
                print(time.strftime("%T"), f"{self.name}# {script}\n{done.stdout}{done.stderr}", file=log)
            assert done.returncode == 0, f"{self.name}# {script}\n{done.stdout[-3000:]}{done.stderr[-3000:]}"
        return done.stdout.strip()

    def cpu_seconds(self):
        return int((self.group / "cpu.stat").read_text().split()[1]) / 1e6

    def memory_mib(self):
        """The resident memory of its processes."""
        return sum(map(int, self.run("ps -e -o rss=").split())) // 1024
