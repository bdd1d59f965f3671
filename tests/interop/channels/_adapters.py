"""Runs the adapters' tests and collects the requests that they print for a check."""

import json
import os
import re
import subprocess


def printed(tests):
    """The JSON after each `oracle ` in the output of the tests whose names contain `tests`."""
    command = [os.environ["HOLDFAST_ADAPTER_TESTS"], tests, "--nocapture", "--test-threads=1"]
    output = subprocess.run(command, check=True, capture_output=True, text=True).stdout
    found = [json.loads(line) for line in re.findall(r"oracle (\{.*)", output)]
    assert found, f"the tests {tests} printed no requests"
    return found
