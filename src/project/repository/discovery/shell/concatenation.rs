//! Interprets the commands that join several files into one text: `cat` and `>>`.

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::placeholder::{self, StringPart};
use crate::repository::discovery::reading::file_matching::has_glob;
use crate::repository::discovery::shell::output::{AddedText, ProgramOutput};
use crate::repository::discovery::shell::run::ShellInterpreter;
use crate::repository::discovery::shell::state::ShellState;

/// The options of `cat` that drop at most repeated empty lines.
const HARMLESS_OPTIONS: [&str; 4] = ["--", "-s", "--squeeze-blank", "-u"];

impl ShellInterpreter<'_, '_> {
    /// Returns the output of a `cat` that joins several files into one text, as `cat base.yml prod.yml` does. `words`
    /// are its arguments. Returns `None` if there is nothing to join, or the result is not just the files' lines.
    pub(super) fn concatenated(
        &self,
        state: &ShellState,
        words: &[String],
    ) -> Option<ProgramOutput> {
        let words = words.iter().filter(|it| !HARMLESS_OPTIONS.contains(&it.as_str()));
        // An option such as `-n` changes the lines. A lone `-` is the standard input.
        if words.clone().any(|it| it.starts_with('-') && it != "-") {
            return None;
        }
        let operands: Vec<_> = words.flat_map(|it| self.yaml_files_of(state, it)).collect();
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

    /// Expands a pattern such as `parts/*` in the order of a shell, if it matches YAML files. Any other word stands for
    /// itself.
    fn yaml_files_of(&self, state: &ShellState, word: &str) -> Vec<String> {
        let is_pattern = has_glob(word) && placeholder::is_known(word);
        let found = if is_pattern {
            self.repository_files.find_without_namesakes(&state.folders, word)
        } else {
            Vec::new()
        };

        let mut files: Vec<_> = found.iter().map(|it| path::rooted(&it.path)).collect();
        // A shell's `*` doesn't match the dot that starts a name.
        files.retain(|it| !path::name(it).starts_with('.') || path::name(word).starts_with('.'));
        files.sort();
        if files.iter().any(|it| path::mentions_yaml(it)) { files } else { vec![word.to_owned()] }
    }

    /// Returns the content of a `file` after a command has redirected its `printed` output there.
    ///
    /// This lets `cat base.yml > out.yml; cat prod.yml >> out.yml` be read as one text, in which the second part can
    /// use the anchors of the first.
    pub(super) fn content_after_write(
        &mut self,
        state: &ShellState,
        file: &str,
        printed: ProgramOutput,
    ) -> ProgramOutput {
        // `>` replaces the content.
        if !self.facts.opened_for_appending.contains(file) {
            return printed;
        }

        let has_yaml =
            |content: &ProgramOutput| content.sources.iter().any(|it| path::is_yaml(&it.path));
        // With other content, as from `echo "  replicas: 2"`, the source files alone don't show what Docker gets.
        let can_join = printed.text_besides_sources() != AddedText::Content;
        let earlier = can_join.then(|| self.facts.just_written(state, file)).flatten();
        // Appended YAML that is not joined to an earlier write of YAML counts as following unknown text.
        let Some(earlier) = earlier.filter(|it| has_yaml(it.content)) else {
            return ProgramOutput { has_unread_start: has_yaml(&printed), ..printed };
        };

        let mut content = earlier.content.clone();
        content.add(printed);
        // The writes are under different conditions, which may exclude each other, so the exact text is not known.
        if !earlier.has_same_conditions {
            content.added_text = content.added_text.max(AddedText::Edits);
        }
        // The earlier write may have been skipped. Recording an unknown step makes errors in the file uncertain.
        if !earlier.is_certain {
            self.facts.unknown_step(state, ">>", file);
        }
        content
    }
}

/// Records that the `states` after `a || b` have no joined text, if both commands print files. `a` has left
/// `source_count` sources.
pub(super) fn separate_fallback(states: &mut [ShellState], source_count: usize) {
    for state in states.iter_mut().filter(|it| it.output.continuations.contains(&source_count)) {
        state.output.added_text = AddedText::Content;
    }
}
