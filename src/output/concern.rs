//! The findings that keep a deploy from getting a tick, as `diff` and `plan` show them.

use std::fmt::Write;
use std::io;

use serde::{Serialize, Serializer};
use swarm_plan_core::plan::Plan;
use termcolor::WriteColor;

use crate::analysis::outcome;
use crate::output::escaped;
use crate::output::markdown::{code, with_code};
use crate::output::signs::Sign;
use crate::output::style::Style;
use crate::output::text::wrap_to;
use crate::rules;
use crate::rules::framework::copies::Copies;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Group, Harm, Stops};

/// A finding that affects the verdict on a deploy.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) struct ShownConcern {
    pub rule: &'static str,
    #[serde(serialize_with = "severity")]
    #[cfg_attr(test, schemars(with = "String", extend("enum" = ["error", "warning"])))]
    pub severity: Severity,
    pub message: String,
    /// The name of the service in the stack file.
    pub service: Option<String>,
    pub help: Option<String>,
    pub path: String,
    /// Starts at 1.
    #[cfg_attr(test, schemars(range(min = 1)))]
    pub line: usize,
    /// Starts at 1, in characters.
    #[cfg_attr(test, schemars(range(min = 1)))]
    pub column: usize,
    /// Whether the deploy is refused, or its tasks do not run, because of it.
    pub breaks: bool,
    /// Whether the deploy introduces it.
    #[serde(skip)]
    pub is_new: bool,
    /// Whether Docker rejects the files as they are written.
    #[serde(skip)]
    pub is_rejection: bool,
    /// Sentences that say why Docker might still get other files than these.
    #[serde(skip)]
    pub caveats: Vec<String>,
    /// Whether the table of the changes says the same.
    #[serde(skip)]
    pub is_in_diff: bool,
    /// Whether it is about placing tasks, which a plan explains in more detail.
    #[serde(skip)]
    pub is_of_placement: bool,
    /// What does not work if it holds.
    #[serde(skip)]
    pub stops: Stops,
    /// What it has in common with its copies in other stacks.
    #[serde(skip)]
    pub copies: Copies,
    /// Whether another stack has the same conflict at a better place.
    #[serde(skip)]
    pub is_other_side: bool,
    /// Its [`outcome::doubted_service`].
    #[serde(skip)]
    pub doubted_service: Option<String>,
    #[serde(skip)]
    pub harm: Harm,
    /// Whether it is about a service that has left the stack.
    #[serde(skip)]
    pub is_of_removal: bool,
    /// The messages of the other findings that it stands for.
    #[serde(skip)]
    pub effects: Vec<String>,
    /// The addresses that it takes down.
    #[serde(skip)]
    pub outages: Vec<String>,
    /// What a comment names to accept it, if a change can have this effect on purpose.
    #[serde(skip)]
    pub accepted_by: Option<String>,
}

/// The part of a service's row in a plan that an error disproves, from least to most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Broken {
    /// The deploy of the service does not go as simulated.
    Update,
    /// Nor does a task work once it has a node.
    Tasks,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "Serde passes a reference")]
fn severity<S: Serializer>(severity: &Severity, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(severity.word())
}

impl ShownConcern {
    /// The sign that the finding gives its deploy.
    pub(crate) fn sign(&self) -> outcome::DeploySign {
        if self.is_doubt() && !self.breaks {
            return outcome::DeploySign::Unknown;
        }
        outcome::DeploySign::of_concern(self.breaks)
    }

    /// Whether it only says that a changed input was not understood.
    pub(crate) fn is_doubt(&self) -> bool {
        rules::is_doubt(self.rule, self.severity)
    }

    /// Returns whether the finding breaks the service's tasks or its update. Returns `None` if it breaks neither,
    /// or if the simulation already shows the failure.
    pub(super) fn broken(&self) -> Option<Broken> {
        if !self.breaks || self.is_of_placement {
            return None;
        }

        let entry = rules::find(self.rule)?;
        match self.stops {
            Stops::Nothing => None,
            Stops::Tasks if entry.rule.group != Group::Rollout => Some(Broken::Tasks),
            Stops::Tasks | Stops::Deploy => Some(Broken::Update),
        }
    }

    /// Whether a plan reports the same problem, at least as severely.
    pub(super) fn is_in_plan(&self, plan: &Plan) -> bool {
        let is_enough = |it: &swarm_plan_core::plan::Problem| it.cause.is_fatal() || !self.breaks;
        self.is_of_placement && plan.problems().iter().any(is_enough)
    }

    /// The sign next to the finding itself.
    pub(super) fn mark(&self) -> Sign {
        if self.severity == Severity::Error { Sign::Fails } else { Sign::Risk }
    }

    /// Writes the message, the location and the help as indented lines of at most `width` columns.
    pub(crate) fn write(&self, width: Option<usize>, out: &mut dyn WriteColor) -> io::Result<()> {
        let width = width.unwrap_or(usize::MAX);
        let Self { severity, message, rule, .. } = self;
        let wrap = |text: &str, column, indent| wrap_to(text, column, indent, width);

        write!(out, "  ")?;
        self.mark().color_text(severity.word(), out)?;
        Style::Prose.write_line(
            &format!(": {}", wrap(&escaped(message), severity.word().len() + 4, 4)),
            out,
        )?;

        write!(out, "    ")?;
        Style::Dim.write_line(&wrap(&format!("{}  {rule}", escaped(&self.place())), 4, 4), out)?;
        match &self.help {
            Some(help) => writeln!(out, "    help: {}", wrap(&escaped(help), 10, 6)),
            None => Ok(()),
        }
    }

    fn place(&self) -> String {
        format!("{}:{}", self.path, self.line)
    }

    /// Returns the finding as an item of a Markdown list.
    pub(super) fn markdown(&self) -> String {
        let sign = if self.severity == Severity::Error { "❌" } else { "⚠️" };
        let location = code(&self.place());
        let mut item =
            format!("- {sign} {} ({location}, {})", with_code(&self.message), code(self.rule));
        if let Some(help) = &self.help {
            // Writing to a `String` cannot fail.
            let _ = write!(item, "<br>{}", with_code(help));
        }
        item + "\n"
    }
}

impl From<outcome::DeploySign> for Sign {
    fn from(sign: outcome::DeploySign) -> Self {
        match sign {
            outcome::DeploySign::Works => Self::Works,
            outcome::DeploySign::Unknown => Self::Unknown,
            outcome::DeploySign::Risk => Self::Risk,
            outcome::DeploySign::Fails => Self::Fails,
        }
    }
}

/// Returns the value of `verdict` in JSON.
pub(super) fn verdict_word(sign: Sign) -> &'static str {
    match sign {
        Sign::Works => "good",
        Sign::Unknown | Sign::Risk => "doubtful",
        _ => "bad",
    }
}
