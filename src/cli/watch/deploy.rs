//! Describes the watched deploy, from the options of `watch` and from the command that it runs.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use swarm_plan_core::cluster::UpdateState;
use swarm_plan_core::watch::WatchedService;
use swarm_plan_project::deploy::StackDeploy;
use swarm_plan_project::repository::phase::Phase;

use crate::cli::args::{GlobalArgs, StackArgs};
use crate::cli::choose;
use crate::cli::error::Error;
use crate::cli::project::OpenProjects;
use crate::cli::swarm_args::EngineArgs;
use crate::cli::watch::arguments::Arguments;
use crate::cli::watch::command::WatchedCommand;
use crate::cli::watch::files::DeclaredState;
use crate::cli::watch::rerun_command;
use crate::cli::watch::scope::WatchScope;
use crate::cli::watch::versions::ServicesSnapshot;
use crate::output::WatchedRelease;

/// The facts about a deploy that are known before its command runs.
pub(super) struct WatchedDeploy<'a> {
    pub args: &'a Arguments,
    pub global: &'a GlobalArgs,
    pub engine: EngineArgs,
    /// The name of the stack; `None` for a script.
    pub name: Option<String>,
    /// The values of `-c`.
    files: Vec<PathBuf>,
    /// The stack that the name or the files lead to.
    stack: Option<StackDeploy>,
}

impl<'a> WatchedDeploy<'a> {
    /// Works out which swarm, stack and files `watch` is about. Its own options take precedence over those of the
    /// `docker stack deploy` command that it runs.
    ///
    /// Fails if that command can wait forever, or on an error in the search for the stack. A missing stack file is only
    /// noticed later.
    pub(super) fn new(args: &'a Arguments, global: &'a GlobalArgs) -> Result<Self, Error> {
        let _phase = Phase::start("choosing the stacks");
        let command_line = WatchedCommand::read(&args.command).unwrap_or_default();
        if command_line.waits {
            return Err(Error::usage(
                "`docker stack deploy --detach=false` might wait forever; omit `--detach`, \
                 because `swarm-plan watch` waits for the services",
            ));
        }

        let mut deploy = Self {
            args,
            global,
            engine: command_line.engine(&args.engine),
            name: args.stack.clone().or(command_line.name),
            files: if args.files.is_empty() { command_line.files } else { args.files.clone() },
            stack: None,
        };
        deploy.stack = deploy.find_stack(deploy.name.as_deref())?;
        Ok(deploy)
    }

    pub(super) fn has_command(&self) -> bool {
        !self.args.command.is_empty()
    }

    /// Reads the stack files and the swarm, if the files are known.
    pub(super) fn declared_state(&self) -> Result<Option<DeclaredState>, Error> {
        let Some(stack) = &self.stack else { return Ok(None) };
        DeclaredState::read(stack, &self.engine, self.global)
    }

    /// Tells from the services `before` and `after` the command which belong to the deploy.
    pub(super) fn scope(&self, before: &ServicesSnapshot, after: &ServicesSnapshot) -> WatchScope {
        if let Some(name) = &self.name {
            return WatchScope::of_stack(name, before, after);
        }

        let changed = after.services.iter().filter(|it| after.is_written_since(before, it));
        WatchScope::new(changed.cloned().collect(), &self.args.command, self.global)
    }

    /// Returns the name of the stack, or else those of the stacks of the followed `services`.
    pub(super) fn title(&self, services: &[WatchedService]) -> String {
        self.name.clone().unwrap_or_else(|| Vec::from_iter(stack_names(services)).join(", "))
    }

    /// Returns the stacks of the followed `services`. A stack that is not found is left out, or has no files.
    pub(super) fn stacks(&self, services: &[WatchedService]) -> Result<Vec<StackDeploy>, Error> {
        if self.name.is_some() {
            return Ok(Vec::from_iter(self.stack.clone()));
        }

        // A script does not name its stacks, so they are known only now.
        let names = stack_names(services);
        if names.is_empty() || !self.args.files.is_empty() {
            return Ok(Vec::from_iter(self.find_stack(names.first().copied())?));
        }

        let find = |name| self.find_stack(Some(name)).ok().flatten().unwrap_or_default();
        Ok(names.into_iter().map(find).collect())
    }

    /// Describes what the deploy command did to the watched `services`, and how to repeat it, for the final report.
    /// `before` has the services as they were when `watch` started.
    pub(super) fn release(
        &self,
        scope: WatchScope,
        services: &[WatchedService],
        before: &ServicesSnapshot,
    ) -> WatchedRelease {
        // Without a command to run, the deploy happened before `watch` started. `before` then already shows its result,
        // and cannot tell which services it left alone, or which updates were paused earlier.
        let was_run = self.has_command();
        let created = services.iter().filter(|it| !before.has(it));
        let paused =
            before.services.iter().filter(|it| was_run && it.update == UpdateState::Paused);
        let swarm = self.engine.selection();
        let title = self.title(services);

        WatchedRelease {
            created: created.map(|it| it.name.clone()).collect(),
            untouched: if was_run { scope.untouched } else { BTreeSet::new() },
            unattributed: scope.unattributed.into_iter().map(|it| it.name).collect(),
            paused_before: paused.map(|it| it.name.clone()).collect(),
            was_run,
            again: rerun_command::command(&swarm, &self.args.command, self.stack.as_ref(), &title),
        }
    }

    /// Returns the options that name the stack files and env files of the deploy, for another command.
    pub(super) fn file_options(&self) -> Vec<String> {
        let files = self.files.iter().map(|it| ("-c", it));
        let all = files.chain(self.args.env_files.iter().map(|it| ("--env-file", it)));
        all.flat_map(|(option, path)| [option.to_owned(), path.to_string_lossy().into_owned()])
            .collect()
    }

    /// Finds the stack files with which `watch` compares the running services, from `-c` or the `name` of the stack.
    /// Returns `None` if they are unknown or came from standard input.
    fn find_stack(&self, name: Option<&str>) -> Result<Option<StackDeploy>, Error> {
        let files = &self.files;
        let reads_stdin = files.iter().any(|it| it == Path::new("-"));
        if reads_stdin || (files.is_empty() && name.is_none()) {
            return Ok(None);
        }

        let stack = StackArgs {
            files: files.clone(),
            name: name.map(str::to_owned),
            env_files: self.args.env_files.clone(),
            nodes: None,
            show_secrets: false,
        };
        let mut projects = OpenProjects::new(self.global)?;
        projects.connection = self.engine.connection();
        // `watch` takes no argument such as `staging` that selects an environment, so no hint may suggest one.
        projects.can_select_environment = false;
        match choose::one(&[], &stack, &mut projects) {
            // The swarm might run another environment of the stack, so the variables of this one are taken as unknown.
            Ok(stack) if !stack.swarm.other_environments.is_empty() => {
                Ok(Some(stack.for_any_environment()))
            }
            Ok(stack) => Ok(Some(stack)),
            // A stack can be watched by its name alone, even if the repository has no stack of that name, or several.
            Err(Error::Usage(_)) if files.is_empty() => Ok(None),
            Err(error) => Err(error),
        }
    }
}

fn stack_names(services: &[WatchedService]) -> BTreeSet<&str> {
    services.iter().filter_map(|it| it.stack.as_deref()).collect()
}
