//! Selects the rules of a run with `--select` and `--ignore`.

use std::collections::BTreeSet;

use crate::cli::check::Arguments;
use crate::cli::error::Error;
use crate::cli::rules::unknown;
use crate::rules;
use crate::settings::Levels;

/// The rule that `--select` always includes, because no other rule can check invalid YAML.
const ALWAYS_SELECTED: &str = rules::id::YAML_SYNTAX;

/// The rules named by `--select` and `--ignore`. Former ids are resolved to the current ones.
#[derive(Debug)]
pub(super) struct RuleSelection {
    selected: Option<BTreeSet<&'static str>>,
    ignored: BTreeSet<&'static str>,
}

impl RuleSelection {
    /// Fails if a name is neither the id of a rule nor one of `policies`.
    pub(super) fn from_args(args: &Arguments, policies: &[&'static str]) -> Result<Self, Error> {
        let selected =
            (!args.select.is_empty()).then(|| resolve_ids(&args.select, policies)).transpose()?;
        let selected = selected.map(|it| it.into_iter().chain([ALWAYS_SELECTED]).collect());
        Ok(Self { selected, ignored: resolve_ids(&args.ignore, policies)? })
    }

    pub(super) fn apply(&self, levels: &mut Levels) {
        levels.choose(self.selected.as_ref(), &self.ignored);
    }
}

fn resolve_ids(
    names: &[String],
    policies: &[&'static str],
) -> Result<BTreeSet<&'static str>, Error> {
    let names = names.iter().map(|it| it.trim()).filter(|it| !it.is_empty() && !rules::is_gone(it));
    let policy = |name: &str| policies.iter().copied().find(|it| *it == name);
    names
        .map(|name| {
            let id = rules::find(name).map(|it| it.rule.id);
            id.or_else(|| policy(name)).ok_or_else(|| unknown(name))
        })
        .collect()
}
