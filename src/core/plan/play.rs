//! Plays the updates of a stack's services: those that the deploy makes, and of the other services the next
//! one. Each goes through several orders, of which the worst counts, and through one with a new version that
//! crashes.

use crate::cluster::Cluster;
use crate::plan::assumptions::usual;
use crate::plan::before::Before;
use crate::plan::crash::{Crash, crash, crashing};
use crate::plan::deploy::{Deploy, lots};
use crate::plan::effort::most_fixed;
use crate::plan::headroom::{self, Help};
use crate::plan::pending;
use crate::plan::place::Placed;
use crate::plan::service::Service;
use crate::plan::sorted::Sorted;
use crate::plan::update::Update;
use crate::plan::{Progress, Stage};
use crate::rollout::{Containers, Course, Effect, Settled, Timeline};
use crate::scheduler::{Choice, Schedule};
use crate::swarm::spec::ServiceSpec;

/// The most tasks of a service whose update is played through.
const MOST_TASKS: usize = 2_000;

/// The most tasks, counted for each service, for which all of a deploy is played again with a version
/// of each service that crashes. Above this the others stay as they are.
const MOST_CRASHES: usize = 2_000;

/// Stands for the image of the next version.
const NEXT: &str = "next-version";

/// The updates of all services of the stack that run for ever: those that the deploy makes, and of
/// the others the next one.
pub(super) fn updates(
    placed: &Placed,
    deploy: &Deploy,
    schedule: &Schedule,
    settled: &Settled,
    watch: &dyn Fn(Progress),
) -> Vec<Update> {
    let courses = placed.timeline.iter().chain(&placed.others).map(Sorted::of).collect();
    let size = placed.size();
    let play = Play { placed, deploy, size, settled, courses };
    let mut turns = 0..most_fixed(deploy.cluster, &placed.services);
    let mut found = Vec::new();
    for (index, service) in placed.services.iter().enumerate() {
        watch(Progress { stage: Stage::Updates, done: index, of: placed.services.len() });
        if service.key.is_none() || service.spec.mode.is_job() || service.is_refused() {
            continue;
        }
        let update = play.made(index, service).or_else(|| play.next(index, service));
        let Some(mut update) = update else { continue };
        if update.never_ends() {
            update.reasons = pending::of_next(schedule, service);
            if size <= MOST_TASKS && turns.next().is_some() {
                let Help { remedies, less_is_no_help } = headroom::help(service, &update, deploy);
                (update.remedies, update.less_is_no_help) = (remedies, less_is_no_help);
            }
        }
        found.push(update);
    }
    found
}

/// The updates that the deploy makes, as they usually go. What a version that crashes leads to is left out.
pub(super) fn of_deploy(placed: &Placed) -> Vec<Update> {
    let Some(usual) = placed.timeline.as_ref().map(Sorted::of) else { return Vec::new() };
    let is_updated = |it: &Service| {
        let is_running = placed.befores.contains_key(it.name) && !it.is_refused();
        it.key.is_some() && is_running && !it.spec.mode.is_job()
    };
    let services = placed.services.iter().enumerate().filter(|it| is_updated(it.1));
    let made = services.filter_map(|(index, it)| {
        let update = Update::of(index, it.spec, &usual, Crash::default())?;
        Some(Update { is_deploy: true, ..update })
    });
    made.collect()
}

/// What updates are played with.
struct Play<'p> {
    placed: &'p Placed<'p>,
    deploy: &'p Deploy<'p>,
    /// How many nodes and tasks there are.
    size: usize,
    /// The swarm after the deploy.
    settled: &'p Settled<'p>,
    /// The deploy, where it replaces any task: as it usually goes, then in other orders.
    courses: Vec<Sorted<'p>>,
}

impl Play<'_> {
    /// The update that the deploy makes; none where it replaces nothing.
    fn made(&self, index: usize, service: &Service) -> Option<Update> {
        let before = self.placed.befores.get(service.name)?;
        let (usual, others) = self.courses.split_first()?;
        let worse = worse(usual.course(service.name)?, others, |it| it.course(service.name));
        let crash = self.crash_in_deploy(service, before, usual.timeline.tasks.len());
        let update = Update::of(index, service.spec, worse.unwrap_or(usual), crash)?;
        Some(Update { is_deploy: true, ..update })
    }

    /// The next update, whatever it changes, once the deploy is settled.
    fn next(&self, index: usize, service: &Service) -> Option<Update> {
        if !(1..=MOST_TASKS).contains(&service.running()) {
            return None;
        }
        let spec = next(service.spec);
        let containers = self.containers(service);
        let play = |choice| self.settled.update(&spec, containers.clone(), choice);
        let usual = play(Choice::ByName);
        // Each service has a share of the time that there is.
        let lots = lots(self.size * self.placed.services.len());
        let lots = (0..lots).map(|it| Choice::random(it as u64));
        let others = [Choice::Reverse].into_iter().chain(lots).map(play);
        let worse = worse(usual.course(service.name)?, others, |it| it.course(service.name));
        let timeline = Sorted::of(worse.as_ref().unwrap_or(&usual));
        Update::of(index, &spec, &timeline, self.crash_alone(service))
    }

    /// What happens if the version that the deploy brings crashes.
    fn crash_in_deploy(&self, service: &Service, before: &Before, tasks: usize) -> Crash {
        let deploy = self.deploy;
        let (kept, replaced): (Vec<_>, Vec<_>) =
            before.older.iter().partition(|it| it.effect == Effect::Keep);
        let older = replaced.iter().map(|it| &it.spec);
        if tasks > MOST_TASKS || !kept.is_empty() {
            // Tasks that run already show that it does not.
            return Crash::default();
        }
        if before.effect != Effect::Replace {
            // The update goes on with the version that its service has.
            let image = &service.spec.task_template.container_spec.image;
            let is_other = |it: &&ServiceSpec| it.task_template.container_spec.image != *image;
            let old: Vec<&ServiceSpec> = older.filter(is_other).collect();
            if old.is_empty() {
                return Crash::default();
            }
            let containers = crashing(deploy.containers(), service.name, image);
            return crash(&old, service, |choice| deploy.play(None, &containers, choice));
        }
        if tasks * self.placed.services.len() > MOST_CRASHES {
            return self.crash_alone(service);
        }
        let spec = next(service.spec);
        let containers = crashing(deploy.containers(), service.name, NEXT);
        let old: Vec<&ServiceSpec> = older.chain([&before.spec]).collect();
        crash(&old, service, |choice| deploy.play(Some(&spec), &containers, choice))
    }

    /// The same of the next version, while all other services stay as they are.
    fn crash_alone(&self, service: &Service) -> Crash {
        let spec = next(service.spec);
        let containers = crashing(self.containers(service), service.name, NEXT);
        let play = |choice| self.settled.crash(&spec, containers.clone(), choice);
        crash(&[service.spec], service, play)
    }

    fn containers(&self, service: &Service) -> Containers {
        let usual = usual(service.spec, self.deploy.assumptions);
        Containers { usual, ..Containers::default() }
    }
}

/// A course with fewer tasks running at a time, where there is one: Swarm takes the slots in any order,
/// and of those some may have no task that stops, or find no node.
fn worse<T>(
    usual: &Course,
    others: impl IntoIterator<Item = T>,
    course: impl Fn(&T) -> Option<&Course>,
) -> Option<T> {
    let is_even = usual.done_at.is_some() && usual.initial_running == usual.end_running;
    if is_even || usual.min_running == 0 {
        return None;
    }
    let lowest = |it: &T| course(it).map(|it| it.min_running);
    let worst = others.into_iter().min_by_key(&lowest)?;
    (lowest(&worst) < Some(usual.min_running)).then_some(worst)
}

/// The next update of a service, once everything is settled.
pub(super) fn play_next(
    settled: &Cluster,
    schedule: &Schedule,
    deploy: &Deploy,
    spec: &ServiceSpec,
) -> Timeline {
    let containers = Containers { usual: usual(spec, deploy.assumptions), ..Default::default() };
    let settled = Settled::new(settled, schedule, &deploy.options.networks);
    settled.update(spec, containers, Choice::ByName)
}

/// The service with another image.
pub(super) fn next(spec: &ServiceSpec) -> ServiceSpec {
    let mut spec = spec.clone();
    NEXT.clone_into(&mut spec.task_template.container_spec.image);
    spec
}
