//! Finds the entries of `min-available` that match no service. No single stack can tell, since all share the settings.

use std::collections::BTreeSet;

use swarm_plan_core::hidden::in_quoted_file;
use swarm_plan_core::source::{SourceId, Sources, Span};
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_lint::analysis::partial::finding_in_file;
use swarm_plan_lint::analysis::settings::Levels;
use swarm_plan_lint::masking::mask::stream;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::finding::Finding;

use crate::deploy::footprint::LoadedStack;
use crate::deploy::report::{RepositoryReport, StacksToCheck};
use crate::deploy::{StackDeploy, Workspace, relativize_path};
use crate::repository::discovery::SettingsFile;

/// An entry of `min-available` that applies to nothing.
pub struct UnmatchedRequirement<'a> {
    pub settings: &'a SettingsFile,
    pub key: &'a str,
    /// The location of the key in the settings.
    span: Span,
    /// The severities of a stack that has these settings.
    levels: &'a Levels,
}

impl UnmatchedRequirement<'_> {
    /// Returns the one-based line of the key in the settings.
    pub fn line(&self) -> usize {
        self.settings.sources.get(self.span.source).line_of(self.span.start()) + 1
    }

    /// Returns the warning about it, unless its rule is off. Adds the settings to the sources.
    pub fn finding(&self, sources: &mut Sources) -> Option<Finding> {
        let name = relativize_path(self.settings.path.clone()).display().to_string();
        let source = sources.add(name, self.settings.sources.get(self.span.source).text.as_str());
        hide_comments(source, sources);
        let span = Span::new(source, self.span.start(), self.span.end());
        finding_in_file(rules::unmatched_requirement(self.key, span), sources, self.levels)
    }
}

/// Hides the secrets in the comments of the settings, which an excerpt would show. The ID of a rule only sounds secret.
fn hide_comments(settings: SourceId, sources: &Sources) {
    let text = &sources.get(settings).text;
    let is_in_comment =
        |span: &Span| text[..span.start()].rsplit('\n').next().is_some_and(|it| it.contains('#'));
    let mut hidden = in_quoted_file(settings, sources);
    hidden.spans.retain(is_in_comment);
    stream::add_located(sources, &hidden);
}

/// Returns the `min-available` entries in the settings of the `chosen` stacks that are known to match no service,
/// neither of those stacks nor of the `others` in the repository.
pub fn unmatched<'a>(
    chosen: &'a [StackDeploy],
    others: &[StackDeploy],
    workspace: &Workspace,
) -> Vec<UnmatchedRequirement<'a>> {
    let mut entries = Vec::new();
    let mut seen = BTreeSet::new();
    for deploy in chosen {
        let Some(settings) = deploy.options.settings.as_deref() else { continue };
        // Several stacks can share a settings file.
        if seen.insert(&settings.path) {
            let keys = settings.settings.plan.required_services.iter();
            entries.extend(keys.map(|key| UnmatchedRequirement {
                settings,
                key: &key.value,
                span: key.span(),
                levels: &deploy.options.levels,
            }));
        }
    }
    if entries.is_empty() {
        return entries;
    }

    let names: Option<Vec<_>> =
        chosen.iter().chain(others).map(|it| service_names(it, workspace)).collect();
    // If the services of any stack are unknown, each entry might match one of them.
    let Some(names) = names else { return Vec::new() };
    entries.retain(|entry| !names.iter().any(|it| it.contains(entry.key)));
    entries
}

/// Returns the names that a `min-available` entry can match: the keys and full names of a stack's services, such as
/// `web` and `shop_web`, and the services that its inventory lists. Returns `None` if there might be more.
fn service_names(deploy: &StackDeploy, workspace: &Workspace) -> Option<BTreeSet<String>> {
    // A stack from a pipe is not read again. One without an `origin` was not found by searching the repository, so
    // other stacks may be unknown.
    if !deploy.is_repeatable() || deploy.source.origin.is_none() {
        return None;
    }
    // The check of the stack itself reports this error.
    let LoadedStack { inputs, stack, .. } =
        LoadedStack::read(deploy.without_lookups(), workspace).ok()?;
    // A syntax error can hide services, and a partial stack may have more files than we know.
    if stack.is_broken() || stack.unknown.partial.is_some() {
        return None;
    }

    let keys = stack.services.iter().map(|it| &it.name.value);
    let listed = inputs
        .cluster
        .iter()
        .flat_map(|it| it.services.iter().flatten())
        .map(|it| it.name.value.clone());
    Some(
        keys.flat_map(|it| [it.clone(), Namespace(&inputs.name).qualify(it)])
            .chain(listed)
            .collect(),
    )
}

impl StacksToCheck {
    /// Returns the entries in the settings of the chosen stacks that match no service of any stack.
    pub(crate) fn unmatched_requirements(&self) -> Vec<UnmatchedRequirement<'_>> {
        unmatched(&self.chosen, &self.others, &self.workspace)
    }

    /// Adds a warning about each `min-available` entry that matches no service. A settings file has no report of its
    /// own, so the warning goes to that of the first stack to which the file applies.
    pub fn report_unmatched_requirements(&self, report: &mut RepositoryReport) {
        for entry in self.unmatched_requirements() {
            let path = &entry.settings.path;
            let has_settings = |index: usize| {
                self.chosen[index].options.settings.as_ref().is_some_and(|it| it.path == *path)
            };
            let Some(stack) = report.stacks.iter_mut().find(|it| has_settings(it.index)) else {
                continue;
            };

            let judged = entry.finding(&mut stack.sources);
            stack.findings.extend(judged.map(|it| it.listed_under(&stack.label)));
            // A baseline may accept the new warning.
            report.settle(&self.baselines);
        }
    }
}
