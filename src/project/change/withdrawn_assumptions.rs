//! Withdraws the assumptions that would make the mistake of an edit look harmless.
//!
//! `check` assumes that a repository works. If Docker rejects a file as it is written, it may guess that another file
//! completes it, or that a step of the deploy repairs it. But a file that Docker accepted needed no such help, so an edit
//! that gets it rejected is a mistake. This module decides that for the hook, CI, `diff` and the editor.

use std::path::{Path, PathBuf};

use swarm_plan_core::parallel::in_parallel;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::unknown::{PartialStack, UnknownDeployment};
use swarm_plan_lint::analysis::match_findings::FindingTally;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::rule::FailureScope;
use swarm_plan_lint::{analysis, rules};

use crate::change::ChangeProximity;
use crate::change::base::{ChangeBase, Predecessor};
use crate::change::indirect_inputs::versions::FileVersions;
use crate::change::read::OrLog;
use crate::deploy::report::StacksToCheck;
use crate::deploy::withdrawable_assumption::WithdrawableAssumption;
use crate::deploy::{DeployInputs, StackDeploy, Workspace, full_path};

/// The assumptions that an edited stack loses, in both of its versions.
struct Withdrawal {
    /// The index of the stack among the chosen ones of the base.
    old_index: usize,
    /// Its index among today's chosen stacks.
    new_index: usize,
    withdrawn_assumptions: Vec<WithdrawableAssumption>,
}

impl Withdrawal {
    /// Returns the assumptions that one of `today`'s chosen stacks loses, or `None` if it is new, cannot be read or has no
    /// [`rejections_without_assumptions`].
    fn for_stack(new_index: usize, base: &ChangeBase, today: &StacksToCheck) -> Option<Self> {
        let Predecessor::SameStack(old_index) = base.predecessors[new_index] else { return None };
        if !today.chosen[new_index].may_have_withdrawable_assumption() {
            return None;
        }

        let new = read_inputs(&today.chosen[new_index], &today.workspace)?;
        let old = read_inputs(&base.stacks.chosen[old_index], &base.stacks.workspace)?;
        let (_, stack) = &*today.workspace.parse_cache.load_shared(&new);
        if rejections_without_assumptions(&old, &new, stack).is_empty() {
            return None;
        }
        Some(Self {
            old_index,
            new_index,
            withdrawn_assumptions: unsupported_assumptions(&old, &new),
        })
    }
}

/// Makes a report show an error if an edit gets a working stack rejected by Docker.
///
/// If Docker rejects a file, `check` may lower the error by guessing that another file or a step of the deploy repairs
/// it. This withdraws such guesses from the edited stacks that have [`rejections_without_assumptions`].
pub(super) fn withdraw_from_edited(
    base: &mut ChangeBase,
    today: &mut StacksToCheck,
    relations: &[ChangeProximity],
) {
    let edited = (0..relations.len()).filter(|it| relations[*it] == ChangeProximity::Touched);
    let withdrawals =
        in_parallel(edited.collect(), |index| Withdrawal::for_stack(index, base, today));

    for Withdrawal { old_index, new_index, withdrawn_assumptions } in
        withdrawals.into_iter().flatten()
    {
        let deploy = &mut today.chosen[new_index];
        log::debug!(
            "no guess excuses a rejection of {}, because Docker accepted it before this change",
            deploy.source.files[0].display()
        );
        deploy.withdraw_excuses(&withdrawn_assumptions);
        // Otherwise, the old findings that the same guesses have lowered would look new.
        base.stacks.chosen[old_index].withdraw_excuses(&withdrawn_assumptions);
    }
}

/// Reads the inputs of a deploy. Returns `None` if that fails, or if they come from a pipe, which cannot be reread.
fn read_inputs(deploy: &StackDeploy, workspace: &Workspace) -> Option<DeployInputs> {
    if !deploy.is_repeatable() {
        return None;
    }
    deploy.without_lookups().read_from(workspace).or_log("a new rejection can remain a warning")
}

/// Returns the errors for which Docker rejects the `new` version of a `stack`, if only a guess would excuse them, and
/// the `old` version disproves that guess.
///
/// For example, an edit uses an undeclared network. `check` may guess that another file declares it. But if Docker
/// accepted the old files on their own, and the deploy is unchanged, such a file probably does not exist.
pub fn rejections_without_assumptions(
    old: &DeployInputs,
    new: &DeployInputs,
    stack: &Stack,
) -> Vec<Finding> {
    // If `rewritten-by` names a program, the user has confirmed that it changes the files.
    let has_declared_step = new.deploy.source.rendering.rewritten_by.is_some();
    let withdrawn_assumptions = unsupported_assumptions(old, new);
    let relies_on_guess =
        withdrawn_assumptions.iter().any(|it| it.applies(&stack.unknown, &stack.env_placeholders));
    if !relies_on_guess || has_declared_step {
        return Vec::new();
    }
    // The old version disproves nothing if the change also alters the deploy, for example by adding a step that may
    // repair the files, or moves the missing declarations to another file.
    if !is_deployed_alike(old, new) || moves_missing_pieces(old, new, stack) {
        return Vec::new();
    }

    let mut rejections = rejections_without(&withdrawn_assumptions, new);
    rejections.retain(|it| !is_left_to_generator(it, old));
    if rejections.is_empty() {
        return rejections;
    }

    // If Docker rejects the old files too, the guess is probably right. A missing external object doesn't count,
    // because it is no fault of the files.
    let old_rejections = rejections_without(&withdrawn_assumptions, old);
    let was_already_rejected =
        old_rejections.iter().any(|it| !rules::id::MISSING_EXTERNAL_OBJECTS.contains(&it.rule));
    if was_already_rejected {
        return Vec::new();
    }
    let are_new = FindingTally::of(&old_rejections).lacks(rejections.iter());
    rejections.into_iter().zip(are_new).filter_map(|(it, is_new)| is_new.then_some(it)).collect()
}

/// Returns the guesses that must not excuse an error in the `new` version of a stack, because neither the `old` version
/// nor an edit of the deploy script supports them.
///
/// One guess is that a missing file exists where the stack is deployed. It is supported if the old version already
/// lacked a file: if one secret file exists only on the server, a second one probably does too.
fn unsupported_assumptions(old: &DeployInputs, new: &DeployInputs) -> Vec<WithdrawableAssumption> {
    let is_script_edited = |script: &str| is_edited(script.as_ref(), old, new);
    let has_evidence =
        |withdrawable_assumption: WithdrawableAssumption| match withdrawable_assumption {
            // The guess that the deploy repairs the files is only supported if Docker rejects the old ones too, which
            // `rejections_without_assumptions` tests.
            WithdrawableAssumption::Repaired => false,
            WithdrawableAssumption::FileElsewhere => {
                let already_lacked_file = !old.deploy.source.unknown.files.guessed.is_empty();
                already_lacked_file || new.deploy.script().is_some_and(is_script_edited)
            }
            // The guess that a step of the deploy fills in the placeholders of an env file.
            WithdrawableAssumption::FilledIn => {
                let already_had_placeholders =
                    !old.deploy.source.method.env_placeholders.0.is_empty();
                let mut steps = new.deploy.source.method.env_placeholders.unknown_fill_steps();
                already_had_placeholders || steps.any(|it| is_script_edited(&it.script))
            }
        };
    WithdrawableAssumption::ALL.into_iter().filter(|it| !has_evidence(*it)).collect()
}

/// Whether a `rejection` is about a declaration that a generator probably adds.
///
/// For example, a script deploys generated copies of `wiki.yml` and `blog.yml`. If `wiki.yml` already used an undeclared
/// volume before this change, `blog.yml` may now do so too.
fn is_left_to_generator(rejection: &Finding, old: &DeployInputs) -> bool {
    let source = &old.deploy.source;
    let deploys_generated_copy =
        matches!(source.unknown.deployment, Some(UnknownDeployment::GeneratedCopy(_)));
    if !deploys_generated_copy {
        return false;
    }
    let Some(candidates) = &source.unknown.candidates else { return false };
    let Some((_, section)) =
        rules::id::UNDECLARED_IN_SECTION.iter().find(|(rule, _)| *rule == rejection.rule)
    else {
        return false;
    };

    let file = full_path(&source.files[0]);
    file.parent()
        .is_some_and(|directory| candidates.have_undeclared(section, directory, old.tree()))
}

/// Returns the errors that stop the deploy if none of the `withdrawn_assumptions` holds.
fn rejections_without(
    withdrawn_assumptions: &[WithdrawableAssumption],
    inputs: &DeployInputs,
) -> Vec<Finding> {
    let inputs = inputs.without_excuses(withdrawn_assumptions);
    let analyzed =
        analysis::findings_of(vec![(&mut inputs.sources.clone(), inputs.context())]).pop();
    let mut findings = analyzed.unwrap_or_default().report.findings;
    findings.retain(|it| {
        it.stage.is_certain && it.stage.stops == FailureScope::Deploy && it.conflict().is_none()
    });
    findings
}

/// Whether both versions pass through the same, unedited programs, and no command adds a file that we cannot read.
fn is_deployed_alike(old: &DeployInputs, new: &DeployInputs) -> bool {
    let [before, after] = [old, new].map(|it| &it.deploy.source.unknown);
    let has_unread_part =
        [before, after].iter().flat_map(|it| &it.partial).any(|it| !it.is_guess());
    let has_new_step = after.steps.iter().any(|it| !before.steps.contains(it));
    let has_new_doubt = after.deployment.is_some() && after.deployment != before.deployment;

    !has_unread_part
        && !has_new_step
        && !has_new_doubt
        && !program_paths(&new.deploy).iter().any(|it| is_edited(it, old, new))
}

/// Returns the paths at which the repository can have the programs that get a stack's files before Docker does.
fn program_paths(deploy: &StackDeploy) -> Vec<PathBuf> {
    let unknown = &deploy.source.unknown;
    let mut paths: Vec<_> = unknown.steps.iter().map(PathBuf::from).collect();
    if let Some(script) = deploy.script() {
        paths.extend(unknown.steps.iter().map(|it| Path::new(script).with_file_name(it)));
    }
    paths
        .extend(unknown.deployment.as_ref().and_then(UnknownDeployment::script).map(PathBuf::from));
    paths
}

/// Whether the change moves the declarations, images or anchors that the `stack` now lacks to other files.
fn moves_missing_pieces(old: &DeployInputs, new: &DeployInputs, stack: &Stack) -> bool {
    let unknown = &new.deploy.source.unknown;
    // Before the stack is loaded, only a file with its missing anchors is known as a supplier.
    let moves_anchors = matches!(&unknown.partial, Some(PartialStack::SuppliedBy(path)) if is_edited(path.as_ref(), old, new));
    moves_anchors
        || unknown
            .candidates
            .as_ref()
            .is_some_and(|it| it.have_gained_missing_pieces(stack, old.tree(), new.tree()))
}

/// Whether a file differs in more than comments. Its `path` is relative to the root of the repository.
fn is_edited(path: &Path, old: &DeployInputs, new: &DeployInputs) -> bool {
    let path = new.deploy.source.root.join(path);
    let [before, after] = [old, new].map(|it| it.tree().read_hint(&path).unwrap_or_default());
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    before != after
        && FileVersions::new(&path.to_string_lossy(), Some(text(&before)), text(&after))
            .is_changed()
}
