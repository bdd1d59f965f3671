//! Tests that an exported configuration can be parsed back unchanged, and that a diff reports every change.

#![expect(clippy::needless_update, reason = "a new key must not break this test")]

use holdfast_base::types::AgentId;
use holdfast_text::masking::Pattern;
use holdfast_text::normalize::multiline;
use proptest::prelude::*;

use super::super::*;
use super::parse_valid;

fn name() -> impl Strategy<Value = String> {
    "[a-z0-9-]{1,8}"
}

fn text() -> impl Strategy<Value = String> {
    // The parser converts every line break to a line feed.
    prop_oneof!["[a-z]{1,5}", "[ \\PC\n\t\"'\\\\]{0,20}x"].prop_map(|text| multiline(&text).into_owned())
}

fn millis() -> impl Strategy<Value = u64> {
    prop_oneof![1_000..=100_000_u64, (1..=48_u64).prop_map(|hours| hours * 3_600_000)]
}

fn roles() -> impl Strategy<Value = Vec<StaffRole>> {
    let all = vec![StaffRole::Agent, StaffRole::Supervisor, StaffRole::Admin];
    prop::sample::subsequence(all, 1..=3)
}

fn hours() -> impl Strategy<Value = Hours> {
    let range = (1..=7_u8, 0..1_000_u16, 1..=440_u16).prop_map(|(day, from, long)| (day, from, from + long));
    (
        prop::sample::select(vec!["UTC", "Europe/Berlin", "Asia/Kolkata"]),
        prop::collection::btree_set(range, 0..4),
    )
        .prop_map(|(zone, open)| Hours {
            zone: zone.into(),
            open: open.into_iter().collect(),
            closed: vec!["2026-12-25".into()],
            ..Hours::default()
        })
}

fn timers() -> impl Strategy<Value = Timers> {
    (millis(), millis(), millis(), millis()).prop_map(|(one, two, three, four)| Timers {
        absent_after: one,
        leave_after: one + two,
        longest_wait: three,
        idle_alert_after: if four % 5 == 0 { Timers::OFF } else { four },
        idle_alert2_after: (four % 3 == 0).then_some(three),
        idle_close_after: two,
        wrap_up_max: three,
        post_max: three + four,
        ..Timers::default()
    })
}

fn texts() -> impl Strategy<Value = Texts> {
    (text(), text(), text()).prop_map(|(closed, idle, again)| Texts {
        closed: closed.as_str().into(),
        idle: idle.as_str().into(),
        again: again.as_str().into(),
        ..Texts::default()
    })
}

fn rate() -> impl Strategy<Value = Rate> {
    (0..=1_000_000_u32, 0..=1_000_000_u32).prop_map(|(events_per_second, burst)| Rate {
        events_per_second,
        burst,
        ..Rate::default()
    })
}

/// The values of a service, except for its references to other tables.
type ServiceParts = (Option<String>, Vec<String>, bool, (Timers, Rate), Texts, Option<String>);

fn unit() -> impl Strategy<Value = Unit> {
    let reasons = prop::sample::subsequence(vec!["break".to_owned(), "lunch \"long\"".to_owned()], 0..=2);
    let monitoring = prop::sample::select(vec![Monitoring::Silent, Monitoring::Shown]);
    (text(), reasons, monitoring).prop_map(|(title, reasons, monitoring)| Unit {
        title,
        reasons,
        monitoring,
        ..Unit::default()
    })
}

fn field() -> impl Strategy<Value = FormField> {
    let label = prop::collection::btree_map(prop::sample::select(vec!["", "de", "pt-br"]), text(), 1..3);
    let label = label.prop_map(|texts| {
        TranslatedText(texts.into_iter().map(|(name, text)| (name.into(), text)).collect())
    });
    let kind = prop::sample::select(FIELD_KINDS.to_vec());
    (label, kind, any::<bool>(), text()).prop_map(|(label, (name, kind), required, choice)| {
        let choices = if kind == FieldKind::Choice { vec![choice] } else { Vec::new() };
        FormField { name: name.into(), label, kind, required, choices, ..FormField::default() }
    })
}

fn title_and_fields() -> impl Strategy<Value = (Option<String>, Vec<FormField>)> {
    (prop::option::of(text()), prop::collection::vec(field(), 0..2)).prop_map(|(title, mut fields)| {
        fields.dedup_by(|one, other| one.name == other.name);
        (title, fields)
    })
}

fn sign_in_provider() -> impl Strategy<Value = SignIn> {
    let group = (roles(), 0..9_u32).prop_map(|(roles, capacity)| Group {
        units: Vec::new(),
        roles,
        queues: Vec::new(),
        capacity,
        ..Group::default()
    });
    let groups = prop::collection::btree_map(text(), group, 0..3);
    (text(), prop::option::of(text()), groups).prop_map(|(client, secret, group)| SignIn {
        issuer: "https://login.example.com".into(),
        client,
        secret: secret.map(Into::into),
        name: "email".into(),
        groups: "groups".into(),
        scope: "openid".into(),
        passwords: PasswordAccess::Admins,
        group,
        ..SignIn::default()
    })
}

/// A `[gms]` table without references to services.
fn gms() -> impl Strategy<Value = Gms> {
    let repeats = prop::sample::select(vec![DuplicatePolicy::TreatAsRetry, DuplicatePolicy::KeepAsNew]);
    ("[a-z]{2,9}x", repeats).prop_map(|(prefix, repeats)| Gms { prefix, repeats, ..Gms::default() })
}

fn upstream() -> impl Strategy<Value = Upstream> {
    ("[a-z]{1,5}", 0..=100_u32).prop_map(|(host, share)| Upstream {
        url: format!("https://{host}.example/genesys"),
        share,
        ..Upstream::default()
    })
}

fn service() -> impl Strategy<Value = ServiceParts> {
    let codes =
        prop::collection::btree_set("[a-z ]{0,5}x", 0..3).prop_map(|codes| codes.into_iter().collect());
    (prop::option::of(text()), codes, any::<bool>(), (timers(), rate()), texts(), prop::option::of(text()))
}

prop_compose! {
    fn center()(
        units in prop::collection::btree_map(name(), unit(), 1..3),
        hours in prop::collection::btree_map(name(), hours(), 0..3),
    )(
        units in Just(units.clone()),
        hours in Just(hours.clone()),
        queues in prop::collection::btree_map(
            name(), (prop::sample::select(units.keys().cloned().collect::<Vec<_>>()), 1_000..3_600_000_u64, 1..1_000_u32, -5..5_i32), 1..3),
        services in prop::collection::btree_map(name(), service(), 0..3),
        agents in prop::collection::btree_map("[a-z0-9._@-]{1,8}", (text(), roles(), 0..9_u32), 0..3),
        keys in prop::collection::btree_map(name(), ("[0-9a-f]{64}", roles()), 0..2),
        (title, fields) in title_and_fields(),
        sign_in in prop::collection::btree_map(name(), sign_in_provider(), 0..2),
        (gms, upstream) in (prop::option::of(gms()), prop::option::of(upstream())),
        (hides, live, keep) in any::<(bool, bool, bool)>(),
    ) -> Center {
        let unit = units.keys().next().unwrap().clone();
        let queue = queues.keys().next().unwrap().clone();
        let mut sign_in: std::collections::BTreeMap<String, SignIn> = sign_in;
        for group in sign_in.values_mut().flat_map(|way| way.group.values_mut()) {
            group.units = vec![unit.clone()];
        }
        let queues = queues.into_iter().map(|(name, (unit, offer_timeout, limit, priority))| {
            (name, Queue { title: title.clone(), unit, offer_timeout, limit, priority, ..Queue::default() })
        }).collect();
        let services = services.into_iter().map(|(name, (greeting, dispositions, anonymous, (timers, rate), texts, identity_key))| {
            let hours = hours.keys().next().cloned();
            let at_closing = if anonymous { AtClosing::Close } else { AtClosing::Serve };
            let (unit, queue) = (unit.clone(), queue.clone());
            let (title, fields) = (title.clone(), fields.clone());
            let masks = hides.then(|| vec!["iban".to_owned(), "own".to_owned()]);
            let files = anonymous.then(|| Files { count: Some(rate.burst % 200), keep: Some(7_200_000), scan: Some(ScanPolicy::BestEffort), ..Files::default() });
            (name, Service { title, fields, unit, queue, greeting: greeting.as_deref().map(TranslatedText::from), hours, at_closing, dispositions, bot_masks: masks.clone(), masks, anonymous, timers, texts, rate, identity_key: identity_key.map(Into::into), files, gms: upstream.clone(), ..Service::default() })
        }).collect::<std::collections::BTreeMap<_, _>>();
        let gms = gms.map(|gms: Gms| Gms { later: services.keys().next().cloned(), ..gms });
        let agents = agents.into_iter().map(|(id, (nick, roles, capacity))| {
            let password = "$argon2id$v=19$m=19456,t=2,p=1$c2FsdA$aGFzaA".to_owned();
            (AgentId(id), Agent { nick, units: vec![unit.clone()], is_bot: roles == [StaffRole::Agent] && capacity % 2 == 0, roles, queues: vec![queue.clone()], capacity, password, ..Agent::default() })
        }).collect();
        let keys = keys.into_iter().map(|(name, (hash, roles))| (name, ApiKey { hash, roles, units: vec![unit.clone()], ..ApiKey::default() })).collect();
        let own = Pattern { pattern: r"KD-\d+".into(), replace: (!keep && !live).then(|| "[number]".into()), keep, live: live && !keep };
        let masks = [("iban".to_owned(), Pattern { live, ..Pattern::default() }), ("own".to_owned(), own)];
        let masks = if hides && !services.is_empty() { masks.into() } else { std::collections::BTreeMap::new() };
        let mut center = Center { version: 0, level: 0, units, services, queues, agents, hours, keys, sign_in, gms, masks, ..Center::default() };
        center.list_bot_accounts();
        center
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(100))]

    #[test]
    fn parsing_an_export_returns_the_original_configuration(center in center()) {
        let text = export(&center);
        let again = parse_valid(&text);
        prop_assert_eq!(&again, &center);
        prop_assert_eq!(export(&again), text);
        prop_assert!(diff(&center, &again).is_empty());
    }

    #[test]
    fn a_diff_is_empty_only_for_equal_configurations(one in center(), two in center()) {
        prop_assert_eq!(diff(&one, &two).is_empty(), one == two);
    }
}

#[test]
fn a_diff_shows_values_but_no_secrets() {
    let old = parse_valid(
        "[unit.shop]\ntitle = \"Shop\"\n[queue.web]\nunit = \"shop\"\nlimit = 5\n[agent.ann]\nnick = \"Ann\"\nunits = [\"shop\"]\n\
         roles = [\"agent\"]\npassword_hash = \"$argon2id$v=19$m=1$c2FsdA$b25l\"\n",
    );
    let new = parse_valid(
        "[unit.shop]\ntitle = \"Shop\"\n[queue.mail]\nunit = \"shop\"\n[queue.web]\nunit = \"shop\"\nlimit = 6\n[agent.ann]\n\
         nick = \"Ann\"\nunits = [\"shop\"]\nroles = [\"agent\", \"admin\"]\npassword_hash = \"$argon2id$v=19$m=1$c2FsdA$dHdv\"\n",
    );
    let changes = |old, new| diff(old, new).iter().map(ToString::to_string).collect::<Vec<_>>();
    assert_eq!(
        changes(&old, &new),
        [
            "+ queue.mail",
            "~ queue.web.limit: 5 -> 6",
            "~ agent.ann.roles: [\"agent\"] -> [\"agent\", \"admin\"]",
            "~ agent.ann.password_hash: changed (not shown)",
        ]
    );
    assert_eq!(changes(&new, &old)[0], "- queue.mail");
}

#[test]
fn durations_are_exported_in_their_shortest_form() {
    let text = |timeout| {
        format!("[unit.u]\ntitle = \"U\"\n[queue.q]\nunit = \"u\"\noffer_timeout = \"{timeout}\"\n")
    };
    for (written, exported) in
        [("90s", "90s"), ("1h", "1h"), ("1m30s", "90s"), ("1500ms", "1500ms"), ("0h5m", "5m")]
    {
        let center = parse_valid(&text(written));
        assert!(export(&center).contains(&format!("offer_timeout = \"{exported}\"")), "{written}");
    }
    for wrong in ["", "5", "m", "-5m", "5w", "99999999999999999999d", "2h"] {
        assert!(super::error_lines(&text(wrong)).contains("offer_timeout"), "{wrong}");
    }
}
