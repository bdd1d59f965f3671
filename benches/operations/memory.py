"""The peak of a process's anonymous memory, which excludes mapped files such as the search index."""

import contextlib
import subprocess
import threading
from typing import Self

import launcher

INTERVAL_S = 0.01


class Peak:
    def __init__(self, process: subprocess.Popen | None) -> None:
        self.process, self.peak_mib, self.done = process, 0.0, threading.Event()

    def sample(self) -> None:
        if self.process:
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):
                self.peak_mib = max(self.peak_mib, launcher.memory_mib(self.process, "RssAnon"))

    def watch(self) -> None:
        while not self.done.wait(INTERVAL_S):
            self.sample()

    def __enter__(self) -> Self:
        self.sample()
        self.first_mib = self.peak_mib
        threading.Thread(target=self.watch, daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self.done.set()
        self.sample()
        self.increase_mib = self.peak_mib - self.first_mib
