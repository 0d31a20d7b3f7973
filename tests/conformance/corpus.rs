//! Compares real-world stack files in `CORPUS_DIR` with recorded results of `docker stack config`.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;
use swarm_plan_core::source::{self, NoFiles, SourceId, Sources};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::value::release::Release;
use swarm_plan_core::{stack, yaml};

use crate::conformance::Tally;

/// The working directory during the recording, and the path that replaces it in the recorded
/// output.
const RECORDED_IN: (&str, &str) = ("/tmp/work-dir", "/work-dir");

#[test]
#[ignore = "needs real stack files in CORPUS_DIR; the gate runs it"]
fn conformance_corpus() {
    let folder = PathBuf::from(std::env::var_os("CORPUS_DIR").unwrap());
    let verdicts = fs::read_to_string(folder.join("verdicts.json")).unwrap();
    let verdicts: Vec<Value> = serde_json::from_str(&verdicts).unwrap();
    let mut tally = Tally::default();
    for verdict in &verdicts {
        let file = verdict["file"].as_str().unwrap();
        let accepted = verdict["accepted"] == true;
        let own = config(&folder.join(file));
        tally.count("corpus: accepted or refused", file, own.is_ok() == accepted, || {
            format!("Docker: {accepted} {}, here: {:?}", verdict["errors"], own.as_ref().err())
        });
        let recorded = folder.join("config").join(Path::new(file).file_name().unwrap());
        let Ok(recorded) = fs::read_to_string(recorded) else { continue };
        let Ok(own) = own else { continue };
        let tree = |text: &str| yaml::parse(SourceId::default(), text);
        let same = tree(&recorded).root == tree(&own).root;
        tally.count("corpus: equal after parsing", file, same, || difference(&recorded, &own));
        tally.count("corpus: the same byte for byte", file, recorded == own, || {
            difference(&recorded, &own)
        });
    }
    tally.finish();
}

fn config(path: &Path) -> Result<String, String> {
    let mut sources = Sources::default();
    let text = source::FileKind::Stack.decode(&fs::read(path).unwrap()).unwrap();
    let file = sources.add("stack.yml", text);
    let environment = Environment::new().with_release(Release::V28);
    let stack = stack::load(
        &mut sources,
        &stack::Input {
            files: &[file],
            working_dir: Path::new(RECORDED_IN.0),
            environment: &environment,
            interpolate: true,
            disk: &NoFiles,
        },
    );
    stack::config_verdict(&stack.problems).map_or_else(
        || Ok(stack::show(&stack).replace(RECORDED_IN.0, RECORDED_IN.1)),
        |it| Err(it.text),
    )
}

/// Formats the first three lines that differ.
fn difference(recorded: &str, own: &str) -> String {
    let lines = recorded.lines().zip(own.lines()).enumerate();
    let first = lines.filter(|(_, (a, b))| a != b).take(3);
    let shown = |(at, (a, b))| format!("\n    {}: Docker {a:?}, here {b:?}", at + 1);
    first.map(shown).collect::<Vec<_>>().concat()
}
