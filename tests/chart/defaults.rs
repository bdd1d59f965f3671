//! Protection that needs no value: a private password, and a decision log that outlives a restore.

use serde_json::{Value, json};

use super::support::{Objects, Pod, chart_dir, for_each_example, items, tools};

const CLUSTER_VALUES: &str =
    "store=cassandra,cassandra.contactPoints={db},cassandra.datacenter=dc1,center.secretName=center";

fn variable<'a>(pod: &Pod<'a>, name: &str) -> Option<&'a Value> {
    items(&pod.container()["env"]).iter().find(|variable| variable["name"] == name)
}

fn has_argument(pod: &Pod<'_>, argument: &str) -> bool {
    items(&pod.container()["args"]).contains(&json!(argument))
}

/// The mount and the volume of the decision log, in the pod of the workload `workload`.
fn decision_log(objects: &Objects, workload: &str) -> (Value, Value) {
    let pods = objects.pods();
    let pod = pods.iter().find(|pod| pod.workload == workload).expect(workload);
    let mut mounts = items(&pod.container()["volumeMounts"]).iter();
    let mount = mounts.find(|mount| mount["mountPath"] == "/var/lib/holdfast-decisions").expect("a mount");
    let volume = items(&pod.spec["volumes"]).iter().find(|volume| volume["name"] == mount["name"]);
    (mount.clone(), volume.cloned().unwrap_or_default())
}

#[test]
fn every_demo_gets_a_generated_password() {
    let Some(tools) = tools() else { return };
    let mut demos = 0;
    for_each_example(|shape| {
        let text = tools.manifests("helm4", &chart_dir(), shape).expect("the chart renders");
        assert!(!text.contains(" holdfast-demo"), "{shape:?} has the public password");
        let objects = Objects::parse(&text);
        for pod in objects.pods().iter().filter(|pod| has_argument(pod, "--demo")) {
            let from = &variable(pod, "HOLDFAST_DEMO_PASSWORD").expect("a password")["valueFrom"];
            let generates =
                format!("--password={}", from["secretKeyRef"]["name"].as_str().expect("a Secret"));
            assert!(objects.pods().iter().any(|job| has_argument(job, &generates)), "{shape:?}");
            demos += 1;
        }
    });
    assert!(demos >= 2);
    let own = tools.render(&["--set", "center.passwordSecretName=own"]);
    assert_eq!(own.of_kind("Job").count() + own.of_kind("Role").count(), 0);
}

#[test]
fn the_embedded_store_logs_decisions_to_a_second_volume_that_outlives_the_release() {
    let Some(tools) = tools() else { return };
    for (restore, workload) in [("false", "StatefulSet/chat-holdfast"), ("true", "Job/chat-holdfast-restore")]
    {
        let objects = tools.render(&["--set", &format!("restore.enabled={restore}")]);
        let (_, volume) = decision_log(&objects, workload);
        let name = volume["persistentVolumeClaim"]["claimName"].as_str().expect("a claim");
        let claim = objects.named("PersistentVolumeClaim", name);
        assert_eq!(claim["metadata"]["annotations"]["helm.sh/resource-policy"], "keep");
    }
}

#[test]
fn a_cluster_logs_decisions_to_the_volumes_of_its_nodes_and_restores_from_one() {
    let Some(tools) = tools() else { return };
    let replicated =
        "settings.decision_log.replicated=true,settings.decision_log.url=/var/lib/holdfast-decisions";
    for more in ["image.tag=x", replicated] {
        let (mount, _) = decision_log(
            &tools.render(&["--set", CLUSTER_VALUES, "--set", more]),
            "StatefulSet/chat-holdfast",
        );
        assert_eq!(mount["name"], "data");
        let restore = "restore.enabled=true,restore.node=2";
        let objects = tools.render(&["--set", CLUSTER_VALUES, "--set", more, "--set", restore]);
        let (of_job, volume) = decision_log(&objects, "Job/chat-holdfast-restore");
        assert_eq!(of_job, mount);
        assert_eq!(volume["persistentVolumeClaim"]["claimName"], "data-chat-holdfast-2");
    }
}

#[test]
fn the_schema_job_and_the_nodes_agree_on_an_unsynced_commit_log() {
    let Some(tools) = tools() else { return };
    for (more, count) in [("image.tag=x", 0), ("settings.store.cassandra.allow_unsynced_commitlog=true", 2)] {
        let objects = tools.render(&["--set", CLUSTER_VALUES, "--set", more]);
        let name = "HOLDFAST_STORE__CASSANDRA__ALLOW_UNSYNCED_COMMITLOG";
        assert_eq!(objects.pods().iter().filter_map(|pod| variable(pod, name)).count(), count);
    }
}
