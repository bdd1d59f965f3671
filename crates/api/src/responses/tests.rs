//! Tests of parsing, searching, rendering and editing standard responses.

use holdfast_config::center::templates::first_name;
use holdfast_shard_api::Summary;

use super::*;

const DEMO: &str = include_str!("../../../../config/demo-responses.toml");

fn template_vars(languages: &[&str]) -> TemplateVars {
    let mut vars = TemplateVars::default();
    vars.language = languages.concat();
    vars
}

#[test]
fn responses_are_found_by_shortcut_name_category_and_text() {
    let responses = read("demo", DEMO).expect("the demo's responses are valid");
    let names = |typed: &str| {
        let found = find(&responses, &[], typed, &template_vars(&["en"]), 20).matches;
        found.into_iter().map(|found| found.name).collect::<Vec<_>>()
    };
    assert_eq!(names("ref").first().map(String::as_str), Some("refund"), "the shortcut");
    assert_eq!(names("REFU").first().map(String::as_str), Some("refund"), "the name");
    assert_eq!(names("orders"), ["delivery", "refund"], "the category");
    assert_eq!(names("working days"), ["refund"], "the words");
    assert_eq!(names("").len(), responses.len());
    assert!(names("zzz").is_empty());
}

#[test]
fn text_and_content_use_the_customers_language() {
    let responses = read("demo", DEMO).expect("the demo's responses are valid");
    let titles = |languages: &[&str]| {
        let found = find(&responses, &[], "del", &template_vars(languages), 1).matches.remove(0);
        let content = found.content.expect("a list");
        (found.text.lines().next().unwrap_or_default().to_owned(), content.items[0].title.clone())
    };
    let german = ("Welche Lieferung passt Ihnen?".to_owned(), "Heute".to_owned());
    let english = ("Which delivery suits you?".to_owned(), "Today".to_owned());
    assert_eq!(
        (titles(&["de-AT"]), titles(&["en"]), titles(&["fr"]), titles(&[])),
        (german, english.clone(), english.clone(), english)
    );
}

#[test]
fn customer_input_is_never_evaluated_as_a_template() {
    let text = "[response.a]\ntext = \"Dear {{ nick or 'customer' }}, {{ customer.order }}{{ contact.none.at.all }}.\"\n";
    let responses = read("a", text).expect("a response");
    let mut summary = summary();
    let written = |summary: &Summary| {
        find(&responses, &[], "", &TemplateVars::for_session(summary, "Ann"), 1).matches.remove(0).text
    };
    assert_eq!(written(&summary), r"Dear {{ 7 \* 7 }}, 4711.");
    summary.parties.clear();
    assert_eq!(written(&summary), "Dear customer, 4711.");
}

#[test]
fn a_greeting_without_a_name_has_no_gap_and_no_address() {
    let responses =
        read("a", "response.a.text = 'Hello {{ first_name }}, dear {{nick}}!'").expect("a response");
    let mut summary = summary();
    for (nick, text) in [
        ("Anna Li", "Hello Anna, dear Anna Li!"),
        ("Customer", "Hello, dear!"),
        ("anna@example.com", "Hello, dear!"),
    ] {
        summary.parties[0].nick = nick.into();
        assert_eq!(
            find(&responses, &[], "", &TemplateVars::for_session(&summary, "Ann"), 1).matches[0].text,
            text
        );
    }
}

#[test]
fn a_response_of_an_earlier_release_keeps_an_address_as_the_name() {
    let responses = read("a", "response.a.text = 'You are {{ nick }}.'").expect("a response");
    let mut summary = summary();
    summary.parties[0].nick = "anna@example.com".into();
    let found = find(&responses, &[], "", &TemplateVars::for_session(&summary, "Ann"), 1).matches;
    assert_eq!(found[0].text, "You are anna@example.com.");
}

fn summary() -> Summary {
    use holdfast_base::types::{Audience, PartyId, Role, Seq, SessionId};
    use holdfast_domain::session::event::Party;
    let party = Party {
        id: PartyId(1),
        role: Role::Customer,
        nick: "{{ 7 * 7 }}".into(),
        agent: None,
        audience: Audience::All,
        invitation_holder: None,
    };
    Summary {
        head: holdfast_domain::session::Session::new(SessionId([1; 16])).head(),
        parties: vec![party],
        seq: Seq(2),
        staffing: Default::default(),
        position: None,
        wait_s: None,
        data: BTreeMap::from([("customer.order".to_owned(), "4711".to_owned())]),
        files_sent: holdfast_config::center::FilesSent::default(),
        awaits_answer: false,
        reply_outlook: None,
        recipient: None,
        address_hash: None,
        subject_hash: None,
    }
}

#[test]
fn errors_name_their_line() {
    let wrong = [
        ("[response.a]\ntext = \"x\"\ntxt = 1\n", "f:3: "),
        ("[response.a]\nshortcut = \"a\"\n", "f:1: response.a: `text` is empty"),
        ("\n[response.a]\ntext = \"{{ nick \"\n", "f:2: response.a: `text`: "),
        ("[response.a]\ntext.de = \" \"\n", "f:1: response.a: `text` is empty"),
        ("[response.a]\ntext = \"x\"\nshortcut = \"a b\"\n", "f:1: response.a: `shortcut` must be one word"),
        (
            "[response.a]\ntext = \"x\"\ncontent = { type = \"link\", items = [{ title = \"x\", url = \"http://x\" }] }\n",
            "f:1: response.a: content: has an address that does not begin with https://",
        ),
        (
            "[response.a]\ntext = \"x\"\ncontent = { type = \"lst\", items = [] }\n",
            "f:1: response.a: `content`: ",
        ),
    ];
    for (text, begins) in wrong {
        let findings = read("f", text).expect_err(text).join("\n");
        assert!(findings.starts_with(begins), "{findings}");
    }
}

#[test]
fn responses_are_filtered_by_unit() {
    let text = "[response.a]\ntext = \"x\"\nunits = [\"shop\"]\n[response.b]\ntext = \"x\"\n";
    let responses = read("f", text).expect("two responses");
    let count = |units: &[String]| find(&responses, units, "", &TemplateVars::default(), 20).matches.len();
    assert_eq!((count(&["shop".into()]), count(&["bank".into()])), (2, 1));
    assert!(
        responses["a"].is_within(&["shop".into(), "bank".into()])
            && !responses["b"].is_within(&["shop".into()])
    );
}

#[test]
fn a_space_from_a_word_processor_is_reported() {
    let findings = read("f", "[response.a]\ntext =\u{a0}\"Hello\"\n").expect_err("invalid TOML").join("\n");
    assert!(findings.starts_with("f:2:") && findings.contains("no-break space"), "{findings}");
}

#[test]
fn an_edit_round_trips_in_every_toml_style() {
    let typed = "\"\"\"\n[response.other]\ntext = ''' \\ ü";
    for text in [
        "",
        "[response.a]\ntext = \"x\"\nunits = [\"u\"]",
        "[response.a]\r\ntext.EN = \"x\"\r\n",
        "[response.a.text]\nen = \"x\"\n",
        "response.a.text.en = \"x\"\n",
        "response = { a = { text = \"x\" } }\n",
        "[response]\na = { text.en = \"x\" }\n",
    ] {
        for (name, languages) in [("a", &[""][..]), ("a", &["de", "en"]), ("b.c \"d\"", &["", "de"])] {
            let mut before = super::read("r", text).expect(text);
            let old = before.remove(name).as_ref().map(super::Wording::from).unwrap_or_default();
            let new = super::Wording {
                shortcut: Some("s".into()),
                text: languages.iter().map(|language| ((*language).to_owned(), typed.to_owned())).collect(),
                ..Default::default()
            };
            let edited = super::edit(text, name, &old, Some(&new)).expect(text);
            let mut after = super::read("r", &edited).expect(&edited);
            assert_eq!(
                after.remove(name).as_ref().map(super::Wording::from).as_ref(),
                Some(&new),
                "{edited}"
            );
            assert_eq!(after, before, "{edited}");
            let removed = super::edit(&edited, name, &new, None).expect(&edited);
            assert_eq!(super::read("r", &removed), Ok(before), "{removed}");
        }
    }
}

#[test]
fn the_first_name_is_found_or_unknown() {
    for name in ["Anna", "Anna Li", "Li, Anna", "Dr. Anna Li", "Li, Dr. Anna", "Anna Li, PhD"] {
        assert_eq!(first_name(name), Some("Anna"), "{name}");
    }
    for name in ["", "anna@example.com", "+49 171 1", "A. Li", "Ms Li", "anna_88"] {
        assert_eq!(first_name(name), None, "{name}");
    }
}

#[test]
fn a_late_write_does_not_replace_newer_cached_responses() {
    let cache = ResponsesCache::default();
    let newer = read_stored(DEMO).expect("the demo's responses are valid");
    cache.insert(2, newer.clone());
    cache.insert(1, Responses::new());
    let unreadable = VersionedText { version: 3, text: "[".to_owned().into() };
    assert_eq!(cache.get_or_parse(&unreadable).1, newer);
}
