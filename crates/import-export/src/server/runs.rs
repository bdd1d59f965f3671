//! A run gets one audit entry when it starts and one when it ends. Its requests carry a signed token, so no data
//! moves without the first entry.

use holdfast_base::types::Time;

use super::{RecordsError, RecordsService};
use crate::api::{Action, RecordsRun};

const TOKEN_LIFETIME_MS: u64 = 7 * 86_400_000;

impl RecordsService {
    /// Starts a run. The caller records it before it responds.
    pub async fn start_run(&self, actor: &str, action: Action) -> Result<RecordsRun, RecordsError> {
        // Until then, earlier conversations lack the links and contacts that the archive should have.
        if action == Action::Export
            && !self.router.contacts().backfill().await?.is_some_and(|backfill| backfill.has_linked_all())
        {
            return Err(RecordsError::BackfillRunning);
        }
        let store = format!("{:032x}", self.hasher.hash("store", &[]));
        Ok(RecordsRun { run: self.sign_token(actor, action, self.now()), store })
    }

    /// The action of this caller's run; `None` if the token is invalid or has expired.
    #[must_use]
    pub fn action_of(&self, actor: &str, token: &str) -> Option<Action> {
        let started = Time(token.split_once('.')?.0.parse().ok()?);
        // Comparing hashes of the tokens takes no longer for a better guess.
        let digest = |token: &str| self.hasher.hash("records token", &[token.as_bytes()]);
        let is_signed = |action: &Action| digest(&self.sign_token(actor, *action, started)) == digest(token);
        let action = [Action::Export, Action::Import, Action::Compare].into_iter().find(is_signed);
        action.filter(|_| self.now().since(started) < TOKEN_LIFETIME_MS)
    }

    fn sign_token(&self, actor: &str, action: Action, started: Time) -> String {
        let signed = [actor.as_bytes(), &[action as u8], &started.0.to_be_bytes()];
        format!("{}.{:032x}", started.0, self.hasher.hash("records run", &signed))
    }
}
