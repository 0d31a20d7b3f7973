//! The salts in the records of users, which need not be secret. The salt of a whole application is a key.

use std::cell::LazyCell;
use std::ops::Range;

use crate::secret::leak::{Leak, LeakKind};
use crate::secret::segments::segments;
use crate::source::SourceId;
use crate::yaml::{self, Node};

/// The names of a password's salt, without separators.
const SALTS: &[&str] = &[
    "salt",
    "hashsalt",
    "passsalt",
    "passwdsalt",
    "passwordsalt",
    "pwdsalt",
    "pwsalt",
    "usersalt",
];

/// The keys under which a file lists its users.
const COLLECTIONS: &[&str] = &["accounts", "admins", "logins", "members", "users"];

/// The keys that say whose record it is.
const IDENTITIES: &[&str] = &["email", "login", "user", "userid", "username"];

/// Removes the salts of users from the `leaks` of a file.
pub(super) fn remove(leaks: &mut Vec<Leak>, text: &str) {
    // A file can have thousands of users, so their records are located once.
    let formats = LazyCell::new(|| [yaml_records(text), xml_records(text), toml_records(text)]);
    leaks.retain(|leak| {
        let is_salt = leak.kind == LeakKind::Named
            && leak.name.as_ref().is_some_and(|it| is_one_of(it, SALTS));
        !(is_salt && formats.iter().any(|records| is_within(leak.range.start, records)))
    });
}

fn is_one_of(key: &str, names: &[&str]) -> bool {
    names.contains(&segments(key).iter().collect::<String>().as_str())
}

/// Whether an offset is in one of the `records`, which are in the order of the file.
fn is_within(offset: usize, records: &[Range<usize>]) -> bool {
    let started = &records[..records.partition_point(|it| it.start <= offset)];
    started.last().is_some_and(|it| it.contains(&offset))
}

/// Returns the sorted byte ranges of the mappings in YAML or JSON that each describe one user. A salt in such a record
/// need not be secret.
fn yaml_records(text: &str) -> Vec<Range<usize>> {
    let root = yaml::parse(SourceId::default(), text).root;
    let mut records = Vec::new();
    let mut pending = vec![("", &root)];
    while let Some((key, parent)) = pending.pop() {
        let items = parent.as_list().into_iter().flatten().map(|it| ("", it));
        let entries = parent.as_map().into_iter().flat_map(|it| &it.entries);
        for (child_key, child) in items.chain(entries.map(|it| (it.key.text.as_str(), &it.node))) {
            // A record is a child of a collection such as `users`, or a list item with a key such as `username`.
            let is_record = child.as_map().is_some()
                && (is_one_of(key, COLLECTIONS)
                    || (parent.as_list().is_some() && names_user(child)));
            if is_record {
                records.push(child.span().range());
            } else {
                pending.push((child_key, child));
            }
        }
    }
    records.sort_by_key(|it| it.start);
    records
}

fn names_user(record: &Node) -> bool {
    let mut entries = record.as_map().into_iter().flat_map(|it| &it.entries);
    entries.any(|it| is_one_of(&it.key.text, IDENTITIES))
}

/// Locates the `<user>` elements of XML.
fn xml_records(text: &str) -> Vec<Range<usize>> {
    let tags = text.match_indices("<user");
    let starts: Vec<_> = tags
        .filter(|(at, tag)| text[at + tag.len()..].starts_with([' ', '>']))
        .map(|(at, _)| at)
        .collect();

    let limits = starts.iter().copied().skip(1).chain([text.len()]);
    let records = starts.iter().zip(limits).map(|(&start, limit)| {
        let ends = ["</user>", "/>"].into_iter().filter_map(|it| text[start..limit].find(it));
        start..ends.min().map_or(limit, |length| start + length)
    });
    records.collect()
}

/// Returns the byte ranges of the lines in TOML tables that each describe one user, such as `[[users]]` and
/// `[users.ann]`. A salt in such a record need not be secret.
fn toml_records(text: &str) -> Vec<Range<usize>> {
    let mut records = Vec::new();
    let mut is_in_record = false;
    let mut end = 0;
    for line in text.split_inclusive('\n') {
        let start = end;
        end += line.len();
        if let Some(header) = line.trim_end().strip_circumfix('[', ']') {
            // The collection is `users` in both `[[users]]` and `[users.ann]`. `is_one_of` ignores the leftover `]`.
            let collection = header.strip_prefix('[').or_else(|| header.rsplit('.').nth(1));
            is_in_record = collection.is_some_and(|it| is_one_of(it, COLLECTIONS));
        }
        if is_in_record {
            records.push(start..end);
        }
    }
    records
}
