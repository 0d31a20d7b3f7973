//! Rule groups on the command line: their members, and the overview that `rules` prints.

use std::collections::BTreeMap;
use std::io;

use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::rule::{Group, Rule};
use termcolor::WriteColor;

use crate::cli::terminal;
use crate::review::text::wrap_to;

const NEXT_STEPS: &str = "Run `swarm-plan rules WORD` to list a group, explain a rule, or search \
                          for a keyword. Use -v to list all rules.";

/// Returns the rules in the group with this name, or `None` if there is no such group.
pub(super) fn members(name: &str) -> Option<Vec<&'static Rule>> {
    let members: Vec<_> = rules::BUILT_IN.iter().filter(|it| it.group.word() == name).collect();
    (!members.is_empty()).then_some(members)
}

/// Returns the name of the group that `name` is probably a misspelling of.
pub(super) fn nearest(name: &str) -> Option<&'static str> {
    rules::near(name, sizes().into_keys().map(Group::word))
}

/// Prints one row for each group, followed by instructions for seeing individual rules.
pub(super) fn write_overview(width: usize, out: &mut dyn WriteColor) -> io::Result<()> {
    terminal::bold(out, "GROUP         RULES  TOPIC")?;
    writeln!(out)?;
    for (group, size) in sizes() {
        let start = format!("{:12}  {size:5}  ", group.word());
        writeln!(out, "{start}{}", wrap_to(topic(group), start.len(), start.len(), width))?;
    }
    writeln!(out, "\n{}", wrap_to(NEXT_STEPS, 0, 0, width))
}

/// Counts the rules in each group.
fn sizes() -> BTreeMap<Group, usize> {
    let mut sizes = BTreeMap::new();
    for group in rules::BUILT_IN.iter().map(|it| it.group) {
        *sizes.entry(group).or_default() += 1;
    }
    sizes
}

/// Describes what the rules in a group check.
fn topic(group: Group) -> &'static str {
    match group {
        Group::Yaml => "YAML syntax",
        Group::Compose => "Keys and values that Docker rejects or ignores",
        Group::Variables => "Environment variables and interpolation",
        Group::References => "Undefined and unused objects",
        Group::Swarm => "Settings and changes that the manager rejects",
        Group::Secrets => "Passwords, keys and Docker secrets",
        Group::Network => "Networks, ports, routes and connections",
        Group::Storage => "Volumes, mounts and data loss",
        Group::Rollout => "Updates, health checks and restarts",
        Group::Resources => "Memory, CPUs and logs",
        Group::Image => "Image references and tags",
        Group::Security => "Privileges and exposed services",
        Group::Inventory => "The nodes of the swarm",
        Group::Placement => "Task placement and capacity",
        Group::Suppressions => "Ignore comments",
        Group::Style => "Conventions and readability",
    }
}
