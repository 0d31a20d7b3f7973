//! One option of a help, and how it is put into words.

use std::fmt;

/// One way to resolve a finding.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct HelpOption {
    /// A clause that says when it applies, such as `you need access from outside`.
    pub condition: Option<String>,
    /// The instruction, or the goal of the `steps` if there are any.
    pub action: HelpAction,
    pub steps: Vec<String>,
    /// Replaces the action and the steps when helps are compared for grouping. See [`super::Help::of_kind`].
    pub kind: Option<ActionKind>,
    pub costs: Vec<(CostRole, String)>,
    /// The lines to copy, such as a long command or a comment.
    pub snippets: Vec<String>,
    /// The full name of the service that its command removes.
    pub removed_service: Option<String>,
}

/// The parts of an option that must be equal for findings to share a block in a report. They are never printed.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct ActionKind {
    /// The action without the names of its own finding.
    pub action: String,
    /// The steps that only some findings with such an action need.
    pub steps: Vec<String>,
}

/// The instruction of an option: plain words, or a command whose arguments a report can extend.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum HelpAction {
    Words(String),
    /// As in "run `docker service rm shop_web` before the deploy".
    Run {
        /// The words before "run", with a space at their end.
        lead: &'static str,
        command: String,
        arguments: Vec<String>,
        rest: String,
    },
}

/// An option of a help in words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HelpAlternative {
    /// Starts with "or", unless it is the first. Ends with a colon if steps or snippets follow.
    pub line: String,
    /// The steps with their numbers, as in `1. create the secret`.
    pub steps: Vec<String>,
    /// Each is printed on its own line and never wrapped, so that it can be copied.
    pub snippets: Vec<String>,
    /// The clauses that would follow a second semicolon in the line or in a step. Reports show them as notes below.
    pub further_clauses: Vec<String>,
}

/// Where a help shows a cost of one of its options.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum CostRole {
    /// It says when the action is safe, and follows it after a comma.
    Precondition,
    /// It says what the action leads to, on the same line.
    Consequence,
    /// It is an action that must come before the others.
    Preparation,
    /// It is a further action.
    Step,
    /// It prevents a loss of data. Reports show it as a note, so it must be a sentence that makes sense on its own.
    DataCaveat,
}

impl HelpOption {
    /// Returns the lines to copy, and the commands in its sentences.
    pub(super) fn commands(&self) -> Vec<String> {
        let action = self.action.to_string();
        let sentences = self.steps.iter().chain([&action]);
        let code = sentences.flat_map(|it| it.split('`').skip(1).step_by(2));
        let commands = code.filter(|it| it.contains("docker ") || it.starts_with("swarm-plan "));
        commands.map(str::to_owned).chain(self.snippets.iter().cloned()).collect()
    }

    pub(super) fn new(action: HelpAction) -> Self {
        let (steps, costs, snippets) = Default::default();
        Self { condition: None, action, steps, kind: None, costs, snippets, removed_service: None }
    }

    pub(super) fn costs(&self, role: CostRole) -> impl Iterator<Item = &str> {
        self.costs.iter().filter(move |(it, _)| *it == role).map(|(_, text)| text.as_str())
    }

    /// Whether everyone can follow it without a known cost.
    pub(super) fn is_harmless(&self) -> bool {
        self.costs.is_empty() && self.condition.is_none()
    }

    /// Returns the costs that are actions.
    pub(super) fn further_steps(&self) -> impl Iterator<Item = &str> {
        self.costs(CostRole::Preparation).chain(self.costs(CostRole::Step))
    }

    /// Puts this way to resolve a finding into words, such as "or, if it is unused, remove the port; that will cut off
    /// `web`".
    ///
    /// `is_first` is whether no other option precedes it. The steps for which `is_shared` is true are left out, because
    /// all options need them, and the help names them once.
    pub(super) fn in_words(
        &self,
        is_first: bool,
        is_shared: impl Fn(&str) -> bool,
    ) -> HelpAlternative {
        let start = match (&self.condition, is_first) {
            (None, true) => String::new(),
            (None, false) => "or ".to_owned(),
            (Some(condition), true) => format!("if {condition}, "),
            (Some(condition), false) => format!("or, if {condition}, "),
        };
        let preconditions = self.costs(CostRole::Precondition);
        let action =
            preconditions.fold(format!("{start}{}", self.action), |it, cost| it + ", " + cost);
        let line =
            self.costs(CostRole::Consequence).fold(action, |it, cost| with_clause(&it, cost));

        // If the option has no list of steps, any further steps become clauses of its sentence.
        if self.steps.is_empty() {
            let steps = self.further_steps().filter(|it| !is_shared(it));
            let line = steps.fold(line, |it, step| with_clause(&it, step));
            return self.alternative(line, Vec::new());
        }

        let own = self.steps.iter().map(String::as_str);
        let all = self.costs(CostRole::Preparation).chain(own).chain(self.costs(CostRole::Step));
        let steps: Vec<_> = all.filter(|it| !is_shared(it)).collect();
        // A single step needs no number.
        if let [only] = steps[..] {
            return self.alternative(format!("{line}: {only}"), Vec::new());
        }
        let numbered = (1..).zip(steps).map(|(number, step)| format!("{number}. {step}"));
        self.alternative(line, numbered.collect())
    }

    fn alternative(&self, mut line: String, mut steps: Vec<String>) -> HelpAlternative {
        let texts = [&mut line].into_iter().chain(&mut steps);
        let further_clauses = texts.flat_map(take_further_clauses).collect();

        let colon = if steps.is_empty() && self.snippets.is_empty() { "" } else { ":" };
        HelpAlternative {
            line: line + colon,
            steps,
            snippets: self.snippets.clone(),
            further_clauses,
        }
    }
}

impl HelpAction {
    pub(super) fn texts_mut(&mut self) -> Vec<&mut String> {
        match self {
            Self::Words(words) => vec![words],
            Self::Run { command, arguments, rest, .. } => {
                arguments.iter_mut().chain([command, rest]).collect()
            }
        }
    }
}

impl fmt::Display for HelpAction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Words(words) => f.write_str(words),
            Self::Run { lead, command, arguments, rest } => {
                write!(f, "{lead}run `{}`{rest}", command_line(command, arguments))
            }
        }
    }
}

/// Returns the command of [`HelpAction::Run`] as it is typed.
pub(super) fn command_line(command: &str, arguments: &[String]) -> String {
    format!("{command} {}", arguments.join(" "))
}

impl HelpAlternative {
    pub(super) fn in_one_line(&self) -> String {
        let parts = [self.steps.as_slice(), &self.snippets].concat();
        let line = if parts.is_empty() {
            self.line.clone()
        } else {
            format!("{} {}", self.line, parts.join("; "))
        };
        self.further_clauses.iter().fold(line, |it, clause| with_clause(&it, clause))
    }
}

/// Cuts a `text` after its second clause, and returns the later ones.
fn take_further_clauses(text: &mut String) -> Vec<String> {
    let Some(&end) = semicolons(text).get(1) else { return Vec::new() };
    let mut rest = text.split_off(end);

    let mut clauses = Vec::new();
    for start in semicolons(&rest).into_iter().rev() {
        clauses.push(rest.split_off(start)["; ".len()..].to_owned());
    }
    clauses.reverse();
    clauses
}

/// Returns the offsets of the semicolons between clauses. Those in brackets, or in code such as `set -a; . .env`, are
/// a part of their clause.
fn semicolons(text: &str) -> Vec<usize> {
    let mut offsets = Vec::new();
    let mut is_in_code = false;
    let mut open_brackets = 0_usize;
    for (offset, character) in text.char_indices() {
        match character {
            '`' => is_in_code = !is_in_code,
            _ if is_in_code => {}
            '(' => open_brackets += 1,
            ')' => open_brackets = open_brackets.saturating_sub(1),
            ';' if open_brackets == 0 && text[offset..].starts_with("; ") => offsets.push(offset),
            _ => {}
        }
    }
    offsets
}

/// Returns `advice`, followed by a `clause` that says what it costs.
pub(crate) fn with_clause(advice: &str, clause: &str) -> String {
    if advice.ends_with('?') {
        format!("{advice} ({clause})")
    } else {
        format!("{advice}; {clause}")
    }
}
