//! Interprets `swarm-plan diff --script FILE -c …`, which takes the place of `docker stack deploy` in a job.

use swarm_plan_lint::deploy_tools::ReleaseMode;

use crate::repository::discovery::base::path;
use crate::repository::discovery::shell::docker::{options, positionals};
use crate::repository::discovery::shell::merge::distinct;
use crate::repository::discovery::shell::run::ShellInterpreter;
use crate::repository::discovery::shell::state::ShellState;

/// The options of `diff` whose value can be a word of its own. A test of the command line keeps the list complete.
pub const DIFF_OPTIONS_WITH_VALUE: &str = "--assume --check --color --compose-file --context --docker --env-file \
    --fail-on --format --git --host --ignore --last --nodes --output --preset --resolve-image --script --select \
    --settings --show --snapshot --stack --was -H -c -n -o -s";

/// The switches that `diff` shares with `docker stack deploy`.
const SHARED_SWITCHES: [&str; 2] = ["--prune", "--with-registry-auth"];

impl ShellInterpreter<'_, '_> {
    /// Interprets `swarm-plan diff --script release.sh -c stack.yml …`. The script that it writes deploys the stack, so
    /// the command is recorded like the equivalent `docker stack deploy`. Returns `None` for any other command.
    pub(super) fn release_command(
        &mut self,
        state: &ShellState,
        words: &[String],
    ) -> Option<Vec<ShellState>> {
        let program = words.iter().position(|it| path::name(it) == "swarm-plan")?;
        let (wrappers, arguments) = (&words[..program], &words[program + 1..]);
        let (client, deploy) = docker_equivalent(arguments)?;

        // The env files are for this command alone, so they are loaded into copies of the state. A path such as
        // `$STAGE.env` can mean several files, each of which gives a state of its own.
        let mut states = vec![state.clone()];
        for file in options(arguments, &["--env-file"]) {
            states = distinct(states.into_iter().flat_map(|it| self.env_file(it, &file)).collect());
        }

        let words = [wrappers, &client, &deploy].concat();
        for own in &states {
            self.deploy(own, &words, words.len() - deploy.len(), ReleaseMode::StepsOfDeployCommand);
        }
        Some(vec![state.clone()])
    }
}

/// Translates the `arguments` of `swarm-plan diff --script` into a `docker stack deploy`. Returns the words up to
/// `deploy`, and those after it.
///
/// For `diff --script release.sh --context prod -c a.yml --stack shop`, these are `docker --context prod stack deploy`
/// and `--compose-file a.yml shop`.
fn docker_equivalent(arguments: &[String]) -> Option<(Vec<String>, Vec<String>)> {
    let with_value: Vec<_> = DIFF_OPTIONS_WITH_VALUE.split_whitespace().collect();
    let positional = positionals(arguments, &with_value);
    let (command, operands) = positional.split_first()?;
    // Copies each use of an option with its value, under the first of its spellings.
    let copy_option = |spellings: &[&str]| -> Vec<String> {
        let values = options(arguments, spellings).into_iter();
        values.flat_map(|it| [spellings[0].to_owned(), it]).collect()
    };

    let mut deploy = copy_option(&["--compose-file", "-c"]);
    // Only `diff --script` leads to a deploy, and without `-c`, it doesn't say which files are deployed.
    if *command != "diff" || deploy.is_empty() || options(arguments, &["--script"]).is_empty() {
        return None;
    }
    deploy.extend(copy_option(&["--resolve-image"]));
    let is_switch = |word: &&String| SHARED_SWITCHES.iter().any(|it| word.starts_with(it));
    deploy.extend(arguments.iter().filter(is_switch).cloned());
    // Docker takes the name of the stack as an operand.
    match options(arguments, &["--stack", "-s"]).pop() {
        Some(name) => deploy.push(name),
        None => deploy.extend(operands.iter().copied().cloned()),
    }

    let mut client = vec!["docker".to_owned()];
    client.extend(copy_option(&["--context"]));
    client.extend(copy_option(&["--host", "-H"]));
    client.extend(["stack", "deploy"].map(str::to_owned));
    Some((client, deploy))
}
