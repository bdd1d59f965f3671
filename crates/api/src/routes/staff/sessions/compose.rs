//! The subject, Cc addresses and forwarded messages of a new email.

use holdfast_api_types::acts::messaging::{parse_cc, parse_email_address};
use holdfast_api_types::bodies::StaffCreate;
use holdfast_api_types::errors::Problem;
use holdfast_config::center::Center;
use holdfast_config::center::messaging::Channel;
use holdfast_domain::contact::ChannelAddress;
use holdfast_domain::session::email;
use holdfast_integrations::punycode_address;

use crate::policy::{Caller, ForwardContent};

const SUBJECT_CHARS: usize = 500;

/// Which of an address's threads a new conversation joins. Other channels have only the default one.
#[derive(Default)]
pub(in crate::routes::staff) struct ThreadChoice {
    pub topic: Option<String>,
    pub forward: Option<ForwardContent>,
}

/// Checks the address, and moves the email's fields into the body's userdata and text.
pub(super) async fn prepare_email(
    caller: &Caller,
    center: &Center,
    name: &str,
    channel: &Channel,
    address: &mut String,
    body: &mut StaffCreate,
) -> Result<ThreadChoice, Problem> {
    let service = center.services.get(&channel.service).filter(|service| center.features(service).has_inbox);
    let Some((service, mailbox)) = service.zip(channel.mailbox()) else {
        let given = [
            ("subject", body.subject.is_some()),
            ("cc", body.cc.is_some()),
            ("forward", body.forward.is_some()),
        ];
        return match given.into_iter().find(|(_, is_given)| *is_given) {
            None => Ok(ThreadChoice::default()),
            Some((field, _)) => {
                Err(Problem::malformed(field, "This field needs an email channel whose service has `inbox`."))
            }
        };
    };
    let (typed, is_verified) = ChannelAddress::split_email(address);
    let to = punycode_address(parse_email_address("to", typed)?);
    if to.eq_ignore_ascii_case(mailbox.address()) {
        return Err(Problem::malformed("to", "`to` must not be the channel's own address."));
    }
    // The token of an email with Cc verifies nobody, so only DMARC could take the answer to a verified thread.
    let can_verify = mailbox.authenticates_senders() || body.cc.as_ref().is_none_or(Vec::is_empty);
    *address = ChannelAddress::email_thread(&to, is_verified && can_verify);
    body.nick.get_or_insert_with(|| to.chars().take(holdfast_base::limits::NICK_CHARS).collect());
    let forward = match &body.forward {
        Some(request) => Some(caller.forward_content(request, service).await?),
        None => None,
    };
    let data = body.data.get_or_insert_default();
    let subject = body.subject.as_ref().or(data.get(email::SUBJECT_KEY)).filter(|it| !it.trim().is_empty());
    let subject = subject
        .or(service.title.as_ref())
        .unwrap_or(&channel.service)
        .split_whitespace()
        .collect::<Vec<_>>()
        .join(" ");
    if subject.chars().count() > SUBJECT_CHARS {
        return Err(Problem::malformed("subject", "`subject` must have at most 500 characters."));
    }
    // Forwards about two customers must not share a thread, because it is erased with its source.
    let source = forward.as_ref().map(|forward| forward.source().to_string()).unwrap_or_default();
    let topic = caller.email_topic(name, &format!("{subject}{source}"));
    data.insert(email::SUBJECT_KEY.to_owned(), subject);
    if let Some(cc) = body.cc.as_deref().filter(|cc| !cc.is_empty()) {
        data.insert(email::REPLY_CC_KEY.to_owned(), parse_cc(cc)?);
    }
    if let Some(forward) = &forward {
        body.text =
            Some(format!("{}{}", body.text.as_deref().unwrap_or_default(), forward.text).trim().to_owned());
    }
    Ok(ThreadChoice { topic: Some(topic), forward })
}
