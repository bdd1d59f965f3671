//! The rows of the knowledge base, in the table `config`. Articles and vectors are named by their content, so
//! writing one twice is harmless. A version lists its articles and is committed last, so a change is atomic.

use std::collections::{HashMap, HashSet};

use bytes::Bytes;
use futures_util::future::try_join_all;
use holdfast_config_store::documents::VersionedDocument;
use holdfast_knowledge::Hash;
use holdfast_knowledge::catalog::{Catalog, Entry, Manifest};
use holdfast_knowledge::vectors::Vector;
use holdfast_shard_api::VersionedText;
use holdfast_store::reading::PartitionRows;
use holdfast_store::rows::{Batch, Mutation, Rows, Slice, Table};
use serde::de::DeserializeOwned;

use super::Error;

/// Each version is a [`Manifest`].
pub const VERSIONS: VersionedDocument = VersionedDocument("knowledge");
/// Each version is the result of an embedding pass.
pub const PASSES: VersionedDocument = VersionedDocument("knowledge-vectors");
const CONCURRENT_ROWS: usize = 32;
/// From this many missing vectors on, a model's partitions are read whole.
const FULL_SCAN_THRESHOLD: usize = 256;
/// The partitions of one model's vectors.
const VECTOR_PARTITIONS: u8 = 64;

type Key = (Bytes, Bytes);

fn article_key(hash: Hash) -> Key {
    (format!("article-{hash}").into(), Bytes::new())
}

fn vector_partition(model: Hash, part: u8) -> Bytes {
    format!("vectors-{model}-{part}").into()
}

fn vector_key(model: Hash, text_hash: Hash) -> Key {
    (vector_partition(model, text_hash.0[0] % VECTOR_PARTITIONS), Bytes::copy_from_slice(&text_hash.0))
}

/// Parses a stored value.
pub fn decode<T: DeserializeOwned>(json: &[u8]) -> Result<T, Error> {
    serde_json::from_slice(json).map_err(|_| Error::Damaged)
}

async fn read(rows: &dyn Rows, keys: Vec<Key>) -> Result<Vec<Option<Bytes>>, Error> {
    let mut values = Vec::new();
    for chunk in keys.chunks(CONCURRENT_ROWS) {
        let mut reads = Vec::new();
        for (partition, from) in chunk.iter().cloned() {
            let table = Table::Config;
            let to = Some(Bytes::from([&from[..], &[0]].concat()));
            reads.push(rows.read(Slice {
                table,
                partition,
                from,
                to,
                limit: 1,
                bytes_max: usize::MAX,
                reverse: false,
            }));
        }
        let pages = try_join_all(reads).await?;
        values.extend(pages.into_iter().map(|mut page| page.rows.pop().map(|row| row.value)));
    }
    Ok(values)
}

async fn write(rows: &dyn Rows, all: Vec<(Key, Bytes)>) -> Result<(), Error> {
    for chunk in all.chunks(CONCURRENT_ROWS) {
        let mut writes = Vec::new();
        for ((partition, clustering), value) in chunk.iter().cloned() {
            let put = Mutation::Put { table: Table::Config, partition, clustering, value, timestamp: 1 };
            writes.push(rows.write(Batch { mutations: vec![put] }));
        }
        try_join_all(writes).await?;
    }
    Ok(())
}

/// The articles of a version. Those that `known` has are not read again.
pub async fn read_catalog(
    rows: &dyn Rows,
    version: &VersionedText,
    known: &Catalog,
) -> Result<Catalog, Error> {
    let manifest: Manifest = decode(version.text.as_bytes())?;
    let mut missing: HashSet<Hash> = manifest.articles.into_iter().collect();
    let mut entries: Vec<_> = known.entries().filter(|entry| missing.remove(&entry.hash)).cloned().collect();
    let missing = Vec::from_iter(missing);
    for hashes in missing.chunks(CONCURRENT_ROWS) {
        let keys = hashes.iter().copied().map(article_key).collect();
        let values = read(rows, keys).await?;
        for (hash, value) in hashes.iter().zip(values) {
            entries.push(Entry::from_stored(*hash, decode(&value.ok_or(Error::Damaged)?)?));
        }
    }
    Ok(Catalog::new(version.version, entries))
}

/// Stores the articles that `next` adds to `base`.
pub async fn put_articles(rows: &dyn Rows, base: &Catalog, next: &Catalog) -> Result<(), Error> {
    let stored: HashSet<Hash> = base.entries().map(|entry| entry.hash).collect();
    let new: Vec<_> = next.entries().filter(|entry| !stored.contains(&entry.hash)).cloned().collect();
    for entries in new.chunks(CONCURRENT_ROWS) {
        let all =
            entries.iter().map(|it| (article_key(it.hash), Bytes::from(it.article.to_json()))).collect();
        write(rows, all).await?;
    }
    Ok(())
}

/// Those of the wanted vectors that are stored.
pub async fn read_vectors(
    rows: &dyn Rows,
    model: Hash,
    wanted: HashSet<Hash>,
) -> Result<HashMap<Hash, Vector>, Error> {
    if wanted.len() < FULL_SCAN_THRESHOLD {
        let keys = wanted.iter().map(|text| vector_key(model, *text)).collect();
        let values = read(rows, keys).await?;
        let pairs = wanted.iter().zip(values);
        return Ok(pairs.filter_map(|(text, value)| Some((*text, Vector::from_bytes(&value?)?))).collect());
    }
    let mut found = HashMap::new();
    for part in 0..VECTOR_PARTITIONS {
        let mut stored = PartitionRows::new(rows, Table::Config, vector_partition(model, part), Bytes::new());
        while let Some(row) = stored.next().await? {
            let text =
                <[u8; 16]>::try_from(&row.clustering[..]).ok().map(Hash).filter(|it| wanted.contains(it));
            found.extend(text.and_then(|text| Some((text, Vector::from_bytes(&row.value)?))));
        }
    }
    Ok(found)
}

/// Stores vectors by the hash of their text.
pub async fn put_vectors(rows: &dyn Rows, model: Hash, vectors: &[(Hash, Vector)]) -> Result<(), Error> {
    let all =
        vectors.iter().map(|(text, it)| (vector_key(model, *text), Bytes::from(it.to_bytes()))).collect();
    write(rows, all).await
}

/// After a restore from an incomplete decision log, the newest version may list articles that are not stored,
/// and could then be neither read nor replaced. Commits a version without them, and returns their number.
pub async fn drop_lost_articles(rows: &dyn Rows, now: u64) -> Result<usize, Error> {
    let Some(newest) = VERSIONS.newer_than(rows, 0).await? else { return Ok(0) };
    let mut manifest: Manifest = decode(newest.text.as_bytes())?;
    let listed = std::mem::take(&mut manifest.articles);
    let stored = read(rows, listed.iter().copied().map(article_key).collect()).await?;
    manifest.articles.extend(listed.iter().zip(stored).filter_map(|(hash, row)| row.map(|_| *hash)));
    let lost = listed.len() - manifest.articles.len();
    if lost == 0 {
        return Ok(0);
    }
    (manifest.time, manifest.author) = (now, "restore".to_owned());
    let text = serde_json::to_string(&manifest).map_err(|_| Error::Damaged)?;
    if VERSIONS.commit(rows, newest.version + 1, text).await? { Ok(lost) } else { Err(Error::Conflict) }
}
