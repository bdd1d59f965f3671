"""A TCP relay that delays what the node sends to Cassandra, to count the round trips of a request.

Concurrent store requests wait together, so a request takes longer by one delay for each round trip in sequence.
"""

import contextlib
import queue
import socket
import socketserver
import threading
import time
from collections.abc import Iterator

import mocks


class Relay:
    def __init__(self, target: str) -> None:
        host, _, port = target.partition(":")
        self.target, self.delay_s = (host, int(port or 9042)), 0.0

    @contextlib.contextmanager
    def listening(self) -> Iterator[str]:
        forward = self.forward

        class Handler(socketserver.BaseRequestHandler):
            def handle(self) -> None:
                forward(self.request)

        with mocks.listening(Handler) as server:
            yield f"127.0.0.1:{server.server_address[1]}"

    @contextlib.contextmanager
    def delaying(self, ms: float) -> Iterator[None]:
        self.delay_s = ms / 1000
        try:
            yield
        finally:
            self.delay_s = 0

    def forward(self, node: socket.socket) -> None:
        pending: queue.SimpleQueue[tuple[float, bytes] | None] = queue.SimpleQueue()

        def deliver() -> None:
            with contextlib.suppress(OSError):
                while chunk := pending.get():
                    time.sleep(max(0, chunk[0] - time.monotonic()))
                    store.sendall(chunk[1])

        def respond() -> None:
            with contextlib.suppress(OSError):
                while data := store.recv(65536):
                    node.sendall(data)
                node.shutdown(socket.SHUT_RDWR)

        with socket.create_connection(self.target) as store, contextlib.suppress(OSError):
            for end in (node, store):
                end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            for work in (deliver, respond):
                threading.Thread(target=work, daemon=True).start()
            try:
                while data := node.recv(65536):
                    pending.put((time.monotonic() + self.delay_s, data))
            finally:
                pending.put(None)
                store.shutdown(socket.SHUT_RDWR)
