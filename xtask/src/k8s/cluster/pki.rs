//! Who is who in a cluster: one authority, a certificate for each program and node, and what they need to find the API server.
//! Made for one cluster, gone with it.

use std::path::PathBuf;

use holdfast_testkit::{cluster, tls};
use rcgen::{CertificateParams, DnType, ExtendedKeyUsagePurpose, KeyPair, KeyUsagePurpose};
use serde_json::json;

use super::place::{CONTROL, DOOR, KUBERNETES, address, folder, name};

/// Whoever is in this group may do everything.
const MASTERS: &str = "system:masters";

fn file(name: &str) -> PathBuf {
    folder().join("pki").join(name)
}

fn write(name: &str, text: &str) -> anyhow::Result<()> {
    cluster::tls::write(&file(name), text)
}

/// Makes everything for a cluster of so many nodes.
pub fn make(nodes: u8) -> anyhow::Result<()> {
    std::fs::create_dir_all(file(""))?;
    let authority = Authority::new()?;
    authority.sign("apiserver", ("kube-apiserver", None), &served())?;
    authority.sign("front-proxy", ("front-proxy", None), &[])?;
    authority.sign("admin", ("admin", Some(MASTERS)), &[])?;
    show("admin", "admin", &format!("127.0.0.1:{DOOR}"))?;
    let inside = format!("{CONTROL}:6443");
    show("admin-inside", "admin", &inside)?;
    for program in ["kube-controller-manager", "kube-scheduler", "kube-proxy"] {
        authority.sign(program, (&format!("system:{program}"), None), &[])?;
        show(program, program, &inside)?;
    }
    for node in (1..=nodes).map(|node| (name(node), address(node))) {
        let names = [node.0.clone(), node.1];
        authority.sign(&node.0, (&format!("system:node:{}", node.0), Some("system:nodes")), &names)?;
        show(&node.0, &node.0, &inside)?;
    }
    // Signs the tokens of pods.
    let accounts = KeyPair::generate()?;
    write("accounts.key", &accounts.serialize_pem())?;
    write("accounts.pub", &accounts.public_key_pem())
}

/// What the API server is called, by anybody.
fn served() -> Vec<String> {
    let inside = [
        "kubernetes",
        "kubernetes.default",
        "kubernetes.default.svc",
        "kubernetes.default.svc.cluster.local",
    ];
    inside.into_iter().chain(["localhost", "127.0.0.1", CONTROL, KUBERNETES]).map(ToOwned::to_owned).collect()
}

/// Says how a program finds the API server, and who it is there.
fn show(name: &str, who: &str, server: &str) -> anyhow::Result<()> {
    let cluster = json!({"server": format!("https://{server}"), "certificate-authority": file("ca.pem")});
    let user =
        json!({"client-certificate": file(&format!("{who}.pem")), "client-key": file(&format!("{who}.key"))});
    let config = json!({
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": "holdfast",
        "clusters": [{"name": "holdfast", "cluster": cluster}],
        "users": [{"name": who, "user": user}],
        "contexts": [{"name": "holdfast", "context": {"cluster": "holdfast", "user": who}}],
    });
    write(&format!("{name}.json"), &config.to_string())
}

struct Authority(tls::Authority);

impl Authority {
    fn new() -> anyhow::Result<Self> {
        let authority = tls::Authority::generate()?;
        write("ca.pem", &authority.certificate.pem())?;
        write("ca.key", &authority.key_pem())?;
        Ok(Self(authority))
    }

    /// A certificate for somebody of a group, who is reached by `names`.
    fn sign(&self, file: &str, (who, group): (&str, Option<&str>), names: &[String]) -> anyhow::Result<()> {
        let mut params = CertificateParams::new(names.to_vec())?;
        params.distinguished_name = rcgen::DistinguishedName::new();
        params.distinguished_name.push(DnType::CommonName, who);
        if let Some(group) = group {
            params.distinguished_name.push(DnType::OrganizationName, group);
        }
        params.key_usages = vec![KeyUsagePurpose::DigitalSignature];
        params.extended_key_usages =
            vec![ExtendedKeyUsagePurpose::ServerAuth, ExtendedKeyUsagePurpose::ClientAuth];
        let issued = self.0.sign(&params)?;
        write(&format!("{file}.key"), &issued.signing_key.serialize_pem())?;
        write(&format!("{file}.pem"), &issued.cert.pem())
    }
}

#[cfg(test)]
mod tests {
    use std::net::IpAddr;

    use super::*;

    #[test]
    fn the_api_server_is_called_by_names_and_addresses() {
        let (addresses, names): (Vec<_>, Vec<_>) =
            served().into_iter().partition(|name| name.parse::<IpAddr>().is_ok());
        assert_eq!(addresses, ["127.0.0.1", "10.89.0.1", "10.96.0.1"]);
        assert_eq!(names.len(), 5);
    }
}
