//! `holdfast-backup take` on a full disk and after failures, with stand-ins for the programs that it calls.
//! `tests/interop/machines` runs it against Cassandra.

use std::fs::File;
use std::path::Path;
use std::process::{Command, Output};
use std::time::SystemTime;

const STORE_MIB: u64 = 2;
/// The copy, a compaction and the script's reserve.
const NEEDED_MIB: u64 = 2 * STORE_MIB + 1024;

/// Each stand-in logs its call to `calls`. The call that starts with `$FAIL` runs `$HOW` instead.
const MOCK_PROGRAMS: &str = r#"
log() { echo "$*" >>calls; if [[ $* = "$FAIL"* ]]; then eval "$HOW"; fi; }
df() { if [ "$1" = --output=avail ]; then printf 'Avail\n %s\n' "$FREE"; else command df "$@"; fi; }
cp() { command cp "$@"; log cp; }
sleep() { log sleep; rm pause; }
holdfast() {
  log "$@"
  if [ "$2" = status ]; then echo "End of backup pause:      $(cat pause 2>/dev/null || echo none)"; fi
}
nodetool() {
  log "$@"
  case $1 in
    status) echo 'UN  10.0.0.1  2 MiB  16  100.0%  id  rack1' ;;
    clearsnapshot) rm -rf data/holdfast/*/snapshots ;;
    snapshot) for table in "${TABLES[@]}"; do
        mkdir -p "data/holdfast/$table-1/snapshots/$3"
        echo 2027-01-04T01:00:00Z >"data/holdfast/$table-1/snapshots/$3/manifest.json"
      done
      ln data/holdfast/journal-1/*.db "data/holdfast/journal-1/snapshots/$3" ;;
  esac
}
sync() { :; }
export -f log df cp sleep holdfast nodetool sync
exec bash "$0" take backups key
"#;

/// A machine with a store, and two copies that have expired.
struct Machine(tempfile::TempDir);

impl Machine {
    fn new() -> Self {
        let folder = tempfile::tempdir().expect("a directory");
        let table = folder.path().join("data/holdfast/journal-1");
        std::fs::create_dir_all(&table).expect("created");
        File::create(table.join("1-Data.db")).expect("created").set_len(STORE_MIB << 20).expect("resized");
        for day in [1, 2] {
            let copy = folder.path().join(format!("backups/holdfast-2020010{day}T010000Z"));
            std::fs::create_dir_all(&copy).expect("created");
            File::open(copy).expect("opened").set_modified(SystemTime::UNIX_EPOCH).expect("dated");
        }
        Self(folder)
    }

    fn take_backup(&self, free_mib: u64, (fail, how): (&str, &str)) -> Output {
        let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("deploy/holdfast-backup");
        let mut bash = Command::new("bash");
        bash.args(["-c", MOCK_PROGRAMS]).arg(script).current_dir(self.0.path());
        bash.envs([("DATA", "data"), ("KEEP_DAYS", "7"), ("FAIL", fail), ("HOW", how)]);
        bash.env("FREE", free_mib.to_string()).output().expect("bash runs")
    }

    fn calls(&self) -> String {
        std::fs::read_to_string(self.0.path().join("calls")).expect("calls")
    }

    fn copies(&self) -> Vec<String> {
        let entries = self.0.path().join("backups").read_dir().expect("listed");
        entries.map(|entry| entry.expect("an entry").file_name().display().to_string()).collect()
    }
}

const NO_FAULT: (&str, &str) = ("nothing", "");
const NEWEST_BACKUP: [&str; 1] = ["holdfast-20200102T010000Z"];

#[test]
fn a_backup_without_space_stops_before_it_begins_and_keeps_the_newest_copy() {
    let machine = Machine::new();
    let output = machine.take_backup(NEEDED_MIB - 1, NO_FAULT);
    let error = String::from_utf8_lossy(&output.stderr);
    assert!(!output.status.success() && error.contains("1027 MiB free, but a backup needs 1028"), "{error}");
    assert!(!machine.calls().contains("backup begin"));
    assert_eq!(machine.copies(), NEWEST_BACKUP);
}

#[test]
fn a_failed_backup_leaves_no_copy_snapshot_or_pause() {
    for fault in [("repair", "FREE=1"), ("cp", "return 1"), ("cp", "kill $$"), ("store backup end", "false")]
    {
        let machine = Machine::new();
        assert!(!machine.take_backup(NEEDED_MIB, fault).status.success(), "{fault:?}");
        assert_eq!(machine.copies(), NEWEST_BACKUP, "{fault:?}");
        assert!(!machine.0.path().join("data/holdfast/journal-1/snapshots").exists(), "{fault:?}");
        assert!(machine.calls().ends_with("store backup begin --expires 0s --key-file key\n"), "{fault:?}");
    }
}

#[test]
fn a_backup_waits_for_another_machine_and_replaces_the_expired_copies() {
    let machine = Machine::new();
    std::fs::write(machine.0.path().join("pause"), "2027-01-04T03:00:00Z").expect("written");
    let output = machine.take_backup(NEEDED_MIB, NO_FAULT);
    assert!(output.status.success(), "{output:?}");
    let calls = machine.calls();
    assert!(calls.contains("sleep\nstore status --key-file key\nstore backup begin"), "{calls}");
    assert!(calls.ends_with("store backup end --key-file key\n"), "{calls}");
    let [copy] = &machine.copies()[..] else { panic!("{:?}", machine.copies()) };
    assert!(machine.0.path().join("backups").join(copy).join("journal/1-Data.db").exists());
}
