//! `diff` for several stacks: prints the edits of all that change.
//! With `--live`, prints a summary of how the swarm differs from the repository.

use std::borrow::Cow;

use termcolor::Buffer;

use swarm_plan_core::value::namespace::Namespace;

use crate::analysis::outcome::DeployStatus;
use crate::cli::args::Global;
use crate::cli::diff::arguments::Arguments;
use crate::cli::diff::compare::{IfSame, StackDiffResult, compare};
use crate::cli::diff::drift::{drift, undeclared};
use crate::cli::diff::pair::{OldSideSource, StackPair, UnattributedChange};
use crate::cli::diff::saved::{self, CurrentChanges};
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::terminal::Terminal;
use crate::deploy::{SharedFileSource, StackDeploy, Workspace};
use crate::output::{
    About, Drift, DriftExtras, Drifted, Overview, PlanFormat, RejectionSummary, ReviewedComparison,
    StackChange, View,
};
use crate::repository::phase::Phase;

/// Prints an overview of the changes to all stacks. For a whole swarm, the short form shows only its drift.
pub(super) fn run(
    pairs: Vec<StackPair>,
    rest: &UnattributedChange,
    args: &Arguments,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let is_short = args.is_for_people() && !global.verbose && args.show.is_empty();
    if args.is_whole()
        && is_short
        && let Some((drift, extras)) = drift(&pairs, args, global)?
    {
        return show_drift(&drift, &extras, args, global, terminal);
    }

    let format = PlanFormat::from(args.format);
    let lists_undeclared = args.is_whole() && format == PlanFormat::Json;
    let undeclared = lists_undeclared.then(|| undeclared(&pairs));

    let colors = terminal.out().supports_color();
    let view = args.view(global, terminal.room());
    let changes = compare_all(pairs, rest, args, global, view, colors)?;
    if args.is_saved() && !saved::check_and_save(args, &saved::of_several(&changes.as_json)?)? {
        return Ok(Outcome::Findings);
    }
    if changes.clean && global.quiet && args.is_for_people() {
        return Ok(Outcome::Clean);
    }

    let _phase = Phase::start("printing");
    let out = if args.is_for_people() { terminal.text() } else { terminal.out() };
    let overview = Overview { stacks: &changes.stacks };
    match undeclared {
        None => overview.write(format, view, out)?,
        Some(it) => overview.json_with_standalone(&it.stacks, &it.services, out)?,
    }
    Ok(Outcome::clean_if(changes.clean))
}

/// The result of comparing several stacks.
pub(super) struct Changes {
    pub stacks: Vec<StackChange>,
    /// The same for `--output` and `--check`.
    as_json: CurrentChanges<Vec<StackChange>>,
    /// Whether the command passes.
    pub clean: bool,
}

/// Compares all stacks, and renders each for the `view`. Fails if one cannot be read.
pub(super) fn compare_all(
    pairs: Vec<StackPair>,
    rest: &UnattributedChange,
    args: &Arguments,
    global: &Global,
    view: View,
    colors: bool,
) -> Result<Changes, Error> {
    let _phase = Phase::start("comparing");

    let mut loose = rest.findings.iter().flat_map(|it| &it.report.findings);
    let clean = !loose.any(|it| args.fails_on(it.severity) || it.fails_deploy());
    let mut comparer = Comparer {
        args,
        global,
        view,
        colors,
        rest,
        has_one_stack: pairs.len() == 1,
        as_json: CurrentChanges::default(),
        clean,
    };

    let mut stacks = Vec::new();
    for pair in pairs {
        stacks.push(comparer.compare(pair)?);
    }
    // If no stack was found, a changed file that might be one carries the findings.
    if stacks.is_empty() {
        stacks.extend(rest.findings.first().map(|it| StackChange::same(it.deploy.about())));
    }
    if let Some(first) = stacks.first_mut() {
        first.add_loose_gaps(&rest.gaps, &rest.unchanged_gaps);
        first.add_loose_findings(&rest.findings, &rest.edits, view);
    }

    let fails_for_removal = args.exit_code && stacks.iter().any(StackChange::is_gone);
    Ok(Changes { stacks, as_json: comparer.as_json, clean: comparer.clean && !fails_for_removal })
}

/// Turns one pair after another into an entry of the overview.
struct Comparer<'a> {
    args: &'a Arguments,
    global: &'a Global,
    view: View,
    colors: bool,
    rest: &'a UnattributedChange,
    has_one_stack: bool,
    /// The entries so far, for `--output` and `--check`.
    as_json: CurrentChanges<Vec<StackChange>>,
    /// Whether the command passes so far.
    clean: bool,
}

impl Comparer<'_> {
    /// Returns the entry of one stack in the overview: removed, changed, the same, or refused.
    fn compare(&mut self, pair: StackPair) -> Result<StackChange, Error> {
        let deploy = pair.new.as_ref().or(old_deploy(&pair));
        let about = deploy.map(StackDeploy::about).unwrap_or_default();
        let label = deploy.map(StackDeploy::label).unwrap_or_default();
        if pair.new.is_none()
            && let OldSideSource::Revision { deploy: Some(deploy), files, .. } = &pair.old
        {
            return Ok(StackChange::removed(about, services(deploy, files)?).labeled(label));
        }

        let is_new = matches!(pair.old, OldSideSource::Revision { deploy: None, .. });
        let is_excused = pair.is_refusal_excused(self.args);
        let assumed = pair.assumed.clone();
        let has_changed_input = pair.impact.as_ref().is_none_or(|it| it.is_touched);
        let compared = compare(pair, self.if_same(), self.args, self.global, &mut |reviewed| {
            self.render(reviewed, &about, is_new)
        })?;

        let mut stack = match compared {
            StackDiffResult::Shown(stack) => stack,
            StackDiffResult::Same => StackChange::same(about),
            StackDiffResult::Refused(refusal) => self.refused(refusal, about, is_excused),
        };
        stack.set_inputs(&assumed, has_changed_input);
        Ok(stack.labeled(label))
    }

    fn if_same(&self) -> IfSame {
        if self.args.is_saved() {
            IfSame::Compare
        } else if self.has_one_stack || PlanFormat::from(self.args.format) == PlanFormat::Json {
            IfSame::Show
        } else {
            IfSame::Count
        }
    }

    /// Returns the entry of a stack that Docker accepts.
    fn render(
        &mut self,
        reviewed: &ReviewedComparison,
        about: &About,
        is_new: bool,
    ) -> Result<StackChange, Error> {
        let mut review = Cow::Borrowed(reviewed.review);
        if self.has_one_stack {
            let review = review.to_mut();
            review.not_checked.extend(&self.rest.gaps);
            if let Some(old) = &mut review.old_gaps {
                old.extend(&self.rest.unchanged_gaps);
            }
        }
        let reviewed = &ReviewedComparison { review: &review, ..*reviewed };

        let is_accepted = self.args.accepts(reviewed);
        self.clean &= is_accepted;

        let entry = |reviewed: &ReviewedComparison, format, view, out| {
            StackChange::reviewed(about.clone(), is_new, reviewed, format, view, out)
        };
        if self.args.is_saved() {
            let json = |it: &ReviewedComparison| {
                entry(it, PlanFormat::Json, View::default(), Buffer::no_color())
            };
            self.as_json.masked.push(json(reviewed)?);
            self.as_json.unmasked.push(json(&saved::unmasked(reviewed))?);
        }

        let out = if self.colors { Buffer::ansi() } else { Buffer::no_color() };
        Ok(entry(reviewed, self.args.format.into(), self.view, out)?.excused_if(is_accepted))
    }

    /// Returns the entry of a stack that Docker refuses.
    fn refused(
        &mut self,
        refusal: Option<RejectionSummary>,
        about: About,
        is_excused: bool,
    ) -> StackChange {
        let mut findings = refusal.iter().flat_map(|it| &it.findings);
        let adds_too_much = findings.any(|it| it.is_new() && self.args.fails_on(it.severity));
        let is_excused = is_excused && !adds_too_much;
        self.clean &= is_excused;

        let Some(mut refusal) = refusal else { return StackChange::refused(about) };
        // The problem of the only stack is the headline.
        refusal.is_untouched &= !self.has_one_stack;
        StackChange::refused_for(about, refusal, self.view).excused_if(is_excused)
    }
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
        extras.sign < DeployStatus::Fails && !extras.adds_too_much && (is_same || !args.exit_code);

    if !(global.quiet && clean) {
        drift.write_with(extras, terminal.room(), terminal.text())?;
    }
    Ok(Outcome::clean_if(clean))
}

fn old_deploy(pair: &StackPair) -> Option<&StackDeploy> {
    match &pair.old {
        OldSideSource::Revision { deploy, .. } => deploy.as_deref(),
        _ => None,
    }
}

/// Returns the full names of the services of a stack whose files were removed.
fn services(deploy: &StackDeploy, files: &SharedFileSource) -> Result<Vec<String>, Error> {
    let workspace = Workspace::disk().with_files(files.clone());
    let mut inputs = deploy.without_nodes().with_unknown_variables().read_from(&workspace)?;
    let stack = inputs.load();
    Ok(stack.services.iter().map(|it| Namespace(&inputs.name).name_of(&it.name.value)).collect())
}
