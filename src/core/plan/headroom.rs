//! What would let an update end that waits without limit: each change tried out.

use crate::cluster::Cluster;
use crate::plan::deploy::Deploy;
use crate::plan::fix::{self, Fix, Remedy};
use crate::plan::pending::Reason;
use crate::plan::service::Service;
use crate::plan::update::Update;
use crate::plan::{place, play};
use crate::rollout::DeadEndKind;
use crate::scheduler::{Bare, Lack};
use crate::swarm::spec::{Mode, Reservations, ServiceSpec, UpdateConfig};

/// The most other services that are made smaller.
const MOST_OTHERS: usize = 6;

/// What helps an update, and whether a smaller reservation in the new version would.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Help {
    pub(super) remedies: Vec<Remedy>,
    pub(super) less_is_no_help: bool,
}

/// Changes with which the update of a service ends, the smallest first.
pub(super) fn help(service: &Service, stuck: &Update, deploy: &Deploy) -> Help {
    let own = |change: &dyn Fn(&mut ServiceSpec)| {
        let mut spec = service.spec.clone();
        change(&mut spec);
        spec
    };
    let bare = Bare::with(deploy.cluster, deploy.wanted, deploy.options);
    let fixes = UpdateFixes { service, deploy, bare };
    let mut remedies = Vec::new();
    let mut offer = |fix: Option<Fix>| {
        remedies.extend(fix.map(|fix| Remedy { fix, leaves: 0 }));
    };
    let all = stuck.course.initial_running;
    if stuck.start_first {
        let spec = own(&|it| "stop-first".clone_into(&mut config(it).order));
        let least = fixes.ends(&[&spec], None);
        offer(least.map(|least| Fix::StopFirst { least, of: all }));
    }
    if stuck.at_once > 1 {
        let spec = own(&|it| config(it).parallelism = 1);
        offer(fixes.ends(&[&spec], None).map(|_| Fix::OneAtATime));
    }
    let is_roomless = stuck.dead_ends.iter().any(|it| it.kind == DeadEndKind::StartFirstNoRoom);
    let less = if is_roomless { fixes.less(&stuck.reasons) } else { None };
    let less_is_no_help = is_roomless && less.is_none();
    offer(less);
    let is_full = stuck.dead_ends.iter().any(|it| it.kind == DeadEndKind::StartFirstMaxReplicas);
    if let Some(now) = max_replicas(service.spec).filter(|_| is_full) {
        let spec = own(&|it| {
            it.task_template.placement.get_or_insert_default().max_replicas = now + 1;
        });
        let ends = fixes.ends(&[&spec], None);
        offer(ends.map(|_| Fix::MaxReplicas { now, least: now + 1 }));
    }
    if let Some(fewer) = fewer(service.spec) {
        let ends = fixes.ends(&[&fewer], None);
        offer(ends.map(|_| Fix::Replicas { now: service.wanted(), most: service.wanted() - 1 }));
    }
    let others = deploy.wanted.iter().enumerate().filter(|(_, it)| it.name != service.name);
    let others = others.filter(|(_, it)| reserves(it)).take(MOST_OTHERS);
    for (index, other) in others {
        let Some(spec) = fewer(other) else { continue };
        let ends = fixes.ends(&[&spec], None);
        let now = replicas(other).unwrap_or_default();
        offer(ends.map(|_| Fix::OtherReplicas { service: index, now, most: now - 1 }));
    }
    if let Some(like) = fixes.largest() {
        let mut cluster = deploy.cluster.clone();
        cluster.nodes.push(fix::another(&deploy.cluster.nodes[like as usize], 1));
        let ends = fixes.ends(&[], Some(&cluster));
        offer(ends.map(|_| Fix::Nodes { count: 1, like }));
    }
    Help { remedies, less_is_no_help }
}

/// Whatever is tried out.
struct UpdateFixes<'b, 'a> {
    service: &'b Service<'a>,
    deploy: &'b Deploy<'b>,
    bare: Bare<'b>,
}

impl UpdateFixes<'_, '_> {
    /// The greatest reservation of the new version with which the update ends, where a smaller one is
    /// all that it takes.
    fn less(&self, reasons: &[Reason]) -> Option<Fix> {
        let resources = self.service.spec.task_template.resources.as_ref()?;
        let reserved = resources.reservations.as_ref()?;
        let lacks = || reasons.iter().flat_map(|it| &it.refusals).flat_map(|it| &it.lacks);
        let cpus = || {
            let set = |it: &mut Reservations, most| it.nano_cpus = most;
            let most = self.most(reserved.nano_cpus, 10_000_000, set)?;
            Some(Fix::Cpus { now: reserved.nano_cpus, most })
        };
        let memory = || {
            let set = |it: &mut Reservations, most| it.memory_bytes = most;
            let most = self.most(reserved.memory_bytes, 16 << 20, set)?;
            Some(Fix::Memory { now: reserved.memory_bytes, most })
        };
        let lacks_cpus = lacks().any(|it| matches!(it, Lack::Cpus { .. }));
        let lacks_memory = lacks().any(|it| matches!(it, Lack::Memory { .. }));
        lacks_cpus.then(cpus).flatten().or_else(|| lacks_memory.then(memory).flatten())
    }

    /// The greatest reservation, in steps, with which the update ends.
    fn most(&self, now: i64, step: i64, set: impl Fn(&mut Reservations, i64)) -> Option<i64> {
        fix::greatest(now, step, |most| {
            let mut spec = self.service.spec.clone();
            let resources = spec.task_template.resources.as_mut();
            if let Some(it) = resources.and_then(|it| it.reservations.as_mut()) {
                set(it, most);
            }
            self.ends(&[&spec], None).is_some()
        })
    }

    /// The fewest tasks that run, where the update ends with other specs or another cluster.
    fn ends(&self, others: &[&ServiceSpec], cluster: Option<&Cluster>) -> Option<u64> {
        let name = self.service.name;
        let bare = cluster.map_or_else(|| self.bare.clone(), |it| self.bare.on(it));
        let changed = |it: &ServiceSpec| others.iter().copied().find(|other| other.name == it.name);
        let wanted: Vec<&ServiceSpec> =
            self.deploy.wanted.iter().map(|it| changed(it).unwrap_or(it)).collect();
        let Deploy { options, assumptions, .. } = *self.deploy;
        let placed = place::place_on(Some(&bare), &wanted, bare.cluster, options, assumptions);
        if placed.waiting(name) > 0 {
            return None;
        }
        let course = placed.timeline.as_ref().and_then(|it| it.course(name));
        if let Some(it) = course.filter(|it| it.update.is_some()) {
            return it.done_at.map(|_| it.min_running);
        }
        let specs = placed.specs();
        let schedule = bare.later(&placed.settled).schedule(&specs, options);
        let next = play::next(wanted.iter().find(|it| it.name == name)?);
        let timeline = play::play_next(&placed.settled, &schedule, self.deploy, &next);
        let course = timeline.course(name)?;
        course.done_at.map(|_| course.min_running)
    }

    /// The largest of the nodes that run the service.
    fn largest(&self) -> Option<u32> {
        let nodes = &self.deploy.cluster.nodes;
        let runs = self.service.tasks.iter().filter_map(|it| it.node);
        runs.filter(|it| (*it as usize) < nodes.len()).max_by_key(|&it| {
            let node = &nodes[it as usize];
            let amount = |it: &Option<crate::source::Spanned<i64>>| {
                it.as_ref().map_or(i64::MAX, |it| it.value)
            };
            (amount(&node.memory_bytes), amount(&node.nano_cpus), std::cmp::Reverse(it))
        })
    }
}

fn config(spec: &mut ServiceSpec) -> &mut UpdateConfig {
    let usual = UpdateConfig { parallelism: 1, ..UpdateConfig::default() };
    spec.update_config.get_or_insert(usual)
}

fn max_replicas(spec: &ServiceSpec) -> Option<u64> {
    Some(spec.task_template.placement.as_ref()?.max_replicas).filter(|it| *it > 0)
}

fn reserves(spec: &ServiceSpec) -> bool {
    let reserved = spec.task_template.resources.as_ref().and_then(|it| it.reservations.as_ref());
    reserved.is_some_and(|it| it.nano_cpus > 0 || it.memory_bytes > 0)
}

fn replicas(spec: &ServiceSpec) -> Option<u64> {
    match &spec.mode {
        Mode::Replicated(it) => Some(it.replicas.unwrap_or(1)),
        _ => None,
    }
}

/// The service with a replica less; none where it has one only.
fn fewer(spec: &ServiceSpec) -> Option<ServiceSpec> {
    let now = replicas(spec).filter(|it| *it > 1)?;
    let mut spec = spec.clone();
    if let Mode::Replicated(it) = &mut spec.mode {
        it.replicas = Some(now - 1);
    }
    Some(spec)
}
