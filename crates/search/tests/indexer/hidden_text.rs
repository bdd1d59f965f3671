//! Promise P7 for search: matches, totals and snippets depend only on text that the reader may see.

use std::collections::BTreeSet;

use holdfast_base::types::{AgentId, Audience, Time};
use holdfast_config::center::Center;
use holdfast_domain::session::ViewLevel;
use holdfast_domain::session::event::{Actor, Event, EventKind, MessageDeleted, MessageEdited, Notice};
use holdfast_search::indexer::{parse_query, session_excerpts};
use holdfast_search::{Request, Writer};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

use crate::conversation::{AGENT_PARTY, CUSTOMER, Conversation, data};

/// Each text, and the queries that match only it.
const TEXTS_AND_QUERIES: [(&str, [&str; 3]); 5] = [
    ("red apple", ["apple", "app*", "\"red apple\""]),
    ("red apricot", ["apricot", "red-apr*", "red-apricot"]),
    ("请退款", ["款", "退款", "\"请退款\""]),
    ("0171 3920042", ["3920042", "+491713920042", "392*"]),
    ("Größe AB-77", ["grosse", "ab77", "ab7*"]),
];

const AUDIENCES: [Audience; 6] = [
    Audience::All,
    Audience::Staff,
    Audience::Supervisors,
    Audience::Only(CUSTOMER),
    Audience::Only(AGENT_PARTY),
    Audience::Nobody,
];

#[derive(Clone, Copy, Debug)]
enum Form {
    Message,
    Note,
    Userdata,
    Nickname,
    Unsent,
    Retracted,
    /// A message that first had this other text.
    Edited(usize),
}

/// One of the texts, for an audience.
type Step = (usize, Audience, Form);

fn step() -> impl Strategy<Value = Step> {
    let plain = [Form::Message, Form::Note, Form::Userdata, Form::Nickname, Form::Unsent, Form::Retracted];
    let form =
        prop_oneof![4 => select(plain.to_vec()), 1 => (0..TEXTS_AND_QUERIES.len()).prop_map(Form::Edited)];
    (0..TEXTS_AND_QUERIES.len(), select(AUDIENCES.to_vec()), form)
}

/// The conversation, and the seq of each step.
fn build_session(number: usize, steps: &[Step]) -> (Conversation, Vec<u64>) {
    let mut conversation = Conversation::new(number as u128, Time(0));
    let mut seqs = Vec::new();
    for (text, audience, form) in steps.iter().copied() {
        let text = TEXTS_AND_QUERIES[text].0.to_owned();
        let seq = conversation.seq().next();
        let deleted = |retracted| Some(EventKind::MessageDeleted(MessageDeleted { seq, retracted }));
        let (first, second) = match form {
            Form::Message => (EventKind::message(text), None),
            Form::Note => (EventKind::note(text), None),
            Form::Userdata => (data("key", &text), None),
            Form::Nickname => (EventKind::Notice(Notice::NickChanged(text)), None),
            Form::Unsent => (EventKind::message(text), deleted(false)),
            Form::Retracted => (EventKind::message(text), deleted(true)),
            Form::Edited(old) => (
                EventKind::message(TEXTS_AND_QUERIES[old].0),
                Some(EventKind::MessageEdited(MessageEdited { seq, text })),
            ),
        };
        for what in std::iter::once(first).chain(second) {
            conversation.push(audience, what);
        }
        seqs.push(seq.0);
    }
    (conversation, seqs)
}

fn expected_seqs(steps: &[Step], seqs: &[u64], text: usize, is_supervisor: bool) -> Vec<u64> {
    let is_visible = |(own, audience, form): &Step| {
        let is_admitted = matches!(audience, Audience::All | Audience::Staff)
            || (is_supervisor && *audience == Audience::Supervisors);
        *own == text && is_admitted && !matches!(form, Form::Unsent | Form::Retracted)
    };
    steps.iter().zip(seqs).filter(|(step, _)| is_visible(step)).map(|(_, seq)| *seq).collect()
}

fn check(plans: &[Vec<Step>], actor: &Actor, is_supervisor: bool, writer: &Writer) {
    let center = Center::default();
    let played: Vec<_> =
        plans.iter().enumerate().map(|(number, steps)| build_session(number, steps)).collect();
    let queries = TEXTS_AND_QUERIES
        .iter()
        .enumerate()
        .flat_map(|(text, (_, queries))| queries.map(|typed| (text, typed)));
    for (text, typed) in queries {
        let query = parse_query(typed, &center).unwrap();
        let mut ids = BTreeSet::new();
        for (steps, (conversation, seqs)) in plans.iter().zip(&played) {
            let reader = conversation.session().reader(actor, is_supervisor).unwrap();
            assert_eq!(reader.level() == ViewLevel::Supervisor, is_supervisor);
            let visible: Vec<Event> =
                conversation.events.iter().filter(|it| reader.may_see(it)).cloned().collect();
            let excerpts = session_excerpts(&query, &visible, &center).unwrap_or_default();
            assert_eq!(
                excerpts.matching,
                expected_seqs(steps, seqs, text, is_supervisor),
                "{typed} by {actor:?}"
            );
            for snippet in &excerpts.snippets {
                assert!(excerpts.matching.contains(&snippet.key));
                assert_eq!(
                    snippet.parts.iter().map(|part| &*part.text).collect::<String>(),
                    TEXTS_AND_QUERIES[text].0
                );
                ids.insert(conversation.id.0);
            }
        }
        let request =
            Request { query: Some(query), restricted: is_supervisor, limit: 100, ..Request::default() };
        let page = writer.index().search(&request).unwrap();
        assert_eq!(page.total, ids.len() as u64, "{typed} by {actor:?}");
        assert_eq!(page.hits.iter().map(|hit| hit.id).collect::<BTreeSet<_>>(), ids, "{typed} by {actor:?}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 6,
        rng_seed: RngSeed::Fixed(47),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn no_reader_finds_hidden_text(plans in vec(vec(step(), 0..10), 1..30)) {
        let directory = tempfile::tempdir().unwrap();
        let mut writer = Writer::open(directory.path(), "owner", None).unwrap().writer;
        for (number, steps) in plans.iter().enumerate() {
            let phones = |typed: &str| vec![typed.trim_start_matches('0').to_owned()];
            writer.put(&build_session(number, steps).0.document(), &phones).unwrap();
        }
        writer.commit("").unwrap();
        let (ann, key) = (Actor::Staff(AgentId("ann".into())), Actor::Integration("crm".into()));
        for (who, is_supervisor) in [(&ann, false), (&ann, true), (&key, false), (&key, true)] {
            check(&plans, who, is_supervisor, &writer);
        }
    }
}
