//! How the image of a service starts, for the helps that change its `command` or `entrypoint`.

use swarm_plan_core::image::program::Start;
use swarm_plan_core::stack::Service;

use crate::behavior::message_format::backticked_snippet;
use crate::behavior::services::{command_line, recognized_image};

fn image_start(service: &Service) -> Option<&'static Start> {
    recognized_image(service)?.start()
}

/// Whether the image is known to have no `sh`.
pub(crate) fn lacks_shell(service: &Service) -> bool {
    image_start(service).is_some_and(|it| !it.has_shell)
}

/// Returns the entrypoint of the image, if that is known and the service has none of its own.
pub(crate) fn image_entrypoint(service: &Service) -> Option<String> {
    let start = image_start(service).filter(|_| service.entrypoint.is_none())?;
    Some(start.entrypoint.join(" "))
}

/// Returns the words with which a script in `entrypoint` starts the program as before, if they are known.
pub(crate) fn start_in_script(service: &Service) -> Option<String> {
    let entrypoint = image_entrypoint(service)?;
    if service.command.is_some() {
        return Some(format!("{entrypoint} \"$$@\""));
    }
    let arguments = &image_start(service)?.arguments;
    Some(arguments.iter().fold(entrypoint, |words, it| format!("{words} {it}")))
}

/// Returns the further step of a help that adds an option. A first `command` replaces the image's default arguments,
/// such as the `--config.file` without which blackbox-exporter exits.
pub(crate) fn default_arguments_step(service: &Service) -> Option<String> {
    if command_line(service).next().is_some() {
        return None;
    }
    let step = "`command` replaces the default arguments of the image, so repeat them there";
    match image_start(service).map(|it| it.arguments.as_slice()) {
        None => Some(format!("{step}; `docker image inspect` shows them")),
        Some([]) => None,
        Some(arguments) => {
            let quoted: Vec<_> = arguments.iter().map(|it| backticked_snippet(it)).collect();
            Some(format!("{step}: {}", quoted.join(" and ")))
        }
    }
}
