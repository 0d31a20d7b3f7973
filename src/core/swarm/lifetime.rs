//! Whether the program of a service is meant to keep running, or to end.
//!
//! Swarm cannot tell: it takes any task that exits with 0 for complete.

use crate::image::{self, Kind, RecognizedImage};
use crate::shell::{CommandLine, ProgramInvocation, program_name};
use crate::source::Named;
use crate::stack::Service;
use crate::stack::field::known_items;
use crate::stack::model::Text;
use crate::swarm::convert::NAMESPACE_LABEL;
use crate::swarm::spec::ServiceSpec;
use crate::value::namespace::Namespace;

/// How long the program of a service is meant to run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Lifetime {
    /// It runs until it is stopped, so a task that has ended is missing.
    Server,
    /// It does its work and ends, as a job or a migration does.
    OneShot,
    #[default]
    Unknown,
}

/// What a stack file or a spec says about a program.
struct LifetimeClues<'a> {
    /// The name of the service, without that of its stack.
    name: &'a str,
    /// Whether it is a job of Swarm, or one that swarm-cronjob starts.
    is_job: bool,
    image: &'a str,
    entrypoint: Vec<&'a str>,
    command: Vec<&'a str>,
    /// Whether it has a published port, a route or a health check.
    is_expected_to_answer: bool,
}

impl Lifetime {
    /// Judges a service of a stack file. `is_called` tells whether another service connects to it.
    pub fn of_service(service: &Named<Service>, is_called: impl FnOnce() -> bool) -> Self {
        LifetimeClues::of_service(service).lifetime(is_called)
    }

    /// Guesses from its spec whether a service is meant to keep running or to end. `all` are the services that may
    /// connect to it, which would show that it is a server.
    pub fn of_spec<'a>(spec: &ServiceSpec, all: impl IntoIterator<Item = &'a ServiceSpec>) -> Self {
        let container = &spec.task_template.container_spec;
        let stack = spec.labels.get(NAMESPACE_LABEL);
        let signs = LifetimeClues {
            name: stack.map_or(spec.name.as_str(), |it| Namespace(it).strip(&spec.name)),
            is_job: spec.mode.is_job() || is_cron_job(spec),
            image: &container.image,
            // The Engine API calls the entrypoint `command`, and the command `args`.
            entrypoint: container.command.iter().map(String::as_str).collect(),
            command: container.args.iter().map(String::as_str).collect(),
            // `VIRTUAL_HOST` gives a service a route in `nginx-proxy`, as labels do in Traefik.
            is_expected_to_answer: spec.endpoint_spec.iter().any(|it| !it.ports.is_empty())
                || has_route(spec.labels.iter().map(|(name, value)| (&**name, &**value)))
                || container.env.iter().any(|it| it.starts_with("VIRTUAL_HOST="))
                || has_health_check(spec),
        };
        signs.lifetime(|| all.into_iter().any(|caller| calls(caller, spec)))
    }
}

impl<'a> LifetimeClues<'a> {
    fn of_service(service: &'a Named<Service>) -> Self {
        let check = service.healthcheck.as_ref().and_then(|it| it.test.first());
        Self {
            name: &service.name.value,
            is_job: service.is_job() || cron_label(service).is_some(),
            image: known_items(&service.image).next().map_or("", |it| it.value.as_str()),
            entrypoint: service.entrypoint.iter().flatten().map(|it| it.value.as_str()).collect(),
            command: service.command.iter().flatten().map(|it| it.value.as_str()).collect(),
            is_expected_to_answer: has_port_or_route(service)
                || check.is_some_and(|it| it.value.starts_with("CMD")),
        }
    }

    /// Decides whether the program is meant to keep running or to end, taking the strongest clue first. `is_called`
    /// tells whether another service connects to it.
    fn lifetime(&self, is_called: impl FnOnce() -> bool) -> Lifetime {
        if self.is_job || one_shot_word(&self.words()).is_some() {
            // A known command such as `alembic upgrade head` ends, even if the service has a port.
            Lifetime::OneShot
        } else if self.is_expected_to_answer
            || self.server_of_image().is_some()
            || is_queue_worker(&self.words())
            || is_called()
        {
            Lifetime::Server
        } else if self.migrates() {
            // A name such as `migrate.sh` is weaker evidence, because a server can migrate first and then serve.
            Lifetime::OneShot
        } else {
            Lifetime::Unknown
        }
    }

    /// Whether its name or its last command is that of a migration.
    fn migrates(&self) -> bool {
        let words = self.words();
        // A service is often named after its daemon, as `account-migration` is after `account-migration.js`.
        let may_be_daemon =
            || operands(&words).iter().any(|(name, _)| names_server(name) || names_migration(name));

        migration_word(&words).is_some()
            || runs_migration(self.name)
            || (names_migration(self.name) && !may_be_daemon())
    }

    fn words(&self) -> Vec<&'a str> {
        [&self.entrypoint[..], &self.command[..]].concat()
    }

    /// Returns the image if it is that of a known server, and the command starts that server. Such
    /// images also have clients and tools, as for a backup.
    fn server_of_image(&self) -> Option<RecognizedImage<'a>> {
        // Assume that an image of the kind `Other` without a known port, such as `alpine` or `python`, has no server.
        let known = image::recognize_image(self.image)
            .filter(|it| it.product.kind != Kind::Other || !it.product.ports.is_empty())?;

        // These are the names of the image and of the product that it runs, each without its owner or registry.
        let products =
            [known.name(), known.program().origin()].map(|it| it.rsplit('/').next().unwrap_or(it));
        let starts_server = |command: &ProgramInvocation| {
            let mut words = command.words.iter().map(|it| program_name(&it.text));
            // Assume that a script such as `docker-entrypoint.sh` executes its arguments. Skip it and any options to
            // find the program.
            let first = words.find(|it| !it.starts_with('-') && !it.contains("entrypoint"));
            let first = first.unwrap_or_default();
            // A server is often named after its product, with an optional `d` or `-server`, as in `redis-server`.
            SERVER_COMMANDS.contains(&first)
                || products
                    .iter()
                    .any(|it| matches!(first.strip_prefix(it), Some("" | "d" | "-server")))
        };

        // Unless its entrypoint is replaced, the image is assumed to start its default program if there is no command,
        // or one such as `--port 6380`.
        let has_only_options =
            self.entrypoint.is_empty() && self.command.first().is_none_or(|it| it.starts_with('-'));
        (has_only_options || CommandLine::of(&self.words()).commands.iter().any(starts_server))
            .then_some(known)
    }
}

fn has_port_or_route(service: &Service) -> bool {
    let labels = service.deploy.iter().flat_map(|it| &it.labels);
    !service.ports.is_empty()
        || has_route(labels.map(|it| (it.name.value.as_str(), it.value.value.as_str())))
        || service.environment.iter().any(|it| it.name.value == "VIRTUAL_HOST")
}

/// Whether a service changes the schema of a database, and then ends. The users of that database have to wait for it.
pub fn is_migration(service: &Named<Service>) -> bool {
    let signs = LifetimeClues::of_service(service);
    let words = signs.words();
    // Of a one-shot, any command may be the one that migrates.
    let mentions = |part: &&str| words.iter().chain([&signs.name]).any(|it| it.contains(part));

    ["migrat", "upgrade", "db:prepare"].iter().any(mentions)
        && signs.lifetime(|| false) == Lifetime::OneShot
}

/// Returns the index of the word that shows that the program of a service ends, among its entrypoint and its command.
/// The name of the service is no such evidence.
pub fn ending_word(service: &Named<Service>, is_called: impl FnOnce() -> bool) -> Option<usize> {
    let signs = LifetimeClues::of_service(service);
    let words = signs.words();
    // The entrypoint of a server can migrate first, and then serve.
    let is_server = || signs.is_expected_to_answer || is_queue_worker(&words) || is_called();
    one_shot_word(&words).or_else(|| migration_word(&words).filter(|_| !is_server()))
}

/// Returns the index of the word that names a migration in the container's last command, as in `npm run migrate`.
///
/// A migration is meant to exit, so its end is not a failure. The index is into `words`, where a whole `sh -c`
/// script is one word.
fn migration_word(words: &[&str]) -> Option<usize> {
    let operands = operands(words);
    // A command such as `npm run migrate-and-start` keeps running after the migration.
    if operands.iter().any(|(name, _)| names_server(name)) {
        return None;
    }
    operands.into_iter().find(|(name, _)| runs_migration(name)).map(|(_, item)| item)
}

/// Returns the program and the operands of the container's last command, without their directories: `npm`, `run` and
/// `migrate` for `/usr/bin/npm run migrate`. Each comes with the index of its item in `words`, which are the entrypoint
/// and the command.
fn operands(words: &[&str]) -> Vec<(String, usize)> {
    let line = CommandLine::of(words);
    // Whatever precedes `--` only starts the rest, as `wait-for db --` does.
    let command = last_command(&line)
        .and_then(|it| it.words.rsplit(|word| word.text == "--").find(|part| !part.is_empty()))
        .unwrap_or_default();

    // Leave out the options and their values, because a server can have `--migrate` or `--dir migrations`. But what
    // follows the option in `python -m shop.migrate` or `npm run -s migrate` is what runs.
    let takes_value = |word: &str| {
        word.starts_with('-') && !word.contains('=') && !["-m", "-s", "--silent"].contains(&word)
    };
    (0..command.len())
        .filter(|&at| !command[at].text.starts_with('-'))
        .filter(|&at| at == 0 || !takes_value(&command[at - 1].text))
        .map(|at| (program_name(&command[at].text).to_owned(), command[at].item))
        .collect()
}

/// Whether a word of a command says that it keeps running, as `consume` and `start-server.sh` do.
fn names_server(name: &str) -> bool {
    const SERVING: &str =
        "consume consumer daemon listen runserver serve server start subscribe wait watch worker";

    name.split(NAME_SEPARATORS).any(|part| SERVING.split(' ').any(|it| it == part))
}

/// Whether the name or the command of a service says that it keeps running, as `worker` and `./start-consumer.sh` do.
pub(crate) fn is_named_like_server(spec: &ServiceSpec) -> bool {
    let container = &spec.task_template.container_spec;
    let words: Vec<_> =
        container.command.iter().chain(&container.args).map(String::as_str).collect();
    let stack = spec.labels.get(NAMESPACE_LABEL);
    names_server(stack.map_or(spec.name.as_str(), |it| Namespace(it).strip(&spec.name)))
        || operands(&words).iter().any(|(name, _)| names_server(name))
}

/// The characters between the words of a name such as `db:migrate` or `run-migrations.sh`.
const NAME_SEPARATORS: [char; 4] = ['-', '_', '.', ':'];

/// Whether a name is like `migrate`, `db-migration`, `migrate.sh` or `migration:run`, and unlike `migration-worker`
/// or `migrate-and-serve.sh`.
fn names_migration(name: &str) -> bool {
    const ENDINGS: &str = "apply cjs database db deploy dll jar job js latest mjs php prod \
                           production py rb run schema sh ts up";

    let name = name.to_ascii_lowercase();
    let last = name.rsplit(NAME_SEPARATORS).find(|word| ENDINGS.split(' ').all(|it| it != *word));
    matches!(last, Some("migrate" | "migration" | "migrations" | "migrator"))
}

/// Whether a word of a command says to run a migration, as `db:migrate` and `run-migrations.sh` do.
///
/// After another noun, "migration" can be what a daemon or a queue is about, as in `account-migration.js`.
fn runs_migration(word: &str) -> bool {
    const SIGNS: &str = "alembic apply database db deploy do doctrine exec execute flyway job knex latest migrate \
                         migrator prisma run schema sequelize sql typeorm up";

    let word = word.to_ascii_lowercase();
    let has_sign = word.split(NAME_SEPARATORS).any(|part| SIGNS.split(' ').any(|it| it == part));
    names_migration(&word) && (has_sign || word.starts_with("migration"))
}

/// The programs and subcommands that start the server of an image, unless they are named after it.
const SERVER_COMMANDS: [&str; 8] =
    ["agent", "apache2-foreground", "mariadbd", "mysqld", "serve", "server", "start", "start-dev"];

/// Whether a service runs a server that is known to exit with 0 when Docker stops it.
pub fn stops_cleanly(service: &Named<Service>) -> bool {
    let signs = LifetimeClues::of_service(service);
    // A shell or another signal changes the exit code.
    let is_direct = signs.entrypoint.is_empty()
        && !signs.command.first().is_some_and(|it| it.ends_with("sh"))
        && service.stop_signal.is_none();
    is_direct
        && signs.server_of_image().is_some_and(|it| it.program().stops_cleanly)
        && signs.lifetime(|| false) == Lifetime::Server
}

/// The words of commands that wait for work from a queue.
const QUEUE_WORKERS: &[&[&str]] = &[
    &["arq"],
    &["artisan", "horizon"],
    &["artisan", "queue:listen"],
    &["artisan", "queue:work"],
    &["artisan", "schedule:work"],
    &["celery", "beat"],
    &["celery", "worker"],
    &["dramatiq"],
    &["jobs:work"],
    &["manage.py", "qcluster"],
    &["manage.py", "rqworker"],
    &["manage.py", "run_huey"],
    &["messenger:consume"],
    &["resque:work"],
    &["rq", "worker"],
    &["sidekiq"],
];

/// Whether a command line runs a queue worker, and has no option that ends it with the queue.
fn is_queue_worker(line: &[&str]) -> bool {
    CommandLine::of(line).commands.iter().any(waits_for_queue)
}

/// Whether the last command of a line is a queue worker, which serves no requests.
pub fn ends_with_queue_worker(line: &CommandLine) -> bool {
    // Flower is a web server, which `celery -A worker flower` starts.
    let is_flower = line.words().any(|it| it.text == "flower");
    last_command(line).is_some_and(waits_for_queue) && !is_flower
}

fn waits_for_queue(command: &ProgramInvocation) -> bool {
    let has = |wanted: &&str| command.words.iter().any(|it| program_name(&it.text) == *wanted);
    !command.takes_text()
        && QUEUE_WORKERS.iter().any(|it| it.iter().all(has))
        && !["--burst", "--once", "--stop-when-empty"].iter().any(has)
}

/// The label with which swarm-cronjob starts a service on a schedule.
const CRON_LABEL: &str = "swarm.cronjob.enable";

/// Returns the label that hands a service to swarm-cronjob.
pub fn cron_label(service: &Service) -> Option<&Named<Text>> {
    let mut labels = service.deploy.iter().flat_map(|it| &it.labels);
    labels.find(|it| it.name.value == CRON_LABEL && it.value.value == "true")
}

/// Whether a service with a [`cron_label`] is a server, which swarm-cronjob only restarts from time to time.
pub fn is_restarted_server(service: &Named<Service>, is_called: impl FnOnce() -> bool) -> bool {
    let signs = LifetimeClues { is_job: false, ..LifetimeClues::of_service(service) };
    let waits_for_schedule = service.replicas().is(|it| *it == 0);
    has_port_or_route(service)
        || (!waits_for_schedule && signs.lifetime(is_called) == Lifetime::Server)
}

/// Whether swarm-cronjob starts the tasks of a service.
pub(crate) fn is_cron_job(spec: &ServiceSpec) -> bool {
    spec.labels.get(CRON_LABEL).is_some_and(|it| it == "true")
}

/// Whether a spec has a health check of its own.
pub fn has_health_check(spec: &ServiceSpec) -> bool {
    let check = spec.task_template.container_spec.healthcheck.as_ref();
    check.and_then(|it| it.test.first()).is_some_and(|it| it.starts_with("CMD"))
}

/// Whether the labels of a service give it a route in Traefik or in `caddy-docker-proxy`.
pub fn has_route<'a>(labels: impl Iterator<Item = (&'a str, &'a str)>) -> bool {
    let mut is_routed = false;
    for (name, value) in labels {
        let name = name.to_ascii_lowercase();
        if name == "traefik.enable" && value.eq_ignore_ascii_case("false") {
            return false;
        }
        is_routed |= matches!(name.split(['.', '_']).next(), Some("traefik" | "caddy"));
    }
    is_routed
}

/// Whether a variable or an argument of `caller` has the address of `server`, on a network that they share.
pub fn calls(caller: &ServiceSpec, server: &ServiceSpec) -> bool {
    let is_shared = |id: &str| caller.task_template.networks.iter().any(|it| it.target == id);
    let shared = server.task_template.networks.iter().filter(|it| is_shared(&it.target));
    let mut names = shared.flat_map(|it| it.aliases.iter().chain([&server.name]));
    let container = &caller.task_template.container_spec;
    caller.name != server.name
        && names
            .any(|name| container.env.iter().chain(&container.args).any(|it| has_host(it, name)))
}

/// The ends of the names whose value is a host.
const HOST_KEYS: [&str; 5] = ["addr=", "address=", "host=", "hostname=", "server="];

/// Whether a setting has `host` in a URL, before a port, or as the value of a name such as `DB_HOST`.
pub(crate) fn has_host(setting: &str, host: &str) -> bool {
    let is_name = |it: char| it.is_alphanumeric() || "-_.".contains(it);
    setting.match_indices(host).any(|(at, _)| {
        let before = &setting[..at];
        // `tasks.db` is the name for the single tasks of `db`.
        let before = before.trim_suffix("tasks.");
        let after = &setting[at + host.len()..];
        let has_port =
            after.strip_prefix(':').is_some_and(|it| it.starts_with(|c: char| c.is_ascii_digit()));
        let is_address = before.ends_with("//")
            || before.ends_with('@')
            || HOST_KEYS.iter().any(|it| before.to_ascii_lowercase().ends_with(it));
        !before.ends_with(is_name) && !after.starts_with(is_name) && (has_port || is_address)
    })
}

/// Programs, each with the subcommands that run once and then exit.
const ONE_SHOT_COMMANDS: &[(&str, &[&str])] = &[
    ("aerich", &["upgrade"]),
    ("airflow", &["db init", "db migrate", "db upgrade"]),
    ("alembic", &["upgrade"]),
    ("artisan", &["migrate", "db:seed"]),
    ("dbmate", &["up", "migrate"]),
    ("dotnet", &["ef database update"]),
    ("drizzle-kit", &["migrate", "push"]),
    ("flask", &["db upgrade"]),
    ("flyway", &["migrate"]),
    ("goose", &["up"]),
    ("kafka-topics", &["--create"]),
    ("kafka-topics.sh", &["--create"]),
    ("liquibase", &["update"]),
    ("manage.py", &["migrate", "collectstatic", "createsuperuser"]),
    ("mc", &["alias set", "anonymous", "config host", "mb", "policy"]),
    ("prisma", &["migrate deploy", "db push", "db seed"]),
    ("rails", &["db:migrate", "db:prepare", "db:seed"]),
    ("rake", &["db:migrate", "db:seed"]),
    ("superset", &["db upgrade", "init"]),
];

/// Returns the index of the word that holds the container's last command, if that command runs once and exits.
/// `words` are those of the entrypoint and of the command.
pub fn one_shot_word(words: &[&str]) -> Option<usize> {
    let line = CommandLine::of(words);

    let last = last_command(&line)?;

    let item = last.words.last()?.item;
    is_one_shot(last).then_some(item)
}

/// Returns the last command that can keep a container running.
fn last_command(line: &CommandLine) -> Option<&ProgramInvocation> {
    let is_closing = |command: &ProgramInvocation| {
        command.is_fallback
            || command.is_substitution
            || matches!(command.program(), "echo" | "exit" | "true" | "tee")
    };
    line.commands.iter().rfind(|it| !is_closing(it))
}

/// Whether a command is known to run once and then exit, as `alembic upgrade head` does. `ONE_SHOT_COMMANDS` lists such
/// programs with their subcommands.
fn is_one_shot(command: &ProgramInvocation) -> bool {
    let words: Vec<_> = command.words.iter().map(|it| it.text.as_str()).collect();
    let known = |word: &&str| {
        let program = word.rsplit('/').next().unwrap_or(word);
        ONE_SHOT_COMMANDS.iter().find(|(name, _)| *name == program)
    };
    // The program need not be the first word, as in `python manage.py migrate`.
    let Some((at, (_, subcommands))) =
        words.iter().enumerate().find_map(|(at, it)| Some((at, known(it)?)))
    else {
        return false;
    };

    let rest = words[at + 1..].join(" ");
    // The subcommand can come later if options precede it, as in `alembic -c db.ini upgrade head`, or if it is an
    // option itself, as the `--create` of `kafka-topics` is.
    let is_later = |subcommand: &str| {
        (subcommand.starts_with("--") || rest.starts_with('-'))
            && format!("{rest} ").contains(&format!(" {subcommand} "))
    };
    subcommands.iter().any(|it| rest.starts_with(it) || is_later(it))
}

#[cfg(test)]
mod tests {
    use super::{Lifetime, has_host};
    use crate::swarm::spec::ServiceSpec;

    #[test]
    fn the_command_decides_over_the_image_of_a_server() {
        for (image, command, expected) in [
            ("postgres:17", "", Lifetime::Server),
            ("postgres:17", "-c fsync=off", Lifetime::Server),
            ("postgres:17", "pg_dump -U postgres", Lifetime::Unknown),
            ("redis:7", "redis-server --save 60", Lifetime::Server),
            ("redis:7", "redis-cli flushall", Lifetime::Unknown),
            ("example/shop:1", "python manage.py migrate", Lifetime::OneShot),
            ("example/shop:1", "npm run db:migrate", Lifetime::OneShot),
            ("example/shop:1", "shop serve --migrate", Lifetime::Unknown),
            ("example/shop:1", "./migrate-and-serve.sh", Lifetime::Unknown),
            ("example/shop:1", "", Lifetime::Unknown),
        ] {
            let mut spec = ServiceSpec::default();
            let container = &mut spec.task_template.container_spec;
            container.image = image.to_owned();
            container.args = command.split_whitespace().map(str::to_owned).collect();
            assert_eq!(Lifetime::of_spec(&spec, []), expected, "{image} {command}");
        }
    }

    #[test]
    fn a_name_is_a_host_only_in_an_address() {
        for setting in ["URL=http://api/v1", "API_HOST=api", "--to=api:80", "DSN=x://u@api"] {
            assert!(has_host(setting, "api"), "{setting}");
        }
        for setting in ["ROLE=api", "URL=http://api.example.org", "HOST=rapi:80"] {
            assert!(!has_host(setting, "api"), "{setting}");
        }
    }
}
