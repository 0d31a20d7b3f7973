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
///
/// A finding keeps this type until it is printed. Reports for people print its [`Self::alternatives`], and the formats
/// for programs its text.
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
    /// What to do. If there are `steps`, it is their goal.
    action: String,
    steps: Vec<String>,
    costs: Vec<(CostRole, String)>,
}

/// An option of a help in words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct HelpAlternative {
    /// Starts with "or", unless it is the first. Ends with a colon if steps follow.
    pub line: String,
    /// The steps with their numbers, as in `1. create the secret`.
    pub steps: Vec<String>,
}

/// Where a help shows a cost of one of its options.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CostRole {
    /// It says what the action leads to, on the same line.
    Consequence,
    /// It is an action that must come before the others.
    Preparation,
    /// It is a further action.
    Step,
    /// It prevents a loss of data. Reports show it as a note, so it must be a sentence that makes sense on its own.
    DataCaveat,
}

impl Help {
    /// Creates a help with one option, which reaches a `goal` by these `steps`, in their order.
    pub(crate) fn in_steps(
        goal: impl Into<String>,
        steps: impl IntoIterator<Item = impl Into<String>>,
    ) -> Self {
        let steps = steps.into_iter().map(Into::into).collect();
        let option = HelpOption { action: goal.into(), steps, ..HelpOption::default() };
        Self { options: vec![option], ..Self::default() }
    }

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
    pub(crate) fn before_first_deploy(&self) -> Option<Self> {
        if self.costs_if_deployed.is_empty() {
            return None;
        }
        let mut help = self.clone();
        for option in &mut help.options {
            option.costs.retain(|(_, text)| !self.costs_if_deployed.contains(text));
        }
        help.last_steps.retain(|it| !self.costs_if_deployed.contains(it));
        Some(help)
    }

    /// Adds a warning that protects data.
    pub(crate) fn with_caveat(self, sentence: impl Into<String>) -> Self {
        self.with_cost(CostRole::DataCaveat, &sentence.into())
    }

    /// Adds a `step` to each option that the help has so far, unless it is `None` because it is known not to apply.
    pub(crate) fn and_maybe(mut self, step: Option<impl Into<String>>) -> Self {
        let Some(step) = step.map(Into::into) else { return self };
        for option in &mut self.options {
            if option.steps.is_empty() {
                option.action = with_clause(&option.action, &step);
            } else {
                option.steps.push(step.clone());
            }
        }
        self
    }

    /// Adds an action that is needed whichever option is chosen. Reports show it as a note.
    pub(crate) fn then(mut self, step: impl Into<String>) -> Self {
        self.last_steps.push(step.into());
        self
    }

    /// Like [`Self::then`], for an action that only a service which is already deployed needs.
    pub(crate) fn then_if_deployed(mut self, step: &str) -> Self {
        self.costs_if_deployed.push(step.to_owned());
        self.then(step)
    }

    /// Returns each option in words. All but the first start with "or".
    pub(crate) fn alternatives(&self) -> Vec<HelpAlternative> {
        let options = self.ordered_options().into_iter().enumerate();
        options.map(|(index, it)| it.in_words(index == 0, |step| self.is_shared(step))).collect()
    }

    /// Returns the actions that belong to no single option.
    pub(crate) fn general_steps(&self) -> impl Iterator<Item = &str> {
        let steps = self.options.first().into_iter().flat_map(HelpOption::further_steps);
        steps.filter(|it| self.is_shared(it)).chain(self.last_steps.iter().map(String::as_str))
    }

    /// Returns each text that a report can print, so that its secrets can be masked.
    pub(crate) fn texts_mut(&mut self) -> impl Iterator<Item = &mut String> {
        let of_options = self.options.iter_mut().flat_map(|it| {
            let costs = it.costs.iter_mut().map(|(_, text)| text);
            it.condition.iter_mut().chain([&mut it.action]).chain(&mut it.steps).chain(costs)
        });
        of_options.chain(&mut self.last_steps).chain(&mut self.costs_if_deployed)
    }

    /// Returns the warnings that protect data, each once.
    pub(crate) fn caveats(&self) -> Vec<&str> {
        let mut caveats = Vec::new();
        for caveat in self.options.iter().flat_map(|it| it.costs(CostRole::DataCaveat)) {
            if !caveats.contains(&caveat) {
                caveats.push(caveat);
            }
        }
        caveats
    }

    /// Returns the further steps that every option needs.
    pub(crate) fn common_steps(&self) -> Vec<String> {
        let steps = self.options.first().into_iter().flat_map(HelpOption::further_steps);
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

    /// Whether all options need this `step`.
    fn is_common(&self, step: &str) -> bool {
        self.options.iter().all(|it| it.further_steps().any(|it| it == step))
    }

    /// Whether there are several options, and all need this `step`, so that the help names it only once.
    fn is_shared(&self, step: &str) -> bool {
        self.options.len() > 1 && self.is_common(step)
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

    /// Returns the costs that are actions.
    fn further_steps(&self) -> impl Iterator<Item = &str> {
        self.costs(CostRole::Preparation).chain(self.costs(CostRole::Step))
    }

    /// Returns its condition, its action, what that leads to, and the further steps for which `is_shared` is false.
    fn in_words(&self, is_first: bool, is_shared: impl Fn(&str) -> bool) -> HelpAlternative {
        let start = match (&self.condition, is_first) {
            (None, true) => String::new(),
            (None, false) => "or ".to_owned(),
            (Some(condition), true) => format!("if {condition}, "),
            (Some(condition), false) => format!("or, if {condition}, "),
        };
        let consequences = self.costs(CostRole::Consequence);
        let line = consequences.fold(start + &self.action, |it, cost| with_clause(&it, cost));

        // Without a goal to number them under, the actions share its line.
        if self.steps.is_empty() {
            let steps = self.further_steps().filter(|it| !is_shared(it));
            let line = steps.fold(line, |it, step| with_clause(&it, step));
            return HelpAlternative { line, steps: Vec::new() };
        }

        let own = self.steps.iter().map(String::as_str);
        let all = self.costs(CostRole::Preparation).chain(own).chain(self.costs(CostRole::Step));
        let steps: Vec<_> = all.filter(|it| !is_shared(it)).collect();
        if let [only] = steps[..] {
            return HelpAlternative { line: format!("{line}: {only}"), steps: Vec::new() };
        }
        let numbered = (1..).zip(steps).map(|(number, step)| format!("{number}. {step}"));
        HelpAlternative { line: line + ":", steps: numbered.collect() }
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
    /// Writes each alternative, each numbered step and each general step on a line, as JSON has them. The caveats are
    /// not part of this text.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut lines = Vec::new();
        for HelpAlternative { line, steps } in self.alternatives() {
            lines.push(line);
            lines.extend(steps);
        }
        lines.extend(self.general_steps().map(str::to_owned));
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
            "shrink it; rename it\nor remove the port; that will cut off `web`"
        );
    }

    #[test]
    fn only_several_steps_are_numbered() {
        let login = || Help::in_steps("require a password", ["set it"]);
        assert_eq!(login().to_string(), "require a password: set it");

        let help = login().and_maybe(Some("read it")).with_cost(CostRole::Preparation, "share it");
        assert_eq!(
            closing().or(help).to_string(),
            "remove the port; that will cut off `web`\n\
             or require a password:\n1. share it\n2. set it\n3. read it"
        );
    }
}
