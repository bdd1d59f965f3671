//! What a column, a JSON member, a key of front matter or an attribute says about the audience.

use holdfast_spreadsheet::{header_key, shorten};
use serde_json::Value;

use super::words::{is_internal_label, is_internal_tag};
use crate::html::is_listed;

const YES: &str = "true yes y 1 x on ja wahr oui vrai si";
const NO: &str = "false no n 0 off nein falsch non faux";
const EVERYONE_WORDS: &str = "public everyone everybody anyone all customer customers enduser endusers external visible \
    anonymous offentlich alle kunden extern publico tous todos";
const PUBLISHED_WORDS: &str = "published publish live online active approved final current new updated stable \
    veroffentlicht aktiv freigegeben publie publicado";

/// In order of precedence.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Verdict {
    #[default]
    Unspecified,
    Public,
    /// A field for the audience has a value that is not understood.
    Unrecognized,
    /// Another field has a value such as "internal".
    Suspect,
    Internal,
    Draft,
}

/// What a field is for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// Content, people and layout: `author: Staff` and `cover.hidden` restrict nothing.
    Unrelated,
    Internal,
    Hidden,
    Public,
    Shown,
    Audience,
    /// A group of readers in a help center.
    Segment,
    Draft,
    Published,
    Status,
    /// Its name is a label, but it may hold a text, as `Internal notes` does.
    LabelOrText,
    Other,
}

const FIELD_NAMES: [(Purpose, &str); 9] = [
    (
        Purpose::Unrelated,
        "title text body answer question questions description summary id url unit units bereich bereiche author \
         services authors owner content cover sidebar toc menu outline pagination tableofcontents translatedcontent",
    ),
    (
        Purpose::Internal,
        "internal intern private isprivate isinternal internalonly internaluse internaluseonly staffonly agentonly \
         agentsonly confidential restricted nurintern vertraulich interne interno privat prive privado",
    ),
    (
        Purpose::Hidden,
        "hidden ishidden unlisted headless secret sensitive protected password loginrequired requireslogin \
         authrequired requiresauth membersonly archived",
    ),
    (Purpose::Public, "public ispublic offentlich customerfacing customervisible visibletocustomers"),
    (Purpose::Shown, "aichatbotavailability isvisibleinpkb visible isvisible publish dgpublish"),
    (
        Purpose::Audience,
        "access accesslevel permission permissions roles allowedroles groups usergroups readers restrictedto \
         restrictions viewableby privacy classification confidentiality sensitivity zielgruppe zugriff acces acceso",
    ),
    (Purpose::Draft, "draft isdraft entwurf"),
    (Purpose::Published, "published ispublished"),
    (Purpose::Status, "status state publishstatus workflowstate"),
];

impl Purpose {
    /// A nested field is named by its path, with dots.
    pub(crate) fn from_name(name: &str) -> Self {
        Self::Other.nested(name)
    }

    /// The purpose of a field within this one.
    pub(crate) fn nested(self, name: &str) -> Self {
        name.split('(').next().unwrap_or(name).split('.').fold(self, Self::of_child)
    }

    fn of_child(self, name: &str) -> Self {
        let key = header_key(name);
        let parts = ["audienc", "visib", "sichtbar"];
        match FIELD_NAMES.iter().find(|(_, names)| is_listed(names, &key)) {
            _ if self == Self::Unrelated => self,
            Some((Self::Unrelated, _)) if self == Self::Audience => self,
            Some((purpose, _)) => *purpose,
            None if key.starts_with("usersegment") || key == "audienceids" => Self::Segment,
            None if parts.iter().any(|part| key.contains(part)) => Self::Audience,
            None if is_internal_tag(name) => Self::LabelOrText,
            None => self,
        }
    }

    pub(crate) fn verdict(self, value: &str) -> Verdict {
        if self == Self::Unrelated || matches!(value.trim(), "" | "null" | "~") {
            return Verdict::Unspecified;
        }
        let key = if self == Self::Other { String::new() } else { header_key(value) };
        let is = |list| is_listed(list, &key);
        match self {
            Self::Internal | Self::Hidden | Self::LabelOrText if is(YES) => Verdict::Internal,
            Self::Public | Self::Shown if is(NO) => Verdict::Internal,
            Self::Internal if is(NO) => Verdict::Public,
            Self::Public if is(YES) => Verdict::Public,
            Self::Audience | Self::Segment if is(EVERYONE_WORDS) => Verdict::Public,
            Self::Segment => Verdict::Internal,
            Self::Draft if is(YES) => Verdict::Draft,
            Self::Published if is(NO) => Verdict::Draft,
            Self::Status if is("draft entwurf archived unpublished") => Verdict::Draft,
            Self::Hidden | Self::Draft if is(NO) => Verdict::Unspecified,
            Self::Shown | Self::Published if is(YES) => Verdict::Unspecified,
            // Site generators put a date there.
            Self::Published if key.matches(char::is_numeric).count() >= 4 => Verdict::Unspecified,
            Self::Status if is(PUBLISHED_WORDS) || is(EVERYONE_WORDS) => Verdict::Unspecified,
            Self::Audience | Self::Status if is_internal_tag(value) => Verdict::Internal,
            Self::LabelOrText | Self::Other if has_tag(value) => Verdict::Suspect,
            Self::LabelOrText | Self::Other | Self::Unrelated => Verdict::Unspecified,
            _ => Verdict::Unrecognized,
        }
    }
}

fn has_tag(value: &str) -> bool {
    /// A longer value is prose, not a list of tags or a path of categories.
    const TAG_LIST_BYTES_MAX: usize = 300;
    value.len() <= TAG_LIST_BYTES_MAX
        && (value.split([',', ';', '|', '\n']).any(is_internal_tag)
            || value.split(['/', '>', ':', '(', '#']).any(is_internal_label))
}

/// The most restrictive of an article's fields.
#[derive(Clone, Default)]
pub(crate) struct AudienceFields {
    pub verdict: Verdict,
    /// Its name and value, for a warning.
    pub warning_text: String,
}

impl AudienceFields {
    pub(crate) fn add(&mut self, name: &str, value: &str) {
        self.add_as(Purpose::from_name(name), name, value);
    }

    pub(crate) fn add_as(&mut self, purpose: Purpose, name: &str, value: &str) {
        let verdict = purpose.verdict(value);
        if verdict > self.verdict {
            let value = if header_key(name).ends_with("password") { "…" } else { value.trim() };
            *self = Self { verdict, warning_text: format!("{}: {}", shorten(name.trim()), shorten(value)) };
        }
    }

    /// Adds the members of an object, at any depth.
    pub(crate) fn with_json(mut self, entry: &Value) -> Self {
        self.walk(Purpose::Other, "", entry);
        self
    }

    fn walk(&mut self, purpose: Purpose, name: &str, value: &Value) {
        match value {
            Value::Object(members) => {
                members.iter().for_each(|(name, value)| self.walk(purpose.nested(name), name, value));
            }
            Value::Array(items) => items.iter().for_each(|item| self.walk(purpose, name, item)),
            Value::String(text) => self.add_as(purpose, name, text),
            Value::Null | Value::Bool(_) | Value::Number(_) => self.add_as(purpose, name, &value.to_string()),
        }
    }

    /// Adds an attribute of an element or a component. It can restrict an article, but not publish it.
    pub(crate) fn add_attribute(&mut self, name: &str, value: &str) {
        let purpose = Purpose::from_name(name.trim_start_matches("data-"));
        match purpose {
            _ if name.starts_with("class") => value.split(' ').for_each(|it| self.add_as(purpose, name, it)),
            Purpose::Internal | Purpose::LabelOrText if value.is_empty() => {
                self.add_as(purpose, name, "true")
            }
            Purpose::Internal | Purpose::Public | Purpose::Audience
                if purpose.verdict(value) > Verdict::Public =>
            {
                self.add_as(purpose, name, value);
            }
            _ => {}
        }
    }
}
