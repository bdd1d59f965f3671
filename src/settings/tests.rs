//! Tests how the process configuration is loaded from its sources, and how errors are reported.

use std::collections::BTreeMap;

use secrecy::ExposeSecret;

use super::*;

struct Input {
    text: &'static str,
    environment: &'static [(&'static str, &'static str)],
    flags: &'static [(&'static str, &'static str)],
}

/// Loads the settings. On failure, returns the errors with the temporary directory's path removed.
fn load_input(input: &Input) -> Result<Settings, Vec<String>> {
    let directory = tempfile::tempdir().expect("a directory");
    let file = directory.path().join("holdfast.toml");
    std::fs::write(&file, input.text).expect("cannot write the file");
    let environment: BTreeMap<String, String> =
        input.environment.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())).collect();
    let flags = input.flags.iter().map(|(key, value)| (*key, (*value).to_owned())).collect();
    load(&Sources { file: Some(file), environment, flags }).map_err(|findings| {
        let prefix = format!("{}/", directory.path().display());
        findings.0.iter().map(|finding| finding.to_string().replace(&prefix, "")).collect()
    })
}

fn load_errors(text: &'static str) -> Vec<String> {
    load_input(&Input { text, environment: &[], flags: &[] }).expect_err("the settings must be rejected")
}

#[test]
fn later_layers_win() {
    let settings = load_input(&Input {
        text: "node.name = \"file\"\n[store]\ndirectory = \"from-file\"\n[stop]\ndeadline = \"5s\"\n",
        environment: &[
            ("HOLDFAST_STORE__DIRECTORY", "from-env"),
            ("HOLDFAST_LISTEN__PUBLIC__CONNECTIONS", "7"),
        ],
        flags: &[("store.directory", "from-flag")],
    })
    .expect("expected valid settings");
    assert_eq!(settings.node.name, "file");
    assert_eq!(settings.store.directory, std::path::Path::new("from-flag"));
    assert_eq!(settings.listen.public.connections, 7);
    assert_eq!(settings.stop.deadline, Millis(5_000));
    assert_eq!(settings.listen.staff.address.port(), 7081);
}

#[test]
fn frame_ancestors_are_origins() {
    let text = "[listen.staff]\nframe_ancestors = [\"https://*.Example.com/\"]\n";
    let listed = load_input(&Input { text, environment: &[], flags: &[] }).unwrap();
    assert_eq!(listed.listen.staff.frame_ancestors.0, ["https://*.example.com"]);
    for value in ["*", "crm.example.com", "https://crm.example.com/desk", "https://a.com; script-src *"] {
        let findings = load_errors(format!("[listen.staff]\nframe_ancestors = \"{value}\"\n").leak());
        assert!(findings[0].contains("is not an origin such as"), "{findings:?}");
    }
}

#[test]
fn proxies_are_addresses_and_networks() {
    let input = |text, environment| load_input(&Input { text, environment, flags: &[] });
    let written = input("", &[("HOLDFAST_LISTEN__PROXIES", "10.0.0.0/8, 2001:db8::7")])
        .expect("expected valid settings");
    let listed = input("[listen]\nproxies = [\"10.0.0.0/8\", \"2001:db8::7/128\"]\n", &[])
        .expect("expected valid settings");
    assert_eq!(written.listen.proxies, listed.listen.proxies);
    let findings = load_errors("[listen]\nproxies = \"nginx.local\"\n");
    assert!(
        findings[0].contains("listen.proxies: \"nginx.local\" is neither an address nor a network"),
        "{findings:?}"
    );
}

#[test]
fn variables_that_kubernetes_injects_are_ignored() {
    let environment = &[("HOLDFAST_PORT", "tcp://10.0.0.1:7080"), ("HOLDFAST_SERVICE_HOST", "10.0.0.1")];
    assert!(load_input(&Input { text: "", environment, flags: &[] }).is_ok());
}

#[test]
fn an_error_names_the_file_line_key_and_allowed_values() {
    let findings = load_errors("\n[log]\nformat = \"xml\"\n\n[listen.public]\naddress = \"nowhere\"\n");
    assert_eq!(findings.len(), 2, "{findings:?}");
    assert!(findings[0].starts_with("holdfast.toml:6: listen.public.address: "), "{findings:?}");
    assert!(findings[0].contains("(allowed: address:port"), "{findings:?}");
    assert!(findings[1].starts_with("holdfast.toml:3: log.format: "), "{findings:?}");
    assert!(findings[1].ends_with("(allowed: json, text)"), "{findings:?}");
}

#[test]
fn an_empty_table_counts_as_absent() {
    let load = |text: &'static str| {
        let settings = load_input(&Input { text, environment: &[], flags: &[] }).expect(text);
        toml::to_string(&settings).unwrap()
    };
    assert!(load_errors("[encryption]\n")[0].contains("must be a table that names the encryption key"));
    for key in KEYS.iter().filter(|key| !key.path.starts_with("encryption")) {
        let (table, _) = key.path.rsplit_once('.').unwrap();
        assert_eq!(load(format!("[{table}]\n# {} = 1\n", key.path).leak()), load(""), "{table}");
    }
    assert_eq!(load_errors("log = 5\n")[0], "holdfast.toml:1: log: must be a table, such as [log]");
    assert!(load_errors("[zzzzzzzz]\n")[0].contains("unknown key; allowed: the tables admin, cluster,"));
    assert!(load_errors("[log]\nformat = {}\n")[0].contains("log.format"));
}

#[test]
fn an_unknown_key_is_rejected_with_a_suggestion() {
    assert_eq!(
        load_errors("[store]\ndirectry = \"x\"\n"),
        ["holdfast.toml:2: store.directry: unknown key; did you mean store.directory?"]
    );
    let findings = load_errors("[store]\nzzzzzzzzzzzzzzzzzzzzzz = 1\n");
    assert!(
        findings[0]
            .ends_with("unknown key; allowed: store.kind, store.directory, store.cache, store.reserve"),
        "{findings:?}"
    );
}

#[test]
fn case_quotes_and_whitespace_in_values_are_tolerated() {
    let text = "[store]\nkind = \"Embedded\"\n[node]\ndrills = \"No\"\nthreads = \"3\"\n[stop]\ndeadline = \"1 minute\"\n";
    let environment = &[
        ("HOLDFAST_LOG__FORMAT", "\"Text\""),
        ("HOLDFAST_STORE__DIRECTORY", "'/srv/chat'\n"),
        ("HOLDFAST_CLUSTER__PODS", "False"),
    ];
    let settings = load_input(&Input { text, environment, flags: &[] }).expect("expected valid settings");
    assert_eq!((settings.log.format, settings.store.kind), (LogFormat::Text, StoreKind::Embedded));
    assert_eq!((settings.node.drills, settings.node.threads), (false, 3));
    assert_eq!(settings.store.directory, std::path::Path::new("/srv/chat"));
    assert_eq!(settings.stop.deadline, Millis(60_000));
}

#[test]
fn every_syntax_error_has_a_line_number() {
    let findings = load_errors("[log]\nlevel = \n");
    assert!(findings[0].starts_with("holdfast.toml:2: "), "{findings:?}");
}

#[test]
fn an_error_names_the_invalid_variable() {
    let environment = &[("HOLDFAST_STOP__DEADLINE", "soon")];
    let findings = load_input(&Input { text: "", environment, flags: &[] }).expect_err("expected an error");
    assert!(findings[0].starts_with("environment HOLDFAST_STOP__DEADLINE: stop.deadline: "), "{findings:?}");
}

#[test]
fn all_invalid_values_are_reported_together() {
    let findings = load_errors("stop.deadline = \"1ms\"\nnode.name = \"A B\"\n[traces]\nratio = 2.0\n");
    let keys: Vec<&str> = findings.iter().filter_map(|finding| finding.split(": ").nth(1)).collect();
    assert_eq!(keys, ["node.name", "traces.ratio", "stop.deadline"]);
}

#[test]
fn two_listeners_on_one_address_are_rejected() {
    let findings = load_errors("[listen.staff]\naddress = \"127.0.0.1:7080\"\n");
    assert!(findings[0].contains("already used by the public listener"), "{findings:?}");
}

#[test]
fn debug_output_and_errors_omit_the_cluster_secret() {
    let secret = "0123456789012345678901234567890123456789";
    let settings = load_input(&Input {
        text: "",
        environment: &[("HOLDFAST_CLUSTER__SECRET", "0123456789012345678901234567890123456789")],
        flags: &[],
    })
    .expect("expected valid settings");
    assert_eq!(settings.secret.as_ref().map(ExposeSecret::expose_secret), Some(secret));
    assert!(!format!("{settings:?}").contains(secret));
    let short =
        load_input(&Input { text: "", environment: &[("HOLDFAST_CLUSTER__SECRET", "hunter2")], flags: &[] })
            .expect_err("a short secret must be rejected");
    assert!(short[0].contains("shorter than 32") && !short[0].contains("hunter2"), "{short:?}");
    let inline = load_errors("cluster.secret = \"hunter2\"\n");
    assert!(inline[0].contains("do not belong") && !inline[0].contains("hunter2"), "{inline:?}");
}

#[test]
fn the_table_of_keys_matches_the_default_settings() {
    let mut defaults = toml::Table::try_from(Settings::default()).expect("the defaults must serialize");
    // Drop the sections in which no key has a default.
    defaults.retain(|_, section| section.as_table().is_none_or(|keys| !keys.is_empty()));
    let text = toml::to_string(&defaults).expect("the defaults must convert to text");
    let lines = KeyLines::parse(&text).expect("the defaults must parse");
    let optional = |key: &&SettingKey| !key.default.is_empty();
    let mut known: Vec<&str> = KEYS.iter().filter(optional).map(|key| key.path).collect();
    known.sort_unstable();
    assert_eq!(lines.leaf_keys().collect::<Vec<_>>(), known);
    for key in KEYS.iter().filter(optional) {
        let line = text.lines().nth(lines.line(key.path) - 1).expect("the key must have a line");
        assert!(
            line.ends_with(&format!("= {}", key.default)),
            "{}: the default differs from {line}",
            key.path
        );
    }
}

#[test]
fn durations_and_sizes_round_trip() {
    for text in ["500ms", "30s", "5m", "24h", "2d"] {
        let parsed: Millis = text.parse().expect("a duration");
        assert!(parsed.to_string() == text || text == "24h", "{text} became {parsed}");
    }
    assert_eq!("256MiB".parse::<ByteSize>().map(|size| size.to_string()), Ok("256MiB".to_owned()));
    assert!("30".parse::<Millis>().is_err() && "256".parse::<ByteSize>().is_err());
    for text in ["512mb", "512 MB", "0.5g", "512m", "0,5 GiB", "524288 kb"] {
        assert_eq!(text.parse::<ByteSize>(), Ok(ByteSize(512 << 20)), "{text}");
    }
    assert!("99999999999999999999d".parse::<Millis>().is_err());
}

#[test]
fn contact_points_are_a_list_or_a_comma_separated_variable() {
    let text = "store.kind = \"cassandra\"\n[store.cassandra]\ncontact_points = [\"a\", \"10.0.0.1:9043\", \"[::1]\", \"::1\"]\ndatacenter = \"dc1\"\n";
    let found =
        load_input(&Input { text, environment: &[], flags: &[] }).expect_err("`::1` must be rejected");
    assert_eq!(found.len(), 1, "{found:?}");
    assert!(found[0].contains("contact_points: \"::1:9042\" is not a valid address"), "{found:?}");
    let environment = &[
        ("HOLDFAST_STORE__KIND", "cassandra"),
        ("HOLDFAST_STORE__CASSANDRA__CONTACT_POINTS", "a, 10.0.0.1:9043,[::1]"),
        ("HOLDFAST_STORE__CASSANDRA__DATACENTER", "dc1"),
        ("HOLDFAST_STORE__CASSANDRA__TLS_VERIFY_HOST", "false"),
        ("HOLDFAST_STORE__CASSANDRA__TIMEOUT_MS", "900"),
    ];
    let settings = load_input(&Input { text: "", environment, flags: &[] }).expect("expected valid settings");
    let cassandra = &settings.store.cassandra;
    assert_eq!(settings.store.kind, StoreKind::Cassandra);
    assert_eq!(cassandra.contact_points.0, ["a:9042", "10.0.0.1:9043", "[::1]:9042"]);
    assert_eq!((cassandra.tls_verify_host, cassandra.timeout_ms), (false, 900));
    assert_eq!(cassandra.keyspace, "holdfast");
}

#[test]
fn missing_and_invalid_cassandra_settings_are_reported() {
    let found = load_errors(
        "store.kind = \"cassandra\"\n[store.cassandra]\nkeyspace = \"system_x\"\nusername = \"hf\"\ntimeout_ms = 1\ntls_key = \"/nowhere\"\n",
    );
    let keys: Vec<&str> = found.iter().filter_map(|finding| finding.split(": ").nth(1)).collect();
    let expected = [
        "contact_points",
        "datacenter",
        "keyspace",
        "password_file",
        "tls_key",
        "tls_certificate",
        "timeout_ms",
    ];
    assert_eq!(keys, expected.map(|key| format!("store.cassandra.{key}")), "{found:?}");
    assert!(load_errors("store.kind = \"casandra\"\n")[0].contains("(allowed: embedded, cassandra)"));
}

#[test]
fn the_password_comes_from_a_variable_or_a_file_only() {
    let environment = &[("HOLDFAST_STORE__CASSANDRA__PASSWORD", "hunter2hunter2")];
    let text = "store.cassandra.username = \"hf\"\n";
    let settings = load_input(&Input { text, environment, flags: &[] }).expect("expected valid settings");
    assert_eq!(settings.cassandra_password.as_ref().map(ExposeSecret::expose_secret), Some("hunter2hunter2"));
    assert!(!format!("{settings:?}").contains("hunter2"));
    let inline = load_errors("store.cassandra.password = \"hunter2\"\n");
    assert!(inline[0].contains("do not belong") && !inline[0].contains("hunter2"), "{inline:?}");
}

#[test]
fn peer_tls_requires_a_certificate_a_key_and_a_ca() {
    let found = load_errors("[listen.peer]\ntls_ca = \"/nowhere\"\n");
    assert!(found[0].contains("tls_certificate: is missing, but tls_ca is set"), "{found:?}");
    let found = load_errors("[listen.peer]\ntls_name = \"peer.holdfast\"\n");
    assert!(found[0].contains("tls_name: is set, but the nodes have no certificates"), "{found:?}");
    let found = load_errors("[listen.peer]\ntls_certificate = \"/nowhere\"\ntls_key = \"/nowhere\"\n");
    assert!(found.iter().any(|line| line.contains("tls_ca: is missing: nodes need a CA")), "{found:?}");
    let found = load_errors("[listen.public]\ntls_ca = \"/nowhere\"\n");
    assert!(found[0].contains("listen.public.tls_ca: unknown key"), "{found:?}");
}

const EDGE_SECRET: (&str, &str) = ("HOLDFAST_CLUSTER__EDGE_SECRET", "of edges, with at least 32 characters");

fn load_edge(
    environment: &'static [(&'static str, &'static str)],
    flags: &'static [(&'static str, &'static str)],
) -> Result<Settings, Vec<String>> {
    load_input(&Input { text: "node.role = \"edge\"\n", environment, flags })
}

#[test]
fn an_edge_requires_a_secret_and_a_seed_and_a_remote_seed_requires_tls() {
    let settings = load_edge(&[EDGE_SECRET], &[("cluster.join", "127.0.0.1,[::1]:7083")])
        .expect("expected valid settings");
    assert_eq!(settings.node.role, Role::Edge);
    assert!(settings.edge_secret.is_some() && !format!("{settings:?}").contains(EDGE_SECRET.1));
    let found = load_edge(&[], &[]).expect_err("a secret and a seed must be required");
    assert!(found.iter().any(|line| line.contains("cluster.edge_secret_file: is missing")), "{found:?}");
    assert!(found.iter().any(|line| line.contains("cluster.join: is missing")), "{found:?}");
    let found = load_edge(&[EDGE_SECRET], &[("cluster.join", "127.0.0.1,10.0.0.1")])
        .expect_err("a remote seed must require TLS");
    assert!(
        found[0].contains("listen.peer.tls_certificate: is missing: nodes send keys to edges"),
        "{found:?}"
    );
    let flags = &[("listen.peer.address", "10.0.0.1:7083")];
    let found = load_input(&Input { text: "", environment: &[EDGE_SECRET], flags })
        .expect_err("a node with an edge secret must require TLS");
    assert!(found[0].contains("listen.peer.tls_certificate: is missing"), "{found:?}");
}

#[test]
fn an_edge_rejects_the_settings_of_a_node() {
    let environment = &[
        EDGE_SECRET,
        ("HOLDFAST_CLUSTER__SECRET", "the secret of nodes, 32 characters long"),
        ("HOLDFAST_STORE__CASSANDRA__PASSWORD", "hunter2hunter2"),
        ("HOLDFAST_STORE__CASSANDRA__KEYSPACE", "holdfast"),
    ];
    let flags = &[
        ("cluster.join", "127.0.0.1"),
        ("store.kind", "cassandra"),
        ("store.directory", "for-addresses"),
        ("listen.staff.address", "127.0.0.1:0"),
        ("listen.peer.address", "127.0.0.1:0"),
        ("cluster.found", "once"),
        ("cluster.voters", "5"),
    ];
    let found = load_edge(environment, flags).expect_err("an edge must reject a node's settings");
    let keys: Vec<&str> = found.iter().filter_map(|finding| finding.split(": ").nth(1)).collect();
    let expected = [
        "store.kind",
        "store.cassandra.keyspace",
        "listen.staff.address",
        "listen.peer.address",
        "cluster.found",
        "cluster.voters",
        "cluster.secret_file",
        "store.cassandra.password_file",
    ];
    assert_eq!(keys, expected, "{found:?}");
    assert!(
        found.iter().all(|line| line.contains("not allowed on an edge") && !line.contains("hunter2")),
        "{found:?}"
    );
    assert!(found[0].starts_with("command line: ") && found[1].starts_with("environment "), "{found:?}");
}

#[test]
fn bootstrapping_once_requires_seed_addresses() {
    let found = load_errors(
        "store.kind = \"cassandra\"\nstore.cassandra.datacenter = \"dc1\"\ncluster.found = \"once\"\n",
    );
    assert!(
        found.iter().any(|line| line.contains("cluster.join: is missing, but cluster.found is once")),
        "{found:?}"
    );
    assert!(load_errors("cluster.found = \"twice\"\n")[0].contains("(allowed: alone, once)"));
}

#[test]
fn the_edge_secret_must_differ_from_the_cluster_secret() {
    let same = "one secret for both, 32 characters long";
    let environment = &[("HOLDFAST_CLUSTER__SECRET", "one secret for both, 32 characters long"), EDGE_SECRET];
    assert!(load_input(&Input { text: "", environment, flags: &[] }).is_ok());
    let environment = &[
        ("HOLDFAST_CLUSTER__SECRET", "one secret for both, 32 characters long"),
        ("HOLDFAST_CLUSTER__EDGE_SECRET", "one secret for both, 32 characters long"),
    ];
    let found =
        load_input(&Input { text: "", environment, flags: &[] }).expect_err("equal secrets must be rejected");
    assert!(found[0].contains("an edge could act as a node") && !found[0].contains(same), "{found:?}");
    let short = &[("HOLDFAST_CLUSTER__EDGE_SECRET", "hunter2")];
    let found = load_input(&Input { text: "", environment: short, flags: &[] })
        .expect_err("a short secret must be rejected");
    assert!(found[0].contains("shorter than 32") && !found[0].contains("hunter2"), "{found:?}");
    assert!(load_errors("cluster.edge_secret = \"hunter2\"\n")[0].contains("HOLDFAST_CLUSTER__EDGE_SECRET"));
}

#[test]
fn the_electorate_is_a_list_of_names() {
    let environment = &[("HOLDFAST_CLUSTER__ELECTORATE", "chat-0, chat-1,chat-2")];
    let settings =
        load_input(&Input { text: "", environment, flags: &[] }).expect("the list must be accepted");
    assert_eq!(settings.cluster.electorate, ["chat-0", "chat-1", "chat-2"]);
    let found = load_errors("cluster.electorate = [\"chat-0\", \"Chat 1\"]\n");
    assert!(
        found[0].contains("cluster.electorate") && found[0].contains("is not a valid node name"),
        "{found:?}"
    );
}

#[test]
fn the_search_index_is_on_and_in_the_store_directory_by_default() {
    let input =
        |text| load_input(&Input { text, environment: &[], flags: &[] }).expect("expected valid settings");
    let default = input("store.directory = \"/data\"\n");
    assert!(default.search.index);
    assert_eq!(default.search_directory(), std::path::Path::new("/data/search"));
    let custom = input("[search]\ndirectory = \"/index\"\nmax_age = \"730d\"\n");
    assert_eq!(custom.search_directory(), std::path::Path::new("/index"));
    assert_eq!(custom.search.max_age, Some(Millis(730 * 86_400_000)));

    let found = load_errors("[search]\ndirectory = \"\"\nmax_age = \"6m\"\n");
    assert!(found.iter().any(|line| line.contains("search.max_age: 6m is out of range")), "{found:?}");
    assert!(found.iter().any(|line| line.contains("search.directory: is empty")), "{found:?}");
}

#[test]
fn the_export_needs_a_location_of_its_own() {
    let input =
        |text| load_input(&Input { text, environment: &[], flags: &[] }).expect("expected valid settings");
    assert_eq!(input("").export_location(), None);
    let bucket = input("files.url = \"s3://files\"\nexport.url = \"s3://analytics/chat/\"\n");
    assert_eq!(
        bucket.export_location(),
        Some(super::StorageLocation::Bucket { name: "analytics", prefix: "chat" })
    );
    for (text, expected) in [
        ("files.url = \"s3://files\"\nexport.url = \"s3://files/export\"", "overlaps with files.url"),
        ("files.url = \"/shared\"\nexport.url = \"file:///shared/export\"", "overlaps with files.url"),
        ("store.directory = \"/data\"\nexport.url = \"/data/search/x\"", "overlaps with the search index"),
        ("export.url = \"s3://\"", "has no bucket name"),
        ("export.url = \"ftp://host/path\"", "has an unsupported scheme"),
        ("export.url = \"off\"", "must be a directory or a bucket"),
    ] {
        let found = load_errors(text);
        assert!(found.iter().any(|line| line.contains(&format!("export.url: {expected}"))), "{found:?}");
    }
}
