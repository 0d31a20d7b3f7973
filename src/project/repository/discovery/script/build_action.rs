//! Reads the actions of GitHub that build an image.

use swarm_plan_core::yaml::Node;

use crate::repository::discovery::base::placeholder;
use crate::repository::discovery::builds::BuildCommand;
use crate::repository::discovery::interpreting::script_facts::ScriptFacts;
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::script::scalar;
use crate::repository::discovery::script::scope::replace_template_expressions;
use crate::repository::discovery::shell::ShellState;

#[derive(Clone, Copy)]
pub(super) enum DockerBuildAction {
    /// `docker/build-push-action`.
    Build,
    /// `docker/metadata-action`, which computes the tags for a later build.
    Metadata,
}

impl DockerBuildAction {
    /// Recognizes the value of `uses`.
    pub(super) fn named(uses: &str) -> Option<Self> {
        match uses.split('@').next()? {
            "docker/build-push-action" => Some(Self::Build),
            "docker/metadata-action" => Some(Self::Metadata),
            _ => None,
        }
    }

    /// Records the images of a GitHub step that uses `docker/build-push-action` or `docker/metadata-action`, so that
    /// rules can link the image of a service to its Dockerfile, and know whether it is pushed.
    ///
    /// `inputs` is the step's `with`. `turns` has the variables for each row of the job's matrix.
    pub(super) fn record(
        self,
        inputs: &Node,
        turns: &[ShellState],
        world: &DiscoveryFiles,
        facts: &mut ScriptFacts,
    ) {
        // `${{ github.repository }}` is `OWNER/NAME`. A checkout usually has that name, and `*` stands for the owner.
        let name = world.tree.root.file_name().unwrap_or_default().to_string_lossy();
        let repository = [("github.repository".to_owned(), format!("*/{name}"))];

        let input = |key: &str, state: &ShellState| {
            let text = replace_template_expressions(&scalar(inputs.get(key)?)?);
            Some(placeholder::bind(&state.resolve(&text, &facts.budget), &repository))
        };
        let images = |key: &str, state: &ShellState| -> Vec<String> {
            let list = placeholder::display_with_wildcards(&input(key, state).unwrap_or_default())
                .to_lowercase();
            list.split([',', '\n'])
                .map(str::trim)
                .filter(|it| !it.is_empty())
                .map(str::to_owned)
                .collect()
        };

        // `docker/metadata-action` builds nothing. It computes tags for a later step, so remember its images, with
        // any tag.
        if let Self::Metadata = self {
            let with_tags = |state: &ShellState| -> Vec<String> {
                images("images", state).iter().map(|it| format!("{it}:*")).collect()
            };
            return facts.builds.tag(turns.iter().map(with_tags).collect());
        }

        for (turn, state) in turns.iter().enumerate() {
            let images = images("tags", state);
            let arguments = input("build-args", state).unwrap_or_default();
            let command = BuildCommand {
                // Unknown tags are taken to be those of the metadata action.
                images: if images == ["*"] { facts.builds.tagged(turn) } else { images },
                context: input("context", state).unwrap_or_else(|| ".".to_owned()),
                file: input("file", state),
                target: input("target", state),
                arguments: arguments.lines().map(|it| it.trim().to_owned()).collect(),
                // An expression may be true, and `outputs` can push too, as with `type=registry`.
                pushes: input("push", state).is_some_and(|it| it != "false")
                    || inputs.get("outputs").is_some(),
            };
            facts.builds.build(&command, world, &[String::new()], Some(&facts.run));
        }
    }
}
