//! Decodes one file's tree into typed sections. Reports the errors of the Docker CLI's decoder, in
//! its order and wording. Values that violate the schema are skipped, because they have already
//! been reported.
//!
//! Start with `StackDecoder::sections`. It calls `service` for services and `objects` for the other sections.
//! `deploy`, `environment`, `lists`, `mount` and `port` decode parts of a service, with the helpers in
//! `fields` and `number`. Many helpers take two names, such as `"cap_add"` and `"CapAdd"`: the key in the
//! file, and the name of the field in Docker's errors.

mod deploy;
mod environment;
mod fields;
mod lists;
mod mount;
mod number;
mod objects;
mod port;
mod service;

pub(super) use fields::FieldsToDecode;
pub(super) use number::go_value;

use std::collections::BTreeSet;
use std::ops::Range;
use std::path::Path;

use rustc_hash::FxHashSet;

use crate::source::{Files, Named, SourceId, SourceMapping, Sources, Spanned, ValueLocation};
use crate::stack::environment::Environment;
use crate::stack::fact::StackProblemDetails;
use crate::stack::model::{FileObject, Network, Service, Volume};
use crate::stack::problem::{FileStep, RefusingStep, StackProblem};
use crate::stack::unknown::UnknownValues;
use crate::yaml::{Entry, Node};

/// The sections of one file.
#[derive(Clone, Debug, Default)]
pub(super) struct FileSections {
    pub services: Vec<Named<Service>>,
    pub networks: Vec<Named<Network>>,
    pub volumes: Vec<Named<Volume>>,
    pub secrets: Vec<Named<FileObject>>,
    pub configs: Vec<Named<FileObject>>,
    pub extras: Vec<Named<Node>>,
}

/// The inputs for decoding one file, and the lists that collect its results.
pub(super) struct StackDecoder<'a> {
    pub file: usize,
    /// The minor version of the schema.
    pub minor: u8,
    pub environment: &'a Environment,
    pub working_dir: &'a Path,
    pub disk: &'a dyn Files,
    pub sources: &'a mut Sources,
    /// The env files that have been added to `sources`.
    pub env_files: &'a mut Vec<SourceId>,
    /// The absolute paths of the env files that only the deploy has.
    pub files_elsewhere: &'a mut BTreeSet<String>,
    pub unknown: &'a mut UnknownValues,
    pub problems: &'a mut Vec<StackProblem>,
    /// The start and end offsets of spans that already have an error.
    pub reported: FxHashSet<(usize, usize)>,
    pub step: FileStep,
    /// The service being decoded.
    pub service: Option<String>,
}

impl StackDecoder<'_> {
    /// Decodes the services, networks, volumes, secrets and configs of one file into the typed model, and keeps its
    /// `x-` keys as `extras`.
    ///
    /// Each problem records the current `self.step` and `self.service`. Docker stops at its first error, so the
    /// step is needed to predict which of several it prints.
    pub(super) fn sections(&mut self, tree: &Node) -> FileSections {
        let mut sections = FileSections::default();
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

    /// Reports an error for which Docker refuses the file, unless the span already has one. `field`
    /// is Docker's name for the field.
    pub(super) fn refuse(
        &mut self,
        fact: StackProblemDetails,
        place: ValueLocation,
        field: impl Into<String>,
    ) {
        if !self.is_reported(place) {
            let release = self.environment.release();
            let step = RefusingStep::File(self.file, self.step);
            let mut problem = StackProblem::new(fact, place);
            problem.service.clone_from(&self.service);
            self.problems.push(problem.refused_at(release, step, field.into()));
        }
    }

    /// Reports a problem for which Docker is not known to refuse the file, unless the span already
    /// has an error.
    pub(super) fn report(&mut self, fact: StackProblemDetails, place: ValueLocation) {
        if !self.is_reported(place) {
            let mut problem = StackProblem::new(fact, place);
            problem.service.clone_from(&self.service);
            self.problems.push(problem);
        }
    }

    /// Reports a value that Docker accepts but changes or ignores.
    pub(super) fn note(&mut self, fact: StackProblemDetails, place: ValueLocation) {
        let mut problem = StackProblem::new(fact, place);
        problem.service.clone_from(&self.service);
        self.problems.push(problem);
    }

    /// Whether the value at a place depends on a variable or mark that only the deploy sets.
    pub(super) fn is_unknown(&self, place: ValueLocation) -> bool {
        self.unknown.text(place).is_some()
    }

    /// Returns the source location of a `piece` of the string at `place`. `range` is its byte range in that string.
    ///
    /// A location also says whether its value depends on a variable that only the deploy knows. In `${DIR}:/data`, the
    /// whole string does, but the piece `/data` gets a location that counts as known.
    pub(super) fn piece(
        &self,
        place: ValueLocation,
        piece: &str,
        range: &Range<usize>,
    ) -> ValueLocation {
        let whole = match self.unknown.text(place) {
            Some(whole) if !self.unknown.names.occur_in(piece) => whole,
            // All of the string is known, or the piece is unknown too, so it inherits that status.
            _ => return place.inner(range),
        };

        let span = place.span;
        let written = self.sources.get(span.source).text.get(span.range()).unwrap_or_default();
        // Variables change the offsets, so count the occurrences.
        let earlier = whole.get(..range.start).map_or(0, |it| it.matches(piece).count());
        match written.match_indices(piece).nth(earlier) {
            Some((at, _)) if !piece.is_empty() => ValueLocation {
                span: span.part(at, at + piece.len()),
                written: SourceMapping::verbatim(span.start() + at),
                ..place
            },
            // The piece can't be located, as when a variable with a value supplies it, so it keeps the whole span.
            _ => ValueLocation { written: SourceMapping::Interpolated { unset: false }, ..place },
        }
    }

    fn is_reported(&self, place: ValueLocation) -> bool {
        self.reported.contains(&(place.span.start(), place.span.end()))
    }

    /// Returns the working directory as a string.
    pub(super) fn folder(&self) -> String {
        self.working_dir.to_string_lossy().into_owned()
    }

    /// Resolves `path` against the working directory, as Go does.
    pub(super) fn absolute(&self, path: &str) -> String {
        crate::value::path::resolve(path, &self.folder())
    }
}

/// Returns the entries of a top-level section.
fn entries<'n>(tree: &'n Node, section: &str) -> &'n [Entry] {
    tree.get(section).and_then(Node::as_map).map_or(&[], |map| &map.entries)
}

/// Returns the `x-` extension entries of a mapping.
fn extras(node: &Node) -> Vec<Named<Node>> {
    let entries = node.as_map().map_or(&[][..], |map| &map.entries);
    let extra = entries.iter().filter(|it| it.key.text.starts_with("x-"));
    extra.map(|it| named(it, it.node.clone())).collect()
}

fn named<T>(entry: &Entry, value: T) -> Named<T> {
    Named { name: key_text(entry), value }
}

/// Returns an entry's key with its location.
pub(super) fn key_text(entry: &Entry) -> Spanned<String> {
    let place = ValueLocation { via: entry.key.via, ..ValueLocation::at(entry.key.span) };
    Spanned::new(entry.key.text.clone(), place)
}
