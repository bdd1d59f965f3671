//! Who may share and delete files. The files' content never passes through a session.

use holdfast_base::types::file::FileId;
use holdfast_base::types::{Audience, Seq};
use holdfast_config::center::FileRules;

use crate::session::decide::{Caller, DecisionBuilder, Privilege};
use crate::session::event::{Actor, DeletionReason, EventKind, Notice};
use crate::session::{DecisionContext, Rejection, Session};

impl Session {
    /// Whether the caller may share a file. The upload was checked too, but other files may have arrived
    /// since.
    pub(super) fn check_may_share(
        &self,
        caller: &Caller<'_>,
        notice: &Notice,
        rules: &DecisionContext<'_>,
    ) -> Result<(), Rejection> {
        let Notice::File { file_id, bytes, mime, .. } = notice else { return Ok(()) };
        let configured = rules.service.files.as_ref();
        if FileId::parse(file_id).is_none() {
            // An external file. If the service restricts files, only programs are trusted to describe one.
            let is_trusted = !configured.is_some_and(|files| files.has_restrictions())
                || caller.privilege == Privilege::Program;
            return if is_trusted { Ok(()) } else { Err(Rejection::NotAllowed) };
        }
        let files = FileRules::with_defaults(configured, self.channel().is_some());
        files.admit_type(mime)?;
        if caller.privilege == Privilege::Customer {
            files.admit(
                self.files_sent(),
                self.has_serving_party_except(None) || self.park.current.is_some(),
                *bytes,
            )?;
        }
        Ok(files.admit_size(*bytes)?)
    }
}

impl DecisionBuilder<'_> {
    /// Deletes a file, which its sender and staff may do.
    pub fn remove_file(&mut self, caller: &Caller<'_>, file_seq: Seq) -> Result<(), Rejection> {
        let shared =
            self.state.files.iter().find(|shared| shared.seq == file_seq).ok_or(Rejection::NoFile)?;
        let reason = match caller.privilege {
            _ if shared.by == caller.by => DeletionReason::Sender,
            Privilege::Program if caller.by == Actor::System => DeletionReason::Retention,
            // Customers must not learn of files that staff send each other.
            Privilege::Customer if shared.audience != Audience::All => return Err(Rejection::NoFile),
            Privilege::Customer | Privilege::Bot => return Err(Rejection::NotAllowed),
            Privilege::Agent | Privilege::Supervisor | Privilege::Program => DeletionReason::Staff,
        };
        let audience = shared.audience;
        // The event would name the consultant to the customer.
        if !caller.is_visible_to_customer()
            && self.state.is_consult_participant(caller)
            && reason != DeletionReason::Sender
        {
            return Err(Rejection::NotAllowed);
        }
        if reason != DeletionReason::Retention {
            self.state.check_may_edit(caller)?;
        }
        self.push(caller.by.clone(), audience, EventKind::FileDeleted { file_seq, reason });
        Ok(())
    }
}
