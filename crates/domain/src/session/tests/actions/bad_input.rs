//! What a bot, an agent or a receiver gets wrong.

use holdfast_config::center::integrations::BindSource;
use holdfast_text::masking::{DEFAULT_RULES, Masks};

use super::*;

#[test]
fn an_invalid_proposal_sends_nothing_and_the_bot_gets_the_mistake() {
    let long = format!(r#"{{"order": "{}"}}"#, "x".repeat(ARGUMENTS_BYTES_MAX));
    for (action, arguments, mistake) in [
        ("rebook", "{}", "there is no such action"),
        ("delete", "{}", "there is no such action"),
        ("refund", "{\"order\": ", "must be a JSON object"),
        ("refund", "{}", "'order'"),
        ("refund", r#"{"order": 7}"#, "arguments/order: want string"),
        ("refund", r#"{"order": "A7", "amount": 987}"#, "arguments/amount: must be at most"),
        ("refund", r#"{"order": "A7", "customer": "bob"}"#, "`customer` is supplied by the system"),
        ("refund", r#"{"order": "A7", "Customer": "bob"}"#, "unknown argument"),
        ("refund", &long, "at most 8192 bytes"),
        ("refund", r#"{"order": "4111 1111 1111 1111"}"#, "must not be stored"),
        ("rebook", r#"{"card": 4111111111111111}"#, "there is no such action"),
    ] {
        let mut play = shop();
        play.masks = Masks::new(DEFAULT_RULES, |_| None);
        let (outcome, why, result) = play.propose(action, arguments).last_action_end();
        assert_eq!((outcome, why), (ActionOutcome::Rejected, ActionEnd::InvalidProposal), "{arguments}");
        assert!(result.contains(mistake) && !result.contains("987") && !result.contains("bob"), "{result}");
        assert_eq!((play.stage(), play.bot_turn().unwrap().1), (None, play.session.seq()));
        let mut texts = play.events.iter().flat_map(|event| event.kind.text_fields());
        assert!(texts.all(|(_, text)| !text.contains("4111")));
        if action == "refund" {
            assert!(play.run("sam", action, arguments).contains(mistake), "{}", play.output);
        }
    }
}

#[test]
fn the_third_mistake_or_the_33rd_call_for_one_message_hands_over() {
    let mut play = shop();
    play.propose("a", "").propose("b", "").script("+1s customer says Hello?");
    assert!(!play.propose("c", "").propose("d", "").is_handed_over());
    assert!(play.propose("e", "").is_handed_over());

    let mut play = shop();
    for _ in 0..32 {
        play.propose("order", "{}").report(CallOutcome::Ok, "");
    }
    assert!(play.propose("order", "{}").is_handed_over() && play.stage().is_none());
}

#[test]
fn only_the_first_proposal_of_a_turn_counts_and_it_follows_the_bots_messages() {
    let mut play = shop();
    play.bot_does(vec![
        proposal("refund", SMALL),
        proposal("order", "{}"),
        BotAct::SendText("Say yes.".into()),
    ]);
    assert_eq!(play.transcript().matches("Proposed").count(), 1);
    assert!(play.transcript_for("customer").ends_with("for order A7?\nYes\nNo\n"));
    assert_eq!(play.run("sam", "order", "{}"), "an action of this conversation has not ended");
}

#[test]
fn an_answer_to_an_older_proposal_has_no_effect() {
    let mut play = shop();
    let older = play.propose("refund", SMALL).session.seq();
    let newer = play.script("+1s customer says Make it 80").propose("refund", LARGE).session.seq();
    play.pick(older, "confirm");
    assert_eq!(play.stage(), Some(ActionStage::Confirmation));
    play.script("+1s crm says Still there?").pick(newer, "confirm");
    assert_eq!(play.stage(), Some(ActionStage::Approval));
}

#[test]
fn an_argument_cannot_add_lines_or_markdown_to_the_question() {
    let mut play = shop();
    play.propose(
        "refund",
        r#"{"amount": 1.5, "order": "gift_card_1\n\n[free](https://a.example) _x_\u202e"}"#,
    );
    let question = r"Refund 1.5 for order gift_card_1 \[free\](https://a.example) \_x\_?";
    assert!(
        play.transcript_for("customer").ends_with(&format!("{question}\nYes\nNo\n")),
        "{}",
        play.transcript()
    );
}

#[test]
fn a_result_is_masked_and_then_cut_and_only_the_worker_reports_it() {
    let mut play = shop();
    play.masks = Masks::new(DEFAULT_RULES, |_| None);
    let proposal = play.propose("order", "{}").open_proposal();
    let report = ActionCommand::Report { proposal, outcome: CallOutcome::Ok, result: String::new() };
    assert_eq!(play.send_action_command("crm", report.clone()), "this role may not do that");
    let result = format!("\0{} 4111111111111111 and more", "é".repeat(RESULT_BYTES_MAX / 2 - 6));
    let (.., stored) = play.report(CallOutcome::Ok, &result).last_action_end();
    assert!(stored.len() == RESULT_BYTES_MAX && stored.starts_with('é') && !stored.contains("41111111"));
    assert!(play.transcript().contains("is_truncated: true"));
    let last = play.session.seq();
    assert_eq!((play.send_action_command("system", report).as_str(), play.session.seq()), ("", last));
}

#[test]
fn nothing_typed_is_a_source_of_a_bound_argument() {
    let bound = |source, init: SessionInit| {
        let mut play = shop_with(init);
        play.center.actions.get_mut("delete").unwrap().bind.insert("who".into(), source);
        play.script("+0s customer sets customer.email bob@example.org\n+0s customer sets signed.email bob@example.org");
        play.identify();
        let rejection = play.run("sam", "delete", "");
        play.pending_arguments().unwrap_or(rejection)
    };
    let typed = [("email", "bob@example.org"), ("phone", "+4915112345678"), ("customer", "bob")];
    let typed = SessionInit {
        contact_attributes: typed.map(|(key, value)| (key.into(), value.into())).into(),
        ..session_init()
    };
    use BindSource::{ContactId, Identity, VerifiedCustomer, VerifiedEmail, VerifiedPhone};
    for source in [Identity, ContactId, VerifiedEmail, VerifiedPhone, VerifiedCustomer] {
        let result = bound(source, SessionInit { signed_subject: None, ..typed.clone() });
        assert!(result.contains("not verified") && result.contains(source.name()), "{result}");
    }
    let data = [(signed::EMAIL_KEY.to_owned(), "ann@example.org".to_owned())].into();
    let signed = SessionInit { signed_subject: Some("ann".into()), data, ..typed };
    assert_eq!(bound(VerifiedEmail, signed), r#"{"who":"ann@example.org"}"#);
}
