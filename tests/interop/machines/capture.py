"""Captures the packets on the machines' links, and searches them for texts that must be encrypted."""

import collections
import socket
import struct
import threading

import launcher

ALL_PROTOCOLS, SO_RCVBUFFORCE, IPV4, TCP = 3, 33, b"\x08\x00", 6
# Cassandra's two ports, the node's four listeners, and HAProxy's two.
PORTS = {7000, 9042, 7080, 7081, 7082, 7083, 443, 8443}
CANARY = "a canary in clear text"


class Capture:
    """It sees only the test's network namespace. Links that appear later, after a reboot, are included."""

    def __init__(self, machines, private):
        self.machines, self.links = machines, {machine.name for machine in machines}
        self.texts = {name: text.encode() for name, text in (private | {"canary": CANARY}).items()}
        self.found, self.packets = collections.defaultdict(set), collections.Counter()
        self.socket = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(ALL_PROTOCOLS))
        self.socket.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, 2**27)
        threading.Thread(target=self.read, daemon=True).start()

    def read(self):
        while True:
            frame, (link, *_) = self.socket.recvfrom(2**17)
            if link not in self.links:
                continue
            ports = set()
            if frame[12:14] == IPV4 and frame[23] == TCP:
                ports = set(struct.unpack_from("!HH", frame, 14 + (frame[14] & 15) * 4)) & PORTS
            self.packets.update(ports)
            for name, text in self.texts.items():
                if text in frame:
                    self.found[name] |= ports

    def check(self):
        """The canary shows that clear text would be found, and that all earlier packets were read."""
        first, second = self.machines[:2]

        def is_found():
            first.run(f"echo {CANARY} >/dev/udp/{second.address}/9")
            return "canary" in self.found

        launcher.until("the canary", is_found, 120, 1)
        assert set(self.packets) == PORTS, f"no packet on the ports {PORTS - set(self.packets)}"
        readable = {name: ports for name, ports in dict(self.found).items() if name != "canary"}
        assert not readable, f"readable on these ports: {readable}"
        return self.packets.total()
