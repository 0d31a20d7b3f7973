//! The findings of a change that belong to none of today's stacks: about a command, a template or a removed stack.

use std::cell::LazyCell;
use std::path::{Path, PathBuf};

use swarm_plan_core::source::{SourceId, Sources, Span};
use swarm_plan_core::swarm::spec::Specs;
use swarm_plan_lint::analysis::gaps::GapKind;
use swarm_plan_lint::analysis::partial::finding_in_file;
use swarm_plan_lint::analysis::{DeployContext, PreparationDepth, prepare};
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::advice::SuggestedAction;
use swarm_plan_lint::rules::framework::change::{ChangedFileGap, ScriptError};
use swarm_plan_lint::rules::framework::changed_file_gap_reason::ChangedFileGapReason;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::{Finding, Stated};

use crate::change::indirect_inputs::deploy_start;
use crate::change::lost_inputs::BrokenCommand;
use crate::change::read::{self, OrLog};
use crate::change::renamed_stack::is_removed_by;
use crate::change::{ChangeRequest, RepositoryChange};
use crate::deploy::report::{StackReport, StacksToCheck};
use crate::deploy::{StackDeploy, full_path, relativize_path};
use crate::repository::discovery::{Inventories, Origin, Project};

/// One such finding, in the form of the report of a stack.
#[derive(Clone, Debug)]
pub struct LooseFinding {
    /// Stands for the file, and has its settings.
    pub deploy: StackDeploy,
    pub report: StackReport,
}

/// A finding before its level is known.
struct Draft {
    finding: Finding<Stated>,
    /// The label of the stack that it was about, if there was one.
    stack: Option<String>,
    file: PathBuf,
    /// Starts at 1.
    line: usize,
}

impl RepositoryChange {
    /// Returns the findings that belong to none of `today`'s stacks. They are about a command that deploys a missing
    /// file, a removed stack, a changed file with an unknown effect, or an entry of `min-available` without a service.
    pub(super) fn loose_findings(
        &self,
        request: &ChangeRequest,
        today: &StacksToCheck,
        project: &mut Project,
    ) -> Vec<LooseFinding> {
        // If the script writes the missing file first, the command can still work.
        let broken = self.broken.iter().filter(|it| !it.is_generated);
        let mut drafts: Vec<_> = broken.map(Draft::of_broken_command).collect();
        // There is no directory if the user asks only about specific stacks.
        if request.directory.is_some() {
            drafts.extend(self.orphaned_stacks(today));
            drafts.extend(self.unknown_effects(project));
            drafts.extend(self.lost_requirements(today));
        }

        // The settings or an ignore comment can still silence a finding.
        drafts.into_iter().filter_map(|it| it.into_finding(request, project)).collect()
    }

    /// Returns a finding for each stack that was removed from the repository, and will keep running. If a command still
    /// deploys its missing file, the finding about that command is enough.
    fn orphaned_stacks(&self, today: &StacksToCheck) -> Vec<Draft> {
        let remaining_stacks = LazyCell::new(|| {
            today.chosen.iter().map(|it| (it, specs(it, today))).collect::<Vec<_>>()
        });
        let is_named_by_broken_command =
            |file: &PathBuf| self.broken.iter().any(|it| file == Path::new(&it.file));

        let mut drafts = Vec::new();
        for (removed, is_name_possibly_in_use) in self.removed() {
            // The finding is about the whole stack, so it goes on the first line of its last file.
            let Some(reported_file) = removed.source.files.last() else { continue };
            if removed.source.files.iter().any(is_named_by_broken_command) {
                continue;
            }

            // It will not keep running if a remaining deploy first runs `docker stack rm` for it.
            if today.chosen.iter().any(|it| is_removed_by(removed, it)) {
                continue;
            }

            let action = SuggestedAction::RemoveOrphanedStack {
                specs: &specs(removed, &self.bases[0].stacks),
                others: &neighbors(removed, &remaining_stacks),
            };
            let finding = if is_name_possibly_in_use {
                // `docker stack rm` could hit another stack of this name. Passing no swarm omits that advice.
                rules::orphaned_stack(&removed.label(), None, &action)
            } else {
                let swarm_to_remove_from = removed.swarm_selection().cloned().unwrap_or_default();
                rules::orphaned_stack(&removed.stack_name(), Some(&swarm_to_remove_from), &action)
            };
            drafts.push(Draft {
                finding,
                stack: Some(removed.label()),
                file: reported_file.clone(),
                line: 1,
            });
        }
        drafts
    }

    /// Returns a finding for each entry of `min-available` that the change leaves without a service.
    fn lost_requirements(&self, today: &StacksToCheck) -> Vec<Draft> {
        let Some(base) = self.bases.first() else { return Vec::new() };
        // This loads the stacks of the base, which is only necessary if an entry is unmatched today.
        let unmatched_before = LazyCell::new(|| base.stacks.unmatched_requirements());

        let lost = today
            .unmatched_requirements()
            .into_iter()
            .filter(|entry| unmatched_before.iter().all(|it| it.key != entry.key));
        let drafts = lost.map(|entry| Draft {
            finding: rules::unmatched_requirement(entry.key, Span::default()),
            stack: None,
            file: relativize_path(entry.settings.path.clone()),
            line: entry.line(),
        });
        drafts.collect()
    }

    /// Returns a finding for each changed file whose effect on the deploys is unknown. If the file is a script with an
    /// error, the finding is on the line of that error.
    fn unknown_effects(&self, project: &Project) -> Vec<Draft> {
        let changed_files = self.gaps.iter().filter(|(kind, _)| *kind == GapKind::ChangedFiles);

        let mut drafts = Vec::new();
        for gap in changed_files.flat_map(|(_, gaps)| gaps) {
            let file = PathBuf::from(&gap.name);
            let path_from_root = project.relative(&full_path(&file));
            let error = self.paths.reach.as_ref().and_then(|it| it.script_error(&path_from_root));
            let reason = self.reasons.get(&gap.name).cloned().unwrap_or_else(|| {
                ChangedFileGapReason::Obstacle("it belongs to no known stack".to_owned())
            });
            let unchecked = ChangedFileGap { path: gap.name.clone(), reason };
            let finding = rules::unknown_effect(unchecked, error);
            drafts.push(Draft {
                finding,
                stack: None,
                file,
                line: error.map_or(1, ScriptError::line),
            });
        }
        drafts
    }
}

/// Returns the specs of one of the `stacks`, or none if its files cannot be read.
pub(super) fn specs(deploy: &StackDeploy, stacks: &StacksToCheck) -> Specs {
    let inputs = deploy.without_nodes().read_from(&stacks.workspace);
    let Some(inputs) = inputs.or_log("the advice about a removed stack omits some services") else {
        return Specs::default();
    };
    prepare(
        &mut inputs.sources.clone(),
        DeployContext { depth: PreparationDepth::Specs, ..inputs.context() },
    )
    .specs
}

/// Returns the services that are deployed to the same swarm as a removed stack, by their full names.
fn neighbors(removed: &StackDeploy, remaining: &[(&StackDeploy, Specs)]) -> Specs {
    let stacks = remaining
        .iter()
        .filter(|(deploy, _)| deploy.swarm_selection() == removed.swarm_selection());
    let services = stacks.flat_map(|(_, specs)| specs.services.values());
    Specs::of_services(services.map(|it| (it.name.clone(), it.clone())).collect())
}

impl BrokenCommand {
    /// Whether it is the command that deploys a stack.
    pub(super) fn is_of(&self, deploy: &StackDeploy) -> bool {
        let is_its_origin = matches!(&deploy.source.origin, Some(Origin::Deployed { path, line })
            if *line == self.line && full_path(self.script.as_ref()) == deploy.source.root.join(path));
        is_its_origin || self.stack.as_ref().is_some_and(|it| *it == deploy.label())
    }
}

impl Draft {
    fn of_broken_command(command: &BrokenCommand) -> Self {
        let BrokenCommand { script, line, file, new_name, stack, is_certain, .. } = command;
        let mut finding = rules::missing_stack_file(script, file, new_name.as_deref());
        if *is_certain {
            finding.at_least(Severity::Error);
        }
        Self { finding, stack: stack.clone(), file: script.into(), line: *line }
    }

    /// Completes a finding that belongs to no current stack, such as one about a script that deploys a removed file,
    /// and gives it a report of its own.
    ///
    /// The finding gets the span of its line, and the settings and ignore comments of its file apply. Returns `None` if
    /// they silence it. The file has not been searched for secrets, so the report keeps none of its text except a
    /// deploy command on that line.
    fn into_finding(
        mut self,
        request: &ChangeRequest,
        project: &mut Project,
    ) -> Option<LooseFinding> {
        let shown_path = self.file.display().to_string();
        let path = full_path(&self.file);
        let stack_label = self.stack.unwrap_or_else(|| shown_path.clone());
        let text = read::text(&request.searched.checkout, &path).unwrap_or_default();
        let deploy = stand_in_deploy(path, &stack_label, request, project);

        let mut sources = Sources::default();
        let id = sources.add(shown_path, text);
        let source = sources.get(id);
        // `self.line` counts from 1. A removed file reads as empty, so the line can be past its end.
        let line_index = self.line.min(source.lines()).saturating_sub(1);
        let range = source.line_range(line_index);
        self.finding.span = Span::new(id, range.start, range.end);

        let mut finding = finding_in_file(self.finding, &sources, &deploy.options.levels)?;

        // This step erases the ignore comments, so it must follow `finding_in_file`.
        finding.span = keep_only_deploy_command(&mut sources, id, line_index);

        Some(LooseFinding {
            deploy: deploy.map_paths(relativize_path),
            report: StackReport::of_file(stack_label, sources, finding),
        })
    }
}

/// Returns a deploy that only carries the settings and command-line options for a file of no stack, such as `deploy.sh`.
fn stand_in_deploy(
    file: PathBuf,
    label: &str,
    request: &ChangeRequest,
    project: &mut Project,
) -> StackDeploy {
    let unconfigured = StackDeploy::of_file(file).with_name(label.to_owned());
    let mut deploy = unconfigured
        .clone()
        .configured_in(project, &mut Inventories::default(), &request.searched.checkout)
        .or_log("a finding about a script gets its default severity")
        .unwrap_or(unconfigured);
    (request.apply_options)(&mut deploy);
    deploy
}

/// Erases a source except for the deploy command on one line, because we cannot mask the secrets in a script. Returns
/// the span of the command, which keeps its line and column. The span is empty if the line has no such command.
fn keep_only_deploy_command(sources: &mut Sources, id: SourceId, line_index: usize) -> Span {
    let source = sources.get(id);
    let (before_command, command) = split_command(&source.text[source.line_range(line_index)]);
    let padding = "\n".repeat(line_index) + &" ".repeat(before_command.chars().count());
    let span = Span::new(id, padding.len(), padding.len() + command.len());
    let text = format!("{padding}{command}\n");
    sources.replace(id, text);
    span
}

/// Returns the text before `stack deploy` in a line, and that command as far as it has only plain words.
fn split_command(line: &str) -> (&str, &str) {
    let words: Vec<_> = line.split(' ').collect();
    let Some(first) = deploy_start(&words) else { return ("", "") };
    let start = words[..first].iter().map(|word| word.len() + 1).sum();
    let command =
        line[start..].split(['&', '|', ';', '#', '<', '>', '(', '`']).next().unwrap_or_default();
    (&line[..start], command.trim_end())
}
