//! Each kind of caller tries every operation on a store full of canaries. It must succeed exactly where
//! `permissions.toml` permits it, and receive exactly the canaries listed there.

mod bot_accounts;
pub mod openapi;
mod permissions;
pub mod scene;
pub mod script;

use std::collections::BTreeSet;

use self::openapi::ApiSpec;
use self::permissions::{Canary, Permissions};
use self::scene::Scene;
use self::script::Request;
use crate::support::node::NodePlan;

/// One caller's pass through the operations.
struct Run {
    caller: &'static str,
    permissions: Permissions,
    scene: Scene,
    visible: BTreeSet<Canary>,
    seen: BTreeSet<Canary>,
    failures: Vec<String>,
}

impl Run {
    /// Sends a request, records what is wrong with the response, and returns its status.
    async fn check(&mut self, request: &Request, subject: &str, is_filtered: bool) -> u16 {
        let token = self.scene.variables[self.caller].clone();
        let response = self.scene.send(request, &token).await;
        let Request { token_or_rule: rule, method, url, body, .. } = request;
        let status = response.status;
        let is_permitted = self.permissions.permits(rule, self.caller, subject);
        let mut fail = |reason: String| {
            self.failures
                .push(format!("{rule}({subject}) {method} {url}: {reason}: {status} {:.160}", response.body));
        };

        let is_accepted = status < 300 || request.expects_error(&response.body);
        let is_expected = match status {
            412 | 429 | 500.. => false,
            _ if is_permitted => is_accepted || is_filtered,
            _ => !is_accepted,
        };
        if !is_expected {
            fail(format!("must be {}", if is_permitted { "permitted" } else { "denied" }));
        }

        // A response may repeat what the caller sent.
        let sent = self.scene.canaries(&format!("{url} {body}"));
        let found = &self.scene.canaries(&format!("{} {}", response.headers, response.body)) - &sent;
        let mut leaked = &found - &self.visible;
        for rule in request.option("reveals").into_iter().chain([rule.as_str()]) {
            if self.permissions.permits(rule, self.caller, subject) {
                leaked = &leaked - &self.permissions.revealed_by(rule);
            }
        }
        if !leaked.is_empty() {
            fail(format!("leaks {leaked:?}"));
        }
        let names_caller =
            |list: &str| list.is_empty() || self.permissions.expand(list).contains(&self.caller);
        let must_show = is_permitted && !is_filtered && request.option("shows").into_iter().any(names_caller);
        if must_show && status < 300 && found.is_empty() {
            fail("must show a canary".to_owned());
        }
        self.seen.extend(found);
        status
    }
}

async fn try_everything(caller: &'static str, plan: NodePlan, permissions: Permissions) {
    let api = ApiSpec::read();
    let mut scene = Scene::start(plan, &permissions).await;
    scene.prepare(&format!("let token {{{caller}}}"));
    let lines = script::lines("operations.txt", &permissions);
    let visible = permissions.visible_to(caller);
    let mut run = Run { caller, permissions, scene, visible, seen: BTreeSet::new(), failures: Vec::new() };
    for (line, subject) in lines {
        let Some(request) = run.scene.prepare(&line) else { continue };
        // Authentication precedes every filter.
        if run.check(&request, &subject, false).await == 401 {
            continue;
        }
        for query in api.filters(&request) {
            let filtered = request.with_query(&script::fill(query, &run.scene.variables));
            run.check(&filtered, &subject, true).await;
        }
    }
    let Run { scene, visible, seen, mut failures, .. } = run;
    // The node's log would hide the failures.
    drop(scene);
    failures.extend(visible.difference(&seen).map(|canary| format!("no response shows {canary:?}")));
    assert!(failures.is_empty(), "as {caller}:\n{}", failures.join("\n"));
}

macro_rules! callers {
    ($($caller:ident),+) => {$(
        mod $caller {
            #[tokio::test]
            async fn gets_exactly_what_the_permission_table_grants() {
                super::try_everything(stringify!($caller), super::NodePlan::new(), super::Permissions::read())
                    .await;
            }
        }
    )+};
}

callers!(anonymous, customer, agent, bot, supervisor, admin, reviewer, south_agent, south_supervisor);
callers!(agent_key, supervisor_key, admin_key);

#[tokio::test]
async fn the_permissions_also_hold_on_an_upgraded_store() {
    try_everything("south_supervisor", NodePlan::new().at_level_6(), Permissions::read()).await;
}

#[tokio::test]
async fn team_reading_lets_an_agent_read_their_unit_and_change_nothing_more() {
    try_everything("agent", NodePlan::new(), Permissions::read().with_team_reading()).await;
}

#[tokio::test]
async fn team_reading_grants_a_bot_nothing() {
    try_everything("bot", NodePlan::new(), Permissions::read().with_team_reading()).await;
}
