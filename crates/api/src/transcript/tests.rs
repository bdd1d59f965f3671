//! Tests that text in every writing system round-trips unchanged through real XML and CSV parsers.

use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_base::types::{AgentId, Audience, PartyId, Role, Seq, SessionId, Time};
use holdfast_domain::session::event::{Actor, AfterLeave, Event, EventKind, LeaveReason, Notice, Party};
use holdfast_domain::session::{Head, Phase, RecordState};
use holdfast_shard_api::EventPage;
use quick_xml::events::Event as XmlEvent;

use super::{Format, Writer, csv};

const TEXTS: [&str; 6] = [
    "plain <b>&amp;</b> ]]> \"quotes\" 'too'",
    "lines\nand\ttabs\r\nand returns\r",
    "  spaces kept  ",
    "עברית العربية हिन्दी 日本語 ไทย",
    "👩‍👩‍👧‍👦 🏳️‍🌈 e\u{301} \u{202e}right-to-left\u{202c} \u{feff}",
    "\u{85}\u{2028}\u{2029}\u{10ffff}",
];

fn event(seq: u64, by: u32, kind: EventKind) -> Arc<Event> {
    let at = Time(1_795_525_200_000 + seq * 700);
    let by = Actor::Party(PartyId(by));
    Arc::new(Event {
        seq: Seq(seq),
        at,
        by,
        audience: Audience::All,
        request_id: None,
        masked_count: 0,
        kind,
    })
}

fn write(format: Format, is_staff: bool, events: &[Arc<Event>]) -> String {
    let events_now = events.to_vec();
    let parties = Vec::new();
    let first =
        EventPage { events: events_now, next: Seq(9), has_more: false, phase: Phase::Online, parties };
    let mut writer = Writer::new(format, SessionId([1; 16]), is_staff, &first);
    let mut out = Vec::new();
    for event in events {
        writer.write_event(&mut out, event);
    }
    writer.end(&mut out);
    String::from_utf8(out).unwrap()
}

/// The text of each element called `name`, with line endings normalized as XML requires.
fn element_texts(xml: &str, name: &str) -> Vec<String> {
    let mut reader = quick_xml::Reader::from_str(xml);
    let mut out = Vec::new();
    let mut inside = None::<String>;
    loop {
        match reader.read_event().unwrap() {
            XmlEvent::Start(start) if start.name().as_ref() == name => inside = Some(String::new()),
            XmlEvent::Text(text) => {
                if let Some(inside) = &mut inside {
                    inside.push_str(&text.xml10_content());
                }
            }
            XmlEvent::GeneralRef(reference) => {
                if let Some(inside) = &mut inside {
                    inside.push_str(&quick_xml::escape::unescape(&format!("&{};", &*reference)).unwrap());
                }
            }
            XmlEvent::End(end) if end.name().as_ref() == name => out.extend(inside.take()),
            XmlEvent::Eof => return out,
            _ => {}
        }
    }
}

#[test]
fn text_in_every_writing_system_round_trips_through_xml_and_json() {
    let large = "ÿ€𐍈\r\n".repeat(32 * 1024 / 11);
    let all: Vec<&str> = TEXTS.into_iter().chain([large.as_str()]).collect();
    let events: Vec<_> =
        (1..).zip(&all).map(|(seq, text)| event(seq, 1, EventKind::message(*text))).collect();
    assert_eq!(element_texts(&write(Format::Xml, false, &events), "msgText"), all);
    let json: serde_json::Value = serde_json::from_str(&write(Format::Json, false, &events)).unwrap();
    let back: Vec<_> =
        json["events"].as_array().unwrap().iter().map(|event| event["text"].as_str().unwrap()).collect();
    assert_eq!(back, all);
}

fn agent() -> Party {
    Party {
        id: PartyId(2),
        role: Role::Agent,
        nick: "Ann \"A\" <&>\n".into(),
        agent: Some(AgentId("ann@corp".into())),
        audience: Audience::All,
        invitation_holder: None,
    }
}

#[test]
fn the_xml_has_the_classic_shape() {
    let left = EventKind::Left { party: PartyId(2), reason: LeaveReason::Requested, then: AfterLeave::Close };
    let custom = Notice::Custom { name: "n".into(), data: "k=v".into() };
    let events =
        [event(1, 2, EventKind::Joined(agent())), event(2, 2, EventKind::Notice(custom)), event(3, 2, left)];
    let xml = write(Format::Xml, true, &events);
    let expected = concat!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n",
        "<chatTranscript startAt=\"2026-11-24T13:00:00.700Z\" sessionId=\"01010101-0101-0101-0101-010101010101\">\n",
        "<newParty userId=\"0000000000000002\" timeShift=\"0\" visibility=\"ALL\" eventId=\"1\">",
        "<userInfo personId=\"ann@corp\" userNick=\"Ann &quot;A&quot; &lt;&amp;&gt;&#10;\" userType=\"AGENT\" ",
        "protocolType=\"BASIC\" timeZoneOffset=\"0\"/></newParty>\n",
        "<notice userId=\"0000000000000002\" timeShift=\"0\" visibility=\"ALL\" eventId=\"2\">",
        "<noticeText noticeType=\"USER_CUSTOM\">k=v</noticeText>",
        "<userData><item key=\"name\" type=\"string\">n</item></userData></notice>\n",
        "<partyLeft userId=\"0000000000000002\" timeShift=\"1\" visibility=\"ALL\" eventId=\"3\" ",
        "askerId=\"0000000000000002\"><reason code=\"2\">left with request to close forcedly</reason></partyLeft>\n",
        "</chatTranscript>\n",
    );
    assert_eq!(xml, expected);
}

#[test]
fn a_customers_xml_has_no_sign_in_names() {
    let xml = write(Format::Xml, false, &[event(1, 2, EventKind::Joined(agent()))]);
    assert!(xml.contains("personId=\"\"") && !xml.contains("ann@corp"));
}

#[test]
fn characters_that_are_invalid_in_xml_are_replaced() {
    let xml = write(Format::Xml, false, &[event(1, 1, EventKind::message("a\u{ffff}b"))]);
    assert_eq!(element_texts(&xml, "msgText"), ["a\u{fffd}b"]);
}

#[test]
fn an_empty_transcript_is_well_formed() {
    assert!(write(Format::Xml, false, &[]).ends_with("</chatTranscript>\n"));
    assert!(serde_json::from_str::<serde_json::Value>(&write(Format::Json, false, &[])).is_ok());
}

fn head(identity: &str, disposition: &str, contact: &str) -> Head {
    Head {
        id: SessionId([1; 16]),
        seq: Seq(9),
        state: RecordState::Closed,
        config_version: 1,
        service: "support".into(),
        unit: "north".into(),
        contact_attributes: BTreeMap::from([("name".into(), contact.into())]),
        signed_subject: Some(identity.into()),
        agents: vec![AgentId("ann".into()), AgentId("ben".into())],
        started_at: Time(0),
        closed_at: None,
        last_event_at: Time(1),
        disposition: Some(disposition.into()),
        message_count: 3,
        queue: None,
        last_agent: None,
        contact_id: None,
        contact_verified: false,
        thread: None,
        parking: None,
        tags: Vec::new(),
        missed_deadlines: 0,
        inbox: None,
        waiting_since: None,
        has_unknown_action: false,
        unseen_mentions: Vec::new(),
        excerpt: None,
        language: None,
        undelivered: Vec::new(),
        channel: None,
        email_links: None,
        follow_up: None,
        erased: false,
    }
}

#[test]
fn csv_escapes_formulas_and_keeps_commas_and_line_breaks() {
    for (_, separator) in csv::SEPARATORS {
        let head = head("=HYPERLINK(\"http://x\")", "+1", "a,\"b\"\nc; d\te");
        let bytes = csv::write(&[(SessionId([1; 16]), head)], separator, true);
        let mut reader = ::csv::ReaderBuilder::new().delimiter(separator).from_reader(bytes.as_slice());
        let row = reader.records().next().unwrap().unwrap();
        assert_eq!((&row[7], &row[8], &row[9]), ("ann ben", "'+1", "3"));
        assert_eq!(&row[10], "'=HYPERLINK(\"http://x\")");
        let contact: BTreeMap<String, String> = serde_json::from_str(&row[11]).unwrap();
        assert_eq!(contact["name"], "a,\"b\"\nc; d\te");
    }
}

/// A spreadsheet picks its separator by locale. Quotes protect a cell only if the file was written with that
/// same separator.
#[test]
fn no_cell_becomes_a_formula_with_any_separator() {
    for typed in ["=1+1", "x;=1+1", "x\t@SUM(A1)", "x, -2", "x\r\n+3", "＝1+1", "\t=1", "a;b;  =c"] {
        for (_, written) in csv::SEPARATORS {
            let bytes = csv::write(&[(SessionId([1; 16]), head(typed, typed, typed))], written, false);
            let text = String::from_utf8(bytes).unwrap();
            for (_, read) in csv::SEPARATORS {
                for cell in text.split([char::from(read), '\n', '\r']) {
                    let cell = cell.trim_start_matches(['"', ' ']);
                    assert!(!cell.starts_with(['=', '+', '-', '@', '＝']), "{typed:?}: {cell:?} of {text:?}");
                }
            }
        }
    }
}
