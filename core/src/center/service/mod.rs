//! What a service may say beside its queue, hours and words: of files, of what is masked, and of clients that were written for another server.

pub(super) mod files;
pub(super) mod gms;
pub(super) mod masks;
pub(super) mod texts;
pub(super) mod timers;
