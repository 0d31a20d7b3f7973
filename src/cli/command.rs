//! The top-level command line and its subcommands.

use clap::{Parser, Subcommand};
use swarm_plan_lint::deploy_tools::command::Invocation;

use crate::cli::add;
use crate::cli::args::GlobalArgs;
use crate::cli::check;
use crate::cli::ci_base;
use crate::cli::completions;
use crate::cli::config;
use crate::cli::convert;
use crate::cli::diff;
use crate::cli::dump;
use crate::cli::explain;
use crate::cli::export;
use crate::cli::init;
use crate::cli::nodes;
use crate::cli::plan;
use crate::cli::ports;
use crate::cli::remove;
use crate::cli::rules;
use crate::cli::schema;
use crate::cli::snapshot;
use crate::cli::specs;
use crate::cli::unused;
use crate::cli::verify;
use crate::cli::watch;

/// Check Docker Swarm stacks before you deploy them.
#[derive(Debug, Parser)]
#[command(name = "swarm-plan", version, max_term_width = 100, arg_required_else_help = true)]
pub(super) struct Arguments {
    #[command(subcommand)]
    pub command: CliCommand,
    #[command(flatten)]
    pub global: GlobalArgs,
}

impl Arguments {
    /// Returns the arguments of this run that a suggested `swarm-plan` command must repeat to see the same inputs.
    ///
    /// For example, after `plan -c prod.yml --settings ci.toml`, a hint to run another command needs both options too.
    /// `stack_options` and `stacks` select the stacks, and are only recorded for `plan`, `ports` and `diff`.
    pub(super) fn invocation(&self) -> Invocation {
        let GlobalArgs { settings, docker, strict, .. } = &self.global;
        let mut global = Vec::new();
        if let Some(path) = settings {
            global.extend(["--settings".to_owned(), path.display().to_string()]);
        }
        if let Some(version) = docker {
            global.extend(["--docker".to_owned(), version.to_string()]);
        }
        if *strict {
            global.push("--strict".to_owned());
        }

        let (stack_options, stacks) = match &self.command {
            CliCommand::Plan(args) => (args.stack.options(), &args.words[..]),
            CliCommand::Ports(args) => (args.stack.options(), &args.words[..]),
            // Of two files, the second is the new one.
            CliCommand::Diff(args) => {
                (args.stack.options(), &args.sides[args.sides.len().saturating_sub(1)..])
            }
            _ => (Vec::new(), &[][..]),
        };

        let stacks = stacks.iter().map(|it| it.display().to_string()).collect();
        Invocation { global, stack_options, stacks }
    }
}

#[derive(Debug, Subcommand)]
pub(super) enum CliCommand {
    /// Check stack files for problems
    #[command(aliases = ["lint", "validate"])]
    Check(check::Arguments),
    /// Show what `docker stack deploy` will change
    Diff(diff::Arguments),
    /// Simulate task placement, rolling updates and node failures
    Plan(plan::Arguments),
    /// Follow a deploy until it succeeds or fails
    Watch(watch::Arguments),
    /// List unused configs, secrets and networks
    Unused(unused::Arguments),
    /// Generate a stack file from a running stack
    Export(export::Arguments),
    /// Export or check the node inventory (`nodes.yml`)
    Nodes(nodes::Arguments),
    /// Save the state of a swarm as JSON, with hashes of private values
    Snapshot(snapshot::Arguments),
    /// List the ports that must be open, or generate firewall rules
    Ports(ports::Arguments),
    /// Print the merged stack, like `docker stack config`
    Config(config::Arguments),
    /// List, search or explain rules
    Rules(rules::Arguments),
    /// Explain an error message from Docker
    Explain(explain::Arguments),
    /// Create `swarm-plan.toml` and `nodes.yml`, or install the Git hook
    Init(init::Arguments),
    /// List a stack in `swarm-plan.toml`, with the settings it needs
    Add(add::Arguments),
    /// Delete a stack from `swarm-plan.toml`, or exclude a file
    Remove(remove::Arguments),
    /// Convert a Docker Compose project to a stack file
    Convert(convert::Arguments),
    /// Start the language server for editors
    Lsp {
        /// For editors that add it; the server always uses standard input and output
        #[arg(long, hide = true)]
        stdio: bool,
        /// For editors that add it; the server exits when its input is closed
        #[arg(long = "clientProcessId", value_name = "PID", hide = true)]
        client_process_id: Option<String>,
    },
    /// Print the specs that Docker will send to the manager, as JSON
    Specs(specs::Arguments),
    /// List the JSON schemas, or print one
    Schema(schema::Arguments),
    /// Print the completion script for a shell
    Completions(completions::Arguments),
    /// Generate man pages
    Man(completions::Manual),
    /// Show an intermediate result, for developers of swarm-plan
    #[command(hide = true)]
    Dump(dump::Arguments),
    /// Fetch and print the commit that a CI job compares with
    #[command(hide = true)]
    CiBase(ci_base::Arguments),
    /// Fail if a stack has changed since `diff --script` reviewed it
    #[command(hide = true)]
    VerifyStack(verify::StackArguments),
    /// Fail if running services have changed since `diff --script` compared them
    #[command(hide = true)]
    VerifySwarm(verify::SwarmArguments),
}

#[cfg(test)]
#[expect(clippy::unwrap_used, reason = "a test may panic")]
mod tests {
    use clap::CommandFactory;
    use swarm_plan_project::repository::discovery::DIFF_OPTIONS_WITH_VALUE;

    #[test]
    fn discovery_knows_each_option_of_diff_that_takes_a_value() {
        let mut program = super::Arguments::command();
        program.build();
        let options = program.find_subcommand("diff").unwrap().get_arguments();
        let with_value =
            options.filter(|it| it.get_action().takes_values() && !it.is_require_equals_set());

        let mut names = Vec::new();
        for option in with_value {
            names.extend(option.get_long().map(|it| format!("--{it}")));
            names.extend(option.get_short().map(|it| format!("-{it}")));
        }
        names.sort();
        assert_eq!(names, DIFF_OPTIONS_WITH_VALUE.split_whitespace().collect::<Vec<_>>());
    }
}
