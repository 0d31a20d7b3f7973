//! The swarm as earlier stack files leave it. All stacks of a change share one simulation of it, and one of
//! the way from there to today's files.

use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock, Weak};

use rustc_hash::FxHashSet;
use swarm_plan_core::cluster::{Cluster, inventory};
use swarm_plan_core::plan::{self, Assumptions, Plan};
use swarm_plan_core::source::{SourceId, Sources};
use swarm_plan_core::swarm::spec::{Mode, ServiceSpec, Specs};

use crate::analysis::inventory::assume;
use crate::analysis::removed_services::ServiceRemoval;
use crate::analysis::swarm::{
    SimulatedServices, StackInSwarm, SwarmEntry, SwarmMember, SwarmModel,
};
use crate::analysis::{DeployContext, PreparedDeploy, prepare};

/// What is known about a swarm before a change.
#[derive(Debug)]
pub(super) struct SwarmBeforeChange {
    /// The earlier version of each stack that the change touches.
    members: Vec<OnceLock<Arc<SwarmMember>>>,
    /// The swarm that the report of the base has simulated, if its nodes are the same.
    of_base: OnceLock<Weak<SwarmModel>>,
    transition: OnceLock<Transition>,
}

impl SwarmBeforeChange {
    pub(super) fn of_size(stacks: usize) -> Self {
        Self {
            members: vec![OnceLock::new(); stacks],
            of_base: OnceLock::new(),
            transition: OnceLock::new(),
        }
    }
}

/// Today's stacks, deployed over the earlier ones.
#[derive(Debug)]
struct Transition {
    /// With the updates of the stacks whose specs change.
    changed: Arc<SwarmModel>,
    /// With the next updates of the others, which few reports show.
    others: Arc<SwarmModel>,
}

impl SwarmModel {
    fn earlier(&self, index: usize) -> &Arc<SwarmMember> {
        self.past.members[index].get().unwrap_or(&self.entries[index].member)
    }

    fn is_changed(&self, index: usize) -> bool {
        self.past.members[index]
            .get()
            .is_some_and(|it| !self.entries[index].member.keeps(&it.specs))
    }

    /// Returns the entries with other members.
    fn entries_with(&self, member: impl Fn(usize) -> Arc<SwarmMember>) -> Vec<SwarmEntry> {
        self.entries
            .iter()
            .enumerate()
            .map(|(at, it)| SwarmEntry { member: member(at), ..it.clone() })
            .collect()
    }

    /// Returns today's version of a stack, with the services of its earlier version that its deploy removes.
    fn over_earlier(&self, index: usize) -> Arc<SwarmMember> {
        let mut member = Arc::clone(&self.entries[index].member);
        if let Some(earlier) = self.past.members[index].get() {
            let removed = member.clearance.removed(earlier.names().collect(), &member.specs);
            if removed != member.removed {
                Arc::make_mut(&mut member).removed = removed;
            }
        }
        member
    }

    /// Returns the swarm as it was before the change. That of the base may already have searched for a placement.
    fn with_earlier_stacks(&self) -> Arc<Self> {
        let entries = self.entries_with(|at| Arc::clone(self.earlier(at)));
        let of_base = self.past.of_base.get().and_then(Weak::upgrade).filter(|base| {
            base.entries.len() == entries.len()
                && base.entries.iter().zip(&entries).all(|(one, other)| one.is_placed_like(other))
        });
        of_base.unwrap_or_else(|| Self::new(entries, Arc::clone(&self.before), Vec::new()))
    }

    /// Returns the simulation models for a change, in which today's stack files are deployed over those from before it.
    /// They are built once, and all stacks of the swarm share them.
    fn transition(&self) -> &Transition {
        self.past.transition.get_or_init(|| {
            // It is unknown where the earlier tasks really run, so place them with room for those that the change adds.
            let old = self.with_earlier_stacks();
            let added =
                |at: usize| added_tasks(&self.earlier(at).specs, &self.entries[at].member.specs);
            let upcoming: Vec<_> =
                self.deployed().filter(|at| self.is_changed(*at)).flat_map(added).collect();
            let before = Arc::new(old.certain().result(&upcoming));

            let entries = self.entries_with(|at| self.over_earlier(at));
            // Both models have all stacks, but each judges only some. Few reports need the one for the unchanged
            // stacks.
            let (changed, others): (BTreeSet<_>, _) =
                (0..entries.len()).partition(|at| self.is_changed(*at));
            Transition {
                changed: Self::with_focus(entries.clone(), Arc::clone(&before), Some(changed)),
                others: Self::with_focus(entries, before, Some(others)),
            }
        })
    }
}

/// Returns specs for the tasks that `today`'s specs have beyond the `earlier` ones: new services and more replicas. For
/// example, scaling `shop_web` from 2 to 5 gives a service `shop_web+3` with 3 replicas.
///
/// It is unknown where the earlier tasks really run, so the caller places them with room for these, if possible.
fn added_tasks(earlier: &Specs, today: &Specs) -> Vec<ServiceSpec> {
    let replicas = |spec: &ServiceSpec| match &spec.mode {
        Mode::Replicated(mode) => Some(mode.replicas.unwrap_or(1)),
        _ => None,
    };
    let added = |(key, spec): (&String, &ServiceSpec)| {
        let Some(old) = earlier.services.get(key) else { return Some(spec.clone()) };
        let more = replicas(spec)?.checked_sub(replicas(old)?).filter(|more| *more > 0)?;
        // The name must differ from that of the earlier service, which is placed on the same nodes.
        let mut spec = ServiceSpec { name: format!("{}+{more}", spec.name), ..spec.clone() };
        if let Mode::Replicated(mode) = &mut spec.mode {
            mode.replicas = Some(more);
        }
        Some(spec)
    };
    today.services.iter().filter_map(added).collect()
}

impl SwarmEntry {
    /// Whether both deploys give the scheduler the same work.
    fn is_placed_like(&self, other: &Self) -> bool {
        let (own, theirs) = (&self.member, &other.member);
        self.may_be_undeployed == other.may_be_undeployed
            && self.run == other.run
            && own.specs == theirs.specs
            && own.uncertain == theirs.uncertain
            && own.removed == theirs.removed
            && own.jobs == theirs.jobs
    }
}

impl SwarmMember {
    /// Whether its deploy leaves the services of the `earlier` specs as they are.
    fn keeps(&self, earlier: &Specs) -> bool {
        self.clearance != ServiceRemoval::All && self.specs.services == earlier.services
    }
}

impl StackInSwarm {
    /// Records what the stack was before a change. `earlier` gets the nodes.
    pub fn set_earlier(&self, earlier: impl FnOnce(&Cluster) -> Arc<SwarmMember>) {
        self.swarm.past.members[self.index].get_or_init(|| earlier(&self.swarm.before));
    }

    /// Lets the swarm use the simulation in which the stack was before a change. Both must have the same nodes.
    pub fn reuse_simulation_of(&self, earlier: &Self) {
        self.swarm.past.of_base.get_or_init(|| Arc::downgrade(&earlier.swarm));
    }

    /// The specs and requirements of the stack.
    pub fn shared_member(&self) -> Arc<SwarmMember> {
        Arc::clone(&self.entry().member)
    }

    /// Whether a failure of the stack in the shared simulation is certain, and follows these `earlier` specs.
    fn shares_transition(&self, earlier: &Specs) -> bool {
        let known = self.swarm.earlier(self.index);
        !self.entry().may_be_undeployed
            && known.uncertain.is_empty()
            && known.specs.services == earlier.services
    }
}

/// The nodes with the tasks that run on them before a deploy.
#[derive(Debug)]
pub struct EarlierSwarm(Arc<Cluster>);

impl EarlierSwarm {
    /// Simulates the state that `today`'s deploy starts from, by placing the `earlier` specs of its stack and the other
    /// stacks of its swarm on the `nodes`. If possible, this leaves room for the tasks that today's files, the
    /// `sources`, add.
    pub fn new(
        earlier: &Specs,
        sources: &Sources,
        today: &DeployContext,
        nodes: &Arc<Cluster>,
    ) -> Self {
        Self::with_room_for(earlier, today.in_swarm, nodes, || match today.in_swarm {
            Some(it) => added_tasks(earlier, &it.member().specs),
            // Without a model of the swarm, today's specs must be prepared first. That is only worth the time if an
            // earlier task holds something that a new one might need, such as memory or a host port.
            None if earlier.services.values().any(plan::can_compete) => {
                let context = today.for_simulation();
                added_tasks(earlier, &prepare(&mut sources.clone(), context).specs)
            }
            None => Vec::new(),
        })
    }

    /// Places the tasks of the `earlier` specs on the `nodes`, so that the `upcoming` services fit too, if that is
    /// possible. `in_swarm` has the other stacks on these nodes, if there are any.
    fn with_room_for(
        earlier: &Specs,
        in_swarm: Option<&StackInSwarm>,
        nodes: &Arc<Cluster>,
        upcoming: impl FnOnce() -> Vec<ServiceSpec>,
    ) -> Self {
        match in_swarm {
            // There is nothing to place.
            None if earlier.services.is_empty() => return Self(Arc::clone(nodes)),
            // The simulation that all stacks of the change share starts from these specs too, so reuse its start.
            Some(it) if it.shares_transition(earlier) => {
                return Self(Arc::clone(&it.swarm.transition().changed.before));
            }
            _ => {}
        }

        let member = SwarmMember { specs: earlier.clone(), ..SwarmMember::default() };
        let is_same_state = false;
        let StackInSwarm { swarm, index, .. } =
            StackInSwarm::of(member, nodes, in_swarm, is_same_state);
        // A guess must not cause a failure. So a stack that might not be deployed is placed alone, and of the other
        // stacks, only the services of known size take room.
        let simulation = if swarm.entries[index].may_be_undeployed {
            swarm.simulate([(index, SimulatedServices::All)].into_iter())
        } else {
            swarm.simulate(swarm.deployed().map(|at| (at, SimulatedServices::all_if(at == index))))
        };
        Self(Arc::new(simulation.result(&upcoming())))
    }

    /// Returns the bare nodes if a stack has the same specs as before, so that today's placement is its end state.
    pub fn unless_changed(earlier: &Specs, in_swarm: &StackInSwarm) -> Option<Self> {
        in_swarm.member().keeps(earlier).then(|| Self(Arc::clone(&in_swarm.swarm.before)))
    }

    /// Returns a handle for the same stack as `today`, in a model whose deploys start from this earlier state.
    ///
    /// Simulations are slow, so an existing model is reused if it starts from this state.
    pub fn place(&self, today: &StackInSwarm) -> StackInSwarm {
        let StackInSwarm { swarm, index, .. } = today;
        let starts_here = |it: &SwarmModel| Arc::ptr_eq(&it.before, &self.0);

        // The `transition` has the two models that all stacks of a change share: one judges the changed stacks, and one
        // the others.
        match swarm.past.transition.get().filter(|it| starts_here(&it.changed)) {
            Some(it) if swarm.is_changed(*index) => StackInSwarm::new(&it.changed, *index),
            Some(it) => StackInSwarm::new(&it.others, *index),
            None if starts_here(swarm) => today.clone(),
            None => {
                // Build a model that judges only this stack. The others just take room in it.
                let own = SwarmModel::with_focus(
                    swarm.entries.clone(),
                    Arc::clone(&self.0),
                    Some([*index].into()),
                );
                StackInSwarm::new(&own, *index)
            }
        }
    }

    /// Returns the inventory `nodes` with the tasks that one stack, which had the `earlier` specs, ran before a change.
    /// Stack files don't say where their tasks run, so these come from the simulated swarm in `self`.
    ///
    /// The services that the inventory itself lists stay. Those of the other stacks are left out, because only the
    /// simulation needs them.
    pub fn part(&self, earlier: &Specs, mut nodes: Cluster) -> Cluster {
        let names: FxHashSet<&str> = (earlier.services.values().map(|it| &*it.name))
            .chain(nodes.services.iter().flatten().map(|it| &*it.name.value))
            .chain(nodes.tasks.iter().flatten().map(|it| &*it.service.value))
            .collect();

        let Cluster { services, tasks, .. } = &*self.0;
        let services = services
            .as_ref()
            .map(|all| all.iter().filter(|it| names.contains(&*it.name.value)).cloned().collect());
        let tasks = tasks.as_ref().map(|all| {
            all.iter().filter(|it| names.contains(&*it.service.value)).cloned().collect()
        });
        (nodes.services, nodes.tasks) = (services, tasks);
        nodes
    }
}

impl PreparedDeploy<'_> {
    /// Simulates the deploy on assumed nodes, and passes the plan to `work`. Returns `None` if it is too large,
    /// or if it is not known what runs.
    ///
    /// This lets a report draw a rolling update without an inventory.
    pub fn with_assumed_plan<T>(
        &self,
        sources: &Sources,
        assumptions: Assumptions,
        work: impl FnOnce(&Plan) -> T,
    ) -> Option<T> {
        // The assumed nodes come as the text of an inventory, which is then parsed like a `nodes.yml`.
        let nodes = assume([(&self.stack, self.context.node_signs)].into_iter()).inventory();
        let (nodes, _) = inventory::read(SourceId::default(), &nodes);

        // An update needs tasks to replace, so the old services are placed on the nodes first.
        let running = self.context.running()?.services_of(self.context.request.stack_name);
        let services = running.map(|(name, it)| (name.to_owned(), it.spec.clone())).collect();
        let EarlierSwarm(swarm_before) = EarlierSwarm::with_room_for(
            &Specs::of_services(services),
            None,
            &Arc::new(nodes),
            Vec::new,
        );

        // No other stack shares these nodes, and there is no earlier simulation to reuse.
        let alone = StackInSwarm::of(SwarmMember::of(self, sources), &swarm_before, None, false);
        let simulation = alone.simulation();
        simulation.excess().is_none().then(|| work(&simulation.shared_plan(assumptions, |_| true)))
    }
}
