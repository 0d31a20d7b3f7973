//! Whether a program might listen on a port. Any mention of the number counts, because one version of a service does
//! not show which settings matter.

use swarm_plan_core::image::program::{Program, Settings};
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::field::{FieldValue, has_unknown};
use swarm_plan_core::stack::model::text;

use crate::behavior::listening::published_targets;
use crate::behavior::listening::settings_files::has_settings_file;
use crate::behavior::listening::stock::may_open_unnamed;
use crate::behavior::mounts::path_contains;
use crate::behavior::services::{command_line, has_unknown_variable};

/// Parts of the names of variables that can set the port of a server.
const OF_PORTS: &[&str] = &["ADDR", "ARGS", "BIND", "FLAGS", "LISTEN", "OPT", "PORT"];

/// Whether a text contains a number, and not only as a part of a longer one.
pub(crate) fn has_number(text: &str, number: u32) -> bool {
    text.split(|it: char| !it.is_ascii_digit()).any(|it| it.parse() == Ok(number))
}

/// Whether the command or a variable may tell the program to listen on a port.
pub(crate) fn may_name_port(service: &Service, port: u32) -> bool {
    may_name_port_in(service, port, |_| true)
}

/// Like [`may_name_port`], but only the variables for which `counts` holds are considered.
fn may_name_port_in(service: &Service, port: u32, counts: impl Fn(&str) -> bool) -> bool {
    let mut variables = service.environment.iter().filter(|it| counts(&it.name));
    let in_variable = variables.any(|it| match FieldValue::of(&it.value) {
        FieldValue::Known(value) => has_number(value, port),
        FieldValue::Absent | FieldValue::Unknown(_) => {
            OF_PORTS.iter().any(|part| it.name.contains(part))
        }
    });
    in_variable
        || has_unknown_variable(service)
        || has_unknown(command_line(service))
        || command_line(service).any(|it| has_number(it, port))
}

/// Whether a service that runs a well-known `program` certainly doesn't listen on `port`: it isn't one of the program's
/// own ports, and nothing in the service could open it.
pub(crate) fn lacks_port(service: &Service, program: &Program, port: u32) -> bool {
    // We must see all settings of the program: a custom entrypoint or a mounted file could set any port.
    let has_all_settings = match program.other_ports {
        // Our list of its ports may be incomplete.
        None => false,
        // It has no config file, so only a file that a variable names counts.
        Some(Settings::Options) => {
            service.entrypoint.is_none() && !has_settings_file(service, program)
        }
        // It reads files by itself, so anything but its data and its passwords counts.
        Some(Settings::Config | Settings::Plugins) => {
            service.entrypoint.is_none() && !has_files(service, program)
        }
    };
    let mut test = service.healthcheck.iter().flat_map(|it| &it.test);
    // A shell, a script, or a variable that a shell expands can set anything. `sh` also matches `bash` and `start.sh`.
    let is_script = |it: &str| it.contains('$') || it.ends_with("sh");

    let is_own_port =
        || program.protocol(port).is_some() || may_open_unnamed(service, program, port);
    let may_be_configured = || {
        may_name_port_in(service, port, |it| !program.ignores_port_in(it))
            || command_line(service).any(|it| is_script(it))
    };
    // A health check that uses the port suggests that it is open.
    has_all_settings
        && !is_own_port()
        && !may_be_configured()
        && !test.any(|it| has_number(it, port))
}

/// Returns whether the port appears in the service's settings. If so, the program might be
/// configured to listen on it.
pub(crate) fn mentions_port(service: &Service, port: u32) -> bool {
    let values = service.environment.iter().filter_map(|it| it.value.as_ref());
    let test = service.healthcheck.iter().flat_map(|it| &it.test);
    let mut texts = values.chain(command_line(service)).chain(test).chain(&service.expose);
    texts.any(|it| has_number(it, port)) || published_targets(service).any(|it| it.value == port)
}

/// Whether a service gets files other than its data and its passwords.
pub fn has_files(service: &Service, program: &Program) -> bool {
    let is_data = |target: &str| program.data.iter().any(|it| path_contains(target, &it.path));
    !service.configs.is_empty()
        || service.secrets.iter().any(|it| text(it.target.as_ref()).contains(['/', '.']))
        || service.volumes.iter().any(|it| !is_data(text(it.target.as_ref())))
        || has_settings_file(service, program)
}
