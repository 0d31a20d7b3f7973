//! Global options of the Docker CLI that change how it reaches an Engine.

use std::path::PathBuf;

use crate::remote::engine::target::EngineTransport;
use crate::remote::engine::{DockerClientEnv, Error, Target};

/// The connection options of a `docker` command, other than `--host` and `--context`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClientOptions {
    /// The directory of `--config`, which holds the contexts.
    pub config: Option<PathBuf>,
    /// The options that start with `--tls`, as `--name` or `--name=value`.
    pub tls: Vec<String>,
}

impl ClientOptions {
    /// Finds the Engine that the Docker CLI uses with these options. Fails if the address or the context
    /// is invalid.
    pub fn target(&self, host: Option<&str>, context: Option<&str>) -> Result<Target, Error> {
        let mut surroundings = DockerClientEnv::of_the_process();
        if let Some(directory) = &self.config {
            surroundings.folder.clone_from(directory);
        }
        // Only these two options turn TLS on. The others, such as `--tlscacert`, just name files.
        surroundings.tls |=
            self.tls.iter().any(|it| it == "--tls" || it.starts_with("--tlsverify"));

        let mut target = Target::find(host, context, &surroundings)?;
        // If we connect through the Docker CLI, as for SSH or TLS, it needs these options too.
        if let EngineTransport::Client(arguments) = &mut target.transport {
            arguments.extend(self.config.iter().map(|it| format!("--config={}", it.display())));
            arguments.extend(self.tls.iter().cloned());
        }
        Ok(target)
    }
}
