//! Stack files that reach Docker as one text, as with `cat common.yml stack.yml | docker stack deploy -c -`.
//!
//! The text is parsed as a whole, so an alias can use an anchor of an earlier file. The result is then divided into a
//! document for each file, because findings, comments and fixes belong to a file. A value that comes through an alias
//! keeps the span of its anchor, which can therefore be in another source than its document.
//!
//! A deploy can also join files with `-c <(cat common.yml stack.yml)`, or write them to a file that it then deploys.
//! Several `-c` options are different: Docker parses each file by itself, and merges the results. Only the deploy script
//! shows that files are joined, so none are with `discover = false`.
//!
//! Joining has its own mistakes:
//!
//! | Mistake | What Docker does |
//! |---|---|
//! | Two files have the same top-level key | Rejects the text. Before version 28, the last key replaces the others. |
//! | A later file starts with `---` | Ignores everything after that line |
//! | A file doesn't end with a line break | Reads its last line and the next file's first line as one |
//! | A later file starts with a byte order mark | Rejects the text |
//!
//! What is reported depends on how much of the text is known:
//!
//! - If the script joins the files with `cat` or `>>`, and adds only empty lines, comments or `envsubst`, the anchors of
//!   earlier files are known, and the mistakes are reported.
//! - If it also filters or edits the result, prints a `version`, replaces words in a part with `sed`, or appends a part
//!   under a condition, the anchors are known, but the mistakes are not reported.
//! - If it prints other text before a file, or appends it to a file with unknown content, a missing anchor is no error
//!   either.

mod parts;
mod tree;

use std::collections::btree_map::{BTreeMap, Entry};
use std::sync::Arc;

use crate::source::{SourceId, Sources, Span};
use crate::stack::File;
use crate::stack::environment::Environment;
use crate::stack::joined::parts::Concatenation;
use crate::stack::substitution_markers::parse_for_deploy;
use crate::yaml::{self, Correction, Document};

/// Several files of a stack that Docker reads as one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct JoinedText {
    /// The indexes of its parts among the files of the stack.
    pub files: Vec<usize>,
    /// Whether the deploy puts a line break between them. Otherwise, a last line without one runs into the next file.
    pub adds_line_breaks: bool,
    /// Whether the deploy can also change the text. That might repair any mistake in how the parts fit together.
    pub is_edited: bool,
    /// The indexes of the files that start with a byte order mark, which their sources lack.
    pub with_byte_order_mark: Vec<usize>,
}

/// Parses the `files` of a stack as its deploy passes them to Docker, and returns a document for each.
///
/// The files of `cat common.yml stack.yml | docker stack deploy -c - shop` are parsed as one text, so that they share
/// their anchors. Any other file is parsed alone.
pub fn parse_files(
    sources: &Sources,
    files: &[SourceId],
    environment: &Environment,
) -> Vec<(SourceId, Document)> {
    let mut joined = BTreeMap::new();
    for text in environment.joined_texts() {
        let parts = sources_at(&text.files, files);
        // A deploy that also edits the text, as with `sed`, may repair the mistakes of joining.
        let documents = if text.is_edited {
            parse_edited(sources, &parts, environment)
        } else {
            let mut documents = parse_joined(sources, &parts, text.adds_line_breaks, environment);
            let marked = sources_at(&text.with_byte_order_mark, files);
            report_byte_order_marks(&mut documents, &marked, sources);
            documents
        };
        for (file, document) in documents {
            match joined.entry(file) {
                Entry::Vacant(entry) => _ = entry.insert(document),
                // A file with anchors can be a part of several texts. Keep one document, with all their aliases.
                Entry::Occupied(entry) => {
                    for (known, again) in entry.into_mut().anchors.iter_mut().zip(document.anchors)
                    {
                        known.uses.extend(again.uses);
                    }
                }
            }
        }
    }

    let parse = |&file: &SourceId| {
        let alone = || parse_for_deploy(file, &sources.get(file).text, environment);
        (file, joined.remove(&file).unwrap_or_else(alone))
    };
    files.iter().map(parse).collect()
}

/// Returns the `files` at these `indexes`.
pub(super) fn sources_at(indexes: &[usize], files: &[SourceId]) -> Vec<SourceId> {
    indexes.iter().filter_map(|it| files.get(*it).copied()).collect()
}

/// Parses `files` that the deploy joins into one text and then edits, as with `sed`. Returns a document for each.
///
/// The edit is assumed to repair the mistakes of joining, such as a missing final line break, a `---` between two
/// files, or a key that two files have.
fn parse_edited(
    sources: &Sources,
    files: &[SourceId],
    environment: &Environment,
) -> Vec<(SourceId, Document)> {
    let mut joined = Concatenation::of(sources, files, &|_| true);
    joined.blank_outer_markers();
    let whole = parse_for_deploy(SourceId::default(), &joined.text, environment);

    let mut documents = joined.divide(whole);
    for (file, document) in &mut documents {
        // Only a key that is repeated within one file is still an error.
        document.duplicates.retain(|it| it.first.source == *file);
        // Without a repeated key, Docker's error message about them doesn't apply either.
        if document.duplicates.is_empty() {
            document.duplicates_answer = None;
        }
    }
    documents
}

/// Adds an error to each of the `marked` files whose byte order mark starts a later line of the joined text. Docker
/// skips a mark only at the very start.
fn report_byte_order_marks(
    documents: &mut [(SourceId, Document)],
    marked: &[SourceId],
    sources: &Sources,
) {
    if marked.is_empty() {
        return;
    }

    let mut before = String::new();
    for (file, document) in documents {
        let text = &sources.get(*file).text;
        if marked.contains(file) && before.ends_with('\n') {
            document.errors.insert(0, inner_byte_order_mark(*file, text, &before));
        }
        before.push_str(text);
    }
}

/// Returns the error for a `file` that starts with a byte order mark, and that the deploy appends to the text `before`.
/// `text` is its content without that mark.
fn inner_byte_order_mark(file: SourceId, text: &str, before: &str) -> yaml::Error {
    // Parse the text as Docker gets it, to predict Docker's message. If it is valid YAML, assume that the mark has
    // become a part of a top-level key, which the schema then refuses.
    let as_read = yaml::parse(SourceId::default(), &format!("{before}\u{feff}{text}"));
    let key = text.split(':').next().unwrap_or_default();
    let docker = match as_read.errors.first() {
        Some(error) => error.docker.clone(),
        None => format!("(root) Additional property \u{feff}{key} is not allowed"),
    };
    yaml::Error {
        span: Span::new(file, 0, text.chars().next().map_or(0, char::len_utf8)),
        message: "the file starts with a byte order mark, which the deploy puts in the middle of the joined text"
            .to_owned(),
        repeats_value: false,
        docker,
        help: Some("save the file as UTF-8 without BOM".to_owned()),
        related: None,
        repair: None,
        may_be_text: false,
    }
}

/// Parses `files` as the one text that `cat` makes of them, and divides the result into a document for each.
/// `adds_line_breaks` says whether the deploy puts a line break between them.
fn parse_joined(
    sources: &Sources,
    files: &[SourceId],
    adds_line_breaks: bool,
    environment: &Environment,
) -> Vec<(SourceId, Document)> {
    let parse = |is_separated: &dyn Fn(SourceId) -> bool| {
        let joined = Concatenation::of(sources, files, is_separated);
        let document = parse_for_deploy(SourceId::default(), &joined.text, environment);
        (joined, document)
    };

    let (joined, document) = parse(&|_| adds_line_breaks);
    // A file without a final line break runs into the next one. That is only reported if the text has an error.
    let unterminated = joined.unterminated_files();
    let Some(first_error) = document.errors.first().filter(|_| !unterminated.is_empty()) else {
        return joined.divide(document);
    };

    // Two lines that run together give an error that makes sense in neither file. Report the missing line break
    // instead, and go on with the text as it was meant.
    let (separated, as_meant) = parse(&|_| true);
    let error_count = as_meant.errors.len();
    // If line breaks remove no error, the errors have another cause.
    if error_count >= document.errors.len() {
        return joined.divide(document);
    }

    let mut documents = separated.divide(as_meant);
    for (file, share) in documents.iter_mut().filter(|(file, _)| unterminated.contains(file)) {
        // Blame a file only if leaving out just its line break adds an error.
        let (_, without_break) = parse(&|other| other != *file);
        if without_break.errors.len() > error_count {
            let text = &sources.get(*file).text;
            share.errors.insert(0, missing_line_break(*file, text, &first_error.docker));
        }
    }
    documents
}

/// Returns the error for a `file` whose last line runs into the next file. `docker` is what Docker prints.
fn missing_line_break(file: SourceId, text: &str, docker: &str) -> yaml::Error {
    let last_character = text.char_indices().next_back().map_or(0, |(at, _)| at);
    let line_break = if text.contains("\r\n") { "\r\n" } else { "\n" };
    let title = "end the file with a line break";
    yaml::Error {
        span: Span::new(file, last_character, text.len()),
        message: "the last line has no line break, so the deploy joins it with the next file's first line"
            .to_owned(),
        repeats_value: false,
        docker: docker.to_owned(),
        help: Some(title.to_owned()),
        related: None,
        repair: Some(Correction {
            title: title.to_owned(),
            edits: vec![(Span::new(file, text.len(), text.len()), line_break.to_owned())],
        }),
        may_be_text: false,
    }
}

/// Calls `load` with the files as Docker reads them, and returns its result.
///
/// Each of the `texts` lists files that the deploy joins, as with `cat common.yml stack.yml`, so `load` gets those as
/// one file. Afterwards, the tree that `load` has interpolated is divided among the original `files` again.
pub(super) fn as_read_by_docker<T>(
    files: &mut [File],
    texts: &[JoinedText],
    load: impl FnOnce(&mut [File]) -> T,
) -> T {
    if texts.is_empty() {
        return load(files);
    }

    // Each group has the indexes of the files that Docker reads as one. A file that is not joined is its own group.
    let mut groups: Vec<Vec<usize>> = texts.iter().map(|it| it.files.clone()).collect();
    let is_alone = |index: &usize| texts.iter().all(|it| !it.files.contains(index));
    groups.extend((0..files.len()).filter(is_alone).map(|index| vec![index]));
    // The indexes come from the description of the deploy, so nothing guarantees that `files` has them all.
    for group in &mut groups {
        group.retain(|index| *index < files.len());
    }
    // Restore the order in which the files are merged. Several texts can start with the same `common.yml`, so the last
    // file decides.
    groups.sort_by_key(|group| group.last().copied());

    let united = |group: &Vec<usize>| {
        let root = tree::unite(group.iter().map(|index| &files[*index].document.root));
        let source = root.span().source;
        let document = Arc::new(Document { root, ..Document::default() });
        File { source, document, interpolated: None }
    };
    let mut wholes: Vec<File> = groups.iter().map(united).collect();
    let loaded = load(&mut wholes);

    for (group, whole) in groups.iter().zip(&wholes) {
        let Some(interpolated) = &whole.interpolated else { continue };
        for &index in group {
            let file = &mut files[index];
            file.interpolated = Some(tree::share_of_file(interpolated, file.source));
        }
    }
    loaded
}
