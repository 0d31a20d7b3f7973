//! The help of a finding: a list of options, each with its own condition and costs.

use std::fmt;

/// How to resolve a finding. A string converts to one option without a condition or a cost.
///
/// For example, a published database can have these two options:
///
/// ```text
/// set a password                                    harmless, so it comes first
/// or remove the port; that will cut off `web`       the cost stays with the option that has it
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Help {
    options: Vec<HelpOption>,
    /// Further actions that are needed whichever option is chosen.
    last_steps: Vec<String>,
    /// The texts of the costs that only a service which is already deployed has.
    costs_if_deployed: Vec<String>,
}

/// One way to resolve a finding.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct HelpOption {
    /// A clause that says when it applies, such as `you need access from outside`.
    condition: Option<String>,
    action: String,
    costs: Vec<(CostRole, String)>,
}

/// Where a help shows a cost of one of its options.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CostRole {
    /// It says what the action leads to, on the same line.
    Consequence,
    /// It is a further action, on a line of its own.
    Step,
    /// It prevents a loss of data. Reports show it as a note, so it must be a sentence that makes sense on its own.
    DataCaveat,
}

impl Help {
    /// Adds the options of `other` as alternatives.
    pub(crate) fn or(mut self, other: impl Into<Self>) -> Self {
        let other = other.into();
        self.options.extend(other.options);
        self.last_steps.extend(other.last_steps);
        self.costs_if_deployed.extend(other.costs_if_deployed);
        self
    }

    /// Adds an alternative, unless it is `None` because it is known not to apply.
    pub(crate) fn or_maybe(self, other: Option<impl Into<Self>>) -> Self {
        other.into_iter().fold(self, Self::or)
    }

    /// Limits the options to a `condition` that only the user can judge. It follows the word "if".
    pub(crate) fn provided(mut self, condition: &str) -> Self {
        for option in &mut self.options {
            option.condition = Some(condition.to_owned());
        }
        self
    }

    /// Adds a cost to each option that the help has so far.
    pub(crate) fn with_cost(mut self, role: CostRole, text: &str) -> Self {
        for option in &mut self.options {
            option.costs.push((role, text.to_owned()));
        }
        self
    }

    /// Like [`Self::with_cost`], for a cost that a service only has once it is deployed.
    pub(crate) fn with_cost_if_deployed(mut self, role: CostRole, text: &str) -> Self {
        self.costs_if_deployed.push(text.to_owned());
        self.with_cost(role, text)
    }

    /// Returns the help for a service that is not deployed yet, if that differs.
    pub(super) fn before_first_deploy(&self) -> Option<Self> {
        if self.costs_if_deployed.is_empty() {
            return None;
        }
        let mut help = self.clone();
        for option in &mut help.options {
            option.costs.retain(|(_, text)| !self.costs_if_deployed.contains(text));
        }
        Some(help)
    }

    /// Adds a warning that protects data.
    pub(crate) fn with_caveat(self, sentence: impl Into<String>) -> Self {
        self.with_cost(CostRole::DataCaveat, &sentence.into())
    }

    /// Adds an action that follows all options.
    pub(crate) fn then(mut self, step: impl Into<String>) -> Self {
        self.last_steps.push(step.into());
        self
    }

    /// Returns the warnings that protect data, each once.
    pub(super) fn caveats(&self) -> Vec<&str> {
        let mut caveats = Vec::new();
        for caveat in self.options.iter().flat_map(|it| it.costs(CostRole::DataCaveat)) {
            if !caveats.contains(&caveat) {
                caveats.push(caveat);
            }
        }
        caveats
    }

    /// Returns the further steps that every option needs.
    pub(super) fn common_steps(&self) -> Vec<String> {
        let steps = self.options.first().into_iter().flat_map(|it| it.costs(CostRole::Step));
        steps.filter(|it| self.is_common(it)).map(str::to_owned).collect()
    }

    /// Returns the options in the order in which they were added, except that a harmless one comes first.
    fn ordered_options(&self) -> Vec<&HelpOption> {
        let mut options: Vec<_> = self.options.iter().collect();
        if let Some(harmless) = options.iter().position(|it| it.is_harmless()) {
            options[..=harmless].rotate_right(1);
        }
        options
    }

    /// Whether all options need this `step`, so that the help names it once, at its end.
    fn is_common(&self, step: &str) -> bool {
        self.options.iter().all(|it| it.costs(CostRole::Step).any(|it| it == step))
    }
}

impl HelpOption {
    fn costs(&self, role: CostRole) -> impl Iterator<Item = &str> {
        self.costs.iter().filter(move |(it, _)| *it == role).map(|(_, text)| text.as_str())
    }

    /// Whether everyone can follow it without a known cost.
    fn is_harmless(&self) -> bool {
        self.costs.is_empty() && self.condition.is_none()
    }

    /// Returns its condition, its action and what that leads to.
    fn line(&self, is_first: bool) -> String {
        let start = match (&self.condition, is_first) {
            (None, true) => String::new(),
            (None, false) => "or ".to_owned(),
            (Some(condition), true) => format!("if {condition}, "),
            (Some(condition), false) => format!("or, if {condition}, "),
        };
        self.costs(CostRole::Consequence)
            .fold(start + &self.action, |it, cost| with_clause(&it, cost))
    }
}

/// Returns `advice`, followed by a `clause` that says what it costs.
pub(crate) fn with_clause(advice: &str, clause: &str) -> String {
    if advice.ends_with('?') {
        format!("{advice} ({clause})")
    } else {
        format!("{advice}; {clause}")
    }
}

impl<T: Into<String>> From<T> for Help {
    fn from(action: T) -> Self {
        let option = HelpOption { action: action.into(), ..HelpOption::default() };
        Self { options: vec![option], ..Self::default() }
    }
}

impl fmt::Display for Help {
    /// Writes one action on each line, as JSON has them. The caveats are not part of this text.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let options = self.ordered_options();
        let mut lines = Vec::new();
        for (index, option) in options.iter().enumerate() {
            lines.push(option.line(index == 0));

            let is_last = index + 1 == options.len();
            let steps = option.costs(CostRole::Step).filter(|it| is_last || !self.is_common(it));
            lines.extend(steps.map(str::to_owned));
        }
        lines.extend(self.last_steps.iter().cloned());
        f.write_str(&lines.join("\n"))
    }
}

#[cfg(test)]
mod tests {
    use super::{CostRole, Help};

    fn closing() -> Help {
        Help::from("remove the port").with_cost(CostRole::Consequence, "that will cut off `web`")
    }

    #[test]
    fn a_cost_stays_with_its_option() {
        let help = closing().or(Help::from("use a proxy").provided("you need access"));
        assert_eq!(
            help.to_string(),
            "remove the port; that will cut off `web`\nor, if you need access, use a proxy"
        );
    }

    #[test]
    fn a_harmless_option_comes_first() {
        let help = closing().or("set a password").or_maybe(None::<&str>).then("change it");
        assert_eq!(
            help.to_string(),
            "set a password\nor remove the port; that will cut off `web`\nchange it"
        );
    }

    #[test]
    fn a_step_follows_its_option_unless_all_need_it() {
        let rename = |help: Help| help.with_cost(CostRole::Step, "rename it").with_caveat("Copy.");
        let help = rename(Help::from("shrink it").or("split it"));
        assert_eq!(help.to_string(), "shrink it\nor split it\nrename it");
        assert_eq!(help.caveats(), ["Copy."]);

        let help = rename("shrink it".into()).or(closing());
        assert_eq!(
            help.to_string(),
            "shrink it\nrename it\nor remove the port; that will cut off `web`"
        );
    }
}
