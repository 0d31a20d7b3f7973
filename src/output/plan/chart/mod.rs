//! The rolling update chart that `plan` and `diff` print for `--show updates`.

mod bar;
mod draw;

use indexmap::IndexMap;
use swarm_plan_core::amount::time;
use swarm_plan_core::plan::{Plan, Track, Update};
use swarm_plan_core::plural::count;
use swarm_plan_core::rollout::Place;

use crate::analysis::requests::Entrances;
use crate::output::escaped;
use crate::output::plan::chart::bar::Handover;
use crate::output::plan::words;
use crate::output::text::column;

/// The maximum number of services in a chart.
const MAX_SERVICES: usize = 60;

/// The maximum number of bars for one service.
const MAX_TASKS: usize = 6;

/// How long a stuck update is drawn after its last event, in milliseconds.
const STUCK_TIME: u64 = 20_000;

/// Updates that run in parallel, with one bar for each task.
#[derive(Clone, Debug)]
pub(crate) struct UpdateChart {
    services: Vec<ChartService>,
    omitted_services: usize,
    /// The end of the time axis, in milliseconds.
    end: u64,
    /// Lists of services, each with what will happen if their new version crashes.
    crashes: Vec<(String, String)>,
    /// The sentences that end the chart.
    pub(in crate::output) assumptions: Vec<String>,
}

#[derive(Clone, Debug)]
struct ChartService {
    title: String,
    tasks: Vec<ChartTask>,
    notes: Vec<String>,
}

/// One bar of the chart. Its labels are escaped.
#[derive(Clone, Debug)]
struct ChartTask {
    name: String,
    /// Empty if the swarm has only one node.
    node: String,
    handover: Handover,
}

impl UpdateChart {
    /// Returns `None` if there are no `updates`.
    pub(in crate::output) fn new(
        plan: &Plan,
        entrances: &Entrances,
        updates: &[&Update],
    ) -> Option<Self> {
        let shown = &updates[..updates.len().min(MAX_SERVICES)];
        Some(Self {
            end: shown.iter().map(|it| end_of(it)).max()?,
            services: shown.iter().map(|it| ChartService::new(plan, entrances, it)).collect(),
            omitted_services: updates.len() - shown.len(),
            crashes: crash_results(plan, shown),
            assumptions: vec![
                words::assumed(plan.assumptions),
                "Use --assume to adjust them.".to_owned(),
            ],
        })
    }

    /// Removes the names of the nodes from the bars.
    pub(super) fn hide_nodes(&mut self) {
        for task in self.services.iter_mut().flat_map(|it| &mut it.tasks) {
            task.node.clear();
        }
    }
}

impl ChartService {
    fn new(plan: &Plan, entrances: &Entrances, update: &Update) -> Self {
        let spec = plan.services[update.service].spec;
        let tracks: Vec<&Track> =
            update.tracks.iter().filter(|it| !is_scaled_away(update, it)).collect();

        // A line that counts one task could just as well show it.
        let shown = if tracks.len() > MAX_TASKS + 1 { MAX_TASKS } else { tracks.len() };
        let omitted = tracks.len() - shown;

        let notes = [
            (omitted > 0).then(|| format!("and {}", count(omitted, "more task"))),
            // The bars cannot show this, because requests can fail while tasks are running.
            entrances.lost_requests(plan, update).map(|it| format!("Effect on clients: {it}.")),
            words::delay(spec),
            words::health(spec, update, plan.assumptions),
        ];
        Self {
            title: update_title(plan, update),
            tasks: tracks[..shown].iter().map(|it| ChartTask::new(plan, update, it)).collect(),
            notes: notes.into_iter().flatten().collect(),
        }
    }
}

impl ChartTask {
    fn new(plan: &Plan, update: &Update, track: &Track) -> Self {
        let service = &plan.services[update.service];
        let (name, node) = match track.place {
            Place::Node(node) => (service.name.to_owned(), Some(node)),
            Place::Slot(slot) => {
                let task = service.tasks.iter().find(|it| it.slot == Some(slot));
                (format!("{}.{slot}", service.name), task.and_then(|it| it.node))
            }
        };
        let node = node.filter(|_| plan.cluster.nodes.len() > 1).map_or("", |it| plan.node(it));

        Self {
            name: escaped(&name).into_owned(),
            node: escaped(node).into_owned(),
            handover: Handover::of(update, track),
        }
    }
}

/// Returns a heading such as `shop_api: stop-first, 1 task at a time, takes about 45s`.
pub(super) fn update_title(plan: &Plan, update: &Update) -> String {
    let duration = match update.course.done_at {
        Some(done) if !update.never_ends() => format!("takes about {}", time(done)),
        _ => "cannot finish".to_owned(),
    };
    format!("{}: {}, {duration}", plan.services[update.service].name, words::pace(update))
}

fn end_of(update: &Update) -> u64 {
    let last_event = update.steps.last().map_or(0, |it| it.at);
    update.course.done_at.unwrap_or(last_event.saturating_add(STUCK_TIME))
}

/// Whether the deploy removes a task without replacing it.
fn is_scaled_away(update: &Update, track: &Track) -> bool {
    let Some(done) = update.course.done_at else { return false };
    track.runs.iter().all(|&(_, stop, is_new)| !is_new && stop < done)
}

/// Groups the services by what will happen if their new version crashes.
fn crash_results(plan: &Plan, updates: &[&Update]) -> Vec<(String, String)> {
    let mut groups: IndexMap<String, Vec<&str>> = IndexMap::new();
    for update in updates {
        if let Some(result) = words::crash_result(update) {
            groups.entry(result).or_default().push(plan.services[update.service].name);
        }
    }
    groups.into_iter().map(|(result, names)| (column(&names), result)).collect()
}
