//! What a comparison with a revision cannot know: the earlier values of the caller's variables, and the earlier
//! content of filtered files. Today's stand in for both.

use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use swarm_plan_core::cluster::running::{Content, Running};
use swarm_plan_core::source::{Files, Named, Sources, Span, decode};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::model::{FileObject, text};
use swarm_plan_core::stack::{Stack, VariableUse};
use swarm_plan_core::swarm::convert::id_of;
use swarm_plan_core::swarm::spec::Data;
use swarm_plan_core::value::interpolation::substitute;

use crate::deploy::report::StackReport;
use crate::deploy::{Inputs, StackDeploy, Workspace, full_path, variables};
use crate::deployers::shell_file;
use crate::repository::disk::{Disk, is_in_index};

impl Inputs {
    /// Returns the variables that the repository sets, without those of the shell and of untracked env files.
    pub(crate) fn committed_variables(&self) -> Environment {
        let mut deploy = self.deploy.clone();
        deploy.env_files.retain(|file| {
            let path = full_path(file);
            self.disk.0.is_tracked(&path) || is_in_index(&path)
        });
        let variables = Environment::default();
        let workspace = Workspace { variables, ..Workspace::of(Arc::clone(&self.disk.0)) };
        let read = variables::of_deploy(&deploy, &self.name, &workspace);
        read.map_or_else(|_| self.environment.clone(), |(environment, _)| environment)
    }

    /// Returns the variables that services take over by their bare names, as in `environment: [LEVEL]`.
    fn passed_variables(&self, stack: &Stack) -> Vec<VariableUse> {
        let entries = stack.services.iter().flat_map(|it| &it.environment);
        let passed = entries.filter_map(|entry| {
            let value = entry.value.as_ref()?;
            let span = entry.name.span();
            let is_passed = self.environment.get(&entry.name.value) == Some(&value.value)
                && !written(&self.sources, value.span())?
                    .replacen(&entry.name.value, "", 1)
                    .contains(&value.value);
            is_passed.then(|| VariableUse {
                name: entry.name.value.clone(),
                place: entry.name.place,
                span,
                is_set: true,
                is_required: false,
                has_default: false,
                path: Vec::new(),
            })
        });
        passed.collect()
    }

    /// Returns the variables and placeholders of a stack that the shell or the deploy fills in.
    pub(crate) fn outside_values(&self, stack: &Stack) -> BTreeSet<String> {
        /// They describe this machine, and no release.
        const OF_MACHINE: [&str; 3] = ["HOME", "PWD", "USER"];

        let shell = variables::of_process();
        let is_given = |name: &&String| {
            shell.contains_key(*name)
                || self.deploy.given.names.contains(*name) && !self.environment.contains_key(*name)
        };
        let passed = self.passed_variables(stack);
        let bare =
            stack.services.iter().flat_map(|it| &it.environment).filter(|it| it.value.is_none());
        let used = stack
            .variables
            .iter()
            .chain(&passed)
            .map(|it| &it.name)
            .chain(bare.map(|it| &it.name.value));

        used.filter(is_given)
            .chain(stack.unknown_uses().map(|it| &it.name))
            .chain(&stack.unknown.marks)
            .filter(|name| !OF_MACHINE.contains(&name.as_str()))
            .cloned()
            .collect()
    }

    /// Returns a use of each variable whose value or default was edited since `old`, to no effect, because the caller
    /// sets it.
    pub(crate) fn overridden_edits(&self, stack: &Stack, old: &Self) -> Vec<VariableUse> {
        let shell = variables::of_process();
        let may_be_overridden = |it: &&VariableUse| {
            let value = self.environment.get(&it.name);
            (shell.contains_key(&it.name) || !self.deploy.env_files.is_empty())
                && value.is_some()
                && value == old.environment.get(&it.name)
        };
        let passed = self.passed_variables(stack);
        let mut uses: Vec<_> =
            stack.variables.iter().chain(&passed).filter(may_be_overridden).cloned().collect();
        if uses.is_empty() {
            return uses;
        }
        let before = old.committed_variables();
        let after = self.committed_variables();
        let old_stack = uses.iter().any(|it| it.has_default).then(|| old.clone().load());
        let has_new_default = |new: &VariableUse| {
            let olds = old_stack.iter().flat_map(|it| &it.variables);
            let mut olds = olds
                .filter(|it| it.has_default && it.name == new.name && it.path == new.path)
                .peekable();
            olds.peek().is_some()
                && olds.all(|it| default(&old.sources, it.span) != default(&self.sources, new.span))
        };
        let mut seen = BTreeSet::new();
        uses.retain(|it| {
            let is_edited = match (before.get(&it.name), after.get(&it.name)) {
                (None, None) => it.has_default && has_new_default(it),
                // The repository now writes down what the caller passes.
                (None, after) => after != self.environment.get(&it.name),
                (before, after) => before != after,
            };
            is_edited && seen.insert(it.name.clone())
        });
        uses
    }

    /// Renames the configs and secrets in the `running` state of this revision whose content `new` edits, if a value
    /// from outside Git names them. Such a value is there to differ between deploys.
    pub(in crate::deploy) fn rename_earlier_versions(&self, running: &mut Running, new: &Self) {
        let mut lines = self.files.iter().flat_map(|it| self.sources.get(*it).text.lines());
        let is_committed = |it: &PathBuf| !self.disk.0.committed(&full_path(it)).is_empty();
        if running.configs.is_empty() && running.secrets.is_empty()
            || !lines.any(|it| it.contains('$') && (it.contains("name") || it.contains('&')))
            || !self.deploy.files.iter().any(is_committed)
        {
            return;
        }
        let before = self.clone().load();
        let after = LazyCell::new(|| new.clone().load());
        let committed = LazyCell::new(|| self.committed_variables());
        let is_hidden = self.deploy.has_hidden_values(&*self.disk.0);
        let earlier_name = |object: &Named<FileObject>| {
            let name = object.value.name.as_ref()?;
            let mut uses = before.variables.iter().filter(|it| it.place.span == name.span());
            uses.find_map(|it| {
                let value = self.environment.get(&it.name).filter(|it| !it.is_empty())?;
                let (start, end) = name.value.rsplit_once(value)?;
                let is_outside = is_hidden || committed.get(&it.name) != Some(value);
                is_outside.then(|| format!("{start}${{old {}}}{end}", it.name))
            })
        };
        for (is_secret, objects, olds) in [
            (false, &mut running.configs, &before.configs),
            (true, &mut running.secrets, &before.secrets),
        ] {
            for old in olds {
                let name = text(old.value.name.as_ref());
                let Some(earlier) = earlier_name(old) else { continue };
                let news = if is_secret { &after.secrets } else { &after.configs };
                let is_edited = objects.get(name).is_some_and(|it| {
                    matches!(it.content, Content::Hash(..))
                        && new.content_of(news, name).is_some_and(|new| new != it.content)
                });
                let Some(object) = is_edited.then(|| objects.remove(name)).flatten() else {
                    continue;
                };
                for service in running.services.values_mut() {
                    let container = &mut service.spec.task_template.container_spec;
                    let references: Vec<_> = if is_secret {
                        container.secrets.iter_mut().map(|it| (&mut it.name, &mut it.id)).collect()
                    } else {
                        container.configs.iter_mut().map(|it| (&mut it.name, &mut it.id)).collect()
                    };
                    for (used, id) in references.into_iter().filter(|(used, _)| *used == name) {
                        (*used, *id) = (earlier.clone(), id_of(&earlier));
                    }
                }
                objects.insert(earlier, object);
            }
        }
    }

    /// Reads the file of the config or secret with this `name`.
    fn content_of(&self, objects: &[Named<FileObject>], name: &str) -> Option<Content> {
        let object = objects.iter().find(|it| text(it.value.name.as_ref()) == name)?;
        let bytes = self.disk.0.read(&self.working_dir.join(&object.file.as_ref()?.value)).ok()?;
        Some(Content::of(&Data::new(&bytes)))
    }
}

/// Returns the value of an expression such as `${TAG:-1}` if no variable is set.
fn default(sources: &Sources, span: Span) -> Option<String> {
    substitute(written(sources, span)?, &|_| None).result.ok()
}

/// Returns the text at `span`, unless that is in none of the `sources`.
fn written(sources: &Sources, span: Span) -> Option<&str> {
    let (_, source) = sources.all().find(|(id, _)| *id == span.source)?;
    source.text.get(span.range())
}

impl StackDeploy {
    /// Whether a file that gives values to this deploy has changed since `revision`, behind a filter.
    fn has_hidden_values(&self, revision: &dyn Files) -> bool {
        let loaded = self.method.loaded.files.iter().map(|it| it.path.as_str());
        let scripts = loaded.chain(self.script()).map(|it| self.root.join(it));
        scripts
            .chain(self.all_env_files().map(|it| full_path(it)))
            .any(|it| revision.hides_change(&it))
    }
}

impl StackReport {
    /// Returns the values that a comparison of its `deploy` with a `revision` takes to be the same. `old` is the deploy in
    /// that revision.
    pub(crate) fn assumed_values(
        &self,
        deploy: &StackDeploy,
        old: &StackDeploy,
        revision: &dyn Files,
    ) -> BTreeSet<String> {
        let text_of =
            |path: &PathBuf, files: &dyn Files| decode(files.read(&full_path(path)).ok()?).ok();
        let is_outside = |file: &&PathBuf| {
            let path = full_path(file);
            revision.is_ignored(&path) || revision.size(&path).is_err() && !is_in_index(&path)
        };

        let mut names = self.outside_values.clone();
        for text in deploy.all_env_files().filter(is_outside).filter_map(|it| text_of(it, &Disk)) {
            let assigned = shell_file::as_meant(&text).assignments.into_iter().map(|it| it.name);
            names.extend(assigned.filter(|it| self.variables.contains_key(it)));
        }

        // A variable that is new in the stack had no value.
        if !names.is_empty() {
            let old_text: String =
                old.files.iter().filter_map(|it| text_of(it, revision)).collect();
            names.retain(|it| old_text.contains(it));
        }
        names
    }

    /// Drops the findings of a `revision` that may rest on a changed file behind a filter. Nothing shows that they are old.
    pub(in crate::deploy) fn drop_unproven(&mut self, deploy: &StackDeploy, revision: &dyn Files) {
        if self.findings.is_empty() {
            return;
        }
        let hidden: Vec<_> = self.files.iter().filter(|it| revision.hides_change(it)).collect();
        let has_hidden_values = deploy.has_hidden_values(revision);
        if hidden.is_empty() && !has_hidden_values {
            return;
        }
        let has_hidden_stack = deploy.files.iter().any(|it| hidden.contains(&&full_path(it)));
        let may_rest_on_them = |span: Span| {
            let source = self.sources.get(span.source);
            let line = source.text.lines().nth(source.line_of(span.start())).unwrap_or_default();
            let mut names = hidden.iter().filter_map(|it| it.file_name()?.to_str());
            hidden.contains(&&full_path(Path::new(&source.name)))
                || has_hidden_values && line.contains('$')
                || names.any(|it| line.contains(it))
        };
        self.findings.retain(|it| {
            let mut places = it.related.iter().map(|it| it.span).chain([it.span]);
            !has_hidden_stack && !places.any(may_rest_on_them)
        });
    }
}
