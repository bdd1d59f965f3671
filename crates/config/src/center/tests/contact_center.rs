//! The keys of contacts, skills, workbins, tags and links.

use std::collections::BTreeMap;

use super::super::{OnMissedDeadline, SsoUser, export};
use super::{error_lines, parse_valid};

const BASE: &str = "[unit.u]\ntitle = 'U'\n[queue.general]\nunit = 'u'\n[skill.contracts]\n[tag.refund]\n";
const SERVICE: &str = "[service.s]\nunit = 'u'\nqueue = 'general'\n";
const ALL: &str = r#"
[contacts]
identify = ["email", "phone"]
phone_region = "de"
ignore = ["none@example.com"]
[routing]
priority_aging = "1m"
[workbin.returns]
unit = "u"
[crm_link.account]
title = "Open in CRM"
url = "https://crm.example.com/accounts/{{ contact.customer }}"
[queue.vip]
unit = "u"
skills = { contracts = 3 }
relax_every = "45s"
overflow = [{ queue = "general", after = "4m", skills = {} }]
prefer_for = "2m"
cooldown = "10s"
first_reply = "2m"
[service.vip]
unit = "u"
queue = "vip"
flow = "vip"
weight = 2
async = true
alert_for = "0s"
wake_step = "agent"
first_reply = "9m"
on_missed = "requeue"
timers = { idle_close_after = "1h" }
[[flow.vip]]
step = "mark"
if = "previous.nick and 'refund' not in tags"
add_tags = ["refund"]
of = "contact"
[[flow.vip]]
step = "agent"
title = "Back to the queue"
queue = "vip"
skills = { contracts = "{{ 4 if contact_id else 0 }}" }
overflow = []
announce = "You are number {{ position }}; about {{ wait_minutes }} minutes."
[sign_in.work]
issuer = "https://login.example.com"
client = "c"
group.junior = { units = ["u"], roles = ["agent"], skills = { contracts = 2 } }
group.senior = { units = ["u"], roles = ["agent"], skills = { contracts = 4 }, queues = ["vip"], capacity = 2 }
"#;

#[test]
fn the_keys_are_read_and_survive_an_export() {
    let center = parse_valid(&format!("{BASE}{ALL}"));
    assert_eq!(parse_valid(&export(&center)), center);
    assert_eq!(center.contact_rules().phone_region.as_deref(), Some("DE"));
    assert_eq!(center.queues["vip"].overflow[0].skills, Some(BTreeMap::new()));
    let service = &center.services["vip"];
    assert_eq!((service.timers.idle_alert_after, service.timers.idle_close_after), (86_400_000, 3_600_000));
    let deadlines = center.reply_deadlines(service, "vip");
    assert_eq!(
        (deadlines.first_reply, deadlines.on_missed),
        (Some(120_000), Some(OnMissedDeadline::Requeue))
    );
    let person = SsoUser {
        nick: "Ann".into(),
        provider: "work".into(),
        groups: vec!["senior".into(), "junior".into()],
    };
    assert_eq!(person.to_agent(&center).unwrap().skills["contracts"], 4);
}

#[test]
fn mistakes_are_reported_with_what_is_expected() {
    let agent = "[agent.a]\nnick = 'A'\nunits = ['u']\nroles = ['agent']\nqueues = ['general']\n";
    let step = "[[flow.f]]\nstep = 'a'\nqueue = 'general'\n";
    let link = "[crm_link.l]\ntitle = 'L'\nurl = ";
    for (text, expected) in [
        ("[queue.v]\nunit = 'u'\nskills = { contract = 3 }".to_owned(), "there is no skill `contract`"),
        (format!("{agent}skills = {{ contracts = 6 }}"), "must be an integer from 1 to 5"),
        (format!("{step}skills = {{ contracts = 'high' }}"), "must be a level from 0 to 5"),
        (format!("{step}overflow = [{{ queue = 'general', after = '1m' }}]"), "other queues than `general`"),
        ("[queue.v]\nunit = 'u'\noverflow = [{ queue = 'v', after = '1m' }]".into(), "other queues than `v`"),
        (format!("{agent}{SERVICE}weight = 2"), "service.s.weight: must be at most 1"),
        (format!("{SERVICE}flow = 'f'\nwake_step = 'b'\n{step}"), "there is no step `b` in flow `f`"),
        ("[[flow.f]]\nstep = 'a'\nadd_tags = ['refunds']".into(), "there is no tag `refunds`"),
        ("[contacts]\nphone_region = 'UK'".into(), "two-letter country code"),
        ("[contacts]\nphone_region = 'Germany'".into(), "two-letter country code"),
        ("[contacts]\nidentify = ['email', 'email']".into(), "each kind at most once"),
        (format!("{link}'https://crm.example.com{{{{ customer.x }}}}'"), "literal HTTP or HTTPS origin"),
        (format!("{link}'{{{{ customer.x }}}}'"), "literal HTTP or HTTPS origin"),
    ] {
        let found = error_lines(&format!("{BASE}{text}"));
        assert!(found.contains(expected), "{text}\n{found}");
    }
}
