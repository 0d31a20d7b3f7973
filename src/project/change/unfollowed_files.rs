//! Finds the changed files that can affect a deploy although comparing the old and new service specs does not show it.
//!
//! Examples are a bind-mounted `nginx.conf`, and the file `VERSION` in `export TAG=$(cat VERSION)`. Such a change is
//! called *unfollowed*: the report names the file, but cannot say what its effect is.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use indexmap::{IndexMap, IndexSet};
use swarm_plan_core::plan::diff::{Diff, Object, Outcome};
use swarm_plan_core::source::{Files, has_replaced_bytes, normalize_path};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::{Mount, text};
use swarm_plan_core::stack::unknown::PartialStack;
use swarm_plan_core::value::keyword::MountType;
use swarm_plan_lint::behavior::message_format::backticked_short_list;
use swarm_plan_lint::behavior::recreated_objects::refused_removals;
use swarm_plan_lint::deploy_tools::jinja;
use swarm_plan_lint::rules::framework::change::{ChangedFileGap, FileEdits};
use swarm_plan_lint::rules::framework::changed_file_gap_reason::ChangedFileGapReason;
use swarm_plan_lint::rules::shared::init_scripts::{
    INIT_DIRECTORY, script_name, skips_init_scripts,
};
use swarm_plan_lint::rules::{ConfigUptake, MountedFile};

use crate::change::context::ChangedDeploy;
use crate::change::indirect_inputs::{DeployUnknowns, ReloadKind, ScriptedReloads};
use crate::change::{debug_log, read};
use crate::repository::discovery::base::path;
use crate::repository::discovery::{DeployEvidence, Origin};
use crate::repository::disk;
use crate::repository::disk::changes::changes_below;

/// The most files of one mount that are compared one by one. For a larger mount, Git says which have changed.
const MAX_FILES: usize = 2000;

/// The most directories above a checkout on a node.
const MAX_DEPTH: usize = 32;

impl ChangedDeploy<'_> {
    /// Returns the sources of the bind mounts of `stack` that have a file that differs from the commit `old`.
    pub(super) fn edited_mount_sources(&self, stack: &Stack, old: &dyn Files) -> BTreeSet<PathBuf> {
        let mut sources = self.bind_mount_sources(stack, Some(old));
        sources.retain(|source| !self.edits_below(source, old, 1).is_empty());
        sources
    }

    /// Returns the files that have changed since the tree `old`, and whose effect `diff` does not show:
    ///
    /// - `stale_configs` has the bind-mounted configs whose old settings a service keeps until it restarts.
    /// - `edited_init_scripts` has the scripts that a database will not run on its existing data.
    /// - `unfollowed` has the other mounted files and inputs of the deploy whose effect is unknown.
    ///
    /// For example, editing a bind-mounted `nginx.conf` changes no spec, so the deploy does not restart nginx.
    pub(crate) fn edits_of_other_files(
        &self,
        stack: &Stack,
        old: &dyn Files,
        diff: &Diff,
    ) -> FileEdits {
        // New tasks read their mounted files again, so only the services that keep their tasks can miss an edit.
        let restarted: BTreeSet<_> = diff
            .changes()
            .filter(|change| change.object == Object::Service && !keeps_tasks(change.outcome))
            .filter_map(|change| change.key.as_ref())
            .collect();

        let edited_init_scripts = self.edited_init_scripts(stack, old, diff);
        let mut edits = FileEdits { edited_init_scripts, ..FileEdits::default() };

        let new = self.tree();
        let mut services_by_edited_file: IndexMap<String, IndexSet<&str>> = IndexMap::new();
        let mut edits_by_source = BTreeMap::new();
        let reloads = LazyCell::new(|| self.scripted_reloads(stack));
        let always_restarted = LazyCell::new(|| self.restarted_by_each_release(stack, diff));
        let not_restarted = stack.services.iter().filter(|it| !restarted.contains(&it.name.value));
        let mounts = not_restarted
            .flat_map(|service| service.volumes.iter().map(move |mount| (service, mount)));
        for (service, mount) in mounts {
            // Skip a mount that does not come from the repository, such as a named volume.
            let Some(source) = self.source_of(mount, Some(old)) else { continue };
            // Several services can mount the same source, which is compared only once.
            let edited_files = edits_by_source
                .entry(source.clone())
                .or_insert_with(|| self.edits_below(&source, old, MAX_FILES));
            for path in &*edited_files {
                let target = target_of(path, &source, mount);
                // The init scripts that a database will not run are reported separately.
                let has_skipped_scripts =
                    edits.edited_init_scripts.contains_key(&service.name.value);
                if has_skipped_scripts && script_name(&target).is_some() {
                    continue;
                }
                let is_single_file_mount = *path == source;
                let file = MountedFile {
                    service,
                    target,
                    is_alone: is_single_file_mount,
                    path,
                    tree: new,
                };
                // An edited comment changes no setting, so it doesn't matter whether the service reads it.
                if file.is_config() && differs_only_in_comments(path, old, new) {
                    continue;
                }

                let shown_path = self.shown_path(path.clone());
                let name = &service.name.value;
                // A service that uses the commit or the time restarts with each deploy, and then reads the file. The
                // file is only listed if the diff is empty, because the change would then seem to do nothing.
                if always_restarted.contains(name) {
                    edits.restarts_with_mounted_edit = true;
                    if diff.is_empty() {
                        services_by_edited_file.entry(shown_path).or_default().insert(name);
                    }
                    continue;
                }
                match uptake_after_reloads(&file, stack, &reloads) {
                    ConfigUptake::Applied => {}
                    ConfigUptake::Stale => {
                        let stale = edits.stale_configs.entry(name.clone()).or_default();
                        // Two mounts of a service can contain the same file.
                        if !stale.contains(&shown_path) {
                            stale.push(shown_path);
                        }
                    }
                    ConfigUptake::Unknown => {
                        services_by_edited_file.entry(shown_path).or_default().insert(name);
                    }
                }
            }
        }

        edits.unfollowed =
            self.unfollowed_files(services_by_edited_file, stack, old, diff, &edits.stale_configs);
        edits
    }

    /// Returns the names of the bind-mounted init scripts that differ from the tree `old`, by the key of each database
    /// that will not run them.
    ///
    /// An image such as `postgres` runs the scripts in `/docker-entrypoint-initdb.d` only if it finds no data.
    fn edited_init_scripts(
        &self,
        stack: &Stack,
        old: &dyn Files,
        diff: &Diff,
    ) -> BTreeMap<String, Vec<String>> {
        let mut edited = BTreeMap::<_, Vec<_>>::new();
        for service in &stack.services {
            let skips_scripts = || {
                let new = diff.specs.services.get(&service.name.value);
                let running = new.and_then(|it| diff.running.service(&it.name));
                running
                    .zip(new)
                    .is_some_and(|(running, new)| skips_init_scripts(&running.spec, new))
            };
            let mounts = service.volumes.iter();
            for mount in mounts.filter(|it| text(it.target.as_ref()).starts_with(INIT_DIRECTORY)) {
                // Only a mount from the repository can be compared.
                let Some(source) = self.source_of(mount, Some(old)) else { continue };
                if !skips_scripts() {
                    continue;
                }
                let paths = self.edits_below(&source, old, MAX_FILES);
                // A deleted script has no size, and is not expected to run.
                for path in paths.iter().filter(|it| self.tree().size(it).is_ok()) {
                    if let Some(name) = script_name(&target_of(path, &source, mount)) {
                        edited.entry(service.name.value.clone()).or_default().push(name.to_owned());
                    }
                }
            }
        }
        edited
    }

    /// Returns the keys of the services that use the commit or the time, so that they restart although the `diff` of two
    /// revisions has the same spec for them. A swarm has the real values, so its diff already shows such a restart.
    fn restarted_by_each_release(&self, stack: &Stack, diff: &Diff) -> BTreeSet<String> {
        if diff.running.is_real_swarm() {
            return BTreeSet::new();
        }
        let outside = self.assumed_values(stack);
        let variables = self.release_variables(stack, &self.sources, |it| outside.contains(it));
        variables.into_iter().filter(|it| it.fresh.is_some()).map(|it| it.service).collect()
    }

    /// Returns the changed files whose effect on the deploy is unknown, each with the reason.
    ///
    /// These are the edited files that services mount, as listed in `services_by_edited_file`, and the files that the
    /// deploy depends on indirectly, such as `VERSION` in `TAG=$(cat VERSION)`. The `stale_configs` are left out.
    fn unfollowed_files(
        &self,
        services_by_edited_file: IndexMap<String, IndexSet<&str>>,
        stack: &Stack,
        old: &dyn Files,
        diff: &Diff,
        stale_configs: &BTreeMap<String, Vec<String>>,
    ) -> Vec<ChangedFileGap> {
        // The diff already shows the files of new configs and secrets.
        let already_shown = self.files_of_new_objects(stack, diff);
        let mounted = services_by_edited_file.into_iter().map(|(path, services)| {
            let verb = if services.len() == 1 { "mounts" } else { "mount" };
            let effect = format!("It affects what {} {verb}", backticked_short_list(services));
            ChangedFileGap { path, reason: ChangedFileGapReason::Effect(effect) }
        });
        let indirect = self.changed_indirect_inputs(stack, old).into_iter();
        let unfollowed = mounted.chain(indirect.filter(|it| !already_shown.contains(&it.path)));

        // A file that is reported as stale for one service is not reported again as unfollowed.
        let mut reported: BTreeSet<_> = stale_configs.values().flatten().cloned().collect();
        let unfollowed: Vec<_> = unfollowed.filter(|it| reported.insert(it.path.clone())).collect();
        for ChangedFileGap { path: file, .. } in &unfollowed {
            debug_log::stack(
                &self.deploy,
                format_args!(
                    "{file} has changed, and a container or a step of the deploy might use it"
                ),
            );
        }
        unfollowed
    }

    /// Returns the changed files, other than mounted ones, that might affect the deploy in a way that the specs do not
    /// show. Each comes with the reason, such as that `VERSION` sets a variable in `TAG=$(cat VERSION)`.
    pub(super) fn changed_indirect_inputs(
        &self,
        stack: &Stack,
        old: &dyn Files,
    ) -> Vec<ChangedFileGap> {
        let mut files = Vec::new();
        let mut add = |path: PathBuf, reason: ChangedFileGapReason| {
            files.push(ChangedFileGap { path: self.shown_path(path), reason });
        };

        for path in self.needed_files(stack).into_iter().filter(|it| old.hides_change(it)) {
            let obstacle = "a Git filter hides the earlier content";
            add(path, ChangedFileGapReason::Obstacle(obstacle.to_owned()));
        }
        for (path, effect) in self.edited_object_sources(stack, old) {
            add(path, ChangedFileGapReason::Effect(effect));
        }
        for (path, effect) in self.changes_behind_unknowns(stack, old) {
            add(path, ChangedFileGapReason::Effect(effect));
        }
        if let Some(path) = self.changed_supplier(stack, old) {
            let effect = "It might affect a part that the stack file lacks";
            add(path, ChangedFileGapReason::Effect(effect.to_owned()));
        }
        for path in self.altered_templates(old) {
            let obstacle = "swarm-plan does not run template statements";
            add(path, ChangedFileGapReason::Obstacle(obstacle.to_owned()));
        }
        files
    }

    /// Returns the changed files from which the script tries to recreate a secret or config that is in use.
    fn edited_object_sources(&self, stack: &Stack, old: &dyn Files) -> Vec<(PathBuf, String)> {
        let source = &self.deploy.source;
        let mut edited = Vec::new();
        for removal in refused_removals(&source.method.builds, stack) {
            let paths = removal.recreated.files.iter().map(|it| source.root.join(it));
            let changed = paths.filter(|it| read::differs(old, self.tree(), it));
            edited.extend(changed.map(|it| (it, removal.use_of_file())));
        }
        edited
    }

    /// Returns the Jinja templates in which the change edits a statement, or the lines between two statements.
    fn altered_templates(&self, old: &dyn Files) -> Vec<PathBuf> {
        if !self.environment.unknown().is_template {
            return Vec::new();
        }

        let if_altered = |file: &PathBuf| {
            let path = normalize_path(&disk::absolute(file).ok()?);
            let before = read::text(old, &path)?;
            let after = read::text(self.tree(), &path)?;
            (jinja::controlled_lines(&before) != jinja::controlled_lines(&after)).then_some(path)
        };
        self.deploy.source.files.iter().filter_map(if_altered).collect()
    }

    /// Returns up to `most` changed files at or below the source of a mount.
    fn edits_below(&self, source: &Path, old: &dyn Files, most: usize) -> Vec<PathBuf> {
        match &self.context.changed_files {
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
        let Some(reach) = &self.context.reach else {
            return ScriptedReloads::default();
        };
        reach.reloads(&self.deploy_commands(), &self.name, stack)
    }

    /// Returns where the commands are that really deploy the stack. An example in a document is not traced.
    fn deploy_commands(&self) -> DeployUnknowns {
        let mut commands = DeployUnknowns::default();
        if self.deploy.source.evidence == DeployEvidence::Deployed {
            commands.runs = self.deploy.source.routes.iter().map(|it| it.run.clone()).collect();
            if let Some(Origin::Deployed { path, line }) = &self.deploy.source.origin {
                commands.deploy_command = Some((path.clone(), *line));
            }
        }
        commands
    }

    /// Returns the files of the configs and secrets that the deploy creates. The report already shows their effect.
    fn files_of_new_objects(&self, stack: &Stack, diff: &Diff) -> BTreeSet<String> {
        let created: Vec<_> = diff
            .changes()
            .filter(|it| it.object != Object::Service && it.outcome == Outcome::Create)
            .collect();
        let created_spans: BTreeSet<_> = created.iter().filter_map(|it| it.span).collect();
        // An object whose name the deploy computes again, as in `site_${new HASH}`, has no span. It is matched by the
        // name in the stack file, `site_${HASH}`.
        let created_names: BTreeSet<_> =
            created.iter().map(|it| it.name.replace("${new ", "${")).collect();

        let mut files = BTreeSet::new();
        for object in stack.configs.iter().chain(&stack.secrets) {
            let Some(file) = &object.value.file else { continue };
            let name = text(object.value.name.as_ref());
            if created_spans.contains(&file.span()) || created_names.contains(name) {
                files.insert(self.shown_path(normalize_path(&self.working_dir.join(&file.value))));
            }
        }
        files
    }

    /// Returns the file that seems to complete a partial stack, if its settings have changed.
    fn changed_supplier(&self, stack: &Stack, old: &dyn Files) -> Option<PathBuf> {
        let Some(PartialStack::SuppliedBy(file)) = &stack.unknown.partial else { return None };
        // The file of another stack is checked with that stack.
        if !self.context.reach.as_ref()?.has_changed(file) {
            return None;
        }
        let path = self.deploy.source.root.join(file);
        (!differs_only_in_comments(&path, old, self.tree())).then_some(path)
    }

    /// Returns the changed files that might affect a part of `stack` that we cannot evaluate, such as `VERSION` for the
    /// variable in `export TAG=$(cat VERSION)`. `old` is the repository before the change.
    fn changes_behind_unknowns(&self, stack: &Stack, old: &dyn Files) -> Vec<(PathBuf, String)> {
        let deploy = &self.deploy;
        // There is a tracer only if some changed file might affect a deploy through its scripts.
        let Some(script_tracer) = &self.context.reach else { return Vec::new() };

        let mut variables = self.unresolved_variables(stack);
        // Strings such as `__TAG__`, which a script replaces before the deploy.
        let mut placeholders = stack.unknown.substitution_markers.clone();
        // Programs that might edit the stack file before Docker reads it, as in `render stack.yml`.
        let rewriters = stack.unknown.steps.clone();
        let has_unresolved_variables = !variables.is_empty();
        let generated_files = self.possibly_generated_files(stack, has_unresolved_variables);
        // The files of configs, secrets and `env_file` entries, which a script might overwrite.
        let mut service_files = self.object_files(stack);
        service_files.extend(self.service_env_files(stack));
        let has_nothing_to_trace = variables.is_empty()
            && service_files.is_empty()
            && placeholders.is_empty()
            && rewriters.is_empty()
            && generated_files.is_empty();
        if has_nothing_to_trace {
            return Vec::new();
        }

        // If Compose merges the stack, `include` can add files that `old_text` lacks.
        let may_include_other_files = stack.tool.is_merged;
        if let Some(old_text) = self.stack_text_in(old)
            && !may_include_other_files
        {
            // A `${TAG}` that the change adds to the stack is already in the diff, and needs no tracing.
            variables.retain(|it| old_text.contains(it));
            placeholders.retain(|it| old_text.contains(it));
        }

        let relative_to_root = |path: &PathBuf| path_from(&deploy.source.root, path);
        let loaded_by_scripts =
            deploy.source.method.loaded_env_files.files.iter().map(|it| it.path.clone());
        let env_files =
            loaded_by_scripts.chain(deploy.all_env_files().filter_map(relative_to_root)).collect();
        script_tracer.of_deploy(&DeployUnknowns {
            stack_files: deploy.source.files.iter().filter_map(relative_to_root).collect(),
            env_files,
            service_files: service_files.iter().filter_map(relative_to_root).collect(),
            variables,
            placeholders,
            rewriters,
            generated_files,
            ..self.deploy_commands()
        })
    }

    /// Returns the variables that the stack uses or passes on, and whose values are not known.
    fn unresolved_variables(&self, stack: &Stack) -> BTreeSet<String> {
        let passed =
            stack.services.iter().flat_map(|it| &it.environment).filter(|it| it.value.is_none());
        let used = stack.variables.iter().map(|it| &it.name).chain(passed.map(|it| &it.name.value));
        let is_unresolved = |name: &&String| {
            !self.environment.contains_key(*name) || stack.unknown_variables.contains(*name)
        };
        used.filter(is_unresolved).cloned().collect()
    }

    /// Returns the names of the files that the deploy uses, and that one of its steps might generate.
    fn possibly_generated_files(
        &self,
        stack: &Stack,
        has_unresolved_variables: bool,
    ) -> BTreeSet<String> {
        let name = |file: &String| path::name(file).to_owned();
        let mut generated_files: BTreeSet<_> = stack.files_elsewhere.iter().map(name).collect();

        if let Some(PartialStack::MissingFile(file)) = &stack.unknown.partial {
            generated_files.insert(name(file));
        }
        // As `out.yml` in `render stack.yml > out.yml`.
        if !stack.unknown.steps.is_empty() {
            generated_files.extend(self.deploy.source.saved_as.iter().cloned());
        }
        // As `made.env` in `load > made.env; . ./made.env`. It matters only if a variable has no known value.
        if has_unresolved_variables {
            generated_files.extend(self.deploy.source.method.exported_absent_files().map(name));
        }
        generated_files
    }

    /// Returns the joined text of the stack files in another `tree`, or `None` if one cannot be read there.
    fn stack_text_in(&self, tree: &dyn Files) -> Option<String> {
        let read = |file: &PathBuf| {
            let path = normalize_path(&disk::absolute(file).ok()?);
            read::text(tree, &path)
        };
        self.deploy.source.files.iter().map(read).collect()
    }

    /// Returns the paths in the repository that the services of `stack` mount.
    pub(super) fn bind_mount_sources(
        &self,
        stack: &Stack,
        old: Option<&dyn Files>,
    ) -> BTreeSet<PathBuf> {
        let mounts = stack.services.iter().flat_map(|it| &it.volumes);
        mounts.filter_map(|it| self.source_of(it, old)).collect()
    }

    /// Returns the source of a bind mount in the repository. A path on a node can only be matched with the commit
    /// `old`.
    fn source_of(&self, mount: &Mount, old: Option<&dyn Files>) -> Option<PathBuf> {
        let source = mount.source.as_ref()?;
        let path = Path::new(&source.value);
        let is_in_repository =
            !source.place.is_unset() && path.starts_with(&self.deploy.source.root);
        if is_in_repository {
            return mount.has_type(MountType::Bind).then(|| path.to_owned());
        }
        self.counterpart_in_repository(path, old?)
    }

    /// Returns the path in the repository that a path on a node probably is a copy of.
    ///
    /// Nodes often have a checkout, so `/srv/shop/conf/nginx.conf` can mean `conf/nginx.conf`. The path is mapped to
    /// its longest suffix that exists in the commit `old` and has at least two components.
    fn counterpart_in_repository(&self, path_on_node: &Path, old: &dyn Files) -> Option<PathBuf> {
        let root = &self.deploy.source.root;
        let parts: Vec<_> = path_on_node.iter().collect();
        let suffix_starts = (1..parts.len().saturating_sub(1)).take(MAX_DEPTH);
        let mut candidates =
            suffix_starts.map(|at| root.join(parts[at..].iter().collect::<PathBuf>()));
        let counterpart = candidates.clone().find(|it| !old.committed(it).is_empty())?;

        // If the change moves the files to another suffix, the node still has the same ones.
        let is_only_moved =
            candidates.any(|it| it != counterpart && is_moved(&counterpart, &it, old, self.tree()));
        (!is_only_moved).then_some(counterpart)
    }
}

/// Returns whether a service that keeps its tasks gets the edit of a mounted `file`, either because its program notices
/// the edit, or because a deploy script runs a command such as `docker service update --force shop_web`.
///
/// `reloads` has those commands. It is lazy, because the scripts only need to be searched in the second case.
fn uptake_after_reloads(
    file: &MountedFile,
    stack: &Stack,
    reloads: &LazyCell<ScriptedReloads, impl FnOnce() -> ScriptedReloads>,
) -> ConfigUptake {
    let without_reload = file.uptake(stack);
    let applies_edit = |reload: ReloadKind| match reload {
        ReloadKind::Restart => true,
        // A reload without a restart fails for a file that is mounted alone: Git replaces the file, and the container
        // keeps the old one. A request such as `/-/reload` must also be enabled in the program.
        ReloadKind::Signal => !file.is_alone,
        ReloadKind::Request => !file.is_alone && file.accepts_reload_request(stack),
    };
    if without_reload == ConfigUptake::Applied
        || reloads.of(&file.service.name.value).any(applies_edit)
    {
        return ConfigUptake::Applied;
    }

    // A command with an unknown target, such as `docker restart "$id"`, might reload this service too.
    let is_certainly_stale =
        without_reload == ConfigUptake::Stale && !reloads.of_unknown_service().any(applies_edit);
    if is_certainly_stale { ConfigUptake::Stale } else { ConfigUptake::Unknown }
}

/// Whether all files at or below `before` in the tree `old` are at `after` in the tree `new` instead, with the same content.
fn is_moved(before: &Path, after: &Path, old: &dyn Files, new: &dyn Files) -> bool {
    old.committed(before).iter().all(|file| {
        let below = file.strip_prefix(before).unwrap_or(file);
        let moved: PathBuf = after.iter().chain(below).collect();
        new.size(file).is_err()
            && new.size(&moved).is_ok()
            && read::bytes(old, file) == read::bytes(new, &moved)
    })
}

/// Whether a service is known to keep its running tasks, apart from those that scaling removes.
fn keeps_tasks(outcome: Outcome) -> bool {
    matches!(outcome, Outcome::None | Outcome::Ignored | Outcome::InPlace | Outcome::Scale)
}

/// Returns the path of a file from `root`, with forward slashes, or `None` if it is outside.
fn path_from(root: &Path, file: &Path) -> Option<String> {
    let absolute = normalize_path(&disk::absolute(file).ok()?);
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
    // A template engine also expands `{{ … }}` in a comment.
    let is_significant = |line: &&str| {
        !line.is_empty() && (!line.trim_start().starts_with('#') || line.contains("{{"))
    };
    let settings = |files: &dyn Files| -> Option<Vec<String>> {
        let content = read::text(files, path)?;
        Some(content.lines().map(str::trim_end).filter(is_significant).map(str::to_owned).collect())
    };

    // Two different bytes can have the same replacement.
    let known = settings(old).filter(|lines| !lines.iter().any(|it| has_replaced_bytes(it)));
    known.is_some_and(|before| Some(before) == settings(new))
}
