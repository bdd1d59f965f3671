//! Which pods keep a search index and where, which serve the admin console, and which get the decision log.

use serde_json::Value;

use super::support::{Objects, items, strings_at, tools};

const CLUSTER_VALUES: &str = "store=cassandra,cassandra.contactPoints={db},cassandra.datacenter=dc1,\
                       center.secretName=center,learners.enabled=true,edges.enabled=true,edges.secretName=edge";
const POOLS: [(&str, &str); 3] = [
    ("StatefulSet", "chat-holdfast"),
    ("StatefulSet", "chat-holdfast-learner"),
    ("Deployment", "chat-holdfast-edge"),
];

/// The value of a variable in the pods of nodes, learners and edges.
fn variable_by_role<'a>(objects: &'a Objects, name: &str) -> [Option<&'a str>; 3] {
    POOLS.map(|(kind, pool)| {
        let container = &objects.named(kind, pool)["spec"]["template"]["spec"]["containers"][0];
        let found = items(&container["env"]).iter().find(|variable| variable["name"] == name);
        found.and_then(|variable| variable["value"].as_str())
    })
}

fn claims<'a>(objects: &'a Objects, pool: &str) -> Vec<&'a Value> {
    let templates = items(&objects.named("StatefulSet", pool)["spec"]["volumeClaimTemplates"]);
    templates.iter().map(|template| &template["metadata"]["name"]).collect()
}

#[test]
fn only_nodes_index_and_they_use_their_existing_volume() {
    let Some(tools) = tools() else { return };
    // `search=null` is what `helm upgrade --reuse-values` passes from an earlier release.
    for values in ["search.enabled=true", "search=null"] {
        let objects = tools.render(&["--set", CLUSTER_VALUES, "--set", values]);
        assert_eq!(
            variable_by_role(&objects, "HOLDFAST_SEARCH__INDEX"),
            [None, Some("false"), None],
            "{values}"
        );
        assert_eq!(variable_by_role(&objects, "HOLDFAST_SEARCH__DIRECTORY"), [None; 3], "{values}");
        assert_eq!(claims(&objects, "chat-holdfast"), ["data"], "{values}");
    }
    let off = tools.render(&["--set", CLUSTER_VALUES, "--set", "search.enabled=false"]);
    assert_eq!(variable_by_role(&off, "HOLDFAST_SEARCH__INDEX"), [Some("false"), Some("false"), None]);
}

#[test]
fn the_console_mode_reaches_nodes_and_learners() {
    let Some(tools) = tools() else { return };
    for (values, mode) in [
        ("admin=null", None),
        ("admin.console=read-only", Some("read-only")),
        ("admin.console=off", Some("off")),
        ("admin.console=false", Some("off")),
    ] {
        let objects = tools.render(&["--set", CLUSTER_VALUES, "--set", values]);
        assert_eq!(variable_by_role(&objects, "HOLDFAST_ADMIN__CONSOLE"), [mode, mode, None], "{values}");
    }
}

#[test]
fn edges_get_no_search_settings() {
    let Some(tools) = tools() else { return };
    let objects = tools.render(&[
        "--set",
        CLUSTER_VALUES,
        "--set",
        "settings.search.max_age=730d,settings.search.voters_only=true",
    ]);
    assert_eq!(variable_by_role(&objects, "HOLDFAST_SEARCH__MAX_AGE"), [Some("730d"), Some("730d"), None]);
    assert_eq!(
        variable_by_role(&objects, "HOLDFAST_SEARCH__VOTERS_ONLY"),
        [Some("true"), Some("true"), None]
    );
}

#[test]
fn the_index_can_have_its_own_volume() {
    let Some(tools) = tools() else { return };
    let objects = tools.render(&["--set", CLUSTER_VALUES, "--set", "search.persistence.enabled=true"]);
    let directory = "/var/lib/holdfast-search/index";
    assert_eq!(variable_by_role(&objects, "HOLDFAST_SEARCH__DIRECTORY"), [Some(directory), None, None]);
    assert_eq!(claims(&objects, "chat-holdfast"), ["data", "search"]);
    assert!(claims(&objects, "chat-holdfast-learner").is_empty());
    let pod = &objects.named("StatefulSet", "chat-holdfast")["spec"]["template"]["spec"];
    assert!(strings_at(&pod["containers"][0]["volumeMounts"], "name").contains(&"search"));
}

#[test]
fn the_decision_log_reaches_nodes_learners_and_the_job_that_replaces_them_in_a_restore() {
    let Some(tools) = tools() else { return };
    let name = "HOLDFAST_DECISION_LOG__URL";
    let log = "settings.decision_log.url=s3://log";
    let objects =
        tools.render(&["--set", CLUSTER_VALUES, "--set", log, "--set", "restore=null,decisionLog=null"]);
    assert_eq!(variable_by_role(&objects, name), [Some("s3://log"), Some("s3://log"), None]);
    let objects = tools.render(&["--set", CLUSTER_VALUES, "--set", log, "--set", "restore.enabled=true"]);
    let job = &objects.named("Job", "chat-holdfast-restore")["spec"]["template"]["spec"]["containers"][0];
    assert!(strings_at(&job["env"], "name").contains(&name));
    let is_node = |args: &Value| args[0] == "serve" && !items(args).contains(&"--role=edge".into());
    assert!(!objects.pods().iter().any(|pod| is_node(&pod.container()["args"])));
}

#[test]
fn the_encryption_key_reaches_every_pod_with_a_store_and_no_edge() {
    let Some(tools) = tools() else { return };
    for restore in ["restore.enabled=false", "restore.enabled=true"] {
        let objects =
            tools.render(&["--set", CLUSTER_VALUES, "--set", "encryption.secretName=key", "--set", restore]);
        for pod in objects.pods() {
            let names = strings_at(&pod.container()["env"], "name");
            let has_store = names.contains(&"HOLDFAST_STORE__CASSANDRA__KEYSPACE");
            assert_eq!(names.contains(&"HOLDFAST_ENCRYPTION__KEY_FILE"), has_store, "{}", pod.workload);
            assert_eq!(
                strings_at(&pod.container()["volumeMounts"], "name").contains(&"encryption"),
                has_store
            );
        }
    }
}

#[test]
fn every_pod_with_a_store_has_an_account_and_a_token_for_vault() {
    let Some(tools) = tools() else { return };
    let vault = "encryption.vault.url=https://vault,encryption.vault.key=chat,encryption.vault.role=chat";
    let embedded = "store=embedded,center.secretName=center";
    for (store, more, expected) in [
        (CLUSTER_VALUES, "nodes.dropDeposed=false", 3),
        (CLUSTER_VALUES, "restore.enabled=true,schema.hook=false", 2),
        (embedded, "restore.enabled=false", 1),
        (embedded, "restore.enabled=true,restore.withoutLog=true", 1),
    ] {
        let objects = tools.render(&["--set", store, "--set", vault, "--set", more]);
        let mut pods = objects.pods();
        pods.retain(|pod| {
            strings_at(&pod.container()["env"], "name").contains(&"HOLDFAST_ENCRYPTION__VAULT__ROLE")
        });
        assert_eq!(pods.len(), expected, "{more}");
        for pod in pods {
            let volume = items(&pod.spec["volumes"]).iter().find(|volume| volume["name"] == "encryption");
            let token = &volume.expect("a volume")["projected"]["sources"][0]["serviceAccountToken"];
            assert_eq!([&token["path"], &token["audience"]], ["token", "vault"], "{}", pod.workload);
            let account =
                objects.named("ServiceAccount", pod.spec["serviceAccountName"].as_str().expect("a name"));
            // Helm creates a hook before the release's other objects.
            let is_early = account["metadata"]["annotations"]["helm.sh/hook-weight"] == "-1";
            assert_eq!(is_early, pod.workload == "Job/chat-holdfast-schema", "{}", pod.workload);
        }
    }
}
