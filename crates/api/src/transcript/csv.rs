//! Formats conversation records as CSV. Cells can contain customer input, so a cell that a spreadsheet could
//! evaluate as a formula gets a leading apostrophe. A spreadsheet may split the rows at a different
//! separator than the file uses, so a formula after any possible separator inside a cell gets one too.

use holdfast_api_types::enums::RecordStateJson;
use holdfast_api_types::time::Moment;
use holdfast_base::types::SessionId;
use holdfast_domain::session::Head;
pub use holdfast_statistics::reports::table::csv::{BYTE_ORDER_MARK, SEPARATORS};
use holdfast_statistics::reports::table::csv::{escape_formulas, formula_starts};

const COLUMNS: [&str; 13] = [
    "session",
    "state",
    "service",
    "unit",
    "started",
    "ended",
    "last_activity",
    "agents",
    "disposition",
    "messages",
    "identity",
    "contact",
    "contact_id",
];

/// Formats records as CSV rows. If `with_header` is true, the output starts with the header row.
#[must_use]
pub fn write(heads: &[(SessionId, Head)], separator: u8, with_header: bool) -> Vec<u8> {
    let mut out = csv::WriterBuilder::new().delimiter(separator).from_writer(Vec::new());
    // Writing to memory does not fail.
    if with_header {
        let _ = out.write_record(COLUMNS);
    }
    for (session, head) in heads {
        let _ = out.write_record(cells(*session, head));
    }
    out.into_inner().unwrap_or_default()
}

fn cells(session: SessionId, head: &Head) -> Vec<String> {
    let agents: Vec<_> = head.agents.iter().map(|agent| agent.0.as_str()).collect();
    let cells = [
        session.to_string(),
        RecordStateJson::from(head.state).as_str().to_owned(),
        head.service.clone(),
        head.unit.clone(),
        Moment(head.started_at).to_string(),
        head.closed_at.map(|time| Moment(time).to_string()).unwrap_or_default(),
        Moment(head.last_event_at).to_string(),
        agents.join(" "),
        head.disposition.clone().unwrap_or_default(),
        head.message_count.to_string(),
        head.signed_subject.clone().unwrap_or_default(),
    ]
    .map(|cell| escape_formulas(&cell).into_owned());
    let contact_id = head.contact_id.unwrap_or_else(|| session.into());
    cells.into_iter().chain([contact_json(head), contact_id.to_string()]).collect()
}

/// The contact attributes as JSON. Characters that could start a formula are written as Unicode escapes.
fn contact_json(head: &Head) -> String {
    let mut json = serde_json::to_string(&head.contact_attributes).unwrap_or_default();
    for (at, character) in formula_starts(&json).into_iter().rev() {
        json.replace_range(at..at + character.len_utf8(), &format!("\\u{:04x}", u32::from(character)));
    }
    json
}
