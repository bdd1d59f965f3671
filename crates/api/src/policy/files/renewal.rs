//! Sends a new link when somebody opens an expired one that a channel had sent. It goes to the customer's address,
//! so the old link grants nothing.

use holdfast_base::limits::CHANNEL_FILE_LINK_TTL_MS;
use holdfast_base::types::{Audience, MessageId, Time};
use holdfast_domain::session::Rejection;
use holdfast_domain::session::email::SUBJECT_KEY;
use holdfast_domain::session::event::{Actor, StartOnChannel};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_files::FileCopy;
use holdfast_shard_api::messaging::inbound::ThreadState;
use holdfast_shard_api::{Principal, RequestError};

use crate::auth::token::Claim;
use crate::policy::ApiState;

/// `Some` if a new link is on its way, or was sent this week. `None` also if the channel permits no message.
pub(super) async fn send_new_link(state: &ApiState, token: &str) -> Option<()> {
    let (Claim::File(file), _) = state.signer.verify(token, Time(0)).ok()? else { return None };
    let router = state.channels.get().filter(|_| file.grant.is_none())?.router();
    let principal = Principal::from_actor(Actor::System);
    let summary = router.summary(principal.clone(), file.session).await.ok()?;
    let (channel, address) =
        (summary.head.channel.as_deref()?, &summary.staffing.channel.as_ref()?.reply_address);
    let flags = router.address_flags(channel, address).await.ok()?;
    let copy = FileCopy { session: file.session, key: file.key };
    if flags.opted_out || flags.block.is_some() || !state.files.as_ref()?.is_available(copy).await.ok()? {
        return None;
    }
    let now = state.runtime.now();
    let id = MessageId(format!("link {:032x} {}", file.key, now.0 / CHANNEL_FILE_LINK_TTL_MS));
    let link = state.signer.sign(&Claim::File(file), now.plus(CHANNEL_FILE_LINK_TTL_MS));
    let text = format!("{}/v1/files/{link}", state.center().public_url()?);
    let (session, by, act, created) =
        match router.prepare_thread(channel, address, summary.head.topic()).await.ok()? {
            ThreadState::Open(session) => (session, Actor::System, Act::message(text, Audience::All), None),
            ThreadState::Next(next) => {
                let (mut init, nick) = (next.init.clone(), "Customer".to_owned());
                init.data.extend(
                    summary.data.get(SUBJECT_KEY).map(|subject| (SUBJECT_KEY.to_owned(), subject.clone())),
                );
                let start = StartOnChannel {
                    init,
                    customer_nick: nick,
                    text,
                    rich: None,
                    reservation: None,
                    is_follow_up: false,
                    email: None,
                };
                (
                    next.session,
                    Actor::Integration(channel.to_owned()),
                    Act::StartOnChannel(Box::new(start)),
                    Some(next),
                )
            }
        };
    let principal = Principal { by: by.clone(), units: vec![summary.head.unit.clone()], ..principal };
    let sent = router.act(principal, session, ActRequest { by, id, known_seq: None, act }).await;
    if let (Ok(_), Some(created)) = (&sent, created) {
        // The row is only a shortcut.
        let _ = router.record_session(&created).await;
    }
    matches!(sent, Ok(_) | Err(RequestError::Rejected(Rejection::IdReused))).then_some(())
}
