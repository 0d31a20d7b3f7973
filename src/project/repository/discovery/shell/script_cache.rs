//! Parses each text once. A script is run again for each of its callers, and a `$(…)` on each path.

use std::rc::Rc;

use rustc_hash::FxHashMap;

use swarm_plan_core::shell::command::ShellCommand;
use swarm_plan_core::shell::{ParsedScript, parse};

use crate::repository::discovery::shell::relevant::VariableMentions;

/// The total size in bytes of the texts after which all are forgotten.
const MAX_KEPT: usize = 2 << 20;

/// A script, ready to be run.
#[derive(Debug)]
pub(super) struct Parsed {
    pub(super) commands: Vec<ShellCommand>,
    pub(super) mentions: VariableMentions,
    /// The offset of the first word that is not valid here, such as `then` without `if`.
    pub(super) skipped: Option<usize>,
}

/// The scripts that were parsed recently, by their text.
#[derive(Debug, Default)]
pub(crate) struct ParsedScripts {
    by_text: FxHashMap<String, Rc<Parsed>>,
    bytes: usize,
}

impl ParsedScripts {
    pub(super) fn get(&mut self, text: &str) -> Rc<Parsed> {
        if let Some(known) = self.by_text.get(text) {
            return Rc::clone(known);
        }
        if self.bytes > MAX_KEPT {
            *self = Self::default();
        }

        let ParsedScript { commands, skipped, .. } = parse(text);
        let parsed = Rc::new(Parsed { commands, skipped, mentions: VariableMentions::of(text) });
        self.by_text.insert(text.to_owned(), Rc::clone(&parsed));
        self.bytes += text.len();
        parsed
    }
}
