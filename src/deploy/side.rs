//! One side of a comparison: a stack and the specs that its deploy sends.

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

/// A stack that passes Docker's loader, with its specs.
#[derive(Debug)]
pub struct Side {
    pub stack: Stack,
    /// The specs, including the content of secrets and configs.
    pub specs: Specs,
}

impl Side {
    /// Converts a stack to specs. The files of secrets and configs are read from `contents`.
    pub fn of(stack: Stack, name: &str, existing: &Existing, contents: &dyn Files) -> Self {
        Self::convert(stack, name, existing, contents, true)
    }

    /// Like [`Side::of`]. Without `read_data`, only the sizes of secrets and configs are checked.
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

/// Returns Docker's error if it refuses the stack before it changes anything in the swarm.
pub fn refusal(stack: &Stack) -> Option<Verdict> {
    stack::verdict(&stack.problems).filter(|it| it.step < Step::Networks)
}

/// Returns the state of an empty swarm after a deploy of `specs`. Reports call that state `name`.
pub fn running(name: &str, specs: &Specs) -> Running {
    Running::of_specs(name, specs, &is_known)
}

/// A marker for the content of a file that cannot be read any more.
const LOST: &[u8] = b"\0swarm-plan: a content that nobody has any more\0";

/// Returns whether the data is real content, and not [`LOST`].
fn is_known(data: &Data) -> bool {
    *data != Data::new(LOST)
}

/// The files of an earlier deploy. A file whose earlier content is unknown reads as a marker that
/// matches no real content.
pub struct Remembered<'a> {
    pub disk: &'a dyn Files,
    /// The absolute paths that the new deploy reads too, so that the disk has their new content.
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

/// Keeps the running image of each service whose image in the file is unchanged. Docker does this
/// unless `--resolve-image` is `always`, even if the image was changed by hand.
pub fn keep_images(specs: &mut Specs, running: &Running) {
    for service in specs.services.values_mut() {
        let Some(old) = running.services.get(&service.name) else { continue };
        let image = &mut service.task_template.container_spec.image;
        if old.spec.labels.get(IMAGE_LABEL) == Some(image) {
            image.clone_from(&old.spec.task_template.container_spec.image);
        }
    }
}

/// Returns whether the nodes and their tasks are known. Placement cannot be predicted if the
/// manager forbids either list.
pub fn knows_tasks(cluster: &Cluster, running: &Running) -> bool {
    !cluster.nodes.is_empty()
        && (cluster.tasks.is_some() || running.services.is_empty() || !running.is_whole)
}
