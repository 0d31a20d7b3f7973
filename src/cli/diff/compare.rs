//! Reads both sides of one stack and compares them.

use std::borrow::Cow;
use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::cluster::snapshot::Snapshot;
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_lint::analysis::gaps::{GapKind, Gaps};
use swarm_plan_lint::analysis::vocabulary::VOCABULARY;
use swarm_plan_lint::analysis::{DeployContext, PlanRequest, PreparationDepth, prepare};
use swarm_plan_lint::behavior::services::known_replica_count;
use swarm_plan_lint::behavior::stand_ins::{StandIns, shown_mark};
use swarm_plan_lint::deploy_tools::command::SuggestedCommand;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_project::change::StackImpact;
use swarm_plan_project::change::old_state::{OldFiles, OldState, OldSwarm};
use swarm_plan_project::change::swarm_values::RealSwarm;
use swarm_plan_project::deploy::footprint::LoadedStack;
use swarm_plan_project::deploy::outside_values::ReleaseVariable;
use swarm_plan_project::deploy::rejected_files::RejectedFiles;
use swarm_plan_project::deploy::{DeployInputs, Workspace, full_path};
use swarm_plan_project::repository::disk::path_for_display;

use crate::cli::args::GlobalArgs;
use crate::cli::diff::arguments::Arguments;
use crate::cli::diff::pair::{OldSideSource, StackPair};
use crate::cli::diff::saved::{self, CurrentChanges, NewObjects};
use crate::cli::error::Error;
use crate::cli::verdicts::compared;
use crate::cli::{live, plan as planning, refusal, terminal};
use crate::output::{
    ComparedStack, DeployLikelihood, EffectsIfAccepted, PlanFormat, ReportOptions, StackState,
};
use crate::review::about;
use crate::review::compare::{self, ComparisonOptions, UnchangedStackOptions};
use crate::review::comparison::ReviewedComparison;

/// How a stack is treated if none of its files has changed since the revision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum IfSame {
    /// It is compared like any other, which shows what a repeated deploy does.
    Compare,
    /// It is shown without changes.
    Show,
    /// It is only counted, unless it has a finding that affects its status.
    Count,
}

/// Looks at the comparison of a stack that Docker can load, and may add to its result.
pub(super) type Inspector<'a> = &'a mut dyn FnMut(&ReviewedComparison, &mut ComparedStack);

/// Compares one pair after another.
pub(super) struct Comparer<'a> {
    args: &'a Arguments,
    global: &'a GlobalArgs,
    options: ReportOptions,
    if_same: IfSame,
    /// The files that any stack of the repository has as secrets, if the report shows the lines of configs.
    pub secret_files: &'a [PathBuf],
    /// The scripts that deploy a stack which the change touches.
    pub used_scripts: BTreeSet<String>,
    /// The stacks so far, for `--output` and `--check`.
    pub saved: CurrentChanges,
    /// Whether the deploy of one of them changes anything.
    pub has_differences: bool,
}

impl<'a> Comparer<'a> {
    /// Starts a comparison without any stacks. `if_same` says how to treat a stack whose files have not changed.
    pub(super) fn new(
        args: &'a Arguments,
        global: &'a GlobalArgs,
        options: ReportOptions,
        if_same: IfSame,
    ) -> Self {
        Self {
            args,
            global,
            options,
            if_same,
            secret_files: &[],
            used_scripts: BTreeSet::new(),
            saved: CurrentChanges::default(),
            has_differences: false,
        }
    }

    /// Compares the two sides of one stack, and returns its part of the report. `inspect` can add to that. Fails if a
    /// side cannot be read.
    ///
    /// Files do not record the earlier value of a variable from outside Git, as in `image: app:${TAG}`, so it is
    /// assumed to be the same, and listed in `assumed`. With `has_caveat`, a result of "no changes" names the variables
    /// like `TAG` that a release would probably change.
    pub(super) fn compare(
        &mut self,
        pair: StackPair,
        has_caveat: bool,
        inspect: Inspector,
    ) -> Result<ComparedStack, Error> {
        let StackPair { old, new, workspace, impact, mut assumed } = pair;
        let Some(new) = new else { return removed(&old) };
        let inputs = new.read_from(&workspace)?;
        check_inventory(&inputs)?;

        // A pair with an `impact` comes from a comparison of the whole repository, which has already filled `assumed`.
        // For another pair, fill it here if the old side is a file or a revision. A swarm needs no such assumption,
        // because it has the values of its last deploy.
        if impact.is_none()
            && matches!(old, OldSideSource::File(_) | OldSideSource::Revision { .. })
        {
            let names = inputs.assumed_values(&inputs.clone().load());
            assumed.add(GapKind::EarlierValues, names.iter().map(|it| shown_mark(it)));
        }

        let new = NewSide { inputs: &inputs, workspace: &workspace, assumed: &assumed };

        // An edit of an image's source code can restart a service although its spec stays the same. Collect those
        // services here, because `compare_sides` consumes `impact`.
        let rebuilt = impact.as_ref().map(|it| it.services_with_rebuilt_image(&inputs, &workspace));
        let with_edited_source = impact
            .as_ref()
            .filter(|it| it.is_touched)
            .map(|it| it.services_with_edited_source(&inputs, &workspace, &|_| true));
        // An untouched stack gets no general caveat if the change is about other stacks. Its report still names the
        // variables that this change is likely to give new values.
        let releases = impact
            .as_ref()
            .filter(|it| !it.is_touched && !has_caveat)
            .map(|it| self.releases_of_untouched(new, it));
        let mut stack = self.compare_sides(old, new, impact, inspect)?;
        if stack.state == StackState::Unchanged && stack.rows.is_empty() {
            stack.possible_releases.extend(releases.unwrap_or_default());
        }
        stack.add_rebuilt_images(rebuilt.unwrap_or_default());
        stack.with_edited_source = with_edited_source.unwrap_or_default();
        // This tells stacks of one name apart, as in `shop (prod)`.
        stack.qualifier.clone_from(&inputs.deploy.source.qualifier);
        stack.namesake = stack.qualifier.is_some().then(|| Arc::new(inputs.deploy.clone()));
        stack.all_gaps.extend(&assumed);
        // Without rows, the report would say "no changes", which may rest on an assumed value.
        if has_caveat && stack.rows.is_empty() && assumed.iter().next().is_some() {
            self.add_assumed_variables(&mut stack, new);
        }
        Ok(stack)
    }

    /// Adds a caveat to a `stack` without changes: the variables that are only assumed to be the same, although a
    /// release would probably change them and restart a service, such as `TAG` in `image: app:${TAG}`.
    fn add_assumed_variables(&self, stack: &mut ComparedStack, new: NewSide) {
        let NewSide { inputs, workspace, assumed } = new;
        let (sources, loaded) = workspace.parse_cache.load(inputs);
        let is_assumed =
            |name: &String| assumed.has(GapKind::EarlierValues, &shown_mark(name).into());
        let variables = inputs.release_variables(&loaded, &sources, is_assumed);
        stack.assumed_variables = variables.iter().map(|it| shown_mark(&it.name)).collect();

        // The terminal report of a single change can suggest `--was` to give the old values. That option cannot set a
        // placeholder such as `__TAG__`.
        let is_variable = |name: &String| loaded.variables.iter().any(|it| it.name == *name);
        stack.can_give_old_values = self.args.is_for_people()
            && self.args.last.is_none()
            && variables.iter().any(|it| is_variable(&it.name));
    }

    /// Returns the variables from outside Git that can restart services of a stack although the change does not touch
    /// its files. There are two cases:
    ///
    /// - The change edits the source code of an image, so the `TAG` in `image: app:${TAG}` will probably be new.
    /// - The script of this stack also deploys a touched one, and the value is *fresh*: new in each run, as with
    ///   `BUILD=$(date +%s)`. That restarts nothing in a service with 0 replicas.
    fn releases_of_untouched(&self, new: NewSide, impact: &StackImpact) -> Vec<ReleaseVariable> {
        let NewSide { inputs, workspace, assumed } = new;
        if assumed.iter().next().is_none() {
            return Vec::new();
        }

        let loaded = workspace.parse_cache.load_shared(inputs);
        let (sources, stack) = &*loaded;
        let is_assumed =
            |name: &String| assumed.has(GapKind::EarlierValues, &shown_mark(name).into());
        let variables = inputs.release_variables(stack, sources, is_assumed);

        let is_deployed_too =
            inputs.deploy.script().is_some_and(|it| self.used_scripts.contains(it));
        let edited =
            LazyCell::new(|| impact.services_with_edited_source(inputs, workspace, &|_| true));
        let stand_ins = LazyCell::new(|| StandIns::of(stack, &inputs.name, sources, &VOCABULARY));
        let concerned = variables.into_iter().filter(|it| {
            let is_stopped = stack
                .service(&it.service)
                .is_some_and(|service| known_replica_count(service) == Some(0));
            (it.fresh.is_some() && is_deployed_too && !is_stopped) || edited.contains(&it.service)
        });
        // Show placeholders such as `{{ zone }}` as the file has them, instead of the stand-ins that they were loaded
        // with.
        let shown = concerned.map(|it| ReleaseVariable {
            name: shown_mark(&it.name),
            service: stand_ins.service(&it.service).to_owned(),
            ..it
        });
        shown.collect()
    }

    /// Compares a file that no known command deploys, as if one did. Its findings are not reported.
    pub(super) fn hypothetical(
        &mut self,
        pair: StackPair,
        likelihood: DeployLikelihood,
    ) -> Option<ComparedStack> {
        let compared = self.compare(pair, false, &mut |_, _| {});
        compared
            .inspect_err(|it| log::debug!("the edits of a skipped file are not shown: {it}"))
            .map(|it| it.into_hypothetical(likelihood))
            .ok()
    }

    /// Reads the old side if that is necessary, and compares the new side with it.
    ///
    /// `impact` is what the comparison of the whole repository found for this stack, if there was one. Files that
    /// Docker rejects are passed to `rejected`, and `inspect` does not see them.
    fn compare_sides(
        &mut self,
        old: OldSideSource,
        new: NewSide,
        impact: Option<StackImpact>,
        inspect: Inspector,
    ) -> Result<ComparedStack, Error> {
        let NewSide { inputs, workspace, .. } = new;
        let mut options = comparison_options(self.args, self.global, self.secret_files)?;

        // First try a shortcut for a stack that a Git change does not touch, which avoids reading its old side.
        // `if_same` says how much the report tells about such a stack. `Compare`, which applies to a named stack and to
        // saved changes, wants to show what a repeated deploy does, so it forbids the shortcut. `--changed` overrides
        // that, because it asks only about what the change touches.
        let may_skip_old_side = self.if_same != IfSame::Compare || self.args.changed;
        if may_skip_old_side
            && let OldSideSource::Revision { name, .. } = &old
            && let Some(impact) = impact.as_ref().filter(|it| !it.is_touched)
            && let Some(compared) = self.review_untouched(new, name, impact, options)
        {
            return compared;
        }

        check_size(inputs)?;
        let is_new_stack = matches!(old, OldSideSource::Revision { deploy: None, .. });
        let has_no_problem = impact.as_ref().is_some_and(|it| !has_status_finding(it));
        let mut old =
            old_state(old, inputs, workspace, self.args, self.global)?.with_impact(impact);
        // A base that Docker rejects cannot be what runs, so look for the last version that it accepts.
        old.skip_rejected_versions(inputs, workspace);
        // An overview (`Count`) only counts a stack that has the same specs as before, and no finding that makes its
        // deploy a risk or a failure. Its tasks then need no placement. `skip_simulation` comes last, because it not
        // only tests for the same specs, but also leaves the old tasks unplaced.
        if self.if_same == IfSame::Count && has_no_problem && old.skip_simulation(inputs) {
            options.simulation = None;
        }

        let compared = compare::compare(inputs, &old, options, |reviewed| {
            let mut stack = self.describe(reviewed, new, is_new_stack)?;
            inspect(reviewed, &mut stack);
            Ok(stack)
        });
        compared.unwrap_or_else(|refused| self.rejected(inputs, *refused, &old, options))
    }

    /// A shortcut for a stack that the change since the revision `old_name` does not touch: describes it without
    /// reading its old side, which saves time in a repository with many stacks. Returns `None` if it needs the full
    /// comparison.
    ///
    /// How much is judged depends on the report. `is_shown` means that the stack gets a section of its own, as it does
    /// if it is the only one, or in JSON. Otherwise it is part of an overview, which only counts it unless it has a
    /// problem. `impact` has the findings of `check` for the stack.
    fn review_untouched(
        &mut self,
        new: NewSide,
        old_name: &str,
        impact: &StackImpact,
        mut options: ComparisonOptions,
    ) -> Option<Result<ComparedStack, Error>> {
        let NewSide { inputs, workspace, .. } = new;
        let unchanged_without_details = || {
            Some(Ok(ComparedStack::new(
                about::describe(&inputs.deploy),
                inputs.deploy.label(),
                StackState::Unchanged,
            )))
        };

        // In an overview, there is nothing to judge if the stack has no problem, or if `--changed` says to ignore the
        // problems of untouched stacks. Any other stack is judged below, but without placing its tasks.
        let is_shown = self.if_same != IfSame::Count;
        if !is_shown {
            // A running swarm can differ from the files even if they are unchanged.
            let is_harmless = inputs.context().running().is_none() && !has_status_finding(impact);
            if self.args.changed || is_harmless {
                return unchanged_without_details();
            }
            options.simulation = None;
        }

        // In a brief overview, the stack gets at most one line, for its worst problem. `--verbose` and `--show` ask for
        // more.
        let is_brief = !is_shown && !self.global.verbose && self.args.show.is_empty();
        let unchanged_options = UnchangedStackOptions {
            old_name,
            parsed: Some(workspace.parse_cache.load(inputs)),
            reported: &impact.findings,
            with_calls: is_shown,
            is_brief,
        };
        match compare::unchanged(inputs, unchanged_options, options, |it| {
            self.describe(it, new, false)
        }) {
            Some(compared) => Some(compared),
            // In the remaining arms, the stack has a problem that the shortcut cannot describe. The change did not
            // touch the stack, so `--changed` still calls it unchanged.
            None if self.args.changed => unchanged_without_details(),
            // If the problem is that Docker rejects the files, one line can say so without an old side. If they load,
            // `err()?` returns `None`, which asks for the full comparison.
            None if is_brief => {
                let mut sources = inputs.sources.clone();
                let prepared = prepare(&mut sources, inputs.context());
                let refused = RejectedFiles::require_loadable(prepared, &sources).err()?;

                let old =
                    OldState::from(OldFiles::absent(old_name)).with_impact(Some(impact.clone()));
                Some(self.rejected(inputs, *refused, &old, options))
            }
            None => None,
        }
    }

    /// Turns the `reviewed` comparison of a stack that Docker can load into its part of the report. `is_new` says that
    /// the old side lacks the stack.
    ///
    /// It also updates `has_differences`, for `--exit-code`. For `--output` and `--check`, it records the stack in JSON
    /// form twice: masked to be saved, and unmasked only to be compared.
    fn describe(
        &mut self,
        reviewed: &ReviewedComparison,
        new: NewSide,
        is_new: bool,
    ) -> Result<ComparedStack, Error> {
        // In JSON, the variables that are assumed to be unchanged are listed with what was not checked.
        let mut review = Cow::Borrowed(reviewed.review);
        if self.args.is_saved() || self.options.format == PlanFormat::Json {
            review.to_mut().add_gaps(new.assumed);
        }
        let reviewed = &ReviewedComparison { review: &review, ..*reviewed };
        self.has_differences |= !reviewed.diff.is_empty();

        let about = about::describe(&new.inputs.deploy);
        if self.args.is_saved() {
            let options = ReportOptions {
                format: PlanFormat::Json,
                ..ReportOptions::new(self.options.policy)
            };
            let json = |reviewed: &ReviewedComparison| {
                ComparedStack::of(about.clone(), is_new, reviewed, options, |stack| {
                    compared::settle(stack, options.policy)
                })
            };
            self.saved.masked.push(json(reviewed)?);
            self.saved.unmasked.push(json(&saved::unmasked(reviewed))?);
            self.saved.new_objects.push(NewObjects::of(reviewed.diff));
        }
        Ok(ComparedStack::of(about, is_new, reviewed, self.options, |it| {
            compared::settle(it, self.options.policy)
        })?)
    }

    /// Returns the part of the report for a stack whose new files Docker cannot load. If no finding explains that, it
    /// has Docker's error on one line.
    fn rejected(
        &self,
        inputs: &DeployInputs,
        refused: RejectedFiles,
        old: &OldState,
        options: ComparisonOptions,
    ) -> Result<ComparedStack, Error> {
        let dockers_error = |refused| {
            let error = refusal::describe(inputs, refused, options.show_secrets);
            error.split_whitespace().collect::<Vec<_>>().join(" ")
        };
        let rejected =
            compare::rejection(inputs, refused, old, options, dockers_error, EffectsIfAccepted::of);
        let deploy = &inputs.deploy;
        Ok(ComparedStack::of_rejected(
            about::describe(deploy),
            deploy.label(),
            &rejected,
            self.options,
            |it| compared::settle(it, self.options.policy),
        )?)
    }
}

/// The new side of a stack.
#[derive(Clone, Copy)]
struct NewSide<'a> {
    inputs: &'a DeployInputs,
    workspace: &'a Workspace,
    /// The values from outside Git that are taken to be the same on both sides.
    assumed: &'a Gaps,
}

/// Returns the part of the report for a stack that the change removes. It lists the services of the old version, which
/// are assumed to keep running. A finding about the removal belongs to the whole change, and is not made here.
fn removed(old: &OldSideSource) -> Result<ComparedStack, Error> {
    let OldSideSource::Revision { deploy: Some(deploy), files, .. } = old else {
        return Ok(ComparedStack::default());
    };

    let workspace = Workspace::disk().with_files(files.clone());
    let mut inputs = deploy.without_nodes().with_unknown_variables().read_from(&workspace)?;
    let stack = inputs.load();
    let left =
        stack.services.iter().map(|it| Namespace(&inputs.name).qualify(&it.name.value)).collect();
    Ok(ComparedStack {
        left,
        qualifier: deploy.source.qualifier.clone(),
        ..ComparedStack::new(about::describe(deploy), deploy.label(), StackState::Gone)
    })
}

/// Fails if the inventory is invalid, or does not fit the settings.
fn check_inventory(inputs: &DeployInputs) -> Result<(), Error> {
    if !refusal::check_inventory(inputs) {
        return Err(Error::Told);
    }
    if let Some(cluster) = &inputs.cluster {
        planning::check_policy(inputs.deploy.options.levels.policy(), cluster)?;
    }
    Ok(())
}

/// Fails if the stack is too large to simulate on its nodes.
fn check_size(inputs: &DeployInputs) -> Result<(), Error> {
    let context = DeployContext { depth: PreparationDepth::Specs, ..inputs.context() };
    if inputs.cluster.is_some()
        && let Some(message) = prepare(&mut inputs.sources.clone(), context).excess()
    {
        return Err(Error::usage(message));
    }
    Ok(())
}

/// Converts the command line of `diff` to the options for comparing a stack. Fails if `--assume` is invalid.
fn comparison_options<'a>(
    args: &'a Arguments,
    global: &GlobalArgs,
    secret_files: &'a [PathBuf],
) -> Result<ComparisonOptions<'a>, Error> {
    let assumptions = planning::assumptions(&args.assume)?;
    Ok(ComparisonOptions {
        simulation: Some(PlanRequest { assumptions, is_brief: false }),
        order: args.order_sections(global),
        script_swarm: args.script_swarm.as_ref(),
        show_secrets: args.stack.show_secrets,
        shows_failures: args.format == PlanFormat::Html,
        shows_lines: args.shows_lines(global),
        secret_files,
        fail_on: args.fail_on.map(Into::into),
        excuses_outage: args.new,
    })
}

fn has_status_finding(impact: &StackImpact) -> bool {
    impact.findings.iter().any(Finding::affects_status)
}

/// Reads the old side of one stack, which is a running swarm, a snapshot, a Git revision or a file, into the state that
/// the `new` side is compared with.
fn old_state(
    old: OldSideSource,
    new: &DeployInputs,
    workspace: &Workspace,
    args: &Arguments,
    global: &GlobalArgs,
) -> Result<OldState, Error> {
    // Old files are deployed to today's nodes, so reuse the parsed inventories, but none of the loaded stacks.
    let parse_cache = Arc::new(workspace.parse_cache.without_stacks());
    let workspace = Workspace { parse_cache, ..Workspace::of(workspace.inventories.clone()) };
    match old {
        OldSideSource::Live(_, swarm) => of_swarm(swarm, None),
        OldSideSource::Snapshot(snapshot, path) => {
            let name = path.display().to_string();
            let swarm = if snapshot.hashed || args.stack.show_secrets {
                RealSwarm::as_it_is(&snapshot, name)
            } else {
                // The snapshot was saved with `--show-secrets`, so its secrets have yet to be hidden.
                RealSwarm::hiding(&mut Snapshot { source: name, ..Snapshot::clone(&snapshot) })
            };
            // With `--nodes`, the new side gets that inventory, while the old side keeps the nodes of the snapshot.
            let has_other_nodes = args.stack.nodes.is_some() && snapshot.nodes.is_some();
            let saved_nodes = has_other_nodes.then(|| live::cluster(&snapshot)).transpose()?;
            of_swarm(Arc::new(swarm), saved_nodes)
        }
        // The revision does not have this stack yet.
        OldSideSource::Revision { deploy: None, name, .. } => Ok(OldFiles::absent(&name).into()),
        OldSideSource::Revision { deploy: Some(mut deploy), files, name } => {
            deploy.options.lookups = new.deploy.options.lookups.clone();
            let loaded = LoadedStack::read(*deploy, &workspace.with_files(files))?;
            Ok(OldFiles::revision(loaded, &name, PreparationDepth::Secrets).into())
        }
        OldSideSource::File(path) => state_of_old_file(path, new.clone(), &workspace, args, global),
    }
}

/// Reads the old side of `diff old.yml new.yml`: the state that the deploy of `new` would give with the file at `path`
/// instead. Fails, after printing Docker's error, if Docker rejects that file.
fn state_of_old_file(
    path: PathBuf,
    mut new: DeployInputs,
    workspace: &Workspace,
    args: &Arguments,
    global: &GlobalArgs,
) -> Result<OldState, Error> {
    let name = path.display().to_string();
    let files = old_files(path, &new.deploy.source.files, args);
    report_shared_overrides(Path::new(&name), &files, &new.deploy.source.files);
    let old = new.deploy.clone().with_files(files);
    let old = old.before(&new.deploy, &new.name).read_from(workspace)?;

    let stack = new.load();
    if !global.quiet {
        report_shared_env_files(old.clone(), &new.service_env_files(&stack));
    }

    // The disk has only today's version of the new side's configs and secrets, so their earlier content is unknown.
    OldFiles::deployed(&old, &name, &new.object_files(&stack)).map(OldState::from).map_err(
        |refused| {
            terminal::complain(&refusal::describe(&old, *refused, args.stack.show_secrets));
            Error::Told
        },
    )
}

/// Returns the stack files of the old side of `diff OLD NEW`. `new` has all files that the deploy of `NEW` merges.
///
/// The `old` file replaces its counterpart among them, so that both sides have the deploy's other files, such as an
/// override.
fn old_files(old: PathBuf, new: &[PathBuf], args: &Arguments) -> Vec<PathBuf> {
    // The files of `-c` are a whole stack, so none of them is the counterpart.
    if !args.stack.files.is_empty() {
        return vec![old];
    }

    // The first argument is the old file. The counterpart is the file that a later argument names.
    let named: Vec<_> = args.sides.iter().skip(1).map(|it| full_path(it)).collect();
    let counterpart = new.iter().position(|it| named.contains(&full_path(it)));
    // `diff /tmp/stack.yml shop` names no new file, so look for one with the same file name.
    let counterpart =
        counterpart.or_else(|| new.iter().position(|it| it.file_name() == old.file_name()));
    let Some(index) = counterpart else { return vec![old] };

    let mut files = new.to_vec();
    let is_old_file_deployed = new.iter().any(|it| full_path(it) == full_path(&old));
    if is_old_file_deployed {
        // `diff stack.yml override.yml` shows what the override adds, so the old side is the deploy without it.
        if full_path(&new[index]) != full_path(&old) {
            files.remove(index);
        }
    } else {
        files[index] = old;
    }
    files
}

/// Says which of the `new` files the `old` one is merged with. They would hide changes if it were a whole stack.
fn report_shared_overrides(old: &Path, old_side: &[PathBuf], new: &[PathBuf]) {
    let is_merged = old_side.len() > 1 && new.iter().all(|it| full_path(it) != full_path(old));
    if is_merged {
        let shared = old_side.iter().filter(|it| *it != old).map(|it| path_for_display(it));
        let new: Vec<PathBuf> = new.iter().map(|it| path_for_display(it).into()).collect();
        let options = SuggestedCommand::local("").stack_files(&new).to_string();
        terminal::complain(&format!(
            "both stacks are merged with {}, as in the deploy; if {} is a whole stack, compare it with `{}`",
            shared.collect::<Vec<_>>().join(" and "),
            path_for_display(old),
            options.trim_start()
        ));
    }
}

/// Warns of the env files that both sides read from the disk: their earlier content is lost.
fn report_shared_env_files(mut old: DeployInputs, new_files: &BTreeSet<PathBuf>) {
    let stack = old.load();
    for path in old.service_env_files(&stack).intersection(new_files) {
        terminal::complain(&format!(
            "both stacks read {}, so its changes are not shown; to see them, use `--git REVISION`",
            path_for_display(path)
        ));
    }
}

fn of_swarm(swarm: Arc<RealSwarm>, saved_nodes: Option<Cluster>) -> Result<OldState, Error> {
    if swarm.shown.unreadable_lists.services {
        let name = &swarm.shown.name;
        return Err(Error::usage(format!("{name} does not contain the services of the swarm")));
    }
    Ok(OldSwarm::new(swarm, saved_nodes).into())
}
