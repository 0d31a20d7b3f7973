//! Decides for which file a report suggests `swarm-plan remove`.
//!
//! Most guessed stacks are real, and so are their findings. Excluding one would hide those, so a finding alone is no
//! reason for the suggestion: something must speak against the guess.

use std::cmp::Reverse;
use std::path::{Path, PathBuf};

use swarm_plan_core::stack::unknown::UnknownDeployment;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::rule::FailureScope;
use swarm_plan_project::repository::discovery::{
    DeployEvidence, EnvironmentKinds, Tree, is_spare, mentions_swarm,
};
use swarm_plan_project::repository::disk::Disk;

use crate::cli::check::arguments::Arguments;
use crate::cli::check::checked_stack::CheckedStack;

/// The most files that are searched for in the deploy code. Each search reads all scripts.
const MAX_SEARCHES: usize = 8;

/// A file that may have been mistaken for a stack.
struct Suspect<'s> {
    file: &'s PathBuf,
    /// Its path from the root of the repository.
    relative: String,
    stack: &'s CheckedStack,
    /// The severity of its worst finding.
    severity: Severity,
}

/// Returns the file that is most likely to be a wrong guess, among the stacks with errors or warnings.
pub(super) fn likeliest(checked: &[CheckedStack], args: &Arguments) -> Option<PathBuf> {
    let mut suspects: Vec<_> = checked.iter().filter_map(|it| suspect(it, checked, args)).collect();
    suspects.sort_by_key(|it| (Reverse(it.severity), mentions_swarm(&it.relative)));

    let is_unused = |suspect: &Suspect| {
        suspect.stack.correctable.as_ref().is_some_and(|deploy| {
            let source = &deploy.source;
            let tree = Tree::new(source.root.clone(), source.overview.files.clone(), &Disk);
            !tree.is_named_by_deploy_code(&suspect.relative)
        })
    };
    suspects.into_iter().take(MAX_SEARCHES).find(is_unused).map(|it| it.file.clone())
}

/// Returns the last file of a `stack` that has errors or warnings, if there are signs that nobody deploys it. The
/// report may then suggest `swarm-plan remove` for that file.
///
/// This is only for a *guessed* stack, which was inferred from its files instead of a deploy command or the settings.
fn suspect<'s>(
    stack: &'s CheckedStack,
    checked: &[CheckedStack],
    args: &Arguments,
) -> Option<Suspect<'s>> {
    let source = &stack.correctable.as_ref().filter(|it| it.is_guessed())?.source;
    // A file that a script turns into the deployed one is certainly used.
    let is_processed = !source.unknown.steps.is_empty()
        || matches!(source.unknown.deployment, Some(UnknownDeployment::GeneratedCopy(_)));
    // A change that adds an error needs a repair instead.
    let has_new_error = args.is_about_change()
        && stack.diagnostics.iter().any(|it| it.is_new() && it.severity == Severity::Error);
    // Removing the only stack would leave nothing to check.
    let is_only_stack = !source.has_other_stacks;
    if is_only_stack || is_processed || has_new_error {
        return None;
    }

    let problems = || stack.older_findings(args).filter(|it| it.severity >= Severity::Warning);
    let severity = problems().map(|it| it.severity).max()?;
    let file = source.files.last()?;
    let relative = stack.path_in_repository.clone()?;

    // A file that Docker rejects may be meant for Docker Compose, unless its path says "stack" or "swarm".
    let may_be_for_compose = problems().any(is_rejection) && !mentions_swarm(&relative);
    // A file whose services another stack has too is probably a leftover copy, unless its path names an environment.
    // `stack.staging.yml` can have the services of production, and be deployed by hand.
    let names_environment = EnvironmentKinds::named_in([&relative]) != EnvironmentKinds::default();
    let is_leftover = !names_environment && checked.iter().any(|it| is_copy_of(stack, it));
    // A spare file has a path that suggests development, a test, an example or a copy, as `shop.dev.yml` does.
    (is_spare(&relative) || may_be_for_compose || is_leftover).then_some(Suspect {
        file,
        relative,
        stack,
        severity,
    })
}

/// Whether the `original` has all services of a guessed `stack`, with no other images, and is more likely to be in use:
/// it is known to be deployed, or is a larger stack of the same name in the same folder.
fn is_copy_of(stack: &CheckedStack, original: &CheckedStack) -> bool {
    let (Some(own), Some(others)) = (&stack.report.services, &original.report.services) else {
        return false;
    };
    let is_larger_namesake = others.len() > own.len()
        && original.about.name == stack.about.name
        && folder(original) == folder(stack);
    let is_preferred = original.evidence == DeployEvidence::Deployed || is_larger_namesake;
    // Unrelated applications often have the same keys, such as `web` and `db`.
    let has_same_images = stack.report.image_names.iter().all(|(service, image)| {
        original.report.image_names.get(service).is_none_or(|it| it == image)
    });
    is_preferred && !own.is_empty() && own.is_subset(others) && has_same_images
}

fn folder(stack: &CheckedStack) -> Option<&Path> {
    Path::new(stack.about.files.last()?).parent()
}

/// Whether Docker rejects a stack for a finding, or might.
fn is_rejection(finding: &Finding) -> bool {
    finding.stage.stops == FailureScope::Deploy || rules::is_refusal(finding.rule, Severity::Error)
}
