//! Stops a command early if Docker rejects the stack files.

use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::{DockerVerdict, Stack};
use swarm_plan_lint::analysis::PreparedDeploy;

/// Stack files that Docker refuses before it changes anything.
#[derive(Debug)]
pub struct RejectedFiles {
    pub sources: Sources,
    pub stack: Stack,
    pub verdict: DockerVerdict,
}

impl RejectedFiles {
    /// Returns a prepared deploy, unless Docker refuses its files.
    pub fn require_loadable<'a>(
        prepared: PreparedDeploy<'a>,
        sources: &Sources,
    ) -> Result<PreparedDeploy<'a>, Box<Self>> {
        match prepared.refusal().cloned() {
            None => Ok(prepared),
            Some(verdict) => {
                Err(Box::new(Self { sources: sources.clone(), stack: prepared.stack, verdict }))
            }
        }
    }
}
