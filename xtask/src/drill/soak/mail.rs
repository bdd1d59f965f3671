//! The customers' side of the email channel, on the mail servers of `tests/interop/email`.

use std::fs::File;
use std::io::{BufRead as _, BufReader, Write as _};
use std::os::unix::fs::{MetadataExt as _, fchown};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::Mutex;
use std::time::{Duration, UNIX_EPOCH};

use anyhow::Context as _;
use holdfast_testkit::api::text;
use holdfast_testkit::step;
use serde_json::Value;

use super::{clock, lock};

pub struct Mail {
    pub channels_toml: String,
    process: Child,
    root: PathBuf,
    /// The emails to customers, in order of arrival.
    customer_emails: Mutex<Vec<String>>,
}

impl Mail {
    pub fn start(binary: &Path) -> anyhow::Result<Self> {
        let mut command = Command::new(step::repo_root().join("tests/interop/email/run.sh"));
        command
            .args(["serve", "tickets"])
            .env("HOLDFAST_BIN", binary)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped());
        let (mut process, mut line) = (command.spawn()?, String::new());
        BufReader::new(process.stdout.take().context("no output")?).read_line(&mut line)?;
        let started: Value = serde_json::from_str(&line)
            .context("the mail servers did not start (packages postfix and dovecot-imapd)")?;
        let table = text(&started["table"]).to_owned();
        let root = text(&started["root"]).into();
        Ok(Self { channels_toml: table, process, root, customer_emails: Mutex::default() })
    }

    pub fn ca_file(&self) -> PathBuf {
        self.root.join("ca.pem")
    }

    /// Puts an email into a mailbox, as if it had arrived at this Unix time. `headers` include its subject.
    pub fn send(
        &self,
        (from, mailbox): (&str, &str),
        id: &str,
        headers: &str,
        body: &str,
        time: u64,
    ) -> anyhow::Result<()> {
        let draft = self.root.join(id);
        let inbox = self.root.join(format!("mail/{mailbox}/new"));
        let domain = from.rsplit('@').next().unwrap_or_default();
        let date = clock::format_time(time, "-R")?;
        let mut file = File::create(&draft)?;
        write!(
            file,
            "Authentication-Results: mx.shop.test; dmarc=pass header.from={domain}\r\nFrom: {from}\r\n\
             To: {mailbox}@shop.test\r\n{headers}\r\nDate: {date}\r\nMessage-ID: <{id}@{domain}>\r\n\r\n\
             {body}\r\n"
        )?;
        file.set_modified(UNIX_EPOCH + Duration::from_secs(time))?;
        fchown(&file, Some(inbox.metadata().context("no node has opened the mailbox")?.uid()), None)?;
        Ok(std::fs::rename(draft, inbox.join(id))?)
    }

    /// The headers of a conversation's next email. An answer has another subject, so only the id of our last
    /// email leads to its thread.
    pub fn thread_headers(&self, address: &str, number: u32) -> anyhow::Result<String> {
        let received = self.emails_to(address)?;
        let reply = format!("out:{number}:");
        let Some(last) = received.iter().rfind(|email| email.contains(&reply)) else {
            return Ok(format!("Subject: Order {number}"));
        };
        let id = last.split_once("\nMessage-ID:").and_then(|(_, rest)| rest.split_whitespace().next());
        Ok(format!("Subject: One more thing\r\nIn-Reply-To: {}", id.context("a reply has no Message-ID")?))
    }

    pub fn emails_to(&self, address: &str) -> anyhow::Result<Vec<String>> {
        let mut received = lock(&self.customer_emails);
        // Postfix creates the folder with the first email.
        let folder = std::fs::read_dir(self.root.join("mail/customers/new"));
        let mut files: Vec<_> = folder.into_iter().flatten().flatten().map(|file| file.path()).collect();
        files.sort_by_cached_key(|file| file.metadata().and_then(|file| file.modified()).ok());
        for file in files {
            received.push(std::fs::read_to_string(&file)?);
            std::fs::remove_file(file)?;
        }
        let header = format!("\nDelivered-To: {address}\n");
        Ok(received.iter().filter(|email| email.contains(&header)).cloned().collect())
    }
}

impl Drop for Mail {
    fn drop(&mut self) {
        // Waiting closes its standard input, which stops the servers.
        let _ = self.process.wait();
    }
}
