//! The invariants of every state, numbered as in `docs/promises.md`. Reachability properties ensure that the
//! model does not pass vacuously.

use stateright::Property;

use super::config::{Break, JournalModel, MessageKind};
use super::state::{NONE, OwnerPhase, State};

/// P1 and P5: an owner's published events are a prefix of what every later owner adopts.
pub const PUBLISHED_ADOPTED: &str = "P1/P5 later owners adopt all published events";
/// P1: no owner finds a watermark beyond the end of the chain.
pub const NOT_DAMAGED: &str = "P1 nothing is found damaged";
pub const ACKED_UNCHANGED: &str = "P1 acknowledged events never change";
/// P2 and P4: of any two owners' published events, one sequence is a prefix of the other.
pub const SAME_SEQUENCE: &str = "P2/P4 all owners publish the same sequence";
pub const NO_DUPLICATES: &str = "P3 no message appears twice";
pub const NO_GHOSTS: &str = "P4 readers see no ghost";
pub const RECORD_MATCHES: &str = "P4 the record matches the journal";
/// Rule 12: a client that has seen an event is never told that it does not exist.
pub const NEVER_REPORTED_MISSING: &str = "P1 a published event is never reported missing";
pub const LISTED_UNTIL_ARCHIVED: &str = "P6 a session is listed until it is archived";
pub const DECISIONS_ATOMIC: &str = "decisions are published and adopted whole";
pub const CLAIM_FITS_WINDOW: &str = "P11 a claim fits in the window";
pub const KEPT_UNTIL_RECORDED: &str = "P1 the record is stored before the journal is deleted";

/// The properties that apply to a configuration.
pub fn all(config: &JournalModel) -> Vec<Property<JournalModel>> {
    let mut all = vec![
        Property::always(PUBLISHED_ADOPTED, published_are_adopted),
        Property::always(NOT_DAMAGED, |_, s: &State| !s.found_damage),
        Property::always(ACKED_UNCHANGED, |_, s: &State| !s.found_changed_ack),
        Property::always(SAME_SEQUENCE, sequences_agree),
        Property::always(NO_DUPLICATES, has_no_duplicates),
        Property::always(DECISIONS_ATOMIC, decisions_are_atomic),
        Property::always(NEVER_REPORTED_MISSING, is_never_reported_missing),
        Property::sometimes("the last owner publishes adopted and own events", last_owner_publishes),
    ];
    if config.with_direct_reader {
        all.push(Property::always(NO_GHOSTS, has_no_ghosts));
        all.push(Property::sometimes("a reader of the store shows something", |config, s: &State| {
            s.owner_at(config.owner_count - 1).published_seq > 0
        }));
    }
    if config.with_lifecycle {
        all.push(Property::always(RECORD_MATCHES, record_matches));
        all.push(Property::always(LISTED_UNTIL_ARCHIVED, is_listed_until_archived));
        all.push(Property::always(KEPT_UNTIL_RECORDED, |_, s: &State| {
            s.sent_items & super::state::TOMBSTONE_BITS == 0 || s.record_state == 2
        }));
        all.push(Property::sometimes(
            "an owner finds the record of a half deleted journal",
            finds_half_deleted,
        ));
    }
    if config.unpublished_max.is_some() {
        all.push(Property::always(CLAIM_FITS_WINDOW, claim_fits_window));
    }
    if config.kinds.contains(&MessageKind::Double) {
        all.push(Property::sometimes("a torn decision is dropped", drops_torn_decision));
    }
    if config.with_quarantine {
        all.push(Property::sometimes("a later owner opens a quarantined session", |config, s: &State| {
            s.owner_at(0).is_quarantined
                && s.owner_at(0).published_seq > 0
                && s.owner_at(config.owner_count - 1).adopted_count > 0
        }));
    }
    all.retain(|property| {
        config.checked_properties.is_empty() || config.checked_properties.contains(&property.name)
    });
    all
}

type Content = (u8, u8);

fn content<'a>(s: &'a State, items: &'a [u8]) -> impl Iterator<Item = Content> + 'a {
    items.iter().map(|item| (s.row(*item).msg, s.row(*item).rest_of_decision))
}

fn is_prefix(s: &State, short: &[u8], long: &[u8]) -> bool {
    short.len() <= long.len() && content(s, short).zip(content(s, long)).all(|(a, b)| a == b)
}

fn agree_on_prefix(s: &State, a: &[u8], b: &[u8]) -> bool {
    content(s, a).zip(content(s, b)).all(|(a, b)| a == b)
}

/// The indexes of all owners, excluding the last if `config.reader` makes it a direct reader of the store.
fn owners(config: &JournalModel) -> std::ops::Range<u8> {
    0..config.owner_count - u8::from(config.with_direct_reader)
}

fn published_are_adopted(config: &JournalModel, s: &State) -> bool {
    owners(config).filter(|new| s.owner_at(*new).phase == OwnerPhase::Open).all(|new| {
        let adopted = &s.owner_at(new).items.items[..usize::from(s.owner_at(new).adopted_count)];
        (0..new).all(|old| {
            is_prefix(s, s.published_items(old), adopted)
                && is_prefix(s, s.owner_at(old).published_before_restart.as_slice(), adopted)
        })
    })
}

fn sequences_agree(config: &JournalModel, s: &State) -> bool {
    owners(config).all(|a| {
        agree_on_prefix(s, s.owner_at(a).published_before_restart.as_slice(), s.published_items(a))
            && (a + 1..config.owner_count).filter(|b| !config.is_direct_reader(*b)).all(|b| {
                agree_on_prefix(s, s.published_items(a), s.published_items(b))
                    && agree_on_prefix(
                        s,
                        s.owner_at(a).published_before_restart.as_slice(),
                        s.published_items(b),
                    )
            })
    })
}

/// An owner whose next fence check would be clean has every event that any owner has published.
fn is_never_reported_missing(config: &JournalModel, s: &State) -> bool {
    let has_checked =
        |e: u8| config.has_break(Break::AheadByEarlierCheck) && s.owner_at(e).checking_seq != NONE;
    let answers = |e: u8| s.owner_at(e).phase == OwnerPhase::Open && config.can_act(s, e);
    let denies = |e: &u8| answers(*e) && (!config.is_fenced(s, *e) || has_checked(*e));
    owners(config).filter(denies).all(|e| {
        owners(config).all(|other| s.published_items(other).len() <= s.owner_at(e).items.as_slice().len())
    })
}

fn has_no_ghosts(config: &JournalModel, s: &State) -> bool {
    let reader = s.published_items(config.owner_count - 1);
    owners(config).all(|e| agree_on_prefix(s, reader, s.published_items(e)))
}

fn has_no_duplicates(config: &JournalModel, s: &State) -> bool {
    owners(config).all(|e| {
        let list = s.published_items(e);
        (1..list.len()).all(|at| {
            let mut before = content(s, &list[..at]);
            let this = content(s, &list[at..]).next();
            before.all(|other| Some(other) != this)
        })
    })
}

fn decisions_are_atomic(config: &JournalModel, s: &State) -> bool {
    let ends = |items: &[u8]| items.last().is_none_or(|item| s.row(*item).rest_of_decision == 0);
    owners(config).all(|e| {
        let owner = s.owner_at(e);
        ends(s.published_items(e)) && ends(&owner.items.items[..usize::from(owner.adopted_count)])
    })
}

fn record_matches(config: &JournalModel, s: &State) -> bool {
    let writers = owners(config).filter(|e| s.record_writers & (1 << e) != 0);
    writers.into_iter().all(|writer| {
        let list = s.owner_at(writer).items;
        owners(config).all(|e| is_prefix(s, s.published_items(e), list.as_slice()))
    })
}

fn is_listed_until_archived(config: &JournalModel, s: &State) -> bool {
    let published = owners(config).any(|e| s.owner_at(e).published_seq > 0);
    !published || s.record_state == 2 || config.is_surely_listed(s)
}

fn claim_fits_window(config: &JournalModel, s: &State) -> bool {
    // The window is checked only before an input, so a decision of two events may exceed it by one.
    let beyond = u8::from(config.kinds.contains(&MessageKind::Double));
    let window = config.unpublished_max.map_or(u8::MAX, |window| window + beyond);
    owners(config).all(|e| {
        s.owner_at(e).adopted_count - s.owner_at(e).watermark.min(s.owner_at(e).adopted_count) <= window
    })
}

fn last_owner_publishes(config: &JournalModel, s: &State) -> bool {
    let last = s.owner_at(owners(config).end - 1);
    let own = u8::from(config.kinds.len() > 1);
    last.adopted_count > 0 && last.published_seq >= last.adopted_count + own
}

fn finds_half_deleted(config: &JournalModel, s: &State) -> bool {
    let deleted = s.sent_items & super::state::TOMBSTONE_BITS;
    let half = deleted != 0 && deleted != super::state::TOMBSTONE_BITS;
    half && owners(config)
        .any(|e| s.owner_at(e).phase == OwnerPhase::FoundRecord && s.record_writers & (1 << e) == 0)
}

fn drops_torn_decision(config: &JournalModel, s: &State) -> bool {
    let doubles =
        s.owner_at(0).items.as_slice().first().is_some_and(|item| s.row(*item).rest_of_decision > 0);
    let seen = s.replica_items.iter().any(|on| on & 1 != 0);
    doubles
        && seen
        && owners(config)
            .any(|e| e > 0 && s.owner_at(e).phase == OwnerPhase::Open && s.owner_at(e).adopted_count == 0)
}
