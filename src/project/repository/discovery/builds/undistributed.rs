//! Finds the images that a deploy builds, and that no later command can bring to another node.

use crate::repository::discovery::base::route::{DeployRoute, DeployTarget};
use crate::repository::discovery::builds::add;
use crate::repository::discovery::interpreting::programs::ProgramAction;

/// The builds without a push, after which their run has done nothing that may distribute an image.
#[derive(Debug, Default)]
pub(in crate::repository::discovery) struct UndistributedImages(Vec<LocalBuild>);

#[derive(Clone, Debug, PartialEq)]
struct LocalBuild {
    run: String,
    /// The name and the tag, with `*` for each unknown part.
    image: String,
    /// The daemon that builds it.
    target: DeployTarget,
}

impl UndistributedImages {
    /// Records that a `run` builds an image with the daemon at `target`.
    pub(in crate::repository::discovery) fn build(
        &mut self,
        run: &str,
        image: String,
        target: DeployTarget,
    ) {
        add(&mut self.0, LocalBuild { run: run.to_owned(), image, target });
    }

    /// Records a later step of a `run`. `program` can also be an action of GitHub, without its version.
    pub(in crate::repository::discovery) fn follow_with(
        &mut self,
        run: &str,
        program: &str,
        arguments: &[String],
    ) {
        if !self.0.is_empty() && may_distribute(program, arguments) {
            self.0.retain(|it| it.run != run);
        }
    }

    pub(super) fn extend(&mut self, other: &Self) {
        other.0.iter().for_each(|it| add(&mut self.0, it.clone()));
    }

    /// Returns the images that one of the `routes` builds only with the daemon that it deploys to.
    pub(super) fn of(&self, routes: &[DeployRoute]) -> Vec<String> {
        let mut images = Vec::new();
        for route in routes {
            let builds = self.0.iter().filter(|it| it.run == route.run);
            let (here, elsewhere): (Vec<_>, Vec<_>) =
                builds.partition(|it| it.target == route.target);
            let only_here =
                here.into_iter().filter(|own| elsewhere.iter().all(|it| it.image != own.image));
            only_here.for_each(|it| add(&mut images, it.image.clone()));
        }
        images
    }
}

/// Whether a command that follows an image's build might copy that image to another node, as `docker save` can. If so,
/// the image is not reported as missing there.
fn may_distribute(program: &str, arguments: &[String]) -> bool {
    const HARMLESS: [&str; 6] = ["date", "false", "hostname", "pwd", "sleep", "wait"];
    // `docker run` starts a container that can do anything, and `pussh` is a plugin that copies an image over SSH.
    const OF_DOCKER: [&str; 4] = ["load", "pussh", "run", "save"];

    let has = |words: &[&str]| arguments.iter().any(|it| words.contains(&it.as_str()));
    match ProgramAction::of(program) {
        ProgramAction::Docker => {
            // A global option can select another daemon, as in `docker -H ssh://worker build`.
            let has_global_option = arguments.first().is_some_and(|it| it.starts_with('-'));
            has(&OF_DOCKER) || (has_global_option && has(&["build", "push"]))
        }
        // An unknown program can do anything. The name is empty for a CI step that uses no action.
        ProgramAction::Unknown => !program.is_empty() && !HARMLESS.contains(&program),
        // These run other code, as `python`, `ssh` and `make` do.
        ProgramAction::Interprets
        | ProgramAction::RunsRemotely
        | ProgramAction::RunsTargets(_)
        | ProgramAction::RunsTool => true,
        _ => false,
    }
}
