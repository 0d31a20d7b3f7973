//! Which findings the real deploy might resolve, by supplying something that the repository does not show.
//!
//! Reports suggest `swarm-plan add` for these findings, and that command tries a setting for each kind.

use std::path::Path;

use swarm_plan_core::source::{Files, Sources};
use swarm_plan_core::stack::unknown::UnknownDeployment;
use swarm_plan_lint::behavior::message_format::is_misspelling;
use swarm_plan_lint::deploy_tools::command::SuggestedCommand;
use swarm_plan_lint::rules::framework::assumption::Assumption;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::rule::{FailureScope, Group};
use swarm_plan_lint::rules::{self, id};

use crate::deploy::StackDeploy;
use crate::repository::discovery::base::path;
use crate::repository::discovery::{
    Completeness, DeployEvidence, Origin, looks_like_mark, suspected_marks, with_base,
};
use crate::repository::disk::Disk;

/// What a deploy can add to the files that we check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SuppliedInput {
    /// The value of text such as `{{ tag }}`.
    Placeholder,
    /// A run of `compose config`, which honors `!reset`.
    ComposeMerge,
    Variable,
    /// An env file, or the content of a config or secret.
    File,
    /// Another `-c`, with an image or a declaration.
    StackFile,
}

impl SuppliedInput {
    /// Returns the kind of input with which the real deploy might resolve an error or a warning, such as a variable for
    /// `${TAG}` that only CI sets. Returns `None` if no input is expected to help, as with a typo.
    pub fn that_resolves(finding: &Finding, sources: &Sources) -> Option<Self> {
        let rule = finding.rule;
        if finding.severity < Severity::Warning {
            return None;
        }
        if [id::UNSET_VARIABLE, id::REQUIRED_VARIABLE_MISSING].contains(&rule) {
            return (!finding.is_typo()).then_some(Self::Variable);
        }
        if !placeholder_patterns(finding, sources).is_empty() {
            return Some(Self::Placeholder);
        }

        match rule {
            _ if finding.has_spelling_fix() => None,
            id::MERGE_TAG_IGNORED => Some(Self::ComposeMerge),
            // A further `-c` file can add an image, or declare a network, volume, secret or config.
            id::IMAGE_MISSING => Some(Self::StackFile),
            _ if id::UNDECLARED_IN_SECTION.iter().any(|(it, _)| *it == rule) => {
                Some(Self::StackFile)
            }
            _ => (id::ABSENT_FILES.contains(&rule) && !finding.is_typo()).then_some(Self::File),
        }
    }

    /// Whether `swarm-plan add` can still say that a deploy supplies this.
    pub fn is_open_for(self, deploy: &StackDeploy) -> bool {
        let source = &deploy.source;
        if !matches!(source.origin, Some(Origin::Settings { .. })) {
            return source.evidence != DeployEvidence::Deployed && self != Self::Variable;
        }

        // The command extends the lists of an entry, but keeps its other values.
        match self {
            Self::Placeholder | Self::File => true,
            Self::ComposeMerge => source.method.tool.is_none(),
            Self::Variable => source.listed_strict.is_none() && !source.unknown.variables,
            Self::StackFile => false,
        }
    }

    /// Returns the `swarm-plan add` command with which the user can state that the `deploy` supplies this input.
    pub fn add_command(self, deploy: &StackDeploy) -> SuggestedCommand {
        let source = &deploy.source;
        // A name that was only derived from a path may be wrong, so it is not suggested.
        let name = source.name.as_deref().filter(|_| !deploy.is_name_inferred());
        match &source.files[..] {
            // The settings already list the stack, so the command extends that entry.
            _ if matches!(source.origin, Some(Origin::Settings { .. })) => {
                deploy.command_for_entry().arguments(name)
            }
            // A single file may be an override, whose base then comes first in the command. No base is sought for a
            // file with placeholders, which may fail to parse, and then only seem to lack images.
            [file] if self != Self::Placeholder => {
                let known = if self == Self::StackFile {
                    Completeness::LacksPart
                } else {
                    Completeness::Unknown
                };
                SuggestedCommand::add_stack(with_base(&file.to_string_lossy(), known, &Disk), name)
            }
            files => SuggestedCommand::add_stack(files, name),
        }
    }
}

impl StackDeploy {
    /// Returns a `swarm-plan add --deployed-with …` command if it would turn one of the warnings among the `findings`
    /// into an error.
    ///
    /// An error is lowered to a warning if the deploy might change the files before Docker gets them. For some stacks
    /// in the settings (`is_settled_by_tool`), stating the deploy tool removes that doubt.
    pub fn command_to_raise<'f>(
        &self,
        mut findings: impl Iterator<Item = &'f Finding>,
    ) -> Option<SuggestedCommand> {
        let source = &self.source;
        let deployment = source.unknown.deployment.as_ref().map(UnknownDeployment::reason);
        let is_doubt = |assumption: &Assumption| match assumption {
            // A program gets the files before Docker does.
            Assumption::NotRepairedBy(_) => true,
            // This assumption can have other reasons too. Only a doubt about how the stack is deployed counts.
            Assumption::WholeStack { reason, .. } => Some(reason) == deployment.as_ref(),
            _ => false,
        };
        // A finding records these assumptions only if they have lowered it.
        let is_lowered = |finding: &Finding| {
            finding.severity == Severity::Warning && finding.assumptions.iter().any(is_doubt)
        };

        (source.is_settled_by_tool && findings.any(is_lowered)).then(|| {
            let command = self.command_for_entry();
            command.option("--deployed-with", source.method.tool().name()).arguments(&source.name)
        })
    }

    /// Returns the start of a `swarm-plan add` for the entry of a listed stack. Its env files tell it from the entry of
    /// another environment.
    fn command_for_entry(&self) -> SuggestedCommand {
        let command = SuggestedCommand::local("swarm-plan add").stack_files(&self.source.files);
        command.env_files(&self.source.env_files)
    }
}

/// Returns narrow patterns for the setting `placeholders` that cover the template syntax on the line of an error, such
/// as `{{ tag }}` or `<%...%>`, or else a bare word where a number belongs.
pub fn placeholder_patterns(finding: &Finding, sources: &Sources) -> Vec<String> {
    // A rule about what Docker refuses counts at any severity, since a doubt can have lowered its error.
    if finding.severity < Severity::Error && !rules::is_refusal(finding.rule, Severity::Error) {
        return Vec::new();
    }

    let text = &sources.get(finding.span.source).text;
    let Some(value) = text.get(finding.span.range()) else { return Vec::new() };
    let start = text[..finding.span.start()].rfind('\n').map_or(0, |it| it + 1);
    let line = text[start..].lines().next().unwrap_or_default();
    let line = line.split(" #").next().unwrap_or_default();

    let expressions = suspected_marks(line).into_iter().filter(|it| it.starts_with("{{"));
    let mut patterns: Vec<_> = expressions.filter_map(expression_pattern).collect();
    for (open, close) in [("<%", "%>"), ("((", "))")] {
        // `$((1 + 2))` belongs to a shell.
        if line
            .split_once(open)
            .is_some_and(|(before, rest)| !before.ends_with('$') && rest.contains(close))
        {
            patterns.push(format!("{open}...{close}"));
        }
    }
    // Where a number belongs, a bare word can be a placeholder too, as in `replicas: COUNT` or `"HTTP_PORT:80"`.
    if patterns.is_empty()
        && id::INVALID_NUMBERS.contains(&finding.rule)
        && expects_number(finding.rule, line)
    {
        let words = value.split([':', '/', '"', '\'']);
        // A word such as `512MIB` is meant as a value, and text with `$`, `{` or a space is no bare word.
        let names = words.filter(|it| looks_like_mark(it) && !it.starts_with(char::is_numeric));
        patterns.extend(names.filter(|it| !it.contains(['$', '{', ' '])).map(str::to_owned));
    }
    patterns
}

/// Returns the words in upper case within the span of an error, such as `ADMIN_LOGIN_HERE`. If a program is known to
/// rewrite the stack, `swarm-plan add` tries them as values for the setting `placeholders`.
///
/// A word that resembles a valid value, as `START_FIRST` does, is left out, because it is more likely a mistake.
pub fn uppercase_markers(finding: &Finding, sources: &Sources) -> Vec<String> {
    // With `rewritten-by`, the errors with which Docker rejects a stack have become warnings.
    let is_error = finding.severity == Severity::Error
        || finding.stage.stops == FailureScope::Deploy
        || rules::is_refusal(finding.rule, Severity::Error);
    // A password can be in upper case too, and must not be copied to the settings.
    let is_about_secret = rules::definition(finding.rule).group == Group::Secrets;
    let text = &sources.get(finding.span.source).text;
    let touched = text.get(finding.span.range()).unwrap_or_default();
    // A span of several lines covers a whole block, and so points at no particular word.
    let is_block = touched.contains('\n');
    if !is_error || is_about_secret || finding.is_typo() || is_block {
        return Vec::new();
    }

    let before = &text[..finding.span.start()];
    let line_start = before.rsplit('\n').next().unwrap_or_default();
    // Capabilities are real values in upper case, as in `cap_add: NET_ADMIN`.
    if line_start.contains("cap_") {
        return Vec::new();
    }

    let mut markers = Vec::new();
    let mut start = 0;
    for word in touched.split(|it: char| !it.is_ascii_alphanumeric() && it != '_') {
        let (before, after) = (&touched[..start], &touched[start + word.len()..]);
        // Move past the word and the separator that follows it.
        start += word.len() + after.chars().next().map_or(0, char::len_utf8);

        // The word is the name of a variable, as in `$TAG`, `${TAG}` or `TAG=1`.
        let is_variable = before.ends_with('$') || before.ends_with("${") || after.starts_with('=');
        if looks_like_mark(word) && !is_variable && !resembles_valid_value(word) {
            markers.push(word.to_owned());
        }
    }
    markers
}

/// Whether a word in upper case is a number, a signal, or a keyword of a stack file or a part of one.
fn resembles_valid_value(word: &str) -> bool {
    const KEYWORDS: &str = "always any bind cluster cmd continue dnsrr failure false first global global_job host \
        ingress job manager none npipe on_failure overlay pause replicated replicated_job rollback sctp shell start \
        start_first stop stop_first tmpfs true unless_stopped volume worker";

    let lowercase = word.to_lowercase();
    word.starts_with(char::is_numeric)
        || (word.starts_with("SIG") && !word.contains('_'))
        || KEYWORDS.split_whitespace().any(|it| it == lowercase || is_misspelling(it, &lowercase))
}

/// A value of the wrong type can also be `cap_add: NET_ADMIN`, which needs a list.
fn expects_number(rule: &str, line: &str) -> bool {
    const KEYS: [&str; 9] = [
        "replicas",
        "published",
        "target",
        "parallelism",
        "retries",
        "max_",
        "pids",
        "soft",
        "hard",
    ];
    rule != id::WRONG_TYPE || KEYS.iter().any(|it| line.contains(it))
}

/// Returns `{{domain}}` as it is, and `{{ vault:...}}` for `{{ vault:shop/key }}`, whose rest could have a password.
fn expression_pattern(mark: &str) -> Option<String> {
    let name = mark.trim_start_matches(['{', '-', ' ', '.']);
    let rest = name.trim_start_matches(|it: char| it.is_alphanumeric() || it == '_');
    if rest.len() == name.len() {
        return None;
    }
    if rest.trim_start() == "}}" {
        return Some(mark.to_owned());
    }
    let end = mark.len() - rest.trim_start_matches(':').len();
    Some(format!("{}...}}}}", &mark[..end]))
}

/// Whether an absent file probably has a wrong path, because another of the `files` below `root` has its name.
pub fn is_misplaced(absent: &Path, root: &Path, files: &[String]) -> bool {
    let is_namesake = |file: &&String| absent.file_name().is_some_and(|it| it == path::name(file));
    files.iter().filter(is_namesake).any(|it| root.join(it) != absent) && !Disk.is_ignored(absent)
}
