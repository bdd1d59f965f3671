//! Generators and samples of act requests.

use holdfast_base::types::*;
use holdfast_domain::samples::content;
use holdfast_domain::session::event::{Actor, AfterLeave, FollowUpResolved, Notice, TransferTo};
use holdfast_domain::session::input::{Act, ActRequest, BotAct};
use proptest::collection::{btree_map, vec};
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;

use super::kinds;
use super::leaves::*;

kinds!(by_kind, BYS, Actor, {
    Actor::Party(_) => "party",
    Actor::Staff(_) => "staff",
    Actor::Integration(_) => "integration",
    Actor::System => "system",
});

fn notice() -> impl Strategy<Value = Notice> {
    prop_oneof![
        text().prop_map(Notice::Url),
        (text(), text()).prop_map(|(name, data)| Notice::Custom { name, data }),
        (text(), text(), any::<u64>(), text()).prop_map(|(file, name, bytes, mime)| Notice::File {
            file_id: file,
            name,
            bytes,
            mime,
            meta: None
        }),
        text().prop_map(Notice::NickChanged),
        seq().prop_map(Notice::Read),
    ]
}

fn chat_act() -> impl Strategy<Value = Act> {
    let create = (session_init().boxed(), option::of(text()), option::of(text()));
    let join = (role(), text(), option::of(agent()), audience(), option::of(id()));
    prop_oneof![
        create.prop_map(|(init, customer, text)| Act::Create {
            init: init.into(),
            customer_nick: customer,
            first_message: text
        }),
        join.prop_map(|(role, nick, agent, audience, holder)| Act::Join {
            role,
            nick,
            agent,
            audience,
            invitation_holder: holder
        }),
        (text(), audience()).prop_map(|(text, audience)| Act::message(text, audience)),
        (notice().boxed(), audience()).prop_map(|(notice, audience)| Act::Notice { notice, audience }),
        (any::<bool>(), option::of(text())).prop_map(|(on, preview)| Act::Typing { is_typing: on, preview }),
        (btree_map(text(), text(), 0..4), vec(text(), 0..3))
            .prop_map(|(set, remove)| Act::ChangeUserdata { set, remove }),
    ]
}

fn routing_act() -> impl Strategy<Value = Act> {
    let then = select(vec![AfterLeave::Keep, AfterLeave::CloseIfNoAgent, AfterLeave::Close]);
    let target = prop_oneof![agent().prop_map(TransferTo::Agent), text().prop_map(TransferTo::Queue)];
    prop_oneof![
        then.prop_map(|then| Act::Leave { then }),
        party_id().prop_map(|party| Act::RemoveParty { party }),
        Just(Act::Close),
        reservation().prop_map(|reservation| Act::Accept { reservation }),
        reservation().prop_map(|reservation| Act::Decline { reservation }),
        (option::of(text()), option::of(text()))
            .prop_map(|(disposition, note)| Act::Conclude { disposition, note }),
        target.prop_map(|target| Act::Transfer { target }),
        text().prop_map(|text| Act::Note { text }),
        text().prop_map(|code| Act::Disposition { code }),
        (seq(), text(), btree_map(text(), text(), 0..3)).prop_map(|(seq, result, keep)| Act::StepResponse {
            step_seq: seq,
            result,
            userdata: keep
        }),
        (party_id(), seq(), vec(bot_act(), 0..3), option::of(text()))
            .prop_map(|(party, seq, acts, done)| Act::BotTurn { party, seq, acts, step_result: done }),
        seq().prop_map(|file| Act::RemoveFile { file_seq: file }),
    ]
}

fn bot_act() -> impl Strategy<Value = BotAct> {
    let show = (text(), proptest::sample::select(content::samples()))
        .prop_map(|(text, (_, rich))| BotAct::SendContent(text, Box::new(rich)));
    prop_oneof![
        show,
        text().prop_map(BotAct::SendText),
        btree_map(text(), text(), 0..3).prop_map(BotAct::SetUserdata),
    ]
}

pub(super) fn act_request() -> impl Strategy<Value = ActRequest> {
    // Boxed, because the nested value trees would overflow the test's stack.
    let act = prop_oneof![chat_act().boxed(), routing_act().boxed()];
    (actor(), id(), option::of(seq()), act)
        .prop_map(|(by, id, after, act)| ActRequest { by, id, known_seq: after, act })
        .boxed()
}

/// One of each act and notice. Add new ones here.
fn acts() -> Vec<(&'static str, Act)> {
    let notice = |notice| Act::Notice { notice, audience: Audience::Supervisors };
    let file_id = "f1".into();
    let name = "a.pdf".into();
    let mime = "application/pdf".into();
    vec![
        (
            "create",
            Act::Create {
                init: an_init().into(),
                customer_nick: Some("Ann".into()),
                first_message: Some("hello".into()),
            },
        ),
        (
            "join",
            Act::Join {
                role: Role::Supervisor,
                nick: "Sam".into(),
                agent: Some(AgentId("sam".into())),
                audience: Audience::Staff,
                invitation_holder: None,
            },
        ),
        ("send", Act::message("Zo\u{eb}: \u{5E9}\u{5DC}", Audience::Only(PartyId(4)))),
        ("notice-url", notice(Notice::Url("https://example.org/a".into()))),
        ("notice-custom", notice(Notice::Custom { name: "cart".into(), data: "{}".into() })),
        ("notice-file", notice(Notice::File { file_id, name, bytes: 1_234_567, mime, meta: None })),
        ("notice-nick", notice(Notice::NickChanged("Annie".into()))),
        ("notice-read", notice(Notice::Read(Seq(12)))),
        ("typing", Act::Typing { is_typing: true, preview: Some("he".into()) }),
        (
            "data",
            Act::ChangeUserdata {
                set: [("vip".to_owned(), "yes".to_owned())].into(),
                remove: vec!["topic".into()],
            },
        ),
        ("leave-keep", Act::Leave { then: AfterLeave::Keep }),
        ("leave-close-if-no-agent", Act::Leave { then: AfterLeave::CloseIfNoAgent }),
        ("leave-close", Act::Leave { then: AfterLeave::Close }),
        ("stop-for-erasure", Act::StopForErasure),
        (
            "resolve-follow-up",
            Act::ResolveFollowUp(FollowUpResolved {
                replied_in: Some(SessionId([8; 16])),
                is_other_thread: false,
            }),
        ),
        ("remove", Act::RemoveParty { party: PartyId(2) }),
        ("close", Act::Close),
        ("accept", Act::Accept { reservation: RESERVATION }),
        ("decline", Act::Decline { reservation: RESERVATION }),
        ("conclude", Act::Conclude { disposition: Some("solved".into()), note: Some("called".into()) }),
        ("transfer-agent", Act::Transfer { target: TransferTo::Agent(ann()) }),
        ("transfer-queue", Act::Transfer { target: TransferTo::Queue("billing".into()) }),
        ("note", Act::Note { text: "called back".into() }),
        ("disposition", Act::Disposition { code: "solved".into() }),
        ("remove-file", Act::RemoveFile { file_seq: Seq(12) }),
    ]
}

/// The acts of level 3.
fn contact_center_acts() -> Vec<(&'static str, Act)> {
    use holdfast_domain::samples::{identified, reopened, tag_change};
    use holdfast_domain::session::event::{
        Consult, ConsultTarget, OnDue, Park, Pull, PullReservation, SessionInit,
    };
    let note = || Some("called back".to_owned());
    let target = ConsultTarget::Agent(ann());
    let mode = ConsultMode::Conference;
    let reservation = Some(PullReservation { id: RESERVATION, deadline: Time(99) });
    let workbin = Some(WorkbinId::Group("returns".into()));
    let init = Box::new(SessionInit { reopened: Some(reopened()), ..an_init() });
    let acts = vec![BotAct::ChangeTags(tag_change())];
    vec![
        ("create-reopened", Act::Create { init, customer_nick: None, first_message: None }),
        ("identified", Act::Identified(identified().into())),
        ("consult", Act::Consult(Consult { target, mode, note: note(), is_agent_available: true })),
        ("end-consult", Act::EndConsult { consult_seq: Seq(5) }),
        (
            "pull",
            Act::Pull(Pull {
                expected_agent: Some(ann()),
                transfer_to: Some(AgentId("sam".into())),
                reservation,
            }),
        ),
        (
            "transfer-step",
            Act::Transfer { target: TransferTo::Step { step: "payment".into(), returns_to_agent: true } },
        ),
        ("park", Act::Park(Park { workbin, due_at: Some(Time(99)), on_due: OnDue::Close, note: note() })),
        ("tags", Act::ChangeTags(tag_change())),
        ("turn-tags", Act::BotTurn { party: PartyId(3), seq: Seq(11), acts, step_result: None }),
    ]
}

fn inbox_acts() -> [(&'static str, Act); 7] {
    let text = || "called".to_owned();
    [
        (
            "guarded-reply",
            Act::Reply {
                text: text(),
                rich: None,
                reply_to: Some(Seq(4)),
                cc: None,
                ignores_collision: false,
                email: None,
            },
        ),
        ("mention", Act::Mention { text: text(), agents: vec![ann()] }),
        ("dismiss", Act::Dismiss { disposition: Some("solved".into()), note: Some(text()), is_spam: true }),
        ("seen", Act::MarkSeen),
        ("assign", Act::Assign { agent: ann(), listed_seq: Seq(9) }),
        ("upload", Act::UploadStatus { message_id: MessageId("m".into()), is_running: true }),
        ("guarded-notice", Act::GuardedNotice { notice: Notice::Url("https://example.org/a".into()) }),
    ]
}

fn corrections() -> [(&'static str, Act); 5] {
    use holdfast_domain::session::event::{CompleteAs, Correction, LinkKind, Merge, SessionLinked};

    let session = holdfast_base::types::SessionId([2; 16]);
    let waiting_since = Some(Time(5));
    let disposition = Some("solved".into());
    let note = Some("called".into());
    [
        (
            "complete-undoably",
            Correction::Complete { disposition, note, outcome: CompleteAs::Spam, reply_after: None },
        ),
        ("late-note", Correction::LateNote { text: "called".into() }),
        ("link", Correction::Link(SessionLinked { session, kind: LinkKind::MergedFrom, waiting_since })),
        ("link-copy", Correction::LinkCopy { copy: session }),
        ("merge-into", Correction::Merge(Merge { into: session, waiting_since, is_dry_run: true })),
    ]
    .map(|(name, correction)| (name, Act::Correct(correction)))
}

fn action_commands() -> [(&'static str, Act); 5] {
    use holdfast_domain::session::event::{ActionCommand, CallOutcome};

    let proposal = Seq(7);
    [
        ("action-run", ActionCommand::Run { action: "refund".into(), arguments: "{}".into() }),
        ("action-approve", ActionCommand::Approve { proposal }),
        ("action-decline", ActionCommand::Decline { proposal }),
        ("action-resolve", ActionCommand::Resolve { proposal, happened: true }),
        (
            "action-report",
            ActionCommand::Report { proposal, outcome: CallOutcome::MaybeSent, result: "a".into() },
        ),
    ]
    .map(|(name, command)| (name, Act::Action(command)))
}

fn whole_email() -> (&'static str, Act) {
    use holdfast_domain::session::event::{AfterSending, Envelope, WholeEmail};

    let envelope = Envelope { bcc: "b@example.org".into(), quotes_history: true, ..Envelope::default() };
    let file = Notice::File { file_id: "f".into(), name: "a".into(), bytes: 1, mime: "m".into(), meta: None };
    let after_sending = Some(AfterSending::Snooze { due: Some(Time(99)) });
    let email =
        Some(Box::new(WholeEmail { envelope, files: vec![file], after_sending, ..WholeEmail::default() }));
    let text = "x".into();
    ("whole-email", Act::Reply { text, rich: None, reply_to: None, cc: None, ignores_collision: true, email })
}

pub(super) fn an_act_request(act: Act) -> ActRequest {
    ActRequest { by: Actor::Party(PartyId(1)), id: MessageId("m-1".into()), known_seq: Some(Seq(8)), act }
}

/// Every act, every kind of actor, and the optional fields.
pub(super) fn act_requests() -> Vec<(String, ActRequest)> {
    let mut requests: Vec<_> = acts()
        .into_iter()
        .chain(contact_center_acts())
        .chain(inbox_acts())
        .chain(corrections())
        .chain([whole_email()])
        .chain(action_commands())
        .chain(holdfast_domain::samples::messaging::acts())
        .map(|(name, act)| (format!("ask-{name}"), an_act_request(act)))
        .collect();
    let others = [Actor::Staff(ann()), Actor::Integration("crm".into()), Actor::System];
    requests.extend(others.map(|by| {
        let name = format!("ask-by-{}", by_kind(&by));
        (name, ActRequest { by, known_seq: None, ..an_act_request(Act::Close) })
    }));
    let bare = Act::Conclude { disposition: None, note: None };
    requests.push(("ask-conclude-bare".into(), an_act_request(bare)));
    requests.push(("ask-send-to-all".into(), an_act_request(Act::message("x", Audience::All))));
    let nobody = Act::message("x", Audience::Nobody);
    requests.push(("ask-send-to-nobody".into(), an_act_request(nobody)));
    requests.extend(content::samples().into_iter().map(|(name, rich)| {
        let act = Act::Send {
            text: "x".into(),
            rich: Some(Box::new(rich)),
            audience: Audience::All,
            reply_to: None,
        };
        (format!("ask-send-{name}"), an_act_request(act))
    }));
    let map = |key: &str, value: &str| [(key.to_owned(), value.to_owned())].into();
    let answer =
        Act::StepResponse { step_seq: Seq(11), result: "ok".into(), userdata: map("system.tier", "gold") };
    requests.push(("ask-answer".into(), an_act_request(answer)));
    let acts = vec![BotAct::SendText("hi".into()), BotAct::SetUserdata(map("staff.a", "b"))];
    let turn = Act::BotTurn { party: PartyId(3), seq: Seq(11), acts, step_result: Some("agent".into()) };
    requests.push(("ask-turn".into(), an_act_request(turn)));
    let show = BotAct::SendContent("x".into(), Box::new(content::samples().remove(0).1));
    let turn = Act::BotTurn { party: PartyId(3), seq: Seq(11), acts: vec![show], step_result: None };
    requests.push(("ask-turn-show".into(), an_act_request(turn)));
    let role = Role::Customer;
    let audience = Audience::All;
    let holder = Some(MessageId("join-1".into()));
    let join = Act::Join { role, nick: "Kim".into(), agent: None, audience, invitation_holder: holder };
    requests.push(("ask-join-invited".into(), an_act_request(join)));
    requests
}
