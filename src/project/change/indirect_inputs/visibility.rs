//! Decides which statements can see the value that a script gives to a variable.
//!
//! A `local` ends with its function, and any variable with its subshell or its process. Such a *block* passes the value
//! to the functions and scripts that it calls, but never back to its caller.

use std::ptr;
use std::rc::Rc;
use std::sync::Arc;

use rustc_hash::{FxHashMap, FxHashSet};

use crate::change::indirect_inputs::call_chain::ChainFile;
use crate::change::indirect_inputs::names::words;
use crate::change::indirect_inputs::outline::command::ParsedCommand;
use crate::change::indirect_inputs::outline::lifetime::Lifetime;
use crate::change::indirect_inputs::outline::{ScriptOutline, Statement};
use crate::change::indirect_inputs::versions::FileVersions;
use crate::change::indirect_inputs::{ChangeReach, DeployUnknowns};
use crate::repository::discovery::base::path;
use crate::repository::discovery::base::script_format::{ScriptFormat, detect_script_format};

/// The most statements that are followed for one deploy. Beyond them, a variable counts as visible everywhere.
const MAX_STATEMENTS: usize = 20_000;

/// The programs that copy variables from the environment to their output.
const ENVIRONMENT_READERS: [&str; 4] = ["compose", "docker-compose", "envsubst", "printenv"];

/// Identifies a statement by its address. [`ChangeReach`] keeps every outline alive.
pub(super) type StatementId = *const Statement;

/// All that runs while a block does.
#[derive(Default)]
pub(super) struct Audience {
    pub statements: FxHashSet<StatementId>,
    /// Whether the deploy might get the variables of the block.
    pub has_deploy: bool,
}

/// Finds the audiences of the assignments in the call chain of one deploy.
pub(super) struct Visibility<'a> {
    reach: &'a ChangeReach,
    unknowns: &'a DeployUnknowns,
    scripts: FxHashMap<&'a str, &'a FileVersions>,
    /// The statements of each function, with the paths of their files. Built on first use.
    functions: Option<FxHashMap<&'a str, Vec<(&'a str, &'a Statement)>>>,
    by_block: FxHashMap<*const [Statement], Option<Rc<Audience>>>,
    remaining_statements: usize,
}

impl<'a> Visibility<'a> {
    /// Prepares to decide which statements can see each assignment in `chain_files`, which are the scripts of one
    /// deploy and the files that they refer to. Only the scripts are indexed, because only they can be called.
    pub(super) fn new(
        reach: &'a ChangeReach,
        unknowns: &'a DeployUnknowns,
        chain_files: &'a [(Arc<FileVersions>, &ChainFile)],
    ) -> Self {
        let scripts = chain_files.iter().map(|(file, _)| &**file).filter(|it| it.is_script);
        Self {
            reach,
            unknowns,
            scripts: scripts.map(|it| (it.path.as_str(), it)).collect(),
            functions: None,
            by_block: FxHashMap::default(),
            remaining_statements: MAX_STATEMENTS,
        }
    }

    /// Returns what can see an `assignment` in the `outline` of `file`, or `None` if anything might.
    ///
    /// For `local TAG=1`, that is the enclosing function and all that it calls. For `TAG=1` in a script that is only
    /// started as `./build.sh`, it is that script and all that it calls. If the script is sourced, anything might.
    pub(super) fn audience(
        &mut self,
        assignment: &Statement,
        outline: &'a ScriptOutline,
        file: &'a str,
        usage: &ChainFile,
    ) -> Option<Rc<Audience>> {
        // The variables of a shell script end with it if another script only starts it, and never sources it.
        let runs_in_child_process = !usage.is_entry_point
            && !usage.may_be_sourced
            && detect_script_format(file) == Some(ScriptFormat::Shell);
        // A script that only has lines such as `export TAG=1` is read as a file of settings, so its assignments are
        // `Unlimited` although they are shell variables.
        let only_sets_variables =
            !self.scripts.contains_key(file) && file.rsplit('.').next() == Some("sh");
        let whole_file = &outline.statements[..];
        let block = match &assignment.lifetime {
            // The variable is local to a function or a subshell.
            Lifetime::Block(indexes) => &outline.statements[indexes.clone()],
            Lifetime::Process if runs_in_child_process => whole_file,
            Lifetime::Unlimited if runs_in_child_process && only_sets_variables => whole_file,
            // The variable can outlive the file, or it is only text, as in `echo TAG=1 > .env`.
            Lifetime::Process | Lifetime::Unlimited => return None,
        };

        if let Some(known) = self.by_block.get(&ptr::from_ref(block)) {
            return known.clone();
        }
        let audience = self.follow_calls(file, block, usage).map(Rc::new);
        self.by_block.insert(ptr::from_ref(block), audience.clone());
        audience
    }

    /// Finds what can see the variables of a `block` of `file`, such as a function with `local TAG=1`: the block's own
    /// statements, those of all the functions and scripts that it calls, and perhaps the deploy.
    ///
    /// Returns `None` if they cannot be listed, as with `eval "$step"`, or once [`MAX_STATEMENTS`] have been followed.
    fn follow_calls(
        &mut self,
        file: &'a str,
        block: &'a [Statement],
        usage: &ChainFile,
    ) -> Option<Audience> {
        // Without a known deploy command, any program might be the deploy.
        let (deploy_script, _) = self.unknowns.deploy_command.as_ref()?;
        // A caller of that script might get there through any program too, as in `npm run release`.
        let may_call_deploy_script = usage.is_entry_point && file != deploy_script;
        let mut audience = Audience { has_deploy: may_call_deploy_script, ..Audience::default() };

        let mut called_functions = FxHashSet::default();
        let mut called_scripts = FxHashSet::default();
        let mut pending: Vec<_> = block.iter().map(|it| (file, it)).collect();
        while let Some((file, statement)) = pending.pop() {
            self.remaining_statements = self.remaining_statements.checked_sub(1)?;
            let may_call_anything = statement.commands.iter().any(has_computed_program);
            // As in `${!name}`.
            let may_read_any_variable = statement.text.contains("${!");
            if may_call_anything || may_read_any_variable {
                return None;
            }
            audience.statements.insert(ptr::from_ref(statement));

            let referenced = self.reach.referenced_paths(file, statement);
            // The deploy might get the variables if the statement names a stack file or the deploy script, or if it
            // deploys or writes something that the deploy might read.
            audience.has_deploy |= !referenced.stacks.is_empty()
                || referenced.files.contains(deploy_script)
                || self.may_feed_deploy(statement);

            for named_file in &referenced.files {
                if let Some(&script) = self.scripts.get(named_file.as_str())
                    && called_scripts.insert(script.path.as_str())
                {
                    pending.extend(statements_of(script));
                }
            }
            for name in possible_calls(statement) {
                if called_functions.insert(name) {
                    pending.extend_from_slice(self.statements_of_function(name));
                }
            }
        }
        Some(audience)
    }

    /// Whether a statement deploys, or might store its environment in something that the deploy reads.
    fn may_feed_deploy(&self, statement: &Statement) -> bool {
        let may_feed = |command: &ParsedCommand| {
            let is_docker_wrapper = command.runs_docker() && command.has_argument(&["$@", "$*"]);
            let is_rewriter =
                self.unknowns.rewriters.iter().any(|it| path::name(it) == command.program());
            let is_log =
                |file: &String| file.starts_with("/dev/") || file.rsplit('.').next() == Some("log");
            let writes_file = !command.written_paths().iter().all(is_log);
            command.is_deploy() || is_docker_wrapper || is_rewriter || writes_file
        };
        statement.commands.iter().any(may_feed)
            || words(&statement.text).any(|(_, it)| ENVIRONMENT_READERS.contains(&it))
    }

    /// Returns the statements of the functions with this name, in any version of any script.
    fn statements_of_function(&mut self, name: &str) -> &[(&'a str, &'a Statement)] {
        let functions = self.functions.get_or_insert_with(|| {
            let mut functions: FxHashMap<_, Vec<_>> = FxHashMap::default();
            for (file, statement) in self.scripts.values().copied().flat_map(statements_of) {
                if let Some(name) = statement.scope.function.as_deref() {
                    functions.entry(name).or_default().push((file, statement));
                }
            }
            functions
        });
        functions.get(name).map_or(&[], Vec::as_slice)
    }
}

/// Returns the statements of both versions of a script, each with its path.
fn statements_of(script: &FileVersions) -> impl Iterator<Item = (&str, &Statement)> {
    script.outlines().iter().flat_map(|it| &it.statements).map(|it| (script.path.as_str(), it))
}

/// Returns the words of a statement that might name a function, as both do in `retry release`.
fn possible_calls(statement: &Statement) -> impl Iterator<Item = &str> {
    let commands = statement.commands.iter().filter(|it| !it.is_message());
    commands.flat_map(ParsedCommand::words).flat_map(|word| {
        let has_substitution = word.contains(['(', '`']);
        word.split(move |it| has_substitution && "()`|;& \n".contains(it))
            .map(|it| it.trim_matches(['"', '\'']))
    })
}

/// Whether a command might call any function, as `"$@"` and `eval "$step"` do.
fn has_computed_program(command: &ParsedCommand) -> bool {
    command.program().contains('$') || command.words().first().is_some_and(|it| it == "eval")
}
