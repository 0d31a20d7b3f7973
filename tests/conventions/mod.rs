//! Checks the conventions of the project. A failure says how to fix it.

mod known_releases;
mod plain_code;
mod visibility;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::fs;
use std::path::Path;
use std::time::{Duration, SystemTime};

use swarm_plan::testing;
use swarm_plan_core::value::day::Day;

use crate::support::{expect_file, files, read, root};

/// Returns the position of each module in a `lib.rs`, which lists them in the order of the data.
fn layers(lib: &str) -> BTreeMap<String, usize> {
    let text = read(&root().join(lib));
    let names = text.lines().filter_map(|it| it.trim_start_matches("pub ").strip_prefix("mod "));
    names.map(|it| it.trim_end_matches(';').to_owned()).zip(0..).collect()
}

#[test]
fn the_source_has_a_few_folders_that_say_what_belongs_in_them() {
    let entries = fs::read_dir(root().join("src")).unwrap().map(|it| it.unwrap().path());
    let (folders, mut others): (Vec<_>, Vec<_>) = entries.partition(|it| it.is_dir());
    others.sort();
    assert_eq!(others, ["src/build.rs", "src/lib.rs", "src/main.rs"].map(|it| root().join(it)));
    assert!(folders.len() <= 10, "{folders:?}");

    let architecture = read(&root().join("docs/architecture.md"));
    let of_main = folders.iter().map(|it| it.file_name().unwrap().display().to_string());
    let of_parts = ["lint", "project"].into_iter().flat_map(|part| {
        let layers = layers(&format!("src/{part}/lib.rs")).into_keys();
        layers.map(move |it| format!("{part}/{it}"))
    });
    for name in of_main.filter(|it| it != "lint" && it != "project").chain(of_parts) {
        assert!(
            architecture.contains(&format!("`{name}/`")),
            "describe src/{name} in docs/architecture.md"
        );
    }
}

/// Cargo keeps the order of the crates, and this test that of the folders in each.
#[test]
fn modules_use_only_modules_above_them() {
    let main = layers("src/lib.rs");
    let parts = ["core", "lint", "project"].map(|it| (it, layers(&format!("src/{it}/lib.rs"))));
    let [(_, core), (_, lint), _] = &parts;
    assert!(
        core["yaml"] < core["stack"]
            && lint["rules"] < lint["analysis"]
            && main["review"] < main["output"]
            && main["output"] < main["cli"]
    );

    for file in files("src") {
        let path = file.strip_prefix(root().join("src")).unwrap();
        let in_part =
            parts.iter().find_map(|(name, order)| Some((path.strip_prefix(name).ok()?, order)));
        let (path, order) = in_part.unwrap_or((path, &main));
        let own = path.iter().next().unwrap().to_str().unwrap().trim_end_matches(".rs");
        let Some(rank) = order.get(own) else { continue };
        let is_below_rules = path.starts_with("rules/framework");
        for (at, line) in read(&file).lines().enumerate() {
            let place = format!("{}:{}", path.display(), at + 1);
            let hidden = line.contains("crate::{") || line.contains("super::super");
            assert!(!hidden, "{place}: name modules as `crate::module`");
            for used in line.split("crate::").skip(1) {
                let is_shared = used.starts_with("rules::framework");
                let used = used.split(|c: char| !c.is_alphanumeric() && c != '_').next().unwrap();
                assert!(
                    !is_below_rules || used != "rules" || is_shared,
                    "{place}: this is below the rules"
                );
                let Some(other) = order.get(used) else {
                    panic!("{place}: import `{used}` by its folder, or from its crate")
                };
                assert!(
                    other <= rank,
                    "{place}: `{own}` uses `{used}`, which comes after it in lib.rs"
                );
            }
        }
    }
}

#[test]
fn steps_of_discovery_use_only_steps_before_them() {
    const STEPS: [&[&str]; 7] = [
        &["base"],
        &["reading"],
        &["interpreting", "script", "shell", "builds"],
        &["resolving"],
        &["choosing"],
        &["completing", "env_templates"],
        &["assembling", "label", "neighbors", "project", "local_env_files"],
    ];
    let step_of = |module: &str| STEPS.iter().position(|it| it.contains(&module));

    for file in files("src/project/repository/discovery") {
        let path = file.strip_prefix(root().join("src/project/repository/discovery")).unwrap();
        let own = path.iter().next().unwrap().to_str().unwrap().trim_end_matches(".rs");
        if matches!(own, "mod" | "tests") {
            continue;
        }
        let step = step_of(own).unwrap_or_else(|| panic!("add `{own}` to a step"));
        let text = read(&file);
        // A unit test can run all steps.
        let code = text.split("#[cfg(test)]\nmod tests").next().unwrap();
        for (at, line) in code.lines().enumerate() {
            let place = format!("{}:{}", path.display(), at + 1);
            for used in line.split("repository::discovery::").skip(1) {
                let used = used.split(|c: char| !c.is_alphanumeric() && c != '_').next().unwrap();
                // These two start the steps. Other names of `mod.rs` would hide the step that they come from.
                if matches!((own, used), ("project" | "local_env_files", "discover")) {
                    continue;
                }
                let Some(other) = step_of(used) else {
                    panic!("{place}: import each name by the folder of its step")
                };
                assert!(other <= step, "{place}: `{own}` uses `{used}`, which is a later step");
            }
        }
    }
}

#[test]
fn one_module_decides_whether_a_finding_is_new() {
    let mut deciding = files("src");
    deciding.retain(|file| read(file).contains(".age = "));
    assert_ne!(deciding.len(), 0);
    for file in deciding {
        assert!(
            file.starts_with(root().join("src/project/change/age")),
            "{} sets an age",
            file.display()
        );
    }
}

/// Rules state a level with `at_least` and `at_most`, and `decide` settles it. The other files only change a copy.
#[test]
fn few_modules_assign_a_severity() {
    let mut assigning = files_with(r"\.severity = ", &["finding.severity = level;"]);
    assigning.sort();
    let allowed = [
        "cli/check/fix.rs",
        "cli/verdicts/gate.rs",
        "lint/rules/framework/assumption.rs",
        "lint/rules/framework/finding/mod.rs",
        "lsp/diagnostics.rs",
        "project/deploy/report/baseline.rs",
    ];
    assert_eq!(assigning, allowed, "use `at_least` or `at_most`");
}

/// `src/lint/rules/list.rs` has every rule file and every row of the table of refusals.
#[test]
fn rules_are_listed_by_their_files() {
    let folder = root().join("src/lint/rules");
    let mut lines: Vec<(String, String)> = Vec::new();
    let mut groups: BTreeMap<String, String> = BTreeMap::new();
    for file in files("src/lint/rules").iter().filter(|it| read(it).contains("const RULE: Rule")) {
        let path = file.strip_prefix(&folder).unwrap().with_extension("");
        let names: Vec<_> = path.iter().map(|it| it.to_str().unwrap()).collect();
        let (kind, group, name) = match names[..] {
            [group, name] => ("entry", group, name),
            [group, name, "mod"] => ("folder", group, name),
            _ => panic!("{}: put it in its group", path.display()),
        };
        let id = name.replace('_', "-");
        lines.push((id.clone(), format!("{kind}!({group}::{name})")));
        groups.insert(id, group.to_owned());
    }
    for row in read(&folder.join("refusals/table.rs")).lines().filter(|it| it.starts_with("pub")) {
        let Some((name, _)) = row.split_once(" const ").and_then(|it| it.1.split_once(':')) else {
            continue;
        };
        lines.push((name.to_lowercase().replace('_', "-"), format!("refusal!({name})")));
    }
    lines.sort();
    let mut list = read(&folder.join("list.rs"));
    list.truncate(list.find("&[Rule] = &[\n").unwrap() + 13);
    for (_, line) in &lines {
        writeln!(list, "    {line},").unwrap();
    }
    list += "];\n";
    let is_compiled = list == read(&folder.join("list.rs"));
    expect_file("src/lint/rules/list.rs", &list);
    // `UPDATE=1` has just rewritten the list, so `testing::BUILT_IN` is out of date until the next build.
    if !is_compiled {
        return;
    }

    let listed: Vec<_> = testing::BUILT_IN.iter().map(|it| it.id).collect();
    let named: Vec<_> = lines.iter().map(|it| it.0.as_str()).collect();
    assert_eq!(listed, named, "a rule's id is the name of its file");
    for it in testing::BUILT_IN {
        let group = groups.get(it.id).map_or(it.group.word(), String::as_str);
        assert_eq!(
            group,
            it.group.word(),
            "{}: a rule belongs in the directory of its group",
            it.id
        );
    }
}

/// The files of `src/cli` have no import cycles. Code that two commands share belongs in a third file.
#[test]
fn no_commands_import_each_other() {
    let folder = root().join("src/cli");
    let name = |path: &Path| {
        let path = path.strip_prefix(&folder).unwrap().with_extension("");
        let path = path.to_string_lossy().replace('/', "::");
        path.trim_suffix("::mod").to_owned()
    };
    let texts: BTreeMap<String, String> = files("src/cli")
        .iter()
        .filter(|file| file.extension().is_some_and(|extension| extension == "rs"))
        .map(|it| (name(it), read(it)))
        .collect();
    // `crate::cli::a::b::c` and `crate::cli::a::{b, c}` import the longest prefix that is a file,
    // or else `mod.rs`.
    let imports = |own: &String, text: &str| -> BTreeSet<String> {
        let mut found = BTreeSet::new();
        for path in text.split("crate::cli::").skip(1) {
            let end = path.find([';', '(', ')', ' ', '<']).filter(|_| !path.starts_with('{'));
            let (head, items) =
                match path.split_once('{').filter(|it| it.0.len() < end.unwrap_or(99)) {
                    Some((head, rest)) => (head, rest.split('}').next().unwrap_or_default()),
                    None => (path[..end.unwrap_or(path.len())].trim_end_matches(';'), ""),
                };
            for item in items.split(',').map(str::trim) {
                let mut full = format!("{head}{item}");
                while !full.is_empty() && !texts.contains_key(&full) {
                    full = full.rsplit_once("::").map_or_default(|it| it.0.to_owned());
                }
                found.insert(if full.is_empty() { "mod".to_owned() } else { full });
            }
        }
        found.remove(own);
        found
    };
    let mut uses: BTreeMap<&String, BTreeSet<String>> =
        texts.iter().map(|(name, text)| (name, imports(name, text))).collect();
    assert!(uses.values().map(BTreeSet::len).sum::<usize>() > 50, "{uses:?}");
    // Remove files without remaining imports. Only cycles are left in the end.
    while let Some(free) = uses.iter().find(|it| it.1.is_empty()).map(|it| *it.0) {
        uses.remove(free);
        for it in uses.values_mut() {
            it.remove(free);
        }
    }
    assert!(uses.is_empty(), "these files of src/cli import each other: {uses:#?}");
}

/// Returns the source files whose code, without its tests, matches a pattern. Their paths start at `src`.
///
/// Each of the `examples` must match, and must still be in the source. Otherwise a rename would make the search find
/// nothing for ever.
fn files_with(pattern: &str, examples: &[&str]) -> Vec<String> {
    let pattern = regex::Regex::new(pattern).unwrap();
    let is_code = |file: &Path| {
        file.extension().is_some_and(|it| it == "rs")
            && !file.ends_with("tests.rs")
            && !file.starts_with(root().join("src/core"))
    };
    let code_of = |file: &Path| {
        let text = read(file);
        let lines = text.split("#[cfg(test)]\nmod").next().unwrap().lines();
        lines.filter(|it| !it.trim().starts_with("//")).collect::<String>()
    };
    let mut all = files("src");
    all.retain(|it| is_code(it));
    let all: Vec<_> = all.iter().map(|it| (it, code_of(it))).collect();

    for example in examples {
        assert!(pattern.is_match(example), "the pattern misses `{example}`");
        assert!(all.iter().any(|(_, code)| code.contains(example)), "`{example}` is outdated");
    }
    let matching = all.iter().filter(|(_, code)| pattern.is_match(code));
    let relative = matching.map(|(file, _)| file.strip_prefix(root().join("src")).unwrap());
    relative.map(|it| it.to_string_lossy().replace('\\', "/")).collect()
}

/// All commands give one answer, because they read one simulation.
#[test]
fn only_the_analysis_simulates() {
    let calls = r"\b(scheduler::schedule|plan::(plan|full|brief|after_deploys))\b[(,;]";
    let imports = r"use swarm_plan_core::(scheduler|plan)::\{[^}]*\b(schedule|plan|full|brief|after_deploys)[,}]";
    let mut found = files_with(&format!("{calls}|{imports}"), &["plan::after_deploys("]);
    // The library exports the planner, and doesn't call it.
    found.retain(|it| !it.starts_with("lint/analysis/") && it != "api/mod.rs");
    assert_eq!(found, [""; 0]);
}

/// Whether a file prints a report, or prepares the values of one.
fn is_for_reports(file: &str) -> bool {
    file.starts_with("output/") || file.starts_with("review/")
}

#[test]
fn reports_judge_nothing() {
    let examples = ["analysis::prepare(", " prepare(&mut", "analysis::judge(", "SwarmModel::new("];
    let mut found = files_with(r"(analysis::| )(prepare|judge)\(|\bSwarmModel::new\(", &examples);
    found.retain(|it| is_for_reports(it));
    assert_eq!(
        found, [""; 0],
        "judge in src/project/deploy or src/project/change, and pass the result on"
    );

    let judges = r"\b(judge_(for_report|rejected|unchanged)|compare_valid_parts)\b|\.judge\(";
    let weighs = r"\bweigh(_alone|_rejected)?\(";
    let examples = [
        "judge_for_report(",
        "judge_rejected(",
        "judge_unchanged(",
        "compare_valid_parts(",
        "deploys.judge(",
        ".weigh(",
        ".weigh_rejected(",
        "weigh_alone(",
    ];
    let mut found = files_with(&format!("{judges}|{weighs}"), &examples);
    found.retain(|it| it.starts_with("output/"));
    assert_eq!(found, [""; 0], "src/output only prints, so call this in src/review");

    // Rust can limit an item only to a module that contains it, so it cannot offer these to `cli` without offering them
    // to `output`.
    let reweighs = r"\.(with_effect|with_blame|joined_with)\(|\bVerdict::new\(|\bverdict::decide\b|\breview::verdict\b|\bid::[A-Z]";
    let examples =
        [".with_effect(", ".with_blame(", ".joined_with(", "Verdict::new(", "verdict::decide("];
    let mut found = files_with(reweighs, &examples);
    found.retain(|it| it.starts_with("output/"));
    assert_eq!(found, [""; 0], "weigh in src/review, and ask for the `RuleTopic` of a rule");
}

/// The values of a running swarm are private to `src/project/change`. A report must not read a swarm by itself either.
#[test]
fn reports_reach_no_running_value() {
    let examples = ["engine::read(", "RealSwarm::hiding(", "DeployedState::of_snapshot("];
    let mut found = files_with(r"engine::read\(|\bRealSwarm\b|::of_snapshot\(", &examples);
    found.retain(|it| is_for_reports(it));
    assert_eq!(found, [""; 0], "take the swarm from `change::reportable`");

    let mut found =
        files_with(r"\.revealed_for\(|\bjudge_after\(", &[".revealed_for(", "judge_after("]);
    found.retain(|it| !it.starts_with("project/change/"));
    assert_eq!(found, [""; 0], "call `judge_for_report`, which hides the running values");
}

/// Other code only compares a status, or matches on it.
#[test]
fn only_the_analysis_builds_a_status() {
    let variant = r"([^=!<>]= |=> |: |\{ +|[a-z]\(|return )(outcome::)?DeployStatus::(Works|Unknown|Risk|Fails) *[;,})]";
    let indirect = r"DeployStatus::(of_problem|REFUSED|default)\b";
    let examples = ["return DeployStatus::Fails;", "DeployStatus::of_problem("];
    let mut found = files_with(&format!("{variant}|{indirect}"), &examples);
    found.retain(|it| (is_for_reports(it) || it.starts_with("cli/")) && it != "review/verdict.rs");
    assert_eq!(found, [""; 0]);
}

/// A report or a command takes its verdict from `analysis::verdict`, and a finding its severity from its weight.
#[test]
fn reports_and_commands_decide_no_verdict() {
    let sign = r"(verdict|headline)\( *StatusSymbol::(Works|Unknown|Risk|Fails)";
    let weight = r"ProblemAssessment::(without_finding|in_deploy)\(";
    let severity = r"\{ Severity::Error \} else \{ Severity::Warning \}";
    let examples =
        ["ProblemAssessment::without_finding(", "{ Severity::Error } else { Severity::Warning }"];
    let mut found = files_with(&format!("{sign}|{weight}|{severity}"), &examples);
    found.retain(|it| is_for_reports(it) || it.starts_with("cli/"));
    assert_eq!(found, [""; 0]);

    // The results of these commands don't follow from a list of findings.
    let mut found = files_with(r"clean_if\(", &["Outcome::clean_if("]);
    found.sort();
    assert_eq!(
        found,
        [
            "cli/convert/mod.rs",
            "cli/lsp.rs",
            "cli/outcome.rs",
            "cli/ports.rs",
            "cli/verify.rs",
            "cli/watch/mod.rs"
        ]
    );
}

#[test]
fn every_source_file_has_a_module_comment() {
    for file in files("src")
        .iter()
        .filter(|file| file.extension().is_some_and(|extension| extension == "rs"))
    {
        let text = read(file);
        assert!(text.starts_with("//! "), "{}: begin with a `//!` sentence", file.display());
    }
}

/// Facts about images become outdated, so each table has the date and the source of its last check.
#[test]
fn tables_about_images_have_a_date() {
    // These files are not tables, or the file that reads them has the date.
    let others =
        ["mod.rs", "dockerfile.rs", "facts.rs", "product.rs", "version.rs", "end_of_life.rs"];
    let others = others.into_iter().chain([
        "agent.rs",
        "build.rs",
        "base.rs",
        "drives.rs",
        "layout.rs",
        "unauthenticated.rs",
        "program.rs",
        "quirks.rs",
        "settings.rs",
        "table.rs",
        "official.txt",
        "file_variables.tsv",
        "completions.rs",
        "traefik.rs",
        "upgrade.rs",
        "releases.rs",
    ]);
    // These are about releases, so they end at a `LastRead` in place of a date.
    let others = others.chain(["dump.rs", "traefik_keys.txt"]);
    let others: Vec<_> = others.map(|it| root().join("src/core/image").join(it)).collect();
    let half_a_year = Duration::from_hours(4320);
    let oldest = Day::at(SystemTime::UNIX_EPOCH.elapsed().unwrap().saturating_sub(half_a_year));
    for file in files("src") {
        let text = read(&file).replace("checked = \"", "Checked on ");
        let days = text.split("Checked on ").skip(1).map(|it| it[..10].parse::<Day>().unwrap());
        let days: Vec<_> = days.collect();
        let name = file.strip_prefix(root()).unwrap().display();
        let is_table = file.starts_with(root().join("src/core/image")) && !others.contains(&file);
        assert!(!is_table || !days.is_empty(), "{name}: say `Checked on 2026-12-24 against …`");
        // An old date only prints a reminder, so that the test does not start failing one day.
        for day in days.into_iter().filter(|it| *it < oldest) {
            println!("{name}: checked on {day}, look again");
        }
    }
}

/// Files that cannot read the address and the version from `Cargo.toml` have the same ones.
#[test]
fn addresses_and_versions_agree() {
    let (address, version) = (env!("CARGO_PKG_REPOSITORY"), env!("CARGO_PKG_VERSION"));
    let name = address.strip_prefix("https://github.com/").unwrap();
    for (file, expected) in [
        ("pyproject.toml", format!("\nversion = \"{version}\"\n")),
        (".gitlab/swarm-plan.yml", format!("swarm-plan=={version}\n")),
        (".gitlab/swarm-plan.yml", format!("--git {address} --tag v{version} ")),
        ("docs/ci.md", format!("repo: {address}\n    rev: v{version}\n")),
        ("docs/ci.md", format!("uses: {name}@v{version}\n")),
        ("docs/ci.md", format!("/{name}/v{version}/.gitlab/swarm-plan.yml\n")),
        ("docs/install.md", format!("cargo install --locked --git {address} swarm-plan")),
    ] {
        assert!(read(&root().join(file)).contains(&expected), "{file} lacks:\n{expected}");
    }
}

#[test]
fn all_builds_in_ci_use_one_version_of_rust() {
    let image = read(&root().join("Dockerfile"));
    let (version, _) = image.split_once("FROM rust:").unwrap().1.split_once('-').unwrap();
    for (file, expected) in [
        (".ci/gate.Dockerfile", format!("FROM rust:{version}-")),
        (".github/workflows/release.yml", format!("RUSTUP_TOOLCHAIN: \"{version}\"")),
        (".github/workflows/test.yml", format!("RUSTUP_TOOLCHAIN: \"{version}\"")),
    ] {
        assert!(read(&root().join(file)).contains(&expected), "{file} lacks:\n{expected}");
    }
}

#[test]
fn the_action_fetches_all_commits_that_are_searched() {
    let number_after = |file: &str, start: &str| -> usize {
        let text = read(&root().join(file));
        text.split_once(start).unwrap().1.split([';', '\n']).next().unwrap().parse().unwrap()
    };
    let searched =
        number_after("src/project/repository/disk/history.rs", "MAX_LOOK_BACK: usize = ");
    assert_eq!(number_after(".github/checkout.py", "DEPTH = "), searched + 2);
}

/// Contributors choose the folder for a new case from the README, so it must describe all of them.
#[test]
fn every_folder_of_cases_is_described() {
    let cases = root().join("tests/cases");
    let readme = read(&cases.join("README.md"));
    let is_case = |path: &Path| path.join("case.json").exists() || path.join("try.sh").exists();

    for file in files("tests/cases").iter().filter(|it| !it.starts_with(cases.join("support"))) {
        let case = file.ancestors().find(|it| is_case(it)).unwrap_or(file);
        let folder = case.parent().unwrap().strip_prefix(&cases).unwrap();
        let folder = folder.to_string_lossy().replace('\\', "/");
        if folder.is_empty() {
            let is_harness = ["main.rs", "README.md"].iter().any(|it| case.ends_with(it));
            assert!(is_harness, "{}: move it to the folder of its feature", case.display());
        } else {
            let is_described = readme.contains(&format!("`{folder}/`"));
            assert!(is_described, "describe `{folder}/` in tests/cases/README.md");
        }
    }
}
