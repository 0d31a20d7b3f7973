//! The directives of proxies, for the rules about settings that are not addresses of other services.

use swarm_plan_core::source::Place;
use swarm_plan_core::stack::{Service, Stack};

use crate::models::calls::config::files::mounted;
use crate::models::calls::config::tokens::{self, End, Syntax};
use crate::models::calls::config::{Program, Reading, lines};

/// A configuration file of a proxy.
pub(crate) struct ConfigFile<'a> {
    pub program: Program,
    /// The location of the config or the mount in the service.
    pub place: Place,
    /// The name of the file in the repository.
    pub name: &'a str,
    pub directives: Vec<Directive<'a>>,
}

/// A directive, or a line of YAML or TOML.
pub(crate) struct Directive<'a> {
    /// Its words without quotes. There is at least one.
    pub words: Vec<&'a str>,
    /// The one-based line in which it starts.
    pub line: usize,
}

/// Returns the configuration files of the proxy that a service runs.
pub(crate) fn config_files<'a>(service: &Service, stack: &'a Stack) -> Vec<ConfigFile<'a>> {
    let files = mounted(service, stack)
        .into_iter()
        .filter(|(file, _)| !matches!(file.program, Program::Grafana | Program::Prometheus));
    let name = |path: &str| {
        let path =
            stack.surroundings.config_contents.get_key_value(path).map_or("", |(key, _)| key);
        path.rsplit(['/', '\\']).next().unwrap_or(path)
    };
    let files = files.map(|(file, content)| ConfigFile {
        program: file.program,
        place: file.place,
        name: name(&file.path),
        directives: directives(content, file.program),
    });
    files.collect()
}

/// Splits the configuration file of a program into directives, each with its words and its line.
fn directives(content: &str, program: Program) -> Vec<Directive<'_>> {
    let syntax = match program {
        Program::Caddy => Syntax::Caddy,
        Program::Nginx => Syntax::Nginx,
        // YAML and TOML have the same lines and comments.
        Program::Grafana | Program::HaProxy | Program::Prometheus | Program::Traefik => {
            Syntax::HaProxy
        }
    };

    let line_of = lines(content);
    let mut found = Vec::new();
    for tokens::Directive { mut words, end } in
        tokens::directives(content, syntax, &mut Reading::default())
    {
        let line = words.first().map_or(1, |it| line_of(it));
        if program == Program::Traefik {
            let parts =
                words.iter().flat_map(|it| it.split(['"', '\'', '[', ']', '{', '}', ',', '=']));
            words = parts.filter(|it| !it.is_empty()).collect();
        }
        // The block of global options has no name.
        if program == Program::Caddy && end == End::Open {
            words.push("{");
        }
        if !words.is_empty() {
            found.push(Directive { words, line });
        }
    }
    found
}
