//! A safe order for updating services. Swarm itself updates all of them at the same time.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::lifetime::is_migration;

use crate::behavior::calls::{
    AddressRole, Balancing, CallSource, CallTarget, ServiceCall, ServiceId,
};
use crate::rules::shared::clusters::{clusters, store};
use crate::rules::shared::store_users::{probable_users, replicas_with_primaries};

/// Which services need which, by their names in the swarm.
#[derive(Clone, Debug, Default)]
pub struct Dependencies {
    needs: BTreeMap<String, BTreeSet<String>>,
    /// Like `needs`, for guesses, such as the hosts in an env file that several services read. They count only for the
    /// order.
    may_need: BTreeMap<String, BTreeSet<String>>,
    migrations: BTreeSet<String>,
    /// For each member of a cluster, the first member, which stands for all.
    first_members: BTreeMap<String, String>,
    /// The services that are down, or do not exist yet.
    down: BTreeSet<String>,
}

/// A service that may need another.
struct Guess {
    caller: String,
    callee: String,
    /// Whether the callee is a data store, or does not read such a file itself.
    is_likely: bool,
}

impl Dependencies {
    /// Works out which services of a stack have to be updated before which. The main evidence is `depends_on`, the
    /// addresses that services connect to (`calls`), and the services that migrate a database.
    pub fn of(stack: &Stack, calls: &[ServiceCall]) -> Self {
        let mut found = Self::default();
        for service in &stack.services {
            for needed in &service.depends_on {
                found.add(full_name(&service.name, stack), full_name(needed, stack));
            }
        }

        found.add_connections(calls);

        // The members of a cluster are ordered as one unit, under the name of the first.
        for members in clusters(stack) {
            let first = full_name(&members[0].name, stack);
            found
                .first_members
                .extend(members.iter().map(|it| (full_name(&it.name, stack), first.clone())));
        }

        // The rest are mostly guesses. A guess is dropped if it makes a cycle, so the stronger ones go first.
        let (likely, doubtful) = guesses(stack, calls).into_iter().partition(|it| it.is_likely);
        found.add_unless_circle(likely);
        found.add_unless_circle(unnamed_needs(stack));
        // The guesses so far show which database a migration needs. The doubtful ones could make it wait for its own
        // application, whose address is in the same env file.
        found.add_migrations(stack);
        found.add_unless_circle(doubtful);
        found
    }

    /// Adds to the update order that a caller waits for the services that it connects to, unless `depends_on` has
    /// declared the opposite. Connections are only inferred from settings, so the declaration wins.
    ///
    /// For example, `web` depends on `api`, and `api` has `CORS_ORIGIN=http://web`. With that connection, the two would
    /// form a *circle* of services that all need each other, and would be updated in the same step.
    fn add_connections(&mut self, calls: &[ServiceCall]) {
        let connections = calls.iter().filter(|it| it.is_connection());
        let edges: Vec<_> = connections
            .flat_map(|call| {
                callees(call).map(|callee| (call.caller.full_name(), callee.full_name()))
            })
            .collect();

        // First find the circles that have a declared edge. They are `disputed`, because one of their connections may
        // contradict the declaration. An edge is in a circle if both its ends have the same circle number.
        let mut graph = Graph::default();
        let declared =
            self.needs.iter().flat_map(|(user, needed)| needed.iter().map(move |it| (user, it)));
        let declared: Vec<_> = declared.map(|(user, needed)| graph.connect(user, needed)).collect();
        let guessed: Vec<_> =
            edges.iter().map(|(caller, callee)| graph.connect(caller, callee)).collect();
        let circle_of = graph.circle_numbers();
        let circle_of_edge =
            |[from, to]: [usize; 2]| (circle_of[from] == circle_of[to]).then_some(circle_of[from]);
        let disputed: BTreeSet<usize> = declared.into_iter().filter_map(circle_of_edge).collect();

        for ((caller, callee), edge) in edges.into_iter().zip(guessed) {
            let is_disputed = circle_of_edge(edge).is_some_and(|it| disputed.contains(&it));
            // In such a circle, drop a connection only if the callee already has to wait for the caller, through
            // declared edges or the connections added so far. `disputed` saves that search for all other edges.
            if !is_disputed || !self.all_before(vec![&callee]).contains(caller.as_str()) {
                self.add(caller, callee);
            }
        }
    }

    /// Orders each service that migrates a database before the services that share one of its needs, such as that
    /// database, and before those with the same image.
    fn add_migrations(&mut self, stack: &Stack) {
        let (migrations, others): (Vec<_>, Vec<_>) =
            stack.services.iter().partition(|it| is_migration(it));

        for migration in migrations {
            let own = full_name(&migration.name, stack);
            // What the migration needs, which is usually its database.
            let needed: BTreeSet<String> = self.before(&own).map(str::to_owned).collect();
            for other in &others {
                let user = full_name(&other.name, stack);
                let is_same_program = other.image.as_deref() == migration.image.as_deref();
                let needs_migration =
                    is_same_program || self.before(&user).any(|it| needed.contains(it));
                // A service that the migration itself needs has to stay before it.
                if needs_migration && !needed.contains(&user) {
                    self.add(user, own.clone());
                }
            }
            self.migrations.insert(own);
        }
    }

    /// Adds guessed dependencies to the update order, except those that would be in a *circle*: a group of services
    /// that all need each other, and so have no order. The members of a cluster count as one unit.
    fn add_unless_circle(&mut self, guesses: Vec<Guess>) {
        if guesses.is_empty() {
            return;
        }

        let mut graph = Graph::default();
        self.add_edges(&mut graph);
        let edges: Vec<_> = guesses
            .iter()
            .map(|it| graph.connect(self.unit(&it.caller), self.unit(&it.callee)))
            .collect();

        // An edge is in a circle if both its ends are in the same strongly connected component.
        let circle_of = graph.circle_numbers();
        for (guess, [from, to]) in guesses.into_iter().zip(edges) {
            if circle_of[from] != circle_of[to] {
                self.may_need.entry(guess.caller).or_default().insert(guess.callee);
            }
        }
    }

    fn add_edges<'a>(&'a self, graph: &mut Graph<'a>) {
        for (service, needed) in self.needs.iter().chain(&self.may_need) {
            for other in needed {
                graph.connect(self.unit(service), self.unit(other));
            }
        }
    }

    /// Records that a service is updated after another.
    fn add(&mut self, service: String, needed: String) {
        if service != needed {
            self.needs.entry(service).or_default().insert(needed);
        }
    }

    /// Puts a service before another, even if it calls that one.
    pub fn put_first(&mut self, first: &str, second: &str) {
        for needed in self.needs.get_mut(first).into_iter().chain(self.may_need.get_mut(first)) {
            needed.remove(second);
        }
        self.add(second.to_owned(), first.to_owned());
    }

    /// Names the services that do not serve. Such members of a cluster go first, so that it keeps its quorum. They
    /// share a step, because none may become ready alone.
    pub fn set_down<'a>(&mut self, down: impl Iterator<Item = &'a str>) {
        self.down.extend(down.map(str::to_owned));
    }

    /// Adds those of another stack.
    pub fn extend(&mut self, other: Self) {
        self.needs.extend(other.needs);
        self.may_need.extend(other.may_need);
        self.migrations.extend(other.migrations);
        self.first_members.extend(other.first_members);
    }

    /// Returns the services that one needs directly.
    pub fn needs_of(&self, service: &str) -> impl Iterator<Item = &str> {
        self.needs.get(service).into_iter().flatten().map(String::as_str)
    }

    /// Returns the services that directly need one, or probably do.
    pub(crate) fn users_of<'a>(&'a self, service: &'a str) -> impl Iterator<Item = &'a str> {
        let all = self.needs.iter().chain(&self.may_need);
        all.filter(move |(_, needed)| needed.contains(service)).map(|(user, _)| user.as_str())
    }

    /// Returns the services that are updated directly before one.
    fn before(&self, service: &str) -> impl Iterator<Item = &str> {
        let guessed = self.may_need.get(service).into_iter().flatten();
        self.needs_of(service).chain(guessed.map(String::as_str))
    }

    /// Returns the migrations that precede any of these services, also through others.
    pub fn migrations_before<'a>(&'a self, services: Vec<&'a str>) -> Vec<&'a str> {
        self.all_before(services).into_iter().filter(|it| self.migrations.contains(*it)).collect()
    }

    /// Returns the services that the order puts before a `service`, also through others.
    pub(crate) fn predecessors(&self, service: &str) -> Vec<String> {
        let before = self.all_before(vec![service]).into_iter();
        before.filter(|it| *it != service).map(str::to_owned).collect()
    }

    /// Whether the order puts a service after one that passes a `test`, also through others.
    pub fn follows_any(&self, service: &str, test: impl Fn(&str) -> bool) -> bool {
        self.predecessors(service).iter().any(|it| test(it))
    }

    /// Removes the services from `steps` that can be deployed at any time.
    pub fn without_independent<'a>(&self, steps: &[Vec<&'a str>]) -> Vec<Vec<&'a str>> {
        let needed = self.all_before(steps.concat());

        let mut steps = steps.to_vec();
        for (index, step) in steps.iter_mut().enumerate() {
            step.retain(|service| {
                let has_to_wait = index > 0 && self.before(service).next().is_some();
                has_to_wait || needed.contains(*service) || self.is_member(service)
            });
        }
        steps.retain(|step| !step.is_empty());
        steps
    }

    /// Returns the services that precede any of these, directly or through others.
    fn all_before<'a>(&'a self, mut open: Vec<&'a str>) -> BTreeSet<&'a str> {
        let mut seen = BTreeSet::new();
        while let Some(service) = open.pop() {
            open.extend(self.before(service).filter(|it| seen.insert(*it)));
        }
        seen
    }

    /// Whether two services are members of one cluster.
    pub fn are_peers(&self, one: &str, other: &str) -> bool {
        one != other && self.unit(one) == self.unit(other)
    }

    /// Whether a service is a member of a cluster.
    pub fn is_member(&self, service: &str) -> bool {
        self.first_members.contains_key(service)
    }

    /// Puts each of the `updated` services in one step, after all that it needs, also through services that
    /// are not updated. Each member of a cluster has a step of its own, and any other circle shares one.
    ///
    /// If `web` needs `api`, and `api` needs `db`, updating `web` and `db` gives `[[db], [web]]`. A *circle* is a
    /// group of services that all need each other, or a single service that is in no such group.
    pub fn steps<'a>(&self, updated: &BTreeSet<&'a str>) -> Vec<Vec<&'a str>> {
        let mut graph = Graph::default();
        let nodes: Vec<usize> = updated.iter().map(|it| graph.node(self.unit(it))).collect();
        // The updated services were added first, so they have the lowest indexes.
        let updated_nodes = 0..graph.needs.len();
        self.add_edges(&mut graph);

        // The number of steps until a node and all that it needs are updated.
        let mut depths = vec![0; graph.needs.len()];
        for circle in graph.circles() {
            let needed = circle.iter().flat_map(|node| &graph.needs[*node]);
            let steps_before = needed.map(|node| depths[*node]).max().unwrap_or(0);
            let takes_step = circle.iter().any(|node| updated_nodes.contains(node));
            let depth = steps_before + usize::from(takes_step);
            for node in circle {
                depths[node] = depth;
            }
        }

        // Members that run take turns, so that their cluster stays up. Those that are down can share a step.
        let mut steps: BTreeMap<_, Vec<&str>> = BTreeMap::new();
        for (service, node) in updated.iter().zip(nodes) {
            let turn = if !self.is_member(service) {
                Turn::Others
            } else if self.down.contains(*service) {
                Turn::MembersThatAreDown
            } else {
                Turn::Member(service)
            };
            steps.entry((depths[node], turn)).or_default().push(service);
        }
        steps.into_values().collect()
    }

    /// Returns the name that stands for a service, or for its whole cluster.
    fn unit<'a>(&'a self, service: &'a str) -> &'a str {
        self.first_members.get(service).map_or(service, String::as_str)
    }
}

/// The order of the steps for services that do not need each other.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Turn<'a> {
    MembersThatAreDown,
    Member(&'a str),
    Others,
}

fn full_name(key: &str, stack: &Stack) -> String {
    ServiceId { stack: stack.context.stack_name.clone(), service: key.to_owned() }.full_name()
}

/// Returns the services whose answer a call needs.
fn callees(call: &ServiceCall) -> impl Iterator<Item = &ServiceId> {
    let target = if call.balancing == Balancing::Scrape { None } else { call.target() };
    target.into_iter().filter(|it| it.shares_network != Some(false)).flat_map(CallTarget::owners)
}

/// Returns the dependencies that the uncertain addresses in env files suggest. For example, if several services read
/// one file, not all of them need to use each address in it.
fn guesses(stack: &Stack, calls: &[ServiceCall]) -> Vec<Guess> {
    let is_store = |id: &ServiceId| id.find(stack).and_then(|service| store(service)).is_some();
    let shared = calls.iter().filter(|it| {
        it.is_guess && it.source == CallSource::EnvFile && it.role == AddressRole::Connect
    });
    // Assume that a data store reads such a file only for its password, and calls nothing in it.
    let shared: Vec<&ServiceCall> =
        shared.filter(|it| it.target().is_some() && !is_store(&it.caller)).collect();
    let callers: BTreeSet<&ServiceId> = shared.iter().map(|it| &it.caller).collect();

    let mut guesses = Vec::new();
    for call in shared {
        guesses.extend(callees(call).map(|callee| Guess {
            caller: call.caller.full_name(),
            callee: callee.full_name(),
            // If the callee is such a caller too, the file doesn't show which of the two needs the other.
            is_likely: !callers.contains(callee),
        }));
    }
    guesses
}

/// Returns the needs for which the stack has no address: those of a data store's probable users, and of its replicas.
fn unnamed_needs(stack: &Stack) -> Vec<Guess> {
    let pairs = probable_users(stack).into_iter().chain(replicas_with_primaries(stack));
    let guesses = pairs.map(|(user, store)| Guess {
        caller: full_name(user, stack),
        callee: full_name(store, stack),
        is_likely: true,
    });
    guesses.collect()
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

    /// Records that one node needs another, and returns their numbers.
    fn connect(&mut self, user: &'a str, needed: &'a str) -> [usize; 2] {
        let from = self.node(user);
        let to = self.node(needed);
        self.needs[from].push(to);
        [from, to]
    }

    /// Returns the number of each node's component among the [`Self::circles`].
    fn circle_numbers(&self) -> Vec<usize> {
        let mut numbers = vec![0; self.needs.len()];
        for (number, circle) in self.circles().into_iter().enumerate() {
            for node in circle {
                numbers[node] = number;
            }
        }
        numbers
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
    let mut finished = Vec::new();
    let mut open = vec![(start, false)];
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
