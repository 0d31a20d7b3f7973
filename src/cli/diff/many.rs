//! `diff` for several stacks: prints the edits of all that change.
//! With `--live`, prints a summary of how the swarm differs from the repository.

use std::borrow::Cow;

use termcolor::Buffer;

use crate::analysis::outcome::DeploySign;
use crate::cli::args::Global;
use crate::cli::diff::arguments::Arguments;
use crate::cli::diff::compare::{Compared, IfSame, compare};
use crate::cli::diff::drift::{drift, undeclared};
use crate::cli::diff::pair::{Old, Pair, Remainder};
use crate::cli::diff::saved;
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::terminal::Terminal;
use crate::deploy::{StackDeploy, Texts, Workspace};
use crate::output::{
    Drift, DriftExtras, Drifted, Overview, PlanFormat, Reviewed, StackChange, View,
};
use crate::rules::framework::diagnostic::Severity;

pub(super) fn run(
    pairs: Vec<Pair>,
    rest: &Remainder,
    args: &Arguments,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let format = PlanFormat::from(args.format);
    let is_saved = args.output.is_some() || args.check.is_some();
    let is_short = args.is_for_people() && !global.verbose && args.show.is_empty();
    if args.is_whole()
        && is_short
        && !is_saved
        && let Some((drift, extras)) = drift(&pairs, args, global)?
    {
        return show_drift(&drift, &extras, args, global, terminal);
    }
    let is_swarm = args.is_whole() && format == PlanFormat::Json;
    let undeclared = is_swarm.then(|| undeclared(&pairs));
    let colors = terminal.out().supports_color();
    let view = args.view(global, terminal.room());
    let Changes { stacks, as_json, clean } =
        compare_all(pairs, rest, (args, global), view, colors)?;
    if is_saved && !saved::check_and_save(args, &saved::of_several(&as_json)?)? {
        return Ok(Outcome::Findings);
    }
    if !(global.quiet && clean && format == PlanFormat::Human) {
        let is_human = format == PlanFormat::Human;
        let out = if is_human { terminal.text() } else { terminal.out() };
        let overview = Overview { stacks: &stacks };
        match undeclared {
            None => overview.write(format, view, out)?,
            Some(it) => overview.json_with_standalone(&it.stacks, &it.services, out)?,
        }
    }
    Ok(if clean { Outcome::Clean } else { Outcome::Findings })
}

/// The result of comparing several stacks.
pub(super) struct Changes {
    pub stacks: Vec<StackChange>,
    /// The same for `--output` and `--check`.
    as_json: Vec<StackChange>,
    /// Whether the command passes.
    pub clean: bool,
}

/// Compares all stacks, and renders each for the `view`. Fails if one cannot be read.
pub(super) fn compare_all(
    pairs: Vec<Pair>,
    rest: &Remainder,
    (args, global): (&Arguments, &Global),
    view: View,
    colors: bool,
) -> Result<Changes, Error> {
    let format = PlanFormat::from(args.format);
    let is_saved = args.output.is_some() || args.check.is_some();
    let is_only = pairs.len() == 1;
    let is_shown = format == PlanFormat::Json || is_only;
    let if_same = match () {
        () if is_saved => IfSame::Compare,
        () if is_shown => IfSame::Show,
        () => IfSame::Count,
    };
    let mut as_json = Vec::new();
    let is_too_much = |level| args.fail_on.is_some_and(|it| Severity::from(it) <= level);
    let mut clean = !rest
        .findings
        .iter()
        .flat_map(|it| &it.report.findings)
        .any(|it| is_too_much(it.severity) || it.fails_deploy());
    let mut stacks = Vec::new();
    for pair in pairs {
        let about =
            pair.new.as_ref().or(old_deploy(&pair)).map(StackDeploy::about).unwrap_or_default();
        let label =
            pair.new.as_ref().or(old_deploy(&pair)).map(StackDeploy::label).unwrap_or_default();
        let is_new = matches!(pair.old, Old::Revision { deploy: None, .. });
        if let (Old::Revision { deploy: Some(deploy), files, .. }, None) = (&pair.old, &pair.new) {
            stacks.push(StackChange::removed(about, services(deploy, files)?).labeled(label));
            continue;
        }
        let mut show = |it: &Reviewed| {
            let mut review = Cow::Borrowed(it.review);
            if is_only {
                review.to_mut().not_checked.extend(&rest.gaps);
            }
            let it = &Reviewed { review: &review, ..*it };
            let out = if colors { Buffer::ansi() } else { Buffer::no_color() };
            clean &= args.accepts(it);
            let about = about.clone();
            if is_saved {
                let how = (PlanFormat::Json, View::default());
                let out = Buffer::no_color();
                as_json.push(StackChange::reviewed(about.clone(), is_new, it, how, out)?);
            }
            Ok(StackChange::reviewed(about, is_new, it, (format, view), out)?
                .excused_if(args.accepts(it)))
        };
        let is_excused = pair.is_refusal_excused(args);
        let assumed = pair.assumed.clone();
        let mut stack = match compare(pair, if_same, args, global, &mut show)? {
            Compared::Shown(stack) => stack,
            Compared::Same => StackChange::same(about),
            Compared::Refused(refusal) => {
                let is_excused = is_excused
                    && !refusal
                        .iter()
                        .flat_map(|it| &it.findings)
                        .any(|it| it.is_new && is_too_much(it.severity));
                clean &= is_excused;
                match refusal {
                    Some(mut it) => {
                        // The problem of the only stack is the headline.
                        it.is_untouched &= !is_only;
                        StackChange::refused_for(about, it).excused_if(is_excused)
                    }
                    None => StackChange::refused(about),
                }
            }
        };
        stack.add_remainder(&assumed, &[]);
        stacks.push(stack.labeled(label));
    }
    clean &= !(args.exit_code && stacks.iter().any(StackChange::is_gone));
    stacks.iter_mut().take(1).for_each(|it| it.add_remainder(&rest.gaps, &rest.findings));
    Ok(Changes { stacks, as_json, clean })
}

/// Prints how the swarm differs from the files. A deploy that would fail fails even without `--exit-code`.
fn show_drift(
    drift: &Drift,
    extras: &DriftExtras,
    args: &Arguments,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let is_same =
        drift.stacks.iter().all(|it| it.state == Drifted::No) && extras.troubles.is_empty();
    let clean =
        extras.sign < DeploySign::Fails && !extras.adds_too_much && (is_same || !args.exit_code);
    if !(global.quiet && clean) {
        drift.write_with(extras, terminal.room(), terminal.text())?;
    }
    Ok(if clean { Outcome::Clean } else { Outcome::Findings })
}

fn old_deploy(pair: &Pair) -> Option<&StackDeploy> {
    match &pair.old {
        Old::Revision { deploy, .. } => deploy.as_deref(),
        _ => None,
    }
}

/// Returns the full names of the services of a stack whose files were removed.
fn services(deploy: &StackDeploy, files: &Texts) -> Result<Vec<String>, Error> {
    let workspace = Workspace::disk().with_files(files.clone());
    let mut inputs = deploy.without_nodes().with_unknown_variables().read_from(&workspace)?;
    let stack = inputs.load();
    Ok(stack.services.iter().map(|it| format!("{}_{}", inputs.name, it.name.value)).collect())
}
