//! Finds the neighbors of a stack by what they have, such as a port or a name, without visiting the others.
//!
//! All stacks of a run share one [`StackDirectory`]. It has an index for each type of [`NeighborKey`], which is built
//! when the first stack asks for such a key.

use std::any::{Any, TypeId};
use std::fmt;
use std::hash::Hash;
use std::panic::RefUnwindSafe;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use rustc_hash::FxHashMap;

use crate::source::SourceId;
use crate::stack::Stack;
use crate::stack::derived::DerivedCache;
use crate::stack::neighbors::{
    Neighbor, NeighborService, NeighborStack, Neighbors, SameSwarmEvidence,
};

/// Something that a stack or a service has, and by which other stacks find it.
pub trait NeighborKey: Eq + Hash + Send + Sync + Sized + 'static {
    /// Returns the keys by which [`Neighborhood::services`] finds a service.
    fn of_service(_stack: &NeighborStack, _service: &NeighborService) -> Vec<Self> {
        Vec::new()
    }

    /// Returns the keys by which [`Neighborhood::stacks`] finds a stack.
    fn of_stack(_stack: &NeighborStack) -> Vec<Self> {
        Vec::new()
    }
}

/// The relation of a stack to one of its neighbors.
#[derive(Clone, Copy, Debug)]
pub struct NeighborRelation {
    pub tie: SameSwarmEvidence,
    /// Whether it is a copy with other variables, so that only the names of its services are certain.
    pub is_copy: bool,
}

/// Takes the indexes of a stack and of another one. Returns `None` if they do not share a swarm.
type Relate = Box<dyn Fn(usize, usize) -> Option<NeighborRelation> + Send + Sync + RefUnwindSafe>;

/// The owners of a key, with the stacks that are left out last. Each is the index of a stack and of its service.
type Owners = Arc<Vec<(usize, Option<usize>)>>;

type Index<K> = FxHashMap<K, Owners>;

/// What speaks against a deploy of a stack.
#[derive(Clone, Copy, Debug, Default)]
pub struct DeployStanding {
    /// Whether the commands that deploy most stacks leave it out.
    pub is_left_out: bool,
}

/// The stacks of a run.
pub struct StackDirectory {
    stacks: Vec<Arc<NeighborStack>>,
    /// Each of `stacks` with only the names of its services.
    copies: Vec<OnceLock<Arc<NeighborStack>>>,
    /// One for each of `stacks`.
    standings: Vec<DeployStanding>,
    relate: Relate,
    /// The decoded labels of the services.
    labels: DerivedCache,
    /// An [`Index`] for each type of key.
    indexes: Mutex<FxHashMap<TypeId, Box<dyn Any + Send>>>,
}

impl StackDirectory {
    /// Creates the directory in which the stacks of a run look each other up.
    ///
    /// `standings` has an entry for each of the `stacks`, which says whether the commands that deploy most stacks leave
    /// it out. The indexes list such stacks last. `relate` takes two positions in `stacks`, and returns the relation of
    /// the first to the second, or `None` if they don't share a swarm.
    pub fn new(
        stacks: Vec<Arc<NeighborStack>>,
        standings: Vec<DeployStanding>,
        relate: Relate,
    ) -> Arc<Self> {
        let copies = stacks.iter().map(|_| OnceLock::new()).collect();
        Arc::new(Self {
            stacks,
            copies,
            standings,
            relate,
            labels: DerivedCache::default(),
            indexes: Mutex::default(),
        })
    }

    /// Returns the neighbors of the stack at this index.
    pub fn around(self: &Arc<Self>, own: usize) -> Neighborhood {
        Neighborhood { directory: Some(Arc::clone(self)), own }
    }

    fn owners<K: NeighborKey>(&self, key: &K) -> Option<Owners> {
        let mut indexes = self.indexes.lock().unwrap_or_else(PoisonError::into_inner);
        let index = indexes.entry(TypeId::of::<K>()).or_insert_with(|| Box::new(self.index::<K>()));
        index.downcast_ref::<Index<K>>()?.get(key).cloned()
    }

    /// Builds the map from each key of the type `K`, such as a port or a secret's name, to its owners. An owner is the
    /// index of a stack with that of its service, or with `None` if the stack itself has the key.
    fn index<K: NeighborKey>(&self) -> Index<K> {
        let mut index = Index::default();
        let mut add = |keys: Vec<K>, owner| {
            for key in keys {
                let owners: &mut Vec<_> = Arc::make_mut(index.entry(key).or_default());
                // An owner can have the same key twice, but is listed once.
                if owners.last() != Some(&owner) {
                    owners.push(owner);
                }
            }
        };

        let mut stacks: Vec<_> = self.stacks.iter().enumerate().collect();
        // The owners of a key keep this order, so the stacks that the usual deploy commands leave out come last.
        stacks.sort_by_key(|(at, _)| self.standings[*at].is_left_out);
        for (at, stack) in stacks {
            add(K::of_stack(stack), (at, None));
            for (position, service) in stack.services.iter().enumerate() {
                add(K::of_service(stack, service), (at, Some(position)));
            }
        }

        index
    }
}

/// The stacks that share a swarm with one stack. The default value is empty.
///
/// It answers questions such as "which services of other stacks use the secret `db_password`?" from indexes
/// that all stacks of a run share. [`Neighbors`] is a plain list of such stacks. Searching that list for each
/// stack would take quadratic time in a repository with many stacks.
#[derive(Clone, Default)]
pub struct Neighborhood {
    directory: Option<Arc<StackDirectory>>,
    own: usize,
}

impl fmt::Debug for Neighborhood {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Neighborhood").field(&self.own).finish()
    }
}

/// A service of another stack that has a key.
#[derive(Clone, Copy, Debug)]
pub struct IndexedService<'a> {
    pub stack: &'a NeighborStack,
    pub service: &'a NeighborService,
    pub tie: SameSwarmEvidence,
    /// Sorts services by their stacks, and then as their stack lists them.
    pub order: (usize, usize),
}

impl Neighborhood {
    /// Takes a list of all neighbors.
    pub fn of(neighbors: &Neighbors) -> Self {
        if neighbors.0.is_empty() {
            return Self::default();
        }
        let (stacks, ties): (Vec<_>, Vec<_>) =
            neighbors.0.iter().map(|it| (Arc::clone(&it.stack), it.tie)).unzip();
        let own = stacks.len();
        let relate = move |_, at: usize| Some(NeighborRelation { tie: ties[at], is_copy: false });
        StackDirectory::new(stacks, vec![DeployStanding::default(); own], Box::new(relate))
            .around(own)
    }

    /// Returns `true` if the stack certainly has no neighbors. `false` does not imply that it has any.
    pub fn is_alone(&self) -> bool {
        self.directory.is_none()
    }

    /// Returns the place in which all stacks of the run keep the decoded labels of their neighbors.
    pub fn labels(&self) -> Option<&DerivedCache> {
        self.directory.as_ref().map(|it| &it.labels)
    }

    /// Whether a conflict with the neighbors of these names needs a stack that the deploy commands leave out.
    pub fn needs_left_out_stack<'n>(&self, names: impl Iterator<Item = &'n String>) -> bool {
        let Some(directory) = &self.directory else { return false };
        let owners = names.flat_map(|it| self.owners(&StackName(it.clone())));
        let mut others = owners.map(|(at, _)| at).filter(|at| self.view(*at).is_some()).peekable();
        others.peek().is_some()
            && (directory.standings.get(self.own).is_some_and(|it| it.is_left_out)
                || others.all(|at| directory.standings[at].is_left_out))
    }

    /// Lists all neighbors. This visits every stack of the run.
    pub fn all(&self) -> Neighbors {
        let all = 0..self.directory.as_ref().map_or(0, |it| it.stacks.len());
        let all = all.filter_map(|at| self.view(at));
        Neighbors(
            all.map(|(stack, it)| Neighbor { stack: Arc::clone(stack), tie: it.tie }).collect(),
        )
    }

    /// Returns the neighbors that have a key.
    pub fn stacks<K: NeighborKey>(
        &self,
        key: K,
    ) -> impl Iterator<Item = (&NeighborStack, SameSwarmEvidence)> {
        self.owners(&key).filter(|(_, service)| service.is_none()).filter_map(move |(at, _)| {
            let (stack, NeighborRelation { tie, is_copy }) = self.view(at)?;
            (!is_copy || K::of_stack(stack).contains(&key)).then_some((&**stack, tie))
        })
    }

    /// Returns the services of the neighbors that have a key.
    pub fn services<K: NeighborKey>(&self, key: K) -> impl Iterator<Item = IndexedService<'_>> {
        self.owners(&key).filter_map(move |(at, position)| {
            let position = position?;
            let (stack, NeighborRelation { tie, is_copy }) = self.view(at)?;
            let service = &stack.services[position];
            let resident = IndexedService { stack, service, tie, order: (at, position) };
            (!is_copy || K::of_service(stack, service).contains(&key)).then_some(resident)
        })
    }

    /// Returns the services with a key in the stacks of the run that are not known to be neighbors, or are
    /// taken for copies.
    pub fn strangers<'a, K: NeighborKey>(
        &'a self,
        key: &K,
    ) -> impl Iterator<Item = &'a NeighborService> + use<'a, K> {
        let others = self.owners(key).filter(|&(at, _)| {
            at != self.own && self.view(at).is_none_or(|(_, relation)| relation.is_copy)
        });
        others.filter_map(|(at, position)| {
            self.directory.as_ref()?.stacks[at].services.get(position?)
        })
    }

    /// Returns the proxies of the stack at this index.
    pub fn routing(&self, at: usize) -> Option<&DerivedCache> {
        Some(&self.directory.as_ref()?.stacks.get(at)?.routing)
    }

    /// Returns the path of a file of the stack at this index.
    pub fn file(&self, at: usize, source: SourceId) -> Option<&str> {
        let (_, path) =
            self.directory.as_ref()?.stacks.get(at)?.files.iter().find(|(it, _)| *it == source)?;
        Some(path)
    }

    /// Returns the services that have one of the keys, each once and in order.
    pub fn services_with_any<K: NeighborKey>(&self, keys: Vec<K>) -> Vec<IndexedService<'_>> {
        let mut all: Vec<_> = keys.into_iter().flat_map(|it| self.services(it)).collect();
        all.sort_by_key(|it| it.order);
        all.dedup_by_key(|it| it.order);
        all
    }

    fn owners<K: NeighborKey>(
        &self,
        key: &K,
    ) -> impl Iterator<Item = (usize, Option<usize>)> + use<K> {
        let owners = self.directory.as_ref().and_then(|it| it.owners(key));
        let mut indexes = 0..;
        std::iter::from_fn(move || owners.as_ref()?.get(indexes.next()?).copied())
    }

    /// Returns as much of the stack at this index as is certain, if it is a neighbor.
    fn view(&self, at: usize) -> Option<(&Arc<NeighborStack>, NeighborRelation)> {
        if at == self.own {
            return None;
        }

        let directory = self.directory.as_ref()?;
        let relation = (directory.relate)(self.own, at)?;
        let stack = &directory.stacks[at];
        let copy = || directory.copies[at].get_or_init(|| Arc::new(stack.names_only()));
        Some((if relation.is_copy { copy() } else { stack }, relation))
    }
}

impl Stack {
    /// The other stacks of the swarm.
    #[doc(hidden)]
    pub fn neighborhood(&self) -> &Neighborhood {
        self.context.neighborhood.get_or_init(|| Neighborhood::of(&self.neighbors))
    }
}

/// The name of a stack. It is empty if it is not known.
#[derive(Debug, PartialEq, Eq, Hash)]
pub struct StackName(pub String);

impl NeighborKey for StackName {
    fn of_stack(stack: &NeighborStack) -> Vec<Self> {
        vec![Self(stack.name.clone())]
    }
}
