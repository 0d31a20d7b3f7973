//! Commands on whole repositories, as processes.

use std::fmt::Write;
use std::fs;
use std::process::Command;

use divan::Bencher;
use tempfile::TempDir;

use crate::mode::sized;

#[divan::bench(sample_count = 5, sample_size = 1)]
fn plan_50_stacks_on_100_nodes(bencher: Bencher) {
    let directory = tempfile::tempdir().unwrap();
    let (mut nodes, mut script) = ("nodes:\n".to_owned(), String::new());
    for node in 0..sized(100, 5) {
        let role = if node < 3 { "manager" } else { "worker" };
        writeln!(nodes, "  n{node}: {{role: {role}, cpus: 8, memory: 32GiB}}").unwrap();
    }
    let stacks: usize = sized(50, 2);
    for stack in 0..stacks {
        let mut text = "services:\n".to_owned();
        for service in 0..4 {
            writeln!(text, "  s{service}:\n    image: example/app-{stack}-{service}:1").unwrap();
            text += "    deploy: {replicas: 3, resources: {reservations: {memory: 512M}}}\n";
        }
        fs::write(directory.path().join(format!("stack{stack}.yml")), text).unwrap();
        writeln!(script, "docker stack deploy -c stack{stack}.yml stack{stack}").unwrap();
    }
    fs::write(directory.path().join("nodes.yml"), nodes).unwrap();
    fs::write(directory.path().join("deploy.sh"), script).unwrap();

    let verdict = format!("all {} tasks can run", stacks * 4 * 3);
    bencher.bench(|| {
        let mut plan = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
        let output = plan.arg("plan").current_dir(directory.path()).output().unwrap();
        let report = String::from_utf8_lossy(&output.stdout);
        assert!(report.contains(&verdict), "{report}");
    });
}

/// The ways in which the stacks of a repository relate to each other.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Shape {
    /// One script deploys all stacks to the nodes of an inventory.
    Swarm,
    /// All stacks publish the same port, as in a collection of templates.
    Conflicts,
    /// The stacks are deployed by hand, and a script raises the versions in all files.
    Updater,
    /// An unknown program gets each stack with its settings, and those of the first have changed too.
    Rendered,
}

const STACK: &str = "services:
  app:
    image: example/NAME:TAG
    environment: {DATABASE_URL: 'postgres://app@db/app', SMTP_HOST: app0_app}
    networks: [inner, proxy]
    ports: [PORTS]
    deploy:
      labels:
        - traefik.http.routers.NAME.rule=Host(`NAME.example.org`)
        - traefik.http.services.NAME.loadbalancer.server.port=8000
  db:
    image: postgres:17.2
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
    secrets: [db]
    networks: [inner]
    volumes: ['data:/var/lib/postgresql/data']
    deploy: {placement: {constraints: [node.hostname == NODE]}}
  cache:
    image: redis:7.4
    networks: [inner]
networks: {inner: {}, proxy: {external: true}}
volumes: {data: {}}
secrets: {db: {external: true, name: NAME_db}}
";

const DEPLOY: &str =
    "for name in app*; do docker stack deploy -c \"$name/stack.yml\" \"$name\"; done\n";
const UPDATER: &str = "for file in */stack.yml; do sed -i \"s|:$1|:$2|\" \"$file\"; done\n";
const RENDERER: &str = "for name in app*; do
    mold $name/sizes.txt $name/stack.yml
    docker stack deploy -c $name/stack.yml $name
done
";

/// The smallest number of stacks for which the inventory has a node, since there is one node for every 5 stacks.
const FEW_STACKS: usize = 5;

/// Commits stacks of 3 services, and then edits the first.
fn repository_with_one_edit(shape: Shape, stacks: usize) -> TempDir {
    let (directory, nodes) = (tempfile::tempdir().unwrap(), stacks / 5);
    let put = |path: &str, text: &str| {
        let path = directory.path().join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    };
    let write = |stack: usize, tag: &str| {
        let text = (STACK.replace("NAME", &format!("app{stack}")).replace("TAG", tag))
            .replace("NODE", &format!("n{}", stack % nodes))
            .replace("PORTS", if shape == Shape::Conflicts { "'8080:8000'" } else { "" });
        put(&format!("app{stack}/stack.yml"), &text);
        if shape == Shape::Rendered {
            put(&format!("app{stack}/sizes.txt"), tag);
        }
    };
    (0..stacks).for_each(|it| write(it, "1.0"));
    put(
        "run.sh",
        match shape {
            Shape::Updater => UPDATER,
            Shape::Rendered => RENDERER,
            Shape::Swarm | Shape::Conflicts => DEPLOY,
        },
    );
    if shape == Shape::Swarm {
        let mut text = "networks: {proxy: {subnet: 10.200.0.0/16}}\nnodes:\n".to_owned();
        for node in 0..nodes {
            let role = if node < 3 { "manager" } else { "worker" };
            writeln!(text, "  n{node}: {{role: {role}, cpus: 16, memory: 64GiB}}").unwrap();
        }
        put("nodes.yml", &text);
    }
    let commit = "git init -q && git add . && git -c user.name=a -c user.email=a@example.org commit -qm first";
    assert!(
        Command::new("sh").args(["-c", commit]).current_dir(&directory).status().unwrap().success()
    );
    write(0, "1.1");
    directory
}

fn bench_command(bencher: Bencher, Repository(shape, stacks): Repository, words: &str) {
    let directory = repository_with_one_edit(shape, stacks);
    bencher.bench(|| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
        let output = command.args(words.split(' ')).current_dir(&directory).output().unwrap();
        assert_eq!(output.status.code(), Some(i32::from(shape == Shape::Conflicts)));
    });
}

/// Each shape with its number of stacks.
#[derive(Clone, Copy, Debug)]
struct Repository(Shape, usize);

fn repositories() -> Vec<Repository> {
    let mut repositories = Vec::new();
    for shape in [Shape::Swarm, Shape::Conflicts, Shape::Updater, Shape::Rendered] {
        for stacks in sized(vec![200, 1000], vec![FEW_STACKS]) {
            repositories.push(Repository(shape, stacks));
        }
    }
    repositories
}

#[divan::bench(args = repositories(), sample_count = 5, sample_size = 1)]
fn many_stacks_check(bencher: Bencher, repository: Repository) {
    bench_command(bencher, repository, "check");
}

#[divan::bench(args = repositories(), sample_count = 5, sample_size = 1)]
fn many_stacks_hook(bencher: Bencher, repository: Repository) {
    bench_command(bencher, repository, "check --changed app0/stack.yml");
}

#[divan::bench(args = repositories(), sample_count = 5, sample_size = 1)]
fn many_stacks_diff(bencher: Bencher, repository: Repository) {
    bench_command(bencher, repository, "diff --git HEAD");
}

/// `diff` should take at most three times as long as the hook, whether the specs of all stacks change or only a comment.
#[divan::bench(args = [
    ("check --new", "s/:1.0$/:1.1/"), ("diff --git HEAD", "s/:1.0$/:1.1/"),
    ("check --new", "1i# edited"), ("diff --git HEAD", "1i# edited"),
], sample_count = 3, sample_size = 1)]
fn all_of_300_stacks_edited(bencher: Bencher, (words, edit): (&str, &str)) {
    let directory = repository_with_one_edit(Shape::Swarm, sized(300, FEW_STACKS));
    let script = format!("sed -i '{edit}' */stack.yml");
    assert!(
        Command::new("sh")
            .args(["-c", &script])
            .current_dir(&directory)
            .status()
            .unwrap()
            .success()
    );
    bencher.bench(|| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
        assert!(
            command
                .args(words.split(' '))
                .current_dir(&directory)
                .output()
                .unwrap()
                .status
                .success()
        );
    });
}

/// All stacks load one env file, which has a password for each.
#[divan::bench(args = sized(vec![50, 200], vec![FEW_STACKS]), sample_count = 3, sample_size = 1)]
fn diff_with_passwords_in_one_env_file(bencher: Bencher, stacks: usize) {
    let directory = repository_with_one_edit(Shape::Swarm, stacks);
    let script = r#"set -e
        for name in app*; do
            echo "${name}_PASSWORD=Harbor17x$name" >> live.env
            sed -i "s/SMTP_HOST/SMTP_PASSWORD: '\${${name}_PASSWORD}', &/" $name/stack.yml
        done
        sed -i '1i set -a; . ./live.env' run.sh
        git add . && git -c user.name=a -c user.email=a@example.org commit -qm passwords
        sed -i 's/:1.0$/:1.1/' */stack.yml"#;
    let prepared = Command::new("sh").args(["-c", script]).current_dir(&directory).status();
    assert!(prepared.unwrap().success());

    bencher.bench(|| {
        let mut diff = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
        diff.args(["diff", "--git", "HEAD"]).current_dir(&directory);
        assert!(diff.output().unwrap().status.success());
    });
}

/// Each service calls the one before it, so that the first affects all others.
#[divan::bench(args = sized(vec![200_usize, 1000], vec![5]), sample_count = 5, sample_size = 1)]
fn page_of_services_that_call_each_other(bencher: Bencher, services: usize) {
    let (directory, mut text) = (tempfile::tempdir().unwrap(), "services:\n".to_owned());
    for at in 0..services {
        writeln!(text, "  s{at}:\n    image: example/app:1").unwrap();
        writeln!(text, "    environment: {{API_URL: 'http://s{}:80'}}", at.saturating_sub(1))
            .unwrap();
    }
    fs::write(directory.path().join("stack.yml"), text).unwrap();
    bencher.bench(|| {
        let mut plan = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
        plan.args(["plan", "stack.yml", "--format", "html"]).current_dir(&directory);
        assert!(plan.output().unwrap().status.success());
    });
}

/// A stack whose services each mount a file that a config can replace, so that each has a finding with a fix.
fn stack_with_mounted_files(count: usize) -> TempDir {
    let directory = tempfile::tempdir().unwrap();
    let mut text = "services:\n".to_owned();
    for index in 0..count {
        fs::write(directory.path().join(format!("app{index}.conf")), "level = 1\n").unwrap();
        writeln!(text, "  app{index}:\n    image: example/app:1\n    volumes:").unwrap();
        writeln!(text, "      - ./app{index}.conf:/etc/app{index}.conf:ro").unwrap();
    }
    fs::write(directory.path().join("stack.yml"), text).unwrap();
    fs::write(directory.path().join("nodes.yml"), "nodes:\n  m1: {role: manager}\n  w1: {}\n")
        .unwrap();
    fs::write(directory.path().join("deploy.sh"), "docker stack deploy -c stack.yml shop\n")
        .unwrap();

    // Only a file that Git has can become a config.
    let commit = "git init -q && git add . && git -c user.name=a -c user.email=a@example.org commit -qm first";
    assert!(
        Command::new("sh").args(["-c", commit]).current_dir(&directory).status().unwrap().success()
    );
    directory
}

#[divan::bench(args = [100, 1000], sample_count = 3, sample_size = 1)]
fn fix_mounted_files(bencher: Bencher, count: usize) {
    let count = sized(count, 3);
    let directory = stack_with_mounted_files(count);
    bencher.bench(|| {
        let mut check = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
        check.args(["check", "--fix", "--unsafe-fixes", "--diff"]).current_dir(directory.path());
        let patch = String::from_utf8(check.output().unwrap().stdout).unwrap();
        assert_eq!(patch.matches("+    configs:").count(), count, "{patch}");
    });
}

/// Two stacks share a file whose services each have a password, so that every fix is withheld.
#[divan::bench(args = [5, 50, 500], sample_count = 3, sample_size = 1)]
fn withhold_fixes(bencher: Bencher, count: usize) {
    let count = sized(count, 3);
    let directory = tempfile::tempdir().unwrap();
    let mut text = "services:\n".to_owned();
    for index in 0..count {
        writeln!(text, "  db{index}:\n    image: postgres:17\n    environment:").unwrap();
        writeln!(text, "      POSTGRES_PASSWORD: Hq4-zLm82TxB{index}").unwrap();
    }
    fs::write(directory.path().join("stack.yml"), text).unwrap();
    let script = "docker stack deploy -c stack.yml live\ndocker stack deploy -c stack.yml trial\n";
    fs::write(directory.path().join("deploy.sh"), script).unwrap();

    bencher.bench(|| {
        let mut check = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
        check.args(["check", "--fix", "--unsafe-fixes", "--format", "json"]);
        let output = check.current_dir(directory.path()).output().unwrap();
        let report = String::from_utf8(output.stdout).unwrap();
        assert_eq!(report.matches("would get the secret").count(), count, "{report}");
    });
}
