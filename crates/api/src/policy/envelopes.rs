//! What a caller's emails take from the account and from standard responses.

use holdfast_api_types::errors::{Code, Problem};
use holdfast_config::center::messaging::Mailbox;
use holdfast_config_store::accounts::security as account_security;
use holdfast_domain::session::event::Actor;
use holdfast_files::FileCopy;

use super::{Caller, files};

impl Caller {
    pub(crate) fn mailbox_channels(&self) -> Vec<String> {
        let center = self.state.center();
        let is_own =
            |name: &String| center.services.get(name).is_some_and(|it| self.units().contains(&it.unit));
        let own =
            center.configured_channels().filter(|(_, it)| it.mailbox().is_some() && is_own(&it.service));
        own.map(|(name, _)| name.clone()).collect()
    }

    /// The caller's own signature for this channel, or else the mailbox's; empty if there is none.
    pub(crate) async fn signature(&self, channel: &str, mailbox: &Mailbox) -> Result<String, Problem> {
        let Actor::Staff(agent) = self.actor() else {
            return Ok(mailbox.signature_for("").unwrap_or_default());
        };
        let rows = self.router.journals().rows();
        let mut account = account_security::read(&*rows, agent).await?;
        let center = self.state.center();
        // A signature that names no mailbox could sign one brand's email with another's name.
        let general = account.signature.filter(|_| center.level < 7 || self.mailbox_channels() == [channel]);
        let own = account.mailbox_signatures.remove(channel).or(general);
        let name = center.agents.get(agent).map_or("", |known| known.nick.as_str());
        Ok(own.or_else(|| mailbox.signature_for(name)).unwrap_or_default())
    }

    /// The stored copy, name and size of the file of a standard response that the caller may use.
    pub(crate) async fn response_file(&self, response: &str) -> Result<(FileCopy, String, u64), Problem> {
        let latest = self.state.responses.get_or_parse(&self.router.standard_responses());
        let response = latest.1.get(response).filter(|response| response.is_usable_by(self.units()));
        let (name, stored) = response.and_then(|response| response.file.clone()).ok_or(Code::NoFile)?;
        let is_stored = files::file_store(&self.state)?.exists(stored.file_copy()).await?;
        if is_stored { Ok((stored.file_copy(), name, stored.size)) } else { Err(Code::NoFile.into()) }
    }
}
