//! The latency of a first page as the index grows, with a bounded count and with a full scan.
//!
//! `cargo bench -p holdfast-search -- [DIRECTORY [SMALL LARGE]]` keeps its indexes in the directory for later
//! runs. It fails if the hits differ, or if the bounded p95 more than doubles. A document has six words.
//! With `--encrypt`, the indexes are encrypted.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::time::Instant;

use holdfast_encryption::keys::Key;
use holdfast_search::{Cipher, Document, Filter, Index, OpenedIndex, Page, Query, Request, Writer};

type Outcome<T> = Result<T, Box<dyn Error>>;

const KINDS: [&str; 5] = ["word", "two words", "prefix", "phrase", "word and queue"];
const QUERIES_PER_KIND: u64 = 100;
const VOCABULARY_SIZE: f64 = 20_000.0;

fn no_phones(_: &str) -> Vec<String> {
    Vec::new()
}

fn random(seed: u64) -> u64 {
    xxhash_rust::xxh3::xxh3_64(&seed.to_le_bytes())
}

/// Word frequencies follow Zipf's law.
fn words(number: u64) -> [String; 6] {
    std::array::from_fn(|position| {
        let rank =
            VOCABULARY_SIZE.powf(random(number * 6 + position as u64) as f64 / u64::MAX as f64) as usize;
        [1, 20, 400, 8_000].iter().map(|unit| char::from(b"bcdfghjklmnpqrstvwxz"[rank / unit % 20])).collect()
    })
}

fn keys(number: u64) -> Vec<(String, String)> {
    let keys = [("kind", 0), ("unit", 0), ("queue", number % 20)];
    keys.map(|(name, value)| (name.to_owned(), value.to_string())).into()
}

fn build_index(directory: &Path, size: u64) -> Outcome<Index> {
    let key = Key::from_bytes(&[1; 32]).filter(|_| std::env::args().any(|arg| arg == "--encrypt"));
    let cipher = key.map(|key| Cipher::from(key.index_cipher()));
    let directory = directory.join(format!("{size}{}", if cipher.is_some() { "-encrypted" } else { "" }));
    let OpenedIndex { mut writer, payload, .. } = Writer::open(&directory, "bench", cipher.as_ref())?;
    for number in payload.map_or(Ok(0), |count| count.parse())?..size {
        let (id, text) = (u128::from(number).to_be_bytes(), vec![words(number).join(" ")]);
        writer.put(
            &Document { id, time: number, text, keys: keys(number), ..Document::default() },
            &no_phones,
        )?;
        if writer.needs_commit() || number + 1 == size {
            writer.commit(&(number + 1).to_string())?;
        }
    }
    // Waits for the running merges.
    writer.start_purge()?;
    writer.poll_purge()?;
    Ok(writer.index())
}

/// A query for words of one of the oldest documents.
fn request(kind: &str, number: u64) -> Outcome<Request> {
    let [first, second, ..] = words(number);
    let (typed, filters) = match kind {
        "word" => (first, 2),
        "two words" => (format!("{first} {second}"), 2),
        "prefix" => (format!("{}*", &first[..2]), 2),
        "phrase" => (format!("\"{first} {second}\""), 2),
        _ => (first, 3),
    };
    let filter = |(name, value)| Filter { name, any_of: vec![value], granted: Vec::new() };
    let filters = keys(number).into_iter().take(filters).map(filter).collect();
    Ok(Request { query: Some(Query::parse(&typed, &no_phones)?), filters, limit: 20, ..Request::default() })
}

#[expect(clippy::disallowed_methods, reason = "a benchmark measures real time")]
fn timed_search(index: &Index, request: &Request, millis: &mut Vec<f64>) -> Outcome<Page> {
    let began = Instant::now();
    let page = index.search(request)?;
    millis.push(began.elapsed().as_secs_f64() * 1_000.0);
    Ok(page)
}

fn p95(millis: &mut [f64]) -> f64 {
    millis.sort_by(f64::total_cmp);
    millis[millis.len() * 95 / 100]
}

/// Returns the bounded p95 of all queries.
fn measure_p95(directory: &Path, size: u64) -> Outcome<f64> {
    let index = build_index(directory, size)?;
    let mut bounded = Vec::new();
    let mut full = Vec::new();
    println!("{size} documents: p95 in ms, bounded and full scan");
    for kind in KINDS {
        let first = full.len();
        for number in 0..QUERIES_PER_KIND {
            let request = request(kind, number)?;
            let expected = timed_search(&index, &request, &mut full)?;
            let page = timed_search(&index, &Request { bounded: true, ..request }, &mut bounded)?;
            assert_eq!((page.hits, page.more), (expected.hits, expected.more), "{kind} {number}");
        }
        println!("  {kind:16}{:8.2}{:8.2}", p95(&mut bounded[first..]), p95(&mut full[first..]));
    }
    println!("  {:16}{:8.2}{:8.2}", "all", p95(&mut bounded), p95(&mut full));
    Ok(p95(&mut bounded))
}

fn main() -> Outcome<()> {
    let mut args = std::env::args().skip(1).filter(|arg| !arg.starts_with("--"));
    let directory =
        args.next().map_or_else(|| std::env::temp_dir().join("holdfast-first-page"), PathBuf::from);
    let small = measure_p95(&directory, args.next().map_or(Ok(500_000), |size| size.parse())?)?;
    let large = measure_p95(&directory, args.next().map_or(Ok(5_000_000), |size| size.parse())?)?;
    println!("The bounded p95 grows {:.2} times.", large / small);
    if large > 2.0 * small { Err("expected at most 2 times".into()) } else { Ok(()) }
}
