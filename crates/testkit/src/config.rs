//! Builds the text of a contact center's configuration. It sets no defaults, so older releases read it too.

use serde_json::json;

/// The tables of one unit. A parameter `keys` is further lines of TOML.
pub struct Config {
    unit: String,
    password_hash: String,
    text: String,
}

impl Config {
    /// No tables yet, not even that of the unit.
    pub fn for_unit(unit: &str) -> Self {
        Self::with_agents(unit, "")
    }

    /// The same for a unit with agents, who all have this password.
    pub fn with_agents(unit: &str, password_hash: &str) -> Self {
        Self { unit: unit.to_owned(), password_hash: password_hash.to_owned(), text: String::new() }
    }

    /// Adds any table.
    pub fn table(&mut self, name: &str, keys: &str) -> &mut Self {
        self.text += &format!("\n[{name}]\n{}\n", keys.trim_end());
        self
    }

    /// Adds the unit itself.
    pub fn unit(&mut self, title: &str) -> &mut Self {
        self.table(&format!("unit.{}", self.unit), &format!("title = {title:?}"))
    }

    /// Adds a queue.
    pub fn queue(&mut self, name: &str, keys: &str) -> &mut Self {
        self.table(&format!("queue.{name}"), &format!("unit = {:?}\n{keys}", self.unit))
    }

    /// Adds a service.
    pub fn service(&mut self, name: &str, queue: &str, keys: &str) -> &mut Self {
        self.table(&format!("service.{name}"), &format!("unit = {:?}\nqueue = {queue:?}\n{keys}", self.unit))
    }

    /// Adds an account with the role `agent`.
    pub fn agent(&mut self, name: &str, nick: &str, queues: &[&str], capacity: u32) -> &mut Self {
        self.account(name, nick, &["agent"], &format!("queues = {}\ncapacity = {capacity}", json!(queues)))
    }

    /// Adds an account with any roles.
    pub fn account(&mut self, name: &str, nick: &str, roles: &[&str], keys: &str) -> &mut Self {
        let keys = format!(
            "nick = {nick:?}\n{}\npassword_hash = {:?}\n{keys}",
            self.access_keys(roles),
            self.password_hash
        );
        self.table(&format!("agent.{name}"), &keys)
    }

    /// Adds an API key.
    pub fn key(&mut self, name: &str, roles: &[&str], hash: &str) -> &mut Self {
        self.table(&format!("key.{name}"), &format!("{}\nkey_sha256 = {hash:?}", self.access_keys(roles)))
    }

    fn access_keys(&self, roles: &[&str]) -> String {
        format!("units = [{:?}]\nroles = {}", self.unit, json!(roles))
    }

    /// The TOML, which starts and ends with a line break.
    pub fn text(&self) -> String {
        self.text.clone()
    }
}
