//! Recognizes email that no person has written.

use crate::Headers;
use crate::mime::{Head, Part};

const VACATION_HEADERS: [&str; 4] = ["X-Autoreply", "X-Autorespond", "X-Autoresponder", "X-Vacation"];
/// Headers that start with a filter's verdict.
const SPAM_HEADERS: &str = "X-Spam X-Spam-Flag X-Spam-Status X-Is-Spam X-Rspamd-Action X-Spam-Action X-Spamd-Result \
    X-Bogosity X-DSPAM-Result X-Barracuda-Spam-Status X-Barracuda-Spam-Flag X-Gm-Spam X-Gm-Phishy";

pattern!(
    SPAM_VERDICT =
        r"(?i-u)^\s*(yes|true|1|spam|add[ _]header|rewrite[ _]subject|reject|default: *true)([ \t\r\n,;]|$)"
);
// Microsoft's confidence levels from 5 on are spam.
pattern!(SPAM_LEVEL = r"^\s*[5-9]\s*$|(^|[;\s])(SCL:[5-9]|SFV:(SPM|SKS|SKB))(;|\s*$)");

pattern!(SCRIPT_MAILER = r"(?i-u)php|wordpress|wpmailsmtp|drupal|joomla|typo3|nodemailer");
pattern!(DAEMON = r"(?i-u)^<?(mailer-daemon|mailer_daemon|postmaster)(@|>| |$)|<mailer-daemon>|<>");
pattern!(ACTION = r"(?im-u)^action: *([a-z]+)");
pattern!(STATUS = r"(?:^|[ :#(-])([45]\.[0-7]\.[0-9]{1,3})(?:$|[ \r\n),;])");
pattern!(DELAY_SUBJECT = r"(?i-u)^(warning|delayed|delivery delayed)|notification[ :(]+delay");
pattern!(DELAY_TEXT = r"(?i-u)warning (message )?only|only a (temporary|warning)|not need to re-?send");
// Reports and responders that lack the standard headers. A customer's parcel can be undeliverable too.
pattern!(
    REPORT_SUBJECT = "^((undeliverable|unzustellbar|non remis|returned mail|delivery failure) ?:|\
                      mail delivery (fail|status|system)|mail system error|failure notice|\
                      delivery status notification|undeliver(ed|able) (mail|message)|(email )?(abuse|feedback) report|\
                      complaint about message from)"
);
pattern!(
    RESPONDER_SUBJECT = "^((automatic reply|auto[- ]?(reply|response)|automatische antwort|réponse automatique|\
                         respuesta automática) ?:|out of (the )?office)"
);
// A question about "out of office chairs" starts like a responder's subject.
pattern!(OFFICE_PHRASE = r"^out of (the )?office [a-z]");
pattern!(OFFICE_NOTICE = r"^out of (the )?office (auto|reply|notice|until|till|from|today)");
pattern!(ROBOT_SENDER = r"(?i-u)^(mail[-_.]?(er)?[-_.]?d(ae|ea)mon|post[-_.]master|(double-)?bounces?)[-+@]");
pattern!(
    ROBOT_TEXT = r"(?im-u)^ *((final-recipient|diagnostic-code|reporting-mta|feedback-type):|this is the mail system at)|(^|[ :])5[0-9]{2}[ -]#?5\.[0-7]\.[0-9]"
);

/// Who or what wrote an email.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Kind {
    Message,
    /// A delivery has failed, with an enhanced status code such as `5.1.1`.
    Bounce {
        status: Option<String>,
    },
    /// Any other delivery report.
    Delay,
    /// An out-of-office reply or a read receipt.
    AutomaticReply,
    /// A newsletter or a notification.
    Bulk,
}

/// What the subject and the text suggest. That is weaker evidence than headers, because people choose their
/// words.
#[derive(Default)]
pub(crate) struct WordingHints {
    pub(crate) is_bulk_by_wording_only: bool,
    /// Whether nothing else tells it from a person's post to a group.
    pub(crate) is_only_non_post_sign: bool,
    pub(crate) has_responder_subject: bool,
    /// Whether that subject could also be the start of a person's question.
    pub(crate) is_subject_ambiguous: bool,
}

impl WordingHints {
    /// `kind` is the result of [`classify`].
    pub(crate) fn read(head: &Head, parts: &[&Part<'_>], kind: &Kind) -> Self {
        let has_robot_subject = has_robot_subject(head);
        let subject = head.decoded_value("Subject").to_lowercase();
        Self {
            is_bulk_by_wording_only: *kind == Kind::Message
                && (has_robot_subject
                    || parts.first().is_some_and(|part| reads_like_report(&part.excerpt()))),
            is_only_non_post_sign: has_robot_subject && !has_bulk_headers(head),
            has_responder_subject: RESPONDER_SUBJECT.is_match(&subject),
            is_subject_ambiguous: OFFICE_PHRASE.is_match(&subject) && !OFFICE_NOTICE.is_match(&subject),
        }
    }
}

pub(crate) fn has_robot_subject(head: &Head) -> bool {
    let subject = head.decoded_value("Subject").to_lowercase();
    REPORT_SUBJECT.is_match(&subject) || RESPONDER_SUBJECT.is_match(&subject)
}

/// The kind that its headers and parts show, without [`WordingHints`].
pub(crate) fn classify(head: &Head, headers: &Headers, parts: &[&Part<'_>]) -> Kind {
    let report = parts.iter().find(|part| part.mime.ends_with("delivery-status"));
    let from = headers.from.as_ref().map_or_else(|| head.value("From"), |from| from.address.clone());
    let submitted = head.first_word("Auto-Submitted");
    let precedence = head.first_word("Precedence");
    let report_type = head.content_type_parameter("report-type").unwrap_or_default().to_ascii_lowercase();
    // An abuse report quotes an email of ours that was delivered.
    if report_type == "feedback-report" || parts.iter().any(|part| part.mime == "message/feedback-report") {
        Kind::Bulk
    } else if report.is_some() || head.has("X-Failed-Recipients") || DAEMON.is_match(&from) {
        delivery_report(headers, &report.or(parts.first()).map(|part| part.excerpt()).unwrap_or_default())
    } else if submitted == "auto-replied"
        || precedence == "auto_reply"
        || matches!(head.first_word("Return-Path").as_str(), "<>" | "<mailer-daemon>")
        || head.first_word("X-Apple-Action") == "vacation"
        || VACATION_HEADERS.iter().any(|name| head.has(name))
        || head.has("X-MS-Exchange-Inbox-Rules-Loop") && headers.subject.starts_with("Automatic reply:")
        || parts.iter().any(|part| part.mime == "message/disposition-notification")
    {
        Kind::AutomaticReply
    } else if has_bulk_headers(head)
        || matches!(precedence.as_str(), "bulk" | "list" | "junk")
        || head.has("List-Id")
        || head.has("List-Unsubscribe")
        || ROBOT_SENDER.is_match(&from)
    {
        Kind::Bulk
    } else {
        Kind::Message
    }
}

/// Whether it is marked as bulk mail by other headers than those of a group.
pub(crate) fn has_bulk_headers(head: &Head) -> bool {
    !matches!(head.first_word("Auto-Submitted").as_str(), "" | "no")
        || head.first_word("Content-Type") == "multipart/report"
        || matches!(head.first_word("Precedence").as_str(), "bulk" | "junk") && !head.has("List-Post")
}

/// A verdict counts from any server, because forging one gains nothing.
pub(crate) fn is_spam(head: &Head) -> bool {
    let levels = ["X-MS-Exchange-Organization-SCL", "X-Forefront-Antispam-Report"];
    SPAM_HEADERS.split(' ').flat_map(|name| head.raw_values(name)).any(|value| SPAM_VERDICT.is_match(value))
        || levels.into_iter().flat_map(|name| head.raw_values(name)).any(|value| SPAM_LEVEL.is_match(value))
}

pub(crate) fn is_from_server(head: &Head) -> bool {
    head.has("X-Failed-Recipients")
        || head.first_word("Return-Path") == "<>"
        || head.first_word("Content-Type") == "multipart/report"
        || ["From", "Return-Path"].iter().any(|name| head.value(name).to_ascii_lowercase().contains("daemon"))
}

pub(crate) fn is_from_script(head: &Head) -> bool {
    head.has("X-PHP-Originating-Script")
        || head.has("X-PHP-Script")
        || SCRIPT_MAILER.is_match(&head.value("X-Mailer"))
}

/// A person who pastes a server's error writes about themselves first.
fn reads_like_report(text: &str) -> bool {
    let is_personal =
        |word: &str| matches!(word, "I" | "my" | "My" | "Ich" | "ich" | "Je" | "je") || word.ends_with('?');
    ROBOT_TEXT.find(text).is_some_and(|found| !text[..found.start()].split_whitespace().any(is_personal))
}

fn delivery_report(headers: &Headers, text: &str) -> Kind {
    let actions: Vec<String> = ACTION.captures_iter(text).map(|it| it[1].to_ascii_lowercase()).collect();
    // The returned email follows the explanation, and may contain any words.
    let explanation = text.split("\nReceived:").next().unwrap_or_default();
    let has_failed = if actions.is_empty() {
        !DELAY_SUBJECT.is_match(&headers.subject) && !DELAY_TEXT.is_match(explanation)
    } else {
        actions
            .iter()
            .any(|action| !matches!(action.as_str(), "delayed" | "delivered" | "relayed" | "expanded"))
    };
    if has_failed {
        Kind::Bounce { status: STATUS.captures(text).map(|it| it[1].to_owned()) }
    } else {
        Kind::Delay
    }
}
