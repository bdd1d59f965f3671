//! The channel kind of the delivery port: one attempt at one part of a message, and typing indicators.

use holdfast_channel_adapters::{Delivery, ErrorClass, Job, PartBody, render, sms};
use holdfast_domain::session::event::UndeliveredReason;
use holdfast_shard_api::messaging::delivery::{
    Attempt, Deferral, FailureCause, Outcome, OutgoingMessage, Sent, TypingIndicator,
};
use holdfast_smpp::Segment;

use super::activity::{ActivityTopic, ErrorSource};
use super::outgoing::conversation_info;
use super::{Account, AccountError, Channels, JobError, adapters, smpp};

impl Channels {
    /// Sends the part of the message that the attempt names.
    pub(crate) async fn deliver(&self, attempt: &Attempt, message: &OutgoingMessage) -> Outcome {
        let account = match self.account(&attempt.center, &attempt.target_name) {
            Ok(account) => account,
            Err(AccountError::NotConfigured) => return Outcome::failed(UndeliveredReason::Unconfigured),
            Err(AccountError::SecretsUnreadable) => return Outcome::retry(UndeliveredReason::BadCredentials),
        };
        if let Some(mailbox) = account.config.mailbox() {
            return self.send_email(&account, mailbox, &attempt.center, message).await;
        }
        let (delivery, segment, has_more_parts) = match self.prepare_part(&account, message).await {
            Ok(prepared) => prepared,
            Err(outcome) => return outcome,
        };
        let fallback = delivery.part.fallback.is_some();
        let billed = if segment.is_some() { 1 } else { billed_messages(&account, &delivery.part.body) };
        let is_template = matches!(delivery.part.body, PartBody::Template { .. });
        let result = match &segment {
            Some(segment) => self.submit_sm(&account, &message.address, segment).await,
            None => self.run_job(&account, &Job::Send(Box::new(delivery))).await,
        };
        let error = match result {
            Ok(holdfast_channel_adapters::Outcome::Sent { provider_id, receipt_wait: await_receipt }) => {
                self.activity.record(&account.name, ActivityTopic::Sent);
                if account.config.is_paid() {
                    holdfast_metrics::messaging()
                        .billable_messages
                        .with_label_values(&[account.name.as_str()])
                        .inc_by(billed);
                }
                let await_receipt = await_receipt.is_some();
                return Outcome::Sent(Sent {
                    provider_id,
                    used_fallback: fallback,
                    has_more_parts,
                    await_receipt,
                    ..Sent::default()
                });
            }
            Ok(_) => JobError::unexpected(),
            Err(error) => error,
        };
        self.handle_failure(&account, Some(&message.address), &error.reason, ErrorSource::Response).await;
        error_outcome(error, is_template)
    }

    /// Draws the consequences of an error for the channel and the address, whether a response or a receipt
    /// reported it.
    pub(super) async fn handle_failure(
        &self,
        account: &Account,
        address: Option<&str>,
        reason: &holdfast_channel_adapters::FailureReason,
        source: ErrorSource,
    ) {
        self.activity.record_error(&account.name, reason, source);
        if let Some(address) = address.filter(|_| reason.class == ErrorClass::OptedOut) {
            // If this write is lost, the provider rejects the next message too.
            let _ = self.router.set_opted_out(&account.name, address, true).await;
        }
    }

    /// The part to send, its SMPP segment and whether more follow, or else the outcome of the attempt.
    async fn prepare_part(
        &self,
        account: &Account,
        message: &OutgoingMessage,
    ) -> Result<(Delivery, Option<Segment>, bool), Outcome> {
        let latest = &message.last_inbound;
        let written_at = message.session.send_history().last_inbound_at;
        let conversation = conversation_info(&latest.facts, latest.provider_id.as_deref(), written_at);
        let capabilities = account.adapter.capabilities(&self.adapter_context(account), &conversation);
        let parts = render::split(&self.build_outgoing(account, message).await?, &capabilities);
        let parts = smpp::split_into_requests(account, message, parts);
        let index = message.part as usize;
        let count = parts.len();
        let missing =
            if index == 0 { Outcome::Skipped(UndeliveredReason::Unsupported) } else { Outcome::NoMoreParts };
        let (part, segment) = parts.into_iter().nth(index).ok_or(missing)?;
        match self.router.address_flags(&account.name, &message.address).await {
            Ok(flags) if flags.opted_out => return Err(Outcome::failed(UndeliveredReason::OptedOut)),
            Ok(_) => {}
            Err(_) => return Err(Outcome::retry(UndeliveredReason::Unavailable)),
        }
        let deferred = |wait| Outcome::Deferred { cause: Deferral::Busy, wait };
        account.take_rate_token(&message.address, self.monotonic_now()).map_err(deferred)?;
        let status = self.router.journals().status().get();
        let delivery = Delivery {
            to: adapters::address(account.config.kind(), &message.address),
            part,
            correlation_id: status
                .unique_id(&message.correlation_id(), status.restored_at.unwrap_or_default()),
            written_at: holdfast_channel_adapters::Time(message.event.at.0),
            is_from_human: message.is_by_agent,
            conversation,
        };
        Ok((delivery, segment, index + 1 < count))
    }

    /// Sends a typing indicator, if the channel has them. A failure is ignored.
    pub(crate) async fn send_typing(&self, indicator: &TypingIndicator) {
        let Ok(account) = self.account(&indicator.center, &indicator.channel) else { return };
        let latest = &indicator.last_inbound;
        let conversation = conversation_info(&latest.facts, latest.provider_id.as_deref(), None);
        if account.adapter.capabilities(&self.adapter_context(&account), &conversation).has_typing {
            let to = adapters::address(account.config.kind(), &indicator.address);
            let _ = self
                .run_job(&account, &Job::Typing { to, is_typing: indicator.is_typing, conversation })
                .await;
        }
    }
}

fn billed_messages(account: &Account, body: &PartBody) -> u64 {
    match body {
        PartBody::Text(text) if account.config.kind().is_sms() => {
            sms::segment_count(&sms::normalize(text)) as u64
        }
        _ => 1,
    }
}

/// What an error means for its message, whether a response or a receipt reported it.
pub(super) fn error_outcome(error: JobError, is_template: bool) -> Outcome {
    let holdfast_channel_adapters::FailureReason { class, code, retry_after, is_ambiguous, .. } =
        error.reason;
    let is_template_error = is_template && class == ErrorClass::ContentRejected;
    let reason = if is_template_error { UndeliveredReason::TemplateRejected } else { delivery_reason(class) };
    let cause = FailureCause { reason, code };
    let may_be_sent = class == ErrorClass::UnknownOutcome;
    if !error.is_temporary {
        Outcome::Failed(cause)
    } else if is_ambiguous {
        Outcome::Ambiguous { cause, may_be_sent }
    } else if may_be_sent {
        Outcome::Unknown
    } else {
        Outcome::Retry { cause, retry_after }
    }
}

pub(super) const fn delivery_reason(class: ErrorClass) -> UndeliveredReason {
    match class {
        ErrorClass::RateLimited => UndeliveredReason::RateLimited,
        ErrorClass::Transient => UndeliveredReason::Unavailable,
        ErrorClass::UnknownOutcome => UndeliveredReason::Timeout,
        ErrorClass::AuthExpired | ErrorClass::ConfigError => UndeliveredReason::BadCredentials,
        ErrorClass::WindowClosed => UndeliveredReason::ReplyWindowClosed,
        ErrorClass::QuotaExceeded => UndeliveredReason::QuotaExceeded,
        ErrorClass::RecipientUnreachable => UndeliveredReason::Unreachable,
        ErrorClass::OptedOut => UndeliveredReason::OptedOut,
        ErrorClass::ContentRejected | ErrorClass::Unexpected => UndeliveredReason::Rejected,
    }
}
