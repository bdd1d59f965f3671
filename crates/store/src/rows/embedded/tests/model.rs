//! Compares random writes and reads with an ordered map, while the log is being flushed to the database.

use std::collections::BTreeMap;
use std::ops::Bound;

use bytes::Bytes;

use super::disk::{Disk, SeededRng};
use super::powercut::options;
use super::*;
use crate::rows::contract::{delete_at, put, whole_partition};
use crate::rows::{Page, Row, Slice, Table};

type Model = BTreeMap<Vec<u8>, Vec<u8>>;

fn expected(model: &Model, slice: &Slice) -> Page {
    let from = slice.from.to_vec();
    let to = slice.to.as_ref().map_or(Bound::Unbounded, |to| Bound::Excluded(to.to_vec()));
    if slice.to.as_ref().is_some_and(|to| to[..] <= from[..]) {
        return Page::default();
    }
    let mut rows: Vec<_> = model.range((Bound::Included(from), to)).collect();
    if slice.reverse {
        rows.reverse();
    }
    let mut page = Page::default();
    let mut bytes = 0;
    for (key, value) in rows {
        bytes += key.len() + value.len();
        if page.rows.len() == slice.limit || (!page.rows.is_empty() && bytes > slice.bytes_max) {
            page.has_more = true;
            break;
        }
        page.rows.push(Row { clustering: key.clone().into(), value: value.clone().into() });
    }
    page
}

fn key(rng: &mut SeededRng) -> Bytes {
    let length = 1 + rng.index(2);
    (0..length).map(|_| u8::try_from(rng.below(16)).unwrap()).collect()
}

async fn write(fixture: &Fixture, model: &mut Model, rng: &mut SeededRng, partition: &Bytes) {
    let mut mutations = Vec::new();
    for _ in 0..=rng.below(8) {
        let key = key(rng);
        if rng.one_in(2) {
            model.remove(&key[..]);
            mutations.push(delete_at(Table::Journal, partition, &key, 1));
        } else {
            let value = vec![u8::try_from(rng.below(256)).unwrap(); rng.index(300)];
            mutations.push(put(Table::Journal, partition, &key, &value));
            model.insert(key.to_vec(), value);
        }
    }
    fixture.write(mutations).await;
}

#[tokio::test]
async fn reads_match_an_in_memory_model() {
    for seed in 0..6 {
        let mut rng = SeededRng::new(seed);
        let store = open_at(Box::new(Disk::new()), options()).unwrap();
        let fixture = fixture(&store);
        let partition = Bytes::from_static(b"p");
        let mut model = Model::new();
        for step in 0..500 {
            write(&fixture, &mut model, &mut rng, &partition).await;
            let slice = Slice {
                from: if rng.one_in(2) { key(&mut rng) } else { Bytes::new() },
                to: rng.one_in(2).then(|| key(&mut rng)),
                limit: 1 + rng.index(20),
                bytes_max: 1 + rng.index(4_000),
                reverse: rng.one_in(2),
                ..whole_partition(Table::Journal, &partition)
            };
            let page = fixture.read(slice.clone()).await;
            assert_eq!(page, expected(&model, &slice), "seed {seed}, step {step}, {slice:?}");
        }
        assert!(store.stats().checkpoints.load(Ordering::Relaxed) > 10);
    }
}
