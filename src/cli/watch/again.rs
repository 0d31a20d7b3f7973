//! Writes the commands that the verdict suggests, so that they reach the swarm that was watched.

use swarm_plan_core::secret;
use swarm_plan_core::value::shell;

use crate::cli::swarm_args::Engine;
use crate::deploy::StackDeploy;

/// Returns `docker` with the options that select the Engine.
pub(super) fn docker(engine: &Engine) -> String {
    let mut words = vec!["docker".to_owned()];
    let config = engine.client.config.as_ref().map(|it| it.to_string_lossy().into_owned());
    for (option, value) in
        [("--config", &config), ("-H", &engine.host), ("--context", &engine.context)]
    {
        words.extend(value.iter().map(|it| format!("{option} {}", shell::word(it))));
    }
    words.extend(engine.client.tls.iter().map(|it| shell::word(it)));
    words.join(" ")
}

/// Returns the command that repeats a deploy: the one that was run, or else one for the stack files.
/// Returns `None` if it would show a secret, or if only a script or a tool can repeat the deploy.
pub(super) fn command(
    words: &[String],
    deploy: Option<&StackDeploy>,
    engine: &Engine,
    stack: &str,
) -> Option<String> {
    if !words.is_empty() {
        let quoted: Vec<String> = words.iter().map(|it| shell::word(it)).collect();
        return (!has_secret(words)).then(|| quoted.join(" "));
    }
    let deploy =
        deploy.filter(|it| it.script().is_none() && it.all_env_files().next().is_none())?;
    let files = deploy.files.iter().map(|it| format!("-c {}", shell::word(&it.to_string_lossy())));
    let files = files.collect::<Vec<_>>().join(" ");
    Some(format!("{} stack deploy {files} {}", docker(engine), shell::word(stack)))
}

fn has_secret(words: &[String]) -> bool {
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    let in_word =
        |it: &&str| !secret::suspects(it).is_empty() || !secret::in_commands(it).is_empty();
    words.iter().any(in_word) || secret::in_deployed_words(&words).iter().any(|it| !it.is_empty())
}
