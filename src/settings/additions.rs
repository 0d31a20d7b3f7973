//! The settings that the public [`Settings`](super::Settings) has no fields for. Programs build
//! that struct with literals, so it cannot grow.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use crate::source::{SourceId, clean};
use crate::tools::{Flags, Tool};

/// The keys of a settings file that were added after the first release.
#[derive(Clone, Debug, Default)]
pub(crate) struct Additions {
    /// Whether unknown inputs count as absent.
    pub strict: bool,
    /// Whether images are looked up in their registries; `None` leaves that to the command.
    pub images: Option<bool>,
    /// The tool that deploys all stacks.
    pub tool: Option<Tool>,
    /// The entries of `[[stacks]]`, by their names and files.
    pub stacks: Vec<(String, Vec<String>, StackAdditions)>,
}

/// The keys of an entry of `[[stacks]]` that were added after the first release.
#[derive(Clone, Debug, Default)]
pub(crate) struct StackAdditions {
    pub tool: Option<Tool>,
    /// The inventory, relative to the directory of the settings file. Empty for none.
    pub nodes: Option<String>,
    /// The values that the deploy exports.
    pub variables: BTreeMap<String, String>,
    pub flags: Flags,
}

impl Additions {
    /// Reads these keys from a settings file. [`parse`](super::parse) reports their mistakes.
    pub(crate) fn parse(source: SourceId, text: &str) -> Self {
        super::read::parse_all(source, text).1
    }

    /// Returns the entry of a stack. Of several with its name, that with its absolute `files` wins.
    pub(crate) fn of_stack(
        &self,
        name: &str,
        files: &[PathBuf],
        folder: &Path,
    ) -> Option<&StackAdditions> {
        let mut named = self.stacks.iter().filter(|it| it.0 == name);
        let has_files = |listed: &[String]| {
            listed.iter().map(|it| clean(&folder.join(it))).eq(files.iter().cloned())
        };
        named.clone().find(|it| has_files(&it.1)).or_else(|| named.next()).map(|it| &it.2)
    }
}
