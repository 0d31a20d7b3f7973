//! Merges the lines that several fixes insert at one place.
//!
//! Each fix of a mounted file adds `configs:` with its own entry. Applied one by one, a hundred of them would take a
//! hundred analyses of the stack.

use indexmap::IndexMap;

/// Lines of block-style YAML, each with the lines that are indented below it.
#[derive(Default)]
struct Outline<'a>(IndexMap<LineKey<'a>, Branch<'a>>);

/// A line with its indentation. Equal keys are one entry, but equal comments are not, so each has a number.
type LineKey<'a> = (&'a str, Option<usize>);

#[derive(Default)]
struct Branch<'a> {
    follows_blank_line: bool,
    below: Outline<'a>,
}

/// Returns one text with the entries of all `insertions`, in which a key that they have in common appears once.
pub(super) fn merged(insertions: &[&str]) -> String {
    let mut outline = Outline::default();
    for insertion in insertions {
        outline.add(insertion);
    }
    // A line that is indented further belongs to the entry above the place, so it has to come first.
    outline.0.sort_by(|(one, _), _, (other, _), _| indentation(other).cmp(&indentation(one)));

    let mut lines = Vec::new();
    outline.write(&mut lines);
    let first = insertions.first().copied().unwrap_or_default();
    let line_break = if first.contains("\r\n") { "\r\n" } else { "\n" };
    let text = lines.join(line_break);
    // At the end of a file without a final line break, the new lines start with one.
    if first.ends_with('\n') { text + line_break } else { format!("{line_break}{text}") }
}

impl<'a> Outline<'a> {
    /// Adds the YAML lines that one fix inserts to this tree of lines. A key or an item that is already there under the
    /// same parents, such as a second `configs:`, is not repeated.
    fn add(&mut self, insertion: &'a str) {
        let mut parents: Vec<LineKey> = Vec::new();
        let mut follows_blank_line = false;
        // At the end of a file without a final line break, an insertion starts with one instead of ending with one.
        // That is not a blank line.
        let starts_with_break = !insertion.ends_with('\n');
        for line in insertion.lines().skip(usize::from(starts_with_break)) {
            if line.trim().is_empty() {
                follows_blank_line = true;
                continue;
            }

            // Close the blocks that this line is not in, and descend through the rest to its siblings.
            parents.retain(|(parent, _)| indentation(parent) < indentation(line));
            let siblings =
                parents.iter().fold(&mut *self, |it, key| &mut it.0.entry(*key).or_default().below);
            // Equal comments can belong to different entries, so each gets a number that keeps it apart.
            let key = (line, line.trim_start().starts_with('#').then_some(siblings.0.len()));
            siblings.0.entry(key).or_default().follows_blank_line |=
                std::mem::take(&mut follows_blank_line);
            parents.push(key);
        }
    }

    fn write(&self, lines: &mut Vec<&'a str>) {
        for ((line, _), branch) in &self.0 {
            lines.extend(branch.follows_blank_line.then_some(""));
            lines.push(line);
            branch.below.write(lines);
        }
    }
}

fn indentation(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

#[cfg(test)]
mod tests {
    use super::merged;

    #[test]
    fn common_keys_appear_once() {
        let first = "\nconfigs:\n  a:\n    file: a\n";
        let second = "    configs:\n      # why\n      - b\n\nconfigs:\n  b:\n    file: b\n";
        let third = "    configs:\n      # why\n      - a\n\nconfigs:\n  a:\n    file: a\n";
        assert_eq!(
            merged(&[first, second, third]),
            "    configs:\n      # why\n      - b\n      # why\n      - a\n\nconfigs:\n  a:\n    file: a\n  b:\n    file: b\n"
        );
    }

    #[test]
    fn the_line_breaks_of_the_file_stay() {
        assert_eq!(merged(&["\r\nx:\r\n  a: 1", "\r\nx:\r\n  b: 1"]), "\r\nx:\r\n  a: 1\r\n  b: 1");
    }
}
