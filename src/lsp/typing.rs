//! Detects edits that the user has probably not finished, and maps lines across an edit.

use std::ops::Range;

use swarm_plan_core::yaml::Node;
use swarm_plan_lint::rules;

use crate::lsp::check::CheckSnapshot;

/// Returns whether exactly one file has changed, and only within one entry such as a line or a
/// service. The user is probably still typing such a change.
pub(super) fn is_half_typed(previous: &CheckSnapshot, now: &CheckSnapshot) -> bool {
    let mut changed = 0;
    for &id in &now.files {
        let text = now.sources.get(id).text.as_str();
        let Some(old) = previous.source(&now.path(id)) else { return false };
        let old = previous.sources.get(old).text.as_str();
        if old != text {
            changed += 1;
            if !is_one_entry(old, text) {
                return false;
            }
        }
    }
    changed == 1
}

/// Returns whether an edit keeps a part of the files from being checked.
pub(super) fn hides_part(previous: &CheckSnapshot, now: &CheckSnapshot) -> bool {
    now.analysis.stack.is_broken() || hides_services(previous, now)
}

/// Returns whether a half-typed entry makes Docker refuse the stack, so that the change cannot be judged.
pub(super) fn hides_change(previous: &CheckSnapshot, now: &CheckSnapshot) -> bool {
    let is_refused = |snapshot: &CheckSnapshot| {
        snapshot
            .report
            .findings
            .iter()
            .any(|finding| rules::is_refusal(finding.rule, finding.severity))
    };
    is_refused(now) && !is_refused(previous) && is_half_typed(previous, now)
}

/// Returns whether an edit made services on unchanged lines disappear, as a top-level key typed
/// between two services does.
pub(super) fn hides_services(previous: &CheckSnapshot, now: &CheckSnapshot) -> bool {
    let files = &now.analysis.stack.files;
    files.iter().any(|file| {
        // Each snapshot has its own source IDs, so find the earlier version of the file by its path.
        let old_id = previous.source(&now.path(file.source));
        let old = previous.analysis.stack.files.iter().find(|it| Some(it.source) == old_id);
        let Some(old) = old else { return false };

        let before = previous.sources.get(old.source);
        let changed = ChangedLines::between(&before.text, &now.sources.get(file.source).text);
        let names = services(&file.document.root);
        services(&old.document.root).into_iter().any(|(name, at)| {
            // Assume that a service among the changed lines was renamed or deleted, and is not merely hidden.
            let is_unchanged = changed.line(before.line_of(at.start)).is_some();
            is_unchanged && names.iter().all(|(other, _)| *other != name)
        })
    })
}

/// Returns the name of each service and the byte range of that name.
pub(super) fn services(root: &Node) -> Vec<(String, Range<usize>)> {
    let Some(services) = root.get("services").and_then(Node::as_map) else { return Vec::new() };
    let own = services.entries.iter().filter(|it| it.key.via.is_none());
    own.map(|it| (it.key.text.clone(), it.key.span.range())).collect()
}

fn is_one_entry(old: &str, new: &str) -> bool {
    let changed = ChangedLines::between(old, new);
    let lines = new.lines().skip(changed.new.start).take(changed.new.len());
    let mut indents = lines.filter_map(|line| {
        let content = line.trim_start();
        (!content.is_empty() && !content.starts_with('#')).then(|| line.len() - content.len())
    });
    // The new lines form one entry if all are indented further than the first.
    let first = indents.next();
    indents.all(|it| Some(it) > first)
}

/// The line ranges in which two versions of a file differ, after removing the common prefix and
/// suffix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct ChangedLines {
    old: Range<usize>,
    new: Range<usize>,
}

impl ChangedLines {
    pub(super) fn between(old: &str, new: &str) -> Self {
        let old: Vec<&str> = old.lines().collect();
        let new: Vec<&str> = new.lines().collect();

        let same = old.iter().zip(&new).take_while(|(old, new)| old == new).count();
        let rest = old[same..].iter().rev().zip(new[same..].iter().rev());
        let after = rest.take_while(|(old, new)| old == new).count();
        Self { old: same..old.len() - after, new: same..new.len() - after }
    }

    /// Returns whether a line of the new version is in the changed range.
    pub(super) fn is_new(&self, line: usize) -> bool {
        self.new.contains(&line)
    }

    /// Maps a line of the old version to the new version. Returns `None` if it is in the changed
    /// range.
    pub(super) fn line(&self, line: usize) -> Option<usize> {
        if line < self.old.start {
            return Some(line);
        }
        (line >= self.old.end).then(|| line + self.new.end - self.old.end)
    }
}

#[cfg(test)]
mod tests {
    use super::{ChangedLines, is_one_entry};

    #[test]
    fn detects_edits_confined_to_one_entry() {
        let text = "services:\n  a:\n    image: x\n  b:\n    image: x\n";
        let with = |line: &str, new: &str| text.replacen(line, new, 1);
        for (new, expected) in [
            (with("  b:\n", "  b:\n    comm\n"), true),
            (with("  b:\n", "  n:\n    image: y\n    dep\n  b:\n"), true),
            (with("a:\n    image: x", "a:\n    image: [").replace("b:", "c:"), false),
        ] {
            assert_eq!(is_one_entry(text, &new), expected, "{new}");
        }
    }

    #[test]
    fn lines_below_an_edit_are_shifted() {
        let changed = ChangedLines::between("a\nb\nc\n", "a\nx\ny\nc\n");
        assert_eq!([0, 1, 2].map(|it| changed.line(it)), [Some(0), None, Some(3)]);
    }
}
