//! Values that people and programs write when they have no identifier.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use holdfast_text::normalize::fold_name;
use holdfast_text::phone;
use xxhash_rust::xxh3::xxh3_64;

use super::{Identifier, IdentifierKind, limits};

/// Compared without case, spaces and punctuation, so `na` stands for `N/A`, `n.a.` and `#N/A`.
const PLACEHOLDER_WORDS: &str = "n na nan nil no none null undefined unknown empty blank missing false tbd tba guest \
    anonymous nothing notavailable notapplicable notknown notprovided notset notsure nonumber dontknow \
    idontknow idk donthaveone idonthaveone objectobject \
    ka nv kein keine keiner keineangabe keineahnung nein ohne leer unbekannt nichtvorhanden weißnicht gast \
    nd nc non aucun aucune inconnu néant sn ninguno ninguna desconocido notengo nenhum não nãotenho \
    nessuno sconosciuto nvt geen onbekend brak yok нет 无 無 没有 なし 不明 없음";

/// Local parts that belong to nobody at any domain. `na` and `nan` are also given names.
const PLACEHOLDER_MAILBOXES: [&str; 8] =
    ["none", "null", "undefined", "unknown", "noemail", "nomail", "noreply", "donotreply"];

/// The email addresses with which one customer number is probably a placeholder.
const SHARED_NUMBER_EMAILS_MIN: usize = 3;
const TRACKED_NUMBERS_MAX: usize = 1_000_000;

/// Whether a value of any kind only says that there is none: `n/a`, `(null)`, `-`, `?`, `0` or `xxx`.
#[must_use]
pub fn is_placeholder(typed: &str) -> bool {
    if typed.len() > limits::IDENTIFIER_BYTES_MAX {
        return false;
    }
    let folded = fold_name(typed);
    if let Some((local, domain)) = folded.split_once('@').filter(|(local, _)| !local.is_empty()) {
        let name = domain.split_once('.').map_or(domain, |(name, _)| name);
        return PLACEHOLDER_MAILBOXES.contains(&alphanumerics(local).as_str())
            || (is_filler(local) && (is_filler(name) || name == "email"));
    }
    folded == "-1" || is_filler(&folded)
}

fn is_filler(folded: &str) -> bool {
    static WORDS: LazyLock<BTreeSet<&str>> = LazyLock::new(|| PLACEHOLDER_WORDS.split(' ').collect());
    let bare = alphanumerics(folded);
    ['0', 'x'].into_iter().any(|filler| bare.chars().all(|c| c == filler)) || WORDS.contains(bare.as_str())
}

fn alphanumerics(text: &str) -> String {
    text.chars().filter(|c| c.is_alphanumeric()).collect()
}

impl Identifier {
    pub(super) fn is_placeholder(&self) -> bool {
        match self.kind {
            IdentifierKind::Identity | IdentifierKind::Channel => false,
            IdentifierKind::CustomerNumber | IdentifierKind::Email => is_placeholder(&self.value),
            IdentifierKind::Phone => phone::is_placeholder(&self.value),
        }
    }
}

/// Detects the placeholders that no list can know, such as `99999`: one number with many email addresses.
#[derive(Clone, Debug, Default)]
pub struct SharedNumbers(BTreeMap<u64, Vec<u64>>);

impl SharedNumbers {
    /// Records a pair of normalized values. Returns `true` once, when the number gets its third address.
    pub fn add(&mut self, customer: &str, email: &str) -> bool {
        let customer = xxh3_64(customer.as_bytes());
        let email = xxh3_64(email.as_bytes());
        if self.0.len() >= TRACKED_NUMBERS_MAX && !self.0.contains_key(&customer) {
            return false;
        }
        let emails = self.0.entry(customer).or_default();
        let is_new = emails.len() < SHARED_NUMBER_EMAILS_MIN && !emails.contains(&email);
        emails.extend(is_new.then_some(email));
        is_new && emails.len() == SHARED_NUMBER_EMAILS_MIN
    }

    /// Whether the identifiers of one profile show the same pattern.
    #[must_use]
    pub fn has_shared_number(identifiers: &[Identifier]) -> bool {
        let count = |kind| identifiers.iter().filter(|identifier| identifier.kind == kind).count();
        count(IdentifierKind::CustomerNumber) > 0 && count(IdentifierKind::Email) >= SHARED_NUMBER_EMAILS_MIN
    }
}
