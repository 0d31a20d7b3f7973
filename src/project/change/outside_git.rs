//! What a comparison with a revision cannot know: the earlier values of the caller's variables, and the earlier
//! content of filtered files. Today's stand in for both.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use swarm_plan_core::cluster::running::{Content, DeployedState, RunningObject};
use swarm_plan_core::source::{Files, Named, Sources, Span};
use swarm_plan_core::stack::model::{FileObject, text};
use swarm_plan_core::stack::{Stack, VariableUse};
use swarm_plan_core::swarm::convert::id_of;
use swarm_plan_core::swarm::spec::{Data, ServiceSpec};
use swarm_plan_core::value::interpolation::substitute;
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_lint::deploy_tools::shell_file;

use crate::change::read;
use crate::deploy::outside_values::text_at;
use crate::deploy::report::StackReport;
use crate::deploy::{DeployInputs, StackDeploy, full_path, variables};
use crate::repository::disk::{Disk, is_in_index};

/// The kinds of objects whose content Docker cannot change.
#[derive(Clone, Copy)]
enum FileObjectKind {
    Config,
    Secret,
}

impl FileObjectKind {
    /// Both kinds.
    const ALL: [Self; 2] = [Self::Config, Self::Secret];

    /// Returns the objects of this kind that a stack declares.
    fn declared_in(self, stack: &Stack) -> &[Named<FileObject>] {
        match self {
            Self::Config => &stack.configs,
            Self::Secret => &stack.secrets,
        }
    }

    /// Returns the objects of this kind that exist in a swarm, by their names.
    fn existing_in(self, running: &DeployedState) -> &BTreeMap<String, RunningObject> {
        match self {
            Self::Config => &running.configs,
            Self::Secret => &running.secrets,
        }
    }
}

impl DeployInputs {
    /// Finds the edits since `old` that have no effect: the repository has a new value or default for a variable, but
    /// the caller overrides it. Returns the first use of each such variable.
    ///
    /// For example, a commit changes `${TAG:-1}` to `${TAG:-2}`, but the shell has `TAG=3`.
    pub(crate) fn overridden_edits(&self, stack: &Stack, old: &Self) -> Vec<VariableUse> {
        let shell = variables::of_process();
        // A variable can be overridden if it is set in the shell or an `--env-file` is given. The sign of that is that
        // both versions get the same value, whatever the repository says.
        let may_be_overridden = |used: &&VariableUse| {
            let has_named_env_files = !self.deploy.source.env_files.is_empty();
            let caller_may_set = shell.contains_key(&used.name) || has_named_env_files;
            let value = self.environment.get(&used.name);
            caller_may_set && value.is_some() && value == old.environment.get(&used.name)
        };
        // `environment: [LEVEL]` uses a variable without a `$`.
        let bare_uses = self.passed_variables(stack);
        let mut uses: Vec<_> =
            stack.variables.iter().chain(&bare_uses).filter(may_be_overridden).cloned().collect();
        if uses.is_empty() {
            return uses;
        }

        // Of those variables, keep the ones whose value in the repository the change edits.
        let old_committed = old.committed_variables();
        let new_committed = self.committed_variables();
        // The old stack is only parsed if there are defaults to compare.
        let old_uses = if uses.iter().any(|it| it.has_default) {
            old.clone().load().variables
        } else {
            Vec::new()
        };

        let mut seen = BTreeSet::new();
        uses.retain(|used| {
            let is_edited = match (old_committed.get(&used.name), new_committed.get(&used.name)) {
                // A committed `TAG=1` is changed or removed.
                (Some(old_value), new_value) => new_value != Some(old_value),
                // A newly committed `TAG=2` is only overridden if the deploy gets another value, such as `TAG=3`.
                (None, Some(added_value)) => self.environment.get(&used.name) != Some(added_value),
                // The repository has at most a default, which can change from `${TAG:-1}` to `${TAG:-2}`.
                (None, None) => used.has_default && self.has_new_default(used, &old_uses, old),
            };
            is_edited && seen.insert(used.name.clone())
        });
        uses
    }

    /// Whether `old` had a default for this variable at the same key, and it was another one.
    fn has_new_default(&self, new: &VariableUse, old_uses: &[VariableUse], old: &Self) -> bool {
        let mut olds = old_uses
            .iter()
            .filter(|it| it.has_default && it.name == new.name && it.path == new.path)
            .peekable();
        olds.peek().is_some()
            && olds.all(|it| default(&old.sources, it.span) != default(&self.sources, new.span))
    }

    /// Avoids a false error about editing an immutable config or secret whose name has a variable from outside Git.
    ///
    /// In `name: config-${VERSION}`, the variable is there to differ between deploys, but we only know today's value. So if
    /// `new` edits the content, the object is renamed to `config-${old VERSION}` in `running`, which `self` deployed.
    pub(super) fn rename_earlier_versions(&self, running: &mut DeployedState, new: &Self) {
        // Avoid loading the stack if there is nothing to rename, or no name can have a variable. The old files must
        // also come from a commit, because only a commit stands for an earlier deploy. `diff old.yml new.yml` compares
        // the names as they are.
        let has_objects = !running.configs.is_empty() || !running.secrets.is_empty();
        let may_need_renaming =
            has_objects && self.may_have_variable_names() && self.is_from_commit();
        if !may_need_renaming {
            return;
        }

        let old_stack = self.clone().load();
        let new_stack = LazyCell::new(|| new.clone().load());
        let committed = LazyCell::new(|| self.committed_variables());
        let is_encrypted = self.deploy.has_changed_encrypted_values(self.tree());
        // `VERSION=7` is from outside Git unless the commit sets that value. If an encrypted env file has changed, no
        // earlier value is certain.
        let is_outside_git =
            |variable: &str, value: &String| is_encrypted || committed.get(variable) != Some(value);

        for kind in FileObjectKind::ALL {
            for declaration in kind.declared_in(&old_stack) {
                // A name without a variable from outside Git, such as `config-v1`, has no replacement.
                let Some(replacement) = self.earlier_name(declaration, &old_stack, is_outside_git)
                else {
                    continue;
                };
                let name = text(declaration.value.name.as_ref());
                let new_declarations = kind.declared_in(&new_stack);
                let existing = kind.existing_in(running).get(name);
                let is_edited = existing
                    .is_some_and(|old| new.edits_content(new_declarations, name, &old.content));

                // An object with the same content keeps its name, so that it does not look like a change.
                if is_edited {
                    rename_object(running, kind, name, replacement);
                }
            }
        }
    }

    /// Removes from `running` what would make Docker seem to reject the deploy, if the stack appears to have been
    /// renamed from `earlier_name`. `self` is the new version, and `running` was built from the old files.
    ///
    /// One of the two names is only inferred, so both sides are compared under today's name, and the diff shows the
    /// edits instead of a whole new stack. But if `shop` really becomes `store`, Docker creates everything anew, and
    /// cannot reject an update. So the two kinds of update that it would reject are turned into creations: a service
    /// with another mode, and a config or secret with other content. Everything else keeps today's name, so that it is
    /// still compared.
    pub(super) fn return_edited_objects(&self, running: &mut DeployedState, earlier_name: &str) {
        let stack = self.clone().load();
        self.remove_services_with_other_mode(running, &stack);
        self.move_edited_objects(running, &stack, earlier_name);
    }

    /// Removes the `running` services whose mode `stack` changes, as from `replicated` to `global`. Docker cannot
    /// update the mode, but it can create such a service.
    fn remove_services_with_other_mode(&self, running: &mut DeployedState, stack: &Stack) {
        for service in &stack.services {
            let name = Namespace(&self.name).qualify(&service.name.value);
            let mode = service.deploy.as_ref().and_then(|it| it.mode.as_ref());
            let mode = mode.map_or("replicated", |it| it.value.as_str());
            let is_other_mode =
                running.services.get(&name).is_some_and(|it| it.spec.mode.kind().as_str() != mode);
            // With `mode: ${MODE}`, it is unknown whether the mode differs.
            if is_other_mode && !mode.contains('$') {
                running.services.remove(&name);
            }
        }
    }

    /// Moves the `running` configs and secrets whose content `stack` edits to the stack called `earlier_name`.
    ///
    /// If `shop` becomes `store` and `site` is edited, the old `store_site` is renamed to `shop_site`, so that the
    /// deploy creates `store_site`.
    fn move_edited_objects(&self, running: &mut DeployedState, stack: &Stack, earlier_name: &str) {
        for kind in FileObjectKind::ALL {
            for declaration in kind.declared_in(stack) {
                let key = &declaration.name.value;
                let name = Namespace(&self.name).qualify(key);
                let is_edited = kind.existing_in(running).get(&name).is_some_and(|old| {
                    self.read_content(declaration).is_some_and(|new| new != old.content)
                });
                if is_edited {
                    rename_object(running, kind, &name, Namespace(earlier_name).qualify(key));
                }
            }
        }
    }

    /// Whether the stack files are read from a commit, unlike `old.yml` in `diff old.yml new.yml`.
    fn is_from_commit(&self) -> bool {
        self.deploy
            .source
            .files
            .iter()
            .any(|file| !self.tree().committed(&full_path(file)).is_empty())
    }

    /// Whether the file of the config or secret `name` is known to differ from the `old` content.
    fn edits_content(&self, objects: &[Named<FileObject>], name: &str, old: &Content) -> bool {
        let is_old_known = matches!(old, Content::Hash(..));
        is_old_known && self.content_of(objects, name).is_some_and(|new| new != *old)
    }

    /// Whether a line has a variable next to `name` or an anchor. This is much cheaper than loading the stack.
    fn may_have_variable_names(&self) -> bool {
        let mut lines = self.files.iter().flat_map(|it| self.sources.get(*it).text.lines());
        lines.any(|it| it.contains('$') && (it.contains("name") || it.contains('&')))
    }

    /// Returns the name of an object with `${old VARIABLE}` in place of the first value that `is_outside` Git.
    fn earlier_name(
        &self,
        object: &Named<FileObject>,
        stack: &Stack,
        is_outside: impl Fn(&str, &String) -> bool,
    ) -> Option<String> {
        let name = object.value.name.as_ref()?;
        let mut uses = stack.variables.iter().filter(|it| it.place.span == name.span());
        uses.find_map(|used| {
            let value = self.environment.get(&used.name).filter(|it| !it.is_empty())?;
            let (start, end) = name.value.rsplit_once(value)?;
            is_outside(&used.name, value).then(|| format!("{start}${{old {}}}{end}", used.name))
        })
    }

    /// Reads the file of the config or secret with this `name`.
    fn content_of(&self, objects: &[Named<FileObject>], name: &str) -> Option<Content> {
        self.read_content(objects.iter().find(|it| text(it.value.name.as_ref()) == name)?)
    }

    fn read_content(&self, object: &Named<FileObject>) -> Option<Content> {
        let bytes = read::bytes(self.tree(), &self.working_dir.join(&object.file.as_ref()?.value))?;
        Some(Content::of(&Data::new(&bytes)))
    }
}

/// Renames a config or secret in `running`, and in the services that use it.
fn rename_object(running: &mut DeployedState, kind: FileObjectKind, from: &str, to: String) {
    let objects = match kind {
        FileObjectKind::Config => &mut running.configs,
        FileObjectKind::Secret => &mut running.secrets,
    };
    let Some(object) = objects.remove(from) else { return };
    for service in running.services.values_mut() {
        rename_references(&mut service.spec, kind, from, &to);
    }
    objects.insert(to, object);
}

/// Makes a service use the config or secret `to` wherever it uses `from`.
fn rename_references(service: &mut ServiceSpec, kind: FileObjectKind, from: &str, to: &str) {
    let container = &mut service.task_template.container_spec;
    let references: Vec<_> = match kind {
        FileObjectKind::Config => {
            container.configs.iter_mut().map(|it| (&mut it.name, &mut it.id)).collect()
        }
        FileObjectKind::Secret => {
            container.secrets.iter_mut().map(|it| (&mut it.name, &mut it.id)).collect()
        }
    };

    for (name, id) in references.into_iter().filter(|(name, _)| *name == from) {
        to.clone_into(name);
        *id = id_of(to);
    }
}

/// Returns the value of an expression such as `${TAG:-1}` if no variable is set.
fn default(sources: &Sources, span: Span) -> Option<String> {
    substitute(text_at(sources, span)?, &|_| None).result.ok()
}

impl StackReport {
    /// Returns the names of the variables whose earlier values are unknown, because they come from the shell or from an
    /// env file outside Git. The comparison assumes that they are unchanged. `old` is the deploy in the `revision`.
    pub fn assumed_values(
        &self,
        deploy: &StackDeploy,
        old: &StackDeploy,
        revision: &dyn Files,
    ) -> BTreeSet<String> {
        let text_of = |path: &PathBuf, files: &dyn Files| read::text(files, &full_path(path));
        let is_outside_git = |file: &&PathBuf| {
            let path = full_path(file);
            let is_untracked = || revision.size(&path).is_err() && !is_in_index(&path);
            revision.is_ignored(&path) || is_untracked()
        };

        let mut names = self.outside_values.clone();
        let env_files_outside_git = deploy.all_env_files().filter(is_outside_git);
        for text in env_files_outside_git.filter_map(|it| text_of(it, &Disk)) {
            let parsed_env_file = shell_file::as_meant(&text);
            let assigned_names = parsed_env_file.assignments.into_iter().map(|it| it.name);
            let is_used_by_stack = |name: &String| self.variables.contains_key(name);
            names.extend(assigned_names.filter(is_used_by_stack));
        }

        // The user can state an earlier value with `diff --was`.
        names.retain(|it| !deploy.options.earlier_values.contains_key(it));
        // If the change adds `${TAG}` to the stack, the earlier value of `TAG` does not matter.
        if !names.is_empty() {
            let old_text: String =
                old.source.files.iter().filter_map(|it| text_of(it, revision)).collect();
            names.retain(|it| old_text.contains(it));
        }
        names
    }
}
