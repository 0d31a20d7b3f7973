//! A file before and after the change.

use std::collections::BTreeSet;
use std::sync::OnceLock;

use crate::deploy::reach::outline::{Outline, without_comment};
use crate::deploy::reach::purpose::is_script;

/// The versions of a file, the old one first. An unchanged file has only one. One that is absent or too large is empty.
#[derive(Debug)]
pub(super) struct Versions {
    pub path: String,
    texts: Vec<String>,
    pub is_script: bool,
    /// Whether it is a file of Compose or Kubernetes, whose variables are those of containers.
    pub has_own_variables: bool,
    outlines: OnceLock<Vec<Outline>>,
    changed_names: OnceLock<BTreeSet<String>>,
}

impl Versions {
    /// `old` is `None` if the file has not changed. A change of its comments is none.
    pub(super) fn new(path: &str, old: Option<String>, new: String) -> Self {
        let old = old.filter(|it| it.is_empty() || !lines(it).eq(lines(&new)));
        let texts: Vec<_> = old.into_iter().chain([new]).collect();
        let has_containers = |text: &String| {
            ["\nservices:", "\napiVersion:"]
                .iter()
                .any(|it| text.starts_with(&it[1..]) || text.contains(it))
        };
        let is_script = texts.iter().any(|it| is_script(path, it));
        Self {
            path: path.to_owned(),
            is_script,
            has_own_variables: !is_script && texts.iter().any(has_containers),
            texts,
            outlines: OnceLock::new(),
            changed_names: OnceLock::new(),
        }
    }

    pub(super) fn differ(&self) -> bool {
        self.texts.len() > 1
    }

    pub(super) fn is_new(&self) -> bool {
        self.texts[0].is_empty()
    }

    pub(super) fn text(&self) -> &str {
        &self.texts[self.texts.len() - 1]
    }

    pub(super) fn outlines(&self) -> &[Outline] {
        let read = |text: &String| Outline::of(&self.path, text, self.is_script);
        self.outlines.get_or_init(|| self.texts.iter().map(read).collect())
    }

    /// Returns the outline after the change.
    pub(super) fn outline(&self) -> &Outline {
        &self.outlines()[self.texts.len() - 1]
    }

    /// Returns the variables that a changed line sets.
    pub(super) fn changed_names(&self) -> &BTreeSet<String> {
        self.changed_names.get_or_init(|| {
            let [old, new] = self.outlines() else { return BTreeSet::new() };
            let differs = |name: &&String| {
                let [before, after] = [old, new].map(|it| {
                    it.at(it.values.get(*name)).map(|it| (&it.text, it.scope.conditions))
                });
                !before.eq(after)
            };
            old.values.keys().chain(new.values.keys()).filter(differs).cloned().collect()
        })
    }

    /// Whether each changed line sets a variable whose name is in upper case.
    pub(super) fn only_sets_variables(&self) -> bool {
        let [old, new] = [&self.texts[0], self.text()].map(|it| lines(it).collect::<BTreeSet<_>>());
        old != new
            && old.symmetric_difference(&new).all(|line| {
                let assignment = line.trim_start_matches("export ").split_once(['=', ':']);
                assignment.is_some_and(|(name, _)| !name.contains(char::is_lowercase))
            })
    }
}

fn lines(text: &str) -> impl Iterator<Item = &str> {
    text.lines().map(without_comment).filter(|it| !it.is_empty())
}
