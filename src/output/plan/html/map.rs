//! The content of the map in the HTML plan. `map.js` lays it out for the width of the window, and follows the
//! arrows to what a service affects. A list of that in each box would grow with the square of the swarm.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use swarm_plan_core::plan::PlannedService;
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::output::plan::report::{ServiceRow, SwarmSummary};
use crate::review::connections::ShownCall;
use crate::review::forecast::Downtime;
use crate::review::simulation::SwarmPlan;

/// A plan with more services than this has no map.
const MAX_SERVICES: usize = 1_000;

/// The boxes of the map, and the arrows between them.
#[derive(Default, Serialize)]
pub(super) struct ServiceMap {
    boxes: Vec<Item>,
    arrows: Vec<Arrow>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
enum Kind {
    /// The routes of one service.
    Route,
    /// The published ports of one service.
    Port,
    #[default]
    Service,
    /// A service that the plan does not deploy.
    Other,
    /// A host that no service answers to.
    Missing,
}

#[derive(Default, Serialize)]
struct Item {
    kind: Kind,
    /// The name of a service in the swarm, or a host. Routes and ports have the name of their service.
    name: String,
    /// The addresses of routes, or the numbers of ports.
    lines: Vec<String>,
    /// The running and the desired number of tasks.
    tasks: String,
    networks: Vec<String>,
    mark: Option<Mark>,
}

/// What the deploy does to a service.
#[derive(Serialize)]
struct Mark {
    /// The class in the style sheet.
    kind: &'static str,
    text: String,
}

/// An arrow between two indexes of the boxes.
#[derive(Serialize)]
struct Arrow {
    from: usize,
    to: usize,
    /// Whether none of its calls can work.
    is_broken: bool,
    /// Whether its start fails while its end is down. That is not so for calls that only collect metrics.
    is_needed: bool,
    /// Whether it only shows that a proxy passes on the requests of a route.
    is_forward: bool,
}

/// How strongly a caller depends on the target of an arrow, from weakest to strongest. An arrow takes the
/// strongest value among its calls.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Link {
    Forward,
    Broken,
    Scrape,
    Needed,
}

impl ServiceMap {
    /// Builds the map on the HTML page of a plan. It has a box for each service, and arrows for the published ports,
    /// proxy routes and calls that lead to it.
    ///
    /// Returns `None` if there is no arrow to draw, or if the swarm is too large for a map.
    pub(super) fn of(swarm: &SwarmSummary) -> Option<Self> {
        let connections = swarm.planned.connections;
        let mut rows: Vec<_> = swarm.services.rows().collect();
        if rows.len() > MAX_SERVICES {
            return None;
        }
        rows.sort_by_key(|it| it.index);

        let mut builder = Builder::default();
        for row in rows {
            let box_index = builder.index(Kind::Service, row.service.name);
            builder.boxes[box_index] = service_box(&swarm.planned, row);
            for port in ports(row.service.spec) {
                builder.entrance(Kind::Port, row.service.name, port, None);
            }
        }
        for route in &connections.routes {
            builder.entrance(Kind::Route, &route.service, route.address(), route.proxy.as_deref());
        }
        for call in &connections.calls {
            builder.call(call);
        }
        // Arrows can also lead to services that this plan does not deploy, such as the proxy of another stack. Those
        // only get a badge if they have no tasks, and so cannot answer.
        for item in builder.boxes.iter_mut().filter(|it| it.kind == Kind::Other) {
            let plan = swarm.planned.plan;
            let service = plan.place_of(&item.name).map(|it| &plan.services[it]);
            item.mark = service.and_then(|it| without_tasks(&swarm.planned, it));
        }

        let arrows = builder.arrows.into_iter();
        let arrows: Vec<_> = arrows
            .map(|((from, to), link)| Arrow {
                from,
                to,
                is_broken: link == Link::Broken,
                is_needed: link == Link::Needed,
                is_forward: link == Link::Forward,
            })
            .collect();
        (!arrows.is_empty()).then_some(Self { boxes: builder.boxes, arrows })
    }
}

#[derive(Default)]
struct Builder<'a> {
    boxes: Vec<Item>,
    indexes: BTreeMap<(Kind, &'a str), usize>,
    arrows: BTreeMap<(usize, usize), Link>,
}

impl<'a> Builder<'a> {
    /// Returns the index of a box, which is added if it is new.
    fn index(&mut self, kind: Kind, name: &'a str) -> usize {
        *self.indexes.entry((kind, name)).or_insert_with(|| {
            self.boxes.push(Item { kind, name: name.to_owned(), ..Item::default() });
            self.boxes.len() - 1
        })
    }

    fn service(&mut self, name: &'a str) -> usize {
        let own = self.indexes.get(&(Kind::Service, name)).copied();
        own.unwrap_or_else(|| self.index(Kind::Other, name))
    }

    /// Adds a route or a published port of a service. It leads through the `proxy`, if there is one.
    fn entrance(&mut self, kind: Kind, service: &'a str, line: String, proxy: Option<&'a str>) {
        let from = self.index(kind, service);
        let to = self.service(service);
        if !self.boxes[from].lines.contains(&line) {
            self.boxes[from].lines.push(line);
        }
        let first = proxy.map_or(to, |it| self.service(it));
        self.connect(from, first, Link::Needed);
        if first != to {
            self.connect(first, to, Link::Forward);
        }
    }

    /// Adds the arrows for an address that a service connects to: one to each other service that answers to the host,
    /// or a broken one to a box for a host that is known to be missing.
    fn call(&mut self, call: &'a ShownCall) {
        if call.is_missing() {
            let from = self.service(&call.caller);
            let to = self.index(Kind::Missing, &call.host);
            self.connect(from, to, Link::Broken);
        }

        let link = match call.shares_network {
            // The caller cannot reach a service without a common network. If that is unknown, assume that it can.
            Some(false) => Link::Broken,
            // The call only collects metrics, so the caller works without it.
            _ if call.is_scrape => Link::Scrape,
            _ => Link::Needed,
        };
        for name in call.services.iter().filter(|it| **it != call.caller) {
            let from = self.service(&call.caller);
            let to = self.service(name);
            self.connect(from, to, link);
        }
    }

    fn connect(&mut self, from: usize, to: usize, link: Link) {
        let most = self.arrows.entry((from, to)).or_insert(link);
        *most = link.max(*most);
    }
}

fn service_box(planned: &SwarmPlan, row: &ServiceRow) -> Item {
    let service = row.service;
    let networks = service.spec.task_template.networks.iter().map(|it| it.target.clone());
    Item {
        kind: Kind::Service,
        name: service.name.to_owned(),
        lines: Vec::new(),
        tasks: row.tasks.text.clone(),
        networks: networks.collect::<BTreeSet<_>>().into_iter().collect(),
        mark: mark(planned, row),
    }
}

/// Returns the badge on a service's box in the map: why it fails, or else what the deploy does to it. The `kind` of a
/// badge has its CSS classes. Returns `None` if there is nothing to point out.
fn mark(planned: &SwarmPlan, row: &ServiceRow) -> Option<Mark> {
    let plan = planned.plan;
    let service = row.service;
    let mark = |kind, text: &str| Some(Mark { kind, text: text.to_owned() });
    // The symbol comes from the plan, because a failure is not always certain.
    let failure_mark = |kind, text: &str| mark(kind, &format!("{} {text}", planned.fault().sign()));

    if service.is_refused() {
        return failure_mark("fails", "rejected");
    }
    // The task count of a row only has a status if some tasks will not run.
    if row.tasks.status.is_some() {
        let runs = service.running() > 0 && !service.is_rejected(planned.plan.facts);
        return if runs {
            failure_mark("fails", "tasks are pending")
        } else {
            failure_mark("down", "cannot run")
        };
    }
    // A rule has found an error that the simulation cannot see. The row already describes it.
    if planned.broken.contains_key(service.name) {
        let problem = row.update.mark.as_ref().map_or(&row.update.text, |(_, text)| text);
        return mark("fails certain", problem);
    }

    if let Some(mark) = without_tasks(planned, service) {
        return Some(mark);
    }

    // A plan also simulates later updates, so `is_deploy` selects that of this deploy. Only a service that already
    // exists has a `change`.
    match (plan.update_of(row.index).filter(|it| it.is_deploy), &service.change) {
        (Some(update), _) if update.never_ends() => failure_mark("fails", "update cannot finish"),
        (Some(_), _) => {
            let is_down = row.downtime.as_ref().is_some_and(Downtime::fails_all_requests);
            mark(
                if is_down { "restarts down" } else { "restarts" },
                &format!("↻ {}", row.update.text),
            )
        }
        (None, Some(_)) if service.spec.mode.is_job() => mark("restarts", "↻ will run again"),
        (None, Some(change)) if change.replaced > 0 => mark("restarts", "↻ will restart"),
        // Without a list of the running services, it is unknown which are new.
        (None, None) if plan.cluster.services.is_some() => mark("new", "+ new"),
        (None, _) => None,
    }
}

/// Returns the badge of a service that answers no request because it has no task, such as a proxy with `replicas: 0`.
fn without_tasks(planned: &SwarmPlan, service: &PlannedService) -> Option<Mark> {
    let plan = planned.plan;
    // Assumed nodes say nothing about the real ones, so only the file can show that there is no task.
    let is_certain = planned.assumed_nodes.is_none()
        || (service.wanted() == 0 && !service.spec.mode.is_per_node());
    let is_server = || service.one_shot(&plan.services).is_none();
    (service.running() == 0 && is_certain && is_server())
        .then(|| Mark { kind: "down idle", text: "! has no tasks".to_owned() })
}

/// Returns the published ports, such as `443` and `53/udp`.
fn ports(spec: &ServiceSpec) -> impl Iterator<Item = String> {
    spec.endpoint_spec.iter().flat_map(|it| &it.ports).map(|port| {
        let number = match port.published_port {
            0 => format!("any → {}", port.target_port),
            number => number.to_string(),
        };
        match port.protocol.as_str() {
            "" | "tcp" => number,
            protocol => format!("{number}/{protocol}"),
        }
    })
}
