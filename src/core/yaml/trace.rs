//! Lists nodes as go-yaml reports them, so that tests can compare the two parsers.

use crate::yaml::compose::Composer;
use crate::yaml::graph::{GraphNodeId, GraphNodeShape, NodeGraph};
use crate::yaml::outline::OutlineExtent;
use crate::yaml::piece::ScalarStyle;
use crate::yaml::resolve;

/// An event in the traversal of a document. Lines and columns are 1-based.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    Document,
    Map { line: u32, column: u32, properties: bool, flow: bool },
    MapEnd,
    List { line: u32, column: u32, properties: bool, flow: bool },
    ListEnd,
    Scalar { line: u32, column: u32, properties: bool, text: String, tag: String },
    Alias { line: u32, column: u32 },
}

/// Lists the nodes of the YAML documents before the first one with a syntax error or an unknown anchor, and returns
/// Docker's message for that error. Tests compare the result with that of go-yaml, Docker's parser.
pub fn trace(text: &str) -> (Vec<Step>, Option<String>) {
    let is_json = false;
    let mut composer = Composer::new(text, OutlineExtent::Everything, is_json);
    let mut steps = Vec::new();
    loop {
        let found_document = composer.document();
        let graph = &composer.graph;
        match found_document {
            Ok(true) if graph.unknown.is_empty() => {}
            // Our parser only records an alias without an anchor, but go-yaml stops at the first one.
            Ok(true) => {
                let name = graph.unknown[0].name;
                return (steps, Some(format!("yaml: unknown anchor '{name}' referenced")));
            }
            Ok(false) => return (steps, None),
            Err(failure) => return (steps, Some(failure.docker())),
        }

        steps.push(Step::Document);
        if let Some(root) = graph.root {
            walk(graph, root, &mut steps);
        }
    }
}

enum TraversalStep {
    Visit(GraphNodeId),
    Emit(Step),
}

/// Lists the tree below `root` as `steps` in the order of the document: one for each node, and one for the end of each
/// list and mapping. It uses no recursion, so deep nesting can't overflow the stack.
fn walk(graph: &NodeGraph, root: GraphNodeId, steps: &mut Vec<Step>) {
    let mut work = vec![TraversalStep::Visit(root)];
    while let Some(next) = work.pop() {
        let id = match next {
            TraversalStep::Emit(step) => {
                steps.push(step);
                continue;
            }
            TraversalStep::Visit(id) => id,
        };

        let node = graph.node(id);
        let line = node.line;
        let column = node.column;
        let properties = node.has_properties;

        let end = match &node.shape {
            GraphNodeShape::Alias { .. } => {
                steps.push(Step::Alias { line, column });
                continue;
            }
            GraphNodeShape::Scalar { text, style, .. } => {
                let untagged = if *style == ScalarStyle::Plain {
                    resolve::plain_tag(text)
                } else {
                    resolve::TEXT
                };
                let tag = node.tag.as_deref().unwrap_or(untagged).to_owned();
                let text = text.to_string();
                steps.push(Step::Scalar { line, column, properties, text, tag });
                continue;
            }
            &GraphNodeShape::List { flow, .. } => {
                steps.push(Step::List { line, column, properties, flow });
                Step::ListEnd
            }
            &GraphNodeShape::Map { flow, .. } => {
                steps.push(Step::Map { line, column, properties, flow });
                Step::MapEnd
            }
        };

        let children: Vec<GraphNodeId> = graph.children(id).collect();
        work.push(TraversalStep::Emit(end));
        work.extend(children.into_iter().rev().map(TraversalStep::Visit));
    }
}
