//! A web customer who uses the client library, in a Node.js process.

use std::io::{BufRead as _, BufReader, Lines};
use std::process::{Child, ChildStdout, Command, Stdio};

use anyhow::Context as _;
use holdfast_testkit::step;
use serde_json::Value;

use super::Soak;

pub struct Client {
    process: Child,
    output: Lines<BufReader<ChildStdout>>,
}

impl Client {
    /// Starts a chat with a question. `number` selects the first node.
    pub fn start(soak: &Soak, number: u32, question: &str) -> anyhow::Result<Self> {
        let nodes = &soak.cluster.0.plan.nodes;
        let mut urls: Vec<_> = nodes.iter().map(|slot| format!("http://{}", slot.public())).collect();
        urls.rotate_left(number as usize % nodes.len());
        let mut command = Command::new("node");
        command
            .arg(step::repo_root().join("tests/browser/client/customer.mjs"))
            .args(["web", question])
            .args(urls);
        let mut process = command.stdin(Stdio::null()).stdout(Stdio::piped()).spawn()?;
        let output = BufReader::new(process.stdout.take().context("no output")?).lines();
        Ok(Self { process, output })
    }

    /// Waits for its next result: first the session and token, and after the close the word of each message.
    pub fn read(&mut self) -> anyhow::Result<Value> {
        Ok(serde_json::from_str(&self.output.next().context("the library's client has exited")??)?)
    }
}

impl Drop for Client {
    fn drop(&mut self) {
        // It may have exited already.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}
