//! Customers, and the rows that the contact directory would write for them. Each known customer has a unique
//! email address, so no matching is needed.

use std::collections::BTreeMap;

use holdfast_base::types::{PreviousSession, Time};
use holdfast_domain::contact::{
    Contact, EntryId, ExternalItem, Identification, Link, Profile, SessionFacts, matching,
};
use holdfast_store::contacts::{Hasher, rows};
use holdfast_store::rows::Mutation;

use crate::configuration::DEMO_UNIT;
use crate::random::Random;
use crate::text::{Language, PhraseValues};

/// Customers who may return. A further one replaces one of them.
const REMEMBERED_CUSTOMERS_MAX: usize = 4_000;
const RETURNING_PROBABILITY: f64 = 0.28;
/// German numbers that are reserved for fiction; each has a thousand extensions.
const PHONE_PREFIXES: [&str; 5] = ["+493023125", "+496990009", "+494066969", "+492214710", "+498999998"];
const DOMAINS: [&str; 3] = ["example.com", "example.org", "example.net"];

pub(crate) struct Customer {
    /// Counts customers from 1.
    pub(crate) number: u64,
    pub(crate) language_index: usize,
    pub(crate) first_name: &'static str,
    /// Their name and, unless they are anonymous, their email address and perhaps a phone number.
    pub(crate) attributes: BTreeMap<String, String>,
    pub(crate) is_vip: bool,
    pub(crate) previous: Option<PreviousSession>,
    contact: Option<Contact>,
}

pub(crate) struct Customers {
    hasher: Hasher,
    /// Known customers who have no open conversation.
    remembered: Vec<Customer>,
    count: u64,
    link_count: u128,
}

impl Customers {
    pub(crate) const fn new(hasher: Hasher) -> Self {
        Self { hasher, remembered: Vec::new(), count: 0, link_count: 0 }
    }

    /// A returning customer or a new one. [`Self::remember`] takes them back after the conversation.
    pub(crate) fn next_customer(&mut self, languages: &[Language], random: &mut Random) -> Customer {
        // At first there are too few for the usual share to return.
        if random.chance(RETURNING_PROBABILITY.min(self.remembered.len() as f64 / 400.0)) {
            return self.remembered.swap_remove(random.index(self.remembered.len()));
        }
        self.count += 1;
        let spoken = random.weighted(languages, |language| language.weight);
        let first_name = spoken.phrase("first", random);
        let last = spoken.phrase("last", random);
        let mut attributes = BTreeMap::new();
        if random.chance(0.75) {
            let words = [first_name, last]
                .map(|name| name.to_lowercase().replace(|c: char| !c.is_ascii_lowercase(), ""));
            let local = if words[0].is_empty() { "customer".to_owned() } else { words.join(".") };
            attributes.insert("name".to_owned(), format!("{first_name} {last}"));
            attributes.insert("email".to_owned(), format!("{local}{}@{}", self.count, random.pick(&DOMAINS)));
            let prefix = PHONE_PREFIXES.get((self.count / 1_000) as usize).filter(|_| random.chance(0.35));
            let phone =
                prefix.map(|prefix| ("phone".to_owned(), format!("{prefix}{:03}", self.count % 1_000)));
            attributes.extend(phone);
        }
        Customer {
            number: self.count,
            language_index: languages.iter().take_while(|language| language.code != spoken.code).count(),
            first_name,
            is_vip: !attributes.is_empty() && random.chance(0.05),
            attributes,
            previous: None,
            contact: None,
        }
    }

    pub(crate) fn remember(&mut self, customer: Customer, random: &mut Random) {
        if customer.contact.is_none() {
            return;
        }
        if self.remembered.len() == REMEMBERED_CUSTOMERS_MAX {
            self.remembered.swap_remove(random.index(REMEMBERED_CUSTOMERS_MAX));
        }
        self.remembered.push(customer);
    }

    /// Links a conversation to the customer's contact; `None` if it has no identifier.
    pub(crate) fn identify(
        &mut self,
        customer: &mut Customer,
        conversation: &SessionFacts,
        out: &mut Vec<Mutation>,
    ) -> Option<Identification> {
        let strongest = conversation.identifiers.first()?;
        let is_vip = customer.is_vip;
        let contact = customer.contact.get_or_insert_with(|| {
            let id = self.hasher.contact_id(strongest, 0);
            let mut contact = matching::create(id, strongest);
            matching::add_identifiers(&mut contact, id, &conversation.identifiers, false);
            contact.update_profile(id, |profile| {
                profile.add_name(conversation.name.as_deref());
                profile.tags.extend(is_vip.then(|| "vip".to_owned()));
            });
            contact
        });
        contact.update_profile(contact.id(), |profile| {
            self.store_profile(profile, conversation.started_at, out)
        });
        self.link_count += 1;
        let link = Link { stamp: 1, ..Link::new(contact.id(), false, self.link_count) };
        out.extend([rows::put_session(conversation, &link), rows::put_link(conversation.session, &link)]);
        Some(Identification {
            contact: link.contact,
            verified: false,
            previous: customer.previous.clone(),
            tags: contact.tags(),
            stamp: link.stamp,
            is_blocked: false,
            disclosure: None,
            is_manually_chosen: false,
            language: None,
        })
    }

    /// Adds a call, an email or an order to a known customer's history.
    pub(crate) fn add_item(
        &self,
        customer: &mut Customer,
        english: &Language,
        values: &PhraseValues,
        at: Time,
        random: &mut Random,
        out: &mut Vec<Mutation>,
    ) {
        let kind = *random.pick(&["call", "email", "order"]);
        let (Some(contact), [title, text]) = (&mut customer.contact, english.turns(&format!("item.{kind}")))
        else {
            return;
        };
        contact.update_profile(contact.id(), |profile| self.store_profile(profile, at, out));
        let item = ExternalItem {
            id: EntryId(random.bits()),
            contact: contact.id(),
            unit: DEMO_UNIT.to_owned(),
            kind: kind.to_owned(),
            at,
            title: values.fill(random.pick::<&str>(&title.wordings)),
            text: Some(values.fill(random.pick::<&str>(&text.wordings))),
            url: None,
            content_hash: 0,
        };
        out.extend(rows::put_item(&item, 1));
    }

    /// Stores the profile if it is new or gains a year. Its stamps are below those of every real epoch.
    fn store_profile(&self, profile: &mut Profile, at: Time, out: &mut Vec<Mutation>) {
        let years = profile.history_years.len();
        profile.add_history(DEMO_UNIT, at);
        if profile.history_years.len() == years {
            return;
        }
        profile.stamp += 1;
        if years == 0 {
            out.extend(self.hasher.terms(profile).into_iter().map(|term| rows::put_term(term, profile)));
            out.extend(self.hasher.prefix_rows(profile).iter().map(|row| row.put(profile.stamp)));
        }
        out.extend([rows::put_list_row(profile, at), rows::put_profile(profile)]);
    }
}
