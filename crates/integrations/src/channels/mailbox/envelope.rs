//! The envelope of a received email. No I/O.

use bytes::Bytes;
use holdfast_domain::session::event::{Envelope, HtmlOmitted};
use holdfast_mail::html::Withheld;
use holdfast_mail::{Email, credentials};

use super::origin::Origin;

/// A colleague's forward is stored as the email within it, so the HTML and the Cc around that are left out.
pub(super) fn of(email: &Email, origin: &Origin<'_>) -> Envelope {
    let headers = &email.headers;
    let is_own = origin.forward.is_none();
    let mut envelope = Envelope {
        from: origin.sender.address.clone(),
        from_name: origin.sender.name.clone().unwrap_or_default(),
        to: headers.to.join(", "),
        cc: if is_own { headers.cc.join(", ") } else { String::new() },
        subject: origin.forward.map_or(&headers.subject, |forward| &forward.subject).clone(),
        ..Envelope::default()
    };
    let Envelope { from, from_name, to, cc, subject, .. } = &mut envelope;
    [from, from_name, to, cc, subject].into_iter().for_each(credentials::remove);
    match email.body.as_ref().ok().and_then(|body| body.html.as_ref()).filter(|_| is_own) {
        Some(Ok(html)) => {
            envelope.html = Some(Bytes::copy_from_slice(&html.deflated));
            envelope.probe.clone_from(&html.probe);
        }
        Some(Err(Withheld::TooLarge)) => envelope.html_omitted = Some(HtmlOmitted::TooLarge),
        Some(Err(Withheld::Credential)) => envelope.html_omitted = Some(HtmlOmitted::Sensitive),
        Some(Err(Withheld::Account)) => envelope.html_omitted = Some(HtmlOmitted::Account),
        Some(Err(Withheld::Incomplete)) => envelope.html_omitted = Some(HtmlOmitted::Differs),
        None => {}
    }
    envelope
}
