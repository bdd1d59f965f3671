//! `holdfast channel try`: checks a channel from its credentials to the receipt of a reply, and names the fix
//! for each step that fails.

use std::sync::Arc;
use std::time::Duration;

use clap::{Args, Subcommand};
use holdfast_integrations::channels::setup::{TemplateTable, test_phrase};
use holdfast_runtime::{Runtime, SystemRuntime};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

use super::Remote;
use super::remote::{NodeClient, block_on};
use crate::exit::Exit;
use crate::ops::channels::{AccountCheck, CheckRequest, TestProgress, TestRequest, WebhookSetup};

const POLL_INTERVAL: Duration = Duration::from_millis(250);
/// Time for the provider to accept the reply, and again for its receipt.
const REPLY_TIMEOUT: Duration = Duration::from_secs(30);

/// Subcommands of `channel`.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Check a channel's credentials and webhook, then exchange a test message with your phone.
    Try(Try),
}

const HELP: &str = "\
Examples:
  holdfast channel try wa               # Check, wait for a test message, and reply
  holdfast channel try wa --wait 0      # Only check, and print the webhook settings and templates
  holdfast channel try tg --register    # First register the webhook at Telegram

The channel must be in the active configuration. The command prints a phrase for you to send, and replies
only to that phrase, so it is safe on a channel that customers use. It requires the role admin, and exits
with 1 if a step fails.";

/// Options of `channel try`.
#[derive(Debug, Args)]
#[command(after_help = HELP)]
pub struct Try {
    /// The NAME of a [channel.NAME] table
    name: String,
    /// First set the webhook at Telegram, replacing the current one, or subscribe the Meta app to the account
    #[arg(long)]
    register: bool,
    /// Seconds to wait for the test message; 0 skips the test
    #[arg(long, value_name = "SECONDS", default_value_t = 300, value_parser = clap::value_parser!(u64).range(..=3_600))]
    wait: u64,
    #[command(flatten)]
    node: Remote,
}

struct ChannelTrial {
    node: NodeClient,
    runtime: Arc<dyn Runtime>,
    ops_path: String,
    has_failed: bool,
}

/// Runs a subcommand of `channel`.
pub fn run(Command::Try(options): &Command) -> anyhow::Result<Exit> {
    block_on(async {
        let path = format!("/channels/{}", utf8_percent_encode(&options.name, NON_ALPHANUMERIC));
        let mut trial = ChannelTrial {
            node: NodeClient::from_options(&options.node)?,
            runtime: SystemRuntime::start(),
            ops_path: path,
            has_failed: false,
        };
        let checked = trial.check(options).await?;
        if checked.is_usable && options.wait > 0 {
            trial.exchange(&checked, Duration::from_secs(options.wait)).await?;
        }
        Ok(if trial.has_failed { Exit::Failed } else { Exit::Success })
    })
}

impl ChannelTrial {
    fn report(&mut self, text: &str, fix: Option<&str>) {
        self.has_failed |= fix.is_some();
        match fix {
            None => println!("ok    {text}"),
            Some(fix) => println!("FAIL  {text}\n      Fix: {fix}"),
        }
    }

    async fn check(&mut self, options: &Try) -> anyhow::Result<AccountCheck> {
        let request = CheckRequest { register: options.register };
        let mut checked: AccountCheck = self.node.post(&format!("{}/check", self.ops_path), &request).await?;
        checked.probe_webhook().await;
        checked.findings.iter().for_each(|(text, fix)| self.report(text, fix.as_deref()));
        checked.webhook.iter().for_each(print_setup);
        print!("{}", templates_as_toml(&options.name, &checked));
        Ok(checked)
    }

    async fn exchange(&mut self, checked: &AccountCheck, wait: Duration) -> anyhow::Result<()> {
        let mut request = TestRequest { phrase: test_phrase(self.runtime.random()), since: None };
        request.since = Some(self.poll(&request, Duration::ZERO, |_| true).await?.now);
        println!("\nSend this message to the channel within {} seconds: {}", wait.as_secs(), request.phrase);
        let mut progress = self.poll(&request, wait, |progress| progress.session.is_some()).await?;
        if let Some(session) = progress.session.clone() {
            self.report(&format!("The message arrived in conversation {session}."), None);
            progress = self.poll(&request, REPLY_TIMEOUT, |it| it.sent || it.failure.is_some()).await?;
        }
        if progress.sent {
            self.report("The provider accepted the reply.", None);
        }
        if progress.sent && checked.receipts {
            progress =
                self.poll(&request, REPLY_TIMEOUT, |it| it.receipt.is_some() || it.failure.is_some()).await?;
        }
        match (progress.problem(checked), &progress.receipt) {
            (Some(problem), _) => self.report(&problem.text, problem.fix.as_deref()),
            (None, Some(receipt)) => {
                self.report(&format!("The provider reported the reply as {receipt}."), None)
            }
            (None, None) => {
                println!("      This channel sends no receipts, so check that the reply is on your phone.")
            }
        }
        Ok(())
    }

    /// The first progress that satisfies `is_done`, or the last one within `timeout`.
    async fn poll(
        &self,
        request: &TestRequest,
        timeout: Duration,
        is_done: impl Fn(&TestProgress) -> bool,
    ) -> anyhow::Result<TestProgress> {
        let clock = || Duration::from_nanos(self.runtime.monotonic_nanos());
        let deadline = clock() + timeout;
        loop {
            let progress: TestProgress = self.node.post(&format!("{}/test", self.ops_path), request).await?;
            if is_done(&progress) || clock() >= deadline {
                return Ok(progress);
            }
            self.runtime.sleep(POLL_INTERVAL).await;
        }
    }
}

fn print_setup(webhook: &WebhookSetup) {
    println!("\n{}\n  Webhook URL:   {}", webhook.instructions, webhook.url);
    webhook.verify_token.iter().for_each(|token| println!("  Verify token:  {token}"));
    if !webhook.fields.is_empty() {
        println!("  Subscribe to:  {}", webhook.fields.join(", "));
    }
}

fn templates_as_toml(channel: &str, checked: &AccountCheck) -> String {
    let mut toml = String::new();
    for TemplateTable { key, name, language, text, parameters, header } in checked.template_tables() {
        let [channel, key] = [channel, &key].map(toml_edit::Key::new);
        let [name, language, text] = [name, language, text].map(|value| toml::Value::from(value.as_str()));
        toml += &format!(
            "\n[channel.{channel}.template.{key}]\nname = {name}\nlanguage = {language}\ntext = {text}\n"
        );
        if !parameters.is_empty() {
            toml += &format!("parameters = {}\n", toml::Value::from(parameters));
        }
        if let Some(header) = header {
            let header = toml::Value::from(header);
            toml += &format!("header = {header}\nheader_url = \"\"    # enter the public URL of the file\n");
        }
    }
    if toml.is_empty() {
        toml
    } else {
        format!("\n# Approved templates, to add to the configuration:\n{toml}")
    }
}
