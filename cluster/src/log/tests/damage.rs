//! Recovery from torn writes and corruption at every byte.

use std::fs::OpenOptions;
use std::os::unix::fs::FileExt;

use super::super::{DirLock, Identity, Op, OpenError, Wal};
use super::{copy, open, open_error, put, segment_files};

/// A log of three commits, and the start and end offsets of the last.
fn three_commits() -> (tempfile::TempDir, u64, u64) {
    let dir = tempfile::tempdir().unwrap();
    let (mut segments, _) = open(dir.path());
    segments.commit(&[Op::Vote(vec![1, 2, 3]), put(1)]).unwrap();
    segments.commit(&[put(2), put(3)]).unwrap();
    let begins = segments.write_offset();
    segments.commit(&[Op::Vote(vec![4]), put(4), put(5)]).unwrap();
    let ends = segments.write_offset();
    (dir, begins, ends)
}

#[test]
fn a_commit_torn_at_any_byte_is_discarded_and_the_log_stays_usable() {
    let (dir, begins, ends) = three_commits();
    for cut in begins..ends {
        for zeroed in [false, true] {
            let dir = copy(dir.path());
            let file = OpenOptions::new().write(true).open(&segment_files(dir.path())[0]).unwrap();
            let length = file.metadata().unwrap().len();
            file.set_len(cut).unwrap();
            if zeroed {
                file.set_len(length).unwrap();
            }
            let (mut segments, found) = open(dir.path());
            let entries: Vec<u64> = found.entries.keys().copied().collect();
            assert_eq!(
                (entries, found.vote),
                (vec![1, 2, 3], Some(vec![1, 2, 3])),
                "cut at {cut}, zeroed: {zeroed}"
            );
            segments.commit(&[put(4)]).unwrap();
            drop(segments);
            assert_eq!(open(dir.path()).1.entries.len(), 4, "cut at {cut}, zeroed: {zeroed}");
        }
    }
}

#[test]
fn a_commit_with_only_its_tail_on_disk_is_discarded() {
    let (dir, begins, ends) = three_commits();
    for written_from in begins + 1..ends {
        let dir = copy(dir.path());
        let file = OpenOptions::new().write(true).open(&segment_files(dir.path())[0]).unwrap();
        file.write_all_at(&vec![0; usize::try_from(written_from - begins).unwrap()], begins).unwrap();
        let (mut segments, found) = open(dir.path());
        assert_eq!(found.entries.len(), 3, "written from {written_from}");
        segments.commit(&[put(4)]).unwrap();
        drop(segments);
        let found = open(dir.path()).1;
        assert_eq!(
            (found.entries.len(), found.vote),
            (4, Some(vec![1, 2, 3])),
            "written from {written_from}"
        );
    }
}

#[test]
fn torn_data_does_not_reappear_after_later_commits() {
    let (dir, begins, ends) = three_commits();
    let file = OpenOptions::new().write(true).open(&segment_files(dir.path())[0]).unwrap();
    file.write_all_at(&[0], begins).unwrap();
    file.write_all_at(&[7; 300], ends).unwrap();
    let (mut segments, _) = open(dir.path());
    segments.commit(&[Op::Committed(vec![1])]).unwrap();
    // Forces a rollover, so that the torn data would no longer be at the end of the log.
    segments.commit(&[Op::Vote(vec![2; 4000])]).unwrap();
    drop(segments);
    assert_eq!(segment_files(dir.path()).len(), 2);
    let found = open(dir.path()).1;
    assert_eq!((found.entries.len(), found.committed, found.vote), (3, Some(vec![1]), Some(vec![2; 4000])));
}

#[test]
fn corruption_before_the_last_commit_is_reported_with_its_path_and_remedy() {
    let (dir, begins, _) = three_commits();
    for at in 0..begins {
        let dir = copy(dir.path());
        let path = segment_files(dir.path()).remove(0);
        let file = OpenOptions::new().read(true).write(true).open(&path).unwrap();
        let mut byte = [0];
        file.read_exact_at(&mut byte, at).unwrap();
        file.write_all_at(&[byte[0] ^ 0x10], at).unwrap();
        let error = open_error(dir.path());
        let message = error.to_string();
        assert!(matches!(error, OpenError::Damaged { .. }), "{message}");
        assert!(message.contains(path.to_str().unwrap()) && message.contains("joins again"), "{message}");
    }
}

#[test]
fn a_missing_segment_is_reported_as_damage() {
    let dir = tempfile::tempdir().unwrap();
    let (mut segments, _) = open(dir.path());
    (1..200).for_each(|index| segments.commit(&[put(index)]).unwrap());
    drop(segments);
    let all = segment_files(dir.path());
    assert!(all.len() > 3, "{all:?}");
    for missing in &all[..all.len() - 1] {
        let dir = copy(dir.path());
        std::fs::remove_file(dir.path().join(missing.file_name().unwrap())).unwrap();
        assert!(matches!(open_error(dir.path()), OpenError::Damaged { .. }), "without {missing:?}");
    }
}

#[test]
fn a_crash_during_a_rollover_loses_nothing() {
    let dir = tempfile::tempdir().unwrap();
    let (mut segments, _) = open(dir.path());
    segments.commit(&[Op::Vote(vec![9]), put(1)]).unwrap();
    drop(segments);
    for length in [0, 5, 100, 4096] {
        std::fs::write(dir.path().join("00000000000000000002.wal"), vec![0; length]).unwrap();
        let (mut segments, found) = open(dir.path());
        assert_eq!((found.entries.len(), found.vote), (1, Some(vec![9])));
        assert_eq!(segment_files(dir.path()).len(), 1);
        segments.commit(&[Op::Vote(vec![9])]).unwrap();
    }
}

#[test]
fn a_directory_has_one_process_and_one_identity() {
    let dir = tempfile::tempdir().unwrap();
    let lock = DirLock::acquire(dir.path()).unwrap();
    assert!(matches!(DirLock::acquire(dir.path()), Err(OpenError::InUse(_))));
    let generated = Identity::open(dir.path()).unwrap();
    assert_eq!(Identity::open(dir.path()).unwrap(), generated);
    let belonging = Identity { cluster: Some(7), ..generated };
    belonging.save(dir.path()).unwrap();
    assert_eq!(Identity::open(dir.path()).unwrap(), belonging);
    let other = tempfile::tempdir().unwrap();
    assert_ne!(Identity::open(other.path()).unwrap().member, generated.member);
    drop(Wal::open(lock).unwrap());
}

#[test]
fn a_damaged_or_lost_identity_is_not_regenerated() {
    let (dir, _, _) = three_commits();
    assert!(matches!(Identity::open(dir.path()), Err(OpenError::Damaged { .. })));
    let dir = tempfile::tempdir().unwrap();
    Identity::open(dir.path()).unwrap();
    let path = dir.path().join("identity");
    let mut bytes = std::fs::read(&path).unwrap();
    bytes[2] ^= 1;
    std::fs::write(&path, bytes).unwrap();
    assert!(matches!(Identity::open(dir.path()), Err(OpenError::Damaged { .. })));
}
