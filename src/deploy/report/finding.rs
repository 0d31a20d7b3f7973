//! A finding in the report of a repository, where other stacks can have copies of it and a baseline can accept it.

use std::ops::{Deref, DerefMut};

use crate::rules::framework::finding::TrackedFinding;

/// A finding, and whether the report of its repository lists it.
///
/// A [`TrackedFinding`] only knows its own stack. If `staging` and `prod` both use `base.yml`, each gets a finding
/// for a mistake in that file. One copy has a `listing` with both labels, and the other has none, so the user sees
/// the mistake once.
#[derive(Clone, Debug)]
pub(crate) struct RepositoryFinding {
    pub tracked: TrackedFinding,
    /// How a report lists it; `None` if a copy in another stack stands for it.
    pub listing: Option<ListingFacts>,
    /// Whether a baseline accepts it.
    pub is_accepted: bool,
    /// Whether a change has put its secret in the place of one that a baseline accepts.
    pub is_other_secret: bool,
}

/// The facts about a listed finding and its copies.
#[derive(Clone, Debug, Default)]
pub(crate) struct ListingFacts {
    /// The labels of the stacks that have it.
    pub labels: Vec<String>,
    /// Whether other stacks use its file without having it.
    pub is_partial: bool,
    /// Whether it is new in one of these stacks.
    pub is_new: bool,
}

impl RepositoryFinding {
    /// Lists a finding for the one stack with this label.
    pub(crate) fn new(tracked: TrackedFinding, label: &str) -> Self {
        let listing = ListingFacts {
            labels: vec![label.to_owned()],
            is_partial: false,
            is_new: tracked.is_new(),
        };
        Self { tracked, listing: Some(listing), is_accepted: false, is_other_secret: false }
    }

    /// Whether a report lists it: it is not a duplicate, and no baseline accepts it.
    pub(crate) fn is_listed(&self) -> bool {
        self.listing.is_some() && (!self.is_accepted || self.is_other_secret)
    }
}

impl Deref for RepositoryFinding {
    type Target = TrackedFinding;

    fn deref(&self) -> &TrackedFinding {
        &self.tracked
    }
}

impl DerefMut for RepositoryFinding {
    fn deref_mut(&mut self) -> &mut TrackedFinding {
        &mut self.tracked
    }
}
