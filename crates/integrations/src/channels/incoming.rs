//! Converts an adapter's events into those of conversations, and submits them.

use std::collections::BTreeMap;
use std::sync::Weak;

use holdfast_base::types::{Seq, SessionId, Time};
use holdfast_channel_adapters::{ChosenItem, ErrorClass, Job, Outcome, ReceiptTarget};
use holdfast_domain::session::content::Answer;
use holdfast_domain::session::event::ReceiptStatus;
use holdfast_mail::credentials;
use holdfast_shard_api::RequestError;
use holdfast_shard_api::messaging::delivery::{self, AMBIGUOUS_ATTEMPTS_MAX, Sent};
use holdfast_shard_api::messaging::inbound::{
    CorrelationId, InboundAck, InboundEvent, InboundKind, InboundMessage, InboundReceipt,
};

use super::activity::{ActivityTopic, ErrorSource, is_test_phrase};
use super::send::{delivery_reason, error_outcome};
use super::{Account, Channels, attachments, profiles};
use crate::delivery::observe_receipt;

/// The fact that holds what the customer's device can display.
pub(super) const DEVICE_FACT: &str = "device";
/// How often a message is sent again after temporary errors in its receipts. Each request may be billed.
const RECEIPT_RETRIES_MAX: u32 = 8;

impl Channels {
    /// Stores one event of a provider, and returns its conversation. The caller submits the events of one
    /// address one at a time.
    ///
    /// # Errors
    /// It may not be stored, so the provider must deliver it again.
    pub async fn receive(
        &self,
        account: &Account,
        event: holdfast_channel_adapters::InboundEvent,
    ) -> Result<Option<SessionId>, RequestError> {
        let count = |outcome| {
            holdfast_metrics::messaging()
                .inbound_events
                .with_label_values(&[account.name.as_str(), outcome])
                .inc()
        };
        let mut event = self.fetch_expiring_content(account, event).await.inspect_err(|_| count("failed"))?;
        if let holdfast_channel_adapters::InboundKind::Receipt(holdfast_channel_adapters::Receipt {
            correlation: id,
            ..
        })
        | holdfast_channel_adapters::InboundKind::Echo(holdfast_channel_adapters::Echo {
            correlation: id,
            ..
        }) = &mut event.kind
        {
            // An id from before a restore may name the seq of another message. The provider's id remains.
            let restored = self.router.journals().status().get().restored_at;
            id.take_if(|id| id.split('.').nth(3).and_then(|at| at.parse().ok()).map(Time) != restored);
        }
        let sender = account.provider.needs_profile_lookup.then(|| event.clone());
        let failure = receipt_error(&event);
        let Some(event) = convert(event).map(without_credentials) else {
            count("ignored");
            return Ok(None);
        };
        let is_message = matches!(event.kind, InboundKind::Message(_) | InboundKind::Choice { .. });
        // A read receipt may concern a message that was delivered long ago.
        let is_delivery =
            matches!(&event.kind, InboundKind::Receipt(it) if it.status == ReceiptStatus::Delivered);
        let test_phrase = match &event.kind {
            InboundKind::Message(message) if is_test_phrase(&message.text) => Some(message.text.clone()),
            _ => None,
        };
        let address = failure.as_ref().and_then(|_| event.addresses.first().cloned());
        let acknowledged = self.router.receive(&account.name, event).await?;
        if let (Some(reason), InboundAck::Stored(_)) = (failure, acknowledged) {
            self.handle_failure(account, address.as_deref(), &reason, ErrorSource::Receipt).await;
            self.report_receipt(account, &error_outcome(reason.into(), false));
        } else if is_delivery && !matches!(acknowledged, InboundAck::Duplicate(_)) {
            self.activity.record_delivery(&account.name);
            self.report_receipt(account, &delivery::Outcome::Sent(Sent::default()));
        }
        if let (true, InboundAck::Stored(Some(session))) = (is_message, acknowledged) {
            self.activity.record(&account.name, ActivityTopic::Received);
            sender.into_iter().for_each(|event| self.look_up_profile(account, session, event));
            test_phrase.iter().for_each(|phrase| self.activity.record_test(&account.name, phrase, session));
        }
        Ok(match acknowledged {
            InboundAck::Stored(session) => session,
            InboundAck::Duplicate(session) => Some(session),
            InboundAck::Dropped(_) => None,
        })
    }

    fn report_receipt(&self, account: &Account, outcome: &delivery::Outcome) {
        if let Some(outbound) = self.outbound.get().and_then(Weak::upgrade) {
            observe_receipt(&outbound, &self.router.center(), &account.name, outcome);
        }
    }

    async fn fetch_expiring_content(
        &self,
        account: &Account,
        event: holdfast_channel_adapters::InboundEvent,
    ) -> Result<holdfast_channel_adapters::InboundEvent, RequestError> {
        if !matches!(event.kind, holdfast_channel_adapters::InboundKind::Deferred { .. }) {
            return Ok(event);
        }
        match self.run_job(account, &Job::Resolve(Box::new(event.clone()))).await {
            Ok(Outcome::Resolved(resolved)) => Ok(*resolved),
            Ok(_) => Ok(event),
            Err(error) => {
                tracing::warn!(outside = account.name, error = %error.reason, "cannot fetch a customer's reply");
                let may_succeed = error.is_temporary && error.reason.class != ErrorClass::AuthExpired;
                if may_succeed { Err(RequestError::Unknown) } else { Ok(event) }
            }
        }
    }
}

/// Whether the event is a receipt or an echo of a message that Holdfast sent.
#[must_use]
pub fn has_our_correlation(event: &holdfast_channel_adapters::InboundEvent) -> bool {
    let id = match &event.kind {
        holdfast_channel_adapters::InboundKind::Receipt(receipt) => receipt.correlation.as_deref(),
        holdfast_channel_adapters::InboundKind::Echo(echo) => echo.correlation.as_deref(),
        _ => None,
    };
    id.and_then(parse_correlation).is_some()
}

/// An echo keeps its links, because it is compared with what was sent.
fn without_credentials(mut event: InboundEvent) -> InboundEvent {
    event.nick.iter_mut().chain(event.data.values_mut()).for_each(credentials::remove);
    match &mut event.kind {
        InboundKind::Message(InboundMessage { text, files, .. }) => {
            files
                .iter_mut()
                .filter_map(|file| file.name.as_mut())
                .chain([text])
                .for_each(credentials::remove);
        }
        InboundKind::Choice { text, answer } => {
            answer
                .field_values
                .iter_mut()
                .map(|(_, value)| value)
                .chain([text])
                .for_each(credentials::remove);
        }
        InboundKind::Edit { text, .. } => credentials::remove(text),
        InboundKind::Echo { .. }
        | InboundKind::Unsupported(_)
        | InboundKind::Reaction { .. }
        | InboundKind::Unsend { .. }
        | InboundKind::Receipt(_)
        | InboundKind::Typing(_)
        | InboundKind::Profile
        | InboundKind::OptOut
        | InboundKind::OptIn
        | InboundKind::AddressChanged { .. } => {}
    }
    event
}

fn receipt_error(
    event: &holdfast_channel_adapters::InboundEvent,
) -> Option<holdfast_channel_adapters::FailureReason> {
    match &event.kind {
        holdfast_channel_adapters::InboundKind::Receipt(holdfast_channel_adapters::Receipt {
            status: holdfast_channel_adapters::ReceiptStatus::Failed(reason),
            ..
        }) => Some(reason.clone()),
        _ => None,
    }
}

/// `None` for an event that is only counted.
pub(super) fn convert(event: holdfast_channel_adapters::InboundEvent) -> Option<InboundEvent> {
    let addresses = event.addresses.iter().map(|address| address.value.clone()).collect();
    let holdfast_channel_adapters::InboundEvent { provider_id, sent_at, profile, kind, .. } = event;
    let mut data = profile.entry.map(|entry| profiles::entry_point_userdata(*entry)).unwrap_or_default();
    data.extend(locale_userdata(profile.locale.as_deref()));
    Some(InboundEvent {
        addresses,
        provider_id,
        sent_at: sent_at.map(|at| Time(at.0)),
        nick: profile.name.or(profile.username),
        reply_facts: profile
            .device
            .map(|device| (DEVICE_FACT.to_owned(), device))
            .into_iter()
            .collect::<BTreeMap<_, _>>(),
        data,
        kind: convert_kind(kind)?,
    })
}

/// The userdata for the language that the sender's app reports, if that is one valid code.
pub(super) fn locale_userdata(reported: Option<&str>) -> Option<(String, String)> {
    let tag = holdfast_text::language::normalize_tag(reported?)?;
    Some((holdfast_domain::session::language::LOCALE_KEY.to_owned(), tag))
}

fn convert_kind(kind: holdfast_channel_adapters::InboundKind) -> Option<InboundKind> {
    use holdfast_channel_adapters::InboundKind as Reported;
    Some(match kind {
        Reported::Message(holdfast_channel_adapters::InboundMessage {
            text,
            files,
            answer: Some(chosen),
            ..
        }) if files.is_empty() => InboundKind::Choice { text, answer: convert_answer(chosen) },
        Reported::Message(content) => InboundKind::Message(convert_message(content)),
        Reported::Echo(echo) => InboundKind::Echo {
            correlation: echo.correlation.as_deref().and_then(parse_correlation),
            message: convert_message(echo.message),
        },
        Reported::Receipt(reported) => InboundKind::Receipt(convert_receipt(reported)),
        Reported::Reaction { target, emoji } => InboundKind::Reaction { target, emoji },
        Reported::Edit { target, text } => InboundKind::Edit { target, text, revision: None },
        Reported::Delete { target } => InboundKind::Unsend { target },
        Reported::Typing(on) => InboundKind::Typing(on),
        Reported::Profile => InboundKind::Profile,
        Reported::OptOut => InboundKind::OptOut,
        Reported::OptIn => InboundKind::OptIn,
        Reported::AddressChanged { previous } => InboundKind::AddressChanged {
            previous: previous.into_iter().map(|address| address.value).collect(),
        },
        Reported::Unsupported { kind } => InboundKind::Unsupported(kind),
        // Its content could not be fetched.
        Reported::Deferred { .. } => InboundKind::Unsupported("interactive".to_owned()),
        Reported::Ignored(_) => return None,
    })
}

fn convert_message(message: holdfast_channel_adapters::InboundMessage) -> InboundMessage {
    let files = message.files.into_iter().map(attachments::stored_media).collect();
    InboundMessage { text: message.text, files, reply_to: message.reply_to, envelope: None }
}

fn convert_answer(answer: holdfast_channel_adapters::Answer) -> Answer {
    let picked = answer.picked.into_iter().map(|pick| match pick {
        ChosenItem::Id(id) => id,
        ChosenItem::Position(position) => format!("#{position}"),
    });
    Answer { question_seq: Seq(answer.question), picked_ids: picked.collect(), field_values: answer.values }
}

fn convert_receipt(receipt: holdfast_channel_adapters::Receipt) -> InboundReceipt {
    let (target, watermark) = match receipt.target {
        ReceiptTarget::Message(id) => (Some(id).filter(|id| !id.is_empty()), None),
        ReceiptTarget::Watermark(until) => (None, Some(Time(until.0))),
    };
    let (status, failure) = match receipt.status {
        holdfast_channel_adapters::ReceiptStatus::Sent => (ReceiptStatus::Sent, None),
        holdfast_channel_adapters::ReceiptStatus::Delivered => (ReceiptStatus::Delivered, None),
        holdfast_channel_adapters::ReceiptStatus::Read => (ReceiptStatus::Read, None),
        holdfast_channel_adapters::ReceiptStatus::Failed(reason) => (ReceiptStatus::Failed, Some(reason)),
    };
    InboundReceipt {
        status,
        target,
        correlation: receipt.correlation.as_deref().and_then(parse_correlation),
        covers_until: watermark,
        reason: failure.as_ref().map(|failure| delivery_reason(failure.class)),
        retries_max: match &failure {
            Some(failure) if failure.is_ambiguous => AMBIGUOUS_ATTEMPTS_MAX - 1,
            Some(failure) if failure.class.is_temporary() => RECEIPT_RETRIES_MAX,
            Some(_) | None => 0,
        },
        error_code: failure.and_then(|failure| failure.code),
    }
}

/// Reads `SESSION.SEQ.PART[.RESTORE]`. Another application that shares the account may use the same field.
fn parse_correlation(id: &str) -> Option<CorrelationId> {
    let (session, rest) = id.split_once('.')?;
    let (seq, rest) = rest.split_once('.')?;
    let part = rest.split_once('.').map_or(rest, |(part, _)| part);
    Some(CorrelationId {
        session: SessionId::parse(session)?,
        seq: Seq(seq.parse().ok()?),
        part: part.parse().ok()?,
    })
}
