//! The stored form of a walk, which is also the cursor of a check.

use bytes::Bytes;
use holdfast_base::types::AgentId;
use holdfast_store::changes::{FeedScan, ListWalk};

use super::{Days, Position, Walk, WalkPurpose, day_of};
use crate::reports::encoding::{DecodeError, Reader, put_bytes, put_integer};
use crate::reports::{Day, Quarter};
use crate::stored::read_u32;

const VERSION: u8 = 1;
const INVALID: DecodeError = DecodeError("the position of a walk is damaged");

impl Walk {
    /// A version byte, the purpose, the phase, and then numbers and the key within the phase.
    pub fn encode(&self) -> Vec<u8> {
        let (purpose, request) = match self.purpose {
            WalkPurpose::Backfill => (b'b', 0),
            WalkPurpose::Nightly => (b'n', 0),
            WalkPurpose::Rebuild(request) => (b'r', request),
            WalkPurpose::Check => (b'c', 0),
        };
        let (phase, number, key) = match &self.position {
            Position::Conversations(list) => (b'c', 0, list.to_bytes()),
            Position::Agents(agent, run) => (b'a', *run, agent.0.clone().into_bytes()),
            Position::Intervals(quarter, from) => (b'i', quarter.0, from.to_vec()),
            Position::Feed(scan) => (b'f', 0, scan.position().to_vec()),
            Position::Rollups(quarter) => (b'r', quarter.0, Vec::new()),
            Position::Finished => (b'e', 0, Vec::new()),
        };
        let mut out = vec![VERSION, purpose, phase];
        put_integer(&mut out, request);
        put_integer(&mut out, self.visited_journals);
        for value in
            [self.days.first.0, self.days.last.0, self.days_to_sum.first.0, self.days_to_sum.last.0, number]
        {
            put_integer(&mut out, value.into());
        }
        put_bytes(&mut out, &key);
        out
    }

    /// Rejects a position outside the walk's days.
    pub fn decode(bytes: &[u8]) -> Result<Self, DecodeError> {
        let mut row = Reader::versioned(bytes, VERSION)?;
        let purpose = row.byte()?;
        let phase = row.byte()?;
        let request = row.integer()?;
        let visited_journals = row.integer()?;
        let purpose = match purpose {
            b'b' => WalkPurpose::Backfill,
            // Release 0.6.0 repeats the end of its backfill.
            b'a' => WalkPurpose::Nightly,
            b'n' => WalkPurpose::Nightly,
            b'r' => WalkPurpose::Rebuild(request),
            b'c' => WalkPurpose::Check,
            _ => return Err(INVALID),
        };
        let days = Days { first: Day(read_u32(&mut row)?), last: Day(read_u32(&mut row)?) };
        let days_to_sum = Days { first: Day(read_u32(&mut row)?), last: Day(read_u32(&mut row)?) };
        let number = read_u32(&mut row)?;
        let key = row.bytes()?;
        let is_within = |list: &ListWalk| list.reached_time().is_some_and(|at| day_of(at) <= days.last);
        let quarter = Quarter(number);
        let position = match phase {
            b'c' => ListWalk::from_bytes(key).ok().filter(is_within).map(Position::Conversations),
            b'a' if number > 0 => {
                String::from_utf8(key.to_vec()).ok().map(|name| Position::Agents(AgentId(name), number))
            }
            b'i' if days.contains(quarter.day()) => {
                Some(Position::Intervals(quarter, Bytes::copy_from_slice(key)))
            }
            b'f' if purpose == WalkPurpose::Nightly => FeedScan::resume(key, days.end()).map(Position::Feed),
            b'r' if days_to_sum.contains(quarter.day()) => Some(Position::Rollups(quarter)),
            b'e' => Some(Position::Finished),
            _ => None,
        };
        Ok(Self { purpose, days, days_to_sum, position: position.ok_or(INVALID)?, visited_journals })
    }
}
