//! Reads which recipients a delivery report is about.

use crate::mime::{Head, Part};
use crate::relay::sender_in;

const RECIPIENTS_MAX: usize = 16;

pattern!(ORIGINAL = r"(?im)^original-recipient:(?:[^;\n]*;)?\s*(\S+)");
pattern!(FINAL = r"(?im)^final-recipient:(?:[^;\n]*;)?\s*(\S+)");
pattern!(NO_FAILURE = r"(?im)^action: *(delayed|delivered|relayed|expanded)");

/// The addresses as we wrote them, if the report has those. A forwarding mailbox changes the final one.
pub(crate) fn failed_recipients(head: &Head, parts: &[&Part<'_>]) -> Vec<String> {
    let report = parts.iter().find(|part| part.mime.ends_with("delivery-status"));
    let report = report.map(|part| part.excerpt().replace('\r', "")).unwrap_or_default();
    let header = head.decoded_value("X-Failed-Recipients");
    let mut named: Vec<&str> = report
        .split("\n\n")
        .filter(|block| !NO_FAILURE.is_match(block))
        .filter_map(|block| {
            Some(ORIGINAL.captures(block).or_else(|| FINAL.captures(block))?.get(1)?.as_str())
        })
        .collect();
    if named.is_empty() {
        named.extend(header.split(','));
    }
    named.into_iter().take(RECIPIENTS_MAX).filter_map(sender_in).map(|it| it.address).collect()
}
