//! Canaries are the test conversations that a drill runs alongside the real ones. Canaries use a separate
//! service and separate agents, so real customers never see them.

use std::fmt::Write as _;
use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, Result, bail};

use super::args::DrillArgs;
use crate::check::Expect;
use crate::clock::Clock;
use crate::load::{self, Content, Credential, Options, Pace, Playing, Transport};
use holdfast_base::limits::{DRILL_WARM_UP, LOAD_GLANCE};

/// The name of the canary service, and the prefix of the canary agents' names.
pub const NAME: &str = load::CANARY_SERVICE;
/// The number of canary agents.
pub const AGENTS: usize = 4;
/// The number of concurrent conversations.
const SESSIONS: usize = 40;
/// The total number of messages per second.
pub(super) const RATE: f64 = 100.0;
/// The size of a message, in bytes.
const SIZE: usize = 100;
/// A duration longer than any drill. The drill stops the canaries explicitly.
const FOR_EVER: Duration = Duration::from_secs(86_400);

/// The configuration that the canaries need. `hash` is the hash of the canary agents' password.
#[must_use]
pub fn center(hash: &str) -> String {
    // An ended conversation occupies an agent's capacity until its disposition is set, so each agent gets
    // some spare capacity.
    let capacity = SESSIONS / AGENTS + 5;
    let mut text = format!(
        "# For `holdfast drill`: canary conversations, which customers never see.\n[unit.{NAME}]\ntitle = \
         \"Drills\"\n\n[queue.{NAME}]\nunit = \"{NAME}\"\noffer_timeout = \
         \"30s\"\n\n[service.{NAME}]\nunit = \"{NAME}\"\nqueue = \"{NAME}\"\nanonymous = \
         true\n[service.{NAME}.limits]\nevents_per_second = 1000\nburst = 1000\n"
    );
    for number in 1..=AGENTS {
        let _ = write!(
            text,
            "\n[agent.{NAME}-{number}]\nnick = \"Canary {number}\"\nunits = [\"{NAME}\"]\nroles = [\"agent\"]\n\
             queues = [\"{NAME}\"]\ncapacity = {capacity}\npassword_hash = \"{hash}\"\n"
        );
    }
    text
}

/// Starts the canaries, and waits until they are exchanging messages.
pub async fn start(
    args: &DrillArgs,
    (urls, staff_urls): (Vec<String>, Vec<String>),
    history: &Path,
) -> Result<Playing> {
    let password = args.password()?;
    let credential = |number| Credential { agent: format!("{NAME}-{number}"), password: password.clone() };
    let playing = load::start(Options {
        urls,
        staff_urls,
        ops_urls: Vec::new(),
        ops_key: None,
        agents: (1..=AGENTS).map(credential).collect(),
        service: NAME.to_owned(),
        disposition: "resolved".to_owned(),
        transfer_every: 0,
        strew: false,
        hesitation: Duration::ZERO,
        transport: Transport::Ws,
        pace: Pace::Rate(RATE),
        content: Content::Synthetic { size: SIZE, outstanding: 1, talkers: usize::MAX },
        sessions: SESSIONS,
        conversations: SESSIONS,
        duration: Some(FOR_EVER),
        ramp: Duration::ZERO,
        patience: FOR_EVER,
        history: history.to_owned(),
        expect: Expect::from(1),
        progress: false,
    })?;
    let clock = Clock::start();
    while playing.acknowledged().is_some_and(|count| count < 2 * SESSIONS as u64) {
        if Duration::from_micros(clock.micros()) > DRILL_WARM_UP {
            bail!("no canary messages after {DRILL_WARM_UP:?}: do the canary agents receive offers?");
        }
        Clock::sleep(LOAD_GLANCE).await;
    }
    if playing.acknowledged().is_none() {
        let ended =
            playing.report().await.and_then(|report| bail!("the canaries stopped: {}", report.verdict));
        return ended.context(
            "cannot start the canary conversations; holdfast drill --canaries prints the configuration \
             they need",
        );
    }
    Ok(playing)
}
