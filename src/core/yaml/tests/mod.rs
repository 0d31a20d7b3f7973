//! Tests for the parser. The cases recorded from go-yaml are in `tests/yaml.rs`.

mod format;
mod hostile;
mod places;
mod recovery;
mod typing;

use crate::source::SourceId;
use crate::yaml::{Document, Node, Value, parse};

fn read(text: &str) -> Document {
    parse(SourceId::default(), text)
}

/// Returns the node at a `/`-separated path of keys and list indexes.
fn at<'d>(document: &'d Document, path: &str) -> &'d Node {
    path.split('/').fold(&document.root, |node, step| {
        let item = step.parse().ok().and_then(|at: usize| node.as_list()?.get(at));
        item.or_else(|| node.get(step)).unwrap_or_else(|| panic!("no {step} of {path}: {node:?}"))
    })
}

fn text(document: &Document, path: &str) -> String {
    match &at(document, path).value {
        Value::Text(text) => text.clone(),
        other => format!("{other:?}"),
    }
}

/// Returns the error that Docker would print for `text`.
fn docker(text: &str) -> Option<String> {
    let document = read(text);
    let answer = document.errors.first().map(super::Error::docker);
    answer.or(document.duplicates_sentence()).map(Into::into)
}
