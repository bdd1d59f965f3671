//! Replies to an admin's test message, and reports what became of the reply.

use holdfast_api_types::enums::{DeliveryReasonJson, ReceiptStatusJson};
use holdfast_base::limits;
use holdfast_base::types::{Audience, MessageId, Seq, SessionId};
use holdfast_channel_adapters::Finding;
use holdfast_domain::session::event::{Actor, DeliveryOutcome, EventKind, ReceiptStatus, UndeliveredReason};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_shard_api::RequestError;
use serde::{Deserialize, Serialize};

use super::AccountCheck;
use crate::channels::{ActivityTopic, Channels, system_principal};

const REPLY: &str = "Holdfast received your test message.";

/// One poll for the operator's test message.
#[derive(Deserialize, Serialize)]
pub struct TestRequest {
    /// The text that the operator sends.
    pub phrase: String,
    /// The `now` of the first response; absent in the first request.
    pub since: Option<u64>,
}

/// How far the test has come.
#[derive(Default, Deserialize, Serialize)]
pub struct TestProgress {
    /// The node's time, in milliseconds.
    pub now: u64,
    /// Whether a webhook request has been rejected for its signature.
    pub bad_signature: bool,
    /// Whether any message has arrived.
    pub any_message: bool,
    /// The conversation that received the phrase.
    pub session: Option<String>,
    /// Whether the provider accepted the reply.
    pub sent: bool,
    /// `delivered` or `read`.
    pub receipt: Option<String>,
    /// Why the reply was not sent or not delivered, and the fix if one is known.
    pub failure: Option<(String, Option<String>)>,
}

/// The text of a new test message.
pub fn test_phrase(random: u128) -> String {
    format!("holdfast {}", 1_000 + random % 9_000)
}

impl Channels {
    /// Checks for the test message on all nodes, and replies once it has arrived.
    pub async fn test_progress(
        &self,
        name: &str,
        request: &TestRequest,
    ) -> Result<TestProgress, RequestError> {
        let mut progress = TestProgress { now: self.runtime.now().0, ..TestProgress::default() };
        let Some(since) = request.since else { return Ok(progress) };
        let mut latest = self.activity(name).await.map_err(|_| RequestError::Unknown)?;
        latest.retain(|_, activity| activity.at > since);
        progress.bad_signature = latest.contains_key(&ActivityTopic::BadSignature);
        progress.any_message = latest.contains_key(&ActivityTopic::Received);
        progress.session = latest
            .remove(&ActivityTopic::Test)
            .filter(|test| test.text == request.phrase)
            .and_then(|test| test.session);
        if let Some(session) = progress.session.as_deref().and_then(SessionId::parse) {
            reply_to_test(self, session, since, &mut progress).await?;
        }
        // The adapter's description says more than the stored reason.
        if let (Some(failure), Some(error)) = (&mut progress.failure, latest.remove(&ActivityTopic::Failed)) {
            *failure = (error.text, error.fix);
        }
        Ok(progress)
    }
}

/// Replies once for each test, and reads what the conversation has recorded about the reply.
async fn reply_to_test(
    channels: &Channels,
    session: SessionId,
    since: u64,
    progress: &mut TestProgress,
) -> Result<(), RequestError> {
    let principal = system_principal();
    let id = MessageId(format!("channel-try-{since}"));
    let act = Act::message(REPLY, Audience::All);
    let request = ActRequest { by: Actor::System, id, known_seq: None, act };
    let seq = match channels.router().act(principal.clone(), session, request).await {
        Ok(receipt) => receipt.seq,
        Err(RequestError::Rejected(rejection)) => {
            let fix = "Check that the channel's service is open, and that its flow does not close the conversation.";
            progress.failure =
                Some((format!("The conversation rejected it: {rejection}."), Some(fix.to_owned())));
            return Ok(());
        }
        Err(error) => return Err(error),
    };
    let page = channels.router().page(principal, session, seq, limits::EVENTS_PER_PAGE).await?;
    page.events.iter().for_each(|event| progress.apply_event(seq, &event.kind));
    Ok(())
}

impl TestProgress {
    /// What to report if the test gets no further; `None` if it has passed.
    pub fn problem(&self, check: &AccountCheck) -> Option<Finding> {
        if self.session.is_none() {
            return Some(Finding::failed(
                "The test message did not arrive.",
                missing_message_fix(check, self),
            ));
        }
        if let Some((cause, fix)) = &self.failure {
            let fix = fix.as_deref().unwrap_or("Look up the code in the provider's documentation.");
            return Some(Finding::failed(format!("The reply was not delivered. {cause}"), fix));
        }
        if self.receipt.is_some() || self.sent && !check.receipts {
            return None;
        }
        if !self.sent {
            let fix = "Check the last error in the channel's status, and the node's log.";
            return Some(Finding::failed("The reply was not sent in time.", fix));
        }
        let fix = match check.webhook {
            Some(_) => {
                "Open the conversation on your phone, and subscribe to all the fields of the webhook settings."
            }
            None => "Ask the provider to enable delivery receipts, and check `receipt_ids`.",
        };
        Some(Finding::failed("No receipt arrived for the reply.", fix))
    }

    fn apply_event(&mut self, reply: Seq, event: &EventKind) {
        match event {
            // A reply behind a message that cannot be sent has the same problem.
            EventKind::DeliveryRecorded(record) if record.seq <= reply => match record.outcome {
                DeliveryOutcome::Sent => (self.sent, self.failure) = (self.sent || record.seq == reply, None),
                DeliveryOutcome::Failed | DeliveryOutcome::Skipped if record.seq < reply => {}
                DeliveryOutcome::Unknown => {}
                // An email's send delay has ended (rule D7).
                DeliveryOutcome::Retrying if record.reason.is_none() => {}
                DeliveryOutcome::Retrying | DeliveryOutcome::Failed | DeliveryOutcome::Skipped => {
                    self.fail(record.reason, record.error_code.as_deref());
                }
            },
            EventKind::DeliveryStatus(status)
                if status.seq == reply || (status.covers_earlier && status.seq > reply) =>
            {
                match status.status {
                    ReceiptStatus::Sent => {}
                    ReceiptStatus::Failed => self.fail(status.reason, status.error_code.as_deref()),
                    ReceiptStatus::Delivered | ReceiptStatus::Read => {
                        self.receipt = Some(ReceiptStatusJson::from(status.status).as_str().to_owned());
                    }
                }
            }
            _ => {}
        }
    }

    fn fail(&mut self, reason: Option<UndeliveredReason>, code: Option<&str>) {
        let reason = reason.map_or("unknown", |reason| DeliveryReasonJson::from(reason).as_str());
        let code = code.map(|code| format!(" ({code})")).unwrap_or_default();
        self.failure = Some((format!("The reason is `{reason}`{code}."), None));
    }
}

fn missing_message_fix(check: &AccountCheck, progress: &TestProgress) -> &'static str {
    if progress.bad_signature {
        "Requests arrived with an invalid signature. Compare the channel's secret with the provider's, and \
         `messaging.public_url` with the URL that you entered there."
    } else if check.is_shared {
        "The channel is shared, so your message may have gone to `upstream`. Try another phone, or raise `share`."
    } else if progress.any_message {
        "Other messages arrived. Start the test again, and send exactly its phrase."
    } else if check.webhook.is_none() {
        "Check that you wrote to the channel's own number or address, and that the provider routes it to this account."
    } else {
        "Enter the webhook settings at the provider, and check that the channel's IDs are those of the \
         account that you wrote to."
    }
}
