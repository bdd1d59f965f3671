//! What a caller's emails take from the account and from standard responses.

use holdfast_api_types::errors::{Code, Problem};
use holdfast_config::center::messaging::Mailbox;
use holdfast_config_store::accounts::security as account_security;
use holdfast_domain::session::event::Actor;
use holdfast_files::FileCopy;

use super::{Caller, files};

impl Caller {
    /// The caller's own signature, or else the mailbox's; empty if there is none.
    pub(crate) async fn signature(&self, mailbox: &Mailbox) -> Result<String, Problem> {
        let Actor::Staff(agent) = self.actor() else {
            return Ok(mailbox.signature_for("").unwrap_or_default());
        };
        let rows = self.router.journals().rows();
        let own = account_security::read(&*rows, agent).await?.signature;
        let center = self.state.center();
        let name = center.agents.get(agent).map_or("", |known| known.nick.as_str());
        Ok(own.or_else(|| mailbox.signature_for(name)).unwrap_or_default())
    }

    /// The stored copy, name and size of the file of a standard response that the caller may use.
    pub(crate) async fn response_file(&self, response: &str) -> Result<(FileCopy, String, u64), Problem> {
        let latest = self.state.responses.of(&self.router.responses());
        let response = latest.1.get(response).filter(|response| response.is_for(self.units()));
        let (name, stored) = response.and_then(|response| response.file.clone()).ok_or(Code::NoFile)?;
        let is_stored = files::store(&self.state)?.has(stored.copy()).await?;
        if is_stored { Ok((stored.copy(), name, stored.bytes)) } else { Err(Code::NoFile.into()) }
    }
}
