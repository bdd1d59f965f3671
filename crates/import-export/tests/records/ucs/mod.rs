//! The converter of Genesys transcripts.

mod sources;

use holdfast_base::limits;
use holdfast_base::types::{AgentId, Audience, PartyId, Role};
use holdfast_domain::session::event::{Actor, CloseReason, EventKind, Notice, SessionInit};
use holdfast_domain::session::{Phase, Session};
use holdfast_import_export::ImportedRecord;
use holdfast_import_export::ucs::{Dropped, Settings, Summary, convert_transcript, session_id};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};

/// One line, without types, client versions or an encoding, as older servers write it.
const COMPACT: &str = include_str!("compact.xml");
const MODERN: &str = include_str!("modern.xml");

fn settings() -> Settings {
    let agents = [("2001", "tom"), ("2002", "ida")]
        .map(|(person, name)| (person.to_owned(), AgentId(name.to_owned())));
    Settings { service: "support".to_owned(), agents_by_person_id: agents.into(), ..Settings::default() }
}

#[track_caller]
fn convert(file: impl AsRef<[u8]>) -> (ImportedRecord, Summary) {
    convert_transcript(file.as_ref(), &settings()).expect("the transcript is valid")
}

fn error(file: impl AsRef<[u8]>) -> String {
    convert_transcript(file.as_ref(), &settings()).expect_err("the transcript is invalid").to_string()
}

fn transcript(events: &str) -> String {
    let customer = "<newParty userId='c'><userInfo userNick='Cy' userType='CLIENT'/></newParty>";
    format!(
        "<chatTranscript startAt='2020-01-01T00:00:00Z' sessionId='s'>{customer}{events}</chatTranscript>"
    )
}

fn replay(conversation: &ImportedRecord) -> Session {
    let mut session = Session::new(conversation.id);
    conversation.events.iter().for_each(|event| session.apply(event));
    session
}

fn init(conversation: &ImportedRecord) -> &SessionInit {
    let EventKind::Created(init) = &conversation.events[0].kind else {
        panic!("it begins with its creation")
    };
    init
}

/// The second, party, audience and text of each message.
fn messages(conversation: &ImportedRecord) -> Vec<(u64, Actor, Audience, &str)> {
    let started = conversation.events[0].at;
    let messages = conversation.events.iter().filter_map(|event| match &event.kind {
        EventKind::Message { text, .. } => {
            Some((event.at.since(started) / 1_000, event.by.clone(), event.audience, text.as_str()))
        }
        _ => None,
    });
    messages.collect()
}

fn pairs(map: &std::collections::BTreeMap<String, String>) -> Vec<String> {
    map.iter().map(|(key, value)| format!("{key}={value}")).collect()
}

const fn party(id: u32) -> Actor {
    Actor::Party(PartyId(id))
}

#[test]
fn the_compact_dialect_becomes_a_finished_conversation() {
    let (conversation, summary) = convert(COMPACT);
    assert_eq!(conversation.id, session_id("0003BaCOMPACT001"));
    assert_eq!(conversation.events[0].at.0, 1_498_867_140_000);
    assert_eq!(pairs(&init(&conversation).contact_attributes), ["email=mia@example.org", "name=Mia Test"]);
    assert_eq!(
        pairs(&init(&conversation).data),
        ["TimeZone=120", "page=https://example.org/?x=1&y=2", "ucs.session_id=0003BaCOMPACT001"]
    );
    assert_eq!(
        messages(&conversation),
        [
            (4, party(2), Audience::All, "The form says: my kettle won't boil."),
            (110, party(3), Audience::All, "We will replace it.  Café voucher included."),
            (150, party(1), Audience::All, "Thanks. My card is 4111 1111 1111 1111."),
        ]
    );
    let session = replay(&conversation);
    assert_eq!((session.phase(), session.head().agents), (Phase::Stopped, vec![AgentId("tom".to_owned())]));
    assert_eq!(summary, Summary::default());
}

/// Reruns and erasure markers depend on it.
#[test]
fn the_id_never_changes() {
    assert_eq!(session_id("0003BaCOMPACT001").to_string(), "137ac322-f352-8b6c-9113-b3e93fd33bdc");
}

#[test]
fn parties_visibility_and_notices_are_mapped() {
    let (conversation, summary) = convert(MODERN);
    let kinds = || conversation.events.iter().map(|event| &event.kind);
    let roles = kinds().filter_map(|what| match what {
        EventKind::Joined(party) => {
            Some((party.role, party.agent.clone().map(|agent| agent.0), party.audience))
        }
        _ => None,
    });
    let expected = [
        (Role::Customer, None, Audience::All),
        (Role::Bot, None, Audience::All),
        (Role::Agent, Some("ida".to_owned()), Audience::All),
        (Role::Supervisor, None, Audience::Supervisors),
    ];
    assert_eq!(roles.collect::<Vec<_>>(), expected);
    assert_eq!(
        messages(&conversation),
        [
            (8, party(1), Audience::All, "Die Rechnung ist zu hoch.\nBitte prüfen."),
            (22, party(4), Audience::Staff, "Offer a credit."),
            (23, party(4), Audience::Only(PartyId(3)), "Ten at most."),
            (24, party(4), Audience::Supervisors, "For the review."),
        ]
    );
    assert!(matches!(conversation.events[3].kind, EventKind::Message { .. }), "ordered by eventId");
    assert!(conversation.events.is_sorted_by_key(|event| event.at));
    let notices: Vec<_> =
        kinds().filter_map(|what| if let EventKind::Notice(it) = what { Some(it) } else { None }).collect();
    assert!(matches!(notices[0], Notice::File { name, bytes: 2048, .. } if name == "bill.pdf"));
    let custom = Notice::Custom { name: "IDLE_CONTROL_SET".to_owned(), data: "off".to_owned() };
    assert_eq!(notices[1..], [&Notice::Url("https://example.com/credit".to_owned()), &custom]);
    assert!(kinds().any(|what| *what == EventKind::Closed { reason: CloseReason::Idle, verdict: None }));
    assert_eq!(kinds().filter(|what| matches!(what, EventKind::Left { .. })).count(), 4);
    assert_eq!(
        summary.dropped,
        [(Dropped::Typing, 1), (Dropped::FileContent, 1), (Dropped::SecretData, 1)].into()
    );
    assert_eq!(summary.unmapped_agents, ["9009".to_owned()].into());
}

#[test]
fn userdata_is_flattened_filtered_and_hidden_from_customers() {
    let kept = ["order.id=77", "ucs.customer.tier=gold", "ucs.session_id=0007KaMODERN0001"];
    assert_eq!(pairs(&init(&convert(MODERN).0).data), kept);
    let stricter = Settings { dropped_key_parts: vec!["ORDER".to_owned(), "phone".to_owned()], ..settings() };
    let (conversation, _) = convert_transcript(MODERN.as_bytes(), &stricter).unwrap();
    assert_eq!(pairs(&init(&conversation).data), kept[1..]);
    assert_eq!(pairs(&init(&conversation).contact_attributes), ["name=Groß"]);
}

#[test]
fn oversized_content_is_split_or_reported() {
    let text = "ü€".repeat(limits::TEXT_BYTES / 2);
    let items: String = (0..150).map(|key| format!("<item key='k{key}'>v</item>")).collect();
    let (conversation, summary) = convert(transcript(&format!(
        "<message userId='c'><msgText>{text}</msgText><userData>{items}</userData></message>\
         <notice userId='nobody'><noticeText noticeType='USER_PUSHED_URL'>javascript:{text}</noticeText></notice>"
    )));
    let parts: Vec<&str> = messages(&conversation).into_iter().map(|message| message.3).collect();
    assert!(parts.len() == 3 && parts.iter().all(|part| part.len() <= limits::TEXT_BYTES));
    assert_eq!(parts.concat(), text);
    assert_eq!(replay(&conversation).data().len(), limits::USERDATA_KEYS_MAX);
    assert_eq!(
        summary.dropped,
        [(Dropped::ExcessData, 51), (Dropped::ExcessText, 1), (Dropped::UnjoinedSender, 1)].into()
    );
}

#[test]
fn the_declared_encoding_is_honored() {
    let latin = |text: &str| text.chars().map(|c| u8::try_from(c).unwrap()).collect::<Vec<u8>>();
    let utf16 = MODERN.replace("UTF-8", "UTF-16");
    for file in [
        latin(&MODERN.replace("UTF-8", "ISO-8859-1")),
        format!("\u{feff}{utf16}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
        format!("\u{feff}{utf16}").encode_utf16().flat_map(u16::to_be_bytes).collect(),
        utf16.clone().into_bytes(),
        format!("\u{feff}\n{}", MODERN.replace('\n', "\r\n")).into_bytes(),
    ] {
        assert_eq!(convert(file), convert(MODERN));
    }
    assert!(error(latin(MODERN)).starts_with("line 4 is not valid utf-8"));
    assert!(error(MODERN.replace("UTF-8", "EBCDIC")).contains("unknown encoding `EBCDIC`"));
}

#[test]
fn an_invalid_transcript_is_rejected_with_its_cause() {
    for (file, expected) in [
        (format!("<!DOCTYPE a [<!ENTITY b 'c'>]>{}", transcript("")), "it has a DTD"),
        (transcript(&"<item key='/>'><!-- </a> -->".repeat(20_000)), "nested more than 32 deep"),
        (format!("<a {}/>", String::from_iter((0..1_001).map(|n| format!("a{n}='' ")))), "attributes"),
        (COMPACT[..400].to_owned(), "not well-formed XML"),
        (format!("{:x<32767}", "<chatTranscript>"), "32,767 characters"),
        ("<email/>".to_owned(), "its root element is `email`"),
        (
            COMPACT.replace("2017-06-30T23:59:00Z", "30.06.2017"),
            "`startAt` of `chatTranscript` must be a time",
        ),
        (COMPACT.replace("sessionId", "id"), "`sessionId` of `chatTranscript` must be present"),
        (MODERN.replace("timeShift=\"20\"", "timeShift=\"soon\""), "line 27: `timeShift` of `newParty`"),
        (" \n".to_owned(), "it is empty"),
    ] {
        assert!(error(&file).contains(expected), "{expected}: {}", error(&file));
    }
}

proptest! {
    #![proptest_config(Config { cases: 100, rng_seed: RngSeed::Fixed(48), failure_persistence: None, ..Config::default() })]

    #[test]
    fn events_in_any_order_replay_to_the_end(
        events in prop::collection::vec((0..5_usize, 0..4_u8, -5..500_i32, 0..40_u8), 0..30),
    ) {
        let xml: String = events.iter().map(|(kind, user, shift, id)| {
            let (name, body) = [
                ("newParty", format!("<userInfo personId='200{user}' userType='AGENT'/>")),
                ("newParty", "<userInfo userType='EXTERNAL'/>".to_owned()),
                ("message", "<msgText>text</msgText>".to_owned()),
                ("notice", "<noticeText noticeType='SYS_COMMAND'>file-uploaded</noticeText>".to_owned()),
                ("partyLeft", format!("<reason code='{}'/>", id % 10)),
            ][*kind].clone();
            format!("<{name} userId='{user}' timeShift='{shift}' eventId='{id}'>{body}</{name}>")
        }).collect();
        let (conversation, _) = convert(transcript(&xml));
        let count = |is_it: fn(&EventKind) -> bool| conversation.events.iter().filter(|event| is_it(&event.kind)).count();
        let (joined, left) = (count(|it| matches!(it, EventKind::Joined(_))), count(|it| matches!(it, EventKind::Left { .. })));
        let assigned = count(|it| matches!(it, EventKind::Assigned { .. }));
        let concluded = count(|it| matches!(it, EventKind::Concluded { .. }));
        prop_assert_eq!((joined, assigned), (left, concluded));
        prop_assert_eq!(messages(&conversation).len(), events.iter().filter(|event| event.0 == 2).count());
        prop_assert!(conversation.events.is_sorted_by_key(|event| event.at));
        prop_assert_eq!(replay(&conversation).phase(), Phase::Stopped);
    }
}
