//! Flows in the file: mistakes are found before they are used.

use super::*;

const BASE: &str = "[unit.u]\ntitle = \"U\"\n[queue.q]\nunit = \"u\"\n";

#[track_caller]
fn wrong(flow: &str, expected: &str) {
    let found = mistakes(&format!("{BASE}{flow}"));
    assert!(found.contains(expected), "{found}\n--- lacks\n{expected}");
}

#[test]
fn both_ways_to_write_one_are_the_same() {
    let short = good(&format!(
        "{BASE}[flow]\nf = [{{ step = \"a\", say = \"Hi\" }}, {{ step = \"b\", queue = \"q\" }}]\n"
    ));
    let long = good(&format!(
        "{BASE}[[flow.f]]\nstep = \"a\"\nsay = \"Hi\"\n[[flow.f]]\nstep = \"b\"\nqueue = \"Q\"\n"
    ));
    assert_eq!(short.flows, long.flows);
    assert_eq!(good(&crate::center::export(&long)), Center { flows: short.flows, ..long });
}

#[test]
fn what_leads_nowhere() {
    wrong(
        "[[flow.f]]\nstep = \"a\"\nsay = \"x\"\nnext = \"bb\"\n[[flow.f]]\nstep = \"b\"\nqueue = \"q\"\n",
        "c.toml:5: flow.f.1.next: there is no step `bb`; did you mean `b`?",
    );
    wrong("[[flow.f]]\nstep = \"a\"\nqueue = \"p\"\n", "there is no queue `p`");
    wrong(
        "[[flow.f]]\nstep = \"a\"\nsay = \"x\"\nnext = \"a\"\n",
        "leads back to itself and nothing on the way waits",
    );
    wrong(
        "[[flow.f]]\nstep = \"a\"\nsay = \"x\"\n[[flow.f]]\nstep = \"a\"\nqueue = \"q\"\n",
        "there is another step `a`",
    );
    wrong("[[flow.f]]\nstep = \"closed\"\nclose = \"x\"\n", "may stand before the step `closed` only");
    wrong("[[flow.f]]\nstep = \"closed\"\nqueue = \"q\"\nannounce = \"x\"\n", "nobody hears `announce`");
    wrong("[service.s]\nunit = \"u\"\nqueue = \"q\"\nflow = \"f\"\n", "there is no flow `f`");
}

#[test]
fn what_cannot_be_evaluated() {
    wrong(
        "[[flow.f]]\nstep = \"a\"\nsay = \"Hi {{ nik }}\"\n",
        "c.toml:7: flow.f.1.say: there is no `nik`; did you mean `nick`?",
    );
    wrong("[[flow.f]]\nstep = \"a\"\nif = \"nick ==\"\nqueue = \"q\"\n", "flow.f.1.if: wants a condition");
    wrong("[[flow.f]]\nstep = \"a\"\nsay = \"Hi {{ nick\"\n", "flow.f.1.say: ");
}

#[test]
fn a_step_does_one_thing() {
    wrong(
        "[[flow.f]]\nstep = \"a\"\nsay = \"x\"\nqueue = \"q\"\n",
        "stands beside `say`: a step does one thing",
    );
    wrong(
        "[[flow.f]]\nstep = \"a\"\n",
        "does nothing: wants one of say, set, ask, queue, bot, call, mail, wait, close, or `next`",
    );
    wrong("[[flow.f]]\nstep = \"a\"\nsay = \"x\"\nchoices = [\"y\"]\n", "flow.f.1.choices: unknown key");
}

#[test]
fn values_that_the_first_release_refuses_need_a_later_one() {
    let service = "[service.s]\nunit = \"u\"\nqueue = \"q\"\ntimers.idle_alert_after = \"Off\"\n";
    let agent = "[agent.r]\nnick = \"R\"\nunits = [\"u\"]\nroles = [\"bot\"]\npassword_hash = \"$argon2id$v=19$m=1$a$b\"\n";
    for (text, named) in [(service, "[service.s]"), (agent, "[agent.r]")] {
        let needs = crate::center::level::beyond_first(&good(&format!("{BASE}{text}")));
        assert!(needs.is_some_and(|what| what.ends_with(named)), "{text}");
    }
}
