//! Finds what belongs to a place in a stack's files, such as the variables that a string uses.

use std::collections::BTreeMap;

use crate::source::Span;

/// Items with the spans at which they are written or used. Two different spans must not overlap.
#[derive(Clone)]
pub(super) struct PlacedItems<T> {
    items: Vec<T>,
    indexes: BTreeMap<Span, Vec<usize>>,
}

impl<T> Default for PlacedItems<T> {
    fn default() -> Self {
        Self { items: Vec::new(), indexes: BTreeMap::new() }
    }
}

impl<T> PlacedItems<T> {
    pub(super) fn add(&mut self, item: T, places: &[Span]) {
        for place in places {
            self.indexes.entry(*place).or_default().push(self.items.len());
        }
        self.items.push(item);
    }

    pub(super) fn all(&self) -> &[T] {
        &self.items
    }

    /// Returns each item that has a place which overlaps a `span`.
    pub(super) fn at(&self, span: Span) -> Vec<&T> {
        let end = Span::new(span.source, span.end(), span.end());
        let overlapping = (self.indexes.range(..end).rev())
            .take_while(|(place, _)| place.source == span.source && place.end() > span.start());

        let mut indexes: Vec<_> = overlapping.flat_map(|(_, indexes)| indexes).collect();
        indexes.sort_unstable();
        indexes.dedup();
        indexes.into_iter().map(|it| &self.items[*it]).collect()
    }
}
