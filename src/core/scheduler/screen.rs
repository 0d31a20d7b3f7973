//! What the nodes say to every task that asks the same, whatever runs there: worked out once for all
//! services.

use crate::cluster::{Cluster, Node};
use crate::scheduler::demand::Demand;
use crate::scheduler::filter::Candidate;
use crate::scheduler::filters;
use crate::scheduler::kind::asks_for_names;
use crate::scheduler::node_set::NodeSet;
use crate::scheduler::preference::Preference;
use crate::scheduler::shape::Shape;
use crate::scheduler::state::State;
use rustc_hash::FxHashMap;
use std::sync::Arc;

/// What the filters say whose answer never changes.
#[derive(Debug)]
pub(super) struct Screen {
    /// For each node the place of the first filter that never admits it, or [`ADMITTED`].
    pub(super) said: Arc<[u8]>,
    /// The nodes that are admitted.
    pub(super) allowed: NodeSet,
}

/// More than there are filters.
pub(super) const ADMITTED: u8 = u8::MAX;

/// How many shapes are kept: stacks spread over few labels, and a large cluster is not to fill the memory.
const SHAPES: usize = 32;
/// How much of screens is kept, in bytes: each service may be pinned to another node.
const SCREENS: usize = 32 << 20;

/// A demand, and what the nodes say to all that allow the same nodes.
type Screened<'a> = (Arc<Demand<'a>>, Arc<Screen>);

/// What was asked already. It holds as long as the nodes are what they are.
#[derive(Clone, Debug, Default)]
pub(super) struct Known<'a> {
    /// By [`Demand::nodes_fingerprint`].
    screens: Arc<FxHashMap<u64, Screened<'a>>>,
    shapes: Vec<(Vec<Preference<'a>>, Arc<Shape>)>,
}

impl<'a> State<'a> {
    /// The same nodes without any task, and what is known of them. `cluster` has these nodes.
    pub(crate) fn emptied(&self, cluster: &'a Cluster) -> Self {
        Self { known: self.known.clone(), ..Self::new(cluster) }
    }

    /// Works out what a demand needs while there is room to keep it, so that copies of the state need not.
    pub(crate) fn prepare(&mut self, demand: &Demand<'a>) {
        if self.keeps_screens() {
            self.screen(demand);
        }
        if !demand.preferences.is_empty() && self.known.shapes.len() < SHAPES {
            self.shape(&demand.preferences);
        }
    }

    pub(super) fn screen(&mut self, demand: &Demand<'a>) -> Arc<Screen> {
        if let Some(known) = self.known_screen(demand) {
            return known;
        }
        let screen = self.new_screen(demand);
        if !self.keeps_screens() {
            self.known.screens = Arc::default();
        }
        let known = (Arc::new(demand.clone()), screen.clone());
        Arc::make_mut(&mut self.known.screens).insert(demand.nodes_fingerprint(), known);
        screen
    }

    /// Whether there is room for another one.
    fn keeps_screens(&self) -> bool {
        self.known.screens.len() * self.nodes.len() < SCREENS
    }

    /// The same for who only looks at the nodes.
    pub(super) fn screen_of(&self, demand: &Demand) -> Arc<Screen> {
        self.known_screen(demand).unwrap_or_else(|| self.new_screen(demand))
    }

    fn known_screen(&self, demand: &Demand) -> Option<Arc<Screen>> {
        let (known, screen) = self.known.screens.get(&demand.nodes_fingerprint())?;
        known.allows_the_same_nodes(demand).then(|| screen.clone())
    }

    fn new_screen(&self, demand: &Demand) -> Arc<Screen> {
        let filters = filters::ALL.iter().enumerate();
        let filters: Vec<_> =
            filters.filter(|(_, it)| !it.changes && (it.applies)(demand)).collect();
        let refusing = |index: u32| {
            let node = &self.nodes[index as usize];
            let candidate = Candidate { node, index, own_tasks: 0, volumes: &self.volumes };
            let refusing = filters.iter().find(|(_, it)| !(it.admits)(demand, &candidate));
            refusing.map_or(ADMITTED, |it| it.0 as u8)
        };
        let said: Arc<[u8]> = if asks_for_names(demand) {
            (0..self.nodes.len() as u32).map(refusing).collect()
        } else {
            let answers: Vec<u8> = self.kinds.first.iter().copied().map(refusing).collect();
            self.kinds.spread(&answers)
        };
        let mut allowed = NodeSet::default();
        for (_, place) in self.by_name.iter().zip(0..).filter(|it| said[*it.0 as usize] == ADMITTED)
        {
            allowed.insert(place);
        }
        Arc::new(Screen { said, allowed })
    }

    pub(super) fn shape(&mut self, preferences: &[Preference<'a>]) -> Arc<Shape> {
        if let Some((_, known)) = self.known.shapes.iter().find(|it| it.0 == preferences) {
            return known.clone();
        }
        let firsts = self.kinds.first.iter().map(|&it| self.nodes[it as usize].node);
        let firsts: Vec<&Node> = firsts.collect();
        let shape = Arc::new(Shape::new(preferences, &firsts, &self.kinds, &self.by_name));
        if self.known.shapes.len() == SHAPES {
            self.known.shapes.remove(0);
        }
        self.known.shapes.push((preferences.to_vec(), shape.clone()));
        shape
    }
}
