//! The index on disk: restarts, damage, deletion and purging.

use std::fs;
use std::path::{Path, PathBuf};

use holdfast_encryption::keys::Key;
use holdfast_search::{
    Cipher, DiscardReason, Document, IndexError, OpenedIndex, Replica, Request, Writer, read_chunk,
};

use crate::support::{Fixture, OWNER, document, german_phone_terms, id};

fn files(directory: &Path) -> Vec<PathBuf> {
    fs::read_dir(directory).unwrap().map(|entry| entry.unwrap().path()).collect()
}

fn file(directory: &Path, extension: &str) -> PathBuf {
    files(directory).into_iter().find(|path| path.extension().is_some_and(|it| it == extension)).unwrap()
}

/// Changes the files of a closed index with one document, and returns why it was discarded.
fn discarded_after(owner: &str, change: impl FnOnce(&Path)) -> Option<DiscardReason> {
    let Fixture { writer, directory } = Fixture::with([document(1, &["some words"])]);
    drop(writer);
    fs::write(directory.path().join("store.redb"), "other data").unwrap();
    change(directory.path());
    let OpenedIndex { mut writer, payload, discarded } = Writer::open(directory.path(), owner, None).unwrap();
    assert_eq!(payload, None);
    writer.put(&document(2, &["words"]), &german_phone_terms).unwrap();
    writer.commit("new").unwrap();
    assert_eq!(fs::read(directory.path().join("store.redb")).unwrap(), b"other data");
    assert_eq!(Fixture { writer, directory }.find("words"), [2]);
    discarded
}

#[test]
fn only_committed_changes_survive_a_restart() {
    let Fixture { mut writer, directory } = Fixture::with([Document { version: 7, ..document(1, &["old"]) }]);
    writer.put(&Document { version: 8, ..document(1, &["new"]) }, &german_phone_terms).unwrap();
    assert_eq!(writer.version(&id(1)).unwrap(), Some(8));
    assert!(matches!(Writer::open(directory.path(), OWNER, None), Err(IndexError::Locked)));
    drop(writer);
    let OpenedIndex { writer, payload, discarded } = Writer::open(directory.path(), OWNER, None).unwrap();
    assert_eq!((payload.as_deref(), discarded), (Some("position"), None));
    assert_eq!((writer.version(&id(1)).unwrap(), writer.version(&id(2)).unwrap()), (Some(7), None));
    assert_eq!(Fixture { writer, directory }.find("old"), [1]);
}

#[test]
fn a_damaged_index_is_replaced() {
    let changes: [fn(&Path); 5] = [
        |directory| fs::write(directory.join("meta.json"), "{").unwrap(),
        |directory| fs::remove_file(directory.join(".managed.json")).unwrap(),
        |directory| fs::remove_file(file(directory, "term")).unwrap(),
        |directory| fs::write(file(directory, "idx"), "").unwrap(),
        |directory| {
            let mut bytes = fs::read(file(directory, "pos")).unwrap();
            bytes[1] ^= 1;
            fs::write(file(directory, "pos"), bytes).unwrap();
        },
    ];
    for (index, change) in changes.into_iter().enumerate() {
        assert!(matches!(discarded_after(OWNER, change), Some(DiscardReason::Damaged(_))), "change {index}");
    }
}

#[test]
fn a_foreign_index_is_replaced() {
    assert_eq!(discarded_after("another cluster", |_| {}), Some(DiscardReason::OtherOwner));
    let from_later_release = |directory: &Path| {
        let meta = fs::read_to_string(directory.join("meta.json")).unwrap();
        fs::write(directory.join("meta.json"), meta.replace(r#"\"format\":"#, r#"\"format\":9"#)).unwrap();
    };
    assert_eq!(discarded_after(OWNER, from_later_release), Some(DiscardReason::OtherFormat));
}

#[test]
fn a_purge_removes_deleted_terms_from_the_files() {
    let mut fixture =
        Fixture::with((0..9).map(|number| document(number, &["kept"])).chain([document(9, &["qzjxvw"])]));
    fixture.add((10..19).map(|number| document(number, &["kept"])).chain([document(9, &["qzjxvw"])]));
    let terms = |fixture: &Fixture| -> Vec<String> {
        let index = tantivy::Index::open_in_dir(fixture.directory.path()).unwrap();
        let mut terms = Vec::new();
        for segment in index.reader().unwrap().searcher().segment_readers() {
            let field = segment.inverted_index(index.schema().get_field("text").unwrap()).unwrap();
            let mut stream = field.terms().stream().unwrap();
            while stream.advance() {
                terms.push(String::from_utf8(stream.key().to_vec()).unwrap());
            }
        }
        terms
    };
    assert!(fixture.writer.delete(&id(9)).unwrap());
    fixture.add([]);
    assert!(fixture.find("qzjxvw").is_empty());
    assert_eq!(terms(&fixture), ["kept", "qzjxvw", "kept", "qzjxvw"]);
    let old_files = files(fixture.directory.path());

    fixture.writer.start_purge().unwrap();
    while !fixture.writer.poll_purge().unwrap() {
        std::thread::yield_now();
    }
    assert_eq!(terms(&fixture), ["kept", "kept"]);
    assert!(
        old_files
            .iter()
            .all(|path| !path.exists() || path.extension().is_some_and(|it| it == "json" || it == "lock"))
    );
    assert_eq!(fixture.find("kept").len(), 18);
}

#[test]
fn old_documents_are_deleted_by_time() {
    let mut fixture =
        Fixture::with((0..4).map(|number| Document { time: number as u64, ..document(number, &["word"]) }));
    assert!(fixture.writer.delete_before(2).unwrap());
    fixture.add([]);
    assert_eq!(fixture.find("word"), [3, 2]);
    assert!(!fixture.writer.delete_before(2).unwrap());
    assert!(fixture.writer.delete_before(u64::MAX).unwrap());
    fixture.add([]);
    assert_eq!(fixture.search(&Request::default()).total, 0);
}

#[test]
fn a_copy_reads_and_writes_only_the_files_of_segments() {
    let directory = tempfile::tempdir().unwrap();
    let folder = format!("{}.x", "0".repeat(32));
    let replica = Replica::create_empty(directory.path()).unwrap();
    fs::create_dir(directory.path().join(&folder)).unwrap();
    for name in ["store.redb", "meta.json", &format!("{folder}/../other.idx")] {
        fs::write(directory.path().join(name), "other data").unwrap();
        assert!(
            read_chunk(directory.path(), name, 0).is_err() && replica.append(name, b"x").is_err(),
            "{name}"
        );
    }
}

#[test]
fn an_encrypted_index_is_searched_purged_and_opened_only_with_its_key() {
    let cipher = |number| Cipher::from(Key::from_bytes(&[number; 32]).unwrap().index_cipher());
    let directory = tempfile::tempdir().unwrap();
    let writer = Writer::open(directory.path(), OWNER, Some(&cipher(1))).unwrap().writer;
    let mut fixture = Fixture { writer, directory };
    // The files have many chunks.
    let text =
        |number: usize| (0..40).map(|at| format!("w{}", number * 7 + at)).collect::<Vec<_>>().join(" ");
    fixture.add((0..600).map(|number| document(number, &[&text(number)])));
    fixture.writer.delete(&id(500)).unwrap();
    fixture.add([]);
    fixture.writer.start_purge().unwrap();
    while !fixture.writer.poll_purge().unwrap() {}
    let Fixture { writer, directory } = fixture;
    drop(writer);
    assert!(file(directory.path(), "idx").metadata().unwrap().len() > 20_000);

    let writer = Writer::open(directory.path(), OWNER, Some(&cipher(1))).unwrap().writer;
    let fixture = Fixture { writer, directory };
    let mut found = fixture.find("\"w3500 w3501\"");
    found.sort_unstable();
    assert_eq!(found, [495, 496, 497, 498, 499]);
    let Fixture { writer, directory } = fixture;
    drop(writer);
    let opened = Writer::open(directory.path(), OWNER, Some(&cipher(2))).unwrap();
    assert!(matches!(opened.discarded, Some(DiscardReason::Damaged(_))));
}
