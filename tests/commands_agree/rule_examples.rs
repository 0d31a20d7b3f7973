//! Runs the bad example and the fixture of every rule through `check`, `plan` and `diff`, and compares their signs with what the
//! findings stop.

use std::fmt::Write;

use serde_json::Value;
use swarm_plan::testing;

use crate::support::{Case, Repository, Sweep, examples, repository, rule_fixtures, verdict};

/// Returns a repository whose last commit has the earlier version of the stack, if there is one.
fn checkout(case: &Case) -> Repository {
    let old = case.old.iter().map(|it| ("stack.yml", it.as_str()));
    let mut folder = repository(&old.chain([("README", "shop")]).collect::<Vec<_>>());
    let files: Vec<_> = case.files.iter().map(|it| format!("-c {}", it.0)).collect();
    let name = case.name.as_deref().unwrap_or("shop");
    let mut script = format!("docker stack deploy {} {name}\n", files.join(" "));
    if let Some(blog) = &case.blog {
        folder.write("blog.yml", blog);
        script += "docker stack deploy -c blog.yml blog\n";
    }
    folder.write("deploy.sh", script);
    folder.write("swarm-plan.toml", &case.settings);
    case.nodes.iter().for_each(|it| folder.write("nodes.yml", it));
    case.files.iter().for_each(|(name, text)| folder.write(name, text));
    for (path, content) in &case.beside {
        if let Some(name) = path.to_str().and_then(|it| it.strip_prefix("/stack/"))
            && !name.starts_with("HEAD/")
        {
            folder.write(name, content);
        }
    }
    case.environment.iter().for_each(|(name, value)| folder.set(name, value));
    folder
}

/// Returns the sign of a command, or `None` if it cannot use its input.
fn sign(folder: &Repository, command: &str) -> Option<char> {
    let output = folder.run(command);
    let first = verdict(&output.out).chars().next().filter(|it| "✓!".contains(*it));
    (output.code < 2).then(|| first.unwrap_or('✗'))
}

#[test]
fn signs_agree_with_what_each_rule_stops() {
    let (mut wrong, mut stopping) = (String::new(), 0);
    let sweep = Sweep::one_in(24);
    let of_pages = sweep.of(testing::BUILT_IN).map(|entry| {
        let example = examples(&entry.documentation()).into_iter().find(|it| !it.is_good).unwrap();
        (entry.id.to_owned(), example.case)
    });
    let of_fixtures =
        sweep.of(rule_fixtures()).map(|it| (it.display().to_string(), Case::fixture(&it)));
    for (id, case) in of_pages.chain(of_fixtures) {
        let folder = checkout(&case);
        let Ok(report) = serde_json::from_str::<Value>(&folder.run("check --format json").out)
        else {
            continue;
        };
        let findings = report["findings"].as_array().unwrap();
        let has = |test: &dyn Fn(&Value) -> bool, level: &str| {
            findings.iter().any(|it| test(it) && it["severity"] == level)
        };
        let stops = |it: &Value| it["stops"] != "nothing";
        let allowed = match (has(&stops, "error"), has(&stops, "warning"), has(&|_| true, "error"))
        {
            (true, ..) => "✗",
            (false, true, true) => "!✗",
            (false, true, false) => "!",
            (false, false, true) => "✓!✗",
            (false, false, false) => "✓!",
        };
        stopping += usize::from(!allowed.contains('✓'));
        // What follows from an earlier version is not known to `check`.
        let commands = if case.old.is_some() { &["plan"][..] } else { &["plan", "diff HEAD"] };
        for command in commands {
            // Without a change, `diff` only objects to a deploy that fails.
            let is_excused = |sign| *command != "plan" && sign == '✓' && allowed != "✗";
            let is_wrong = |sign: &char| !allowed.contains(*sign) && !is_excused(*sign);
            if let Some(sign) = sign(&folder, command).filter(is_wrong) {
                writeln!(wrong, "{id}: `{command}` gives {sign}, not one of {allowed}").unwrap();
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
    assert!(stopping > sweep.share(100), "{stopping}");
}
