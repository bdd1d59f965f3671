//! Rewrites Markdown tables as lists, because neither the widget nor a messenger displays a table.

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

/// A longer column title is not repeated in every row.
const COLUMN_TITLE_BYTES_MAX: usize = 80;
/// A longer text cannot become an article.
const MARKDOWN_BYTES_MAX: usize = 256 << 10;

/// Each row becomes an item that names its columns, so that it also makes sense in a passage of its own.
pub(crate) fn as_lists(markdown: &str) -> String {
    if markdown.len() > MARKDOWN_BYTES_MAX {
        return markdown.to_owned();
    }
    let mut text = String::new();
    let mut done = 0;
    let mut labels = Vec::new();
    let mut cells = Vec::new();
    let mut items = String::new();
    for (event, range) in Parser::new_ext(markdown, Options::ENABLE_TABLES).into_offset_iter() {
        match event {
            Event::Start(Tag::TableCell) => cells.push(markdown[range].trim()),
            Event::End(TagEnd::TableHead) => labels = std::mem::take(&mut cells),
            Event::End(TagEnd::TableRow) => items += &list_item(&labels, &std::mem::take(&mut cells)),
            Event::End(TagEnd::Table) if !items.is_empty() => {
                text.extend([
                    markdown.get(done..range.start).unwrap_or_default(),
                    &std::mem::take(&mut items),
                ]);
                done = range.end;
            }
            _ => {}
        }
    }
    text + &markdown[done..]
}

fn list_item(labels: &[&str], cells: &[&str]) -> String {
    let labelled = |(label, cell): (&&str, &&str)| match label.len() {
        1..=COLUMN_TITLE_BYTES_MAX => format!("{}: {cell}", label.trim_end_matches(':')),
        _ => (*cell).to_owned(),
    };
    let parts: Vec<_> = labels.iter().zip(cells).filter(|(_, cell)| !cell.is_empty()).map(labelled).collect();
    if parts.is_empty() { String::new() } else { format!("- {}\n", parts.join("; ")) }
}
