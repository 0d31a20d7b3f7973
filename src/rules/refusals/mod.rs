//! Rules for errors from Docker or the manager. They involve no judgment, so they share one
//! implementation: `TABLE` lists the rules, [`client`], [`schema`] and [`manager`] build their
//! messages from typed reasons, and `pages/` holds their documentation in the format that the
//! parent module describes.

mod amounts;
mod client;
mod durations;
mod files;
mod images;
mod interpolation;
mod keys;
mod manager;
mod merge_keys;
mod ports;
mod schema;
mod specification;
mod types;

pub(crate) use specification::is_compose_key;

use crate::diagnostic::{Fix, Severity};
use crate::rule::Group::{Compose, References, Swarm, Variables, Yaml};
use crate::rule::{Check, Findings, Group, Mark, Preset, Rule};
use crate::rules::words::code;
use crate::sentence::Sentence;
use crate::source::Span;
use crate::stack::check::ViolationKind;
use crate::stack::fact::{Fact, Other};
use crate::stack::problem::Problem;

/// All rules for refusals, sorted by ID.
const TABLE: &[Rule] = &[
    refusal("command-syntax", Compose, "command cannot be split into words"),
    Rule {
        mark: Mark::Unnecessary,
        ..refusal("compose-only-key", Compose, "`docker stack deploy` does not support a key")
    },
    refusal("config-empty", Swarm, "file of a config is empty"),
    refusal("config-too-large", Swarm, "file of a config is too large"),
    refusal("depends-on-long-form", Compose, "`depends_on` is a mapping"),
    refusal(
        "dnsrr-with-ingress-port",
        Swarm,
        "`dnsrr` does not work with a port in the routing mesh",
    ),
    refusal(
        "duplicate-file-target",
        References,
        "2 secrets or configs of a service have the same target",
    ),
    refusal("duplicate-key", Yaml, "key is defined twice"),
    Rule {
        mark: Mark::Unnecessary,
        ..refusal("duplicate-list-item", Compose, "list contains the same item twice")
    },
    refusal("duplicate-merge-key", Yaml, "mapping has 2 merge keys"),
    refusal("duplicate-mount-target", Swarm, "2 mounts of a service have the same target"),
    refusal("env-file-format", References, "line of an env file cannot be read"),
    refusal("env-file-long-form", Compose, "`env_file` is a mapping"),
    refusal("env-file-missing", References, "`env_file` cannot be read"),
    refusal("external-network-scope", References, "external network exists on only one node"),
    refusal("external-with-options", Compose, "external object has options"),
    refusal("failure-ratio-range", Swarm, "failure ratio is not between 0 and 1"),
    refusal("forbidden-key", Compose, "Docker refuses a key of older Compose files"),
    refusal("global-with-replicas", Compose, "`replicas` is set for a global service"),
    refusal("image-missing", Compose, "service has no image"),
    refusal("image-reference-invalid", Compose, "image reference is not valid"),
    refusal("ingress-network-attached", Swarm, "service uses the network of the routing mesh"),
    refusal("invalid-byte-size", Compose, "value is not an amount of memory"),
    refusal("invalid-constraint", Swarm, "placement constraint is not valid"),
    refusal("invalid-cpu-value", Compose, "value is not a number of CPUs"),
    refusal("invalid-credential-spec", Compose, "credential spec is not valid"),
    refusal("invalid-duration", Compose, "value is not a duration"),
    refusal("invalid-enum", Compose, "key does not allow this value"),
    refusal("invalid-interpolation", Variables, "Docker cannot read a `$` expression"),
    refusal("invalid-name", Compose, "name contains characters that are not allowed"),
    refusal("invalid-restart-policy", Compose, "restart policy is not valid"),
    refusal("invalid-subnet", Swarm, "subnet of a network is not valid"),
    refusal("invalid-template", Swarm, "Swarm does not know a template placeholder"),
    refusal("job-update-config", Swarm, "job has an `update_config`"),
    refusal("key-needs-newer-version", Compose, "key needs a newer `version`"),
    refusal("missing-external-config", References, "external config does not exist"),
    refusal("missing-external-network", References, "external network does not exist"),
    refusal("missing-external-secret", References, "external secret does not exist"),
    refusal("missing-file", References, "file of a secret or config cannot be read"),
    refusal("missing-key", Compose, "required key is missing"),
    refusal("mount-option-mismatch", Compose, "mount has options of a different type of mount"),
    refusal("mount-syntax", Compose, "short form of a mount is not valid"),
    refusal("name-conflict", Swarm, "2 names differ only in upper and lower case"),
    refusal("non-finite-number", Yaml, "value is infinite or not a number"),
    refusal("non-text-key", Yaml, "key is not a string"),
    refusal("not-a-mapping", Yaml, "file is not a mapping"),
    refusal("number-out-of-range", Compose, "number is negative or too large"),
    refusal("object-name-invalid", Swarm, "name of a network, secret or config is not valid"),
    refusal("port-conflict", Swarm, "2 services publish the same port"),
    refusal("port-duplicate-in-service", Swarm, "service publishes the same port twice"),
    refusal("port-syntax", Compose, "short form of a port is not valid"),
    refusal("required-variable-missing", Variables, "required variable is not set"),
    refusal("resource-below-minimum", Swarm, "limit or reservation is too small"),
    refusal("secret-driver-and-file", Compose, "secret has both a driver and a file"),
    refusal("secret-empty", Swarm, "file of a secret is empty"),
    refusal("secret-too-large", Swarm, "file of a secret is too large"),
    refusal("service-name-invalid", Swarm, "name of a service is not valid"),
    refusal("service-name-too-long", Swarm, "name of a service is too long"),
    refusal("stack-name-invalid", Compose, "name of the stack is not valid"),
    refusal("undefined-config", References, "config is not declared"),
    refusal("undefined-network", References, "network is not declared"),
    refusal("undefined-secret", References, "secret is not declared"),
    refusal("undefined-volume", References, "volume is not declared"),
    refusal("unknown-key", Compose, "Docker does not know the key"),
    refusal("variable-type", Variables, "variable has a value of the wrong type"),
    refusal("version-mismatch", Compose, "files of a stack have different versions"),
    refusal("version-unsupported", Compose, "Docker does not support the `version`"),
    refusal("wrong-type", Compose, "value has the wrong type"),
    refusal("yaml-bool-value", Compose, "`true` or `false` is used instead of a string"),
    refusal("yaml-syntax", Yaml, "file is not valid YAML"),
];

/// Creates a row of [`TABLE`].
const fn refusal(id: &'static str, group: Group, summary: &'static str) -> Rule {
    Rule {
        id,
        summary,
        group,
        severity: Severity::Error,
        preset: Preset::Default,
        check: Check::Problem(check),
        ..Rule::USUAL
    }
}

/// Returns whether a finding means that Docker refuses the deploy. No comment, setting or baseline
/// can silence such a finding. A warning from the same rule means only that Docker might refuse it.
pub fn is_refusal(rule: &str, severity: Severity) -> bool {
    severity == Severity::Error && TABLE.binary_search_by_key(&rule, |it| it.id).is_ok()
}

/// Whether Docker refuses a key that Compose understands.
pub(crate) fn is_compose_only(problem: &Problem) -> bool {
    let Fact::Shape(violation) = &problem.fact else { return false };
    matches!(&violation.kind, ViolationKind::UnknownKey { key, needs: None, .. }
        if specification::advice(&violation.path, key).is_some())
}

/// Returns the rule with this ID. An unknown ID fails at compile time.
pub(super) const fn rule(id: &str) -> &'static Rule {
    let mut at = 0;
    while !is_same(TABLE[at].id.as_bytes(), id.as_bytes()) {
        at += 1;
    }
    &TABLE[at]
}

const fn is_same(one: &[u8], other: &[u8]) -> bool {
    let mut at = 0;
    while at < one.len() && at < other.len() && one[at] == other[at] {
        at += 1;
    }
    at == one.len() && at == other.len()
}

/// Returns the Markdown file that documents the refusals of a group.
pub(super) const fn pages(group: Group) -> &'static str {
    match group {
        Compose => include_str!("pages/compose.md"),
        References => include_str!("pages/references.md"),
        Swarm => include_str!("pages/swarm.md"),
        Variables => include_str!("pages/variables.md"),
        Yaml => include_str!("pages/yaml.md"),
        _ => "",
    }
}

fn check(problem: &Problem, found: &mut Findings) {
    client::word(&mut ProblemReporter { problem, found });
}

/// A problem that is offered to the running rule. Every rule in the table sees every problem, and
/// reports only those that match its ID.
struct ProblemReporter<'p, 'f, 's> {
    problem: &'p Problem,
    found: &'f mut Findings<'s>,
}

impl ProblemReporter<'_, '_, '_> {
    /// Reports a fixed message if `id` is the running rule.
    fn emit(&mut self, id: &str, message: &str, help: &str) {
        self.emit_with(id, |_| words(message, help));
    }

    /// Calls `words` and reports its result, if any, when `id` is the running rule.
    fn emit_with<W: Into<Option<Words>>>(&mut self, id: &str, words: impl FnOnce(&Findings) -> W) {
        if self.found.rule() != id {
            return;
        }
        if let Some(words) = words(self.found).into() {
            self.report(words);
        }
    }

    fn report(&mut self, words: Words) {
        let finding = match words.at {
            Some(span) => self.found.report(span, words.message),
            None => self.found.report(self.problem, words.message),
        };
        finding.help(words.help).fix(words.fix).at_most(words.severity);
        if let Some(note) = words.note {
            finding.note(note);
        }
        if let Some((span, label)) = words.related {
            finding.related(span, label);
        }
        let Fact::Refused { other: Some(other), .. } = &self.problem.fact else { return };
        let Other { span, service } = other;
        let label = match service {
            Some(service) => format!("also in service {}", code(service)),
            None => "the first one".to_owned(),
        };
        finding.related(*span, label);
    }
}

/// The content of a finding: its message, help and optional details.
struct Words {
    message: Sentence,
    help: Sentence,
    /// Additional information for the user.
    note: Option<&'static str>,
    /// The location, if it differs from that of the problem.
    at: Option<Span>,
    related: Option<(Span, String)>,
    fix: Option<Fix>,
    severity: Severity,
}

fn words(message: impl Into<Sentence>, help: impl Into<Sentence>) -> Words {
    let (message, help) = (message.into(), help.into());
    Words {
        message,
        help,
        note: None,
        at: None,
        related: None,
        fix: None,
        severity: Severity::Error,
    }
}

impl Words {
    fn note(self, note: &'static str) -> Self {
        Self { note: Some(note), ..self }
    }

    fn at(self, span: Span) -> Self {
        Self { at: Some(span), ..self }
    }

    fn related(self, span: Span, label: &str) -> Self {
        Self { related: Some((span, label.to_owned())), ..self }
    }

    fn fix(self, fix: Option<Fix>) -> Self {
        Self { fix, ..self }
    }

    /// Lowers the severity to a warning if `is_mild` is set, for problems that Docker refuses only
    /// in some cases.
    fn mild(self, is_mild: bool) -> Self {
        let severity = if is_mild { Severity::Warning } else { Severity::Error };
        Self { severity, ..self }
    }
}

#[cfg(test)]
mod tests {
    use super::{TABLE, is_refusal};
    use crate::diagnostic::Severity;

    #[test]
    fn the_table_is_sorted() {
        assert!(TABLE.is_sorted_by_key(|it| it.id));
        assert!(TABLE.iter().all(|it| is_refusal(it.id, it.severity)));
        assert!(!is_refusal("missing-file", Severity::Warning));
        assert!(!is_refusal("image-latest-tag", Severity::Error));
    }
}
