//! Compares all stacks of `diff`, decides the verdict, and prints the report.
//! `--last` and `check --gate` only use `compare_all`.

use swarm_plan_lint::analysis::outcome::DeployStatus;
use swarm_plan_lint::analysis::verdict::{ExitPolicy, Objection};
use swarm_plan_project::repository::disk::Checkout;
use swarm_plan_project::repository::phase::Phase;

use crate::cli::args::GlobalArgs;
use crate::cli::diff::arguments::Arguments;
use crate::cli::diff::compare::{Comparer, IfSame};
use crate::cli::diff::drift::{self, Detail, SwarmOverview};
use crate::cli::diff::pair::StackPair;
use crate::cli::diff::saved::{self, CurrentChanges, SavedChanges};
use crate::cli::diff::script::ScriptFile;
use crate::cli::diff::sides::Sides;
use crate::cli::error::Error;
use crate::cli::history_tip;
use crate::cli::outcome::Outcome;
use crate::cli::page_origin;
use crate::cli::terminal::Terminal;
use crate::output::{
    ComparedChange, JsonShape, PlanFormat, ReportOptions, ShownProblem, StackState,
};
use crate::review::{status_findings, verdict};

/// The result of comparing all stacks.
pub(super) struct Compared {
    pub change: ComparedChange,
    /// The stacks in the forms that `--output` and `--check` need.
    pub saved: CurrentChanges,
    /// Whether `--exit-code` has a reason to fail.
    pub has_differences: bool,
}

/// Compares all stacks of `diff`, handles `--check` and `--output`, prints the report, and returns the outcome for the
/// exit code. Fails if one of the `sides` cannot be read.
///
/// `new_side` is only used to say what was compared.
pub(super) fn report(
    mut sides: Sides,
    expected: Option<SavedChanges>,
    new_side: &Checkout,
    args: &Arguments,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let script = args
        .script
        .as_deref()
        .map(|path| ScriptFile::prepare(path, &mut sides, args))
        .transpose()?;
    let mut options = args.report_options(global, terminal.room());
    let Compared { mut change, saved, has_differences } =
        compare_all(sides, args, global, options)?;
    change.origin =
        (options.format == PlanFormat::Html).then(|| page_origin::describe("compared", new_side));
    // The printed steps deploy the work tree, so add a note if the new side is another tree, as in `diff v1 v2`.
    if let Checkout::Side(tree) = new_side
        && change.has_steps()
        && !tree.is_in_work_tree()
    {
        change.introduce_steps(&note_for_steps(tree.commit()));
    }

    // An objection fails the command even without a finding: the changes are not those that `--check` expects, or
    // `--exit-code` allows none.
    let objection =
        if args.is_saved() && !saved::check_and_save(args, expected, saved, change.shape)? {
            Some(Objection::OtherChanges)
        } else {
            (args.exit_code && has_differences).then_some(Objection::Changes)
        };
    options.policy = ExitPolicy { objection, ..options.policy };
    let entries = change.entries();
    let verdict = verdict::of_command(&entries, options.policy);
    change.verdict_of_deploys = verdict::decide(&entries, ExitPolicy::DEPLOY);

    // If there is nothing to report, suggest `diff --last`, which shows what earlier commits did.
    let has_no_changes =
        !has_differences && !change.has_effect() && verdict.status() == DeployStatus::Works;
    if has_no_changes && options.format == PlanFormat::Human && args.script.is_none() {
        change.notes.extend(history_tip::suggestion(".".as_ref()).map(str::to_owned));
    }

    // `--script` is only written for a deploy that passes. That comes before printing, because a failed write fails the
    // command, which the report's verdict would not say.
    if let Some(script) = script
        && !verdict.fails()
    {
        let notes = script.write(&change)?;
        change.notes.extend(notes);
    }

    // `--quiet` omits a passing report, unless a program is going to read it.
    if verdict.fails() || !global.quiet || !args.is_for_people() {
        let _phase = Phase::start("printing");
        let out = if args.is_for_people() { terminal.text() } else { terminal.out() };
        change.write(&verdict, options, out)?;
    }
    Ok(Outcome::of(&verdict))
}

/// Compares all stacks. Fails if one cannot be read.
pub(super) fn compare_all(
    Sides { pairs, one, rest, secret_files, .. }: Sides,
    args: &Arguments,
    global: &GlobalArgs,
    options: ReportOptions,
) -> Result<Compared, Error> {
    let _phase = Phase::start("comparing");
    let mut change = ComparedChange {
        gaps: rest.gaps,
        old_side: pairs.first().map_or_default(|it| it.old.name()),
        shape: if one { JsonShape::OneStack } else { JsonShape::Several },
        is_of_whole_swarm: args.compares_whole_swarm(),
        ..ComparedChange::default()
    };
    if args.compares_whole_swarm() && options.format == PlanFormat::Json {
        change.undeclared = drift::undeclared(&pairs);
        // A stack beyond a limit may have a file.
        change.undeclared.stacks.retain(|_| !change.gaps.has_stacks_beyond_limit());
    }

    let mut comparer = Comparer::new(args, global, options, if_same(&pairs, one, args));
    comparer.secret_files = &secret_files;
    if args.compares_whole_swarm()
        && let Some(overview) = SwarmOverview::of(&pairs, args)
    {
        overview.compare(pairs, detail(args, global), &mut comparer, &mut change)?;
    } else {
        // A commit that edits no stack can still be released to any of them, with another `TAG`.
        let has_edit = pairs.iter().any(StackPair::is_touched);
        let touched = pairs.iter().filter(|it| it.is_touched());
        comparer.used_scripts =
            touched.filter_map(|it| Some(it.new.as_ref()?.script()?.to_owned())).collect();
        for pair in pairs {
            let has_caveat = pair.is_touched() || !has_edit;
            change.stacks.push(comparer.compare(pair, has_caveat, &mut |_, _| {})?);
        }
    }

    change.join_commands_of_one_stack();

    for loose in &rest.findings {
        let findings = status_findings::of_loose(loose).into_iter();
        change.loose.extend(findings.map(|it| (loose.report.label.clone(), ShownProblem::of(it))));
    }
    if options.format != PlanFormat::Json {
        let mut comparer = Comparer::new(args, global, options, IfSame::Compare);
        comparer.secret_files = &secret_files;
        for (pair, likelihood) in rest.skipped {
            change.stacks.extend(comparer.hypothetical(pair, likelihood));
        }
    }

    let has_differences =
        comparer.has_differences || change.stacks.iter().any(|it| it.state == StackState::Gone);
    Ok(Compared { change, saved: comparer.saved, has_differences })
}

/// Says that the steps need the new side of the comparison on disk. It has no `commit` if it is a directory.
fn note_for_steps(commit: Option<&str>) -> String {
    let remedy = match commit {
        Some(commit) => {
            format!("check out the new side first, with `git switch --detach {commit:.12}`")
        }
        None => "first make sure that it has the files of the new side".to_owned(),
    };
    format!("The steps below deploy the working tree, so {remedy}.")
}

fn detail(args: &Arguments, global: &GlobalArgs) -> Detail {
    if args.format == PlanFormat::Json {
        Detail::Json
    } else if args.is_for_people() && !global.verbose && args.show.is_empty() {
        Detail::Overview
    } else {
        Detail::Full
    }
}

fn if_same(pairs: &[StackPair], is_named: bool, args: &Arguments) -> IfSame {
    if args.is_saved() || is_named {
        IfSame::Compare
    } else if pairs.len() == 1 || args.format == PlanFormat::Json {
        IfSame::Show
    } else {
        IfSame::Count
    }
}
