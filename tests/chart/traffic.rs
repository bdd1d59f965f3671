//! Tests that Services, network policies and disruption budgets select existing pods and ports.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::support::{Objects, Pod, for_each_example, items, strings_at, tools};

/// Renders the chart with each example values file, and calls `check` with the objects.
fn for_each_release(mut check: impl FnMut(&Objects, &str)) {
    let Some(tools) = tools() else { return };
    for_each_example(|shape| check(&tools.render(shape), &format!("{shape:?}")));
}

/// The pods that have these labels and expose ports.
fn selected_pods<'a>(pods: &'a [Pod<'a>], labels: &Value) -> Vec<&'a Pod<'a>> {
    pods.iter().filter(|pod| pod.has_labels(labels) && !pod.container()["ports"].is_null()).collect()
}

#[test]
fn every_service_leads_to_an_open_port() {
    for_each_release(|objects, shape| {
        let pods = objects.pods();
        for service in objects.of_kind("Service") {
            let name = &service["metadata"]["name"];
            let ports = items(&service["spec"]["ports"]);
            let found = selected_pods(&pods, &service["spec"]["selector"]);
            assert!(!found.is_empty(), "{shape}: {name} selects no pod");
            for (pod, port) in found.iter().flat_map(|pod| ports.iter().map(move |port| (pod, port))) {
                let target = if port["targetPort"].is_null() { &port["port"] } else { &port["targetPort"] };
                let open = items(&pod.container()["ports"]);
                let leads =
                    open.iter().any(|open| open["name"] == *target || open["containerPort"] == *target);
                // The peer port (7083) is exempt, because a pod with the embedded store does not open that
                // port.
                assert!(
                    leads || *target == 7083,
                    "{shape}: {name} targets port {target}, which {} does not open",
                    pod.workload
                );
            }
        }
    });
}

#[test]
fn every_disruption_budget_and_network_policy_selects_a_pod() {
    for_each_release(|objects, shape| {
        let pods = objects.pods();
        let selectors = objects.of_kind("PodDisruptionBudget").map(|budget| &budget["spec"]["selector"]);
        let selectors =
            selectors.chain(objects.of_kind("NetworkPolicy").map(|policy| &policy["spec"]["podSelector"]));
        for selector in selectors {
            assert!(!selected_pods(&pods, &selector["matchLabels"]).is_empty(), "{shape}: {selector}");
        }
    });
}

#[test]
fn a_network_policy_has_an_ingress_rule_for_every_port() {
    for_each_release(|objects, shape| {
        let pods = objects.pods();
        for policy in objects.of_kind("NetworkPolicy") {
            let rules = items(&policy["spec"]["ingress"]).iter().flat_map(|rule| items(&rule["ports"]));
            let ruled: BTreeSet<String> =
                rules.map(|port| port["port"].to_string().replace('"', "")).collect();
            for pod in selected_pods(&pods, &policy["spec"]["podSelector"]["matchLabels"]) {
                let mut open = strings_at(&pod.container()["ports"], "name").into_iter();
                let forgotten = open.find(|port| !ruled.contains(*port) && *port != "peer");
                assert_eq!(forgotten, None, "{shape}: {}", pod.workload);
                assert!(
                    pod.labels["app.kubernetes.io/component"] != "node" || ruled.contains("7083"),
                    "{shape}"
                );
            }
        }
    });
}

#[test]
fn egress_is_restricted_only_on_request_and_never_for_dns_or_peers() {
    let Some(tools) = tools() else { return };
    let whole = super::support::chart_dir().join("ci/whole-values.yaml").display().to_string();
    let policies = |values: &str| {
        let objects = tools.render(&["--values", &whole, "--set", values]);
        ["node", "edge"]
            .map(|pool| objects.named("NetworkPolicy", &format!("chat-holdfast-{pool}"))["spec"].clone())
    };
    for policy in policies("networkPolicy.egress=null") {
        assert_eq!((&policy["policyTypes"], &policy["egress"]), (&json!(["Ingress"]), &Value::Null));
    }
    let [nodes, edges] = policies("networkPolicy.egress.edges[0].ports[0].port=4318");
    for (policy, expected) in [(&nodes, json!([53, 7083, 9042, 443])), (&edges, json!([53, 7083, 4318]))] {
        let ports: Value =
            items(&policy["egress"]).iter().map(|rule| rule["ports"][0]["port"].clone()).collect();
        assert_eq!((&policy["policyTypes"], ports), (&json!(["Ingress", "Egress"]), expected));
        for protocol in ["UDP", "TCP"] {
            let openshift_dns = json!({"port": 5353, "protocol": protocol});
            assert!(items(&policy["egress"][0]["ports"]).contains(&openshift_dns), "{policy}");
        }
        assert_eq!(policy["egress"][1]["to"], json!([{"podSelector": nodes["podSelector"]}]));
    }
}

/// Argo CD would report a difference if the Kubernetes API server had to fill in these defaults.
#[test]
fn the_kubernetes_defaults_are_explicit_in_http_routes() {
    let Some(tools) = tools() else { return };
    let mesh = json!({"group": "", "kind": "Service", "name": "mesh"});
    let parents = json!([{"name": "web"}, mesh]);
    let gateway = json!({"enabled": true, "parentRefs": parents, "public": {"hostnames": ["a.example.com"]}});
    let objects =
        tools.render(&["--set", "center.secretName=center", "--set-json", &format!("gateway={gateway}")]);
    let route = &objects.named("HTTPRoute", "chat-holdfast-public")["spec"];
    let web = json!({"group": "gateway.networking.k8s.io", "kind": "Gateway", "name": "web"});
    assert_eq!(route["parentRefs"], json!([web, mesh]));
    assert_eq!(route["rules"][0]["matches"], json!([{"path": {"type": "PathPrefix", "value": "/"}}]));
    let backend =
        json!({"group": "", "kind": "Service", "name": "chat-holdfast-public", "port": 7080, "weight": 1});
    assert_eq!(route["rules"][0]["backendRefs"], json!([backend]));
}

#[test]
fn routes_lead_to_services_that_exist() {
    for_each_release(|objects, shape| {
        let routed =
            objects.of_kind("HTTPRoute").map(|route| &route["spec"]["rules"][0]["backendRefs"][0]["name"]);
        let entered = objects
            .of_kind("Ingress")
            .map(|ingress| &ingress["spec"]["rules"][0]["http"]["paths"][0]["backend"]["service"]["name"]);
        for name in routed.chain(entered) {
            objects
                .named("Service", name.as_str().unwrap_or_else(|| panic!("{shape}: a route has no backend")));
        }
    });
}

#[test]
fn the_public_service_selects_edges_by_default() {
    let Some(tools) = tools() else { return };
    let whole = super::support::chart_dir().join("ci/whole-values.yaml").display().to_string();
    let leads = |more: &[&str]| {
        let objects = tools.render(&[&["--values", &whole], more].concat());
        let of = |listener: &str| {
            let service = objects.named("Service", &format!("chat-holdfast-{listener}"));
            service["spec"]["selector"]["app.kubernetes.io/component"].as_str().map(ToOwned::to_owned)
        };
        ["public", "staff", "ops"].map(|listener| of(listener).unwrap())
    };
    assert_eq!(leads(&[]), ["edge", "node", "node"]);
    assert_eq!(leads(&["--set", "edges.takeCustomers=false"]), ["node", "node", "node"]);
}
