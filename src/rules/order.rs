//! A safe order for updating services. Swarm itself updates all of them at the same time.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::lifetime::Lifetime;

use crate::rules::calls::{Balancing, Call, ServiceId, Target};
use crate::rules::clusters::clusters;
use crate::rules::services::command_line;

/// Which services need which, by their names in the swarm.
#[derive(Clone, Debug, Default)]
pub(crate) struct Dependencies {
    needs: BTreeMap<String, BTreeSet<String>>,
    /// For each member of a cluster, the first member, which stands for all.
    first_members: BTreeMap<String, String>,
    /// The services that do not run yet.
    new: BTreeSet<String>,
}

impl Dependencies {
    /// Takes them from the calls of a stack, from `depends_on`, and from its migrations.
    pub(crate) fn of(stack: &Stack, calls: &[Call]) -> Self {
        let name = |key: &str| {
            let stack = stack.surroundings.stack_name.clone();
            ServiceId { stack, service: key.to_owned() }.full_name()
        };
        let mut found = Self::default();
        for call in
            calls.iter().filter(|it| it.is_connection() && it.balancing != Balancing::Scrape)
        {
            let target = call.target().filter(|it| it.shares_network != Some(false));
            for callee in target.into_iter().flat_map(Target::owners) {
                found.add(call.caller.full_name(), callee.full_name());
            }
        }
        for service in &stack.services {
            for needed in &service.depends_on {
                found.add(name(&service.name), name(needed));
            }
        }
        let (migrations, others): (Vec<_>, Vec<_>) =
            stack.services.iter().partition(|it| is_migration(it));
        // A migration precedes the other users of its database, and the program that it belongs to.
        for migration in migrations {
            let own = name(&migration.name);
            let needed = found.needs.get(&own).cloned().unwrap_or_default();
            for other in &others {
                let user = name(&other.name);
                let follows = other.image.as_deref() == migration.image.as_deref()
                    || found.needs_of(&user).any(|it| needed.contains(it));
                if follows && !needed.contains(&user) {
                    found.add(user, own.clone());
                }
            }
        }
        for members in clusters(stack) {
            let pairs = members.iter().map(|it| (name(&it.name), name(&members[0].name)));
            found.first_members.extend(pairs);
        }
        found
    }

    /// Records that a service is updated after another.
    fn add(&mut self, service: String, needed: String) {
        if service != needed {
            self.needs.entry(service).or_default().insert(needed);
        }
    }

    /// Puts a service before another, even if it calls that one.
    pub(crate) fn put_first(&mut self, first: &str, second: &str) {
        if let Some(needed) = self.needs.get_mut(first) {
            needed.remove(second);
        }
        self.add(second.to_owned(), first.to_owned());
    }

    /// Lets the `new` members of a cluster share a step, because none can become ready alone.
    pub(crate) fn start_together<'a>(&mut self, new: impl Iterator<Item = &'a str>) {
        self.new.extend(new.map(str::to_owned));
    }

    /// Adds those of another stack.
    pub(crate) fn extend(&mut self, other: Self) {
        self.needs.extend(other.needs);
        self.first_members.extend(other.first_members);
    }

    /// Returns the services that one needs directly.
    pub(crate) fn needs_of(&self, service: &str) -> impl Iterator<Item = &str> {
        self.needs.get(service).into_iter().flatten().map(String::as_str)
    }

    /// Whether a service is a member of a cluster.
    pub(crate) fn is_member(&self, service: &str) -> bool {
        self.first_members.contains_key(service)
    }

    /// Puts each of the `updated` services in one step, after all that it needs, also through services that
    /// are not updated. Each member of a cluster has a step of its own, and any other circle shares one.
    pub(crate) fn steps<'a>(&self, updated: &BTreeSet<&'a str>) -> Vec<Vec<&'a str>> {
        let mut graph = Graph::default();
        let nodes: Vec<usize> = updated.iter().map(|it| graph.node(self.unit(it))).collect();
        let counted = graph.needs.len();
        for (service, needed) in &self.needs {
            let from = graph.node(self.unit(service));
            for other in needed {
                let to = graph.node(self.unit(other));
                graph.needs[from].push(to);
            }
        }
        // The number of steps until a node and all that it needs are updated.
        let mut depths = vec![0; graph.needs.len()];
        for circle in graph.circles() {
            let below = circle.iter().flat_map(|it| &graph.needs[*it]).map(|it| depths[*it]).max();
            let depth = below.unwrap_or(0) + usize::from(circle.iter().any(|it| *it < counted));
            for node in circle {
                depths[node] = depth;
            }
        }
        let mut steps: BTreeMap<_, Vec<&str>> = BTreeMap::new();
        for (service, node) in updated.iter().zip(nodes) {
            let member =
                (self.is_member(service) && !self.new.contains(*service)).then_some(service);
            steps.entry((depths[node], member.is_none(), member)).or_default().push(service);
        }
        steps.into_values().collect()
    }

    /// Returns the name that stands for a service, or for its whole cluster.
    fn unit<'a>(&'a self, service: &'a str) -> &'a str {
        self.first_members.get(service).map_or(service, String::as_str)
    }
}

fn is_migration(service: &Named<Service>) -> bool {
    command_line(service).chain([&service.name]).any(|it| it.contains("migrat"))
        && match Lifetime::of_service(service, || false) {
            Lifetime::OneShot => true,
            Lifetime::Server => false,
            Lifetime::Unknown => service.name.contains("migrat"),
        }
}

/// Services and clusters as numbered nodes.
#[derive(Default)]
struct Graph<'a> {
    numbers: BTreeMap<&'a str, usize>,
    needs: Vec<Vec<usize>>,
}

impl<'a> Graph<'a> {
    /// Returns the number of a node, and adds it if it is new.
    fn node(&mut self, name: &'a str) -> usize {
        *self.numbers.entry(name).or_insert_with(|| {
            self.needs.push(Vec::new());
            self.needs.len() - 1
        })
    }

    /// Returns the strongly connected components, each after those that it needs (Kosaraju's algorithm).
    fn circles(&self) -> Vec<Vec<usize>> {
        let mut users = vec![Vec::new(); self.needs.len()];
        for (from, needed) in self.needs.iter().enumerate() {
            for to in needed {
                users[*to].push(from);
            }
        }
        let mut seen = vec![false; users.len()];
        let finished: Vec<usize> =
            (0..users.len()).flat_map(|it| visit(&users, it, &mut seen)).collect();
        seen.fill(false);
        let circles = finished.into_iter().rev().map(|it| visit(&self.needs, it, &mut seen));
        circles.filter(|it| !it.is_empty()).collect()
    }
}

/// Returns the unseen nodes that can be reached from `start`, in postorder, and marks them as seen.
fn visit(edges: &[Vec<usize>], start: usize, seen: &mut [bool]) -> Vec<usize> {
    let (mut finished, mut open) = (Vec::new(), vec![(start, false)]);
    while let Some((node, is_finished)) = open.pop() {
        if is_finished {
            finished.push(node);
        } else if !std::mem::replace(&mut seen[node], true) {
            open.push((node, true));
            open.extend(edges[node].iter().map(|it| (*it, false)));
        }
    }
    finished
}
