//! Writes the tree of the stack as the text of the first file, with as few edits as it takes.
//!
//! Start at `write`. `anchors` adjusts the tree, `edit` changes the text in rounds, with `emit` for the new parts,
//! and `merged` copies the comments of the other files. `comments` marks the decisions once they are final.

mod anchors;
mod comments;
mod edit;
mod emit;
mod merged;

use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml::{self, Document, Node};

use crate::deploy_tools::compose::convert::converter::ComposeConverter;
use crate::deploy_tools::compose::convert::text::edit::YamlEditor;
use crate::deploy_tools::compose::convert::text::emit::YamlEmitter;
use crate::deploy_tools::tree;

/// The most bytes that all rounds of edits may parse together.
const BUDGET: usize = 64 << 20;

/// The bytes that a round counts at least, which limits the number of rounds for a short text.
const MIN_ROUND_COST: usize = 1 << 16;

/// Returns the text of the stack file whose YAML value is `root`. `documents` are the Compose files, and `left_out`
/// names the removed services, whose comments are removed too.
///
/// It edits the first Compose file, to keep its comments, anchors and order. Only if that fails is the tree written
/// anew. The comments of the other files are then copied in.
pub(super) fn write(
    converter: &ComposeConverter,
    documents: &[(SourceId, Document)],
    mut root: Node,
    left_out: &[&str],
) -> String {
    let sources = &*converter.sources;
    let (source, first) = &documents[0];
    // Give the `x-` sections the translated values too, so that services can keep their aliases to them.
    anchors::translate_extensions(&first.root, &mut root);

    let original = without_tags(&sources.get(*source).text, &first.root);
    let mut text = original.replace("\r\n", "\n");
    if !text.ends_with('\n') {
        text.push('\n');
    }

    let emitter = YamlEmitter { sources };
    let edited = edited(text.clone(), &root, &emitter, left_out);
    let text = edited.unwrap_or_else(|| rewritten(&text, &root, &emitter));

    let other_documents = converter.compose_files[1..].iter();
    let other_documents: Vec<_> = other_documents
        .filter_map(|id| documents.iter().find(|(source, _)| source == id))
        .collect();
    merged::add_comments(&text, &root, &other_documents, sources)
}

/// Marks the decisions in the result of [`write()`], and gives it the line breaks of the first file.
pub(super) fn finish(converter: &ComposeConverter, text: &str) -> String {
    let text = comments::add_decisions(text, converter);
    let original = &converter.sources.get(converter.compose_files[0]).text;
    if original.contains("\r\n") { text.replace('\n', "\r\n") } else { text }
}

/// Edits the YAML `text` of a Compose file until it has the value `root`, keeping its comments and layout. Returns
/// `None` if that fails or takes too much work. `left_out` names the removed services.
///
/// An edit under an anchor changes its aliases too, so a round of edits ends there, and the text is parsed again.
fn edited(
    mut text: String,
    root: &Node,
    emitter: &YamlEmitter,
    left_out: &[&str],
) -> Option<String> {
    let mut spent = 0;
    loop {
        let document = yaml::parse(SourceId::default(), &text);
        // The work is counted in parsed bytes. The minimum for a round also limits the rounds for a short text.
        spent += text.len().max(MIN_ROUND_COST);
        let is_broken = !document.errors.is_empty() || !document.duplicates.is_empty();
        if is_broken || spent > BUDGET {
            return None;
        }
        if edit::is_same(&document.root, root) {
            return Some(text);
        }

        let editor = |inlined| YamlEditor::new(&text, &document, emitter, left_out, inlined);
        let (mut next, orphaned_aliases) = editor(Vec::new()).run(root)?;
        if !orphaned_aliases.is_empty() {
            // These aliases would lose their anchor, so this round only writes out their values.
            (next, _) = editor(orphaned_aliases).run(&document.root)?;
        }
        // A round without progress would repeat forever.
        if next == text {
            return None;
        }
        text = next;
    }
}

/// Writes the tree anew, below the comments of the text.
fn rewritten(text: &str, root: &Node, emitter: &YamlEmitter) -> String {
    let comments = yaml::parse(SourceId::default(), text).comments;
    let comments = comments.iter().map(|it| text[it.span.range()].to_owned() + "\n");
    let entries = tree::entries(root).iter().map(|it| emitter.entry(&it.key.text, "", &it.node, 0));
    comments.chain(entries).collect()
}

/// Returns the `text` of a Compose file without the tags `!reset` and `!override`, which the merge has already applied.
/// `root` is its parsed tree.
fn without_tags(text: &str, root: &Node) -> String {
    let mut text = text.to_owned();
    let mut ranges = Vec::new();
    let mut unvisited = vec![root];
    while let Some(node) = unvisited.pop() {
        // `via` marks what comes from an alias. Its text is handled at the anchor.
        for entry in tree::entries(node).iter().filter(|it| it.key.via.is_none()) {
            let rest = entry.key.tag(&text);
            if let Some(tag) = ["!reset", "!override"].iter().find(|it| rest.starts_with(**it)) {
                let start = text.len() - rest.len();
                let space_before = usize::from(text[..start].ends_with(' '));
                ranges.push((start - space_before, start + tag.len()));
            }
            if entry.node.place.via.is_none() {
                unvisited.push(&entry.node);
            }
        }
    }

    ranges.sort_unstable();
    ranges.dedup();
    // Remove from the end, so that the earlier offsets stay valid.
    for (start, end) in ranges.into_iter().rev() {
        text.replace_range(start..end, "");
    }
    text
}
