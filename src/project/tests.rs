//! Tests for the facts that scripts and deploy tools give about a stack.

use std::io;
use std::path::Path;

use crate::project::facts::Discovered;
use crate::project::{Route, Tree, discover};
use crate::source::Files;

const STACK: &str = "services:\n  web:\n    image: example/web:${TAG}\n";
const WORKFLOW: &str = ".github/workflows/deploy.yml";

struct Memory<'a>(Vec<(&'a str, &'a str)>);

impl Files for Memory<'_> {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        let found = self.0.iter().find(|it| Path::new("/repository").join(it.0) == path);
        found.map(|it| it.1.into()).ok_or_else(|| io::ErrorKind::NotFound.into())
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        self.read(path).map(|it| it.len() as u64)
    }
}

/// Returns the stacks that `files` deploy. `a.yml` and `b.yml` exist, and `A` and `B` after `@` are their deploys.
fn deployed(files: &[(&str, &str)]) -> Vec<Discovered> {
    let expand = |text: &str| {
        text.replace("@A", "docker stack deploy -c a.yml a")
            .replace("@B", "docker stack deploy -c b.yml b")
    };
    let texts: Vec<String> = files.iter().map(|it| expand(it.1)).collect();
    let own = files.iter().zip(&texts).map(|(it, text)| (it.0, text.as_str()));
    let memory = Memory(own.chain([("a.yml", STACK), ("b.yml", STACK)]).collect());
    let mut paths: Vec<String> = memory.0.iter().map(|it| it.0.to_owned()).collect();
    paths.sort();
    paths.dedup();
    let mut stacks = discover(&Tree::new("/repository".into(), paths, &memory)).0;
    stacks.retain(|it| !it.facts.routes.is_empty());
    stacks
}

fn steps(commands: &[&str]) -> String {
    let steps: Vec<String> = commands.iter().map(|it| format!("      - {it}\n")).collect();
    format!("jobs:\n  deploy:\n    steps:\n{}", steps.concat())
}

fn playbook(between: &str) -> String {
    format!(
        "- hosts: m1\n  tasks:\n    - docker_stack: {{name: a, state: absent}}\n{between}    \
         - docker_stack: {{name: a, compose: [a.yml]}}\n"
    )
}

/// Returns the line of the removal of the first stack, and whether the deploy waits.
fn removal(files: &[(&str, &str)]) -> Option<(usize, bool)> {
    deployed(files)[0].facts.method.removal.as_ref().map(|it| (it.line, it.waits))
}

#[test]
fn finds_the_removal_in_a_script() {
    for (script, expected) in [
        ("docker stack rm a\n@A", Some((1, false))),
        ("docker stack down --detach=false b a || true\necho done\n@A", Some((1, false))),
        ("docker stack remove a\nsleep 20\n@A", Some((1, true))),
        ("docker stack rm a\nwhile docker network ls | grep a_; do :; done\n@A", Some((1, true))),
        ("docker stack rm a\ndocker build .\n@A", Some((1, true))),
        ("docker stack rm \"$1\"\ndocker stack deploy -c a.yml \"$1\"", Some((1, false))),
        ("down() {\n  docker stack rm a\n}\ndown\n@A", Some((2, false))),
        ("ssh m1 'docker stack rm a'\nssh root@m1 @A", Some((1, false))),
        ("if docker stack ls | grep -q a; then\n  docker stack rm a\nfi\n@A", Some((2, false))),
        ("(docker stack rm a | tee log)\n@A", Some((1, false))),
        ("docker stack rm b\n@A", None),
        ("@A\ndocker stack rm a", None),
        ("docker -c test stack rm a\n@A", None),
        ("if [ \"$1\" = clean ]; then docker stack rm a; fi\n@A", None),
        ("if [ -n \"$CLEAN\" ]; then docker stack rm a; fi\n@A", None),
        ("case $1 in down) docker stack rm a;; up) @A;; esac", None),
        ("case $1 in again) docker stack rm a; @A;; up) @A;; esac", None),
        ("down() {\n  docker stack rm a\n}\nup() {\n  @A\n}\n\"$@\"", None),
    ] {
        assert_eq!(removal(&[("deploy.sh", script)]), expected, "{script}");
    }
}

#[test]
fn finds_the_removal_in_other_runs() {
    let (rm, up) = ("run: docker stack rm a", "run: @A");
    let komodo = "[[stack]]\nname = 'a'\n[stack.config]\nswarm = 'main'\nfile_paths = ['a.yml']\n\
                  destroy_before_deploy = true\n";
    for (path, text, expected) in [
        ("Makefile", "down:\n\t-docker stack rm a\nup: down\n\t@@A", Some((2, false))),
        ("Makefile", "up:\n\tdocker stack rm a\n\tsleep 9\n\t@A", Some((2, true))),
        ("Makefile", "down:\n\tdocker stack rm a\nup:\n\t$(MAKE) down\n\t@A", Some((2, false))),
        ("Makefile", ".PHONY: down up\ndown:\n\tdocker stack rm a\nup:\n\t@A", None),
        ("Makefile", "again: down up\ndown:\n\tdocker stack rm a\nup:\n\t@A", None),
        ("justfile", "down:\n  docker stack rm a\nup: down\n  @A", Some((2, false))),
        (WORKFLOW, &steps(&[rm, up]), Some((4, false))),
        (WORKFLOW, &steps(&[rm, "run: sleep 30", up]), Some((4, true))),
        (WORKFLOW, &steps(&["{if: inputs.clean, run: docker stack rm a}", up]), None),
        (WORKFLOW, &format!("{}  up:\n    steps:\n      - {up}\n", steps(&[rm])), None),
        ("site.yml", &playbook(""), Some((3, false))),
        ("site.yml", &playbook("    - pause: {seconds: 20}\n"), Some((3, true))),
        ("komodo.toml", komodo, Some((6, true))),
        ("README.md", "```sh\ndocker stack rm a\n@A\n```", None),
    ] {
        assert_eq!(removal(&[(path, text)]), expected, "{text}");
    }
    let called = [("down.sh", "\ndocker stack rm a"), ("deploy.sh", "./down.sh\n@A")];
    assert_eq!(removal(&called), Some((2, false)));
    assert_eq!(removal(&[("again.sh", "docker stack rm a\n@A"), ("up.sh", "@A")]), None);
}

#[test]
fn targets_are_normalized() {
    for (script, expected) in [
        ("@A", None),
        ("docker --context live stack deploy -c a.yml a", Some("context live")),
        ("docker context use live\n@A", Some("context live")),
        ("export DOCKER_CONTEXT=live\n@A", Some("context live")),
        ("docker context use default\n@A", None),
        ("DOCKER_HOST=ssh://ops@M1.example.org:22 @A", Some("host m1.example.org")),
        (
            "docker -H tcp://m1.example.org:2376 stack deploy -c a.yml a",
            Some("host m1.example.org"),
        ),
        ("ssh -i key -p 22 ops@m1.example.org 'cd app && @A'", Some("host m1.example.org")),
        ("ssh $OPTIONS \"$USER@$SERVER\" <<END\n@A\nEND", Some("host ${SERVER}")),
        ("ssh m1 'docker info'\n@A", None),
    ] {
        let stacks = deployed(&[("deploy.sh", script)]);
        assert_eq!(stacks[0].facts.routes[0].target.as_deref(), expected, "{script}");
    }
    let job = "jobs:\n  up:\n    environment: live\n    env: {DOCKER_HOST: '${{ secrets.SWARM }}'}\n    \
               steps:\n      - run: @A\n";
    let stacks = deployed(&[(WORKFLOW, job)]);
    let expected = "environment live, host ${secrets.SWARM}";
    assert_eq!(stacks[0].facts.routes[0].target.as_deref(), Some(expected));
}

/// Returns whether one run deploys the first stack and then the second.
fn are_in_order(files: &[(&str, &str)]) -> bool {
    let stacks = deployed(files);
    assert_eq!(stacks.len(), 2, "{files:?}");
    let follows =
        |a: &Route, b: &Route| a.run == b.run && !a.excludes(b) && a.position < b.position;
    stacks[0].facts.routes.iter().any(|a| stacks[1].facts.routes.iter().any(|b| follows(a, b)))
}

#[test]
fn routes_show_which_deploys_one_run_reaches() {
    let matrix = "jobs:\n  up:\n    strategy: {matrix: {it: [a, b]}}\n    steps:\n      \
                  - run: docker stack deploy -c ${{ matrix.it }}.yml ${{ matrix.it }}\n";
    let by_branch = ["{if: github.ref == 'main', run: @A}", "{if: github.ref != 'main', run: @B}"];
    for (path, text, expected) in [
        ("deploy.sh", "@A\n@B", true),
        ("deploy.sh", "@B\n@A", false),
        ("deploy.sh", "for it in a b; do docker stack deploy -c $it.yml $it; done", true),
        ("deploy.sh", "if [ -n \"$X\" ]; then @A; fi\n@B", true),
        ("deploy.sh", "if [ \"$1\" = a ]; then @A; else @B; fi", false),
        ("deploy.sh", "if ready; then @A; exit; fi\n@B", false),
        ("deploy.sh", "case $1 in a) @A;; *) @B;; esac", false),
        ("deploy.sh", "if ready; then S=a; else S=b; fi\ndocker stack deploy -c $S.yml $S", false),
        ("Makefile", ".PHONY: a b\na:\n\t@A\nb:\n\t@B", false),
        ("Makefile", "all: a b\na:\n\t@A\nb:\n\t@B", true),
        ("Makefile", "all: up-a up-b\nup-%:\n\tdocker stack deploy -c $*.yml $*", true),
        ("justfile", "a:\n  @A\nb: a\n  @B", true),
        (WORKFLOW, &steps(&["run: @A", "run: @B"]), true),
        (WORKFLOW, &steps(&by_branch), false),
        (WORKFLOW, matrix, false),
        (".gitlab-ci.yml", "a:\n  script: [@A]\nb:\n  script: [@B]\n", false),
        ("README.md", "```sh\n@A\n@B\n```", false),
    ] {
        assert_eq!(are_in_order(&[(path, text)]), expected, "{text}");
    }
    assert!(are_in_order(&[("a.sh", "@A"), ("b.sh", "@B"), ("all.sh", "./a.sh\nsh b.sh")]));
}

#[test]
fn other_targets_and_variables_make_other_stacks() {
    for (script, expected) in [
        ("ssh m1 @A\nssh m2 @A", 2),
        ("ssh m1 @A\n@A", 1),
        ("TAG=1 @A\nTAG=2 @A", 2),
        ("UNUSED=1 @A\nUNUSED=2 @A", 1),
    ] {
        assert_eq!(deployed(&[("deploy.sh", script)]).len(), expected, "{script}");
    }
}

#[test]
fn parameters_reach_the_deploy() {
    let make = "ENV ?= a\nup:\n\tdocker stack deploy -c $(ENV).yml shop-$(ENV)\n";
    for (path, text, call, expected) in [
        ("up.sh", "docker stack deploy -c $1.yml shop-$1", "sh up.sh b", &["shop-b"][..]),
        ("up.sh", "docker stack deploy -c $ENV.yml shop-$ENV", "ENV=b ./up.sh", &["shop-b"]),
        ("Makefile", make, "make up ENV=b", &["shop-a", "shop-b"]),
        ("Makefile", make, "ENV=b make", &["shop-a", "shop-b"]),
        ("Makefile", &make["ENV ?= a\n".len()..], "make -s up ENV=b", &["shop-b"]),
    ] {
        let stacks = deployed(&[(path, text), (WORKFLOW, &steps(&[&format!("run: {call}")]))]);
        let names: Vec<_> = stacks.iter().filter_map(|it| it.stack.name.as_deref()).collect();
        assert_eq!(names, expected, "{call}");
    }
}
