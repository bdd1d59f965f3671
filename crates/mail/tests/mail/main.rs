//! Reading email through the crate's public interface.

mod content;
mod credentials;
mod folding;
mod formatted;
mod omissions;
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

fn plain_and_html(headers: &str, plain: &str, html: &str) -> Body {
    let parts = format!("--b\n\n{plain}\n--b\nContent-Type: text/html\n\n{html}\n--b--");
    body(&format!("{headers}Content-Type: multipart/alternative; boundary=b\n"), parts)
}

/// What a flow or a bot reads, before the salutation is removed.
fn main_text(body: &Body) -> String {
    let range = body.main_lines.clone().or(body.new_lines.clone()).unwrap_or(0..usize::MAX);
    body.text.split('\n').take(range.end).skip(range.start).collect::<Vec<_>>().join("\n").trim().to_owned()
}
