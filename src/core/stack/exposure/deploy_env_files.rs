//! Secrets that reach the environment of a service from an env file that the deploy loads.

use std::path::Path;

use rustc_hash::FxHashSet;

use super::{Exposure, Section, in_file};
use crate::source::{Files, SourceId, Sources, decode};
use crate::stack::Stack;
use crate::stack::environment::Environment;

/// The words in the name of a file whose values are only samples.
const SAMPLES: [&str; 7] = ["dist", "example", "md", "sample", "template", "tmpl", "tpl"];

/// Returns the secrets in the env file at the absolute `path`, if Git tracks it, and a service gets them as variables.
/// A file with such a secret is added to `sources`.
///
/// For example, the deploy script runs `. ./prod.env`, and a service has `DB_PASSWORD: ${DB_PASSWORD}`. The
/// stack file has no secret, but the committed `prod.env` does.
pub fn in_loaded_file(
    path: &Path,
    stack: &Stack,
    environment: &Environment,
    sources: &mut Sources,
    disk: &dyn Files,
) -> Vec<Exposure> {
    let file_name = path.file_name().unwrap_or_default().to_string_lossy();
    // A file such as `.env.example` only has sample values.
    if file_name.split(['.', '-', '_']).any(|it| SAMPLES.contains(&it)) {
        return Vec::new();
    }

    let name = path.to_string_lossy();
    // An `env_file` has been searched as a whole.
    if stack.env_files.iter().any(|it| sources.get(*it).name == name) {
        return Vec::new();
    }

    let used = used_variables(stack);
    if used.is_empty() {
        return Vec::new();
    }

    let Ok(Ok(text)) = disk.read(path).map(decode) else { return Vec::new() };
    let mut found = in_file(SourceId::default(), &text, Section::EnvFile);
    // Keep only the secrets that the deploy is known to pass on.
    found.retain(|exposure| {
        let variable = variable_at(&text, exposure.span.start());
        let secret = &text[exposure.span.range()];

        // An `assumed` variable comes from a `.env` file that the deploy is not known to read. The final value must
        // still contain the secret, because a later file can replace it, and a shell can compute it.
        used.contains(variable)
            && !environment.assumed().contains(variable)
            && environment.get(variable).is_some_and(|it| it.contains(secret))
    });

    if found.is_empty() || !disk.is_tracked(path) {
        return Vec::new();
    }

    // The search used a dummy source ID, because only a file with a secret gets one.
    let source = sources.add(name, text);
    for exposure in &mut found {
        exposure.span.source = source;
    }
    // Drop the values that only refer to something, such as the name of a Docker secret.
    super::references::remove(&mut found, stack, sources, disk);
    found
}

/// Returns the name that an env file sets in the line of a byte offset.
fn variable_at(text: &str, offset: usize) -> &str {
    let line = text[..offset].rsplit('\n').next().unwrap_or_default();
    let name = line.split('=').next().unwrap_or_default().trim_start_matches('\u{feff}').trim();
    name.strip_prefix("export ").unwrap_or(name).trim_start()
}

/// Returns the variables of the deploy that the `environment` of a service takes.
fn used_variables(stack: &Stack) -> FxHashSet<&str> {
    let all = || stack.services.iter().flat_map(|it| &it.environment);
    let values: FxHashSet<_> = all().map(|it| it.place.span).collect();
    let uses = stack.variables.iter().filter(|it| values.contains(&it.place.span));
    let passed = all().filter(|it| it.from_shell).map(|it| it.name.as_str());
    uses.map(|it| it.name.as_str()).chain(passed).collect()
}
