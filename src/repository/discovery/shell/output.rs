//! The output of the programs in a script, and the streams that carry it between commands.

use std::ops::{Deref, DerefMut};
use std::rc::Rc;

use crate::repository::discovery::shell::exported::RenderCommand;
use crate::repository::discovery::shell::processing::OutputProcessing;
use crate::repository::discovery::shell::state::CopyOnWrite;
use crate::repository::discovery::shell::table::ENTRY;

/// The output of a program.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct ProgramOutput {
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
pub(crate) struct ScriptPath {
    pub(in crate::repository::discovery) path: String,
    pub(in crate::repository::discovery) folders: CopyOnWrite<Vec<String>>,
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
        self == NO_OUTPUT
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

/// The standard input or output of a state. It is usually empty, and then takes no memory of its own. Otherwise, states
/// share it until one of them changes it.
#[derive(Clone, Debug, Default)]
pub(super) struct StandardStream(Option<Rc<ProgramOutput>>);

impl StandardStream {
    /// Returns the content, and leaves the stream empty.
    pub(super) fn take(&mut self) -> ProgramOutput {
        self.0.take().map(Rc::unwrap_or_clone).unwrap_or_default()
    }

    /// Returns the approximate number of bytes.
    pub(super) fn size(&self) -> usize {
        self.0.as_ref().map_or(0, |it| it.size())
    }
}

impl From<ProgramOutput> for StandardStream {
    fn from(content: ProgramOutput) -> Self {
        Self(Some(Rc::new(content)))
    }
}

impl PartialEq for StandardStream {
    fn eq(&self, other: &Self) -> bool {
        self.0 == other.0 || (self.is_empty() && other.is_empty())
    }
}

impl Deref for StandardStream {
    type Target = ProgramOutput;

    fn deref(&self) -> &ProgramOutput {
        self.0.as_deref().unwrap_or(NO_OUTPUT)
    }
}

impl DerefMut for StandardStream {
    fn deref_mut(&mut self) -> &mut ProgramOutput {
        Rc::make_mut(self.0.get_or_insert_default())
    }
}

/// The default output, as a constant that can be borrowed.
const NO_OUTPUT: &ProgramOutput = &ProgramOutput {
    text: None,
    is_changed: false,
    sources: Vec::new(),
    env_files: Vec::new(),
    others: false,
    renderings: Vec::new(),
    processing: OutputProcessing {
        compose: None,
        is_interpolated: false,
        filters: Vec::new(),
        saved_as: Vec::new(),
    },
};
