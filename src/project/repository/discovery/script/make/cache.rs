//! Parses each Makefile once for a script, which can call `make` hundreds of times.

use std::fmt;
use std::rc::Rc;

use rustc_hash::FxHashMap;

use super::parse::{Makefile, read};
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::script::budget::ScriptBudget;

/// The Makefiles that one script has called, by their paths. Scripts do not share them, because each must record
/// which files a Makefile includes.
#[derive(Default)]
pub(crate) struct ParsedMakefiles(FxHashMap<String, ParsedMakefile>);

struct ParsedMakefile {
    content: Rc<Makefile>,
    /// The units of the budget that parsing it has taken.
    cost: usize,
}

impl ParsedMakefiles {
    /// Returns the parsed form of the Makefile at `path`, which has this `text`. A cached result is charged to the work
    /// limit, `budget`, as much as parsing was, so the cache does not affect how far a script is followed.
    pub(super) fn get(
        &mut self,
        world: &DiscoveryFiles,
        path: &str,
        text: &str,
        budget: &ScriptBudget,
    ) -> Rc<Makefile> {
        // With too little budget, parse again, so that the result is cut short just as it would be without the cache.
        if let Some(known) = self.0.get(path).filter(|it| budget.can_afford(it.cost)) {
            budget.spend(known.cost);
            return Rc::clone(&known.content);
        }

        let spent_before = budget.spent();
        let content = Rc::new(read(world, path, text, budget));
        // A result that was cut short must not be reused.
        if !budget.is_exceeded() {
            let cost = budget.spent() - spent_before;
            self.0.insert(path.to_owned(), ParsedMakefile { content: Rc::clone(&content), cost });
        }
        content
    }
}

impl fmt::Debug for ParsedMakefiles {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.0.keys()).finish()
    }
}
