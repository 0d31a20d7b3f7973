//! Aligns an earlier version of a deploy with a later one, so that only the edits make them differ.

use std::sync::Arc;

use swarm_plan_core::stack::loader::VariableLoss;
use swarm_plan_core::stack::unknown::{UnknownDeployInputs, UnknownDeployment};

use crate::deploy::{DeploySource, StackDeploy};
use crate::repository::discovery::{DeployEvidence, Origin};

impl StackDeploy {
    /// Adds what the settings of `new` say about its deploy, if they did not say it before. Settings only
    /// describe a deploy, so writing them changes nothing.
    pub(crate) fn described_like(mut self, new: &Self) -> Self {
        if self.options.settings.is_none() && new.options.settings.is_some() {
            self.own_source().method.tool = new.source.method.tool;
        }

        let is_listed = |it: &Self| matches!(it.source.origin, Some(Origin::Settings { .. }));
        if is_listed(new) && !is_listed(&self) {
            self.own_source().adopt_settings_entry(&new.source);
        }
        self
    }

    /// Makes this deploy, the old side of a comparison, take over the options with which the user has selected `new`,
    /// such as naming its files with `-c`. Otherwise, a finding could differ between the sides without an edit.
    pub(crate) fn selected_like(mut self, new: &Self) -> Self {
        // With known inputs, a variable or a file that is absent here counts as missing instead of unknown.
        if new.options.has_known_inputs {
            self = self.with_known_inputs();
            self.options.strict |= new.options.strict;
        }
        self.adopt_earlier_values(new);
        self.options.is_named = new.options.is_named;
        self.options.is_unrelated_to_repository = new.options.is_unrelated_to_repository;

        // A guessed stack can have a *suspected script*, which might deploy it in a way that we cannot follow. That
        // doubt lowers errors to warnings, so a change to the script alone must not make old faults look new.
        let stays_guessed = self.source.evidence == DeployEvidence::Resembles
            && new.source.evidence == DeployEvidence::Resembles;
        // The new side suspects no script, so the old side doesn't either.
        if stays_guessed && new.source.unknown.deployment.is_none() {
            self.own_source().unknown.deployment.take_if(|it| it.script().is_some());
        }
        // Both sides suspect the same script, perhaps for different reasons, so the old side takes the new reason.
        let [old_script, new_script] = [&self, new]
            .map(|it| it.source.unknown.deployment.as_ref().and_then(UnknownDeployment::script));
        if stays_guessed && new_script.is_some() && old_script == new_script {
            self.own_source().unknown.deployment.clone_from(&new.source.unknown.deployment);
        }
        self
    }

    /// Takes the values that a `later` deploy command sets, if no command deploys this version. `is_set` says which
    /// variables have values of their own.
    pub(crate) fn or_values_of(mut self, later: &Self, is_set: impl Fn(&str) -> bool) -> Self {
        if self.source.evidence != DeployEvidence::Deployed {
            let values = later.source.method.variables.clone().into_iter();
            self.own_source().method.variables.extend(values.filter(|(name, _)| !is_set(name)));
        }
        self
    }

    /// Takes the name that the files were deployed with in an `old` version, if this deploy has none.
    pub(crate) fn or_name_of(self, old: &Self) -> Self {
        match (&self.source.name, &old.source.name) {
            (None, Some(name)) => self.with_name(name.clone()),
            _ => self,
        }
    }

    /// Makes this deploy the old side of a comparison with `new`. Both sides then share the stack name, deploy-time
    /// variables, settings, nodes and neighbors, so that their findings differ only because of the files.
    pub fn before(mut self, new: &Self, stack_name: &str) -> Self {
        self.adopt_earlier_values(new);
        let source = self.own_source();
        source.adopt_deploy_time_variables(&new.source);
        source.adopt_rendering_settings(&new.source);
        // If `$TAG` were unknown on only one side, `image: web:$TAG` would look like a change.
        source.unknown.variables = new.source.unknown.variables;
        source.unknown.is_name_inferred = new.is_name_inferred();
        source.node_signs = new.source.node_signs;

        self.options.strict = new.options.strict;
        self.options.day = new.options.day;
        self.options.levels.clone_from(&new.options.levels);

        self.swarm.nodes.clone_from(&new.swarm.nodes);
        self.swarm.replaced_inventory.clone_from(&new.swarm.replaced_inventory);
        self.swarm.neighbors.clone_from(&new.swarm.neighbors);
        self.swarm.in_swarm.clone_from(&new.swarm.in_swarm);
        self.swarm.created_earlier.clone_from(&new.swarm.created_earlier);
        self.with_name(stack_name.to_owned())
    }

    /// Sets the variables to which the user has given values for the old side of `new`.
    pub fn adopt_earlier_values(&mut self, new: &Self) {
        let values = &new.options.earlier_values;
        if !values.is_empty() {
            self.own_source().shell_values.clone_from(values);
            self.options.earlier_values = Arc::clone(values);
        }
    }

    /// Whether this deploy, the old side of a comparison, runs like `new` if the files that they read
    /// have the same content.
    pub fn has_same_inputs(&self, new: &Self) -> bool {
        Arc::ptr_eq(&self.source, &new.source) || self.source.has_same_inputs(&new.source)
    }
}

impl DeploySource {
    /// Adds what the entry of `new` in the settings says.
    fn adopt_settings_entry(&mut self, new: &Self) {
        // The old stack was only recognized by its content, so nothing was known about how it is deployed.
        if self.origin == Some(Origin::Look) {
            self.sourced_env_files.clone_from(&new.sourced_env_files);
            self.method.clone_from(&new.method);
        }
        for (name, value) in &new.method.variables {
            self.method.variables.entry(name.clone()).or_insert_with(|| value.clone());
        }
        self.env_files.clone_from(&new.env_files);
        self.origin.clone_from(&new.origin);
    }

    /// Assumes that the variables which `new` gets at deploy time, such as `$TAG` from CI, were set for this deploy too.
    /// The exceptions are the variables that this deploy loses through `sudo`.
    fn adopt_deploy_time_variables(&mut self, new: &Self) {
        let lost = &self.method.lost_variables;
        for name in &new.deploy_time_variables.names {
            let is_dropped_by_sudo =
                lost.iter().any(|it| it.cause == VariableLoss::Sudo && it.name == *name);
            if !is_dropped_by_sudo {
                self.deploy_time_variables.names.insert(name.clone());
            }
        }
    }

    /// Adds the settings `placeholders` and `rewritten-by` of `new`. This deploy's own `rewritten-by` takes precedence.
    fn adopt_rendering_settings(&mut self, new: &Self) {
        self.rendering.placeholders.extend(new.rendering.placeholders.iter().cloned());
        if self.rendering.rewritten_by.is_none() {
            self.rendering.rewritten_by.clone_from(&new.rendering.rewritten_by);
        }
    }

    /// Whether both deploys read the same paths, with the same variables and in the same way. The content of the files
    /// is not compared.
    fn has_same_inputs(&self, new: &Self) -> bool {
        // These facts about the stack's name and about other files of the repository don't count as inputs here.
        let unknown = |it: &Self| UnknownDeployInputs {
            candidates: None,
            name: false,
            is_name_inferred: false,
            shared: false,
            is_reused: false,
            ..it.unknown.clone()
        };

        self.files == new.files
            && self.sourced_env_files == new.sourced_env_files
            && self.env_files == new.env_files
            && self.shell_values == new.shell_values
            && self.deploy_time_variables == new.deploy_time_variables
            && self.method == new.method
            && self.rendering == new.rendering
            && unknown(self) == unknown(new)
    }
}
