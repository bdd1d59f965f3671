//! Pins what a configuration yields: errors, warnings, canonical text, export and diff. A new
//! key changes none of it. `HOLDFAST_BLESS=1` rewrites the `.snap` files.

use crate::center::{Origin, ParsedConfig, Problem, Source, diff, export, read};

const LEVEL_1: &str = include_str!("level1.toml");
const LEVEL_2: &str = include_str!("level2.toml");
const CASES: &str = include_str!("cases.txt");
const BASE: &str = "[unit.u]\ntitle = \"U\"\n[queue.q]\nunit = \"u\"\n";

#[track_caller]
fn assert_snapshot(name: &str, actual: &str) {
    let path = format!("{}/src/center/tests/snapshots/{name}.snap", env!("CARGO_MANIFEST_DIR"));
    if std::env::var_os("HOLDFAST_BLESS").is_some() {
        std::fs::write(&path, actual).unwrap();
    }
    let expected = std::fs::read_to_string(&path).unwrap();
    let difference = expected.lines().zip(actual.lines()).find(|(expected, actual)| expected != actual);
    assert!(expected == actual, "{path} differs (expected, actual): {difference:#?}");
}

fn read_files(texts: &[&str], origin: Origin) -> Result<ParsedConfig, Vec<Problem>> {
    let sources = ["a.toml", "b.toml", "c.toml"].into_iter().zip(texts);
    read(&sources.map(|(name, text)| Source { name, text }).collect::<Vec<_>>(), origin)
}

/// Sorted, and without the lists of allowed keys, which grow.
fn format_problems(severity: &str, mut problems: Vec<Problem>) -> String {
    problems.sort();
    let line = |problem: &Problem| {
        let text = problem.to_string();
        format!("{severity}: {}\n", text.split(" Allowed: ").next().unwrap())
    };
    problems.iter().map(line).collect()
}

fn report(texts: &[&str], origin: Origin) -> String {
    let parsed = match read_files(texts, origin) {
        Ok(parsed) => parsed,
        Err(errors) => return format_problems("error", errors),
    };
    let mut report = format_problems("warning", parsed.warnings);
    for (written, canonical) in texts.concat().lines().zip(parsed.texts.concat().lines()) {
        if written != canonical {
            report += &format!("canonical: {canonical}\n");
        }
    }
    report + &export(&parsed.center)
}

#[test]
fn every_key_of_levels_1_and_2() {
    assert_snapshot("level2", &report(&[LEVEL_1, LEVEL_2], Origin::New));
}

#[test]
fn level_3_keys_alternative_spellings_and_mistakes() {
    let base = export(&read_files(&[BASE], Origin::New).unwrap().center);
    let mut snapshot = String::new();
    for case in CASES.split("\n== ").skip(1) {
        let (title, files) = case.split_once('\n').unwrap();
        let texts: Vec<&str> = [BASE].into_iter().chain(files.split("\n--\n")).collect();
        let [new, stored] = [Origin::New, Origin::Stored].map(|origin| {
            let report = report(&texts, origin);
            base.split_inclusive("\n\n").fold(report, |report, table| report.replacen(table, "", 1))
        });
        snapshot += &format!("== {title}\n{new}");
        if stored != new {
            snapshot += &format!("-- when stored\n{stored}");
        }
    }
    assert_snapshot("cases", &snapshot);
}

#[test]
fn differences() {
    let edits = [
        ("-one", "-two"),
        ("=one", "=two"),
        (":one", ":two"),
        ("\\none", "\\ntwo"),
        ("b25l", "dHdv"),
        ("1111", "2222"),
        ("AAAA", "BBBB"),
        ("\"shared-secret\"", "\"file:key\""),
        ("client-secret", "other"),
        ("title = \"Desk\"\n", ""),
        ("capacity = 4", "capacity = 5"),
        ("\"17h\"", "\"18h\""),
        ("\"Story\"", "\"Details\""),
        ("scan = \"try\"\n", ""),
        ("bot_masks = []", "title = \"App\""),
        ("\"mobile\"", "\"genesys\""),
        ("\"note\"", "\"memo\""),
        ("\"Bye\"", "\"Goodbye\""),
        ("kind = \"rasa\"", "kind = \"lex\"\nregion = \"r\""),
    ];
    let edited = [LEVEL_1, LEVEL_2].map(|text| {
        let edit = |text: String, (from, to): &(&str, &str)| text.replace(from, to);
        edits.iter().fold(text.to_owned(), edit)
    });
    let [small, full, edited] = [&[BASE][..], &[LEVEL_1, LEVEL_2], &[edited[0].as_str(), &edited[1]]]
        .map(|texts| read_files(texts, Origin::New).unwrap().center);
    let changes = diff(&small, &full).into_iter().chain(diff(&full, &edited));
    assert_snapshot("diff", &changes.map(|change| format!("{change}\n")).collect::<String>());
}
