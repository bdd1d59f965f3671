//! Parses one or more TOML texts as one configuration, and reports every error with file, line and key.

use std::collections::BTreeMap;
use std::fmt;

use holdfast_base::limits;
use toml::de::{DeTable, DeValue};

use super::consistency;
use super::reader::{Findings, Input, Origin, Problem, Section as _, SourceFile, Table};
use super::sections::{Center, flow};
use super::values::{check_nesting, explain_errors};

/// One file.
#[derive(Clone, Copy)]
pub struct Source<'a> {
    /// Its name in errors and warnings.
    pub name: &'a str,
    pub text: &'a str,
}

/// A valid configuration.
#[derive(Clone, Default)]
pub struct ParsedConfig {
    /// Its value, as version 0.
    pub center: Center,
    /// The text of each file with lenient values in their canonical form, which earlier releases require.
    pub texts: Vec<String>,
    /// What works but should be changed, at most [`limits::CONFIG_PROBLEMS_MAX`].
    pub warnings: Vec<Problem>,
    /// The highest level above the floor that a key requires, and the first such key.
    pub(super) highest_level_key: Option<(u32, String)>,
}

/// The texts may hold literal secrets.
impl fmt::Debug for ParsedConfig {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Parsed")
            .field("center", &self.center)
            .field("warnings", &self.warnings)
            .finish_non_exhaustive()
    }
}

/// Reads all files as one new configuration, version 0.
///
/// # Errors
/// All errors, in the order of the files and lines, at most [`limits::CONFIG_PROBLEMS_MAX`].
pub fn parse(sources: &[Source<'_>]) -> Result<Center, Vec<Problem>> {
    read(sources, Origin::New).map(|parsed| parsed.center)
}

/// As [`parse`], with the canonical texts and the warnings.
///
/// # Errors
/// As [`parse`].
pub fn read(sources: &[Source<'_>], origin: Origin) -> Result<ParsedConfig, Vec<Problem>> {
    let mut center = Center::default();
    let mut findings = Findings::new(origin);
    let mut texts = Vec::new();
    for source in sources {
        match parse_toml(source.text) {
            Ok(root) => {
                let file = SourceFile::new(source.name, source.text);
                Table::read(&mut Input::root(&mut findings, &file, &root), "a table", |table| {
                    center.read(table)
                });
            }
            Err(errors) => findings.errors.extend(errors.into_iter().map(|(line, message)| Problem {
                file: source.name.to_owned(),
                line,
                key: String::new(),
                message,
            })),
        }
        texts.push(findings.finish_file(source.text));
    }
    center.mark_messaging_apps();
    center.list_bot_accounts();
    check_across_files(&center, &mut findings);
    let Findings { mut errors, mut warnings, highest_level_key, .. } = findings;
    if errors.is_empty() {
        warnings.truncate(limits::CONFIG_PROBLEMS_MAX);
        return Ok(ParsedConfig { center, texts, warnings, highest_level_key });
    }
    let order: BTreeMap<_, _> =
        sources.iter().enumerate().map(|(index, source)| (source.name, index)).collect();
    errors.sort_by_key(|error| (order.get(error.file.as_str()).copied(), error.line));
    errors.truncate(limits::CONFIG_PROBLEMS_MAX);
    Err(errors)
}

/// The root table, or the syntax errors with their lines.
fn parse_toml(text: &str) -> Result<DeValue<'_>, Vec<(usize, String)>> {
    if text.len() > limits::CONFIG_FILE_BYTES_MAX {
        return Err(vec![(1, format!("the file is larger than {} bytes", limits::CONFIG_FILE_BYTES_MAX))]);
    }
    check_nesting(text).map_err(|error| vec![error])?;
    let (table, errors) = DeTable::parse_recoverable(text);
    if errors.is_empty() {
        Ok(DeValue::Table(table.into_inner()))
    } else {
        Err(explain_errors(text, &errors))
    }
}

fn check_across_files(center: &Center, findings: &mut Findings) {
    flow::check(&center.flows, findings);
    findings.errors.extend(findings.references.check());
    findings.errors.extend(consistency::check(center, findings));
    super::rule_checks::check(center, findings);
    findings.warnings.extend(consistency::warnings(center, findings));
    findings.warnings.extend(super::advice::warnings(center, findings));
    let unused = findings.references.tables("mask").filter(|(name, _)| !center.uses_mask(name));
    findings.errors.extend(unused.map(|(name, location)| {
        let example = format!("masks = [\"card\", \"iban\", \"{name}\"]");
        location.problem(format!("is not used: add it to `masks` of a service, such as {example}"))
    }));
}
