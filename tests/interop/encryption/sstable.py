"""Prints those of the words that an encrypted SSTable holds. Fails if one is readable without the key.

Usage: sstable.py KEY_FILE KEY_ROW_IN_HEX WORD,... DATA_FILE SSTABLEDUMP...
"""

import json
import re
import subprocess
import sys
from pathlib import Path

from formats import data_key, decrypt_row


def rows(dump):
    """The partition key, clustering key and value of each row. A tombstone has only its keys."""
    for partition in map(json.loads, filter(bytes.strip, dump)):
        [key] = partition["partition"]["key"]
        for row in partition.get("rows") or [{}]:
            [clustering], [cell] = row.get("clustering") or [""], row.get("cells") or [{}]
            yield [bytes.fromhex(it.removeprefix("0x")) for it in (key, clustering, cell.get("value", ""))]


def main(key_file, key_row, words, file, *command):
    (_, key), found = data_key(Path(key_file), bytes.fromhex(key_row)), set()
    pattern = re.compile("|".join(map(re.escape, words.split(","))).encode())
    table = re.findall(r"/(\w+)-[0-9a-f]{32}/", file)[-1]
    # The migration history has other columns, and no customer data.
    if table.startswith("schema_"):
        return
    with subprocess.Popen([*command, file, "-l"], stdout=subprocess.PIPE) as dump:
        for row in rows(dump.stdout):
            if readable := pattern.search(b" ".join(row)):
                sys.exit(f"{readable[0].decode()} is not encrypted in {file}")
            if row[2].startswith(b"\xe1"):
                found.update(pattern.findall(decrypt_row(key, table, *row)))
    for word in sorted(found):
        print(word.decode())
    sys.exit(dump.returncode)


if __name__ == "__main__":
    main(*sys.argv[1:])
