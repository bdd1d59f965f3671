//! The wrapper around a store, and the stored formats.

use std::ops::Range;
use std::sync::Arc;

use bytes::Bytes;
use holdfast_base::types::SessionId;
use holdfast_encryption::cipher::NonceCipher;
use holdfast_encryption::files::{FileCipher, STORED_CHUNK_BYTES};
use holdfast_encryption::keys::{KeyRow, WrappedKey};
use holdfast_encryption::rows::{EncryptedRows, RowCipher, SMS_CURSOR_KEY};
use holdfast_store::contract::{self as journal_contract, sizes, takeovers};
use holdfast_store::rows::contract::{self, Fixture, put, put_at, row, whole_partition};
use holdfast_store::rows::doubles::{FaultyRows, MemoryRows};
use holdfast_store::rows::embedded::{self, Options};
use holdfast_store::rows::{Rows, Table};

use super::key;

const SESSION: SessionId = SessionId([3; 16]);
const CHUNK_BYTES: usize = 64 * 1024;

fn fixture(store: Arc<dyn Rows>) -> Fixture {
    Fixture { rows: EncryptedRows::wrap(store, Some(RowCipher::new(&key(1)))), key_prefix: String::new() }
}

#[tokio::test]
async fn the_contract_of_a_store_holds_through_the_wrapper() {
    let directory = tempfile::tempdir().unwrap();
    let store = embedded::open(Options { reserve_bytes: 0, ..Options::new(directory.path()) }).unwrap();
    contract::run_all(&fixture(store)).await;
}

#[tokio::test]
async fn takeovers_make_the_same_calls_with_encryption() {
    let mut calls = Vec::new();
    for cipher in [None, Some(RowCipher::new(&key(1)))] {
        let directory = tempfile::tempdir().unwrap();
        let options = Options { reserve_bytes: 0, ..Options::new(directory.path()) };
        let store = Arc::new(FaultyRows::new(embedded::open(options).unwrap()));
        let rows = EncryptedRows::wrap(store.clone(), cipher);
        let fixture = journal_contract::Fixture::reserve(rows, false).await;
        takeovers::adopts(&fixture.case(1)).await;
        takeovers::checkpoints(&fixture.case(2)).await;
        sizes::across_segments(&fixture.case(3)).await;
        calls.push([store.take_reads().len(), store.written().len(), store.fence_checks(), store.swaps()]);
    }
    assert_eq!(calls[0], calls[1]);
}

#[tokio::test]
async fn an_altered_moved_emptied_or_plain_value_is_an_error() {
    let store = Arc::new(MemoryRows::default());
    let fixture = fixture(store.clone());
    let at = (Bytes::from("ab"), Bytes::from("c"));
    let value = Bytes::from("value");
    fixture.write(vec![put(Table::Config, &at.0, &at.1, &value)]).await;
    let stored = store.table(Table::Config)[&at].1.clone();
    let other = |number, table, partition: &str, clustering: &str| {
        RowCipher::new(&key(number)).encrypt((table, partition.as_bytes(), clustering.as_bytes()), &value)
    };
    assert_eq!(stored, other(1, Table::Config, "ab", "c"));
    let moved = [
        other(2, Table::Config, "ab", "c"),
        other(1, Table::Privacy, "ab", "c"),
        other(1, Table::Config, "a", "bc"),
        other(1, Table::Config, "ab", "d"),
        value.clone(),
    ];
    let altered = (0..stored.len()).flat_map(|at| [stored.slice(..at), flipped(&stored, at).into()]);
    for damaged in altered.chain(moved) {
        store.damage(Table::Config, &at, Some(damaged));
        let slice = whole_partition(Table::Config, &at.0);
        assert!(fixture.rows.read(slice.clone()).await.unwrap_err().is_damage());
        assert!(fixture.rows.read_all_replicas(slice).await.unwrap_err().is_damage());
        assert!(fixture.rows.compare_and_set(Table::Config, at.clone(), None, value.clone()).await.is_err());
    }
}

#[tokio::test]
async fn the_larger_sms_cursor_wins_at_equal_timestamps() {
    let fixture = fixture(Arc::new(MemoryRows::default()));
    let partition = Bytes::from("sms\0cursor");
    fixture
        .write(
            (0..=255).map(|hour| put_at(Table::SmsParts, &partition, SMS_CURSOR_KEY, (&[hour], 1))).collect(),
        )
        .await;
    assert_eq!(fixture.rows_of(Table::SmsParts, &partition).await, [row(SMS_CURSOR_KEY, &[255])]);
}

pub(super) fn flipped(bytes: &[u8], at: usize) -> Vec<u8> {
    let mut bytes = bytes.to_vec();
    bytes[at] ^= 1;
    bytes
}

fn encrypt(session: SessionId, file: u128, content: &[u8]) -> Vec<u8> {
    let mut encryptor = FileCipher::new(&key(1)).encryptor(session, file);
    let mut pieces: Vec<Bytes> = content.chunks(50_000).map(|piece| encryptor.push(piece)).collect();
    pieces.push(encryptor.finish());
    pieces.concat()
}

fn decrypt(stored: &[u8], wanted: Range<usize>) -> Option<Vec<u8>> {
    let (mut decryptor, range) =
        FileCipher::new(&key(1)).decryptor(SESSION, 4, wanted.start as u64..wanted.end as u64);
    let mut content = Vec::new();
    for piece in stored.get(range.start as usize..stored.len().min(range.end as usize))?.chunks(70_000) {
        content.push(decryptor.push(piece).ok()?);
    }
    content.push(decryptor.finish().ok()?);
    Some(content.concat())
}

#[test]
fn every_range_of_a_file_is_read_and_every_change_is_detected() {
    let content: Vec<u8> = (0..3 * CHUNK_BYTES).map(|at| (at % 251) as u8).collect();
    let edges = [0, 1, CHUNK_BYTES - 1, CHUNK_BYTES, CHUNK_BYTES + 1, 2 * CHUNK_BYTES, 3 * CHUNK_BYTES];
    for size in edges {
        let stored = encrypt(SESSION, 4, &content[..size]);
        for range in edges.iter().flat_map(|from| edges.map(|to| *from..to)).filter(|range| !range.is_empty())
        {
            let expected = content[..size].get(range.clone());
            assert!(decrypt(&stored, range.clone()).as_deref() == expected, "{range:?} of {size}");
        }
    }
    let stored = encrypt(SESSION, 4, &content);
    let chunks: Vec<&[u8]> = stored.chunks(STORED_CHUNK_BYTES).collect();
    for damaged in [
        flipped(&stored, 0),
        flipped(&stored, stored.len() - 1),
        chunks[..2].concat(),
        [chunks[1], chunks[0], chunks[2]].concat(),
        encrypt(SESSION, 5, &content),
        encrypt(SessionId([9; 16]), 4, &content),
        content.clone(),
    ] {
        assert!(decrypt(&damaged, 0..content.len()).is_none());
    }
}

/// The golden lines were computed with Python's `cryptography`.
#[test]
fn the_formats_never_change() {
    let copy =
        WrappedKey { name: format!("file:{}", key(2).fingerprint()), wrapped: key(2).wrap_key(&key(1)) };
    let samples: [(&str, Bytes); 5] = [
        ("keys", KeyRow { copies: vec![copy] }.to_bytes()),
        ("row", RowCipher::new(&key(1)).encrypt((Table::Journal, b"p", b"c"), &Bytes::from("Hi"))),
        ("file-end", Bytes::from(encrypt(SESSION, 4, &vec![0; CHUNK_BYTES + 2])).slice(CHUNK_BYTES..)),
        ("cursor", NonceCipher::aes_128(5).encrypt(6 << 32, b"Hi").into()),
        ("app-secret", NonceCipher::aes_256(&[5; 32]).encrypt(6 << 32, b"Hi").into()),
    ];
    let lines = samples.map(|(name, bytes)| format!("{name} {bytes:x}\n"));
    assert_eq!(lines.concat(), include_str!("../../golden/encryption_v1.hex"));
}
