//! Tests for the facts that scripts and deploy tools give about a stack.

use std::io;
use std::path::Path;

use swarm_plan_core::source::Files;

use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;
use crate::repository::discovery::{DeployRoute, Tree, discover};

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
pub(super) fn deployed(files: &[(&str, &str)]) -> Vec<DiscoveredStack> {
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
    let mut stacks = discover(
        &Tree::new("/repository".into(), paths, &memory),
        &super::StackDeclarations::default(),
        Vec::new(),
        &[],
    )
    .stacks;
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
    let rm = "run: docker stack rm a";
    let up = "run: @A";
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
        assert_eq!(target(&stacks[0]).as_deref(), expected, "{script}");
    }
    let job = "jobs:\n  up:\n    environment: live\n    env: {DOCKER_HOST: '${{ secrets.SWARM }}'}\n    \
               steps:\n      - run: @A\n";
    let stacks = deployed(&[(WORKFLOW, job)]);
    let expected = "environment live, host ${secrets.SWARM}";
    assert_eq!(target(&stacks[0]).as_deref(), Some(expected));
}

/// Returns whether one run deploys the first stack and then the second.
fn are_in_order(files: &[(&str, &str)]) -> bool {
    let stacks = deployed(files);
    assert_eq!(stacks.len(), 2, "{files:?}");
    let follows = |a: &DeployRoute, b: &DeployRoute| {
        a.run == b.run && !a.excludes(b) && a.position < b.position
    };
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

const MARKED: &str = "# For __HOST__\nservices:\n  web:\n    image: example/web:1.4\n    \
                      hostname: web.__HOST__\n    user: '{{ owner }}'\n    deploy:\n      replicas: 1\n";

/// Returns the marks in [`MARKED`]. No command may make the stack partial.
fn marks(files: &[(&str, &str)]) -> Vec<String> {
    let unknown = deployed(&[&[("a.yml", MARKED)], files].concat()).remove(0).facts.unknown;
    assert_eq!(unknown.partial, None, "{files:?}");
    unknown.substitution_markers
}

#[test]
fn a_mark_is_what_the_deploy_replaces() {
    let from_input = "docker stack deploy -c - a";
    for (script, expected) in [
        ("sed -i \"s/__HOST__/$1/\" a.yml\n@A", &["__HOST__"][..]),
        ("F=a.yml\nsudo sed -i.old -e \"s|__${KEY}__|$1|g\" \"$F\"\n@A", &["__HOST__"]),
        ("sed s/__HOST__/x/ a.yml > new\nmv new a.yml\n@A", &["__HOST__"]),
        (
            "cp a.yml c.yml\nsed -i s/__HOST__/x/ c.yml\ndocker stack deploy -c c.yml a",
            &["__HOST__"],
        ),
        (&format!("sed 's/{{{{ owner }}}}/x/' a.yml | {from_input}"), &["{{ owner }}"]),
        (&format!("gomplate -f a.yml | {from_input}"), &["__HOST__", "{{ owner }}"]),
        (&format!("envsubst < a.yml | {from_input}"), &[]),
        ("sed -i \"s|image: .*|image: $1|\" a.yml\n@A", &["example/web:1.4"]),
        ("sed -Ei \"/image/s/[0-9.]+$/$1/\" a.yml\n@A", &["1.4"]),
        ("perl -pi -e \"s/__HOST__/$1/\" a.yml\n@A", &["__HOST__"]),
        ("sed -i 's/replicas: 1/replicas: 3/' a.yml\n@A", &[]),
        ("sed -i s/__HOST__/x/ b.yml site/a.yml\n@A", &[]),
        ("sed s/__HOST__/x/ a.yml > hosts.txt\n@A", &[]),
        ("# sed -i s/__HOST__/x/ a.yml\npython3 lint.py a.yml\n@A", &[]),
    ] {
        assert_eq!(marks(&[("deploy.sh", script)]), expected, "{script}");
    }
}

#[test]
fn marks_are_replaced_in_other_files_too() {
    let play = "- template: {src: a.yml, dest: /srv/a.yml}\n- docker_stack: {name: a, compose: [/srv/a.yml]}\n";
    let code = "text = open('a.yml').read().replace('__HOST__', host)\nrun('@A')\n";
    let action = "{uses: example/replace-tokens@v1, with: {files: a.yml}}";
    for (path, text, expected) in [
        ("prepare.sh", "sed -i s/__HOST__/x/ *.yml", &["__HOST__"][..]),
        ("bump.sh", "sed -i \"s/web:1.4/web:$1/\" a.yml", &[]),
        ("hosts.sh", "grep hostname a.yml | sed s/__HOST__/x/", &[]),
        ("site.yml", play, &["__HOST__", "{{ owner }}"]),
        ("release.py", code, &["__HOST__"]),
        (WORKFLOW, &steps(&[action]), &["__HOST__", "{{ owner }}"]),
    ] {
        assert_eq!(marks(&[("deploy.sh", "@A"), (path, text)]), expected, "{text}");
    }
}

#[test]
fn a_script_that_is_too_long_hides_only_its_variables() {
    let each = format!("for it in {}; do", "x ".repeat(60));
    let script = &format!("{each} {each} {each} cd $it; done; done; done\n@A");
    let found = deployed(&[("deploy.sh", script)]).remove(0);
    assert_eq!((found.stack.name.as_deref(), found.facts.unknown.partial), (Some("a"), None));
    assert!(found.stack.given.others);
}

#[test]
fn a_file_is_made_only_if_a_command_writes_it() {
    let stack = format!("{STACK}configs:\n  site: {{file: ./conf/site.conf}}\n");
    for (path, text, expected) in [
        ("setup.sh", "cp site.example conf/site.conf", true),
        ("setup.sh", "cd conf\necho a | sudo tee site.conf", true),
        ("setup.sh", "sops -d site.enc > conf/site.conf", true),
        ("setup.sh", "curl -fsSLo conf/site.conf https://example.org/a", true),
        ("setup.sh", "cd conf && wget https://example.org/site.conf", true),
        ("setup.sh", "git clone https://example.org/conf.git", true),
        ("setup.sh", "for it in $ALL; do render > \"conf/$it.conf\"; done", true),
        ("README.md", "```sh\ntouch conf/site.conf\n```", true),
        ("site.yml", "- template:\n    src: site.j2\n    dest: /srv/conf/site.conf\n", true),
        (WORKFLOW, &steps(&["{env: {FILE: conf/site.conf}, run: 'echo $SITE > $FILE'}"]), true),
        (WORKFLOW, &steps(&["{uses: example/vault@v1, with: {output: conf/site.conf}}"]), true),
        ("setup.sh", "# generate conf/site.conf\necho create site.conf", false),
        ("setup.sh", "cp conf/site.conf /backup/\ntar czf all.tgz conf/site.conf", false),
        ("setup.sh", "echo a > other/site.conf", false),
        ("conf/site.conf.example", "", false),
    ] {
        let stacks = deployed(&[("a.yml", &stack), ("deploy.sh", "@A"), (path, text)]);
        assert_eq!(stacks[0].stack.made == ["conf/site.conf"], expected, "{text}");
    }
}

#[test]
fn a_copy_under_another_name_is_the_deployed_file() {
    let play = "- copy: {src: web.yml, dest: /srv/a.yml}\n- docker_stack: {name: a, compose: [/srv/a.yml]}\n";
    for (path, text, expected) in [
        ("up.sh", "rsync -az -e 'ssh -i key' b.yml m1:a.yml\nssh m1 @A", "b.yml"),
        ("up.sh", "curl -o a.yml https://example.org/b.yml\n@A", "a.yml"),
        ("up.sh", "scp -P 2222 -i key b.yml m1:a.yml\nssh m1 @A", "b.yml"),
        ("up.sh", "scp -P 2222 a.yml m1:shop/\nssh m1 'cd shop && @A'", "a.yml"),
        ("roles/web/tasks/main.yml", play, "roles/web/files/web.yml"),
    ] {
        let stacks = deployed(&[(path, text), ("roles/web/files/web.yml", STACK)]);
        assert_eq!(stacks[0].stack.files, [expected], "{text}");
    }
}

#[test]
fn make_exports_the_variables_of_included_files() {
    for (file, text, export) in [
        ("release.mk", "VERSION := 2.7", "TAG := $(VERSION)"),
        ("release.mk", "TAG = 2.7", "TAG"),
        (".env", "TAG=2.7", "TAG"),
        (".env", "VERSION=2.7", "TAG := $(VERSION)"),
    ] {
        let make = format!("include {file}\nexport {export}\nup:\n\t@A\n");
        let stacks = deployed(&[("Makefile", &make), (file, text)]);
        let method = &stacks[0].facts.method;
        assert_eq!(
            method
                .variables
                .get("TAG")
                .cloned()
                .or_else(|| method.loaded_env_files.values["TAG"].1.value())
                .as_deref(),
            Some("2.7"),
            "{make}"
        );
    }
}

#[test]
fn reads_the_stacks_of_portainer_in_terraform() {
    let resource = |kind: &str| {
        format!(
            "resource \"portainer_stack\" \"main\" {{\n  env {{\n    name = \"TAG\"\n  }}\n  name = \"Shop\"\n  \
             deployment_type = \"{kind}\"\n  prune = true\n  stack_file_path = \"${{path.module}}/a.yml\"\n}}\n"
        )
    };
    let DiscoveredStack { stack, facts, .. } =
        deployed(&[("main.tf", &resource("swarm"))]).remove(0);
    assert_eq!((stack.name.as_deref(), stack.files[0].as_str()), (Some("shop"), "a.yml"));
    assert_eq!((facts.method.tool().name(), facts.method.flags.prune), ("portainer", Some(true)));
    assert!(deployed(&[("main.tf", &resource("standalone"))]).is_empty());
}

#[test]
fn finds_the_variables_that_do_not_reach_docker() {
    for (script, expected) in [
        ("TAG=1\n@A", true),
        (". ./live.env\n@A", true),
        ("export TAG=1\nsudo @A", true),
        ("TAG=1 sudo @A", true),
        ("TAG=1\nexport TAG\n@A", false),
        ("TAG=1\nTAG=$TAG @A", false),
        ("TAG=${TAG:-1}\n@A", false),
        ("TAG=1\nenv TAG=$TAG @A", false),
        // sudo-rs ignores `-E`.
        ("set -a; . ./live.env; set +a\nsudo -E @A", true),
        ("set -a; . ./live.env; set +a\nsudo --preserve-env=TAG @A", false),
        ("export TAG=1\nsudo TAG=$TAG @A", false),
        (". ./live.env\nexport $(cut -d= -f1 live.env)\n@A", false),
    ] {
        let stacks = deployed(&[("deploy.sh", script), ("live.env", "TAG=1\n")]);
        let lost = &stacks[0].facts.method.lost_variables;
        assert_eq!(lost.iter().any(|it| it.name == "TAG"), expected, "{script}");
    }
}

fn target(stack: &super::DiscoveredStack) -> Option<String> {
    let target = &stack.facts.routes[0].target;
    let parts = [
        ("environment", &target.environment),
        ("host", &target.host),
        ("context", &target.context),
    ];
    let parts =
        parts.into_iter().filter_map(|(kind, name)| Some(format!("{kind} {}", name.as_ref()?)));
    Some(parts.collect::<Vec<_>>().join(", ")).filter(|it| !it.is_empty())
}
