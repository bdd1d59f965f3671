//! The rows of `channel_addresses`, and the ids that are derived from addresses and providers' ids. Keys and
//! ids are keyed hashes, so they hold no personal data. Everything here is part of the storage format.

use std::sync::Arc;

use bytes::Bytes;
use holdfast_base::codec::{Fields, Row, Store, Writer};
use holdfast_base::types::{MessageId, SessionId, Time};
use holdfast_config::center::messaging::ChannelKind;
use holdfast_domain::contact::ChannelAddress;

use crate::contacts::Hasher;
use crate::reading;
use crate::rows::{Batch, Mutation, ReadError, Rows, SwapOutcome, Table, WriteError};

const VERSION: u8 = 1;
const FLAGS_KEY: Bytes = Bytes::from_static(b"flags");
const LATEST_KEY: Bytes = Bytes::from_static(b"latest");
const PARENT_KEY: Bytes = Bytes::from_static(b"parent");
/// Message ids that clients choose contain no spaces, so they never collide with derived ones.
const DERIVED_ID_PREFIX: &str = "channel ";
/// The maximum number of compare-and-set attempts when other nodes change the flags concurrently.
const CAS_ATTEMPTS_MAX: usize = 8;
const SPAM_MARK_LIFETIME_MS: u64 = 90 * 86_400_000;

/// Derives an event id from a provider's message id. The event either stores an inbound message or records
/// that an outbound one was sent.
#[must_use]
pub fn message_id(hasher: &Hasher, channel: &str, provider_id: &str) -> MessageId {
    event_id(hasher, &[channel, provider_id])
}

/// Derives an event id by hashing `parts`, which together identify a provider's event.
#[must_use]
pub fn event_id(hasher: &Hasher, parts: &[&str]) -> MessageId {
    let parts: Vec<&[u8]> = parts.iter().map(|part| part.as_bytes()).collect();
    MessageId(format!("{DERIVED_ID_PREFIX}{:032x}", hasher.hash("channel event", &parts)))
}

/// Whether an id is derived from a provider's message id. Such ids are deduplicated across the whole session,
/// regardless of the author.
#[must_use]
pub fn is_channel_id(id: &MessageId) -> bool {
    id.0.starts_with(DERIVED_ID_PREFIX)
}

/// The latest known conversation of an address. A later one may exist.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct LatestSession {
    /// The first conversation of the thread.
    #[store(1)]
    pub thread: SessionId,
    #[store(2)]
    pub session: SessionId,
    /// The conversation's position in the thread, counted from 0.
    #[store(3, default)]
    pub position: u32,
}

/// The state of an address that persists across its conversations.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AddressFlags {
    pub opted_out: bool,
    /// An expired block is never returned.
    pub block: Option<Block>,
}

/// Staff have blocked an address.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct Block {
    #[store(1)]
    pub until: Time,
    /// Who placed it, such as `agent:ann`.
    #[store(2, default)]
    pub blocked_by: String,
}

/// The value of the `flags` row.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub struct StoredFlags {
    #[store(1)]
    pub opted_out: bool,
    /// The time of the last opt-out or opt-in.
    #[store(2, default)]
    pub consent_at: Time,
    /// The ids of the latest opt-outs and opt-ins, oldest first.
    #[store(3)]
    pub consent_signal_ids: Vec<String>,
    #[store(4)]
    pub block: Option<Block>,
    /// The automatic emails of the last day, in all threads.
    #[store(5, default)]
    pub automatic_emails: Vec<AutomaticEmail>,
    #[store(6, default)]
    pub spam: Option<SpamMark>,
}

/// The latest decision of staff on whether an email address sends spam.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct SpamMark {
    #[store(1, default)]
    pub at: Time,
    /// Set once staff have released an email of the address, or written to it.
    #[store(2, default)]
    pub is_cleared: bool,
}

impl SpamMark {
    /// Whether it diverts the address's email.
    #[must_use]
    pub fn is_active(self, now: Time) -> bool {
        !self.is_cleared && now < self.at.plus(SPAM_MARK_LIFETIME_MS)
    }
}

/// An email that counts toward its recipient's limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct AutomaticEmail {
    /// Identifies the email. It is the same in every attempt to send it.
    #[store(1, default)]
    pub id: u64,
    #[store(2, default)]
    pub at: Time,
}

/// The partition of one address, as it was read.
#[derive(Clone, Debug)]
pub struct AddressRows {
    pub address: ChannelAddress,
    pub latest: Option<LatestSession>,
    pub flags: StoredFlags,
    partition: Bytes,
    /// The partition of the `latest` row. Each email topic has its own partition, because a sender may have
    /// any number of topics.
    thread_partition: Bytes,
    stored_flags: Option<Bytes>,
}

/// A read or write of `channel_addresses` failed, and may be retried.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AddressError {
    #[error(transparent)]
    Read(#[from] ReadError),
    #[error(transparent)]
    Write(#[from] WriteError),
    #[error("the address's flags are being changed concurrently")]
    Contended,
}

/// Reads and writes `channel_addresses`. Any node may do both.
#[derive(Clone)]
pub struct AddressBook {
    rows: Arc<dyn Rows>,
    hasher: Hasher,
    topic: Option<String>,
}

impl AddressFlags {
    /// The flags of a customer with several addresses.
    #[must_use]
    pub fn from_rows(rows: &[AddressRows], now: Time) -> Self {
        let blocks = rows.iter().filter_map(|rows| rows.flags.block.as_ref());
        Self {
            opted_out: rows.iter().any(|rows| rows.flags.opted_out),
            block: blocks.filter(|block| block.until > now).max_by_key(|block| block.until).cloned(),
        }
    }
}

impl AddressBook {
    /// The address book of a store.
    #[must_use]
    pub fn new(rows: Arc<dyn Rows>, hasher: Hasher) -> Self {
        Self { rows, hasher, topic: None }
    }

    /// Selects the email threads with this topic. The flags of an address are the same in all of them.
    pub fn set_topic(&mut self, topic: Option<String>) {
        self.topic = topic;
    }

    /// The email topic that selects the thread, if any.
    pub fn topic(&self) -> Option<&str> {
        self.topic.as_deref()
    }

    /// Stores which conversation has the email with this `Message-ID`. The earliest write wins, so that a
    /// later email cannot claim the id.
    pub async fn store_parent(
        &self,
        channel: &str,
        id: &str,
        session: SessionId,
        now: Time,
    ) -> Result<(), AddressError> {
        let put = self.put_parent(channel, id, session, now);
        Ok(self.rows.write(Batch { mutations: vec![put] }).await?)
    }

    /// The write of [`Self::store_parent`].
    #[must_use]
    pub fn put_parent(&self, channel: &str, id: &str, session: SessionId, now: Time) -> Mutation {
        Mutation::Put {
            table: Table::ChannelAddresses,
            partition: self.parent_partition(channel, id),
            clustering: PARENT_KEY,
            value: Bytes::copy_from_slice(&session.0),
            timestamp: i64::MAX / 2 - now.0.cast_signed(),
        }
    }

    /// The conversation that was stored for a message id.
    pub async fn parent(&self, channel: &str, id: &str) -> Result<Option<SessionId>, AddressError> {
        let value = self.read_first_value(self.parent_partition(channel, id)).await?;
        Ok(value.and_then(|value| <[u8; 16]>::try_from(&value[..]).ok()).map(SessionId))
    }

    fn parent_partition(&self, channel: &str, id: &str) -> Bytes {
        Bytes::copy_from_slice(
            &self.hasher.hash("email parent", &[channel.as_bytes(), id.as_bytes()]).to_be_bytes(),
        )
    }

    async fn read_first_value(&self, partition: Bytes) -> Result<Option<Bytes>, ReadError> {
        let stored =
            reading::partition(&*self.rows, Table::ChannelAddresses, partition, Bytes::new()).await?;
        Ok(stored.first().map(|row| row.value.clone()))
    }

    /// The id of the first conversation in this address's thread, whether or not it exists yet.
    #[must_use]
    pub fn first_session(&self, channel: &str, address: &ChannelAddress) -> SessionId {
        SessionId(self.hash("channel thread", channel, address, self.topic()))
    }

    /// Reads the partitions of these addresses in parallel. In the result, each phone number is directly
    /// followed by its alternative notation, if it has one. No address is listed twice.
    pub async fn read(
        &self,
        channel: &str,
        addresses: &[ChannelAddress],
    ) -> Result<Vec<AddressRows>, AddressError> {
        let mut reads = Vec::new();
        let mut forms: Vec<ChannelAddress> = Vec::new();
        for address in addresses {
            for form in std::iter::once(address.clone()).chain(address.alternative_number()) {
                if !forms.contains(&form) {
                    forms.push(form.clone());
                    reads.push(self.read_one(channel, form));
                }
            }
        }
        futures_util::future::try_join_all(reads).await
    }

    /// The flags of an address, which is given in the provider's notation. An invalid address has none.
    pub async fn flags(
        &self,
        channel: &str,
        kind: ChannelKind,
        address: &str,
        now: Time,
    ) -> Result<AddressFlags, AddressError> {
        let address = ChannelAddress::new(kind, address);
        Ok(AddressFlags::from_rows(&self.read(channel, address.as_slice()).await?, now))
    }

    /// Stores the `latest` row of these addresses. The write timestamp is the position in the thread, so an
    /// earlier conversation never replaces a later one.
    pub async fn store_latest(
        &self,
        rows: &[&AddressRows],
        latest: LatestSession,
    ) -> Result<(), AddressError> {
        let put = |rows: &&AddressRows| Mutation::Put {
            table: Table::ChannelAddresses,
            partition: rows.thread_partition.clone(),
            clustering: LATEST_KEY,
            value: encode(&latest),
            timestamp: i64::from(latest.position) + 1,
        };
        let mutations: Vec<Mutation> = rows.iter().map(put).collect();
        if mutations.is_empty() {
            return Ok(());
        }
        Ok(self.rows.write(Batch { mutations }).await?)
    }

    /// Changes the flags by compare-and-set, and updates `rows`. Nothing is written if `change` leaves the
    /// flags as they are.
    pub async fn change_flags(
        &self,
        rows: &mut AddressRows,
        change: impl Fn(&mut StoredFlags) + Send,
    ) -> Result<(), AddressError> {
        for _ in 0..CAS_ATTEMPTS_MAX {
            let mut flags = rows.flags.clone();
            change(&mut flags);
            if flags == rows.flags {
                return Ok(());
            }
            let key = (rows.partition.clone(), FLAGS_KEY);
            let value = encode(&flags);
            let expected = rows.stored_flags.clone();
            match self.rows.compare_and_set(Table::ChannelAddresses, key, expected, value.clone()).await? {
                SwapOutcome::Won => {
                    (rows.flags, rows.stored_flags) = (flags, Some(value));
                    return Ok(());
                }
                SwapOutcome::Lost(current) => {
                    rows.flags = current.as_deref().map(decode).transpose()?.unwrap_or_default();
                    rows.stored_flags = current;
                }
            }
        }
        Err(AddressError::Contended)
    }

    /// The spam mark of an email thread's sender, whatever its service.
    pub async fn spam_mark(&self, channel: &str, thread: &str) -> Result<Option<SpamMark>, AddressError> {
        let Some(sender) = spam_senders(thread).next() else { return Ok(None) };
        Ok(self.read_one(channel, sender).await?.flags.spam)
    }

    /// Marks the sender of an email thread, unless a later decision is stored. Clearing always succeeds, because
    /// the mark may have the time of another node's clock.
    pub async fn set_spam_mark(
        &self,
        channel: &str,
        thread: &str,
        mark: SpamMark,
    ) -> Result<(), AddressError> {
        let change = |flags: &mut StoredFlags| {
            if mark.is_cleared {
                flags.spam = flags.spam.map(|known| SpamMark { at: known.at.max(mark.at), ..mark });
            } else if flags.spam.is_none_or(|known| known.at < mark.at) {
                flags.spam = Some(mark);
            }
        };
        for sender in spam_senders(thread) {
            self.change_flags(&mut self.read_one(channel, sender).await?, change).await?;
        }
        Ok(())
    }

    async fn read_one(&self, channel: &str, address: ChannelAddress) -> Result<AddressRows, AddressError> {
        let [partition, thread_partition] = [None, self.topic()]
            .map(|topic| Bytes::copy_from_slice(&self.hash("channel address", channel, &address, topic)));
        let table = Table::ChannelAddresses;
        let stored = reading::partition(&*self.rows, table, partition.clone(), Bytes::new()).await?;
        let value = |key: Bytes| stored.iter().find(|row| row.clustering == key).map(|row| row.value.clone());
        let stored_flags = value(FLAGS_KEY);
        let latest = if self.topic.is_some() {
            self.read_first_value(thread_partition.clone()).await?
        } else {
            value(LATEST_KEY)
        };
        Ok(AddressRows {
            address,
            latest: latest.as_deref().map(decode).transpose()?,
            flags: stored_flags.as_deref().map(decode).transpose()?.unwrap_or_default(),
            partition,
            thread_partition,
            stored_flags,
        })
    }

    fn hash(&self, purpose: &str, channel: &str, address: &ChannelAddress, topic: Option<&str>) -> [u8; 16] {
        let parts: Vec<&[u8]> =
            [channel, address.key()].into_iter().chain(topic).map(str::as_bytes).collect();
        self.hasher.hash(purpose, &parts).to_be_bytes()
    }
}

/// The sender of an email thread, and for a verified one also the unverified form. A forger therefore cannot get
/// a verified address marked. An address that strangers share is never marked.
fn spam_senders(thread: &str) -> impl Iterator<Item = ChannelAddress> + use<> {
    let (email, is_verified) = ChannelAddress::split_email(thread);
    let sender = ChannelAddress::new(ChannelKind::Email, &ChannelAddress::email_thread(email, is_verified))
        .filter(|_| ChannelAddress::shared_sender(thread).is_none());
    let unverified = sender.as_ref().filter(|_| is_verified).and_then(ChannelAddress::other_thread);
    sender.into_iter().chain(unverified)
}

fn encode(value: &impl Row<Store>) -> Bytes {
    let mut out = Vec::new();
    Writer::<Store>::row(VERSION, &mut out, |row| row.flatten(value));
    out.into()
}

fn decode<T: Row<Store>>(value: &[u8]) -> Result<T, ReadError> {
    let decoded = Fields::<Store>::read(VERSION, value).and_then(|row| row.flatten());
    decoded.map_err(|error| ReadError(format!("a row of a channel address cannot be decoded: {error}")))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rows::embedded::disk::Disk;
    use crate::rows::embedded::{Options, open_at};

    /// The ids are stored, so the hashes must never change.
    #[test]
    fn the_ids_of_a_channel_are_stable() {
        let options = Options { reserve_bytes: 0, ..Options::new("unused") };
        let hasher = Hasher::new(&[1; 32]);
        let book = AddressBook::new(open_at(Box::new(Disk::new()), options).unwrap(), hasher.clone());
        let address = ChannelAddress::new(ChannelKind::Whatsapp, "4915155501234").unwrap();
        assert_eq!(book.first_session("wa", &address).to_string(), "d7cbc346-a867-c680-5f73-0ac5dc2f3fad");
        assert_eq!(message_id(&hasher, "wa", "wamid.1").0, "channel 4648c65011817d1e29684cb3337a456f");
    }
}
