//! Decides whether a deploy might use a file that belongs to no stack.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml::{self, Node};
use swarm_plan_lint::analysis::gaps::GapWeight;

use crate::repository::discovery::base::deploy_facts::DeployEvidence;
use crate::repository::discovery::base::purpose::{
    PathWordMeaning, is_named_for_swarm, is_retired, means,
};
use crate::repository::discovery::base::stack_definition::{ExcludedStackFile, Reason};
use crate::repository::discovery::base::{name_words, path};
use crate::repository::discovery::choosing::heuristics::RepositoryContext;
use crate::repository::discovery::choosing::role::{is_for_production, needs_swarm};
use crate::repository::discovery::choosing::stack_declarations::StackDeclarations;
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::reading::service_comparison::has_most_services_of;
use crate::repository::discovery::reading::stack_file::{has_containers, resembles_stack};
use crate::repository::discovery::resolving::deploy_gap::DeployGap;
use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;
use crate::repository::discovery::shell::ScriptPath;

/// The results of discovery that decide whether a skipped file is known not to be deployed.
pub(crate) struct DiscoveryResults<'a, 't> {
    pub(crate) world: &'a DiscoveryFiles<'t>,
    pub context: &'a RepositoryContext,
    pub declarations: &'a StackDeclarations,
    pub stacks: &'a [DiscoveredStack],
    pub gaps: &'a [DeployGap],
    /// The files that deploy commands spell out, even in a branch that was not followed.
    pub(crate) named_files: &'a [ScriptPath],
}

/// What the repository as a whole says about the chance that a skipped file is deployed.
struct KnownDeploys {
    /// Whether the inputs of some deploy command were not found, so that it could use any file.
    has_unknown_source: bool,
    /// Whether there are stacks, none of them is guessed, and no deploy command has an unknown source. Another file is
    /// then unlikely to be a stack.
    are_all_found: bool,
    /// The directories that may have the base of a skipped production override, such as `compose.prod.yml`.
    above_overlays: BTreeSet<String>,
}

impl DiscoveryResults<'_, '_> {
    /// Returns the paths of the skipped files that a real deploy might still use. Skipping such a file leaves a gap in
    /// the check, whereas skipping a sample doesn't.
    ///
    /// A file that probably is a whole stack gets the weight `Stack`, so that the summary counts it as not checked.
    pub(crate) fn possibly_deployed(
        &self,
        left_out: &[ExcludedStackFile],
    ) -> BTreeMap<String, GapWeight> {
        let deploys = self.known_deploys(left_out);
        let named_in_commands = self.files_of_deploy_commands();

        let weighed = left_out.iter().filter_map(|file| {
            let is_skipped_on_guess = matches!(
                file.reason,
                Reason::Development | Reason::NoSign | Reason::Override | Reason::Sample
            );
            // A deploy command that spells out the file's path outweighs such a guess.
            let is_guess_doubtful = is_skipped_on_guess && named_in_commands.contains(&file.path);
            let weight = if is_guess_doubtful || self.is_probably_stack(file) {
                GapWeight::Stack
            } else {
                self.may_be_deployed(file, &deploys).then_some(GapWeight::Usual)?
            };
            Some((file.path.clone(), weight))
        });
        weighed.collect()
    }

    fn known_deploys(&self, left_out: &[ExcludedStackFile]) -> KnownDeploys {
        let has_unknown_source = self.gaps.iter().any(|it| it.reads.is_empty());
        let are_all_found = !has_unknown_source
            && !self.stacks.is_empty()
            && self.stacks.iter().all(|it| it.facts.evidence > DeployEvidence::Resembles);
        let above_overlays = left_out
            .iter()
            .filter(|it| it.reason == Reason::Override && is_for_production(&it.path))
            .flat_map(|it| path::ancestors(path::folder(&it.path)))
            .collect();
        KnownDeploys { has_unknown_source, are_all_found, above_overlays }
    }

    /// Whether a real deploy might use a file, despite the `reason` for which discovery has skipped it.
    fn may_be_deployed(
        &self,
        ExcludedStackFile { path: file, reason }: &ExcludedStackFile,
        deploys: &KnownDeploys,
    ) -> bool {
        // The file has a strong sign of Swarm, such as an overlay network, or is named for a swarm.
        let is_for_swarm = self.world.stack_files.get(file).is_some_and(|it| needs_swarm(file, it));
        // With `discover = false`, only the stacks in the settings are checked, and the user may have forgotten one.
        let may_be_forgotten = self.declarations.are_complete_at(file);

        match reason {
            // The user has ruled it out, or it has nothing to run.
            Reason::Excluded | Reason::NoServices => false,
            // A command deploys it, together with a file that is missing or is a template.
            Reason::MadeBase(_) => true,
            _ if may_be_forgotten && is_for_swarm => true,
            Reason::Sample => false,
            // The file is not usable as it is. It counts if its text describes containers, and its path does not
            // suggest an example or a test.
            Reason::Template | Reason::Unreadable => {
                !self.context.purposes.is_illustration(file)
                    && has_containers(file, &self.world.stack_text(file))
            }
            // An override might be merged into a deploy, but the name `compose.override.yml` suggests local use.
            Reason::Override => is_for_swarm || !is_read_by_compose(file),
            // The file has too few hints of Swarm, but a stack needs none.
            Reason::NoSign if may_be_forgotten => true,
            // It is taken to be for Compose if it is a `compose.yml` and all stacks seem to be found, or if it is named
            // for Compose and a stack beside it has most of its services, as after `swarm-plan convert`.
            Reason::NoSign => {
                let is_for_compose = (deploys.are_all_found && is_read_by_compose(file))
                    || self.has_version_for_swarm(file);
                !is_for_compose
            }
            Reason::Development => self.may_deploy_compose_file(file, is_for_swarm, deploys),
        }
    }

    /// Whether a deploy might use a file that was skipped because it seems to be for local development with Compose.
    /// `is_for_swarm` says that it also has a strong sign of Swarm, or is named for a swarm.
    fn may_deploy_compose_file(
        &self,
        file: &str,
        is_for_swarm: bool,
        deploys: &KnownDeploys,
    ) -> bool {
        // It is placed like the stacks, so a key that suggests Compose, such as `build`, might be a mistake.
        if self.is_kept_with_stacks(file) {
            return true;
        }
        // The guess is confirmed if no deploy is left that could use it, or its path has a word such as `dev`.
        if deploys.are_all_found || is_named_local(file) {
            return false;
        }

        // A `compose.yml` can be the base of a skipped `compose.prod.yml`, even if developers run it too.
        let may_be_base = is_read_by_compose(file)
            && !file.contains(".override.")
            && deploys.above_overlays.contains(path::folder(file));
        // It may also be a stack of its own, or the input that a deploy command lacks, unless Compose starts it.
        let may_reach_swarm = is_for_swarm || deploys.has_unknown_source;
        may_be_base || (may_reach_swarm && !self.context.started.contains_key(file))
    }

    /// Returns the paths of the files of the repository that `named_files` mean.
    fn files_of_deploy_commands(&self) -> BTreeSet<String> {
        let existing = |source: &ScriptPath| {
            let mut paths = source.folders.iter().map(|it| path::join(it, &source.path));
            paths.find(|it| self.world.tree.has(it))
        };
        self.named_files.iter().filter_map(existing).collect()
    }

    /// Whether a skipped file is deployed, or has a `deploy` key and is named or placed like the stacks. A mistake such as
    /// `mem_limit` can make a stack look like a file for Compose.
    fn is_probably_stack(
        &self,
        ExcludedStackFile { path: file, reason }: &ExcludedStackFile,
    ) -> bool {
        match reason {
            Reason::Excluded | Reason::NoServices | Reason::Sample => return false,
            Reason::MadeBase(_) => return true,
            _ => {}
        }

        let has_deploy_key = match self.world.stack_files.get(file) {
            Some(summary) if !summary.is_template && !summary.is_unreadable => summary.has_deploy,
            _ => self.world.stack_text(file).contains(" deploy:"),
        };
        let has_stack_path = || is_named_for_swarm(file) || self.is_placed_like_stacks(file);
        let is_only_for_devices = || only_reserves_devices(&self.world.stack_text(file));
        has_deploy_key
            && !self.is_local_or_unused(file)
            && has_stack_path()
            && !is_only_for_devices()
    }

    /// Whether a file is placed like the stacks, and neither its path nor a command suggests Compose.
    fn is_kept_with_stacks(&self, file: &str) -> bool {
        (is_named_for_swarm(file) || !file.contains("compose"))
            && !self.is_local_or_unused(file)
            && self.is_placed_like_stacks(file)
    }

    /// Whether something other than the content of a file shows that no swarm runs it.
    fn is_local_or_unused(&self, file: &str) -> bool {
        let RepositoryContext { started, instructed, purposes, .. } = self.context;
        started.contains_key(file)
            || instructed.contains(file)
            || is_named_local(file)
            || file.contains(".override.")
            || is_retired(file)
            || purposes.is_illustration(file)
    }

    /// Whether a file is beside a stack, or in a sibling of a stack's directory, as `apps/wiki/` is of `apps/blog/`.
    fn is_placed_like_stacks(&self, file: &str) -> bool {
        let folder = path::folder(file);
        if self.stack_files().any(|it| path::folder(it) == folder) {
            // Beside a stack, a `compose.yml` is usually its version for development.
            return !is_read_by_compose(file);
        }

        let parent = path::folder(folder);
        let is_in_sibling = |other: &String| {
            let other_folder = path::folder(other);
            let is_sibling = !other_folder.is_empty() && path::folder(other_folder) == parent;
            // `blog/blog.yml` is named like `wiki/wiki.yml`, and `blog/app.yml` like `wiki/app.yml`.
            let renamed = path::name(other).replace(path::name(other_folder), path::name(folder));
            let is_named_alike =
                renamed == path::name(file) || path::name(other) == path::name(file);
            // The directories at the top have nothing in common, unless their files are named alike.
            is_sibling && (!parent.is_empty() || is_named_alike)
        };
        // The root, whose path is empty, has no siblings.
        !folder.is_empty() && self.stack_files().any(is_in_sibling)
    }

    /// Whether a file is named for Compose, and a stack beside it has most of its services.
    fn has_version_for_swarm(&self, file: &str) -> bool {
        let mut beside = self.stack_files().filter(|it| path::folder(it) == path::folder(file));
        path::name(file).contains("compose")
            && beside.any(|it| has_most_services_of(self.world, it, file))
    }

    fn stack_files(&self) -> impl Iterator<Item = &String> {
        self.stacks.iter().flat_map(|it| &it.stack.files)
    }

    /// Returns the paths of the skipped files that have Swarm's keys, or are named like a stack.
    pub(crate) fn with_swarm_keys(&self, left_out: &[ExcludedStackFile]) -> BTreeSet<String> {
        let has_swarm_keys = |ExcludedStackFile { path: file, reason }: &&ExcludedStackFile| {
            match self.world.stack_files.get(file) {
                _ if *reason == Reason::NoServices => false,
                Some(summary) if !summary.is_template && !summary.is_unreadable => {
                    // Compose reads `deploy` too, so it only counts if the path was the reason to skip the file.
                    needs_swarm(file, summary) || (*reason == Reason::Sample && summary.has_deploy)
                }
                _ => resembles_stack(file, &self.world.stack_text(file)),
            }
        };
        left_out.iter().filter(has_swarm_keys).map(|it| it.path.clone()).collect()
    }
}

/// Whether a file has `deploy` keys only to reserve devices, which is how Compose gives a container a GPU.
fn only_reserves_devices(text: &str) -> bool {
    // A search of the text saves parsing most files.
    if !text.contains("devices") {
        return false;
    }

    let is_for_devices = |deploy: &Node| {
        let devices = ["resources", "reservations", "devices"]
            .into_iter()
            .try_fold(deploy, |node, key| node.get(key));
        devices.is_some() && deploy.as_map().is_some_and(|it| it.entries.len() == 1)
    };
    let document = yaml::parse(SourceId::default(), text);
    let services =
        document.root.get("services").and_then(Node::as_map).into_iter().flat_map(|it| &it.entries);
    let deploys: Vec<_> = services.filter_map(|it| it.node.get("deploy")).collect();
    !deploys.is_empty() && deploys.into_iter().all(is_for_devices)
}

fn is_named_local(file: &str) -> bool {
    name_words::split_lowercase_words(file).iter().any(|it| means(it, PathWordMeaning::Local))
}

/// Whether Compose reads a file without being given its name.
fn is_read_by_compose(file: &str) -> bool {
    let name = path::name(file).trim_start_matches("docker-");
    matches!(name.rsplit_once('.'), Some(("compose" | "compose.override", _)))
}
