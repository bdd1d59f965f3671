//! Digests of new work, by email and to Slack and Teams.

use holdfast_base::types::{AgentId, SessionId, Time};
use holdfast_config::center::{Center, Source, parse};
use holdfast_integrations::digest::{AttentionReason, PendingWork, Recipient};
use serde_json::json;

use super::smtp_server::{Behavior, SmtpServer};
use super::{Mock, reply};
use crate::support::node::{NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer};

/// A configuration in which Ann, Ben and Sue have email addresses. Sue does not serve the `sales` queue.
fn configuration(smtp_port: u16, accounts: &str) -> String {
    let text = ["ann", "ben", "sue"].iter().fold(center(), |text, name| {
        text.replace(&format!("[agent.{name}]"), &format!("[agent.{name}]\nemail = '{name}@example.com'"))
    });
    text.replace("[queue.sales]", "[queue.sales]\ntitle = '<!here> Sales'")
        + &format!(
            "[service.care]\nunit = 'demo'\nqueue = 'sales'\nasync = true\ninbox = true\n\
             [mail]\nsmtp = 'smtp://127.0.0.1:{smtp_port}?tls=none'\nfrom = 'shop@example.com'\n\
             [accounts]\nstaff_url = 'https://desk.example.com'\n{accounts}\n"
        )
}

async fn email_to(smtp: &SmtpServer, name: &str) -> String {
    let header = format!("To: {name}@example.com");
    let find = || smtp.recording.lock().messages.iter().find(|message| message.contains(&header)).cloned();
    until("a digest", || std::future::ready(find())).await
}

#[tokio::test]
async fn a_left_message_reaches_signed_out_staff_without_its_text_even_after_a_crash() {
    let smtp = SmtpServer::start(Behavior::PlainOnly).await;
    let chat = Mock::start(|_| reply(200, &json!({}))).await;
    let accounts = format!("notify = true\nslack_url = '{0}/slack'\nteams_url = '{0}/teams'", chat.url);
    let mut node = NodePlan::new().center(&configuration(smtp.port, &accounts)).start().await;
    Customer::create_with(&node, &json!({"service": "care", "nick": "Canary", "text": "Canary?"})).await;
    node.kill();
    node.start_and_wait().await;
    let email = email_to(&smtp, "ann").await;
    let slack = until("Slack", || std::future::ready(chat.requests("/slack").pop())).await.json();
    let teams = until("Teams", || std::future::ready(chat.requests("/teams").pop())).await.json();
    let line = "Waiting for the team (<!here> Sales): 1";
    let link = "https://desk.example.com/?view=team";
    assert!(email.contains(line) && email.contains(link), "{email}");
    assert!(slack["text"].to_string().contains("(&lt;!here&gt; Sales): 1"), "{slack}");
    let card = &teams["attachments"][0]["content"];
    assert_eq!(card["body"][1]["inlines"][0]["text"], line);
    assert_eq!(card["actions"][0]["url"], link);
    assert!(!format!("{email}{slack}{teams}").contains("Canary"));
}

#[tokio::test]
async fn a_signed_out_agent_is_notified_of_an_assignment_and_a_mention_in_their_language() {
    let smtp = SmtpServer::start(Behavior::PlainOnly).await;
    let node = NodePlan::new().center(&configuration(smtp.port, "notify = true")).start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let ben = Agent::sign_in(&node, "ben").await;
    ben.request("PUT", "/v1/agents/me/language").json(&json!({"language": "de"})).send().await;
    let mut desk = ann.go_ready().await;
    let customer = Customer::create(&node, "care").await;
    ann.accept(&mut desk, &customer.session).await;
    let note = json!({"text": "Canary", "mentions": ["sue"]});
    for (act, body) in
        [("park", json!({})), ("pull", json!({})), ("transfer", json!({"agent": "ben"})), ("notes", note)]
    {
        ann.request("POST", &format!("/v1/sessions/{}/{act}", customer.session))
            .json(&body)
            .send()
            .await
            .ok_json();
    }
    let mention = email_to(&smtp, "sue").await;
    assert!(mention.contains("Mentions: 1") && mention.contains("/?view=mine"), "{mention}");
    assert!(!smtp.commands().contains("ben@"), "he is signed in");
    ben.request("POST", "/v1/sign-out").send().await;
    assert!(email_to(&smtp, "ben").await.contains("Ungelesene"));
}

#[tokio::test]
async fn unattended_work_reaches_signed_out_agents_only_when_no_colleague_is_available() {
    let smtp = SmtpServer::start(Behavior::PlainOnly).await;
    let node = NodePlan::new().center(&configuration(smtp.port, "notify = true")).start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    let customer = Customer::create(&node, "care").await;
    ann.accept(&mut desk, &customer.session).await;
    let note = json!({"text": "Look", "mentions": ["sue"]});
    for (act, body) in [("park", json!({})), ("transfer", json!({"queue": "sales"})), ("notes", note)] {
        let path = format!("/v1/sessions/{}/{act}", customer.session);
        ann.request("POST", &path).json(&body).send().await.ok_json();
    }
    // Ben's digest would have been sent no later than this one.
    email_to(&smtp, "sue").await;
    assert!(!smtp.commands().contains("ben@"), "Ann is available");
    ann.request("POST", "/v1/sign-out").send().await;
    assert!(email_to(&smtp, "ben").await.contains("Sales): 1"));
}

fn parse_center(text: &str) -> Center {
    parse(&[Source { name: "center.toml", text }]).expect("a valid configuration")
}

fn agent(name: &str) -> AgentId {
    AgentId(name.to_owned())
}

const fn minute(count: u64) -> Time {
    Time(count * 60_000)
}

#[test]
fn digests_go_to_the_agents_of_the_queue_and_unit_who_want_them() {
    let recipients = |accounts: &str, ben: &str, unit: &str, queue: &str| -> Vec<Recipient> {
        let text = configuration(25, accounts).replace("[agent.ben]", &format!("[agent.ben]\n{ben}"));
        let center = parse_center(&format!("{text}[queue.unserved]\nunit = 'demo'"));
        let reason = AttentionReason::Unattended { queue: Some(queue.to_owned()), assignee: None };
        let mut pending = PendingWork::new(minute(0));
        pending.update(SessionId([1; 16]), unit, vec![(reason, minute(1))]);
        pending.due_digests(&center, minute(1)).into_iter().map(|digest| digest.to).collect()
    };
    let on = "notify = true";
    let only = |name| [Recipient::Agent(agent(name))];
    assert_eq!(recipients(on, "notify = false", "demo", "sales"), only("ann"));
    assert_eq!(recipients("", on, "demo", "sales"), only("ben"));
    assert_eq!(recipients(on, "", "demo", "unserved"), only("sue"));
    assert!(recipients("", "", "demo", "sales").is_empty());
    assert!(recipients(on, "", "other", "sales").is_empty());
}

#[test]
fn work_is_reported_once_and_at_most_every_quarter_hour() {
    let center = parse_center(&configuration(25, "notify = true"));
    let mut pending = PendingWork::new(minute(1));
    let ann = Recipient::Agent(agent("ann"));
    let write = |pending: &mut PendingWork, session: u8, at: u64| {
        pending.update(
            SessionId([session; 16]),
            "demo",
            vec![(AttentionReason::Unread(agent("ann")), minute(at))],
        );
    };
    let due = |pending: &mut PendingWork, at: u64| {
        pending
            .due_digests(&center, minute(at))
            .pop()
            .map(|it| (it.session_counts.values().sum::<usize>(), it.is_overdue))
    };
    write(&mut pending, 0, 0);
    write(&mut pending, 1, 1);
    assert_eq!((due(&mut pending, 5), due(&mut pending, 6)), (Some((1, false)), Some((1, true))));
    pending.record_sent(&ann, true, minute(6));
    assert_eq!((due(&mut pending, 7), due(&mut pending, 8)), (None, Some((1, true))), "a retry");
    assert_eq!(pending.oldest_unreported_at(), Some(minute(1)), "a successor would send it");
    pending.record_sent(&ann, false, minute(8));
    assert_eq!(pending.oldest_unreported_at(), None);
    // Three updates: the message that was already reported, a message that the change feed delivers late, and
    // a message that Ann then reads.
    for (session, at) in [(1, 1), (2, 7), (3, 9)] {
        write(&mut pending, session, at);
    }
    pending.update(SessionId([3; 16]), "demo", Vec::new());
    assert_eq!((due(&mut pending, 22), due(&mut pending, 23)), (None, Some((1, true))));
    pending.record_sent(&ann, false, minute(23));
    assert_eq!(due(&mut pending, 60), None);
    write(&mut pending, 1, 61);
    assert_eq!(due(&mut pending, 61), Some((1, false)));
}

#[test]
fn devices_get_only_their_agents_work_and_a_quiet_week_loses_none() {
    let center = parse_center(&configuration(25, "staff_push = true"));
    let mut pending = PendingWork::new(minute(0));
    pending.set_subscribers(vec![agent("ann"), agent("ben"), agent("removed")]);
    let team = AttentionReason::Unattended { queue: Some("sales".to_owned()), assignee: None };
    let reasons = [team, AttentionReason::Mention(agent("ann")), AttentionReason::Unread(agent("removed"))];
    for (session, reason) in (0..).zip(reasons) {
        pending.update(SessionId([session; 16]), "demo", vec![(reason, minute(1))]);
    }
    for now in [minute(2), minute(7 * 24 * 60)] {
        let due: Vec<_> =
            pending.due_digests(&center, now).into_iter().map(|it| (it.to, it.is_overdue)).collect();
        assert_eq!(due, [(Recipient::Devices(agent("ann")), true)]);
        assert_eq!(
            pending.pushed_sessions_of(&agent("ann")),
            [(SessionId([1; 16]), AttentionReason::Mention(agent("ann")))]
        );
    }
}
