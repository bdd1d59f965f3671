//! Nothing that a mail program shows is missing from the text without a mark.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use proptest::prelude::*;

use crate::{body, main_text, plain_and_html};

const MIXED: &str = "Content-Type: multipart/mixed; boundary=b\n";
const HTML: &str = "Content-Type: text/html\n";

#[test]
fn the_plain_version_gains_what_only_the_html_has() {
    let link = "<a href='https://a.example/1'>";
    for (plain, html, expected) in [
        ("See here. Well?", format!("See {link}here</a>. Well?"), "See here <https://a.example/1>. Well?"),
        ("Ask\nhim now", "Ask <a href='mailto:b@c.example'>him</a> now".into(), "Ask\nhim <b@c.example> now"),
        ("Photos\n\nAnn", format!("<p>{link}Photos</a><p>Ann"), "Photos <https://a.example/1>\n\nAnn"),
        ("Send a lamp\nAnn", "Send a lamp<br>Not red<br>Ann".into(), "Send a lamp\nNot red\nAnn"),
        ("Send two red lamps", "Urgent<br>Send two red lamps".into(), "Urgent\nSend two red lamps"),
        ("Order 12 is late", "Order 12 is late<br>2".into(), "Order 12 is late\n2"),
        ("Look at it", "Look at it<img src='data:image/png;base64,AA'>".into(), "Look at it\n[image]"),
        ("Lamp and bulb", "Lamp and <s>bulb</s>".into(), "Lamp and [crossed out: bulb]"),
        ("Gr??e aus K?ln", "Grüße aus Köln".into(), "Grüße aus Köln"),
    ] {
        assert_eq!(plain_and_html("", plain, &html).text, expected);
    }
}

#[test]
fn equal_versions_stay_as_the_plain_one() {
    for (plain, html) in [
        ("See here<https://a.example/1>.", "See <a href='https://a.example/1'>here</a>."),
        ("See here [1].\n\n[1] https://a.exam\nple/1", "See <a href='https://a.example/1'>here</a>."),
        ("www.a.example b@c.example", "<a href='http://www.a.example/'>www.a.example</a> b@c.example"),
        ("* Red\n* Blue", "<ol><li>Red<li>Blue</ol>"),
        ("un*believ*able", "un<b>believ</b>able"),
        ("Hi\n[image: Our logo]", "Hi<br><img alt='Our logo' src='https://a.example/logo'>"),
        ("Hi", "Hi<img src='https://a.example/pixel' width=1 height=1><img src='cid:1'>"),
    ] {
        assert_eq!(plain_and_html("", plain, html).text, plain);
    }
}

#[test]
fn an_addition_does_not_split_a_wrapped_credential() {
    let (start, end) = ("hk_0123456789abcdef0123456789abcdef", "0123456789abcdef0123456789abcdef");
    let plain = format!("Here is the key for you {start}\n{end}");
    let text = plain_and_html("", &plain, "Here is the key for you<br>Thanks").text;
    assert!(text.contains("Thanks") && !text.contains("0123"), "{text}");
}

#[test]
fn html_keeps_its_meaning_as_text() {
    for (html, expected) in [
        ("<ol start=3><li>a<ul><li>b</ul><li>c</ol>", "3. a\n\n- b\n\n4. c"),
        ("<del>4111 <b>1111</b></del> no", "[crossed out: 4111 1111] no"),
        (
            "<table><tr style='text-decoration: line-through'><td>Lamp<td>2</table>",
            "[crossed out: Lamp]\t[crossed out: 2]",
        ),
        ("<img alt='The crack' src=x> <img alt='👍' src=x>", "[image: The crack] 👍"),
        ("a <video src=x></video><svg><text>b</text></svg>", "a [embedded content]\n[image]"),
        ("<input type=checkbox checked>Red <input type=checkbox>Blue", "[x] Red [ ] Blue"),
        (
            "<a href=' HTTPS://a.example'>a</a> <a href='tel:+4930123'>b</a>",
            "a <HTTPS://a.example> b <tel:+4930123>",
        ),
    ] {
        assert_eq!(body(HTML, html).text, expected);
    }
}

#[test]
fn marks_and_remarks_do_not_hide_a_choice_from_a_flow() {
    let empty_file = "--b\n\n2\n--b\nContent-Type: image/png; name=a.png\n\n\n--b--";
    for (read, mark) in [
        (body(HTML, "2<img src='https://a.example/logo'>"), "[image]"),
        (
            plain_and_html("", "2", "2<p><a href='https://a.example'><img alt='our shop' src=x></a>"),
            "a.example",
        ),
        (plain_and_html("", "2", &"<div>".repeat(1_000)), "could not be read"),
        (body(MIXED, empty_file), "[Empty file: a.png]"),
        (body("", format!("2{}3", " ".repeat(3 << 20))), "too long"),
    ] {
        assert!(read.new_text().contains(mark), "{}", read.text);
        assert_eq!(main_text(&read), "2");
    }
}

#[test]
fn the_character_set_is_found_where_a_mail_program_finds_it() {
    let cases: [(&str, &[u8], &str); 5] = [
        ("html", b"<meta charset='windows-1250'>P\xf8\xedli\x9a", "Příliš"),
        (
            "html; charset=us-ascii",
            b"<meta http-equiv=\"Content-Type\" content=\"text/html; charset=iso-8859-9\">\xfd\xfe",
            "ış",
        ),
        ("plain; charset=cp932", b"\x92\x8d\x95\xb6\x82\xb5\x82\xbd\x8f\xa4\x95\x69", "注文した商品"),
        ("plain; charset=x-mac-cyrillic", b"\x84\xe0", "Да"),
        ("plain; charset=unicode-1-1-utf-7", b"Gr+APw-n", "Grün"),
    ];
    for (kind, bytes, expected) in cases {
        assert_eq!(body(&format!("Content-Type: text/{kind}\n"), bytes).text, expected);
    }
}

#[test]
fn a_footer_below_base64_is_text() {
    for footer in ["-- \nThe list <a@b.example>", "Scanned by Guard", "Thanks\nhttps://a.example"] {
        for kind in ["plain", "html"] {
            let headers = format!("Content-Type: text/{kind}\nContent-Transfer-Encoding: base64\n");
            let content = format!("{}\n\n{footer}\n", STANDARD.encode("Where is it?"));
            assert_eq!(body(&headers, content).text, format!("Where is it?\n\n{footer}"));
        }
    }
}

#[test]
fn text_parts_are_read_although_they_have_a_name_or_another_type() {
    let detached = "--b\n\nOne\n--b\nContent-Type: text/html; name=ATT00001.htm\n\
                    Content-Disposition: attachment\n\n<p>Two\n--b--";
    let named = "--b\nContent-Type: text/html; name=message.html\n\n<p>One<p>Two\n--b--";
    for (headers, content) in [
        (MIXED, detached),
        ("Content-Type: multipart/alternative; boundary=b\n", named),
        ("Content-Disposition: inline; filename=message.txt\n", "One\n\nTwo"),
        ("Content-Type: text/markdown\n", "One\n\nTwo"),
        ("Content-Type: text/enriched\n", "<color><param>red</param>One</color>\n\n\n\nTwo"),
    ] {
        let read = body(headers, content);
        assert_eq!((read.text.as_str(), read.files.len()), ("One\n\nTwo", 0), "{headers}");
    }
}

#[test]
fn keys_and_signatures_are_technical_files() {
    for (kind, expected) in [
        ("application/pgp-signature; name=signature.asc", None),
        ("application/pgp-signature; name=contract.pdf.sig", Some(true)),
        ("application/pgp-keys; name=Ann.asc", Some(true)),
        ("application/octet-stream; name=OpenPGP_0x1234ABCD.asc", Some(true)),
        ("application/octet-stream; name=smime.p7s", Some(true)),
        ("application/octet-stream; name=oledata.mso", Some(true)),
        ("application/applefile; name=photo.jpg", Some(true)),
        ("text/calendar", Some(true)),
        ("application/octet-stream; name=encrypted.asc", Some(false)),
        ("application/zip; name=keys.zip", Some(false)),
    ] {
        let read = body(MIXED, format!("--b\n\nHello\n--b\nContent-Type: {kind}\n\nx\n--b--"));
        assert_eq!(read.files.first().map(|file| file.is_technical()), expected, "{kind}");
    }
}

proptest! {
    #[test]
    fn every_word_and_link_of_the_html_is_in_the_text(
        plain in prop::collection::vec(prop::sample::select(vec!["red ", "Größe ", "İ", "17 ", "\n", "\n> ", "中"]), 0..16),
        html in prop::collection::vec(prop::sample::select(vec![
            " red ", " Größe ", " blue ", "中", "<br>", "<blockquote>", "</blockquote>", "<table><tr><td>", "<td>",
            "<s>", "</s>", "<ol><li>", "<img>", "<hr id=zwchr>", " <a href='https://a.example/1'>red</a> ",
        ]), 0..16),
    ) {
        let html = html.concat();
        let text = plain_and_html("Subject: Re: Order\n", &plain.concat(), &html).text.to_lowercase();
        for word in ["red", "größe", "blue", "中", "https://a.example/1"] {
            prop_assert!(!html.to_lowercase().contains(word) || text.contains(word), "{word}: {text}");
        }
    }
}
