//! Extracts the message texts from each API and format. The XML parser is independent of the server's writer.

use serde_json::{Value, json};

use super::NamedTexts;
use crate::support::http::{HttpRequest, sse_events};

/// The text of a message event. Returns `None` for the flow's greeting.
pub fn message_text(event: &Value) -> Option<String> {
    let text = event["text"].as_str().filter(|_| event["type"] == "message")?;
    (!text.starts_with("Welcome to the demo")).then(|| text.to_owned())
}

#[track_caller]
pub fn assert_same_texts(surface: &str, expected: &NamedTexts, got: &[String]) {
    for ((name, text), got) in expected.iter().zip(got) {
        let at = text.bytes().zip(got.bytes()).position(|(a, b)| a != b);
        assert!(
            text == got,
            "{surface}: {name}: sent {} bytes, got {}, differs at {at:?}",
            text.len(),
            got.len()
        );
    }
    assert_eq!(got.len(), expected.len(), "{surface}");
}

pub fn page_texts(page: &Value) -> Vec<String> {
    page["events"].as_array().expect("events").iter().filter_map(message_text).collect()
}

/// The texts from long polls, in pages of seven events.
pub async fn polled_texts(request: &impl Fn(String) -> HttpRequest) -> Vec<String> {
    let mut from = json!(0);
    let mut texts = Vec::new();
    loop {
        let page = request(format!("/events?from={from}&limit=7&wait=1")).send().await.ok_json();
        texts.extend(page_texts(&page));
        from = page["next"].clone();
        if page["more"] == false {
            return texts;
        }
    }
}

pub async fn sse_texts(request: HttpRequest, count: usize) -> Vec<String> {
    let mut stream = request.header("accept", "text/event-stream").open_stream().await;
    let mut body = Vec::new();
    loop {
        body.extend(stream.next_chunk().await);
        let texts: Vec<String> = sse_events(&body).iter().filter_map(message_text).collect();
        if texts.len() >= count {
            return texts;
        }
    }
}

fn parse_xml(xml: &str) -> roxmltree::Document<'_> {
    roxmltree::Document::parse(xml).expect("the XML must be well-formed")
}

pub fn xml_texts(xml: &str) -> Vec<String> {
    let document = parse_xml(xml);
    let messages = document.root_element().children().filter(|node| node.has_tag_name("message"));
    let texts = messages.filter_map(|node| node.children().find(|child| child.has_tag_name("msgText")));
    let texts = texts.map(|node| node.text().unwrap_or_default().to_owned());
    texts.filter(|text| !text.starts_with("Welcome to the demo")).collect()
}

pub fn xml_notices(xml: &str) -> Vec<String> {
    let document = parse_xml(xml);
    let custom = |node: &roxmltree::Node<'_, '_>| node.attribute("noticeType") == Some("USER_CUSTOM");
    document.descendants().filter(custom).map(|node| node.text().unwrap_or_default().to_owned()).collect()
}

/// Finds the first party whose `userType` is `kind` in an XML transcript. Returns that party's nickname and
/// userdata.
pub fn xml_party(xml: &str, kind: &str) -> (String, Vec<(String, Value)>) {
    let document = parse_xml(xml);
    let info = document.descendants().find(|node| node.attribute("userType") == Some(kind)).expect("a party");
    let party = info.ancestors().find(|node| node.has_tag_name("newParty")).expect("a `newParty` element");
    let item = |node: roxmltree::Node<'_, '_>| {
        let name = node.attribute("key").or_else(|| node.attribute("name")).unwrap_or_default();
        (name.to_owned(), json!(node.attribute("value").or_else(|| node.text()).unwrap_or_default()))
    };
    let items = party.descendants().filter(|node| node.has_tag_name("item")).map(item).collect();
    (info.attribute("userNick").unwrap_or_default().to_owned(), items)
}

pub fn csv_cell(list: &str, session: &str, column: &str) -> String {
    let mut reader = csv::Reader::from_reader(list.as_bytes());
    let at = |headers: &csv::StringRecord| headers.iter().position(|name| name == column);
    let at = at(reader.headers().expect("a header row")).expect("the column");
    let row = reader.records().map(|row| row.expect("a row")).find(|row| row.get(0) == Some(session));
    row.and_then(|row| row.get(at).map(ToOwned::to_owned)).expect("the record")
}
