//! `--select` and `--ignore`: the rules that one run is about.

use std::collections::BTreeSet;

use crate::cli::check::Arguments;
use crate::cli::error::Error;
use crate::cli::rules::unknown;
use crate::rules;
use crate::settings::Levels;

/// Of a text that cannot be read no rule knows anything, so this one always runs.
const ALWAYS: &str = "yaml-syntax";

/// The rules that the user named, by their ids of today.
#[derive(Debug)]
pub(super) struct Choice {
    selected: Option<BTreeSet<&'static str>>,
    ignored: BTreeSet<&'static str>,
}

impl Choice {
    /// Fails if a name is neither the id of a rule nor one of `policies`.
    pub(super) fn of(args: &Arguments, policies: &[&'static str]) -> Result<Self, Error> {
        let selected =
            (!args.select.is_empty()).then(|| ids(&args.select, policies)).transpose()?;
        let selected = selected.map(|it| it.into_iter().chain([ALWAYS]).collect());
        Ok(Self { selected, ignored: ids(&args.ignore, policies)? })
    }

    pub(super) fn apply(&self, levels: &mut Levels) {
        levels.choose(self.selected.as_ref(), &self.ignored);
    }
}

fn ids(names: &[String], policies: &[&'static str]) -> Result<BTreeSet<&'static str>, Error> {
    let names = names.iter().map(|it| it.trim()).filter(|it| !it.is_empty() && !rules::is_gone(it));
    let policy = |name: &str| policies.iter().copied().find(|it| *it == name);
    names
        .map(|it| {
            rules::find(it).map(|it| it.rule.id).or_else(|| policy(it)).ok_or_else(|| unknown(it))
        })
        .collect()
}
