//! Limits, name checks and URL encoding of templates.

use super::*;

fn context() -> TemplateContext {
    let mut context = TemplateContext::default();
    context.put("nick", "Zoë Lee");
    context.put_map("customer", [("order".to_owned(), "1&shop=2#"), ("topic".to_owned(), "A bill")]);
    context.put_map("system", [("link".to_owned(), "https://example.com/a?b=1%202")]);
    context
}

fn check(template: &str) -> Result<(), TemplateError> {
    check_text(template, TemplateKind::Flow, &mut FuelBudget::default())
}

#[track_caller]
fn assert_exceeds_a_limit(template: &str) {
    let start: String = template.chars().take(80).collect();
    for result in [check(template), context().render(template).map(drop)] {
        assert!(
            matches!(result, Err(TemplateError::LimitExceeded(_) | TemplateError::OutOfFuel)),
            "{start}: {result:?}"
        );
    }
}

/// Templates and expressions whose syntax tree has `depth` levels.
fn nested_templates(depth: usize) -> Vec<String> {
    let chain = |start: &str, link: &str, end: &str| format!("{{{{ {start}{}{end} }}}}", link.repeat(depth));
    let block = |open: &str, close: &str| format!("{}x{}", open.repeat(depth), close.repeat(depth));
    vec![
        chain("", "-", "1"),
        chain("", "not ", "nick"),
        chain("nick", "|e", ""),
        chain("nick", "~1", ""),
        chain("nick", " or 1", ""),
        chain("nick", " is eq 1", ""),
        chain("customer", ".a", ""),
        chain("customer", "[0]", ""),
        chain("nick", " if 1", ""),
        block("{%if 1%}", "{%endif%}"),
        block("{%set a%}", "{%endset%}"),
        block("{%for a in [1]%}", "{%endfor%}"),
        format!("{{%if 0%}}{}{{%endif%}}", "{%elif 0%}".repeat(depth - 1)),
    ]
}

#[test]
fn deep_templates_are_rejected_before_they_are_parsed() {
    for depth in [201, 3_000, 7_200, 100_000] {
        nested_templates(depth).iter().for_each(|template| assert_exceeds_a_limit(template));
        let open = "(".repeat(depth);
        let close = ")".repeat(depth);
        assert_exceeds_a_limit(&format!("{{{{ {open}1{close} }}}}"));
        assert_exceeds_a_limit(&format!("{{% for {open}a{close} in [] %}}{{% endfor %}}"));
        let condition = format!("{}1", "-".repeat(depth));
        assert!(matches!(context().evaluate(&condition), Err(TemplateError::LimitExceeded(_))));
    }
}

#[test]
fn the_deepest_accepted_templates_fit_the_stack() {
    for template in nested_templates(100) {
        assert!(!matches!(context().render(&template), Err(TemplateError::LimitExceeded(_))), "{template}");
    }
    let expression = format!("{}{}1{}", "(".repeat(16), "-".repeat(184), ")".repeat(16));
    let filters = format!("nick{}", "|trim".repeat(200));
    let inner = format!("{{{{ {expression} }}}} {{{{ {filters} }}}}");
    let template = format!("{}{inner}{}", "{%if 1%}".repeat(100), "{%endif%}".repeat(100));
    assert_eq!(context().render(&template).as_deref(), Ok("1 Zoë Lee"));
}

#[test]
fn output_and_intermediate_values_are_bounded() {
    let repeated = |start: &str, step: &str| {
        format!(
            "{{% set n = namespace(a={start}) %}}{{% for i in range(3000) %}}{{% set n.a = {step} %}}{{% endfor %}}{{{{ n.a }}}}"
        )
    };
    for template in [
        "{{ 'x' * 1500000 }}",
        "{{ ('x' * 1500000) | length }}",
        "{{ 'x' * 70000 }}",
        "{{ (['x' * 30000] * 30000) ~ '' }}",
        "{{ [[[0] * 1000] * 1000] * 1000 }}",
        "{{ ([range(99999)] * 999) | string }}",
        "{{ range(99999) | join('x' * 9999) }}",
        "{{ ('x' * 9999) | replace('x', 'y' * 9999) }}",
        "{{ 'a\nb' | indent(999999999) }}",
        "{{ '%999999999s' | format('x') }}",
        "{{ [1] | batch(9999, ['x' * 9999]) | string }}",
        "{{ [1] | slice(99999999) }}",
        "{{ ('%(a)s' * 2999) | format({'a': 'x' * 2999}) | length }}",
        "{{ (('x' * 9999) | trim('y' * 9999 ~ 'x')) | length }}",
        "{{ ['x' * 9999] | map('trim', 'y' * 9999 ~ 'x') | length }}",
        "{{ ('x' * 999) | sort(attribute='a,' * 9999) | length }}",
        "{{ ('x' * 999) | groupby('a', default='y' * 9999) | length }}",
        "{% for a in range(999) %}{% for b in range(999) %}{% endfor %}{% endfor %}",
        "{% set n = namespace() %}{% set n.a = n %}{{ n }}",
        "{% set n = namespace() %}{% set n.a = [n] %}{{ n }}",
    ] {
        assert_exceeds_a_limit(template);
    }
    for step in ["n.a ~ n.a", "[n.a]", "[n.a, n.a]", "{'a': n.a}", "dict(a=n.a)", "(n.a,)"] {
        assert_exceeds_a_limit(&repeated("'x'", step));
    }
    for step in ["n.a + n.a", "n.a | chain(n.a)", "n.a | zip(n.a)", "n.a | batch(1)"] {
        assert_exceeds_a_limit(&repeated("[1]", step));
    }
    assert_exceeds_a_limit(&format!(
        "{{% set a = 1 %}}{}{{{{ a == a }}}}",
        "{% set a = [a, a] %}".repeat(40)
    ));
    // Chains of lazy values stay flat.
    assert_eq!(
        context().render(&repeated("[1]", "n.a | chain([])").replace("3000", "900")).as_deref(),
        Ok("[1]")
    );
    assert!(context().render("{% for a in [1] recursive %}{{ loop([1]) }}{% endfor %}").is_err());
    assert!(matches!(check("{% macro m() %}{{ m() }}{% endmacro %}"), Err(TemplateError::Syntax(_))));
}

#[test]
fn the_checks_do_not_change_what_a_template_renders() {
    let engine = minijinja::Environment::new();
    for template in [
        "Hello{{ ' ' ~ nick if nick }}!\n",
        "{{ '%s: %03d' | format(nick | trim('Z'), 7) }} {{ [2, 1] | sort(reverse=true) | map('string') | join(',') }}",
        "{{ customer.missing | trim }}{{ [nick] | select('string') | join(*['-']) }}{{ [1, 2] | sum }}",
        "{% if nick | length > 9 %}a{% elif nick | upper == 'X' or [nick] + [1] %}b{% else %}c{% endif %}",
        "{% for k, v in customer | items if k != 'x' %}{{ loop.index }}.{{ k }}={{ v[:3] }} {% else %}-{% endfor %}",
        "{% set n = namespace(a=[]) %}{% for i in range(3) %}{% set n.a = n.a + [i * 2] %}{% endfor %}{{ n.a }}",
        "{% set a %}{{ nick | split(' ') | first }}{% endset %}{% filter upper %}{{ a }}{% endfilter %}",
        "{% for a in [[1, 2], [3]] recursive %}{{ loop(a) if a is sequence else a }}{% endfor %}",
        "{% for g in [{'a': nick}] | groupby('a') %}{{ g.grouper }}{{ g.list | length }}{% endfor %}",
        "{% if nick %}{% set g = 'Hi' %}{% else %}{% set g = 'Hello' %}{% endif %}{{ g }} {{ 1 < 2 < 3 }}",
        "{% raw %}{{ ((((((((((((((((((((( }}{% endraw %}{{ '(((((((((((((((((((((' }}",
    ] {
        let expected = engine.render_str(template, Value::from_object(context().0)).expect(template);
        assert_eq!((context().render(template), check(template)), (Ok(expected), Ok(())), "{template}");
    }
}

#[test]
fn misspelled_names_are_rejected() {
    for (template, message) in [
        ("{{ nik }}", "unknown variable `nik`; did you mean `nick`?"),
        ("{{ nik[:3] }}", "unknown variable `nik`"),
        ("{{ ticket.requester.first_name }}", "unknown variable `ticket`"),
        ("{{ nick.first }}", "unknown field `nick.first`"),
        ("{{ now.hours }}", "unknown field `now.hours`"),
        ("{{ queue('a').wating }}", "available: waiting, staffed"),
        ("{{ nick | uper }}", "unknown filter `uper`"),
        ("{{ nick is emty }}", "unknown test `emty`"),
        ("{{\u{a0}nick }}", "no-break space"),
        ("{{ nick.upper() }}", "unknown method `upper`"),
    ] {
        let error = check(template).expect_err(template).to_string();
        assert!(error.contains(message), "{error}");
    }
    assert_eq!(check("{{ customer.any }} {{ now.hour }} {{ 100 // (customer.count | int) }}"), Ok(()));
}

#[test]
fn a_value_cannot_change_the_structure_of_a_url() {
    for (template, url) in [
        ("https://a.example/?o={{ customer.order }}&x=1", "https://a.example/?o=1%26shop%3D2%23&x=1"),
        ("{{ 'https://a.example/?o=' ~ customer.order }}", "https://a.example/?o=1%26shop%3D2%23"),
        ("https://a.example/{{ customer.order | urlencode }}", "https://a.example/1%26shop%3D2%23"),
        ("https://a.example/?{{ customer.order | safe }}", "https://a.example/?1&shop=2#"),
        ("https://a.example/{{ customer.order | replace('&', '/') }}", "https://a.example/1/shop%3D2%23"),
        (
            "https://a.example/{{ customer.order | replace('=', '') | upper }}",
            "https://a.example/1%26SHOP2%23",
        ),
        ("https://a.example/{{ customer.order | replace('2', '') }}", "https://a.example/1%26shop%3D%23"),
        ("https://a.example/{{ customer.order | split('=') | last }}", "https://a.example/2%23"),
        (
            "https://a.example/{{ customer.order[:2] }}/{{ customer.order | length }}",
            "https://a.example/1%26/9",
        ),
        ("https://a.example/{{ [customer.order, 'x'] | join('&') }}", "https://a.example/1%26shop%3D2%23&x"),
        ("https://a.example/{{ customer.order | escape }}", "https://a.example/1%26amp%3Bshop%3D2%23"),
        ("https://a.example/{{ customer.none | default('a/b') }}", "https://a.example/a/b"),
        ("https://a.example/{{ 'yes' if '&' in customer.order }}", "https://a.example/yes"),
        ("https://a.example/{{ nick }}", "https://a.example/Zo%C3%AB%20Lee"),
        ("https://a.example/{{ '?bill=1' if customer.topic == 'A bill' }}", "https://a.example/?bill=1"),
        ("{{ system.link }}&o={{ customer.order }}", "https://example.com/a?b=1%202&o=1%26shop%3D2%23"),
        (
            "https://a.example/?back={{ system.link }}",
            "https://a.example/?back=https%3A%2F%2Fexample.com%2Fa%3Fb%3D1%25202",
        ),
    ] {
        assert_eq!(context().render_url(template).as_deref(), Ok(url), "{template}");
    }
}

#[test]
fn a_panic_of_the_engine_is_an_ordinary_failure() {
    for (template, message) in [
        ("{{ '%(é'|format(a=1) }}", "must be ASCII"),
        ("{{ '%.65535e'|format(0.5) }}", "precision"),
        ("{% for i in [1] %}{{ loop.cycle() }}{% endfor %}", "at least one argument"),
        ("{{ range(5, 0, -9223372036854775808)|list }}", "`range`"),
        ("{{ 'abc'[::'-9223372036854775808'|int] }}", "slice"),
        // `map` calls the filter without its guard.
        ("{{ ['%(é']|map('format', {'a': 1})|list }}", "cannot evaluate"),
    ] {
        let hidden = format!("{{% if nick != 'x' %}}{template}{{% endif %}}");
        assert_eq!(check(&hidden), Ok(()), "{template}");
        let text = context().render(&hidden);
        let url = context().render_url(&hidden);
        for result in [check(template), text.map(drop), url.map(drop)] {
            let error = result.expect_err(template).to_string();
            assert!(error.starts_with("template failed") && error.contains(message), "{template}: {error}");
        }
    }
    assert!(matches!(context().evaluate("'%(é'|format(a=1)"), Err(TemplateError::Unsupported(_))));
    let valid = "{% for i in range(2, 0, -1) %}{{ loop.cycle('a', 'b') }}{% endfor %}{{ 'xy'[::-1] }}\
                 {{ '%.1f%%(é)'|format(0.5) }}";
    assert_eq!(context().render(valid).as_deref(), Ok("abyx0.5%(é)"));
}

fn markdown(template: &str, value: &str) -> String {
    let mut context = TemplateContext::default();
    context.put("v", value);
    context.put("list", vec![value.to_owned()]);
    context.render_markdown(template, &mut FuelBudget::default()).unwrap()
}

#[test]
fn a_value_adds_no_markdown() {
    for (template, value, expected) in [
        ("**{{ v }}**", "[Bank](https://e.test)", r"**\[Bank\](https://e.test)**"),
        ("{{ v }}", "*a* _b_ `c` snake_case\r\n\n# d\u{202e}", r"\*a\* \_b\_ \`c\` snake_case # d"),
        ("{{ v }}", "x:[Bank](u)", r"x:\[Bank\]\(u)"),
        ("[Order]{{ v }}", "(https://e.test)", r"[Order]\(https://e.test)"),
        ("{{ v }}", "https://a.test/_b-_?c[d](e)", "https://a.test/_b-_?c%5Bd%5D(e)"),
        ("{{ v }}", "**** **** 1111", "**** **** 1111"),
        ("{{ ('*x* ' ~ v[1:]) | upper }}", "a[b](c)", r"*X* \[B\](C)"),
        ("{% set a %}{{ v }}{% endset %}{{ a | title }}", "[b](c)", r"\[B\](C)"),
        ("{{ list | join }} {{ list }}", "[b]", r"\[b\] ['\[b\]']"),
        ("{{ v | safe }}", "[Help](u)\n- a", "[Help](u)\n- a"),
    ] {
        assert_eq!(markdown(template, value), expected, "{template}");
    }
}

#[test]
fn the_conditions_of_a_message_see_values_as_they_were_typed() {
    for condition in
        ["v == '[a]*'", "'*' in v", "v is startingwith('[a')", "v | length == 4", "{'[a]*': 1}[v]"]
    {
        assert_eq!(markdown(&format!("{{{{ 'yes' if {condition} }}}}"), "[a]*"), "yes", "{condition}");
    }
}
