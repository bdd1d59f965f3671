//! Shared support for the end-to-end tests: nodes, customers, agents, sockets and waiting.

pub mod agent;
pub mod customer;
pub mod desk;
pub mod http;
pub mod in_process;
pub mod large;
pub mod node;
pub mod partial;
pub mod provider;
pub mod socket;
pub mod tunnel;
pub mod wait;

use std::path::Path;

pub use agent::Agent;
pub use customer::Customer;
pub use desk::Shell;
pub use node::Node;
pub use socket::Socket;

/// The path of the binary under test. Set `HOLDFAST_BIN` to use another binary, for example to confirm that a
/// test fails without a fix, or to record test fixtures with a released binary
/// (`docs/development/releasing.md`).
pub fn binary() -> String {
    std::env::var("HOLDFAST_BIN").unwrap_or_else(|_| env!("CARGO_BIN_EXE_holdfast").to_owned())
}

pub fn copy_directory(from: &Path, to: &Path) {
    std::fs::create_dir_all(to).expect("creating the directory must succeed");
    for entry in std::fs::read_dir(from).expect("a directory") {
        let entry = entry.expect("an entry");
        let to = to.join(entry.file_name());
        if entry.path().is_dir() {
            copy_directory(&entry.path(), &to);
        } else {
            std::fs::copy(entry.path(), to).expect("copying the file must succeed");
        }
    }
}
