//! HTML in articles of every format. No customer may read a tag or `SECRET`.

use holdfast_knowledge::Article;
use serde_json::json;

use crate::import_one;
use crate::markup::as_loaded;

/// The text from a Markdown file, a spreadsheet, JSON and the store.
fn in_every_format(html: &str) -> [Article; 4] {
    let text = format!("Start\n\n{html}");
    let row = format!("title,text\nA,\"{}\"", text.replace('"', "\"\""));
    let record = json!({"title": "A", "text": text}).to_string();
    let file = format!("---\ntitle: A\n---\n{text}");
    [
        import_one("a.md", &file).0,
        import_one("a.csv", &row).0,
        import_one("a.jsonl", &record).0,
        as_loaded("A", &text),
    ]
}

fn collapse_whitespace(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn html_leaves_only_its_visible_text() {
    for (html, expected) in [
        ("<div>\n<p>A <b>B</b></p>\n</div>", "A **B**"),
        ("<DIV ALIGN=center>A</div>", "A"),
        ("<p>A\n<p>B<br>C", "A B C"),
        ("<ul><li>A<li>B</ul>", "- A - B"),
        ("<table><tr><td>A</td><td>B</td></tr></table>", "A B"),
        ("<div>\n\n    <span data-note=\"SECRET\">A</span>\n\n</div>", "A"),
        ("A <a title='SECRET' href=\"https://a.example/\">B</a>", "A [B](https://a.example/)"),
        ("A <img src=x alt=SECRET> <input type=\"hidden\" value=\"SECRET\">", "A"),
        ("<!DOCTYPE html><meta name=note content=SECRET><title>SECRET</title>A", "A"),
        ("<script>SECRET()</script><style>.SECRET { margin: 0 }</style>A", "A"),
        ("<iframe src=a>SECRET</iframe><noscript>SECRET</noscript>A<!-- SECRET -->", "A"),
        ("A<span class=\"sr-only\">SECRET</span><i aria-hidden=\"true\">SECRET</i>", "A"),
        ("<p style=\"opacity: 0.5; line-height: 0\">A<o:p></o:p></p>", "A"),
    ] {
        for article in in_every_format(html) {
            assert_eq!(
                (collapse_whitespace(&article.text), article.internal),
                (format!("Start {expected}"), false),
                "{html}"
            );
        }
    }
}

#[test]
fn html_that_may_hide_text_makes_an_article_internal() {
    for html in [
        "<div hidden>\nSECRET",
        "<P STYLE=\"DISPLAY: NONE\">SECRET",
        "<span style='font-size:0px'>SECRET</span>",
        "<a href=a hidden>SECRET</a>",
        "<div>\n\n    <p hidden>SECRET</p>\n\n</div>",
        "<style>.a { display: none }</style><p class=a>SECRET</p>",
        "<template>SECRET</template>",
        "<members-area>SECRET</members-area>",
        "<ac:macro>SECRET</ac:macro>",
        "<![CDATA[ SECRET ]]>",
        "<?php SECRET ?>",
        "<script>\nSECRET",
        "<img alt=\"SECRET",
    ] {
        for article in in_every_format(html) {
            assert!(article.internal && article.text.ends_with(html), "{html}: {article:?}");
        }
    }
}

#[test]
fn code_and_placeholders_are_kept() {
    for text in [
        "Write `<b>A</b>` or \\<br>.\n\n```\n<div hidden>A</div>\n```\n\n    <p>B</p>",
        "<address>\n<table name>\nType <input> or <a private key>, see <https://a.example/?a=b>, and x <y = 2.",
    ] {
        for article in in_every_format(text) {
            assert_eq!((article.text, article.internal), (format!("Start\n\n{text}"), false));
        }
    }
    assert!(as_loaded("A", "<p>A</p>\n\n    <b>B</b>").text.ends_with("\n\n    <b>B</b>"));
}

#[test]
fn a_title_loses_its_html() {
    assert_eq!(as_loaded("<b>Returns</b> <!-- SECRET -->", "A").title, "Returns");
    assert!(as_loaded("Returns <span hidden>SECRET</span>", "A").internal);
}

#[test]
fn a_page_or_an_exported_body_loses_its_hidden_elements_with_a_warning() {
    for hidden in [
        "<div hidden><p>SECRET</div>",
        "<span style='DISPLAY: none !important'>SECRET</span>",
        "<table><tr class='d-none'><td>SECRET</table>",
        "<style>/* a */ .a, p#b { display: none } @media print { .c { display: none } }</style><p id=b>SECRET",
    ] {
        let html = format!("<p class=c>A &lt;b&gt;</p><div role=tabpanel hidden>B</div>{hidden}");
        let zendesk = json!([{"id": 1, "html_url": "https://a.example/", "title": "A", "body": html}]);
        for (path, text) in [
            ("a.html", html.clone()),
            ("a.csv", format!("title,text\nA,\"{html}\"")),
            ("a.json", zendesk.to_string()),
        ] {
            let (article, warning) = import_one(path, &text);
            assert_eq!(
                (collapse_whitespace(&article.text).as_str(), article.internal),
                ("A \\<b> B", false),
                "{text}"
            );
            assert!(warning.contains("was removed"), "{text}: {warning}");
        }
    }
}
