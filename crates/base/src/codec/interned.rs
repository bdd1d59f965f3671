//! Decodes the `&'static str` fields of rejections. Each distinct text is leaked once, up to a limit. A
//! release has a few dozen such texts, and only nodes that know the cluster secret send them.

use std::collections::BTreeSet;

use parking_lot::Mutex;

use super::{Decoded, Field, Fields, Peer, Writer};

pub(super) const TEXTS_MAX: usize = 1_024;
pub(super) const TEXT_BYTES_MAX: usize = 256;

static INTERNER: Interner = Interner::new();

/// Returns a static copy of `text`, or `fallback` if that would exceed a limit.
pub fn intern(text: &str, fallback: &'static str) -> &'static str {
    INTERNER.intern(text).unwrap_or(fallback)
}

/// Reads the name of an invalid request field.
pub fn get_field_name(row: &Fields<'_, Peer>, key: u64) -> Decoded<&'static str> {
    row.decode(key, |input| input.str()).map(|text| intern(text, "request"))
}

/// A description of what is wrong with a field.
impl Field<Peer> for &'static str {
    fn put(&self, row: &mut Writer<'_, Peer>, key: u64) {
        row.str(key, self);
    }

    fn get(row: &Fields<'_, Peer>, key: u64) -> Decoded<Self> {
        row.decode(key, |input| input.str()).map(|text| intern(text, "is invalid"))
    }
}

pub(super) struct Interner(Mutex<BTreeSet<&'static str>>);

impl Interner {
    pub(super) const fn new() -> Self {
        Self(Mutex::new(BTreeSet::new()))
    }

    pub(super) fn intern(&self, text: &str) -> Option<&'static str> {
        let mut texts = self.0.lock();
        if let Some(known) = texts.get(text) {
            return Some(known);
        }
        if text.len() > TEXT_BYTES_MAX || texts.len() >= TEXTS_MAX {
            return None;
        }
        let leaked: &'static str = Box::leak(text.into());
        texts.insert(leaked);
        Some(leaked)
    }
}
