//! The directives of proxies, for the rules about settings that are not addresses of other services.

use swarm_plan_core::source::ValueLocation;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::config::files::mounted;
use crate::behavior::calls::config::tokens::{self, ConfigSyntax, DirectiveEnd};
use crate::behavior::calls::config::{ConfigReading, ConfiguredProgram, lines};

/// A configuration file of a proxy.
pub struct ProxyConfigFile<'a> {
    pub program: ConfiguredProgram,
    /// The location of the config or the mount in the service.
    pub place: ValueLocation,
    /// The path in the container at which the file, or a directory above it, is mounted.
    pub mount_target: String,
    /// The name of the file in the repository.
    pub name: &'a str,
    pub directives: Vec<Directive<'a>>,
}

/// A directive, or a line of YAML or TOML.
pub struct Directive<'a> {
    /// Its words without quotes. There is at least one.
    pub words: Vec<&'a str>,
    /// The one-based line in which it starts.
    pub line: usize,
}

/// Returns the configuration files of the proxy that a service runs.
pub fn config_files<'a>(service: &Service, stack: &'a Stack) -> Vec<ProxyConfigFile<'a>> {
    let files = mounted(service, stack).into_iter().filter(|(file, _)| {
        !matches!(file.program, ConfiguredProgram::Grafana | ConfiguredProgram::Prometheus)
    });
    let name = |path: &str| {
        // Borrow the stack's copy of the path, because the result outlives `file`.
        let path =
            stack.context.config_texts.contents.get_key_value(path).map_or("", |(key, _)| key);
        path.rsplit(['/', '\\']).next().unwrap_or(path)
    };
    let files = files.map(|(file, content)| ProxyConfigFile {
        program: file.program,
        place: file.place,
        name: name(&file.path),
        mount_target: file.mount_target,
        directives: directives(content, file.program),
    });
    files.collect()
}

/// Splits the configuration file of a program into directives, each with its words and its line.
///
/// Rules search these for settings such as Caddy's `admin :2019`. That needs no structure, so a line of YAML or TOML
/// also counts as a directive.
fn directives(content: &str, program: ConfiguredProgram) -> Vec<Directive<'_>> {
    let syntax = match program {
        ConfiguredProgram::Caddy => ConfigSyntax::Caddy,
        ConfiguredProgram::Nginx => ConfigSyntax::Nginx,
        // Like `haproxy.cfg`, YAML and TOML are read line by line, and have `#` comments.
        ConfiguredProgram::Grafana
        | ConfiguredProgram::HaProxy
        | ConfiguredProgram::Prometheus
        | ConfiguredProgram::Traefik => ConfigSyntax::HaProxy,
    };

    let line_of = lines(content);
    let mut found = Vec::new();
    for tokens::ConfigDirective { mut words, end } in
        tokens::directives(content, syntax, &mut ConfigReading::default())
    {
        let line = words.first().map_or(1, |it| line_of(it));
        // In Traefik's files, remove the punctuation of YAML and TOML, so that `key=["a","b"]` gives the words `key`,
        // `a` and `b`.
        if program == ConfiguredProgram::Traefik {
            let parts =
                words.iter().flat_map(|it| it.split(['"', '\'', '[', ']', '{', '}', ',', '=']));
            words = parts.filter(|it| !it.is_empty()).collect();
        }
        // Keep the brace as a word. Caddy's block of global options has no name, and would otherwise be dropped.
        if program == ConfiguredProgram::Caddy && end == DirectiveEnd::Open {
            words.push("{");
        }
        if !words.is_empty() {
            found.push(Directive { words, line });
        }
    }
    found
}
