//! Works out which variables reach a command behind `sudo`, assuming the default setting `env_reset`.

use swarm_plan_core::shell::{
    UnwrappedCommand, WrapperEnvironment, is_assignment, without_wrappers,
};
use swarm_plan_lint::deploy_tools::loaded_env_files::EnvLoading;

use crate::repository::discovery::base::placeholder;
use crate::repository::discovery::shell::docker::options;
use crate::repository::discovery::shell::state::ShellState;

/// The variables that `sudo` sets itself.
const SET_BY_SUDO: [&str; 7] = ["HOME", "LOGNAME", "MAIL", "PATH", "SHELL", "TERM", "USER"];

/// Returns the state in which a command starts, or `None` if no `sudo` resets its environment.
///
/// After `export TAG=1`, `sudo docker stack deploy …` doesn't see `TAG`, unless `--preserve-env=TAG` keeps it.
pub(super) fn state_behind_sudo(
    outer: &ShellState,
    words: &[String],
    command: &UnwrappedCommand,
) -> Option<ShellState> {
    let sudo = command.wrappers.iter().rfind(|it| it.variables == WrapperEnvironment::Dropped)?;
    let lists =
        words[sudo.words.clone()].iter().filter_map(|it| it.strip_prefix("--preserve-env="));
    let preserved: Vec<&str> = lists.flat_map(|it| it.split(',')).collect();
    // `outer` is the state of the script. Its `given` has the exported names, and `others` says that there may be more.
    let mut state = outer.clone();

    // In `sudo $SETTINGS docker …`, the unknown word that looks like the program can hold options or assignments. With
    // a `/` or a space, as in `$DIR/deploy.sh`, it is taken for a real program or script.
    let program = words.get(command.start).map_or("", String::as_str);
    let hides_arguments = may_pass_variables(program) && !program.contains(['/', ' ']);
    // With such a word, or with `--preserve-env=$NAMES`, we cannot tell what is preserved. No variable then counts as
    // dropped, but the values that the script has set become uncertain.
    if hides_arguments || !preserved.iter().all(|it| placeholder::is_known(it)) {
        state.forget_literals();
        // `forget_literals` also sets this flag, which means that a command may have exported more variables. That has
        // not happened here.
        state.may_have_unknown_variables = outer.may_have_unknown_variables;
        return Some(state);
    }

    // The reset drops the variables of unknown names too, so forget their sources: every loaded env file or program,
    // except for the files that are `Present` in the repository.
    state.others = false;
    state.loadings.0.retain(|it| matches!(it, EnvLoading::Present(_)));
    // The known variables are remembered, to report them as lost.
    for name in outer.given.iter().filter(|it| !preserved.contains(it) && !SET_BY_SUDO.contains(it))
    {
        state.unset(name);
        state.dropped_by_sudo.insert(name);
    }
    // A variable that `--preserve-env=` lists can be among those of unknown names, as when it comes from an env file
    // that the repository lacks. `forget` exports it with an unknown value.
    if outer.others {
        for name in preserved.iter().filter(|it| !outer.given.contains(it)) {
            state.forget(name);
        }
    }

    // Assignments after `sudo` reach the command. If one repeats the exported value, as `sudo TAG=$TAG docker …` does,
    // the variable is restored, which also keeps the env file that it came from. Any other is exported without an exact
    // value.
    let assignments = words[sudo.words.end..command.start].iter().filter(|it| is_assignment(it));
    for (name, value) in assignments.filter_map(|it| it.split_once('=')) {
        if outer.known_value(name) == Some(value) {
            state.restore_variable(name, outer);
        } else {
            state.set(name, value);
            state.give(name);
        }
    }
    Some(state)
}

/// Returns the variables that reach a command which starts with `words` only if `sudo` obeys `-E`.
pub(super) fn kept_only_by_option<'s>(state: &'s ShellState, words: &[String]) -> Vec<&'s str> {
    let wrappers = without_wrappers(words).wrappers;
    if !wrappers.iter().any(|it| it.name == "sudo" && it.variables == WrapperEnvironment::Kept) {
        return Vec::new();
    }

    let lists = words.iter().filter_map(|it| it.strip_prefix("--preserve-env="));
    let safe: Vec<&str> = lists.flat_map(|it| it.split(',')).chain(SET_BY_SUDO).collect();
    state.given.iter().filter(|it| !safe.contains(it)).collect()
}

/// Whether a word before a program might expand to assignments of unknown variables.
pub(super) fn may_pass_variables(word: &str) -> bool {
    !placeholder::is_known(word) && !is_assignment(word)
}

/// Returns `sudo` or `sudo -u USER` if a command that starts with `words` runs behind it, and otherwise nothing.
pub(super) fn sudo_prefix(words: &[String]) -> Vec<String> {
    let wrappers = without_wrappers(words).wrappers;
    let Some(sudo) = wrappers.iter().rfind(|it| it.name == "sudo") else { return Vec::new() };

    let mut prefix = vec!["sudo".to_owned()];
    if let Some(user) = options(&words[sudo.words.clone()], &["-u", "--user"]).pop() {
        let user = if placeholder::is_known(&user) { user } else { "USER".to_owned() };
        prefix.extend(["-u".to_owned(), user]);
    }
    prefix
}
