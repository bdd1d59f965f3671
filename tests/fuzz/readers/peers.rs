//! The peer protocol's frames, whose sender may run an adjacent release.

use bytes::Bytes;
use holdfast_shard::router::{StreamFrame, StreamOpen};
use holdfast_shard_api::overview::SessionFilter;
use holdfast_shard_api::request::Request;
use holdfast_shard_api::wire::{FeedMessage, FromOwner, PeerNote, PeerResponse, StreamRequest, ToOwner};

use super::{FuzzTarget, assert_round_trip};

pub const READERS: [(&str, FuzzTarget); 4] = [
    ("peer-calls", |bytes| {
        assert_round_trip(bytes, Request::decode, |request| request.encode().to_vec());
        assert_round_trip(bytes, SessionFilter::decode, |filter| filter.encode().to_vec());
    }),
    ("peer-answers", |bytes| {
        assert_round_trip(bytes, PeerResponse::decode, |answer| answer.encode().to_vec())
    }),
    ("peer-notes", |bytes| {
        assert_round_trip(bytes, PeerNote::decode, |note| note.encode().to_vec());
        assert_round_trip(bytes, FeedMessage::decode, |feed| feed.encode().to_vec());
    }),
    ("peer-streams", |bytes| {
        assert_round_trip(bytes, StreamRequest::decode, |open| open.encode().to_vec());
        assert_round_trip(bytes, ToOwner::decode, |up| up.encode().to_vec());
        assert_round_trip(bytes, FromOwner::decode, |down| down.encode().to_vec());
        let framed = Bytes::copy_from_slice(bytes);
        assert!(StreamOpen::decode(framed.clone()).is_none_or(|opening| opening.encode() == framed));
        assert!(StreamFrame::decode(framed.clone()).is_none_or(|frame| frame.encode() == framed));
    }),
];
