//! The sanitized HTML of an email.

use holdfast_mail::Body;
use holdfast_mail::credentials::Credential;
use holdfast_mail::html::{WithholdReason, inflate};

use crate::{body, plain_and_html};

const HTML: &str = "Content-Type: text/html\n";

fn sanitized(mut body: Body) -> Result<String, WithholdReason> {
    body.sanitize_html(|_| None);
    body.html.expect("an email with HTML").map(|html| inflate(&html.deflated).expect("valid bytes"))
}

#[test]
fn formatting_stays_and_nothing_runs_loads_or_hides() {
    let html = sanitized(body(
        HTML,
        r#"<head><title>gone</title><style>p { gone: 1 }</style><meta http-equiv=refresh content="0;url=gone">
        <base href="https://gone.example"></head><body style="COLOR: Navy" onload="gone()">
        <table background="https://gone.example"><tr style="color:rgb(255, 0, 0);position:fixed"><td colspan=2>Red
        <td style="background:u\72l(https://gone.example);display:none;padding:100vh"><s>Struck</s></table>
        <script>gone()</script><svg><a href="https://gone.example">gone</a></svg><form action=gone></form>
        <a href="javascript:gone()">One</a> <a href="/gone">Two</a> <a href="https://example.com/">Three</a>
        <img src="https://example.com/a.png" srcset="https://gone.example 2x" onerror="gone()">"#,
    ))
    .unwrap();
    for kept in
        ["color:Navy", "color:rgb(255", "colspan", "<s>Struck", "href=\"https://example.com/", "a.png"]
    {
        assert!(html.contains(kept), "{kept} in {html}");
    }
    for removed in ["gone", "position", "display", "100vh", "<form"] {
        assert!(!html.contains(removed), "{removed} in {html}");
    }
}

#[test]
fn an_attached_picture_is_named_by_its_hash_and_all_text_parts_are_shown() {
    let parts = "--b\nContent-Type: text/html\n\nSee <img src=cid:one@x><img src=cid:other>\n\
                 --b\nContent-Type: image/png\nContent-ID: <one@x>\n\nabc\n--b\n\nA <footer>\n--b--";
    let html = sanitized(body("Content-Type: multipart/mixed; boundary=b\n", parts)).unwrap();
    let hash = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
    assert!(
        html.contains(&format!("<img src=\"cid:{hash}\"><img>")) && html.contains("A &lt;footer"),
        "{html}"
    );
    assert_eq!(sanitized(plain_and_html("", "Hello *Ann*", "Hello <b>Ann</b>")).unwrap(), "Hello <b>Ann</b>");
}

#[test]
fn html_is_withheld_with_its_reason() {
    let token = Credential::Resume.issue(1_900_000_000_000, |bytes| bytes.resize(61, 0x5a));
    let link = sanitized(body(HTML, format!("Please <a href=\"https://example.com/#{token}\">continue</a>")));
    assert!(link.is_ok_and(|html| html.contains("continue") && !html.contains("href")));
    for (body, why) in [
        (body(HTML, format!("Open {token}")), WithholdReason::Credential),
        (
            body(&format!("{HTML}In-Reply-To: <account.{:032}@example.com>\n", 1), "Hello"),
            WithholdReason::ConcernsAccount,
        ),
        (plain_and_html("", "Hello, cancel my order", "Hello"), WithholdReason::Incomplete),
        (body(HTML, "<input type=checkbox checked> Refund"), WithholdReason::Incomplete),
        (
            body(HTML, format!("<a href=https://example.com/{}>Hi</a>", "/".repeat(256 << 10))),
            WithholdReason::TooLarge,
        ),
    ] {
        assert_eq!(sanitized(body), Err(why));
    }
}

#[test]
fn html_that_is_harmless_only_as_a_document_is_withheld() {
    let unclosed = format!("<p><b title='{}'>{}", "x".repeat(60_000), "<p>a".repeat(20_000));
    let mut body = crate::plain_and_html("", "Hello", &format!("<frameset>{unclosed}"));
    body.sanitize_html(|_| None);
    assert_eq!(body.text, "Hello");
    assert!(matches!(body.html, Some(Err(holdfast_mail::html::WithholdReason::TooLarge))));
}

#[test]
fn the_html_parts_of_an_email_share_one_budget() {
    let part = format!(
        "--b\nContent-Type: text/html\n\n<p><b title='{}'>{}\n",
        "x".repeat(10_000),
        "<p>a".repeat(100)
    );
    let read = |count| {
        crate::email("Content-Type: multipart/mixed; boundary=b\n", part.repeat(count)).body.map(drop)
    };
    assert_eq!([read(1), read(10)], [Ok(()), Err(holdfast_mail::Unreadable::TooComplex)]);
}

#[test]
fn a_costly_html_file_leaves_the_text_readable() {
    let file = format!("<p><b title='{}'>{}", "x".repeat(60_000), "<p>a".repeat(100));
    let parts = format!(
        "--b\nContent-Type: text/html; name=a.html\n\n{file}\n--b\nContent-Type: text/html\n\nHello\n--b--"
    );
    let body = crate::body("Content-Type: multipart/mixed; boundary=b\n", parts);
    assert_eq!((body.text.as_str(), body.files.len()), ("Hello", 1));
}
