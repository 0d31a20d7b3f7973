//! Decodes environment variables and build arguments, including values from the shell and from env
//! files.

use std::collections::HashMap;
use std::io;
use std::path::Path;

use crate::source::{FileKind, SourceId, SourceMapping, Span, Spanned, Unreadable, ValueLocation};
use crate::stack::decode::fields::scalar_text;
use crate::stack::decode::{FieldsToDecode, StackDecoder, key_text};
use crate::stack::env_placeholders::EnvTemplate;
use crate::stack::fact::StackProblemDetails;
use crate::stack::model::{Text, Texts, Variable};
use crate::stack::placeholder::is_filled_by_tool;
use crate::stack::substitution_markers;
use crate::value::env_file;
use crate::yaml::Value;

/// Whether variables are a service's environment or build arguments.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum VariableUsage {
    Service,
    Arguments,
}

impl StackDecoder<'_> {
    /// Decodes a service's `environment` or its build arguments, which are under `key`. They can be a mapping, or a
    /// list of `NAME=value`. The last duplicate wins.
    ///
    /// A service's variable without a value, such as `- TOKEN`, takes it from the shell that runs the deploy.
    /// `scope` turns that off for build arguments.
    pub(super) fn variables(
        &mut self,
        fields: &FieldsToDecode,
        key: &str,
        scope: VariableUsage,
    ) -> Vec<Variable> {
        let mut found = Vec::new();
        match fields.get(key).map(|it| &it.value) {
            Some(Value::Map(map)) => {
                for entry in &map.entries {
                    let value =
                        scalar_text(&entry.node).map(|text| Spanned::new(text, entry.node.place));
                    let name = key_text(entry);
                    let place = entry.node.place;
                    found.push(Variable { name, value, place, ..Variable::default() });
                }
            }
            Some(Value::List(items)) => {
                for item in items {
                    let Some(text) = self.list_item(item) else { continue };
                    let (name, value) = self.split(&text);
                    let place = text.place;
                    found.push(Variable { name, value, place, ..Variable::default() });
                }
            }
            _ => {}
        }

        let mut found = last_of_each_name(found);
        if scope == VariableUsage::Service {
            for variable in &mut found {
                self.take_from_shell(variable);
            }
        }
        found
    }

    fn take_from_shell(&self, variable: &mut Variable) {
        let empty = variable.value.as_ref().is_none_or(|it| it.value.is_empty());
        if empty && let Some(value) = self.environment.get(&variable.name.value) {
            let mut place = variable.place;
            place.written = SourceMapping::Interpolated { unset: false };
            variable.value = Some(Spanned::new(value.clone(), place));
            variable.from_shell = true;
        }
    }

    /// Merges the variables of env files with those of the stack file, which take precedence.
    pub(super) fn environment(&mut self, files: &Texts, written: Vec<Variable>) -> Vec<Variable> {
        let mut all = Vec::new();
        for (at, file) in files.iter().enumerate() {
            for mut variable in self.env_file(file) {
                variable.env_file = Some(at);
                // An empty value, as in `TOKEN=`, gives way to that of the shell that runs the deploy.
                self.take_from_shell(&mut variable);
                all.push(variable);
            }
        }
        // `written`, from the stack file, has no duplicates of its own to remove.
        if all.is_empty() {
            return written;
        }

        all.extend(written);
        last_of_each_name(all)
    }

    /// Reads the variables of one `env_file`. Reports a file that is unreadable or invalid, and returns none for it.
    fn env_file(&mut self, file: &Text) -> Vec<Variable> {
        let path = self.absolute(&file.value);
        let bytes = match self.disk.read(Path::new(&path)).and_then(env_file::within_limit) {
            Ok(bytes) => bytes,
            Err(error) => {
                self.unreadable_env_file(file, path, &error);
                return Vec::new();
            }
        };

        // The deploy may render the file as a template first. Its lines such as `{% if prod %}` are then no errors.
        let template = self.environment.env_placeholders().0.get(Path::new(&path));
        let lines = match template {
            Some(template) => env_file::parse(&template.without_statements(&bytes)),
            None => env_file::parse(&bytes),
        };
        // Register the file even if a line is invalid, so that it is still searched for secrets. `parse` reports invalid
        // bytes.
        let source =
            FileKind::ServiceEnv.decode(&bytes).ok().map(|text| self.env_source(&path, text));
        let lines = match lines {
            Ok(lines) => lines,
            Err(bad) => {
                let fact = StackProblemDetails::EnvFileLine {
                    path: file.value.clone(),
                    line: bad.line,
                    reason: bad.reason,
                };
                self.refuse(fact, file.place, path);
                return Vec::new();
            }
        };

        let Some(source) = source else { return Vec::new() };
        let lines = lines.into_iter().filter_map(|it| self.env_line(it, source, file.place.span));
        let mut variables: Vec<_> = lines.collect();
        // Unless all variables of the deploy are known, it may first decrypt or fill in the file, as with SOPS. Such
        // values are then not the real ones.
        if self.environment.unknown().variables {
            self.mark_filled_by_tool(&mut variables);
        }
        if let Some(template) = template {
            self.mark_placeholders(&mut variables, template);
        }
        variables
    }

    /// Marks the values of an env file as unknown if a step of the deploy fills them in, as Ansible does with
    /// `REGION={{ region }}`. Each placeholder becomes a `${NAME}` that only the deploy can resolve.
    fn mark_placeholders(&mut self, variables: &mut [Variable], template: &EnvTemplate) {
        let mut alternatives: HashMap<String, String> = HashMap::new();
        for Variable { name, value, .. } in variables {
            // If no step is known to fill in the value, it is checked as it is written.
            let filled = template.values.get(&name.value).filter(|it| it.is_filled());
            let (Some(filled), Some(value)) = (filled, value) else { continue };
            let is_under_if = !filled.conditions.is_empty();
            if is_under_if {
                // Several branches of `{% if %}` can set the variable, but later only its last line is kept. Give that
                // all values, joined with `|`, so that an edit of an earlier branch also shows as a change.
                let all = alternatives
                    .entry(name.value.clone())
                    .and_modify(|it| it.push('|'))
                    .or_default();
                all.push_str(&value.value);
                value.value.clone_from(all);
            } else if !filled.marks.iter().any(|it| value.value.contains(it)) {
                // Placeholders are recorded by the variable's name, so they can be in another line that sets it.
                continue;
            }

            value.value = filled.with_unknown_parts(&value.value);
            value.place.written = SourceMapping::Interpolated { unset: true };
            self.unknown.names.extend(&filled.names());
            self.unknown.add_whole(value.span(), value.value.clone());
        }
    }

    /// Reports an env file that cannot be read, unless it is expected only where the deploy runs.
    fn unreadable_env_file(&mut self, file: &Text, path: String, error: &io::Error) {
        // The deploy may create the file, or find it on its own machine. That can't be judged for a path such as
        // `${DIR}/app.env` while its variable is unset.
        if !file.place.is_unset() && self.is_elsewhere(error, &path) {
            self.files_elsewhere.insert(path);
            return;
        }

        let reason = Unreadable::from(error);
        // This program refuses a file that is too large or not regular, but Docker would read it.
        let docker_would_read = reason.is_ours();
        // A file that Git ignores may exist on the machine that deploys. With `is_strict`, the deploy runs right here.
        let is_ignored =
            !self.environment.unknown().is_strict && self.disk.is_ignored(Path::new(&path));
        let fact =
            StackProblemDetails::EnvFileMissing { path: file.value.clone(), reason, is_ignored };
        if docker_would_read {
            self.report(fact, file.place);
        } else {
            self.refuse(fact, file.place, path);
        }
    }

    /// Makes the values unknown that a tool decrypts or fills in, and drops the records of SOPS.
    fn mark_filled_by_tool(&mut self, variables: &mut Vec<Variable>) {
        if variables.iter().any(|it| it.name.value == "sops_version") {
            variables.retain(|it| !it.name.starts_with("sops_"));
        }

        for Variable { name, value, .. } in variables {
            let Some(value) = value.as_mut().filter(|it| is_filled_by_tool(it)) else { continue };
            let name = substitution_markers::name(name);
            value.value = format!("${{{name}}}");
            value.place.written = SourceMapping::Interpolated { unset: true };
            self.unknown.names.extend([&name]);
            self.unknown.add_whole(value.span(), value.value.clone());
        }
    }

    fn is_elsewhere(&self, error: &io::Error, path: &str) -> bool {
        self.environment.unknown().files.explains(error, Path::new(path), self.disk)
    }

    /// Adds an env file to the sources only once, so that a file shared by services is not reported
    /// twice.
    fn env_source(&mut self, path: &str, text: String) -> SourceId {
        let known = self.env_files.iter().find(|&&it| self.sources.get(it).name == path).copied();
        known.unwrap_or_else(|| {
            let source = self.sources.add(path, text);
            self.env_files.push(source);
            source
        })
    }

    /// Converts a line of an env file. A bare name takes its value from the shell, and is dropped
    /// if it is not set there. `via` is the span of the `env_file` entry that names the file.
    fn env_line(&self, line: env_file::Variable, source: SourceId, via: Span) -> Option<Variable> {
        let from_shell = line.value.is_none();
        let shell = || self.environment.get(&line.name).cloned();
        let value = line.value.clone().or_else(shell)?;

        let at = |start: usize, end: usize| ValueLocation {
            span: Span::new(source, start, end),
            via: Some(via),
            written: SourceMapping::verbatim(start),
        };
        let start = line.range.start;
        let end = line.range.end;
        let after_name = start + line.name.len();
        // A value from the shell is not written anywhere, so it points at the whole line. Any other follows the `=`.
        let value_start = if from_shell { start } else { (after_name + 1).min(end) };

        Some(Variable {
            name: Spanned::new(line.name, at(start, after_name)),
            value: Some(Spanned::new(value, at(value_start, end))),
            place: at(start, end),
            from_shell,
            env_file: None,
        })
    }
}

/// Removes duplicate names, keeping the last value at the position of the first.
fn last_of_each_name(variables: Vec<Variable>) -> Vec<Variable> {
    let mut found: Vec<Variable> = Vec::with_capacity(variables.len());
    let mut places: HashMap<String, usize> = HashMap::with_capacity(variables.len());
    for variable in variables {
        if let Some(&at) = places.get(&variable.name.value) {
            found[at] = variable;
        } else {
            places.insert(variable.name.value.clone(), found.len());
            found.push(variable);
        }
    }
    found
}
