//! Selects the rules of a run with `--select`, `--ignore` and `--preset`.

use std::collections::BTreeSet;

use clap::Args;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::rule::Preset;
use swarm_plan_project::deploy::StackDeploy;

use crate::cli::error::Error;
use crate::cli::rule_groups;
use crate::cli::rules::unknown;

/// The rule that `--select` always includes, because no other rule can check invalid YAML.
const ALWAYS_SELECTED: &str = rules::id::YAML_SYNTAX;

/// The options that select rules.
#[derive(Clone, Debug, Args)]
pub(super) struct RuleOptions {
    /// Run only these rules or rule groups, even if the settings disable them
    #[arg(long, value_name = "RULE", value_delimiter = ',')]
    pub select: Vec<String>,
    /// Disable these rules or rule groups
    #[arg(long, value_name = "RULE", value_delimiter = ',')]
    pub ignore: Vec<String>,
    /// Set of rules to enable. The settings can override individual rules
    #[arg(long, value_name = "PRESET")]
    pub preset: Option<Preset>,
}

impl RuleOptions {
    /// Applies the options to each deploy. Former ids are resolved to the current ones.
    ///
    /// # Errors
    ///
    /// If a name is not a rule, a policy or a rule group.
    pub(super) fn apply(&self, deploys: &mut [StackDeploy]) -> Result<(), Error> {
        let policies: Vec<_> =
            deploys.iter().flat_map(|it| it.options.levels.policy_ids()).collect();
        self.apply_with(deploys, &policies)
    }

    /// Applies `--select`, `--ignore` and `--preset` to each deploy. `policies` are the IDs of the team's own rules,
    /// which the options can name too. Fails if a name is unknown.
    pub(super) fn apply_with(
        &self,
        deploys: &mut [StackDeploy],
        policies: &[&'static str],
    ) -> Result<(), Error> {
        let mut selected = None;
        if !self.select.is_empty() {
            let mut ids = resolve_ids(&self.select, policies, |_| true)?;
            // Invalid YAML is always reported, because no other rule can check such a file.
            ids.insert(ALWAYS_SELECTED);
            selected = Some(ids);
        }
        // Errors from Docker itself cannot be disabled, and each attempt would print a warning, so a group omits them.
        let can_be_disabled = |id: &str| !rules::is_refusal(id, Severity::Error);
        let ignored = resolve_ids(&self.ignore, policies, can_be_disabled)?;

        // This rule warns if the user selects one environment, but is connected to the swarm of another. No result can
        // be trusted then, so it must be ignored by its own ID, and not just through its group.
        let wrong_swarm = rules::id::DEPLOY_DESTINATION_CHANGED;
        let mut ignored_on_wrong_swarm = ignored.clone();
        ignored_on_wrong_swarm
            .retain(|id| *id != wrong_swarm || self.ignore.iter().any(|it| it == id));

        for deploy in deploys {
            let ignored =
                if deploy.swarm.wrong_swarm.is_some() { &ignored_on_wrong_swarm } else { &ignored };
            let levels = &mut deploy.options.levels;
            levels.preset = self.preset.unwrap_or(levels.preset);
            levels.choose(selected.as_ref(), ignored);
        }
        Ok(())
    }
}

/// Converts the `names` in `--select` or `--ignore` to rule IDs. A name is a built-in rule, one of the team's own rules
/// in `policies`, or a group, which stands for those of its rules that pass `include_member`.
fn resolve_ids(
    names: &[String],
    policies: &[&'static str],
    include_member: impl Fn(&str) -> bool,
) -> Result<BTreeSet<&'static str>, Error> {
    // The ID of a removed rule is accepted, and stands for no rule.
    let names = names.iter().map(|it| it.trim()).filter(|it| !it.is_empty() && !rules::is_gone(it));
    let policy = |name: &str| policies.iter().copied().find(|it| *it == name);

    let mut ids = BTreeSet::new();
    for name in names {
        if let Some(id) = rules::lookup(name).map(|it| it.id).or_else(|| policy(name)) {
            ids.insert(id);
        } else {
            let members = rule_groups::members(name).ok_or_else(|| unknown(name))?;
            ids.extend(members.iter().map(|it| it.id).filter(|id| include_member(id)));
        }
    }
    Ok(ids)
}
