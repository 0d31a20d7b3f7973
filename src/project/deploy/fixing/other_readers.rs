//! Withholds the fixes that suit one reader of a file, and harm another.
//!
//! A trial cannot show these harms. No rule judges what Compose runs, and the values that a script takes from an env
//! file were read when the stack was discovered.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use swarm_plan_core::source::{SourceId, Sources};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::loader::{ComposeUse, MisreadLine};
use swarm_plan_core::stack::model::Deploy;
use swarm_plan_lint::analysis::Analysis;
use swarm_plan_lint::analysis::fix::SkippedFix;
use swarm_plan_lint::behavior::message_format::backticked;
use swarm_plan_lint::deploy_tools::shell_file::misread::referenced_names;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::{self, id};

use crate::deploy::fixing::FixSafetyGuard;
use crate::deploy::fixing::safety::real_path;
use crate::deploy::{DeployInputs, StackDeploy};

/// The readers of the files of one stack, other than its own deploy. Each is looked for when a fix first needs it.
#[derive(Default)]
pub(super) struct OtherReaders {
    /// Why Compose is taken to run the stack files. It is decided for the unfixed files, because a repair can remove
    /// the signs, such as `version: "2.4"`.
    compose: OnceCell<Option<&'static str>>,
    /// For each env file, the stacks for which quotes are a part of a value.
    literal: BTreeMap<SourceId, Vec<LiteralReader>>,
}

/// A stack that gets the values of an env file as they are written, as with Make's `include` or with `env_file`.
struct LiteralReader {
    label: String,
    /// The variables that it uses, or `None` if a service gets all of them.
    variables: Option<BTreeSet<String>>,
}

impl OtherReaders {
    /// Removes the fixes that would harm another reader of the edited file, such as Compose or another stack, from the
    /// `analysis` of `texts`. Returns the index of each such finding, with the reason.
    pub(super) fn spare(
        &mut self,
        guard: &FixSafetyGuard,
        texts: &Sources,
        analysis: &mut Analysis,
    ) -> Vec<SkippedFix> {
        let Analysis { stack, diagnostics, .. } = analysis;
        let compose = *self.compose.get_or_init(|| compose_reason(stack));
        let lines: BTreeMap<_, _> =
            stack.tool.misread_lines.iter().map(|it| (it.span, it)).collect();

        let mut reason_against = |finding: &Finding| match finding.rule {
            // This fix moves labels to `deploy.labels`, which Compose doesn't put on its containers.
            id::SERVICE_LABELS_WRONG_LEVEL => compose.map(str::to_owned),
            // This fix can add quotes for a shell, which other readers may take as a part of the value.
            id::ENV_LINE_MISREAD => self.harm_of_quotes(lines.get(&finding.span)?, guard, texts),
            _ => None,
        };
        let mut refusals = Vec::new();
        for (index, finding) in diagnostics.iter_mut().enumerate() {
            if finding.fix.is_some()
                && let Some(reason) = reason_against(finding)
            {
                finding.fix = None;
                refusals.push((index, reason));
            }
        }
        refusals
    }

    /// Returns the reason not to fix a `line` of an env file, if the fix adds quotes for a shell and a stack reads the
    /// same file literally. With `env_file`, for example, the quotes of `NAME="a b"` become a part of the value.
    fn harm_of_quotes(
        &mut self,
        line: &MisreadLine,
        guard: &FixSafetyGuard,
        texts: &Sources,
    ) -> Option<String> {
        if !line.edits.iter().any(|(_, new)| new.contains(['"', '\''])) {
            return None;
        }
        // An editor doesn't add the env files to the texts, because it doesn't fix them.
        let (file, source) = texts.all().find(|(id, _)| *id == line.span.source)?;
        let readers = self.literal.entry(file).or_insert_with(|| {
            let path = real_path(Path::new(&source.name));
            let read = |deploy| LiteralReader::of(deploy, &path, &source.text, guard);
            guard.deploys.iter().copied().filter_map(read).collect()
        });

        // A reader without a list of variables passes the whole file to a service.
        let is_used = |it: &BTreeSet<String>| it.contains(&line.name);
        let reader = readers.iter().find(|it| it.variables.as_ref().is_none_or(is_used))?;
        Some(format!(
            "the stack {} also reads this file without a shell, and would get the quotes as a part of the value",
            backticked(&reader.label)
        ))
    }
}

impl LiteralReader {
    /// Returns `deploy` as a reader of the env file with this real `path` and `text`, if it would take quotes there as
    /// a part of a value. That happens if its script keeps them when it loads the file, as Make's `include` does, or if
    /// a service has it as an `env_file` and Compose doesn't render the stack.
    fn of(deploy: &StackDeploy, path: &Path, text: &str, guard: &FixSafetyGuard) -> Option<Self> {
        let source = &deploy.source;
        let mut loadings = source.method.loaded_env_files.files.iter();
        let is_loaded_literally =
            loadings.any(|it| it.keeps_quotes && real_path(&source.root.join(&it.path)) == path);

        let inputs = deploy.clone().read_from(&guard.workspace);
        let mut inputs =
            inputs.inspect_err(|it| it.log("a fix of an env file is not tried on a stack")).ok()?;
        // Searching the text saves loading a stack that has no `env_file`.
        if !is_loaded_literally && !inputs.sources.all().any(|(_, it)| it.text.contains("env_file"))
        {
            return None;
        }

        let stack = inputs.load();
        // Compose removes the quotes of an `env_file` when it prints the stack.
        let is_passed_whole = !source.method.is_rendered_by_compose()
            && inputs.service_env_files(&stack).iter().any(|it| real_path(it) == path);
        // A service gets every line of its `env_file`. Otherwise, only the variables that the stack uses matter.
        let variables = (!is_passed_whole).then(|| used_variables(&inputs, &stack, text));
        (is_loaded_literally || is_passed_whole).then(|| Self { label: deploy.label(), variables })
    }
}

/// Returns the names of the variables that can reach a stack if its deploy loads the env file with this `text`.
fn used_variables(inputs: &DeployInputs, stack: &Stack, text: &str) -> BTreeSet<String> {
    // A stack uses a variable as `${NAME}`, or passes it on with a bare `NAME` under `environment`.
    let variables = stack.services.iter().flat_map(|it| &it.environment);
    let passed = variables.filter(|it| it.from_shell || it.value.is_none());
    let mut used: BTreeSet<String> = stack.variables.iter().map(|it| it.name.clone()).collect();
    used.extend(passed.map(|it| it.name.value.clone()));

    // A value can also arrive under another name, as with `OPTS="$(HEAP)" docker …`. That is assumed if the value of a
    // used variable contains it.
    let values: Vec<_> = used.iter().filter_map(|it| inputs.environment.get(it.as_str())).collect();
    let is_copied = |value: &str| !value.is_empty() && values.iter().any(|it| it.contains(value));
    let loaded = inputs.deploy.source.method.loaded_env_files.values.keys();
    let copied = loaded
        .filter(|it| inputs.environment.get(it.as_str()).is_some_and(|value| is_copied(value)))
        .cloned();
    // A later line of the file can copy it too, as in `URL=$HOST/api`.
    let referenced = referenced_names(text).into_iter().map(str::to_owned);
    copied.chain(referenced).chain(used.iter().cloned()).collect()
}

/// Returns the reason not to move the `labels` of a stack's services to `deploy.labels`, if Compose may run its files.
fn compose_reason(stack: &Stack) -> Option<&'static str> {
    match stack.tool.compose_use {
        ComposeUse::No => None,
        ComposeUse::Known => {
            Some("Compose also runs this file, and gives `deploy.labels` to no container")
        }
        // No known command uses the files. They count as Swarm's if they have a key such as `deploy.replicas`, unless
        // Docker refuses them only for what Compose accepts.
        ComposeUse::Possible => {
            let mut deploys = stack.services.iter().filter_map(|it| it.deploy.as_deref());
            let is_for_swarm = deploys.any(has_key_for_swarm) && !rules::needs_compose(stack);
            (!is_for_swarm).then_some(
                "no known command deploys this file, and Compose gives `deploy.labels` to no container",
            )
        }
    }
}

/// Whether `deploy` has more than the resources and the restart policy, which are common in files for Compose too.
fn has_key_for_swarm(deploy: &Deploy) -> bool {
    deploy.mode.is_some()
        || deploy.replicas.is_some()
        || deploy.update_config.is_some()
        || !deploy.labels.is_empty()
        || !deploy.placement.constraints.is_empty()
}
