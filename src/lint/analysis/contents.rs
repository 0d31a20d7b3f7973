//! How a deploy is given the files of its configs and secrets.

use std::collections::BTreeSet;
use std::io;
use std::path::{Path, PathBuf};

use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::source::{Files, normalize_path};
use swarm_plan_core::stack::model::is_true;
use swarm_plan_core::stack::{Object, Stack, StackProblem, StackProblemDetails};
use swarm_plan_core::swarm::convert::Existing;
use swarm_plan_core::swarm::spec::{Data, Specs};

use crate::analysis::Request;

/// How much of the files of configs and secrets goes into the specs.
#[derive(Clone, Copy, Debug)]
pub enum ContentLoading<'a> {
    /// They are read only if there is a running state to compare them with. Otherwise only their sizes
    /// are checked.
    IfCompared,
    /// They are read.
    Read,
    /// They are read for an earlier deploy. The content of a missing file is unknown, and so is that
    /// of these absolute paths, which have today's content.
    Earlier(&'a BTreeSet<PathBuf>),
}

impl ContentLoading<'_> {
    /// Calls `convert` with the files, the existing objects, and whether to read the contents.
    pub(super) fn with_files<T>(
        self,
        request: &Request,
        convert: impl FnOnce(&dyn Files, &Existing, bool) -> T,
    ) -> T {
        let is_compared = request.cluster.is_some_and(|it| it.running.is_some());
        match self {
            Self::IfCompared => convert(request.disk, request.existing, is_compared),
            Self::Read => convert(request.disk, request.existing, true),
            // The earlier deploy is assumed to have found all that it needed.
            Self::Earlier(shared) => {
                convert(&Remembered { disk: request.disk, shared }, &Existing::default(), true)
            }
        }
    }
}

/// Returns the state of an empty swarm after a deploy of `specs`. Reports call that state `name`.
pub fn running(name: &str, specs: &Specs) -> DeployedState {
    DeployedState::of_specs(name, specs, &is_known)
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
        if self.shared.contains(&normalize_path(path)) {
            return Ok(LOST.to_vec());
        }
        self.disk.read(path).or_else(|_| Ok(LOST.to_vec()))
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        self.disk.size(path).or(Ok(LOST.len() as u64))
    }
}

/// Records the size of each config and secret, from which the rules find those that are empty or too large. The
/// conversion does that only if it does not read the files.
pub(super) fn add_file_sizes(stack: &mut Stack, disk: &dyn Files) {
    let configs = stack.configs.iter().map(|it| (Object::Config, it));
    let objects = configs.chain(stack.secrets.iter().map(|it| (Object::Secret, it)));
    let sizes = objects.filter_map(|(object, declared)| {
        let file = declared.value.file.as_ref().filter(|_| !is_true(&declared.value.external))?;
        if stack.files_elsewhere.contains(&file.value) || stack.is_unknown(file.span()) {
            return None;
        }
        let size = disk.size(Path::new(&file.value)).ok()?;
        Some(StackProblem::new(StackProblemDetails::FileSize { object, size }, file.place))
    });
    let sizes: Vec<_> = sizes.collect();
    stack.problems.extend(sizes);
}
