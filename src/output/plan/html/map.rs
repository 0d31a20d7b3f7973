//! The content of the map in the HTML plan. `map.js` lays it out for the width of the window.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use crate::output::Connections;
use crate::output::connections::Dependents;
use crate::output::plan::words;
use crate::output::signs::Sign;
use crate::plan::Plan;
use crate::swarm::spec::ServiceSpec;

/// A plan with more services than this has no map.
const MAX_SERVICES: usize = 1_000;

/// The boxes of the map, and the arrows between them.
#[derive(Default, Serialize)]
pub(super) struct Map {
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
    /// Who is affected while the service is down: as a sentence, and as the callers and the routes.
    affects: Option<String>,
    callers: Vec<String>,
    routes: Vec<String>,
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
}

impl Map {
    /// Returns `None` if there is no arrow to draw, or if the swarm is too large for a map.
    pub(super) fn of(plan: &Plan, connections: &Connections) -> Option<Self> {
        let own = (0..plan.services.len()).filter(|at| plan.services[*at].key.is_some());
        if own.clone().count() > MAX_SERVICES {
            return None;
        }
        let dependents = connections.dependents();
        let mut builder = Builder::default();
        for at in own {
            let index = builder.index(Kind::Service, plan.services[at].name);
            builder.boxes[index] = service(plan, at, &dependents);
            for port in ports(plan.services[at].spec) {
                builder.entrance(Kind::Port, plan.services[at].name, port);
            }
        }
        for route in &connections.routes {
            builder.entrance(Kind::Route, &route.service, route.address());
        }
        for call in &connections.calls {
            if call.is_missing() {
                let (from, to) =
                    (builder.service(&call.caller), builder.index(Kind::Missing, &call.host));
                builder.connect(from, to, true);
            }
            for name in call.services.iter().filter(|it| **it != call.caller) {
                let (from, to) = (builder.service(&call.caller), builder.service(name));
                builder.connect(from, to, call.shares_network == Some(false));
            }
        }
        let arrows = builder.arrows.into_iter();
        let arrows: Vec<_> =
            arrows.map(|((from, to), is_broken)| Arrow { from, to, is_broken }).collect();
        (!arrows.is_empty()).then_some(Self { boxes: builder.boxes, arrows })
    }
}

#[derive(Default)]
struct Builder<'a> {
    boxes: Vec<Item>,
    indexes: BTreeMap<(Kind, &'a str), usize>,
    arrows: BTreeMap<(usize, usize), bool>,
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

    /// Adds a route or a published port of a service.
    fn entrance(&mut self, kind: Kind, service: &'a str, line: String) {
        let (from, to) = (self.index(kind, service), self.service(service));
        if !self.boxes[from].lines.contains(&line) {
            self.boxes[from].lines.push(line);
        }
        self.connect(from, to, false);
    }

    fn connect(&mut self, from: usize, to: usize, is_broken: bool) {
        *self.arrows.entry((from, to)).or_insert(true) &= is_broken;
    }
}

fn service(plan: &Plan, at: usize, dependents: &Dependents) -> Item {
    let service = &plan.services[at];
    let networks = service.spec.task_template.networks.iter().map(|it| it.target.clone());
    let affected = dependents.of(service.name);
    Item {
        kind: Kind::Service,
        name: service.name.to_owned(),
        lines: Vec::new(),
        tasks: words::task_count(plan, at).text,
        networks: networks.collect::<BTreeSet<_>>().into_iter().collect(),
        mark: mark(plan, at),
        affects: affected.sentence(),
        callers: affected.callers.into_iter().map(str::to_owned).collect(),
        routes: affected.routes,
    }
}

fn mark(plan: &Plan, at: usize) -> Option<Mark> {
    let service = &plan.services[at];
    let mark = |kind, text: &str| Some(Mark { kind, text: text.to_owned() });
    if service.is_refused() {
        return mark("fails", "✗ refused");
    }
    if words::task_count(plan, at).sign == Some(Sign::Fails) {
        let runs = service.running() > 0 && !service.is_rejected();
        return if runs {
            mark("fails", "✗ tasks are pending")
        } else {
            mark("down", "✗ cannot run")
        };
    }
    match (plan.update_of(at).filter(|it| it.is_deploy), &service.change) {
        (Some(update), _) if update.never_ends() => mark("fails", "✗ update cannot finish"),
        (Some(update), _) => {
            let kind = if update.course.min_running == 0 { "restarts down" } else { "restarts" };
            mark(kind, &format!("↻ {}", words::availability(plan, update)))
        }
        (None, Some(_)) if service.spec.mode.is_job() => mark("restarts", "↻ runs again"),
        (None, Some(change)) if change.replaced > 0 => mark("restarts", "↻ restarts"),
        // Without a list of the running services, it is unknown which are new.
        (None, None) if plan.cluster.services.is_some() => mark("new", "+ new"),
        (None, _) => None,
    }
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
