//! Finds the unused objects that a coming deploy probably needs: new ones, and those that a branch adds to a stack file.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::source::SourceId;
use crate::stack::Object;
use crate::unused::Unused;
use crate::unused::files::{GAP, fits, known_parts};
use crate::value::namespace::Namespace;
use crate::yaml::{self, Entry, Node};

/// The age below which an object probably waits for its first deploy.
pub const MIN_AGE: Duration = Duration::from_hours(24);

/// The time without a commit after which a branch counts as abandoned.
pub const MAX_BRANCH_AGE: Duration = Duration::from_hours(30 * 24);

/// Ends the name of the config with which a release script holds back the callers of a database.
pub const RESTORE_LOCK_SUFFIX: &str = ".awaits-restore";

/// The sections of a stack file that declare objects which can be removed.
const SECTIONS: [(&str, Object); 3] =
    [("configs", Object::Config), ("secrets", Object::Secret), ("networks", Object::Network)];

/// Why no command removes an unused object.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SpareReason {
    /// It is younger than [`MIN_AGE`].
    New,
    /// The branch with this name adds it to a stack file.
    Branch(String),
    /// It is the lock of a database that waits for its restore.
    RestoreLock,
}

/// How a stack file names an object.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
enum DeclaredName {
    /// Its name in the swarm, as the literal parts around unknown variables.
    Full(Vec<String>),
    /// Its key, before which Docker puts the name of the stack.
    Key(String),
}

/// A kind of object, by its word, and a name.
type Declaration = (&'static str, DeclaredName);

/// What an edit adds to a stack file.
#[derive(Debug)]
enum Additions {
    Declared(Vec<Declaration>),
    /// One version cannot be parsed, as in a template. Any name counts that only the new text has.
    Text {
        old: String,
        new: String,
    },
}

/// The objects that branches add to stack files.
#[derive(Debug, Default)]
pub struct BranchAdditions(Vec<(String, Additions)>);

impl BranchAdditions {
    /// Records that a `branch` turns the `old` text of a file into the `new` one. An object that both have isn't added:
    /// merging the branch won't bring it back if a later commit has removed it.
    pub fn add(&mut self, branch: String, old: String, new: String) {
        if !SECTIONS.iter().any(|(section, _)| new.contains(section)) {
            return;
        }

        let additions = match declarations(&old).zip(declarations(&new)) {
            Some((old, new)) => {
                Additions::Declared(new.into_iter().filter(|it| !old.contains(it)).collect())
            }
            None => Additions::Text { old, new },
        };
        self.0.push((branch, additions));
    }

    /// Returns the first branch that adds the object.
    pub fn branch_with(&self, object: &Unused) -> Option<&str> {
        self.0.iter().find(|(_, it)| it.include(object)).map(|(branch, _)| branch.as_str())
    }
}

impl Unused {
    /// Whether it is younger than [`MIN_AGE`] at the time `now`, since 1970.
    pub fn is_new(&self, now: Duration) -> bool {
        self.created.is_some_and(|it| now.saturating_sub(it) < MIN_AGE)
    }

    /// Returns its name without that of its stack.
    fn key(&self) -> Option<&str> {
        self.name.strip_prefix(&Namespace(self.stack.as_ref()?).qualify(""))
    }
}

impl Additions {
    /// Whether a branch adds this config, secret or network to a stack file, so that a coming deploy may need it.
    fn include(&self, object: &Unused) -> bool {
        match self {
            Self::Declared(all) => {
                let mut of_kind = all.iter().filter(|(kind, _)| *kind == object.object.word());
                of_kind.any(|(_, name)| match name {
                    // `parts` are the literal pieces around unknown variables, as in `site_${VERSION}`.
                    DeclaredName::Full(parts) => fits(parts, &object.name),
                    // Docker deploys the key `site` of the stack `shop` as `shop_site`.
                    DeclaredName::Key(key) => object.key() == Some(key),
                })
            }
            // One version of the file isn't valid YAML, as with a template, so check whether only the new text has the
            // name, with or without the stack's prefix.
            Self::Text { old, new } => {
                let mut names = [object.name.as_str()].into_iter().chain(object.key());
                names.any(|name| has_name(new, name) && !has_name(old, name))
            }
        }
    }
}

/// Returns the objects that the `text` of a stack file declares, or `None` if it is not valid YAML.
fn declarations(text: &str) -> Option<BTreeSet<Declaration>> {
    let document = yaml::parse(SourceId::default(), text);
    if !document.errors.is_empty() {
        return None;
    }

    let mut found = BTreeSet::new();
    for (section, object) in SECTIONS {
        let entries = document.root.get(section).and_then(Node::as_map).map(|it| &it.entries);
        let names = entries.into_iter().flatten().filter_map(declared_name);
        found.extend(names.map(|it| (object.word(), it)));
    }
    Some(found)
}

/// Returns `None` for an object that the deploy creates under whichever name it gets, as with `name: site_${HASH}`.
fn declared_name(Entry { key, node }: &Entry) -> Option<DeclaredName> {
    let external = node.get("external");
    let is_external = external.is_some_and(|it| it.as_bool() != Some(false));
    let name = node.get("name").or_else(|| external?.get("name")).and_then(Node::as_text);

    let Some(name) = name.filter(|it| !it.is_empty()) else {
        let key = key.text.clone();
        return Some(if is_external {
            DeclaredName::Full(vec![key])
        } else {
            DeclaredName::Key(key)
        });
    };
    // A default, as in `key_${VERSION:-2}`, is the likeliest value, and the only one that the branch can add.
    let parts = known_parts(name, &|variable| {
        let has_default = [":-", "-"].iter().any(|it| name.contains(&format!("{{{variable}{it}")));
        if has_default { None } else { Some(GAP.to_string()) }
    });
    (is_external || parts.len() == 1).then_some(DeclaredName::Full(parts))
}

/// Whether a text has a name other than as a part of a longer one.
fn has_name(text: &str, name: &str) -> bool {
    let is_in_name = |it: char| it.is_alphanumeric() || it == '_';
    text.match_indices(name).any(|(at, _)| {
        !text[..at].ends_with(is_in_name) && !text[at + name.len()..].starts_with(is_in_name)
    })
}
