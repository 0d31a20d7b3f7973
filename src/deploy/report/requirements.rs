//! Finds the entries of `min-available` that match no service. No single stack can tell, since all share the settings.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use swarm_plan_core::source::{SourceId, Span};
use swarm_plan_core::value::namespace::Namespace;

use crate::analysis::partial::finding_in_file;
use crate::deploy::footprint::LoadedStack;
use crate::deploy::report::{RepositoryFinding, RepositoryReport, StacksToCheck};
use crate::deploy::{StackDeploy, relativize_path};
use crate::repository::discovery::SettingsFile;
use crate::rules;

/// An entry of `min-available` that applies to nothing.
pub(crate) struct UnmatchedRequirement<'a> {
    pub settings: &'a SettingsFile,
    pub key: &'a str,
}

impl UnmatchedRequirement<'_> {
    /// Returns the one-based line of the key in the settings.
    pub(crate) fn line(&self) -> usize {
        self.settings.sources.get(SourceId::default()).line_of(self.offset()) + 1
    }

    fn text(&self) -> &str {
        &self.settings.sources.get(SourceId::default()).text
    }

    /// Returns the byte offset of the key. The released type of the settings has no field for it.
    fn offset(&self) -> usize {
        let text = self.text();
        let table = text.find("min-available").unwrap_or_default();
        let is_key = |at: &usize| {
            !text[..*at].ends_with(|it: char| it.is_alphanumeric() || "-_".contains(it))
                && text[at + self.key.len()..].trim_start_matches(['"', '\'', ' ']).starts_with('=')
        };
        text[table..]
            .match_indices(self.key)
            .map(|(at, _)| table + at)
            .find(is_key)
            .unwrap_or(table)
    }
}

impl StacksToCheck {
    /// Returns the entries in the settings of the chosen stacks that match no service of any stack.
    pub(crate) fn unmatched_requirements(&self) -> Vec<UnmatchedRequirement<'_>> {
        let all_settings = self.chosen.iter().filter_map(|it| it.options.settings.as_deref());
        let with_entries: BTreeMap<&Path, _> = all_settings
            .filter(|it| !it.settings.plan.min_available.is_empty())
            .map(|it| (it.path.as_path(), it))
            .collect();
        if with_entries.is_empty() {
            return Vec::new();
        }

        let names: Option<Vec<_>> =
            self.chosen.iter().chain(&self.others).map(|it| self.service_names(it)).collect();
        let Some(names) = names else { return Vec::new() };
        let entries = with_entries.into_values().flat_map(|settings| {
            settings
                .settings
                .plan
                .min_available
                .keys()
                .map(move |key| UnmatchedRequirement { settings, key })
        });
        entries.filter(|entry| !names.iter().any(|it| it.contains(entry.key))).collect()
    }

    /// Returns the keys and full names of a stack's services, and those in its inventory. Returns `None` if some might be
    /// hidden, as by a syntax error, or because the stack was not found by searching the repository.
    fn service_names(&self, deploy: &StackDeploy) -> Option<BTreeSet<String>> {
        if !deploy.is_repeatable() || deploy.source.origin.is_none() {
            return None;
        }
        // The check of the stack itself reports this error.
        let LoadedStack { inputs, stack, .. } =
            LoadedStack::read(deploy.without_lookups(), &self.workspace).ok()?;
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

    /// Adds a warning about each unmatched entry to the report of the first stack that has its settings.
    pub(crate) fn report_unmatched_requirements(&self, report: &mut RepositoryReport) {
        for entry in self.unmatched_requirements() {
            let path = &entry.settings.path;
            let has_settings = |index: usize| {
                self.chosen[index].options.settings.as_ref().is_some_and(|it| it.path == *path)
            };
            let Some(stack) = report.stacks.iter_mut().find(|it| has_settings(it.index)) else {
                continue;
            };

            let source = stack
                .sources
                .add(relativize_path(path.clone()).display().to_string(), entry.text());
            let start = entry.offset();
            let length =
                if entry.text()[start..].starts_with(entry.key) { entry.key.len() } else { 0 };
            let finding =
                rules::unmatched_requirement(entry.key, Span::new(source, start, start + length));
            let judged =
                finding_in_file(finding, &stack.sources, &self.chosen[stack.index].options.levels);
            stack.findings.extend(judged.map(|it| RepositoryFinding::new(it, &stack.label)));
            report.settle(&self.baselines);
        }
    }
}
