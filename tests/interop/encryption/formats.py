"""An independent decryption, which follows the formats in docs/runbook/encryption.md."""

import base64
import hashlib

import cbor2
from cryptography.hazmat.primitives.ciphers.aead import AESGCMSIV
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF


def decrypt(key, info, associated, stored):
    cipher = AESGCMSIV(HKDF(SHA256(), 32, None, info).derive(key))
    return cipher.decrypt(hashlib.sha256(associated).digest()[:12], stored, associated)


def decrypt_row(key, table, partition, clustering, value):
    assert value[0] == 0xE1, table
    associated = b"".join(
        len(part).to_bytes(4, "big") + part for part in (table.encode(), partition, clustering)
    )
    return decrypt(key, b"holdfast rows", associated, value[1:])


def decrypt_file(key, path):
    stored, name, size = (
        path.read_bytes(),
        bytes.fromhex(path.parent.name.replace("-", "") + path.name),
        65_552,
    )
    for number, at in enumerate(range(0, len(stored), size)):
        associated = name + number.to_bytes(8, "big") + bytes([at + size >= len(stored)])
        yield decrypt(key, b"holdfast files", associated, stored[at : at + size])


def data_key(key_file, key_row):
    """The name of the data key's only copy, and the key."""
    [copy] = cbor2.loads(key_row[1:])[1]
    return copy[1], decrypt(base64.b64decode(key_file.read_text()), b"holdfast key wrapping", b"", copy[2])
