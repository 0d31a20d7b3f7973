//! What the table of programs proves about the ports of a service that runs a public image.
//!
//! Its facts hold for the image as it is published. A script or a config file can open any port, and can give a meaning
//! to any variable.

use swarm_plan_core::image::program::{Program, Settings};
use swarm_plan_core::stack::model::{Variable, text};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::shell::is_shell;

use crate::behavior::calls::config::mounts::{ContainerMounts, Mount};
use crate::behavior::execution::command_words;
use crate::behavior::listening::settings_files::may_have_settings;
use crate::behavior::services::{command_line, recognized_image};

/// A service whose image has default ports in the table of programs.
pub struct StockServer<'a> {
    pub program: &'static Program,
    service: &'a Service,
    /// The mounts that can have a setting for a port.
    configs: Vec<Mount<'a>>,
}

impl<'a> StockServer<'a> {
    pub fn of(service: &'a Service, stack: &'a Stack) -> Option<Self> {
        let program = recognized_image(service).filter(|it| !it.is_copy())?.program();
        if program.ports.is_empty() && program.usual_port.is_empty() {
            return None;
        }

        let mut configs = ContainerMounts::of(service, stack).all;
        configs.retain(|it| may_have_settings(&it.target, service, program));
        Some(Self { program, service, configs })
    }

    /// Whether a variable cannot open a port, as `REDIS_PORT` can't unless a shell passes it to Redis.
    pub fn ignores(&self, variable: &str) -> bool {
        self.program.ignores_port_in(variable)
            && self.configs.is_empty()
            && !self.has_own_start()
            && !command_line(self.service).any(|it| it.contains(variable))
    }

    /// Whether `port` is closed unless a setting names it. `are_files_read` says whether the mounted files from the
    /// repository were searched for it.
    pub(crate) fn opens_only_by_name(&self, port: u32, are_files_read: bool) -> bool {
        let is_read = |config: &Mount| are_files_read && config.source.is_some();
        let has_all_settings = match self.program.other_ports {
            None if self.program.usual_port.is_empty() => false,
            Some(Settings::Plugins) => self.configs.is_empty(),
            _ => self.configs.iter().all(is_read),
        };
        has_all_settings
            && !may_open_unnamed(self.service, self.program, port)
            && !self.has_own_start()
    }

    /// Whether the service runs a script or a program that is not the image's own.
    fn has_own_start(&self) -> bool {
        let own = self.program.start.as_ref().and_then(|it| it.entrypoint.first());
        let is_of_image =
            |word: &str| word.ends_with("docker-entrypoint.sh") || own.is_some_and(|it| it == word);
        let mut entrypoint = self.service.entrypoint.iter().flatten();
        entrypoint.next().is_some_and(|it| !is_shell(it) && !is_of_image(it))
            || command_words(self.service).iter().any(|it| {
                it.contains('.') && it.rsplit('.').next() == Some("sh") && !is_of_image(it)
            })
    }
}

/// Whether a program may open `port` although it is not among its usual ones, and no setting names it.
pub(super) fn may_open_unnamed(service: &Service, program: &Program, port: u32) -> bool {
    let variables = service
        .environment
        .iter()
        .filter(|it| program.more_port_variables.contains(&it.name.value));
    let mut arguments = command_line(service).chain(variables.flat_map(|it| &it.value));
    let is_turned_on = |(prefix, ports): (&String, &Vec<u32>)| {
        ports.contains(&port) && service.environment.iter().any(|it| it.name.starts_with(prefix))
    };
    program.more_ports.contains(&port)
        || program.optional_ports.iter().any(is_turned_on)
        || arguments.any(|argument| program.port_modes.iter().any(|it| argument.contains(it)))
}

/// Returns a variable that is meant to open `port`, but that the program does not read.
pub(crate) fn ignored_port_variable<'a>(
    service: &'a Service,
    program: &Program,
    port: u32,
) -> Option<&'a Variable> {
    service.environment.iter().find(|it| {
        it.name.ends_with("PORT")
            && program.ignores_port_in(&it.name)
            && text(it.value.as_ref()).parse() == Ok(port)
    })
}
