//! Finds the services and configs of a running stack that differ from its files.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use crate::cluster::running::Running;
use crate::deploy::side::{self, Side};
use crate::deploy::{Contents, Inputs};
use crate::plan::diff::{self, Field, Object, Outcome};
use crate::source::{Sources, Span};
use crate::stack::Stack;
use crate::swarm::newer;
use crate::swarm::spec::Specs;
use crate::value::image;

/// A stack as its files declare it.
pub(super) struct Declared {
    pub name: String,
    stack: Stack,
    sources: Sources,
    /// The absolute paths of the files that the deploy generates.
    generated: Vec<PathBuf>,
    pub specs: Specs,
}

/// The keys that differ, by service name. The list is empty if the service does not exist in the
/// swarm.
pub(super) type Differences = BTreeMap<String, Vec<String>>;

impl Declared {
    /// Loads the stack, or returns `None` if Docker refuses its files.
    pub(super) fn read(mut inputs: Inputs, running: &Running) -> Option<Self> {
        let Side { stack, mut specs } = inputs.prepare(Contents::Read);
        if side::refusal(&stack).is_some() {
            return None;
        }
        inputs.adapt_to(running, &stack, &mut specs);
        let specs = newer::read(&specs, running.api);
        Some(Self {
            name: inputs.name,
            stack,
            sources: inputs.sources,
            generated: inputs.deploy.made,
            specs,
        })
    }

    /// Returns the services and configs that differ from the files. Fields with unknown values are
    /// skipped.
    pub(super) fn differences(&self, running: &Running) -> Differences {
        let diff = diff::diff(&diff::Request {
            name: &self.name,
            stack: &self.stack,
            specs: &self.specs,
            running,
            prune: false,
            cluster: None,
        });
        let differs = |it: &&Field| {
            let is_given = it.span.is_some_and(|it| self.is_given(it));
            it.outcome > Outcome::Ignored && (!is_given || self.has_other_repository(it))
        };
        let services = diff.changes().filter(|it| it.object == Object::Service);
        let differences = services.filter_map(|it| {
            let keys = it.fields.iter().filter(differs).map(|it| it.name.clone());
            let keys: Vec<String> = keys.collect();
            let is_other = it.outcome == Outcome::Create || !keys.is_empty();
            is_other.then(|| (it.name.clone(), keys))
        });
        let configs = diff.changes().filter(|it| self.has_other_content(it));
        differences.chain(configs.map(|it| (it.name.clone(), vec!["content".to_owned()]))).collect()
    }

    /// Whether a change is that of a config whose file differs from its content in the swarm.
    fn has_other_content(&self, change: &diff::Change) -> bool {
        let is_refused = |field: &Field| field.path == "Data" && field.outcome == Outcome::Fails;
        let config =
            self.stack.configs.iter().find(|it| Some(&it.name.value) == change.key.as_ref());
        let file = config.and_then(|it| it.file.as_ref());
        let is_unknown = file.is_some_and(|file| {
            self.is_given(file.place.span)
                || self.generated.iter().any(|it| it == Path::new(&file.value))
        });
        change.object == Object::Config && !is_unknown && change.fields.iter().any(is_refused)
    }

    /// Whether the running image is from another repository, and only the tag in the file is a variable.
    fn has_other_repository(&self, field: &Field) -> bool {
        let names = || {
            let span = field.span.filter(|_| field.path == "TaskTemplate.ContainerSpec.Image")?;
            let written = self.sources.get(span.source).text.get(span.range())?;
            let (literal, rest) = written.trim_matches(['"', '\'']).split_once('$')?;
            // Before a slash, the variable can be the port of a registry.
            let (repository, tag) = literal.rsplit_once(':').filter(|_| !rest.contains('/'))?;
            let repository = image::read(repository).ok().filter(|_| !tag.contains('/'))?;
            Some((repository.name(), image::read(field.old.as_ref()?.as_str()?).ok()?.name()))
        };
        names().is_some_and(|(written, running)| written != running)
    }

    /// Returns the names of the services and configs that match the files.
    pub(super) fn same(&self, running: &Running) -> BTreeSet<String> {
        let differences = self.differences(running);
        let names = self.specs.services.values().map(|it| it.name.clone());
        let names = names.chain(self.specs.configs.iter().map(|it| it.name.clone()));
        names.filter(|it| !differences.contains_key(it)).collect()
    }

    /// Returns whether the value at `span` depends on an unknown variable.
    fn is_given(&self, span: Span) -> bool {
        let holds = |it: &&Span| it.source == span.source && it.start() <= span.start();
        self.stack.given.iter().filter(holds).any(|it| span.end() <= it.end())
    }
}
