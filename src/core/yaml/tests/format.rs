//! Tests that formatting normalizes whitespace and preserves meaning.

use std::path::{Path, PathBuf};
use std::{env, fs};

use crate::yaml::format::{apply, format, layout};
use crate::yaml::tests::read;

fn formatted(text: &str) -> String {
    apply(text, &format(text, 0..text.len()))
}

#[test]
fn normalizes_whitespace() {
    for (text, wanted) in [
        ("a:   1  \n\n\n\nb:  2", "a: 1\n\nb: 2\n"),
        ("\n\na: 1\n\n\n", "a: 1\n"),
        ("a:\n   b:\n      c: 1\n", "a:\n   b:\n      c: 1\n"),
        (
            "a:\n  b:\n     c: 1\n  d:\n    e: 1\n  f:\n    g: 1\n",
            "a:\n  b:\n    c: 1\n  d:\n    e: 1\n  f:\n    g: 1\n",
        ),
        ("a:\n- 1\n-   b: 1\n    c: 2\n", "a:\n- 1\n- b: 1\n  c: 2\n"),
        ("a:\n  -   - 1\n      - 2\n", "a:\n  - - 1\n    - 2\n"),
        ("a: [1,2,  3,]\nb: {\"c\":1,d:  2}\n", "a: [1, 2, 3,]\nb: {\"c\": 1, d: 2}\n"),
        ("a: 1 #b\n#c\n#d\n", "a: 1 # b\n# c\n# d\n"),
        // Commented-out YAML is left unchanged.
        ("#a:\n#  b: 1\nc: 1\n", "#a:\n#  b: 1\nc: 1\n"),
        (
            "a:\n  b: |\n     x  \n\n\n       y\n  c: 1\n",
            "a:\n  b: |\n     x  \n\n\n       y\n  c: 1\n",
        ),
        ("a: |\n  x", "a: |\n  x"),
        ("a: |+\n  x\n\n\n", "a: |+\n  x\n\n\n"),
        ("a: \"x  \n  y\"   \n", "a: \"x  \n  y\"\n"),
        ("a:\r\n  b:   1\r\n\r\n\r\n  c: 1", "a:\r\n  b: 1\r\n\r\n  c: 1\r\n"),
        ("\u{feff}\na:  1\n", "\u{feff}a: 1\n"),
        ("a: [\n   1,2,\n   3 ]\n", "a: [\n   1, 2,\n   3 ]\n"),
        ("a: [1\n", "a: [1\n"),
        ("", ""),
    ] {
        assert_eq!(formatted(text), wanted, "{text:?}");
    }
}

#[test]
fn comments_and_block_scalars_move_with_their_lines() {
    let text = "\
a:
  b:
      # of c
      c: |
         x
           y
      # the last
  # of d
  d:
    e: 1
  f:
    g: 1
";
    let wanted = "\
a:
  b:
    # of c
    c: |
       x
         y
    # the last
  # of d
  d:
    e: 1
  f:
    g: 1
";
    assert_eq!(formatted(text), wanted);
}

#[test]
fn changes_only_the_selected_range() {
    let text = "a:   1\nb:   2\nc:\n    d:   1\n    e:   2\nf:\n  g: 1\nh:\n  i: 1\n";
    let of = |needle: &str| {
        let at = text.find(needle).unwrap_or_default();
        apply(text, &format(text, at..at + 1))
    };
    assert_eq!(of("b:"), text.replace("b:   2", "b: 2"));
    // Part of a mapping cannot be reindented without the rest.
    assert_eq!(of("d:"), text.replace("d:   1", "d: 1"));
}

/// Returns the project's YAML fixtures, and the files in `CORPUS_DIR` if it is set.
fn files() -> Vec<PathBuf> {
    let mut open = vec![Path::new(env!("CARGO_MANIFEST_DIR")).join("../../fixtures")];
    open.extend(env::var_os("CORPUS_DIR").map(PathBuf::from));
    let mut found = Vec::new();
    while let Some(path) = open.pop() {
        if let Ok(entries) = fs::read_dir(&path) {
            open.extend(entries.flatten().map(|it| it.path()));
        } else if path.extension().is_some_and(|it| it == "yml" || it == "yaml") {
            found.push(path);
        }
    }
    found.sort();
    found
}

/// Formats every valid YAML fixture. `layout` returns the edits even if they change the meaning, whereas `format` would
/// discard them and hide the bug.
#[test]
fn formatting_preserves_meaning_and_is_idempotent() {
    let mut count = 0;
    for path in files() {
        let Ok(text) = fs::read_to_string(&path) else { continue };
        if !read(&text).errors.is_empty() {
            continue;
        }
        // Format the whole file, a selection in its middle, and only its first line.
        let parts = [0..text.len(), text.len() / 3..text.len() / 2, 0..1];
        for range in parts {
            let (changes, is_same) = layout(&text, range.clone());
            let after = apply(&text, &changes);
            assert!(is_same, "{} {range:?}:\n{after}", path.display());
            if range == (0..text.len()) {
                let again = format(&after, 0..after.len());
                assert!(again.is_empty(), "{}: {again:?}\n{after}", path.display());
            }
        }
        count += 1;
    }
    // The test must not pass because it found no fixtures.
    assert!(count > 300, "{count} files");
}
