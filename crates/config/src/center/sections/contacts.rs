//! `[contacts]`: how returning customers are recognized.

use holdfast_text::phone;

use crate::center::reader::formats::{Choice, List, TITLE};
use crate::center::reader::{Format, Input, Section, Table};

const IGNORED_VALUES_MAX: usize = 1_000;

/// A kind of value that identifies a contact. By default they are tried in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum IdentifyBy {
    /// The subject of a signed identity.
    Identity,
    /// The address that a messaging provider supplied.
    Channel,
    CustomerNumber,
    Email,
    Phone,
}

const KINDS: [(&str, IdentifyBy); 5] = [
    ("identity", IdentifyBy::Identity),
    ("channel", IdentifyBy::Channel),
    ("customer", IdentifyBy::CustomerNumber),
    ("email", IdentifyBy::Email),
    ("phone", IdentifyBy::Phone),
];

/// The rules that link conversations to contacts.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(validate)]
pub struct Contacts {
    /// The kinds of identifier that recognize a customer, strongest first.
    #[key(List(Choice(&KINDS)), default = KINDS.map(|(_, kind)| kind).to_vec())]
    pub identify: Vec<IdentifyBy>,
    /// The country of phone numbers in national form, such as `DE`. Without it, only numbers that start with
    /// `+` or `00` identify a customer.
    #[key(phone_region())]
    pub phone_region: Option<String>,
    /// Placeholder values that never identify anyone, such as `none@example.com`.
    #[key(List(TITLE))]
    pub ignore: Vec<String>,
}

impl Contacts {
    fn validate(&self, table: &mut Table<'_>) {
        if (1..self.identify.len()).any(|index| self.identify[..index].contains(&self.identify[index])) {
            table.input_at("identify").error("must list each kind at most once");
        }
        if self.ignore.len() > IGNORED_VALUES_MAX {
            table.input_at("ignore").error(format!("must list at most {IGNORED_VALUES_MAX} values"));
        }
    }
}

/// An ISO 3166-1 country code in any case, which is read as upper case.
pub(super) fn phone_region() -> impl Format<Value = String> {
    TITLE.refine(|written: String, input: &mut Input<'_>| {
        let code = written.trim().to_ascii_uppercase();
        if phone::is_region(&code) {
            return Some(code);
        }
        input
            .invalid(format!("must be a two-letter country code such as \"DE\" or \"GB\", not \"{written}\""))
    })
}
