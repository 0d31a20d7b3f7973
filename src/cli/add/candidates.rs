//! Tries which further settings a listed stack needs. One is kept only if it makes findings disappear.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::slice;

use indexmap::IndexSet;
use swarm_plan_core::plural::format_count;

use crate::cli::add::draft::Draft;
use crate::cli::add::trial::{ListedStack, Trial, vanished_findings};
use crate::cli::error::Error;
use crate::deploy::full_path;
use crate::deploy::supplied::{SuppliedInput, is_misplaced, placeholder_patterns};
use crate::deploy_tools::Tool;
use crate::deploy_tools::compose::DEFAULT_FILES;
use crate::repository::discovery::{has_merge_tags, mentions_deploy};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::TrackedFinding;
use crate::rules::framework::rule::FailureScope;

/// How often all candidates are tried. One error can hide the next, as invalid YAML hides everything.
const MAX_ROUNDS: usize = 6;

/// Adds a setting to a draft, if the trial shows a reason for it.
type Candidate = fn(&Trial, &ListedStack, &mut Draft);

/// The settings after all trials.
pub(super) struct Completed {
    pub draft: Draft,
    /// The findings of other stacks that the new placeholders hide.
    pub hidden_elsewhere: Vec<String>,
    /// Why Docker still rejects the stack, if it does.
    pub rejection: Option<Rejection>,
}

/// The errors that no setting has removed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rejection {
    Invalid,
    /// An image or a declaration is missing, which another stack file might have.
    Incomplete,
}

/// Adds the settings without which `check` would report false errors for the stack.
pub(super) fn complete(plain: &Draft, stack: &ListedStack) -> Result<Completed, Error> {
    const CANDIDATES: [Candidate; 4] = [placeholders, compose, lenience, given_files];

    let mut trial = stack.try_with(plain)?;
    let known_placeholders = trial.deploy.source.rendering.placeholders.len();
    let mut draft = plain.clone();
    for _ in 0..MAX_ROUNDS {
        let start = draft.text();
        for candidate in CANDIDATES {
            let mut next = draft.clone();
            candidate(&trial, stack, &mut next);
            if next.text() == draft.text() {
                continue;
            }

            let result = stack.try_with(&next)?;
            if !vanished_findings(slice::from_ref(&trial.report), slice::from_ref(&result.report))
                .is_empty()
            {
                draft = next;
                trial = result;
            }
        }
        if draft.text() == start {
            break;
        }
    }

    let mut hidden_elsewhere = Vec::new();
    if trial.deploy.source.rendering.placeholders.len() > known_placeholders {
        hidden_elsewhere =
            vanished_findings(&stack.check_others(plain)?, &stack.check_others(&draft)?);
    }
    Ok(Completed { draft, hidden_elsewhere, rejection: trial.rejection() })
}

fn placeholders(trial: &Trial, _: &ListedStack, draft: &mut Draft) {
    let findings = trial.findings_about(SuppliedInput::Placeholder);
    let patterns: IndexSet<_> =
        findings.flat_map(|it| placeholder_patterns(it, &trial.report.sources)).collect();
    draft.add_placeholders(patterns.into_iter().collect());
}

fn compose(trial: &Trial, stack: &ListedStack, draft: &mut Draft) {
    let source = &trial.deploy.source;
    if source.method.tool() != Tool::Docker || source.is_given_to_docker() {
        return;
    }

    let has_tags =
        trial.stack.files.iter().any(|it| has_merge_tags(&trial.sources.get(it.source).text));
    let mut scripts = trial.overview.scripts.iter();
    let reason = if has_tags {
        "Compose merges the files, because one has `!reset` or `!override`.".to_owned()
    } else if let Some((path, _)) =
        scripts.find(|(_, text)| renders_with_compose(text, &stack.files))
    {
        format!("{} runs `compose config` on the files.", path.escape_debug())
    } else {
        return;
    };
    draft.add_key("deployed-with", Tool::ComposeConfig.name().into(), Some(reason));
}

/// Whether a deploy script uses the output of `compose config`, and names all `files` that Compose doesn't find itself.
fn renders_with_compose(script: &str, files: &[PathBuf]) -> bool {
    let prints_config = |line: &str| {
        let words: Vec<_> = line.split_whitespace().collect();
        line.to_lowercase().contains("compose")
            && words.windows(2).any(|it| it[1] == "config" && !matches!(it[0], "docker" | "stack"))
            && line.contains(['>', '|', '('])
            && !line.contains("/dev/null")
            && !words.iter().any(|it| matches!(*it, "#" | "-q" | "--quiet"))
    };
    let mut names = files.iter().filter_map(|it| it.file_name()?.to_str());
    mentions_deploy(script)
        && names.all(|it| script.contains(it) || DEFAULT_FILES.contains(&it))
        && script.replace("\\\n", " ").lines().any(prints_config)
}

fn lenience(trial: &Trial, _: &ListedStack, draft: &mut Draft) {
    let unset = trial.stack.variables.iter().filter(|it| !it.is_set && !it.has_default);
    let names: IndexSet<_> = unset.map(|it| it.name.as_str()).collect();
    let has_outside_file =
        trial.absent_files().iter().any(|it| !it.starts_with(&trial.deploy.source.root));

    // The rest of a password after a `$` looks like a variable, so only names in upper case are written down.
    let is_plain = |name: &&str| name.chars().all(|it| it.is_ascii_uppercase() || it == '_');
    let shown: Vec<_> = names.iter().copied().filter(is_plain).take(2).collect();
    let reason = match (shown.is_empty(), names.len() - shown.len()) {
        (true, 0) if has_outside_file => {
            "The files outside the repository exist where you deploy.".to_owned()
        }
        (true, 0) => return,
        (true, count) => format!("The deploy sets {}.", format_count(count, "variable")),
        (false, 0) => format!("The deploy sets {}.", shown.join(" and ")),
        (false, more) => format!(
            "The deploy sets {} and {}.",
            shown.join(", "),
            format_count(more, "more variable")
        ),
    };
    draft.add_key("strict", false.into(), Some(reason));
}

fn given_files(trial: &Trial, stack: &ListedStack, draft: &mut Draft) {
    let root = &trial.deploy.source.root;
    let mut files = trial.absent_files();
    files.retain(|it| it.starts_with(root) && !is_misplaced(it, root, &trial.overview.files));
    if !files.is_empty() {
        let paths = files.iter().map(|it| stack.written_path(it)).collect();
        let reason = "The deploy supplies these files, which are missing or empty here.";
        draft.add_key("given-files", paths, Some(reason.to_owned()));
    }
}

impl Trial {
    fn rejection(&self) -> Option<Rejection> {
        let findings = self.report.tracked_findings();
        let errors = findings
            .filter(|it| it.severity == Severity::Error && it.stops == FailureScope::Deploy);
        let kinds = errors.map(|it| match SuppliedInput::that_resolves(it, &self.report.sources) {
            Some(SuppliedInput::StackFile) => Rejection::Incomplete,
            _ => Rejection::Invalid,
        });
        kinds.max()
    }

    fn findings_about(&self, input: SuppliedInput) -> impl Iterator<Item = &TrackedFinding> {
        let findings = self.report.tracked_findings();
        findings
            .filter(move |it| SuppliedInput::that_resolves(it, &self.report.sources) == Some(input))
    }

    /// Returns the absolute paths of the env files, configs and secrets that are missing, or that Swarm rejects as empty.
    fn absent_files(&self) -> BTreeSet<PathBuf> {
        let stack = &self.stack;
        let objects = stack.configs.iter().chain(&stack.secrets).filter_map(|it| it.file.as_ref());
        let env_files = stack.services.iter().flat_map(|it| &it.env_file);
        let files = objects.map(|it| (it, 1)).chain(env_files.map(|it| (it, 0)));

        let known = files.filter(|(file, _)| !file.place.is_unset());
        let absent = known.filter_map(|(file, least_size)| {
            let path = full_path(&Path::new(&stack.working_dir).join(&file.value));
            let is_usable = path.metadata().is_ok_and(|it| it.len() >= least_size);
            (!is_usable && !stack.files_elsewhere.contains(path.to_str()?)).then_some(path)
        });
        absent.collect()
    }
}
