//! Determines which stacks run in the same swarm, so that rules can compare them.
//!
//! | two deploys are | if | [`SameSwarmEvidence`] |
//! |---|---|---|
//! | apart | they have different known targets, inventories or environments | none |
//! | one stack | they have the same name, and the same files or no common service | none |
//! | together | they have the same inventory | `Nodes` |
//! | together | one run of a script, job or Make target reaches both | `Deployed` |
//! | probably together | they share a destination or an external network, or one file lists both | `Named` |
//!
//! Only stacks with the strongest evidence of their repository can be more than probably together.
//!
//! Start with `related_stacks`. It uses `variants` to recognize stacks that are versions of each other.

mod variants;

pub(crate) use variants::ingress_ports;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::stack::neighborhood::{
    DeployStanding, NeighborRelation, Neighborhood, StackDirectory,
};
use swarm_plan_core::stack::neighbors::{NeighborStack, SameSwarmEvidence};

use crate::repository::discovery::base::deploy_facts::DeployEvidence;
use crate::repository::discovery::base::name_words::EnvironmentKinds;
use crate::repository::discovery::base::route::{DeployRoute, DeploySite, DeployTarget};
use crate::repository::discovery::neighbors::variants::{Numbering, StackTraits, common_folder};

/// The facts that determine which swarm a stack runs in.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Home {
    /// The stack name, or an empty string if it has none.
    pub name: String,
    /// The absolute paths of the stack files.
    pub files: Vec<PathBuf>,
    /// The path of the inventory. An empty path means the running swarm.
    pub nodes: Option<PathBuf>,
    /// The absolute path of the script or configuration that deploys the stack.
    pub by: Option<PathBuf>,
    /// Whether the user named this stack together with others.
    pub is_named: bool,
}

/// A stack that may have neighbors.
#[derive(Clone, Debug)]
pub struct NeighborCandidate {
    pub home: Home,
    /// The ways in which scripts deploy it.
    pub routes: Vec<DeployRoute>,
    /// Whether it may be on a network that another stack uses.
    pub(crate) may_share_network: bool,
    pub evidence: DeployEvidence,
    /// Whether it is in a list with `discover = false`.
    pub is_declared: bool,
    /// Whether the settings have an entry for it.
    pub is_listed: bool,
    /// Whether the user has selected it together with other stacks.
    pub is_named_with_others: bool,
    /// The paths of its stack files and of its env files, from the root of its repository.
    pub(crate) relative_files: Vec<String>,
    pub env_files: Vec<String>,
    /// Whether it runs on a developer's machine.
    pub is_for_development: bool,
    /// The file and the line of the evidence.
    pub place: Option<(String, usize)>,
    /// The images that replace those of its services in the search for variants, by service.
    pub(crate) later_images: BTreeMap<String, String>,
}

/// How the stacks of a run relate to each other. All indexes are those of the members.
#[derive(Debug, Default)]
pub(crate) struct Relations {
    /// The neighbors of each chosen member.
    pub neighbors: Vec<Neighborhood>,
    /// The members that run on one swarm at the same time, in the order of their deploys. Empty if no grouping was asked for.
    pub swarms: Vec<Vec<usize>>,
}

/// Something that the stacks of a swarm can have in common.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Bond<'a> {
    Nodes(&'a Path),
    Run(&'a str),
    Script(&'a Path),
    Destination(&'a DeployTarget),
    Named,
    /// An external network, by its name. Before the stacks are loaded, the name is empty.
    Network(&'a str),
}

/// Works out which stacks share a swarm, so that rules can find conflicts between them, such as a port that two
/// publish. The first `chosen` of `members` are the stacks that are being checked, and the result has their neighbors.
/// It also groups all members into swarms, if one has an inventory or if the caller `needs_swarms`.
///
/// A *bond* is something that stacks have in common, such as an inventory or a deploy script. Unless the caller
/// `needs_swarms`, only the stacks that have a bond with a chosen one are parsed. `load` is called once, with their
/// indexes.
pub(crate) fn related_stacks(
    members: Arc<[NeighborCandidate]>,
    chosen: usize,
    needs_swarms: bool,
    load: impl FnOnce(&[usize]) -> Vec<Arc<NeighborStack>>,
) -> Relations {
    let mut groups: Groups = BTreeMap::new();
    for (index, member) in members.iter().enumerate() {
        for bond in member.bonds() {
            groups.entry(bond).or_default().push(index);
        }
    }
    // A bond matters if two stacks have it, and, unless all are needed, one of them is chosen. The indexes in a group
    // ascend, so its first one shows that.
    groups.retain(|_, group| group.len() > 1 && (needs_swarms || group[0] < chosen));

    let to_load: BTreeSet<usize> = if needs_swarms {
        (0..members.len()).collect()
    } else {
        groups.values().flatten().copied().collect()
    };
    let (stacks, traits) = load_members(&members, &Vec::from_iter(to_load), load);
    let bonds = number_bonds(groups, &stacks);

    // A chosen stack gets neighbors in three cases: it has a bond; some loaded stack has a network of unknown (empty)
    // name, which could join any two stacks; or it uses an undeclared network, which another stack can show to be
    // shared.
    let mut names = stacks.iter().flat_map(|it| &it.services).flat_map(|it| &it.names);
    let has_unknown_network = names.any(|(network, _)| network.is_empty());
    let needs_neighbors: Vec<bool> = (0..chosen)
        .map(|index| {
            has_unknown_network || !bonds[index].is_empty() || may_lack_network(&stacks[index])
        })
        .collect();

    let is_grouped = needs_swarms || members.iter().any(|it| it.home.nodes.is_some());
    let named_networks = networks_of_named(&members, &stacks);
    let mut relations = Ties::new(members, traits, bonds, named_networks);
    let swarms = if is_grouped { relations.assign_swarms() } else { Vec::new() };

    // The directory compares two stacks on demand, through the closure.
    let standings = standings(&relations.members);
    let directory = StackDirectory::new(
        stacks,
        standings,
        Box::new(move |one, other| relations.relation(one, other)),
    );
    let neighborhood_of = |index| {
        if needs_neighbors[index] { directory.around(index) } else { Neighborhood::default() }
    };
    Relations { neighbors: (0..chosen).map(neighborhood_of).collect(), swarms }
}

/// Whether a service is attached to more networks than have a name in the swarm, as when one is not declared. Another
/// stack can then show that the network is shared.
fn may_lack_network(stack: &NeighborStack) -> bool {
    stack.services.iter().any(|neighbor| {
        let named: BTreeSet<_> = neighbor.names.iter().map(|(network, _)| network).collect();
        neighbor.service.networks.iter().filter(|network| network.name.value != "default").count()
            > named.len()
    })
}

/// The sorted indexes of the members that have each bond.
type Groups<'a> = BTreeMap<Bond<'a>, Vec<usize>>;

/// Loads the `members` with the indexes `wanted`, and returns two lists with an item for each member: its stack, and
/// the traits that show whether two stacks are variants of one, such as staging and production.
///
/// A member that is not wanted gets an empty stack and no traits, which keeps the indexes aligned.
fn load_members(
    members: &[NeighborCandidate],
    wanted: &[usize],
    load: impl FnOnce(&[usize]) -> Vec<Arc<NeighborStack>>,
) -> (Vec<Arc<NeighborStack>>, Vec<Option<StackTraits>>) {
    // The words of a directory that all stacks share tell none of them apart.
    let common = common_folder(wanted.iter().flat_map(|at| &members[*at].home.files));
    let mut stacks = vec![Arc::default(); members.len()];
    let mut traits: Vec<_> = members.iter().map(|_| None).collect();
    let mut numbering = Numbering::default();

    for (at, stack) in wanted.iter().copied().zip(load(wanted)) {
        let NeighborCandidate { home, later_images, .. } = &members[at];
        traits[at] = Some(StackTraits::of(home, &stack, later_images, &common, &mut numbering));
        stacks[at] = stack;
    }
    (stacks, traits)
}

/// Returns for each member the numbers of the bonds that it shares with another, sorted.
fn number_bonds<'a>(mut groups: Groups<'a>, stacks: &'a [Arc<NeighborStack>]) -> Vec<Vec<usize>> {
    // Only the loaded stacks show the names of the networks.
    let on_networks = groups.remove(&Bond::Network("")).unwrap_or_default();
    groups.extend(by_network(&on_networks, stacks).map(|(name, all)| (Bond::Network(name), all)));

    let mut bonds = vec![Vec::new(); stacks.len()];
    for (number, group) in groups.values().filter(|it| it.len() > 1).enumerate() {
        for at in group {
            bonds[*at].push(number);
        }
    }
    bonds
}

/// Finds the external networks that connect the stacks which the user has selected together. That is a sign that they
/// run on one swarm.
///
/// Returns a set for each member, with a number for each such network that it is on. It is empty for the other members.
fn networks_of_named(
    members: &[NeighborCandidate],
    stacks: &[Arc<NeighborStack>],
) -> Vec<BTreeSet<usize>> {
    let named: Vec<_> = (0..members.len()).filter(|it| members[*it].is_named_with_others).collect();
    let shared = by_network(&named, stacks).filter(|(_, users)| users.len() > 1);

    let mut networks = vec![BTreeSet::new(); members.len()];
    for (number, (_, users)) in shared.enumerate() {
        for user in users {
            networks[user].insert(number);
        }
    }
    networks
}

/// Returns the standing of each member. One is left out if it has weaker evidence than most, as a guessed file among
/// deployed stacks does.
fn standings(members: &[NeighborCandidate]) -> Vec<DeployStanding> {
    let is_usual = |least: &DeployEvidence| {
        2 * members.iter().filter(|it| it.evidence >= *least).count() > members.len()
    };
    let usual = [DeployEvidence::Deployed, DeployEvidence::Described]
        .into_iter()
        .find(is_usual)
        .unwrap_or_default();
    let standing =
        |member: &NeighborCandidate| DeployStanding { is_left_out: member.evidence < usual };
    members.iter().map(standing).collect()
}

/// The data for deciding whether two members share a swarm. Each list has an item for each member.
struct Ties {
    members: Arc<[NeighborCandidate]>,
    /// `None` for a stack that was not loaded.
    traits: Vec<Option<StackTraits>>,
    /// The numbers of its bonds, sorted.
    bonds: Vec<Vec<usize>>,
    /// The result of [`networks_of_named`].
    named_networks: Vec<BTreeSet<usize>>,
    /// The number of its swarm.
    swarm_of: Vec<usize>,
    strongest: DeployEvidence,
}

impl Ties {
    /// Starts with all members in one swarm.
    fn new(
        members: Arc<[NeighborCandidate]>,
        traits: Vec<Option<StackTraits>>,
        bonds: Vec<Vec<usize>>,
        named_networks: Vec<BTreeSet<usize>>,
    ) -> Self {
        let strongest = members.iter().map(|it| it.evidence).max().unwrap_or_default();
        let swarm_of = vec![0; members.len()];
        Self { members, traits, bonds, named_networks, swarm_of, strongest }
    }

    /// Divides the members into swarms, and returns the members of each.
    fn assign_swarms(&mut self) -> Vec<Vec<usize>> {
        let goes_first = |index: usize| !self.named_networks[index].is_empty();
        let mut swarms = swarms(&self.members, goes_first, |own, at| self.can_meet(own, at));
        for (number, swarm) in swarms.iter_mut().enumerate() {
            for at in &*swarm {
                self.swarm_of[*at] = number;
            }
            drop_repeated_deploys(swarm, &self.members);
        }
        swarms
    }

    fn have_bond(&self, own: usize, at: usize) -> bool {
        self.bonds[at].iter().any(|it| self.bonds[own].binary_search(it).is_ok())
    }

    /// Returns how sure it is that the members with the indexes `own` and `at` run on one swarm, or `None` if rules
    /// should not compare them.
    fn relation(&self, own: usize, at: usize) -> Option<NeighborRelation> {
        // They have nothing in common, such as an inventory, a deploy script or an external network.
        if !self.have_bond(own, at) {
            return None;
        }

        let one = &self.members[own];
        let other = &self.members[at];
        let tie = one.tie(other)?;
        // Variants of one stack, such as staging and production, usually run on different swarms. They are neighbors
        // only if one script or list deploys both under different names, and they don't differ in the environments that
        // their names and paths mention.
        let are_variants = self.are_variants(own, at, tie);
        if are_variants && !self.traits[own].as_ref()?.is_copy_of(self.traits[at].as_ref()?) {
            return None;
        }

        // `Named` means "probably on one swarm". Anything stronger needs two distinct stacks that both have the best
        // evidence of a deploy in this repository, and that are grouped into one swarm or show no different targets.
        let is_certain = !are_variants
            && one.evidence.min(other.evidence) == self.strongest
            && (self.swarm_of[own] == self.swarm_of[at] || one.has_target_of(other));
        Some(NeighborRelation {
            tie: if is_certain { tie } else { SameSwarmEvidence::Named },
            is_copy: are_variants,
        })
    }

    /// Whether two stacks are environments or copies of one stack, which usually run on different swarms.
    ///
    /// An inventory that applies to both does not disprove that: `-n nodes.yml` describes production, and says nothing
    /// about staging. Only a run that deploys both does, or settings that list both with the same nodes.
    fn are_variants(&self, own: usize, at: usize, tie: SameSwarmEvidence) -> bool {
        let (one, other) = (&self.members[own], &self.members[at]);
        let are_deployed = one.home.by.is_some() && other.home.by.is_some();
        let are_together = (are_deployed && one.site().is_in_run_of(other.site()))
            || (tie == SameSwarmEvidence::Nodes && one.is_listed && other.is_listed);

        let traits = self.traits[own].as_ref().zip(self.traits[at].as_ref());
        !are_together && traits.is_some_and(|(one, other)| one.is_variant_of(other, tie))
    }

    /// Whether two members are planned on one swarm.
    ///
    /// Stacks on one swarm compete for its nodes and ports, so planning `shop-staging` next to `shop-prod` could report
    /// conflicts that never happen. The rule is that two stacks meet, unless something shows that they run in different
    /// places, or that just one of them is meant to run.
    ///
    /// Each has a level of evidence: a script or the settings deploy it (`Deployed`), a document does (`Described`), or
    /// it is guessed from its file (`Resembles`).
    fn can_meet(&self, index: usize, other_index: usize) -> bool {
        let one = &self.members[index];
        let other = &self.members[other_index];
        let traits = self.traits[index].as_ref().zip(self.traits[other_index].as_ref());
        // The stacks differ in the environments that their names and paths mention, or share a file.
        let is_other_environment =
            || traits.is_some_and(|(one, other)| one.is_other_environment(other));
        // A service has the same full name in both, so that one deploy would overwrite the other's.
        let replaces = || traits.is_some_and(|(one, other)| one.replaces(other));
        let shares_port = || traits.is_some_and(|(one, other)| one.shares_port(other));
        // They have different inventories or targets, or just one runs on a developer's machine.
        let are_apart = || one.site().is_apart_from(other.site());

        let weaker_evidence = one.evidence.min(other.evidence);
        // Two similar stacks are *alternatives* if just one is meant to run: they are for different environments, or
        // one replaces the other. That is also assumed if an inventory lists the nodes, where the two would take room
        // from each other and cause an error. For that, both must have the `strongest` evidence in the repository,
        // since a stack with less is at most a probable neighbor.
        let compete_for_nodes = one.home.nodes.is_some() && weaker_evidence == self.strongest;
        let are_alternatives = || compete_for_nodes || is_other_environment() || replaces();

        let are_named_together =
            !self.named_networks[index].is_disjoint(&self.named_networks[other_index]);

        // `tie` is `None` if the stacks have the same name, or are apart. The `Some` arms are for all other pairs.
        match one.tie(other) {
            // The user asks about both, and they share an external network.
            Some(_) if are_named_together && !is_other_environment() => true,
            // They look like versions of one stack, such as `traefik.yml` and `traefik-old.yml`.
            Some(tie) if self.are_variants(index, other_index, tie) => !are_alternatives(),
            // Both are really deployed, but they have no *bond*, such as a common script, inventory or network. If both
            // publish port 80, they can't both work on one swarm, so they are taken to go to different ones.
            Some(_)
                if weaker_evidence == DeployEvidence::Deployed
                    && !self.have_bond(index, other_index) =>
            {
                !shares_port()
            }
            // Two files can get the same name from their paths, and a swarm has only one service of each name.
            Some(_) => !replaces(),
            // One is a guess, so an equal name may be a coincidence. The other signs decide.
            None if weaker_evidence == DeployEvidence::Resembles => {
                !(are_alternatives() || are_apart())
            }
            // With `discover = false`, settings that list one name twice describe parts of one stack, unless those have
            // a service in common, or are apart.
            None if one.is_declared && other.is_declared => !(replaces() || are_apart()),
            // One script deploys both under one name, as two parts of a stack.
            None if one.adds_to(other) => true,
            // They go to different places, as `shop` for staging and `shop` for production do.
            None if are_apart() || one.is_for_other_environment(other) => false,
            // What remains are deploys of one name. With the same files, they deploy the same stack. With other services,
            // each deploys a part of it, unless they need the same port.
            None => one.repeats(other) || !(replaces() || shares_port()),
        }
    }
}

/// Returns the name of each network that can connect stacks, with those of the `indexes` whose stacks are on it. At
/// least one of them must use it without creating it, as with `external: true`.
fn by_network<'a>(
    indexes: &[usize],
    stacks: &'a [Arc<NeighborStack>],
) -> impl Iterator<Item = (&'a str, Vec<usize>)> + use<'a> {
    let mut networks: BTreeMap<&str, (bool, Vec<usize>)> = BTreeMap::new();
    for (at, stack) in indexes.iter().map(|at| (*at, &stacks[*at])) {
        let names =
            stack.services.iter().flat_map(|it| &it.names).map(|(network, _)| network.as_str());
        // An empty name depends on an unset variable. Docker's predefined networks exist on every node, and so show no
        // connection between stacks.
        let is_shared = |it: &&str| !["", "host", "bridge", "none"].contains(it);
        for name in names.filter(is_shared).collect::<BTreeSet<_>>() {
            let (is_external, all) = networks.entry(name).or_default();
            *is_external |= !stack.creates(name);
            all.push(at);
        }
    }

    networks.into_iter().filter_map(|(name, (is_external, all))| is_external.then_some((name, all)))
}

/// Divides stacks into groups that can run on one swarm together, and returns the indexes of each group's `members`.
///
/// Each goes into the first group in which it has the same inventory as all others and `can_meet` them. They are sorted
/// first, so the result is the same whichever stacks the user chooses. The exception is a stack that `goes_first`, so
/// that its unchosen alternative cannot take its place.
fn swarms(
    members: &[NeighborCandidate],
    goes_first: impl Fn(usize) -> bool,
    can_meet: impl Fn(usize, usize) -> bool,
) -> Vec<Vec<usize>> {
    let mut order: Vec<usize> = (0..members.len()).collect();
    // Place the strongest evidence first, so that a guess can't push a deployed stack out of its swarm. Within a
    // run, keep the order of the deploys.
    order.sort_by_key(|index| {
        let NeighborCandidate { home, routes, evidence, place, .. } = &members[*index];
        let in_run = routes.first().map(|it| (it.run.as_str(), it.position));
        let in_file = place.as_ref().map(|(file, line)| (file.as_str(), *line));
        (std::cmp::Reverse(*evidence), in_run.or(in_file), &home.files, &home.name)
    });

    let mut swarms = Vec::<Vec<usize>>::new();
    // Stacks with the same number are always deployed together by one script, and need no comparison.
    let runs = always_deployed_together(members);
    let (first, rest): (Vec<usize>, Vec<usize>) = order.iter().partition(|it| goes_first(**it));
    for newcomer in first.into_iter().chain(rest) {
        let can_run_beside = |index: &usize| {
            runs[newcomer] == runs[*index]
                || (members[newcomer].home.nodes == members[*index].home.nodes
                    && can_meet(newcomer, *index))
        };
        match swarms.iter_mut().find(|swarm_members| swarm_members.iter().all(can_run_beside)) {
            Some(swarm) => swarm.push(newcomer),
            None => swarms.push(vec![newcomer]),
        }
    }

    // `goes_first` only decides the groups. Within each, restore the order of the deploys.
    let positions: FxHashMap<usize, usize> = order.into_iter().zip(0..).collect();
    for swarm in &mut swarms {
        swarm.sort_by_key(|it| positions[it]);
    }
    swarms
}

/// Keeps one of the deploys in a `swarm` that have the same name and files, because their services run only once. It
/// has the lowest index, so that a chosen stack stays.
fn drop_repeated_deploys(swarm: &mut Vec<usize>, members: &[NeighborCandidate]) {
    let key = |index: usize| (&members[index].home.name, &members[index].home.files);
    let mut kept = FxHashMap::default();
    for &index in &*swarm {
        let lowest = kept.entry(key(index)).or_insert(index);
        *lowest = index.min(*lowest);
    }
    swarm.retain(|it| members[*it].home.name.is_empty() || kept[&key(*it)] == *it);
}

/// Returns a group number for each member. Members have the same number only if one script or job always deploys them
/// to the same target and nodes, under different names. Such stacks share a swarm, so a thousand of them need not be
/// compared in pairs.
///
/// A group's number is the index of its first member.
fn always_deployed_together(members: &[NeighborCandidate]) -> Vec<usize> {
    let mut firsts = FxHashMap::default();
    let mut names = FxHashSet::default();
    let numbers = members.iter().enumerate().map(|(at, member)| {
        let NeighborCandidate { home, routes, .. } = member;
        match &routes[..] {
            // A script (`by`) deploys it in only one way, and outside any condition.
            [route] if route.branches.is_empty() && home.by.is_some() => {
                let first = *firsts.entry((&route.run, &route.target, &home.nodes)).or_insert(at);
                // A second deploy of one name may replace the first, so it needs the full comparison.
                if names.insert((first, &home.name)) { first } else { at }
            }
            _ => at,
        }
    });
    numbers.collect()
}

impl NeighborCandidate {
    fn bonds(&self) -> BTreeSet<Bond<'_>> {
        let Home { nodes, by, is_named, .. } = &self.home;
        let bonds = [
            nodes.as_deref().map(Bond::Nodes),
            by.as_deref().map(Bond::Script),
            is_named.then_some(Bond::Named),
            self.may_share_network.then_some(Bond::Network("")),
        ];
        let runs = self.routes.iter().map(|it| Bond::Run(&it.run));
        let destinations = self.routes.iter().map(|it| &it.target).filter(|it| it.is_fixed());
        bonds.into_iter().flatten().chain(runs).chain(destinations.map(Bond::Destination)).collect()
    }

    fn site(&self) -> DeploySite<'_> {
        DeploySite {
            nodes: self.home.nodes.as_deref(),
            routes: &self.routes,
            is_for_development: self.is_for_development,
        }
    }

    /// Whether nothing shows a difference between the targets of the stacks.
    fn has_target_of(&self, other: &Self) -> bool {
        self.routes.is_empty()
            || other.routes.is_empty()
            || self.site().meetings(other.site()).any(|(own, other)| own.target == other.target)
    }

    /// Whether both deploy the same files under the same name.
    fn repeats(&self, other: &Self) -> bool {
        self.home.name == other.home.name && self.home.files == other.home.files
    }

    /// Whether two deploys of one name are known to be for different environments.
    fn is_for_other_environment(&self, other: &Self) -> bool {
        let [own_jobs, other_jobs] = [self, other].map(|it| {
            it.routes.iter().filter_map(|route| route.environment.as_ref()).collect::<BTreeSet<_>>()
        });
        let have_other_jobs =
            !own_jobs.is_empty() && !other_jobs.is_empty() && own_jobs.is_disjoint(&other_jobs);
        // Each part of a stack can have its own env file. For the same files, `eu.env` and `us.env` are environments.
        let have_other_values = self.repeats(other) && self.env_files != other.env_files;

        self.home.nodes != other.home.nodes
            || have_other_jobs
            || have_other_values
            || self.environments().differs_from(other.environments())
    }

    /// Returns the environments that the names of its files, scripts, jobs and arguments mention.
    fn environments(&self) -> EnvironmentKinds {
        let of_routes = self.routes.iter().flat_map(|route| {
            let arms = route.branches.iter().map(|it| &it.arm);
            arms.chain([&route.run]).chain(route.target.name())
        });
        EnvironmentKinds::named_in(
            self.relative_files.iter().chain(&self.env_files).chain(of_routes),
        )
    }

    /// Whether one run deploys both, and so adds the services of both to one stack.
    fn adds_to(&self, other: &Self) -> bool {
        self.home.name == other.home.name
            && self.home.files != other.home.files
            && self.site().is_in_run_of(other.site())
    }

    /// Returns how sure it is that two stacks share a swarm, given that they have something in common, such as a deploy
    /// script or a network. From strong to weak: both have the same inventory (`Nodes`), one run of a script deploys
    /// both (`Deployed`), or it is only probable (`Named`). Returns `None` if they have one name or are apart.
    pub fn tie(&self, other: &Self) -> Option<SameSwarmEvidence> {
        let own = &self.home;
        let others = &other.home;
        let has_same_name = !own.name.is_empty() && own.name == others.name;
        // Deploys of one name are one stack, or alternatives, and so are no neighbors. Stacks are apart if they have
        // different targets or inventories, and usually if just one is for a developer's machine.
        if has_same_name || self.site().is_apart_from(other.site()) {
            return None;
        }

        // If a condition or an argument chooses between them, nothing shows that both are ever chosen.
        let are_choices = || {
            let mut meetings = self.site().meetings(other.site()).peekable();
            meetings.peek().is_some() && meetings.all(|(own, other)| own.excludes(other))
        };

        if own.nodes.is_some() && others.nodes.is_some() && !are_choices() {
            Some(SameSwarmEvidence::Nodes)
        } else if self.site().is_in_run_of(other.site()) {
            Some(SameSwarmEvidence::Deployed)
        } else {
            Some(SameSwarmEvidence::Named)
        }
    }

    /// Whether every run that deploys both stacks deploys this one first, and there is such a run.
    pub(crate) fn is_before(&self, other: &Self) -> bool {
        let mut runs = self
            .site()
            .meetings(other.site())
            .filter(|(own, other)| own.run == other.run && !own.excludes(other))
            .peekable();
        runs.peek().is_some() && runs.all(|(own, other)| own.position < other.position)
    }
}
