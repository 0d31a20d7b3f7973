//! Adds the state of a whole swarm to the report of `diff --live`, and finds the revision that each differing service
//! was deployed from.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::cluster::snapshot::Snapshot;
use swarm_plan_core::plan::diff::{Change, Diff, Outcome};
use swarm_plan_core::private::{PrivateText, TextOrigin};
use swarm_plan_core::swarm::convert::NAMESPACE_LABEL;
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_core::value::shared_paths::SharedPaths;
use swarm_plan_lint::analysis::history::AskedService;
use swarm_plan_lint::analysis::verdict::ExitPolicy;
use swarm_plan_lint::behavior::running_commit::ServiceHistory;
use swarm_plan_lint::deploy_tools::command::SwarmSelection;
use swarm_plan_lint::rules;
use swarm_plan_project::change::history::running_commit;
use swarm_plan_project::deploy::StackDeploy;
use swarm_plan_project::deploy::drift::{self, DriftedKeys};

use crate::cli::diff::arguments::Arguments;
use crate::cli::diff::compare::Comparer;
use crate::cli::diff::pair::{OldSideSource, StackPair};
use crate::cli::error::Error;
use crate::cli::swarm_health::{missing, of_managers, of_workers, troubles};
use crate::cli::terminal::complain;
use crate::cli::verdicts::compared;
use crate::output::{
    ComparedChange, ComparedStack, NO_NETWORKS, StackState, SwarmTrouble, UndeclaredObjects,
};
use crate::review::about;
use crate::review::about::StackDescription;
use crate::review::comparison::ReviewedComparison;
use crate::review::mask::{mask_of, mask_of_private_text};
use crate::review::text::join_abbreviated;

/// How much the report on a whole swarm says.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Detail {
    /// The default in a terminal: only what certainly differs, with the commit that it comes from.
    Overview,
    /// All that a deploy of each stack would do.
    Full,
    /// Like `Full`, but the troubles have a list of their own, and no section.
    Json,
}

/// What a swarm shows besides the differences of its services.
pub(super) struct SwarmOverview {
    running: DeployedState,
    swarm: Arc<SwarmSelection>,
    shared_paths: SharedPaths,
    /// The nodes, stacks and services that need attention, each with the words that follow its name.
    troubles: Vec<(String, String)>,
    /// The services whose troubles still have the private text of their tasks' errors.
    unmasked: BTreeSet<String>,
    /// The host names of the workers that are down. They don't count for `--exit-code`.
    lost_workers: Vec<String>,
    policy: ExitPolicy,
    /// Whether the user asks if the stacks may be deployed, so that one which doesn't run yet can fail the command.
    is_gate: bool,
}

impl SwarmOverview {
    /// Collects the state of the running swarm for `diff --live`, including its *troubles*: the services and managers
    /// that need attention. Returns `None` if the services of the swarm cannot be read.
    pub(super) fn of(pairs: &[StackPair], args: &Arguments) -> Option<Self> {
        let running = running(pairs)?.clone();
        let snapshot = snapshot(pairs)?;
        let swarm = args.live.engine.selection();
        let shared_paths =
            StackDeploy::read_shared_paths(pairs.iter().filter_map(|it| it.new.as_ref()));

        let mut troubles = troubles(&swarm, &running, &shared_paths);
        troubles.extend(of_managers(snapshot));
        let lost_workers = of_workers(snapshot).into_iter().collect();
        // A trouble can quote a task's error, so each service has yet to be masked, unless `--show-secrets` is given.
        let services = running.services.keys().filter(|_| !args.stack.show_secrets);
        let unmasked = services.cloned().collect();
        // With these options, the user asks whether the stacks may be deployed.
        let is_gate = args.new || args.fail_on.is_some();
        Some(Self {
            running,
            swarm,
            shared_paths,
            troubles,
            unmasked,
            lost_workers,
            policy: args.policy(),
            is_gate,
        })
    }

    /// Compares a whole swarm with the stacks of the `pairs`, and adds the result to `change`.
    ///
    /// A final section lists the *troubles*: stacks that are not deployed or have no file, and whatever else needs
    /// attention. Troubles also count as differences for `--exit-code`. The `detail` only changes what is printed.
    pub(super) fn compare(
        mut self,
        pairs: Vec<StackPair>,
        detail: Detail,
        comparer: &mut Comparer,
        change: &mut ComparedChange,
    ) -> Result<(), Error> {
        let undeclared = undeclared(&pairs).stacks;
        let deployed: BTreeSet<_> = stacks(&self.running).into_keys().map(str::to_owned).collect();
        let mut has_differences = false;
        for mut pair in pairs {
            let Some(deploy) = &mut pair.new else { continue };
            let StackDescription { name, files, .. } = about::describe(deploy);
            // The deploy may have had variables that are not set here.
            deploy.options.is_deployed_elsewhere = true;
            if !deployed.contains(&name) {
                self.troubles
                    .push((name, format!("is not deployed ({})", join_abbreviated(&files))));
                change.stacks.extend(self.first_deploy(pair, detail, comparer)?);
                continue;
            }

            let mut differences = DriftedKeys::default();
            let deploy = deploy.clone();
            // A swarm has the values of its last deploy, so the report needs no caveat about assumed ones.
            let mut stack = comparer.compare(pair, false, &mut |reviewed, stack| {
                differences = self.inspect(reviewed);
                has_differences |= !differences.is_empty() || drift::changes_objects(reviewed.diff);
                if detail == Detail::Overview {
                    self.shorten(stack, reviewed.diff, &differences);
                } else if undecided(reviewed.diff, &differences).next().is_some() {
                    // These changes only depend on variables that are not set here. The overview drops them, so they
                    // must not fail the command in another format either.
                    stack.forget_doubts_in_rows(|it| self.policy.rejects(it));
                }
            })?;

            if detail == Detail::Overview {
                add_origins(&mut stack, &deploy, &differences)?;
            }
            change.stacks.push(stack);
        }

        self.mask_other_troubles(&undeclared);
        let state = if change.gaps.has_stacks_beyond_limit() {
            "was not checked"
        } else {
            "has no stack file"
        };
        for (name, services) in undeclared {
            self.troubles
                .push((name, format!("is running, but {state} ({})", join_abbreviated(&services))));
        }
        // The comparer counts whatever a deploy might change. Here, only the drift that `inspect` has confirmed counts.
        comparer.has_differences = has_differences || !self.troubles.is_empty();
        self.add_section(change, detail);
        Ok(())
    }

    /// Works out the first deploy of a stack that has files but does not run. Returns its part of the report, or `None`
    /// if the report leaves it out.
    ///
    /// Its problems only fail a *gate*: a run with `--new` or `--fail-on`, which asks whether the stacks may be
    /// deployed. An overview only shows the stack if it fails one.
    fn first_deploy(
        &self,
        pair: StackPair,
        detail: Detail,
        comparer: &mut Comparer,
    ) -> Result<Option<ComparedStack>, Error> {
        if detail == Detail::Overview && !self.is_gate {
            return Ok(None);
        }

        let outcome = comparer.compare(pair, false, &mut |_, _| {});
        if self.is_gate {
            let stack = outcome?;
            let fails = stack.entries().any(|it| self.policy.rejects(it.weight));
            return Ok((fails || detail != Detail::Overview).then_some(stack));
        }

        // Otherwise, the command describes what runs, so neither a problem of this stack nor an error in reading it
        // fails the command. `Told` means that the error is already printed.
        match outcome {
            Ok(mut stack) => {
                compared::excuse_as_undeployed(&mut stack);
                return Ok(Some(stack));
            }
            Err(Error::Told) => {}
            Err(error) => complain(&error.to_string()),
        }
        Ok(None)
    }

    /// Returns the services and configs of a stack that differ from its files, each with the keys that differ.
    ///
    /// It also updates the *troubles*, the messages about services that need attention: it adds the servers of this
    /// stack that have exited, and masks the stack's secrets in them.
    fn inspect(&mut self, reviewed: &ReviewedComparison) -> DriftedKeys {
        let diff = reviewed.diff;
        let mut differences = drift::differences(diff);
        // These services get another image digest although the file has the same tag, as when the tag has moved in the
        // registry. They count as differing, but no edit of the file explains it. So remove the keys that follow from
        // the digest, for which `add_origins` would otherwise search Git.
        for service in reviewed.review.image_reasons().keys() {
            let keys = differences.entry(service.clone()).or_default();
            keys.retain(|it| it != "image" && !it.contains("platforms"));
        }
        // A service that runs without being in the files differs as a whole, so it has no keys.
        differences.extend(drift::undeclared(diff).into_iter().map(|it| (it, Vec::new())));

        // Record each server that has exited, unless its service already has a trouble.
        for (name, service) in diff.running.services_of(diff.name) {
            if let Some(ended) = rules::ended_server(service, diff)
                && self.troubles.iter().all(|(troubled, _)| troubled != name)
            {
                let text = missing(&self.swarm, service, &ended, &self.shared_paths);
                self.troubles.push((name.to_owned(), text));
            }
        }

        // A trouble can quote the error of a task, which may have a secret.
        let mask = LazyCell::new(|| mask_of(reviewed.hidden));
        let own: BTreeSet<&str> =
            diff.running.services_of(diff.name).map(|(name, _)| name).collect();
        for (_, text) in self.troubles.iter_mut().filter(|(name, _)| own.contains(name.as_str())) {
            *text = mask.redact(text);
        }
        self.unmasked.retain(|it| !own.contains(it.as_str()));
        differences
    }

    /// Masks private text in the messages about services that need attention (`troubles`), which can quote the errors
    /// of tasks. This is for the services that no comparison with stack files has masked already.
    ///
    /// `undeclared` has the running stacks that have no stack file, each with its services.
    fn mask_other_troubles(&mut self, undeclared: &[(String, Vec<String>)]) {
        for (name, text) in
            self.troubles.iter_mut().filter(|(name, _)| self.unmasked.contains(name))
        {
            let stack = self.running.services[name].spec.labels.get(NAMESPACE_LABEL);
            let with_files = stack.filter(|stack| undeclared.iter().all(|(it, _)| it != *stack));

            // Without stack files, there is nothing to check a word against, so plain words are shown. If a stack has
            // files but was not compared, Docker rejects them, and they cannot show that a word is public.
            let origin =
                if with_files.is_some() { TextOrigin::SwarmAndFiles } else { TextOrigin::Swarm };
            let mut private = PrivateText::new(origin, Arc::clone(&self.running.pieces));
            if let Some(stack) = with_files {
                private.add_running_stack(&self.running, stack);
            }
            *text = mask_of_private_text(private).redact(text);
        }
    }

    /// Removes the rows of a `stack` that show none of its `differences`, or that repeat a trouble.
    fn shorten(&self, stack: &mut ComparedStack, diff: &Diff, differences: &DriftedKeys) {
        // With `image: app:${TAG}` and no `TAG` here, the outcome for a service is `Unknown`. That is no evidence of
        // drift, because the last deploy had a value. So unless the service certainly differs in another key, drop its
        // row, and list the variables as assumed to be the same.
        for change in undecided(diff, differences) {
            stack.assume_same_values(Namespace(diff.name).strip(&change.name), &change.depends_on);
        }

        // The final section lists the troubles, so drop the rows that only describe the state of those services.
        let troubled =
            self.troubles.iter().filter_map(|(name, _)| Namespace(diff.name).key_of(name));
        troubled.for_each(|key| stack.forget_state(key));
    }

    /// Adds each node, stack and service that needs attention to `change.troubles`. Depending on the `detail`, the
    /// report also gets the section "The swarm", with a row for each.
    fn add_section(self, change: &mut ComparedChange, detail: Detail) {
        let mut section = ComparedStack::new(
            StackDescription::default(),
            "The swarm".to_owned(),
            StackState::Unchanged,
        );
        let workers =
            self.lost_workers.into_iter().map(|it| (it, "this worker is down".to_owned()));
        for (name, message) in self.troubles.into_iter().chain(workers) {
            section.add_state(name.clone(), &message);
            change.troubles.push(SwarmTrouble { name, message });
        }

        match detail {
            Detail::Overview => {
                change.stacks.push(section);
                change
                    .notes
                    .extend(self.running.unreadable_lists.networks.then(|| NO_NETWORKS.to_owned()));
            }
            Detail::Full if !section.rows.is_empty() => change.stacks.push(section),
            // JSON has the same entries in `change.troubles`.
            Detail::Full | Detail::Json => {}
        }
    }
}

/// Returns the changes that depend only on variables which are not set here.
fn undecided<'a>(diff: &'a Diff, differences: &DriftedKeys) -> impl Iterator<Item = &'a Change> {
    diff.changes().filter(|it| {
        it.outcome == Outcome::Unknown
            && !it.depends_on.is_empty()
            && !differences.contains_key(&it.name)
    })
}

/// Searches the Git history for the revision from which each differing service was deployed, and adds it to its row.
fn add_origins(
    stack: &mut ComparedStack,
    deploy: &StackDeploy,
    differences: &DriftedKeys,
) -> Result<(), Error> {
    // A service without keys is missing from the files or from the swarm, or only has another image digest. There is no
    // value to search for.
    let existing = differences.iter().filter(|(_, keys)| !keys.is_empty());
    let differing: Vec<_> = existing.map(|(name, _)| AskedService::named(name)).collect();
    if differing.is_empty() {
        return Ok(());
    }

    // The search needs the variables of the deploy, and the nodes of the running swarm rather than of an inventory.
    let mut on_swarm = deploy.without_nodes();
    on_swarm.swarm.live.clone_from(&deploy.swarm.live);
    let inputs = on_swarm.read()?;
    let mut deploy = deploy.clone();
    deploy.swarm.adopt_facts(&inputs.deploy.swarm.inventory);
    let origins = running_commit::find(
        &deploy,
        &inputs.environment,
        &inputs.cluster.unwrap_or_default(),
        &differing,
    );
    let stack_name = deploy.stack_name();
    for AskedService { name, .. } in differing {
        let key = Namespace(&stack_name).strip(name);
        // Skip a service whose image came from a variable that this run lacks. A finding says so, which already
        // explains why no commit has the running value.
        if let Some(sentence) = origins.get(name).and_then(ServiceHistory::sentence)
            && !stack.lacks_input_of(key)
        {
            stack.annotate(key, sentence);
        }
    }
    Ok(())
}

/// Finds the stacks and services that run without a file.
pub(super) fn undeclared(pairs: &[StackPair]) -> UndeclaredObjects {
    let Some(running) = running(pairs) else { return UndeclaredObjects::default() };
    let mut stacks = stacks(running);
    for deploy in pairs.iter().filter_map(|it| it.new.as_ref()) {
        stacks.remove(about::describe(deploy).name.as_str());
    }

    let standalone = running.services.values().map(|it| &it.spec);
    let standalone = standalone.filter(|it| !it.labels.contains_key(NAMESPACE_LABEL));
    UndeclaredObjects {
        stacks: stacks.into_iter().map(|(name, services)| (name.to_owned(), services)).collect(),
        services: standalone.map(|it| it.name.clone()).collect(),
    }
}

/// Returns the running swarm, or `None` if its services cannot be read.
fn running(pairs: &[StackPair]) -> Option<&DeployedState> {
    pairs.iter().find_map(|it| match &it.old {
        OldSideSource::Live(_, swarm) if !swarm.shown.unreadable_lists.services => {
            Some(&swarm.shown)
        }
        _ => None,
    })
}

fn snapshot(pairs: &[StackPair]) -> Option<&Snapshot> {
    pairs.iter().find_map(|it| match &it.old {
        OldSideSource::Live(snapshot, _) => Some(&**snapshot),
        _ => None,
    })
}

/// Returns the names of the services of each running stack.
fn stacks(running: &DeployedState) -> BTreeMap<&str, Vec<String>> {
    let mut stacks: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for (name, it) in &running.services {
        if let Some(stack) = it.spec.labels.get(NAMESPACE_LABEL) {
            stacks.entry(stack).or_default().push(name.clone());
        }
    }
    stacks
}
