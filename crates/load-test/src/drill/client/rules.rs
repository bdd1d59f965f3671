//! The requirements of the manual's six rules that the client drill tests, and those that it does not.

/// One requirement of a rule in `client-drill.md`.
#[derive(Clone, Copy, Debug)]
pub(super) struct Rule {
    /// `None` for a requirement of the drill itself.
    pub number: Option<u8>,
    pub text: &'static str,
    /// In `docs/integration`.
    pub docs_page: &'static str,
}

const fn rule(number: u8, text: &'static str) -> Rule {
    Rule { number: Some(number), text, docs_page: "client-drill.md#the-rules" }
}

pub(super) const ECHO: Rule = Rule {
    number: None,
    text: "Send back the text of each agent message, once.",
    docs_page: "client-drill.md",
};
pub(super) const SAME_KEY: Rule =
    rule(1, "Retry the creation with the same Idempotency-Key and body, and then echo the agent.");
pub(super) const KEEP_WRITE: Rule = rule(2, "Keep a write until it is acknowledged, and resend it (rule 3).");
pub(super) const ONE_WRITE: Rule =
    rule(2, "Send the next write only after the previous one is acknowledged.");
pub(super) const SEND_AFTER: Rule = rule(2, "Send your position as `after` with each message.");
pub(super) const SAME_WRITE: Rule = rule(3, "Retry a write with the same id and body.");
pub(super) const RETRY_ERRORS: Rule = rule(3, "Retry a write that gets 429 or 5xx, with the same id.");
pub(super) const RETRY_FOREVER: Rule =
    rule(3, "Retry without a limit until the node is back, with the same id.");
pub(super) const BACK_OFF: Rule = rule(3, "Wait for Retry-After, or else back off from 0.1 to 4 seconds.");
pub(super) const RESUME_FROM_POSITION: Rule =
    rule(4, "Reconnect from your last seq, and show each event once, in order.");
pub(super) const NOT_FROM_ACK: Rule = rule(4, "Never take the position from an acknowledgement.");
pub(super) const SILENCE: Rule = rule(5, "Replace a silent connection within 15 seconds.");
pub(super) const SAVE_KEY: Rule = rule(6, "Save the key before the creation, and use it after a restart.");
pub(super) const SAVE_WRITE: Rule = rule(6, "Store the session and each write before you send it.");

pub(super) const UNTESTED_RULES: [&str; 5] = [
    "rule 1: that the key is random",
    "rule 3: outages of more than 20 seconds, truncated responses, the statuses 408 and 429, and final errors",
    "rule 4: that the chat ends at `closed`",
    "rule 6: that saved data survives a power failure",
    "sign-in, sign-out, token renewal, and recovery from a restore",
];
