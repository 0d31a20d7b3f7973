//! The commands in the README and in `docs/` work, and print what the pages show.

mod examples;

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use tempfile::TempDir;

use self::examples::{run, run_page};
use crate::engine::{Server, engine, swarm};
use crate::support::{files, read, root};
use crate::unused::deployed_often;
use crate::watch::paused;

/// Returns the pages of the manual.
fn pages() -> Vec<PathBuf> {
    files("docs").into_iter().filter(|it| it.extension().is_some_and(|it| it == "md")).collect()
}

#[test]
fn examples_print_what_the_pages_show() {
    let mut failures = Vec::new();
    // The examples of rules have their own format, and `tests/rules.rs` runs them.
    for page in pages().iter().filter(|it| !it.starts_with(root().join("docs/rules"))) {
        let swarm = match page.file_stem().unwrap().to_str().unwrap() {
            "watch" => paused(),
            "unused" => deployed_often(),
            _ => swarm(),
        };
        let (server, directory) = (Server::start(engine(swarm)), tempfile::tempdir().unwrap());
        failures.extend(run_page(page, directory.path(), &server.socket()));
    }
    assert!(failures.is_empty(), "run `UPDATE=1 cargo test manual::`\n{}", failures.join("\n"));
}

/// The repository of the README: committed, and edited since.
fn shop() -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    copy("shop/1", &folder);
    let git = "git init -q -b main . && git add . \
               && git -c user.name=a -c user.email=a@example.com commit -q -m first";
    let done = Command::new("sh").args(["-c", git]).current_dir(folder.path()).output().unwrap();
    assert!(done.status.success(), "{done:?}");
    copy("shop/2", &folder);
    folder
}

fn copy(from: &str, to: &TempDir) {
    for file in fs::read_dir(root().join("fixtures/readme").join(from)).unwrap() {
        let file = file.unwrap();
        fs::copy(file.path(), to.path().join(file.file_name())).unwrap();
    }
}

#[test]
fn the_readme_checks_an_example_in_a_clone() {
    let text = read(&root().join("README.md"));
    let command = text.lines().find_map(|it| it.strip_prefix("$ cargo run -- ")).unwrap();
    let done = run(&format!("swarm-plan {command}"), &root(), "");
    assert_eq!(done.status.code(), Some(1), "{done:?}");
    assert!(String::from_utf8_lossy(&done.stdout).contains("  undefined-network\n"), "{done:?}");
}

/// What stands in the running text is typed as it stands there, in a repository with a swarm at hand.
#[test]
fn the_readme_names_commands_that_work() {
    let text = read(&root().join("README.md"));
    let server = Server::start(engine(swarm()));
    let mut outside = text.split("```").step_by(2).flat_map(|it| it.split('`').skip(1).step_by(2));
    let mut tried = 0;
    for command in outside.by_ref().filter(|it| it.starts_with("swarm-plan ")) {
        if command == "swarm-plan lsp" {
            continue;
        }
        let shop = shop();
        if let Some((_, new)) = command.split_once(" -o ") {
            let _ = fs::remove_file(shop.path().join(new));
        }
        // A deploy that goes well and changes nothing.
        let docker = "mkdir bin && printf '#!/bin/sh\\n' > bin/docker && chmod 755 bin/docker";
        let command = format!("{docker} && PATH=$PWD/bin:$PATH {}", command.replace('\n', " "));
        let done = run(&command, shop.path(), &server.socket());
        assert!(matches!(done.status.code(), Some(0 | 1)), "{command}: {done:?}");
        tried += 1;
    }
    assert!(tried > 7, "{tried}");
}

#[test]
fn the_settings_of_the_readme_are_taken() {
    let text = read(&root().join("README.md"));
    let settings = text.split_once("```toml\n").unwrap().1.split_once("```").unwrap().0;
    let shop = shop();
    fs::write(shop.path().join("swarm-plan.toml"), settings).unwrap();
    fs::write(shop.path().join("stack.prod.yml"), "services: {web: {init: true}}\n").unwrap();
    fs::write(shop.path().join("prod.env"), "A=b\n").unwrap();
    let done = run("swarm-plan check -v", shop.path(), "");
    let errors = String::from_utf8_lossy(&done.stderr);
    assert!(matches!(done.status.code(), Some(0 | 1)), "{errors}");
    assert!(errors.contains("checks shop: stack.yml + stack.prod.yml"), "{errors}");
}
