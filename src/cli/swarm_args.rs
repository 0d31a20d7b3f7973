//! Command-line options for connecting to a running swarm.

use std::path::PathBuf;
use std::sync::Arc;

use clap::Args;
use swarm_plan_lint::deploy_tools::command::SwarmSelection;
use swarm_plan_project::deploy::environments::Connection;
use swarm_plan_project::remote::engine::{self, ClientOptions, Target};

/// The options that select the Docker Engine.
#[derive(Clone, Debug, Args)]
pub(super) struct EngineArgs {
    /// Manager to connect to, such as `ssh://deploy@manager`. Defaults to `DOCKER_HOST`
    #[arg(short = 'H', long, value_name = "URL", conflicts_with = "context")]
    pub host: Option<String>,
    /// Docker context to connect with. Defaults to the current context
    #[arg(long, value_name = "NAME")]
    pub context: Option<String>,
    /// Taken from the command that `watch` runs.
    #[arg(skip)]
    pub client: ClientOptions,
}

impl EngineArgs {
    /// Resolves the address like the Docker CLI. Fails if the address or the context is invalid.
    pub(super) fn target(&self) -> Result<Target, engine::Error> {
        self.client.target(self.host.as_deref(), self.context.as_deref())
    }

    /// Returns the manager, or `None` if its address is invalid. Reading the swarm reports that.
    pub(super) fn connection(&self) -> Option<Connection> {
        Some(Connection::new(&self.target().ok()?, self.client.clone()))
    }

    /// Returns what a suggested command needs to reach the same swarm.
    pub(super) fn selection(&self) -> Arc<SwarmSelection> {
        // Unlike the option, the target shows no password.
        let host =
            || self.target().map_or(SwarmSelection::SOME_HOST.to_owned(), |it| it.to_string());
        Arc::new(SwarmSelection {
            host: self.host.is_some().then(host),
            context: self.context.clone(),
            config: self.client.config.as_ref().map(|it| it.to_string_lossy().into_owned()),
            tls: self.client.tls.clone(),
            is_read: true,
        })
    }

    /// Like [`Self::selection`], but also names a swarm that the shell or the current context selects, so that a script
    /// reaches it from any shell.
    pub(super) fn explicit_selection(&self) -> Result<SwarmSelection, engine::Error> {
        let target = self.target()?;
        let host = target.context.is_none().then(|| target.to_string());
        Ok(SwarmSelection {
            host,
            context: target.context,
            ..SwarmSelection::clone(&self.selection())
        })
    }
}

/// The options that read a running swarm instead of an inventory.
#[derive(Clone, Debug, Args)]
pub(super) struct LiveArgs {
    /// Read the nodes and services from the running swarm, without changing it
    #[arg(long, conflicts_with = "nodes")]
    pub live: bool,
    #[command(flatten)]
    pub engine: EngineArgs,
}

impl LiveArgs {
    /// Returns the manager of the running swarm, if it is read.
    pub(super) fn connection(&self) -> Option<Connection> {
        self.live.then(|| self.engine.connection()).flatten()
    }

    /// Returns the selection of the running swarm, if it is read.
    pub(super) fn selection(&self) -> Option<Arc<SwarmSelection>> {
        self.live.then(|| self.engine.selection())
    }
}

/// The options that compare an inventory with a running swarm.
#[derive(Clone, Debug, Args)]
pub(super) struct Compared {
    /// Also compare the inventory with the running swarm
    #[arg(long)]
    pub live: bool,
    #[command(flatten)]
    pub engine: EngineArgs,
}

/// The options for writing a snapshot or an export to a file.
#[derive(Clone, Debug, Args)]
pub(super) struct Written {
    /// Write to this file instead of standard output. The file will be readable only by you
    #[arg(short, long, value_name = "FILE")]
    pub output: Option<PathBuf>,
    /// Write values that might be secrets in plain text instead of as SHA-256 hashes
    #[arg(long)]
    pub show_secrets: bool,
}
