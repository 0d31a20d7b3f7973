//! Tests on realistic Git repositories: which stacks they deploy, and what a commit changes. Each
//! directory of `fixtures/repositories` has the commits of one, and the expected results in
//! `case.json`.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use crate::lsp::client::Client;
use crate::support::{Repository, git, root};

/// The expected results of a fixture, and the Git repository that was built from it.
struct Fixture {
    name: String,
    case: Value,
    folder: Repository,
}

impl Fixture {
    fn all() -> Vec<Self> {
        let mut folders: Vec<_> = fs::read_dir(root().join("fixtures/repositories"))
            .unwrap()
            .map(|it| it.unwrap().path())
            .collect();
        folders.sort();
        assert!(folders.len() >= 16);
        folders.iter().map(|it| Self::from_fixture(it)).collect()
    }

    fn from_fixture(from: &Path) -> Self {
        let case = serde_json::from_str(&fs::read_to_string(from.join("case.json")).unwrap());
        let folder = Repository::with(&[]);
        let repository = Self {
            name: from.file_name().unwrap().to_string_lossy().into_owned(),
            case: case.unwrap(),
            folder,
        };
        git(repository.path(), &["init", "-q"]);
        let commits = fs::read_to_string(from.join("commits")).unwrap();
        for (at, message) in commits.lines().enumerate() {
            copy(&from.join((at + 1).to_string()), repository.path());
            if let Ok(removed) = fs::read_to_string(from.join(format!("{}.removed", at + 1))) {
                removed
                    .split_whitespace()
                    .for_each(|path| git(repository.path(), &["rm", "-q", "--", path]));
            }
            git(repository.path(), &["add", "-A"]);
            git(repository.path(), &["commit", "-q", "--allow-empty", "-m", message]);
        }
        repository
    }

    fn path(&self) -> &Path {
        self.folder.path()
    }

    fn json(&self, args: &[&str]) -> Value {
        self.folder.json(&args.join(" "))
    }
}

fn copy(from: &Path, to: &Path) {
    for entry in fs::read_dir(from).unwrap() {
        let path = entry.unwrap().path();
        let target = to.join(path.file_name().unwrap());
        if path.is_dir() {
            fs::create_dir_all(&target).unwrap();
            copy(&path, &target);
        } else {
            fs::copy(&path, &target).unwrap();
        }
    }
}

fn texts(list: &Value) -> Vec<String> {
    list.as_array().unwrap().iter().map(|it| it.as_str().unwrap().to_owned()).collect()
}

#[test]
fn checks_exactly_the_stacks_that_a_repository_deploys() {
    for repository in Fixture::all() {
        let report = repository.json(&["check"]);
        let stacks = |value: &Value| -> BTreeSet<(String, Vec<String>, Vec<String>)> {
            let all = value["stacks"].as_array().unwrap().iter();
            let text = |it: &Value| it.as_str().unwrap().to_owned();
            // Skip env files that exist only on the server.
            let here = |file: &String| repository.path().join(file).exists();
            let env_files = |it: &Value| texts(&it["env_files"]).into_iter().filter(here).collect();
            all.map(|it| (text(&it["name"]), texts(&it["files"]), env_files(it))).collect()
        };
        assert_eq!(stacks(&report), stacks(&repository.case), "{}", repository.name);
        let files: BTreeSet<String> = stacks(&report).into_iter().flat_map(|it| it.1).collect();
        let mut paths_with_findings = BTreeSet::new();
        for finding in report["findings"].as_array().unwrap() {
            let path = finding["path"].as_str().unwrap().to_owned();
            assert_ne!(finding["severity"], "error", "{}: {finding:#}", repository.name);
            paths_with_findings.insert(path);
        }
        // Each deployed file has a key that Swarm ignores.
        assert!(
            files.is_subset(&paths_with_findings),
            "{}: {files:?} {paths_with_findings:?}",
            repository.name
        );
    }
}

#[test]
fn diff_reports_the_outcome_of_each_service() {
    for repository in Fixture::all() {
        let Some(wanted) = repository.case.get("diff") else { continue };
        let report = repository.json(&["diff", "--git", wanted["from"].as_str().unwrap()]);
        let mut found = BTreeMap::new();
        services(&report, &mut found);
        for (name, outcome) in wanted["services"].as_object().unwrap() {
            let own = found.iter().find(|it| it.0.ends_with(&format!("_{name}")));
            assert_eq!(
                own.map(|it| it.1.as_str()),
                outcome.as_str(),
                "{}: {name}",
                repository.name
            );
        }
        assert_eq!(
            found.len(),
            wanted["services"].as_object().unwrap().len(),
            "{}",
            repository.name
        );
    }
}

/// Collects the outcome of each service from any depth of a JSON report.
fn services(value: &Value, found: &mut BTreeMap<String, String>) {
    match value {
        Value::Array(items) => items.iter().for_each(|it| services(it, found)),
        Value::Object(fields) => {
            if value["object"] == "service"
                && let (Some(name), Some(outcome)) =
                    (value["name"].as_str(), value["outcome"].as_str())
            {
                found.insert(name.to_owned(), outcome.to_owned());
            }
            fields.values().for_each(|it| services(it, found));
        }
        _ => {}
    }
}

#[test]
fn the_language_server_reports_the_same_findings_as_check() {
    for repository in Fixture::all() {
        let report = repository.json(&["check"]);
        let mut reported: BTreeMap<String, BTreeSet<(u64, String)>> = BTreeMap::new();
        for finding in report["findings"].as_array().unwrap() {
            let line = finding["range"]["start"]["line"].as_u64().unwrap() - 1;
            let rule = finding["rule"].as_str().unwrap().to_owned();
            reported
                .entry(finding["path"].as_str().unwrap().to_owned())
                .or_default()
                .insert((line, rule));
        }
        let uri = |path: &Path| format!("file://{}", path.display());
        let pulls = json!({ "textDocument": { "diagnostic": {} } });
        let (mut client, _) = Client::at(repository.path(), pulls);
        for file in yaml_files(repository.path()) {
            let name = file.strip_prefix(repository.path()).unwrap().to_string_lossy().into_owned();
            client.open(&uri(&file), &fs::read_to_string(&file).unwrap());
            let wanted = json!({ "textDocument": { "uri": uri(&file) } });
            let answer = client.ask("textDocument/diagnostic", wanted);
            let shown = answer["items"].as_array().unwrap().iter().map(|item| {
                let line = item["range"]["start"]["line"].as_u64().unwrap();
                (line, item["code"].as_str().unwrap().to_owned())
            });
            let shown: BTreeSet<_> = shown.collect();
            assert_eq!(
                shown,
                reported.remove(&name).unwrap_or_default(),
                "{}: {name}",
                repository.name
            );
        }
    }
}

fn yaml_files(folder: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() && path.file_name().unwrap() != ".git" {
            found.extend(yaml_files(&path));
        } else if path.extension().is_some_and(|it| it == "yml" || it == "yaml") {
            found.push(path);
        }
    }
    found.sort();
    found
}
