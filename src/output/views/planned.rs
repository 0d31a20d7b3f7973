//! The chosen stacks of one swarm, for `plan` and `ports`.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};

use rustc_hash::FxHashMap;

use crate::analysis::not_checked::NotChecked;
use crate::analysis::outcome::{self, DeploySign};
use crate::analysis::swarm::{Member, Seat, Swarm};
use crate::analysis::{self, Context, Prepared, Scope};
use crate::cluster::Cluster;
use crate::deploy::compare::Refused;
use crate::deploy::{Error, Inputs, StackDeploy, Workspace};
use crate::output::concern::Broken;
use crate::output::conflict::Conflict;
use crate::output::few;
use crate::output::views::{concerns, connections};
use crate::output::{Connections, ShownConcern};
use crate::project::Evidence;
use crate::swarm::spec::Specs;
use crate::swarm::unknown::Unknowns;

/// The deploys of one swarm, in their order. Each has whether the user has chosen it.
pub(crate) struct Deploys {
    pub all: Vec<(StackDeploy, bool)>,
    /// The strongest evidence of the repository.
    pub strongest: Evidence,
    /// It has the stacks that were loaded to find the swarms.
    pub workspace: Workspace,
}

impl Deploys {
    /// Returns the names of the chosen stacks of each swarm. Stacks of one name also get their file or, if
    /// they share that too, the place of their deploy.
    pub(crate) fn titles(swarms: &[Self]) -> Vec<String> {
        let all: Vec<_> = swarms.iter().flat_map(Self::chosen).map(StackDeploy::about).collect();
        let mut by_name: BTreeMap<&str, Vec<_>> = BTreeMap::new();
        for stack in &all {
            by_name.entry(&stack.name).or_default().push(stack);
        }
        let mut titles = all.iter().map(|stack| {
            let namesakes = &by_name[stack.name.as_str()];
            let twins = namesakes.iter().filter(|it| it.files.last() == stack.files.last());
            match stack.files.last().filter(|_| namesakes.len() > 1) {
                Some(_) if twins.count() > 1 => format!("{} ({})", stack.name, stack.from),
                Some(file) => format!("{} ({file})", stack.name),
                None => stack.name.clone(),
            }
        });
        let named = |it: &Self| few(&titles.by_ref().take(it.chosen().count()).collect::<Vec<_>>());
        swarms.iter().map(named).collect()
    }

    pub(crate) fn chosen(&self) -> impl Iterator<Item = &StackDeploy> {
        self.all.iter().filter(|it| it.1).map(|it| &it.0)
    }
}

/// A chosen stack that Docker accepts.
#[derive(Debug)]
pub(crate) struct Accepted {
    member: Arc<Member>,
    /// Its index in the swarm.
    pub index: usize,
    /// The sign of the deploy by itself, without its plan.
    pub sign: DeploySign,
    concerns: Vec<ShownConcern>,
    not_checked: NotChecked,
}

/// A chosen stack that Docker or the manager refuses.
#[derive(Debug)]
pub(crate) struct Rejected {
    pub inputs: Inputs,
    pub refused: Refused,
}

/// A swarm, and the judgments of its chosen stacks.
#[derive(Debug)]
pub(crate) struct Planned {
    pub swarm: Arc<Swarm>,
    pub accepted: Vec<Accepted>,
    pub rejected: Vec<Rejected>,
    pub connections: Connections,
}

impl Planned {
    /// Prepares and judges the deploys on the nodes of `cluster`. If these `are_assumed`, the rules do not
    /// see them, as in `check`.
    ///
    /// # Errors
    ///
    /// If a file of a chosen stack cannot be read.
    pub(crate) fn judge(
        deploys: Deploys,
        cluster: Cluster,
        are_assumed: bool,
        show_secrets: bool,
    ) -> Result<Self, Error> {
        let (workspace, cluster) = (deploys.workspace.clone(), Arc::new(cluster));
        let names: Vec<String> = deploys.chosen().map(StackDeploy::stack_name).collect();
        let known = Some(&*cluster).filter(|_| !are_assumed);
        let (mut entries, mut chosen, mut rejected) = (Vec::new(), Vec::new(), Vec::new());
        for (deploy, is_chosen) in deploys.all {
            if !is_chosen {
                entries.extend(
                    deploy
                        .member(&cluster, &workspace)
                        .map(|it| deploy.entry(it, deploys.strongest)),
                );
                continue;
            }
            let inputs = deploy.read_for(&cluster, &workspace)?;
            let (mut sources, stack) = workspace.memory.load(&inputs);
            let stack = Mutex::new(Some(stack));
            let context = Context { loaded: Some(&stack), ..context(&inputs, known) };
            let prepared = analysis::prepare(&mut sources, context);
            if let Prepared { stack, verdict: Some(verdict), .. } = prepared {
                rejected.push(Rejected { inputs, refused: Refused { sources, stack, verdict } });
                continue;
            }
            let entry = inputs.deploy.entry(Member::of(&prepared, &sources), deploys.strongest);
            chosen.push((entries.len(), Arc::clone(&entry.member), inputs));
            entries.push(entry);
        }
        let swarm = Swarm::new(entries, Arc::clone(&cluster));
        let (mut accepted, mut connections) = (Vec::new(), Connections::default());
        for (index, member, inputs) in chosen {
            let (mut sources, stack) = workspace.memory.load(&inputs);
            let (stack, seat) = (Mutex::new(Some(stack)), Seat::new(&swarm, index));
            let context = Context {
                loaded: Some(&stack),
                seat: Some(&seat),
                is_state_of_seat: true,
                ..context(&inputs, known)
            };
            let prepared = analysis::prepare(&mut sources, context);
            let judged = analysis::judge(
                &prepared,
                &sources,
                Scope { is_verdict_only: true, simulation: None },
            );
            let sign = outcome::sign(
                judged.diff.as_ref(),
                None,
                judged.concerns().into_iter().map(|it| it.sign),
            );
            let hidden = (!show_secrets).then(|| inputs.secrets(&sources, &prepared.stack));
            let concerns = concerns::describe(&judged, &sources, hidden.as_ref(), &inputs);
            connections.extend(connections::describe(
                &prepared,
                &sources,
                hidden.as_ref(),
                &inputs,
                &names,
            ));
            let not_checked = inputs.not_checked(&prepared.stack, &sources, true);
            accepted.push(Accepted { member, index, sign, concerns, not_checked });
        }
        Ok(Self { swarm, accepted, rejected, connections })
    }

    /// The names of the accepted stacks, each once.
    pub(crate) fn names(&self) -> Vec<&str> {
        let names: indexmap::IndexSet<&str> =
            self.accepted.iter().map(|it| it.member.name.as_str()).collect();
        names.into_iter().collect()
    }

    /// Returns the findings that affect the verdict. A conflict between stacks, or a finding in a file that they
    /// share, is left to the first stack that has it.
    pub(crate) fn concerns(&self) -> Vec<ShownConcern> {
        let names = self.names().into_iter().collect();
        let (mut conflicts, mut places) = (FxHashMap::default(), BTreeMap::new());
        let mut found = Vec::new();
        for Accepted { member, index, concerns, .. } in &self.accepted {
            for it in concerns {
                let place = (&it.path, it.line, it.column, &it.message, it.breaks);
                let is_first = *places.entry(place).or_insert(index) == index
                    && Conflict::of((it.rule, it.severity, &it.message), &member.name, &names)
                        .is_none_or(|it| *conflicts.entry(it).or_insert(index) == index);
                found.extend(is_first.then(|| it.clone()));
            }
        }
        found
    }

    /// Returns what the errors break, by the name of the service in the swarm.
    pub(crate) fn broken(&self) -> BTreeMap<String, Broken> {
        let mut found = BTreeMap::new();
        for Accepted { member, concerns, .. } in &self.accepted {
            for (key, broken) in
                concerns.iter().filter_map(|it| it.service.as_ref().zip(it.broken()))
            {
                let worst = found.entry(format!("{}_{key}", member.name)).or_insert(broken);
                *worst = broken.max(*worst);
            }
        }
        found
    }

    /// Returns the checks that could not be made for any of the stacks.
    pub(crate) fn not_checked(&self) -> NotChecked {
        self.accepted.iter().map(|it| &it.not_checked).collect()
    }

    /// Returns the sorted names of the unknown values that decide how many tasks run, or where.
    pub(crate) fn unknown_placement(&self) -> Vec<String> {
        let members = self.accepted.iter().map(|it| &it.member);
        let facts =
            members.flat_map(|member| member.specs.services.values().map(|it| member.facts.of(it)));
        let names = facts.filter_map(|it| it.as_written()).flat_map(Unknowns::names_of_placement);
        names.collect::<BTreeSet<_>>().into_iter().collect()
    }

    /// Adds the networks and services to `specs`, with all ports whose published number is known. Returns
    /// the names of the unknown values that decide which other ports are open, or on which nodes.
    pub(crate) fn add_published(&self, specs: &mut Specs) -> BTreeSet<String> {
        let mut names = BTreeSet::new();
        for member in self.accepted.iter().map(|it| &it.member) {
            specs.networks.extend(member.specs.networks.clone());
            specs.external_networks.extend(member.specs.external_networks.iter().cloned());
            for mut spec in member.specs.services.values().cloned() {
                if let Some(unknown) = member.facts.of(&spec).unknown.as_ref() {
                    let (known, open) = unknown.ports();
                    let ports = &mut spec.endpoint_spec.get_or_insert_default().ports;
                    ports.extend(known);
                    names.extend(open);
                    if ports.iter().any(|it| !it.is_ingress()) {
                        names.extend(unknown.names_of_placement());
                    }
                }
                // Alternatives can have services of one name.
                specs.services.insert(format!("{:06}", specs.services.len()), spec);
            }
        }
        names
    }
}

fn context<'a>(inputs: &'a Inputs, cluster: Option<&'a Cluster>) -> Context<'a> {
    cluster.map_or_else(|| inputs.context(), |it| inputs.context_on(it))
}
