//! The output of the programs in a script, and the streams that carry it between commands.

use std::ops::{Deref, DerefMut};
use std::rc::Rc;

use crate::repository::discovery::base::path::is_yaml;
use crate::repository::discovery::interpreting::programs::{ProgramAction, is_test};
use crate::repository::discovery::interpreting::unknown_step::only_replaces_marks;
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
    /// The indexes of the sources whose text directly continues that of the one before, as after `cat a.yml b.yml`.
    pub(in crate::repository::discovery) continuations: Vec<usize>,
    /// What other commands have printed around the sources.
    pub(in crate::repository::discovery) added_text: AddedText,
    /// Whether it was appended to a file whose earlier content is not known.
    pub(in crate::repository::discovery) has_unread_start: bool,
}

/// The text that an output has besides its source files.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum AddedText {
    #[default]
    Nothing,
    /// Empty lines and comments, which only separate the files.
    LineBreaks,
    /// Small changes, such as a `version` or a replaced word. The files keep their anchors, but their exact text is
    /// not known.
    Edits,
    /// Anything else, so that the files alone don't show what Docker gets.
    Content,
}

impl AddedText {
    /// Classifies the text of an `echo` or a `printf`, in which `\n` can stand for a line break.
    fn of_literal(text: &str) -> Self {
        let of_line = |line: &str| match line.trim() {
            "" => Self::LineBreaks,
            comment if comment.starts_with('#') => Self::LineBreaks,
            _ if line.starts_with("version:") => Self::Edits,
            _ => Self::Content,
        };
        let lines = text.split("\\n").flat_map(str::lines);
        lines.map(of_line).fold(Self::LineBreaks, Self::max)
    }
}

/// Whether the command `words` changes at most the variables in a text.
pub(in crate::repository::discovery) fn keeps_lines(words: &[String]) -> bool {
    words.first().is_none_or(|it| ProgramAction::of(it) == ProgramAction::Renders || is_test(it))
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

    /// Returns the output that has just the content of a file.
    pub(super) fn of_file(file: ScriptPath) -> Self {
        Self { sources: vec![file], ..Self::default() }
    }

    /// Whether the source at `index` is known to be one of several parts of a text.
    pub(in crate::repository::discovery) fn joins(&self, index: usize) -> bool {
        self.added_text != AddedText::Content
            && [index, index + 1].iter().any(|it| self.continuations.contains(it))
    }

    /// Whether a source might follow other text, without being known to be joined to it.
    pub(in crate::repository::discovery) fn may_hide_join(&self) -> bool {
        let has_separate_sources = self.sources.len() > self.continuations.len() + 1;
        let has_other_text = self.has_unread_start || self.added_text == AddedText::Content;
        (has_separate_sources || has_other_text) && !self.processing.resolves_paths()
    }

    /// Returns what the output has besides the lines of its sources.
    pub(super) fn text_besides_sources(&self) -> AddedText {
        if self.processing.resolves_paths() {
            return AddedText::Content;
        }

        let has_only_yaml = self.sources.iter().all(|it| is_yaml(&it.path));
        let of_filter = |words: &Vec<String>| match words {
            _ if keeps_lines(words) => AddedText::Nothing,
            _ if has_only_yaml && only_replaces_marks(words) => AddedText::Edits,
            _ => AddedText::Content,
        };
        let of_text = self.text.as_deref().map_or(self.added_text, AddedText::of_literal);
        self.processing.filters.iter().map(of_filter).fold(of_text, AddedText::max)
    }

    /// Appends the output of a later command, whose text continues this one.
    pub(super) fn add(&mut self, more: Self) {
        // An output without a predecessor keeps its own record, whichever programs it has passed through since.
        if self.is_empty() {
            *self = more;
            return;
        }

        if !self.sources.is_empty() && !more.sources.is_empty() {
            self.continuations.push(self.sources.len());
        }
        self.added_text = self.text_besides_sources().max(more.text_besides_sources());
        self.add_separately(more);
    }

    /// Adds `more` as a separate input of the same program, as for `docker stack config -c a.yml -c b.yml`, which
    /// parses each file by itself. In contrast, [`Self::add`] records that the files form one text, as after `cat`.
    pub(super) fn add_separately(&mut self, more: Self) {
        if self.is_empty() {
            *self = more;
            return;
        }

        self.text = match (self.text.take(), more.text) {
            (Some(a), Some(b)) => Some(a + &b),
            _ => None,
        };
        // These are indexes into `sources`, so they are shifted by the number of sources that precede them.
        self.continuations.extend(more.continuations.iter().map(|it| it + self.sources.len()));
        // A doubt about either part applies to the whole: added text, an unread start, or unknown env files (`others`).
        self.added_text = self.added_text.max(more.added_text);
        self.has_unread_start |= more.has_unread_start;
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
        self.0.take().map_or_default(Rc::unwrap_or_clone)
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
    continuations: Vec::new(),
    added_text: AddedText::Nothing,
    has_unread_start: false,
};
