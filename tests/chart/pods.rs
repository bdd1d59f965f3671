//! Invariants of every pod that the chart renders.

use std::collections::BTreeSet;

use super::support::{for_each_example, items, strings_at, tools};

fn for_each_pod(mut check: impl FnMut(&super::support::Pod<'_>)) {
    let Some(tools) = tools() else { return };
    for_each_example(|shape| tools.render(shape).pods().iter().for_each(&mut check));
}

#[test]
fn every_pod_meets_the_restricted_security_standard() {
    for_each_pod(|pod| {
        let spec = &pod.spec["securityContext"];
        let own = &pod.container()["securityContext"];
        assert_eq!(spec["runAsNonRoot"], true, "{}", pod.workload);
        assert_eq!(spec["seccompProfile"]["type"], "RuntimeDefault", "{}", pod.workload);
        assert_eq!(own["allowPrivilegeEscalation"], false, "{}", pod.workload);
        assert_eq!(own["capabilities"]["drop"][0], "ALL", "{}", pod.workload);
        assert_eq!(pod.spec["automountServiceAccountToken"], false, "{}", pod.workload);
        assert_eq!(
            items(&pod.spec["containers"]).len(),
            1,
            "{}: expected exactly one container",
            pod.workload
        );
    });
}

/// With `enableServiceLinks`, Kubernetes injects environment variables whose names can have the same prefix
/// as Holdfast's settings.
#[test]
fn service_links_are_disabled_in_every_pod() {
    for_each_pod(|pod| assert_eq!(pod.spec["enableServiceLinks"], false, "{}", pod.workload));
}

/// Helm 4 uses server-side apply, which rejects duplicate names.
#[test]
fn names_within_a_pod_are_unique() {
    for_each_pod(|pod| {
        let container = pod.container();
        let lists = [
            strings_at(&container["env"], "name"),
            strings_at(&container["ports"], "name"),
            strings_at(&container["volumeMounts"], "mountPath"),
            strings_at(&pod.spec["volumes"], "name"),
        ];
        for names in lists {
            let once: BTreeSet<_> = names.iter().collect();
            assert_eq!(once.len(), names.len(), "{}: {names:?}", pod.workload);
        }
    });
}

#[test]
fn every_mount_has_a_volume_and_every_volume_is_mounted() {
    let Some(tools) = tools() else { return };
    for_each_example(|shape| {
        let objects = tools.render(shape);
        for pod in objects.pods() {
            let claims = objects
                .of_kind("StatefulSet")
                .find(|set| pod.workload.ends_with(set["metadata"]["name"].as_str().unwrap()));
            let claims = claims.map_or(&[][..], |set| items(&set["spec"]["volumeClaimTemplates"]));
            let claimed = claims.iter().filter_map(|claim| claim["metadata"]["name"].as_str());
            let declared: BTreeSet<&str> =
                strings_at(&pod.spec["volumes"], "name").into_iter().chain(claimed).collect();
            let containers = items(&pod.spec["initContainers"]).iter().chain([pod.container()]);
            let mounted: BTreeSet<&str> =
                containers.flat_map(|container| strings_at(&container["volumeMounts"], "name")).collect();
            assert_eq!(declared, mounted, "{shape:?} {}", pod.workload);
        }
    });
}

/// Kubernetes kills a process after the grace period, even if the process still owns conversations.
#[test]
fn the_grace_period_exceeds_the_shutdown_time() {
    for_each_pod(|pod| {
        let env = items(&pod.container()["env"]);
        let Some(deadline) = env.iter().find(|set| set["name"] == "HOLDFAST_STOP__DEADLINE") else { return };
        let deadline: u64 = deadline["value"].as_str().unwrap().trim_end_matches('s').parse().unwrap();
        let waits = pod.spec["terminationGracePeriodSeconds"].as_u64().unwrap();
        assert!(waits >= deadline + 10, "{}: {waits} s for a deadline of {deadline} s", pod.workload);
    });
}

/// The liveness probe must not depend on Cassandra or the Raft quorum, because restarting the pod cannot fix
/// an outage of either.
#[test]
fn liveness_requires_only_a_response_from_the_process() {
    for_each_pod(|pod| {
        let container = pod.container();
        if pod.is_holdfast() && !container["ports"].is_null() && container["name"] != "canary" {
            assert_eq!(container["livenessProbe"]["httpGet"]["path"], "/livez", "{}", pod.workload);
            assert_eq!(container["startupProbe"]["httpGet"]["path"], "/livez", "{}", pod.workload);
            assert_eq!(container["readinessProbe"]["httpGet"]["path"], "/readyz", "{}", pod.workload);
        }
    });
}

/// A compromised node can only patch pod status, and the Job that generates Secrets cannot read any.
#[test]
fn only_cluster_nodes_and_the_secrets_job_get_kubernetes_api_access() {
    let Some(tools) = tools() else { return };
    for_each_example(|shape| {
        let objects = tools.render(shape);
        for role in objects.of_kind("Role") {
            let is_job = role["metadata"]["name"].as_str().is_some_and(|name| name.ends_with("-secrets"));
            let (resource, verb) = if is_job { ("secrets", "create") } else { ("pods/status", "patch") };
            let rules = serde_json::json!([{"apiGroups": [""], "resources": [resource], "verbs": [verb]}]);
            assert_eq!(role["rules"], rules, "{shape:?}");
        }
        for pod in objects.pods().iter().filter(|pod| pod.is_holdfast()) {
            let env = items(&pod.container()["env"]);
            let watches_pods = env.iter().any(|set| set["name"] == "HOLDFAST_CLUSTER__PODS");
            let signs_in = env.iter().any(|set| set["name"] == "HOLDFAST_ENCRYPTION__VAULT__ROLE");
            let account = pod.spec["serviceAccountName"].as_str();
            let generates = pod.container()["name"] == "secrets";
            assert_eq!(
                account.is_some(),
                watches_pods || signs_in || generates,
                "{shape:?} {}",
                pod.workload
            );
            assert!(
                account.is_none_or(|name| objects.named("ServiceAccount", name).is_object()),
                "{}",
                pod.workload
            );
        }
    });
}
