//! Reads `programs.toml`. A run needs few of its rows, so each is parsed when it is first asked for.

use std::sync::{LazyLock, OnceLock};

use rustc_hash::FxHashMap;
use serde::Deserialize;
use toml::{Table, Value};

use crate::image::parse_tag_version;
use crate::image::product::Product;
use crate::image::program::{Program, Protocol, is_before};

/// The fields that `like` does not take, because they are about the names and tags of one image.
const OF_NAMES: [&str; 5] = ["last-release", "moved", "newest", "variant", "without-latest"];

/// The fields that `runs` takes.
const OF_PROGRAM: [&str; 9] = [
    "kind",
    "last-read",
    "one-writer",
    "port-option",
    "ports",
    "speaks",
    "takes-no-lock",
    "title",
    "upgrade",
];

/// A row of the table, in its two forms.
#[derive(Clone, Copy, Debug)]
pub(super) struct ImageRow {
    pub(super) program: &'static Program,
    pub(super) product: &'static Product,
}

/// A row and its variants.
#[derive(Debug)]
pub(super) struct ImageVariants {
    pub(super) usual: ImageRow,
    variants: Vec<(When, ImageRow)>,
}

/// The tags that a variant is for. All conditions must hold.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
struct When {
    /// The words that the tag contains. Bars separate alternatives.
    tag: Vec<String>,
    /// The first major version.
    since: Option<u32>,
    /// The first major version that it is no longer for.
    before: Option<u32>,
    /// The first release that it is no longer for, such as `3.6`.
    before_release: Option<String>,
}

impl When {
    fn fits(&self, tag: &str) -> bool {
        let major = || parse_tag_version(tag).first().copied();
        self.tag.iter().all(|words| words.split('|').any(|it| tag.contains(it)))
            && self.since.is_none_or(|since| major().is_some_and(|it| it >= since))
            && self.before.is_none_or(|before| major().is_some_and(|it| it < before))
            && self.before_release.as_deref().is_none_or(|it| is_before(Some(tag), it))
    }
}

impl ImageVariants {
    /// Returns the variant for a tag, or else the row itself.
    pub(super) fn for_tag(&self, tag: Option<&str>) -> ImageRow {
        let variant = tag.and_then(|tag| self.variants.iter().find(|(when, _)| when.fits(tag)));
        variant.map_or(self.usual, |(_, row)| *row)
    }

    /// Whether a fact differs between the variants.
    pub(super) fn differ_in<T: PartialEq>(&self, fact: impl Fn(ImageRow) -> T) -> bool {
        self.variants.iter().any(|(_, row)| fact(*row) != fact(self.usual))
    }
}

struct Entry {
    text: &'static str,
    rows: OnceLock<Option<ImageVariants>>,
}

static ENTRIES: LazyLock<Vec<Entry>> = LazyLock::new(|| {
    let texts = include_str!("programs.toml").split("[[program]]").skip(1);
    texts.map(|text| Entry { text, rows: OnceLock::new() }).collect()
});

static BY_NAME: LazyLock<FxHashMap<&str, &Entry>> = LazyLock::new(|| {
    ENTRIES.iter().flat_map(|entry| entry.names().map(move |name| (name, entry))).collect()
});

/// The names that end in `*`.
static PATTERNS: LazyLock<Vec<&str>> =
    LazyLock::new(|| BY_NAME.keys().copied().filter(|it| it.ends_with('*')).collect());

impl Entry {
    /// Returns the strings of the first list, which is `names`.
    fn names(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.text.split(']').next().unwrap_or_default().split('"').skip(1).step_by(2)
    }

    /// Returns `None` for a row with a mistake, which a test rules out.
    fn rows(&self) -> Option<&ImageVariants> {
        self.rows.get_or_init(|| self.parse().ok()).as_ref()
    }

    fn parse(&self) -> Result<ImageVariants, toml::de::Error> {
        let mut own: Table = toml::from_str(&self.text.replace("[[program.", "[["))?;
        let written: Vec<Table> = own.remove("variant").map_or(Ok(Vec::new()), Value::try_into)?;
        let usual = with_inherited_fields(own, &Table::new())?;
        let mut variants = Vec::new();
        for mut variant in written {
            let when = variant.remove("when").map_or(Ok(When::default()), Value::try_into)?;
            variants.push((when, row(with_inherited_fields(variant, &usual)?)?));
        }
        Ok(ImageVariants { usual: row(usual)?, variants })
    }
}

/// Returns the row `own` of `programs.toml` with the fields that it inherits.
///
/// They come from the row that its `like` or `runs` names, or else from `outer`, the row whose variant it is.
/// `outer` is empty if it is no variant. `except` lists fields not to inherit, and the row's own fields
/// always win.
fn with_inherited_fields(mut own: Table, outer: &Table) -> Result<Table, toml::de::Error> {
    let except: Vec<String> = own.remove("except").map_or(Ok(Vec::new()), Value::try_into)?;
    let row_named_by = |key: &str| {
        let text = BY_NAME.get(own.get(key)?.as_str()?)?.text;
        // The row is parsed on its own, so `[[program.variant]]` must become `[[variant]]`.
        Some(toml::from_str::<Table>(&text.replace("[[program.", "[[")))
    };

    // `like` takes all fields but those about the names. `runs` takes only those about the program.
    let mut fields: Table = match (row_named_by("like"), row_named_by("runs")) {
        (Some(row), _) => {
            row?.into_iter().filter(|(key, _)| !OF_NAMES.contains(&key.as_str())).collect()
        }
        (_, Some(row)) => {
            row?.into_iter().filter(|(key, _)| OF_PROGRAM.contains(&key.as_str())).collect()
        }
        _ => outer.clone(),
    };

    for key in &except {
        fields.remove(key);
    }
    // A variant keeps these two from its own image, even if it is `like` another one.
    for key in ["names", "source"] {
        fields.extend(outer.get(key).map(|it| (key.to_owned(), it.clone())));
    }
    fields.extend(own);
    Ok(fields)
}

fn row(fields: Table) -> Result<ImageRow, toml::de::Error> {
    let program: &Program = Box::leak(Box::new(Value::Table(fields).try_into::<Program>()?));
    Ok(ImageRow { program, product: Box::leak(Box::new(product(program))) })
}

/// Returns the facts of a row that describe a data store, with only the ports on which it serves clients.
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
    }
}

/// Returns the row that has an image name, and that name.
pub(super) fn named(name: &str) -> Option<(&'static str, &'static ImageVariants)> {
    let pattern = || PATTERNS.iter().find(|it| name.starts_with(it.trim_end_matches('*')));
    let (name, entry) =
        BY_NAME.get_key_value(name).or_else(|| BY_NAME.get_key_value(pattern()?))?;
    Some((*name, entry.rows()?))
}

/// Returns the names of all images, in the order of the table, without parsing a row.
pub(super) fn names() -> impl Iterator<Item = &'static str> {
    ENTRIES.iter().flat_map(Entry::names)
}

/// Returns the rows that mention a path, in the order of the table.
pub(super) fn with_path(path: &str) -> impl Iterator<Item = &'static ImageVariants> {
    ENTRIES.iter().filter(move |it| it.text.contains(path)).filter_map(Entry::rows)
}

/// Returns all rows, without their variants.
pub(super) fn all() -> impl Iterator<Item = ImageRow> {
    ENTRIES.iter().filter_map(Entry::rows).map(|it| it.usual)
}

#[cfg(test)]
mod tests {
    use super::{BY_NAME, ENTRIES, all, named};
    use crate::image::Kind;

    #[test]
    fn every_row_is_valid() {
        for entry in ENTRIES.iter() {
            let rows = entry.parse().unwrap_or_else(|error| panic!("{error}{}", entry.text));
            let it = rows.usual.program;
            let origin = named(it.origin()).expect("`like` and `runs` name a row").1.usual.program;
            assert_eq!(origin.origin(), it.origin(), "name the first image of the original row");
            assert!(it.data.is_empty() || it.kind != Kind::Other, "{it:?}");
            assert!(entry.names().eq(&it.names), "`names` must come first: {}", entry.text);
            assert!(!it.source.is_empty(), "{it:?}");
            assert!(it.data.iter().all(|it| it.path.starts_with('/')), "{it:?}");
            assert!(it.data.is_sorted_by_key(|it| it.since), "{it:?}");
            let can_keep_values = !it.data.is_empty() || it.first_start_store.is_some();
            assert!(it.first_start.is_empty() || can_keep_values, "{it:?}");
            assert!(it.other_ports.is_none() || !it.ports.is_empty(), "{it:?}");
            assert!(it.last_release.keys().all(|name| it.moved.contains_key(name)), "{it:?}");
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
