//! The arguments with which common servers get the address to listen on, if their names don't say so as `--bind` does.

use swarm_plan_core::shell::{CommandLine, ProgramInvocation, program_name};
use swarm_plan_core::stack::Service;

use crate::behavior::calls::command_line;

/// The words of a server's command, and its options for that address. An empty one stands for an operand.
const SERVERS: &[(&[&str], &[&str])] = &[
    (&["artisan", "octane:start"], &["--host"]),
    (&["artisan", "serve"], &["--host"]),
    (&["fastapi"], &["--host"]),
    (&["flask"], &["--host", "-h"]),
    (&["ng", "serve"], &["--host"]),
    (&["php"], &["-S"]),
    (&["runserver"], &[""]),
    (&["runserver_plus"], &[""]),
    (&["uvicorn"], &["--host"]),
    (&["uwsgi"], &["--http", "--http-socket", "--socket", "-s"]),
    (&["vite"], &["--host"]),
    (&["waitress-serve"], &["--host"]),
];

/// Whether a service tells a known server to listen on `host`, as `uvicorn --host web` does, so that it is no call.
/// `option` is the option that precedes the host in the service's command.
pub(super) fn listens_on(host: &str, option: &str, service: &Service) -> bool {
    let line = CommandLine::of(&command_line(service).map(|it| it.as_str()).collect::<Vec<_>>());
    let has_address = |command: &ProgramInvocation| {
        let mut values = command.words.iter().filter_map(|it| it.text.rsplit('=').next());
        values.any(|it| it.split(':').next() == Some(host))
    };

    line.commands.iter().filter(|it| has_address(it)).any(|command| {
        let has = |wanted: &&str| command.words.iter().any(|it| program_name(&it.text) == *wanted);
        // An empty option in `SERVERS` means that the address is an operand. Any `option` matches that, because in
        // `runserver --noreload web:8000`, the switch only seems to take the address.
        let takes_address = |own: &&str| own.is_empty() || *own == option;
        SERVERS
            .iter()
            .any(|(words, options)| words.iter().all(has) && options.iter().any(takes_address))
    })
}
