//! Runs each target on mutations of its own seeds and corpus. `HOLDFAST_MUTATIONS` sets their number.

use holdfast_channel_adapters::signature::hex;
use holdfast_spreadsheet::{Kind, Options};

use super::{folder, read_hex_rows, readers, seeded_rng};

const DEFAULT_MUTATIONS: usize = 500;

/// Extreme numbers, and characters that change their length when they are normalized.
const INSERTIONS: [&str; 12] =
    ["0", "-", " ", ".", "\"", "999999", "18446744073709551615", "İ", "ß", "\u{301}", "\u{200b}", "📦"];

/// The lines of `seeds/NAME.txt`.
pub fn seeds(name: &str) -> Vec<Vec<u8>> {
    let text = std::fs::read_to_string(folder(&format!("fuzz/seeds/{name}.txt"))).unwrap_or_default();
    text.lines().map(Vec::from).collect()
}

fn mutate(input: &[u8], random: &mut impl FnMut() -> u64) -> Vec<u8> {
    let mut below = |limit: usize| (random() % limit as u64) as usize;
    let mut input = input.to_vec();
    for _ in 0..=below(3) {
        let start = below(input.len() + 1);
        let end = input.len().min(start + 1 + below(12));
        let (end, replacement) = match below(4) {
            0 => (end.min(start + 1), vec![below(256) as u8]),
            1 => (end, Vec::new()),
            2 => (start, input[start..end].to_vec()),
            _ => (start, INSERTIONS[below(INSERTIONS.len())].into()),
        };
        input.splice(start..end, replacement);
    }
    input
}

#[test]
fn no_mutation_of_a_seed_breaks_its_target() {
    let count = std::env::var("HOLDFAST_MUTATIONS")
        .map_or(DEFAULT_MUTATIONS, |count| count.parse().expect("a number"));
    let mut failures = Vec::new();
    for (name, read) in readers::all() {
        let inputs = [seeds(name), read_hex_rows(&folder(&format!("fuzz/corpus/{name}.hex")))].concat();
        let mut random = seeded_rng(1);
        let mutated = inputs.iter().cycle().take(count).map(|input| mutate(input, &mut random));
        let mut all = seeds(name).into_iter().chain(mutated);
        let failure = all.find(|input| std::panic::catch_unwind(|| read(input)).is_err());
        failures.extend(failure.map(|input| format!("{name}: {}", hex(&input))));
    }
    assert!(failures.is_empty(), "fix these, and add them to tests/fuzz/kept:\n{}", failures.join("\n"));
}

#[test]
fn the_webhook_seeds_reach_the_parser_of_every_provider() {
    let counts: Vec<_> =
        seeds("webhooks").iter().map(|seed| readers::channels::webhook_event_counts(seed)).collect();
    assert!(counts.iter().all(|seed| seed.iter().any(|count| *count > 0)), "{counts:?}");
    assert!((0..counts[0].len()).all(|provider| counts.iter().any(|seed| seed[provider] > 0)), "{counts:?}");
}

#[test]
fn the_workbook_seeds_reach_the_cells() {
    for seed in seeds("workbooks") {
        let file = readers::imports::workbook(&seed);
        let sheet = holdfast_spreadsheet::read(&file, Kind::Contacts, &Options::default());
        assert_eq!(sheet.expect("a workbook").rows.len(), 1);
    }
}
