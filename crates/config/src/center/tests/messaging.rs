//! The keys of channels, push services and event webhooks.

use super::super::messaging::{ChannelKind, ReplyWindow};
use super::super::{Origin, SecretFiles, Source, diff, export, read};
use super::{error_lines, parse_valid};

const BASE: &str = r#"
[unit.u]
title = "U"
[queue.q]
unit = "u"
[service.s]
unit = "u"
queue = "q"
async = true
[messaging]
public_url = "https://chat.example.com/"
"#;
const WHATSAPP: &str = r#"
[channel.wa]
kind = "whatsapp"
service = "s"
business_account_id = 102000000000000
phone_number_id = "104000000000000"
token = "file:wa-token"
app_secret = "file:wa-secret"
"#;
const OTHERS: &str = r#"
token_expires = "2027-03-01"
template.follow-up = { name = "follow_up", text = "Hello {{1}}, order {{ 2 }} is here.", values = ["{{ nick }}"] }
[channel.sms]
kind = "twilio"
service = "s"
account_sid = "AC1"
auth_token = ["file:new", "file:old"]
from = "+1 (555) 010-0123"
[channel.wechat]
kind = "wechat"
service = "s"
app_id = "wx1"
account_id = "gh_1"
app_secret = "file:a"
token = "file:b"
aes_key = "file:c"
[channel.partner]
kind = "open"
service = "s"
url = "https://partner.example.com/in"
signature = "nexus"
secret = "chosen by the partner"
content = ["list", "files"]
[push.web]
key = "file:vapid"
subject = "mailto:ops@example.com"
[webhook.crm]
url = "https://crm.example.com/holdfast"
secret = "file:crm"
events = ["message"]
"#;

#[test]
fn channels_are_read_with_their_providers_defaults_and_survive_an_export() {
    let center = parse_valid(&[BASE, WHATSAPP, OTHERS].concat());
    assert_eq!(parse_valid(&export(&center)), center);
    assert_eq!(center.public_url(), Some("https://chat.example.com"));
    let whatsapp = &center.channels["wa"];
    let wechat = &center.channels["wechat"];
    assert_eq!((whatsapp.kind(), whatsapp.is_paid(), wechat.is_paid()), (ChannelKind::Whatsapp, true, false));
    assert_eq!(whatsapp.token_expiry().unwrap().0, 1_803_859_200_000);
    let two_days = 48 * 3_600_000;
    assert_eq!(
        wechat.reply_window(),
        Some(ReplyWindow { automated_ms: two_days, agent_ms: two_days, messages_max: Some(5) })
    );
    assert!(export(&center).contains("from = \"+15550100123\""));
}

#[test]
fn a_template_takes_values_literally() {
    let center = parse_valid(&[BASE, WHATSAPP, OTHERS].concat());
    let template = &center.channels["wa"].templates["follow-up"];
    assert_eq!(template.placeholder_count(), 2);
    assert_eq!(template.fill(&["{{2}}".into(), "7".into()]), "Hello {{2}}, order 7 is here.");
}

#[test]
fn a_table_with_an_unreadable_secret_is_suspended_and_not_removed() {
    let mut center = parse_valid(&[BASE, WHATSAPP, OTHERS].concat());
    assert!(center.resolve_secrets(&SecretFiles::new()).contains_key("channel.wa.token"));
    assert_eq!(center.channels.keys().collect::<Vec<_>>(), ["partner"]);
    assert!(center.configured_channel("wa").is_some() && center.configured_channel("other").is_none());
    assert!(center.webhooks.is_empty());
    assert_eq!(center.subscriptions().count(), 1);
}

#[test]
fn mistakes_name_their_fix() {
    let with = |more: &str| [BASE, WHATSAPP, more].concat();
    let webhook =
        |n| format!("[webhook.w{n}]\nurl = 'https://e.com'\nsecret = 'file:s'\nevents = ['message']\n");
    for (text, expected) in [
        (with("").replace("channel.wa", "channel.web"), "reserved for web chat"),
        (with("").replace("kind = \"whatsapp\"", ""), "channel.wa.kind: is missing"),
        (with("").replace("\"file:wa-secret\"", "['file:a', 'file:b', 'file:c']"), "at most two secrets"),
        (
            with("").replace("async = true", "resume_email = true"),
            "requires async = true and the table [mail]",
        ),
        (with(&webhook(1).replace("message", "mesage")), "`mesage` is not an event type"),
        (with(&webhook(1).replace("message", "stopped")), "only staff see `stopped`; set audience"),
        (with("template.a = { text = '{{1}} {{2}}', parameters = ['a'] }"), "must name each placeholder"),
        (with("template.a = { text = 'a', header = 'image' }"), "must be set together"),
        (with("share = 10"), "requires `upstream`"),
        (with("media_hosts = ['https://cdn.example.com/']"), "not a URL"),
        (with("token_expires = '1 March'"), "must be a date"),
        (with("template.t.text = 'Hello {{ nick }}'"), "put variables into `values`"),
        (with("[[flow.f]]\nstep = 'a'\nsay = 'Hi'\ntemplate = 'nope'"), "no channel has the template `nope`"),
        (with("[push.web]\nkey = 'file:k'\nsubject = 'mailto:me@localhost'"), "Safari"),
        (with(&(1..=5).map(webhook).collect::<String>()), "at most 4 may cover one service"),
    ] {
        let found = error_lines(&text);
        assert!(found.contains(expected), "{expected}: {found}");
    }
}

#[test]
fn a_misspelled_kind_is_the_only_error() {
    let found = error_lines(&[BASE, WHATSAPP].concat().replace("\"whatsapp\"", "\"whatsap\""));
    assert!(found.lines().count() == 1 && found.contains("`whatsap`"), "{found}");
}

#[test]
fn a_synchronous_service_a_missing_url_and_a_removed_channel_get_warnings() {
    let text = [BASE, WHATSAPP].concat().replace("async = true", "").replace("[messaging]\npublic_url", "#");
    let parsed = read(&[Source { name: "c.toml", text: &text }], Origin::New).unwrap();
    assert!(parsed.warnings.iter().any(|warning| warning.message.contains("is not `async`")));
    assert!(parsed.warnings.iter().any(|warning| warning.message.contains("needs a public URL")));
    let changes = diff(&parse_valid(&[BASE, WHATSAPP].concat()), &parse_valid(BASE));
    assert!(changes[0].warning().unwrap().contains("channel `wa`"));
}

#[test]
fn the_defaults_reach_test_builds_of_chrome_and_spare_the_small_quota_of_x() {
    let x = "[channel.x]\nkind = 'x'\nservice = 's'\nuser_id = 1\nconsumer_key = 'file:a'\n\
             consumer_secret = 'file:b'\ntoken = 'file:c'\ntoken_secret = 'file:d'\n";
    let center = parse_valid(&[BASE, WHATSAPP, OTHERS, x].concat());
    assert!(center.channels["x"].is_paid());
    assert!(center.push.unwrap().web.unwrap().hosts.iter().any(|host| host == "jmt17.google.com"));
}
