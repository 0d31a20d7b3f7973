//! Detects a change that might affect a stack in a way that swarm-plan can't determine.
//!
//! ## Why
//!
//! To check a change, swarm-plan works out what Docker would receive before and after it. It never runs your scripts,
//! so it can't do that if another program generates a value or a stack file. This finding tells you that part of the
//! change hasn't been checked.
//!
//! ## Example
//!
//! Here, the image tag comes from `pick-version`, and swarm-plan can't tell what that program will print.
//!
//! ```text HEAD/versions.json
//! {"web": "4.2"}
//! ```
//!
//! ```text versions.json
//! {"web": "5.0"}
//! ```
//!
//! ```sh deploy.sh
//! export TAG=$(pick-version versions.json web)
//! docker stack deploy -c stack.yml shop
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:${TAG}
//! ```
//!
//! ## Fix
//!
//! Check by hand how the change affects your services. To let swarm-plan check future changes, write the value where it
//! can read it: in the deploy script, an env file or the stack file. Here, `deploy.sh` sets the tag itself, so the next
//! upgrade is an edit to that line.
//!
//! ```sh HEAD/deploy.sh
//! export TAG=4.2
//! docker stack deploy -c stack.yml shop
//! ```
//!
//! ```sh deploy.sh good
//! export TAG=5.0
//! docker stack deploy -c stack.yml shop
//! ```
//!
//! ## Details
//!
//! The rule also reports a changed file that a container reads through a mount, and an edited value that a variable in
//! your shell overrides. With `--live`, it reports a changed service that uses a variable without a value, unless the
//! deploy sets that variable or it is listed under `given`.
//!
//! It also reports these checks that could not be made:
//!
//! - With `--snapshot`, a changed variable names a data directory, or is read only at the first start. A snapshot has
//!   only a hash of its old value.
//! - A bind mount gets another relative path, and the deploy goes through a context or `DOCKER_HOST`. The nodes might
//!   have the files only at the old path.
//! - Git cannot read an earlier version, or a CI job without a repository returns to earlier settings.
//!
//! This rule compares your files with a Git revision, so it runs in `check --new`, the Git hook and `diff`. Its
//! findings mark the report's summary with `?`. They don't make the command fail, unless you raise the rule's severity.
//!
//! ## Source
//!
//! The commands on the way to the deploy, and the mounts of the stack.

mod hashed_values;
mod moved_mounts;

use std::collections::BTreeSet;

use indexmap::IndexSet;
use swarm_plan_core::plan::diff::{Change, Diff, Field, Object, Outcome, Remark};
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::{Stack, VariableUse};

use crate::behavior::files::mention;
use crate::behavior::message_format::{backticked, backticked_path, backticked_short_list};
use crate::behavior::recreated_objects::refused_removals;
use crate::behavior::running_commit::{RunningCommit, ServiceHistory};
use crate::behavior::services::services_key_span;
use crate::behavior::subject::FindingSubject;
use crate::rules::framework::change::{ChangeGap, ChangedFileGap, LostInput, ScriptError};
use crate::rules::framework::changed_file_gap_reason::ChangedFileGapReason;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, FindingCause, Stated};
use crate::rules::framework::rule::{
    ChangeRole, Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster,
};
use crate::rules::id;
use crate::rules::shared::dollars::is_meant_for_container;

pub(crate) const RULE: Rule = Rule {
    id: "change-effect-unknown",
    summary: "change can reach a stack, but its effect is not known",
    group: Group::Rollout,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    check: Check::Change(check),
    covered_by: &[crate::rules::storage::first_start_variable_changed::RULE.id],
    in_change: ChangeRole::UncheckedEdit,
    ..Rule::DEFAULT
};

const BY_HAND: &str = "check by hand which services need it";

/// Reports the parts of a change that could not be checked, so that it doesn't pass as harmless.
fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    let change = context.change_facts();
    let stack = deployment.stack;
    // The location for findings that have no line of their own.
    let top = services_key_span(stack).or_else(|| diff.changes().find_map(|it| it.span));
    let Some(top) = top else { return };
    // If the user only checks the files against a running swarm, the report is not about a change.
    if !change.is_asked {
        return;
    }

    check_unfollowed_files(stack, top, context);
    check_destination_and_name(diff, top, context);
    check_overridden_variables(context);
    check_inventory(diff, top, context);
    check_env_files(top, context);
    check_uninterpreted_edits(top, context);
    // A lost input or a changed file is the cause of the values that are now unknown.
    if change.lost_inputs().is_empty() && change.unfollowed_files().is_empty() {
        check_unknown_values(diff, stack, top, context);
    }
    check_unset_variables(diff, stack, context);
    check_unseen_objects(diff, top, context);
    check_image_defaults(context);
    check_history(top, context);
    hashed_values::check(diff, stack, context);
    moved_mounts::check(diff, stack, context);
}

/// Reports that a deploy to a real swarm was judged without the history that it needs. "Not checked" has the reason.
fn check_history(top: Span, context: &mut RuleContext) {
    let histories = &context.change_facts().running.services;
    let is_withheld = |history: &ServiceHistory| matches!(&history.commit, RunningCommit::Unknown(gap) if gap.is_fault_of_job());
    if histories.values().any(is_withheld) {
        context
            .draft()
            .of_every_restart_if(true)
            .report_known_part(top, "without the Git history, it is not known whether the swarm is newer than these files")
            .help("give the job a clone that Git can read");
    }
}

/// Reports the variables without a value whose default would replace a running image, as in `shop:${TAG:-latest}`, if
/// the Git history leaves a doubt whether the last deploy set them. `deploy-input-missing` reports the certain ones.
fn check_image_defaults(context: &mut RuleContext) {
    let change = context.change_facts();
    let mut seen = BTreeSet::new();
    let doubtful = change.running.lost_image_variables.iter().filter(|it| !it.is_certain);
    for lost in doubtful.filter(|it| seen.insert(&it.used.name)) {
        let state = if lost.used.is_set { "empty" } else { "not set" };
        let variable = backticked(&lost.used.name);
        let message = format!(
            "{variable} is {state}, so its default might replace a release that had a value"
        );
        context
            .draft()
            .with_subject(FindingSubject::named(&lost.used.name))
            .report_known_part(lost.used.span, message)
            .help(format!(
                "set {variable} to the value that you want to deploy, even if that is the default"
            ));
    }
}

/// Reports the changed files that the deploy uses in a way that we can't follow, so that comparing the specs doesn't
/// show their effect. They share one finding, which is at `fallback_span` if the stack doesn't mention the first.
fn check_unfollowed_files(stack: &Stack, fallback_span: Span, context: &mut RuleContext) {
    let change = context.change_facts();

    // Another rule reports a file that the deploy has lost.
    let is_lost = |path: &String| {
        let mut lost = change.lost_inputs().iter();
        lost.any(|it| matches!(it, LostInput::RequiredFile(file) if file == path))
    };
    // The same goes for the file of a config that the script cannot replace.
    let removals = refused_removals(&stack.context.builds, stack);
    let is_blocked = |file: &ChangedFileGap| {
        removals.iter().any(|it| ChangedFileGapReason::Effect(it.use_of_file()) == file.reason)
    };
    let unfollowed: Vec<_> = change
        .unfollowed_files()
        .iter()
        .filter(|it| !is_lost(&it.path) && !is_blocked(it))
        .cloned()
        .collect();
    if let [first, ..] = &unfollowed[..] {
        let draft = context.draft().with_subject(FindingSubject::named(&first.path));
        draft
            .with_change_gap(ChangeGap::ChangedFiles(unfollowed.clone()))
            .report_known_part(
                mention(&first.path, stack).unwrap_or(fallback_span),
                has_changed(&unfollowed),
            )
            .help(BY_HAND);
    }
}

/// Reports a change that may send the deploy to another swarm, or that gives the stack another inferred name.
fn check_destination_and_name(diff: &Diff, span: Span, context: &mut RuleContext) {
    let change = context.change_facts();
    // `deploy-destination-changed` reports a destination that is known to differ.
    if let Some(moved) = change.destination().filter(|it| !it.is_known) {
        let [old, new] = [&moved.old, &moved.new]
            .map(|it| it.as_deref().map_or_else(|| "the default".to_owned(), backticked));
        context
            .draft()
            .with_subject(FindingSubject::named(&moved.script))
            .report(span, format!("{new} might not be the same swarm as {old}"))
            .help("check where the deploy goes");
    }

    if let Some(old) = change.deploy.as_ref().and_then(|it| it.earlier_name.as_ref()) {
        let message = format!(
            "the stack's inferred name has changed from {} to {}",
            backticked(old),
            backticked(diff.name)
        );
        context.draft().with_subject(FindingSubject::named(old)).report(span, message).help(
            "keep deploying under the same name, because a new one gives the stack empty volumes",
        );
    }
}

/// Reports the variables whose value the change edits, but that the user's shell or `--env-file` overrides.
fn check_overridden_variables(context: &mut RuleContext) {
    let change = context.change_facts();
    for used in change.files.iter().flat_map(|it| &it.overridden) {
        let message = format!(
            "the edit of {} is not checked, because your own value overrides it",
            backticked(&used.name)
        );
        let draft = context.draft().with_subject(FindingSubject::named(&used.name));
        draft
            .report_known_part(used.span, message)
            .help("run again without that variable in the shell or in `--env-file`");
    }
}

/// Reports that the placement of tasks was not checked, if the stack changes and the inventory was only partly read.
fn check_inventory(diff: &Diff, span: Span, context: &mut RuleContext) {
    // This applies to any change of the stack, so `of_every_restart_if` keeps it from counting as new.
    if context.surroundings.is_inventory_half_read && !diff.is_empty() {
        context
            .draft()
            .of_every_restart_if(true)
            .report(span, "task placement was not checked, because a part of the inventory is missing or was not understood")
            .help("correct the inventory; `swarm-plan check` shows where");
    }
}

/// Reports the env files outside the repository that the deploy starts or stops loading.
fn check_env_files(top: Span, context: &mut RuleContext) {
    let change = context.change_facts();
    for file in change.deploy.iter().flat_map(|it| &it.unknown_env_files) {
        let verb = if file.is_loaded_now { "now loads" } else { "no longer loads" };
        let message = format!(
            "the deploy {verb} {}, whose values are not in the repository",
            backticked_path(&file.path)
        );
        context
            .draft()
            .with_subject(FindingSubject::named(&file.path))
            .report(top, message)
            .help("check which of the stack's variables that file sets");
    }
}

/// Reports the first edit of the stack files that could not be interpreted.
fn check_uninterpreted_edits(top: Span, context: &mut RuleContext) {
    let change = context.change_facts();
    let Some(first) = change.unshown_edits().iter().find(|it| it.variables.is_empty()) else {
        return;
    };

    // The edited line itself might be one that the parser has skipped, and findings there are hidden.
    let message = format!("{} has an edit whose effect is not known", backticked_path(&first.file));
    context
        .draft()
        .with_subject(FindingSubject::named(&first.file))
        .with_change_gap(ChangeGap::ShownInRows)
        .report_known_part(top, message)
        .help("review the edit, or compare the rendered files with `swarm-plan diff OLD NEW`");
}

/// Reports the objects whose change depends on variables without a known value. They share one finding, which is at
/// `top` if the first has no location.
fn check_unknown_values(diff: &Diff, stack: &Stack, top: Span, context: &mut RuleContext) {
    let undecided: Vec<_> = diff
        .changes()
        .filter(|it| !it.depends_on.is_empty() && it.outcome == Outcome::Unknown)
        // Skip a change from `${LEVEL}` to a known value, such as `debug`, if no old value could make it harmful.
        .filter(|it| !only_settles_values(it, stack))
        .collect();
    let [first, ..] = undecided[..] else { return };

    let names = backticked_short_list(undecided.iter().map(|it| it.name.as_str()));
    let variables: BTreeSet<_> =
        undecided.iter().flat_map(|it| &it.depends_on).map(String::as_str).collect();
    let message = format!(
        "the effect on {names} depends on the value of {}",
        backticked_short_list(variables)
    );
    let draft = context
        .draft()
        .with_change_gap(ChangeGap::ShownInRows)
        // Compared with a real swarm, any deploy has this doubt, so it doesn't count as new.
        .of_every_restart_if(diff.running.is_real_swarm());
    draft.report(first.span.unwrap_or(top), message).help("set the values, or use `--env-file`");
}

/// Reports the variables without a value in the services that a deploy to a real swarm changes. The comparison assumes
/// their running values, but a deploy from this shell would send empty ones.
fn check_unset_variables(diff: &Diff, stack: &Stack, context: &mut RuleContext) {
    if !diff.running.is_real_swarm() {
        return;
    }
    let is_unset = |it: &&VariableUse| {
        !it.is_set
            && !it.has_default
            && stack.unknown_variables.contains(&it.name)
            && !is_meant_for_container(it, stack, context)
    };
    let unset: Vec<_> = stack.variables.iter().filter(is_unset).collect();

    // `check_unknown_values` reports a service whose outcome is unknown.
    let changed = diff.changes().filter(|it| {
        it.object == Object::Service
            && !matches!(it.outcome, Outcome::None | Outcome::Unknown | Outcome::Delete)
    });
    let mut services = Vec::new();
    let mut uses = Vec::new();
    for change in changed {
        let Some(key) = &change.key else { continue };
        // The variable is either written under `services.KEY`, or the change depends on it in another way.
        let is_used = |used: &&&VariableUse| {
            matches!(&used.path[..], [section, name, ..] if section == "services" && name == key)
                || change.depends_on.contains(&used.name)
        };
        let count_before = uses.len();
        uses.extend(unset.iter().filter(is_used).copied());
        if uses.len() > count_before {
            services.push(key.as_str());
        }
    }
    let Some(first) = uses.first() else { return };

    let names: IndexSet<_> = uses.iter().map(|it| it.name.as_str()).collect();
    let (verb, values) =
        if names.len() == 1 { ("has", "its value") } else { ("have", "their values") };
    let message = format!(
        "{} {verb} no value here, so the deploy of {} works only if it gets {values}",
        backticked_short_list(names),
        backticked_short_list(services)
    );
    context
        .draft()
        .with_subject(FindingSubject::named(&first.name))
        // Any deploy of these services needs the values, so the finding doesn't count as new.
        .of_every_restart_if(true)
        .report_known_part(first.span, message)
        .help("set the values, or use `--env-file`");
}

/// Reports the first object about which the swarm has shown too little.
fn check_unseen_objects(diff: &Diff, top: Span, context: &mut RuleContext) {
    if let Some((first, reason)) = diff.changes().find_map(|it| Some((it, unseen(it)?))) {
        let message = format!("the effect on {} is not known: {reason}", backticked(&first.name));
        let draft = context.draft().of_every_restart_if(true);
        draft
            .report(first.span.unwrap_or(top), message)
            .help("compare with a manager that shows all objects and tasks");
    }
}

/// Whether a change only replaces unknown values with known ones, where no old value could make that a harm. The
/// result is then checked, and the service restarts at worst.
fn only_settles_values(change: &Change, stack: &Stack) -> bool {
    let service = stack.services.iter().find(|it| Some(&it.name.value) == change.key.as_ref());
    let is_harmless = |field: &Field| match field.path.split(['.', '[']).collect::<Vec<_>>()[..] {
        [_, "ContainerSpec", "Args" | "Command" | "Env" | "Healthcheck", ..] => true,
        // Another version may not read the data.
        [_, "ContainerSpec", "Image"] => service.is_some_and(|it| it.volumes.is_empty()),
        ["Mode", "Replicated", "Replicas"] => field.new.as_ref().is_some_and(|it| it != 0),
        _ => false,
    };
    change.depends_on.is_disjoint(&stack.unknown_variables)
        && change.fields.iter().filter(|it| it.outcome == Outcome::Unknown).all(is_harmless)
        && stack.unknown.substitution_markers.is_empty()
}

/// Returns what the swarm has not shown about an object.
fn unseen(change: &Change) -> Option<&'static str> {
    change.remarks.iter().find_map(|it| match it {
        Remark::Unseen | Remark::UnseenNetwork => Some("the swarm did not show whether it exists"),
        Remark::MayResume => Some("its last update did not finish"),
        _ => None,
    })
}

fn has_changed(files: &[ChangedFileGap]) -> String {
    let names = backticked_short_list(files.iter().map(|it| it.path.as_str()));
    match files {
        [only] => only.reason.describe(&backticked_path(&only.path)),
        [first, rest @ ..] if rest.iter().all(|it| it.reason == first.reason) => {
            first.reason.describe(&names)
        }
        _ => format!("the changes to {names} were not checked"),
    }
}

/// Whether a finding only gives its report the sign `?`. If the settings raise its level, it is listed like any other.
pub fn is_doubt(rule: &str, level: Severity) -> bool {
    // This rule is only info if nothing shows where the data is, so the data might still be left behind.
    let is_data_risk = rule == id::DATA_LEFT_BEHIND && level == Severity::Info;
    is_unchecked_input(rule, level) || is_data_risk
}

/// Whether a finding only says that an input was not checked, so that no line of a file is at fault.
pub fn is_unchecked_input(rule: &str, level: Severity) -> bool {
    rule == RULE.id && level < Severity::Warning
}

/// Returns the finding for a changed file that may affect a deploy, if we can't tell which stack that is for. It
/// belongs to no stack file, so it has no span.
///
/// `error` is set if the file is a script that a shell can't run.
pub fn of_file(unchecked: ChangedFileGap, error: Option<ScriptError>) -> Finding<Stated> {
    let file = unchecked.path.clone();
    let doubt = match error {
        Some(_) => ChangeGap::BrokenScript(file.clone()),
        None => ChangeGap::ChangedFiles(vec![unchecked.clone()]),
    };
    let (message, help) = match error {
        Some(ScriptError::CarriageReturn { .. }) => (
            format!(
                "{} now has CRLF line endings, so a shell will not run it as intended",
                backticked_path(&file)
            ),
            "save the file with LF line endings",
        ),
        Some(ScriptError::Syntax { line }) => (
            format!(
                "{} has a syntax error in line {line}, and was not checked",
                backticked_path(&file)
            ),
            "correct that line, or close the block or the quote that starts there",
        ),
        None => (
            has_changed(&[unchecked]),
            "check the file that Docker gets: `swarm-plan check -c FILE`",
        ),
    };

    let mut finding = Finding::new(RULE.id, RULE.severity, Span::default(), message);
    finding.help(help);
    finding.set_cause(FindingCause::ChangeGap(doubt));
    finding
}

/// Returns the finding for a stack whose earlier version Git has failed to give.
pub fn of_unread_base(span: Span) -> Finding<Stated> {
    let message = "the change was not checked, because Git cannot read the previous version";
    let mut finding = Finding::new(RULE.id, RULE.severity, span, message.to_owned());
    finding.help("run `git fsck`, or in a partial clone, make its remote reachable");
    finding
}
