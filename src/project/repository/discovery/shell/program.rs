//! Interprets a simple command: optional assignments, then a program and its arguments.

use swarm_plan_core::shell::command::SimpleCommand;
use swarm_plan_core::shell::{
    UnwrappedCommand, WrapperEnvironment, WrapperTarget, is_assignment, without_wrappers,
};

use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::interpreting::programs::{
    ProgramAction, is_instant, mentions_renderer,
};
use crate::repository::discovery::script::budget::COMMAND;
use crate::repository::discovery::shell::docker::{options, ssh_destination};
use crate::repository::discovery::shell::merge::distinct;
use crate::repository::discovery::shell::output::ProgramOutput;
use crate::repository::discovery::shell::run::{ShellInterpreter, append};
use crate::repository::discovery::shell::ssh_address;
use crate::repository::discovery::shell::state::ShellState;
use crate::repository::discovery::shell::sudo::state_behind_sudo;

impl ShellInterpreter<'_, '_> {
    /// Interprets a simple command: optional assignments, a program with its arguments, and redirections, as in
    /// `TAG=1 docker stack deploy … < file`. Returns a state for each possible path through it.
    pub(super) fn simple(
        &mut self,
        mut state: ShellState,
        command: &SimpleCommand,
    ) -> Vec<ShellState> {
        if self.is_quiet_program(command) {
            // This is a shortcut for a command such as `echo` whose output goes nowhere. Its arguments are still
            // expanded, because `$(…)` runs a command, and `${TAG:=1}` assigns a variable.
            for word in command.words.iter().filter(|it| it.contains(['$', '`', '('])) {
                self.string(&mut state, word);
            }
            return vec![state];
        }

        let outer_input = state.input.clone();
        let (mut state, output_file) = self.redirected(state, &command.redirects);
        let assignment_count = command.words.iter().take_while(|it| is_assignment(it)).count();
        let (assignments, rest) = command.words.split_at(assignment_count);

        let mut states = match rest.first().map(String::as_str) {
            // Without a program, the assignments stay in effect for the rest of the script.
            None => {
                for assignment in assignments {
                    self.assign(&mut state, assignment);
                }
                // A command with neither a program nor an assignment prints its input, as in `$(< FILE)`. With
                // `> FILE`, no output is passed on.
                if assignments.is_empty() && output_file.is_none() {
                    let content = ProgramOutput::clone(&state.input);
                    self.deliver(&mut state, content, None);
                }
                vec![state]
            }
            Some("export" | "declare" | "typeset" | "readonly" | "local") => {
                self.declare(state, rest)
            }
            Some(_) => self.invoke(&state, assignments, rest, output_file.as_deref()),
        };

        // A redirected input is for this command alone.
        if !command.redirects.is_empty() {
            for state in &mut states {
                state.input.clone_from(&outer_input);
            }
        }
        states
    }

    /// Interprets a command such as `export TAG=1` or `local file=a.yml`, whose arguments are assignments. The first of
    /// the `words` is the command.
    fn declare(&mut self, mut state: ShellState, words: &[String]) -> Vec<ShellState> {
        let mut options = words.iter().filter(|it| it.starts_with('-'));
        // The value of a local variable ends with its function, and options such as `-i` change it. `-x` (export), `-r`
        // (read-only) and `-g` (global) leave it as it is written.
        let is_exact = words[0] != "local"
            && options.clone().all(|option| option.chars().all(|letter| "-xrg".contains(letter)));

        let mut states = if words[0] == "export" || options.any(|it| it.contains('x')) {
            self.export(state, &words[1..])
        } else {
            for word in &words[1..] {
                self.assign(&mut state, word);
            }
            vec![state]
        };
        if is_exact {
            return states;
        }

        // Forget the exact values, so that no stack is checked with a wrong one.
        for (name, _) in words.iter().filter_map(|it| it.split_once('=')) {
            for state in &mut states {
                state.set_literal(name, None);
            }
        }
        states
    }

    /// Expands and interprets the `words` of a command. `output_file` is the target of its `>`, if it has one.
    ///
    /// Its `assignments`, as in `TAG=1 docker …`, and those of `env` are for this command alone, so they are undone
    /// in the returned states.
    fn invoke(
        &mut self,
        state: &ShellState,
        assignments: &[String],
        words: &[String],
        output_file: Option<&str>,
    ) -> Vec<ShellState> {
        let mut command_state = state.clone();
        // Set aside what earlier commands have printed, to collect the output of this one alone.
        let outer_output = std::mem::take(&mut command_state.output);
        for word in assignments {
            if let Some(name) = self.assign(&mut command_state, word) {
                command_state.give(&name);
            }
        }
        // Charge the work limit for the variables that the assignments had to copy.
        self.facts.budget.spend(command_state.copied_size(state.addresses()) / 4);
        let (start_states, command) = self.apply_env_prefix(command_state, words);

        // While `captures` is positive, output is kept instead of going to the terminal.
        self.captures += usize::from(output_file.is_some());
        let mut end_states = self.expand_and_run(start_states, command);
        self.captures -= usize::from(output_file.is_some());

        let is_in_shell = matches!(words[0].as_str(), "." | "source" | "eval")
            || self.functions.contains_key(&words[0]);
        let has_env_prefix = command.len() < words.len();
        let has_own_environment = !assignments.is_empty() || has_env_prefix;
        for outcome in &mut end_states {
            // Put the earlier output back. `deliver` writes that of this command to `output_file`, or else adds it, if
            // a pipe or a substitution receives it.
            let printed = std::mem::replace(&mut outcome.output, outer_output.clone()).take();
            self.deliver(outcome, printed, output_file);
            if is_in_shell {
                // A function, a sourced file or `eval` can set other variables for good, so undo just the assignments.
                for (name, _) in assignments.iter().filter_map(|it| it.split_once('=')) {
                    outcome.restore_variable(name, state);
                }
            } else if has_own_environment {
                // The directory of `env -C` is for its command alone.
                if has_env_prefix {
                    outcome.folders = state.folders.clone();
                }
                outcome.restore_environment(state);
            }
            outcome.input.clone_from(&state.input);
        }
        end_states
    }

    /// Expands the words of a command and runs it, in each of the `states`.
    fn expand_and_run(&mut self, states: Vec<ShellState>, command: &[String]) -> Vec<ShellState> {
        let mut after = Vec::new();
        for mut state in states {
            if let [first, arguments @ ..] = command
                && first == "eval"
            {
                append(&mut after, self.eval(state, arguments));
            } else {
                let words = self.fields_of_all(&mut state, command);
                append(&mut after, self.program(state, &words));
            }
        }
        after
    }

    /// Applies the arguments of a leading `env`, as in `env -u DEBUG TAG=1 docker …` or `env $(cat .env) docker …`.
    ///
    /// Returns the possible states in which its command runs, and the words of that command. If the unexpanded `words`
    /// do not start with `env`, both are returned unchanged.
    fn apply_env_prefix<'c>(
        &mut self,
        mut state: ShellState,
        words: &'c [String],
    ) -> (Vec<ShellState>, &'c [String]) {
        let mut rest = match words {
            [program, rest @ ..] if path::name(program) == "env" => rest,
            _ => return (vec![state], words),
        };

        loop {
            rest = match rest {
                [option, name, rest @ ..] if option == "-u" => {
                    state.unset(name);
                    rest
                }
                [option, rest @ ..] if option == "-i" || option == "-" => {
                    state.clear_environment();
                    rest
                }
                [option, directory, rest @ ..] if option == "-C" || option == "--chdir" => {
                    self.enter_for_env(&mut state, directory);
                    rest
                }
                [option, rest @ ..] if option.starts_with("--chdir=") => {
                    self.enter_for_env(&mut state, &option["--chdir=".len()..]);
                    rest
                }
                _ => break,
            };
        }

        // A substitution or an unknown value before the program is taken to expand to assignments.
        let is_setting = |word: &&String| {
            word.contains('=')
                || word.starts_with('`')
                || word.starts_with("$(")
                || **word == placeholder::unknown()
        };
        let (settings, command) = rest.split_at(rest.iter().take_while(is_setting).count());
        (self.export(state, settings), command)
    }

    /// Changes to the unexpanded `directory` of `env -C`.
    fn enter_for_env(&mut self, state: &mut ShellState, directory: &str) {
        let directory = self.fields_of_all(state, &[directory.to_owned()]).concat();
        self.enter(state, &directory);
    }

    /// Interprets the expanded `words` of a command. Returns a state for each possible path through it, with what it
    /// prints in the state's `output`.
    ///
    /// As in a shell, a function takes precedence over a builtin, and that over an external program. A *wrapper* is a
    /// program that starts another one, such as `sudo` or `time`.
    pub(super) fn program(&mut self, mut state: ShellState, words: &[String]) -> Vec<ShellState> {
        let Some(first) = words.first() else { return vec![state] };
        let size: usize = words.iter().map(String::len).sum();
        if !self.facts.budget.spend(COMMAND + size) {
            return vec![state];
        }

        // Of all wrappers, only `time` can start a function.
        let untimed = if first == "time" { &words[1..] } else { words };
        if let [name, arguments @ ..] = untimed
            && self.functions.contains_key(name)
        {
            return self.call(state, name, arguments);
        }
        if let Some(states) = self.builtin(&state, path::name(first), &words[1..]) {
            return states;
        }

        let command = without_wrappers(words);
        // The wrappers start no program.
        if command.target == WrapperTarget::Nothing {
            return vec![state];
        }
        // As in `dotenv -e prod.env docker …`.
        if let Some(states) = self.with_loaded_variables(&mut state, words, &command) {
            return states;
        }

        // `sudo` resets the environment for its command alone, so the variables are restored afterward.
        let Some(sudo_state) = state_behind_sudo(&state, words, &command) else {
            return self.external_program(state, words, &command);
        };
        // Charge the work limit with a rough estimate of the bytes that were copied for `sudo_state`.
        self.facts.budget.spend(state.size() / 4);
        let mut after = self.external_program(sudo_state, words, &command);
        for outcome in &mut after {
            outcome.restore_environment(&state);
        }
        after
    }

    /// Interprets a command that is neither a function nor a builtin, and returns a state for each possible path
    /// through it. `words` must not be empty. `command` says where the program starts in them, after wrappers such as
    /// `sudo`.
    ///
    /// The first of these that fits applies: a Docker command with a model of its own, such as `stack deploy` or
    /// `compose`; a call of a script or Makefile of the repository; an inline script, as in `ssh host '…'`; and
    /// otherwise a program that copies or filters files. Docker commands such as `build`, `secret create` and
    /// `stack ls` end up in that last case too.
    fn external_program(
        &mut self,
        mut state: ShellState,
        words: &[String],
        command: &UnwrappedCommand,
    ) -> Vec<ShellState> {
        // For `sudo cp a b`, the program is `cp`. In `sh -c '…'` and `sh < file`, no program follows the wrappers, so
        // the first word of the command stands in for it.
        let (program, arguments) = match &words[command.start..] {
            [program, arguments @ ..]
                if matches!(command.target, WrapperTarget::Program | WrapperTarget::ScriptFile) =>
            {
                (path::name(program), arguments)
            }
            _ => (path::name(&words[0]), &words[1..]),
        };
        // A command such as `read TAG` or `with-secrets docker …` makes known values unreliable. They are dropped
        // first, so that a deploy in this very command is not recorded with them.
        doubt_variables(&mut state, program, words, command);

        if let Some(states) = self.docker(&state, words) {
            self.facts.start_program(program, arguments);
            return states;
        }
        if self.follow_call(&mut state, words, command) {
            return vec![state];
        }
        if let Some((words_before_script, script)) =
            self.inner_script(&state, program, words, command)
        {
            let earlier_count = self.facts.fileless_deploys.len();
            let states = self.run_inline_script(state, words_before_script, &script);
            // An unknown program may just print the text, as `die "docker stack deploy failed"` does.
            if !runs_scripts(program, command) {
                self.facts.fileless_deploys.truncate(earlier_count);
            }
            return states;
        }

        // A deploy right after `docker stack rm` can fail, because the stack's networks take time to disappear. `wait`
        // records that something slow ran in between, such as `sleep` or `docker build`. Instant programs such as `cat`
        // don't count, and neither do quick calls such as `docker secret create` or `docker stack ls`. Those are
        // recognized by their first argument alone, so `$DOCKER secret create` is covered too.
        let is_docker_object =
            |it: &String| matches!(it.as_str(), "stack" | "secret" | "config" | "network");
        if !is_instant(program) && !arguments.first().is_some_and(is_docker_object) {
            state.wait();
        }
        self.facts.start_program(program, arguments);
        self.facts.builds.undistributed.follow_with(&self.facts.run, program, arguments);
        self.filter(&mut state, program, arguments);
        vec![state]
    }

    /// Interprets a command whose first words load env files for the rest. Returns `None` for any other.
    ///
    /// There are two forms: a substitution, as in `sudo $(xargs < .env) docker …`, and a *loader*, as in
    /// `dotenv -e prod.env docker …`. The *receiver* is the program that gets the variables.
    fn with_loaded_variables(
        &mut self,
        state: &mut ShellState,
        words: &[String],
        command: &UnwrappedCommand,
    ) -> Option<Vec<ShellState>> {
        /// The number of words at the start of a command that are searched for `$(…)` and its receiver.
        const MAX_LEADING_WORDS: usize = 64;

        let is_loader =
            |it: &String| ProgramAction::of(path::name(it)) == ProgramAction::LoadsEnvFiles;
        // The loader can be the second word, as in `npx dotenv …`.
        let has_loader = words[command.start..].iter().take(2).any(is_loader);
        // `output` is the first word that comes from a substitution which reads a file, such as `$(xargs < .env)`.
        let mut first_words = words.iter().take(MAX_LEADING_WORDS).enumerate();
        let output = first_words
            .find_map(|(output_index, it)| Some((output_index, self.output_in(state, it)?)));
        if !has_loader && output.is_none() {
            return None;
        }
        // The receiver is the first word that names Docker, a renderer such as `envsubst`, or a script or `make` of the
        // repository. Without one, the index is 0, so that neither form below applies.
        let receiver_index =
            words.iter().position(|it| self.takes_variables(it)).unwrap_or_default();

        // The first form. The substitution must precede the receiver: in `docker run $(cat args)`, it is an ordinary
        // argument. Its variables are exported, and the command is interpreted again without that word.
        if let Some((output_index, output)) = output
            && output_index < receiver_index
            && receiver_index < MAX_LEADING_WORDS
        {
            let loaded_states = self.export_output(state.clone(), &output);
            let mut words = words.to_vec();
            words.remove(output_index);
            // `sudo` passes the variables that are its arguments. They were just removed from the words, so an option
            // with an unknown list stands in for them, and keeps them from counting as lost.
            if let Some(sudo) =
                command.wrappers.iter().find(|it| it.variables == WrapperEnvironment::Dropped)
            {
                words.insert(
                    sudo.words.start + 1,
                    format!("--preserve-env={}", placeholder::unknown()),
                );
            }
            return Some(self.with_own_variables(state.clone(), loaded_states, &words));
        }

        // The second form. The words up to the receiver are the loader and its options, which name the env files.
        if has_loader && receiver_index > command.start {
            let loader = &words[command.start..receiver_index];
            return Some(self.with_env_files(state, loader, &words[receiver_index..]));
        }
        // A loader with an unknown receiver, as in `dotenv -- some-tool`, is not followed. `others` records that the
        // environment may then have variables of unknown names.
        state.others |= has_loader;
        None
    }

    /// Finds an inline script that is worth interpreting, as in `ssh host 'docker stack deploy …'`. Returns the words
    /// before it and its text. `program` is the name of the command without wrappers such as `sudo`.
    fn inner_script<'c>(
        &self,
        state: &ShellState,
        program: &str,
        words: &'c [String],
        command: &UnwrappedCommand,
    ) -> Option<(&'c [String], String)> {
        let is_remote = ProgramAction::of(program) == ProgramAction::RunsRemotely;
        let is_script_runner = runs_scripts(program, command);
        // The script can be the standard input, as in `ssh host <<EOF`.
        if is_script_runner && let Some(text) = state.input.text.as_ref().filter(|it| is_script(it))
        {
            return Some((words, text.clone()));
        }
        // `sh -c './deploy.sh prod'` doesn't mention Docker, but calls a script of the repository.
        if command.target == WrapperTarget::Script
            && self.repository_files.has_call(&words[command.start])
        {
            return Some((&words[..command.start], words[command.start].clone()));
        }

        // Otherwise, take the first argument that looks like a Docker script, or that may write a stack file, as in
        // `ssh host 'cat > stack.yml'`. The space tells such a command from a file name.
        let may_touch_stack =
            |it: &str| is_script_runner && it.contains(' ') && path::mentions_yaml(it);
        let at = 1 + words.iter().skip(1).position(|it| is_script(it) || may_touch_stack(it))?;
        // `ssh` joins all its arguments into one script, as in `ssh host cd app '&&' docker …`.
        let end = if is_remote { words.len() } else { at + 1 };
        Some((&words[..at], words[at..end].join(" ")))
    }

    /// Interprets a command such as `dotenv -e prod.env docker stack deploy …`, where `loader` has the words before
    /// `docker`, and `command` the rest.
    ///
    /// The variables of the env files apply only to that command. Without an option that names a file, the loader reads
    /// `.env`.
    fn with_env_files(
        &mut self,
        state: &ShellState,
        loader: &[String],
        command: &[String],
    ) -> Vec<ShellState> {
        let mut files = options(loader, &["-e", "-f", "--env-file", "--file"]);
        if files.is_empty() {
            files.push(".env".to_owned());
        }

        // A path such as `$STAGE.env` can mean several files, each of which gives a state of its own.
        let mut loaded_states = vec![state.clone()];
        for file in &files {
            loaded_states = distinct(
                loaded_states.into_iter().flat_map(|it| self.env_file(it, file)).collect(),
            );
        }

        // These tools differ in whether a file replaces a variable that is already exported, so its value becomes
        // unknown if the file changes it.
        for loaded in &mut loaded_states {
            for name in state.given.iter() {
                if loaded.literal(name) != state.literal(name) {
                    loaded.set_literal(name, None);
                }
            }
        }
        self.with_own_variables(state.clone(), loaded_states, command)
    }

    /// Whether a word names a program whose variables can reach a stack.
    fn takes_variables(&self, word: &str) -> bool {
        let name = path::name(word);
        matches!(ProgramAction::of(name), ProgramAction::Docker | ProgramAction::Renders)
            || self.repository_files.is_command(name)
    }

    /// Interprets a command in each of `ways`, and then continues with the variables of `state`.
    fn with_own_variables(
        &mut self,
        mut state: ShellState,
        ways: Vec<ShellState>,
        command: &[String],
    ) -> Vec<ShellState> {
        let after: Vec<ShellState> =
            ways.into_iter().flat_map(|it| self.program(it, command)).collect();
        state.resume(&after);
        state.output = after.into_iter().next().map_or_default(|it| it.output);
        vec![state]
    }

    /// Interprets a script that is passed as an argument, as in `ssh host '…'`, `bash -c '…'` or
    /// `sops exec-env FILE '…'`. `words` are those before it.
    fn run_inline_script(
        &mut self,
        mut state: ShellState,
        words: &[String],
        script: &str,
    ) -> Vec<ShellState> {
        // `ways` are the states in which the script can start. As a child process, it inherits only exported values.
        let mut ways = vec![state.clone()];
        ways[0].start_process();

        if let Some(host) = ssh_destination(words) {
            // On the other machine, neither the local environment nor the local `docker context use` applies.
            let remote = &mut ways[0];
            remote.clear_environment();
            let is_first_hop = remote.run_state.host.is_none();
            remote.run_state.ssh_address = ssh_address::of_command(words).filter(|_| is_first_hop);
            remote.run_state.host = Some(host);
            remote.run_state.context = None;
        } else if let [program, command, file, ..] = words
            && path::name(program) == "sops"
            && command == "exec-env"
        {
            // SOPS adds the variables of `file`. `others` says that the environment may have variables of unknown
            // names. It is cleared, so that loading the file decides that anew.
            ways = self.env_file(ShellState { others: false, ..state.clone() }, file);
        }

        let after = self.nested(ways, script);
        // The script's variables do not outlive it. Effects such as `docker stack rm` do, and so does the output of its
        // first path.
        state.resume(&after);
        state.output = after.into_iter().next().map_or_default(|it| it.output);
        vec![state]
    }
}

/// Marks as unknown the variables that a command can set, or change on their way to Docker, so that a stack is not
/// checked with outdated values. For example, after `TAG=1; read TAG`, the value is no longer known to be 1.
///
/// `words` is the whole command, and `program` its name without wrappers such as `sudo`.
fn doubt_variables(
    state: &mut ShellState,
    program: &str,
    words: &[String],
    command: &UnwrappedCommand,
) {
    let action = ProgramAction::of(program);
    // A tool such as `doppler` or `vault` supplies variables from outside the repository. `others` records that the
    // environment may have variables whose names we do not know.
    state.others |= action == ProgramAction::ProvidesVariables;

    // These assign the variables that their arguments name. Passing the other words too, such as `-r`, does no harm.
    if matches!(program, "read" | "getopts" | "mapfile") {
        for name in words {
            state.set_literal(name, None);
        }
    }

    // The values reach Docker reliably if it is the program itself, and no wrapper such as `su` may change them. If
    // Docker is just mentioned in the arguments, as in `with-secrets docker …` or `sh -c 'docker …'`, whatever starts
    // it may give it other values.
    let is_direct =
        action == ProgramAction::Docker && command.variables() != WrapperEnvironment::Unknown;
    if !is_direct
        && words[1..].iter().any(|it| it.contains("docker ") || path::name(it) == "docker")
    {
        // `forget_literals` drops the exact values, except those from env files. Two of its other effects matter here.
        // It sets `may_have_unknown_variables`, which would hide a missing `export` in the rest of the script, although
        // another process can't export anything there. And it clears the list of the variables that `sudo` has dropped.
        let had_unknown_variables = state.may_have_unknown_variables;
        let dropped = state.dropped_by_sudo.clone();
        state.forget_literals();
        state.may_have_unknown_variables = had_unknown_variables;
        // An unknown wrapper behind `sudo` might set those variables again, so they no longer count as lost. The shell
        // in `sudo sh -c '…'` doesn't, so its list is put back.
        if command.target == WrapperTarget::Script {
            state.dropped_by_sudo = dropped;
        }
    }
}

/// Whether a `command` with this `program` is known to run a script that it gets, as `ssh` and `sh -c` do.
fn runs_scripts(program: &str, command: &UnwrappedCommand) -> bool {
    ProgramAction::of(program) == ProgramAction::RunsRemotely
        || matches!(command.target, WrapperTarget::Script | WrapperTarget::Input)
}

/// Returns whether a word looks like a script that runs Docker.
fn is_script(word: &str) -> bool {
    word.contains(' ') && (word.contains("docker") || mentions_renderer(word))
}
