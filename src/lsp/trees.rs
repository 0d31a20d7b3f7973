//! Caches the parsed YAML of open documents and of the other files in their stacks.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml::{self, Document, Node};

use crate::lsp::files::EditorFiles;
use crate::lsp::server::Server;

/// A parsed file of a stack.
#[derive(Clone, Debug)]
pub(super) struct ParsedStackFile {
    pub path: PathBuf,
    pub text: Arc<String>,
    pub document: Arc<Document>,
}

/// The most recent parse of each file. An entry is reused while the file's contents are the same.
#[derive(Debug, Default)]
pub(super) struct TreeCache(BTreeMap<PathBuf, ParsedStackFile>);

/// The size in bytes above which completion does not parse the whole file again.
const LONG_FILE_BYTES: usize = 32 << 10;

impl TreeCache {
    /// Returns the parsed current contents of a file, or `None` if it cannot be read.
    pub(super) fn get(&mut self, path: &Path, files: &EditorFiles) -> Option<ParsedStackFile> {
        let text = files.text(path)?;
        if let Some(cached) = self.0.get(path)
            && (Arc::ptr_eq(&cached.text, &text) || cached.text == text)
        {
            return Some(cached.clone());
        }
        let document = Arc::new(yaml::parse(SourceId::default(), &text));
        let tree = ParsedStackFile { path: path.to_owned(), text, document };
        self.0.insert(path.to_owned(), tree.clone());
        Some(tree)
    }

    /// Returns the most recent parse of a file, even if the file has changed since.
    fn last(&self, path: &Path) -> Option<&ParsedStackFile> {
        self.0.get(path)
    }

    /// Stores a tree that was parsed elsewhere.
    pub(super) fn put(&mut self, tree: ParsedStackFile) {
        self.0.insert(tree.path.clone(), tree);
    }

    /// Drops the trees of files for which `is_needed` returns false.
    fn retain(&mut self, is_needed: impl Fn(&Path) -> bool) {
        self.0.retain(|path, _| is_needed(path));
    }
}

impl Server {
    /// Returns the parsed current contents of a file, or `None` if it cannot be read.
    pub(super) fn tree(&mut self, path: &Path) -> Option<ParsedStackFile> {
        let files = self.files();
        self.tree_cache.get(path, &files)
    }

    /// Drops the trees of files that are not open.
    pub(super) fn drop_closed_trees(&mut self) {
        let open = &self.documents;
        self.tree_cache.retain(|it| open.contains_key(it));
    }

    /// Returns the input for completion: a document that covers `offset`, and the trees of the
    /// stack.
    ///
    /// In a long file, only the entry around the cursor is parsed after each keystroke. The
    /// previous tree is good enough for the rest of the file.
    pub(super) fn completion_trees(
        &mut self,
        path: &Path,
        offset: usize,
    ) -> Option<(Arc<Document>, Vec<ParsedStackFile>)> {
        let text = self.documents.get(path)?.text.clone();
        let is_long = text.len() > LONG_FILE_BYTES;
        let outdated_tree = if is_long {
            self.tree_cache.last(path).filter(|it| it.text != text).cloned()
        } else {
            None
        };
        let Some(outdated_tree) = outdated_tree else {
            let trees = self.trees(path);
            let own = trees.iter().find(|it| it.path == path)?.document.clone();
            return Some((own, trees));
        };

        let root = match isolate_entry(&text, offset) {
            Some(part) => Arc::new(yaml::parse(SourceId::default(), &part)),
            None => outdated_tree.document.clone(),
        };

        // Use the old tree for this file and current trees for the others.
        let files = self.files();
        let paths = self.stack_files(path, &files);
        let tree = |it: &PathBuf| {
            if it == path { Some(outdated_tree.clone()) } else { self.tree_cache.get(it, &files) }
        };
        let trees = paths.iter().filter_map(tree).collect();
        Some((root, trees))
    }

    /// Returns the files of the stacks that include `path`, including `path` itself.
    fn stack_files(&self, path: &Path, files: &EditorFiles) -> Vec<PathBuf> {
        let jobs = self.projects.stacks_of(path, files);
        let mut paths: Vec<PathBuf> = jobs.into_iter().flat_map(|it| it.key.files).collect();
        if paths.is_empty() {
            paths.push(path.to_owned());
        }
        let mut seen = BTreeSet::new();
        paths.retain(|it| seen.insert(it.clone()));
        paths
    }

    /// Returns the trees of all files in the stacks that include `path`.
    pub(super) fn trees(&mut self, path: &Path) -> Vec<ParsedStackFile> {
        let files = self.files();
        let paths = self.stack_files(path, &files);
        paths.iter().filter_map(|it| self.tree_cache.get(it, &files)).collect()
    }
}

/// Blanks out everything except the entry around `offset`, such as a service, and its top-level
/// key. Byte offsets stay the same. Returns `None` if the offset is not in an entry.
///
/// Completion parses the result instead of a long file, which would be too slow after each keystroke.
fn isolate_entry(text: &str, offset: usize) -> Option<String> {
    let offset = offset.min(text.len());
    let start = text.get(..offset)?.rfind('\n').map_or(0, |it| it + 1);
    let indent = |line: &str| line.len() - line.trim_start_matches(' ').len();
    let has_content = |line: &str| !matches!(line.trim_start().bytes().next(), None | Some(b'#'));

    let cursor_line = text.get(start..)?.lines().next().unwrap_or_default();
    // A blank line or a comment has no depth of its own, so the next line with content above it sets one.
    let mut entry_indent = if has_content(cursor_line) { indent(cursor_line) } else { usize::MAX };
    // A line without indentation, or a cursor in the first column, is taken to be at the top level.
    if entry_indent == 0 || offset == start {
        return None;
    }

    // Scan upwards to the top-level key. The least indented line on the way starts the entry. A dash in column 0 is not
    // that key, but an item of a list that is not indented below it.
    let mut line_start = start;
    let mut entry_start = start;
    let top_level_key = loop {
        let line_end = line_start.checked_sub(1)?;
        line_start = text.get(..line_end)?.rfind('\n').map_or(0, |it| it + 1);
        let line = text.get(line_start..line_end)?;
        if !has_content(line) {
            continue;
        }

        let indent = indent(line);
        if indent == 0 && !line.starts_with('-') {
            break line_start..line_end;
        }
        if indent < entry_indent {
            entry_start = line_start;
            entry_indent = indent;
        }
    };

    // The entry goes on as long as the lines are indented further than its first.
    let below = text.get(start..)?.split_inclusive('\n').skip(1);
    let below = below.take_while(|line| !has_content(line) || indent(line) > entry_indent);
    let entry_end = start + cursor_line.len() + "\n".len() + below.map(str::len).sum::<usize>();

    blank_except(text, |offset| {
        top_level_key.contains(&offset) || (entry_start..entry_end).contains(&offset)
    })
}

/// Replaces each byte with a space, except line breaks and those whose offset `is_kept`.
fn blank_except(text: &str, is_kept: impl Fn(usize) -> bool) -> Option<String> {
    let blank = |(offset, byte)| if byte == b'\n' || is_kept(offset) { byte } else { b' ' };
    String::from_utf8(text.bytes().enumerate().map(blank).collect()).ok()
}

/// Returns the node at a path of keys and list indexes.
pub(super) fn at<'a>(root: &'a Node, path: &[impl AsRef<str>]) -> Option<&'a Node> {
    path.iter().try_fold(root, |node, step| {
        let step = step.as_ref();
        match node.as_list() {
            Some(items) => items.get(step.parse::<usize>().ok()?),
            None => node.get(step),
        }
    })
}

/// Returns the names declared in a top-level section, in file order and without duplicates.
pub(super) fn declared(trees: &[ParsedStackFile], section: &str) -> Vec<String> {
    let mut found: Vec<String> = Vec::new();
    for tree in trees {
        let map = tree.document.root.get(section).and_then(Node::as_map);
        for it in map.into_iter().flat_map(|it| &it.entries) {
            if !found.contains(&it.key.text) {
                found.push(it.key.text.clone());
            }
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::isolate_entry;

    #[test]
    fn isolates_the_entry_around_the_cursor() {
        let text =
            "a: 1\nservices:\n  x:\n    b: ä\n\n  y:\n    c: 1\n    d\n    e: 2\n  z: {}\nf: 1\n";
        let found =
            isolate_entry(text, text.find("d\n").unwrap_or_default() + 1).unwrap_or_default();
        let kept: Vec<&str> =
            found.lines().map(str::trim_end).filter(|it| !it.is_empty()).collect();
        assert_eq!(kept, ["services:", "  y:", "    c: 1", "    d", "    e: 2"]);
        assert_eq!(found.len(), text.len());
        for at in [2, text.find("services").unwrap_or_default() + 3, text.len()] {
            assert_eq!(isolate_entry(text, at), None, "at the top");
        }
    }
}
