//! `config --only` gives each service of each accepted fixture the spec that the whole file gives it.

use std::path::Path;

use serde_json::json;
use swarm_plan::disk::Disk;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::swarm::convert::{self, Existing};
use swarm_plan_core::swarm::spec::Specs;
use swarm_plan_core::value::release::Release;

use crate::conformance::case::Case;
use crate::conformance::{Tally, folder, stacks};
use crate::support::{Sweep, files};

#[test]
fn each_service_alone_has_the_spec_of_the_whole_stack() {
    let recorded = stacks()
        .into_iter()
        .flat_map(|it| Release::ALL.map(|release| Case::without_recording(it.clone(), release)));
    let mut others = files("fixtures");
    others.retain(|path| {
        path.extension().is_some_and(|extension| extension == "yml" || extension == "yaml")
    });
    others.retain(|it| !it.starts_with(folder().join("stack")));
    let others = others.into_iter().map(|path| {
        let case = Case::without_recording(path.parent().unwrap().to_owned(), Release::V28)?;
        Ok(Case { name: path.display().to_string(), options: json!({ "files": [path] }), ..case })
    });
    let (sweep, mut tally, mut compared) = (Sweep::one_in(3), Tally::default(), 0);
    for case in sweep.of(recorded.chain(others).flatten()) {
        let Some(whole) = case.answer().ok().filter(|it| it.deploy.is_none()) else { continue };
        for (key, spec) in &whole.specs.services {
            let text = stack::show_deployable(&whole.stack, &[key]);
            let part = deploy(&text, &case);
            let is_same = part.as_ref().is_ok_and(|part_specs| {
                let has_same_files = (&part_specs.secrets, &part_specs.configs)
                    == (&whole.specs.secrets, &whole.specs.configs);
                let has_same_networks = part_specs
                    .networks
                    .iter()
                    .all(|(name, network)| whole.specs.networks.get(name) == Some(network));
                part_specs.services.values().eq([spec]) && has_same_files && has_same_networks
            });
            tally.count("config --only", &case.name, is_same, || {
                format!("{:?}\n{text}", part.as_ref().err())
            });
            compared += 1;
        }
    }
    assert!(compared > sweep.share(1000), "{compared}");
    tally.finish();
}

/// Converts a stack in another directory and without variables. The error is Docker's.
fn deploy(text: &str, case: &Case) -> Result<Specs, String> {
    let mut sources = Sources::default();
    let input = stack::Input {
        files: &[sources.add("-", text)],
        working_dir: Path::new("/elsewhere"),
        environment: &Environment::new().with_release(case.environment.release()),
        interpolate: true,
        disk: &Disk,
    };
    let stack = stack::load(&mut sources, &input);
    let (specs, problems) = convert::convert(&convert::Input {
        stack: &stack,
        namespace: case.namespace(),
        existing: &Existing::default(),
        disk: &Disk,
        read_data: true,
    });
    stack::verdict(stack.problems.iter().chain(&problems)).map_or(Ok(specs), |it| Err(it.text))
}
