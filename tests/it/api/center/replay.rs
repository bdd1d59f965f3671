//! `holdfast routing replay`, with CSV files and with a node's recorded traffic.

use std::path::Path;

use futures_util::future::join_all;
use serde_json::json;

use super::capacity::{PHONE_KEY, center};
use crate::support::http::http_request;
use crate::support::node::{API_KEY, NodePlan, holdfast, run};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Shell};

/// For two agents. Customer 3 gives up, 4 is answered at the last moment, and 6 is more than a day later.
const DAY_CSV: &str = "id,arrives_ms,handle_ms,patience_ms,outcome,wait_ms
1,0,300000,60000,answered,0
2,10000,240500,600000,answered,0
3,20000,180000,30000,abandoned,30000
4,200000,120000,50500,answered,50500
5,210000,90000000,,answered,90000
6,90000000,1000,0,answered,0
";

/// The exit code, the output and errors, and the file that `--customers` wrote.
async fn replay(csv: impl AsRef<[u8]>, center: Option<&str>, options: &str) -> (i32, String, String) {
    let directory = tempfile::tempdir().expect("a directory");
    std::fs::write(directory.path().join("day.csv"), csv).expect("written");
    let mut command = holdfast();
    command.current_dir(directory.path()).args([
        "routing",
        "replay",
        "--csv",
        "day.csv",
        "--customers",
        "out.csv",
    ]);
    if let Some(center) = center {
        std::fs::write(directory.path().join("center.toml"), center).expect("written");
        command.args(["--center", "center.toml"]);
    }
    command.args(options.split_whitespace());
    let output = run(command).await;
    let text = String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8");
    (
        output.status.code().expect("an exit code"),
        text,
        std::fs::read_to_string(directory.path().join("out.csv")).unwrap_or_default(),
    )
}

/// The outcome, wait and agent of each customer.
fn results(customers: &str) -> Vec<String> {
    customers
        .lines()
        .skip(1)
        .map(|line| line.split(',').skip(3).take(3).collect::<Vec<_>>().join(" "))
        .collect()
}

#[tokio::test]
async fn a_day_gives_the_same_results_however_it_was_saved() {
    let (code, output, customers) = replay(DAY_CSV, None, "--agents 2").await;
    assert_eq!(code, 0, "{output}");
    assert!(output.contains("6 of 6 customers have the same outcome and wait"), "{output}\n{customers}");
    assert!(output.contains("Assumptions:"), "{output}");
    let semicolons =
        format!("\u{feff}sep=;\r\n{}\r\n;;;;;\r\n", DAY_CSV.replace(',', ";").replace('\n', "\r\n"));
    let tabs = format!("\u{feff}{}", DAY_CSV.replace(',', "\t").replace("arrives_ms", "\"Arrives MS\""));
    let utf_16: Vec<u8> = tabs.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for variant in [semicolons.into_bytes(), utf_16, DAY_CSV.replace('\n', "\r").into_bytes()] {
        assert_eq!(replay(variant, None, "--agents 2").await, (0, output.clone(), customers.clone()));
    }
    let (_, _, customers) =
        replay("arrives_s;handle_s\n0;2,5E+00\n0,25;1\nTotal;3,5\n", None, "--agents 1").await;
    assert_eq!(results(&customers), ["answered 0 agent-1", "answered 2250 agent-1"]);
}

/// `REPLAY_CSV` may name the results of another simulator for 8 agents, in the columns of [`DAY_CSV`].
#[tokio::test]
async fn the_results_agree_with_a_first_come_first_served_queue() {
    let mut free_at = [0_u64; 8];
    let mut day = DAY_CSV.lines().next().unwrap().to_owned();
    for id in 1..=500_u64 {
        let arrives = id * 30_000 + id * 7_919 % 29_000;
        let handle = id * 104_729 % 500_000;
        let patience = id * 611_953 % 120_000;
        let agent = free_at.iter_mut().min().unwrap();
        let wait = agent.saturating_sub(arrives);
        let result =
            if wait <= patience { format!("answered,{wait}") } else { format!("abandoned,{patience}") };
        if wait <= patience {
            *agent = arrives + wait + handle;
        }
        day += &format!("\n{id},{arrives},{handle},{patience},{result}");
    }
    assert!(day.contains("abandoned"));
    let outside = std::env::var_os("REPLAY_CSV").map(|file| std::fs::read_to_string(file).unwrap());
    for day in [day].into_iter().chain(outside) {
        let count = day.lines().count() - 1;
        let (_, output, _) = replay(day, None, "--agents 8").await;
        assert!(output.contains(&format!("\n{count} of {count} customers have the same")), "{output}");
    }
}

/// Eight hours of random arrivals and handle times that use this share of the capacity of ten agents.
fn random_day(seed: u64, percent: u32, capacity: u32) -> String {
    const HANDLE_MS: f64 = 300_000.0;
    let mut state = seed;
    let mut exponential = |mean: f64| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        -mean * (((state >> 11) + 1) as f64 / (1_u64 << 53) as f64).ln()
    };
    let gap = HANDLE_MS / (f64::from(10 * capacity * percent) / 100.0);
    let mut day = "arrives_ms,handle_ms\n".to_owned();
    let mut at = 0.0;
    while at < 8.0 * 3_600_000.0 {
        at += exponential(gap);
        // A sum of four, because few chats are very short.
        let handle: f64 = (0..4).map(|_| exponential(HANDLE_MS / 4.0)).sum();
        day += &format!("{at:.0},{handle:.0}\n");
    }
    day
}

#[tokio::test]
async fn equal_agents_get_equal_shares_of_a_day() {
    let demo = crate::support::node::center();
    let hash = demo.lines().find(|line| line.starts_with("password_hash")).expect("a password");
    let day = async |(balance_load, capacity, percent): (bool, u32, u32)| {
        let mut center = format!(
            "[unit.u]\ntitle = 'U'\n[queue.q]\nunit = 'u'\n[service.s]\nunit = 'u'\nqueue = 'q'\n\
             [routing]\nbalance_load = {balance_load}\n"
        );
        for number in 0..10 {
            center += &format!(
                "[agent.a{number}]\nnick = 'A'\nunits = ['u']\nroles = ['agent']\nqueues = ['q']\n\
                 capacity = {capacity}\n{hash}\n"
            );
        }
        let (_, output, customers) = replay(random_day(1, percent, capacity), Some(&center), "").await;
        let results = results(&customers);
        let chats = |number| results.iter().filter(|row| row.ends_with(&format!(" a{number}"))).count();
        let chats: Vec<usize> = (0..10).map(chats).collect();
        let total = results.len();
        let case = format!("balance_load {balance_load}, capacity {capacity}, {percent}% load: {chats:?}");
        assert!(total > 150 && chats.iter().sum::<usize>() == total, "{case}\n{output}");
        assert!(chats.iter().all(|own| (own * 10).abs_diff(total) * 100 <= total * 15), "{case}");
    };
    for balance_load in [false, true] {
        for capacity in [1, 3] {
            join_all([20, 60, 90].map(|percent| day((balance_load, capacity, percent)))).await;
        }
    }
}

#[tokio::test]
async fn the_configuration_sets_weights_cooldown_and_skills() {
    let end = "skills = { contracts = 1 }\n[skill.contracts]\n[service.heavy]\nunit = 'demo'\nqueue = 'support'\nweight = 2\n";
    let day = "service,arrives_s,handle_s\nheavy,0,60\nheavy,1,60\n";
    let (_, output, customers) = replay(day, Some(&center("cooldown = '10s'", end)), "").await;
    assert_eq!(results(&customers), ["answered 0 ann", "answered 69000 ann"], "{output}");
    let relaxed = center("skills = { contracts = 3 }\nrelax_every = '45s'", end);
    let (_, output, customers) = replay("arrives_s,handle_s\n0,60\n", Some(&relaxed), "").await;
    assert_eq!(results(&customers), ["answered 90000 ann"], "{output}");
    let strict = center("skills = { contracts = 3 }", end);
    let (_, output, customers) = replay("arrives_s,handle_s\n0,60\n", Some(&strict), "").await;
    assert_eq!(results(&customers), ["waiting 0 "], "{output}");
}

#[tokio::test]
async fn an_invalid_file_is_rejected_with_its_line() {
    let cases = [
        ("", "day.csv:1: no customers"),
        ("start,handle_s\n1,2\n", "day.csv:1: the header needs a column `arrives_ms` or `arrives_s`"),
        ("arrives_s,handle_s,patience\n1,2,3\n", "`patience` needs a unit"),
        (
            "arrives_ms;handle_ms\r\n1;2\r\n\r\n1.500;2\r\n",
            "day.csv:4: `arrives_ms` must be whole milliseconds",
        ),
        ("arrives_s;handle_s\n1;1.240\n", "day.csv:2: `handle_s` is ambiguous"),
        ("arrives_s,handle_s\n1,-2\n", "day.csv:2: `handle_s` must be a number of seconds"),
        ("arrives_s,handle_s\n1,\n", "day.csv:2: `handle_s` is empty"),
        ("arrives_s,handle_s\n1,5,2,5\n", "day.csv:2: 4 values, but the header has 2 columns"),
    ];
    for (day, expected) in cases {
        let (code, output, customers) = replay(day, None, "--agents 1").await;
        assert!(code == 2 && output.contains(expected) && customers.is_empty(), "{day:?}: {output}");
    }
    let (code, output, _) = replay("queue,arrives_s,handle_s\nsuport,1,2\n", Some(&center("", "")), "").await;
    assert!(code == 2 && output.contains("unknown queue `suport`") && output.contains("support"), "{output}");
    assert!(replay(DAY_CSV, None, "").await.1.contains("add --agents N"));
}

fn read(directory: &Path, file: &str) -> String {
    std::fs::read_to_string(directory.join(file)).expect("readable")
}

#[tokio::test]
async fn recorded_traffic_is_replayed_with_archived_and_current_working_days() {
    let node = NodePlan::new().center(&center("", "")).start().await;
    let mut started = None;
    for is_archived in [true, false] {
        let ann = Agent::sign_in(&node, "ann").await;
        let mut socket = ann.go_ready().await;
        let customer = Customer::create(&node, "chat").await;
        ann.accept(&mut socket, &customer.session).await;
        let act = |act: &str| {
            ann.request("POST", &format!("/v1/sessions/{}/{act}", customer.session)).json(&json!({})).send()
        };
        started.get_or_insert(act("close").await.ok_json()["at"].as_str().unwrap().to_owned());
        act("conclude").await.ok_json();
        socket.find(|frame| (frame["agent"]["load"] == 0).then_some(())).await;
        if is_archived {
            ann.request("POST", "/v1/sign-out").send().await;
        } else {
            let not_ready = json!({"state": "not_ready"});
            ann.request("POST", "/v1/agents/me/state").json(&not_ready).send().await.ok_json();
        }
    }
    Customer::create(&node, "chat").await.request("POST", "/close").json(&json!({})).send().await.ok_json();
    let started = holdfast_api_types::time::parse(&started.unwrap()).unwrap();
    let [from, to] =
        [-3_600_000, 3_600_000].map(|by| holdfast_api_types::time::Moment(started.shifted(by)).to_string());
    let path = format!("/routing/waits?from={from}&to={to}");
    until("three records", || async {
        (node.ops_request("GET", &path).send().await.ok_json()["waits"].as_array()?.len() == 3).then_some(())
    })
    .await;

    let arguments = ["routing", "replay", "--from", &from, "--to", &to, "--customers", "out.csv"];
    let output = node.run_cli(&arguments).await;
    let table = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    for side in ["actual", "simulated"] {
        let expected = ["support", side, "3", "2", "1", "(33.3%)", "0"];
        assert!(table.lines().any(|line| line.split_whitespace().take(7).eq(expected)), "{table}");
    }
    assert_eq!(results(&read(node.scratch_dir(), "out.csv"))[..2], ["answered 0 ann", "answered 0 ann"]);
    std::fs::write(
        node.scratch_dir().join("new.toml"),
        center("", "").replace("capacity = 3", "capacity = 0"),
    )
    .unwrap();
    assert!(node.run_cli(&[&arguments[..], &["--center", "new.toml"]].concat()).await.status.success());
    assert!(results(&read(node.scratch_dir(), "out.csv"))[0].starts_with("waiting"));

    for path in [path.clone(), format!("/routing/roster?agent=ann&from={from}&to={to}")] {
        let url = format!("{}{path}", node.ops_url());
        assert_eq!(http_request("GET", &url).send().await.status, 401);
        assert_eq!(http_request("GET", &url).bearer(PHONE_KEY).send().await.status, 403);
    }
    assert_eq!(
        node.ops_request("GET", "/routing/waits?from=2026-01-01&to=2026-03-01").send().await.status,
        422
    );

    let ops = node.ops_url();
    let page = include_str!("../../../../docs/administration/replay.md");
    let day = holdfast_api_types::time::Moment(started).to_string();
    let desk = Shell::new();
    if !desk
        .run_document(
            page,
            &[("http://127.0.0.1:7082", &ops), ("hk_...", API_KEY), ("$(date -u +%F)", &day[..10])],
        )
        .await
    {
        return;
    }
    let (_, output, _) = replay(read(desk.folder(), "day.csv"), None, "--agents 2").await;
    assert!(page.contains(output.split("\nAssumptions").next().unwrap()), "{output}");
}
