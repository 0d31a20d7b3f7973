//! Records how long the shell keeps the value of an assignment.

use std::ops::Range;

use rustc_hash::FxHashMap;
use swarm_plan_core::shell::command::SimpleCommand;

use crate::change::indirect_inputs::outline::{ScriptOutline, StatementScope};

/// The commands that make a variable local to the function in which they run.
const LOCAL_DECLARATIONS: [&str; 3] = ["local", "declare", "typeset"];

/// How long the result of a statement lasts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::change) enum Lifetime {
    /// Text that is not a shell variable and might be read anywhere, such as `TAG=1` in `echo TAG=1 > .env`.
    Unlimited,
    /// A variable that lasts until the shell that reads the file exits.
    Process,
    /// A variable that ends with the function or subshell whose statements have these indexes.
    Block(Range<usize>),
}

/// The state of the function that is being read.
#[derive(Debug, Default)]
pub(super) struct OpenFunction {
    /// The hash of the conditions around the function itself.
    conditions_hash: u64,
    /// The variables that it has declared local so far, each with the hash of the conditions around the declaration.
    locals: FxHashMap<String, u64>,
    /// The indexes of the statements that assign them.
    local_assignments: Vec<usize>,
}

impl ScriptOutline {
    /// Adds the body of a function with `add_body`, and limits its local variables to it.
    pub(super) fn in_function(&mut self, scope: &StatementScope, add_body: impl FnOnce(&mut Self)) {
        let start = self.statements.len();
        let function =
            OpenFunction { conditions_hash: scope.conditions_hash, ..OpenFunction::default() };
        let outer = self.function.replace(function);
        add_body(self);

        let function = std::mem::replace(&mut self.function, outer).unwrap_or_default();
        self.limit_to_block(start, function.local_assignments);
    }

    /// Says that the statements from the index `start` on have run in a shell of their own.
    pub(super) fn end_subshell(&mut self, start: usize) {
        self.limit_to_block(start, start..self.statements.len());
    }

    /// Makes the shell variables among `assignments` end with the block that runs from the index `start` to the last
    /// statement. A variable of an inner block keeps its shorter lifetime.
    fn limit_to_block(&mut self, start: usize, assignments: impl IntoIterator<Item = usize>) {
        let block = start..self.statements.len();
        for index in assignments {
            let lifetime = &mut self.statements[index].lifetime;
            if *lifetime == Lifetime::Process {
                *lifetime = Lifetime::Block(block.clone());
            }
        }
    }

    /// Gives a lifetime to the shell variables that `command` sets, as `local TAG=1`, `export TAG=1` and
    /// `TAG=1 ./up.sh` do. The `TAG=1` in `echo TAG=1` is only text, and stays [`Lifetime::Unlimited`].
    ///
    /// The command's assignments are already in the outline, as the statements from the index `start` on.
    pub(super) fn record_variables(
        &mut self,
        command: &SimpleCommand,
        start: usize,
        scope: &StatementScope,
    ) {
        let Some((program, arguments)) = command.words.split_first() else { return };
        let is_declaration = LOCAL_DECLARATIONS.contains(&program.as_str());
        let sets_its_arguments =
            is_declaration || matches!(program.as_str(), "export" | "readonly" | "read");
        let words = if sets_its_arguments {
            arguments
        } else {
            let leading_assignments = command.words.iter().take_while(|it| it.contains('='));
            &command.words[..leading_assignments.count()]
        };
        // `-g` declares a global variable, and `-n` another name for one.
        let is_nonlocal_option = |word: &String| word.starts_with('-') && word.contains(['g', 'n']);
        let is_local = is_declaration && !words.iter().any(is_nonlocal_option);

        // The name ends at the `=` of `TAG=1`, or at the `+` of `TAG+=1`.
        for name in words.iter().filter_map(|it| it.split(['=', '+']).next()) {
            if is_local && let Some(function) = &mut self.function {
                function.locals.insert(name.to_owned(), scope.conditions_hash);
            }
            self.record_variable(name, start, scope);
        }
    }

    /// Marks the last assignment to `name` as that of a shell variable, unless it precedes the index `start`.
    pub(super) fn record_variable(&mut self, name: &str, start: usize, scope: &StatementScope) {
        let last = self.assignments_by_name.get(name).and_then(|it| it.last());
        let Some(&index) = last.filter(|it| **it >= start) else { return };
        self.statements[index].lifetime = Lifetime::Process;

        // A `local` under another condition might not have run.
        if let Some(function) = &mut self.function
            && let Some(declared_under) = function.locals.get(name)
            && [function.conditions_hash, scope.conditions_hash].contains(declared_under)
        {
            function.local_assignments.push(index);
        }
    }
}
