//! The declaration of one key, and the trait that `#[derive(Section)]` implements by calling it.

use super::format::{Format, SecretVisitor};
use super::placement::{FormGroup, FormPlacement};
use super::shape::{KeyInfo, TableInfo};
use super::table::Table;
use super::written::{ExportedValue, Keys};
use crate::center::level::FLOOR;

/// The keys of one table, or a part of them.
pub trait Section: Default {
    /// Sets the keys that the table has.
    fn read(&mut self, table: &mut Table<'_>);

    fn write(&self, keys: &mut Keys);

    fn describe(info: &mut TableInfo);

    /// Visits all secrets, and returns whether the section is usable.
    fn visit_secrets(&mut self, visitor: &mut SecretVisitor<'_>) -> bool;

    fn from_table(table: &mut Table<'_>) -> Self {
        let mut section = Self::default();
        section.read(table);
        section
    }

    fn keys(&self) -> Keys {
        let mut keys = Keys::new();
        self.write(&mut keys);
        keys
    }

    fn info() -> TableInfo {
        let mut info = TableInfo::default();
        Self::describe(&mut info);
        info
    }
}

/// A flattened group of keys that is optional as a whole: its required keys apply once any of them is
/// present.
impl<T: Section> Section for Option<T> {
    fn read(&mut self, table: &mut Table<'_>) {
        let names: Vec<_> = T::info().keys.iter().map(|key| key.name).collect();
        if names.iter().any(|name| table.has(name)) {
            *self = Some(T::from_table(table));
        } else {
            table.allowed_keys.extend(names);
        }
    }

    fn write(&self, keys: &mut Keys) {
        self.iter().for_each(|section| section.write(keys));
    }

    fn describe(info: &mut TableInfo) {
        info.keys.extend(T::info().keys.into_iter().map(|key| KeyInfo { is_required: false, ..key }));
    }

    fn visit_secrets(&mut self, visitor: &mut SecretVisitor<'_>) -> bool {
        self.as_mut().is_none_or(|section| section.visit_secrets(visitor))
    }
}

impl<T: Section> Section for Box<T> {
    fn read(&mut self, table: &mut Table<'_>) {
        T::read(self, table);
    }

    fn write(&self, keys: &mut Keys) {
        T::write(self, keys);
    }

    fn describe(info: &mut TableInfo) {
        T::describe(info);
    }

    fn visit_secrets(&mut self, visitor: &mut SecretVisitor<'_>) -> bool {
        T::visit_secrets(self, visitor)
    }
}

/// The type of a field that holds a `T`: `T` or `Option<T>`.
pub trait Slot<T>: PartialEq + From<T> {
    fn get(&self) -> Option<&T>;
    fn get_mut(&mut self) -> Option<&mut T>;
}

impl<T: PartialEq> Slot<T> for T {
    fn get(&self) -> Option<&T> {
        Some(self)
    }

    fn get_mut(&mut self) -> Option<&mut T> {
        Some(self)
    }
}

impl<T: PartialEq> Slot<T> for Option<T> {
    fn get(&self) -> Option<&T> {
        self.as_ref()
    }

    fn get_mut(&mut self) -> Option<&mut T> {
        self.as_mut()
    }
}

#[derive(Default)]
struct Flags {
    required: bool,
    always_exported: bool,
    hidden: bool,
    conditional: bool,
    computed_default: bool,
    unset_if_unavailable: bool,
    empty_if_unavailable: bool,
    on_for_new: bool,
}

/// A key with the format `F`, stored in a field of type `V`.
///
/// By default a key is exported only if it differs from its default, and an unavailable secret in it removes
/// the top-level table that contains it.
pub struct Key<F, V> {
    name: &'static str,
    doc: &'static str,
    format: F,
    default: fn() -> V,
    flags: Flags,
    placement: FormPlacement,
    level: u32,
}

impl<F: Format, V: Slot<F::Value>> Key<F, V> {
    /// An optional key.
    pub fn new(name: &'static str, doc: &'static str, format: F, default: fn() -> V) -> Self {
        Self {
            name,
            doc,
            format,
            default,
            flags: Flags::default(),
            placement: FormPlacement::default(),
            level: FLOOR,
        }
    }

    /// The table must have the key.
    pub const fn required(mut self) -> Self {
        self.flags.required = true;
        self
    }

    /// Exports the default too, so that an export keeps its meaning if the default changes. Not for a new key
    /// in a released table: every export would require the newest level.
    pub const fn always(mut self) -> Self {
        self.flags.always_exported = true;
        self
    }

    /// Diffs and forms do not show the value. It is for hashes; secrets have a format of their own.
    pub const fn hidden(mut self) -> Self {
        self.flags.hidden = true;
        self
    }

    /// An unavailable secret resets the key to its default, and the table stays.
    pub const fn unset_if_unavailable(mut self) -> Self {
        self.flags.unset_if_unavailable = true;
        self
    }

    /// An unavailable secret stays empty, and the table stays. Its user must reject an empty secret.
    pub const fn empty_if_unavailable(mut self) -> Self {
        self.flags.empty_if_unavailable = true;
        self
    }

    /// A flag that is off by default, and that the console switches on in a new table.
    pub const fn on_for_new(mut self) -> Self {
        self.flags.on_for_new = true;
        self
    }

    /// The group of the console's form that shows the key.
    pub const fn group(mut self, group: FormGroup) -> Self {
        self.placement.group = Some(group);
        self
    }

    /// The key's position in that group.
    pub const fn order(mut self, order: u8) -> Self {
        self.placement.order = Some(order);
        self
    }

    /// The storage level that a configuration with this key requires.
    pub const fn level(mut self, level: u32) -> Self {
        self.level = level;
        self
    }

    /// Implied by `when`.
    pub const fn conditional(mut self) -> Self {
        self.flags.conditional = true;
        self
    }

    /// Implied by `fallback`.
    pub const fn computed_default(mut self) -> Self {
        self.flags.computed_default = true;
        self
    }

    const fn is_always_required(&self) -> bool {
        self.flags.required && !self.flags.conditional
    }

    /// Returns whether the key had a valid value.
    pub fn read(&self, table: &mut Table<'_>, slot: &mut V) -> bool {
        if self.flags.required && !table.has(self.name) {
            table.input_at(self.name).error(self.format.missing_message());
        }
        let Some(mut input) = table.take(self.name) else { return false };
        input.require_level(self.level);
        let Some(value) = self.format.read(&mut input) else { return false };
        match slot.get_mut() {
            Some(old) => self.format.merge(old, value),
            None => *slot = value.into(),
        }
        true
    }

    /// Appends the key to an export.
    pub fn write(&self, slot: &V, keys: &mut Keys) {
        let always = self.flags.always_exported || self.flags.computed_default || self.is_always_required();
        let value = slot.get().filter(|_| always || *slot != (self.default)());
        let written = value.map(|value| self.format.write(value));
        keys.push((
            self.name,
            if self.flags.hidden { written.map(|value| value.hide_if(true)) } else { written },
        ));
    }

    /// Appends the key to a table's description.
    pub fn describe(&self, info: &mut TableInfo) {
        let Flags { required, computed_default, hidden, on_for_new, .. } = self.flags;
        let default = match (self.default)().get().map(|default| self.format.write(default)) {
            Some(ExportedValue::Value(toml)) if !required && !computed_default => Some(toml.text),
            _ => None,
        };
        info.keys.push(KeyInfo {
            name: self.name,
            doc: self.doc,
            shape: self.format.shape(),
            default: default.filter(|toml| !["\"\"", "[]", "{  }"].contains(&toml.as_str())),
            is_required: self.is_always_required(),
            is_hidden: hidden,
            on_for_new,
            placement: self.placement,
            storage_level: self.level,
        });
    }

    /// Returns whether the table that has the key remains usable.
    pub fn visit_secrets(&self, slot: &mut V, visitor: &mut SecretVisitor<'_>) -> bool {
        let visit = |value| visitor.within(self.name, |visitor| self.format.visit_secrets(value, visitor));
        let usable = slot.get_mut().is_none_or(visit);
        let unset = self.flags.unset_if_unavailable || visitor.path.is_empty();
        if !usable && unset {
            *slot = (self.default)();
        }
        usable || unset || self.flags.empty_if_unavailable
    }
}
