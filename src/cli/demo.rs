//! The demo contact center, and the greeting that `serve --demo` prints. The demo's passwords are public, so
//! the demo must not serve real customers.

use std::path::PathBuf;

use clap::Args;
use holdfast_base::types::Time;
pub use holdfast_sample_data::DEMO_CENTER as CENTER;

use crate::addresses::Addresses;

/// Standard responses of the demo.
pub const DEMO_RESPONSES: &str = include_str!("../../config/demo-responses.toml");

/// The options of `serve` that generate history.
#[derive(Clone, Debug, Default, Args)]
pub struct SampleOptions {
    /// Like --demo, but first fill an empty store with generated conversations, agent activity and contacts
    #[arg(long, conflicts_with = "center")]
    pub sample_data: bool,
    /// Like --demo, but also add a team inbox with a dozen conversations to a new store
    #[arg(long, conflicts_with = "center")]
    pub sample_inbox: bool,
    /// A TOML file with further tables for the configuration of --sample-inbox, such as a mailbox
    #[arg(long, value_name = "FILE", requires = "sample_inbox")]
    pub sample_tables: Option<PathBuf>,
    /// The number of generated conversations
    #[arg(long, value_name = "COUNT", default_value_t = 2_000, requires = "sample_data")]
    pub sample_conversations: u64,
    /// The number of full days of history to generate before the day of --sample-end
    #[arg(long, value_name = "COUNT", default_value_t = 14, requires = "sample_data")]
    pub sample_days: u64,
    /// When the generated history ends, such as 2026-03-31T18:00:00Z [default: now]
    #[arg(long, value_name = "TIME", value_parser = parse_time, requires = "sample_data")]
    pub sample_end: Option<Time>,
}

fn parse_time(text: &str) -> Result<Time, &'static str> {
    holdfast_api_types::time::parse(text).ok_or("expected a time such as 2026-03-31T18:00:00Z")
}

/// The initial data of a node. Only `Center` also changes a store that has a configuration.
#[derive(Clone, Debug)]
pub enum InitialData {
    /// The text of a contact center configuration, or `None` if there is nothing to write.
    Center(Option<String>),
    Demo,
    /// Generated history, and the matching configuration.
    Sample(SampleOptions),
}

/// Returns an additional line of the greeting, for a store that may hold sample data.
#[must_use]
pub fn sample_greeting(addresses: &Addresses) -> String {
    format!("To see the sample data, sign in as sue at {0}/reports or {0}/?view=all\n", addresses.staff)
}

/// The password that replaces the public one, if the environment has one.
#[must_use]
pub fn private_password() -> Option<String> {
    std::env::var("HOLDFAST_DEMO_PASSWORD").ok().filter(|password| !password.is_empty())
}

/// The demo's configuration. A trial adds an admin's API key, and encrypts authenticator secrets.
#[must_use]
pub fn center_text() -> String {
    let Ok(hash) = std::env::var("HOLDFAST_DEMO_KEY_SHA256") else { return CENTER.to_owned() };
    let hash = toml::Value::from(hash);
    let text = CENTER.replacen("[accounts]\n", "[accounts]\nencryption_key = \"file:accounts-key\"\n", 1);
    format!("{text}\n[key.admin]\nkey_sha256 = {hash}\nroles = [\"admin\"]\nunits = [\"demo\"]\n")
}

/// Returns the greeting, which lists the demo's URLs and accounts.
#[must_use]
pub fn greeting(addresses: &Addresses) -> String {
    let (secrecy, password) = match private_password() {
        Some(_) => ("private", "in HOLDFAST_DEMO_PASSWORD"),
        None => ("public", "holdfast-demo"),
    };
    format!(
        "
Holdfast is ready. This is a demo: its passwords are {secrecy}, and no email leaves this machine.

  Chat as a customer   {public}/?service=support
  Search the articles  {public}/?service=sales   try \"How do I return an item?\"
  Write to the inbox   {public}/?service=care
  Answer as an agent   {staff}/   ann, ben, eva or sue (supervisor), password {password}
  Metrics and probes   {ops}/metrics  {ops}/readyz
  API documentation    {public}/docs  {staff}/docs

Press Ctrl-C to stop. Conversations are kept across restarts.
",
        public = addresses.public,
        staff = addresses.staff,
        ops = addresses.ops,
    )
}
