//! Who may read an imported article, and when an import may remove articles.

use holdfast_knowledge::eval;
use serde_json::{Value, json};

use crate::{import_one, importer, read};

fn field_in_each_format(name: &str, value: &str) -> Vec<(&'static str, String)> {
    let zendesk = json!({"id": 1, "html_url": "https://z.example/1", "title": "A", "body": "B", name: value});
    vec![
        ("a.csv", format!("title,text,{name},{name}\nA,B,{value},")),
        ("a.json", json!({"title": "A", "text": "B", "meta": {name: [value]}}).to_string()),
        ("a.json", zendesk.to_string()),
        ("a.json", json!({"type": "article", "id": "1", "title": "A", "body": "B", name: value}).to_string()),
        ("a.md", format!("---\n{name}: {value}\n---\nB")),
        ("a.md", format!("---\nparams:\n  {name}:\n    - '{value}'\n---\nB")),
        ("a.md", format!("---\nparams: {{ a: b, {name}: {value} }}\n---\nB")),
        ("a.md", format!("+++\ndraft = false\n[extra]\n{name} = \"{value}\"\n+++\nB")),
        ("a.md", format!("{}\nB", json!({name: value}))),
        ("a.html", format!("---\n{name}: {value}\n---\n<p>B")),
        ("a.html", format!("<meta name='{name}' content='{value}'><p>B")),
    ]
}

#[test]
fn a_value_that_yaml_does_not_see_still_restricts() {
    for (head, is_internal) in [
        ("tags: #internal", true),
        ("visibility: !staff", true),
        ("{internal:true}", true),
        ("tags:\nvisibility: \"\"\n# internal: true", false),
    ] {
        assert_eq!(import_one("a.md", &format!("---\n{head}\n---\nB")).0.internal, is_internal, "{head}");
    }
}

#[test]
fn a_field_means_the_same_in_every_format() {
    for (name, value, is_internal, warns) in [
        ("internal", "true", true, false),
        ("forAgentsOnly", "yes", true, false),
        ("unlisted", "true", true, false),
        ("help_center_audience", "restricted", true, false),
        ("ai_chatbot_availability", "false", true, false),
        ("audience_ids", "7", true, false),
        ("internal", "perhaps", true, true),
        ("public", "✗", true, true),
        ("access", "partners", true, true),
        ("status", "in review", true, true),
        ("Type", "Internal", true, true),
        ("tags", "staff-only", true, true),
        ("visibility", "Everyone", false, false),
        ("status", "published", false, false),
        ("published", "2024-05-01", false, false),
        ("internal_id", "1", false, false),
        ("author", "Staff", false, false),
        ("category", "Internal storage", false, false),
    ] {
        for (path, text) in field_in_each_format(name, value) {
            let (article, warning) = import_one(path, &text);
            assert_eq!(
                (article.internal, warning.contains(value)),
                (is_internal, warns),
                "{text}: {warning}"
            );
        }
    }
}

#[test]
fn a_title_is_marked_like_a_file_name() {
    let marked =
        ["Refunds (internal)", "INTERNAL: Refunds", "[Staff only] Refunds", "Refunds internal", "Internal"];
    for title in marked.into_iter().chain(["Internal server error", "Is it confidential?", "Staff discounts"])
    {
        for (path, text) in [
            ("a.csv", format!("title,text\n{title},B")),
            ("a.csv", format!("{title},\ntitle,text\nA,B")),
            ("a.md", format!("# {title}\nB")),
            ("a.html", format!("<title>{title}</title><h1>A</h1>B")),
        ] {
            let (article, warning) = import_one(path, &text);
            let expected = marked.contains(&title);
            assert_eq!((article.internal, !warning.is_empty()), (expected, expected), "{text}");
        }
    }
    assert!(!import_one("a.csv", "title,text,internal\nErreur interne,B,no").0.internal);
}

#[test]
fn any_restriction_wins() {
    for (path, text) in [
        ("a.csv", "title,text,internal,confidential\nA,B,no,yes"),
        ("a.csv", "title,text,internal\nA (internal),B,no"),
        ("a.md", "---\ntitle: A\n---\n# Refunds (internal)\nB"),
        ("a.md", "A\n\n> **Internal note:** B"),
        ("a.md", "Title: A\nVisibility: staff\n\nB"),
        ("a.html", "A<div class='box agent-only'>B</div>"),
        ("a.html", "---\n---\nA {% if b %}C{% endif %}"),
        ("Agents only/a.md", "B"),
    ] {
        assert!(import_one(path, text).0.internal, "{text}");
    }
    let index = b"---\ncascade:\n  params:\n    private: true\n---\nB";
    let all = read(&[("a/1.md", b"B"), ("a/_index.md", index), ("ab/1.md", b"B")]).articles;
    assert_eq!(Vec::from_iter(all.iter().map(|it| it.internal)), [true, true, false]);
}

#[test]
fn intercom_restrictions_cover_internal_articles_and_translations() {
    let page = json!({"data": [
        {"type": "internal_article", "id": "7", "title": "A", "body": "<p>B</p>"},
        {"type": "article", "id": "8", "title": "A", "body": "B", "help_center_audience": "all_users",
         "translated_content": {"de": {"title": "A", "body": "B"}}},
    ]});
    let article = |id| (id, "B", true);
    let all = read(&[("a.json", page.to_string().as_bytes())]).articles;
    let all: Vec<_> = all.iter().map(|it| (it.id.as_str(), it.text.as_str(), it.internal)).collect();
    assert_eq!(all, ["7", "intercom8", "intercom8-de"].map(article));
}

fn may_prune(pages: &[&Value]) -> bool {
    let mut importer = importer(&[]);
    for (id, page) in pages.iter().enumerate() {
        let mut page = page.as_object().expect("an object").clone();
        page.entry("articles").or_insert(json!([{"id": id, "title": "A", "text": "B"}]));
        importer.add("page.json", || Ok(json!(page).to_string().into_bytes()));
    }
    importer.finish(true).is_ok()
}

#[test]
fn only_a_complete_export_prunes() {
    let cursor = |more: bool, prev: Option<&str>| json!({"meta": {"has_more": more}, "links": {"next": "n", "prev": prev}});
    let numbered = |page| json!({"pages": {"page": page, "total_pages": 2}});
    for (first, last) in [
        (cursor(true, None), cursor(false, Some("p"))),
        (cursor(true, Some("p")), cursor(false, Some("p"))),
        (cursor(true, None), json!({"meta": {"has_more": false}, "articles": []})),
        (json!({"next_page": "n"}), json!({"next_page": null, "previous_page": "p"})),
        (json!({"meta": {"total": 2}}), json!({"meta": {"total": 2}})),
        (numbered(1), numbered(2)),
    ] {
        assert!(may_prune(&[&last, &first]) && !may_prune(&[&first]) && !may_prune(&[&last]), "{first}");
    }
    assert!(may_prune(&[&cursor(false, None)]));
    assert!(!may_prune(&[&cursor(true, None), &cursor(false, Some("p")), &cursor(true, None)]));
    for file in [("b.json.part", &b""[..]), ("b.json", br#"{"article": {"title": "B", "text": "C"}}"#)] {
        let files = [("a.md", &b"A"[..]), file];
        assert!(importer(&files).finish(true).is_err());
        assert_eq!(importer(&files).finish(false).unwrap().1.len(), 1);
    }
}

#[test]
fn rows_that_are_not_questions_are_named() {
    let file = b"```csv\nquestion,articles\nReturns?,a\nHow are you,\n???,\n---,\nTotal,3\n```\nGood luck";
    let (questions, warnings) = eval::read_questions("q.csv", file).unwrap();
    let questions: Vec<_> = questions.into_iter().map(|it| it.question).collect();
    assert_eq!(questions, ["Returns?", "How are you", "???", "Good luck"]);
    let rows: Vec<_> = warnings.into_iter().map(|it| it.source_name).collect();
    assert_eq!(rows, [6, 7, 8, 9].map(|row| format!("q.csv, row {row}")));
}
