//! Collects the names of variables in the texts of a job.

use std::collections::BTreeSet;

/// What the texts of a job do with each name.
#[derive(Default)]
pub(super) struct VariableNames {
    /// The words other than `$NAME`. A shell has many ways to set a variable, but each of them has to name it.
    mentioned: BTreeSet<String>,
    /// The names that evidently get a value.
    assigned: BTreeSet<String>,
    /// The names whose values are read.
    used: BTreeSet<String>,
}

impl VariableNames {
    /// Records a variable that gets a value.
    pub(super) fn assign(&mut self, name: &str) {
        self.mentioned.insert(name.to_owned());
        self.assigned.insert(name.to_owned());
    }

    /// Records what a script or an env file does with each word that can be the name of a variable.
    ///
    /// `TAG=1` and `${TAG:=1}` assign it, and `$TAG` uses it. A plain `TAG` is a *mention*, which might set the
    /// variable, as in `read TAG`.
    pub(super) fn mention(&mut self, text: &str) {
        for (before, word, after) in words(text) {
            let is_expanded = before.ends_with('$') || before.ends_with("${");
            if after.starts_with('=') || after.starts_with(":=") {
                self.assign(word);
            } else if !is_expanded {
                self.mentioned.insert(word.to_owned());
            }
            if is_expanded {
                self.used.insert(word.to_owned());
            }
            // In `printf 'A=1\nTAG=2'`, the word is `nTAG`, so the name starts after its first letter.
            if before.ends_with('\\') {
                self.mentioned.insert(word[1..].to_owned());
            }
        }
    }

    /// Records the variables that any step of a workflow reads, as `$NAME` or `${{ env.NAME }}`.
    pub(super) fn add_uses_of_workflow(&mut self, text: &str) {
        for (before, word, _) in words(text) {
            if ["$", "${", "env."].iter().any(|it| before.ends_with(it)) {
                self.used.insert(word.to_owned());
            }
        }
    }

    /// Whether a text has the name in a place where it might be set.
    pub(super) fn may_be_set(&self, name: &str) -> bool {
        self.mentioned.contains(name)
    }

    /// Returns the variables that get a value which nothing reads.
    pub(super) fn unused(&self) -> impl Iterator<Item = &str> {
        self.assigned.difference(&self.used).map(String::as_str)
    }
}

/// Returns each word that can be the name of a variable, between the texts before and after it.
fn words(text: &str) -> impl Iterator<Item = (&str, &str, &str)> {
    let is_in_name = |it: char| it.is_ascii_alphanumeric() || it == '_';
    let mut end = 0;
    std::iter::from_fn(move || {
        let start = end + text[end..].find(is_in_name)?;
        end = text[start..].find(|it| !is_in_name(it)).map_or(text.len(), |length| start + length);
        Some((&text[..start], &text[start..end], &text[end..]))
    })
}
