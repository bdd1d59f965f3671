//! Imports a conversation: its record, then its link and the flags of its addresses.

use bytes::Bytes;
use holdfast_base::types::file::FileId;
use holdfast_base::types::{Audience, MessageId, SessionId};
use holdfast_config::center::FileRules;
use holdfast_config::center::messaging::ChannelKind;
use holdfast_domain::contact::ChannelAddress;
use holdfast_domain::contact::import::{ContactImport, ContactImportOutcome};
use holdfast_domain::session::event::{Actor, EventKind, MessageRedacted, Notice, SessionInit};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::{Head, Session};
use holdfast_shard_api::Principal;
use holdfast_shard_api::background::erasure::Holds as _;
use holdfast_shard_api::background::import::RecordImport;
use holdfast_store::addresses::StoredFlags;
use holdfast_store::reading;

use super::{BatchImport, EntryError, IN_USE_DETAIL, ImportResult, difference, rejected};
use crate::api::{EntryResult, FILE_EXPIRED_DETAIL, Outcome};
use crate::body::{AddressFlags, JournalBody};
use crate::conversation::{NAME_BYTES_MAX, encode};
use crate::server::stored::{self, StoredRecord};
use crate::{ImportedRecord, InvalidJournal};

const CLOCK_SKEW_MS_MAX: u64 = 86_400_000;
const SESSION_ADDRESSES_MAX: usize = 64;
const SESSION_FILES_MAX: usize = 10_000;

pub(super) const UNREADABLE_DETAIL: &str = "this store's copy is unreadable";
pub(super) const OTHER_EVENTS_DETAIL: &str = "this store has a conversation with its id and other events";

impl BatchImport<'_> {
    pub(super) async fn import_conversation(&self, body: JournalBody) -> ImportResult {
        let mut conversation = ImportedRecord::decode(&body).map_err(rejected)?;
        // An opt-out must be honored whatever becomes of the conversation.
        let has_new_flags = self.import_address_flags(&body.address_flags).await?;
        let mut result = match body.piece {
            Some(piece) => self.import_piece(&body, piece, &mut conversation).await?,
            None => self.import_whole(&body, &mut conversation).await?,
        };
        // A dry run has not stored the earlier pieces, so it does not know the conversation as a whole.
        let is_unknown = self.options.dry_run && result.outcome == Outcome::Added;
        if body.piece.is_some_and(|piece| !piece.is_last || is_unknown) {
            return Ok(result);
        }
        if !matches!(result.outcome, Outcome::Added | Outcome::Updated | Outcome::Unchanged) {
            return Ok(result);
        }
        let has_new_link = self.import_link(conversation.id, &body).await?;
        if result.outcome == Outcome::Unchanged && (has_new_link || has_new_flags) {
            result.outcome = Outcome::Updated;
            result.detail = "its contact link or an opt-out differs".to_owned();
        }
        let init = session_init(&conversation).map_err(rejected)?;
        let events = body.first_seq().0 as usize + body.events.len() - 1;
        self.announce(body.id.clone(), events, &init.unit).await?;
        let keep = self.center.services.get(&init.service).and_then(|service| service.keep);
        let ended = conversation.events.iter().find(|event| matches!(event.kind, EventKind::Closed { .. }));
        let ended = ended.or(conversation.events.last()).map(|event| event.at);
        result.past_keep =
            keep.zip(ended).is_some_and(|(keep, ended)| ended.plus(keep) <= self.records.now());
        self.check_files(&conversation, &body, &mut result).await?;
        if let Some(started) = conversation.events.first().map(|created| created.at) {
            let mut followups = self.followups();
            let oldest = followups.oldest_by_service.entry(init.service.clone()).or_insert(started);
            *oldest = started.min(*oldest);
        }
        Ok(result)
    }

    async fn import_whole(&self, body: &JournalBody, conversation: &mut ImportedRecord) -> ImportResult {
        Ok(match stored::read(&*self.records.rows, &body.id).await? {
            StoredRecord::Missing => self.add_conversation(body, conversation).await?,
            StoredRecord::Erased(_) => Outcome::Erased.into(),
            StoredRecord::Damaged(reason) => {
                Outcome::Conflict.with_detail(format!("{UNREADABLE_DETAIL}: {reason}"))
            }
            StoredRecord::TooLarge => Outcome::Conflict.with_detail(OTHER_EVENTS_DETAIL),
            StoredRecord::Record(events) => {
                match ImportedRecord::decode(&JournalBody::new(body.id.clone(), events)) {
                    Ok(stored) => self.reconcile(conversation, stored).await?,
                    Err(_) => Outcome::Conflict.with_detail(UNREADABLE_DETAIL),
                }
            }
        })
    }

    /// The head under which a replayed conversation is listed.
    pub(super) fn head_of(&self, session: &Session) -> Result<Head, EntryError> {
        if session.last_event_at() > self.records.now().plus(CLOCK_SKEW_MS_MAX) {
            return Err(rejected("its time is more than a day in the future"));
        }
        // A failed delivery belongs to the other store's channels and webhooks.
        Ok(Head { undelivered: Default::default(), ..session.head() })
    }

    /// Lists the archive's files that this store lacks. An expired one is wanted only under a legal hold.
    async fn check_files(
        &self,
        conversation: &ImportedRecord,
        body: &JournalBody,
        result: &mut EntryResult,
    ) -> Result<(), EntryError> {
        let records = self.records;
        let session = conversation.id;
        let mut warnings = Vec::new();
        for id in body.file_ids.iter().take(SESSION_FILES_MAX) {
            let Some(file) = FileId::parse(id) else { continue };
            let Some(named) = records.named_file(conversation, file) else { continue };
            let is_current = named.expires_at.is_none_or(|expires| expires > records.now());
            if records.has_file(session, file).await? {
                continue;
            }
            if is_current || records.privacy.is_held(session).await? {
                result.missing_files.push(id.clone());
                warnings.extend(
                    self.admit_file(conversation, file).err().map(|reason| format!("{id}: {reason}")),
                );
            } else {
                warnings.push(format!("{id}: {FILE_EXPIRED_DETAIL}"));
            }
        }
        if body.needs_identification && result.detail.is_empty() {
            result.detail = warnings.join("\n");
        }
        Ok(())
    }

    /// The checks of a converted file's upload that need no content.
    fn admit_file(&self, conversation: &ImportedRecord, file: FileId) -> Result<(), String> {
        let store = self.records.files.as_ref().ok_or("the node has no file store")?;
        let service =
            session_init(conversation).ok().and_then(|init| self.center.services.get(&init.service));
        let mut rules = FileRules::with_defaults(service.and_then(|service| service.files.as_ref()), false);
        rules.max_file_bytes = rules.max_file_bytes.min(store.max_file_size());
        let Some(Notice::File { bytes, mime, .. }) = conversation.file_notice(file) else { return Ok(()) };
        let admitted = rules.admit_size(*bytes).and_then(|()| rules.admit_type(mime));
        admitted.map_err(|reason| format!("{reason}; see the service's `files`"))
    }

    async fn add_conversation(&self, body: &JournalBody, conversation: &mut ImportedRecord) -> ImportResult {
        let (events, masked) = self.adapt_to_config(body, conversation)?;
        let (session, state) = conversation.replay().map_err(rejected)?;
        let head = self.head_of(&session)?;
        if self.options.dry_run {
            if !reading::heads(&*self.records.rows, &body.id).await?.epoch_starts.is_empty() {
                return Ok(Outcome::Conflict.with_detail(IN_USE_DETAIL));
            }
        } else {
            let requests = RecordImport::split_record(&body.id, events, state.into(), Some(&head));
            if let Some(result) = self.store_record(requests).await? {
                return Ok(result);
            }
        }
        Ok(EntryResult { masked, ..Outcome::Added.into() })
    }

    /// Fits the events to this store's configuration. Returns their stored forms, and whether any were masked.
    pub(super) fn adapt_to_config(
        &self,
        body: &JournalBody,
        conversation: &mut ImportedRecord,
    ) -> Result<(Vec<Bytes>, bool), EntryError> {
        let Some(EventKind::Created(init)) = conversation.events.first_mut().map(|event| &mut event.kind)
        else {
            return Err(rejected(InvalidJournal::BadStart));
        };
        let unknown = |what: &str, name: &str| {
            let name: String = name.chars().take(64).collect();
            rejected(format!("the {what} {name:?} is not configured; add it and repeat the import"))
        };
        let service =
            self.center.services.get(&init.service).ok_or_else(|| unknown("service", &init.service))?;
        if init.unit.is_empty() {
            init.unit.clone_from(&service.unit);
        }
        if !self.center.units.contains_key(&init.unit) {
            return Err(unknown("unit", &init.unit));
        }
        // The version that the event names is one of the other store.
        init.config_version = self.center.version;
        let service = init.service.clone();
        self.mask(&service, body, conversation)
    }

    /// Applies a service's masks if the import asks for that. Returns the same as [`Self::adapt_to_config`].
    pub(super) fn mask(
        &self,
        service: &str,
        body: &JournalBody,
        conversation: &mut ImportedRecord,
    ) -> Result<(Vec<Bytes>, bool), EntryError> {
        let masks = self.masks.get(service).zip(self.center.services.get(service));
        if self.options.mask && masks.is_none() {
            return Err(rejected("its service was removed during the import"));
        }
        let masks = masks.filter(|_| self.options.mask);
        let masks = masks.map(|(masks, service)| masks.get_or_init(|| self.center.masks_of(service)));
        let mut events = Vec::new();
        let mut is_masked = false;
        for (event, original) in conversation.events.iter_mut().zip(&body.events) {
            let before = event.masked_count;
            if let Some(masks) = masks {
                event.mask(masks);
            }
            is_masked |= event.masked_count != before;
            let is_changed = event.masked_count != before || matches!(event.kind, EventKind::Created(_));
            events.push(if is_changed {
                encode(event).map_err(rejected)?.bytes
            } else {
                original.bytes.clone()
            });
        }
        Ok((events, is_masked))
    }

    /// Compares with the stored record, which then replaces `conversation`. Only a redaction is carried over.
    pub(super) async fn reconcile(
        &self,
        conversation: &mut ImportedRecord,
        stored: ImportedRecord,
    ) -> ImportResult {
        let Ok(difference) = difference::compare(&conversation.events, &stored.events) else {
            return Ok(Outcome::Conflict.with_detail(OTHER_EVENTS_DETAIL));
        };
        *conversation = stored;
        if difference.missing_redactions.is_empty() {
            return Ok(EntryResult { masked: difference.is_record_masked, ..Outcome::Unchanged.into() });
        }
        if self.records.privacy.is_held(conversation.id).await? {
            return Ok(
                Outcome::Conflict.with_detail("it was redacted, but a legal hold protects this store's copy")
            );
        }
        if !self.options.dry_run {
            for redaction in difference.missing_redactions {
                self.redact(conversation.id, redaction).await?;
            }
        }
        Ok(Outcome::Updated.with_detail("the archive's copy is redacted"))
    }

    async fn redact(&self, session: SessionId, redaction: MessageRedacted) -> Result<(), EntryError> {
        let who = Principal::from_actor(Actor::System);
        let id = MessageId(format!("import-{}", redaction.seq));
        holdfast_history::redaction::unlist_redacted(&*self.records.router, session, &redaction).await?;
        let act = Act::Redact { redaction, audience: Audience::Nobody };
        self.records
            .router
            .act(who, session, ActRequest { by: Actor::System, id, known_seq: None, act })
            .await?;
        Ok(())
    }

    /// Links the conversation, and returns whether that changes anything. If this store lacks the contact of
    /// the archive's link, as after a filtered export, the conversation is identified by its attributes.
    async fn import_link(&self, session: SessionId, body: &JournalBody) -> Result<bool, EntryError> {
        if self.options.dry_run {
            let (Some(link), reader) = (&body.link, self.records.router.contacts()) else { return Ok(false) };
            let is_outdated = reader.link(session).await?.is_none_or(|stored| link.should_replace(&stored));
            return Ok(is_outdated && reader.profile(link.contact).await?.is_some_and(|known| !known.erased));
        }
        let mut outcome = match &body.link {
            Some(link) => self.send_to_directory(ContactImport::Link { session, link: link.clone() }).await?,
            None if body.needs_identification => ContactImportOutcome::NoContact,
            None => return Ok(false),
        };
        if outcome == ContactImportOutcome::NoContact {
            outcome = self.send_to_directory(ContactImport::Identify(session)).await?;
        }
        Ok(matches!(outcome, ContactImportOutcome::Added | ContactImportOutcome::Updated))
    }

    /// Stores later opt-outs, opt-ins and blocks, and returns whether there were any.
    async fn import_address_flags(&self, all: &[AddressFlags]) -> Result<bool, EntryError> {
        let book = self.records.address_book();
        let mut is_changed = false;
        for AddressFlags { channel, address, flags } in all.iter().take(SESSION_ADDRESSES_MAX) {
            // The address is normalized already, and this kind of channel takes one as it is.
            let address = ChannelAddress::new(ChannelKind::Telegram, address);
            let address = address.filter(|_| {
                flags.block.as_ref().is_none_or(|block| block.blocked_by.len() <= NAME_BYTES_MAX)
            });
            let address = address.ok_or_else(|| rejected("the flags of one of its addresses are invalid"))?;
            for mut rows in book.read(channel, &[address]).await? {
                let mut merged = rows.flags.clone();
                merge_flags(&mut merged, flags);
                is_changed |= merged != rows.flags;
                if !self.options.dry_run {
                    book.change_flags(&mut rows, |stored| merge_flags(stored, flags)).await?;
                }
            }
        }
        Ok(is_changed)
    }
}

/// The later consent, the longer block and the later spam mark win.
fn merge_flags(stored: &mut StoredFlags, imported: &StoredFlags) {
    if imported.consent_at > stored.consent_at {
        (stored.opted_out, stored.consent_at) = (imported.opted_out, imported.consent_at);
    }
    let until = |flags: &StoredFlags| flags.block.as_ref().map(|block| block.until);
    if until(imported) > until(stored) {
        stored.block.clone_from(&imported.block);
    }
    if imported.spam.map(|mark| mark.at) > stored.spam.map(|mark| mark.at) {
        stored.spam = imported.spam;
    }
}

fn session_init(conversation: &ImportedRecord) -> Result<&SessionInit, InvalidJournal> {
    match conversation.events.first().map(|event| &event.kind) {
        Some(EventKind::Created(init)) => Ok(init),
        _ => Err(InvalidJournal::BadStart),
    }
}
