//! Writes the command that repeats a watched deploy.

use swarm_plan_core::secret;
use swarm_plan_lint::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use swarm_plan_project::deploy::StackDeploy;

/// Returns the command that repeats a deploy: the `words` that `watch` ran, or else a plain `docker stack deploy`.
/// Returns `None` if it would show a secret or wait for its input, or if only a script or a tool can repeat the deploy.
pub(super) fn command(
    swarm: &SwarmSelection,
    words: &[String],
    deploy: Option<&StackDeploy>,
    stack: &str,
) -> Option<String> {
    if !words.is_empty() {
        // As in `docker stack deploy -c - shop` or `--compose-file=-`.
        let reads_input = words.iter().any(|it| it == "-" || it.ends_with("=-"));
        return (!reads_input && !has_secret(words))
            .then(|| SuggestedCommand::local("").words(words).into());
    }

    // A plain `docker stack deploy` would skip whatever else a script does, and would not load the env files.
    let deploy =
        deploy.filter(|it| it.script().is_none() && it.all_env_files().next().is_none())?;
    let command = SuggestedCommand::deploy(swarm, deploy.flags()).stack_files(&deploy.source.files);
    Some(command.argument(stack).into())
}

fn has_secret(words: &[String]) -> bool {
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    let in_word =
        |it: &&str| !secret::suspects(it).is_empty() || !secret::in_commands(it).is_empty();
    words.iter().any(in_word) || secret::in_deployed_words(&words).iter().any(|it| !it.is_empty())
}
