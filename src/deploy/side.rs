//! A stack as one side of a comparison: what its deploy sends, now or as it was at a revision.

use std::collections::BTreeSet;
use std::io;
use std::path::{Path, PathBuf};

use crate::cluster::Cluster;
use crate::cluster::running::Running;
use crate::disk::clean;
use crate::source::Files;
use crate::stack::{self, Stack, Step, Verdict};
use crate::swarm::convert::{self, Existing, IMAGE_LABEL};
use crate::swarm::spec::{Data, Specs};

/// A stack that Docker begins to deploy.
#[derive(Debug)]
pub struct Side {
    pub stack: Stack,
    /// With the contents of secrets and configs.
    pub specs: Specs,
}

impl Side {
    /// What the deploy of a stack sends. The contents of secrets and configs may come from elsewhere than
    /// the stack.
    pub fn of(stack: Stack, name: &str, existing: &Existing, contents: &dyn Files) -> Self {
        Self::convert(stack, name, existing, contents, true)
    }

    /// The same. Without `read_data`, only the sizes of secrets and configs are checked.
    pub(super) fn convert(
        mut stack: Stack,
        name: &str,
        existing: &Existing,
        contents: &dyn Files,
        read_data: bool,
    ) -> Self {
        let (specs, problems) = convert::convert(&convert::Input {
            stack: &stack,
            namespace: name,
            existing,
            disk: contents,
            read_data,
        });
        stack.problems.extend(convert::check_name(name));
        stack.problems.extend(problems);
        Self { stack, specs }
    }
}

/// Why Docker refuses a stack before it begins to deploy.
pub fn refusal(stack: &Stack) -> Option<Verdict> {
    stack::verdict(&stack.problems).filter(|it| it.step < Step::Networks)
}

/// What runs after the deploy of an old side, which is called by a name.
pub fn running(name: &str, specs: &Specs) -> Running {
    Running::of_specs(name, specs, &is_known)
}

/// Stands for a content that cannot be found any more.
const LOST: &[u8] = b"\0swarm-plan: a content that nobody has any more\0";

/// Whether a content of an old side is the true one.
fn is_known(data: &Data) -> bool {
    *data != Data::new(LOST)
}

/// Files as they were; those that are gone have a content that is nobody's.
pub struct Remembered<'a> {
    pub disk: &'a dyn Files,
    /// What the new side reads in their place: absolute.
    pub shared: &'a BTreeSet<PathBuf>,
}

impl Files for Remembered<'_> {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        if self.shared.contains(&clean(path)) {
            return Ok(LOST.to_vec());
        }
        self.disk.read(path).or_else(|_| Ok(LOST.to_vec()))
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        self.disk.size(path).or(Ok(LOST.len() as u64))
    }
}

/// Without asking the registry for each image, Docker sends the one that runs where the file names the
/// same as before, whatever was set by hand since.
pub fn keep_images(specs: &mut Specs, running: &Running) {
    for service in specs.services.values_mut() {
        let Some(old) = running.services.get(&service.name) else { continue };
        let image = &mut service.task_template.container_spec.image;
        if old.spec.labels.get(IMAGE_LABEL) == Some(image) {
            image.clone_from(&old.spec.task_template.container_spec.image);
        }
    }
}

/// Whether the nodes of a cluster are known with what runs on them. Where nobody was allowed to see it,
/// nothing can be said of them.
pub fn knows_tasks(cluster: &Cluster, running: &Running) -> bool {
    !cluster.nodes.is_empty()
        && (cluster.tasks.is_some() || running.services.is_empty() || !running.is_whole)
}
