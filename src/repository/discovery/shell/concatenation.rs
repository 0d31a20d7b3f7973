//! Interprets the commands that join several files into one text: `cat` and `>>`.

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::placeholder::{self, StringPart};
use crate::repository::discovery::reading::file_matching::has_glob;
use crate::repository::discovery::shell::output::{AddedText, ProgramOutput};
use crate::repository::discovery::shell::run::ShellInterpreter;
use crate::repository::discovery::shell::state::ShellState;

impl ShellInterpreter<'_, '_> {
    /// Returns what `cat` prints for its arguments, if they are several files and no options.
    pub(super) fn concatenated(
        &self,
        state: &ShellState,
        words: &[String],
    ) -> Option<ProgramOutput> {
        if words.iter().any(|it| it.starts_with('-') && it != "-") {
            return None;
        }
        let operands: Vec<_> = words.iter().flat_map(|it| self.yaml_files_of(state, it)).collect();
        if operands.len() < 2 {
            return None;
        }

        let mut output = ProgramOutput::default();
        for operand in &operands {
            output.add(self.content_of_operand(state, operand));
        }
        Some(output)
    }

    /// Returns what a program reads for an argument that names a file, the standard input or a `<(…)`.
    pub(super) fn content_of_operand(&self, state: &ShellState, word: &str) -> ProgramOutput {
        if matches!(word, "-" | "/dev/stdin") {
            return ProgramOutput::clone(&state.input);
        }
        match placeholder::parts(word).as_slice() {
            [StringPart::Stream(number)] => self.streams.get(*number).cloned().unwrap_or_default(),
            _ => ProgramOutput::of_file(state.source(word)),
        }
    }

    /// Expands a pattern such as `parts/*.yml` in the order of a shell. Any other word stands for itself.
    fn yaml_files_of(&self, state: &ShellState, word: &str) -> Vec<String> {
        let is_pattern = has_glob(word) && path::mentions_yaml(word) && placeholder::is_known(word);
        let found = if is_pattern {
            self.repository_files.find_without_namesakes(&state.folders, word)
        } else {
            Vec::new()
        };

        let mut files: Vec<_> = found.iter().map(|it| path::rooted(&it.path)).collect();
        files.sort();
        if files.is_empty() { vec![word.to_owned()] } else { files }
    }

    /// Returns the content of a `file` that gets the `printed` output. With `>>`, that follows the YAML files which
    /// were written to it before.
    pub(super) fn content_after_write(
        &self,
        state: &ShellState,
        file: &str,
        printed: ProgramOutput,
    ) -> ProgramOutput {
        let is_appended = self.facts.opened_for_appending.contains(file)
            && printed.text_besides_sources() != AddedText::Content;
        let has_yaml =
            |content: &&ProgramOutput| content.sources.iter().any(|it| path::is_yaml(&it.path));
        let earlier = is_appended.then(|| self.facts.just_written(state, file)).flatten();
        let Some(mut content) = earlier.filter(has_yaml).cloned() else { return printed };

        content.add(printed);
        content
    }
}
