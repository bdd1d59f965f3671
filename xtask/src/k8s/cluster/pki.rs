//! The cluster's certificate authority, and a certificate and kubeconfig for each component and node. All of
//! these files are generated for each new cluster.

use std::path::PathBuf;

use holdfast_testkit::{cluster, tls};
use rcgen::{CertificateParams, DnType, ExtendedKeyUsagePurpose, KeyPair, KeyUsagePurpose};
use serde_json::json;

use super::place::{API_PORT, API_SERVICE_IP, CONTROL_PLANE_IP, node_address, node_name, state_dir};

const ADMIN_GROUP: &str = "system:masters";

fn pki_path(name: &str) -> PathBuf {
    state_dir().join("pki").join(name)
}

fn write(name: &str, text: &str) -> anyhow::Result<()> {
    cluster::tls::write_private(&pki_path(name), text)
}

/// Generates all keys, certificates and kubeconfigs for `nodes` nodes.
pub fn generate(nodes: u8) -> anyhow::Result<()> {
    std::fs::create_dir_all(pki_path(""))?;
    let authority = Authority::new()?;
    authority.sign("apiserver", "kube-apiserver", None, &server_names())?;
    authority.sign("front-proxy", "front-proxy", None, &[])?;
    authority.sign("admin", "admin", Some(ADMIN_GROUP), &[])?;
    write_kubeconfig("admin", "admin", &format!("127.0.0.1:{API_PORT}"))?;
    let inside = format!("{CONTROL_PLANE_IP}:6443");
    write_kubeconfig("admin-inside", "admin", &inside)?;
    for program in ["kube-controller-manager", "kube-scheduler", "kube-proxy"] {
        authority.sign(program, &format!("system:{program}"), None, &[])?;
        write_kubeconfig(program, program, &inside)?;
    }
    for node in (1..=nodes).map(|node| (node_name(node), node_address(node))) {
        let names = [node.0.clone(), node.1];
        authority.sign(&node.0, &format!("system:node:{}", node.0), Some("system:nodes"), &names)?;
        write_kubeconfig(&node.0, &node.0, &inside)?;
    }
    // The key that signs service account tokens.
    let accounts = KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256)?;
    write("accounts.key", &accounts.serialize_pem())?;
    write("accounts.pub", &accounts.public_key_pem())
}

fn server_names() -> Vec<String> {
    let inside = [
        "kubernetes",
        "kubernetes.default",
        "kubernetes.default.svc",
        "kubernetes.default.svc.cluster.local",
    ];
    inside
        .into_iter()
        .chain(["localhost", "127.0.0.1", CONTROL_PLANE_IP, API_SERVICE_IP])
        .map(ToOwned::to_owned)
        .collect()
}

/// Writes the kubeconfig `name`, which connects to `server` with the certificate of the user `user_name`.
fn write_kubeconfig(name: &str, user_name: &str, server: &str) -> anyhow::Result<()> {
    let cluster = json!({"server": format!("https://{server}"), "certificate-authority": pki_path("ca.pem")});
    let user = json!({"client-certificate": pki_path(&format!("{user_name}.pem")), "client-key": pki_path(&format!("{user_name}.key"))});
    let config = json!({
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": "holdfast",
        "clusters": [{"name": "holdfast", "cluster": cluster}],
        "users": [{"name": user_name, "user": user}],
        "contexts": [{"name": "holdfast", "context": {"cluster": "holdfast", "user": user_name}}],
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

    /// Issues a certificate for a user and an optional group, with `names` as its subject alternative names.
    fn sign(&self, file: &str, user_name: &str, group: Option<&str>, names: &[String]) -> anyhow::Result<()> {
        let mut params = CertificateParams::new(names.to_vec())?;
        params.distinguished_name = rcgen::DistinguishedName::new();
        params.distinguished_name.push(DnType::CommonName, user_name);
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
    fn the_api_server_certificate_has_names_and_addresses() {
        let (addresses, names): (Vec<_>, Vec<_>) =
            server_names().into_iter().partition(|name| name.parse::<IpAddr>().is_ok());
        assert_eq!(addresses, ["127.0.0.1", "10.89.0.1", "10.96.0.1"]);
        assert_eq!(names.len(), 5);
    }
}
