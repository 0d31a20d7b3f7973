//! Placeholders in variables that a container sets again when it starts, usually from a Docker secret.

use std::path::Path;

use swarm_plan_core::secret::LeakSeverity;
use swarm_plan_core::shell::CommandLine;
use swarm_plan_core::source::{FileKind, Files, Sources};
use swarm_plan_core::stack::exposure::Exposure;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::execution::{commands, runs_file};
use crate::behavior::files::config_path;

/// Words that could be a weak password elsewhere, but mark a placeholder in a variable that is overwritten.
const MARKERS: &[&str] =
    &["change", "changeme", "entrypoint", "overridden", "overwritten", "replaced", "runtime"];

/// Whether an apparent password in a variable is only a placeholder that each service overwrites when it starts, as
/// with `PASSWORD: changeme` and a command that runs `export PASSWORD=$$(cat /run/secrets/db)`.
pub(crate) fn is_overwritten_placeholder(
    exposure: &Exposure,
    stack: &Stack,
    sources: &Sources,
    disk: &dyn Files,
) -> bool {
    let span = exposure.span;
    let value = sources.get(span.source).text.get(span.range()).unwrap_or_default();
    // A real password has leaked even if it is overwritten. Words such as `changeme` mark a placeholder here.
    if exposure.leak.gravity != LeakSeverity::Placeholder && !has_marker(value) {
        return false;
    }

    // Several services can get the value through an anchor or an env file.
    let receivers = stack.services.iter().filter_map(|service| {
        let variable = service.environment.iter().find(|it| it.place.span.contains(span))?;
        Some((service, variable.name.as_str()))
    });
    let mut receivers = receivers.peekable();
    receivers.peek().is_some()
        && receivers.all(|(service, name)| {
            // The command can set the variable itself, or run a script from a config that does.
            overwrites(&commands(service), name, value)
                || start_scripts(service, stack, disk)
                    .any(|script| overwrites(&CommandLine::of(&["sh", "-c", &script]), name, value))
        })
}

/// Whether a value has only plain words, and one of them is among the [`MARKERS`].
fn has_marker(value: &str) -> bool {
    let mut words = value.split(['-', '_', ' ']);
    words.clone().all(|it| it.chars().all(char::is_alphabetic))
        && words.any(|word| MARKERS.iter().any(|it| word.eq_ignore_ascii_case(it)))
}

/// Whether a command line gives the variable `name` a value without its `placeholder`.
fn overwrites(line: &CommandLine, name: &str, placeholder: &str) -> bool {
    let mut values =
        line.assignments.iter().filter_map(|it| it.text.strip_prefix(name)?.strip_prefix('='));
    // `${URL:-…}` keeps the old value, but `${URL/PLACEHOLDER/…}` does not.
    values.any(|value| !reads_variable(value, name) || value.contains(placeholder))
}

fn reads_variable(value: &str, name: &str) -> bool {
    let mut rests =
        value.split('$').skip(1).filter_map(|it| it.trim_start_matches('{').strip_prefix(name));
    rests.any(|rest| !rest.starts_with(|it: char| it.is_alphanumeric() || it == '_'))
}

/// Returns the contents of the configs that a service runs.
fn start_scripts(
    service: &Service,
    stack: &Stack,
    disk: &dyn Files,
) -> impl Iterator<Item = String> {
    let started = service.configs.iter().filter(move |it| runs_file(service, &config_path(it)));
    started.filter_map(move |reference| {
        let config =
            stack.configs.iter().find(|it| it.name.value == text(reference.source.as_ref()))?;
        FileKind::Other.decode(&disk.read(Path::new(&config.file.as_ref()?.value)).ok()?).ok()
    })
}
