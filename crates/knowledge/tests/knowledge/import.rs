//! Each format, as its programs write it.

use holdfast_knowledge::html::{self, HtmlError};
use serde_json::{Value, json};

use crate::{importer, read};

/// The articles of a file, and what was skipped.
fn import_file(path: &str, bytes: impl AsRef<[u8]>) -> (Value, String) {
    let all = read(&[("first.md", b"Text"), (path, bytes.as_ref())]);
    (json!(all.articles[1..]), all.skipped.iter().map(|skipped| format!("{skipped}\n")).collect())
}

#[test]
fn markdown_has_front_matter_and_relative_links() {
    let expected = json!([{
        "id": "orders-my-returns", "title": "Returns: what's new", "language": "pt-br", "units": ["north", "south"],
        "text": "See [costs](https://help.example/docs/costs).", "questions": ["Back, please?"], "internal": true,
    }]);
    for head in [
        "\u{feff}---\r\ntitle: 'Returns: what''s new'\r\nlang: pt_BR\r\nunits: [South, north]\r\nquestions:\r\n  \
         - Back, please?\r\ninternal: yes # staff\r\nseo:\r\n  title: Other\r\n---\r\n",
        "+++\nlanguage = \"pt-BR\"\nunits = [\n  \"north\",\n  \"south\",\n]\nquestions = [\"Back, please?\"]\n\
         visibility = \"staff\"\n+++\n# Returns: *what's* new\n",
    ] {
        let file = format!("{head}<!-- ask legal -->\n\nSee [costs](../costs).");
        assert_eq!(import_file("Orders/My returns.MD", file), (expected.clone(), String::new()));
    }
}

#[test]
fn a_page_loses_its_navigation_scripts_and_unsafe_links() {
    let page = b"<html lang=de><meta charset=windows-1252><title>Shop</title><nav>Menu</nav><main><h1>R\xfcckgabe</h1>\
                 <script>alert(1)</script><p>Siehe <a href='agb.html'>AGB</a> und <a href='javascript:x()'>hier</a>.\
                 <img src=x onerror=y></main><footer>Impressum</footer>";
    let expected = json!([{
        "id": "r", "title": "Rückgabe", "language": "de", "url": "https://help.example/docs/r.html",
        "text": "Siehe [AGB](https://help.example/docs/agb.html) und hier.",
    }]);
    assert_eq!(import_file("r.html", page).0, expected);
}

#[test]
fn html_is_bounded_but_sloppy_markup_passes() {
    let check = |html: &str| html::parse(html).map(drop);
    for nested in
        ["<div>", "<span><div></span>", "<li><dd>", "<div title='</div>'>", "<b><!--</b>-->", "<div/>"]
    {
        assert_eq!(check(&nested.repeat(20_000)), Err(HtmlError::TooDeep), "{nested}");
    }
    assert_eq!(check(&format!("<p {}>", "a ".repeat(20_000))), Err(HtmlError::TooComplex));
    assert_eq!(check(&" ".repeat(html::HTML_BYTES_MAX + 1)), Err(HtmlError::TooLarge));
    for sloppy in
        ["<p>a<br>", "<ul><li>a<li>b</ul>", "<table><tr><td><font>a<td>b</table>", "<svg><path/></svg>"]
    {
        assert_eq!(check(&sloppy.repeat(300)), Ok(()), "{sloppy}");
    }
    assert_eq!(import_file("deep.html", format!("<h1>Deep</h1>{}a", "<ul><li>".repeat(62))).1, "");
}

#[test]
fn what_the_parser_and_the_converter_build_is_bounded() {
    let attributes = "a ".repeat(20_000);
    for html in [
        format!("<p><b title='{}'>{}", "x".repeat(60_000), "<p>a".repeat(100)),
        format!("<!-- --!><p {attributes}> -->"),
        format!("</p =\"{attributes}\">"),
    ] {
        assert_eq!(html::parse(&html).map(drop), Err(HtmlError::TooComplex));
    }
    assert!(html::parse(&format!("<p title='{attributes}'><!-- {attributes} -->")).is_ok());
    for body in [
        format!("<table><tr>{}{}", "<th>a".repeat(2_000), "<tr><td>a".repeat(2_000)),
        "<table><thead></thead><caption>".repeat(40),
        format!("{}<pre>{}", "<ul><li>".repeat(60), "a\n".repeat(20_000)),
    ] {
        let skipped = import_file("a.html", format!("<h1>A</h1>{body}")).1;
        assert!(skipped.contains("too many elements"), "{skipped}");
    }
}

#[test]
fn help_center_pages_keep_restrictions_and_translations() {
    let zendesk = |id: u32, draft: bool, segment: Option<u32>| {
        json!({"id": id, "url": "https://z.example/api", "html_url": "https://z.example/hc/1", "title": "A",
               "body": "<p><a href='/b'>B</a></p>", "locale": "en-us", "draft": draft, "user_segment_id": segment})
    };
    let page = json!({"count": 4, "articles": [zendesk(1, false, None), zendesk(2, false, Some(7)), zendesk(3, true, None)]});
    let (articles, skipped) = import_file("z.json", page.to_string());
    let public = json!({"id": "zendesk1-en-us", "title": "A", "text": "[B](https://z.example/b)", "language": "en-us",
                        "url": "https://z.example/hc/1"});
    assert_eq!((&articles[0], &articles[1]["internal"], &articles[2]), (&public, &json!(true), &Value::Null));
    assert!(
        skipped.contains("has 4 articles, but these files hold 3")
            && skipped.contains("entry 3: it is a draft")
    );

    let content =
        |state| json!({"type": "article_content", "title": "T", "body": "<p>B</p>", "state": state});
    let page = json!({"type": "list", "total_count": 1, "data": [{
        "type": "article", "id": "9", "title": "T", "body": "<p>B</p>", "state": "published", "default_locale": "en",
        "translated_content": {"type": "t", "en": content("published"), "de": content("published"), "fr": content("draft")},
    }]});
    let article = |language| json!({"id": format!("intercom9-{language}"), "title": "T", "text": "B", "language": language});
    assert_eq!(import_file("i.json", page.to_string()).0, json!([article("en"), article("de")]));
}

#[test]
fn an_english_spreadsheet_keeps_its_pound_signs() {
    let file = b"title;text\r\nDelivery;It costs \xa34.95, and is free on orders over \xa350.\r\n";
    assert_eq!(import_file("faq.csv", file).0[0]["text"], "It costs £4.95, and is free on orders over £50.");
    let (_, warnings) = importer(&[("faq.csv", file)]).finish(false).unwrap();
    assert!(warnings[0].message.contains("read as windows-1252"), "{warnings:?}");
}

#[test]
fn a_spreadsheet_is_read_as_excel_saves_it() {
    let file =
        b"Unsere FAQ;;\r\n\r\nFrage;Antwort;Intern\r\nGr\xf6\xdfe?;\"<p>S; <b>M</b></p>\";WAHR\r\n;;\r\n";
    let expected = json!([{"id": "größe", "title": "Größe?", "text": "S; **M**", "internal": true}]);
    assert_eq!(import_file("faq.csv", file), (expected, String::new()));
}

#[test]
fn whatever_is_skipped_is_named_with_its_cause() {
    let cases: [(&str, &[u8], &str); 12] = [
        ("a.pdf", b"%PDF", "a.pdf: this kind of file is not imported"),
        ("a.md", b"", "a.md: `text` is empty"),
        ("a.md", b"Gr\xf6\xdfe", "not UTF-8"),
        ("a.md", b"---\ninternal: true\nText", "no closing `---`"),
        ("a.md", b"---\nvisibility:staff\n---\nText", "the front matter has no fields"),
        ("a.md", b"---\ntitle:Refunds\ninternal:true\n---\nText", "the front matter has no fields"),
        ("a.md", b"---\ninternal = true\n---\nText", "the front matter has no fields"),
        ("First.html", b"Text", "the id `first` is already used by first.md"),
        ("a.csv", b"title,words\nA,B", "no column `text`"),
        ("a.csv", b"title,text\nTotal,12", "a.csv, row 2: `Total` looks like a total"),
        ("a.csv", b"title,text,url\nA,B,javascript:x", "`url` must start with"),
        ("a.jsonl", b"{}\n{\"title\":", "a.jsonl, line 2: invalid JSON"),
    ];
    for (path, bytes, cause) in cases {
        let (articles, skipped) = import_file(path, bytes);
        assert!(articles == json!([]) && skipped.contains(cause), "{cause}: {skipped}");
    }
}

#[test]
fn names_and_columns_mark_what_customers_must_not_read() {
    for (path, text, is_internal) in [
        ("Internal notes/a.html", "Text", true),
        ("Refunds (internal).md", "Text", true),
        ("INTERNAL refunds.csv", "Title;Text\nA;B", true),
        ("a.csv", "Title;Text;Internal only?\nA;B;x", true),
        ("private-customers/save-a-draft.md", "Text", false),
        ("international/internal-server-error.md", "Text", false),
    ] {
        assert_eq!(read(&[(path, text.as_bytes())]).articles[0].internal, is_internal, "{path}");
    }
    assert!(import_file("_drafts/sale.md", "Text").1.contains("it is a draft"));
}

#[test]
fn comments_are_removed_and_tables_become_lists() {
    let table = "<table><tr><th>To<th>Price<tr><td>France<td>9 €</table>";
    for (path, text, expected) in [
        ("a.md", "<!-- a --><!-- b -->\n\nC<!-- d\n\ne --> `<!-- f -->`", "C `<!-- f -->`"),
        ("a.md", "<div>\n<!-- a -->B</div>", "B"),
        (
            "a.md",
            "A\n\n| To | Price |\n|-|-|\n| France | 9 € |\n| Spain |\n\nB",
            "A\n\n- To: France; Price: 9 €\n- To: Spain\n\nB",
        ),
        ("a.html", table, "- To: France; Price: 9 €"),
    ] {
        assert_eq!(import_file(path, text).0[0]["text"], expected);
    }
}
