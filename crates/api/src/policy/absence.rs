//! The only key of the configuration that an agent may change: `away_until` of their own account.

use holdfast_base::types::Time;
use holdfast_config::center::version::VersionSource;
use holdfast_conversation::session::Refusal;
use holdfast_conversation::session::event::WAITING_LEVEL;
use holdfast_editor::{Edit, Proposal};
use holdfast_outbound::json::errors::{Code, Problem};
use holdfast_outbound::json::time::Moment;
use holdfast_shard_api::api::RequestError;

use super::Caller;
use crate::staff::admin::config::{ConfigError, ConsoleMode, Submission, submit};

const KEY: &str = "away_until";
/// Attempts while other changes of the configuration come first.
const ATTEMPTS: usize = 5;

impl Caller {
    /// Stores when the caller returns. `None` or a past time ends their absence.
    pub async fn set_away_until(&self, until: Option<Time>) -> Result<(), Problem> {
        let (agent, _) = self.agent()?;
        // The key would raise the level, which only an admin may decide.
        if self.shared.center().level < WAITING_LEVEL {
            return Err(RequestError::from(Refusal::LevelTooLow { required: WAITING_LEVEL }).into());
        }
        if self.shared.console.mode() != ConsoleMode::Edit || self.router.is_person(agent) {
            let detail = "Your account cannot be changed here. Ask an admin to set `away_until` for it.";
            return Err(Problem { detail: detail.into(), ..Code::ConfigReadOnly.into() });
        }
        let until = until.filter(|until| *until > self.shared.runtime.now());
        let mut edit = Edit { section: "agent".to_owned(), name: agent.0.clone(), ..Edit::default() };
        edit.set.extend(until.map(|until| (KEY.to_owned(), Moment(until).to_string().into())));
        edit.unset.extend(until.is_none().then(|| KEY.to_owned()));
        for _ in 0..ATTEMPTS {
            self.router.look_for_center().await;
            let center = self.router.center();
            // The editor may reformat the text, so even an edit that changes nothing could store a version.
            if center.agents.get(agent).is_some_and(|known| known.returns_at() == until) {
                return Ok(());
            }
            let submission = Submission {
                base: center.version,
                proposal: Proposal::Edits(vec![edit.clone()]),
                source: VersionSource::Console,
                note: "Absence".to_owned(),
                key: self.shared.draw_id().0,
                dry_run: false,
            };
            match submit(&self.shared, &*self.router, self, submission).await {
                Ok(_) => return Ok(()),
                Err(ConfigError::Conflict { .. }) => {}
                Err(ConfigError::Other(problem)) => return Err(problem),
                // The findings may quote parts of the configuration that the agent must not see.
                Err(ConfigError::Invalid { .. }) => {
                    let detail = "The configuration cannot be changed. Ask an admin to check it.";
                    return Err(Problem { detail: detail.into(), ..Code::ConfigReadOnly.into() });
                }
            }
        }
        Err(RequestError::Busy { retry_ms: 1_000 }.into())
    }
}
