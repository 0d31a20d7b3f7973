//! Limits the time and memory that reading scripts can take.
//!
//! Work is counted, not timed, so that the same input gives the same result on every machine. One unit is
//! about one byte that is copied.

use std::cell::Cell;

use swarm_plan_core::limit::{ExceededLimits, Limit};

/// The units for one script, including the scripts that it runs.
const PER_SCRIPT: usize = Limit::ScriptWork.most();

/// The units for all scripts of a repository.
const TOTAL: usize = 8 * PER_SCRIPT;

/// The units that are left for a script after the total is used up. They suffice for a typical script.
const MINIMUM: usize = 128 << 10;

/// The units for which a script that leads to no deploy is followed on all its paths, and those for which it is
/// followed at all. One path gets about as far with them as all paths do with [`PER_SCRIPT`].
pub(in crate::repository::discovery) const FOR_ALL_PATHS: usize = 512 << 10;
pub(in crate::repository::discovery) const FOR_ONE_PATH: usize = PER_SCRIPT / 8;

/// The maximum size of a value, such as that of a variable, in bytes.
pub(in crate::repository::discovery) const MAX_VALUE: usize = 256 << 10;

/// The cost of one command, without its arguments.
pub(in crate::repository::discovery) const COMMAND: usize = 256;

/// The cost of compiling a pattern and of searching the files with it.
pub(in crate::repository::discovery) const SEARCH: usize = 16 * COMMAND;

/// The work that is left for the script that is being read.
#[derive(Debug)]
pub(crate) struct ScriptBudget {
    /// `None` once the budget is exceeded.
    left: Cell<Option<usize>>,
    spent_in_total: Cell<usize>,
    /// The units that the earlier scripts have spent.
    spent_before: usize,
    /// The other limits that the script has exceeded.
    pub(in crate::repository::discovery) exceeded_limits: ExceededLimits,
}

impl Default for ScriptBudget {
    fn default() -> Self {
        Self::after(0)
    }
}

impl ScriptBudget {
    /// Returns the budget of a script, after the earlier ones have `spent` this many units.
    pub(in crate::repository::discovery) fn after(spent: usize) -> Self {
        Self {
            left: Cell::new(Some(Self::share_after(spent))),
            spent_in_total: Cell::new(spent),
            spent_before: spent,
            exceeded_limits: ExceededLimits::default(),
        }
    }

    /// Returns the units that such a script can spend.
    pub(in crate::repository::discovery) fn share_after(spent: usize) -> usize {
        TOTAL.saturating_sub(spent).clamp(MINIMUM, PER_SCRIPT)
    }

    /// Returns the units that this script has spent.
    pub(in crate::repository::discovery) fn spent(&self) -> usize {
        self.spent_in_total.get() - self.spent_before
    }

    /// Returns a separate budget for a second interpretation of the script.
    pub(in crate::repository::discovery) fn for_another_attempt(&self) -> Self {
        Self {
            exceeded_limits: self.exceeded_limits.clone(),
            ..Self::after(self.spent_in_total.get())
        }
    }

    /// Counts the `units` of such an attempt towards the total of all scripts.
    pub(in crate::repository::discovery) fn charge_total(&self, units: usize) {
        self.spent_in_total.set(self.spent_in_total.get() + units);
    }

    /// Starts another attempt with the script.
    pub(super) fn renew(&self) {
        self.left.set(Some(Self::share_after(self.spent_in_total.get())));
    }

    /// Whether a script that needs `units` is followed to its end after the earlier ones have `spent` this many.
    pub(in crate::repository::discovery) fn suffices_after(spent: usize, units: usize) -> bool {
        units < Self::share_after(spent + units)
    }

    /// Whether [`Self::spend`] would succeed.
    pub(super) fn can_afford(&self, units: usize) -> bool {
        self.left.get().is_some_and(|left| left >= units)
    }

    /// Takes `units` from the budget. Returns false if it is exceeded, in which case the work must not be done.
    pub(in crate::repository::discovery) fn spend(&self, units: usize) -> bool {
        let Some(left) = self.left.get() else { return false };
        self.spent_in_total.set(self.spent_in_total.get() + units.min(left));
        self.left.set(left.checked_sub(units));
        !self.is_exceeded()
    }

    /// Like [`Self::spend`], for a value of `size` bytes that is about to be built.
    pub(in crate::repository::discovery) fn allocate(&self, size: usize) -> bool {
        if size > MAX_VALUE {
            self.exceed();
        }
        self.spend(size)
    }

    /// Gives up on the script.
    pub(in crate::repository::discovery) fn exceed(&self) {
        self.left.set(None);
    }

    pub(in crate::repository::discovery) fn is_exceeded(&self) -> bool {
        self.left.get().is_none()
    }

    /// Like [`str::replace`], but returns the empty string if the result exceeds the budget.
    pub(in crate::repository::discovery) fn replace(
        &self,
        text: &str,
        from: &str,
        to: &str,
    ) -> String {
        let size = text.matches(from).count().saturating_mul(to.len()).saturating_add(text.len());
        if self.allocate(size) { text.replace(from, to) } else { String::new() }
    }
}
