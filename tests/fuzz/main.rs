//! Tests every parser of untrusted bytes (`readers`). A parser must not panic, and any decoded value must
//! stay the same when encoded and decoded again. The tests use two kinds of input: inputs saved from earlier
//! fuzzing, and corrupted copies of the rows that each release stores (`tests/golden`). To search for new
//! inputs, run `cargo xtask fuzz`, which builds and starts the fuzzer in `tests/fuzz/engine`.

mod mutations;
mod readers;

use std::path::{Path, PathBuf};

const CORRUPTED_BYTES_MAX: u64 = 4;
const VARIANTS_PER_ROW: u64 = if cfg!(debug_assertions) { 40 } else { 1_000 };

fn folder(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests").join(name)
}

/// The rows of a file. The last word of each line is one row in hex.
fn read_hex_rows(path: &Path) -> Vec<Vec<u8>> {
    let text = std::fs::read_to_string(path).unwrap_or_default();
    text.lines().filter_map(|line| unhex(line.split_whitespace().last()?)).collect()
}

fn unhex(text: &str) -> Option<Vec<u8>> {
    let digits = text.as_bytes().chunks(2);
    digits.map(|pair| u8::from_str_radix(std::str::from_utf8(pair).ok()?, 16).ok()).collect()
}

fn golden_rows() -> Vec<Vec<u8>> {
    let files = std::fs::read_dir(folder("golden")).expect("cannot list tests/golden");
    let mut paths: Vec<PathBuf> = files.flatten().map(|file| file.path()).collect();
    paths.sort();
    paths.iter().flat_map(|path| read_hex_rows(path)).collect()
}

#[test]
fn saved_fuzzer_inputs_cause_no_failure() {
    let mut count = 0;
    for (name, read) in readers::all() {
        for place in ["fuzz/kept", "fuzz/corpus"] {
            for input in read_hex_rows(&folder(place).join(format!("{name}.hex"))) {
                read(&input);
                count += 1;
            }
        }
    }
    println!("{count} inputs");
}

#[test]
fn damaged_rows_cause_no_panic() {
    let golden = golden_rows();
    assert!(golden.len() > 20, "{} rows", golden.len());
    let mut draw = seeded_rng(1);
    let rounds = if !cfg!(debug_assertions) || std::env::var_os("FULL_SWEEPS").is_some() {
        VARIANTS_PER_ROW
    } else {
        VARIANTS_PER_ROW / 4
    };
    // Skip the fuzz targets that parse text, because they would reject every binary row at the first byte.
    // Only those targets have sample inputs in `mutations::seeds`.
    for (name, read) in readers::all().filter(|(name, _)| mutations::seeds(name).is_empty()) {
        for (row, times) in golden.iter().flat_map(|row| (0..rounds).map(move |time| (row, time))) {
            let mut damaged = row.clone();
            for _ in 0..times % (CORRUPTED_BYTES_MAX + 1) {
                let at = usize::try_from(draw() % damaged.len() as u64).unwrap_or(0);
                damaged[at] = draw() as u8;
            }
            let result = std::panic::catch_unwind(|| read(&damaged));
            assert!(
                result.is_ok(),
                "{name}: {}",
                damaged.iter().map(|byte| format!("{byte:02x}")).collect::<String>()
            );
        }
    }
}

/// The engine is outside the workspace, so only `cargo xtask fuzz` compiles it.
#[test]
fn the_engine_uses_only_items_that_the_readers_declare() {
    let readers = include_str!("readers/mod.rs");
    for path in include_str!("engine/main.rs").split("readers::").skip(1) {
        let name: String = path.chars().take_while(|&next| next.is_alphanumeric() || next == '_').collect();
        let declarations = [format!("pub type {name} "), format!("pub fn {name}(")];
        assert!(declarations.iter().any(|declaration| readers.contains(declaration.as_str())), "{name}");
    }
}

fn seeded_rng(seed: u64) -> impl FnMut() -> u64 {
    let mut state = seed;
    move || {
        state ^= state << 13;
        state ^= state >> 7;
        state ^= state << 17;
        state
    }
}
