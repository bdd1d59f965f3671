//! Every error states file, line, key and what is expected.

use holdfast_base::limits;

use super::*;

#[test]
fn a_file_that_is_not_toml() {
    let found = error_lines("[unit.shop]\ntitle = \"Shop\n");
    assert!(found.starts_with("c.toml:2: invalid TOML: "), "{found}");
}

#[test]
fn an_unknown_key_and_the_nearest_allowed_one() {
    let text = "[unit.shop]\ntitle = \"Shop\"\n[queue.shop]\nunit = \"shop\"\nlimt = 5\n[servise.x]\n";
    let found = error_lines(text);
    let (messages, allowed): (Vec<_>, Vec<_>) =
        found.lines().filter_map(|line| line.split_once(" Allowed: ")).unzip();
    assert_eq!(
        messages,
        [
            "c.toml:5: queue.shop.limt: unknown key; did you mean `limit`?",
            "c.toml:6: servise: unknown key; did you mean `service`?"
        ]
    );
    let mut sections: Vec<_> = crate::center::keys().keys.iter().map(|key| key.name).collect();
    sections.sort_unstable();
    assert_eq!(allowed[1], sections.join(", "));
}

#[test]
fn a_reference_to_an_undefined_table() {
    let text = "[unit.shop]\ntitle = \"Shop\"\n\n[service.web]\nunit = \"shpo\"\nqueue = \"web\"\n";
    assert_eq!(
        error_lines(text),
        "c.toml:5: service.web.unit: there is no unit `shpo`; did you mean `shop`? (defined: shop)\n\
         c.toml:6: service.web.queue: there is no queue `web` (none are defined; add a [queue.web] table)"
    );
}

#[test]
fn missing_wrong_and_impossible_values() {
    let text = "
[queue.q]
offer_timeout = \"30 parsecs\"
limit = 0
priority = \"high\"
unit = 3

[hours.office]
zone = \"Europe/Berlim\"
open = [\"mon-fri 9-5\", 5]
closed = [2026-12-25, \"2026-02-30\"]

[service.s.timers]
absent_after = \"5m\"
leave_after = \"1m\"
[service.s.limits]
burst = 1000001
";
    assert_eq!(
        error_lines(text),
        "c.toml:3: queue.q.offer_timeout: must be a duration from 1s to 1h, such as \"30s\", \"5m\", \"24h\" or \"1h30m\", not \"30 parsecs\"\n\
         c.toml:4: queue.q.limit: must be an integer from 1 to 100000, not 0\n\
         c.toml:5: queue.q.priority: must be an integer from -1000000 to 1000000, not \"high\"\n\
         c.toml:6: queue.q.unit: must be a string, not an integer\n\
         c.toml:9: hours.office.zone: must be an IANA time zone such as \"Europe/Berlin\" or \"UTC\", not \"Europe/Berlim\"\n\
         c.toml:10: hours.office.open: must be a string in each entry, not an integer\n\
         c.toml:10: hours.office.open: \"mon-fri 9-5\" may mean 05:00 or 17:00: use the 24-hour clock; expected ranges such as \"mon-fri 09:00-17:30\"\n\
         c.toml:11: hours.office.closed: \"2026-02-30\" is not a date: write year, month and day, such as \"2026-12-25\"\n\
         c.toml:13: service.s.unit: is missing\n\
         c.toml:13: service.s.queue: is missing\n\
         c.toml:15: service.s.timers.leave_after: must be longer than absent_after\n\
         c.toml:17: service.s.limits.burst: must be an integer from 0 to 1000000, not 1000001"
    );
}

#[test]
fn every_error_of_an_agent_is_reported_without_its_secret() {
    let text = "[agent.ann]\nnick = \"\"\nroles = [\"agnet\"]\npassword_hash = \"hunter2\"\npassword = \"hunter2\"\n";
    let found = error_lines(text);
    assert!(!found.contains("hunter2"));
    assert_eq!(
        found.split(" Allowed: ").next().unwrap(),
        "c.toml:1: agent.ann.units: must list at least one unit; the first is the home unit\n\
         c.toml:2: agent.ann.nick: must be 1 to 128 bytes long\n\
         c.toml:3: agent.ann.roles: must be one of agent, supervisor, admin, bot, not `agnet`; did you mean `agent`?\n\
         c.toml:3: agent.ann.roles: must list at least one of agent, supervisor, admin\n\
         c.toml:4: agent.ann.password_hash: must be an argon2id hash in PHC format (`$argon2id$v=19$m=…`), not a password; generate one with `holdfast hash-password`\n\
         c.toml:5: agent.ann.password: unknown key."
    );
}

#[test]
fn names_have_one_canonical_form() {
    let found = error_lines("[unit.\"Shop 1\"]\ntitle = \"x\"\n[agent.\"Ann\"]\nnick = \"x\"\n");
    assert_eq!(
        found,
        "c.toml:1: unit.Shop 1: must be a name of 1 to 64 characters a-z, 0-9, -, such as shop-1\n\
         c.toml:3: agent.Ann: must be a name of 1 to 64 characters a-z, 0-9, - and . _ @, such as ann"
    );
}

#[test]
fn several_files_are_one_configuration_and_nothing_is_defined_twice() {
    let one = Source { name: "units.toml", text: "[unit.shop]\ntitle = \"Shop\"\n" };
    let two = Source { name: "queues.toml", text: "[queue.web]\nunit = \"shop\"\n" };
    let center = parse(&[one, two]).unwrap();
    assert_eq!(center.queues["web"].unit, "shop");
    let again = Source { name: "more.toml", text: "\n[unit.shop]\ntitle = \"Shop\"\n" };
    let found = parse(&[one, again]).unwrap_err();
    assert_eq!(found[0].to_string(), "more.toml:2: unit.shop: is already defined in units.toml line 1");
}

#[test]
fn the_number_of_mistakes_shown_is_bounded() {
    let text = "x1 = 1\n".to_owned() + &(2..500).map(|n| format!("x{n} = 1\n")).collect::<String>();
    let found = parse(&[Source { name: "c.toml", text: &text }]).unwrap_err();
    assert_eq!(found.len(), limits::CONFIG_PROBLEMS_MAX);
}

proptest::proptest! {
    #[test]
    fn no_input_causes_a_panic(text in "([a-z.\\[\\]= \"0-9\n]|unit|queue|agent|hours|\\[unit.a\\]\n|\\[hours.b\\]\nopen=){0,60}") {
        let _ = parse(&[Source { name: "c.toml", text: &text }]);
    }
}

#[test]
fn an_invalid_form_is_rejected() {
    let form = |fields: &str| {
        format!(
            "[unit.u]\ntitle = \"U\"\n[queue.q]\nunit = \"u\"\n[service.s]\nunit = \"u\"\nqueue = \"q\"\nfields = {fields}\n"
        )
    };
    for (wrong, expected_text) in [
        ("[{ label = \"Order\" }]", "service.s.fields.1.name: is missing"),
        ("[{ name = \"a\" }, { name = \"a\" }]", "service.s.fields.2.name: must be a unique name"),
        ("[{ name = \"a\", kind = \"chioce\" }]", "did you mean `choice`?"),
        ("[{ name = \"a\", kind = \"choice\" }]", "must have 1 to 100 entries for the kind `choice`"),
        ("[{ name = \"a\", label = { en = 1 } }]", "for each language"),
        ("\"order\"", "must be a list of at most 30 tables"),
    ] {
        let found = error_lines(&form(wrong));
        assert!(found.contains(expected_text), "{wrong}: {found}");
    }
}
