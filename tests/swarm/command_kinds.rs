//! Every kind of `docker` command for swarms that reports, the pages of rules and `explain` print.
//!
//! A kind is the first words of a command. Each of the lists whose name starts with `FOR_` belongs to a test in the
//! lab, which fails unless it has run a command of each kind as it was printed.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use regex::Regex;

use crate::support::{files, read};

pub const FOR_SERVICES: &[&str] = &[
    "config create",
    "config rm",
    "network create -d overlay",
    "secret create",
    "secret rm",
    "service rm",
    "service rollback",
    "service update --force",
];

pub const FOR_SPREADING: &[&str] = &["service scale"];

pub const FOR_RELEASES: &[&str] = &["service update --detach", "stack deploy"];

pub const FOR_IMAGES: &[&str] = &["service update --image"];

pub const FOR_OBJECTS: &[&str] = &[
    "network create --driver overlay",
    "network disconnect",
    "network prune",
    "network rm",
    "service update --publish-add",
    "service update --publish-rm",
    "stack rm",
    "volume create --type mount",
];

pub const FOR_NODES: &[&str] = &["node update --availability", "node update --label-add"];

pub const FOR_MEMBERS: &[&str] = &[
    "network create --ingress",
    "node demote",
    "node promote",
    "swarm init",
    "swarm init --force-new-cluster",
    "swarm leave",
    "swarm unlock",
];

/// The kinds that change nothing.
const READING: &[&str] = &[
    "config inspect",
    "network inspect",
    "network ls",
    "node inspect",
    "node ls",
    "node ps",
    "secret ls",
    "service inspect",
    "service logs",
    "service ls",
    "service ps",
    "stack config",
    "stack ls",
    "swarm join-token",
    "swarm unlock-key",
    "system df",
    "volume inspect",
    "volume ls",
];

/// The kinds that change one Engine, and not its swarm.
const FOR_ONE_ENGINE: &[&str] = &["plugin install"];

/// Whole texts that name a command to describe it, and tell nobody to run it.
const ONLY_NAMED: &[&str] = &[
    "network create",
    "network create --subnet",
    "service update",
    "service update --env-add CHECKOUT=fallback shop_web",
    "volume create",
];

/// What stands between the first words of a `Command` and its next option.
static NEXT_OPTION: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r#""\)[^";]*\.option\(""#).unwrap());

/// What stands for `docker` and the options that select a swarm, in code and in tables.
static CLIENT: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r#"(?:Command|Self)::docker\([^,"]+, "|\{docker\} "#).unwrap());

/// Whether a command, without `docker` and its options, starts with the words of a kind.
pub fn is_of_kind(command: &str, kind: &str) -> bool {
    command.strip_prefix(kind).is_some_and(|it| it.is_empty() || it.starts_with(' '))
}

/// Returns the text of a source file that users can see, on one line. Calls of `Command` read like their result.
fn printed_text(path: &Path) -> String {
    let source = read(path);
    if !source.contains("docker") {
        return String::new();
    }
    let is_rule = path.components().any(|it| it.as_os_str() == "rules");
    let lines = source.lines().map(str::trim).take_while(|it| *it != "mod tests {");
    let lines = lines.filter_map(|line| match path.extension()?.to_str()? {
        "rs" if is_rule && line.starts_with("//!") => Some(&line[3..]),
        "rs" => (!line.starts_with("//")).then(|| line.trim_end_matches('\\')),
        "toml" => line.strip_prefix("do = "),
        "md" => Some(line),
        _ => None,
    });
    let words: Vec<&str> = lines.flat_map(str::split_whitespace).collect();
    let text = words.join(" ");
    let text = NEXT_OPTION.replace_all(&text, " ");
    CLIENT.replace_all(&text, "docker ").into_owned()
}

/// Returns the source files that can print a command. `repository` only reads those of scripts.
fn printing_files() -> Vec<PathBuf> {
    let is_skipped = |path: &Path| {
        let mut below_src = path.iter().rev().take_while(|it| *it != "src");
        below_src.any(|it| ["repository", "tests", "tests.rs"].iter().any(|name| it == *name))
    };
    files("src").into_iter().filter(|it| !is_skipped(it)).collect()
}

#[test]
fn no_docker_command_is_filled_in_by_format() {
    let filled = Regex::new(r#"(?:["`]|\\n|  )docker (?:[\w=.-]+ )*[\w=.'-]*\{\w*\}"#).unwrap();
    for text in
        [r#""`docker {} rm {}`""#, r#""docker service rm {name}""#, "`docker stack rm shop_{}`"]
    {
        assert!(filled.is_match(text), "{text}");
    }

    for path in printing_files()
        .into_iter()
        .filter(|path| path.extension().is_some_and(|extension| extension == "rs"))
    {
        let source = read(&path);
        let code = source.lines().take_while(|it| *it != "mod tests {");
        for line in code.filter(|it| !it.trim_start().starts_with("//")) {
            assert!(
                !filled.is_match(line),
                "{}: build this with `Command`: {line}",
                path.display()
            );
        }
    }
}

#[test]
fn every_printed_command_that_changes_a_swarm_is_run_in_the_lab() {
    let objects = "config|network|node|plugin|secret|service|stack|swarm|system|volume";
    let command = Regex::new(&format!(r#"\bdocker ((?:{objects}) [a-z][^`")\]]*)"#)).unwrap();
    let tested = [
        FOR_SERVICES,
        FOR_SPREADING,
        FOR_RELEASES,
        FOR_IMAGES,
        FOR_OBJECTS,
        FOR_NODES,
        FOR_MEMBERS,
    ]
    .concat();
    let kinds = [&tested, READING, FOR_ONE_ENGINE].concat();
    let (mut unknown, mut seen) = (BTreeSet::new(), BTreeSet::<&str>::new());
    for path in printing_files() {
        let text = printed_text(&path);
        let place = path.display();
        assert!(!text.contains("Command::docker("), "{place}: start the command with a literal");
        // A match can run into the next command, so each starts a search of its own.
        for (at, _) in text.match_indices("docker ") {
            let near: String = text[at..].chars().take(60).collect();
            let Some(found) = command.captures(&near).filter(|it| it.get(0).unwrap().start() == 0)
            else {
                continue;
            };
            let words = &found[1];
            seen.extend(kinds.iter().copied().filter(|it| is_of_kind(words, it)));
            if !kinds.iter().any(|it| is_of_kind(words, it)) && !ONLY_NAMED.contains(&words) {
                unknown.insert(format!("{place}: docker {words}"));
            }
        }
    }
    assert!(unknown.is_empty(), "add these kinds to {}: {unknown:#?}", file!());
    let unused: Vec<_> = kinds.iter().filter(|it| !seen.contains(**it)).collect();
    assert!(unused.is_empty(), "nothing prints these kinds: {unused:?}");
}
