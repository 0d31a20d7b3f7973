//! The words in the names of files, stacks and targets, and the environments that they stand for.

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::purpose::stage;

/// The extensions of files, and the words that nearly every such file has in its name.
const FILLERS: [&str; 8] = ["yml", "yaml", "env", "sh", "nodes", "github", "workflows", "makefile"];

/// Other spellings of a word, each with that word.
const SPELLINGS: [(&str, &str); 6] = [
    ("prod", "production"),
    ("prd", "production"),
    ("stage", "staging"),
    ("stg", "staging"),
    ("dev", "development"),
    ("develop", "development"),
];

/// Words in the names of stack files that do not identify a stack.
pub(crate) const GENERIC: &[&str] = &["stack", "compose", "docker", "swarm", "service", "services"];

/// Returns the words of a path or a name, in lowercase.
pub(crate) fn split_lowercase_words(text: &str) -> Vec<String> {
    split_words(text).map(str::to_lowercase).collect()
}

fn split_words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty())
}

/// Returns the words in the name of a file, without its extension.
pub(crate) fn stem_words(file: &str) -> Vec<String> {
    let name = path::name(file);
    split_lowercase_words(name.rsplit_once('.').map_or(name, |(stem, _)| stem))
}

/// Returns a number for the kind of environment that a lowercase word names. It is less than 8.
pub(crate) fn environment(word: &str) -> Option<usize> {
    stage(word).map(|it| it as usize)
}

/// The kinds of environments that some names mention, with a bit for each [`environment`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct EnvironmentKinds(u8);

impl EnvironmentKinds {
    /// Returns the environments among the words of paths or names.
    pub fn named_in(texts: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        // This runs for each pair of stacks, so all words share one buffer.
        let mut lowercase = String::new();
        let mut bits = 0;
        for text in texts {
            for word in split_words(text.as_ref()) {
                word.clone_into(&mut lowercase);
                lowercase.make_ascii_lowercase();
                bits |= environment(&lowercase).map_or(0, |it| 1 << it);
            }
        }
        Self(bits)
    }

    /// Whether both name environments, and none in common.
    pub(crate) fn differs_from(self, other: Self) -> bool {
        self.0 != 0 && other.0 != 0 && self.0 & other.0 == 0
    }

    /// Whether it has production or staging, which are the first two stages.
    pub(crate) fn has_servers(self) -> bool {
        self.0 & 0b11 != 0
    }
}

/// Returns the usual spelling of a lowercase word, such as `production` for `prod`.
pub(crate) fn spelled_out(word: &str) -> &str {
    SPELLINGS.iter().find(|(other, _)| *other == word).map_or(word, |(_, usual)| usual)
}

/// Returns a lowercase word in all its spellings, the given one first.
pub(crate) fn spellings(word: &str) -> impl Iterator<Item = &str> {
    let usual = spelled_out(word);
    let others = SPELLINGS.iter().filter(move |(_, it)| *it == usual).map(|(other, _)| *other);
    [word, usual].into_iter().chain(others)
}

/// Returns the words of some paths that can tell deploys apart, each once.
pub(crate) fn telling_words<'a>(paths: impl IntoIterator<Item = &'a String>) -> Vec<String> {
    let all = paths.into_iter().flat_map(|it| split_lowercase_words(it));
    let telling = all.filter(|it| !GENERIC.iter().chain(&FILLERS).any(|word| word == it));
    telling.collect::<indexmap::IndexSet<_>>().into_iter().collect()
}
