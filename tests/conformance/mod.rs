//! Compares swarm-plan with results recorded from the Docker CLI and SwarmKit. `CONFORMANCE_DIR`
//! overrides the directory of the recordings.

mod case;
mod client;
mod corpus;
mod deployable;
mod engine;
pub mod mutants;
mod placement;
mod record;
mod stack;
mod update;

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;

use serde_json::Value;

use crate::support::read;

/// Returns the directory of the recordings.
pub fn folder() -> PathBuf {
    std::env::var_os("CONFORMANCE_DIR").map_or_else(
        || PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("fixtures/conformance"),
        PathBuf::from,
    )
}

/// Returns the directory of each recorded stack, sorted by name.
fn stacks() -> Vec<PathBuf> {
    let entries = fs::read_dir(folder().join("stack")).unwrap();
    let mut found: Vec<_> = entries.map(|it| it.unwrap().path().canonicalize().unwrap()).collect();
    found.retain(|it| it.is_dir());
    found.sort();
    found
}

/// Calls `judge` for each JSON file in the subdirectory `kind`, and panics if any result differs.
fn judge_all(kind: &str, judge: fn(&str, &Value, &mut Tally)) {
    let entries = fs::read_dir(folder().join(kind)).unwrap();
    let mut files: Vec<_> = entries.map(|it| it.unwrap().path()).collect();
    files.retain(|path| path.extension().is_some_and(|extension| extension == "json"));
    files.sort();
    let mut tally = Tally::default();
    for file in files {
        let case: Value = serde_json::from_str(&read(&file)).unwrap();
        judge(&file.file_stem().unwrap().to_string_lossy(), &case, &mut tally);
    }
    tally.finish();
}

/// Counts the results that agree with Docker and collects those that differ, by kind of comparison.
#[derive(Default)]
pub struct Tally {
    kinds: BTreeMap<String, (usize, Vec<String>)>,
}

impl Tally {
    pub fn count(
        &mut self,
        kind: &str,
        case: &str,
        agrees: bool,
        difference: impl FnOnce() -> String,
    ) {
        let (agreeing, differ) = self.kinds.entry(kind.to_owned()).or_default();
        if agrees {
            *agreeing += 1;
        } else {
            differ.push(format!("{case}: {}", difference()));
        }
    }

    /// Returns the descriptions of all differences.
    pub fn differences(&self) -> impl Iterator<Item = &String> {
        self.kinds.values().flat_map(|(_, differ)| differ)
    }

    /// Merges the counts and differences of another tally into this one.
    pub fn add(&mut self, other: Self) {
        for (kind, (agreed, differ)) in other.kinds {
            let (agreeing, differing) = self.kinds.entry(kind).or_default();
            *agreeing += agreed;
            differing.extend(differ);
        }
    }

    /// Prints the totals and differences. Panics if there is a difference or if nothing was
    /// counted.
    pub fn finish(self) {
        let mut differing = 0;
        assert!(!self.kinds.is_empty(), "no case was found in {}", folder().display());
        for (kind, (agreed, differ)) in &self.kinds {
            println!("{kind}: {agreed} agreed, {} differ", differ.len());
            for difference in differ {
                println!("  {difference}");
            }
            differing += differ.len();
        }
        assert_eq!(differing, 0, "results differ from Docker; see above");
    }
}
