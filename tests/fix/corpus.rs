//! Fixes the real-world stack files in `CORPUS_DIR`. If the Docker CLI is installed, it verifies
//! the results.

use std::fmt::Write;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use serde_json::Value;
use swarm_plan::testing::{FixEffect, Safety};
use swarm_plan_core::source;
use swarm_plan_core::stack::config_verdict;
use swarm_plan_core::value::release::Release;

use crate::support::Case;

/// Returns whether `docker stack config` accepts the file, or `None` if Docker is not installed.
fn docker_accepts(text: &str) -> Option<bool> {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("stack.yml"), text).unwrap();
    let path = std::env::var_os("PATH").unwrap_or_default();
    let mut docker = Command::new("docker");
    docker.args(["stack", "config", "--compose-file", "stack.yml"]).current_dir(folder.path());
    docker.env_clear().env("PATH", path).env("HOME", folder.path());
    docker.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    docker.status().ok().map(|it| it.success())
}

/// A file that Docker accepts must still be accepted after safe and unsafe fixes. Fixing again must
/// change nothing, and fixes that claim to have no effect must not change the specs.
#[test]
#[ignore = "needs real stack files in CORPUS_DIR; the gate runs it"]
fn corpus_files_stay_accepted_when_fixed() {
    let folder = PathBuf::from(std::env::var_os("CORPUS_DIR").unwrap());
    let verdicts = std::fs::read_to_string(folder.join("verdicts.json")).unwrap();
    let verdicts: Vec<Value> = serde_json::from_str(&verdicts).unwrap();
    let mut wrong = String::new();
    let mut counts = [0; 2];
    let mut verified = 0;
    for entry in &verdicts {
        let file = entry["file"].as_str().unwrap();
        let text =
            source::FileKind::Stack.decode(&std::fs::read(folder.join(file)).unwrap()).unwrap();
        let mut case = Case::of(&text).all_rules();
        case.environment = case.environment.with_release(Release::V28);
        let before = case.check();
        let accepted = config_verdict(&before.analysis.stack.problems).is_none();
        let accepted_by_docker = docker_accepts(&text);
        for (at, max_safety) in [Safety::Safe, Safety::Unsafe].into_iter().enumerate() {
            let fixed = case.fix(max_safety);
            counts[at] += fixed.applied.len();
            if let Some(to) = std::env::var_os("FIXED_DIR") {
                let name = format!("{}.{at}.yml", file.replace('/', "_"));
                std::fs::write(
                    PathBuf::from(to).join(name),
                    &fixed.sources.all().next().unwrap().1.text,
                )
                .unwrap();
            }
            let after = case.fixed(&fixed);
            if accepted_by_docker == Some(true) && !fixed.applied.is_empty() {
                verified += 1;
                if docker_accepts(&fixed.sources.all().next().unwrap().1.text) != Some(true) {
                    writeln!(wrong, "{file}: refused by Docker after {:?}", fixed.applied).unwrap();
                }
            }
            let verdict = config_verdict(&fixed.analysis.stack.problems);
            if accepted && verdict.is_some() {
                writeln!(wrong, "{file}: {verdict:?} after {:?}", fixed.applied).unwrap();
            }
            let again = after.fix(max_safety);
            if !again.applied.is_empty() {
                writeln!(wrong, "{file}: a second run applied more fixes: {:?}", again.applied)
                    .unwrap();
            }
            let offered = |rule: &str| {
                let all = &before.analysis.diagnostics;
                all.iter()
                    .filter(|it| it.rule == rule)
                    .filter_map(|it| it.fix.as_ref())
                    .collect::<Vec<_>>()
            };
            let keeps = |applied: &swarm_plan::testing::Applied| {
                let offers = offered(applied.rule);
                !offers.is_empty() && offers.iter().all(|it| it.effect == FixEffect::None)
            };
            if fixed.applied.iter().all(keeps) && before.analysis.specs != fixed.analysis.specs {
                writeln!(wrong, "{file}: the specs changed after {:?}", fixed.applied).unwrap();
            }
        }
    }
    println!(
        "corpus: {} files, {} safe fixes, {} with the others; {verified} results verified by Docker",
        verdicts.len(),
        counts[0],
        counts[1]
    );
    assert!(wrong.is_empty(), "{wrong}");
}
