//! The help of a finding: a list of options, each with its own condition and costs.

mod option;
mod swarms;

pub(crate) use option::with_clause;
pub use option::{CostRole, HelpAlternative};

use std::fmt;

use option::{ActionKind, HelpAction, HelpOption, command_line};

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
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Help {
    options: Vec<HelpOption>,
    /// Further actions that are needed whichever option is chosen.
    last_steps: Vec<String>,
    /// The texts of the costs that only a service which is already deployed has.
    costs_if_deployed: Vec<String>,
}

impl Help {
    /// Creates a help with one option, which reaches a `goal` by these `steps`, in their order.
    pub fn in_steps(
        goal: impl Into<String>,
        steps: impl IntoIterator<Item = impl Into<String>>,
    ) -> Self {
        let steps = steps.into_iter().map(Into::into).collect();
        Self::of_option(HelpOption { steps, ..HelpOption::new(HelpAction::Words(goal.into())) })
    }

    /// Creates a help that introduces lines to copy.
    pub fn with_snippets(action: impl Into<String>, snippets: Vec<String>) -> Self {
        let action = HelpAction::Words(action.into());
        Self::of_option(HelpOption { snippets, ..HelpOption::new(action) })
    }

    /// Creates a help that says to run a `command` with one `argument`, which is quoted for a shell. The `rest` of the
    /// sentence is empty, or starts with a space.
    pub fn run(command: String, argument: String, rest: String) -> Self {
        let action = HelpAction::Run { lead: "", command, arguments: vec![argument], rest };
        Self::of_option(HelpOption::new(action))
    }

    /// Puts `words`, which end with a space, before the commands of [`Self::run`].
    pub(crate) fn led_by(mut self, words: &'static str) -> Self {
        for option in &mut self.options {
            if let HelpAction::Run { lead, .. } = &mut option.action {
                *lead = words;
            }
        }
        self
    }

    /// Creates a help that has a `name` of its own finding, such as its service. It is of one kind with the helps that
    /// `write` returns for other names.
    pub fn naming(name: &str, write: impl Fn(&str) -> String) -> Self {
        Self::from(write(name)).of_kind(write(""))
    }

    fn of_option(option: HelpOption) -> Self {
        Self { options: vec![option], ..Self::default() }
    }

    /// Says which `kind` of action the options so far have. Findings share a block in a report if their helps are equal,
    /// or differ only in actions of one kind. So the reader must be able to adapt one such action to the other findings.
    ///
    /// For example, replacing `DB_PASSWORD` with `DB_PASSWORD_FILE` and `TOKEN` with `TOKEN_FILE` are of one kind. An
    /// image that needs `TOKEN__FILE` has another. A kind is never printed.
    pub fn of_kind(self, kind: impl Into<String>) -> Self {
        self.of_kind_with_steps(kind, Vec::new())
    }

    /// Like [`Self::of_kind`], for findings that share a block only if they also need the same further `steps`.
    pub(crate) fn of_kind_with_steps(
        mut self,
        kind: impl Into<String>,
        steps: Vec<String>,
    ) -> Self {
        let kind = ActionKind { action: kind.into(), steps };
        for option in &mut self.options {
            option.kind = Some(kind.clone());
        }
        self
    }

    /// Records that the options so far remove the service with this full name.
    pub(crate) fn removing(mut self, service: &str) -> Self {
        for option in &mut self.options {
            option.removed_service = Some(service.to_owned());
        }
        self
    }

    /// Drops the options that remove one of the `services`.
    pub(crate) fn drop_removals(&mut self, services: &[String]) {
        self.options.retain(|option| {
            option.removed_service.as_ref().is_none_or(|it| !services.contains(it))
        });
    }

    /// Whether the kind of its first option starts with these words.
    pub(crate) fn starts_with_kind(&self, words: &str) -> bool {
        let kind = self.options.first().and_then(|it| it.kind.as_ref());
        kind.is_some_and(|it| it.action.starts_with(words))
    }

    /// Returns the help with kinds instead of actions, for comparing it with that of another finding.
    pub fn generalized(&self) -> Self {
        let mut help = self.clone();
        for option in &mut help.options {
            option.removed_service = None;
            if let Some(kind) = option.kind.take() {
                option.action = HelpAction::Words(kind.action);
                option.steps = kind.steps;
            }
        }
        help
    }

    /// Makes its commands do the work of those in an `other` help too, as one `docker service rm` can for two services.
    pub fn add_arguments_of(&mut self, other: &Self) {
        for (own, other) in self.options.iter_mut().zip(&other.options) {
            if let (HelpAction::Run { arguments, .. }, HelpAction::Run { arguments: more, .. }) =
                (&mut own.action, &other.action)
            {
                for argument in more {
                    if let Err(index) = arguments.binary_search(argument) {
                        arguments.insert(index, argument.clone());
                    }
                }
            }
        }
    }

    /// Whether one of its options is this `advice`, or runs this command.
    pub fn offers(&self, advice: &str) -> bool {
        self.options.iter().any(|it| match &it.action {
            HelpAction::Words(words) => words == advice || it.snippets == [advice],
            HelpAction::Run { command, arguments, .. } => {
                command_line(command, arguments) == advice
            }
        })
    }

    /// Whether it has no option.
    pub fn is_empty(&self) -> bool {
        self.options.is_empty()
    }

    /// Adds the options of `other` as alternatives.
    pub fn or(mut self, other: impl Into<Self>) -> Self {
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
    pub fn provided(mut self, condition: &str) -> Self {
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

    /// Adds a further `step` to each of the alternative fixes (`options`) that the help has so far. Does nothing for
    /// `None`.
    pub(crate) fn and_maybe(mut self, step: Option<impl Into<String>>) -> Self {
        let Some(step) = step.map(Into::into) else { return self };
        for option in &mut self.options {
            // An option without a list of steps is one sentence, which gets the step as a further clause.
            if option.steps.is_empty() {
                let (HelpAction::Words(end) | HelpAction::Run { rest: end, .. }) =
                    &mut option.action;
                *end = with_clause(end, &step);
            } else {
                option.steps.push(step.clone());
            }
            // Reports group findings by `kind`, so it must differ from that of a finding without this step.
            if let Some(kind) = &mut option.kind {
                kind.action = with_clause(&kind.action, &step);
            }
        }
        self
    }

    /// Adds an action that is needed whichever option is chosen. Reports show it as a note.
    pub fn then(mut self, step: impl Into<String>) -> Self {
        self.last_steps.push(step.into());
        self
    }

    /// Like [`Self::then`], for an action that only a service which is already deployed needs.
    pub(crate) fn then_if_deployed(mut self, step: &str) -> Self {
        self.costs_if_deployed.push(step.to_owned());
        self.then(step)
    }

    /// Returns the options of several `helps` for one problem in words. All but the first start with "or".
    pub fn alternatives<'a>(helps: impl IntoIterator<Item = &'a Self>) -> Vec<HelpAlternative> {
        let mut alternatives = Vec::new();
        for help in helps {
            for option in help.ordered_options() {
                let is_first = alternatives.is_empty();
                alternatives.push(option.in_words(is_first, |step| help.is_shared(step)));
            }
        }
        alternatives
    }

    /// Returns the help without the alternatives to its first option.
    pub fn into_first_option(self) -> Self {
        let Some(mut first) = self.ordered_options().first().map(|it| (*it).clone()) else {
            return self;
        };
        // A step that all options need is a note of the finding, and would otherwise appear twice.
        first.costs.retain(|(_, text)| !self.is_shared(text));
        Self { options: vec![first], ..self }
    }

    /// Returns its first option with the steps, for a sentence.
    pub fn first_in_one_line(&self) -> Option<String> {
        Self::alternatives([self]).first().map(HelpAlternative::in_one_line)
    }

    /// Returns all that [`fmt::Display`] writes, for a format that has only one line.
    pub fn in_one_line(&self) -> String {
        let alternatives = Self::alternatives([self]);
        let lines = alternatives.iter().map(HelpAlternative::in_one_line);
        lines.chain(self.general_steps().map(str::to_owned)).collect::<Vec<_>>().join("; ")
    }

    /// Returns a line for each alternative, numbered step and further clause.
    pub(crate) fn lines_of_options(&self) -> Vec<String> {
        let mut lines = Vec::new();
        for alternative in Self::alternatives([self]) {
            let HelpAlternative { line, steps, snippets, further_clauses } = alternative;
            lines.push(line);
            lines.extend(steps.into_iter().chain(snippets).chain(further_clauses));
        }
        lines
    }

    /// Returns the actions that belong to no single option.
    pub(crate) fn general_steps(&self) -> impl Iterator<Item = &str> {
        let steps = self.options.first().into_iter().flat_map(HelpOption::further_steps);
        steps.filter(|it| self.is_shared(it)).chain(self.last_steps.iter().map(String::as_str))
    }

    /// Removes the options with a command or a line to copy that `is_unwanted`.
    pub(crate) fn drop_commands(&mut self, is_unwanted: impl Fn(&str) -> bool) {
        self.options.retain(|option| !option.commands().iter().any(|it| is_unwanted(it)));
    }

    /// Returns each text that a report can print, so that its secrets can be masked.
    pub(crate) fn texts_mut(&mut self) -> impl Iterator<Item = &mut String> {
        let of_options = self.options.iter_mut().flat_map(|it| {
            let costs = it.costs.iter_mut().map(|(_, text)| text);
            let action = it.action.texts_mut().into_iter().chain(&mut it.steps);
            it.condition.iter_mut().chain(action).chain(costs).chain(&mut it.snippets)
        });
        of_options.chain(&mut self.last_steps).chain(&mut self.costs_if_deployed)
    }

    /// Returns the warnings that protect data, each once.
    pub fn caveats(&self) -> Vec<&str> {
        let mut caveats = Vec::new();
        for caveat in self.options.iter().flat_map(|it| it.costs(CostRole::DataCaveat)) {
            if !caveats.contains(&caveat) {
                caveats.push(caveat);
            }
        }
        caveats
    }

    /// Returns the warnings that protect data, and that only the alternatives to its first option need.
    pub fn caveats_of_alternatives(&self) -> Vec<&str> {
        let options = self.ordered_options();
        let of_first = options.iter().take(1).flat_map(|it| it.costs(CostRole::DataCaveat));
        let of_first: Vec<_> = of_first.collect();
        self.caveats().into_iter().filter(|it| !of_first.contains(it)).collect()
    }

    /// Returns the further steps that every option needs.
    pub fn common_steps(&self) -> Vec<String> {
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
        self.options
            .iter()
            .all(|option| option.further_steps().any(|further_step| further_step == step))
    }

    /// Whether there are several options, and all need this `step`, so that the help names it only once.
    fn is_shared(&self, step: &str) -> bool {
        self.options.len() > 1 && self.is_common(step)
    }
}

impl<T: Into<String>> From<T> for Help {
    fn from(action: T) -> Self {
        Self::of_option(HelpOption::new(HelpAction::Words(action.into())))
    }
}

impl fmt::Display for Help {
    /// Writes each alternative, numbered step, further clause and general step on a line, as JSON has them. The caveats
    /// are not part of this text.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut lines = self.lines_of_options();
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
    fn a_third_clause_gets_a_line_of_its_own() {
        let help =
            closing().with_cost(CostRole::Step, "rename it").with_cost(CostRole::Step, "wait");
        assert_eq!(help.to_string(), "remove the port; that will cut off `web`\nrename it\nwait");
        assert_eq!(help.in_one_line(), "remove the port; that will cut off `web`; rename it; wait");

        let text = "run `set -a; . .env; set +a` (first; or later); that loads it";
        assert_eq!(Help::from(text).to_string(), text);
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
    fn helps_of_one_kind_differ_by_what_is_added_later() {
        let remove = |key| Help::naming(key, |it| format!("remove {it}"));
        assert_eq!(remove("`pid`").generalized(), remove("`ipc`").generalized());

        let with_step = remove("`pid`").and_maybe(Some("mount `/proc`"));
        assert_ne!(with_step.generalized(), remove("`ipc`").generalized());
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
