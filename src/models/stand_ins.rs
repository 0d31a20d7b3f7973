//! Turns the names under which the analysis knows placeholders back into what the stack file has.
//!
//! The specs have `${site_domain}` where a template has `{{ site.domain }}`. No such variable exists, so a report must
//! not name it. Only printed text is rewritten, because ignore comments and saved changes refer to the stand-ins.

use std::collections::BTreeMap;

use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::unknown::UnknownDeployInputs;
use swarm_plan_core::stack::{Stack, substitution_markers};
use swarm_plan_core::value::namespace::Namespace;

/// The delimiters of the expressions that can have more than a variable, such as a filter with a default.
const DELIMITERS: [(&str, &str); 4] = [("{{", "}}"), ("${{", "}}"), ("<%=", "%>"), ("((", "))")];

/// The placeholders of a stack, in one or two versions.
#[derive(Clone, Debug, Default)]
pub(crate) struct StandIns {
    marks: Vec<String>,
    by_name: BTreeMap<String, StandIn>,
    /// The keys of the services that have a placeholder, such as `web-{{ zone }}` for `web-ZONE`.
    services: BTreeMap<String, String>,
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
    pub(crate) const NONE: &Self =
        &Self { marks: Vec::new(), by_name: BTreeMap::new(), services: BTreeMap::new() };

    /// Collects the placeholders of the stack with this name.
    pub(crate) fn of(stack: &Stack, stack_name: &str, sources: &Sources) -> Self {
        Self::of_versions(stack, stack_name, &[], &[sources])
    }

    /// Like [`Self::of`], with the `old_marks` of an earlier version. `versions` has the new files, then the old ones.
    pub(crate) fn of_versions(
        stack: &Stack,
        stack_name: &str,
        old_marks: &[String],
        versions: &[&Sources],
    ) -> Self {
        let is_written = |text: &str| {
            let mut files = versions.iter().flat_map(|it| it.all());
            files.any(|(_, file)| file.text.contains(text))
        };
        let is_service = |name: &str| {
            Namespace(stack_name).key_of(name).is_some_and(|key| stack.service(key).is_some())
        };

        let marks = [&stack.unknown.substitution_markers[..], old_marks].concat();
        let mut by_name = BTreeMap::new();
        for mark in &marks {
            let name = UnknownDeployInputs::name_of_mark(mark);
            // A file can have both `__TAG__` and a real `${TAG}`.
            if !by_name.contains_key(&name) && !is_written(&format!("${{{name}}}")) {
                let is_invented = !is_written(&name) && !is_service(&name);
                by_name.insert(name, StandIn { shown: shown_mark(mark), is_invented });
            }
        }
        if stack.tool.is_rewritten {
            let first_words = by_first_word(&marks).into_iter();
            for (word, shown) in first_words.filter(|(it, _)| !is_written(&format!("${{{it}}}"))) {
                by_name.entry(word.to_owned()).or_insert(StandIn { shown, is_invented: false });
            }
        }

        let mut services = BTreeMap::new();
        if marks.is_empty() {
            return Self { marks, by_name, services };
        }
        for key in stack.services.iter().map(|it| &it.name) {
            let span = key.span();
            let file = versions.first().and_then(|it| it.all().find(|(id, _)| *id == span.source));
            let written = file.and_then(|(_, it)| it.text.get(span.range())).unwrap_or_default();
            let written = written.trim_matches(['"', '\'']);
            if written != key.value && marks.iter().any(|it| written.contains(it)) {
                services.insert(key.value.clone(), with_short_marks(written, &marks));
            }
        }
        Self { marks, by_name, services }
    }

    /// Writes the names of services in a `text` as the stack file has them: `shop_web-{{ zone }}` for `shop_web-ZONE`.
    pub(crate) fn in_service_names(&self, text: &str) -> String {
        if self.services.is_empty() {
            return text.to_owned();
        }
        let is_of_name = |it: char| it.is_alphanumeric() || it == '-';
        let mut restored = String::new();
        let mut rest = text;
        while let Some(next) = rest.chars().next() {
            // The prefix of a full name ends with `_`, so a key can follow that, but not precede it.
            let starts_key = |key: &str| {
                let ends_name = |after: &str| !after.starts_with(|it| is_of_name(it) || it == '_');
                !key.is_empty() && rest.strip_prefix(key).is_some_and(ends_name)
            };
            // A name that has its placeholders is skipped, because `{{ NAME }}` contains the key `NAME`.
            let skipped = self.services.values().find(|it| rest.starts_with(*it));
            let found = self.services.iter().find(|(key, _)| starts_key(key));
            let (length, shown) = match (skipped, found) {
                (Some(written), _) => (written.len(), written.as_str()),
                (None, Some((key, written))) if !restored.ends_with(is_of_name) => {
                    (key.len(), written.as_str())
                }
                _ => (next.len_utf8(), &rest[..next.len_utf8()]),
            };
            restored.push_str(shown);
            rest = &rest[length..];
        }
        restored
    }

    /// Adds the placeholders of another stack.
    pub(crate) fn extend(&mut self, other: Self) {
        self.marks.extend(other.marks);
        self.by_name.extend(other.by_name);
        self.services.extend(other.services);
    }

    /// Whether the stack has no placeholders.
    pub(crate) fn is_empty(&self) -> bool {
        self.marks.is_empty()
    }

    /// Rewrites a sentence or a name. Of a template's expression, only the variable is left.
    pub(crate) fn restore(&self, text: &mut String) {
        if self.is_empty() {
            return;
        }
        let written = substitution_markers::restored(text, &self.marks);
        *text = self.in_value(&with_short_marks(&written, &self.marks));
        for (key, written) in &self.services {
            *text = text.replace(&format!("`{key}`"), &format!("`{written}`"));
        }
    }

    /// Rewrites the value in an edit. An expression that it quotes from the file stays whole.
    pub(crate) fn in_value(&self, value: &str) -> String {
        let is_of_name = |it: char| it.is_ascii_alphanumeric() || it == '_';
        let mut restored = String::new();
        let mut rest = value;
        while let Some(start) = rest.find(is_of_name) {
            let after = rest[start..].trim_start_matches(is_of_name);
            let (before, word) = rest[..rest.len() - after.len()].split_at(start);
            let outside_braces = before.strip_suffix("${").zip(after.strip_prefix('}'));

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
pub(crate) fn shown_mark(mark: &str) -> String {
    if mark.starts_with("{%") || mark.starts_with("{#") {
        return "{% … %}".to_owned();
    }
    for (open, close) in DELIMITERS {
        if let Some(expression) = mark.strip_prefix(open).and_then(|it| it.strip_suffix(close)) {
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
