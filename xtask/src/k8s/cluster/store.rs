//! Apache Cassandra in the cluster, for tests. It has no authentication, and is removed with its namespace.

use std::process::Stdio;

use holdfast_testkit::step;

use super::{import_image, place, ready};
use crate::k8s::image::Image;

const MANIFEST: &str = include_str!("../machine/cassandra.yaml");

/// The size and namespace of the Cassandra cluster.
#[derive(Debug, clap::Args)]
pub struct Store {
    /// Number of servers: 1, or 3 for a quorum
    #[arg(long, default_value = "1", value_parser = ["1", "3"])]
    pub nodes: String,
    /// Namespace, created if missing
    #[arg(long, default_value = "default")]
    pub namespace: String,
}

impl Store {
    /// Starts Cassandra and waits until it is ready. Returns the environment setting with its contact point.
    pub fn up(&self) -> anyhow::Result<String> {
        import_image(&Image::Cassandra.build()?)?;
        let in_namespace = |arguments: &[&str]| {
            let mut kubectl = ready::kubectl(&["--namespace", &self.namespace]);
            kubectl.args(arguments).stdout(Stdio::null());
            kubectl
        };
        if !ready::kubectl(&["get", "namespace", &self.namespace])
            .stderr(Stdio::null())
            .stdout(Stdio::null())
            .status()?
            .success()
        {
            step::run("the namespace", &mut ready::kubectl(&["create", "namespace", &self.namespace]))?;
        }
        let manifest = place::state_dir().join("cassandra.yaml");
        std::fs::write(&manifest, MANIFEST.replace("%NODES%", &self.nodes))?;
        step::run("start Cassandra", in_namespace(&["apply", "--filename"]).arg(&manifest))?;
        let wait = ["rollout", "status", "statefulset/cassandra", "--timeout=240s"];
        let took = step::run("wait until it serves", &mut in_namespace(&wait))?;
        eprintln!("    ready after {:.1} s", took.as_secs_f64());
        let name = format!("cassandra.{}.svc.cluster.local:9042", self.namespace);
        Ok(format!("HOLDFAST_STORE__CASSANDRA__CONTACT_POINTS={name}"))
    }
}
