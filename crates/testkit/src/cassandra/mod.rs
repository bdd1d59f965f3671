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

pub use artifacts::{apt, ensure, is_root, jars, missing};
pub use cluster::{Cluster, Guard};
pub use cut::Cut;
pub use external::{VARIABLE, named};
pub use server::packed;
pub use settings::{ClusterLayout, CommitLog, Compilers, Settings, Version};
