//! The values that platforms and parent charts expect of every chart.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::support::{Objects, Tools, chart_dir, copy_chart, items, tools};

/// Renders a values file of the chart, with `--set` changes.
fn render(tools: &Tools, file: &str, changes: &str) -> Objects {
    tools.render(&["--values", &chart_dir().join(file).display().to_string(), "--set", changes])
}

const PLATFORM_VALUES: &str = "ci/platform-values.yaml";
const FULL_VALUES: &str = "ci/whole-values.yaml";

fn restricted_without_ids() -> Value {
    json!({"runAsNonRoot": true, "fsGroupChangePolicy": "OnRootMismatch", "seccompProfile": {"type": "RuntimeDefault"}})
}

#[test]
fn common_values_reach_every_pod() {
    let Some(tools) = tools() else { return };
    let releases =
        ["image.tag=x", "image.tag=x,restore.enabled=true"].map(|set| render(&tools, PLATFORM_VALUES, set));
    let mut seen = BTreeSet::new();
    for pod in releases.iter().flat_map(Objects::pods) {
        assert!(pod.has_labels(&json!({"team": "chat", "tier": "internal"})), "{}", pod.workload);
        assert_eq!(pod.annotations["example.com/logs"], "json", "{}", pod.workload);
        assert_eq!(pod.spec["nodeSelector"]["workload"], "chat", "{}", pod.workload);
        assert_eq!(pod.spec["tolerations"][0]["key"], "chat", "{}", pod.workload);
        assert_eq!(pod.spec["priorityClassName"], "chat", "{}", pod.workload);
        assert_eq!(pod.spec["securityContext"], restricted_without_ids(), "{}", pod.workload);
        assert_eq!(pod.spec["imagePullSecrets"], json!([{"name": "mirror"}]), "{}", pod.workload);
        assert_eq!(pod.container()["image"], "mirror.example.com/holdfast:x", "{}", pod.workload);
        assert_eq!(pod.container()["securityContext"]["runAsNonRoot"], true, "{}", pod.workload);
        let spread = &pod.spec["topologySpreadConstraints"][0];
        assert_eq!(spread["topologyKey"], "rack", "{}", pod.workload);
        assert!(pod.has_labels(&spread["labelSelector"]["matchLabels"]), "{}", pod.workload);
        seen.insert(pod.workload);
    }
    assert_eq!(seen.len(), 8, "{seen:?}");
}

#[test]
fn common_metadata_reaches_every_object_but_no_immutable_field() {
    let Some(tools) = tools() else { return };
    let common = "commonLabels.team=chat,commonAnnotations.owner=ann,extraObjects=null";
    for file in [FULL_VALUES, "ci/embedded-values.yaml", "ci/cassandra-values.yaml", "values-demo.yaml"] {
        for object in render(&tools, file, common).0 {
            let metadata = &object["metadata"];
            let spec = &object["spec"];
            assert_eq!(metadata["labels"]["team"], "chat", "{metadata}");
            assert_eq!(metadata["annotations"]["owner"], "ann", "{metadata}");
            let immutable = json!([spec["selector"], spec["volumeClaimTemplates"]]);
            assert!(!immutable.to_string().contains("team"), "{metadata}");
        }
    }
}

#[test]
fn jobs_follow_the_nodes_unless_they_have_values() {
    let Some(tools) = tools() else { return };
    let objects = render(&tools, FULL_VALUES, "nodeSelector.disk=any,jobs.nodeSelector.disk=none");
    let job = &objects.named("Job", "chat-holdfast-schema")["spec"]["template"];
    assert_eq!(job["spec"]["tolerations"][0]["key"], "chat");
    assert_eq!(job["spec"]["nodeSelector"], json!({"disk": "none"}));
    assert!(job["spec"]["affinity"].is_null());
    assert!(job["metadata"]["annotations"].is_null(), "an injected sidecar could keep the Job from ending");
}

/// Kubernetes rejects any change to a Job's pod.
#[test]
fn a_schema_job_with_other_pod_settings_has_another_name() {
    let Some(tools) = tools() else { return };
    let changes = [
        "enabled=true",
        "podLabels.a=b",
        "podAnnotations.a=b",
        "jobs.nodeSelector.a=b",
        "podSecurityContext.fsGroup=1",
    ];
    let names = changes.map(|change| {
        let objects = render(&tools, "values-demo.yaml", change);
        objects.of_kind("Job").next().expect("the schema Job")["metadata"]["name"].to_string()
    });
    assert_eq!(BTreeSet::from(names).len(), changes.len());
}

#[test]
fn services_routes_monitors_and_drills_take_their_values() {
    let Some(tools) = tools() else { return };
    let objects = render(&tools, PLATFORM_VALUES, "services.staff.labels.network=office");
    let service = objects.named("Service", "chat-holdfast-staff");
    assert_eq!(service["spec"]["loadBalancerSourceRanges"], json!(["10.0.0.0/8"]));
    assert_eq!(service["metadata"]["labels"]["network"], "office");
    assert_eq!(objects.named("HTTPRoute", "chat-holdfast-public")["spec"]["rules"][0].get("timeouts"), None);
    let monitor = objects.named("ServiceMonitor", "chat-holdfast");
    assert_eq!(monitor["metadata"]["labels"]["team"], "monitoring");
    assert_eq!(monitor["spec"]["endpoints"][0]["relabelings"][0]["targetLabel"], "region");
    assert_eq!(monitor["spec"]["endpoints"][0]["metricRelabelings"][0]["action"], "labeldrop");
    assert!(objects.pods().iter().any(|pod| items(&pod.container()["args"]).contains(&json!("--most=2000"))));
}

#[test]
fn drills_keep_their_reports_and_a_backup_runs_inside_its_pause() {
    let Some(tools) = tools() else { return };
    let objects =
        render(&tools, PLATFORM_VALUES, "backup.timeoutMinutes=30,backup.serviceAccountName=medusa");
    let pod = |name: &str| {
        objects.named("CronJob", name)["spec"]["jobTemplate"]["spec"]["template"]["spec"].clone()
    };
    let drill = pod("chat-holdfast-drill");
    let backup = pod("chat-holdfast-backup");
    assert!(items(&drill["containers"][0]["args"]).contains(&json!("--keep=52")));
    assert_eq!(drill["volumes"][2]["persistentVolumeClaim"]["claimName"], "drills");
    assert_eq!(backup["initContainers"][0]["args"][3], "--expires=30m");
    assert_eq!(backup["initContainers"][1]["image"], "example.com/medusa-client");
    assert!(backup["initContainers"][1]["volumeMounts"].is_null(), "it must not get the admin's key");
    assert_eq!(backup["automountServiceAccountToken"], true);
    assert_eq!(backup["containers"][0]["args"][2], "end");
}

#[test]
fn a_registry_replaces_or_adds_the_host() {
    let Some(tools) = tools() else { return };
    for repository in ["a.example.com/team/chat", "localhost/team/chat", "team/chat"] {
        let values = format!("image.tag=x,image.registry=b.example.com,image.repository={repository}");
        let objects = render(&tools, PLATFORM_VALUES, &values);
        assert_eq!(objects.pods()[0].container()["image"], "mirror.example.com/team/chat:x");
    }
}

#[test]
fn values_of_an_earlier_release_keep_the_image_and_the_machines_of_jobs() {
    let Some(tools) = tools() else { return };
    let values = "image.repository=team/chat,global.imageRegistry=a.example.com,global.imagePullSecrets=a";
    let objects = render(&tools, FULL_VALUES, values);
    let pod = &objects.named("Job", "chat-holdfast-schema")["spec"]["template"]["spec"];
    assert!(pod["containers"][0]["image"].as_str().is_some_and(|image| image.starts_with("team/chat")));
    assert!(pod["nodeSelector"].is_null());
}

/// `helm upgrade --reuse-values` does not read the new chart's defaults.
#[test]
fn values_of_an_earlier_release_keep_the_ids_and_the_timeout() {
    let Some(tools) = tools() else { return };
    let objects =
        render(&tools, FULL_VALUES, "podSecurityContext=null,jobs=null,global=null,commonLabels=null");
    assert_eq!(objects.0, render(&tools, FULL_VALUES, "enabled=true").0);
    let route = objects.named("HTTPRoute", "chat-holdfast-public");
    assert_eq!(route["spec"]["rules"][0]["timeouts"], json!({"request": "0s"}));
}

#[test]
fn the_chart_works_as_a_conditional_subchart() {
    let Some(tools) = tools() else { return };
    let parent = tempfile::tempdir().expect("a directory");
    let child = copy_chart();
    std::fs::create_dir(parent.path().join("charts")).expect("created");
    std::fs::rename(child.path(), parent.path().join("charts/holdfast")).expect("moved");
    let dependency = json!({"name": "holdfast", "version": ">=0.0.0-0", "condition": "holdfast.enabled"});
    let about =
        json!({"apiVersion": "v2", "name": "parent", "version": "1.0.0", "dependencies": [dependency]});
    let image = json!({"tag": "x", "useGlobalRegistry": true});
    let ids = json!({"runAsUser": "", "runAsGroup": "", "fsGroup": ""});
    let values = json!({
        "global": {"imageRegistry": "mirror.example.com", "unrelated": 1},
        "holdfast": {"enabled": true, "nameOverride": "help", "image": image, "podSecurityContext": ids},
    });
    std::fs::write(parent.path().join("Chart.yaml"), about.to_string()).expect("written");
    std::fs::write(parent.path().join("values.yaml"), values.to_string()).expect("written");
    for helm in ["helm3", "helm4"] {
        let objects = Objects::parse(&tools.manifests(helm, parent.path(), &[]).expect("it renders"));
        let pod = &objects.named("StatefulSet", "chat-help")["spec"]["template"]["spec"];
        assert_eq!(pod["containers"][0]["image"], "mirror.example.com/holdfast:x", "{helm}");
        assert_eq!(pod["securityContext"], restricted_without_ids(), "{helm}");
        let disabled = tools.manifests(helm, parent.path(), &["--set", "holdfast.enabled=false"]);
        assert_eq!(disabled.expect("it renders").trim(), "", "{helm}");
    }
}
