//! Fetches an attachment from the mailbox. Its hash proves that it is the right one, so it can also be searched for
//! after the UIDs have changed.

use bytes::Bytes;
use futures_util::{StreamExt as _, stream};
use holdfast_channel_adapters::FailureReason;
use holdfast_config::center::messaging::Mailbox;
use holdfast_domain::session::email;
use holdfast_domain::session::event::MediaRef;
use holdfast_mail::{Attachment, Body, DecodedFiles, EMAIL_BYTES_MAX, FileLocation, Headers};
use holdfast_shard_api::outbound::Download;

use super::imap::Connection;
use super::receive::{Arrival, present_entries};
use crate::channels::{Channels, ImportError, IncomingFile};

/// Emails with the same `Message-ID` or size that are searched in one folder.
const CANDIDATE_EMAILS_MAX: usize = 100;
const CHUNK_BYTES: usize = 256 << 10;
/// A larger inline picture is a photo or a screenshot, not a logo.
const LOGO_BYTES_MAX: usize = 64 << 10;

#[derive(Default)]
pub(in crate::channels) struct DownloadState {
    /// `None` at first, and after it has failed.
    connection: Option<Connection>,
    /// The files of the latest container, so that it is fetched and unpacked once for all of them.
    unpacked_files: DecodedFiles,
}

impl DownloadState {
    pub(in crate::channels) fn forget_files(&mut self) {
        self.unpacked_files = DecodedFiles::default();
    }
}

/// A file's stored location: `UIDVALIDITY UID SIZE <MESSAGE-ID> PART`.
struct Locator {
    uid_validity: u32,
    uid: u32,
    /// The search that finds the email without its UID.
    search_criteria: String,
    part: FileLocation,
}

pub(super) fn to_media_ref(
    arrival: &Arrival<'_>,
    headers: &Headers,
    body: &Body,
    file: &Attachment,
) -> MediaRef {
    let is_card = file.declared_mime.ends_with("vcard")
        || file.name.as_deref().is_some_and(|name| name.to_ascii_lowercase().ends_with(".vcf"));
    let is_signature = file.is_technical()
        || !body.text.is_empty() && file.size <= LOGO_BYTES_MAX && (file.is_inline || is_card);
    let listed = arrival.listed;
    let id = headers.message_id.as_deref().unwrap_or_default();
    MediaRef {
        location: format!("{} {} {} <{id}> {}", arrival.uid_validity, listed.uid, listed.size, file.location),
        details: present_entries([
            (email::CHANNEL_DETAIL, Some(arrival.channel.to_owned())),
            (email::SHA256_DETAIL, Some(file.sha256.clone())),
            (email::PICTURE_HASH_DETAIL, file.is_inline.then(|| file.location.content_hash.clone())),
            (email::CONTAINER_DETAIL, file.is_text_email.then(String::new)),
            // The files of a container are also stored one by one, so its sender is not asked for another
            // format.
            (email::SIGNATURE_FILE_DETAIL, (is_signature || file.is_unpacked).then(String::new)),
        ]),
        name: file.name.clone(),
        mime: Some(file.declared_mime.clone()),
        bytes: Some(file.size as u64),
    }
}

impl Locator {
    fn parse(text: &str) -> Option<Self> {
        let fields: Vec<&str> = text.splitn(5, ' ').collect();
        let [validity, uid, size, id, part] = fields[..] else { return None };
        let size = size.parse::<u32>().ok()?;
        let id = id.trim_matches(['<', '>']);
        let criteria = if id.is_empty() || id.contains(['"', '\\', '\r', '\n']) {
            format!("LARGER {} SMALLER {}", size.saturating_sub(1), size.saturating_add(1))
        } else {
            format!("HEADER Message-ID \"{id}\"")
        };
        Some(Self {
            uid_validity: validity.parse().ok()?,
            uid: uid.parse().ok()?,
            search_criteria: criteria,
            part: FileLocation::parse(part)?,
        })
    }
}

impl Channels {
    /// One attempt.
    pub(in crate::channels) async fn import_from_mailbox(
        &self,
        mailbox: &Mailbox,
        downloads: &mut DownloadState,
        download: &Download,
    ) -> Result<(), ImportError> {
        let missing = || ImportError::DownloadFailed("the email is no longer in the mailbox".to_owned());
        let locator = Locator::parse(&download.media.location).ok_or_else(missing)?;
        let content = match downloads.unpacked_files.get(&locator.part) {
            Some(content) => Some(content.to_vec()),
            None => self
                .fetch_file(mailbox, downloads, &locator)
                .await
                .map_err(|error| ImportError::Temporary(error.to_string()))?,
        };
        let file = incoming_file(download.media.name.clone(), &Bytes::from(content.ok_or_else(missing)?));
        self.file_host.import(download, file).await
    }

    async fn fetch_file(
        &self,
        mailbox: &Mailbox,
        downloads: &mut DownloadState,
        locator: &Locator,
    ) -> Result<Option<Vec<u8>>, FailureReason> {
        let mut imap = match downloads.connection.take() {
            Some(imap) => imap,
            None => Connection::open(self.shared()?, mailbox).await?,
        };
        let files = self.find_files(&mut imap, mailbox, locator).await?;
        downloads.connection = Some(imap);
        if !files.has_several() {
            return Ok(files.take(&locator.part));
        }
        downloads.unpacked_files = files;
        Ok(downloads.unpacked_files.get(&locator.part).map(<[u8]>::to_vec))
    }

    /// The file and those that were decoded with it; empty if it is not in the mailbox.
    async fn find_files(
        &self,
        imap: &mut Connection,
        mailbox: &Mailbox,
        locator: &Locator,
    ) -> Result<DecodedFiles, FailureReason> {
        let has_file = |files: &DecodedFiles| files.get(&locator.part).is_some();
        if imap.select(&mailbox.folder).await? == locator.uid_validity {
            let encoded = imap.fetch(locator.uid, locator.part.range.clone()).await?.unwrap_or_default();
            let part = locator.part.clone();
            if let Some(files) = self.spawn_blocking(move || part.decode_all(&encoded)).await.filter(has_file)
            {
                return Ok(files);
            }
        }
        imap.create_folders(mailbox).await?;
        // After a restore, the email moves to the inbox and back, and each move can evade one search.
        for folder in [&mailbox.folder, &mailbox.processed_folder].repeat(2) {
            imap.select(folder).await?;
            for uid in imap.search(&locator.search_criteria).await?.into_iter().take(CANDIDATE_EMAILS_MAX) {
                let raw = imap.fetch(uid, 0..EMAIL_BYTES_MAX).await?.unwrap_or_default();
                if let Some(files) =
                    self.spawn_blocking(move || DecodedFiles::of_email(&raw)).await.filter(has_file)
                {
                    return Ok(files);
                }
            }
        }
        Ok(DecodedFiles::default())
    }
}

fn incoming_file(name: Option<String>, content: &Bytes) -> IncomingFile {
    let chunks: Vec<std::io::Result<Bytes>> =
        content.chunks(CHUNK_BYTES).map(|chunk| Ok(content.slice_ref(chunk))).collect();
    IncomingFile {
        name,
        kind: "file".to_owned(),
        declared_size: Some(content.len() as u64),
        chunks: stream::iter(chunks).boxed(),
    }
}
