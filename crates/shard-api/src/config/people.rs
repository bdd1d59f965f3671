//! Who signed in by an identity provider and stands in no file: one row for each change, numbered by whoever writes first, so that every node
//! reads on from the newest that it knows. Never decides what somebody may do: the configuration says what a group may.

use bytes::Bytes;

use crate::api::RequestError;
use crate::center::Person;
use crate::config::centers::Centers;
use crate::store::codec::{decode_person, encode_person};
use crate::store::journal::keys::number;
use crate::store::reading;
use crate::store::rows::{ReadError, Rows, Table, WriteError};
use crate::types::AgentId;

/// The kind of configuration that people are.
pub const KIND: &[u8] = b"people";
/// How often others may be faster in a row.
const TRIES: usize = 20;

/// Reads every change above the newest that is known.
///
/// # Errors
/// When the store gives no answer.
pub async fn load(rows: &dyn Rows, centers: &Centers) -> Result<(), ReadError> {
    let from = key(centers.people_seen() + 1);
    let found = reading::partition(rows, Table::Config, Bytes::from_static(KIND), from).await?;
    let Some(last) = found.last() else { return Ok(()) };
    let seen = number(&last.clustering);
    // What a later release has written in another way is somebody whom this one does not know.
    let people = found.iter().filter_map(|row| decode_person(&row.value).ok()).collect();
    centers.add_people(seen, people);
    Ok(())
}

/// Writes down who somebody is, unless that is known.
///
/// # Errors
/// When the store gives no certain answer: ask again.
pub async fn put(
    rows: &dyn Rows,
    centers: &Centers,
    agent: &AgentId,
    person: &Person,
) -> Result<(), RequestError> {
    for _ in 0..TRIES {
        load(rows, centers).await.map_err(|_| RequestError::Unknown)?;
        if centers.person(agent).as_ref() == Some(person) {
            return Ok(());
        }
        let at = (Bytes::from_static(KIND), key(centers.people_seen() + 1));
        match rows.compare_and_set(Table::Config, at, None, encode_person(agent, person).into()).await {
            // Whoever was faster is read first.
            Ok(_) => {}
            Err(WriteError::Unknown(_)) => return Err(RequestError::Unknown),
            Err(WriteError::Refused(_)) => return Err(RequestError::Full),
        }
    }
    Err(RequestError::Busy { retry_ms: 1_000 })
}

fn key(number: u64) -> Bytes {
    number.to_be_bytes().to_vec().into()
}
