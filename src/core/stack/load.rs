//! Loads a stack in Docker's order: parses all files, validates and decodes each one, then merges
//! them.

use std::path::Path;
use std::sync::Arc;

use crate::source::{Files, SourceId, Sources};
use crate::stack::decode::{Decoder, Sections};
use crate::stack::environment::Environment;
use crate::stack::fact::Fact;
use crate::stack::images::StackImages;
use crate::stack::interpolate::{Interpolation, VariableUse};
use crate::stack::model::is_true;
use crate::stack::problem::{FileStep, Problem, Step};
use crate::stack::unknown::{Elsewhere, Partial};
use crate::stack::{File, Stack, check, exposure, image, marks, merge, support, version};
use crate::value::release::Release;
use crate::value::{duration, port};
use crate::yaml::{Document, Node, Value};

/// The files and the environment from which a stack is loaded.
pub struct Input<'a> {
    /// The files, in the order in which they are merged.
    pub files: &'a [SourceId],
    /// The absolute path of the first file's directory.
    pub working_dir: &'a Path,
    /// The process environment.
    pub environment: &'a Environment,
    /// Whether to substitute variables.
    pub interpolate: bool,
    pub disk: &'a dyn Files,
}

/// Loads a stack, and adds its env files to `sources`. Never fails: errors are collected in
/// [`Stack::problems`].
pub fn load(sources: &mut Sources, input: &Input) -> Stack {
    if let Some(loader) = input.environment.loader() {
        return loader.load(sources, input);
    }
    let marks = &input.environment.unknown().marks;
    let parse = |&it: &SourceId| (it, marks::parse(it, &sources.get(it).text, marks));
    let documents = input.files.iter().map(parse).collect();
    load_documents(sources, input, documents, None)
}

/// Combines interpolated files into the one tree that Docker reads.
#[doc(hidden)]
pub type Combine<'a> = &'a mut dyn FnMut(&[File], &Sources) -> Node;

/// Like [`load`], with `documents` instead of the files of `input`. With `combine`, they are merged by
/// it instead of by the rules of Docker.
#[doc(hidden)]
pub fn load_documents(
    sources: &mut Sources,
    input: &Input,
    documents: Vec<(SourceId, Document)>,
    combine: Option<Combine>,
) -> Stack {
    let mut stack =
        Stack { working_dir: input.working_dir.to_string_lossy().into_owned(), ..Stack::default() };
    let release = input.environment.release();
    stack.release = release;
    stack.today = input.environment.today();
    stack.assumed = input.environment.assumed().clone();
    stack.unknown = input.environment.unknown().clone();
    for (source, document) in documents {
        read_problems(&document, release, &mut stack.problems);
        if document.errors.is_empty() && !document.guessed.is_empty() {
            let reason = || Partial::Unread("the deploy adds lines to the file".to_owned());
            Arc::make_mut(&mut stack.unknown).partial.get_or_insert_with(reason);
        }
        stack.files.push(File { source, document: Arc::new(document), interpolated: None });
    }

    let mut sections = Vec::new();
    let mut files = std::mem::take(&mut stack.files);
    let written = combine.map(|combine| {
        for (at, file) in files.iter_mut().enumerate().filter(|_| input.interpolate) {
            file.interpolated = Some(interpolate(file, at, sources, input, &mut stack));
        }
        let root = combine(&files, sources);
        let source = root.span().source;
        let document = Arc::new(Document { root, ..Document::default() });
        std::mem::replace(&mut files, vec![File { source, document, interpolated: None }])
    });
    let versions: Vec<_> = files.iter().map(|it| version::of(&it.document.root)).collect();
    for (at, file) in files.iter_mut().enumerate() {
        let version = &versions[at];
        if version.text != versions[0].text {
            stack.problems.push(version.mismatch(&versions[0], at, release));
        }
        support::forbidden(&file.document.root, at, release, &mut stack.problems);
        let has_variables = !stack.unknown.marks.is_empty() || has_dollar(&file.document.root);
        if input.interpolate && has_variables && written.is_none() {
            file.interpolated = Some(interpolate(file, at, sources, input, &mut stack));
        }
        sections.push(decode(file, at, version, sources, input, &mut stack));
    }
    for file in &files {
        support::unsupported(&file.document.root, &mut stack.problems);
    }
    stack.files = written.unwrap_or(files);
    stack.version = versions.first().map(|it| it.text.clone()).unwrap_or_default();

    let merged = merge::merge(sections);
    stack.services = merged.services;
    stack.networks = merged.networks;
    stack.volumes = merged.volumes;
    stack.secrets = merged.secrets;
    stack.configs = merged.configs;
    stack.extras = merged.extras;
    stack.given.sort_unstable();
    image::read(&mut stack);
    stack.images = StackImages::new(&stack, input);
    find_files_elsewhere(&mut stack, input.disk);
    find_supplier(&mut stack, input.disk);
    let problems = std::mem::take(&mut stack.problems);
    stack.problems = stack.without_given(problems);
    stack
}

/// Records the files of secrets and configs that only the deploy has.
fn find_files_elsewhere(stack: &mut Stack, disk: &dyn Files) {
    let elsewhere = &stack.unknown.files;
    if *elsewhere == Elsewhere::default() {
        return;
    }
    let own = stack.secrets.iter().chain(&stack.configs).filter(|it| !is_true(&it.external));
    for file in own.filter_map(|it| it.file.as_ref()).filter(|it| !it.place.is_unset()) {
        let path = Path::new(&file.value);
        if !file.is_empty() && disk.size(path).is_err_and(|it| elsewhere.explains(&it, path, disk))
        {
            stack.files_elsewhere.insert(file.value.clone());
        }
    }
}

/// Marks the stack as partial if another file of the repository supplies what it lacks.
fn find_supplier(stack: &mut Stack, disk: &dyn Files) {
    let candidates = stack.unknown.candidates.as_ref().filter(|_| stack.unknown.partial.is_none());
    if let Some(path) = candidates.and_then(|it| it.supplier(stack, disk)) {
        let partial = Partial::SuppliedBy(path.to_owned());
        Arc::make_mut(&mut stack.unknown).partial = Some(partial);
    }
}

/// Adds the YAML errors of a document to `problems`.
fn read_problems(document: &Document, release: Release, problems: &mut Vec<Problem>) {
    for error in &document.errors {
        let fact = Fact::Syntax {
            message: error.message().clone(),
            repeats_value: error.repeats_value,
            help: error.help().cloned(),
            related: error.related().map(|(span, text)| (span, text.clone())),
            docker: error.docker().clone(),
            repair: error.repair.clone(),
        };
        problems.push(Problem::at(fact, error.span).refused(release, Step::Read));
    }
    // Docker lists all duplicate keys in one message, which is attached to the first.
    let mut answer = document.duplicates_sentence().cloned();
    for it in &document.duplicates {
        let answer = answer.take();
        let is_answered = answer.is_some();
        let fact = Fact::DuplicateKey { key: it.key.clone(), first: it.first, answer };
        let problem = Problem::at(fact, it.again);
        problems.push(if is_answered { problem.refused(release, Step::Read) } else { problem });
    }
    if let Some(span) = document.second_document {
        problems.push(Problem::at(Fact::SecondDocument, span));
    }
    let top_is_text_map = match &document.root.value {
        Value::Map(map) => map.entries.iter().all(|it| it.key.is_text),
        _ => false,
    };
    if !top_is_text_map && document.errors.is_empty() && document.duplicates.is_empty() {
        let found = match &document.root.value {
            Value::Null => "nothing",
            Value::List(_) => "a list",
            Value::Map(_) => "a key that is no text",
            _ => "a single value",
        };
        let problem = Problem::new(Fact::NotMapping { found }, document.root.place);
        problems.push(problem.refused(release, Step::Read));
    }
}

/// Whether a string in the tree has a `$`. The text of the file cannot tell, because a loader can add strings.
fn has_dollar(node: &Node) -> bool {
    match &node.value {
        Value::Text(text) => text.contains('$'),
        Value::List(items) => items.iter().any(has_dollar),
        Value::Map(map) => map.entries.iter().any(|it| has_dollar(&it.node)),
        _ => false,
    }
}

fn interpolate(
    file: &File,
    at: usize,
    sources: &Sources,
    input: &Input,
    stack: &mut Stack,
) -> Node {
    let mut uses: Vec<VariableUse> = std::mem::take(&mut stack.variables);
    let mut given = std::mem::take(&mut stack.given);
    let problems = &mut stack.problems;
    let mut work = Interpolation {
        file: at,
        source: &sources.get(file.source).text,
        environment: input.environment,
        stray: exposure::stray_names(
            &file.document,
            &sources.get(file.source).text,
            input.environment,
        ),
        problems,
        uses: &mut uses,
        given: &mut given,
        unknown: &mut stack.unknown_variables,
        values: &mut stack.unknown_values,
        marks: marks::find(&sources.get(file.source).text, &stack.unknown.marks),
    };
    let tree = work.tree(&file.document.root);
    (stack.variables, stack.given) = (uses, given);
    tree
}

fn decode(
    file: &File,
    at: usize,
    version: &version::Version,
    sources: &mut Sources,
    input: &Input,
    stack: &mut Stack,
) -> Sections {
    let release = input.environment.release();
    let problems = &mut stack.problems;
    problems.extend(version.unsupported(at, release));
    let minor = version.minor.unwrap_or(crate::stack::keys::NEWEST);
    for (span, kind) in check::unprintable(file.tree()) {
        problems.push(Problem::at(kind, span).refused(release, Step::File(at, FileStep::Encode)));
    }
    let violations = check::check(file.tree(), minor, &formats(release));
    let choice = check::dockers_choice(&violations);
    let mut reported: rustc_hash::FxHashSet<_> = problems
        .iter()
        .filter(|it| it.refusal.is_some() && it.span.source == file.source)
        .map(|it| (it.span.start(), it.span.end()))
        .collect();
    for (number, violation) in violations.into_iter().enumerate() {
        let span = violation.span;
        reported.insert((span.start(), span.end()));
        let service = service_of(&violation);
        let place = violation.place;
        let mut problem = Problem::new(Fact::Shape(Box::new(violation)), place);
        problem.span = span;
        problem.service = service;
        let weight = usize::from(Some(number) == choice);
        let step = Step::File(at, FileStep::Schema);
        problems.push(problem.refused(release, step).weighing(weight));
    }
    let mut decoder = Decoder {
        file: at,
        minor,
        environment: input.environment,
        working_dir: input.working_dir,
        disk: input.disk,
        sources,
        env_files: &mut stack.env_files,
        files_elsewhere: &mut stack.files_elsewhere,
        unknown: &mut stack.unknown_values,
        problems,
        reported,
        step: FileStep::Services,
        service: None,
    };
    decoder.sections(file.tree())
}

/// Returns the name of the service that contains a violation.
fn service_of(violation: &check::Violation) -> Option<String> {
    match violation.path.as_slice() {
        [check::Segment::Key(section), check::Segment::Key(name), ..] if section == "services" => {
            Some(name.clone())
        }
        _ => None,
    }
}

fn formats(release: Release) -> check::Formats {
    check::Formats {
        duration: |text| duration::read(text).is_ok(),
        port: match release {
            Release::V28 => |text| port::read_as(text, Release::V28).is_ok(),
            Release::V29 => |text| port::read_as(text, Release::V29).is_ok(),
        },
    }
}
