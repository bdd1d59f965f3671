//! Text, quotes, files and limits.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use holdfast_mail::{EMAIL_BYTES_MAX, Email, FileLocation, Unreadable};
use proptest::prelude::*;

use crate::{body, email};

const REPLY: &str = "Subject: Re: Order\n";
const MIXED: &str = "Content-Type: multipart/mixed; boundary=b\n";
const ATTRIBUTION: &str = "On Mon, 4 Jan 2027 at 10:15, Shop <help@shop.example> wrote:";
const OUTLOOK: &str =
    "________\nVon: Shop\nGesendet: Montag, 4. Januar 2027 10:15\nAn: Ann\nBetreff: Order\n\nOld";

#[test]
fn text_is_decoded_in_any_charset() {
    let cases: [(&str, &[u8], &str); 9] = [
        ("charset=koi8-r", b"\xf0\xd2\xc9\xd7\xc5\xd4", "Привет"),
        ("charset=shift_jis", b"\x93\xfa\x96\x7b", "日本"),
        ("charset=gb2312", b"\xd6\xd0\xce\xc4", "中文"),
        ("charset=ks_c_5601-1987", b"\xc7\xd1", "한"),
        ("charset=unknown", b"Gr\xfc\xdfe \x80", "Grüße €"),
        ("charset=us-ascii", "Grüße".as_bytes(), "Grüße"),
        ("charset=utf-8\nContent-Transfer-Encoding: base64", b"SGVs\r\nbG8", "Hello"),
        ("charset=utf-8\nContent-Transfer-Encoding: Quoted-Printable", b"=C3=\r\n=A4 ?x=yz=", "ä ?x=yz"),
        ("format=flowed; delsp=yes", b"un \nbroken\n> a  \n> b", "unbroken\n> a b"),
    ];
    for (parameters, bytes, expected) in cases {
        assert_eq!(body(&format!("Content-Type: text/plain; {parameters}\n"), bytes).text, expected);
    }
    assert_eq!(Email::read(b"Subject: AW: Gr\xfc\xdfe", 0).headers.subject, "Grüße");
}

#[test]
fn html_replaces_an_empty_plain_part_and_keeps_only_text_and_link_targets() {
    let html = "<style>p{}</style><p>a_b <b>4111</b> 1111<img src='https://t.example/x'></p><script>x</script>\
                <a href='https://a.example/1'>here</a> <a href='javascript:x'>no</a><blockquote>Old</blockquote>";
    let parts = format!("--b\n\n \n--b\nContent-Type: text/html\n\n{html}\n--b--");
    let read = body("Content-Type: multipart/alternative; boundary=b\n", parts);
    assert_eq!(read.text, "a_b 4111 1111\n[image]\n\nhere <https://a.example/1> no\n> Old");
    assert!(read.files.is_empty());
}

#[test]
fn quotes_and_signatures_are_folded_and_kept() {
    for text in [
        format!("New\n\n{ATTRIBUTION}\n> Old"),
        format!("New\n{}\n\n> Old", ATTRIBUTION.replace('<', "<\n")),
        format!("{ATTRIBUTION}\n> Old\n\nNew"),
        format!("New\n-- \nAnn\n\n{ATTRIBUTION}\nOld"),
        format!("New\n\n{OUTLOOK}"),
        "New\n\nSent from my iPhone".to_owned(),
        "New\n-------- Original message --------From: <a@b> Date: 4/1/27 10:15 Subject: Order Old".to_owned(),
    ] {
        let read = body(REPLY, &text);
        assert_eq!((read.new_text().as_str(), &read.text), ("New", &text));
    }
}

#[test]
fn inline_answers_forwards_and_lookalikes_stay_visible() {
    for (headers, text) in [
        (REPLY, format!("{ATTRIBUTION}\n> Size?\nLarge\n> Color?\nRed")),
        (REPLY, format!("My answers are below.\n{OUTLOOK}")),
        (REPLY, format!("Look\n---------- Forwarded message ---------\n{OUTLOOK}")),
        ("Subject: WG: Order\nReferences: <a@b>\n", format!("Look\n{OUTLOOK}")),
        (REPLY, "My trip\nFrom: Berlin\nTo: Paris\nDate: 4.1.2027 10:15\n\nPlease cancel it".into()),
        (REPLY, "It prints:\n> error 5\n> stopped".into()),
        (REPLY, "First\n--\nSecond".into()),
        (REPLY, "Thanks\n-- \nAnn\nPS: cancel the other one".into()),
        (REPLY, format!("{ATTRIBUTION}\n> Only a quote")),
    ] {
        assert_eq!(body(headers, &text).new_lines, None, "{text}");
    }
}

fn token(kind: u8, bytes: usize) -> String {
    URL_SAFE_NO_PAD.encode([vec![kind, 0, 0, 1], vec![0xa7; bytes - 4]].concat())
}

#[test]
fn tokens_of_any_kind_and_length_are_removed() {
    for kind in b'a'..=b'z' {
        for bytes in [61, 70, 200] {
            assert_eq!(body("", format!("t={}&x", token(kind, bytes))).text, "t=[removed]&x");
        }
    }
}

#[test]
fn our_tokens_are_removed_from_wrapped_rewritten_and_attached_links() {
    let link = format!("https://chat.example/chat#session=1&resume={}", token(b'e', 70));
    for token in [token(b'r', 61), token(b'e', 70), format!("hf.{}", "x".repeat(56))] {
        for cut in 1..token.len() {
            let wrapped = format!("resume%3D{}\n> {}\nNext", &token[..cut], &token[cut..]);
            assert_eq!(body("", wrapped).text, "resume%3D[removed]\nNext");
        }
    }
    let rewritten = format!("https://scan.example/?u={}&x", URL_SAFE_NO_PAD.encode(&link));
    assert_eq!(body("", rewritten).text, "https://scan.example/?u=[removed]&x");
    let attached = body(MIXED, format!("--b\nContent-Type: message/rfc822\n\nSubject: x\n\n{link}\n--b--"));
    assert!(attached.files.is_empty() && attached.text.ends_with("resume=[removed]"));
}

#[test]
fn files_keep_their_bytes_and_a_repeated_picture_is_listed_once() {
    let logo = "--b\nContent-Type: image/png\n\nlogo\n";
    let raw = format!(
        "{MIXED}\n--b\n\nHello\n{logo}{logo}--b\nContent-Type: text/plain; charset=latin1\n\
         Content-Disposition: attachment; filename*=utf-8''%C3%A4.txt\nContent-Transfer-Encoding: base64\n\n5A==\n--b--"
    );
    let files = Email::read(raw.as_bytes(), 0).body.unwrap().files;
    let listed: Vec<_> = files.iter().map(|file| (file.name.as_deref(), file.is_inline, file.size)).collect();
    assert_eq!(listed, [(None, true, 4), (Some("ä.txt"), false, 1)]);
    let location = FileLocation::parse(&files[1].location.to_string()).unwrap();
    assert_eq!(location.decode(raw[location.range.clone()].as_bytes()), Some(vec![0xe4]));
    assert_eq!(location.decode(b"5Q=="), None);
    assert_eq!(location.find_in(format!("X-Moved: yes\n{raw}").as_bytes()), Some(vec![0xe4]));
}

#[test]
fn an_email_beyond_the_limits_is_unreadable_but_keeps_its_sender() {
    let nested: String =
        (0..100).map(|n| format!("Content-Type: multipart/mixed; boundary={n}\n\n--{n}\n")).collect();
    for (read, expected) in [
        (email(&nested, "x"), Unreadable::TooComplex),
        (email(MIXED, "--b\n\nx\n".repeat(1_000)), Unreadable::TooComplex),
        (email("Content-Type: text/html\n", "<div>".repeat(10_000)), Unreadable::TooComplex),
        (email(&format!("X: {}\n", "x".repeat(300_000)), "x"), Unreadable::TooComplex),
        (email(MIXED, "no boundary"), Unreadable::Malformed),
        (email("Content-Transfer-Encoding: base64\n", "!?"), Unreadable::Malformed),
        (Email::read(b"From: ann@example.com\n\nx", EMAIL_BYTES_MAX + 1), Unreadable::TooLarge),
    ] {
        assert_eq!(read.body.err(), Some(expected));
        assert_eq!(read.headers.from.unwrap().address, "ann@example.com");
    }
}

proptest! {
    #[test]
    fn folding_never_hides_everything(
        lines in prop::collection::vec(prop::sample::select(vec!["", "é", "> q", ">:", "-- ", "--", "a:", ATTRIBUTION, OUTLOOK]), 0..10),
    ) {
        let read = body(REPLY, lines.join("\n"));
        prop_assert_eq!(read.new_text().trim().is_empty(), read.text.is_empty());
    }
}
