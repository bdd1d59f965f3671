//! Settles pending attachments.

use crate::session::Refusal;
use crate::session::decide::{Caller, DecisionBuilder};
use crate::session::event::{AttachmentFailed, AttachmentStored};

impl DecisionBuilder<'_> {
    pub(in crate::session::decide) fn attachment_stored(
        &mut self,
        _caller: &Caller<'_>,
        _stored: &AttachmentStored,
    ) -> Result<(), Refusal> {
        Err(Refusal::NotAllowed)
    }

    pub(in crate::session::decide) fn attachment_failed(
        &mut self,
        _caller: &Caller<'_>,
        _failed: &AttachmentFailed,
    ) -> Result<(), Refusal> {
        Err(Refusal::NotAllowed)
    }
}
