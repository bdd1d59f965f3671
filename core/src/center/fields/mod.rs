//! Reading one table of a configuration file: each reader takes one key, checks it and notes what is wrong with file, line and
//! key; a key that nobody took is unknown. Never stops at the first mistake. What people write in a form of their own is noted with the
//! plain one, for releases that know no other.

mod amounts;
mod compatibility;
mod secrets;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Range, RangeInclusive};

use toml::Spanned;
use toml::de::{DeTable, DeValue};

use super::export::string;
use super::level;
pub(super) use super::problem::{Reading, SourceLocation};
use crate::limits;
use crate::text::lookalike::Lookalike;
use crate::text::normalize::{fold, hint, line, lines};

type Value<'a> = &'a Spanned<DeValue<'a>>;

/// One table under reading.
pub(super) struct Fields<'a, 'r, 't> {
    reading: &'r mut Reading<'t>,
    table: &'a DeTable<'a>,
    path: String,
    /// Where the table itself begins, for keys that are missing.
    span: Range<usize>,
    taken: BTreeSet<&'static str>,
    /// The table as a whole is refused; its keys are not judged.
    skipped: bool,
}

impl<'a, 'r, 't> Fields<'a, 'r, 't> {
    pub(super) fn new(
        reading: &'r mut Reading<'t>,
        table: &'a DeTable<'a>,
        path: String,
        span: Range<usize>,
    ) -> Self {
        Self { reading, table, path, span, taken: BTreeSet::new(), skipped: false }
    }

    fn key(&self, key: &str) -> String {
        if self.path.is_empty() { key.to_owned() } else { format!("{}.{key}", self.path) }
    }

    fn take(&mut self, key: &'static str) -> Option<(Value<'a>, SourceLocation)> {
        self.taken.insert(key);
        let value = self.table.get(key)?;
        let place = self.reading.place(value.span(), self.key(key));
        if !level::is_level_2_key(&self.path, key) {
            self.require_level_3(&place);
        }
        Some((value, place))
    }

    /// Notes a problem with a key, or with the table when the key is not there.
    pub(super) fn note(&mut self, key: &str, message: impl Into<String>) {
        let span = self.table.get(key).map_or_else(|| self.span.clone(), Spanned::span);
        let place = self.reading.place(span, self.key(key));
        self.reading.note(&place, message);
    }

    /// Notes a problem at a place.
    pub(super) fn refuse(&mut self, place: &SourceLocation, message: String) {
        self.reading.note(place, message);
    }

    /// Notes what to write instead of a value that was understood all the same.
    pub(super) fn instead(&mut self, place: &SourceLocation, toml: String) {
        let toml = if place.alone { format!("[{toml}]") } else { toml };
        self.reading.plain.insert(place.span.start, (place.span.end, toml));
    }

    /// Refuses the whole table.
    pub(super) fn skip(&mut self, place: &SourceLocation, message: String) {
        self.skipped = true;
        self.refuse(place, message);
    }

    fn wants(&mut self, place: &SourceLocation, wanted: &str, found: &DeValue<'_>) {
        self.reading.note(place, format!("must be {wanted}, not {}", article(found.type_str())));
    }

    /// A value as it was written, for messages about what is no secret.
    fn shown(&self, place: &SourceLocation) -> String {
        let written = line(self.reading.text.get(place.span.clone()).unwrap_or_default()).into_owned();
        let short: String = written.chars().take(48).collect();
        if short.len() < written.len() { format!("{short}…") } else { written }
    }

    /// A text of 1 to `limit` bytes.
    pub(super) fn text(&mut self, key: &'static str, limit: usize) -> Option<(String, SourceLocation)> {
        let (value, place) = self.take(key)?;
        let Some(text) = value.get_ref().as_str() else {
            self.wants(&place, "a string", value.get_ref());
            return None;
        };
        if text.trim().is_empty() || text.len() > limit {
            let is = if text.len() > limit { format!(", not {}", text.len()) } else { String::new() };
            self.reading.note(&place, format!("must be 1 to {limit} bytes long{is}"));
            return None;
        }
        // It may be said to customers.
        Some((lines(text).into_owned(), place))
    }

    /// The name of something that is defined elsewhere: case does not count.
    pub(super) fn name(&mut self, key: &'static str) -> Option<(String, SourceLocation)> {
        let found = self.text(key, limits::TITLE_MAX)?;
        Some(self.plain_name(found))
    }

    /// As `name`, and a mistake when it is not there.
    pub(super) fn needed_name(&mut self, key: &'static str) -> Option<(String, SourceLocation)> {
        let found = self.needed(key, limits::TITLE_MAX)?;
        Some(self.plain_name(found))
    }

    /// Several of them.
    pub(super) fn names(&mut self, key: &'static str) -> Vec<(String, SourceLocation)> {
        self.list(key).into_iter().map(|found| self.plain_name(found)).collect()
    }

    fn plain_name(&mut self, (written, place): (String, SourceLocation)) -> (String, SourceLocation) {
        let name = fold(&written);
        if name != written {
            self.instead(&place, string(&name));
        }
        (name, place)
    }

    /// Names that others have for things that are defined elsewhere: `{ theirs = "ours" }`.
    pub(super) fn aliases(&mut self, key: &'static str) -> Vec<(String, (String, SourceLocation))> {
        let Some((value, place)) = self.take(key) else { return Vec::new() };
        let Some(table) = value.get_ref().as_table() else {
            self.wants(&place, "a table such as { theirs = \"ours\" }", value.get_ref());
            return Vec::new();
        };
        let mut aliases = Vec::new();
        for (theirs, ours) in table.iter() {
            let place = self.reading.place(ours.span(), format!("{}.{}", self.key(key), theirs.get_ref()));
            match ours.get_ref().as_str() {
                Some(text) => {
                    aliases.push((theirs.get_ref().to_string(), self.plain_name((text.to_owned(), place))));
                }
                None => self.wants(&place, "a string", ours.get_ref()),
            }
        }
        aliases
    }

    /// Where a key would stand that is not there.
    pub(super) fn absent(&mut self, key: &'static str) -> Option<SourceLocation> {
        self.taken.insert(key);
        self.table.get(key).is_none().then(|| self.reading.place(self.span.clone(), self.key(key)))
    }

    /// As `text`, and a mistake when it is not there.
    pub(super) fn needed(&mut self, key: &'static str, limit: usize) -> Option<(String, SourceLocation)> {
        if self.table.get(key).is_none() {
            self.taken.insert(key);
            self.note(key, "is missing");
        }
        self.text(key, limit)
    }

    pub(super) fn number(&mut self, key: &'static str, range: RangeInclusive<i64>, otherwise: i64) -> i64 {
        let Some((value, place)) = self.take(key) else { return otherwise };
        let number = match value.get_ref() {
            DeValue::Integer(number) => i64::from_str_radix(number.as_str(), number.radix()).ok(),
            DeValue::String(text) => text.trim().parse().ok(),
            _ => None,
        };
        let Some(number) = number.filter(|number| range.contains(number)) else {
            let (from, to) = (range.start(), range.end());
            let message = format!("must be an integer from {from} to {to}, not {}", self.shown(&place));
            self.reading.note(&place, message);
            return otherwise;
        };
        if value.get_ref().is_str() {
            self.instead(&place, number.to_string());
        }
        number
    }

    pub(super) fn flag(&mut self, key: &'static str, otherwise: bool) -> bool {
        let Some((value, place)) = self.take(key) else { return otherwise };
        let written = value.get_ref().as_str().map(fold);
        let word = [("true", true), ("yes", true), ("false", false), ("no", false)]
            .into_iter()
            .find(|(word, _)| written.as_deref() == Some(*word));
        match (value.get_ref().as_bool(), word) {
            (Some(flag), _) => flag,
            (None, Some((_, flag))) => {
                self.instead(&place, flag.to_string());
                flag
            }
            (None, None) => {
                self.wants(&place, "true or false", value.get_ref());
                otherwise
            }
        }
    }

    /// Texts, each with its place. Dates without quotes count as texts, and one text alone is a list of one.
    pub(super) fn list(&mut self, key: &'static str) -> Vec<(String, SourceLocation)> {
        let Some((value, place)) = self.take(key) else { return Vec::new() };
        if let Some(one) = value.get_ref().as_str().filter(|text| !text.contains(',')) {
            let place = SourceLocation { alone: true, ..place };
            self.instead(&place, string(one));
            return vec![(one.to_owned(), place)];
        }
        let Some(items) = value.get_ref().as_array() else {
            self.wants(&place, "a list of strings, such as [\"one\", \"two\"]", value.get_ref());
            return Vec::new();
        };
        if items.len() > limits::CONFIG_LIST_MAX {
            self.reading.note(&place, format!("must have at most {} entries", limits::CONFIG_LIST_MAX));
            return Vec::new();
        }
        let mut list = Vec::new();
        for item in items {
            let place = self.reading.place(item.span(), self.key(key));
            match item.get_ref() {
                DeValue::String(text) => list.push((text.to_string(), place)),
                DeValue::Datetime(date) => list.push((date.to_string(), place)),
                other => self.wants(&place, "a string in each entry", other),
            }
        }
        list
    }

    /// Several of a few words.
    pub(super) fn choices<T: Copy>(&mut self, key: &'static str, allowed: &[(&'static str, T)]) -> Vec<T> {
        self.list(key).into_iter().filter_map(|found| self.chosen(found, allowed)).collect()
    }

    /// One of a few words.
    pub(super) fn choice<T: Copy>(&mut self, key: &'static str, allowed: &[(&'static str, T)]) -> Option<T> {
        let (word, place) = self.text(key, limits::TITLE_MAX)?;
        self.chosen((word, place), allowed)
    }

    fn chosen<T: Copy>(
        &mut self,
        (word, place): (String, SourceLocation),
        allowed: &[(&'static str, T)],
    ) -> Option<T> {
        let Some((name, choice)) = allowed.iter().find(|(name, _)| *name == fold(&word)) else {
            let names: Vec<_> = allowed.iter().map(|(name, _)| *name).collect();
            let hint = hint(&word, names.iter().copied());
            self.reading.note(&place, format!("must be one of {}, not `{word}`{hint}", names.join(", ")));
            return None;
        };
        if *name != word {
            self.instead(&place, string(name));
        }
        Some(*choice)
    }

    /// A text for everybody, under no language, or one for each: `"Name"` or `{ en = "Name", de = "Name" }`.
    pub(super) fn words(&mut self, key: &'static str, limit: usize) -> BTreeMap<String, String> {
        let Some((value, place)) = self.take(key) else { return BTreeMap::new() };
        let by_language = match value.get_ref() {
            DeValue::String(text) => vec![(String::new(), Some(text.to_string()))],
            DeValue::Table(table) => {
                let text = |value: Value<'_>| value.get_ref().as_str().map(str::to_owned);
                table.iter().map(|(name, value)| (name.get_ref().to_ascii_lowercase(), text(value))).collect()
            }
            other => {
                self.wants(&place, "a string, or a table with one for each language", other);
                return BTreeMap::new();
            }
        };
        let fits = |text: &String| !text.trim().is_empty() && text.len() <= limit;
        let read: BTreeMap<_, _> = by_language
            .iter()
            .filter_map(|(name, text)| Some((name.clone(), text.clone().filter(fits)?)))
            .collect();
        if read.len() != by_language.len() || read.is_empty() {
            let message = format!(
                "must be a string of 1 to {limit} bytes, or one for each language, such as {{ en = \"Name\" }}"
            );
            self.reading.note(&place, message);
        }
        read
    }

    /// Every table of a list, read by `with`.
    pub(super) fn items(
        &mut self,
        key: &'static str,
        most: usize,
        mut with: impl FnMut(&mut Fields<'a, '_, 't>),
    ) {
        let Some((value, place)) = self.take(key) else { return };
        let items = value.get_ref().as_array().filter(|items| items.len() <= most);
        let Some(items) = items else {
            self.wants(&place, &format!("a list of at most {most} tables"), value.get_ref());
            return;
        };
        let path = self.key(key);
        items.iter().enumerate().for_each(|(index, item)| self.item(&path, index, item, &mut with));
    }

    fn item(
        &mut self,
        path: &str,
        index: usize,
        item: Value<'a>,
        with: &mut impl FnMut(&mut Fields<'a, '_, 't>),
    ) {
        let path = format!("{path}.{}", index + 1);
        let Some(table) = item.get_ref().as_table() else {
            let place = self.reading.place(item.span(), path);
            return self.wants(&place, "a table such as { name = \"…\" }", item.get_ref());
        };
        let mut inner = Fields::new(self.reading, table, path, item.span());
        with(&mut inner);
        inner.finish();
    }

    /// Every table of the lists in a table, by the name of the list: `[[flow.support]]`, or `[flow]` with `support = [{ … }]`.
    pub(super) fn lists(
        &mut self,
        key: &'static str,
        most: usize,
        mut with: impl FnMut(&str, SourceLocation, &mut Fields<'a, '_, 't>),
    ) {
        let Some((value, place)) = self.take(key) else { return };
        let Some(lists) = value.get_ref().as_table() else {
            self.wants(&place, &format!("lists such as [[{key}.name]]"), value.get_ref());
            return;
        };
        for (name, value) in lists.iter() {
            let path = format!("{}.{}", self.key(key), name.get_ref());
            let whole = self.reading.place(name.span(), path.clone());
            let Some(items) = value.get_ref().as_array().filter(|items| (1..=most).contains(&items.len()))
            else {
                self.wants(&whole, &format!("1 to {most} tables such as [[{key}.name]]"), value.get_ref());
                continue;
            };
            let mut with = |fields: &mut Fields<'a, '_, 't>| with(name.get_ref(), whole.clone(), fields);
            items.iter().enumerate().for_each(|(index, item)| self.item(&path, index, item, &mut with));
        }
    }

    /// Where this table stands.
    pub(super) fn here(&self) -> SourceLocation {
        self.reading.place(self.span.clone(), self.path.clone())
    }

    /// Whether a key is there; it is not taken.
    pub(super) fn has(&self, key: &str) -> bool {
        self.table.contains_key(key)
    }

    /// Takes a key if it holds this word, which stands for a value of another kind.
    pub(super) fn take_word(&mut self, key: &'static str, word: &str) -> bool {
        let text = self.table.get(key).and_then(|value| value.get_ref().as_str());
        text.is_some_and(|text| text.trim().eq_ignore_ascii_case(word)) && self.take(key).is_some()
    }

    /// A text, or a number as it is written.
    pub(super) fn written(&mut self, key: &'static str, limit: usize) -> Option<(String, SourceLocation)> {
        let (value, place) = self.take(key)?;
        Some((self.scalar(value, &place, limit)?, place))
    }

    /// Keys of people's own with texts or numbers.
    pub(super) fn pairs(&mut self, key: &'static str, limit: usize) -> Vec<(String, String, SourceLocation)> {
        let Some((value, place)) = self.take(key) else { return Vec::new() };
        let Some(table) = value.get_ref().as_table() else {
            self.wants(&place, "a table such as { key = \"text\" }", value.get_ref());
            return Vec::new();
        };
        let mut pairs = Vec::new();
        for (name, value) in table.iter() {
            let place = self.reading.place(value.span(), format!("{}.{}", self.key(key), name.get_ref()));
            let text = self.scalar(value, &place, limit);
            pairs.extend(text.map(|text| (name.get_ref().to_string(), text, place)));
        }
        pairs
    }

    fn scalar(&mut self, value: Value<'_>, place: &SourceLocation, limit: usize) -> Option<String> {
        let text = match value.get_ref() {
            DeValue::String(text) => lines(text).into_owned(),
            DeValue::Integer(_) | DeValue::Float(_) | DeValue::Boolean(_) => self.shown(place),
            other => {
                self.wants(place, "a string", other);
                return None;
            }
        };
        let fits = text.len() <= limit;
        if !fits {
            self.reading.note(place, format!("must be at most {limit} bytes long, not {}", text.len()));
        }
        fits.then_some(text)
    }

    /// A table within, read by `with`.
    pub(super) fn table<R>(
        &mut self,
        key: &'static str,
        with: impl FnOnce(&mut Fields<'a, '_, 't>) -> R,
    ) -> Option<R> {
        let (value, place) = self.take(key)?;
        let Some(table) = value.get_ref().as_table() else {
            self.wants(&place, "a table", value.get_ref());
            return None;
        };
        let path = self.key(key);
        let mut inner = Fields::new(self.reading, table, path, value.span());
        let read = with(&mut inner);
        inner.finish();
        Some(read)
    }

    /// Every table of a table, by name.
    pub(super) fn each(
        &mut self,
        key: &'static str,
        mut with: impl FnMut(&str, SourceLocation, &mut Fields<'a, '_, 't>),
    ) {
        let Some((value, place)) = self.take(key) else { return };
        let Some(tables) = value.get_ref().as_table() else {
            self.wants(&place, &format!("tables such as [{key}.name]"), value.get_ref());
            return;
        };
        for (name, value) in tables.iter() {
            let path = format!("{}.{}", self.key(key), name.get_ref());
            let place = self.reading.place(name.span(), path.clone());
            let Some(table) = value.get_ref().as_table() else {
                self.wants(&place, &format!("a table such as [{key}.name]"), value.get_ref());
                continue;
            };
            let mut inner = Fields::new(self.reading, table, path, name.span());
            with(name.get_ref(), place, &mut inner);
            inner.finish();
        }
    }

    /// Says of every key that nobody took that it is unknown.
    pub(super) fn finish(self) {
        if self.skipped {
            return;
        }
        for key in self.table.keys().filter(|key| !self.taken.contains(key.get_ref().as_ref())) {
            let place = self.reading.place(key.span(), self.key(key.get_ref()));
            let allowed: Vec<_> = self.taken.iter().copied().collect();
            let hint = match Lookalike::within(key.get_ref()) {
                Some(wrong) => format!("; {wrong}."),
                None => hint(key.get_ref(), allowed.iter().copied()),
            };
            let stop = if hint.is_empty() { "." } else { "" };
            self.reading.note(&place, format!("unknown key{hint}{stop} Allowed: {}", allowed.join(", ")));
        }
    }
}

fn article(kind: &str) -> String {
    let vowel = kind.starts_with(['a', 'e', 'i', 'o', 'u']);
    format!("{} {kind}", if vowel { "an" } else { "a" })
}
