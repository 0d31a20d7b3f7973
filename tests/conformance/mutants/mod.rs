//! Compares swarm-plan with the installed Docker CLI on mutants: recorded stack files into which
//! parts of other files are inserted at random. `MUTANTS` sets their number and `MUTANTS_SEED` the
//! seed.

mod parts;

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};
use tempfile::TempDir;

use self::parts::Parts;
use crate::conformance::case::{Answer, Case};
use crate::conformance::client::Client;
use crate::conformance::{Tally, stacks};
use crate::support::{Dice, number, read};

/// The number of mutants if `MUTANTS` is not set.
const DEFAULT_COUNT: usize = 1000;

/// The maximum number of reruns to get a matching result. Docker picks one of several errors at
/// random.
const MAX_RERUNS: usize = 300;

#[test]
#[ignore = "runs the Docker client for several minutes"]
fn mutated_stacks_give_the_same_result_as_docker() {
    let mut mutants = Mutants::new(std::iter::empty());
    let client = Client::start();
    let mut tally = Tally::default();
    for _ in 0..Mutants::count(DEFAULT_COUNT) {
        let mutant = mutants.next();
        let case = Case::read(mutant.folder.clone(), client.release()).unwrap();
        judge(&case, &client, &mutant.name, &mut tally);
    }
    tally.finish();
}

/// A generator of mutated stack files.
pub struct Mutants {
    work: TempDir,
    origins: Vec<PathBuf>,
    parts: Parts,
    dice: Dice,
    made: usize,
}

/// A mutated copy of a recorded case.
pub struct Mutant {
    pub name: String,
    pub folder: PathBuf,
}

impl Mutants {
    /// Creates a generator that uses parts of the recorded cases and of the files in `more`.
    pub fn new(more: impl Iterator<Item = PathBuf>) -> Self {
        let origins = origins();
        let mut parts = Parts::default();
        for file in origins.iter().flat_map(|it| stack_files(it)).chain(more) {
            parts.learn(&read(&file));
        }
        let dice = Dice::new(number("MUTANTS_SEED").unwrap_or(1) as u64);
        Self { work: tempfile::tempdir().unwrap(), origins, parts, dice, made: 0 }
    }

    /// Returns the value of `MUTANTS`, or `default` if it is not set.
    pub fn count(default: usize) -> usize {
        number("MUTANTS").unwrap_or(default)
    }

    /// Generates the next mutant. This deletes the files of the previous one.
    pub fn next(&mut self) -> Mutant {
        let dice = &mut self.dice;
        let origin = &self.origins[dice.index(self.origins.len())];
        let folder = self.work.path().join("case");
        if folder.exists() {
            fs::remove_dir_all(&folder).unwrap();
        }
        copy(origin, &folder);
        let files = stack_files(&folder);
        for _ in 0..=dice.index(6) / 3 {
            let file = &files[dice.index(files.len())];
            fs::write(file, self.parts.changed(&read(file), dice)).unwrap();
        }
        self.made += 1;
        let name = format!("{} in {}", self.made, origin.file_name().unwrap().display());
        Mutant { name, folder }
    }
}

/// Returns the recorded cases that Docker accepts and that need no particular objects in the swarm.
fn origins() -> Vec<PathBuf> {
    let mut found = stacks();
    found.retain(|folder| {
        let text = |name| fs::read_to_string(folder.join(name)).unwrap_or_default();
        text("expected.json").contains("\"ok\": true")
            && !text("case.json").contains("\"cluster\"")
            // For invalid UTF-8, the value that Docker sends differs from the one it prints.
            && !text("stack.yml").contains("!!binary")
            && !stack_files(folder).is_empty()
    });
    found
}

/// Returns the stack files of a case that are valid UTF-8.
fn stack_files(folder: &Path) -> Vec<PathBuf> {
    let names = ["stack.yml", "override.yml", "override2.yml"].map(|it| folder.join(it));
    names.into_iter().filter(|it| fs::read_to_string(it).is_ok()).collect()
}

fn judge(case: &Case, client: &Client, name: &str, tally: &mut Tally) {
    let answer = case.answer().unwrap();
    let texts: Vec<_> = stack_files(&case.folder).iter().map(|it| read(it)).collect();
    let text = &texts.join("\n--- and\n");
    let config = || client.config(case).result();
    let shown = agree("config", name, text, config, &answer.config, tally);
    let deploy = || sent_by_docker(case, client);
    if shown {
        let own = match &answer.deploy {
            Some((_, refusal)) => Err(refusal.clone()),
            None => Ok(predicted_objects(&answer)),
        };
        agree("deploy", name, text, deploy, &own, tally);
    }
}

/// Records in `tally` whether Docker's result equals `own`. Returns whether Docker accepts the
/// stack.
fn agree(
    command: &str,
    name: &str,
    text: &str,
    docker: impl Fn() -> Result<String, String>,
    own: &Result<String, String>,
    tally: &mut Tally,
) -> bool {
    let theirs = docker();
    let difference = || {
        let lines = |result: &Result<String, String>| match result {
            Ok(it) => format!("accepted\n{it}"),
            Err(it) => format!("refused\n{it}"),
        };
        format!("\n--- Docker\n{}\n--- here\n{}\n--- of\n{text}", lines(&theirs), lines(own))
    };
    let agrees = theirs.is_ok() == own.is_ok();
    tally.count(&format!("mutants: {command}: accepted or refused"), name, agrees, difference);
    if agrees {
        let what = if own.is_ok() { "the result" } else { "error message" };
        let same = theirs == *own || (0..MAX_RERUNS).any(|_| docker() == *own);
        tally.count(&format!("mutants: {command}: {what}"), name, same, difference);
    }
    theirs.is_ok()
}

/// Deploys with the Docker CLI and formats the objects that it creates.
fn sent_by_docker(case: &Case, client: &Client) -> Result<String, String> {
    let (output, requests) = client.deploy(case);
    output.result()?;
    let kinds = KINDS.map(|kind| (kind, requests.created.get(kind).cloned().unwrap_or_default()));
    Ok(format_objects(kinds))
}

/// Formats the objects that swarm-plan predicts, like `sent_by_docker`.
fn predicted_objects(answer: &Answer) -> String {
    let specs = &answer.specs;
    format_objects([
        ("configs", specs.configs.iter().map(|it| json!(it)).collect()),
        ("networks", specs.networks.values().map(|it| json!(it)).collect()),
        ("secrets", specs.secrets.iter().map(|it| json!(it)).collect()),
        ("services", specs.services.values().map(|it| json!(it)).collect()),
    ])
}

const KINDS: [&str; 4] = ["configs", "networks", "secrets", "services"];

/// Formats objects as sorted JSON, so that the order of creation does not matter.
fn format_objects(kinds: [(&str, Vec<Value>); 4]) -> String {
    let mut lines = Vec::new();
    for (kind, created) in kinds {
        for mut object in created {
            // The client adds `:latest` to an image without a tag.
            if let Some(Value::String(image)) =
                object.pointer_mut("/TaskTemplate/ContainerSpec/Image")
            {
                *image = image.trim_start_matches("docker.io/").trim_end_matches(":latest").into();
            }
            object.sort_all_objects();
            lines.push(format!("{kind} {}", serde_json::to_string_pretty(&object).unwrap()));
        }
    }
    lines.sort();
    lines.join("\n")
}

fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).unwrap();
    for entry in fs::read_dir(from).unwrap() {
        let path = entry.unwrap().path();
        let target = to.join(path.file_name().unwrap());
        if path.is_dir() {
            copy(&path, &target);
        } else {
            fs::copy(&path, &target).unwrap();
        }
    }
}
