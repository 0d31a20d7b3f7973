//! Reads `programs.toml`. A run needs few of its rows, so each is parsed when it is first asked for.

use std::sync::{LazyLock, OnceLock};

use rustc_hash::FxHashMap;

use crate::image::product::Product;
use crate::image::program::{Program, Protocol};

/// A row of the table, in its two forms.
#[derive(Clone, Copy, Debug)]
pub(super) struct Row {
    pub(super) program: &'static Program,
    pub(super) product: &'static Product,
}

struct Entry {
    text: &'static str,
    row: OnceLock<Option<Row>>,
}

static ENTRIES: LazyLock<Vec<Entry>> = LazyLock::new(|| {
    let texts = include_str!("programs.toml").split("[[program]]").skip(1);
    texts.map(|text| Entry { text, row: OnceLock::new() }).collect()
});

static BY_NAME: LazyLock<FxHashMap<&str, &Entry>> = LazyLock::new(|| {
    ENTRIES.iter().flat_map(|entry| entry.names().map(move |name| (name, entry))).collect()
});

impl Entry {
    /// Returns the strings of the first list, which is `names`.
    fn names(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.text.split(']').next().unwrap_or_default().split('"').skip(1).step_by(2)
    }

    /// Returns `None` for a row with a mistake, which a test rules out.
    fn row(&self) -> Option<Row> {
        *self.row.get_or_init(|| {
            let program = &*Box::leak(Box::new(toml::from_str::<Program>(self.text).ok()?));
            Some(Row { program, product: Box::leak(Box::new(product(program))) })
        })
    }
}

/// Returns the part of a row that the released API has.
fn product(program: &'static Program) -> Product {
    let ports = program.ports.iter();
    let of_store = ports.filter(|it| matches!(it.speaks, Protocol::Native | Protocol::Api));
    Product {
        names: Vec::leak(program.names.iter().map(String::as_str).collect()),
        kind: program.kind,
        speaks: &program.speaks,
        ports: Vec::leak(of_store.map(|it| it.number).collect()),
        data: Vec::leak(program.data.iter().map(|it| (it.since, it.path.as_str())).collect()),
        single_writer: program.one_writer,
        curl: program.curl,
        wget: program.wget,
        boot: program.boot,
    }
}

/// Returns the row that has an image name, and that name.
pub(super) fn named(name: &str) -> Option<(&'static str, Row)> {
    let (name, entry) = BY_NAME.get_key_value(name)?;
    Some((*name, entry.row()?))
}

/// Returns the rows whose text contains `word`, in the order of the table.
pub(super) fn containing(word: &str) -> impl Iterator<Item = Row> {
    ENTRIES.iter().filter(move |it| it.text.contains(word)).filter_map(Entry::row)
}

/// Returns all rows.
pub(super) fn all() -> impl Iterator<Item = Row> {
    ENTRIES.iter().filter_map(Entry::row)
}

#[cfg(test)]
mod tests {
    use super::{BY_NAME, ENTRIES, Program, all};

    #[test]
    fn every_row_is_valid() {
        for entry in ENTRIES.iter() {
            let it: Program =
                toml::from_str(entry.text).unwrap_or_else(|error| panic!("{error}{}", entry.text));
            assert!(entry.names().eq(&it.names), "`names` must come first: {}", entry.text);
            assert!(!it.source.is_empty(), "{it:?}");
            assert!(it.data.iter().all(|it| it.path.starts_with('/')), "{it:?}");
            assert!(it.data.is_sorted_by_key(|it| it.since), "{it:?}");
            assert!(it.first_start.is_empty() || !it.data.is_empty(), "{it:?}");
            assert!(it.other_ports.is_none() || !it.ports.is_empty(), "{it:?}");
            let mut renamed = it.moved.keys().chain(it.without_latest.keys());
            assert!(renamed.all(|name| it.names.contains(name)), "{it:?}");
        }
        assert!(all().all(|it| it.product.ports.is_empty() == it.product.speaks.is_empty()));
    }

    #[test]
    fn names_are_unique() {
        assert_eq!(BY_NAME.len(), all().map(|it| it.program.names.len()).sum::<usize>());
    }
}
