//! Interprets the programs that copy, write, edit or filter files.

use crate::repository::discovery::base::path::{self, is_yaml};
use crate::repository::discovery::base::placeholder;
use crate::repository::discovery::interpreting::programs::{
    ProgramAction, asks_to_write, is_own_program, is_test, only_reads,
};
use crate::repository::discovery::interpreting::unknown_step::is_understood;
use crate::repository::discovery::reading::marks::used;
use crate::repository::discovery::script::budget::SEARCH;
use crate::repository::discovery::shell::docker::{options, positionals};
use crate::repository::discovery::shell::exported::Renderer;
use crate::repository::discovery::shell::filter::filtered;
use crate::repository::discovery::shell::output::ProgramOutput;
use crate::repository::discovery::shell::run::ShellInterpreter;
use crate::repository::discovery::shell::state::ShellState;
use crate::repository::discovery::shell::{EditorArguments, FileEdit};

impl ShellInterpreter<'_, '_> {
    /// Interprets a program as one that copies files, or transforms its input into its output.
    ///
    /// This is the fallback for programs without a model of their own. Even if the output is unknown, it keeps
    /// track of its source files and filters, so that `envsubst < stack.yml | docker stack deploy -c - shop` leads
    /// to `stack.yml`.
    pub(super) fn filter(&mut self, state: &mut ShellState, program: &str, words: &[String]) {
        let action = ProgramAction::of(program);
        if let ProgramAction::Copies(with_value) = action {
            return self.record_copies(state, &positionals(words, with_value));
        }

        if program == "cat"
            && let Some(joined) = self.concatenated(state, words)
        {
            state.input.take();
            state.output = joined.into();
            return;
        }

        let mut output = state.input.take();
        self.record_edits(state, program, words);

        // For a known input and a modeled filter, as in `echo a.b | tr . _`, the exact output is all that is needed.
        // `tee` goes on, because it also writes files.
        if let Some(text) = self.filtered_text(program, words, &output)
            && !matches!(program, "sponge" | "tee")
        {
            state.output = ProgramOutput { text: Some(text), ..output }.into();
            return;
        }

        // The output text stays known only if the program passes its input on. `grep -v` is taken to do so, because it
        // merely drops lines.
        let drops_lines = program == "grep" && words.iter().any(|it| it.starts_with("-v"));
        let keeps_content =
            drops_lines || matches!(action, ProgramAction::Passes | ProgramAction::SplitsWords);
        if !keeps_content {
            output.text = None;
            output.is_changed = true;
        }
        if action == ProgramAction::Renders {
            // `envsubst '$A $B'` replaces only the variables that it names.
            let format = words.iter().find(|it| it.contains('$') && placeholder::is_known(it));
            let names = format.map(|it| used(it).collect());
            output.renderings.push(self.rendering(state, Renderer::Envsubst(names)));
        }

        // `targets` are the files that the program writes itself, as with `-o`. `captures` counts the pipes,
        // redirections and substitutions that receive its output. Without either, the output can't reach a deploy.
        let targets = self.targets(program, words);
        let only_reaches_terminal = self.captures == 0 && targets.is_empty();
        if only_reaches_terminal {
            return;
        }

        // Remember the command without its YAML files, to work out later what it does to them. `cat` and `tee` change
        // nothing, and so are no filters.
        if !matches!(program, "cat" | "sponge" | "tee") {
            let arguments = words.iter().filter(|it| !is_yaml(it)).cloned();
            let command = [program.to_owned()].into_iter().chain(arguments).collect();
            output.processing.filters.push(command);
        }

        // The files among the arguments are sources of the output too. They are not read here, so its text is unknown.
        for file in input_files(program, words, &targets) {
            output.text = None;
            output.sources.push(state.source(file));
        }
        for target in targets {
            self.facts.wrote(self.place, state, &target, output.clone());
        }
        state.output = output.into();
    }

    /// Returns the text that a filter such as `sed` or `cut`, with the arguments `words`, prints for an `input`.
    /// Returns `None` if the input or the effect of the filter is not known.
    fn filtered_text(
        &self,
        program: &str,
        words: &[String],
        input: &ProgramOutput,
    ) -> Option<String> {
        let text = input.text.as_ref()?;
        // Compiling patterns and filtering the text count towards the work limit, by rough estimates.
        if matches!(program, "sed" | "grep" | "egrep") {
            self.facts.budget.spend(words.iter().map(|it| SEARCH / 2 + 256 * it.len()).sum());
        }
        if !self.facts.budget.spend(16 * text.len()) {
            return None;
        }

        // An unknown part of the text might match the pattern, so `grep` could wrongly drop its line. `grep -v` is
        // still simulated, because it keeps the lines that don't match.
        let selects = program.ends_with("grep")
            && !words.iter().any(|it| it.starts_with('-') && it.contains('v'));
        if selects && !placeholder::is_known(text) {
            return None;
        }
        filtered(program, words, text)
    }

    /// Like [`written_files`], but a script of the repository also writes a new temporary file that it gets.
    fn targets(&self, program: &str, words: &[String]) -> Vec<String> {
        let mut targets = written_files(program, words);
        if let Some(last) = words.last()
            && is_own_program(program)
            && path::is_temporary(last)
            && self.facts.made.iter().all(|made| made.file.path != *last)
        {
            targets.push(last.clone());
        }
        targets
    }

    /// Records what a command such as `cp` or `scp` copies. The last of `paths` is the target.
    ///
    /// After `scp stack.yml host:/srv/shop/`, this lets a deploy of `/srv/shop/stack.yml` be traced to the `stack.yml`
    /// of the repository.
    fn record_copies(&mut self, state: &ShellState, paths: &[&String]) {
        let Some((target, sources)) = paths.split_last() else { return };
        // Strip the `host:` prefix of a remote target.
        let is_local = !target.contains(':');
        let target = target.split_once(':').map_or(target.as_str(), |(_, path)| path);
        let is_repository_folder = || {
            self.repository_files
                .has_folder(&path::join(state.folders.first().map_or("", |it| it), target))
        };
        let is_written_as_folder = target.ends_with('/') || matches!(target, "" | "." | "~");
        let is_folder =
            is_written_as_folder || sources.len() > 1 || (is_local && is_repository_folder());

        for source in sources {
            let from =
                ProgramOutput { sources: vec![state.source(source)], ..ProgramOutput::default() };
            let name = path::name(source.rsplit(':').next().unwrap_or_default());
            let below_target = if target.is_empty() {
                name.to_owned()
            } else {
                format!("{}/{name}", target.trim_end_matches('/'))
            };
            // Only the other host knows whether the target of `scp app.env host:/srv/app` is a directory, so both
            // possibilities are recorded.
            let might_be_folder =
                !is_local && name.contains('.') && !path::name(target).contains('.');
            if might_be_folder && !is_folder {
                self.facts.wrote(self.place, state, &below_target, from.clone());
            }
            let copy = if is_folder { below_target } else { target.to_owned() };
            self.facts.wrote(self.place, state, &copy, from);
        }
    }

    /// Records the files and the directory that a program of unknown effect gets.
    ///
    /// After `python render.py stack.yml`, Docker may get another text than the repository has, so errors in that
    /// file are uncertain.
    fn record_unread_step(&mut self, state: &ShellState, program: &str, words: &[String]) {
        // The step `python render.py` is named after its script, because `python` would tell the user little.
        // `is_own_program` holds for interpreters, and for scripts, which have a dot in their name.
        let is_interpreter = is_own_program(program) && !program.contains('.');
        let is_script = |it: &str| it.contains('.') && !it.contains([' ', '=']) && !is_yaml(it);
        let step_name = match words.first() {
            Some(script) if is_interpreter && is_script(script) => path::name(script),
            _ => program,
        };

        // A tool that gets a directory may change the files in it. `directory_to_change` decides whether `.` counts.
        let directory = directory_to_change(program, words);

        // Documentation, and scripts that lead to no deploy, do not count as creating files.
        let is_in_deploy = !self.facts.is_example && !self.facts.is_auxiliary;
        for word in words.iter().filter(|it| !is_current_directory(it)).chain(&directory) {
            self.facts.unknown_step(state, step_name, word);

            // If a word such as `--out=app.env` names a file that a stack needs and the repository lacks, the program
            // is taken to create it, from unknown sources.
            let file = word.rsplit('=').next().unwrap_or(word);
            if is_in_deploy
                && file.contains('.')
                && self.repository_files.mentions_missing(path::name(file))
            {
                self.facts.made(self.place, state.source(file), ProgramOutput::default());
            }
        }
    }

    /// Records a command that can edit the YAML files among its arguments.
    ///
    /// There are two kinds of record, and a command can get both. An *edit* keeps the words of the command, to work out
    /// later which text it replaces. An *unread step* says that the effect is unknown, which makes errors in the file
    /// uncertain.
    ///
    /// `sed -i s/__TAG__/1/ stack.yml` is an edit, `some-tool stack.yml` is an unread step, and
    /// `python render.py stack.yml` is both. `yamllint stack.yml` and a `sed` without `-i` are neither.
    fn record_edits(&mut self, state: &ShellState, program: &str, words: &[String]) {
        let has_in_place_option = || match EditorArguments::read(program, words) {
            Some(arguments) => arguments.is_in_place,
            None => words.iter().any(|it| is_in_place_option(it)),
        };
        let is_in_place = matches!(program, "sed" | "yq" | "perl") && has_in_place_option();
        // Without `-i`, a program such as `sed`, `yq` or `envsubst` prints its result, and leaves its files alone.
        let only_prints = matches!(
            ProgramAction::of(program),
            ProgramAction::Edits | ProgramAction::Queries | ProgramAction::Renders
        ) && !has_in_place_option();
        // Whether an edit in place is an unread step too depends on its script, and is decided below.
        if !is_in_place && !only_prints && !only_reads(program, words) {
            self.record_unread_step(state, program, words);
        }
        // An interpreter, or a script such as `render.py`, may write the files that it gets, even without `-i`.
        let may_edit = is_in_place || is_own_program(program);
        if !may_edit {
            return;
        }

        // Note that any YAML or TOML file among the arguments may be rewritten.
        for word in words {
            self.facts.builds.rewrite(word);
        }

        // Separate the files from the rest of the command.
        let (files, words) = split_edit(program, words, is_in_place);
        for file in files {
            // Each word may later be compiled as a pattern, so it is roughly charged to the work limit as part of a
            // search.
            let cost = words.iter().map(|it| SEARCH / 4 + it.len()).sum();
            if !self.facts.budget.spend(cost) {
                continue;
            }
            // An edit that is no readable substitution, such as `sed -i 3d` or `yq -i …`, could change anything.
            if is_in_place && !is_understood(&words) {
                self.facts.unknown_step(state, program, file);
            }

            let run = self.facts.run.clone();
            let file = state.source(file);
            self.facts.edits.push(FileEdit { run, file, words: words.clone(), is_in_place });
        }
    }
}

/// Whether a word is an option such as `-i` or `--inplace`, as `yq` has.
fn is_in_place_option(word: &str) -> bool {
    word.starts_with("-i") || word.starts_with("--in")
}

/// Returns the last of the arguments `words` of an unknown `program`, with a `/` appended, if it can be a directory
/// whose files the program changes, as `stacks` is in `some-tool stacks`.
fn directory_to_change(program: &str, words: &[String]) -> Option<String> {
    let last = words.last()?;
    // Assume that a tool only reads `.`, unless it gets an option such as `--fix`.
    if is_current_directory(last) {
        return asks_to_write(words).then(|| "./".to_owned());
    }
    // In `make deploy`, the word is a target.
    let is_target = matches!(ProgramAction::of(program), ProgramAction::RunsTargets(_));
    let may_be_file = last.contains('.');
    (!is_target && !may_be_file).then(|| format!("{last}/"))
}

fn is_current_directory(word: &str) -> bool {
    matches!(word, "." | "./")
}

/// Splits the arguments `words` of a command that edits files into those files and the rest of the command, as it would
/// be written in a pipeline. For `sed -i s/a/b/ stack.yml`, these are `stack.yml` and `sed -e s/a/b/`.
///
/// `is_in_place` means that the command has an option such as `-i`.
fn split_edit<'w>(
    program: &str,
    words: &'w [String],
    is_in_place: bool,
) -> (Vec<&'w String>, Vec<String>) {
    // Files are recognized by their YAML ending. But the last word of an edit in place is one too if it is `"$FILE"` or
    // comes from `mktemp`.
    let last = words
        .last()
        .filter(|it| is_in_place && (!placeholder::is_known(it) || path::is_temporary(it)));
    let mut command = vec![program.to_owned()];
    let operands: Vec<_> = match EditorArguments::read(program, words).filter(|_| is_in_place) {
        // For `sed -i` and `perl -i`, it is known which words are options and scripts.
        Some(arguments) => {
            command.extend(arguments.in_pipeline());
            arguments.files.iter().map(|it| &words[*it]).collect()
        }
        // For others, such as `yq`, only the option for editing in place is dropped.
        None => words.iter().filter(|it| !is_in_place_option(it)).collect(),
    };

    let (files, others): (Vec<_>, Vec<_>) =
        operands.into_iter().partition(|it| is_yaml(it) || Some(*it) == last);
    command.extend(others.into_iter().cloned());
    (files, command)
}

/// Returns the arguments that look like files, without the `targets` that the program writes.
fn input_files<'w>(program: &str, words: &'w [String], targets: &[String]) -> Vec<&'w String> {
    // An address is not a file of the repository, and a test doesn't print its file.
    if matches!(program, "curl" | "wget") || is_test(program) {
        return Vec::new();
    }

    let is_file = |word: &&String| {
        let is_option = word.starts_with('-');
        let is_text_or_script = || word.contains([' ', '\n']) || word.starts_with("s/");
        // Each operand of `cat` is a file, even without a dot or a slash.
        let may_be_path = || word.contains(['.', '/']) || program == "cat";
        !is_option && !is_text_or_script() && may_be_path()
    };
    let mut inputs: Vec<&String> = words.iter().filter(is_file).collect();

    // Remove a target only once, because a file can be both read and written, as in `sort a.env -o a.env`.
    for target in targets {
        if let Some(at) = inputs.iter().rposition(|it| *it == target) {
            inputs.remove(at);
        }
    }
    inputs
}

fn is_short_option(word: &str) -> bool {
    word.starts_with('-') && !word.starts_with("--")
}

/// Returns the values of a short option, which can be the last of a group such as `-fsSLo`.
fn short_option_values(words: &[String], letter: char) -> Vec<String> {
    words
        .iter()
        .zip(words.iter().skip(1))
        .filter(|(option, _)| is_short_option(option) && option.ends_with(letter))
        .map(|(_, value)| value.clone())
        .collect()
}

/// Returns the files and directories that a program writes according to its arguments.
///
/// For example, `curl -O https://example.org/stack.yml` writes `stack.yml`. A file that the deploy creates in such a
/// way must not be reported as missing from the repository. For a program that is not listed, options such as
/// `--output` are taken to name its results.
fn written_files(program: &str, words: &[String]) -> Vec<String> {
    let operands = positionals(words, &[]);
    let has_short_option =
        |letter: char| words.iter().any(|it| is_short_option(it) && it.contains(letter));
    let option_values = |letter: char| short_option_values(words, letter);
    // A download or a clone is named after the last part of its URL.
    let names_from_urls = || {
        let addresses = operands.iter().filter(|it| it.contains('/'));
        addresses.map(|it| path::name(it).trim_end_matches(".git").to_owned()).collect()
    };

    let named_outputs =
        options(words, &["-o", "--output", "--out", "-out", "-keyout", "--output-document"]);
    match (program, operands.as_slice()) {
        ("sponge" | "tee" | "touch", _) => operands.into_iter().cloned().collect(),
        // `curl -O` takes the name from the URL. Its `-o FILE` can also end a group of options, as in `-sSLo FILE`.
        ("curl", _) if has_short_option('O') => names_from_urls(),
        ("curl", _) if named_outputs.is_empty() => option_values('o'),
        // For `wget`, the name from the URL is the default, and `-O FILE` chooses another.
        ("wget", _) if has_short_option('O') => option_values('O'),
        ("wget", _) if named_outputs.is_empty() => names_from_urls(),
        ("git", [command, _, directory]) if *command == "clone" => vec![(*directory).clone()],
        ("git", [command, ..]) if *command == "clone" => names_from_urls(),
        // `-c` creates the password file.
        ("htpasswd", [file, ..]) if has_short_option('c') => vec![(*file).clone()],
        ("ssh-keygen", _) => {
            option_values('f').into_iter().flat_map(|it| [format!("{it}.pub"), it]).collect()
        }
        // The files in an archive are not known, so only the directory to which it is extracted is returned.
        ("unzip", _) => option_values('d'),
        ("tar", _) if words.first().is_some_and(|it| it.contains('x')) => option_values('C'),
        _ => named_outputs,
    }
}
