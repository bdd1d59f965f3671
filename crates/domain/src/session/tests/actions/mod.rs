//! Tests of actions: the lifecycle, bound arguments, bad input and privacy.

mod bad_input;
mod channels;
mod privacy;
mod property;

use holdfast_base::types::{Audience, MessageId, PartyId, Seq};
use holdfast_config::center::integrations::ActionEffect;

use super::Harness;
use super::flows::with_flow;
use super::play::session_init;
use crate::contact::signed;
use crate::session::content::{Answer, RichPart};
use crate::session::event::*;
use crate::session::input::{Act, ActRequest, BotAct, Input};
use crate::session::{ActionStage, Effect, FollowUpReason, OutboundId, Phase, Presence, Rejection};

const SHOP: &str = r#"
[webhook.shop]
url = "https://example.com/shop"
secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
[flow]
main = [{ step = "robin", bot = "robin" }, { step = "agent", queue = "support" }]
[bot.robin]
url = "https://example.com/bot"
secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
actions = ["order", "refund"]
[action.order]
description = "Looks up an order."
webhook = "shop"
units = ["main"]
effect = "read"
parameters = '{"type": "object", "properties": {"order": {"type": "string"}}}'
[action.refund]
description = "Refunds an order."
webhook = "shop"
units = ["main"]
parameters = '''{"type": "object", "required": ["order", "customer"], "properties": {
  "order": {"type": "string"}, "amount": {"type": "number", "maximum": 500}, "customer": {"type": "string"}}}'''
bind = { customer = "identity" }
confirm = "Refund {{ args.amount }} for order {{ args.order }}?"
approve_if = "args.amount > 50"
[action.delete]
description = "Deletes the account."
webhook = "shop"
units = ["main"]
"#;
const SMALL: &str = r#"{"order": "A7", "amount": 20}"#;
const LARGE: &str = r#"{"order": "A7", "amount": 80}"#;

fn configured() -> Harness {
    with_flow(SHOP)
}

/// A conversation in which the bot has its first turn.
fn shop_with(init: SessionInit) -> Harness {
    let mut play = configured();
    let text = Some("Can I get my money back?".into());
    let act = Act::Create { init: Box::new(init), customer_nick: Some("Ann".into()), first_message: text };
    let id = MessageId(format!("{}1", signed::MESSAGE_ID_PREFIX));
    play.input(&Input::Request(ActRequest { by: play.by("customer"), id, known_seq: None, act }));
    play.identify();
    play
}

fn shop() -> Harness {
    shop_with(SessionInit { signed_subject: Some("ann".into()), ..session_init() })
}

fn proposal(action: &str, arguments: &str) -> BotAct {
    let (action, arguments) = (action.into(), arguments.into());
    BotAct::Propose(Box::new(BotProposal { action, arguments, model_data: String::new() }))
}

impl Harness {
    fn identify(&mut self) {
        if let Some(covers) = self.session.pending_identification() {
            self.submit(
                Actor::System,
                Act::Identified(ContactIdentified::unlinked(self.session.id(), covers).into()),
            );
        }
    }

    fn bot_turn(&self) -> Option<(PartyId, Seq)> {
        self.session.effects().into_iter().find_map(|effect| match effect.effect {
            Effect::Outbound(OutboundId::Turn(party, seq)) => Some((party, seq)),
            _ => None,
        })
    }

    fn bot_does(&mut self, acts: Vec<BotAct>) -> &mut Self {
        let (party, seq) = self.bot_turn().expect("a turn of the bot");
        self.submit(Actor::System, Act::BotTurn { party, seq, acts, step_result: None });
        self
    }

    fn propose(&mut self, action: &str, arguments: &str) -> &mut Self {
        self.bot_does(vec![proposal(action, arguments)])
    }

    fn pick(&mut self, to: Seq, id: &str) {
        let answer = Answer { question_seq: to, picked_ids: vec![id.into()], field_values: Vec::new() };
        let rich = Some(Box::new(RichPart::Answer(answer)));
        let act = Act::Send { text: "Yes".into(), rich, audience: Audience::All, reply_to: None };
        self.submit(self.by("customer"), act);
    }

    /// Returns the rejection, if any.
    fn send_action_command(&mut self, actor: &str, command: ActionCommand) -> String {
        self.output.clear();
        self.submit(self.by(actor), Act::Action(command));
        self.output.split_once("refused: ").map_or("", |(_, why)| why.trim()).to_owned()
    }

    fn run(&mut self, actor: &str, action: &str, arguments: &str) -> String {
        self.send_action_command(
            actor,
            ActionCommand::Run { action: action.into(), arguments: arguments.into() },
        )
    }

    fn report(&mut self, outcome: CallOutcome, result: &str) -> &mut Self {
        let proposal = self.open_proposal();
        assert_eq!(
            self.send_action_command(
                "system",
                ActionCommand::Report { proposal, outcome, result: result.into() }
            ),
            ""
        );
        self
    }

    fn open_proposal(&self) -> Seq {
        self.session.open_action().expect("an open action").proposal_seq
    }

    fn stage(&self) -> Option<ActionStage> {
        self.session.open_action().map(|open| open.stage)
    }

    /// The arguments that the worker would send now.
    fn pending_arguments(&self) -> Option<String> {
        self.session.action_request(&self.context(), self.now).map(|request| request.arguments)
    }

    fn last_action_end(&self) -> (ActionOutcome, ActionEnd, &str) {
        let end = self.events.iter().rev().find_map(|event| match &event.kind {
            EventKind::Action(action) => match &action.step {
                ActionStep::Ended { outcome, reason, result, .. } => {
                    Some((*outcome, *reason, result.as_str()))
                }
                _ => None,
            },
            _ => None,
        });
        end.expect("an action that has ended")
    }

    fn is_handed_over(&self) -> bool {
        self.session.flow_bot_party().is_none() && self.session.queue() == Some("support")
    }

    fn follow_up_reason(&self) -> Option<FollowUpReason> {
        self.session.head().open_follow_up().map(|entry| entry.reason)
    }
}

#[test]
fn a_write_starts_only_after_the_customer_confirms_it_and_its_result_is_the_bots_next_turn() {
    let mut play = shop();
    play.propose("refund", SMALL);
    assert_eq!(
        (play.stage(), play.pending_arguments(), play.bot_turn()),
        (Some(ActionStage::Confirmation), None, None)
    );
    assert!(
        play.transcript_for("customer").ends_with(": Refund 20 for order A7?\nYes\nNo\n"),
        "{}",
        play.transcript()
    );
    // Longer than the bot's own deadline.
    play.script("0:20 customer says yes please\n0:21 customer says Is it done?");
    assert_eq!(play.pending_arguments().unwrap(), r#"{"amount":20,"customer":"ann","order":"A7"}"#);
    let effects = play.session.effects();
    assert_eq!((effects.len(), &effects[0].effect), (1, &Effect::SendAction(play.open_proposal())));
    assert!(super::play::render(&play.events[effects[0].after_seq.0 as usize - 1]).contains("Started"));
    play.script("0:45 clock").report(CallOutcome::Ok, "done");
    assert_eq!(play.last_action_end(), (ActionOutcome::Ok, ActionEnd::Responded, "done"));
    assert_eq!(play.bot_turn().unwrap().1, play.session.seq());
    assert_eq!(play.bot_does(Vec::new()).bot_turn(), None);
    assert!(!play.transcript_for("customer").contains("action"));
}

#[test]
fn only_a_clear_answer_to_the_question_confirms() {
    let ended = |answer: fn(&mut Harness, Seq)| {
        let mut play = shop();
        let question = play.propose("refund", SMALL).session.seq();
        answer(&mut play, question);
        assert!(play.pending_arguments().is_none() && play.bot_turn().is_some(), "{}", play.transcript());
        (play.last_action_end().0, play.last_action_end().1)
    };
    let other = (ActionOutcome::Declined, ActionEnd::OtherMessage);
    assert_eq!(
        ended(|play, to| play.pick(to, "decline")),
        (ActionOutcome::Declined, ActionEnd::CustomerDeclined)
    );
    assert_eq!(ended(|play, _| _ = play.script("+1s customer says yes, but only 10")), other);
    assert_eq!(ended(|play, _| _ = play.script("+1s crm says Still there?\n+1s customer says yes")), other);
    assert_eq!(ended(|play, _| _ = play.script("+1s crm invites\n+1s customer says yes")), other);
    assert_eq!(ended(|play, _| _ = play.script("+1s customer says yes?")), other);
    let before_the_question = |play: &mut Harness, question: Seq| {
        let (by, id, after) = (play.by("customer"), MessageId("early".into()), Some(Seq(question.0 - 1)));
        play.input(&Input::Request(ActRequest {
            by,
            id,
            known_seq: after,
            act: Act::message("yes", Audience::All),
        }));
    };
    assert_eq!(ended(before_the_question), other);
}

#[test]
fn a_yes_without_a_position_counts_only_if_the_question_was_sent_to_the_client() {
    let confirms = |read: fn(&mut Harness, Seq)| {
        let mut play = shop();
        let question = play.propose("refund", SMALL).session.seq();
        play.presence = Presence::starting_at(play.now);
        read(&mut play, question);
        let (by, id) = (play.by("customer"), MessageId("yes".into()));
        play.input(&Input::Request(ActRequest {
            by,
            id,
            known_seq: None,
            act: Act::message("yes", Audience::All),
        }));
        assert!(play.pending_arguments().is_some() || play.stage() == Some(ActionStage::Confirmation));
        play.pending_arguments().is_some()
    };
    assert!(!confirms(|_, _| ()));
    assert!(!confirms(|play, question| play.presence.mark_sent(PartyId(1), Seq(question.0 - 1))));
    assert!(confirms(|play, question| play.presence.mark_sent(PartyId(1), question)));
    assert!(confirms(|play, _| play.presence.on_connected(PartyId(1), play.now)));
}

#[test]
fn an_approval_hands_over_and_only_a_person_in_the_conversation_gives_it() {
    let mut play = shop();
    play.propose("refund", LARGE).script("+1s customer says Yes");
    assert!(play.is_handed_over() && play.pending_arguments().is_none());
    play.take_over();
    let approve = ActionCommand::Approve { proposal: play.open_proposal() };
    play.center.agents.values_mut().filter(|agent| agent.nick == "ADAM").for_each(|it| it.is_bot = true);
    for actor in ["customer", "crm", "system", "adam", "eve"] {
        assert_ne!(play.send_action_command(actor, approve.clone()), "", "{actor}");
    }
    play.script("+1s eve reserved\n+1s eve accepts");
    assert_eq!(play.send_action_command("eve", approve.clone()), "");
    assert!(play.transcript().contains("eve action refund Approved") && play.pending_arguments().is_some());
    assert_eq!(play.send_action_command("sam", approve), "this action does not wait for that decision");
    play.report(CallOutcome::Ok, "").script("+1s sam closes");
    assert_eq!(play.follow_up_reason(), Some(FollowUpReason::Unanswered), "nobody has told the customer");
}

/// Eve has the conversation, in which a refund awaits approval.
fn awaiting_approval() -> Harness {
    let mut play = shop();
    play.propose("refund", LARGE).script("+1s customer says Yes");
    assert!(
        play.transcript_for("customer").contains("our team will check this request"),
        "{}",
        play.transcript()
    );
    play.script("+1s eve reserved\n+1s eve accepts\n+0s journals answer");
    play
}

#[test]
fn an_agent_can_look_something_up_before_approving() {
    let mut play = awaiting_approval();
    let approve = ActionCommand::Approve { proposal: play.open_proposal() };
    assert_ne!(play.run("eve", "delete", ""), "");
    assert_eq!(
        (play.run("eve", "order", "{}").as_str(), play.pending_arguments().as_deref()),
        ("", Some("{}"))
    );
    assert_eq!(play.send_action_command("eve", approve.clone()), Rejection::ActionOpen.to_string());
    assert_eq!(play.report(CallOutcome::Ok, "").stage(), Some(ActionStage::Approval));
    assert_eq!(play.send_action_command("eve", approve), "");
    assert!(play.pending_arguments().unwrap().contains("80"));
}

#[test]
fn a_run_with_a_once_id_happens_once_whoever_requests_it() {
    let mut play = awaiting_approval();
    let starts = |play: &mut Harness, actor: &str, id: &str| {
        let act = Act::Action(ActionCommand::Run { action: "order".into(), arguments: "{}".into() });
        let id = MessageId(id.into());
        play.input(&Input::Request(ActRequest { by: play.by(actor), id, known_seq: None, act }));
        play.pending_arguments().inspect(|_| _ = play.report(CallOutcome::Ok, "")).is_some()
    };
    assert!(starts(&mut play, "eve", "once-order"));
    assert!(!starts(&mut play, "sam", "once-order"));
    assert!(starts(&mut play, "sam", "refresh"));
}

#[test]
fn staff_cannot_close_before_an_approval_and_one_that_nobody_decides_needs_a_follow_up() {
    let mut play = awaiting_approval();
    play.script("+1s eve says Your refund is approved.");
    let complete =
        Correction::Complete { disposition: None, note: None, outcome: CompleteAs::Done, reply_after: None };
    for (actor, act) in [
        ("eve", Act::Conclude { disposition: None, note: None }),
        ("eve", Act::Dismiss { disposition: None, note: None, is_spam: true }),
        ("eve", Act::Correct(complete)),
        ("eve", Act::Leave { then: AfterLeave::Close }),
        ("sam", Act::Close),
        ("crm", Act::Close),
    ] {
        play.output.clear();
        play.submit(play.by(actor), act);
        assert!(play.output.contains(&Rejection::ActionOpen.to_string()), "{actor}: {}", play.output);
    }
    play.script("+1s customer closes\n+1s eve concludes\n+0s journals answer");
    assert_eq!(
        (play.stage(), play.follow_up_reason()),
        (Some(ActionStage::Approval), Some(FollowUpReason::Action))
    );
    play.script("169:00:00 clock");
    assert_eq!(
        (play.last_action_end().0, play.follow_up_reason()),
        (ActionOutcome::Expired, Some(FollowUpReason::Unanswered))
    );
}

#[test]
fn a_write_that_starts_during_a_completion_keeps_the_conversation_open() {
    let mut play = shop();
    play.service.features.inbox = Some(true);
    play.service.asynchronous.enabled = true;
    play.propose("refund", LARGE).script("+1s customer says Yes\n+1s eve reserved\n+1s eve accepts");
    assert_eq!(
        play.send_action_command("eve", ActionCommand::Decline { proposal: play.open_proposal() }),
        ""
    );
    play.submit(play.by("eve"), Act::Park(Park::default()));
    let complete =
        Correction::Complete { disposition: None, note: None, outcome: CompleteAs::Done, reply_after: None };
    play.submit(play.by("eve"), Act::Correct(complete));
    assert!(play.session.completion().is_some(), "{}{}", play.transcript(), play.output);
    assert_eq!(play.run("eve", "delete", ""), "");
    assert!(play.session.completion().is_none());
}

#[test]
fn a_repeated_write_and_a_condition_that_fails_need_approval() {
    let stage_of = |play: &mut Harness, arguments| {
        play.propose("refund", arguments).script("+1s customer says Yes").stage()
    };
    assert_eq!(stage_of(&mut shop(), r#"{"order": "A7"}"#), Some(ActionStage::Approval));
    let mut play = shop();
    for (arguments, call) in [
        (SMALL, CallOutcome::Rejected),
        (SMALL, CallOutcome::Ok),
        (r#"{"order":"B","amount":20}"#, CallOutcome::Ok),
    ] {
        assert_eq!(stage_of(&mut play, arguments), Some(ActionStage::AwaitingResponse));
        play.report(call, "");
    }
    assert_eq!(stage_of(&mut play, r#"{"amount":20.0,"order":"A7"}"#), Some(ActionStage::Approval));
    assert_eq!(
        play.send_action_command("sam", ActionCommand::Decline { proposal: play.open_proposal() }),
        ""
    );
    assert_eq!(play.last_action_end(), (ActionOutcome::Declined, ActionEnd::StaffDeclined, ""));
}

#[test]
fn an_unknown_outcome_blocks_writes_and_stays_listed_until_a_person_records_it() {
    let mut play = shop();
    let proposal = play.propose("refund", SMALL).script("+1s customer says Yes").open_proposal();
    // The worker never reports.
    play.script("+36s clock");
    assert_eq!(play.last_action_end(), (ActionOutcome::Unknown, ActionEnd::NoResponse, ""));
    assert!(play.is_handed_over());
    play.script("+1s eve reserved\n+1s eve accepts\n+0s journals answer");
    assert!(play.run("eve", "delete", "").contains("record the outcome"));
    assert_eq!(play.run("eve", "order", "{}"), "");
    assert_eq!(play.report(CallOutcome::MaybeSent, "").last_action_end().0, ActionOutcome::Rejected);
    play.script("+1s eve says It is refunded.\n+1s eve concludes\n+0s journals answer");
    assert_eq!(
        (play.session.phase(), play.follow_up_reason()),
        (Phase::Stopped, Some(FollowUpReason::Action))
    );
    assert_eq!(play.session.head().listed_waiting_since(), None, "it is not in the backlog");
    for replied_in in [None, Some(play.session.id())] {
        play.submit(
            play.by("sam"),
            Act::ResolveFollowUp(FollowUpResolved { replied_in, is_other_thread: false }),
        );
        assert_eq!(play.follow_up_reason(), Some(FollowUpReason::Action));
    }
    let resolve = ActionCommand::Resolve { proposal, happened: true };
    assert_ne!(play.send_action_command("crm", resolve.clone()), "");
    assert_eq!(
        (play.send_action_command("adam", resolve.clone()).as_str(), play.follow_up_reason()),
        ("", None)
    );
    assert_ne!(play.send_action_command("adam", resolve), "");
    assert!(play.session.has_same_write_succeeded("refund", r#"{"amount":20,"order":"A7"}"#));
}

#[test]
fn a_close_or_a_changed_configuration_expires_a_proposal_and_archiving_waits_for_a_started_one() {
    let mut play = shop();
    play.propose("refund", SMALL).script("+1s customer closes");
    assert_eq!(play.last_action_end(), (ActionOutcome::Expired, ActionEnd::Abandoned, ""));

    let mut play = shop();
    play.propose("refund", SMALL);
    play.center.actions.get_mut("refund").unwrap().effect = ActionEffect::Idempotent;
    // The answer arrives before the clock notices the change.
    play.submit(play.by("customer"), Act::message("Yes", Audience::All));
    assert_eq!(
        (play.last_action_end(), play.pending_arguments()),
        ((ActionOutcome::Expired, ActionEnd::Changed, ""), None)
    );

    let mut play = shop();
    play.service.timers.post_max = 1_000;
    play.propose("refund", SMALL).script("+1s customer says Yes\n+0s customer closes\n+20s clock");
    assert!(play.session.phase() == Phase::Offline && play.pending_arguments().is_some());
    assert_eq!(play.report(CallOutcome::MaybeSent, "").session.phase(), Phase::Stopped);
    assert!(play.follow_up_reason().is_some());
}

#[test]
fn a_restore_never_starts_what_it_finds_open() {
    for (action, arguments, outcome) in
        [("refund", SMALL, ActionOutcome::Unknown), ("order", "{}", ActionOutcome::Expired)]
    {
        let mut play = shop();
        play.propose(action, arguments).script("+1s clock");
        play.restored_at = Some(play.now);
        assert_eq!(play.pending_arguments(), None);
        play.submit(play.by("customer"), Act::message("Yes", Audience::All));
        assert_eq!((play.last_action_end(), play.stage()), ((outcome, ActionEnd::Restored, ""), None));
        assert_eq!(play.run("sam", "order", "{}"), "");
        assert!(play.pending_arguments().is_some(), "a later action is not affected");
    }
}
