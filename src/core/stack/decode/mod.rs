//! One file's tree → typed sections. Reports what only the decoder of Docker's CLI refuses, in
//! its order and words; what the schema refuses is left out in silence, for it is reported already.

mod deploy;
mod environment;
mod fields;
mod lists;
mod mount;
mod number;
mod objects;
mod port;
mod service;

pub(super) use fields::Fields;
pub(super) use number::go_value;

use std::collections::BTreeSet;
use std::path::Path;

use rustc_hash::FxHashSet;

use crate::source::{Files, Named, Place, SourceId, Sources, Spanned};
use crate::stack::environment::Environment;
use crate::stack::fact::Fact;
use crate::stack::model::{FileObject, Network, Service, Volume};
use crate::stack::problem::{FileStep, Problem, Step};
use crate::yaml::{Entry, Node};

/// The sections of one file.
#[derive(Clone, Debug, Default)]
pub(super) struct Sections {
    pub services: Vec<Named<Service>>,
    pub networks: Vec<Named<Network>>,
    pub volumes: Vec<Named<Volume>>,
    pub secrets: Vec<Named<FileObject>>,
    pub configs: Vec<Named<FileObject>>,
    pub extras: Vec<Named<Node>>,
}

/// What decoding needs to know, and where it reports.
pub(super) struct Decoder<'a> {
    pub file: usize,
    /// The minor version of the schema.
    pub minor: u8,
    pub environment: &'a Environment,
    pub working_dir: &'a Path,
    pub disk: &'a dyn Files,
    pub sources: &'a mut Sources,
    /// The texts of env files, as they are added to the sources.
    pub env_files: &'a mut Vec<SourceId>,
    /// The absolute paths of the env files that only the deploy has.
    pub files_elsewhere: &'a mut BTreeSet<String>,
    pub problems: &'a mut Vec<Problem>,
    /// Places that are reported already.
    pub reported: FxHashSet<(usize, usize)>,
    pub step: FileStep,
    /// The service being decoded.
    pub service: Option<String>,
}

impl Decoder<'_> {
    pub(super) fn sections(&mut self, tree: &Node) -> Sections {
        let mut sections = Sections::default();
        let services = entries(tree, "services");
        sections.services.reserve_exact(services.len());
        for entry in services {
            self.step = FileStep::Services;
            self.service = Some(entry.key.text.clone());
            sections.services.push(named(entry, self.service(&entry.node)));
            self.service = None;
        }
        self.step = FileStep::Networks;
        for entry in entries(tree, "networks") {
            sections.networks.push(named(entry, self.network(entry)));
        }
        self.step = FileStep::Volumes;
        for entry in entries(tree, "volumes") {
            sections.volumes.push(named(entry, self.volume(entry)));
        }
        self.step = FileStep::Secrets;
        for entry in entries(tree, "secrets") {
            sections.secrets.push(named(entry, self.secret(entry)));
        }
        self.step = FileStep::Configs;
        for entry in entries(tree, "configs") {
            sections.configs.push(named(entry, self.config(entry)));
        }
        sections.extras = extras(tree);
        sections
    }

    /// Reports what Docker refuses, of a field by Docker's own name for it: it stops at once, or
    /// once the service is decoded.
    pub(super) fn refuse(&mut self, fact: Fact, place: Place, field: impl Into<String>) {
        if !self.is_reported(place) {
            let (release, step) = (self.environment.release(), Step::File(self.file, self.step));
            let mut problem = Problem::new(fact, place);
            problem.service.clone_from(&self.service);
            self.problems.push(problem.refused_at(release, step, field.into()));
        }
    }

    /// Reports what Docker takes, as far as is known here.
    pub(super) fn tell(&mut self, fact: Fact, place: Place) {
        if !self.is_reported(place) {
            let mut problem = Problem::new(fact, place);
            problem.service.clone_from(&self.service);
            self.problems.push(problem);
        }
    }

    /// Reports what Docker takes, though not as meant.
    pub(super) fn note(&mut self, fact: Fact, place: Place) {
        let mut problem = Problem::new(fact, place);
        problem.service.clone_from(&self.service);
        self.problems.push(problem);
    }

    fn is_reported(&self, place: Place) -> bool {
        self.reported.contains(&(place.span.start(), place.span.end()))
    }

    /// The working folder, as text.
    pub(super) fn folder(&self) -> String {
        self.working_dir.to_string_lossy().into_owned()
    }

    /// A relative path, from the working folder on, as Go joins it.
    pub(super) fn absolute(&self, path: &str) -> String {
        crate::value::path::resolve(path, &self.folder())
    }
}

/// The entries of a top-level section.
fn entries<'n>(tree: &'n Node, section: &str) -> &'n [Entry] {
    tree.get(section).and_then(Node::as_map).map_or(&[], |map| &map.entries)
}

/// The `x-` entries of a mapping.
fn extras(node: &Node) -> Vec<Named<Node>> {
    let entries = node.as_map().map_or(&[][..], |map| &map.entries);
    let extra = entries.iter().filter(|it| it.key.text.starts_with("x-"));
    extra.map(|it| named(it, it.node.clone())).collect()
}

fn named<T>(entry: &Entry, value: T) -> Named<T> {
    Named { name: key_text(entry), value }
}

/// A key with its place.
pub(super) fn key_text(entry: &Entry) -> Spanned<String> {
    let place = Place { via: entry.key.via, ..Place::at(entry.key.span) };
    Spanned::new(entry.key.text.clone(), place)
}
