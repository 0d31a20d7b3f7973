//! The variables of a state. A script copies and compares its states at every command, so both are cheap.

use std::collections::BTreeMap;
use std::hash::BuildHasher;
use std::rc::Rc;

use rustc_hash::FxBuildHasher;

/// The memory that an entry of a collection takes in addition to its text, in bytes.
pub(super) const ENTRY: usize = 48;

/// Values by name, shared between states until one of them makes a change.
#[derive(Clone, Debug, Default)]
pub(in crate::repository::discovery) struct VariableTable(Rc<Content>);

#[derive(Clone, Debug, Default)]
struct Content {
    entries: BTreeMap<Rc<str>, Rc<str>>,
    totals: Totals,
}

/// Sums over all entries. Tables with different totals are different.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Totals {
    hash: u64,
    name_bytes: usize,
    value_bytes: usize,
}

impl Totals {
    fn add(&mut self, name: &str, value: &str) {
        self.hash ^= FxBuildHasher.hash_one((name, value));
        self.name_bytes += name.len();
        self.value_bytes += value.len();
    }

    fn subtract(&mut self, name: &str, value: &str) {
        self.hash ^= FxBuildHasher.hash_one((name, value));
        self.name_bytes -= name.len();
        self.value_bytes -= value.len();
    }
}

impl PartialEq for VariableTable {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
            || self.0.totals == other.0.totals && self.0.entries == other.0.entries
    }
}

impl VariableTable {
    pub(in crate::repository::discovery) fn get(&self, name: &str) -> Option<&str> {
        self.0.entries.get(name).map(|it| &**it)
    }

    pub(in crate::repository::discovery) fn insert(&mut self, name: &str, value: &str) {
        if self.get(name) == Some(value) {
            return;
        }
        let Content { entries, totals } = Rc::make_mut(&mut self.0);
        totals.add(name, value);
        if let Some(old) = entries.get_mut(name) {
            totals.subtract(name, old);
            *old = value.into();
        } else {
            entries.insert(name.into(), value.into());
        }
    }

    pub(super) fn remove(&mut self, name: &str) {
        if self.get(name).is_none() {
            return;
        }
        let Content { entries, totals } = Rc::make_mut(&mut self.0);
        if let Some(old) = entries.remove(name) {
            totals.subtract(name, &old);
        }
    }

    /// Keeps the entries for whose name and value `keep` returns true.
    pub(super) fn retain(&mut self, keep: impl Fn(&str, &str) -> bool) {
        let dropped = self.0.entries.iter().filter(|(name, value)| !keep(name, value));
        for name in dropped.map(|(name, _)| Rc::clone(name)).collect::<Vec<_>>() {
            self.remove(&name);
        }
    }

    /// Keeps the entries that another table has too.
    pub(super) fn intersect(&mut self, other: &Self) {
        if self != other {
            self.retain(|name, value| other.get(name) == Some(value));
        }
    }

    /// Returns the entries, sorted by name.
    pub(super) fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.entries.iter().map(|(name, value)| (&**name, &**value))
    }

    /// Returns the entries whose names start with a digit.
    pub(super) fn numbered(&self) -> impl Iterator<Item = (&str, &str)> {
        // `:` follows `9` in ASCII.
        self.iter().skip_while(|(name, _)| *name < "0").take_while(|(name, _)| *name < ":")
    }

    pub(super) fn len(&self) -> usize {
        self.0.entries.len()
    }

    /// Returns a number that changes when the table is copied.
    pub(super) fn address(&self) -> usize {
        Rc::as_ptr(&self.0).addr()
    }

    /// Returns the approximate number of bytes of the entries without their values.
    pub(super) fn size_of_names(&self) -> usize {
        ENTRY * self.len() + self.0.totals.name_bytes
    }

    /// Returns the approximate number of bytes.
    pub(super) fn size(&self) -> usize {
        self.size_of_names() + self.0.totals.value_bytes
    }
}

/// The names of variables, shared like a [`VariableTable`].
#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::repository::discovery) struct VariableNameSet(pub(super) VariableTable);

impl VariableNameSet {
    pub(in crate::repository::discovery) fn contains(&self, name: &str) -> bool {
        self.0.get(name).is_some()
    }

    pub(in crate::repository::discovery) fn insert(&mut self, name: &str) {
        self.0.insert(name, "");
    }

    /// Returns the names in order.
    pub(in crate::repository::discovery) fn iter(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(|(name, _)| name)
    }

    pub(super) fn len(&self) -> usize {
        self.0.len()
    }
}

impl<T: AsRef<str>> Extend<T> for VariableNameSet {
    fn extend<I: IntoIterator<Item = T>>(&mut self, names: I) {
        for name in names {
            self.insert(name.as_ref());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::VariableTable;

    fn table(entries: &[(&str, &str)]) -> VariableTable {
        let mut table = VariableTable::default();
        for (name, value) in entries {
            table.insert(name, value);
        }
        table
    }

    #[test]
    fn equality_and_size_depend_only_on_the_entries() {
        let mut changed = table(&[("B", "old"), ("C", "gone"), ("A", "1"), ("B", "2")]);
        changed.remove("C");
        let plain = table(&[("A", "1"), ("B", "2")]);
        assert_eq!((&changed, changed.size()), (&plain, plain.size()));
        assert_ne!(plain, table(&[("A", "2"), ("B", "1")]));
    }

    #[test]
    fn only_a_real_change_copies_a_shared_table() {
        let original = table(&[("A", "1")]);
        let mut copy = original.clone();
        copy.insert("A", "1");
        copy.remove("B");
        copy.intersect(&table(&[("A", "1"), ("B", "2")]));
        assert_eq!(copy.address(), original.address());
        copy.insert("A", "2");
        assert_eq!((original.get("A"), copy.get("A")), (Some("1"), Some("2")));
    }
}
