//! The salts in the records of users, which need not be secret. The salt of a whole application is a key.

use std::cell::LazyCell;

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
    let tree = LazyCell::new(|| yaml::parse(SourceId::default(), text).root);
    leaks.retain(|leak| {
        let at = leak.range.start;
        let is_salt = leak.kind == LeakKind::Named
            && leak.name.as_ref().is_some_and(|it| is_one_of(it, SALTS));
        !(is_salt
            && (text.get(..at).is_some_and(ends_in_user_section) || is_in_user_record(&tree, at)))
    });
}

fn is_one_of(key: &str, names: &[&str]) -> bool {
    names.contains(&segments(key).iter().collect::<String>().as_str())
}

/// Whether an offset in YAML or JSON is within a member of `users`, or in a list item that names a user.
fn is_in_user_record(root: &Node, at: usize) -> bool {
    let is_around = |node: &Node| node.span().range().contains(&at);
    let mut node = root;
    let mut key = "";
    loop {
        let item = node.as_list().and_then(|items| items.iter().find(|it| is_around(it)));
        let entry = node.as_map().and_then(|map| map.entries.iter().find(|it| is_around(&it.node)));
        let Some(child) = item.or(entry.map(|it| &it.node)) else { return false };

        if let Some(record) = child.as_map() {
            let names_user = || record.entries.iter().any(|it| is_one_of(&it.key.text, IDENTITIES));
            if is_one_of(key, COLLECTIONS) || item.is_some() && names_user() {
                return true;
            }
        }
        node = child;
        key = entry.map_or("", |it| it.key.text.as_str());
    }
}

/// Whether a text ends within `<user>` of XML, or in a table such as `[[users]]` or `[users.ann]` of TOML.
fn ends_in_user_section(text: &str) -> bool {
    let element = text.rfind("<user ").max(text.rfind("<user>")).map(|start| &text[start..]);
    let header =
        text.lines().rev().find_map(|it| it.trim_end().strip_prefix('[')?.strip_suffix(']'));
    let collection = header.and_then(|it| it.strip_prefix('[').or_else(|| it.rsplit('.').nth(1)));

    element.is_some_and(|it| !it.contains("</user>") && !it.contains("/>"))
        || collection.is_some_and(|it| is_one_of(it, COLLECTIONS))
}
