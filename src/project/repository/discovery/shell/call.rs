//! Follows the calls of other scripts and of Makefiles in the repository.

use swarm_plan_core::limit::Limit;
use swarm_plan_core::shell::{
    UnwrappedCommand, WrapperEnvironment, WrapperTarget, is_shell_identifier,
};

use crate::repository::discovery::base::script_format::{ScriptFormat, detect_script_format};
use crate::repository::discovery::base::{file_log, path, placeholder};
use crate::repository::discovery::interpreting::programs::{ProgramAction, mentions_renderer};
use crate::repository::discovery::interpreting::script_facts::ScriptSource;
use crate::repository::discovery::reading::script_text::mentions_deploy;
use crate::repository::discovery::script::make;
use crate::repository::discovery::shell::docker::{options, positionals};
use crate::repository::discovery::shell::output::StandardStream;
use crate::repository::discovery::shell::run::ShellInterpreter;
use crate::repository::discovery::shell::state::ShellState;

impl ShellInterpreter<'_, '_> {
    /// Interprets the script or Makefile that a command such as `./deploy.sh prod` or `make deploy` runs, so that its
    /// deploys are recorded with the caller's arguments and variables.
    ///
    /// `command` says where the program starts in `words`, after wrappers such as `sudo`. Returns `true` if the command
    /// is such a call, even if a limit keeps us from following it. With `false`, the caller treats it like any other
    /// program.
    pub(super) fn follow_call(
        &mut self,
        state: &mut ShellState,
        words: &[String],
        command: &UnwrappedCommand,
    ) -> bool {
        let (wrappers, unwrapped) = words.split_at(command.start);
        let Some((program, arguments)) = unwrapped.split_first() else { return false };
        // A call without arguments in a document adds nothing, because the script is also interpreted by itself.
        let is_bare_example = self.place.is_document && arguments.is_empty();
        if is_bare_example || !self.repository_files.is_command(path::name(program)) {
            return false;
        }

        let is_make = path::name(program) == "make";
        let file = if is_make {
            self.makefile(state, arguments)
        } else {
            let found = self.find(state, program).into_iter().next().map(|it| it.path);
            // The shell looks for a bare `deploy` in `PATH`, but `./deploy` and `sh deploy` mean the file.
            let is_path =
                command.target == WrapperTarget::ScriptFile || program.contains(['/', '.']);
            found.filter(|it| is_path && detect_script_format(it) == Some(ScriptFormat::Shell))
        };

        let log_skipped = |reason| {
            file_log::skips_call(
                self.repository_files.tree,
                &self.place.path,
                file.as_deref(),
                reason,
            );
        };
        let Some(path) = &file else {
            log_skipped("its path was not found from the working directory");
            return false;
        };
        let Some(text) = self.repository_files.script(path) else {
            log_skipped("that file does not seem to lead to a deploy");
            return false;
        };
        // A script such as `render.sh stack.yml > out.yml` is left to the caller, which traces its input to its output.
        if !is_make && self.is_used_as_filter(text, arguments) {
            log_skipped("that script only renders files");
            return false;
        }

        // A Makefile can call itself for another target, so only the same arguments count as recursion.
        let call = if is_make { format!("{path} {}", arguments.join(" ")) } else { path.clone() };
        let is_recursive = call == self.place.path || self.facts.calls.contains(&call);
        let depth = self.facts.calls.len() + 1;
        if is_recursive || !self.facts.budget.exceeded_limits.allows(Limit::CallDepth, depth) {
            log_skipped("it is recursive or nested too deeply");
            return true;
        }
        // The unit of the budget is about one byte. This is a rough cost for copying the state and parsing the text.
        if !self.facts.budget.spend(state.size() + 8 * text.len()) {
            log_skipped("the scripts have reached the limit on the work to interpret them");
            return true;
        }

        let callee_state = state_of_callee(state, wrappers, command.variables());
        self.facts.calls.push(call);
        let end_states = if is_make {
            vec![self.run_make(callee_state, path, text, arguments)]
        } else {
            self.run_script(callee_state, path, text, arguments)
        };
        self.facts.calls.pop();

        // The callee is another process, so its variables are lost. Effects such as `docker stack rm` remain.
        state.resume(&end_states);
        true
    }

    /// Whether a script only renders the files in its arguments. It is then a filter like any other.
    fn is_used_as_filter(&self, script: &str, arguments: &[String]) -> bool {
        let renders = (mentions_renderer(script) || script.contains("stack config"))
            && !script.contains("sed -i");
        renders
            && (self.captures > 0 || arguments.iter().any(|it| path::mentions_yaml(it)))
            && !mentions_deploy(script)
    }

    /// Interprets a call of `make` with these `arguments`, and returns the state after it. `path` and `text` are those
    /// of the Makefile.
    fn run_make(
        &mut self,
        mut state: ShellState,
        path: &str,
        text: &str,
        arguments: &[String],
    ) -> ShellState {
        // `folders` has the possible working directories, the most likely first. Without `-f`, Make runs in that of the
        // Makefile. That directory and those above it are fallbacks in any case.
        let folder = path::folder(path);
        if options(arguments, &["-f", "--file"]).is_empty() {
            state.folders.insert(0, folder.to_owned());
        }
        state.folders.extend(path::ancestors(folder));

        // The words that belong to no option are targets and assignments, as in `make deploy TAG=1`.
        let words = positionals(arguments, &["-C", "--directory", "-f", "--file"]);
        // The limit on nested commands applies to the caller and the recipes together.
        let call = make::MakeCall { words, nesting: self.nesting };
        make::call(self.repository_files, path, text, state, &call, self.facts)
    }

    /// Interprets a call of the shell script at `path`, which has this `text`, with these `arguments`. Returns a state
    /// for each path through it.
    fn run_script(
        &mut self,
        mut state: ShellState,
        path: &str,
        text: &str,
        arguments: &[String],
    ) -> Vec<ShellState> {
        // The caller's working directory is not always certain, so the script's own and those above it are fallbacks.
        state.folders.extend(path::ancestors(path::folder(path)));
        // With these, a script finds its own directory, as in `cd "$(dirname "$0")"`.
        for name in ["0", "BASH_SOURCE", "BASH_SOURCE[0]"] {
            state.variables.insert(name, &path::rooted(path));
        }

        for (at, it) in arguments.iter().enumerate() {
            state.variables.insert(&(at + 1).to_string(), it);
        }
        // Without arguments, `$@` stays unknown, as for a script whose caller is not known.
        if !arguments.is_empty() {
            state.variables.insert("@", &arguments.join(" "));
        }

        let place = ScriptSource::whole(path, text);
        let mut runner = ShellInterpreter::new(self.repository_files, &place, self.facts);
        // The limit on nested commands applies to both scripts together.
        runner.nesting = self.nesting;
        runner.script(state, text)
    }

    /// Returns the path of the file that `make` reads.
    fn makefile(&self, state: &ShellState, arguments: &[String]) -> Option<String> {
        let directory = options(arguments, &["-C", "--directory"]).pop().unwrap_or_default();
        let mut names = options(arguments, &["-f", "--file"]);
        if names.is_empty() {
            names =
                ProgramAction::of("make").command_files().iter().map(ToString::to_string).collect();
        }
        let folders = state.folders.iter().map(|it| path::join(it, &directory));
        let mut files = folders.flat_map(|it| names.iter().map(move |name| path::join(&it, name)));
        files.find(|it| self.repository_files.has_file(it))
    }
}

/// Returns the state in which a script or a Makefile starts when the `caller` runs it.
///
/// `wrappers` are the words before the program, such as `env TAG=1`, and `variables` says what they do to the exported
/// variables.
fn state_of_callee(
    caller: &ShellState,
    wrappers: &[String],
    variables: WrapperEnvironment,
) -> ShellState {
    let mut state = ShellState { output: StandardStream::default(), ..caller.clone() };
    // A new process has only the exported variables, which `given` lists.
    state.start_process();
    state.variables.retain(|it, _| caller.given.contains(it));
    // If the caller's own commands don't need a variable, only its exact value is stored. The callee may need it.
    for (name, value) in caller.known_values() {
        state.variables.insert(&name, &value);
    }

    // A wrapper such as `su` may drop or change variables, so their exact values are not certain.
    if variables == WrapperEnvironment::Unknown {
        state.forget_literals();
    }
    // Export the assignments among the wrappers, as in `env TAG=1`, but not options such as `--user=deploy`.
    for (name, value) in wrappers.iter().filter_map(|it| it.split_once('=')) {
        if is_shell_identifier(name) {
            state.set(name, value);
            state.give(name);
            state.set_literal(name, placeholder::is_known(value).then_some(value));
        }
    }
    state
}
