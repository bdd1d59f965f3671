//! Values for corporate networks: secret files, a company CA, a proxy, an IAM role, shared volumes and
//! uploads.

use serde_json::Value;

use super::support::{Objects, Pod, chart_dir, items, strings_at, tools};

const CLUSTER_VALUES: &str =
    "store=cassandra,cassandra.contactPoints={db},cassandra.datacenter=dc1,center.secretName=center";

fn corporate() -> Option<Objects> {
    let values = chart_dir().join("ci/corporate-values.yaml");
    Some(tools()?.render(&["--values", values.to_str()?]))
}

fn variable<'a>(pod: &Pod<'a>, name: &str) -> Option<&'a str> {
    items(&pod.container()["env"]).iter().find(|set| set["name"] == name)?["value"].as_str()
}

/// The volume at a path. It must be mounted whole, because Kubernetes does not update a `subPath` mount.
fn volume_at<'a>(pod: &Pod<'a>, path: &str) -> Option<&'a Value> {
    let mounts = items(&pod.container()["volumeMounts"]);
    let mount = mounts.iter().find(|mount| mount["mountPath"] == path && mount["subPath"].is_null())?;
    items(&pod.spec["volumes"]).iter().find(|volume| volume["name"] == mount["name"])
}

fn pods<'a>(objects: &'a Objects, component: &str) -> Vec<Pod<'a>> {
    objects.pods().into_iter().filter(|pod| pod.labels["app.kubernetes.io/component"] == component).collect()
}

#[test]
fn nodes_get_secrets_a_role_and_shared_files_and_edges_do_not() {
    let Some(objects) = corporate() else { return };
    let nodes = pods(&objects, "node");
    assert_eq!(nodes.len(), 2, "nodes and learners");
    for pod in &nodes {
        let source = |name| variable(pod, name).and_then(|path| volume_at(pod, path)).expect(name);
        assert_eq!(source("HOLDFAST_SECRETS__DIRECTORY")["secret"]["secretName"], "holdfast-secrets");
        assert_eq!(source("HOLDFAST_FILES__URL")["persistentVolumeClaim"]["claimName"], "holdfast-files");
        assert_eq!(variable(pod, "HOLDFAST_MESSAGING__PUBLIC_URL"), Some("https://chat.example.com"));
        assert!(variable(pod, "AWS_REGION").is_some() && volume_at(pod, "/run/clamav").is_some());
        assert_eq!(pod.container()["envFrom"][0]["secretRef"]["name"], "more-variables");
        let account =
            objects.named("ServiceAccount", pod.spec["serviceAccountName"].as_str().expect("an account"));
        assert!(account["metadata"]["annotations"]["eks.amazonaws.com/role-arn"].is_string());
    }
    let edge = &pods(&objects, "edge")[0];
    assert_eq!((variable(edge, "TZ"), variable(edge, "AWS_REGION")), (Some("UTC"), None));
    assert!(
        !strings_at(&edge.spec["volumes"], "name").contains(&"secrets")
            && edge.spec["serviceAccountName"].is_null()
    );
}

#[test]
fn nodes_and_edges_trust_the_company_ca_and_use_the_proxy() {
    let Some(objects) = corporate() else { return };
    for pod in pods(&objects, "node").iter().chain(&pods(&objects, "edge")) {
        let (own, public) =
            variable(pod, "SSL_CERT_DIR").and_then(|list| list.split_once(':')).expect("two paths");
        assert_eq!(volume_at(pod, own).expect("it is mounted")["configMap"]["name"], "company-ca");
        assert_eq!(public, "/etc/ssl/certs");
        assert_eq!(variable(pod, "HTTPS_PROXY"), Some("http://proxy.example.com:3128"));
        assert!(
            variable(pod, "NO_PROXY")
                .is_some_and(|hosts| hosts.ends_with(".cluster.local,.corp.example.com"))
        );
    }
    let service = &objects.named("Service", "chat-holdfast-public")["spec"];
    assert_eq!([&service["sessionAffinity"], &service["externalTrafficPolicy"]], ["ClientIP", "Local"]);
}

#[test]
fn an_account_works_without_a_cluster_and_may_exist_already() {
    let Some(tools) = tools() else { return };
    // With its own password, a demo has no Job that generates one.
    let single =
        tools.render(&["--set", "serviceAccount.annotations.role=chat,center.passwordSecretName=ours"]);
    assert_eq!(pods(&single, "node")[0].spec["serviceAccountName"], "chat-holdfast-node");
    assert_eq!((single.of_kind("ServiceAccount").count(), single.of_kind("Role").count()), (1, 0));
    let existing = tools.render(&["--set", CLUSTER_VALUES, "--set", "serviceAccount.name=ours"]);
    assert_eq!(existing.of_kind("ServiceAccount").count(), 0);
    assert_eq!(existing.named("RoleBinding", "chat-holdfast-node")["subjects"][0]["name"], "ours");
}

#[test]
fn a_directory_for_files_is_accepted_on_a_shared_volume() {
    let Some(tools) = tools() else { return };
    let shared = "settings.files.url=/srv/files,extraVolumes[0].name=nfs,extraVolumes[0].nfs.server=nas,\
                  extraVolumes[0].nfs.path=/chat,extraVolumeMounts[0].name=nfs,extraVolumeMounts[0].mountPath=/srv";
    let objects = tools.render(&["--set", CLUSTER_VALUES, "--set", shared]);
    assert_eq!(volume_at(&pods(&objects, "node")[0], "/srv").expect("it is mounted")["nfs"]["server"], "nas");
}

#[test]
fn an_ingress_forwards_uploads() {
    let Some(tools) = tools() else { return };
    let ingress =
        "center.secretName=c,ingress.enabled=true,ingress.public.host=a.example,ingress.staff.host=b.example";
    for (more, expected) in [
        ("ingress.className=nginx", "100m"),
        ("ingress.maxBodySize=0", "0"),
        ("ingress.annotations.nginx\\.ingress\\.kubernetes\\.io/proxy-body-size=2g", "2g"),
    ] {
        let objects = tools.render(&["--set", ingress, "--set", more]);
        for name in ["chat-holdfast-public", "chat-holdfast-staff"] {
            let annotations = &objects.named("Ingress", name)["metadata"]["annotations"];
            assert_eq!(annotations["nginx.ingress.kubernetes.io/proxy-body-size"], expected, "{more}");
        }
    }
}

#[test]
fn a_proxy_from_extra_variables_keeps_the_exclusions_and_a_password_is_not_rendered() {
    let Some(tools) = tools() else { return };
    let proxy = "extraEnv[0].name=HTTPS_PROXY,extraEnv[0].value=http://proxy:3128";
    let objects = tools.render(&["--set", proxy]);
    assert!(variable(&pods(&objects, "node")[0], "NO_PROXY").is_some_and(|hosts| hosts.contains(".svc")));
    let rejected = tools.manifests("helm4", &chart_dir(), &["--set", "proxy.url=http://u:p@proxy:3128"]);
    assert!(rejected.is_err_and(|error| error.contains("proxy.url has a password")));
}
