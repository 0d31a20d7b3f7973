//! Drops or lowers the findings and fixes that depend on an unknown input of the deploy.

use rustc_hash::{FxHashMap, FxHashSet};

use crate::diagnostic::{Diagnostic, Safety, Severity};
use crate::found::Found;
use crate::rule::{Check, Group, Rule};
use crate::rules;
use crate::source::{Sources, Span};
use crate::stack::unknown::Partial;
use crate::stack::{Stack, Step, VariableUse};
use crate::suppression::Directive;

/// Rules that read a field without pointing at it, by the keys that lead to the field from a service.
/// If the field is unknown, they report nothing about that service. A name that ends with `-` is a prefix.
const READERS: &[(&[&str], &[&str])] = &[
    (&["command"], &["traefik-without-"]),
    (&["configs", "[]", "mode"], &["script-not-executable"]),
    (&["credential_spec"], &["invalid-credential-spec"]),
    (&["deploy", "placement"], &["single-writer-", "local-volume-", "host-port-"]),
    (&["deploy", "replicas"], &["single-replica", "stop-first-gap"]),
    (&["deploy", "resources", "reservations", "generic_resources"], &["unplaceable-task"]),
    (&["env_file"], &["database-never-starts"]),
    (&["healthcheck", "disable"], &["healthcheck-", "service-without-healthcheck"]),
    (&["ports", "[]", "published"], &["random-published-port"]),
    (&["read_only"], &["not-read-only"]),
    (&["secrets", "[]", "mode"], &["script-not-executable"]),
    (&["ulimits"], &["ulimit-soft-above-hard"]),
    (&["volumes"], &["traefik-without-docker"]),
];

/// Rules that read all `driver_opts` of a volume together.
const OPTION_READERS: &[&str] = &["volume-options-refused"];

/// Rules that can judge the known part of a value, such as the directory in `${DATA}/shop`.
const READ_KNOWN_PART: &[&str] = &["bind-mount-unpinned"];

/// Rules whose fix is wrong if another deploy merges the file with other files.
const FIXES_FOR_WHOLE_STACKS: &[&str] = &[
    "key-needs-newer-version",
    "unused-config",
    "unused-network",
    "unused-secret",
    "unused-volume",
    "version-mismatch",
    "version-obsolete",
    "version-unsupported",
];

/// How much of a finding holds for every value of the unknown inputs.
#[derive(Debug)]
enum Verdict {
    Certain,
    /// It holds for the likely values. The string is a note that says what was assumed.
    Likely(String),
    Unfounded,
}

/// The parts of one stack that are unknown or assumed.
#[derive(Debug)]
pub(super) struct Uncertainty<'a> {
    stack: &'a Stack,
    sources: &'a Sources,
    /// The uses of variables with an unknown or assumed value, sorted by the span of their strings.
    uses: Vec<&'a VariableUse>,
    /// For rules of [`READERS`], the services that they cannot judge.
    blind: FxHashMap<&'static str, FxHashSet<&'a str>>,
    /// The declarations of the volumes with an unknown value.
    unknown_volumes: Vec<Span>,
    /// The spans of the problems from the loader and the converter, and whether each file has the
    /// problem by itself, before the files are merged.
    problems: FxHashMap<Span, bool>,
}

impl<'a> Uncertainty<'a> {
    pub(super) fn new(stack: &'a Stack, sources: &'a Sources) -> Self {
        let is_open = |it: &VariableUse| !it.is_set || stack.assumed.contains(&it.name);
        let mut uses: Vec<_> = (stack.variables.iter())
            .filter(|it| stack.is_unknown(it.place.span) || stack.unknown.variables && is_open(it))
            .collect();
        uses.sort_by_key(|it| it.place.span);
        let mut blind: FxHashMap<_, FxHashSet<_>> = FxHashMap::default();
        let mut volume_names = FxHashSet::default();
        for variable in stack.unknown_uses() {
            let [section, name, field @ ..] = variable.path.as_slice() else { continue };
            for (keys, readers) in READERS {
                if section == "services" && field.get(..keys.len()).is_some_and(|it| it == *keys) {
                    for reader in *readers {
                        blind.entry(*reader).or_default().insert(name.as_str());
                    }
                }
            }
            if section == "volumes" {
                volume_names.insert(name);
            }
        }
        let volumes = stack.volumes.iter().filter(|it| volume_names.contains(&it.name.value));
        let unknown_volumes = volumes.flat_map(|it| [it.name.span(), it.place.span]).collect();
        let mut problems = FxHashMap::default();
        for problem in &stack.problems {
            let is_of_file = problem.refusal.as_ref().is_some_and(|it| it.step < Step::Image);
            *problems.entry(problem.span).or_default() |= is_of_file;
        }
        Self { stack, sources, uses, blind, unknown_volumes, problems }
    }

    /// Removes unfounded findings, lowers likely errors to warnings, and removes fixes that could be wrong.
    pub(super) fn apply(&self, found: &mut Found) {
        let unknown = &self.stack.unknown;
        if self.stack.given.is_empty() && !unknown.variables && unknown.partial.is_none() {
            return;
        }
        found.listed_mut().retain_mut(|finding| {
            let Some(rule) = rules::find(finding.rule).map(|it| it.rule) else {
                return !self.stack.is_unknown(finding.span);
            };
            match self.verdict(rule, finding.span, finding.service.as_deref()) {
                Verdict::Unfounded => return false,
                Verdict::Likely(note) if finding.severity == Severity::Error => {
                    finding.at_most(Severity::Warning).note(note);
                    finding.fix = None;
                }
                Verdict::Likely(_) | Verdict::Certain => {}
            }
            if !self.is_fix_right(rule, finding) {
                finding.fix = None;
            }
            true
        });
        found.unlisted_mut().retain_mut(|finding| {
            let rule = rules::find(finding.rule);
            match rule.map_or(Verdict::Certain, |it| self.verdict(it.rule, finding.span, None)) {
                Verdict::Unfounded => return false,
                Verdict::Likely(_) => finding.severity = finding.severity.min(Severity::Warning),
                Verdict::Certain => {}
            }
            true
        });
    }

    /// Returns whether an ignore comment may be needed once the unknown inputs are known.
    pub(super) fn may_need(&self, directive: &Directive) -> bool {
        let stack = self.stack;
        let source = self.sources.get(directive.span.source);
        let covers = |span: &Span| {
            span.source == directive.span.source
                && directive.lines.start <= source.line_of(span.end())
                && source.line_of(span.start()) < directive.lines.end
        };
        let names = |rule: &str| directive.names.iter().any(|it| is_named(&it.id, rule));
        stack.unknown.partial.is_some()
            || stack.given.iter().any(covers)
            || self.blind.keys().any(|it| names(it))
            || !stack.files_elsewhere.is_empty()
                && (names("missing-file") || names("env-file-missing"))
    }

    fn verdict(&self, rule: &Rule, span: Span, service: Option<&str>) -> Verdict {
        if is_about_written_text(rule) && !self.is_on_marked_line(rule, span) {
            return Verdict::Certain;
        }
        if self.depends_on_unknown(rule, span, service) || self.is_on_marked_line(rule, span) {
            return Verdict::Unfounded;
        }
        if self.has_suspected_mark(rule, span) {
            let note = "This looks like a placeholder, which the deploy may replace.";
            return Verdict::Likely(note.to_owned());
        }
        if let Some(variable) = self.uses_at(span).find(|_| !self.stack.is_unknown(span)) {
            let from = if variable.is_set { "the value in `.env`" } else { "the default" };
            let name = &variable.name;
            return Verdict::Likely(format!(
                "This assumes {from} for `{name}`. The deploy may set another value."
            ));
        }
        let Some(partial) = &self.stack.unknown.partial else { return Verdict::Certain };
        // The tool that merges the files may be Compose, which understands more keys.
        if self.is_fault_of_file(span) && rule.id != "compose-only-key" {
            return Verdict::Certain;
        }
        // Without a deploy command, the other file may just as well be a stack of its own.
        let has_unseen_file = matches!(partial, Partial::MissingFile(_));
        if has_unseen_file && (rules::is_of_absence(rule) || rule.id == "image-missing") {
            return Verdict::Unfounded;
        }
        Verdict::Likely(format!("The deployed stack may differ: {}.", partial.reason()))
    }

    fn depends_on_unknown(&self, rule: &Rule, span: Span, service: Option<&str>) -> bool {
        let mut readers = self.blind.iter().filter(|(reader, _)| is_named(rule.id, reader));
        if readers.any(|(_, services)| service.is_none_or(|it| services.contains(it)))
            || OPTION_READERS.contains(&rule.id) && self.is_in_unknown_volume(span)
        {
            return true;
        }
        // Findings about a whole service point at its image.
        let is_image = |it: &VariableUse| it.path.len() == 3 && it.path[2] == "image";
        self.stack.is_unknown(span)
            && !self.problems.contains_key(&span)
            && !READ_KNOWN_PART.contains(&rule.id)
            && self.uses_at(span).any(|it| !is_image(it))
    }

    fn is_in_unknown_volume(&self, span: Span) -> bool {
        self.unknown_volumes.iter().any(|it| {
            it.source == span.source && it.start() <= span.start() && span.end() <= it.end()
        })
    }

    /// Returns whether a finding is on a line that a script rewrites. A secret there leaks all the same.
    fn is_on_marked_line(&self, rule: &Rule, span: Span) -> bool {
        let marks = &self.stack.unknown.marks;
        if marks.is_empty() || rule.group == Group::Secrets {
            return false;
        }
        let source = self.sources.get(span.source);
        let line = &source.text[source.line_range(source.line_of(span.start()))];
        marks.iter().any(|it| line.contains(it))
    }

    /// Returns whether a finding is about a value that a deploy outside the repository may rewrite.
    fn has_suspected_mark(&self, rule: &Rule, span: Span) -> bool {
        let text = self.sources.get(span.source).text.get(span.range()).unwrap_or_default();
        rule.group != Group::Secrets
            && !text.contains('\n')
            && self.stack.unknown.suspected_marks.iter().any(|it| text.contains(it))
    }

    /// Returns the uncertain variables that overlap a span inside one string.
    fn uses_at(&self, span: Span) -> impl Iterator<Item = &'a VariableUse> {
        let start = |span: Span| (span.source, span.start());
        let end = self.uses.partition_point(|it| start(it.place.span) <= start(span));
        let holds = move |outer: Span| outer.source == span.source && span.end() <= outer.end();
        let same_string =
            self.uses[..end].iter().rev().copied().take_while(move |it| holds(it.place.span));
        same_string.filter(move |it| it.span.start() < span.end() && span.start() < it.span.end())
    }

    /// Returns whether Docker refuses one file at this span, whatever the other files contain.
    fn is_fault_of_file(&self, span: Span) -> bool {
        self.problems.get(&span).copied().unwrap_or_default()
    }

    fn is_fix_right(&self, rule: &Rule, finding: &Diagnostic) -> bool {
        let Some(fix) = &finding.fix else { return true };
        let unknown = &self.stack.unknown;
        if FIXES_FOR_WHOLE_STACKS.contains(&rule.id) {
            return !unknown.shared && unknown.partial.is_none();
        }
        if is_about_written_text(rule) {
            return true;
        }
        let edits_variable = fix.edits.iter().any(|it| self.uses_at(it.span).next().is_some());
        let needs_other_files = unknown.partial.is_some() && !self.is_fault_of_file(finding.span);
        !needs_other_files && (!edits_variable || fix.safety == Safety::Unsafe)
    }
}

/// Returns whether a rule judges what is written in a file, and not the values that Docker gets.
fn is_about_written_text(rule: &Rule) -> bool {
    match rule.group {
        Group::Yaml | Group::Suppressions | Group::Inventory | Group::Style => true,
        Group::Variables => rule.id != "variable-type",
        _ => rule.checks().iter().any(|it| matches!(it, Check::Exposure(_))),
    }
}

fn is_named(id: &str, name: &str) -> bool {
    if name.ends_with('-') { id.starts_with(name) } else { id == name }
}
