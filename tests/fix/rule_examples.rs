//! Fixes every example of every rule page, and compares the result with what the manual promises.

use swarm_plan::testing;
use swarm_plan::testing::Safety;
use swarm_plan_core::stack::verdict;

use crate::rules::CHECKED_EXAMPLES;
use crate::support::{read, root};

/// Returns the "Automatic fix" cell of a rule's page.
fn promised_fix(rule: &str) -> String {
    let page = read(&root().join(format!("docs/rules/{rule}.md")));
    let row = page.lines().skip_while(|it| !it.ends_with("| Automatic fix |")).nth(2).unwrap();
    row.rsplit('|').nth(1).unwrap().trim().to_owned()
}

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_safe_fixes_keep_the_specs_and_pages_name_their_fixes() {
    let mut compared = 0;
    for entry in testing::BUILT_IN {
        for (example, checked) in &CHECKED_EXAMPLES[entry.id] {
            let name = format!("an example of {}:\n{}", entry.id, example.text);
            let case = example.case.clone().all_rules();
            // Fixes apply to the files, whatever was committed before.
            let of_files = case.command().map(|_| case.check_files());
            let before = &of_files.as_ref().unwrap_or(checked).analysis;
            let safe = case.fix(Safety::Safe);

            if verdict(&before.stack.problems).is_none() {
                assert_eq!(before.specs, safe.analysis.specs, "{name}");
                assert!(verdict(&safe.analysis.stack.problems).is_none(), "{name}");
                compared += safe.applied.len();
            }

            for applied in &safe.applied {
                assert_eq!(promised_fix(applied.rule), "Yes", "{} in {name}", applied.rule);
            }
            for finding in &before.diagnostics {
                let Some(fix) = &finding.fix else { continue };
                assert_ne!(promised_fix(finding.rule), "No", "{} in {name}", finding.rule);
                if finding.rule == entry.id && fix.safety == Safety::Safe {
                    let is_applied = safe.applied.iter().any(|it| it.rule == finding.rule);
                    assert!(is_applied, "the fix is not as safe as its rule claims in {name}");
                }
            }
        }
    }
    assert!(compared >= 10, "only {compared} fixes of accepted stacks");
}
