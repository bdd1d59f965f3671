//! Three releases describe one cluster.

use serde_json::{Value, json};

use super::support::{Objects, Tools, chart_dir, items, tools};

fn render(tools: &Tools, values: &str) -> Result<Objects, String> {
    let file = chart_dir().join("ci/site-values.yaml").display().to_string();
    tools
        .manifests("helm4", &chart_dir(), &["--values", &file, "--set", values])
        .map(|text| Objects::parse(&text))
}

fn setting<'a>(workload: &'a Value, path: &str) -> &'a str {
    let name = ["HOLDFAST", &path.replace('.', "__").to_uppercase()].join("_");
    let variables = items(&workload["spec"]["template"]["spec"]["containers"][0]["env"]);
    variables
        .iter()
        .find(|variable| variable["name"] == name)
        .and_then(|it| it["value"].as_str())
        .expect(path)
}

#[test]
fn the_sites_agree_on_the_cluster_and_each_has_one_voter() {
    let Some(tools) = tools() else { return };
    let egress = "networkPolicy.egress.enabled=true,networkPolicy.egress.nodes[0].ports[0].port=9042";
    let mut seeds = Vec::new();
    let mut advertised = Vec::new();
    for site in ["east", "north", "west"] {
        let objects = render(&tools, &format!("site.name={site},{egress}")).unwrap();
        let object = |kind, suffix: &str| objects.named(kind, &format!("holdfast-{site}{suffix}"));
        let nodes = object("StatefulSet", "");
        assert_eq!(nodes["spec"]["replicas"], 2);
        for workload in [nodes, object("Deployment", "-edge")] {
            let paths = ["cluster.name", "node.zone", "cluster.round_trip", "listen.peer.tls_name"];
            assert_eq!(
                paths.map(|path| setting(workload, path)),
                ["holdfast", site, "20ms", "holdfast-peers"]
            );
        }
        assert_eq!(setting(nodes, "cluster.electorate"), "holdfast-east-0,holdfast-north-0,holdfast-west-0");
        seeds.push(setting(nodes, "cluster.join").to_owned());
        let first = format!("holdfast-{site}-0");
        advertised.push(setting(nodes, "cluster.advertise").replace("$(HOLDFAST_NODE__NAME)", &first));

        assert_eq!(object("Certificate", "-peer")["spec"]["dnsNames"], json!(["holdfast-peers"]));
        assert_eq!(object("Issuer", "-peer")["spec"]["ca"]["secretName"], "holdfast-peer-ca");
        assert_eq!(objects.of_kind("Issuer").count(), 1, "no site creates its own CA");
        let network = json!({"ipBlock": {"cidr": "10.3.0.0/16"}});
        let [node, edge] = ["-node", "-edge"].map(|pool| &object("NetworkPolicy", pool)["spec"]);
        for peers in [&node["ingress"][3]["from"], &node["egress"][1]["to"], &edge["egress"][1]["to"]] {
            assert!(items(peers).contains(&network), "{peers}");
        }
        let relabeling = &object("ServiceMonitor", "")["spec"]["endpoints"][0]["relabelings"][0];
        assert_eq!(relabeling["replacement"], "holdfast");
    }
    assert_eq!(seeds, vec![advertised.join(","); 3]);
}

#[test]
fn an_incomplete_site_is_rejected() {
    let Some(tools) = tools() else { return };
    let incomplete = "site.name=south,site.roundTrip=,site.cidrs=null,site.caSecretName=,nodes.votes=5";
    for (values, expected) in [
        (
            incomplete,
            &["three sites", "site.roundTrip", "site.cidrs", "site.caSecretName", "nodes.votes"][..],
        ),
        ("site.name=", &["site.name is missing"]),
        ("site.roundTrip=1s", &["roundTrip"]),
    ] {
        let Err(error) = render(&tools, values) else { panic!("{values} was accepted") };
        assert!(expected.iter().all(|text| error.contains(text)), "{values}: {error}");
    }
}
