//! A letter with what was said, readable as it is: who, when, and the words. A repeat has the same `Message-ID`, by which most mailboxes show
//! one.

use std::fmt::Write as _;

use jiff::Timestamp;
use jiff::tz::TimeZone;
use lettre::message::header::ContentType;
use lettre::message::{Mailbox, Message};
use lettre::{AsyncSmtpTransport, AsyncTransport as _, Tokio1Executor};

use super::{PAUSE, Shared, TRY};
use crate::session::outside::{Letter, Said};
use crate::shard::api::outside::{Answer, Request};
use crate::words::Time;

impl Shared {
    /// Sends a letter, again and again until the server has it, says never, or the time has passed.
    pub(super) async fn letter(&self, request: &Request, letter: &Letter) -> Answer {
        let message = match message(request, letter) {
            Ok(message) => message,
            Err(why) => {
                tracing::warn!(session = %request.session, error = why, "a letter cannot be sent");
                return Answer::Refused;
            }
        };
        let Ok(server) = AsyncSmtpTransport::<Tokio1Executor>::from_url(&letter.by.smtp) else {
            tracing::warn!("the address of the mail server is none");
            return Answer::Refused;
        };
        let server = server.timeout(Some(TRY)).build();
        let began = self.runtime.monotonic();
        loop {
            let Ok(place) = self.all.acquire().await else { return Answer::Timeout };
            let sent = server.send(message.clone()).await;
            drop(place);
            match sent {
                Ok(_) => return Answer::Done(std::collections::BTreeMap::new()),
                Err(error) if error.is_permanent() => {
                    tracing::warn!(session = %request.session, error = %error, "a letter was refused");
                    return Answer::Refused;
                }
                Err(error) => tracing::debug!(error = %error, "a letter is sent again"),
            }
            let elapsed = std::time::Duration::from_nanos(self.runtime.monotonic().saturating_sub(began));
            let left = request.within.saturating_sub(elapsed);
            if left.is_zero() {
                return Answer::Timeout;
            }
            self.runtime.sleep(elapsed.clamp(PAUSE.0, PAUSE.1).min(left)).await;
        }
    }
}

fn message(request: &Request, letter: &Letter) -> Result<Message, &'static str> {
    let from: Mailbox = letter.by.from.parse().map_err(|_| "the sender's address is none")?;
    let to: Mailbox = letter.to.trim().parse().map_err(|_| "the reader's address is none")?;
    let id = format!("<{}@{}>", request.id, from.email.domain());
    // What customers typed may be in it: a header has one line.
    let subject = letter.subject.split_whitespace().collect::<Vec<_>>().join(" ");
    let builder = Message::builder().from(from).to(to).message_id(Some(id)).subject(subject);
    builder.header(ContentType::TEXT_PLAIN).body(body(letter)).map_err(|_| "it has no form")
}

/// The text: what the flow says, then each day with what was said on it.
fn body(letter: &Letter) -> String {
    let mut text = String::new();
    if !letter.text.trim().is_empty() {
        let _ = write!(text, "{}\n\n", letter.text.trim());
    }
    let mut day = String::new();
    for said in &letter.transcript {
        let (date, time) = moment(said.at);
        if date != day {
            let _ = writeln!(text, "{date} (UTC)");
            day = date;
        }
        let _ = writeln!(text, "{time}  {}: {}", who(said), said.text.replace('\n', "\n       "));
    }
    text
}

fn who(said: &Said) -> &str {
    if said.nick.is_empty() { super::turn::role(said.role) } else { &said.nick }
}

/// Date and time of day.
fn moment(at: Time) -> (String, String) {
    let at = Timestamp::from_millisecond(at.0.cast_signed()).unwrap_or_default().to_zoned(TimeZone::UTC);
    (at.strftime("%A, %-d %B %Y").to_string(), at.strftime("%H:%M").to_string())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::center::flow::outside::Mail;
    use crate::words::{PartyId, Role, Seq};

    #[test]
    fn a_letter_is_readable_and_has_one_subject() {
        let said = |at: u64, nick: &str, text: &str| Said {
            answer: None,
            seq: Seq(1),
            at: Time(at),
            party: PartyId(1),
            role: Role::Customer,
            nick: nick.into(),
            text: text.into(),
        };
        let letter = Letter {
            by: Mail { smtp: String::new(), from: "Shop <chat@example.com>".into(), ..Mail::default() },
            to: "cora@example.com".into(),
            subject: "Your chat\r\nBcc: eve@example.com".into(),
            text: "Thank you.".into(),
            transcript: vec![
                said(0, "Cora", "Hi\nthere"),
                said(60_000, "", "Bye"),
                said(86_400_000, "Cora", "?"),
            ],
        };
        assert_eq!(
            body(&letter),
            "Thank you.\n\nThursday, 1 January 1970 (UTC)\n00:00  Cora: Hi\n       there\n00:01  customer: Bye\n\
             Friday, 2 January 1970 (UTC)\n00:00  Cora: ?\n"
        );
        let what = crate::session::outside::Wish::Letter(Box::new(letter.clone()));
        let session = crate::words::SessionId([7; 16]);
        let within = std::time::Duration::ZERO;
        let request = Request { id: "a.0.3".into(), session, service: "shop".into(), within, what };
        let sent = String::from_utf8(message(&request, &letter).expect("it has a form").formatted()).unwrap();
        assert!(sent.contains("Message-ID: <a.0.3@example.com>\r\n"), "{sent}");
        assert!(sent.contains("Subject: Your chat Bcc: eve@example.com\r\n"), "{sent}");
    }
}
