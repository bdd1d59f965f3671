//! The commands that read workbooks and configuration files.

use std::fs;

use super::genesys::COMPACT_XML;
use super::start;
use crate::support::Node;
use crate::support::node::center;

const WORKBOOK: &[u8] = include_bytes!("../../../../crates/spreadsheet/tests/workbooks/openpyxl.xlsx");

/// Checks the exit code and a part of the output, and returns all of it.
async fn expect_command(node: &Node, command: &str, code: i32, expected: &str) -> String {
    let output = node.run_cli(&command.split(' ').collect::<Vec<_>>()).await;
    let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    assert!(output.status.code() == Some(code) && text.contains(expected), "{command}: {text}");
    text
}

#[tokio::test]
async fn every_kind_is_imported_from_a_workbook() {
    let node = start("[contacts]\nphone_region = 'DE'").await;
    fs::write(node.scratch_dir().join("a.xlsx"), WORKBOOK).unwrap();
    for (command, code, expected) in [
        ("import contacts a.xlsx --dry-run --column C=", 0, "column C (Name): ignored"),
        ("import contacts a.xlsx", 0, "2 new"),
        ("import contacts a.xlsx", 0, "2 unchanged"),
        ("import contacts a.xlsx --sheet Damaged", 1, "row 2, column A (customer)"),
        ("import contacts a.xlsx --sheet Damaged --skip-invalid", 0, "1 imported"),
        ("import agents a.xlsx", 0, "name,password\nkim.lee@example.com,"),
        ("import responses a.xlsx", 0, "1 imported"),
    ] {
        expect_command(&node, command, code, expected).await;
    }
}

#[tokio::test]
async fn the_converter_and_the_replay_read_workbooks() {
    let node = start("").await;
    fs::write(node.scratch_dir().join("a.xlsx"), WORKBOOK).unwrap();
    fs::write(node.scratch_dir().join("a.xml"), COMPACT_XML).unwrap();
    let convert = "records convert ucs a.xml --out archive --service support --agents a.xlsx";
    assert!(!expect_command(&node, convert, 0, "1 converted").await.contains("2001"), "the agent has a name");
    expect_command(&node, "routing replay --csv a.xlsx --agents 1 --customers out.csv", 0, "").await;
    assert_eq!(
        fs::read_to_string(node.scratch_dir().join("out.csv")).unwrap().matches("answered").count(),
        2
    );
}

#[tokio::test]
async fn a_table_in_two_configuration_files_is_an_error_that_names_both() {
    let node = start("").await;
    fs::write(node.scratch_dir().join("center.toml"), center()).unwrap();
    for table in ["[mail]\nsmtp = 'smtp://mail.example.com'\nfrom = 'chat@example.com'", "[contacts]"] {
        for name in ["a.toml", "b.toml"] {
            fs::write(node.scratch_dir().join(name), table).unwrap();
        }
        let output = expect_command(&node, "config check center.toml a.toml b.toml", 2, "b.toml:1").await;
        assert!(output.contains("is already defined in a.toml line 1"), "{output}");
    }
}

#[tokio::test]
async fn inactive_accounts_are_skipped_and_the_unit_is_named() {
    let node = start("").await;
    let file = node.scratch_dir().join("staff.csv");
    let rows = "Name;Email;Role;Status;Suspended\nOld Olaf;olaf@example.com;Administrator;Suspended;\n\
        Al Out;al@example.com;Agent;;TRUE\nKim Lee;kim@example.com;Agent;Offline;false\n";
    fs::write(&file, rows).expect("written");
    let command = format!("import agents {}", file.display());
    let text =
        expect_command(&node, &command, 0, "rows 2, 3: skipped, because the account is suspended").await;
    assert!(text.contains("unit demo: 1 row") && text.contains("1 imported"), "{text}");
    assert!(text.contains("kim@example.com,") && !text.contains("olaf@"), "{text}");
}
