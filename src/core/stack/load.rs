//! Loads a stack in Docker's order: parses all files, validates and decodes each one, then merges
//! them.

use std::path::Path;
use std::sync::Arc;

use rustc_hash::FxHashSet;

use crate::source::{Files, SourceId, Sources, Span};
use crate::stack::decode::{FileSections, StackDecoder};
use crate::stack::environment::Environment;
use crate::stack::fact::StackProblemDetails;
use crate::stack::images::StackImages;
use crate::stack::interpolate::Interpolation;
use crate::stack::model::is_true;
use crate::stack::problem::{FileStep, RefusingStep, StackProblem};
use crate::stack::unknown::{Elsewhere, PartialStack};
use crate::stack::{
    File, Stack, check, exposure, image, joined, merge, substitution_markers, support,
    unknown_text, version,
};
use crate::value::client::DockerClient;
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

    let documents = joined::parse_files(sources, input.files, input.environment);
    load_documents(sources, input, documents, None)
}

/// Combines interpolated files into the one tree that Docker reads.
pub type CombineFiles<'a> = &'a mut dyn FnMut(&[File], &Sources) -> Node;

/// Builds a stack from parsed `documents`, instead of from the files of `input` as [`load`] does. It substitutes
/// variables, validates, decodes and merges them. Errors are recorded in the stack's `problems`.
///
/// This is the entry point for deploy tools that rewrite or merge the files before Docker reads them. With `combine`,
/// that function merges the documents, as by the rules of Compose, instead of Docker's rules.
pub fn load_documents(
    sources: &mut Sources,
    input: &Input,
    documents: Vec<(SourceId, Document)>,
    combine: Option<CombineFiles>,
) -> Stack {
    let mut stack = empty_stack(input);
    let mut files = read_documents(documents, &mut stack);

    let sections = match combine {
        Some(combine) => decode_combined(&mut files, combine, sources, input, &mut stack),
        None => joined::as_read_by_docker(&mut files, input.environment.joined_texts(), |read| {
            decode_files(read, sources, input, &mut stack)
        }),
    };
    stack.files = files;
    // `Stack::is_unknown` does a binary search in these spans.
    stack.unknown_value_spans.sort_unstable();
    merge_sections(sections, &mut stack);

    image::read(&mut stack);
    stack.images = StackImages::new(&stack, input);

    // The deploy may have more than this checkout shows. Record the files of secrets and configs that only the deploy
    // has, and whether another stack file of the repository supplies what this stack lacks.
    find_files_elsewhere(&mut stack, input.disk);
    find_supplier(&mut stack, input.disk);
    // Drop the problems that may go away once the deploy gives the unknown variables their values.
    let mut problems = std::mem::take(&mut stack.problems);
    unknown_text::revise_violations(&mut problems, &stack, sources);
    stack.problems = stack.without_given(problems);
    stack
}

/// Returns a stack that has its environment, but no files yet.
fn empty_stack(input: &Input) -> Stack {
    let texts = input.environment.joined_texts();
    Stack {
        working_dir: input.working_dir.to_string_lossy().into_owned(),
        release: input.environment.release(),
        client: input.environment.client(),
        today: input.environment.today(),
        assumed: input.environment.assumed().clone(),
        script: input.environment.script(),
        unknown: input.environment.unknown().clone(),
        env_placeholders: input.environment.env_placeholders().clone(),
        joined_files: texts.iter().map(|it| joined::sources_at(&it.files, input.files)).collect(),
        ..Stack::default()
    }
}

/// Turns parsed documents into files, and reports their YAML errors.
fn read_documents(documents: Vec<(SourceId, Document)>, stack: &mut Stack) -> Vec<File> {
    let mut files = Vec::new();
    for (source, document) in documents {
        read_problems(&document, stack.release, &mut stack.problems);
        if document.errors.is_empty() && !document.guessed.is_empty() {
            let reason = || PartialStack::Unread("the deploy adds lines to the file".to_owned());
            Arc::make_mut(&mut stack.unknown).partial.get_or_insert_with(reason);
        }
        files.push(File { source, document: Arc::new(document), interpolated: None });
    }
    files
}

/// Decodes `files` that a tool such as `docker compose config` turns into one before Docker reads them. Substitutes the
/// variables in each, merges them with `combine`, and decodes the result.
fn decode_combined(
    files: &mut [File],
    combine: CombineFiles,
    sources: &mut Sources,
    input: &Input,
    stack: &mut Stack,
) -> Vec<FileSections> {
    if input.interpolate {
        for (at, file) in files.iter_mut().enumerate() {
            file.interpolated = Some(interpolate(file, at, sources, input, stack));
        }
    }

    // The tool has replaced the variables, so Docker sees none, and the result is not interpolated again.
    Arc::make_mut(&mut stack.unknown).is_substituted = true;
    let root = combine(files, sources);
    let source = root.span().source;
    let document = Arc::new(Document { root, ..Document::default() });
    let combined = File { source, document, interpolated: None };

    decode_files(&mut [combined], sources, &Input { interpolate: false, ..*input }, stack)
}

/// Interpolates, validates and decodes one file after the other. The first sets the version of the stack.
///
/// Returns the sections of each file, not yet merged. All problems go to `stack`, so an error doesn't stop the
/// later steps. Docker refuses files whose `version` differs from that of the first.
fn decode_files(
    files: &mut [File],
    sources: &mut Sources,
    input: &Input,
    stack: &mut Stack,
) -> Vec<FileSections> {
    let release = stack.release;
    let versions: Vec<_> = files.iter().map(|it| version::of(&it.document.root)).collect();
    stack.version = versions.first().map_or_default(|it| it.text.clone());

    let mut sections = Vec::new();
    for (file_index, file) in files.iter_mut().enumerate() {
        let version = &versions[file_index];
        if version.text != versions[0].text {
            stack.problems.push(version.mismatch(&versions[0], file_index, release));
        }
        // Docker rejects forbidden keys before it substitutes variables, so this reads the tree as written.
        support::forbidden(&file.document.root, file_index, release, &mut stack.problems);

        // Substitution markers are texts such as `__TAG__`, which a script replaces before the deploy.
        let has_variables =
            !stack.unknown.substitution_markers.is_empty() || has_dollar(&file.document.root);
        if input.interpolate && has_variables {
            file.interpolated = Some(interpolate(file, file_index, sources, input, stack));
        }

        sections.push(decode(file, file_index, version, sources, input, stack));
    }

    // Also report the keys that Docker accepts but ignores, such as `build`.
    for file in files {
        support::unsupported(&file.document.root, &mut stack.problems);
    }
    sections
}

/// Merges the sections of all files into the stack.
fn merge_sections(sections: Vec<FileSections>, stack: &mut Stack) {
    let merged = merge::merge(sections);
    stack.services = merged.services;
    stack.networks = merged.networks;
    stack.volumes = merged.volumes;
    stack.secrets = merged.secrets;
    stack.configs = merged.configs;
    stack.extras = merged.extras;
}

/// Records the files of secrets and configs that this checkout lacks, but that the deploy may have, such as a file that
/// Git ignores or that a script creates.
fn find_files_elsewhere(stack: &mut Stack, disk: &dyn Files) {
    let elsewhere = &stack.unknown.files;
    // Without any such files or directories on record, every file must exist here.
    if *elsewhere == Elsewhere::default() {
        return;
    }

    // An external object has no file to read, and a path with an unset variable is not the real one.
    let own = stack.secrets.iter().chain(&stack.configs).filter(|it| !is_true(&it.external));
    for file in own.filter_map(|it| it.file.as_ref()).filter(|it| !it.place.is_unset()) {
        let path = Path::new(&file.value);
        let is_elsewhere = || match disk.size(path) {
            // The settings can declare that an empty file is only filled in for the deploy.
            Ok(size) => size == 0 && elsewhere.given.iter().any(|it| path.starts_with(it)),
            // A file that is missing or forbidden here may be one that only the deploy has.
            Err(error) => elsewhere.explains(&error, path, disk),
        };
        if !file.is_empty() && is_elsewhere() {
            stack.files_elsewhere.insert(file.value.clone());
        }
    }
}

/// Marks the stack as partial if another file of the repository supplies what it lacks.
fn find_supplier(stack: &mut Stack, disk: &dyn Files) {
    if stack.unknown.partial.is_some() {
        return;
    }

    let candidates = stack.unknown.candidates.as_ref();
    if let Some(path) = candidates.and_then(|it| it.supplier(stack, disk)) {
        let partial = PartialStack::SuppliedBy(path.to_owned());
        Arc::make_mut(&mut stack.unknown).partial = Some(partial);
    }
}

/// Adds the YAML errors of a document to `problems`.
///
/// That includes duplicate keys, a second document, and a root that is no mapping. `refused` marks a problem as one
/// with which Docker's client of this `release` fails, while it reads the file. A second document is not refused,
/// because Docker only ignores it.
fn read_problems(document: &Document, release: Release, problems: &mut Vec<StackProblem>) {
    for error in &document.errors {
        let fact = StackProblemDetails::Syntax {
            message: error.message().clone(),
            repeats_value: error.repeats_value,
            help: error.help().cloned(),
            related: error.related().map(|(span, text)| (span, text.clone())),
            docker: error.docker().clone(),
            repair: error.repair.clone(),
        };
        problems.push(StackProblem::at(fact, error.span).refused(release, RefusingStep::Read));
    }

    // Docker lists all duplicate keys in one message, which is attached to the first. A client that accepts them
    // has no such message.
    let mut answer = document.duplicates_sentence().cloned();
    for duplicate in &document.duplicates {
        let answer = answer.take();
        let has_docker_error = answer.is_some();
        let fact = StackProblemDetails::DuplicateKey {
            key: duplicate.key.clone(),
            first: duplicate.first,
            answer,
        };
        let problem = StackProblem::at(fact, duplicate.again);
        problems.push(if has_docker_error {
            problem.refused(release, RefusingStep::Read)
        } else {
            problem
        });
    }

    if let Some(span) = document.second_document {
        problems.push(StackProblem::at(StackProblemDetails::SecondDocument, span));
    }

    // Docker looks at the type of the root only if the YAML has no errors.
    let is_valid_yaml = document.errors.is_empty() && document.duplicates_answer.is_none();
    if is_valid_yaml && let Some(found) = describe_invalid_root(&document.root) {
        let problem =
            StackProblem::new(StackProblemDetails::NotMapping { found }, document.root.place);
        problems.push(problem.refused(release, RefusingStep::Read));
    }
}

/// Says what a file has instead of a mapping with string keys, or returns `None` if it has one.
fn describe_invalid_root(root: &Node) -> Option<&'static str> {
    match &root.value {
        Value::Map(map) if map.entries.iter().all(|it| it.key.is_text) => None,
        Value::Map(_) => Some("a key that is no text"),
        Value::Null => Some("nothing"),
        Value::List(_) => Some("a list"),
        _ => Some("a single value"),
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

/// Returns the sources in which the values of a file can be written.
fn sources_of<'a>(file: &'a File, input: &Input<'a>) -> &'a [SourceId] {
    let is_alone = input.environment.joined_texts().is_empty();
    if is_alone { std::slice::from_ref(&file.source) } else { input.files }
}

/// Returns the tree of a `file` with its variables substituted. `at` is its position among the stack's files.
///
/// Records in `stack` each use of a variable, Docker's errors, and the values that only the deploy knows.
fn interpolate(
    file: &File,
    at: usize,
    sources: &Sources,
    input: &Input,
    stack: &mut Stack,
) -> Node {
    // If the deploy joins files with `cat`, a value can come from an anchor in another one.
    let texts = sources_of(file, input);
    // A mark is text that a script replaces before the deploy, such as `__TAG__`.
    let mut marks = Vec::new();
    for &source in texts {
        let text = &sources.get(source).text;
        let found = substitution_markers::find(text, &stack.unknown.substitution_markers);
        marks.extend(found.into_iter().map(|it| Span::new(source, it.start, it.end)));
    }
    marks.sort_unstable();

    let mut interpolation = Interpolation {
        file: at,
        sources,
        environment: input.environment,
        // These names seem to be parts of passwords, as the `Tq27` in `Kx9$Tq27` does, rather than variables.
        stray: exposure::stray_names(&file.document, texts, sources, input.environment),
        problems: &mut stack.problems,
        uses: &mut stack.variables,
        given: &mut stack.unknown_value_spans,
        unknown: &mut stack.unknown_variables,
        values: &mut stack.unknown_values,
        marks,
    };
    interpolation.tree(&file.document.root)
}

/// Checks one file against Docker's schema, and decodes its valid parts into the typed model. `file_index` is its
/// position among the stack's files.
///
/// Problems go to `stack`. `minor` is the `8` of `version: "3.8"`, and selects the schema. `reported` has the spans
/// that already have an error, so that the decoder doesn't report them again.
fn decode(
    file: &File,
    file_index: usize,
    version: &version::FileFormatVersion,
    sources: &mut Sources,
    input: &Input,
    stack: &mut Stack,
) -> FileSections {
    let release = input.environment.release();
    let problems = &mut stack.problems;
    problems.extend(version.unsupported(file_index, release));
    // With an unsupported `version`, go on with the newest schema to find the other problems.
    let minor = version.minor.unwrap_or(crate::stack::keys::NEWEST);
    let reported = validate(file, file_index, minor, input, problems);

    let mut decoder = StackDecoder {
        file: file_index,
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

/// Checks the file with index `at` against the schema of version `3.minor`.
///
/// Returns the start and end offsets of all its errors so far, so that the decoder doesn't report the same
/// values again.
fn validate(
    file: &File,
    at: usize,
    minor: u8,
    input: &Input,
    problems: &mut Vec<StackProblem>,
) -> FxHashSet<(usize, usize)> {
    let release = input.environment.release();
    // Docker first converts the file to JSON, which fails for values such as `.inf`.
    for (span, fact) in check::unprintable(file.tree()) {
        problems.push(
            StackProblem::at(fact, span).refused(release, RefusingStep::File(at, FileStep::Encode)),
        );
    }
    let own = sources_of(file, input);
    let refused =
        problems.iter().filter(|it| it.refusal.is_some() && own.contains(&it.span.source));
    let mut reported: FxHashSet<_> = refused.map(|it| (it.span.start(), it.span.end())).collect();

    let violations = check::check(file.tree(), minor, &formats(input.environment.client()));
    // All violations are reported, but Docker prints only one. A higher weight makes that one the predicted
    // error.
    let printed_by_docker = check::dockers_choice(&violations);
    for (index, violation) in violations.into_iter().enumerate() {
        reported.insert((violation.span.start(), violation.span.end()));
        let weight = usize::from(Some(index) == printed_by_docker);
        let step = RefusingStep::File(at, FileStep::Schema);
        problems.push(schema_problem(violation).refused(release, step).weighing(weight));
    }

    reported
}

fn schema_problem(violation: check::Violation) -> StackProblem {
    let check::Violation { span, place, .. } = violation;
    let service = service_of(&violation);
    StackProblem {
        span,
        service,
        ..StackProblem::new(StackProblemDetails::Shape(Box::new(violation)), place)
    }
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

fn formats(client: DockerClient) -> check::Formats {
    check::Formats {
        accepts_dates: client.accepts_dates(),
        duration: |text| duration::read(text).is_ok(),
        port: match client.release() {
            Release::V28 => |text| port::read_as(text, Release::V28).is_ok(),
            Release::V29 => |text| port::read_as(text, Release::V29).is_ok(),
        },
    }
}
