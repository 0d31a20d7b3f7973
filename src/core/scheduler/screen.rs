//! What the nodes say to every task that asks the same, whatever runs there: worked out once for all
//! services.

use crate::cluster::Node;
use crate::scheduler::demand::Demand;
use crate::scheduler::filter::Candidate;
use crate::scheduler::filters;
use crate::scheduler::kind::asks_for_names;
use crate::scheduler::preference::Preference;
use crate::scheduler::shape::Shape;
use crate::scheduler::state::State;
use std::sync::Arc;

/// For each node the place of the first filter that never admits it, or [`ADMITTED`].
pub(super) type Screen = Arc<[u8]>;

/// More than there are filters.
pub(super) const ADMITTED: u8 = u8::MAX;

/// How many answers are kept: stacks ask few things, and a large cluster is not to fill the memory.
const KEPT: usize = 32;

/// What was asked already. It holds as long as the nodes are what they are.
#[derive(Clone, Debug, Default)]
pub(super) struct Known<'a> {
    screens: Vec<(Arc<Demand<'a>>, Screen)>,
    shapes: Vec<(Vec<Preference<'a>>, Arc<Shape>)>,
}

impl<'a> State<'a> {
    /// Works out what a demand needs while there is room to keep it, so that copies of the state need not.
    pub(crate) fn prepare(&mut self, demand: &Demand<'a>) {
        if self.known.screens.len() < KEPT {
            self.screen(demand);
        }
        if !demand.preferences.is_empty() && self.known.shapes.len() < KEPT {
            self.shape(&demand.preferences);
        }
    }

    pub(super) fn screen(&mut self, demand: &Demand<'a>) -> Screen {
        if let Some(known) = self.known_screen(demand) {
            return known;
        }
        let screen = self.new_screen(demand);
        keep(&mut self.known.screens, (Arc::new(demand.clone()), screen.clone()));
        screen
    }

    /// The same for who only looks at the nodes.
    pub(super) fn screen_of(&self, demand: &Demand) -> Screen {
        self.known_screen(demand).unwrap_or_else(|| self.new_screen(demand))
    }

    fn known_screen(&self, demand: &Demand) -> Option<Screen> {
        let known = self.known.screens.iter().find(|it| it.0.allows_the_same_nodes(demand));
        known.map(|it| it.1.clone())
    }

    fn new_screen(&self, demand: &Demand) -> Screen {
        let filters = filters::ALL.iter().enumerate();
        let filters: Vec<_> =
            filters.filter(|(_, it)| !it.changes && (it.applies)(demand)).collect();
        let refusing = |index: u32| {
            let node = &self.nodes[index as usize];
            let candidate = Candidate { node, index, own_tasks: 0, volumes: &self.volumes };
            let refusing = filters.iter().find(|(_, it)| !(it.admits)(demand, &candidate));
            refusing.map_or(ADMITTED, |it| it.0 as u8)
        };
        if asks_for_names(demand) {
            (0..self.nodes.len() as u32).map(refusing).collect()
        } else {
            let answers: Vec<u8> = self.kinds.first.iter().copied().map(refusing).collect();
            self.kinds.spread(&answers)
        }
    }

    pub(super) fn shape(&mut self, preferences: &[Preference<'a>]) -> Arc<Shape> {
        if let Some((_, known)) = self.known.shapes.iter().find(|it| it.0 == preferences) {
            return known.clone();
        }
        let firsts = self.kinds.first.iter().map(|&it| self.nodes[it as usize].node);
        let firsts: Vec<&Node> = firsts.collect();
        let shape = Arc::new(Shape::new(preferences, &firsts, &self.kinds));
        keep(&mut self.known.shapes, (preferences.to_vec(), shape.clone()));
        shape
    }
}

/// The oldest goes where there are too many.
fn keep<T>(known: &mut Vec<T>, new: T) {
    if known.len() == KEPT {
        known.remove(0);
    }
    known.push(new);
}
