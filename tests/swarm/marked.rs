//! Parses fixtures that contain an old and a new version of a stack file. In a line `old #> new`,
//! the text after the mark replaces the text before it. An empty side adds or deletes the line.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;
use swarm_plan_core::plan::effect::{self, Row};

use crate::support::{read, root};
use crate::swarm::docker::{list, text};

/// A fixture, split into two stack files.
pub struct Marked {
    /// The file's stem, which is also the stack's name.
    pub name: String,
    pub old: PathBuf,
    pub new: PathBuf,
}

impl Marked {
    /// Splits each file of a directory in `fixtures/swarm` and writes the results to `target`. The
    /// original files are copied too, because they serve as the content of configs and secrets.
    pub fn all(folder: &str, target: &Path) -> Vec<Self> {
        let files = fs::read_dir(root().join("fixtures/swarm").join(folder)).unwrap();
        let mut files: Vec<PathBuf> = files.map(|it| it.unwrap().path()).collect();
        files.sort();
        let marked = |file: &PathBuf| {
            let name = file.file_stem().unwrap().to_str().unwrap().to_owned();
            let text = read(file);
            fs::copy(file, target.join(file.file_name().unwrap())).unwrap();
            let side = |side: &str, text: String| {
                let path = target.join(format!("{name}-{side}.yml"));
                fs::write(&path, text).unwrap();
                path
            };
            let (old, new) = (side("old", old(&text)), side("new", new(&text)));
            Self { name, old, new }
        };
        files.iter().map(marked).collect()
    }
}

const MARK: &str = "#>";

fn old(text: &str) -> String {
    let side = text.lines().filter_map(|line| match line.split_once(MARK) {
        Some((old, _)) => Some(old.trim_end()).filter(|it| !it.is_empty()),
        None => Some(line),
    });
    side.map(|it| format!("{it}\n")).collect()
}

fn new(text: &str) -> String {
    let side = text.lines().filter_map(|line| match line.split_once(MARK) {
        Some((_, new)) => {
            let indent = line.len() - line.trim_start().len();
            let new = new.trim();
            (!new.is_empty()).then(|| format!("{}{new}\n", " ".repeat(indent)))
        }
        None => Some(format!("{line}\n")),
    });
    side.collect()
}

/// The rows that need no edit: fields that a stack file cannot change, and secret drivers, which
/// the lab lacks.
const ROWS_WITHOUT_EDIT: [(&str, &str); 6] = [
    ("service", "TaskTemplate"),
    ("service", "TaskTemplate.ForceUpdate"),
    ("service", "TaskTemplate.Placement"),
    ("service", "TaskTemplate.Resources.MemorySwappiness"),
    ("service", "TaskTemplate.Resources.SwapBytes"),
    ("object", ""),
];

#[test]
fn every_row_of_the_effect_tables_has_an_edit() {
    let target = tempfile::tempdir().unwrap();
    let folders = ["edits", "halts"];
    let mut seen = BTreeSet::from(ROWS_WITHOUT_EDIT);
    for edit in folders.iter().flat_map(|it| Marked::all(it, target.path())) {
        let mut diff = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
        diff.args(["diff", "--format", "json"]).args([&edit.old, &edit.new]);
        let diff: Value = serde_json::from_slice(&diff.output().unwrap().stdout).unwrap();
        let changes = list(&diff["steps"]).flat_map(|it| list(&it["changes"]));
        for (change, field) in changes.flat_map(|it| list(&it["fields"]).map(move |at| (it, at))) {
            let path = text(&field["path"]);
            let table = tables().into_iter().find(|it| change["object"] == it.0);
            let (object, table) = table.unwrap_or(("object", effect::OBJECT));
            let keyless = path.split_once('[').map_or(path.clone(), |(before, rest)| {
                format!("{before}[]{}", rest.rsplit_once(']').unwrap().1)
            });
            seen.insert((object, effect::find(table, &keyless).unwrap().field));
        }
    }
    for (object, table) in tables() {
        for row in table {
            assert!(seen.contains(&(object, row.field)), "no edit of a {object}'s `{}`", row.field);
        }
    }
}

fn tables() -> [(&'static str, &'static [Row]); 3] {
    [("service", effect::SERVICE), ("network", effect::NETWORK), ("object", effect::OBJECT)]
}

#[test]
fn splits_a_marked_file_into_old_and_new() {
    let text = "a:\n  b: 1  #> b: 2\n  #> c: 3\n  d: 4  #>\n";
    assert_eq!(old(text), "a:\n  b: 1\n  d: 4\n");
    assert_eq!(new(text), "a:\n  b: 2\n  c: 3\n");
}
