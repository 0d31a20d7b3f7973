//! Tries which further settings a listed stack needs. One is kept only if it makes findings disappear.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::slice;

use indexmap::IndexSet;
use swarm_plan_core::plural::format_count;
use swarm_plan_lint::deploy_tools::Tool;
use swarm_plan_lint::deploy_tools::compose::DEFAULT_FILES;
use swarm_plan_lint::masking::mask::stream;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::rule::FailureScope;
use swarm_plan_lint::rules::id;
use swarm_plan_project::deploy::full_path;
use swarm_plan_project::deploy::supplied::{
    SuppliedInput, is_misplaced, placeholder_patterns, uppercase_markers,
};
use swarm_plan_project::repository::discovery::{has_merge_tags, mentions_deploy};

use crate::cli::add::draft::Draft;
use crate::cli::add::stack_file::not_a_stack_file;
use crate::cli::add::trial::{Trial, check_others, try_with, vanished_findings};
use crate::cli::args::GlobalArgs;
use crate::cli::error::Error;

/// How often all candidates are tried. One error can hide the next, as invalid YAML hides everything.
const MAX_ROUNDS: usize = 6;

/// The most errors whose markers are tried in one round. Each trial checks the stack again.
const MAX_MARKER_GROUPS: usize = 16;

/// Adds a setting to a draft, if the trial shows a reason for it.
type Candidate = fn(&Trial, &mut Draft);

/// The settings after all trials.
pub(super) struct Completed {
    pub draft: Draft,
    /// The findings of other stacks that the new placeholders hide.
    pub hidden_elsewhere: Vec<String>,
    /// Why Docker still rejects the stack, if it does.
    pub rejection: Option<Rejection>,
    /// A word in upper case that an error still touches.
    pub marker: Option<String>,
    /// The absolute path of the last file of each guessed stack that has the same name.
    pub guessed_namesakes: Vec<PathBuf>,
}

/// The errors that no setting has removed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rejection {
    Invalid,
    /// An image or a declaration is missing, which another stack file might have.
    Incomplete,
}

/// Adds the settings without which `check` would report false errors for the stack, such as `strict = false`.
///
/// Each candidate is tried on a copy of the draft, starting with `plain`, and kept only if a finding disappears. One
/// error can hide the next, so this repeats until a round changes nothing, at most `MAX_ROUNDS` times.
pub(super) fn complete(plain: &Draft, global: &GlobalArgs) -> Result<Completed, Error> {
    const CANDIDATES: [Candidate; 4] =
        [add_placeholders, add_deployed_with_compose, add_strict_false, add_given_files];

    let mut best = Attempt { draft: plain.clone(), trial: try_with(plain, global)? };
    refuse_other_formats(&best.trial)?;
    let known_placeholders = best.trial.deploy.source.rendering.placeholders.len();
    for _ in 0..MAX_ROUNDS {
        let start = best.draft.document.text();
        for candidate in CANDIDATES {
            best.keep_if_useful(candidate, global)?;
        }
        // A marker is a word in upper case that an error touches, such as `IMAGE_TAG`. That is weak evidence of a
        // placeholder, so markers are only tried if a program rewrites the files, and separately for each error.
        let is_rewritten = best.draft.has_key("rewritten-by");
        for markers in if is_rewritten { best.marker_groups() } else { Vec::new() } {
            best.keep_if_useful(|_, draft| draft.add_placeholders(markers), global)?;
        }
        if best.draft.document.text() == start {
            break;
        }
    }

    let marker = best.marker_groups().into_iter().flatten().next();
    let Attempt { draft, trial } = best;
    // `placeholders` applies to all stacks, so new ones can hide findings of the others too.
    let mut hidden_elsewhere = Vec::new();
    if trial.deploy.source.rendering.placeholders.len() > known_placeholders {
        hidden_elsewhere =
            vanished_findings(&check_others(plain, global)?, &check_others(&draft, global)?);
    }
    let rejection = trial.rejection();
    Ok(Completed {
        draft,
        hidden_elsewhere,
        rejection,
        marker,
        guessed_namesakes: trial.guessed_namesakes,
    })
}

/// Fails if a file is for another program, such as Kubernetes.
fn refuse_other_formats(trial: &Trial) -> Result<(), Error> {
    let mut findings = trial.report.findings.iter();
    match findings.find(|it| it.rule == id::NOT_A_STACK_FILE && it.severity == Severity::Error) {
        Some(finding) => {
            Err(not_a_stack_file(trial.report.sources.get(finding.span.source).name.as_ref()))
        }
        None => Ok(()),
    }
}

/// A draft, and the result of checking its stack.
struct Attempt {
    draft: Draft,
    trial: Trial,
}

impl Attempt {
    /// Applies an `edit` to the draft, if that makes a finding disappear.
    fn keep_if_useful(
        &mut self,
        edit: impl FnOnce(&Trial, &mut Draft),
        global: &GlobalArgs,
    ) -> Result<(), Error> {
        let mut draft = self.draft.clone();
        edit(&self.trial, &mut draft);
        if draft.document.text() == self.draft.document.text() {
            return Ok(());
        }

        let trial = try_with(&draft, global)?;
        let [before, after] = [&self.trial, &trial].map(|it| slice::from_ref(&it.report));
        if !vanished_findings(before, after).is_empty() {
            *self = Self { draft, trial };
        }
        Ok(())
    }

    /// Returns the words in upper case that each error touches.
    fn marker_groups(&self) -> Vec<Vec<String>> {
        let report = &self.trial.report;
        let groups = report.findings.iter().map(|it| uppercase_markers(it, &report.sources));
        let groups: IndexSet<_> = groups.map(without_secrets).filter(|it| !it.is_empty()).collect();
        groups.into_iter().take(MAX_MARKER_GROUPS).collect()
    }
}

/// Leaves out the repetitions among `texts`, and those that a report would mask.
fn without_secrets(texts: Vec<String>) -> Vec<String> {
    let public: IndexSet<_> = texts.into_iter().filter(|it| !stream::would_hide(it)).collect();
    Vec::from_iter(public)
}

fn add_placeholders(trial: &Trial, draft: &mut Draft) {
    let findings = trial.findings_about(SuppliedInput::Placeholder);
    let patterns = findings.flat_map(|it| placeholder_patterns(it, &trial.report.sources));
    draft.add_placeholders(without_secrets(patterns.collect()));
}

/// Sets `deployed-with` if the stack files seem to pass through `docker compose config` before the deploy.
fn add_deployed_with_compose(trial: &Trial, draft: &mut Draft) {
    let source = &trial.deploy.source;
    // There is nothing to guess if another tool is known, or a script passes these very files to Docker.
    if source.method.tool() != Tool::Docker || source.is_given_to_docker() {
        return;
    }

    let has_tags =
        trial.stack.files.iter().any(|it| has_merge_tags(&trial.sources.get(it.source).text));
    let mut scripts = trial.overview.scripts.iter();
    let reason = if has_tags {
        "Compose merges the files, because one has `!reset` or `!override`.".to_owned()
    } else if let Some((path, _)) =
        scripts.find(|(_, text)| renders_with_compose(text, &source.files))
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

/// Sets `strict = false` if the stack has unset variables, or lacks files outside the repository. With that setting,
/// `check` assumes that the deploy supplies them. A comment above the key states the assumption.
fn add_strict_false(trial: &Trial, draft: &mut Draft) {
    let unset = trial.stack.variables.iter().filter(|it| !it.is_set && !it.has_default);
    let names: IndexSet<_> = unset.map(|it| it.name.as_str()).collect();
    let has_outside_file =
        trial.absent_files().iter().any(|it| !it.starts_with(&trial.deploy.source.root));

    // The rest of a password after a `$` looks like a variable, so only names in upper case are written down.
    let is_plain = |name: &&str| name.chars().all(|it| it.is_ascii_uppercase() || it == '_');
    let shown: Vec<_> = names.iter().copied().filter(is_plain).take(2).collect();
    let unnamed_count = names.len() - shown.len();
    let reason = match (shown.is_empty(), unnamed_count) {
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

fn add_given_files(trial: &Trial, draft: &mut Draft) {
    let root = &trial.deploy.source.root;
    let mut files = trial.absent_files();
    files.retain(|it| it.starts_with(root) && !is_misplaced(it, root, &trial.overview.files));

    let paths = files.iter().map(|it| draft.document.written_path(it)).collect();
    let reason = "The deploy supplies these files, which are missing or empty here.";
    draft.extend_key("given-files", paths, reason);
}

impl Trial {
    /// Whether Docker rejects this stack for lacking something that the files of the `fuller` one supply.
    pub(super) fn lacks_part_of(&self, fuller: &Self) -> bool {
        let lacking = |trial: &Self| -> BTreeSet<_> {
            let findings = trial.findings_about(SuppliedInput::StackFile);
            let errors = findings.filter(|it| it.severity == Severity::Error);
            let place = |it: &Finding| {
                (it.rule, trial.report.sources.get(it.span.source).name.clone(), it.span.start())
            };
            errors.map(place).collect()
        };
        !lacking(self).is_subset(&lacking(fuller))
    }

    fn rejection(&self) -> Option<Rejection> {
        let findings = self.report.findings.iter();
        let errors = findings
            .filter(|it| it.severity == Severity::Error && it.stage.stops == FailureScope::Deploy);
        let kinds = errors.map(|it| match SuppliedInput::that_resolves(it, &self.report.sources) {
            Some(SuppliedInput::StackFile) => Rejection::Incomplete,
            _ => Rejection::Invalid,
        });
        kinds.max()
    }

    fn findings_about(&self, input: SuppliedInput) -> impl Iterator<Item = &Finding> {
        let findings = self.report.findings.iter();
        findings
            .filter(move |it| SuppliedInput::that_resolves(it, &self.report.sources) == Some(input))
    }

    /// Returns the absolute paths of the env files, configs and secrets that are missing, or that Swarm rejects as
    /// empty.
    ///
    /// `add` may write them to the settings as files that the deploy supplies. So this leaves out misspelled paths,
    /// which must stay errors, and those with a secret, as in `file: ${DB_PASSWORD}`.
    fn absent_files(&self) -> BTreeSet<PathBuf> {
        let stack = &self.stack;
        let objects = stack.configs.iter().chain(&stack.secrets).filter_map(|it| it.file.as_ref());
        let env_files = stack.services.iter().flat_map(|it| &it.env_file);
        // Each file comes with its least size in bytes: only an env file may be empty.
        let files = objects.map(|it| (it, 1)).chain(env_files.map(|it| (it, 0)));

        let typos = self.report.findings.iter().filter(|it| it.is_typo());
        let typos: BTreeSet<_> = typos.map(|it| it.span).collect();
        let mut misspelled = BTreeSet::new();
        let mut absent = BTreeSet::new();
        // A path with an unset variable is not the real one.
        for (file, least_size) in files.filter(|(it, _)| !it.place.is_unset()) {
            let path = full_path(&Path::new(&stack.working_dir).join(&file.value));
            let is_usable = path.metadata().is_ok_and(|it| it.len() >= least_size);
            // `files_elsewhere` has the files that are already assumed to exist where the stack is deployed.
            let is_elsewhere = path.to_str().is_none_or(|it| stack.files_elsewhere.contains(it));
            if typos.contains(&file.span()) {
                misspelled.insert(path);
            } else if !is_usable && !is_elsewhere && !stream::would_hide(&file.value) {
                absent.insert(path);
            }
        }
        // A path can be used in several places, and stays out if any of them is reported as a typo.
        &absent - &misspelled
    }
}
