//! The peer protocol's frames, whose sender may run an adjacent release.

use bytes::Bytes;
use holdfast_shard::router::{StreamFrame, StreamOpen};
use holdfast_shard_api::overview::SessionFilter;
use holdfast_shard_api::request::Request;
use holdfast_shard_api::wire::{Answer, Feed, FromOwner, Open, PeerNote, ToOwner};

use super::{Reader, same};

pub const READERS: [(&str, Reader); 4] = [
    ("peer-calls", |bytes| {
        same(bytes, Request::decode, |request| request.encode().to_vec());
        same(bytes, SessionFilter::decode, |filter| filter.encode().to_vec());
    }),
    ("peer-answers", |bytes| same(bytes, Answer::decode, |answer| answer.encode().to_vec())),
    ("peer-notes", |bytes| {
        same(bytes, PeerNote::decode, |note| note.encode().to_vec());
        same(bytes, Feed::decode, |feed| feed.encode().to_vec());
    }),
    ("peer-streams", |bytes| {
        same(bytes, Open::decode, |open| open.encode().to_vec());
        same(bytes, ToOwner::decode, |up| up.encode().to_vec());
        same(bytes, FromOwner::decode, |down| down.encode().to_vec());
        let framed = Bytes::copy_from_slice(bytes);
        assert!(StreamOpen::decode(framed.clone()).is_none_or(|opening| opening.encode() == framed));
        assert!(StreamFrame::decode(framed.clone()).is_none_or(|frame| frame.encode() == framed));
    }),
];
