//! The trial of `values-demo.yaml`, its drills, and the canary.

use std::collections::BTreeSet;

use clap::Parser as _;
use holdfast::cli::Cli;
use serde_json::{Value, json};

use super::support::{Objects, Tools, chart_dir, for_each_example, items, strings_at, tools};

fn render(tools: &Tools, changes: &str) -> Objects {
    tools.render(&["--values", &chart_dir().join("values-demo.yaml").display().to_string(), "--set", changes])
}

fn spec<'a>(objects: &'a Objects, workload: &str) -> &'a Value {
    objects.pods().iter().find(|pod| pod.workload == workload).expect(workload).spec
}

#[test]
fn cassandra_has_three_replicas_and_the_durability_and_tls_of_three_machines() {
    let Some(tools) = tools() else { return };
    let objects = render(&tools, "enabled=true");
    let parse = |text: &str| Objects::parse(text).0.remove(0);
    let machines = parse(&include_str!("../../src/cli/admin/init/cluster/cassandra.yaml").replace('%', ""));
    let name = "chat-holdfast-cassandra";
    let mut tokens = BTreeSet::new();
    for number in 0..3 {
        let file = &objects.named("ConfigMap", name)["data"][format!("{name}-{number}.yaml")];
        let ours = parse(file.as_str().expect("a file for each pod"));
        for key in ["commitlog_sync", "commitlog_sync_group_window", "commit_failure_policy", "paxos_variant"]
        {
            assert_eq!(ours[key], machines[key], "{key}");
        }
        for side in ["server_encryption_options", "client_encryption_options"] {
            for (key, value) in machines[side].as_object().expect(side) {
                assert!(key.ends_with("store") || ours[side][key] == *value, "{side}.{key}");
            }
        }
        tokens.insert(ours["initial_token"].to_string());
    }
    assert_eq!(tokens.len(), 3);
    assert_eq!(objects.named("StatefulSet", name)["spec"]["replicas"], 3);
    assert_eq!(objects.named("PodDisruptionBudget", name)["spec"]["maxUnavailable"], 1);
    let text = json!(objects.0).to_string();
    assert!(text.contains("--replication=datacenter1:3") && !text.contains("ALLOW_UNSYNCED"));
}

#[test]
fn the_job_generates_every_secret_and_the_chart_renders_the_same_each_time() {
    let Some(tools) = tools() else { return };
    let objects = render(&tools, "enabled=true");
    assert_eq!(objects.0, render(&tools, "enabled=true").0);
    let args = items(&spec(&objects, "Job/chat-holdfast-secrets")["containers"][0]["args"]);
    let generated: BTreeSet<&str> =
        args[3..].iter().filter_map(|arg| arg.as_str()?.split('=').nth(1)).collect();
    let mut used = BTreeSet::new();
    for pod in objects.pods() {
        let variables = items(&pod.container()["env"]).iter();
        used.extend(variables.filter_map(|set| set["valueFrom"]["secretKeyRef"]["name"].as_str()));
        for volume in items(&pod.spec["volumes"]) {
            let sources = items(&volume["projected"]["sources"]).iter();
            used.extend(sources.filter_map(|source| source["secret"]["name"].as_str()));
            used.extend(volume["secret"]["secretName"].as_str());
        }
    }
    assert_eq!(used, generated);
}

#[test]
fn the_binary_accepts_the_arguments_of_every_container() {
    let Some(tools) = tools() else { return };
    for_each_example(|shape| {
        let objects = tools.render(shape);
        for pod in objects.pods().iter().filter(|pod| pod.is_holdfast()) {
            let containers = items(&pod.spec["initContainers"]).iter().chain([pod.container()]);
            for container in containers.filter(|container| container["image"] == pod.container()["image"]) {
                let args = items(&container["args"]).iter().filter_map(Value::as_str);
                let error = Cli::try_parse_from(["holdfast"].into_iter().chain(args)).err();
                assert!(error.is_none(), "{shape:?} {}: {error:?}", pod.workload);
            }
        }
    });
}

#[test]
fn only_the_nodes_of_a_trial_wait_for_the_tables() {
    let Some(tools) = tools() else { return };
    for_each_example(|shape| {
        let objects = tools.render(shape);
        let waits = objects.pods().iter().any(|pod| pod.spec["initContainers"][1]["args"][1] == "check");
        assert_eq!(waits, shape.iter().any(|file| file.ends_with("values-demo.yaml")), "{shape:?}");
    });
}

#[test]
fn helm_test_kills_a_node_only_in_a_trial() {
    let Some(tools) = tools() else { return };
    for_each_example(|shape| {
        let objects = tools.render(shape);
        let kills = objects.of_kind("Pod").any(|pod| pod["spec"]["containers"][0]["args"][1] == "kill");
        assert_eq!(kills, shape.iter().any(|file| file.ends_with("values-demo.yaml")), "{shape:?}");
    });
}

#[test]
fn the_canary_has_no_key_and_is_admitted_and_scraped() {
    let Some(tools) = tools() else { return };
    let workload = "Deployment/chat-holdfast-canary";
    let objects =
        render(&tools, "monitoring.prometheusRelease=a,networkPolicy.public[0].ipBlock.cidr=10.0.0.0/8");
    let pods = objects.pods();
    let canary = pods.iter().find(|pod| pod.workload == workload).expect(workload);
    assert!(canary.container()["volumeMounts"].is_null() && canary.container()["env"].is_null());
    assert_eq!(
        canary.container()["args"][2],
        "--url=http://chat-holdfast-public.talk.svc.cluster.local:7080"
    );
    let metrics = &objects.named("Service", "chat-holdfast-metrics")["spec"];
    assert!(canary.has_labels(&metrics["selector"]));
    assert_eq!(metrics["ports"][0]["targetPort"], canary.container()["ports"][0]["name"]);
    let public = &objects.named("NetworkPolicy", "chat-holdfast-node")["spec"]["ingress"][0];
    assert!(canary.has_labels(&public["from"][1]["podSelector"]["matchLabels"]), "{public}");

    let objects = render(&tools, "publicUrl=https://chat.example.com,admin.console=read-only");
    assert_eq!(spec(&objects, workload)["containers"][0]["args"][2], "--url=https://chat.example.com");
    assert!(spec(&objects, workload)["initContainers"].is_null(), "a read-only console rejects the setup");
}

/// That demo's Cassandra syncs its commit log only periodically, and `--reuse-values` lacks the newer values.
#[test]
fn the_demo_values_of_0_6_0_keep_their_cassandra() {
    let Some(tools) = tools() else { return };
    let objects = tools.render(&[
        "--set",
        "store=cassandra,cassandra.contactPoints={demo-cassandra},cassandra.datacenter=datacenter1",
        "--set",
        "schema.hook=false,center.demo=true,tls.peer.from=none,trial=null,canary=null",
    ]);
    assert_eq!(objects.of_kind("StatefulSet").count() + objects.of_kind("Deployment").count(), 1);
    let name = "HOLDFAST_STORE__CASSANDRA__ALLOW_UNSYNCED_COMMITLOG";
    let pods = objects.pods();
    let accepting = pods.iter().filter(|pod| strings_at(&pod.container()["env"], "name").contains(&name));
    assert_eq!(accepting.count(), 2, "the schema Job and the nodes");
}
