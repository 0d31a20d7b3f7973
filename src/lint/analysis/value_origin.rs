//! Adds the env file and line to each finding about a value that comes from one, because that is where it can be fixed.

use std::cell::LazyCell;
use std::collections::BTreeMap;
use std::path::PathBuf;

use indexmap::IndexSet;
use swarm_plan_core::private::{TextOrigin, WithheldText};
use swarm_plan_core::source::{Sources, Span};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::environment::Environment;

use crate::behavior::message_format::backticked;
use crate::rules;
use crate::rules::framework::finding::Finding;

/// The most variables that one finding names.
const MAX_VARIABLES: usize = 4;

/// The line of an env file that sets a variable.
#[derive(Clone, Debug)]
pub struct EnvFileLocation {
    /// The path as reports show it.
    pub file: String,
    /// Starts at 1.
    pub line: usize,
}

/// Knows where the variables of a deploy are set.
pub trait VariableOrigins: Sync {
    /// Returns the env files that the deploy loads, and those that the user names.
    fn env_files(&self) -> Vec<&PathBuf>;

    /// Reads the env files, and returns the location of each variable that gets its final value from one of them.
    fn env_file_locations(&self) -> BTreeMap<String, EnvFileLocation>;

    /// Returns the label that selects these values, such as `shop (production)`, if several deploys have the stack's name.
    fn label_of_environment(&self) -> Option<String>;

    /// Whether the shell that runs this program sets a variable.
    fn is_from_shell(&self, name: &str) -> bool;

    /// Whether Git stores the source file with this name.
    fn is_stored(&self, file: &str) -> bool;

    /// Whether Git ignores the source file with this name, so that no report may show its values.
    fn is_ignored(&self, file: &str) -> bool;

    /// Returns the variables in the env files that the deploy reads, and that Git ignores.
    fn ignored_values(&self) -> &BTreeMap<String, String>;

    /// Returns what the ignored env files of the repository withhold from a stack that is exported from the swarm.
    fn withheld_by_repository(&self) -> Option<&WithheldText>;

    /// Returns the variables whose values need no proof in text of this `origin`. The shell's are never among them. Beside a
    /// swarm, neither are those of an env file that Git doesn't store.
    fn public_variables(&self, origin: TextOrigin) -> Environment;
}

/// Adds a note such as "`PORT` is set at .env:3." to the findings that depend on a value from an env file, because that
/// is where they can be fixed.
pub(super) fn add_notes(
    findings: &mut [Finding],
    stack: &Stack,
    sources: &Sources,
    origins: &dyn VariableOrigins,
) {
    let uses = LazyCell::new(|| sorted_uses(stack));
    let locations = LazyCell::new(|| origins.env_file_locations());

    // An unlisted finding is beyond the limit of its rule, and is only counted, so nobody would see its notes.
    for finding in findings.iter_mut().filter(|it| it.unlisted.is_none()) {
        // The wrong value can be at a related location, such as the limit that a reservation exceeds.
        let spans = [finding.span].into_iter().chain(finding.related.iter().map(|it| it.span));
        let names: IndexSet<&str> = spans.flat_map(|it| variables_at(it, &uses, sources)).collect();
        if names.is_empty() || !depends_on_values(finding) {
            continue;
        }

        let located = names.into_iter().filter_map(|name| locations.get_key_value(name));
        for (name, EnvFileLocation { file, line }) in located.take(MAX_VARIABLES) {
            finding.essential_note(format!("{} is set at {file}:{line}.", backticked(name)));
        }
    }
}

/// Whether other values could resolve a finding. They cannot if it is about how the stack file is written.
fn depends_on_values(finding: &Finding) -> bool {
    // `${TAG:?}` also fails for the line `TAG=`.
    finding.rule == rules::id::REQUIRED_VARIABLE_MISSING
        || rules::lookup(finding.rule).is_none_or(|it| !rules::is_about_written_text(it))
}

/// A location at which the stack reads a variable of the deploy.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct VariableRead<'a> {
    expression: Span,
    /// The YAML string that contains the expression.
    string: Span,
    name: &'a str,
}

/// Returns the places at which a stack reads variables, such as `${TAG}`, sorted by position for a binary search.
fn sorted_uses(stack: &Stack) -> Vec<VariableRead<'_>> {
    let interpolated = stack.variables.iter().map(|it| VariableRead {
        expression: it.span,
        string: it.place.span,
        name: &it.name,
    });
    // `environment: [DB_HOST]` reads a variable without an expression.
    let entries = stack.services.iter().flat_map(|it| &it.environment);
    let passed_through = entries.filter(|it| it.from_shell).map(|it| VariableRead {
        expression: it.place.span,
        string: it.place.span,
        name: &it.name.value,
    });

    let mut uses: Vec<_> = interpolated.chain(passed_through).collect();
    uses.sort_unstable();
    uses.dedup();
    uses
}

/// Returns the names of the variables, among the `uses`, that are in the text at which a finding points.
fn variables_at<'a>(span: Span, uses: &[VariableRead<'a>], sources: &Sources) -> Vec<&'a str> {
    // A finding about a whole block, such as a service, is not about each value in it. So its span must be within the
    // variable's string, or on one line.
    let is_one_line = || {
        let text = sources.get(span.source).text.get(span.range());
        text.is_some_and(|it| !it.contains('\n'))
    };
    // `uses` is sorted by position. Skip those that end before the span starts.
    let first = uses.partition_point(|it| {
        (it.expression.source, it.expression.end()) <= (span.source, span.start())
    });
    uses[first..]
        .iter()
        .take_while(|it| it.expression.source == span.source && it.expression.start() < span.end())
        .filter(|it| it.string.contains(span) || is_one_line())
        .map(|it| it.name)
        .collect()
}
