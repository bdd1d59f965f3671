//! Every `holdfast` command in the documentation and in `--help` examples parses. The commands are not run.

use clap::CommandFactory as _;
use holdfast::cli::Cli;

use super::shell::{code_blocks, help_example_errors, parse_errors};
use crate::tidy::tree::{Tree, expect_none};

const PROGRAM: [&str; 1] = ["holdfast"];

fn check(tree: &Tree) -> Vec<String> {
    tree.with_suffix(".md")
        .flat_map(|file| parse_errors::<Cli>(&PROGRAM, (&file.path, &code_blocks(&file.text))))
        .collect()
}

#[test]
fn every_command_in_the_documents_parses() {
    expect_none(&check(Tree::repository()));
}

#[test]
fn every_help_example_parses() {
    expect_none(&help_example_errors::<Cli>(&PROGRAM, &Cli::command()));
}

#[test]
fn an_unknown_option_is_found() {
    let text = "\n```\nholdfast serve --data x\nholdfast serve --dota x\n```\n";
    assert_eq!(check(&Tree::from_files(&[("docs/a.md", text)])).len(), 1);
}
