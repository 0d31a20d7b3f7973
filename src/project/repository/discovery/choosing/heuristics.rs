//! Heuristics for files that no deploy command names: which are stacks anyway, and why the others
//! are skipped.
//!
//! A file needs no heuristic if the settings or the command line name it, or if a deploy command
//! does and it isn't excluded. Any other file is skipped if it looks like a sample, a vendored or old
//! copy, or a file for Compose. Otherwise, its name, location and content decide:
//!
//! - A file with Swarm's keys, such as `deploy.placement`, is a stack. So is one named `stack.yml`,
//!   even if it holds JSON or links to another file in the repository.
//! - A file without Swarm's keys is a stack if most of the files around it have them, unless it is
//!   meant for Compose.
//! - A file with `core` or `base` in its name can complete its neighbors, unless it is deployed
//!   alone. In a partial stack, an undeclared network is no error, because the other file might
//!   declare it. An invalid constraint still is, because Docker only appends constraints.
//! - A base file for `extends` is no stack if it leaves the image to the file that extends it, or has
//!   a name such as `common.yml`.
//! - A file with `!reset` or `!override` is an override that Compose merges, unless a command or an
//!   entry of the settings gives it straight to Docker (see the rule `merge-tag-ignored`).

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashSet;
use swarm_plan_core::source::SourceId;
use swarm_plan_core::stack::loader::ComposeUse;
use swarm_plan_core::yaml::{self, Node};
use swarm_plan_lint::deploy_tools::compose::DEFAULT_FILES;

use crate::repository::discovery::base::deploy_facts::DeployEvidence;
use crate::repository::discovery::base::name_words::stem_words;
use crate::repository::discovery::base::path::{self, without_template_ending};
use crate::repository::discovery::base::purpose::{
    PathPurposes, PathWordMeaning, is_vendored, means,
};
use crate::repository::discovery::base::stack_definition::{
    ExcludedStackFile, Origin, Reason, StackDefinition,
};
use crate::repository::discovery::base::yaml_nodes::{entries, is_true};
use crate::repository::discovery::choosing::role::{FileRole, needs_swarm};
use crate::repository::discovery::choosing::siblings::prefix_neighbor;
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::reading::service_comparison::{
    has_most_services_of, is_override,
};
use crate::repository::discovery::reading::stack_file::{StackFile, has_merge_tags};
use crate::repository::disk::discover::{Kind, kind_of};

/// The facts about the repository that the heuristics use.
#[derive(Default)]
pub(crate) struct RepositoryContext {
    /// The directories that contain a deployed stack file.
    pub folders: BTreeSet<String>,
    /// The files that need no sign of Swarm, because most of their siblings have one.
    pub(crate) among_stacks: BTreeSet<String>,
    /// Files that Compose starts, each with whether a script does so or a document describes it.
    pub started: BTreeMap<String, DeployEvidence>,
    /// Files that a document or a comment starts with Compose.
    pub(crate) instructed: BTreeSet<String>,
    /// Whether the path of a stack file names production or staging.
    pub(crate) has_production: bool,
    pub(crate) purposes: PathPurposes,
    /// Whether no deploy command was resolved to a stack.
    pub(crate) nothing_deployed: bool,
}

/// Decides whether a Compose-style `file` that no deploy command names is checked as a stack. Returns the reason to
/// skip it, or `None` if it looks like a stack.
///
/// The reasons to skip come first, so `examples/stack.yml` normally counts as a sample even if it has Swarm's keys.
/// `stack_file` summarizes the content of the file.
pub(crate) fn skip_reason(
    world: &DiscoveryFiles,
    file: &str,
    stack_file: &StackFile,
    context: &RepositoryContext,
) -> Option<Reason> {
    if is_skipped_template(file, stack_file, context) {
        return Some(Reason::Template);
    }

    if is_sample(file, stack_file, context) {
        return Some(Reason::Sample);
    }
    // A retired file is skipped like a sample. One for development may still be a stack, unless it is for Compose.
    match FileRole::of_file(world, file, stack_file, context) {
        FileRole::Retired => return Some(Reason::Sample),
        FileRole::Compose => return Some(Reason::Development),
        FileRole::Deployed | FileRole::Development => {}
    }

    let name = path::name(file).to_ascii_lowercase();
    let is_named_override = name.split(|it: char| !it.is_alphanumeric()).any(|it| it == "override");
    // A file is partial if a service has no image, so that another file must supply it.
    if is_named_override || (stack_file.is_partial && is_override(world, file)) {
        return Some(Reason::Override);
    }

    // Signs are hints of Swarm, such as `deploy.placement` or an overlay network.
    if has_enough_signs(world, file, stack_file, context) {
        return None;
    }
    Some(if stack_file.is_unreadable { Reason::Unreadable } else { Reason::NoSign })
}

/// Whether a file is skipped as a template. One that can be parsed is checked, but only if it is clearly a stack.
fn is_skipped_template(file: &str, stack_file: &StackFile, context: &RepositoryContext) -> bool {
    if stack_file.is_template {
        return true;
    }
    if !stack_file.needs_marks && without_template_ending(file) == file {
        return false;
    }

    let is_stack = stack_file.is_for_swarm || is_called_stack(file);
    !is_stack || is_sample(file, stack_file, context)
}

/// Whether the content, the name or the directory of a file shows that it is a stack. *Signs* are hints of Swarm in its
/// content, such as an overlay network or an external secret.
fn has_enough_signs(
    world: &DiscoveryFiles,
    file: &str,
    stack_file: &StackFile,
    context: &RepositoryContext,
) -> bool {
    // Require more evidence if the repository has deployed stacks but none in this directory.
    let folder = path::folder(file);
    let is_likely_place = context.folders.contains(folder)
        || context.folders.is_empty()
        || path::name(folder) == "stacks";
    let needed_signs = if is_likely_place { 1 } else { 2 };

    // Each of these is enough alone: a key that only Swarm reads, a name such as `stack.yml`, or siblings that are
    // mostly stacks.
    if stack_file.is_for_swarm || is_called_stack(file) || context.among_stacks.contains(file) {
        return true;
    }

    // An external secret or config that no service uses is a false sign, because Compose accepts it too.
    let false_signs =
        || if stack_file.has_swarm_object { unused_external_objects(world, file) } else { 0 };
    // Counting the false signs parses the file, so the first comparison avoids that if there are too few anyway.
    stack_file.signs >= needed_signs && stack_file.signs >= needed_signs + false_signs()
}

/// Counts the external secrets and configs of a file that none of its services uses.
fn unused_external_objects(world: &DiscoveryFiles, file: &str) -> usize {
    let root = yaml::parse(SourceId::default(), &world.stack_text(file)).root;
    let unused = |kind: &str| {
        let services = entries(root.get("services")).iter();
        let references = services.filter_map(|it| it.node.get(kind)?.as_list()).flatten();
        let used: Vec<&str> =
            references.filter_map(|it| it.get("source").unwrap_or(it).as_text()).collect();

        let objects = entries(root.get(kind)).iter();
        let external = objects.filter(|it| is_true(it.node.get("external")));
        external.filter(|it| !used.contains(&it.key.text.as_str())).count()
    };
    unused("secrets") + unused("configs")
}

/// Returns whether the path of a file shows that it is a sample, a test or a copy.
pub(crate) fn is_sample(file: &str, stack_file: &StackFile, context: &RepositoryContext) -> bool {
    let folder = path::folder(file);
    let name = path::name(file).to_ascii_lowercase();
    let is_beside_deployed_stack = context.folders.contains(folder);
    let is_among_stacks = folder.split('/').any(|it| it == "stacks");

    // `stacks/docs` and `stacks/backup` are stacks of those names.
    let is_stack_name = |it: &str| is_among_stacks && matches!(it, "docs" | "backup");
    // `purposes` exempts a word such as `test` if the repository deploys to an environment of that name.
    let is_sample = |word: &str| {
        (context.purposes.shows(word, PathWordMeaning::SampleDirectory) && !is_stack_name(word))
            || word.starts_with("legacy")
    };
    // A hidden file or directory is skipped, unless the file has a key that only Swarm reads, as it can in `.deploy`.
    // Even then, a name such as `.stack_tests` rules it out.
    let is_hidden = |part: &str| {
        part.starts_with('.')
            && (!stack_file.is_for_swarm || part.split(['.', '_', '-']).any(is_sample))
    };

    // A directory such as `examples` in the path doesn't count if a command deploys a file beside this one.
    let is_in_sample_directory = || {
        !is_beside_deployed_stack && folder.split('/').any(|it| is_sample(&it.to_ascii_lowercase()))
    };
    let has_sample_name = || {
        let mut words = name.split(|it: char| !it.is_alphanumeric());
        words.any(|it| means(it, PathWordMeaning::SampleFile))
    };

    is_vendored(file)
        || file.split('/').any(is_hidden)
        || is_in_sample_directory()
        || has_sample_name()
}

/// Returns whether Compose runs the files of a stack too.
pub(crate) fn compose_use(stack: &StackDefinition, context: &RepositoryContext) -> ComposeUse {
    if stack.files.iter().any(|it| context.started.contains_key(it)) {
        ComposeUse::Known
    } else if stack.from == Origin::Look && !stack.files.iter().any(|it| is_called_stack(it)) {
        ComposeUse::Possible
    } else {
        ComposeUse::No
    }
}

/// Returns whether a file's name suggests that it is a Swarm stack.
pub(crate) fn is_called_stack(file: &str) -> bool {
    kind_of(path::name(without_template_ending(file)).as_ref()) == Some(Kind::Stack)
}

/// Guesses the stacks among `files` that no deploy command names. Returns those stacks, and the files that are skipped.
/// Each file comes with the result of `skip_reason`.
///
/// An override such as `stack.prod.yml` is combined with the base that its name suggests, `stack.yml`. If no command
/// names a file for Swarm or for Compose, and every file would be skipped, weaker evidence is accepted.
pub(crate) fn stacks(
    world: &DiscoveryFiles,
    files: Vec<(&String, Option<Reason>)>,
    context: &RepositoryContext,
) -> (Vec<StackDefinition>, Vec<ExcludedStackFile>) {
    let certain: Vec<&String> =
        files.iter().filter(|(_, reason)| reason.is_none()).map(|(file, _)| *file).collect();
    let is_last_resort =
        context.nothing_deployed && context.instructed.is_empty() && certain.is_empty();
    let guesser = Guesser { world, context, certain, is_last_resort, networks: OnceCell::new() };

    let mut file_lists = Vec::new();
    let mut left_out = Vec::new();
    for (file, reason) in files {
        match guesser.stack_of(file, reason) {
            Ok(files) => file_lists.push(files),
            Err(reason) => left_out.push(ExcludedStackFile { path: file.clone(), reason }),
        }
    }

    // A base is checked together with its overlays, so it is neither a stack of its own nor skipped.
    let bases: FxHashSet<String> =
        file_lists.iter().filter(|it| it.len() > 1).map(|it| it[0].clone()).collect();
    file_lists.retain(|it| it.len() > 1 || !bases.contains(&it[0]));
    left_out.retain(|it| !bases.contains(&it.path));

    let stacks =
        file_lists.into_iter().map(|files| StackDefinition { files, ..StackDefinition::default() });
    (stacks.collect(), left_out)
}

/// Reconsiders the reason to skip a file, with the knowledge of all other files.
struct Guesser<'a, 't> {
    world: &'a DiscoveryFiles<'t>,
    context: &'a RepositoryContext,
    /// The files for which there is no reason to skip them.
    certain: Vec<&'a String>,
    /// Whether the repository would have no stack without weaker evidence.
    is_last_resort: bool,
    /// The external networks of the `certain` files.
    networks: OnceCell<BTreeSet<String>>,
}

impl Guesser<'_, '_> {
    /// Returns the files of the stack that ends with `file`, or the reason why there is none.
    ///
    /// `reason` is the result of `skip_reason`, which the other files can overrule. For example, a `stack.prod.yml`
    /// that only sets `deploy` keys is no stack by itself, but forms one with `stack.yml`.
    fn stack_of(&self, file: &str, reason: Option<Reason>) -> Result<Vec<String>, Reason> {
        if let Some(base) = self.base_of_tagged_overlay(file, reason.as_ref()) {
            return Ok(vec![base, file.to_owned()]);
        }

        let summary = self.world.stack_files.get(file);
        let sibling = base(self.world, file);
        // `sibling` is the base that the name suggests, such as `stack.yml` for `stack.prod.yml`. A file that is named
        // like a stack and has no such sibling is a stack with a missing image, not an overlay.
        let is_alone = sibling.is_none() && is_called_stack(file);
        // The sibling counts as the base only if no service in this file has an image or a build.
        let base =
            sibling.filter(|_| reason.is_some() && summary.is_some_and(|it| it.lacks_images));

        // An override of a file that is run with Compose is for development too, unless it needs a swarm.
        let extends_compose = base.as_ref().is_some_and(|it| self.is_for_compose(it));
        if extends_compose && !summary.is_some_and(|it| needs_swarm(file, it)) {
            return Err(Reason::Development);
        }

        if let Some(reason) = reason {
            // Signs are hints of Swarm, such as `deploy.placement`. `is_last_resort` means that the repository would
            // otherwise have no stack.
            let has_signs = summary.is_some_and(|it| it.signs > 0);
            let has_deploy = summary.is_some_and(|it| it.has_deploy);
            let is_stack_anyway = match reason {
                // An override counts if it is alone, if it adds `deploy` keys or signs to its base, or if it has signs
                // and there is no other stack. A name such as `compose.override.yml` rules that out, because Compose
                // loads it automatically, which suggests local use.
                Reason::Override if !path::name(file).contains(".override.") => {
                    let adapts_base = base.is_some() && (has_signs || has_deploy);
                    let is_best_guess = has_signs && self.is_last_resort;
                    is_alone || adapts_base || is_best_guess
                }
                // Compose reads `deploy` too, so that key counts only as a last resort, or if the file shares an
                // external network with a certain stack.
                Reason::NoSign => has_deploy && (self.is_last_resort || self.joins_a_stack(file)),
                _ => false,
            };
            if !is_stack_anyway {
                return Err(reason);
            }
        }

        Ok(base.into_iter().chain([file.to_owned()]).collect())
    }

    /// If `file` is an overlay that adapts another file for Swarm with `!reset` or `!override`, returns that base, such
    /// as `compose.yml` for `compose.swarm.yml`. The overlay may have images itself.
    ///
    /// `reason` is why the file would be skipped if it were judged alone, or `None` if it looks like a stack.
    fn base_of_tagged_overlay(&self, file: &str, reason: Option<&Reason>) -> Option<String> {
        let summary = self.world.stack_files.get(file)?;
        // Compose is known to start the file, or its name has a word such as `override` or `dev`.
        let is_local = self.context.started.contains_key(file)
            || stem_words(file)
                .iter()
                .any(|it| it == "override" || means(it, PathWordMeaning::Local));
        let is_for_swarm = match reason {
            None => true,
            // An overlay can get these reasons wrongly. For example, `build: !reset null` looks like a local build.
            Some(Reason::Override | Reason::NoSign | Reason::Development) => {
                !is_local && (summary.signs > 0 || needs_swarm(file, summary))
            }
            Some(_) => false,
        };
        if !is_for_swarm || !has_merge_tags(&self.world.stack_text(file)) {
            return None;
        }

        let exists = |it: &str| it != file && self.world.stack_files.contains_key(it);
        let mut defaults = DEFAULT_FILES.iter().map(|it| path::join(path::folder(file), it));
        // Prefer a base whose name starts that of the overlay. Otherwise, try default names such as `compose.yml`.
        prefix_neighbor(file, exists).or_else(|| {
            defaults.find(|it| exists(it) && has_most_services_of(self.world, it, file))
        })
    }

    /// Whether the instructions start a file with Compose, and nothing suggests that it is a stack.
    fn is_for_compose(&self, file: &String) -> bool {
        self.context.nothing_deployed
            && self.context.instructed.contains(file)
            && !self.certain.contains(&file)
    }

    /// Whether a file shares an external network with one of the certain stacks.
    fn joins_a_stack(&self, file: &str) -> bool {
        let all = || self.certain.iter().flat_map(|it| external_networks(self.world, it)).collect();
        external_networks(self.world, file)
            .iter()
            .any(|it| self.networks.get_or_init(all).contains(it))
    }
}

/// Returns the names of the external networks that a file declares.
fn external_networks(world: &DiscoveryFiles, file: &str) -> Vec<String> {
    let root =
        yaml::parse(SourceId::default(), &world.tree.text_to_guess(file).unwrap_or_default()).root;
    let networks = root.get("networks").and_then(Node::as_map).map_or(&[][..], |it| &it.entries);
    let external = networks.iter().filter(|it| it.node.get("external").is_some());
    external
        .map(|it| it.node.get("name").and_then(Node::as_text).unwrap_or(&it.key.text).to_owned())
        .collect()
}

/// Returns the base file that an overlay's name suggests, such as `docker-compose.yml` for
/// `docker-compose.prod.yml`.
fn base(world: &DiscoveryFiles, file: &str) -> Option<String> {
    let name = path::name(file);
    let (base, rest) = name.split_once('.')?;
    if !rest.contains('.')
        || !["compose", "docker-compose", "docker-stack", "stack"].contains(&base)
    {
        return None;
    }
    let sibling = ["yml", "yaml"].map(|it| path::join(path::folder(file), &format!("{base}.{it}")));
    sibling.into_iter().find(|candidate| {
        world.stack_files.get(candidate).is_some_and(|summary| summary.has_services)
    })
}
