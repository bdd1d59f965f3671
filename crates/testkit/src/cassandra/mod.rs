//! Real Apache Cassandra servers on loopback addresses, with fault injection.

mod artifacts;
mod cluster;
pub mod cql;
mod cut;
pub mod external;
pub mod nft;
pub(crate) mod ready;
mod server;
mod settings;
mod tls;

pub use artifacts::{apt_install, ensure_installed, is_root, jars, missing_prerequisite};
pub use cluster::{Cluster, KillGuard};
pub use cut::Cut;
pub use external::{CONTACT_POINTS_VARIABLE, contact_points};
pub use server::container_files;
pub use settings::{ClusterLayout, CommitLog, Compilers, Settings, Version};
