//! Finds the deploys that a fix can affect, and tests its safety against each of them.
//!
//! A finding belongs to one stack with one set of variables. Its fix also reaches the other stacks that use the file,
//! and deploys from a shell in which other variables are set.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use rustc_hash::FxHashMap;
use swarm_plan_core::source::{SourceId, Sources, Span};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::environment::{DeployTimeVariables, Environment};
use swarm_plan_core::swarm::convert::Existing;
use swarm_plan_lint::analysis::fix::safety::{
    DeployResult, has_safe_fix, is_rejection, may_change_own_stack, require_same_specs,
};
use swarm_plan_lint::analysis::{self, DeployContext, PreparationDepth, Request, prepare};
use swarm_plan_lint::behavior::message_format::backticked;
use swarm_plan_lint::rules::framework::finding::Finding;

use crate::deploy::{DeployInputs, StackDeploy, Workspace, full_path};

/// The known stacks of a repository, which no safe fix may change.
///
/// Reports, `--fix` and the editor all ask it before they call a fix safe. It reads nothing until there is such a fix.
pub struct FixSafetyGuard<'a> {
    pub(super) deploys: Vec<&'a StackDeploy>,
    pub(super) workspace: Workspace,
    /// For the [`real_path`] of each stack file, or file that Compose pulls in, the indexes of the `deploys` that use it.
    users: OnceLock<FxHashMap<PathBuf, Vec<usize>>>,
}

impl<'a> FixSafetyGuard<'a> {
    pub fn new(deploys: impl Iterator<Item = &'a StackDeploy>, workspace: Workspace) -> Self {
        Self { deploys: deploys.collect(), workspace, users: OnceLock::new() }
    }

    /// Marks the fixes of `findings` as unsafe if they change the specs of a working deploy, so that a plain `--fix`
    /// skips them. `stack` was loaded from `texts`, which are the sources of `inputs` with any earlier fixes applied.
    pub fn mark_unsafe(
        &self,
        inputs: &DeployInputs,
        texts: &Sources,
        stack: &Stack,
        findings: &mut [Finding],
    ) {
        // A fix that renames a config is meant to change the specs, so it has a test of its own. It is taken out of its
        // finding while the specs are compared, and put back afterwards.
        let mut renames = Vec::new();
        for (index, finding) in findings.iter_mut().enumerate() {
            if has_safe_fix(finding) && finding.renamed_object().is_some() {
                self.mark_unsafe_rename(inputs, finding);
                renames.push((index, finding.fix.take()));
            }
        }
        self.compare_specs(inputs, texts, stack, findings);
        for (index, fix) in renames {
            findings[index].fix = fix;
        }
    }

    /// Marks the fixes of `findings` as unsafe if they change the specs of `stack`, or of another stack that uses an
    /// edited file, other than by repairing a rejection. `texts` are the files to which the fixes apply.
    ///
    /// Each stack is tried with its current variables, and with other values if a fix may depend on them.
    fn compare_specs(
        &self,
        inputs: &DeployInputs,
        texts: &Sources,
        stack: &Stack,
        findings: &mut [Finding],
    ) {
        if !findings.iter().any(has_safe_fix) {
            return;
        }

        // The note on an unsafe fix can name a condition, such as "if its variables have other values".
        let no_condition = "";

        // With its current variables, this stack need not try a fix that is declared to have no effect, which `fix`
        // verifies itself. Nor need it try one that repairs a rejection by Docker, because no working deploy changes.
        let own_stack = AffectedStack::new(inputs, inputs);
        let changing = findings.iter_mut().filter(|it| may_change_own_stack(it, stack));
        own_stack.compare(changing.collect(), texts, &inputs.environment, no_condition);
        own_stack.compare_with_other_values(findings, texts, stack);

        // A fix in `base.yml` that is harmless for `staging` can still change `prod`, which merges it with other
        // files.
        for deploy in self.other_users(inputs, findings) {
            match deploy.clone().read_from(&self.workspace) {
                Ok(other_inputs) => {
                    let other_stack = AffectedStack::new(&other_inputs, inputs);
                    other_stack.compare(
                        findings.iter_mut().collect(),
                        texts,
                        &other_inputs.environment,
                        no_condition,
                    );
                    other_stack.compare_with_other_values(findings, texts, stack);
                }
                // A stack that cannot be read does not make a fix unsafe.
                Err(error) => error.log("fixes are not compared for another stack"),
            }
            if !findings.iter().any(has_safe_fix) {
                break;
            }
        }
    }

    /// Whether several stacks use a file.
    pub(super) fn is_shared(&self, file: &Path) -> bool {
        self.users_of(&real_path(file)).len() > 1
    }

    /// Returns the other stacks that use a file which a safe fix edits.
    fn other_users(&self, inputs: &DeployInputs, findings: &[Finding]) -> Vec<&'a StackDeploy> {
        let fixes = findings.iter().filter(|it| has_safe_fix(it)).flat_map(|it| &it.fix);
        let edited: BTreeSet<_> = fixes.flat_map(|it| &it.edits).map(|it| it.span.source).collect();

        self.other_users_of(inputs, &edited).into_iter().map(|it| self.deploys[it]).collect()
    }

    /// Returns the indexes of the other stacks that use one of the `edited` files of a stack.
    pub(super) fn other_users_of(
        &self,
        inputs: &DeployInputs,
        edited: &BTreeSet<SourceId>,
    ) -> Vec<usize> {
        let edited_files = stack_files(inputs).filter(|(_, file)| edited.contains(file));
        let indexes: BTreeSet<_> =
            edited_files.flat_map(|(path, _)| self.users_of(&path)).collect();

        // The ID alone doesn't identify a deploy: it is `None` outside a repository, and `-c` can replace the files.
        let own = &inputs.deploy.source;
        let is_other = |index: &usize| {
            let source = &self.deploys[*index].source;
            source.id != own.id || source.files != own.files
        };
        indexes.into_iter().copied().filter(is_other).collect()
    }

    fn users_of(&self, real_path: &Path) -> &[usize] {
        self.users.get_or_init(|| self.users_by_file()).get(real_path).map_or(&[], Vec::as_slice)
    }

    fn users_by_file(&self) -> FxHashMap<PathBuf, Vec<usize>> {
        let mut users: FxHashMap<_, Vec<_>> = FxHashMap::default();
        for (index, deploy) in self.deploys.iter().enumerate() {
            let files = deploy.source.files.iter().chain(&deploy.source.parts);
            for path in files.map(|it| real_path(it)).collect::<BTreeSet<_>>() {
                users.entry(path).or_default().push(index);
            }
        }
        users
    }
}

/// A stack that uses files of the stack that is being fixed. It can be that stack itself.
pub(super) struct AffectedStack<'a> {
    inputs: &'a DeployInputs,
    /// The sources of `inputs`, and the files that Compose pulls in with `extends` or `include`.
    sources: Cow<'a, Sources>,
    /// For each shared file, its ID in this stack and its ID in the stack that is being fixed.
    shared_files: Vec<(SourceId, SourceId)>,
}

impl<'a> AffectedStack<'a> {
    pub(super) fn new(inputs: &'a DeployInputs, being_fixed: &DeployInputs) -> Self {
        let mut sources = Cow::Borrowed(&inputs.sources);
        if !inputs.deploy.source.parts.is_empty() {
            // Loading adds the parts to the sources. Later loads take them from there, and so see the edits.
            let context = DeployContext { depth: PreparationDepth::Specs, ..inputs.context() };
            prepare(sources.to_mut(), context);
        }

        let fixed_files: FxHashMap<_, _> = stack_files(being_fixed).collect();
        let shared = sources.all().filter_map(|(file, source)| {
            Some((file, *fixed_files.get(&real_path(Path::new(&source.name)))?))
        });
        let shared_files = shared.collect();
        Self { inputs, sources, shared_files }
    }

    /// Tests the fixes against a deploy with this `environment`. In a note, `condition` follows the name of the stack.
    fn compare(
        &self,
        findings: Vec<&mut Finding>,
        texts: &Sources,
        environment: &Environment,
        condition: &str,
    ) {
        let description =
            format!("the stack {}{condition}", backticked(&self.inputs.deploy.label()));
        require_same_specs(findings, texts, &description, &mut |texts| {
            self.deploy(texts, environment)
        });
    }

    /// Tests the fixes with all variables set to unknown values, and with the optional ones unset.
    ///
    /// With `mode: ${MODE:-global}`, Docker rejects `replicas` here, but uses it wherever `MODE` is `replicated`.
    fn compare_with_other_values(
        &self,
        findings: &mut [Finding],
        texts: &Sources,
        being_fixed: &Stack,
    ) {
        let is_affected =
            |it: &Finding| has_safe_fix(it) && may_depend_on_variables(it, being_fixed);
        if !findings.iter().any(is_affected) {
            return;
        }

        for environment in self.other_environments(texts) {
            let affected = findings.iter_mut().filter(|it| is_affected(it));
            self.compare(
                affected.collect(),
                texts,
                &environment,
                " if its variables have other values",
            );
        }
    }

    /// Returns up to two other sets of variables with which the stack might be deployed, to test fixes against.
    ///
    /// In the first, every variable that the stack uses has an unknown value. The second differs in that the
    /// variables which now override a default are unset, so that `${MODE:-global}` becomes `global`.
    fn other_environments(&self, texts: &Sources) -> Vec<Environment> {
        let mut sources = self.sources(texts);
        // Without a `$`, nothing is interpolated, so the files need not be loaded.
        if !sources.all().any(|(_, it)| it.text.contains('$')) {
            return Vec::new();
        }

        let interpolate = true;
        let uses = analysis::load(&mut sources, &self.inputs.request(), interpolate).variables;
        let used_names: BTreeSet<_> = uses.iter().map(|it| it.name.clone()).collect();
        let overridden_defaults: BTreeSet<_> = uses
            .iter()
            .filter(|it| it.has_default && it.is_set)
            .map(|it| it.name.clone())
            .collect();

        let current = &self.inputs.environment;
        let mut environments = Vec::new();
        if !used_names.is_empty() {
            environments.push(current.with_unknown_values(&used_names));
        }
        if !overridden_defaults.is_empty() {
            // `with_unknown_values` removes the values of all used variables. `given` then marks them as set at deploy
            // time, except for `overridden_defaults`, which are thus unset and get their defaults.
            let given =
                DeployTimeVariables { names: &used_names - &overridden_defaults, others: false };
            environments.push(current.with_unknown_values(&used_names).with(given));
        }
        environments
    }

    /// Returns the sources of this stack, with the shared files as they are in `texts`.
    pub(super) fn sources(&self, texts: &Sources) -> Sources {
        let mut sources = Sources::clone(&self.sources);
        for &(own, fixed) in &self.shared_files {
            sources.replace(own, texts.get(fixed).text.as_str());
        }
        sources
    }

    fn deploy(&self, texts: &Sources, environment: &Environment) -> DeployResult {
        // The swarm is left out, so that a secret which an outdated inventory lacks can't hide a change.
        let existing = Existing::default();
        let request =
            Request { environment, existing: &existing, cluster: None, ..self.inputs.request() };
        let context =
            DeployContext { request, depth: PreparationDepth::Specs, ..self.inputs.context() };
        let prepared = prepare(&mut self.sources(texts), context);

        let id_in_fixes =
            |file| self.shared_files.iter().find(|(own, _)| *own == file).map(|(_, fixed)| *fixed);
        DeployResult::new(&prepared.stack, prepared.specs, id_in_fixes)
    }
}

/// Whether a fix edits a value that has a variable, or repairs a rejection, which a variable in another key can cause.
fn may_depend_on_variables(finding: &Finding, stack: &Stack) -> bool {
    let has_variable = |edited: Span| {
        let mut values = stack.variables.iter().map(|it| it.place.span);
        values.any(|it| {
            it.source == edited.source && it.start() <= edited.end() && edited.start() <= it.end()
        })
    };
    let mut edits = finding.fix.iter().flat_map(|it| &it.edits);
    edits.any(|it| has_variable(it.span)) || is_rejection(finding, stack)
}

/// Returns the [`real_path`] and the ID of each stack file.
fn stack_files(inputs: &DeployInputs) -> impl Iterator<Item = (PathBuf, SourceId)> {
    inputs.files.iter().map(|file| (real_path(Path::new(&inputs.sources.get(*file).name)), *file))
}

/// Resolves symbolic links, because `staging/base.yml` can be a link to the file that production uses.
pub(super) fn real_path(path: &Path) -> PathBuf {
    path.canonicalize().unwrap_or_else(|_| full_path(path))
}
