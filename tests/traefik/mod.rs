//! Compares `check` with the recorded verdicts of real Traefik. `record.py` makes and describes the recordings.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::Value;
use swarm_plan::explain::explain;

use crate::support::{Repository, Sweep, root};

#[derive(Default, Deserialize)]
#[serde(default)]
struct Recording {
    base: String,
    edit: String,
    expect: String,
    verdict: String,
    /// What Traefik said.
    message: String,
    files: BTreeMap<String, String>,
    /// A file, the start and the end of the lines that go, and the new lines.
    patches: Vec<(String, usize, usize, Vec<String>)>,
}

/// The files of a base after an edit.
struct Edited {
    /// The lines of each file, and whether the edit has written each.
    files: BTreeMap<String, Vec<(String, bool)>>,
    /// The lines that the edit removes and adds, in lowercase.
    changed: String,
}

impl Edited {
    fn new(base: &Recording, edit: &Recording) -> Self {
        let lines = |text: &str| text.lines().map(|it| (it.to_owned(), false)).collect();
        let files = base.files.iter().map(|it| (it.0.clone(), lines(it.1))).collect();
        let mut own = Self { files, changed: String::new() };
        for (file, start, end, new) in edit.patches.iter().rev() {
            let lines = own.files.entry(file.clone()).or_default();
            let old = lines.splice(*start..*end, new.iter().map(|it| (it.clone(), true)));
            own.changed
                .extend(old.map(|it| it.0).chain(new.iter().cloned()).map(|it| it.to_lowercase()));
        }
        own
    }

    /// Returns the errors and warnings.
    fn check(&self) -> Vec<Value> {
        let folder = Repository::with(&[]);
        for (name, lines) in &self.files {
            let text: String = lines.iter().flat_map(|it| [it.0.as_str(), "\n"]).collect();
            // The mark stands for a byte of Latin-1.
            folder
                .write(name, text.split("<FC>").map(str::as_bytes).collect::<Vec<_>>().join(&0xfc));
        }
        let mut findings = folder.list("check", "findings");
        findings.retain(|it| it["severity"] == "error" || it["severity"] == "warning");
        findings
    }

    /// Whether a finding points at an edited line, or quotes a word of the edit or of Traefik's answer to it.
    fn explains(&self, finding: &Value, edit: &Recording) -> bool {
        let notes = finding["notes"].to_string();
        let in_config = notes.split_once("This is in line ").and_then(|(_, location)| {
            let (line, rest) = location.split_once(" of `")?;
            let name = format!("/{}", rest.split_once('`')?.0);
            Some((self.files.keys().find(|path| path.ends_with(&name))?.clone(), line.parse().ok()))
        });
        let (path, line) = in_config.unwrap_or_else(|| {
            (
                finding["path"].as_str().unwrap().to_owned(),
                finding["range"]["start"]["line"].as_u64(),
            )
        });
        let is_at_edit = self.files[&path][line.unwrap() as usize - 1].1;
        let text = format!("{} {}", finding["message"], finding["help"]).to_lowercase();
        let evidence = format!("{} {} {}", self.changed, edit.edit, edit.message).to_lowercase();
        let mut quoted = text.split('`').skip(1).step_by(2).filter(|it| it.len() > 2);
        // The first flag makes Traefik ignore all variables.
        let is_of_source =
            text.contains("its command has options") && self.changed.contains("command:");
        is_at_edit
            || is_of_source
            || quoted.any(|quote| quote.split("name.").all(|part| evidence.contains(part)))
    }
}

/// Whether the site is down, and all errors say that Traefik does not read its labels.
fn loses_unread_labels(edit: &Recording, findings: &[Value]) -> bool {
    let rules = ["service-labels-wrong-level", "traefik-without-swarm-mode"];
    let mut errors = findings.iter().filter(|it| it["severity"] == "error").peekable();
    [":443/: ['404']", ":443/: ['no answer']"].iter().any(|it| edit.message.contains(it))
        && errors.peek().is_some()
        && errors.all(|it| rules.iter().any(|rule| it["rule"] == *rule))
}

#[test]
fn findings_agree_with_real_traefik() {
    let text = std::fs::read_to_string(root().join("tests/traefik/recordings.jsonl")).unwrap();
    let all = text.lines().map(|it| serde_json::from_str::<Recording>(it).unwrap());
    let (bases, edits): (Vec<_>, Vec<_>) = all.partition(|it| it.edit.is_empty());
    let (mut logged, mut explained) = (0, 0);
    let (sweep, mut wrong, mut errors) = (Sweep::one_in(12), Vec::new(), 0);
    for base in &bases {
        let usual = Edited::new(base, base).check();
        assert!(!usual.iter().any(|it| it["rule"].as_str().unwrap().starts_with("traefik")));
        for edit in sweep.of(edits.iter().filter(|it| it.base == base.base)) {
            let edited = Edited::new(base, edit);
            let mut new = edited.check();
            new.retain(|own| usual.iter().all(|it| it["message"] != own["message"]));
            let has_error = new.iter().any(|it| it["severity"] == "error");
            errors += usize::from(has_error && edit.expect == "fault");
            // The message of a wrong route is ours. For a refused file, it lacks the line that names the file.
            if edit.expect == "fault"
                && edit.verdict != "misroutes"
                && !edit.base.starts_with("directory")
            {
                let mut rules = explain(&edit.message).into_iter().filter_map(|it| it.rule);
                logged += 1;
                explained += usize::from(rules.any(|rule| new.iter().any(|it| it["rule"] == rule)));
            }
            let problem = match (edit.expect.as_str(), edit.verdict.as_str()) {
                ("fault", _) if new.is_empty() => "is not reported",
                ("valid", _) if !new.is_empty() => "is valid",
                // Traefik says nothing about labels that it never reads.
                (_, "misroutes") if loses_unread_labels(edit, &new) => continue,
                (_, "accepts" | "misroutes") if has_error => "is no certain outage",
                _ if !new.iter().all(|it| edited.explains(it, edit)) => {
                    "has a finding about something else"
                }
                _ => continue,
            };
            let messages: Vec<_> = new.iter().map(|it| &it["message"]).collect();
            wrong.push(format!("{}: `{}` {problem}: {messages:?}", edit.base, edit.edit));
        }
    }
    println!("{errors} faults are errors; `explain` names the rule for {explained} of {logged}");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(explained * 4 > logged * 3, "`explain` names the rule for {explained} of {logged}");
    assert!(errors > sweep.share(280), "only {errors} faults are errors");
}
