//! Turns the names under which the analysis knows placeholders back into what the stack file has.
//!
//! The specs have `${site_domain}` where a template has `{{ site.domain }}`. No such variable exists, so a report must
//! not name it. The analysis keeps the stand-ins, because ignore comments and saved changes refer to them.
//!
//! A stand-in can be one of our own words, such as `ORDER` for `{{ order }}`. So the name of a service is looked up where
//! it enters a sentence, with `SpecFacts::shown_name` or [`StandIns::service`]. Rules write their findings with the
//! stand-ins. [`StandIns::restore`] replaces them afterwards, except for those that are also words of our reports.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::unknown::UnknownDeployInputs;
use swarm_plan_core::stack::{Stack, substitution_markers};
use swarm_plan_core::swarm::spec::Specs;
use swarm_plan_core::value::namespace::Namespace;

/// The delimiters of the expressions that can have more than a variable, such as a filter with a default.
const DELIMITERS: [(&str, &str); 4] = [("{{", "}}"), ("${{", "}}"), ("<%=", "%>"), ("((", "))")];

/// The placeholders of a stack, in one or two versions.
#[derive(Clone, Debug, Default)]
pub struct StandIns {
    marks: Vec<String>,
    by_name: BTreeMap<String, StandIn>,
    /// The keys and the full names of the services that have a placeholder, such as `web-{{ zone }}` for `web-ZONE`.
    services: BTreeMap<String, String>,
    /// The marks and the keys of services whose stand-ins our own sentences have too, such as `CMD` for `{{ cmd }}`.
    ambiguous: BTreeSet<String>,
}

/// One placeholder.
#[derive(Clone, Debug)]
struct StandIn {
    /// The form in which reports print it, such as `{{ site.domain }}`.
    shown: String,
    /// Whether its name means nothing else, so that it can be replaced even without `${}` around it.
    is_invented: bool,
}

impl StandIns {
    /// No placeholders.
    pub const NONE: &Self = &Self {
        marks: Vec::new(),
        by_name: BTreeMap::new(),
        services: BTreeMap::new(),
        ambiguous: BTreeSet::new(),
    };

    /// Collects the placeholders of the stack with this name. The `vocabulary` has the words of our own messages.
    pub fn of(
        stack: &Stack,
        stack_name: &str,
        sources: &Sources,
        vocabulary: &LazyLock<String>,
    ) -> Self {
        Self::of_versions(stack, stack_name, &[], &[sources], vocabulary)
    }

    /// Collects the placeholders of a stack, so that reports can print them as they are written. A placeholder such as
    /// `{{ site.domain }}` is a *mark*, and the specs have its *stand-in* instead, `${site_domain}`.
    ///
    /// `old_marks` are those of an earlier version, and `versions` has the new files, then the old ones. `vocabulary`
    /// has the words of our own messages, which must not be mistaken for stand-ins.
    pub fn of_versions(
        stack: &Stack,
        stack_name: &str,
        old_marks: &[String],
        versions: &[&Sources],
        vocabulary: &LazyLock<String>,
    ) -> Self {
        let is_written = |text: &str| {
            let mut files = versions.iter().flat_map(|it| it.all());
            files.any(|(_, file)| file.text.contains(text))
        };
        let is_service = |name: &str| {
            Namespace(stack_name).key_of(name).is_some_and(|key| stack.service(key).is_some())
        };

        // Map the name in each stand-in to the mark that reports show for it.
        let marks = [&stack.unknown.substitution_markers[..], old_marks].concat();
        let mut by_name = BTreeMap::new();
        for mark in &marks {
            let name = UnknownDeployInputs::name_of_mark(mark);
            // If a file has a real `${TAG}` besides the mark `__TAG__`, replacing the stand-in would rename that too.
            if !by_name.contains_key(&name) && !is_written(&format!("${{{name}}}")) {
                // If the name means nothing else, it can be replaced even without `${}` around it.
                let is_invented =
                    !is_written(&name) && !is_service(&name) && !vocabulary.contains(&name);
                by_name.insert(name, StandIn { shown: shown_mark(mark), is_invented });
            }
        }
        // A stack in an Ansible playbook has only the first word as its stand-in: `${site}` for `{{ site.domain }}`.
        if stack.tool.is_rewritten {
            let first_words = by_first_word(&marks).into_iter();
            for (word, shown) in first_words.filter(|(it, _)| !is_written(&format!("${{{it}}}"))) {
                by_name.entry(word.to_owned()).or_insert(StandIn { shown, is_invented: false });
            }
        }

        let keys = versions.first().map_or_default(|it| written_keys(stack, it));
        // A stand-in that our own messages contain is ambiguous, and isn't replaced in them. For example, a parsed file
        // has `_PASSWORD_` for `%PASSWORD%`, which is a part of `POSTGRES_PASSWORD_FILE`.
        let ambiguous_keys =
            keys.iter().map(|(key, _)| *key).filter(|it| vocabulary.contains(&format!("`{it}`")));
        let ambiguous_marks =
            marks.iter().filter(|it| substitution_markers::has_stand_in(vocabulary, it));
        let ambiguous = ambiguous_keys.map(str::to_owned).chain(ambiguous_marks.cloned()).collect();

        // A service's key can have a mark too, as in `web-{{ zone }}`. Reports name it by its key or its full name.
        let services = keys.into_iter().flat_map(|(key, written)| {
            let full_names = (format!("{stack_name}_{key}"), format!("{stack_name}_{written}"));
            [(key.to_owned(), written), full_names]
        });
        Self { marks, by_name, services: services.collect(), ambiguous }
    }

    /// Returns the key or the full name of a service as the stack file has it. Any other `name` stays as it is.
    pub fn service<'a>(&'a self, name: &'a str) -> &'a str {
        self.services.get(name).map_or(name, String::as_str)
    }

    /// Adds the placeholders of another stack.
    pub fn extend(&mut self, other: Self) {
        self.marks.extend(other.marks);
        self.by_name.extend(other.by_name);
        self.services.extend(other.services);
        self.ambiguous.extend(other.ambiguous);
    }

    /// Whether the stack has no placeholders.
    pub fn is_empty(&self) -> bool {
        self.marks.is_empty()
    }

    /// Rewrites what a finding or a note quotes from the specs. Of a template's expression, only the variable is left.
    /// A service must be all that a pair of backticks has.
    pub fn restore(&self, text: &mut String) {
        if self.is_empty() {
            return;
        }
        let marks: Vec<_> =
            self.marks.iter().filter(|it| !self.ambiguous.contains(*it)).cloned().collect();
        let written = substitution_markers::restored(text, &marks);
        let written = self.in_value(&with_short_marks(&written, &self.marks));
        let parts = written.split('`').enumerate();
        let parts = parts.map(|(at, part)| {
            if at % 2 == 1 && !self.ambiguous.contains(part) { self.service(part) } else { part }
        });
        *text = parts.collect::<Vec<_>>().join("`");
    }

    /// Puts the placeholders of a template back into a `value` from the specs, for a report. For example,
    /// `${site_domain}` becomes `{{ site.domain }}`.
    pub fn in_value(&self, value: &str) -> String {
        let is_of_name = |it: char| it.is_ascii_alphanumeric() || it == '_';
        let mut restored = String::new();
        let mut rest = value;
        while let Some(start) = rest.find(is_of_name) {
            let after = rest[start..].trim_start_matches(is_of_name);
            let (before, word) = rest[..rest.len() - after.len()].split_at(start);
            let outside_braces = before.strip_suffix("${").zip(after.strip_prefix('}'));

            // A name is replaced together with its `${` and `}`. Without them, it is only replaced if we made it up, so
            // that it can't be an ordinary word.
            let (before, word, after) = match (self.by_name.get(word), outside_braces) {
                (Some(it), Some((before, after))) => (before, it.shown.as_str(), after),
                (Some(it), None) if it.is_invented => (before, it.shown.as_str(), after),
                _ => (before, word, after),
            };
            restored.extend([before, word]);
            rest = after;
        }
        restored + rest
    }
}

/// Records the written names of the services of a `stack` in its `specs`, from which plans and diffs take them.
pub(crate) fn add_written_names(stack: &Stack, sources: &Sources, specs: &mut Specs) {
    for (key, written) in written_keys(stack, sources) {
        let Some(spec) = specs.services.get(key) else { continue };
        specs.facts.entry(spec).written_name =
            spec.name.strip_suffix(key).map(|prefix| format!("{prefix}{written}"));
    }
}

/// Returns the key of each service that has a placeholder, with its written form: `web-ZONE` and `web-{{ zone }}`.
fn written_keys<'a>(stack: &'a Stack, sources: &Sources) -> Vec<(&'a str, String)> {
    let marks = &stack.unknown.substitution_markers;
    if marks.is_empty() {
        return Vec::new();
    }

    let keys = stack.services.iter().map(|it| &it.name).filter_map(|key| {
        let span = key.span();
        let (_, file) = sources.all().find(|(id, _)| *id == span.source)?;
        let written = file.text.get(span.range())?.trim_matches(['"', '\'']);
        (written != key.value && marks.iter().any(|it| written.contains(it)))
            .then(|| (key.value.as_str(), with_short_marks(written, marks)))
    });
    keys.collect()
}

/// Returns the stand-ins of a stack in a playbook, which has `${site}` for `{{ site.domain }}`.
fn by_first_word(marks: &[String]) -> BTreeMap<&str, String> {
    let mut found = BTreeMap::new();
    for mark in marks {
        let Some(variable) = mark.strip_prefix("{{").and_then(variable_of) else { continue };
        let word = variable.split('.').next().unwrap_or(variable);
        let shown = shown_mark(mark);
        let known = found.entry(word).or_insert_with(|| shown.clone());
        if *known != shown {
            *known = format!("{{{{ {word}.… }}}}");
        }
    }
    found
}

/// Shortens each of the `marks` in a `text` to its variable, as [`shown_mark`] does.
fn with_short_marks(text: &str, marks: &[String]) -> String {
    let present = marks.iter().filter(|it| text.contains(*it));
    present.fold(text.to_owned(), |text, mark| text.replace(mark, &shown_mark(mark)))
}

/// Returns a mark without what might be secret: `{{ db.password }}` for `{{ db.password | default('hunter2') }}`.
pub fn shown_mark(mark: &str) -> String {
    if mark.starts_with("{%") || mark.starts_with("{#") {
        return "{% … %}".to_owned();
    }
    for (open, close) in DELIMITERS {
        if let Some(expression) = mark.strip_circumfix(open, close) {
            return match variable_of(expression) {
                Some(variable) if variable == expression.trim() => mark.to_owned(),
                variable => format!("{open} {} {close}", variable.unwrap_or("…")),
            };
        }
    }
    mark.to_owned()
}

/// Returns the variable that an expression starts with, or else a field such as Go's `.Values.tag` before any string.
fn variable_of(expression: &str) -> Option<&str> {
    let is_of_path = |it: char| it.is_alphanumeric() || "_.".contains(it);
    let code = expression.split(['"', '\'', '`']).next()?.trim_start_matches(['-', ' ', '(']);
    if let Some(field) = code.split(|it| !is_of_path(it)).find(|it| it.starts_with('.')) {
        return Some(field);
    }

    let after = code.trim_start_matches(is_of_path);
    let name = &code[..code.len() - after.len()];
    let is_variable = name.starts_with(|it: char| !it.is_numeric()) && !after.starts_with('(');
    is_variable.then_some(name)
}

#[cfg(test)]
mod tests {
    use super::shown_mark;

    #[test]
    fn only_the_variable_of_an_expression_is_shown() {
        for (mark, expected) in [
            ("{{zone}}", "{{zone}}"),
            ("{{ db.password | default('hunter2') }}", "{{ db.password }}"),
            ("{{ lookup('env', 'TAG') }}", "{{ … }}"),
            ("{{ 'hunter2' | b64encode }}", "{{ … }}"),
            ("{{- quote .Values.tag }}", "{{ .Values.tag }}"),
            ("{% if large %}6{% else %}1{% endif %}", "{% … %}"),
            ("example/web:latest", "example/web:latest"),
        ] {
            assert_eq!(shown_mark(mark), expected);
        }
    }
}
