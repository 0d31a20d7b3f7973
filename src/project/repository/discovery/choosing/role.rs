//! Decides what a file is for: a swarm, a developer's machine, Compose, or nothing any more.

use std::collections::BTreeSet;

use swarm_plan_core::stack::nodes::NodeSigns;
use swarm_plan_lint::deploy_tools::Tool;

use crate::repository::discovery::base::deploy_facts::{DeployEvidence, DeployFacts};
use crate::repository::discovery::base::name_words::{
    EnvironmentKinds, GENERIC, split_lowercase_words, stem_words,
};
use crate::repository::discovery::base::path;
use crate::repository::discovery::base::purpose::{
    PathWordMeaning, is_named_for_swarm, is_retired, is_test, means,
};
use crate::repository::discovery::base::route::DeployRoute;
use crate::repository::discovery::base::script_format::{
    ScriptFile, ScriptFormat, detect_script_format,
};
use crate::repository::discovery::base::stack_definition::StackDefinition;
use crate::repository::discovery::choosing::heuristics::{
    RepositoryContext, is_called_stack, is_sample,
};
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::reading::stack_file::StackFile;

/// What a file with services is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FileRole {
    /// It is for a swarm, whether a command, a person or a UI deploys it.
    Deployed,
    /// It is for a swarm of one node on a developer's machine.
    Development,
    Retired,
    Compose,
}

impl FileRole {
    /// Returns what a file is for, provided that no command deploys it.
    pub(crate) fn of_file(
        world: &DiscoveryFiles,
        file: &str,
        summary: &StackFile,
        context: &RepositoryContext,
    ) -> Self {
        // A directory name such as `archive` doesn't count if a deployed stack is there. The file's name always does.
        let is_beside_deployed_stack = context.folders.contains(path::folder(file));
        if (is_retired(file) && !is_beside_deployed_stack) || is_retired(path::name(file)) {
            Self::Retired
        } else if is_for_compose(world, file, summary, context) {
            Self::Compose
        } else {
            Self::of_path(file, context.has_production)
        }
    }

    /// Decides whether a checked stack is for a real swarm or for a developer's machine. One that a pipeline or a tool
    /// deploys, or whose command names a target, is taken to be for a real swarm. Otherwise its paths decide.
    fn of_stack(stack: &StackDefinition, facts: &DeployFacts, has_production: bool) -> Self {
        let is_remote = |route: &DeployRoute| {
            // `run` starts with the path of the script, as in `Makefile deploy` or `deploy.py:12`.
            let script = route.run.split([' ', ':']).next().unwrap_or_default();
            // A script in YAML, such as a pipeline or a playbook, counts as remote. A Taskfile is run like a Makefile.
            let is_task = path::name(script).to_ascii_lowercase().starts_with("taskfile");
            route.target.is_given()
                || (detect_script_format(script) == Some(ScriptFormat::Yaml) && !is_task)
        };
        let is_local = facts.method.tool.is_none_or(|it| it == Tool::Docker)
            && !facts.routes.iter().any(is_remote);
        if !is_local || stack.files.iter().any(|it| is_for_production(it)) {
            return Self::Deployed;
        }

        // Environments can share a base file, so the last file decides, as in `-c stack.yml -c stack.dev.yml`.
        stack.files.last().map_or(Self::Deployed, |it| Self::of_path(it, has_production))
    }

    /// Returns the role that the path of a stack file shows. Only in a repository that `has_production` is
    /// `dev/` or `dev.yml` an environment. Elsewhere, it often has tools for developers.
    fn of_path(file: &str, has_production: bool) -> Self {
        let is_word = |it: &str| means(it, PathWordMeaning::Workstation);
        let name = stem_words(file);
        let has_suffix = matches!(&name[..], [_, .., last] if is_word(last));
        let mut own = name.iter().filter(|it| !GENERIC.contains(&it.as_str()));
        let is_whole_name = own.next().is_some_and(|it| is_word(it)) && own.next().is_none();
        let is_environment =
            has_production && (is_whole_name || path::folder(file).split('/').any(is_word));
        if has_suffix || is_environment || is_clearly_local(file) {
            Self::Development
        } else {
            Self::Deployed
        }
    }
}

/// Whether a path can only mean a developer's machine, as `local-stack.yml`, `local/stack.yml` and
/// `stack.dev.db.yml` do. `local-ai.yml` and `dev/gitea.yml` can be for a server.
fn is_clearly_local(file: &str) -> bool {
    let is_workstation = |word: &str| means(word, PathWordMeaning::Workstation);
    let only_says_local = |words: Vec<String>| {
        words.iter().any(|it| it.starts_with("local"))
            && words.iter().all(|it| is_workstation(it) || GENERIC.contains(&it.as_str()))
    };

    path::name(file).split('.').skip(1).any(is_workstation)
        || only_says_local(stem_words(file))
        || only_says_local(split_lowercase_words(path::name(path::folder(file))))
}

/// Whether the path of a file names production or staging.
pub(crate) fn is_for_production(file: &str) -> bool {
    EnvironmentKinds::named_in([file]).has_servers()
}

/// Whether a file is called like `stack.yml` and has a `deploy` key, so that a key of Compose in it is a mistake.
pub(crate) fn is_stack_by_name(file: &str, summary: &StackFile) -> bool {
    summary.has_deploy && is_called_stack(file)
}

/// Whether a file has something that means nothing to Compose, or is named for a swarm. Compose also reads
/// `replicas` and `configs`.
pub(crate) fn needs_swarm(file: &str, summary: &StackFile) -> bool {
    summary.is_for_swarm
        || summary.has_swarm_object
        || !summary.comments.is_empty()
        || is_named_for_swarm(file)
}

/// Whether a file that no command deploys is meant for `docker compose` rather than for Swarm.
fn is_for_compose(
    world: &DiscoveryFiles,
    file: &str,
    summary: &StackFile,
    context: &RepositoryContext,
) -> bool {
    // A script that starts the file with Compose settles it.
    let started = context.started.get(file);
    if started == Some(&DeployEvidence::Deployed) {
        return true;
    }

    // `compose.local.yml` is for a developer's machine even if it has Swarm's keys. Only a deploy command in its
    // comments, or a name such as `stack.local.yml`, overrules that.
    let has_deploy_comment = !summary.comments.is_empty();
    if path::name(file).contains(".local.") && !has_deploy_comment && !is_named_for_swarm(file) {
        return true;
    }

    // Swarm cannot run a service that has only `build`, so that suggests local use. In a file that is clearly meant as
    // a stack, it is a mistake to report instead. *Signs* are hints of Swarm, such as an overlay network.
    let has_several_signs = summary.signs > 1;
    let is_among_stacks =
        has_several_signs && path::folder(file).split('/').any(|it| it == "stacks");
    let builds_locally = summary.builds && !is_among_stacks && !is_stack_by_name(file, summary);
    // A word such as `dev` in the name suggests local use too. Strong evidence for Swarm overrules both hints.
    let is_local =
        builds_locally || stem_words(file).iter().any(|it| means(it, PathWordMeaning::Local));
    let suggests_swarm = || summary.is_for_swarm || (is_named_for_swarm(file) && has_several_signs);
    if is_local && !suggests_swarm() {
        return true;
    }

    // A document or a comment may start the file with Compose, or it may ask for a GPU as only Compose can. These
    // hints count only if nothing in the file or its name needs a swarm.
    let is_documented = started.is_some() || context.instructed.contains(file);
    !needs_swarm(file, summary) && (is_documented || reserves_gpu(&world.stack_text(file)))
}

/// Whether a service in the YAML `text` asks for a GPU in a way that only Compose has, such as `runtime: nvidia`,
/// `gpus: all` or `capabilities: [gpu]`.
fn reserves_gpu(text: &str) -> bool {
    if !text.contains("gpu") && !text.contains("nvidia") {
        return false;
    }

    let is_request = |pair: &[String]| {
        matches!(
            (&*pair[0], &*pair[1]),
            ("driver" | "runtime", "nvidia") | ("capabilities", "gpu") | ("gpus", "all")
        )
    };
    text.lines().any(|line| {
        let line = split_lowercase_words(line.split('#').next().unwrap_or_default());
        // The list of capabilities can also have `- gpu` on a line of its own.
        line.windows(2).any(is_request) || (line == ["gpu"] && text.contains("capabilities:"))
    })
}

/// What a repository shows about the nodes of each of its environments.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct NodesByEnvironment {
    /// The environments of each file that shows a second node.
    with_second_node: BTreeSet<EnvironmentKinds>,
    has_production: bool,
}

impl NodesByEnvironment {
    /// Finds the environments, such as `staging`, whose swarm seems to have more than one node. A stack file can show
    /// that, and so can a script with `docker swarm join`. The path of each such file gives its environment.
    pub(crate) fn new(
        world: &DiscoveryFiles,
        scripts: &[&ScriptFile],
        context: &RepositoryContext,
    ) -> Self {
        let has_production = context.has_production;
        // Skip what may not describe a real swarm: stack files that are samples, retired or for development, and
        // scripts that are documents or tests.
        let stacks = world.stack_files.iter().filter(|(file, summary)| {
            let is_in_use = || !is_retired(file) || context.folders.contains(path::folder(file));
            let is_deployed = || FileRole::of_path(file, has_production) == FileRole::Deployed;
            let is_real = || !is_sample(file, summary, context);
            summary.shows_second_node && is_real() && is_in_use() && is_deployed()
        });
        let joining = scripts.iter().filter(|script| {
            script.kind != ScriptFormat::Document
                && script.text.contains("swarm join")
                && !is_test(&script.path)
        });

        let files = stacks.map(|(file, _)| file).chain(joining.map(|it| &it.path));
        Self {
            with_second_node: files.map(|it| EnvironmentKinds::named_in([it])).collect(),
            has_production,
        }
    }

    /// Returns the signs that apply to one stack.
    pub(crate) fn signs(&self, stack: &StackDefinition, facts: &DeployFacts) -> NodeSigns {
        let is_for_development =
            FileRole::of_stack(stack, facts, self.has_production) == FileRole::Development;
        let targets: Vec<_> = facts.routes.iter().filter_map(DeployRoute::destination).collect();
        let own = EnvironmentKinds::named_in(stack.files.iter().chain(&stack.name).chain(&targets));

        NodeSigns {
            has_second_node: !is_for_development
                && self.with_second_node.iter().any(|it| !it.differs_from(own)),
            is_for_development,
            is_complete: true,
            ..NodeSigns::default()
        }
    }
}
