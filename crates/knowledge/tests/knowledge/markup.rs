//! The sources of site generators. No customer may read `SECRET`.

use holdfast_knowledge::catalog::Entry;
use holdfast_knowledge::{Article, Hash};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use crate::import_one;

const SOURCES: [(&str, &str); 14] = [
    (
        "import {\n  Tabs,\n} from '@theme/Tabs';\nexport const a = {\n\n  b: 'SECRET }' };\n\n{ /* it's\n\nSECRET */ }\n\
         :::tip[Fee]\nA{' '}B\n:::",
        "**Fee**\nA B",
    ),
    (
        "<Tabs\n  values={[{a: 1 > 0}]}>\n\n    <TabItem label=\"Web\">\n\n      Press <Tab>. <!-- SECRET -->\n      \
         ```\n      {/* a */}\n      ```\n    </TabItem>\n</Tabs>",
        "**Web**\nPress <Tab>.\n```\n{/* a */}\n```",
    ),
    ("```mdx-code-block\nimport A from '@site/a';\n```\n## A {#a}\nB{false && <b>SECRET</b>}", "## A\nB"),
    (
        "{{/* SECRET */}}{{% notice tip %}}A{{% /notice %}}{{< comment >}}SECRET{{< /comment >}}{{< youtube 1 >}}",
        "A",
    ),
    ("[A]({{< ref \"https://a.example/\" >}})", "[A](https://a.example/)"),
    ("{%- comment -%}{% comment %}a{% endcomment %}SECRET{%- endcomment -%}{% # SECRET %}A\n{: .note }", "A"),
    ("{::comment}\nSECRET\n{:/}\n{% raw %}{{ a }}{% endraw %}{% include b.html %}", "\\{\\{ a }}"),
    (
        "!!! note \"Fee\"\n\n    A {# SECRET #}\n\n    - B\n      - C\n\n=== \"App\"\n\n    D{>>SECRET<<}",
        "**Fee**\nA\n- B\n  - C\n**App**\nD",
    ),
    (
        "{% hint style=\"info\" %}\nA\n{% endhint %}\n<figure><img src=\"a\"><figcaption>B</figcaption></figure>",
        "A\nB",
    ),
    (
        "<script setup>\nlet a = 'SECRET'\n</script>\n[[toc]]\n::: details More\nA <Badge text=\"new\" />\n:::",
        "**More**\nA **new**",
    ),
    (
        "%%\nSECRET\n\n%%\n> [!tip]- Fee\n> See [[Costs|==]] ==now== ![[SECRET]] ^a1b2c3",
        "**Fee**\n> See == **now**",
    ),
    ("[//]: # (SECRET)\n[note]: <> (a\nSECRET)\nA", "A"),
    (
        "```{note}\nA\n```\n<details><summary>B</summary><a href=\"https://a.example/\">C</a></details>",
        "A\nB\n[C](https://a.example/)",
    ),
    ("It`s A.\n{/* `SECRET` */}", "It`s A."),
];

pub(crate) fn as_loaded(title: &str, text: &str) -> Article {
    let article = Article { id: "a".into(), title: title.into(), text: text.into(), ..Article::default() };
    Entry::from_stored(Hash::of(&[]), article).article.clone()
}

#[test]
fn customers_get_only_the_words_of_imported_and_stored_articles() {
    for (source, expected) in SOURCES {
        let row = format!("title,text\nA,\"{{/**/}}\n{}\"", source.replace('"', "\"\""));
        for article in [
            import_one("a.md", source).0,
            import_one("a.mdx", source).0,
            import_one("a.csv", &row).0,
            as_loaded("A", source),
        ] {
            let lines: Vec<_> = article.text.lines().map(str::trim_end).filter(|it| !it.is_empty()).collect();
            assert_eq!((lines.join("\n").as_str(), article.internal), (expected, false), "{source}");
        }
    }
    assert!(
        as_loaded("Refunds (internal)", "A").internal && !as_loaded("Confidential information", "A").internal
    );
    assert!(import_one("a.md", "Call {{ site.phone }}.").1.contains("`{{ site.phone }}` was removed"));
}

#[test]
fn markup_that_may_hide_text_makes_an_article_internal() {
    for source in [
        "A <Gate>SECRET</Gate>",
        "A {{< members >}}SECRET{{< /members >}}",
        "A {% if user.admin %}SECRET{% endif %}",
        "A {{ if .Params.b }}SECRET{{ end }}",
        "A <Note audience=\"partners\">SECRET</Note>",
        "A <div hidden>SECRET</div>",
        "A <p style=\"display: none\">SECRET</p>",
        ":::internal\nSECRET\n:::",
        "!!! note \"Staff only\"\n    SECRET",
        "SECRET\n{: .internal }",
        "A {/* SECRET",
        "A %% SECRET",
        "# A\n<!-- SECRET -->",
        &"{% a SECRET ".repeat(5_000),
        &"<a SECRET ".repeat(500),
    ] {
        let (article, warning) = import_one("a.md", source);
        assert!(
            article.internal && article.text == source.trim() && warning.contains("internal"),
            "{source}"
        );
    }
}

#[test]
fn prose_and_code_are_kept() {
    for text in [
        "import duties from \"third countries\" apply.\nexport default settings first.",
        "Press <Enter>, type {name} or <your id>, and write to <a@b.example>. 1 < 2, a == b == c, 5%%.",
        "!!! Important: keep it\n\n\n[a]: #b",
        "Use `{{ a }}`:\n\n~~~\n{% if a %}\n~~~\n\n    <A>{/* b */}</A>",
    ] {
        let (article, warning) = import_one("a.md", text);
        assert_eq!((article.text.as_str(), warning.as_str()), (text, ""));
    }
    let typed = "{{ 7 * 7 }} {% if a %}%%name%%{% endif %} <Enter> {# of items}";
    assert!(as_loaded("A", typed).text == typed && !as_loaded("A", typed).internal);
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn an_export_of_any_markup_is_read_back_unchanged(
        cuts in prop::collection::vec((0..SOURCES.len(), 0..70_usize, 1..40_usize, "[ä\n ]?"), 1..6),
    ) {
        let mut source = "A\n".to_owned();
        for (index, from, length, between) in cuts {
            source.extend(SOURCES[index].0.chars().skip(from).take(length).chain(between.chars()));
        }
        let article = import_one("a.md", &format!("# A\n{source}")).0;
        prop_assert_eq!(import_one("a.jsonl", &article.to_json()).0, article);
    }
}
