//! Determines which stacks run in the same swarm, so that rules can compare them.
//!
//! | two deploys are | if | [`Tie`] |
//! |---|---|---|
//! | apart | they have the same name, other targets or inventories, or exclude each other | none |
//! | together | they have the same inventory | `Nodes` |
//! | together | one run of a script, job or Make target reaches both | `Deployed` |
//! | probably together | they share an external network, or one file lists both | `Named` |

mod interests;
mod variants;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use crate::project::deployment::Origin;
use crate::project::kind::{Kind, kind};
use crate::project::neighbors::variants::{StackTraits, common_folder};
use crate::project::route::Route;
use crate::stack::neighbors::{Neighbor, NeighborStack, Neighbors, Tie};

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

/// Returns the path of the script or configuration that deploys a stack. Documents do not count,
/// because their commands are only examples.
pub fn deployed_by(origin: &Origin) -> Option<&str> {
    match origin {
        Origin::Deployed { path, .. } if kind(path) == Some(Kind::Document) => None,
        Origin::Deployed { path, .. } | Origin::Settings { path, .. } => Some(path),
        Origin::Look => None,
    }
}

/// A stack that may have neighbors.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Member<'a> {
    pub(crate) home: &'a Home,
    /// The ways in which scripts deploy it.
    pub(crate) routes: &'a [Route],
    /// Whether it may be on a network that another stack uses.
    pub(crate) may_share_network: bool,
}

/// Something that the stacks of a swarm can have in common.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Bond<'a> {
    Nodes(&'a Path),
    Run(&'a str),
    Script(&'a Path),
    Named,
    /// An external network, by its name. Before the stacks are loaded, the name is empty.
    Network(&'a str),
}

/// In a larger group, a stack is compared only with those that use something that it does too.
const MAX_COMPARED_IN_FULL: usize = 200;

/// Returns the neighbors of each stack. `load` must return the stacks at the given indexes of
/// `homes`, in the same order.
pub fn neighbors(
    homes: &[Home],
    load: impl Fn(&[usize]) -> Vec<NeighborStack>,
) -> Vec<Arc<Neighbors>> {
    let member = |home| Member { home, routes: &[], may_share_network: false };
    let members: Vec<_> = homes.iter().map(member).collect();
    let related = related_stacks(&members, homes.len(), load).into_iter();
    related.map(|all| Arc::new(Neighbors(all.into_iter().map(|it| it.1).collect()))).collect()
}

/// Returns the neighbors of the first `chosen` members, each with its index. `load` is called once.
pub(crate) fn related_stacks(
    members: &[Member],
    chosen: usize,
    load: impl FnOnce(&[usize]) -> Vec<NeighborStack>,
) -> Vec<Vec<(usize, Neighbor)>> {
    let mut groups: BTreeMap<Bond, Vec<usize>> = BTreeMap::new();
    for (at, member) in members.iter().enumerate() {
        member.bonds().into_iter().for_each(|it| groups.entry(it).or_default().push(at));
    }
    groups.retain(|_, all| all.len() > 1 && all[0] < chosen);
    let wanted: BTreeSet<usize> = groups.values().flatten().copied().collect();
    let wanted: Vec<usize> = wanted.into_iter().collect();
    let stacks: BTreeMap<usize, _> =
        wanted.iter().copied().zip(load(&wanted).into_iter().map(Arc::new)).collect();

    let on_networks = groups.remove(&Bond::Network("")).unwrap_or_default();
    let on_networks = on_networks.iter().filter_map(|at| Some((*at, &**stacks.get(at)?)));
    groups.extend(interests::by_network(on_networks).map(|(name, all)| (Bond::Network(name), all)));
    let mut candidates = vec![BTreeSet::new(); chosen];
    for group in groups.values().collect::<BTreeSet<_>>() {
        if group.len() > MAX_COMPARED_IN_FULL {
            let group = group.iter().filter_map(|at| Some((*at, &**stacks.get(at)?)));
            interests::add_pairs(&group.collect::<Vec<_>>(), &mut candidates);
            continue;
        }
        for own in group.iter().filter(|it| **it < chosen) {
            candidates[*own].extend(group);
        }
    }

    let common = common_folder(wanted.iter().flat_map(|at| &members[*at].home.files));
    let traits =
        stacks.iter().map(|(at, it)| (*at, StackTraits::of(members[*at].home, it, &common)));
    let traits: BTreeMap<usize, StackTraits> = traits.collect();
    let neighbor = |own: usize, at: usize| {
        let (one, other) = (&members[own], &members[at]);
        let (tie, stack) = (one.tie(other).filter(|_| own != at)?, stacks.get(&at)?);
        let are_deployed = one.home.by.is_some() && other.home.by.is_some();
        let (own, other) = (traits.get(&own)?, traits.get(&at)?);
        let stack = if tie > Tie::Named && are_deployed || !own.is_variant_of(other, tie) {
            Arc::clone(stack)
        } else if own.is_copy_of(other) {
            // Copies differ in their variables, so only the names of their services are certain.
            Arc::new(stack.names_only())
        } else {
            return None;
        };
        Some((at, Neighbor { stack, tie }))
    };
    let all = candidates.into_iter().enumerate();
    all.map(|(own, others)| others.into_iter().filter_map(|at| neighbor(own, at)).collect())
        .collect()
}

impl<'a> Member<'a> {
    fn bonds(&self) -> BTreeSet<Bond<'a>> {
        let Home { nodes, by, is_named, .. } = self.home;
        let bonds = [
            nodes.as_deref().map(Bond::Nodes),
            by.as_deref().map(Bond::Script),
            is_named.then_some(Bond::Named),
            self.may_share_network.then_some(Bond::Network("")),
        ];
        bonds.into_iter().flatten().chain(self.routes.iter().map(|it| Bond::Run(&it.run))).collect()
    }

    /// Returns the pairs of routes on which both stacks can reach one swarm.
    fn meetings(&self, other: &Self) -> impl Iterator<Item = (&'a Route, &'a Route)> {
        let pairs = self.routes.iter().flat_map(|own| other.routes.iter().map(move |it| (own, it)));
        pairs.filter(|(own, other)| own.meets(other))
    }

    /// Returns how sure it is that two stacks with a common bond share a swarm. `None` if they do not.
    pub(crate) fn tie(&self, other: &Self) -> Option<Tie> {
        let (own, others) = (self.home, other.home);
        let has_routes = !self.routes.is_empty() && !other.routes.is_empty();
        let inventories = own.nodes.as_ref().zip(others.nodes.as_ref());
        let is_apart = !own.name.is_empty() && own.name == others.name
            || inventories.is_some_and(|it| it.0 != it.1)
            || has_routes && self.meetings(other).next().is_none();
        match () {
            () if is_apart => None,
            () if inventories.is_some() => Some(Tie::Nodes),
            () if self.meetings(other).any(|it| it.0.run == it.1.run) => Some(Tie::Deployed),
            () => Some(Tie::Named),
        }
    }

    /// Whether every run that deploys both stacks deploys this one first, and there is such a run.
    pub(crate) fn is_before(&self, other: &Self) -> bool {
        let mut runs = self.meetings(other).filter(|it| it.0.run == it.1.run).peekable();
        runs.peek().is_some() && runs.all(|it| it.0.position < it.1.position)
    }
}
