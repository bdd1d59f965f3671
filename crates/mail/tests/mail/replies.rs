//! Quotes and signatures as mail programs write them, and reports that lack their headers.

use holdfast_mail::{Body, Kind};

use crate::{body, email};

const REPLY: &str = "To: help@shop.example\nSubject: Re: Order\n";
const ATTRIBUTION: &str = "On Mon, 4 Jan 2027 at 10:15, Shop <help@shop.example> wrote:";
const HEADERS: &str = "From: Shop <help@shop.example>\nSent: 4 January 2027\nTo: Ann\nSubject: Order";
const NOTICE: &str = "This email is confidential. If you have received it in error, please delete it.";

#[test]
fn irregular_quotes_are_folded() {
    for quote in [
        "On Mon, 4 Jan 2027 at 10:15, Shop Customer Service <help@shop.example>\nwrote:\n\n> Old".to_owned(),
        "On Mon, 4 Jan 2027 at 10:15, Shop Customer Service <help@shop.example\n> wrote:\n> Old".into(),
        "On Mon, Jan 4, 2027 at 10:15 AM, Shop\n<help@shop.example>\nwrote:\n> Old".into(),
        "Le lun. 4 janv. 2027 à 10:15, Shop <help@shop.example> a\nécrit :\n> Old".into(),
        "On Monday, January 4, 2027, Shop wrote:\n\nOld".into(),
        "Am 04.01.27 schrieb help@shop.example:\nOld".into(),
        "Shop Team wrote:\n> Old".into(),
        "2027/1/4 Shop <help@shop.example>\n\n| Old".into(),
        "-----Original Message-----\nOld".into(),
        "Original Message\n\nOld".into(),
        format!("{}\n\nOld", HEADERS.replace('\n', "\n\n")),
        format!("{ATTRIBUTION}\n> Old\n\n{NOTICE}"),
        format!("{ATTRIBUTION}\n> Old\n_____\nusers mailing list\nhttps://lists.example/listinfo/users"),
        format!("{ATTRIBUTION}\n> Old\n\nAnn Lee\nPhone 020 7946 0000"),
        format!(
            "{ATTRIBUTION}\n> We have sent the lamp that you ordered, and it should reach you by\ntomorrow.\n> Old"
        ),
        "Bob Ray\n01/04/2027 10:15 AM\nTo: Ann\ncc:\nSubject: Order\n\nIt is red.\n\nIt is sent.\nBR".into(),
        ">>> Shop <help@shop.example> 01/04/27 10:15AM >>>\nOld".into(),
        format!("{HEADERS}\n\nEstimada Ana,\n\nYa ha salido.\n\nUn saludo\nLuis"),
        format!(
            "{ATTRIBUTION}\n> Old\n\n{}\nOur sponsor sells lamps.\nhttps://lamps.example",
            "-".repeat(40)
        ),
        "--\nAnn Lee\nwww.firm.example".into(),
    ] {
        assert_eq!(body(REPLY, format!("New\n\n{quote}")).new_text(), "New");
    }
}

#[test]
fn an_opening_quote_is_folded_but_a_table_or_a_comparison_is_not() {
    for quote in ["> Old", "Bob> Old\n  Bob> Older", "| Old\n| Older", "Bob said:\n[...]\n> Old"] {
        assert_eq!(body(REPLY, format!("{quote}\n\nNew")).new_text(), "New");
    }
    for own in ["| a | b |\n| 1 | 2 |", "> 100 euros are missing", "Bob> Hi\nBob> Yes?\nAnn> No"] {
        assert_eq!(body(REPLY, format!("{own}\n\nNew")).new_lines, None, "{own}");
    }
}

#[test]
fn an_answer_within_an_unmarked_quote_is_shown() {
    for inner in [
        "Which color?\nblue",
        "Which color? Blue.",
        "Welche Farbe?\n\nDie blaue, wie beim letzten Mal.",
        "Your postcode:\n\nLS1 4AP",
        "It ships on Monday.\n[Ann] too late",
        "It ships on Monday.\n-> too late",
        "It ships on Monday.\nNo, that is too late.",
        "It has shipped.\n\nRegards\nBob\nthe lid is cracked",
        &format!("It has shipped.\n\nRegards\nBob\n\nThe lid is cracked.\n\n{HEADERS}\n\nOld"),
    ] {
        let text = format!("Thanks\n\n{HEADERS}\n\nHi Ann,\n\n{inner}\n\nRegards\nShop");
        assert_eq!(body(REPLY, text).new_lines, None, "{inner}");
    }
    let nested =
        format!("Thanks\n\n{HEADERS}\n\nIt has shipped.\n\n{ATTRIBUTION}\n> Old\nthe lid is cracked");
    assert_eq!(body(REPLY, nested).new_lines, None);
}

#[test]
fn text_within_or_below_a_quote_is_shown() {
    let pasted = "From: Carrier <a@carrier.example>\nDate: 4.1.2027 10:15\nSubject: Parcel\n\nIt is lost.";
    for text in [
        format!("The carrier says:\n\n{pasted}\n\nNEW"),
        format!("Bad news.\n\n{pasted}\n\nCan you send a NEW one?"),
        format!("Hello,\n\n{ATTRIBUTION}\nWhich one?\n\nNEW"),
        format!("Thanks.\n\n{HEADERS}\n\nWhich one?\n\nNEW\n\nAnn"),
        format!("Thanks.\n\n{ATTRIBUTION}\nWhich one?\n\nThe NEW one."),
        format!("Thanks.\n\n{ATTRIBUTION}\nIt has shipped.\n\nPlease cancel the NEW one."),
        format!("Thanks.\n\n{ATTRIBUTION}\nIt has shipped.\n\n-- \nShop\n\nThe NEW one is red."),
        format!("Thanks.\n-----Original Message-----\n{HEADERS}\n\n> Which one?\n\nNEW"),
        format!("Thanks.\n{ATTRIBUTION}\n> Which one?\nNEW\n> Old"),
        format!("Thanks.\n{ATTRIBUTION}\n> Old\n\nsend the NEW one\n{NOTICE}"),
        format!("Thanks.\n{ATTRIBUTION}\n> Old\n\nThe NEW link to unsubscribe fails."),
        format!("Thanks.\nOn 3 Jan 2027 the NEW lamp broke\n{ATTRIBUTION}\n> Old"),
        format!("Thanks.\n{ATTRIBUTION}\n> Old\n\n{NOTICE}\nsend the NEW one"),
        format!("Thanks.\n{ATTRIBUTION}\n> Old\n-- \nAnn\n\nsend the NEW one"),
        format!("Thanks.\nNEW {ATTRIBUTION}\n> Old"),
        "Thanks.\nOn 4.1.2027 at 10:15 I got an error:\n> NEW\n> stopped".into(),
    ] {
        assert!(body(REPLY, &text).new_text().contains("NEW"), "{text}");
    }
}

#[test]
fn an_unmarked_quote_is_folded_only_if_the_email_visibly_ends_with_it() {
    let older = format!("It has shipped.\n\n{HEADERS}\n\nIt is packed.");
    for head in [ATTRIBUTION, HEADERS, "-----Original Message-----"] {
        for quote in ["It has shipped.", "Hi Ann,\n\nIt has shipped.\n\nIt is red.\n\nRegards\nBob", &older] {
            let text = format!("5\n\n{head}\n\n{quote}");
            assert_eq!(body(REPLY, &text).new_text(), "5");
            for answer in
                ["Blue", "der Deckel fehlt", "The lid is cracked.\n\nThanks", "12 High Street\nLeeds"]
            {
                assert_eq!(body(REPLY, format!("{text}\n\n{answer}")).new_lines, None, "{text} {answer}");
            }
        }
    }
    for (above, main) in [("5", Some(0..1)), ("Thanks", None)] {
        let read = body(REPLY, format!("{above}\n\n{HEADERS}\n\nWhich one?\nblue"));
        assert_eq!((read.new_lines, read.main_lines), (None, main));
    }
}

#[test]
fn an_answer_below_a_minimal_quote_or_a_signature_is_shown() {
    let unmarked = ["Hi", "It has shipped", NOTICE].map(|quote| format!("{HEADERS}\n\n{quote}"));
    for quote in unmarked.into_iter().chain([format!("{ATTRIBUTION}\n> Old\n-- \nAnn Lee\nFirm Ltd")]) {
        assert_eq!(body(REPLY, format!("New\n\n{quote}")).new_text(), "New");
        for answer in ["\nder Deckel fehlt", "\n\nThe lid is cracked.", "\n\n4711"] {
            let text = format!("New\n\n{quote}{answer}");
            assert!(body(REPLY, &text).new_text().ends_with(answer), "{text}");
        }
    }
}

const SENT: &str =
    "Hi Ann,\n\nWhich color? See the list (https://shop.example/a).\n\n1. Red\n2. Blue\n\nBoth ship today";

fn with_known_quote_folded(text: &str) -> Body {
    let email = email(REPLY, text);
    let mut body = email.body.expect("a valid email");
    body.fold_known_quote(&["Yes", SENT, "Bob", SENT, NOTICE].map(String::from), &email.headers);
    body
}

#[test]
fn a_known_quote_is_folded_in_any_format_and_any_addition_is_shown() {
    for quote in [
        format!("{SENT}\n\n-- \n{NOTICE}"),
        "Hi Ann, Which\n*color*? See the\u{a0}list<https://scan.example/?u=1>.\n  * Red\n  * Blue\nBoth ship\ntoday".into(),
        format!("[EXTERNAL]\n\n{SENT}\n\nSent from my iPhone"),
    ] {
        assert_eq!(with_known_quote_folded(&format!("5\n\n_____\n{HEADERS}\n\n{quote}")).new_text(), "5", "{quote}");
        for at in quote.match_indices('\n').map(|(at, _)| at).chain([quote.len()]).skip(2) {
            for answer in [" too late", "\nBlue", "\n\nYes\n", "\n2", " 👍", "\nhttps://photos.example/1"] {
                let text = format!("5\n\n{HEADERS}\n\n{}{answer}{}", &quote[..at], &quote[at..]);
                let read = with_known_quote_folded(&text);
                assert_eq!((read.new_lines, read.main_lines), (None, None), "{text}");
            }
        }
    }
}

#[test]
fn a_choice_is_read_below_a_known_quote_and_beside_an_unknown_notice() {
    assert_eq!(with_known_quote_folded(&format!("{HEADERS}\n\n{SENT}\n\n2")).new_text(), "2");
    let read = with_known_quote_folded(&format!("2\n\n{HEADERS}\n\nUlkoinen viesti\n\n{SENT}"));
    assert_eq!((read.new_lines, read.main_lines), (None, Some(0..1)));
    assert_eq!(with_known_quote_folded(&format!("2\n\n{HEADERS}\n\nAnother email.")).new_text(), "2");
}

#[test]
fn a_signature_is_shown_but_is_not_the_main_text() {
    for (text, main) in [
        ("5\nAnn".to_owned(), Some(0..1)),
        ("5\n\nCora Miller\nHead of Purchasing, Firm Ltd\nPhone 020 7946 0000".into(), Some(0..1)),
        (format!("5\n\nKind regards\n\nAnn Lee | Sales\n\n{NOTICE}"), Some(0..3)),
        (format!("5\n\n{NOTICE}"), Some(0..1)),
        ("Send it to:\n\nAnn Lee\n12 High Street".into(), None),
        ("5\n\nAnn\nThe lid is cracked".into(), None),
        ("Thanks\n\nAnn\nPS: Refund".into(), None),
        ("Thanks\n\nThis message is confidential, but I want my money back.".into(), None),
    ] {
        let read = body(REPLY, &text);
        assert_eq!((read.new_lines, read.main_lines), (None, main), "{text}");
    }
}

#[test]
fn abuse_reports_and_malformed_bounces_are_bulk() {
    for (headers, text) in [
        (
            "Return-Path: <>\nContent-Type: multipart/report; report-type=feedback-report; boundary=b\n",
            "--b\n\nx",
        ),
        ("Content-Type: multipart/report; report-type=delivery-status; boundary=lost\n", "x"),
        ("Subject: Undeliverable: Order\n", "x"),
        ("Subject: Notice\n", "The server said: 550 5.1.1 unknown user"),
    ] {
        assert_eq!(email(headers, text).kind, Kind::Bulk, "{headers}");
    }
    assert_eq!(email("Subject: Delivery failed again\n", "My email got 550 5.1.1.").kind, Kind::Message);
}
