//! What the programs of a script print, as far as that is known.

use std::rc::Rc;

use crate::repository::discovery::shell::exported::RenderCommand;
use crate::repository::discovery::shell::processing::OutputProcessing;
use crate::repository::discovery::shell::table::ENTRY;

/// The output of a program.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(in crate::repository::discovery) struct ProgramOutput {
    /// The text, if it is known.
    pub(in crate::repository::discovery) text: Option<String>,
    /// Whether a program has filtered or changed the content of the sources.
    pub(in crate::repository::discovery) is_changed: bool,
    /// The files from which the output was produced.
    pub(in crate::repository::discovery) sources: Vec<ScriptPath>,
    /// The env files whose values were interpolated.
    pub(in crate::repository::discovery) env_files: Vec<String>,
    /// Whether values may come from an env file that is not in the repository.
    pub(in crate::repository::discovery) others: bool,
    /// The commands that replaced its variables, in order.
    pub(in crate::repository::discovery) renderings: Vec<Rc<RenderCommand>>,
    /// The programs that produced it from its sources.
    pub(in crate::repository::discovery) processing: OutputProcessing,
}

/// A path as a script writes it, with the working directories that it may be relative to.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(in crate::repository::discovery) struct ScriptPath {
    pub(in crate::repository::discovery) path: String,
    pub(in crate::repository::discovery) folders: Vec<String>,
}

/// Returns the approximate number of bytes of a list.
pub(super) fn list_size(texts: &[String]) -> usize {
    texts.iter().map(|it| ENTRY + it.len()).sum()
}

impl ProgramOutput {
    /// Returns the approximate number of bytes.
    pub(in crate::repository::discovery) fn size(&self) -> usize {
        let sources = self.sources.iter().map(|it| ENTRY + it.path.len() + list_size(&it.folders));
        let filters = self.processing.filters.iter().map(|it| list_size(it));
        self.text.as_ref().map_or(0, String::len)
            + sources.chain(filters).sum::<usize>()
            + list_size(&self.env_files)
    }

    pub(super) fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// Appends the output of a later command.
    pub(super) fn add(&mut self, more: Self) {
        if self.is_empty() {
            *self = more;
            return;
        }

        self.text = match (self.text.take(), more.text) {
            (Some(a), Some(b)) => Some(a + &b),
            _ => None,
        };
        self.sources.extend(more.sources);
        self.env_files.extend(more.env_files);
        self.others |= more.others;
        self.renderings.extend(more.renderings);
        self.processing.then(&more.processing);
        self.is_changed |= more.is_changed;
    }
}
