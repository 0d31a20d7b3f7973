//! What the settings of a service say about the protocols of its listeners.

use swarm_plan_core::image::program::Program;
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::model::Variable;

use crate::behavior::listening::has_files;
use crate::behavior::services::command_line;

/// Whether the settings of a service may turn on TLS.
pub(crate) fn may_use_tls(service: &Service, program: &Program) -> bool {
    let is_sign = |text: &str| {
        let text = text.to_ascii_lowercase();
        ["cert", "protocol", "ssl", "tls", "https"].iter().any(|it| text.contains(it))
    };
    program.other_ports.is_none()
        || has_files(service, program)
        || service.environment.iter().any(|it| is_sign(&it.name))
        || command_line(service).any(|it| is_sign(it))
}

/// Returns the variable of a setting, with either of the prefixes that images of Kafka use.
pub(crate) fn kafka_setting<'a>(service: &'a Service, ending: &str) -> Option<&'a Variable> {
    let is_named = |name: &str| {
        let rest = name.strip_prefix("KAFKA_CFG_").or_else(|| name.strip_prefix("KAFKA_"));
        rest == Some(ending)
    };
    service.environment.iter().find(|it| is_named(&it.name.value))
}
