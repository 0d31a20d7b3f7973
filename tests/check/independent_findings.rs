//! Tests that an error in one part of a file does not hide findings about other parts.

use crate::support::{Case, Dice, Findings, Sweep, rule_fixtures};

/// Errors that are unrelated to the rest of a file: an extra service, or a line to append.
const FAULTS: [&str; 10] = [
    // Errors from the Docker CLI.
    "  unrelated-fault:\n    image: Example/API:2.0\n    \
     deploy: {resources: {limits: {memory: 64M}}}\n",
    "  unrelated-fault:\n    image: example/api:2.0\n    ports: [\"99999999:80\"]\n",
    "  unrelated-fault:\n    image: example/api:2.0\n    deploy: {replicas: many}\n",
    "  unrelated-fault:\n    image: example/api:2.0\n    networks: [unrelated-network]\n    \
     deploy: {resources: {limits: {memory: 64M}}}\n",
    // An error from the manager.
    "  unrelated-fault:\n    image: example/api:2.0\n    deploy: {resources: {limits: {memory: 1M}}}\n",
    // Invalid YAML.
    "  unrelated-fault:\n    image: \"example/api:2.0\n",
    "  unrelated-fault:\n    command: [serve, --port\n",
    "  unrelated-fault:\n    ima\n",
    "unrelated-fault: [\n",
    "  unrelated-fault\n",
];

/// The number of faults at the end of that list that are invalid YAML.
const INVALID_YAML: usize = 5;

/// Returns the rule id and marked source of each finding that is not about the inserted service.
fn other_findings(findings: &Findings) -> Vec<(String, String)> {
    let diagnostics = findings.analysis.diagnostics.iter();
    let mut found: Vec<_> = diagnostics
        .filter(|it| it.service.as_deref() != Some("unrelated-fault"))
        .map(|finding| {
            let text = &findings.sources.get(finding.span.source).text;
            let marked = &text[finding.span.range()];
            // In a file that cannot be parsed, the same conflict is its syntax error.
            let is_conflict = finding.rule == "yaml-syntax" && marked == "<<<<<<<";
            let rule = if is_conflict { "merge-conflict" } else { finding.rule };
            (rule.to_owned(), marked.to_owned())
        })
        .collect();
    found.sort();
    found
}

/// Inserts `fault` after the services if it is indented, and otherwise at the end of the file.
/// Returns `None` if the layout of the file does not allow that.
fn with_fault(text: &str, fault: &str) -> Option<String> {
    let start = text.find("services:\n  ")? + "services:\n".len();
    if !fault.starts_with(' ') {
        return text.ends_with('\n').then(|| format!("{text}{fault}"));
    }
    let lines = text[start..].split_inclusive('\n');
    let own = lines.take_while(|it| it.starts_with([' ', '#', '\n']));
    let end = start + own.map(str::len).sum::<usize>();
    let end = text[..end].trim_end().len() + 1;
    let is_block = text[start..].starts_with("  ") && !text[start..].starts_with("   ");
    (is_block && end <= text.len()).then(|| format!("{}{fault}{}", &text[..end], &text[end..]))
}

#[test]
fn an_unrelated_error_does_not_hide_findings() {
    let mut dice = Dice::new(7);
    let (mut tried, mut lost) = (0, Vec::new());
    let sweep = Sweep::one_in(8);
    for path in sweep.of(rule_fixtures()) {
        let case = Case::fixture(&path);
        let (name, text) = case.files[0].clone();
        let mut before = other_findings(&case.check());
        // The fault is in the base too. That was then never deployed, so no task has an old file.
        before.retain(|(rule, _)| rule != "mounted-config-changed");
        let fault = dice.of(&FAULTS);
        // A manual change is only known from a commit that can be parsed.
        if FAULTS[FAULTS.len() - INVALID_YAML..].contains(&fault) {
            before.retain(|(rule, _)| rule != "manual-change-overwritten");
        }
        let Some(changed) = with_fault(&text, fault) else { continue };
        let mut other = case.clone();
        other.put(&name, changed.into_bytes());
        let after = other_findings(&other.check());
        tried += 1;
        for finding in before.iter().filter(|it| !after.contains(it)) {
            lost.push(format!("{}: {} at {:?}, by\n{fault}", path.display(), finding.0, finding.1));
        }
    }
    assert!(tried > sweep.share(100), "only {tried} fixtures could be changed");
    assert!(lost.is_empty(), "{} of {tried}:\n{}", lost.len(), lost.join("\n"));
}
