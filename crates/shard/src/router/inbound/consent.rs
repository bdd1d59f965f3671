//! Opt-outs: which messages are keywords, and how signals change an address's flags. A provider may redeliver a
//! signal after a later one, which must then have no effect.

use holdfast_base::types::{MessageId, Time};
use holdfast_config::center::messaging::ChannelKind;
use holdfast_shard_api::RequestError;
use holdfast_store::addresses::{AddressRows, StoredFlags};

use super::Inbox;

const STOP_KEYWORDS: [&str; 8] =
    ["STOP", "STOPALL", "UNSUBSCRIBE", "CANCEL", "END", "QUIT", "OPTOUT", "REVOKE"];
const START_KEYWORDS: [&str; 2] = ["START", "UNSTOP"];
/// Twilio resumes on this word too. Like the others, it is a keyword only after an opt-out.
const TWILIO_START_KEYWORDS: [&str; 1] = ["YES"];
const REMEMBERED_SIGNALS_MAX: usize = 8;
/// Providers state times in whole seconds, so an event may be this many milliseconds later than its time.
const PROVIDER_ROUNDING_MS: u64 = 999;

pub(super) struct ConsentSignal<'a> {
    pub(super) id: &'a MessageId,
    pub(super) opted_out: bool,
    pub(super) at: Time,
}

/// Whether an SMS is a stop keyword (true) or a start keyword (false). Case, spaces, hyphens and closing
/// punctuation are ignored.
pub(super) fn parse_opt_out(text: &str, kind: ChannelKind) -> Option<bool> {
    let text = text.trim().trim_end_matches(['.', '!']);
    let letters = || text.chars().filter(|c| !matches!(c, ' ' | '-')).map(|c| c.to_ascii_uppercase());
    let is_among = |words: &[&str]| words.iter().any(|word| letters().eq(word.chars()));
    let is_start =
        is_among(&START_KEYWORDS) || kind == ChannelKind::Twilio && is_among(&TWILIO_START_KEYWORDS);
    if is_among(&STOP_KEYWORDS) { Some(true) } else { is_start.then_some(false) }
}

pub(super) fn may_follow_last_signal(at: Time, flags: &StoredFlags) -> bool {
    at.plus(PROVIDER_ROUNDING_MS) >= flags.consent_at
}

pub(super) fn last_consent_at(rows: &[AddressRows]) -> Time {
    rows.iter().map(|rows| rows.flags.consent_at).max().unwrap_or_default()
}

/// The time to store for a signal. It always grows, so that a conversation can tell outdated flags.
pub(super) fn next_consent_time(at: Time, last: Time) -> Time {
    at.max(last.plus(1))
}

impl ConsentSignal<'_> {
    fn apply(&self, flags: &mut StoredFlags) {
        if flags.consent_signal_ids.contains(&self.id.0) || !may_follow_last_signal(self.at, flags) {
            return;
        }
        (flags.opted_out, flags.consent_at) = (self.opted_out, next_consent_time(self.at, flags.consent_at));
        flags.consent_signal_ids.push(self.id.0.clone());
        let excess = flags.consent_signal_ids.len().saturating_sub(REMEMBERED_SIGNALS_MAX);
        flags.consent_signal_ids.drain(..excess);
    }
}

impl Inbox {
    /// Stores a signal for all of a customer's addresses and their alternative forms.
    pub(super) async fn store_signal(
        &self,
        rows: &mut [AddressRows],
        signal: &ConsentSignal<'_>,
    ) -> Result<(), RequestError> {
        for rows in rows {
            self.book.change_flags(rows, |flags| signal.apply(flags)).await?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_keyword_is_the_whole_message() {
        for (text, expected) in [
            ("STOP", Some(true)),
            (" stop all. ", Some(true)),
            ("Opt-out!", Some(true)),
            ("Start", Some(false)),
            ("yes", None),
            ("Please stop the order", None),
            ("", None),
        ] {
            assert_eq!(parse_opt_out(text, ChannelKind::Smpp), expected, "{text:?}");
        }
    }
}
