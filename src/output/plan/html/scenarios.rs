//! What a page says about each failure that its reader can choose, in the words of `plan --down`.

use std::collections::{BTreeMap, BTreeSet};

use indexmap::IndexSet;
use serde::Serialize;
use serde_json::Value;
use swarm_plan_core::plan::{Failure, Lost, Outcome, Plan};

use crate::output::plan::html::cell_json;
use crate::output::plan::report::{
    ServiceRow, SwarmSummary, about_managers_after, cells_after, swarm_result, verdict_on_failure,
};
use crate::output::plan::wording::{self, FailureCosts, FailureText, ServiceEffect};
use crate::output::status_symbols::verdict_word;
use crate::output::swarm_report::SwarmSection;
use crate::review::simulation::SwarmPlan;

/// The most services that are described although they only might be on the lost nodes. Nearly every service might be on
/// nearly every node, so all would make the page grow with the square of the swarm.
const MAX_POSSIBLE: usize = 12;

/// The scenarios of one swarm.
#[derive(Serialize)]
pub(super) struct Scenarios<'a> {
    /// By the name of their failure, as in the JSON of the plan.
    by_name: BTreeMap<String, Scenario<'a>>,
    /// The address of each route, with the service that answers it. The scenarios have indexes into this list.
    routes: Vec<(String, &'a str)>,
}

#[derive(Serialize)]
struct Scenario<'a> {
    /// `None` for a failure that has no verdict of its own, as in a diff.
    headings: Option<Headings>,
    /// How to color what goes wrong: as a failure, or as a risk if it rests on a guess.
    fault: &'static str,
    /// The lines under "IF IT FAILS".
    facts: Vec<String>,
    /// What happens to each service that is on the lost nodes, by its full name.
    hits: BTreeMap<&'a str, ServiceText>,
    /// The same for the services that might be there, with those first that would not recover.
    possible: Vec<(&'a str, ServiceText)>,
    /// The number of further such services.
    possible_left_out: usize,
    /// The sentences about the swarm as a whole.
    warnings: Vec<String>,
    /// The task count and the nodes of each service that it hits.
    rows: BTreeMap<&'a str, Value>,
    tasks: TaskCount,
    /// The lost nodes that are drained, and do not fail.
    drained: Vec<&'a str>,
    /// The affected routes and callers, of which the page picks those of one stack.
    routes: Vec<usize>,
    callers: Vec<&'a str>,
}

#[derive(Serialize)]
struct Headings {
    /// The last line of `plan --down`.
    page: Heading,
    /// The result of the stacks that Docker accepts.
    result: Heading,
}

#[derive(Serialize)]
struct Heading {
    verdict: &'static str,
    text: String,
}

#[derive(Serialize)]
struct ServiceText {
    /// Continues the name of the service.
    text: String,
    sentences: Vec<String>,
}

impl From<ServiceEffect<'_>> for ServiceText {
    fn from(it: ServiceEffect) -> Self {
        Self { text: it.text, sentences: it.sentences }
    }
}

/// The tasks of the planned stacks once Swarm has replaced what it can.
#[derive(Clone, Copy, Serialize)]
struct TaskCount {
    wanted: u64,
    missing: u64,
}

impl TaskCount {
    fn after(mut self, failure: &Failure, plan: &Plan) -> Self {
        for hit in failure.hits.iter().filter(|it| plan.services[it.service].key.is_some()) {
            // A global service needs no task on a node that is gone, but it needs one somewhere.
            let moves = failure.moves_of(hit.service).iter();
            let gone = moves.filter(|it| it.outcome == Outcome::Gone).count();
            let unneeded = gone.min(hit.before.saturating_sub(1));
            self.wanted = self.wanted.saturating_sub(unneeded as u64);
            self.missing += hit.before.saturating_sub(hit.after + unneeded) as u64;
        }
        self
    }
}

impl<'a> Scenarios<'a> {
    /// Describes each node failure that the reader of the HTML page can choose: that of `--down` or `--drain`, or else
    /// all that the plan simulates.
    ///
    /// `planned` is the plan of the `swarm`, but can know more about its connections. If it has `failure_statuses` and
    /// the swarm's `section` of the report is given, each failure also gets a verdict of its own.
    pub(super) fn of<T>(
        swarm: &SwarmSummary<'a>,
        planned: &SwarmPlan<'a>,
        section: Option<&SwarmSection<T>>,
    ) -> Self {
        let plan = planned.plan;
        let writer = ScenarioWriter::new(swarm, planned);
        let failures = plan.what_if.as_ref().map_or(&plan.failures[..], std::slice::from_ref);
        let mut scenarios: Vec<_> = failures.iter().map(|it| writer.scenario(it)).collect();

        if let Some(section) = section.filter(|_| !planned.failure_statuses.is_empty()) {
            // Word each verdict as if the user had asked about this failure with `--down`.
            let mut asked = plan.clone();
            let judged = failures.iter().zip(planned.failure_statuses);
            for (scenario, (failure, status)) in scenarios.iter_mut().zip(judged) {
                asked.what_if = Some(failure.clone());
                scenario.add_verdict(&planned.with_failure(&asked, status), section);
            }
        }

        let names = failures.iter().map(|it| wording::lost_short(plan, &it.lost));
        Self { by_name: names.zip(scenarios).collect(), routes: Vec::from_iter(writer.routes) }
    }
}

impl Scenario<'_> {
    /// Adds what `plan --down` concludes from its plan, which is `asked` about this failure.
    fn add_verdict<T>(&mut self, asked: &SwarmPlan, section: &SwarmSection<T>) {
        let page = Heading {
            verdict: verdict_word(asked.status_with_rejected().into()),
            text: verdict_on_failure(section.with_content(Some(*asked))),
        };
        let result =
            Heading { verdict: verdict_word(asked.status.into()), text: swarm_result(asked) };
        self.headings = Some(Headings { page, result });
        self.fault = verdict_word(asked.fault());
        self.warnings.extend(wording::chance(asked));
    }
}

/// Has what all scenarios of a swarm need.
struct ScenarioWriter<'s, 'a> {
    planned: SwarmPlan<'a>,
    costs: FailureCosts<'a>,
    rows: BTreeMap<usize, &'s ServiceRow<'a>>,
    tasks: TaskCount,
    /// Empty unless the plan has several stacks to choose from.
    routes: IndexSet<(String, &'a str)>,
}

impl<'s, 'a> ScenarioWriter<'s, 'a> {
    fn new(swarm: &'s SwarmSummary<'a>, planned: &SwarmPlan<'a>) -> Self {
        let routes = planned.connections.routes.iter().filter(|_| !planned.stacks.is_empty());
        Self {
            planned: *planned,
            costs: FailureCosts::new(planned),
            rows: swarm.services.rows().map(|it| (it.index, it)).collect(),
            tasks: TaskCount {
                wanted: wording::tasks(planned.plan),
                missing: planned.plan.waiting() as u64,
            },
            routes: routes.map(|it| (it.address(), it.service.as_str())).collect(),
        }
    }

    /// Collects what the HTML page shows when its reader chooses this `failure` of nodes. Its `hits` are the services
    /// that have tasks on the lost nodes.
    fn scenario(&self, failure: &'a Failure) -> Scenario<'a> {
        let planned = &self.planned;
        let plan = planned.plan;
        let name = |service: usize| plan.services[service].name;
        let text = FailureText::new(planned, failure);

        let hits = failure.hits.iter().map(|hit| {
            let mut service = ServiceText::from(text.hit_service(hit, &self.costs.dependents));
            service.sentences.extend(text.silent_ports(hit));
            (name(hit.service), service)
        });
        let rows = failure.hits.iter().filter_map(|hit| {
            let cells = cells_after(planned, self.rows.get(&hit.service)?, failure);
            Some((name(hit.service), cells.iter().map(cell_json).collect()))
        });
        // The plan has these services elsewhere, but they might really be on the lost nodes. Only a few are described,
        // so start with those that would not recover.
        let mut possible = Vec::from_iter(&text.effect.possible);
        possible.sort_by_key(|(_, it)| !it.is_at_risk());
        let described = possible.iter().take(MAX_POSSIBLE).map(|&(service, guessed)| {
            (name(*service), text.possible_service(*service, guessed).into())
        });
        let drained = match &failure.lost {
            Lost::Asked { drain, .. } => &drain[..],
            _ => &[],
        };
        // The page only needs the callers if its reader can narrow it to one of several stacks. `stacks` is empty if
        // there is only one.
        let callers =
            if planned.stacks.is_empty() { Vec::new() } else { self.costs.other_callers(&text) };

        Scenario {
            headings: None,
            fault: verdict_word(planned.fault()),
            facts: self.costs.cell(&text, &BTreeSet::new()).unwrapped_lines(),
            hits: hits.collect(),
            possible: described.collect(),
            possible_left_out: possible.len().saturating_sub(MAX_POSSIBLE),
            warnings: self.warnings(failure),
            rows: rows.collect(),
            tasks: self.tasks.after(failure, plan),
            drained: drained.iter().map(|it| plan.node(*it)).collect(),
            routes: self.affected_routes(&text),
            callers: callers.into_iter().map(name).collect(),
        }
    }

    fn warnings(&self, failure: &Failure) -> Vec<String> {
        let planned = &self.planned;
        let moves_port = failure.moves.iter().any(|it| !planned.plan.moved_ports(it).is_empty());
        let mut warnings = about_managers_after(planned, failure);
        warnings.extend(moves_port.then(|| wording::KEEP_ADDRESS.to_owned()));
        warnings.extend(wording::chance(planned));
        warnings
    }

    /// Returns the indexes in `self.routes` of the routes that suffer from the node failure which `text` describes.
    /// Either they depend on a disrupted service, or every proxy that can forward their requests stops.
    fn affected_routes(&self, text: &FailureText) -> Vec<usize> {
        if self.routes.is_empty() {
            return Vec::new();
        }
        let SwarmPlan { plan, failures, .. } = self.planned;
        let stopped = &text.effect.stopped_proxies;
        let loses_all_proxies = |service: &str| {
            let proxies = plan.place_of(service).map_or_default(|it| failures.proxies_of(it));
            // A service without a known proxy has none to lose.
            !proxies.is_empty() && proxies.iter().all(|it| stopped.contains(it))
        };

        let addresses = BTreeSet::from_iter(self.costs.routes_to_disrupted(text));
        let affected = self.routes.iter().enumerate().filter(|(_, (address, service))| {
            addresses.contains(address) || (!stopped.is_empty() && loses_all_proxies(service))
        });
        affected.map(|(index, _)| index).collect()
    }
}
