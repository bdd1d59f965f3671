//! Quotes that only the HTML marks, attributions in any language, and the banners of mail servers.

use crate::{body, email, main_text, plain_and_html};

const REPLY: &str = "To: help@shop.example\nSubject: Re: Order\n";
const HEADERS: &str = "From: Shop <help@shop.example>\nSent: 4 January 2027 10:15\nTo: Ann\nSubject: Order";
const GREEK: &str = "Αποστολέας: Shop\nΣτάλθηκε: 4 Ιανουαρίου 2027 10:15\nΠρος: Ann\nΤίτλος: Order";
/// It has no visible ending.
const PREVIOUS_TEXT: &str = "The lamp has shipped.\n\nIt should arrive this week.";
const CAUTION: &str = "CAUTION: This email originated from outside of the organization. Do not click links or open \
                       attachments unless you recognize the sender and know the content is safe.";

fn html(text: &str) -> String {
    text.replace('<', "&lt;").replace('\n', "<br>")
}

/// How mail programs mark a quote that has no `>` in their plain version.
fn marked_quotes(headers: &str, old: &str) -> [String; 5] {
    let (headers, old) = (html(headers), html(old));
    [
        format!("<hr tabindex=-1><div id=divRplyFwdMsg>{headers}<div>&nbsp;</div></div><div>{old}</div>"),
        format!(
            "<div><div style='border:none;border-top:solid #E1E1E1 1.0pt'><p>{headers}</div></div><p>{old}"
        ),
        format!("<hr id=zwchr>{headers}<br><br>{old}"),
        format!("<div name=quote><p>{headers}<p>{old}</div>"),
        format!("<div class=yahoo_quoted><p>{headers}<p>{old}</div>"),
    ]
}

#[test]
fn a_quote_that_the_html_marks_is_folded_in_any_language() {
    for headers in [HEADERS, GREEK] {
        let plain = format!("Thanks\n\n{headers}\n\n{PREVIOUS_TEXT}");
        assert_eq!(body(REPLY, &plain).new_lines, None);
        for quote in marked_quotes(headers, PREVIOUS_TEXT) {
            let page = format!("<p>Thanks</p>{quote}");
            assert_eq!(plain_and_html(REPLY, &plain, &page).new_text(), "Thanks", "{page}");
            assert_eq!(
                body(&format!("{REPLY}Content-Type: text/html\n"), &page).new_text(),
                "Thanks",
                "{page}"
            );
        }
    }
}

#[test]
fn an_attribution_or_a_rule_in_the_html_marks_a_quote_unless_it_is_the_senders() {
    let read =
        |page: String| body(&format!("{REPLY}Content-Type: text/html\n"), format!("<p>Thanks</p>{page}"));
    let old = html(PREVIOUS_TEXT);
    let cited = |line: &str| format!("<div class=moz-cite-prefix>{line}</div><blockquote>{old}</blockquote>");
    let ruled = |head: &str| format!("<div style='border-top:solid windowtext'>{}</div><p>{old}", html(head));
    let contained = format!("<span id=OLK_SRC_BODY_SECTION><p>{}<p>{old}</span>", html(GREEK));
    for page in [cited("Ku-4 Januwari u-Shop ubhale wathi:"), ruled(HEADERS), contained] {
        assert_eq!(read(page.clone()).new_text(), "Thanks", "{page}");
    }
    for page in [
        cited("NEW<br>Ku-4 Januwari u-Shop ubhale wathi:"),
        cited("NEW, I ordered 2 of these:"),
        ruled("Order: NEW\nDate: 4 January 2027\nTotal: 20"),
    ] {
        assert!(read(page.clone()).new_text().contains("NEW"), "{page}");
    }
}

#[test]
fn a_marked_quote_is_shown_when_in_doubt() {
    let forward = "References: <a@b>\nSubject: ΠΡΘ: Order\n";
    for (headers, above, old) in [
        (forward, "Look", PREVIOUS_TEXT),
        ("Subject: Order\n", "Look", PREVIOUS_TEXT),
        (REPLY, "My answers are below", PREVIOUS_TEXT),
        (REPLY, "The carrier says:", PREVIOUS_TEXT),
        (REPLY, "Thanks", "Which color?\n\nBlue"),
        (REPLY, "Thanks", "It has shipped.\n\nPlease cancel it."),
    ] {
        for quote in &marked_quotes(GREEK, old)[..4] {
            let read = plain_and_html(
                headers,
                &format!("{above}\n\n{GREEK}\n\n{old}"),
                &format!("<p>{above}</p>{quote}"),
            );
            assert_eq!(read.new_lines, None, "{above} {quote}");
        }
    }
    let [web, desktop, ..] = marked_quotes(HEADERS, PREVIOUS_TEXT);
    let plain = format!("Thanks\n\n{HEADERS}\n\n{PREVIOUS_TEXT}\n\ntoo late");
    for page in [format!("{web}<div>too late</div>"), format!("{desktop}<p style='color:red'>too late")] {
        assert!(
            plain_and_html(REPLY, &plain, &format!("<p>Thanks</p>{page}")).new_text().ends_with("too late")
        );
    }
}

#[test]
fn a_marked_quote_in_any_language_is_compared_with_what_was_sent() {
    let page = format!("<p>Thanks</p>{}", marked_quotes(GREEK, &format!("{PREVIOUS_TEXT} too late"))[1]);
    let read = email(&format!("{REPLY}Content-Type: text/html\n"), page);
    let mut body = read.body.unwrap();
    body.fold_known_quote(&[PREVIOUS_TEXT.to_owned()], &read.headers);
    assert_eq!(body.new_lines, None);
}

#[test]
fn an_attribution_above_quote_marks_is_folded_in_any_form() {
    for attribution in [
        "Shop Customer Service <help@shop.example> schrieb am Mo., 4.\nJan. 2027 um 10:15 Uhr:",
        "pon., 4 sty 2027 o 10:15 Shop Customer Service Department <\nhelp@shop.example> napisał(a):",
        "ma 4. tammik. 2027 klo 10.15 Shop Customer Service (help@shop.example)\nkirjoitti:",
        "Shop Customer Service <help@shop.example> ezt írta (időpont: 2027. jan. 4.,\nH, 10:15):",
        "Shop Customer Service <help@shop.example>, 4 Oca 2027 Pzt, 10:15 tarihinde\nşunu yazdı:",
        "În lun., 4 ian. 2027 la 10:15, Shop Customer Service <help@shop.example\n> a scris:",
        "\u{202b}בתאריך יום ב׳, 4 בינו׳ 2027 ב-10:15 מאת \u{202a}Shop\u{202c} <\u{202a}help@shop.example\u{202c}>:\u{202c}",
        "ในวันที่ จ. 4 ม.ค. 2027 เวลา 10:15 Shop <help@shop.example> เขียนว่า:",
        "Nhar it-Tnejn, 4 ta' Jannar 2027, Shop <help@shop.example> kiteb:",
        "On Mon, 4 Jan 2027, Your Shop <help@shop.example> wrote:",
        "On Monday morning, the Shop team wrote:",
        "On 04/01/2027 10:15, Your Shop wrote:",
        "V V pon., 4. jan. 2027 ob 10:15 je oseba Shop <help@shop.example>\nnapisala:",
        "Shop kirjutas 04.01.2027 kell 10:15:",
    ] {
        assert_eq!(body(REPLY, format!("New\n\n{attribution}\n\n> Old\n> Older")).new_text(), "New");
    }
}

#[test]
fn a_sentence_above_an_attribution_or_a_quote_is_shown() {
    for own in [
        "Bitte erst ab 5.1.2027 liefern und vorher unten im Laden anrufen, NEW\nShop <help@shop.example> schrieb:",
        "Termin 5.1.2027 NEW\nShop <help@shop.example> schrieb:",
        "NEW adres to <anna@firma.example>, proszę pisać tylko tam od dzisiaj\nShop <help@shop.example> napisał:",
        "NEW wiadomość od kuriera <kurier@firma.example> wygląda dokładnie tak:",
        "NEW--- On Mon, 4 Jan 2027 at 10:15, help@shop.example wrote:",
        "NEW error on 4.1.2027 at 10:15 in the shop:",
    ] {
        assert!(body(REPLY, format!("Hi\n\n{own}\n> Old\n> Older")).new_text().contains("NEW"), "{own}");
    }
}

#[test]
fn a_servers_banner_is_folded() {
    let tip = "https://aka.ms/LearnAboutSenderIdentification";
    for banner in [
        CAUTION.to_owned(),
        CAUTION.replace("Do not ", "Do not\n").replace("sender and ", "sender and\n"),
        format!(
            "[You don't often get email from ann@example.com. Learn why this is important at {tip} ]\n\n{CAUTION}"
        ),
        format!(
            "[Nie otrzymujesz często wiadomości e-mail z ann@example.com. Dowiedz się,\ndlaczego, na {tip} ]"
        ),
        format!("You don't often get email from ann@example.com. Learn why this is important<{tip}>"),
        "[EXTERNAL]".to_owned(),
        "*** External Email: Use caution with links ***\n________".to_owned(),
        "WARNING:\nThis message was sent from outside the company.\nDo not open unknown attachments."
            .to_owned(),
        "ACHTUNG: Diese E-Mail stammt von einem externen Absender. Öffnen Sie keine Anhänge.".to_owned(),
        "ATTENTION : Ce courriel provient de l'extérieur. Ne cliquez pas sur les liens.".to_owned(),
        "2\nZjQcmQRYFpfptBannerStart\nAn Untrusted Sender\nZjQcmQRYFpfptBannerEnd".to_owned(),
    ] {
        for rest in ["\n2", "\n\n2\n\nShop wrote:\n> Old", "\n\n2\n\nAnn"] {
            let read = body(REPLY, format!("{banner}{rest}"));
            assert!(read.new_text().starts_with('2') && read.text.starts_with(&banner), "{}", read.text);
            assert_eq!(main_text(&read), "2");
        }
    }
}

#[test]
fn words_that_resemble_a_banner_are_shown() {
    for own in [
        "External",
        "Warning: external email bounces",
        "This email is about the external drive.",
        "This email is from outside the office because my laptop broke.",
        "[EXTERNAL] The link is dead",
        "Do not click the link, it is phishing.",
        &format!("{CAUTION} Cancel order 7."),
        &format!("What does this mean?\n{CAUTION}"),
    ] {
        assert_eq!(body(REPLY, format!("{own}\n\nThanks")).new_lines, None, "{own}");
    }
    assert_eq!(body(REPLY, CAUTION).new_lines, None);
}

#[test]
fn a_known_quote_is_compared_below_a_banner() {
    let read = email(REPLY, format!("{CAUTION}\n\n2\n\n{HEADERS}\n\n{PREVIOUS_TEXT}"));
    let mut body = read.body.unwrap();
    body.fold_known_quote(&[PREVIOUS_TEXT.to_owned()], &read.headers);
    assert_eq!(body.new_text(), "2");
}

#[test]
fn roundcubes_list_of_links_is_folded_unless_the_new_text_needs_it() {
    let quote =
        "On 2027-01-04 10:15, Shop wrote:\n> Follow it [1].\n\nLinks:\n------\n[1] https://shop.example/1";
    assert_eq!(body(REPLY, format!("Thanks\n\n{quote}")).new_text(), "Thanks");
    for text in
        [format!("See this [2]\n\n{quote}\n[2] https://a.example"), format!("Thanks\n\n{quote}\nIt is late")]
    {
        assert_eq!(body(REPLY, &text).new_text(), text);
    }
}
