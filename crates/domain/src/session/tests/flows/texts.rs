//! Rendered texts: URLs, service texts in the customer's language, and templates that fail.

use holdfast_base::types::MessageId;
use holdfast_config::center::TranslatedText;

use super::questions::non_customer_messages;
use super::with_flow;
use crate::session::event::Actor;
use crate::session::input::{Act, ActRequest, Input};
use crate::session::tests::play::session_init;
use crate::session::tests::{Harness, StartState};
use crate::session::{Presence, TemplateFailure};

fn create(key: &str, value: &str) -> Input {
    let mut init = Box::new(session_init());
    init.data.insert(key.to_owned(), value.to_owned());
    let act = Act::Create { init, customer_nick: Some("Ann".into()), first_message: None };
    Input::Request(ActRequest { by: Actor::System, id: MessageId("create".into()), known_seq: None, act })
}

#[test]
fn a_customer_value_in_a_url_is_encoded() {
    let mut play = with_flow(
        "[[flow.main]]\nstep = \"a\"\nurl = \"https://a.example/?o={{ customer.order }}&shop=1\"\n",
    );
    play.input(&create("customer.order", "1&shop=2#"));
    assert!(
        play.transcript().contains("https://a.example/?o=1%26shop%3D2%23&shop=1"),
        "{}",
        play.transcript()
    );
}

#[test]
fn service_texts_are_rendered_in_the_language_of_the_customer() {
    let label =
        |en: &str, de: &str| TranslatedText([("en".into(), en.into()), ("de".into(), de.into())].into());
    let mut play = Harness::at(StartState::NotCreated);
    play.is_staffed = false;
    play.service.greeting = Some(label("Hello {{ nick }}", "Hallo {{ nick }}"));
    play.service.texts.nobody = label("Nobody is here.", "Niemand ist da.");
    play.input(&create("customer.language", "de_AT"));
    assert_eq!(non_customer_messages(&play), ["Hallo Ann", "Niemand ist da."]);
    assert_eq!(play.service.public_greeting(&["de"]).as_deref(), Some("Hallo "));
}

#[test]
fn a_blank_greeting_is_skipped_and_stray_braces_are_sent() {
    for (greeting, expected) in
        [("{{ customer.none }}", &[][..]), ("Hi {{ you", &["Hi {{ you"]), ("{{ x }}", &["{{ x }}"])]
    {
        let mut play = Harness::at(StartState::NotCreated);
        play.service.greeting = Some(greeting.into());
        play.script("0:00 customer creates");
        assert_eq!(
            (non_customer_messages(&play).as_slice(), play.session.queue()),
            (expected, Some("support"))
        );
    }
}

#[test]
fn a_failed_template_is_reported_without_customer_data() {
    let play = with_flow(
        "[[flow.main]]\nstep = \"a\"\nif = \"customer.count | int > 1\"\nclose = \"no\"\n\
         [[flow.main]]\nstep = \"b\"\nsay = \"{{ customer.count + 1 }}\"\n",
    );
    let input = create("customer.count", "private");
    let decision = play.session.decide(&mut Presence::default(), &input, &play.context(), play.now).unwrap();
    let places: Vec<_> = decision
        .template_failures
        .iter()
        .map(|TemplateFailure { config_path: template, .. }| template)
        .collect();
    assert_eq!(places, ["flow.main.a", "flow.main.b"]);
    assert!(!format!("{:?}", decision.template_failures).contains("private"));
}
