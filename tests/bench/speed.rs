//! `cargo bench`: compares placement with SwarmKit, then measures the throughput of parsing,
//! loading and checking a small, a medium and a huge stack file.

#![expect(
    clippy::unwrap_used,
    clippy::print_stdout,
    clippy::disallowed_methods,
    reason = "a benchmark may panic, and prints what it measures"
)]

mod mode;
mod placement;
mod repository;

use std::fmt::Write;
use std::path::Path;

use divan::Bencher;
use divan::counter::BytesCount;
use swarm_plan::analysis::{self, Request};
use swarm_plan::settings::Levels;
use swarm_plan_core::source::{NoFiles, SourceId, Sources};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::swarm::convert::Existing;
use swarm_plan_core::{stack, yaml};

use crate::mode::sized;

fn main() {
    // The comparison takes most of a minute, so a run of selected benchmarks skips it.
    // `cargo bench --bench speed -- swarmkit` runs only the comparison.
    let filters: Vec<String> = std::env::args().skip(1).filter(|it| !it.starts_with('-')).collect();
    if filters.is_empty() || filters.iter().any(|it| it == "swarmkit") {
        placement::compare();
    }
    divan::main();
}

/// Returns the sizes of the generated stack files. One service takes about 20 lines.
fn sizes() -> Vec<&'static str> {
    sized(vec!["20 lines", "200 services", "5 MB"], vec!["20 lines"])
}

fn text(size: &str) -> String {
    match size {
        "20 lines" => stack_of(1),
        "200 services" => stack_of(200),
        _ => {
            let one = stack_of(200).len() / 200;
            stack_of(5_000_000 / one)
        }
    }
}

fn stack_of(services: usize) -> String {
    let mut text = String::from("version: \"3.8\"\nservices:\n");
    for at in 0..services {
        write!(
            text,
            "  service{at}:
    image: registry.example.com/team/app-{at}:1.{at}.0
    command: [serve, --port, \"8080\"]
    environment:
      LOG_LEVEL: info
      UPSTREAM: http://service{at}:8080/api
    networks: [backend]
    healthcheck:
      test: [CMD, curl, -f, http://localhost:8080/health]
      interval: 30s
      timeout: 5s
    deploy:
      replicas: 3
      update_config:
        order: start-first
        failure_action: rollback
      resources:
        limits: {{cpus: \"0.5\", memory: 256M}}
"
        )
        .unwrap();
    }
    text.push_str("networks:\n  backend:\n    driver: overlay\n");
    text
}

#[divan::bench(args = sizes())]
fn parse(bencher: Bencher, size: &str) {
    let text = text(size);
    bencher
        .counter(BytesCount::of_str(&text))
        .bench_local(|| yaml::parse(SourceId::default(), &text));
}

#[divan::bench(args = sizes())]
fn load(bencher: Bencher, size: &str) {
    let text = text(size);
    bencher.counter(BytesCount::of_str(&text)).bench_local(|| {
        let mut sources = Sources::default();
        let file = sources.add("stack.yml", text.as_str());
        let environment = Environment::new();
        stack::load(
            &mut sources,
            &stack::Input {
                files: &[file],
                working_dir: Path::new("/stacks"),
                environment: &environment,
                interpolate: true,
                disk: &NoFiles,
            },
        )
    });
}

#[divan::bench(args = sizes())]
fn check(bencher: Bencher, size: &str) {
    let text = text(size);
    let environment = Environment::new();
    let levels = Levels::default();
    let existing = Existing::default();
    bencher.counter(BytesCount::of_str(&text)).bench_local(|| {
        let mut sources = Sources::default();
        let file = sources.add("stack.yml", text.as_str());
        analysis::analyze(
            &mut sources,
            &Request {
                files: &[file],
                working_dir: Path::new("/stacks"),
                environment: &environment,
                disk: &NoFiles,
                levels: &levels,
                stack_name: "shop",
                existing: &existing,
                cluster: None,
                inventory: &[],
            },
        )
    });
}
