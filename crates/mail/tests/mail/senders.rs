//! Ids, authentication, tokens and automatic mail.

use holdfast_mail::{Dmarc, Email, Kind, ReplyToken, ServiceHash, Thread, TokenKey, TrustedServer};

use crate::{body, email};

#[test]
fn the_id_ignores_the_route_and_tells_emails_with_one_message_id_apart() {
    let id = |headers: &str, text| email(&format!("{headers}Message-ID: <1@example.com>\n"), text).id;
    assert_eq!(id("", "Hello"), "9t2lYQwKAUr5TWCThHnXhzZK", "stored ids must never change");
    assert_eq!(id("Received: by mx2\n", "Hello"), id("", "Hello"));
    assert_ne!(id("", "Hello again"), id("", "Hello"));
    assert_ne!(id("Subject: Other\n", "Hello"), id("", "Hello"));
}

#[test]
fn only_the_topmost_result_of_the_trusted_server_authenticates() {
    let named = TrustedServer::Named("mx.example");
    for (value, trusted, expected) in [
        ("MX.example 1; spf=pass;\n dmarc=pass (p=none; x) header.from=Example.com", named, Dmarc::Pass),
        (
            "spf=pass (ip);dmarc=pass action=none header.from=example.com;",
            TrustedServer::Microsoft,
            Dmarc::Pass,
        ),
        ("mx.example; PASS", TrustedServer::None, Dmarc::Unknown),
        ("mx.example; PASS", TrustedServer::Microsoft, Dmarc::Unknown),
        ("mx.example.other; PASS", named, Dmarc::Unknown),
        ("PASS", named, Dmarc::Unknown),
        ("mx.example; PASS.other", named, Dmarc::Unknown),
        ("mx.example; spf=pass (a; PASS ) smtp.mailfrom=\"; PASS \"@other", named, Dmarc::Unknown),
        ("mx.example; PASS; dmarc=none", named, Dmarc::Unknown),
        ("mx.example; none\nAuthentication-Results: mx.example; PASS", named, Dmarc::Unknown),
        ("mx.example; PASS\nFrom: bob@example.com", named, Dmarc::Fail),
        ("mx.example; dmarc=fail header.from=example.com", TrustedServer::None, Dmarc::Fail),
    ] {
        let value = value.replace("PASS", "dmarc=pass header.from=example.com");
        let headers = email(&format!("Authentication-Results: {value}\n"), "").headers;
        assert_eq!(headers.dmarc(trusted), expected, "{value}");
    }
}

#[test]
fn a_filter_that_microsoft_trusts_passes_and_any_other_only_loses_the_verification() {
    let failed = "spf=fail; dmarc=fail action=none header.from=example.com";
    let headers = |rest: &str| email(&format!("Authentication-Results: {failed}{rest}\n"), "").headers;
    for (rest, trusted, expected) in [
        (";compauth=pass\n reason=130", TrustedServer::Microsoft, Dmarc::Pass),
        (";compauth=pass reason=130", TrustedServer::None, Dmarc::Fail),
        (";compauth=pass reason=130", TrustedServer::Named("mx.example"), Dmarc::Fail),
        (";compauth=pass reason=109", TrustedServer::Microsoft, Dmarc::Fail),
        (".other;compauth=pass reason=130", TrustedServer::Microsoft, Dmarc::Fail),
        (";compauth=pass reason=130;compauth=fail reason=000", TrustedServer::Microsoft, Dmarc::Fail),
        (" (;compauth=pass reason=130;)", TrustedServer::Microsoft, Dmarc::Fail),
    ] {
        assert_eq!(headers(rest).dmarc(trusted), expected, "{rest}");
    }
    assert_eq!(headers("").dmarc_behind_filter(TrustedServer::Microsoft), Dmarc::Unknown);
    assert_eq!(headers("\nFrom: bob@example.com").dmarc_behind_filter(TrustedServer::Microsoft), Dmarc::Fail);
}

#[test]
fn only_the_mark_of_our_own_exchange_organization_makes_an_email_internal() {
    let mark = "X-MS-Exchange-Organization-AuthAs: Internal\n";
    for (headers, trusted, expected) in [
        (mark.to_owned(), TrustedServer::Microsoft, true),
        (mark.to_owned(), TrustedServer::Named("mx.example"), false),
        (mark.replace("Organization", "CrossTenant"), TrustedServer::Microsoft, false),
        (format!("{mark}{}", mark.replace("Internal", "Anonymous")), TrustedServer::Microsoft, false),
        (format!("{mark}Authentication-Results: dmarc=fail\n"), TrustedServer::Microsoft, false),
    ] {
        assert_eq!(email(&headers, "").headers.is_from_own_organization(trusted), expected, "{headers}");
    }
}

#[test]
fn the_verdicts_of_spam_filters_are_read() {
    for (header, expected) in [
        ("X-Spam-Flag: YES", true),
        ("X-Spam-Status: No, score=0.1\nX-Spam-Status: Yes, score=9.1 required=5.0", true),
        ("X-Spam: Yes", true),
        ("X-Rspamd-Action: add header", true),
        ("X-Spamd-Result: default: True [16.00 / 15.00];", true),
        ("X-Bogosity: Spam, tests=bogofilter", true),
        ("X-MS-Exchange-Organization-SCL: 5", true),
        ("X-Forefront-Antispam-Report: CIP:192.0.2.1;SCL:6;SRV:;\n SFV:SPM;", true),
        ("X-Spam-Status: No, score=1.0 tests=BAYES_00,YES", false),
        ("X-Spam: 1.5", false),
        ("X-Rspamd-Action: no action", false),
        ("X-MS-Exchange-Organization-SCL: -1", false),
        ("X-Forefront-Antispam-Report: CIP:192.0.2.5;SCL:1;SFV:NSPM;", false),
    ] {
        assert_eq!(email(&format!("{header}\n"), "").headers.is_spam(), expected, "{header}");
    }
}

#[test]
fn a_token_is_valid_only_unchanged_and_for_its_channel_and_recipient() {
    let key = TokenKey::new(&[7; 32], "mail");
    let token = ReplyToken {
        thread: Thread::Unverified,
        session: [1; 16],
        seq: 9,
        issued_unix_secs: 1_800_000_000,
        service: None,
        topic: None,
    };
    let signed = key.sign(&token, "Ann@example.com");
    assert_eq!(
        signed, "hf.AQEBAQEBAQEBAQEBAQEBAQEAAAAJa0nSAL_lcIw9cCoeH0UUgmgqw73o",
        "sent tokens must stay valid"
    );
    let routed = ReplyToken { service: Some(ServiceHash::from_name("billing")), ..token };
    let header = format!("In-Reply-To: <{}@shop.example>\n", key.sign(&routed, "ann@example.com"));
    assert_eq!(
        key.latest_authentic(&email(&header, "").token_candidates, Some("ann@example.com")),
        Some(routed)
    );
    let older = key.sign(&ReplyToken { seq: 3, ..token }, "ann@example.com");
    let found = email(&format!("References: <{signed}.ref@shop.example> <{older}@shop.example>\n"), "")
        .token_candidates;
    assert_eq!(key.latest_authentic(&found, Some("ann@example.com")), Some(token));
    assert_eq!(key.latest_authentic(&found, Some("bob@example.com")), None);
    assert_eq!(TokenKey::new(&[7; 32], "other").latest_authentic(&found, None), None);
    assert_eq!(key.latest_authentic(&[signed.replace("hf.AQ", "hf.AA")], None), None);
    assert!(email("", &signed).token_candidates.is_empty());
    assert_eq!(
        key.latest_authentic(&email("X-Failed-Recipients: a@b\n", &signed).token_candidates, None),
        Some(token)
    );
}

#[test]
fn an_answer_in_the_same_second_is_later_than_the_resume_email() {
    let key = TokenKey::new(&[7; 32], "mail");
    let resume = ReplyToken {
        thread: Thread::Web,
        session: [1; 16],
        seq: 14,
        issued_unix_secs: 100,
        service: None,
        topic: None,
    };
    let answer = ReplyToken { thread: Thread::Verified, session: [2; 16], seq: 12, ..resume };
    for tokens in [[resume, answer], [answer, resume]] {
        assert_eq!(
            key.latest_authentic(&tokens.map(|token| key.sign(&token, "ann@example.com")), None),
            Some(answer)
        );
    }
}

#[test]
fn automatic_mail_is_classified() {
    let report = "Return-Path: <>\nContent-Type: message/delivery-status\n";
    for (headers, text, expected) in [
        (report, "Action: failed\nStatus: 5.1.1\n", Kind::Bounce { status: Some("5.1.1".into()) }),
        (report, "Action: delayed\nStatus: 4.4.1\n", Kind::Delay),
        ("X-Failed-Recipients: a@b\nSubject: Failed: Delayed parcel\n", "", Kind::Bounce { status: None }),
        ("Auto-Submitted: Auto-Replied (vacation)\nPrecedence: bulk\n", "", Kind::AutomaticReply),
        ("Return-Path: <>\n", "", Kind::AutomaticReply),
        ("Auto-Submitted: auto-generated\n", "", Kind::Bulk),
        ("List-Id: <news.example>\n", "", Kind::Bulk),
        ("Auto-Submitted: no\nSubject: Undeliverable parcel\n", "Action: failed", Kind::Message),
    ] {
        assert_eq!(email(headers, text).kind, expected, "{headers}");
    }
}

#[test]
fn only_wording_can_be_ignored() {
    for (headers, text, expected) in [
        ("Subject: Delivery failure: order 7\n", "", Kind::Message),
        ("Subject: Out of office chairs\n", "", Kind::Message),
        ("", "550 5.1.1 User unknown", Kind::Message),
        ("Subject: Delivery failure: order 7\nAuto-Submitted: auto-generated\n", "", Kind::Bulk),
    ] {
        let mut email = email(headers, text);
        assert_eq!(email.kind, Kind::Bulk, "{headers}");
        email.ignore_wording();
        assert_eq!(
            (email.headers.relay.is_group_post, email.kind),
            (expected == Kind::Message, expected),
            "{headers}"
        );
    }
}

#[test]
fn header_values_are_one_line() {
    let encoded = "=?utf-8?q?a=0D=0ABcc:_b?=";
    let headers =
        email(&format!("Subject: {encoded}\nReply-To: {encoded} <c@d>\nMessage-ID: {encoded}\n"), "").headers;
    assert_eq!([headers.subject, headers.reply_to.unwrap().name.unwrap()], ["a Bcc: b"; 2]);
    assert_eq!(headers.message_id, None);
}

#[test]
fn a_pass_for_a_parent_domain_authenticates() {
    for (checked, expected) in [
        ("example.com", Dmarc::Pass),
        ("ample.com", Dmarc::Unknown),
        ("com", Dmarc::Unknown),
        ("", Dmarc::Unknown),
    ] {
        let raw = format!(
            "Authentication-Results: mx; dmarc=pass header.from={checked}\nFrom: a@EU.example.com\n\n"
        );
        assert_eq!(
            Email::read(raw.as_bytes(), 0).headers.dmarc(TrustedServer::Named("mx")),
            expected,
            "{checked}"
        );
    }
}

#[test]
fn a_forward_names_its_author_as_each_mail_program_writes_it() {
    for (subject, block) in [
        (
            "Fwd: Re: Lamp",
            "---------- Forwarded message ---------\nFrom: Cora <\ncora@example.org>\nTo: <a@b.example>",
        ),
        ("FW: Lamp", "From: Cora [mailto:cora@example.org]\nSent: Monday"),
        ("WG: Lamp", "*Von:* Cora <cora@example.org<mailto:cora@example.org>>"),
        ("TR : Lamp", "De\u{a0}: \"x@y.example\" <cora@example.org>"),
        ("Lamp", "Begin forwarded message:\n\n> From: form@forms.example\n> Reply-To: cora@example.org"),
        ("Fwd: Lamp", "-------- Forwarded Message --------\nSubject: \tLamp\nFrom: \t'cora@example.org'"),
        ("转发：Lamp", "发件人：Cora<cora@example.org>"),
        (
            "Fwd: Lamp",
            "-------- Original message --------From: Cora <cora@example.org> Date: 4/1/27 To: a@b.example",
        ),
    ] {
        let text = format!("I forwarded this bore:\n\n{block}\nSubject: Re: Lamp\n\nHello");
        let forward = body(&format!("Subject: {subject} - a bore\n"), text).forwards.remove(0);
        assert_eq!([&forward.senders[0].address, &forward.subject], ["cora@example.org", "Lamp"]);
        assert!(forward.comment.contains("bore") && !forward.text.contains("bore"), "{block}");
    }
    assert_eq!(body("Subject: Fwd: A bore\n", "From: cora@example.org\n\nHello").forwards[0].subject, "");
    assert!(body("Subject: Re: Lamp\n", "Done\n\nFrom: cora@example.org\nSent: Monday").forwards.is_empty());
}

#[test]
fn a_form_field_needs_no_colon_but_a_sentence_is_no_field() {
    for (html, is_field) in [
        ("Your email address<br>hal@c.example", true),
        ("<p>Ihre E-Mail-Adresse *<p><a href='mailto:hal@c.example'>hal@c.example</a>", true),
        ("<table><tr><th>Name<td>Hal<tr><th>Email (required)<td>hal@c.example</table>", true),
        ("This email was sent to hal@c.example", false),
        ("Your friend's email<br>hal@c.example", false),
        ("Email<br>Ask hal@c.example", false),
    ] {
        let senders = body("Content-Type: text/html\n", html).form_senders();
        assert_eq!(
            senders.first().map(|it| it.address.as_str()),
            is_field.then_some("hal@c.example"),
            "{html}"
        );
    }
}
