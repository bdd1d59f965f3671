//! Extracts a program's command lines from code blocks and help examples, and checks each line with the
//! program's argument parser. Nothing is run.

use clap::{Command, Parser};

const COMMAND_TERMINATORS: [&str; 6] = [";", "&&", "||", "|", "&", ">"];

pub fn code_blocks(text: &str) -> String {
    let blocks = text.split("\n```").skip(1).step_by(2);
    blocks.map(|block| block.split_once('\n').map_or("", |(_, code)| code)).collect::<Vec<_>>().join("\n")
}

/// Returns an error message for each command line in `text` that the parser rejects. Checks only the commands
/// that start with the words in `program`, such as `cargo xtask`. The parser receives the last word of
/// `program` as the program name.
pub fn parse_errors<P: Parser>(program: &[&str], (location, text): (&str, &str)) -> Vec<String> {
    let parse_error = |call: Vec<String>| {
        let error = P::try_parse_from(&call[program.len() - 1..]).err().filter(clap::Error::use_stderr)?;
        Some(format!("{location}: `{}`: {}", call.join(" "), error.to_string().lines().next()?))
    };
    // Skip commands that use shell variables, because the values are unknown.
    let is_literal = |call: &Vec<String>| !call.iter().any(|word| word.starts_with('$'));
    find_commands(text, program).into_iter().filter(is_literal).filter_map(parse_error).collect()
}

pub fn help_example_errors<P: Parser>(program: &[&str], command: &Command) -> Vec<String> {
    let help = command.get_after_help().map(ToString::to_string).unwrap_or_default();
    let own = parse_errors::<P>(program, (&format!("{} --help", command.get_name()), &help));
    own.into_iter()
        .chain(command.get_subcommands().flat_map(|below| help_example_errors::<P>(program, below)))
        .collect()
}

/// Finds the commands in `text` that start with `program`, and splits them into words by shell rules.
fn find_commands(text: &str, program: &[&str]) -> Vec<Vec<String>> {
    text.replace("\\\n", " ").lines().flat_map(|line| commands_in_line(line, program)).collect()
}

fn commands_in_line(line: &str, program: &[&str]) -> Vec<Vec<String>> {
    let words = shlex::split(&line.replace("; ", " ; ")).unwrap_or_default();
    let within = words.iter().filter_map(|word| word.strip_prefix("$(")?.strip_suffix(')'));
    let mut calls: Vec<_> = within.flat_map(|line| commands_in_line(line, program)).collect();
    for command in words.split(|word| COMMAND_TERMINATORS.contains(&word.as_str())) {
        // Skip leading variable assignments.
        let call: Vec<String> = command.iter().skip_while(|word| word.contains('=')).cloned().collect();
        if call.len() >= program.len() && call.iter().zip(program).all(|(word, name)| word == name) {
            calls.push(call);
        }
    }
    calls
}

#[test]
fn commands_are_split_as_a_shell_splits_them() {
    let text = "text holdfast a\n```sh\nA=1 holdfast b 'c d' \\\n  --e  # holdfast f\neval \"$(holdfast g)\"; holdfast h > i\nholdfast: j\n```\nholdfast k\n";
    let found = find_commands(&code_blocks(text), &["holdfast"]);
    let found: Vec<_> = found.iter().map(|call| call[1..].join("|")).collect();
    assert_eq!(found, ["b|c d|--e", "g", "h"]);
}
