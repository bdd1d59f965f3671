//! Fetches an attachment from the mailbox. Its hash proves that it is the right one, so it can also be searched for
//! after the UIDs have changed.

use bytes::Bytes;
use futures_util::{StreamExt as _, stream};
use holdfast_channels::Reason;
use holdfast_mail::{Attachment, Body, EMAIL_BYTES, FileLocation, Headers};

use super::imap::Connection;
use super::receive::{Arrival, present};
use crate::center::messaging::Mailbox;
use crate::outbound::channels::{Channels, ImportError, IncomingFile};
use crate::session::email;
use crate::session::event::MediaRef;
use crate::shard::api::outbound::Download;

/// Emails with the same `Message-ID` or size that are searched in one folder.
const CANDIDATES_MAX: usize = 100;
const CHUNK_BYTES: usize = 256 << 10;
/// A larger inline picture is a photo or a screenshot, not a logo.
const SIGNATURE_FILE_BYTES: usize = 64 << 10;

/// A file's stored location: `UIDVALIDITY UID SIZE <MESSAGE-ID> PART`.
struct Locator {
    validity: u32,
    uid: u32,
    /// The search that finds the email without its UID.
    criteria: String,
    part: FileLocation,
}

pub(super) fn media(arrival: &Arrival<'_>, headers: &Headers, body: &Body, file: &Attachment) -> MediaRef {
    let is_signature = !body.text.is_empty()
        && file.size <= SIGNATURE_FILE_BYTES
        && (file.is_inline || file.mime.ends_with("vcard"));
    let (listed, id) = (arrival.listed, headers.message_id.as_deref().unwrap_or_default());
    MediaRef {
        location: format!("{} {} {} <{id}> {}", arrival.validity, listed.uid, listed.size, file.location),
        details: present([
            (email::CHANNEL, Some(arrival.channel.to_owned())),
            (email::PICTURE, file.is_inline.then(|| file.location.digest.clone())),
            // Its files are judged one by one. It must not carry a rejected one, and needs no other format.
            (email::CONTAINER, file.is_text_email.then(String::new)),
            (email::SIGNATURE_FILE, (is_signature || file.is_unpacked).then(String::new)),
        ]),
        name: file.name.clone(),
        mime: Some(file.mime.clone()),
        bytes: Some(file.size as u64),
    }
}

impl Locator {
    fn parse(text: &str) -> Option<Self> {
        let fields: Vec<&str> = text.splitn(5, ' ').collect();
        let [validity, uid, size, id, part] = fields[..] else { return None };
        let (size, id) = (size.parse::<u32>().ok()?, id.trim_matches(['<', '>']));
        let criteria = if id.is_empty() || id.contains(['"', '\\', '\r', '\n']) {
            format!("LARGER {} SMALLER {}", size.saturating_sub(1), size.saturating_add(1))
        } else {
            format!("HEADER Message-ID \"{id}\"")
        };
        Some(Self {
            validity: validity.parse().ok()?,
            uid: uid.parse().ok()?,
            criteria,
            part: FileLocation::parse(part)?,
        })
    }
}

impl Channels {
    /// One attempt. `kept` has a connection afterwards unless that has failed.
    pub(in crate::outbound::channels) async fn import_from_mailbox(
        &self,
        mailbox: &Mailbox,
        kept: &mut Option<Connection>,
        download: &Download,
    ) -> Result<(), ImportError> {
        let missing = || ImportError::Failed("the email is no longer in the mailbox".to_owned());
        let temporary = |error: Reason| ImportError::Temporary(error.to_string());
        let locator = Locator::parse(&download.media.location).ok_or_else(missing)?;
        let mut imap = match kept.take() {
            Some(imap) => imap,
            None => Connection::open(self.shared().map_err(temporary)?, mailbox).await.map_err(temporary)?,
        };
        let content = self.find_file(&mut imap, mailbox, &locator).await.map_err(temporary)?;
        *kept = Some(imap);
        let file = incoming(download.media.name.clone(), &Bytes::from(content.ok_or_else(missing)?));
        self.file_host.import(download, file).await
    }

    async fn find_file(
        &self,
        imap: &mut Connection,
        mailbox: &Mailbox,
        locator: &Locator,
    ) -> Result<Option<Vec<u8>>, Reason> {
        if imap.select(&mailbox.folder).await? == locator.validity {
            let encoded = imap.fetch(locator.uid, locator.part.range.clone()).await?;
            let part = locator.part.clone();
            if let Some(content) = self.blocking(move || part.decode(&encoded?)).await.flatten() {
                return Ok(Some(content));
            }
        }
        imap.create_folders(mailbox).await?;
        for folder in [&mailbox.folder, &mailbox.processed_folder] {
            imap.select(folder).await?;
            for uid in imap.search(&locator.criteria).await?.into_iter().take(CANDIDATES_MAX) {
                let (raw, part) = (imap.fetch(uid, 0..EMAIL_BYTES).await?, locator.part.clone());
                if let Some(content) = self.blocking(move || part.find_in(&raw?)).await.flatten() {
                    return Ok(Some(content));
                }
            }
        }
        Ok(None)
    }
}

fn incoming(name: Option<String>, content: &Bytes) -> IncomingFile {
    let chunks: Vec<std::io::Result<Bytes>> =
        content.chunks(CHUNK_BYTES).map(|chunk| Ok(content.slice_ref(chunk))).collect();
    IncomingFile {
        name,
        kind: "file".to_owned(),
        size: Some(content.len() as u64),
        chunks: stream::iter(chunks).boxed(),
    }
}
