//! The rules for sending on a channel: reply windows, quotas, opt-outs, templates and loops.

use crate::session::event::MessageMeta;
use crate::session::{Refusal, Session};
use crate::types::Seq;

impl Session {
    /// The facts of a message that quotes event `reply_to`.
    pub(in crate::session::decide) fn quote(
        &self,
        reply_to: Option<Seq>,
    ) -> Result<Option<Box<MessageMeta>>, Refusal> {
        match reply_to {
            None => Ok(None),
            Some(seq) if seq == Seq(0) || seq > self.seq => {
                Err(Refusal::Malformed { field: "reply_to", wants: "must be the seq of an earlier message" })
            }
            Some(_) => Ok(Some(Box::new(MessageMeta { reply_to, ..MessageMeta::default() }))),
        }
    }
}
