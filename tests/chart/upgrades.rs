//! Tests that Helm upgrades cause no needless pod restarts and change no immutable field.

use serde_json::Value;

use super::support::{Objects, copy_chart, items, tools};

const CLUSTER_ARGS: [&str; 4] = [
    "--set",
    "store=cassandra,cassandra.contactPoints={db},cassandra.datacenter=dc1,center.secretName=center",
    "--set",
    "learners.enabled=true,edges.enabled=true,edges.secretName=edge",
];

/// The pod templates of the long-running workloads.
fn pod_templates(objects: &Objects) -> Vec<&Value> {
    let running = objects
        .0
        .iter()
        .filter(|object| ["StatefulSet", "Deployment"].iter().any(|kind| object["kind"] == *kind));
    running.map(|object| &object["spec"]["template"]).collect()
}

#[test]
fn scaling_restarts_nothing() {
    let Some(tools) = tools() else { return };
    let at = |nodes: u8| {
        let replicas = format!("nodes.replicas={nodes},learners.replicas={nodes},edges.replicas={nodes}");
        tools.render(&[&CLUSTER_ARGS[..], &["--set", &replicas]].concat())
    };
    let three = at(3);
    assert_eq!(pod_templates(&three).len(), 3);
    assert_eq!(three.named("StatefulSet", "chat-holdfast")["spec"]["replicas"], 3);
    for nodes in [1, 5, 7] {
        assert_eq!(pod_templates(&three), pod_templates(&at(nodes)), "{nodes} nodes");
    }
}

#[test]
fn values_that_do_not_affect_the_process_restart_nothing() {
    let Some(tools) = tools() else { return };
    let before = tools.render(&CLUSTER_ARGS);
    let changes = [
        "ingress.enabled=true,ingress.public.host=chat.example.com",
        "monitoring.serviceMonitor.enabled=true,monitoring.rules.enabled=true,monitoring.dashboards.enabled=true",
        "monitoring.prometheusRelease=stack",
        "networkPolicy.enabled=false,tests.enabled=false,schema.enabled=false",
        "services.public.type=LoadBalancer,edges.takeCustomers=false",
        "learners.autoscaling.enabled=true,edges.autoscaling.enabled=true",
        "cassandra.replication=dc1:3",
    ];
    for change in changes {
        let after = tools.render(&[&CLUSTER_ARGS[..], &["--set", change]].concat());
        assert_eq!(pod_templates(&before), pod_templates(&after), "{change}");
    }
}

#[test]
fn changing_only_the_chart_version_restarts_nothing() {
    let Some(tools) = tools() else { return };
    let next = copy_chart();
    let about = next.path().join("Chart.yaml");
    let text = std::fs::read_to_string(&about).expect("Chart.yaml");
    let newer: String = text
        .lines()
        .map(
            |line| {
                if line.starts_with("version:") { "version: 99.0.0\n".into() } else { format!("{line}\n") }
            },
        )
        .collect();
    assert_ne!(text, newer);
    std::fs::write(about, newer).expect("cannot write the file");
    let before = tools.render(&CLUSTER_ARGS);
    let after = tools.render_chart(next.path(), &CLUSTER_ARGS);
    assert_ne!(before.0, after.0, "the version label of some objects must change");
    assert_eq!(pod_templates(&before), pod_templates(&after));
}

/// The Kubernetes API server rejects an upgrade that changes a StatefulSet's selector, service name, pod
/// management policy or volume claim templates.
#[test]
fn immutable_fields_do_not_depend_on_the_values() {
    let Some(tools) = tools() else { return };
    let fixed = |objects: &Objects| {
        let spec = &objects.named("StatefulSet", "chat-holdfast")["spec"];
        ["selector", "serviceName", "podManagementPolicy", "volumeClaimTemplates"]
            .map(|field| spec[field].clone())
    };
    let one = fixed(&tools.render(&[]));
    assert_eq!(one, fixed(&tools.render(&CLUSTER_ARGS)), "the fields must not depend on the store");
    assert_eq!(
        one,
        fixed(&tools.render(
            &[&CLUSTER_ARGS[..], &["--set", "nodes.votes=5,tls.peer.from=none,edges.enabled=false"]].concat()
        ))
    );
}

#[test]
fn disruption_budgets_allow_one_eviction_and_a_single_node_has_no_budget() {
    let Some(tools) = tools() else { return };
    for nodes in 1..=7 {
        let replicas = format!("nodes.replicas={nodes}");
        let objects = tools.render(&[&CLUSTER_ARGS[..], &["--set", &replicas]].concat());
        let budgets: Vec<_> = objects.of_kind("PodDisruptionBudget").collect();
        let of_nodes =
            budgets.iter().find(|budget| budget["spec"]["selector"]["matchLabels"]["pool"] == "nodes");
        assert_eq!(of_nodes.is_some(), nodes > 1, "{nodes} nodes");
        assert!(budgets.iter().all(|budget| budget["spec"]["maxUnavailable"] == 1), "{nodes} nodes");
    }
}

#[test]
fn nodes_start_in_parallel_and_the_first_three_bootstrap_one_cluster() {
    let Some(tools) = tools() else { return };
    let objects = tools.render(&CLUSTER_ARGS);
    let nodes = objects.named("StatefulSet", "chat-holdfast");
    let learners = objects.named("StatefulSet", "chat-holdfast-learner");
    assert_eq!(nodes["spec"]["podManagementPolicy"], "Parallel");
    // Every node that may bootstrap the cluster must be in every node's join list.
    for set in [nodes, learners] {
        let env = items(&set["spec"]["template"]["spec"]["containers"][0]["env"]);
        let value =
            |name: &str| env.iter().find(|one| one["name"] == name).and_then(|one| one["value"].as_str());
        assert_eq!(value("HOLDFAST_CLUSTER__FOUND"), Some("once"));
        assert_eq!(
            value("HOLDFAST_CLUSTER__ELECTORATE"),
            Some("chat-holdfast-0,chat-holdfast-1,chat-holdfast-2")
        );
        let join: Vec<&str> = value("HOLDFAST_CLUSTER__JOIN").unwrap().split(',').collect();
        let names: Vec<&str> = join.iter().filter_map(|address| address.split('.').next()).collect();
        assert_eq!(names, ["chat-holdfast-0", "chat-holdfast-1", "chat-holdfast-2"]);
    }
    let peers = objects.named("Service", "chat-holdfast-peers");
    assert_eq!(
        peers["spec"]["publishNotReadyAddresses"], true,
        "DNS must also list peers that are not ready"
    );
}
