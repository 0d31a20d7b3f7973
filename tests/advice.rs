//! Following our advice does no harm, unless the advice names it.

use std::path::Path;
use std::sync::LazyLock;

use regex::Regex;
use serde_json::Value;
use swarm_plan::testing;

use crate::support::{Case, Sweep, examples, files, read, repository};

/// Commands and phrases that remove, restart or move something.
static DESTRUCTIVE: LazyLock<Regex> = LazyLock::new(|| {
    let patterns = [
        r"(service|stack|volume|network|node|secret|config) rm\b",
        r"with `--prune|(system|volume|network|container) prune|--force|service (rollback|scale)|--\w+-rm\b",
        r"\b(promote|demote|drain the) |availability[= ](drain|pause)|swarm leave|restart Docker",
        r"(remove|delete) (the |its )?(old |other )?(service|stack|volume)\b|remove the port[^ ]|remove (`ports`|it from each)",
        r"run 1 replica|(mount|use) a (named|new|local) volume|the constraint `node\.role",
        r"(remove|restart)_service\(",
        r"(so|then) remove\b|stop (it|the container),|create the (swarm|network again)",
    ];
    Regex::new(&format!("(?i){}", patterns.join("|"))).unwrap()
});

/// Returns the destructive words in the source of a rule whose statement does not ask a `SuggestedAction` for their cost.
fn unchecked_advice(source: &str) -> Vec<String> {
    // A message, a note or a summary describes a fault, and may name the command that has caused it.
    static DESCRIPTION: LazyLock<Regex> = LazyLock::new(|| {
        Regex::new(r#"(?m)^\s*//.*|"[A-Z][^"]*\."|(summary: |message =|\.report\()[^";]*"[^"]*""#)
            .unwrap()
    });
    let code = DESCRIPTION.replace_all(source.split("#[cfg(test)]").next().unwrap(), "");
    let plain = code.split(";\n").filter(|it| {
        ![".sentence_with_caveats(", ".help_with_caveats(", ".if_harmless("]
            .iter()
            .any(|call| it.contains(call))
    });
    plain.filter_map(|it| DESTRUCTIVE.find(it)).map(|it| it.as_str().to_owned()).collect()
}

#[test]
fn plain_help_is_never_destructive() {
    assert_eq!(
        unchecked_advice(r#"context.report(at, "old").help("run `docker volume rm data`");"#),
        ["volume rm"]
    );
    let mut wrong = Vec::new();
    let sources = [files("src/lint/behavior"), files("src/lint/rules")].concat();
    for path in
        sources.iter().filter(|path| path.extension().is_some_and(|extension| extension == "rs"))
    {
        if !path.parent().unwrap().ends_with("rules/advice") {
            wrong.extend(
                unchecked_advice(&read(path)).iter().map(|it| format!("{}: {it}", path.display())),
            );
        }
    }
    assert!(
        wrong.is_empty(),
        "print these through a `SuggestedAction` of src/lint/rules/advice: {wrong:#?}"
    );
}

#[test]
fn reports_ask_for_the_cost_of_destructive_commands() {
    let command = Regex::new(r#"Command::((remove|restart)_service|docker\([^"]*"(\w+ rm|service (rollback|scale|update)|node update))"#).unwrap();
    let asks = Regex::new(r"\.(sentence_with_caveats|if_harmless|losses)\(").unwrap();
    let sources = [
        "src/lint/analysis",
        "src/cli",
        "src/project/deploy",
        "src/lsp",
        "src/output",
        "src/review",
    ]
    .into_iter()
    .flat_map(files);
    let printing: Vec<_> = sources
        .filter(|path| {
            path.extension().is_some_and(|extension| extension == "rs")
                && command.is_match(&read(path))
        })
        .collect();
    assert!(printing.len() > 8, "{printing:?}");
    for path in printing {
        assert!(
            asks.is_match(&read(&path)),
            "{} needs a `SuggestedAction` of src/lint/rules/advice",
            path.display()
        );
    }
}

#[test]
fn destructive_remedies_of_explain_name_their_cost() {
    let mut count = 0;
    for path in files("src/output/explain")
        .iter()
        .filter(|path| path.extension().is_some_and(|extension| extension == "toml"))
    {
        let table: toml::Table = read(path).parse().unwrap();
        for entry in table["error"].as_array().unwrap() {
            let remedy = entry["do"].as_str().unwrap();
            if DESTRUCTIVE.is_match(remedy) {
                let cost = entry.get("cost").unwrap_or_else(|| panic!("add a `cost` to: {remedy}"));
                let explained =
                    swarm_plan::explain::explain(entry["examples"][0].as_str().unwrap());
                assert!(
                    explained.iter().any(|it| it.todo.ends_with(cost.as_str().unwrap())),
                    "{remedy}"
                );
                count += 1;
            }
        }
    }
    assert!(count > 10, "{count}");
}

/// The rules that a repair may trigger, each with the words by which a help announces that.
const ANNOUNCEMENTS: &[(&str, &[&str])] = &[
    ("data-left-behind", &["copy the data", "dump the data", "migrate it", "save the data"]),
    ("service-mode-changed", &["has to be removed"]),
    ("orphaned-service", &["keeps running", "keep running", "stays in the swarm", "service rm"]),
    ("config-content-changed", &["new name"]),
    ("network-change-ignored", &["new name"]),
    ("volume-options-frozen", &["new name"]),
    ("secret-content-changed", &["new name"]),
    ("secret-file-tracked", &["out of Git"]),
    ("first-start-variable-changed", &["keeps the old value"]),
    ("route-removed", &["remove the router"]),
    ("stack-removed-before-deploy", &["stops all its services"]),
    ("traefik-name-unconfirmed", &["check its name"]),
];

/// Returns the files of a repository that deploys an example, by their names.
fn tree(case: &Case) -> Vec<(String, String)> {
    let options: String = case.files.iter().map(|(name, _)| format!("-c {name} ")).collect();
    let exports: String =
        case.environment.iter().map(|(name, value)| format!("export {name}='{value}'\n")).collect();
    let mut script = format!(
        "{exports}docker stack deploy {options}'{}'\n",
        case.name.as_deref().unwrap_or("shop")
    );
    let mut tree = case.files.clone();
    if let Some(blog) = &case.blog {
        script.insert_str(0, "docker stack deploy -c blog.yml blog\n");
        tree.push(("blog.yml".to_owned(), blog.clone()));
    }
    tree.push(("deploy.sh".to_owned(), script));
    tree.push(("swarm-plan.toml".to_owned(), case.settings.clone()));
    tree.extend(case.nodes.clone().map(|it| ("nodes.yml".to_owned(), it)));
    let name = |path: &Path| path.strip_prefix("/stack").unwrap().display().to_string();
    tree.extend(case.sizes.iter().map(|(path, size)| (name(path), "#".repeat(*size as usize))));
    tree.extend(
        case.beside
            .iter()
            .map(|(path, bytes)| (name(path), String::from_utf8_lossy(bytes).into_owned())),
    );
    tree
}

/// Commits the bad example, and returns the errors and warnings that `diff` reports as new for the good one. If the
/// fault is a change itself, the repair starts from the version before it.
fn added_by_repair(bad: &Case, good: &Case) -> Vec<Value> {
    let mut before = tree(bad);
    let older: Vec<_> = before
        .iter()
        .filter_map(|(name, text)| {
            Some((
                name.strip_prefix("old/").or_else(|| name.strip_prefix("HEAD/"))?.to_owned(),
                text.clone(),
            ))
        })
        .collect();
    before.extend(older);
    before.extend(bad.old.clone().map(|it| ("stack.yml".to_owned(), it)));
    let is_current = |name: &str| !name.starts_with("HEAD/");
    let before: Vec<_> = before
        .iter()
        .filter(|(name, _)| is_current(name))
        .map(|(name, text)| (name.as_str(), text.as_str()))
        .collect();
    let repository = repository(&before);
    for (name, text) in tree(good).into_iter().filter(|(name, _)| is_current(name)) {
        repository.write(&name, text);
    }
    let output = repository.run("diff --git HEAD --format json");
    let Ok(report) = serde_json::from_str(&output.out) else { return vec![output.err.into()] };
    new_findings(&report)
}

fn new_findings(report: &Value) -> Vec<Value> {
    match report {
        Value::Object(fields) if fields.contains_key("rule") && fields.contains_key("severity") => {
            let is_grave = report["severity"] == "error" || report["severity"] == "warning";
            if is_grave && report["new"] != false { vec![report.clone()] } else { Vec::new() }
        }
        Value::Object(fields) => fields.values().flat_map(new_findings).collect(),
        Value::Array(items) => items.iter().flat_map(new_findings).collect(),
        _ => Vec::new(),
    }
}

#[test]
fn a_repair_adds_only_what_its_help_announces() {
    let (mut wrong, mut announced) = (Vec::new(), 0);
    let sweep = Sweep::one_in(8);
    for entry in sweep.of(testing::BUILT_IN) {
        let (id, examples) = (entry.id, examples(&entry.documentation()));
        let (good, bad): (Vec<_>, Vec<_>) = examples.iter().partition(|it| it.is_good);
        for good in good {
            // A page can show several faults before their repairs.
            let likeness = |text: &str| strsim::sorensen_dice(text, &good.text);
            let bad = bad
                .iter()
                .max_by(|one, other| likeness(&one.text).total_cmp(&likeness(&other.text)))
                .unwrap();
            // The good example also has the files of the other faults.
            let mut before = good.case.clone();
            match &bad.file {
                Some(file) if bad.file == good.file => {
                    before.put(file, bad.text.clone().into_bytes());
                }
                _ => before = bad.case.clone(),
            }
            for added in added_by_repair(&before, &good.case) {
                let findings = bad.case.clone().all_rules().check().analysis.diagnostics;
                // `diff` also lists the old findings that a deploy triggers.
                if findings.iter().any(|it| {
                    it.rule != id
                        && added["rule"] == it.rule
                        && added["service"].as_str() == it.service.as_deref()
                }) {
                    continue;
                }
                let help: String = findings
                    .into_iter()
                    .filter(|it| it.rule == id)
                    .flat_map(|it| it.help_text().into_iter().chain(it.note_texts()))
                    .collect();
                let mut words = ANNOUNCEMENTS
                    .iter()
                    .filter(|(rule, _)| added["rule"] == *rule)
                    .flat_map(|(_, words)| *words);
                if words.any(|it| help.contains(it)) {
                    announced += 1;
                } else {
                    wrong.push(format!(
                        "{id} ({help}) adds {}: {}",
                        added["rule"],
                        added.get("message").unwrap_or(&added)
                    ));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(announced >= sweep.share(16), "`diff` reports only {announced} announced findings");
}
