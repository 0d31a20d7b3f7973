//! Interprets the Docker commands that build an image, or bring it to a service.

use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml::{self, Entry, Node};

use crate::repository::discovery::base::yaml_nodes::entries;
use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::builds::BuildCommand;
use crate::repository::discovery::shell::client::DockerCall;
use crate::repository::discovery::shell::docker::{options, positionals, subcommand};
use crate::repository::discovery::shell::run::ShellInterpreter;
use crate::repository::discovery::shell::state::ShellState;

/// The options of `docker build` that take no value.
const SWITCHES: &[&str] = &[
    "--check",
    "--compress",
    "--force-rm",
    "--load",
    "--no-cache",
    "--pull",
    "--push",
    "--quiet",
    "--rm",
    "--squash",
    "-q",
];

impl ShellInterpreter<'_, '_> {
    /// Records the images that `docker compose build` leaves on this machine. Unless they are pushed later, other nodes
    /// cannot pull them.
    ///
    /// `files` are the Compose files, and `words` are the arguments after `build`, which can select services.
    pub(super) fn record_compose_build(
        &mut self,
        state: &ShellState,
        files: &[String],
        words: &[String],
    ) {
        // Documentation proves nothing, and an unknown word might be `--push`.
        if self.facts.is_example
            || words.iter().any(|it| it == "--push" || !placeholder::is_known(it))
        {
            return;
        }

        let selected_services = positionals(
            words,
            &["--build-arg", "--builder", "--progress", "--ssh", "-m", "--memory"],
        );
        for file in files {
            // A file without the word `build` is not worth parsing.
            let text = self.text(state, file).filter(|it| it.contains("build")).unwrap_or_default();
            let root = yaml::parse(SourceId::default(), &text).root;

            for Entry { key, node } in entries(root.get("services")) {
                let is_wanted =
                    selected_services.is_empty() || selected_services.contains(&&key.text);
                let Some(image) = built_image(node).filter(|_| is_wanted) else { continue };
                let facts = &mut *self.facts;
                // Only an image without variables is recorded under its exact name. `shop:${TAG}` can still be matched
                // as `shop:*`, but with a variable before the tag, it is unknown which image is built.
                let pattern = match image.split_once('$') {
                    None => {
                        facts.builds.build_locally(&facts.run, image);
                        image.to_owned()
                    }
                    Some((start, _)) if start.contains(':') => format!("{start}*"),
                    Some(_) => continue,
                };
                let target = DockerCall::read(state, &[]).aimed().run_state.target();
                facts.builds.undistributed.build(&facts.run, pattern, target);
            }
        }
    }

    /// Records a command that builds or pushes an image, or updates a service.
    ///
    /// Rules use these facts to tell, for example, that an image is built but never pushed. `words` is the whole
    /// command. `subcommand` finds a pair of words in it, such as `image push`, and returns the index after them.
    pub(super) fn record_images(&mut self, state: &ShellState, words: &[String]) {
        let facts = &mut *self.facts;
        if let Some(start) = subcommand(words, &["docker", "buildx", "image"], &["build"]) {
            // `run` identifies the script or CI job. A build in documentation belongs to none.
            let run = (!facts.is_example).then_some(facts.run.as_str());
            let command = build_command(&words[start..]);
            facts.builds.build(&command, self.repository_files, &state.folders, run);

            let Some(run) = run.filter(|_| !command.pushes) else { return };
            let target = DockerCall::read(state, &words[..start]).aimed().run_state.target();
            for image in command.images.iter().map(|it| placeholder::display_with_wildcards(it)) {
                facts.builds.undistributed.build(run, image, target.clone());
            }
        } else if let Some(start) = subcommand(words, &["docker", "image"], &["push"]) {
            for image in positionals(&words[start..], &["--platform"]) {
                facts.builds.push(image);
            }
        } else if let Some(start) = subcommand(words, &["service"], &["update", "rm", "scale"]) {
            for word in positionals(&words[start..], &["--image"]) {
                // In `docker service scale web=3`, the name precedes the `=`.
                facts.builds.update(&facts.run, word.split('=').next().unwrap_or_default());
            }
        } else if words.iter().any(|it| path::name(it).ends_with("compose"))
            && words.iter().any(|it| it == "push")
        {
            // `docker compose push` might push any image.
            facts.builds.push("*");
        }
    }
}

/// Returns the image of a service that has a `build` key, as it is written.
fn built_image(service: &Node) -> Option<&str> {
    service.get("build")?;
    service.get("image").and_then(Node::as_text)
}

/// Reads the arguments of `docker build`. If they might push the image, it counts as pushed, so that it is not wrongly
/// reported as missing from the registry.
fn build_command(words: &[String]) -> BuildCommand {
    // An option without `=` is assumed to take the next word as its value, unless it is a known switch.
    let takes_value =
        |it: &&str| it.starts_with('-') && !it.contains('=') && !SWITCHES.contains(it);
    let with_value: Vec<&str> = words.iter().map(String::as_str).filter(takes_value).collect();

    // The build has one context, so a further word, as in `docker build $FLAGS .`, is taken to hold options. The
    // context is the last word that is known, or has a default.
    let mut paths = positionals(words, &with_value);
    let has_unknown_options = paths.len() > 1;
    paths.retain(|it| placeholder::settled(it).is_some());

    BuildCommand {
        images: options(words, &["-t", "--tag"]),
        context: paths.pop().map_or_else(placeholder::unknown, Clone::clone),
        file: options(words, &["-f", "--file"]).pop(),
        target: options(words, &["--target"]).pop(),
        arguments: options(words, &["--build-arg"]),
        // Any `--output` counts, because `type=registry` pushes too.
        pushes: has_unknown_options
            || words.iter().any(|it| it.starts_with("--push"))
            || !options(words, &["-o", "--output"]).is_empty(),
    }
}
