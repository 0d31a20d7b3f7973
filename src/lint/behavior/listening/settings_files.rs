//! Whether a program may read settings from a mounted file, which could then open any port.

use swarm_plan_core::image::program::{Program, Settings};
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::model::text;

use crate::behavior::calls::config::mounts::{config_path, secret_path};
use crate::behavior::mounts::path_contains;
use crate::behavior::services::command_line;

/// Parts of the names of variables that lead to a config file or its directory.
const CONFIG_VARIABLES: [&str; 5] = ["CFG", "CONF", "ENV_FILE", "PLUGINS_FILE", "TEMPLATE"];

/// The extensions by which an argument without a directory is taken for a config file.
const CONFIG_EXTENSIONS: [&str; 5] = [".cnf", ".conf", ".ini", ".yaml", ".yml"];

/// Parts of the word before a path that show that the file has a credential, as in `--keyFile` and `$(cat`.
const CREDENTIAL_READERS: [&str; 7] = ["$(", "<", "`", "acl", "cert", "key", "pass"];

/// Whether a program may read settings from any mount of a service.
pub(super) fn has_settings_file(service: &Service, program: &Program) -> bool {
    let volumes = service.volumes.iter().map(|it| text(it.target.as_ref()).to_owned());
    let configs = service.configs.iter().map(config_path);
    let mut targets = volumes.chain(configs).chain(service.secrets.iter().map(secret_path));
    targets.any(|it| may_have_settings(it.trim_end_matches('/'), service, program))
}

/// Whether a program may read settings from the mount at `target`: it looks there, or the service tells it to.
pub(super) fn may_have_settings(target: &str, service: &Service, program: &Program) -> bool {
    let takes_only_options = program.other_ports == Some(Settings::Options);
    let is_named_by_variable = service.environment.iter().any(|it| {
        // A program without a config file can still read its variables from files.
        let counts =
            leads_to_settings(&it.name) && (!takes_only_options || it.name.contains("FILE"));
        counts && is_path_to(text(it.value.as_ref()), target)
    });
    if is_named_by_variable || takes_only_options {
        return is_named_by_variable;
    }

    program.port_files.iter().any(|it| path_contains(it, target) || path_contains(target, it))
        || is_named_by_command(target, service, program)
}

/// Whether a variable names a config file, or a file with a port, as `N8N_PORT_FILE` does.
fn leads_to_settings(variable: &str) -> bool {
    CONFIG_VARIABLES.iter().any(|it| variable.contains(it))
        || (variable.contains("_PORT") && variable.ends_with("_FILE"))
}

/// Whether the value of a variable has a path in the mount at `target`, or is a directory above it.
fn is_path_to(value: &str, target: &str) -> bool {
    // RabbitMQ adds the extension itself.
    let is_stem = target.strip_prefix(value).is_some_and(|it| it.starts_with(['.', '/']));
    value.contains(target) || (value.len() > 1 && is_stem)
}

/// Whether the command names a config file in the mount at `target`, as `redis-server /run/secrets/cache` does.
fn is_named_by_command(target: &str, service: &Service, program: &Program) -> bool {
    // Whether the mount holds the program's data directory, such as `/data` of Redis.
    let is_data = program.data.iter().any(|it| path_contains(target, &it.path));
    let words = command_line(service).flat_map(|it| it.split([' ', '\n', '=']));
    let words: Vec<_> = words.map(|it| it.trim_matches(['"', '\''])).collect();

    words.iter().enumerate().any(|(index, word)| {
        let Some((prefix, _)) = word.split_once(target) else {
            // The word doesn't name the mount. But a relative `redis.conf` can still be in it, because the data
            // directory is usually the working directory too.
            let is_config = CONFIG_EXTENSIONS.iter().any(|it| word.ends_with(it));
            return is_data && is_config && !word.starts_with('/');
        };

        // Assume that the word has a path in the mount. The text before it, such as an option, says what the file is
        // for. A previous word with a slash is another path, not an option.
        let option = words[..index].last().filter(|it| !it.contains('/')).unwrap_or(&"");
        let before = format!("{option} {prefix}").to_ascii_lowercase();
        // Assume that a secret after `--keyFile` or `$(cat` holds no settings, unless its name has `conf`.
        let is_credential = target.starts_with("/run/secrets/")
            && !target.contains("conf")
            && CREDENTIAL_READERS.iter().any(|it| before.contains(it));
        // `--dir /data` names no file.
        let is_data_itself = is_data && word.trim_end_matches('/') == target;
        !is_credential && !is_data_itself
    })
}
