//! Every message round-trips, damaged messages never cause a panic, and `golden` pins one of each variant.

mod answers;
mod asks;
mod bounds;
mod calls;
mod contacts;
mod down;
mod feeds;
mod golden;
mod leaves;
mod notes;
mod rejections;
mod streams;

use std::collections::BTreeSet;
use std::fmt::Debug;

use bytes::Bytes;
use holdfast_base::codec::DecodeError;
use proptest::test_runner::TestCaseError;

use crate::request::Request;
use crate::wire::{FeedMessage, FromOwner, PeerNote, PeerResponse, StreamRequest, ToOwner};

/// The interface of all message types.
trait Message: Sized + PartialEq + Debug {
    fn bytes(&self) -> Bytes;
    fn read(bytes: &[u8]) -> Result<Self, DecodeError>;

    /// Also decodes the event that a [`FromOwner`] contains.
    fn read_all(bytes: &[u8]) -> Result<Self, DecodeError> {
        Self::read(bytes)
    }
}

macro_rules! message {
    ($($kind:ident),+) => { $(impl Message for $kind {
        fn bytes(&self) -> Bytes {
            self.encode()
        }
        fn read(bytes: &[u8]) -> Result<Self, DecodeError> {
            Self::decode(bytes)
        }
    })+ };
}

message!(Request, PeerResponse, StreamRequest, ToOwner, PeerNote, FeedMessage);

impl Message for FromOwner {
    fn bytes(&self) -> Bytes {
        self.encode()
    }

    fn read(bytes: &[u8]) -> Result<Self, DecodeError> {
        Self::decode(bytes)
    }

    fn read_all(bytes: &[u8]) -> Result<Self, DecodeError> {
        let down = Self::decode(bytes)?;
        down.clone().into_delivery(leaves::SESSION)?;
        Ok(down)
    }
}

/// Names each case of a type. A new case does not compile until it is named here, and then fails
/// [`assert_covers_kinds`] until it has a sample.
macro_rules! kinds {
    ($name:ident, $all:ident, $of:ty, { $($pattern:pat => $kind:literal),+ $(,)? }) => {
        pub(super) fn $name(value: &$of) -> &'static str {
            match value { $($pattern => $kind),+ }
        }
        pub(super) const $all: &[&str] = &[$($kind),+];
    };
}
use kinds;

/// Asserts that there is a sample of each case.
#[track_caller]
fn assert_covers_kinds<'a>(all: &[&'static str], samples: impl IntoIterator<Item = &'a str>) {
    let seen: BTreeSet<&str> = samples.into_iter().collect();
    let missing: Vec<_> = all.iter().filter(|kind| !seen.contains(*kind)).collect();
    assert!(missing.is_empty(), "no sample of {missing:?}");
}

fn round_trips<T: Message>(value: &T) -> Result<(), TestCaseError> {
    let after = T::read_all(&value.bytes());
    proptest::prop_assert_eq!(after.as_ref(), Ok(value));
    Ok(())
}
