//! The inputs of a deploy after they are read, and the specs and findings that follow from them.

use std::collections::BTreeSet;
use std::path::PathBuf;

use crate::analysis::{self, Analysis, Request};
use crate::cluster::running::Running;
use crate::cluster::{self, Cluster};
use crate::deploy::Deploy;
use crate::deploy::side::{self, Remembered, Side};
use crate::disk::clean;
use crate::hidden::{self, Hidden};
use crate::images;
use crate::project::WithMade;
use crate::source::{Files, SourceId, Sources};
use crate::stack::environment::Environment;
use crate::stack::{Stack, exposure};
use crate::swarm::convert::Existing;
use crate::swarm::spec::Specs;

/// A deploy whose files are read.
#[derive(Clone, Debug, Default)]
pub(crate) struct Inputs {
    pub deploy: Deploy,
    /// The content of the stack files, followed by that of the inventory.
    pub sources: Sources,
    /// The stack files, in the order in which they are merged.
    pub files: Vec<SourceId>,
    /// The name of the stack, which may be a guess.
    pub name: String,
    pub environment: Environment,
    /// The absolute directory that relative paths in the stack start from.
    pub working_dir: PathBuf,
    /// The files that the stack names, including those that only exist during the deploy.
    pub disk: WithMade,
    /// The nodes and what runs on them, if known.
    pub cluster: Option<Cluster>,
    /// The mistakes in the inventory.
    pub inventory: Vec<cluster::Problem>,
    /// The networks, secrets and configs that exist when the deploy starts.
    pub existing: Existing,
    /// Whether the language server reads the deploy. It does not have the variables of the deploy.
    pub in_editor: bool,
}

/// How [`Inputs::prepare`] treats the files of configs and secrets.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Contents<'a> {
    /// Only their sizes are checked.
    Unread,
    /// They are read into the specs.
    Read,
    /// They are read for an earlier deploy. The content of a missing file is unknown, and so is
    /// that of these absolute paths, which the new deploy reads too.
    Earlier(&'a BTreeSet<PathBuf>),
}

impl Inputs {
    /// Returns a copy of these inputs for another swarm.
    pub(crate) fn with_cluster(&self, cluster: Cluster) -> Self {
        let existing = self.deploy.existing_in(Some(&cluster));
        Self { cluster: Some(cluster), inventory: Vec::new(), existing, ..self.clone() }
    }

    /// The request that analyzes this deploy.
    pub(crate) fn request(&self) -> Request<'_> {
        Request {
            files: &self.files,
            working_dir: &self.working_dir,
            environment: &self.environment,
            disk: &self.disk,
            levels: &self.deploy.levels,
            stack_name: &self.name,
            existing: &self.existing,
            cluster: self.cluster.as_ref(),
            inventory: &self.inventory,
        }
    }

    /// Runs the rules. `sources` is a copy of [`Inputs::sources`], which fixes can have edited.
    pub(crate) fn analyze(&self, sources: &mut Sources) -> Analysis {
        analysis::analyze_among(sources, &self.request(), &self.deploy.neighbors)
    }

    /// Merges the stack files as the deploy does, without running any rule.
    pub(crate) fn load(&mut self) -> Stack {
        self.with_sources(|inputs, sources| analysis::load(sources, &inputs.request(), true))
    }

    /// Like [`Inputs::load`], but does not interpolate variables.
    pub(crate) fn load_uninterpolated(&mut self) -> Stack {
        self.with_sources(|inputs, sources| analysis::load(sources, &inputs.request(), false))
    }

    /// The stack and the specs that the deploy sends.
    pub(crate) fn prepare(&mut self, contents: Contents) -> Side {
        self.with_sources(|inputs, sources| inputs.prepare_with(sources, contents))
    }

    /// Like [`Inputs::prepare`], but adds the env files to `sources` instead of
    /// [`Inputs::sources`].
    pub(crate) fn prepare_with(&self, sources: &mut Sources, contents: Contents) -> Side {
        let stack = analysis::load(sources, &self.request(), true);
        let convert = |existing: &Existing, files: &dyn Files, read_data: bool| {
            Side::convert(stack, &self.name, existing, files, read_data)
        };
        match contents {
            Contents::Unread => convert(&self.existing, &self.disk, false),
            Contents::Read => convert(&self.existing, &self.disk, true),
            // The earlier deploy is assumed to have found all that it needed.
            Contents::Earlier(shared) => {
                convert(&Existing::default(), &Remembered { disk: &self.disk, shared }, true)
            }
        }
    }

    /// Turns the specs into those that a swarm in this state receives: with the images that the
    /// client resolves, and with what the deploy tool adds.
    pub(crate) fn adapt_to(&self, running: &Running, stack: &Stack, specs: &mut Specs) {
        self.deploy.method.keep_additions(specs, stack, running, &self.name);
        if !self.deploy.flags().resolves_all_images() {
            side::keep_images(specs, running);
        }
        images::apply(stack, &self.name, self.deploy.flags(), running, specs);
    }

    /// Finds the secrets of a stack, which no output may show.
    pub(crate) fn secrets(&self, sources: &mut Sources, stack: &mut Stack) -> Hidden {
        stack.exposures = exposure::find(stack, sources, &self.disk);
        hidden::hidden(sources, stack, &self.environment)
    }

    /// The absolute paths of the files of a stack's configs and secrets.
    pub(crate) fn object_files(&self, stack: &Stack) -> BTreeSet<PathBuf> {
        let objects = stack.configs.iter().chain(&stack.secrets);
        let files = objects.filter_map(|it| it.value.file.as_ref());
        files.map(|file| clean(&self.working_dir.join(&file.value))).collect()
    }

    /// The absolute paths of the env files of a stack's services, including those that are missing.
    pub(crate) fn service_env_files(&self, stack: &Stack) -> BTreeSet<PathBuf> {
        let files = stack.services.iter().flat_map(|it| it.value.env_file.iter());
        files.map(|file| clean(&self.working_dir.join(&file.value))).collect()
    }

    /// Lends the sources mutably while the other fields stay readable.
    pub(crate) fn with_sources<T>(&mut self, work: impl FnOnce(&Self, &mut Sources) -> T) -> T {
        let mut sources = std::mem::take(&mut self.sources);
        let result = work(self, &mut sources);
        self.sources = sources;
        result
    }
}
