//! Finds the changed files that can affect a deploy, although a comparison of its specs cannot show how.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use indexmap::IndexSet;
use swarm_plan_core::plan::diff::{Diff, Object, Outcome};
use swarm_plan_core::source::{Files, clean};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::{Mount, text};
use swarm_plan_core::stack::unknown::Partial;

use crate::change::debug_log;
use crate::change::reach::{ScriptedReloads, Unknowns};
use crate::change::read;
use crate::deploy::Inputs;
use crate::deployers::jinja;
use crate::repository::discovery::{Evidence, Origin, path};
use crate::repository::disk;
use crate::repository::disk::changes::changes_below;
use crate::rules::framework::change::ChangeFacts;
use crate::rules::{MountedFile, Uptake};

/// The most files of one mount that are compared one by one. For a larger mount, Git says which have changed.
const MAX_FILES: usize = 2000;

/// The most directories above a checkout on a node.
const MAX_DEPTH: usize = 32;

impl Inputs {
    /// Returns the paths of the files that differ from the commit `old`, and that a service of `stack` mounts
    /// or that can set one of its variables, or whose old content a Git filter hides.
    /// The mounts of services that `restarts` accepts are left out.
    pub(crate) fn unfollowed_changes(
        &self,
        stack: &Stack,
        old: &dyn Files,
        restarts: &dyn Fn(&str) -> bool,
    ) -> Vec<String> {
        let mounted = self.mounted(stack, Some(old), restarts).into_iter();
        let mounted = mounted.filter_map(|it| self.edits_below(&it, old, 1).pop());
        mounted.map(|it| self.shown_path(it)).chain(self.hidden_changes(stack, old)).collect()
    }

    /// Sorts the edited files that services mount into two lists of `facts`: those that a service keeps in their old
    /// form, and those whose effect is not known. An edit that needs no restart is in neither list.
    pub(crate) fn add_unfollowed(
        &self,
        stack: &Stack,
        old: &dyn Files,
        diff: &Diff,
        facts: &mut ChangeFacts,
    ) {
        // A service whose tasks are replaced reads its files again.
        let replaced =
            diff.changes().filter(|it| it.object == Object::Service && it.outcome > Outcome::Scale);
        let replaced: BTreeSet<_> = replaced.filter_map(|it| it.key.as_ref()).collect();

        let new = self.tree();
        let mut unknown = IndexSet::new();
        let mut edits = BTreeMap::new();
        let reloads = LazyCell::new(|| self.scripted_reloads(stack));
        let kept = stack.services.iter().filter(|it| !replaced.contains(&it.name.value));
        let mounts =
            kept.flat_map(|service| service.volumes.iter().map(move |mount| (service, mount)));
        for (service, mount) in mounts {
            let Some(source) = self.source_of(mount, Some(old)) else { continue };
            let edited = edits
                .entry(source.clone())
                .or_insert_with(|| self.edits_below(&source, old, MAX_FILES));
            for path in &*edited {
                let target = target_of(path, &source, mount);
                let file =
                    MountedFile { service, target, is_alone: *path == source, path, tree: new };
                if file.is_config() && differs_only_in_comments(path, old, new) {
                    continue;
                }

                let shown = self.shown_path(path.clone());
                match file.uptake(stack) {
                    Uptake::Applied => {}
                    _ if reloads.services.contains(&service.name.value) => {}
                    Uptake::Stale if !reloads.has_unknown_service => {
                        let name = service.name.value.clone();
                        facts.stale_configs.entry(name).or_default().push(shown);
                    }
                    Uptake::Stale | Uptake::Unknown => _ = unknown.insert(shown),
                }
            }
        }

        let shown = self.files_of_new_objects(stack, diff);
        unknown
            .extend(self.hidden_changes(stack, old).into_iter().filter(|it| !shown.contains(it)));
        let stale: BTreeSet<_> = facts.stale_configs.values().flatten().collect();
        facts.unfollowed = unknown.into_iter().filter(|it| !stale.contains(it)).collect();
        for file in &facts.unfollowed {
            debug_log::stack(
                &self.deploy,
                format_args!(
                    "{file} has changed, and a container or a step of the deploy might use it"
                ),
            );
        }
    }

    /// Returns the paths of the changed files that can set a variable, whose old content a Git filter hides, or
    /// that might render differently.
    fn hidden_changes(&self, stack: &Stack, old: &dyn Files) -> Vec<String> {
        let filtered = self.needed_files(stack).into_iter().filter(|it| old.hides_change(it));
        let changed = filtered
            .chain(self.altered_sources(stack, old))
            .chain(self.changed_supplier(stack, old));
        changed.chain(self.altered_templates(old)).map(|it| self.shown_path(it)).collect()
    }

    /// Returns the Jinja templates in which the change edits a statement, or the lines between two statements.
    fn altered_templates(&self, old: &dyn Files) -> Vec<PathBuf> {
        if !self.environment.unknown().is_template {
            return Vec::new();
        }

        let if_altered = |file: &PathBuf| {
            let path = clean(&disk::absolute(file).ok()?);
            let before = read::text(old, &path)?;
            let after = read::text(self.tree(), &path)?;
            (jinja::controlled_lines(&before) != jinja::controlled_lines(&after)).then_some(path)
        };
        self.deploy.files.iter().filter_map(if_altered).collect()
    }

    /// Returns up to `most` changed files at or below the source of a mount.
    fn edits_below(&self, source: &Path, old: &dyn Files, most: usize) -> Vec<PathBuf> {
        match &self.deploy.change_context().changed_files {
            Some(changed) if old.committed(source).len() > MAX_FILES => {
                let below =
                    changed.range(source.to_owned()..).take_while(|it| it.starts_with(source));
                below.filter(|it| read::differs(old, self.tree(), it)).take(most).cloned().collect()
            }
            _ => changes_below(source, old, self.tree()).take(most).collect(),
        }
    }

    /// Returns the services that the deploy scripts restart or reload.
    fn scripted_reloads(&self, stack: &Stack) -> ScriptedReloads {
        let Some(reach) = &self.deploy.change_context().reach else {
            return ScriptedReloads::default();
        };
        let keys: Vec<_> = stack.services.iter().map(|it| it.name.value.as_str()).collect();
        reach.reloads(&self.deploy_commands(), &self.name, &keys)
    }

    /// Returns where the commands are that really deploy the stack. An example in a document is not traced.
    fn deploy_commands(&self) -> Unknowns {
        let mut commands = Unknowns::default();
        if self.deploy.evidence == Evidence::Deployed {
            commands.runs = self.deploy.routes.iter().map(|it| it.run.clone()).collect();
            if let Some(Origin::Deployed { path, line }) = &self.deploy.from {
                commands.place = Some((path.clone(), *line));
            }
        }
        commands
    }

    /// Returns the files of the configs and secrets that the deploy creates. The report already shows their effect.
    fn files_of_new_objects(&self, stack: &Stack, diff: &Diff) -> BTreeSet<String> {
        let created = diff
            .changes()
            .filter(|it| it.object != Object::Service && it.outcome == Outcome::Create);
        let created: BTreeSet<_> = created.filter_map(|it| it.span).collect();
        let objects = stack.configs.iter().chain(&stack.secrets);
        objects
            .filter_map(|it| it.value.file.as_ref())
            .filter(|file| created.contains(&file.span()))
            .map(|file| self.shown_path(clean(&self.working_dir.join(&file.value))))
            .collect()
    }

    /// Returns the file that seems to complete a partial stack, if its settings have changed.
    fn changed_supplier(&self, stack: &Stack, old: &dyn Files) -> Option<PathBuf> {
        let Some(Partial::SuppliedBy(file)) = &stack.unknown.partial else { return None };
        // The file of another stack is checked with that stack.
        if !self.deploy.change_context().reach.as_ref()?.has_changed(file) {
            return None;
        }
        let path = self.deploy.root.join(file);
        (!differs_only_in_comments(&path, old, self.tree())).then_some(path)
    }

    /// Returns the files in which the change may alter an unknown value of the stack, or the result of an unknown step.
    fn altered_sources(&self, stack: &Stack, old: &dyn Files) -> Vec<PathBuf> {
        let deploy = &self.deploy;
        let Some(reach) = &deploy.change_context().reach else { return Vec::new() };

        let mut variables = self.open_variables(stack);
        let mut placeholders = stack.unknown.marks.clone();
        let steps = stack.unknown.steps.clone();
        let products = self.unseen_products(stack, !variables.is_empty());
        let service_files = &self.object_files(stack) | &self.service_env_files(stack);
        let has_nothing_to_trace = variables.is_empty()
            && service_files.is_empty()
            && placeholders.is_empty()
            && steps.is_empty()
            && products.is_empty();
        if has_nothing_to_trace {
            return Vec::new();
        }

        // The comparison shows a variable that is new in the stack.
        if let Some(text) = self.stack_text_in(old)
            && !stack.tool.is_merged
        {
            variables.retain(|it| text.contains(it));
            placeholders.retain(|it| text.contains(it));
        }

        let inside = |path: &PathBuf| path_from(&deploy.root, path);
        let loaded = deploy.method.loaded.files.iter().map(|it| it.path.clone());
        let env_files = loaded.chain(deploy.all_env_files().filter_map(inside)).collect();
        reach.of_deploy(&Unknowns {
            stack_files: deploy.files.iter().filter_map(inside).collect(),
            env_files,
            service_files: service_files.iter().filter_map(inside).collect(),
            variables,
            placeholders,
            steps,
            products,
            ..self.deploy_commands()
        })
    }

    /// Returns the variables that the stack uses or passes on, and whose values are not known.
    fn open_variables(&self, stack: &Stack) -> BTreeSet<String> {
        let passed =
            stack.services.iter().flat_map(|it| &it.environment).filter(|it| it.value.is_none());
        let used = stack.variables.iter().map(|it| &it.name).chain(passed.map(|it| &it.name.value));
        let is_open = |name: &&String| {
            !self.environment.contains_key(*name) || stack.unknown_variables.contains(*name)
        };
        used.filter(is_open).cloned().collect()
    }

    /// Returns the names of the files that the deploy uses, and that one of its steps may produce.
    fn unseen_products(&self, stack: &Stack, has_open_variables: bool) -> BTreeSet<String> {
        let name = |file: &String| path::name(file).to_owned();
        let mut products: BTreeSet<_> = stack.files_elsewhere.iter().map(name).collect();

        if let Some(Partial::MissingFile(file)) = &stack.unknown.partial {
            products.insert(name(file));
        }
        if !stack.unknown.steps.is_empty() {
            products.extend(self.deploy.saved_as.iter().cloned());
        }
        if has_open_variables {
            products.extend(self.deploy.method.absent_env_files.iter().map(name));
        }
        products
    }

    /// Returns the joined text of the stack files in another `tree`, or `None` if one cannot be read there.
    fn stack_text_in(&self, tree: &dyn Files) -> Option<String> {
        let read = |file: &PathBuf| {
            let path = clean(&disk::absolute(file).ok()?);
            read::text(tree, &path)
        };
        self.deploy.files.iter().map(read).collect()
    }

    /// Returns the sources of the bind mounts, except those of the services that `restarts` accepts.
    pub(super) fn mounted(
        &self,
        stack: &Stack,
        old: Option<&dyn Files>,
        restarts: &dyn Fn(&str) -> bool,
    ) -> BTreeSet<PathBuf> {
        let services = stack.services.iter().filter(|it| !restarts(&it.name.value));
        services.flat_map(|it| &it.volumes).filter_map(|it| self.source_of(it, old)).collect()
    }

    /// Returns the source of a bind mount in the repository.
    ///
    /// The nodes often have a checkout. So a path outside the repository stands for the longest path of the commit
    /// `old` in which it ends, if that has at least two parts.
    fn source_of(&self, mount: &Mount, old: Option<&dyn Files>) -> Option<PathBuf> {
        let root = &self.deploy.root;
        let source = mount.source.as_ref()?;
        let path = Path::new(&source.value);
        if !source.place.is_unset() && path.starts_with(root) {
            return (text(mount.kind.as_ref()) == "bind").then(|| path.to_owned());
        }

        let old = old?;
        let parts: Vec<_> = path.iter().collect();
        let starts = (1..parts.len().saturating_sub(1)).take(MAX_DEPTH);
        let mut ends = starts.map(|at| root.join(parts[at..].iter().collect::<PathBuf>()));
        ends.find(|it| !old.committed(it).is_empty())
    }
}

/// Returns the path of a file from `root`, with forward slashes, or `None` if it is outside.
fn path_from(root: &Path, file: &Path) -> Option<String> {
    let absolute = clean(&disk::absolute(file).ok()?);
    Some(absolute.strip_prefix(root).ok()?.to_string_lossy().replace('\\', "/"))
}

/// Returns the path in the container of a file at or below the `source` of a mount.
fn target_of(path: &Path, source: &Path, mount: &Mount) -> String {
    let mut target = text(mount.target.as_ref()).trim_end_matches('/').to_owned();
    for part in path.strip_prefix(source).into_iter().flatten() {
        target.extend(["/", &part.to_string_lossy()]);
    }
    target
}

/// Whether a config has the same settings in both trees.
fn differs_only_in_comments(path: &Path, old: &dyn Files, new: &dyn Files) -> bool {
    // A template also runs in a comment.
    let counts = |line: &&str| {
        !line.is_empty() && (!line.trim_start().starts_with('#') || line.contains("{{"))
    };
    let settings = |files: &dyn Files| -> Option<Vec<String>> {
        let content = read::text(files, path)?;
        Some(content.lines().map(str::trim_end).filter(counts).map(str::to_owned).collect())
    };

    settings(old).is_some_and(|before| Some(before) == settings(new))
}
