//! Turns deliveries into events with stable ids, although SMPP has no message ids and the parts of a message may
//! arrive at different nodes. Keeps no state of its own: all nodes share the rows of a [`Host`].
//!
//! Rows are written once, into the partition of their arrival hour. A key is a kind, a keyed hash, the arrival
//! time and a random number, and is part of the storage format.
//!
//! | Kind | The hash covers | Value |
//! |---|---|---|
//! | Part | Sender, reference and number of parts | The encrypted part |
//! | Marker, which recognizes a redelivery | Sender, place, length and 16 bits of the content's hash | None |

mod rows;
mod sets;

use std::collections::BTreeSet;

use holdfast_channel_adapters::{Address, IgnoreReason, InboundEvent, Profile, Time};

use self::rows::{HOUR_MS, Key, MARKER_ROW, PART_ROW, Prefix, StoredPart};
use self::sets::PartSet;
use crate::{Account, Concatenation, Content, Incoming, Piece, Unavailable};

/// For this many milliseconds, an identical delivery is a duplicate, unless the first was acknowledged.
const DUPLICATE_WITHIN_MS: u64 = 60_000;
/// An incomplete message is submitted when its first part is this old. It accepts parts for a minute less, so
/// that no part joins it while it is being submitted.
const INCOMPLETE_AFTER_MS: u64 = 10 * 60_000;
const JOIN_WITHIN_MS: u64 = INCOMPLETE_AFTER_MS - 60_000;

/// The key and value of a row.
pub type StoredRow = (Vec<u8>, Vec<u8>);

/// A change to the rows of one channel. Hours count from the Unix epoch.
pub enum Change {
    /// Until the first `AdvanceCursor`, the scan's cursor is the earliest hour of a `Put`.
    Put {
        hour: u64,
        key: Vec<u8>,
        value: Vec<u8>,
    },
    Delete {
        hour: u64,
        key: Vec<u8>,
    },
    DeleteHour(u64),
    /// Moves the scan's cursor forward to this hour, and never back.
    AdvanceCursor(u64),
}

/// What the server supplies for one channel.
pub trait Host: Sync {
    fn now(&self) -> Time;

    /// A secure random number.
    fn random(&self) -> u64;

    /// A keyed hash that is the same on all nodes.
    fn hash(&self, parts: &[&[u8]]) -> u128;

    /// Encrypts the value of the row with this key. It is called once for each key.
    fn encrypt(&self, key: &[u8], value: Vec<u8>) -> Result<Vec<u8>, Unavailable>;

    /// `None` if the value is damaged.
    fn decrypt(&self, key: &[u8], value: Vec<u8>) -> Option<Vec<u8>>;

    /// The rows of an hour whose keys start with `prefix`.
    fn read(
        &self,
        hour: u64,
        prefix: &[u8],
    ) -> impl Future<Output = Result<Vec<StoredRow>, Unavailable>> + Send;

    /// The first hour that may have rows.
    fn scan_cursor(&self) -> impl Future<Output = Result<Option<u64>, Unavailable>> + Send;

    /// Stores the changes durably, but not atomically.
    fn write(&self, changes: Vec<Change>) -> impl Future<Output = Result<(), Unavailable>> + Send;

    /// Stores an event in its conversation, unless its id is known there.
    fn submit(&self, event: InboundEvent) -> impl Future<Output = Result<(), Unavailable>> + Send;
}

/// The inbound side of one channel.
pub struct Inbox<H> {
    pub account: Account,
    pub host: H,
}

impl<H: Host> Inbox<H> {
    /// Stores a delivery. Safe to cancel and to repeat.
    ///
    /// # Errors
    /// It may not be stored.
    pub async fn receive(&self, incoming: &Incoming) -> Result<(), Unavailable> {
        let Incoming { source, destination, content } = incoming;
        match content {
            Content::Message(piece) => match piece.concatenation {
                None => self.receive_whole(source, piece).await,
                Some(concatenation) => self.receive_part(source, piece, concatenation).await,
            },
            Content::Receipt(receipt) => {
                // Some SMS centers do not swap the addresses of the submission.
                let customer = if self.account.has_address(source) { destination } else { source };
                self.host.submit(self.account.receipt(customer, receipt)).await
            }
            Content::Notice => self.host.submit(InboundEvent::ignored("", IgnoreReason::Notice)).await,
        }
    }

    /// Forgets a message whose response the SMS center has received, so that the same text counts again.
    ///
    /// # Errors
    /// An identical message may still be taken for a redelivery.
    pub async fn on_acknowledged(&self, incoming: &Incoming) -> Result<(), Unavailable> {
        let Content::Message(piece) = &incoming.content else { return Ok(()) };
        match self.recent_marker(self.marker_prefix(&incoming.source, piece)).await? {
            Some(marker) => self.host.write(vec![marker.delete()]).await,
            None => Ok(()),
        }
    }

    /// Submits the messages that will not be completed, and deletes the hours that are over. Every node calls it
    /// each minute.
    ///
    /// # Errors
    /// The next scan must continue the work.
    pub async fn scan(&self) -> Result<(), Unavailable> {
        let (Some(first), now) = (self.host.scan_cursor().await?, self.host.now().0) else { return Ok(()) };
        let is_overdue = |key: &Key| now.saturating_sub(key.arrived_at_ms) >= INCOMPLETE_AFTER_MS;
        for hour in first..=now / HOUR_MS {
            let rows = self.host.read(hour, &[PART_ROW]).await?;
            let keys = rows.iter().filter_map(|(key, _)| Key::decode(key)).filter(is_overdue);
            for prefix in keys.map(|key| key.prefix).collect::<BTreeSet<_>>() {
                let sets = self.read_sets(prefix, hour).await?;
                for set in sets.iter().filter(|set| is_overdue(&set.oldest().key)) {
                    self.submit_set(set).await?;
                }
            }
            if hour + 2 <= now / HOUR_MS {
                self.host.write(vec![Change::DeleteHour(hour)]).await?;
                self.host.write(vec![Change::AdvanceCursor(hour + 1)]).await?;
            }
        }
        Ok(())
    }

    /// The marker gives a redelivery the id of the first delivery, whether or not that was stored.
    async fn receive_whole(&self, sender: &str, piece: &Piece) -> Result<(), Unavailable> {
        let prefix = self.marker_prefix(sender, piece);
        let key = match self.recent_marker(prefix).await? {
            Some(key) => key,
            None => {
                let key = self.new_key(prefix);
                self.host.write(vec![key.put(Vec::new())]).await?;
                key
            }
        };
        self.submit(sender, key, &[Some(piece)]).await
    }

    async fn receive_part(
        &self,
        sender: &str,
        piece: &Piece,
        concatenation: Concatenation,
    ) -> Result<(), Unavailable> {
        if self.recent_marker(self.marker_prefix(sender, piece)).await?.is_some() {
            return Ok(());
        }
        let hash = self.host.hash(&[
            sender.as_bytes(),
            &concatenation.reference.to_be_bytes(),
            &[concatenation.total],
        ]);
        let key = self.new_key((PART_ROW, hash));
        let value = self.host.encrypt(&key.encode(), StoredPart::encode(sender, piece, concatenation))?;
        self.host.write(vec![key.put(value)]).await?;
        // Each node reads after its own write, so the last one to write sees all parts.
        let sets = self.read_sets(key.prefix, key.hour().saturating_sub(1)).await?;
        for set in sets.iter().filter(|set| set.is_complete()) {
            self.submit_set(set).await?;
        }
        Ok(())
    }

    /// The messages with parts in this hour and the next.
    async fn read_sets(&self, prefix: Prefix, hour: u64) -> Result<Vec<PartSet>, Unavailable> {
        let mut parts = Vec::new();
        // The earlier hour is read first. A set's oldest row is deleted last, so it is never missed.
        for hour in [hour, hour + 1] {
            let rows = self.host.read(hour, &rows::encode_prefix(prefix)).await?;
            let part = |(key, value): StoredRow| {
                StoredPart::decode(Key::decode(&key)?, &self.host.decrypt(&key, value)?)
            };
            parts.extend(rows.into_iter().filter_map(part));
        }
        Ok(sets::group(parts, JOIN_WITHIN_MS))
    }

    /// The message has the id of its oldest row, which is deleted last. Whatever a crash leaves of the set is
    /// therefore a duplicate.
    async fn submit_set(&self, set: &PartSet) -> Result<(), Unavailable> {
        let oldest = set.oldest();
        self.submit(&oldest.sender, oldest.key, &set.pieces()).await?;
        let marker = |piece| self.new_key(self.marker_prefix(&oldest.sender, piece)).put(Vec::new());
        let markers = set.pieces().into_iter().flatten().map(marker);
        let changes = markers.chain(set.later().iter().map(|part| part.key.delete())).collect();
        self.host.write(changes).await?;
        self.host.write(vec![oldest.key.delete()]).await
    }

    async fn submit(&self, sender: &str, key: Key, pieces: &[Option<&Piece>]) -> Result<(), Unavailable> {
        let event = InboundEvent {
            account: String::new(),
            addresses: vec![Address::phone(sender)],
            provider_id: key.message_id(),
            sent_at: Some(Time(key.arrived_at_ms)),
            profile: Profile::default(),
            kind: sets::decode(pieces, self.account.alphabet),
        };
        self.host.submit(event).await
    }

    /// With the whole hash of the content, someone who has the store could guess a masked number.
    fn marker_prefix(&self, sender: &str, piece: &Piece) -> Prefix {
        let content = self.host.hash(&[&piece.bytes]).to_be_bytes();
        let concatenation = piece.concatenation.map_or([0; 4], rows::encode_concatenation);
        let length = (piece.bytes.len() as u64).to_be_bytes();
        (MARKER_ROW, self.host.hash(&[sender.as_bytes(), &concatenation, &length, &content[..2]]))
    }

    async fn recent_marker(&self, prefix: Prefix) -> Result<Option<Key>, Unavailable> {
        let now = self.host.now().0;
        let since = now.saturating_sub(DUPLICATE_WITHIN_MS);
        for hour in since / HOUR_MS..=(now + DUPLICATE_WITHIN_MS) / HOUR_MS {
            let rows = self.host.read(hour, &rows::encode_prefix(prefix)).await?;
            let recent = rows
                .iter()
                .filter_map(|(key, _)| Key::decode(key))
                .filter(|key| key.arrived_at_ms > since)
                .min();
            if recent.is_some() {
                return Ok(recent);
            }
        }
        Ok(None)
    }

    fn new_key(&self, prefix: Prefix) -> Key {
        Key { prefix, arrived_at_ms: self.host.now().0, random: self.host.random() }
    }
}
