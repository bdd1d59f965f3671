//! Keeps the released log targets, in filters and in printed lines, whichever crate a module is in.

use std::io::{self, Write};

use tracing::Metadata;
use tracing_subscriber::fmt::MakeWriter;

/// The prefix of a crate's module paths, and the prefix of its released targets.
const PREFIXES: [(&str, &str); 5] = [
    ("holdfast_store::", "holdfast_core::"),
    ("holdfast_shard_api::", "holdfast_core::shard::"),
    ("holdfast_shard::", "holdfast_core::shard::"),
    ("holdfast_outbound::", "holdfast::"),
    ("holdfast_api::", "holdfast::edge::"),
];

/// Adds to a filter the same directives by module path. `holdfast::` also stands for `holdfast_core::`.
pub(super) fn expand(filter: &str) -> String {
    let filter = format!("{},{filter}", filter.replace("holdfast::", "holdfast_core::"));
    let directives = filter.split(',').map(str::trim);
    let mut directives: Vec<_> =
        directives.map(|text| text.split_at(text.find(['[', '=']).unwrap_or(text.len()))).collect();
    // Several targets can cover a whole crate. The last directive wins, so it must be the most specific.
    directives.sort_by_key(|(target, _)| target.len());
    let mut added = String::new();
    for (target, rest) in directives {
        for (actual, released) in PREFIXES {
            let covers_crate = released.starts_with(target) && !actual.starts_with(target);
            if let Some(module) = target.strip_prefix(released).or(covers_crate.then_some("")) {
                added.extend([actual, module, rest, ","]);
            }
        }
    }
    added + &filter
}

/// Prints each line with its released target.
pub(super) struct Released<M>(pub(super) M);

impl<'a, M: MakeWriter<'a>> MakeWriter<'a> for Released<M> {
    type Writer = Line<M::Writer>;

    fn make_writer(&'a self) -> Self::Writer {
        Line { out: self.0.make_writer(), rename: None }
    }

    fn make_writer_for(&'a self, metadata: &Metadata<'_>) -> Self::Writer {
        let target = metadata.target();
        let rename = PREFIXES.iter().find_map(|(actual, released)| {
            target.strip_prefix(actual).map(|module| (target.to_owned(), format!("{released}{module}")))
        });
        Line { out: self.0.make_writer(), rename }
    }
}

/// Receives one formatted line, in one write.
pub(super) struct Line<W> {
    out: W,
    rename: Option<(String, String)>,
}

impl<W: Write> Write for Line<W> {
    fn write(&mut self, line: &[u8]) -> io::Result<usize> {
        match &self.rename {
            Some((actual, released)) => {
                self.out.write_all(String::from_utf8_lossy(line).replace(actual, released).as_bytes())?;
            }
            None => self.out.write_all(line)?,
        }
        Ok(line.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.out.flush()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TARGETS: [&str; 5] = [
        "holdfast_core::store::rows",
        "holdfast_core::shard::config",
        "holdfast_core::shard::worker",
        "holdfast::files",
        "holdfast::edge::live",
    ];

    fn printed(filter: &str) -> String {
        let file = tempfile::NamedTempFile::new().unwrap();
        let lines = tracing_subscriber::fmt().json().with_writer(Released(file.reopen().unwrap()));
        tracing::subscriber::with_default(lines.with_env_filter(expand(filter)).finish(), || {
            tracing::debug!(target: "holdfast_store::store::rows", "a");
            tracing::debug!(target: "holdfast_shard_api::config", "a");
            tracing::debug!(target: "holdfast_shard::worker", "a");
            tracing::debug!(target: "holdfast_outbound::files", "a");
            tracing::debug!(target: "holdfast_api::live", "a");
        });
        std::fs::read_to_string(file.path()).unwrap()
    }

    #[test]
    fn released_filters_select_lines_with_released_targets() {
        for (filter, expected) in [
            ("info", [0, 0, 0, 0, 0]),
            ("info,holdfast=debug", [1, 1, 1, 1, 1]),
            ("holdfast_core=debug", [1, 1, 1, 0, 0]),
            ("info,holdfast::shard=debug,holdfast::edge=debug", [0, 1, 1, 0, 1]),
            ("holdfast::shard=off,holdfast_core=debug", [1, 0, 0, 0, 0]),
            ("debug,holdfast_core::shard::config=error,holdfast::edge::live=warn", [1, 0, 1, 1, 0]),
            ("holdfast::store,holdfast::files", [1, 0, 0, 1, 0]),
        ] {
            let lines = printed(filter);
            let counts = TARGETS.map(|target| lines.matches(&format!(r#""target":"{target}""#)).count());
            assert_eq!(counts, expected, "{filter}");
        }
    }
}
