//! Reading email through the crate's public interface.

mod content;
mod credentials;
mod replies;
mod senders;
mod unpacking;

use holdfast_mail::{Body, Email};

/// An email from Ann with further headers, each of which ends with a line break.
fn email(headers: &str, body: impl AsRef<[u8]>) -> Email {
    let raw = [format!("From: Ann <ann@example.com>\n{headers}\n").as_bytes(), body.as_ref()].concat();
    Email::read(&raw, raw.len())
}

fn body(headers: &str, content: impl AsRef<[u8]>) -> Body {
    email(headers, content).body.expect("a readable email")
}
