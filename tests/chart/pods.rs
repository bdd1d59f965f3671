//! Invariants of every pod that the chart renders.

use std::collections::BTreeSet;

use super::support::{each, for_each_shape, list, tools};

/// Calls `check` for every pod that the chart renders, with each example values file.
fn for_each_pod(mut check: impl FnMut(&super::support::Pod<'_>)) {
    let Some(tools) = tools() else { return };
    for_each_shape(|shape| tools.render(shape).pods().iter().for_each(&mut check));
}

#[test]
fn every_pod_meets_the_restricted_security_standard() {
    for_each_pod(|pod| {
        let spec = &pod.spec["securityContext"];
        let own = &pod.container()["securityContext"];
        assert_eq!(spec["runAsNonRoot"], true, "{}", pod.of);
        assert_eq!(spec["seccompProfile"]["type"], "RuntimeDefault", "{}", pod.of);
        assert_eq!(own["allowPrivilegeEscalation"], false, "{}", pod.of);
        assert_eq!(own["capabilities"]["drop"][0], "ALL", "{}", pod.of);
        assert_eq!(pod.spec["automountServiceAccountToken"], false, "{}", pod.of);
        assert_eq!(list(&pod.spec["containers"]).len(), 1, "{}: expected exactly one container", pod.of);
    });
}

/// With `enableServiceLinks`, Kubernetes injects environment variables whose names can have the same prefix
/// as Holdfast's settings.
#[test]
fn service_links_are_disabled_in_every_pod() {
    for_each_pod(|pod| assert_eq!(pod.spec["enableServiceLinks"], false, "{}", pod.of));
}

/// Helm 4 uses server-side apply, which rejects duplicate names.
#[test]
fn names_within_a_pod_are_unique() {
    for_each_pod(|pod| {
        let container = pod.container();
        let lists = [
            each(&container["env"], "name"),
            each(&container["ports"], "name"),
            each(&container["volumeMounts"], "mountPath"),
            each(&pod.spec["volumes"], "name"),
        ];
        for names in lists {
            let once: BTreeSet<_> = names.iter().collect();
            assert_eq!(once.len(), names.len(), "{}: {names:?}", pod.of);
        }
    });
}

#[test]
fn every_mount_has_a_volume_and_every_volume_is_mounted() {
    let Some(tools) = tools() else { return };
    for_each_shape(|shape| {
        let objects = tools.render(shape);
        for pod in objects.pods() {
            let claims = objects
                .of("StatefulSet")
                .find(|set| pod.of.ends_with(set["metadata"]["name"].as_str().unwrap()));
            let claims = claims.map_or(&[][..], |set| list(&set["spec"]["volumeClaimTemplates"]));
            let claimed = claims.iter().filter_map(|claim| claim["metadata"]["name"].as_str());
            let declared: BTreeSet<&str> =
                each(&pod.spec["volumes"], "name").into_iter().chain(claimed).collect();
            let containers = list(&pod.spec["initContainers"]).iter().chain([pod.container()]);
            let mounted: BTreeSet<&str> =
                containers.flat_map(|container| each(&container["volumeMounts"], "name")).collect();
            assert_eq!(declared, mounted, "{shape:?} {}", pod.of);
        }
    });
}

/// Kubernetes kills a process after the grace period, even if the process still owns conversations.
#[test]
fn the_grace_period_exceeds_the_shutdown_time() {
    for_each_pod(|pod| {
        let env = list(&pod.container()["env"]);
        let Some(deadline) = env.iter().find(|set| set["name"] == "HOLDFAST_STOP__DEADLINE") else { return };
        let deadline: u64 = deadline["value"].as_str().unwrap().trim_end_matches('s').parse().unwrap();
        let waits = pod.spec["terminationGracePeriodSeconds"].as_u64().unwrap();
        assert!(waits >= deadline + 10, "{}: {waits} s for a deadline of {deadline} s", pod.of);
    });
}

/// The liveness probe must not depend on Cassandra or the Raft quorum, because restarting the pod cannot fix
/// an outage of either.
#[test]
fn liveness_requires_only_a_response_from_the_process() {
    for_each_pod(|pod| {
        let container = pod.container();
        if pod.is_ours() && !container["ports"].is_null() && container["name"] != "canary" {
            assert_eq!(container["livenessProbe"]["httpGet"]["path"], "/livez", "{}", pod.of);
            assert_eq!(container["startupProbe"]["httpGet"]["path"], "/livez", "{}", pod.of);
            assert_eq!(container["readinessProbe"]["httpGet"]["path"], "/readyz", "{}", pod.of);
        }
    });
}

/// A compromised node can only patch pod status, and the Job that generates Secrets cannot read any.
#[test]
fn only_cluster_nodes_and_the_secrets_job_get_kubernetes_api_access() {
    let Some(tools) = tools() else { return };
    for_each_shape(|shape| {
        let objects = tools.render(shape);
        for role in objects.of("Role") {
            let is_job = role["metadata"]["name"].as_str().is_some_and(|name| name.ends_with("-secrets"));
            let (resource, verb) = if is_job { ("secrets", "create") } else { ("pods/status", "patch") };
            let rules = serde_json::json!([{"apiGroups": [""], "resources": [resource], "verbs": [verb]}]);
            assert_eq!(role["rules"], rules, "{shape:?}");
        }
        for pod in objects.pods().iter().filter(|pod| pod.is_ours()) {
            let env = list(&pod.container()["env"]);
            let watches_pods = env.iter().any(|set| set["name"] == "HOLDFAST_CLUSTER__PODS");
            let signs_in = env.iter().any(|set| set["name"] == "HOLDFAST_ENCRYPTION__VAULT__ROLE");
            let account = pod.spec["serviceAccountName"].as_str();
            let generates = pod.container()["name"] == "secrets";
            assert_eq!(account.is_some(), watches_pods || signs_in || generates, "{shape:?} {}", pod.of);
            assert!(account.is_none_or(|name| objects.one("ServiceAccount", name).is_object()), "{}", pod.of);
        }
    });
}
