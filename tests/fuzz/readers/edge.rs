//! Input from clients and operators: request bodies, WebSocket frames, configuration files and load
//! histories.

use holdfast_api::acts::{ACTS, parse_frame};
use holdfast_api::http::{Surface, body};
use holdfast_api_types::acts::ActBody as _;
use holdfast_api_types::frames::Frame;
use holdfast_api_types::{bodies, time};
use holdfast_base::types::{ReservationId, SessionId};
use holdfast_config::center::{Source, parse};
use holdfast_load_test::history;

use super::FuzzTarget;

pub const READERS: [(&str, FuzzTarget); 4] = [
    ("api-bodies", api_bodies),
    ("socket-frames", |bytes| {
        if let Ok(mut frame) = body::parse::<Frame<'_>>(bytes) {
            // The result is irrelevant, as long as there is no panic.
            let _ = frame.take_act().is_ok();
        } else if let Ok(text) = std::str::from_utf8(bytes) {
            let _ = parse_frame(ACTS, Surface::Staff, text).is_some();
        }
    }),
    ("configuration", |bytes| {
        let text = String::from_utf8_lossy(bytes);
        if let Err(problems) = parse(&[Source { name: "center.toml", text: &text }]) {
            assert!(!problems.is_empty(), "a rejected configuration must have a problem to report");
        }
    }),
    ("histories", |bytes| {
        let _ = history::read(bytes, |_| Ok(())).is_ok();
    }),
];

fn api_bodies(bytes: &[u8]) {
    fn parses<'de, T: serde::Deserialize<'de>>(bytes: &'de [u8]) -> bool {
        body::parse::<T>(bytes).is_ok()
    }
    let _ = (
        parses::<bodies::Create>(bytes),
        parses::<bodies::StaffCreate>(bytes),
        parses::<bodies::Join>(bytes),
    );
    let _ =
        (parses::<bodies::StaffJoin>(bytes), parses::<bodies::Send>(bytes), parses::<bodies::Typing>(bytes));
    let _ = (parses::<bodies::Data>(bytes), parses::<bodies::Leave>(bytes), parses::<bodies::Bare>(bytes));
    let _ = (
        parses::<bodies::Offer>(bytes),
        parses::<bodies::Conclude>(bytes),
        parses::<bodies::Transfer>(bytes),
    );
    let _ = (
        parses::<bodies::Note>(bytes),
        parses::<bodies::Disposition>(bytes),
        parses::<bodies::SignIn>(bytes),
    );
    let _ = parses::<bodies::State>(bytes);
    if let Ok(notice) = body::parse::<bodies::Notice>(bytes) {
        let _ = notice.into_act().act.is_ok();
    }
    if let Ok(text) = std::str::from_utf8(bytes) {
        let _ = (SessionId::parse(text), ReservationId::parse(text), time::parse(text));
    }
}
