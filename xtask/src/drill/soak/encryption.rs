//! The store's key, and a search of encrypted SSTables.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Context as _;
use holdfast_testkit::cassandra::cql::Consistency;
use holdfast_testkit::step;

use super::servers::Servers;
use super::stdout_of;

const SCRIPTS: &str = "tests/interop/encryption";
/// The partition `encryption`, which has the copies of the data key.
const KEY_PARTITION: &str = "0x656e6372797074696f6e";

pub struct Encryption {
    pub key_file: PathBuf,
    python: String,
}

impl Encryption {
    /// Writes a key, and installs what the search needs.
    pub fn prepare(home: &Path) -> anyhow::Result<Self> {
        let key_file = home.join("encryption.key");
        std::fs::write(&key_file, stdout_of(Command::new("openssl").args(["rand", "-base64", "32"]))?)?;
        let python = stdout_of(Command::new(step::repo_root().join(SCRIPTS).join("run.sh")).arg("python"))?;
        Ok(Self { key_file, python: python.trim().to_owned() })
    }

    /// Those of the words that a data file has once it is decrypted. Fails if one is readable without the key.
    pub fn find_words(&self, servers: &Servers, file: &Path, words: &[&str]) -> anyhow::Result<Vec<String>> {
        let query = format!(
            "SELECT body FROM {} WHERE scope = {KEY_PARTITION}",
            servers.store.qualified_table("cluster")
        );
        let key_row = servers.store.connect()?.run(&query, Consistency::Quorum)?.concat().pop();
        let mut search = Command::new(&self.python);
        search.arg("-B").arg(step::repo_root().join(SCRIPTS).join("sstable.py")).arg(&self.key_file);
        search.arg(key_row.context("the store is not encrypted")?).arg(words.join(",")).arg(file);
        Ok(stdout_of(search.args(servers.dump_command()))?.lines().map(str::to_owned).collect())
    }
}
