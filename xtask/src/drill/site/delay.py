"""Forwards IPv4 packets between TUN devices after a fixed delay, until standard input closes.

Usage: delay.py MILLISECONDS DEVICE=ADDRESS...

Unlike netem, this needs no kernel module, which many virtual machines lack.
"""

import collections
import contextlib
import fcntl
import os
import select
import socket
import struct
import sys
import time

TUNSETIFF = 0x400454CA
TUN_WITHOUT_HEADER = 0x1001

delay = float(sys.argv[1]) / 1000
devices = {}
for argument in sys.argv[2:]:
    name, address = argument.split("=")
    device = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH22x", name.encode(), TUN_WITHOUT_HEADER))
    devices[socket.inet_aton(address)] = device
# A real network does not wait for this machine's CPU.
with contextlib.suppress(PermissionError):
    os.nice(-10)
print("ready", flush=True)

sources = [sys.stdin, *devices.values()]
queue = collections.deque()
while True:
    timeout = max(0, queue[0][0] - time.monotonic()) if queue else None
    for source in select.select(sources, [], [], timeout)[0]:
        if source is sys.stdin:
            sys.exit()
        packet = os.read(source, 2048)
        if target := devices.get(packet[16:20]):
            queue.append((time.monotonic() + delay, target, packet))
    while queue and queue[0][0] <= time.monotonic():
        _, target, packet = queue.popleft()
        os.write(target, packet)
