//! Compares our messages for refused stacks with those of a real manager.

use std::fs;
use std::path::Path;

use crate::conformance::Tally;
use crate::support::root;
use crate::swarm::docker::{Swarm, list, text};
use crate::swarm::stack::Stack;

/// The maximum number of deploys to get the order of services that produces our message.
const ATTEMPTS: usize = 16;

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn refusal_messages_match_the_manager() {
    let swarm = Swarm::of_the_lab();
    let mut tally = Tally::default();
    let files = fs::read_dir(root().join("fixtures/swarm/refused")).unwrap();
    let mut files: Vec<_> = files.map(|it| it.unwrap().path()).collect();
    files.retain(|path| path.extension().is_some_and(|extension| extension == "yml"));
    files.sort();
    for file in files {
        let name = file.file_stem().unwrap().to_str().unwrap();
        let stack = Stack::read(name, &file);
        let here = stack.refusal.as_ref().map_or("taken", |it| it.text.as_ref());
        let mut actual = String::new();
        // Docker creates the services in random order.
        let attempts = if stack.specs.services.len() > 1 { ATTEMPTS } else { 1 };
        let agrees = (0..attempts).any(|_| {
            actual = deploy(&swarm, name, &file);
            swarm.reset();
            actual == here
        });
        tally.count("swarm: refusals", name, agrees, || {
            format!("\n    Swarm: {actual}\n    here:  {here}")
        });
    }
    tally.finish();
}

/// Deploys a stack, and returns the normalized error message or "taken".
fn deploy(swarm: &Swarm, name: &str, file: &Path) -> String {
    let actual = match swarm.deploy(name, file) {
        Ok(_) => "taken".to_owned(),
        Err(words) => words,
    };
    // Remove the client's prefix, which only names the failing object.
    let error = "Error response from daemon: ";
    match actual.split_once(error) {
        Some((_, words)) => without_ids(&format!("{error}{words}"), swarm),
        None => actual,
    }
}

/// Replaces service ids, which cannot be predicted, with a placeholder.
fn without_ids(words: &str, swarm: &Swarm) -> String {
    let services = swarm.get("/services");
    let ids = list(&services).map(|it| text(&it["ID"]));
    ids.fold(words.to_owned(), |words, id| words.replace(&id, "<service-id>"))
}
