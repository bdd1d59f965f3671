//! What the tests of the admin API share.

use serde_json::Value;

use crate::support::http::HttpRequest;
use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::{Agent, Node};

/// The hash of [`crate::support::agent::PASSWORD`], for further agents.
pub const PASSWORD_HASH: &str =
    "$argon2id$v=19$m=19456,t=2,p=1$r9bjPMwyW5czC3YmBoN30Q$g03ZkrHZ+YRpjxChZ8mnf7QBBz1n/nFwhDTo/e5ECt8";

/// A node with the tests' configuration and `more`. Its agents are `ann`, `ben`, and `sue`,
/// who is also a supervisor and an admin.
pub async fn start(more: &str) -> Node {
    let privacy = if more.contains("[privacy]") { "" } else { "[privacy]" };
    NodePlan::new().center(&format!("{}\n{privacy}\n{more}", center())).start().await
}

/// A request to the staff listener with the tests' key, which has the roles supervisor and admin.
pub fn admin(node: &Node, method: &str, path: &str) -> HttpRequest {
    Agent::with_token(node, API_KEY).request(method, path)
}

/// The TOML of an agent with one role and the tests' password.
pub fn account_toml(name: &str, role: &str, unit: &str) -> String {
    format!(
        "[agent.{name}]\nnick = \"{name}\"\nunits = [\"{unit}\"]\nroles = [\"{role}\"]\n\
         password_hash = \"{PASSWORD_HASH}\"\n"
    )
}

/// The audit entries that match a query such as `action=sign_in`, newest first. A node's own entries are visible
/// as soon as it has responded.
pub async fn audit_entries(node: &Node, query: &str) -> Vec<Value> {
    let page = admin(node, "GET", &format!("/v1/admin/audit?limit=1000&{query}")).send().await.ok_json();
    page["entries"].as_array().expect("entries").clone()
}
