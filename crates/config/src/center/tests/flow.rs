//! Tests of parsing and validating custom flows.

use super::*;

const BASE: &str = "[unit.u]\ntitle = \"U\"\n[queue.q]\nunit = \"u\"\n";

#[track_caller]
fn assert_error(flow: &str, expected: &str) {
    let found = error_lines(&format!("{BASE}{flow}"));
    assert!(found.contains(expected), "{found}\n--- lacks\n{expected}");
}

#[test]
fn both_syntaxes_of_a_flow_are_equivalent() {
    let short = parse_valid(&format!(
        "{BASE}[flow]\nf = [{{ step = \"a\", say = \"Hi\" }}, {{ step = \"b\", queue = \"q\" }}]\n"
    ));
    let long = parse_valid(&format!(
        "{BASE}[[flow.f]]\nstep = \"a\"\nsay = \"Hi\"\n[[flow.f]]\nstep = \"b\"\nqueue = \"Q\"\n"
    ));
    assert_eq!(short.flows, long.flows);
    assert_eq!(parse_valid(&crate::center::export(&long)), Center { flows: short.flows, ..long });
}

#[test]
fn invalid_jumps_and_references() {
    assert_error(
        "[[flow.f]]\nstep = \"a\"\nsay = \"x\"\nnext = \"bb\"\n[[flow.f]]\nstep = \"b\"\nqueue = \"q\"\n",
        "c.toml:5: flow.f.1.next: there is no step `bb`; did you mean `b`?",
    );
    assert_error("[[flow.f]]\nstep = \"a\"\nqueue = \"p\"\n", "there is no queue `p`");
    assert_error(
        "[[flow.f]]\nstep = \"a\"\nsay = \"x\"\nnext = \"a\"\n",
        "loops back to itself without waiting",
    );
    assert_error(
        "[[flow.f]]\nstep = \"a\"\nsay = \"x\"\n[[flow.f]]\nstep = \"a\"\nqueue = \"q\"\n",
        "there is another step `a`",
    );
    assert_error(
        "[[flow.f]]\nstep = \"closed\"\nclose = \"x\"\n",
        "is allowed only before the step `closed`",
    );
    assert_error(
        "[[flow.f]]\nstep = \"closed\"\nqueue = \"q\"\nannounce = \"x\"\n",
        "`announce` and `bot` are not allowed",
    );
    assert_error("[service.s]\nunit = \"u\"\nqueue = \"q\"\nflow = \"f\"\n", "there is no flow `f`");
}

#[test]
fn invalid_templates_and_conditions() {
    assert_error(
        "[[flow.f]]\nstep = \"a\"\nsay = \"Hi {{ nik }}\"\n",
        "c.toml:7: flow.f.1.say: unknown variable `nik`; did you mean `nick`?",
    );
    assert_error(
        "[[flow.f]]\nstep = \"a\"\nif = \"nick ==\"\nqueue = \"q\"\n",
        "flow.f.1.if: must be a condition",
    );
    assert_error("[[flow.f]]\nstep = \"a\"\nsay = \"Hi {{ nick\"\n", "flow.f.1.say: ");
}

#[test]
fn a_step_has_only_one_action() {
    assert_error("[[flow.f]]\nstep = \"a\"\nsay = \"x\"\nqueue = \"q\"\n", "cannot be combined with `say`");
    assert_error(
        "[[flow.f]]\nstep = \"a\"\n",
        "has no action: expected one of say, set, ask, queue, bot, call, mail, wait, close, or `next`",
    );
    assert_error(
        "[[flow.f]]\nstep = \"a\"\nsay = \"x\"\nchoices = [\"y\"]\n",
        "flow.f.1.choices: unknown key",
    );
}

fn read_as(origin: crate::center::Origin, text: &str) -> (crate::center::ParsedConfig, String) {
    let parsed = crate::center::read(&[Source { name: "c.toml", text: &format!("{BASE}{text}") }], origin);
    let parsed = parsed.unwrap_or_else(|problems| panic!("{}", problems[0]));
    let warnings = parsed.warnings.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n");
    (parsed, warnings)
}

#[test]
fn a_template_over_a_limit_is_rejected_when_new_and_loads_when_stored() {
    let deep = format!("{}1", "-".repeat(7_200));
    for step in [
        format!("say = \"{{{{ {deep} }}}}\""),
        format!("if = \"{deep}\"\nsay = \"x\""),
        "say = \"{{ 'x' * 1500000 }}\"".to_owned(),
    ] {
        let flow = format!("[[flow.f]]\nstep = \"a\"\n{step}\n");
        assert_error(&flow, "template limit exceeded");
        assert!(read_as(crate::center::Origin::Stored, &flow).1.contains("template limit exceeded"));
    }
}

#[test]
fn every_text_with_placeholders_is_checked() {
    let service = "[service.s]\nunit = \"u\"\nqueue = \"q\"\n";
    assert_error(
        &format!("{service}greeting = \"{{{{ nik }}}}\"\n"),
        "c.toml:8: service.s.greeting: unknown variable",
    );
    assert_error(
        &format!("{service}texts.idle.de = \"{{{{ nik }}}}\"\n"),
        "service.s.texts.idle: unknown variable",
    );
    assert_error(
        "[[flow.f]]\nstep = \"a\"\nmail = \"a@b.example\"\nsubject = \"{{ nik }}\"\n",
        "subject: unknown variable",
    );
    assert_error("[[flow.f]]\nstep = \"a\"\nask = \"x\"\nretry = \"{{ nik }}\"\n", "retry: unknown variable");
    let flow = "[[flow.f]]\nstep = \"a\"\nif = \"open('ofice')\"\nask = \"x\"\nchoices = [\"Yes\"]\non = { yes = \"a\" }\n";
    let (_, warnings) = read_as(crate::center::Origin::New, flow);
    assert!(warnings.contains("[hours.ofice]") && warnings.contains("did you mean `Yes`?"), "{warnings}");
}

#[test]
fn texts_by_language_and_question_options_are_exported() {
    for text in [
        "[service.s]\nunit = \"u\"\nqueue = \"q\"\ngreeting = { en = \"Hello\", de = \"Hallo\" }\n",
        "[service.s]\nunit = \"u\"\nqueue = \"q\"\ntexts.full.de = \"Voll\"\n",
        "[[flow.f]]\nstep = \"a\"\nask = \"x\"\nexpect = \"email\"\nretry = \"y\"\n",
    ] {
        let (parsed, _) = read_as(crate::center::Origin::New, text);
        assert_eq!(parse_valid(&crate::center::export(&parsed.center)), parsed.center);
    }
}
