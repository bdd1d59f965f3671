//! Tests that the chart rejects invalid values before Helm creates any object. Each error must state the fix.

use super::support::{chart_dir, tools};

const CLUSTER_VALUES: &str =
    "store=cassandra,cassandra.contactPoints={db},cassandra.datacenter=dc1,center.secretName=center";

/// Invalid overrides to apply on top of `CLUSTER_VALUES`, each with the expected error.
const INVALID_CLUSTER_VALUES: [(&str, &str); 46] = [
    ("trial.enabled=true", "it runs its own Cassandra"),
    ("canary.enabled=true", "drill.secretName is missing"),
    ("canary.enabled=true,drill.secretName=drill,tls.ops.secretName=ops", "does not support tls.ops"),
    ("canary.enabled=true,drill.secretName=drill,tls.public.secretName=web", "publicUrl is missing"),
    ("encryption.secretname=key", "secretname"),
    ("encryption.vault.key=chat", "encryption.vault needs url"),
    (
        "encryption.vault.url=https://vault,encryption.vault.key=a,encryption.vault.role=a,encryption.vault.secretName=a",
        "role needs no token",
    ),
    ("encryption.secretName=key,encryption.vault.key=chat", "set either encryption.secretName"),
    ("cassandra.contactPoints=null", "cassandra.contactPoints is missing"),
    ("cassandra.datacenter=", "nodetool status"),
    ("center.secretName=", "kubectl create secret generic holdfast-center --from-file=center.toml"),
    ("center.demo=true", "either demo or secretName"),
    ("stop.notice=60", "stop.notice must be shorter"),
    ("edges.enabled=true", "openssl rand -hex 32"),
    ("edges.enabled=true,edges.secretName=edge,tls.peer.from=none", "edges require certificates"),
    ("settings.decision_log.replicated=false", "replicated must be true"),
    ("nodes.persistence.enabled=false", "would lose its decision log"),
    (
        "edges.enabled=true,edges.secretName=edge,tls.peer.from=secret,tls.peer.secretName=a",
        "tls.peer.edgeSecretName",
    ),
    ("tls.peer.from=secret", "tls.peer.secretName is missing"),
    ("tls.public.names={chat.example.com}", "tls.issuerRef is missing"),
    ("gateway.enabled=true", "gateway.parentRefs is missing"),
    ("nodes.votes=4", "votes"),
    ("nodes.replicas=0", "replicas"),
    ("nodes.replicas=1,nodes.requireQuorum=true", "a quorum needs at least 2 nodes"),
    ("nodes.replicas=2,nodes.votes=5,nodes.requireQuorum=true", "a quorum needs at least 3 nodes"),
    ("jobs.podLabels.pool=nodes", "selectors use the label pool"),
    ("services.staff.loadBalancerSourceRanges={10.0.0.0/8}", "require the type LoadBalancer"),
    ("drill.most=2s", "most"),
    ("nodes.persistence.size=8G", "size"),
    ("settings.stop.deadline=3s", "stop"),
    ("drill.enabled=true", "kubectl create secret generic holdfast-drill"),
    ("drill.enabled=true,drill.secretName=drill,tls.ops.secretName=ops", "does not support TLS"),
    ("drill.scenarios={drown}", "scenarios"),
    ("settings.files.url=/var/lib/holdfast/files", "a directory inside each pod"),
    (
        "settings.files.url=/srv2,extraVolumes[0].name=a,extraVolumeMounts[0].name=a,extraVolumeMounts[0].mountPath=/srv",
        "a directory inside each pod",
    ),
    ("settings.files.url=s3://a,files.existingClaim=b", "either files.existingClaim or"),
    ("settings.export.url=s3://a,export.existingClaim=b", "either export.existingClaim or"),
    ("services.public.externalTrafficPolicy=Local", "requires the type NodePort or LoadBalancer"),
    ("serviceAccount.name=a,serviceAccount.annotations.b=c", "either name or annotations"),
    ("networkPolicy.egress.enabled=true", "could not reach Cassandra"),
    ("networkPolicy.egress.enabled=true,networkPolicy.enabled=false", "requires networkPolicy.enabled"),
    ("monitoring.rules.enabled=true,monitoring.rules.overrides.Typo.for=1m", "unknown alert Typo"),
    (
        "monitoring.rules.enabled=true,monitoring.rules.overrides.HoldfastAbsent.threshold=1",
        "has no threshold",
    ),
    ("monitoring.rules.overrides.HoldfastSearchBehind.threshold=high", "threshold"),
    (
        "monitoring.rules.enabled=true,monitoring.rules.overrides.HoldfastUndeliverable.threshold=20",
        "must be below 1",
    ),
    (
        "monitoring.rules.enabled=true,monitoring.rules.overrides.HoldfastAbsent.labels.my-team=a",
        "label name",
    ),
];

/// Invalid overrides of the default values, each with the expected error.
const INVALID_SINGLE_NODE_VALUES: [(&str, &str); 8] = [
    ("nodes.replicas=3", "the embedded store supports only one node"),
    ("learners.enabled=true", "need a cluster of nodes"),
    ("drill.enabled=true,drill.secretName=drill", "failover requires several nodes"),
    ("cassandra.contactPoints={db}", "store is embedded"),
    ("replicas=3", "replicas"),
    ("image.digest=latest", "digest"),
    ("store=postgres", "store"),
    ("settings.create.per_adress=1", "per_adress"),
];

#[test]
fn the_error_for_an_invalid_value_states_the_fix() {
    let Some(tools) = tools() else { return };
    let refused = |base: &[&str], (values, expected): (&str, &str)| {
        for helm in ["helm3", "helm4"] {
            let given = [base, &["--set", values]].concat();
            match tools.manifests(helm, &chart_dir(), &given) {
                Ok(_) => panic!("{helm}: {values} was accepted"),
                Err(output) => assert!(output.contains(expected), "{helm}: {values}: {output}"),
            }
        }
    };
    INVALID_CLUSTER_VALUES.iter().for_each(|case| refused(&["--set", CLUSTER_VALUES], *case));
    INVALID_SINGLE_NODE_VALUES.iter().for_each(|case| refused(&[], *case));
}

#[test]
fn all_errors_are_reported_together() {
    let Some(tools) = tools() else { return };
    let output = tools
        .manifests("helm4", &chart_dir(), &["--set", "store=cassandra"])
        .expect_err("rendering must fail without the required values");
    for missing in ["cassandra.contactPoints", "cassandra.datacenter", "center.secretName"] {
        assert!(output.contains(missing), "{missing}: {output}");
    }
}

#[test]
fn every_service_in_the_install_notes_exists() {
    let Some(tools) = tools() else { return };
    super::support::for_each_example(|shape| {
        let path = chart_dir().display().to_string();
        let install = ["install", "chat", &path, "--namespace", "talk", "--dry-run=client"];
        let output = tools.run("helm4", &[&install[..], shape].concat()).expect("a dry run");
        let notes = output.split("NOTES:").nth(1).expect("notes");
        let objects = tools.render(shape);
        let named: Vec<&str> =
            notes.split("svc/").skip(1).filter_map(|rest| rest.split(' ').next()).collect();
        assert!(named.len() >= 3, "{notes}");
        for service in named {
            objects.named("Service", service);
        }
    });
}
