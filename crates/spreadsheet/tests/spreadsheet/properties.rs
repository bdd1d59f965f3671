//! Seeded property tests.

use holdfast_spreadsheet::{Kind, Options, Row, read};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};

use super::{sheet, utf16};

const PIECES: &[&[u8]] = &[
    b"name",
    b"email",
    b"text.de",
    b"skills",
    b"roles",
    b"sep=",
    b",",
    b";",
    b"\t",
    b"\"",
    b"\r",
    b"\n",
    b"=",
    b"'",
    b":",
    b"3",
    b".0",
    b" ",
    b"A",
    b"\0",
    b"\xff\xfe",
    b"\xc3",
    b"\xbc",
    b"\xcc\x88",
    b"\xef\xbb\xbf",
];

fn seeded_config() -> Config {
    Config { cases: 200, rng_seed: RngSeed::Fixed(48), failure_persistence: None, ..Config::default() }
}

proptest! {
    #![proptest_config(seeded_config())]

    #[test]
    fn any_table_survives_any_way_of_saving(
        texts in prop::collection::vec("[a-zäß日][a-z,;|\"\t\n 🙂]{0,12}[a-z]", 1..6),
        separator in prop::sample::select(vec![",", ";", "\t"]),
        line_end in prop::sample::select(vec!["\n", "\r\n", "\r"]),
        (titles, gaps, is_utf16) in (0..4_u32, 0..3_u32, any::<bool>()),
    ) {
        let mut file = "Responses\n".repeat(titles as usize) + &format!("name{separator}text\n");
        let mut expected = Vec::new();
        for (index, text) in (1..).zip(&texts) {
            file += &"\n".repeat(gaps as usize);
            file += &format!("r{index}{separator}\"{}\"\n", text.replace('"', "\"\""));
            expected.push((titles + 1 + index * (gaps + 1), Some(text.as_str())));
        }
        let file = file.replace('\n', line_end);
        let sheet = sheet(Kind::Responses, if is_utf16 { utf16(&format!("\u{feff}{file}"), u16::to_le_bytes) } else { file.into() });
        let found: Vec<_> = sheet.rows.iter().map(|row| (row.number, row.get("text"))).collect();
        prop_assert_eq!(found, expected);
    }

    #[test]
    fn valid_rows_of_any_file_are_already_normal(
        pieces in prop::collection::vec(prop::sample::select(PIECES), 0..40),
        header in prop::sample::select(vec!["", "name,skills,roles,text,email\n"]),
        kind in prop::sample::select(vec![Kind::Agents, Kind::Contacts, Kind::Responses]),
    ) {
        let file = [header.as_bytes(), &pieces.concat()].concat();
        let rows = read(&file, kind, &Options::default()).map(|sheet| sheet.rows).unwrap_or_default();
        for row in rows.into_iter().filter(Row::is_valid) {
            prop_assert_eq!(Row::new(kind, row.number, row.values.clone()), row);
        }
    }
}
