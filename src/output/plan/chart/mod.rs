//! The rolling update chart that `plan` and `diff` print for `--show updates`.
//!
//! Start with [`UpdateChart`], which has the content. `draw` lays it out, and `bar` draws the row of one task.

mod bar;
mod draw;

use indexmap::IndexMap;
use swarm_plan_core::amount::format_duration;
use swarm_plan_core::plan::{Plan, Track, Update};
use swarm_plan_core::plural::format_count;
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_lint::analysis::requests::InboundRoutes;

use crate::output::plan::chart::bar::Handover;
use crate::output::plan::wording;
use crate::review::forecast::{Downtime, downtime_of};
use crate::review::text::comma_list_abbreviated;

/// The maximum number of services in a chart.
const MAX_SERVICES: usize = 60;

/// The maximum number of bars for one service.
const MAX_TASKS: usize = 6;

/// How long a stuck update is drawn after its last event, in milliseconds.
const STUCK_TIME: u64 = 20_000;

/// The most by which the longest update on a time axis may exceed the shortest. On an axis of hours, three tasks that
/// stop one after the other would share a column, and seem to be down together.
const MAX_LENGTH_RATIO: u64 = 8;

/// Updates that run in parallel, with one bar for each task.
#[derive(Clone, Debug)]
pub(crate) struct UpdateChart {
    /// The longest comes first.
    timelines: Vec<ChartTimeline>,
    omitted_services: usize,
    /// Lists of services, each with the number of tasks that stay up.
    staying_up: Vec<(String, String)>,
    /// Lists of services, each with what will happen if their new version crashes.
    crashes: Vec<(String, String)>,
    /// Likewise, for a new version that never passes its health check.
    unhealthy: Vec<(String, String)>,
    /// The sentences that end the chart.
    pub assumptions: Vec<String>,
}

/// The services that share a time axis.
#[derive(Clone, Debug)]
struct ChartTimeline {
    services: Vec<ChartService>,
    /// The end of the axis, in milliseconds.
    end: u64,
}

#[derive(Clone, Debug)]
struct ChartService {
    title: String,
    tasks: Vec<Handover>,
    notes: Vec<String>,
}

impl UpdateChart {
    /// Builds the chart of rolling updates: a timeline for each of the first services, and what happens if their new
    /// version crashes or never becomes healthy.
    ///
    /// A service that is meant to exit, such as a migration, is never down and is left out. Returns `None` if no other
    /// update remains.
    pub(crate) fn new(plan: &Plan, entrances: &InboundRoutes, updates: &[&Update]) -> Option<Self> {
        let updates: Vec<_> =
            updates.iter().copied().filter(|it| wording::updates_server(plan, it)).collect();
        if updates.is_empty() {
            return None;
        }

        let shown = &updates[..updates.len().min(MAX_SERVICES)];
        Some(Self {
            timelines: timelines(plan, entrances, shown),
            omitted_services: updates.len() - shown.len(),
            staying_up: by_result(plan, shown, wording::staying_up),
            crashes: by_result(plan, shown, wording::crash_result),
            unhealthy: by_result(plan, shown, |spec, update| {
                wording::unhealthy_result(spec, update, entrances)
            }),
            assumptions: vec![
                "Swarm replaces the tasks of a service in a random order.".to_owned(),
                wording::assumed(plan.assumptions),
                "Use --assume to adjust them.".to_owned(),
            ],
        })
    }
}

/// Divides updates among time axes by their lengths.
fn timelines(plan: &Plan, entrances: &InboundRoutes, updates: &[&Update]) -> Vec<ChartTimeline> {
    let mut remaining = updates.to_vec();
    let mut timelines = Vec::new();
    while let Some(end) = remaining.iter().map(|it| end_of(it)).max() {
        let is_legible = |update: &mut &Update| end_of(update) >= end / MAX_LENGTH_RATIO;
        let on_axis = remaining.extract_if(.., is_legible);
        let services = on_axis.map(|it| ChartService::new(plan, entrances, it)).collect();
        timelines.push(ChartTimeline { services, end });
    }
    timelines
}

impl ChartService {
    /// Builds the part of the chart for the rolling update of one service: a bar for each of its first tasks, and the
    /// notes below them.
    fn new(plan: &Plan, entrances: &InboundRoutes, update: &Update) -> Self {
        let tracks = in_order_of_update(update);

        // A line that counts one task could just as well show it.
        let shown = if tracks.len() > MAX_TASKS + 1 { MAX_TASKS } else { tracks.len() };
        let omitted = tracks.len() - shown;

        let notes = [
            (omitted > 0).then(|| format!("and {}", format_count(omitted, "more task"))),
            // The bars cannot show that Traefik sends requests to stopped tasks, because other tasks are running.
            downtime_of(entrances, plan, update)
                .filter(|it| matches!(it, Downtime::StaleRoutes { .. }))
                .map(|it| format!("Effect on clients: {it}.")),
        ];
        let waits = wording::waits(plan, update, entrances);
        Self {
            title: plan.shown_name(update.service).to_owned(),
            tasks: tracks[..shown].iter().map(|it| Handover::of(update, it)).collect(),
            notes: notes.into_iter().flatten().chain(waits).collect(),
        }
    }
}

/// Returns the slots of an update in the order in which their tasks are replaced, without those that it only removes.
pub(super) fn in_order_of_update(update: &Update) -> Vec<&Track> {
    let mut tracks: Vec<_> =
        update.tracks.iter().filter(|it| !is_scaled_away(update, it)).collect();
    tracks.sort_by_key(|track| {
        track
            .runs
            .iter()
            .find_map(|&(start, _, is_new)| is_new.then_some(start))
            .unwrap_or(u64::MAX)
    });
    tracks
}

/// Returns `1st` for the index 0, and so on. A chart labels its bars like this, because Swarm takes the slots in a random
/// order, and the new tasks often get other nodes.
pub(super) fn ordinal(index: usize) -> String {
    let number = index + 1;
    let suffix = match number % 10 {
        _ if (11..=13).contains(&(number % 100)) => "th",
        1 => "st",
        2 => "nd",
        3 => "rd",
        _ => "th",
    };
    format!("{number}{suffix}")
}

/// Returns a heading such as `shop_api: stop-first, 1 task at a time, takes about 45s`.
pub(super) fn update_title(plan: &Plan, update: &Update) -> String {
    let duration = match update.course.done_at {
        Some(done) if !update.never_ends() => format!("takes about {}", format_duration(done)),
        _ => "cannot finish".to_owned(),
    };
    format!("{}: {}, {duration}", plan.shown_name(update.service), wording::pace(update))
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

/// Groups the services by the `result` of their updates.
fn by_result(
    plan: &Plan,
    updates: &[&Update],
    result: impl Fn(&ServiceSpec, &Update) -> Option<String>,
) -> Vec<(String, String)> {
    let mut groups: IndexMap<String, Vec<&str>> = IndexMap::new();
    for update in updates {
        let service = &plan.services[update.service];
        if let Some(result) = result(service.spec, update) {
            groups.entry(result).or_default().push(plan.shown_name(update.service));
        }
    }
    groups.into_iter().map(|(result, names)| (comma_list_abbreviated(&names), result)).collect()
}
