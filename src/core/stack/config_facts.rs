//! What the content of a config's file shows: its version, its line endings and its template placeholders.

use std::collections::BTreeMap;
use std::path::Path;

use crate::memo::Memo;
use crate::source::{Files, LARGEST_CONFIG, read_within};
use crate::stack::Stack;
use crate::stack::model::is_true;
use crate::value::sha256::sha256;

/// The number of hex digits of a hash that distinguish versions of a file.
pub const DIGITS: usize = 12;

/// What the placeholders of a config stand for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Placeholders {
    /// Only environment variables, which the templates of some programs can fill in too.
    Variables,
    /// Something that only Swarm knows, such as the node.
    OfSwarm,
}

/// The starts of template expressions for an environment variable.
const VARIABLES: &[&str] = &["{{ env \"", "{{env \""];

/// The starts of template expressions that are specific to Swarm.
const OF_SWARM: &[&str] = &[
    "{{ secret \"",
    "{{secret \"",
    "{{ config \"",
    "{{.Service.",
    "{{.Node.",
    "{{.Task.",
    "{{ .Service.",
    "{{ .Node.",
    "{{ .Task.",
];

/// The facts that depend only on the content of a config's file, and can therefore be cached by it.
#[derive(Clone, Debug)]
pub struct ConfigFacts {
    /// The first [`DIGITS`] hex digits of its hash, which are enough to tell its versions apart.
    pub hash: String,
    /// Whether its lines end in CR LF.
    pub has_windows_lines: bool,
    /// The kind of Swarm's template placeholders that it has.
    pub placeholders: Option<Placeholders>,
}

impl ConfigFacts {
    /// Returns the facts about each config of a stack, by the path of its file. Skips the files that are missing or too
    /// large. Secrets have no such facts, because a hash would allow guessing a weak one.
    pub fn of_stack(stack: &Stack, disk: &dyn Files) -> BTreeMap<String, Self> {
        // A check of a change prepares each stack several times, so each config is only searched once.
        static CONFIGS: Memo<ConfigFacts> = Memo::of_files();

        let configs = stack.configs.iter().filter(|it| !is_true(&it.external));
        let facts = configs.filter_map(|config| {
            let path = &config.file.as_ref()?.value;
            let bytes = read_within(LARGEST_CONFIG, Path::new(path), disk)?;
            Some((path.clone(), CONFIGS.of(&bytes, || Self::of(&bytes))))
        });
        facts.collect()
    }

    fn of(content: &[u8]) -> Self {
        Self {
            hash: sha256(content).chars().take(DIGITS).collect(),
            has_windows_lines: memchr::memmem::find(content, b"\r\n").is_some(),
            placeholders: placeholders(&String::from_utf8_lossy(content)),
        }
    }
}

/// Returns the kind of Swarm's placeholders that a config has outside its comments.
fn placeholders(content: &str) -> Option<Placeholders> {
    let has = |starts: &[&str]| {
        let mut settings = content
            .lines()
            .filter(|line| line.contains("{{") && !line.trim_start().starts_with('#'));
        content.contains("{{") && settings.any(|line| starts.iter().any(|it| line.contains(it)))
    };
    if has(OF_SWARM) {
        Some(Placeholders::OfSwarm)
    } else {
        has(VARIABLES).then_some(Placeholders::Variables)
    }
}
