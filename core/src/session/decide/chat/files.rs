//! Files that people send each other: whether one may be shared, and who may have it deleted. The bytes lie elsewhere and never pass here.

use crate::center::Files;
use crate::session::decide::{Caller, DecisionBuilder, Rank};
use crate::session::event::{Actor, EventKind, GoneWhy, Notice};
use crate::session::{DecisionContext, Refusal, Session};
use crate::types::file::FileId;
use crate::types::{Audience, Seq};

/// The level of what is stored from which the deletion of a file is an event.
const GONE_SINCE: u32 = 2;

impl Session {
    /// Whether an act that shares a file may: whoever took the bytes has asked before, but others may have sent files since.
    pub(super) fn may_share(
        &self,
        caller: &Caller<'_>,
        notice: &Notice,
        rules: &DecisionContext<'_>,
    ) -> Result<(), Refusal> {
        let Notice::File { file, bytes, mime, .. } = notice else { return Ok(()) };
        let configured = rules.service.files.as_ref();
        if FileId::parse(file).is_none() {
            // It lies elsewhere. Where the service says what may be sent, only programs are believed.
            let is_believed = configured.is_none() || caller.rank == Rank::Program;
            return if is_believed { Ok(()) } else { Err(Refusal::NotAllowed) };
        }
        let usual;
        let files = if let Some(files) = configured {
            files
        } else {
            usual = Files::default();
            &usual
        };
        files.admit_type(mime)?;
        if caller.rank == Rank::Customer {
            files.admit(self.files_sent(), self.served_but(None), *bytes)?;
        }
        Ok(files.admit_size(*bytes)?)
    }
}

impl DecisionBuilder<'_> {
    /// Deletes a file: its sender may, and whoever serves.
    pub(crate) fn remove_file(&mut self, caller: &Caller<'_>, file: Seq) -> Result<(), Refusal> {
        let shared = self.state.files.iter().find(|shared| shared.seq == file).ok_or(Refusal::NoFile)?;
        let why = match caller.rank {
            _ if shared.by == caller.by => GoneWhy::Sender,
            Rank::Program if caller.by == Actor::System => GoneWhy::Rule,
            // They know nothing of what staff send each other.
            Rank::Customer if shared.audience != Audience::All => return Err(Refusal::NoFile),
            Rank::Customer | Rank::Bot => return Err(Refusal::NotAllowed),
            Rank::Agent | Rank::Supervisor | Rank::Program => GoneWhy::Staff,
        };
        let audience = shared.audience;
        if why != GoneWhy::Rule {
            self.state.may_file(caller)?;
        }
        // Before that whoever opens the file learns that it is gone.
        if self.rules.has_level(GONE_SINCE) {
            self.push(caller.by.clone(), audience, EventKind::FileGone { file, why });
        }
        Ok(())
    }
}
