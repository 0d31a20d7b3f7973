//! Tracks which kinds of input exist, so that rules without input are skipped. For most stacks,
//! that is half of the rules.

use crate::rules::framework::rule::Check;

/// A set of the kinds of input that rules check.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Subjects(u8);

impl Subjects {
    /// The stack and its services, which always exist.
    pub const STACK: Self = Self(1);
    /// Problems from loading or converting the stack.
    pub(crate) const PROBLEMS: Self = Self(1 << 1);
    /// Locations that expose a secret.
    pub(crate) const EXPOSURES: Self = Self(1 << 2);
    /// Problems in the inventory.
    pub(crate) const INVENTORY: Self = Self(1 << 3);
    /// The nodes of an inventory.
    pub const CLUSTER: Self = Self(1 << 4);
    /// The changes that a deploy makes to the running stack.
    pub const CHANGES: Self = Self(1 << 5);
    /// Comments that silence rules.
    pub(crate) const SUPPRESSIONS: Self = Self(1 << 6);

    /// Returns the empty set if `are_none` is true, and `self` otherwise.
    #[must_use]
    pub fn unless(self, are_none: bool) -> Self {
        if are_none { Self::default() } else { self }
    }

    #[must_use]
    pub fn and(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// Returns whether the two sets have a subject in common.
    pub fn intersects(self, other: Self) -> bool {
        self.0 & other.0 != 0
    }
}

impl Check {
    /// Returns the kinds of input that the check needs.
    pub fn subjects(&self) -> Subjects {
        match self {
            Self::Problem(_) => Subjects::PROBLEMS,
            Self::Service(_) | Self::Stack(_) => Subjects::STACK,
            Self::Exposure(_) => Subjects::EXPOSURES,
            Self::Inventory(_) => Subjects::INVENTORY,
            Self::Cluster(_) | Self::Placement(_) => Subjects::CLUSTER,
            Self::Change(_) => Subjects::CHANGES,
            Self::Suppression(_) => Subjects::SUPPRESSIONS,
            Self::Several(all) => {
                all.iter().map(Self::subjects).fold(Subjects::default(), Subjects::and)
            }
        }
    }
}
