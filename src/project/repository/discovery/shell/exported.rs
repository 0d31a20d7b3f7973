//! The variables that a program gets, and which program supplies each variable of a stack file.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::Arc;

use swarm_plan_lint::deploy_tools::loaded_env_files::{EnvLoadings, LoadedEnvFiles};
use swarm_plan_lint::deploy_tools::shell_file::UnexpandedValue;

use crate::repository::discovery::reading::marks::used;
use crate::repository::discovery::shell::ShellState;
use crate::repository::discovery::shell::run::ShellInterpreter;

/// The environment of one command.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct ExportedEnvironment {
    /// The exact values that scripts set.
    pub(in crate::repository::discovery) values: BTreeMap<String, String>,
    pub(in crate::repository::discovery) loaded: Arc<LoadedEnvFiles>,
    /// The names of all variables that are known to be set.
    pub(in crate::repository::discovery) given: BTreeSet<String>,
    /// Whether there may be more.
    pub(in crate::repository::discovery) others: bool,
    pub(in crate::repository::discovery) env_files: Vec<String>,
}

/// A command that replaces the variables of a stack file before the deploy reads it.
#[derive(Debug, PartialEq, Eq, Hash)]
pub(in crate::repository::discovery) struct RenderCommand {
    pub(in crate::repository::discovery) exported: ExportedEnvironment,
    renderer: Renderer,
}

/// The program of a [`RenderCommand`].
#[derive(Debug, PartialEq, Eq, Hash)]
pub(super) enum Renderer {
    /// `docker stack config`, which prints a `$` in a value as it is.
    Docker,
    Compose,
    /// Replaces `$NAME` and `${NAME}` in the text, but no `${NAME:-default}`. Its argument can limit the names.
    Envsubst(Option<BTreeSet<String>>),
}

impl ShellInterpreter<'_, '_> {
    /// Returns the rendering by a program that runs in `state`.
    pub(super) fn rendering(&self, state: &ShellState, renderer: Renderer) -> Rc<RenderCommand> {
        self.facts.budget.spend(state.size() / 2);
        Rc::new(RenderCommand {
            exported: ExportedEnvironment::of(state, self.place.is_document),
            renderer,
        })
    }
}

impl RenderCommand {
    fn replaces(&self, name: &str, has_operator: bool) -> bool {
        match &self.renderer {
            Renderer::Envsubst(names) => {
                !has_operator && names.as_ref().is_none_or(|it| it.contains(name))
            }
            Renderer::Docker | Renderer::Compose => true,
        }
    }

    /// Returns the environment that supplies a variable, or `None` if its value changes on the way to Docker.
    fn source_of(&self, name: &str) -> Option<&ExportedEnvironment> {
        let value = self.exported.formula(name).and_then(|it| it.value());
        value.is_none_or(|it| self.keeps(&it)).then_some(&self.exported)
    }

    /// Whether a value is still the same after the deploy has parsed and interpolated the rendered text.
    fn keeps(&self, value: &str) -> bool {
        match self.renderer {
            Renderer::Compose => true,
            Renderer::Docker => !value.contains('$'),
            Renderer::Envsubst(_) => {
                !value.contains(['$', '"', '\'', '\\', '\n'])
                    && !value.contains(" #")
                    && !value.starts_with(['[', '{'])
                    && value.trim() == value
            }
        }
    }
}

impl ExportedEnvironment {
    /// Returns the environment that a program such as Docker gets if the script starts it in `state`.
    ///
    /// The result separates the values that the script sets, as with `export TAG=1`, from those of env files, as after
    /// `set -a; . ./prod.env`. If the script `is_document`, such as a README, its own values are only examples and are
    /// left out.
    pub(in crate::repository::discovery) fn of(state: &ShellState, is_document: bool) -> Self {
        let mut values = if is_document { BTreeMap::new() } else { state.known_values() };
        let mut loaded = LoadedEnvFiles {
            files: state.loaded_files.to_vec(),
            sequence: EnvLoadings::clone(&state.loadings),
            values: BTreeMap::new(),
        };
        let mut env_files = state.env_files.to_vec();

        // `given` has the names of the exported variables. Those from an env file move from `values` to `loaded`.
        for (name, entry) in state.from_files.iter().filter(|(name, _)| state.given.contains(name))
        {
            // An entry is the path of the env file, a NUL, and the value, which can still refer to other variables.
            let Some((path, formula)) = entry.split_once('\0') else { continue };
            values.remove(name);
            loaded
                .values
                .insert(name.to_owned(), (path.to_owned(), UnexpandedValue(formula.to_owned())));
            if env_files.iter().all(|it| it != path) {
                env_files.push(path.to_owned());
            }
        }

        Self {
            values,
            loaded: Arc::new(loaded),
            given: state.given.iter().map(str::to_owned).collect(),
            others: state.others,
            env_files,
        }
    }

    fn formula(&self, name: &str) -> Option<UnexpandedValue> {
        let own = self.values.get(name).map(|it| UnexpandedValue::literal(it));
        own.or_else(|| self.loaded.values.get(name).map(|(_, formula)| formula.clone()))
    }

    /// Gives a variable the value that it has in `source`, or none.
    fn take(&mut self, name: &str, source: Option<&Self>) {
        let loaded = &mut Arc::make_mut(&mut self.loaded).values;
        self.values.remove(name);
        loaded.remove(name);

        let Some(source) = source else { return };
        if let Some(value) = source.values.get(name) {
            self.values.insert(name.to_owned(), value.clone());
        }
        if let Some(value) = source.loaded.values.get(name) {
            loaded.insert(name.to_owned(), value.clone());
        }
    }

    /// Returns the variables of a stack that a command with this environment deploys. `files` has the text of each stack
    /// file, and its renderings in order. A variable whose uses get different values is unknown.
    pub(in crate::repository::discovery) fn after(
        &self,
        files: &[(Arc<str>, Vec<&RenderCommand>)],
    ) -> Self {
        let mut combined = self.clone();
        for rendering in files.iter().flat_map(|(_, renderings)| renderings).rev() {
            combined.add_rendering(rendering);
        }
        for (name, source) in self.suppliers(files) {
            combined.take(&name, source);
        }
        combined
    }

    /// Returns the environment that supplies each variable of the stack `files`, or `None` if its uses get different
    /// values, or its value can change on the way to Docker.
    ///
    /// Each file has its text, and the commands that render it before the deploy, such as `envsubst`. A variable that
    /// none of them replaces is supplied by `self`, the environment of the deploy.
    fn suppliers<'a>(
        &'a self,
        files: &'a [(Arc<str>, Vec<&RenderCommand>)],
    ) -> BTreeMap<String, Option<&'a Self>> {
        let mut sources: BTreeMap<String, Option<&Self>> = BTreeMap::new();
        for (text, renderings) in files {
            for (name, has_operator) in references(text) {
                // The first program that replaces a use supplies its value. That can differ between uses, because
                // `envsubst` replaces `${TAG}`, but not one with an operator, such as `${TAG:-1}`.
                let source = match renderings.iter().find(|it| it.replaces(&name, has_operator)) {
                    Some(rendering) => rendering.source_of(&name),
                    None => Some(self),
                };
                // Compare the value with that of the variable's first use. Different suppliers are fine if they agree.
                let formula = |it: Option<&Self>| it?.formula(&name);
                let first = sources.entry(name.clone()).or_insert(source);
                if formula(*first) != formula(source) {
                    *first = None;
                }
            }
        }
        sources
    }

    /// Adds the names and the env files of a program that renders the stack.
    fn add_rendering(&mut self, RenderCommand { exported, renderer }: &RenderCommand) {
        self.given.extend(exported.given.iter().cloned());
        self.others |= exported.others;
        self.env_files.extend_from_slice(&exported.env_files);
        let loaded = Arc::make_mut(&mut self.loaded);
        loaded.add_files(&exported.loaded.files);
        loaded.sequence.merge(&exported.loaded.sequence);

        // These also fill in the names without a value under `environment`.
        if matches!(renderer, Renderer::Docker | Renderer::Compose) {
            for name in &exported.given {
                self.take(name, Some(exported));
            }
        }
    }
}

/// Returns the variables of a stack file, each with whether an operator such as `:-` follows it.
fn references(text: &str) -> impl Iterator<Item = (String, bool)> {
    let lines = text.lines().filter(|it| !it.trim_start().starts_with('#'));
    lines.flat_map(|it| it.split('$').skip(1)).filter_map(|after| {
        let name = used(&format!("${after}")).next()?;
        let rest = after.strip_prefix('{').and_then(|it| it.strip_prefix(&name));
        Some((name, rest.is_some_and(|it| !it.starts_with('}'))))
    })
}
