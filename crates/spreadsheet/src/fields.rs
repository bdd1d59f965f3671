//! The fields of each kind of import, and the headers that name them.

use std::collections::{BTreeMap, BTreeSet};

use crate::addresses;
use crate::cell::{header_key, trim_and_compose};

/// Characters of the part after the dot in a field such as `attribute.city`.
const SUFFIX_CHARS_MAX: usize = 64;

/// What a file holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Agents,
    Contacts,
    Responses,
}

/// How a field's values are written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Format {
    /// Identifies the row.
    Key,
    /// Identifies a contact. The server's reader of identifiers validates it.
    Identifier,
    /// Like `Identifier`, but a cell can have several.
    Addresses,
    PersonName,
    Line,
    /// A line that never makes its row invalid.
    Hint,
    Text,
    /// Names from the configuration.
    List,
    Roles,
    /// Skills with levels.
    Skills,
    Number,
    Boolean,
}

impl Format {
    pub(crate) const fn is_key(self) -> bool {
        matches!(self, Self::Key | Self::Identifier | Self::Addresses)
    }
}

/// A field's name, its format, and its headers as [`header_key`] writes them, the most specific first. A name
/// that ends in a dot stands for a family of fields.
struct Field(&'static str, Format, &'static str);

const UNITS: Field = Field("units", Format::List, "units unit einheiten einheit bereiche bereich");
const FIRST_NAME: Field =
    Field("first_name", Format::PersonName, "firstname givenname vorname forename prenom");
const LAST_NAME: Field =
    Field("last_name", Format::PersonName, "lastname surname familyname nachname familienname");

const AGENT_FIELDS: &[Field] = &[
    Field(
        "name",
        Format::Key,
        "username signinname loginname login anmeldename benutzername user benutzer agentname name \
         userprincipalname email emailaddress emailadresse mail primaryemail workemail agentemail useremail",
    ),
    Field("nick", Format::PersonName, "nick nickname displayname anzeigename spitzname fullname name"),
    FIRST_NAME,
    LAST_NAME,
    Field("teams", Format::Text, "teams team groups group gruppen gruppe departments department abteilung"),
    UNITS,
    Field("roles", Format::Roles, "roles role rollen rolle"),
    Field("queues", Format::List, "queues queue warteschlangen warteschlange"),
    Field("capacity", Format::Number, "capacity kapazitat kapazitaet"),
    Field("skills", Format::Skills, "skills skill fahigkeiten faehigkeiten kenntnisse"),
    Field("resume_allowance", Format::Number, "resumeallowance"),
    Field(
        "status",
        Format::Hint,
        "accountstatus userstatus agentstatus active aktiv isactive enabled accountenabled status state",
    ),
    Field("suspended", Format::Hint, "suspended disabled deactivated blocked gesperrt deaktiviert"),
    Field("role.", Format::Boolean, "role rolle"),
    Field("queue.", Format::Boolean, "queue warteschlange"),
    Field("skill.", Format::Number, "skill fahigkeit faehigkeit"),
];

const CONTACT_FIELDS: &[Field] = &[
    Field(
        "customer",
        Format::Identifier,
        "customernumber customerno customerid kundennummer kundennr kdnr customer",
    ),
    Field("email", Format::Addresses, "email emailaddress emailadresse mailadresse mail"),
    Field("phone", Format::Addresses, "phone phonenumber telephone telefon telefonnummer rufnummer tel"),
    Field(
        "mobile",
        Format::Addresses,
        "mobile mobilephone mobilenumber mobil mobilnummer mobiltelefon handy",
    ),
    Field("name", Format::PersonName, "fullname customername kundenname name nom"),
    FIRST_NAME,
    Field("middle_name", Format::PersonName, "middlename additionalname weiterevornamen zweitervorname"),
    LAST_NAME,
    Field("display_name", Format::PersonName, "displayname anzeigename contactname requestername fileas"),
    Field(
        "company",
        Format::Hint,
        "organizationname organization1name companyname company organization organisation firmenname firma",
    ),
    Field("unit", Format::Line, "unit einheit"),
    Field("attribute.", Format::Text, "attribute attribut"),
    Field("email.", Format::Addresses, ""),
    Field("phone.", Format::Addresses, ""),
];

const RESPONSE_FIELDS: &[Field] = &[
    Field("name", Format::Key, "name title titel bezeichnung"),
    Field("shortcut", Format::Line, "shortcut abbreviation kurzel kuerzel abkurzung abkuerzung"),
    Field("category", Format::Line, "category kategorie"),
    UNITS,
    Field("text", Format::Text, "text response antwort antworttext"),
    Field("text.", Format::Text, "text antwort"),
    // Other systems export a response's owner as "Agent" and its labels as "Tags", so those are not aliases.
    Field("add_tags", Format::List, "addtags"),
    Field("remove_tags", Format::List, "removetags"),
    Field("assign_queue", Format::Line, "assignqueue"),
    Field("assign_agent", Format::Line, "assignagent"),
    Field("then", Format::Line, "then"),
    Field("snooze_hours", Format::Number, "snoozehours"),
];

impl Field {
    fn is_family(&self) -> bool {
        self.0.ends_with('.')
    }

    /// The member of this family that a header names: `skill.german`, `Skill: German` or `Text (de)`.
    fn family_member(&self, title: &str) -> Option<String> {
        let is_language = self.0 == "text.";
        let separators: &[char] = if is_language { &['.', ':', '_', '-', '(', ' '] } else { &['.', ':'] };
        let (family, suffix) = title.split_once(separators)?;
        let mut suffix = trim_and_compose(suffix).to_lowercase();
        if is_language {
            suffix = suffix.trim_matches(['(', ')', ' ']).replace('_', "-");
        }
        let is_named = self.2.split_whitespace().any(|alias| alias == header_key(family));
        (is_named && self.allows_suffix(&suffix)).then(|| format!("{}{suffix}", self.0))
    }

    fn allows_suffix(&self, suffix: &str) -> bool {
        if self.1 == Format::Addresses {
            return suffix.len() <= 4 && crate::cell::is_digits(suffix);
        }
        let is_subtag = |part: &str| {
            !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit())
        };
        let is_language =
            suffix.split('-').all(is_subtag) && matches!(suffix.find('-').unwrap_or(suffix.len()), 2 | 3);
        (1..=SUFFIX_CHARS_MAX).contains(&suffix.chars().count())
            && !suffix.contains(char::is_control)
            && (is_language || self.0 != "text.")
    }
}

impl Kind {
    const fn fields(self) -> &'static [Field] {
        match self {
            Self::Agents => AGENT_FIELDS,
            Self::Contacts => CONTACT_FIELDS,
            Self::Responses => RESPONSE_FIELDS,
        }
    }

    /// The names of the fields. One that ends in a dot takes a suffix, as in `text.de`.
    pub fn field_names(self) -> impl Iterator<Item = &'static str> {
        self.fields().iter().map(|field| field.0)
    }

    /// The fields that identify a row; it needs at least one.
    pub fn key_fields(self) -> impl Iterator<Item = &'static str> {
        self.fields().iter().filter(|field| field.1.is_key() && !field.is_family()).map(|field| field.0)
    }

    /// Whether a field identifies a row, as one of [`Self::key_fields`] or as a further address.
    #[must_use]
    pub fn is_key(self, field: &str) -> bool {
        self.format(field).is_some_and(Format::is_key)
    }

    /// The format of a field, if this kind has it.
    pub(crate) fn format(self, name: &str) -> Option<Format> {
        let is_it = |field: &&Field| match name.strip_prefix(field.0) {
            Some(suffix) if field.is_family() => field.allows_suffix(suffix),
            suffix => suffix == Some(""),
        };
        self.fields().iter().find(is_it).map(|field| field.1)
    }

    /// The field that each header names.
    pub(crate) fn map_headers(self, titles: &[String]) -> Vec<Option<String>> {
        let keys: Vec<String> = titles.iter().map(|title| header_key(without_remark(title))).collect();
        let mut mapped: Vec<Option<String>> = vec![None; titles.len()];
        for field in self.fields() {
            let is_free =
                |alias: &&str| keys.iter().zip(&mapped).any(|(key, to)| key == alias && to.is_none());
            let alias = field.2.split(' ').find(is_free);
            for (index, to) in mapped.iter_mut().enumerate().filter(|(_, to)| to.is_none()) {
                *to = if field.is_family() {
                    field.family_member(&titles[index])
                } else {
                    (alias == Some(keys[index].as_str())).then(|| field.0.to_owned())
                };
            }
        }
        if self == Self::Contacts {
            complete_contact_mapping(&keys, &mut mapped);
        }
        mapped
    }

    /// How well these cells fit as the header: the number of known columns, if one is a key.
    pub(crate) fn header_score(self, titles: &[String]) -> usize {
        // Labels such as "Mobile" also occur in rows of data.
        if titles.iter().any(|title| addresses::is_address(title)) {
            return 0;
        }
        let mapped: Vec<String> = self.map_headers(titles).into_iter().flatten().collect();
        if mapped.iter().any(|field| self.is_key(field)) { mapped.len() } else { 0 }
    }
}

/// `Email Address [Required]` without its last word.
pub(crate) fn without_remark(title: &str) -> &str {
    let is_remark = |rest: &str| matches!(header_key(rest).as_str(), "required" | "optional" | "readonly");
    title.rsplit_once(['[', '(']).filter(|(_, rest)| is_remark(rest)).map_or(title, |(name, _)| name)
}

fn complete_contact_mapping(keys: &[String], mapped: &mut [Option<String>]) {
    // Beside "Vorname", "Name" is the last name.
    let has = |name: &str| mapped.iter().any(|to| to.as_deref() == Some(name));
    if has("first_name") && !has("last_name") {
        let names = mapped.iter_mut().zip(keys).filter(|(_, key)| matches!(key.as_str(), "name" | "nom"));
        names.for_each(|(to, _)| *to = Some("last_name".to_owned()));
    }
    // Further and repeated address columns are numbered from left to right.
    let mut counts = BTreeMap::new();
    let mut seen = BTreeSet::new();
    for (key, to) in keys.iter().zip(mapped) {
        let Some(family) = addresses::address_family(key) else { continue };
        let count = counts.entry(family).or_insert(0);
        *count += 1;
        if to.clone().is_none_or(|field| !seen.insert(field)) {
            *to = Some(format!("{family}{count}"));
        }
    }
}
