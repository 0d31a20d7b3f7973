//! `swarm-plan watch`: follows a deploy until it has arrived, or cannot.

mod command;
mod files;
mod show;

use rustc_hash::FxHashMap;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::thread::sleep;
use std::time::{Duration, Instant};

use clap::Args;
use serde_json::Value;

use crate::cli::args::{Global, ListFormat, Stack};
use crate::cli::choose;
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::project::Projects;
use crate::cli::swarm_args::Engine;
use crate::cli::terminal::{self, Terminal};
use crate::cli::watch::command::Deploy;
use crate::cli::watch::files::Files;
use crate::cli::watch::show::Show;
use crate::engine::{List, Session, Surroundings, Target};
use crate::output::WatchEnd;
use crate::value::duration;
use crate::watch::{Answers, Service, Task, Watch};

#[derive(Debug, Args)]
pub(super) struct Arguments {
    /// The stack that was deployed
    #[arg(value_name = "STACK", required_unless_present = "command")]
    pub stack: Option<String>,
    /// A command to run first, such as `docker stack deploy -c stack.yml shop`
    #[arg(value_name = "COMMAND", last = true)]
    pub command: Vec<String>,
    /// The stack files that were deployed; by default those that the repository deploys
    #[arg(short = 'c', long = "compose-file", value_name = "FILE", value_delimiter = ',')]
    pub files: Vec<std::path::PathBuf>,
    /// A file with values for variables that the shell does not set
    #[arg(long = "env-file", value_name = "FILE")]
    pub env_files: Vec<std::path::PathBuf>,
    #[command(flatten)]
    pub engine: Engine,
    /// Exit with code 1 if the deploy takes longer, such as `10m`
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub timeout: Option<Duration>,
    /// Text for people, or JSON with one event on each line
    #[arg(long, value_name = "FORMAT", default_value = "human")]
    pub format: ListFormat,
}

/// How often the manager is asked.
const EACH: Duration = Duration::from_millis(500);

/// For how long others are still followed after a service failed: they may fail of the same.
const GRACE: Duration = Duration::from_secs(2);

/// For how long a manager may give no answer, as when another becomes the leader.
const SILENCE: Duration = Duration::from_secs(30);

fn time(text: &str) -> Result<Duration, String> {
    let nanoseconds = duration::read(text).ok().and_then(|it| u64::try_from(it).ok());
    nanoseconds
        .map(Duration::from_nanos)
        .ok_or_else(|| "write a time such as 90s or 10m".to_owned())
}

pub(super) fn run(
    args: &Arguments,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let deploy = Deploy::read(&args.command).unwrap_or_default();
    if deploy.waits {
        return Err(Error::usage(
            "`docker stack deploy --detach=false` can wait forever; leave `--detach` out, as \
             `swarm-plan watch` waits for the services",
        ));
    }
    let engine = deploy.engine(&args.engine);
    let name = args.stack.clone().or_else(|| deploy.name.clone());
    let job = job(args, &deploy, name.as_deref(), global)?;
    let around = Surroundings::of_the_process();
    let target = Target::find(engine.host.as_deref(), engine.context.as_deref(), &around)?;
    let mut manager = Manager { session: Session::open(&target)?, place: target.to_string() };
    let before: FxHashMap<String, u64> =
        manager.services()?.into_iter().map(|it| (it.id, it.version)).collect();
    let files = if let Some(job) = &job { Files::read(job, &engine, global)? } else { None };
    let expected = files.as_ref().map(Files::expected).unwrap_or_default();
    let is_json = args.format == ListFormat::Json;
    if !command::run(&args.command, is_json)? {
        terminal::complain(&format!("{} failed", args.command.join(" ")));
        return Ok(Outcome::Findings);
    }
    let is_followed = |it: &Service| match &name {
        Some(name) => it.stack.as_ref() == Some(name),
        None => before.get(&it.id) != Some(&it.version),
    };
    let mut services = manager.services()?;
    services.retain(is_followed);
    if services.is_empty() {
        if let Some(name) = &name {
            return Err(Error::usage(format!("{} has no stack `{name}`", manager.place)));
        }
        terminal::tell("the command changed no service");
        return Ok(Outcome::Clean);
    }
    let stacks: BTreeSet<&str> = services.iter().filter_map(|it| it.stack.as_deref()).collect();
    let name = name.clone().unwrap_or_else(|| stacks.into_iter().collect::<Vec<_>>().join(", "));
    let mut show = Show::new(&name, expected, args.format, global);
    let mut end = follow(&services, &mut manager, args.timeout, &mut show, terminal)?;
    if end == WatchEnd::Converged
        && let Some(job) = &job
        && files.is_some()
    {
        let quiet = Global { quiet: true, ..global.clone() };
        if let Some(files) = Files::read(job, &engine, &quiet)? {
            let differences = files.differences();
            end = if differences.is_empty() {
                WatchEnd::AsDeclared { with_networks: files.sees_networks() }
            } else {
                WatchEnd::Differs(differences)
            };
        }
    }
    show.end(&end, terminal)?;
    Ok(if end.is_good() { Outcome::Clean } else { Outcome::Findings })
}

/// The stack files to compare with. None if they are unknown; the output then says so.
fn job(
    args: &Arguments,
    deploy: &Deploy,
    name: Option<&str>,
    global: &Global,
) -> Result<Option<crate::deploy::Deploy>, Error> {
    let files = if args.files.is_empty() { &deploy.files } else { &args.files };
    let is_readable = !files.iter().any(|it| it == Path::new("-"));
    let stack = Stack {
        files: files.clone(),
        name: name.map(str::to_owned),
        env_files: args.env_files.clone(),
        nodes: None,
        show_secrets: false,
    };
    if !is_readable || (files.is_empty() && name.is_none()) {
        return Ok(None);
    }
    match choose::one(&[], &stack, &mut Projects::new(global)?) {
        Ok(job) => Ok(Some(job)),
        Err(Error::Usage(_)) if files.is_empty() => Ok(None),
        Err(error) => Err(error),
    }
}

/// Asks until everything has come to its end, or nothing can.
fn follow(
    services: &[Service],
    manager: &mut Manager,
    timeout: Option<Duration>,
    show: &mut Show,
    terminal: &mut Terminal,
) -> Result<WatchEnd, Error> {
    let ids: Vec<String> = services.iter().map(|it| it.id.clone()).collect();
    let mut watch = Watch::new(services);
    let nodes = manager.nodes()?;
    let start = Instant::now();
    let (mut heard, mut failed) = (start, None);
    loop {
        let answers = match manager.answers(&ids) {
            Ok(it) => it,
            Err(_) if heard.elapsed() < SILENCE => {
                sleep(EACH);
                continue;
            }
            Err(error) => return Err(error),
        };
        heard = Instant::now();
        let now = start.elapsed();
        let found = watch.see(now.as_millis() as u64, &answers);
        show.progress(now, &found, &nodes, terminal)?;
        if found.iter().all(|it| it.state.is_final() && !it.state.is_bad()) {
            return Ok(WatchEnd::Converged);
        }
        let bad = found.iter().any(|it| it.state.is_bad());
        failed = failed.filter(|_| bad).or(bad.then_some(now));
        let is_over = found.iter().all(|it| it.state.is_final());
        if failed.is_some_and(|it| is_over || now.saturating_sub(it) >= GRACE) {
            return Ok(WatchEnd::Failed(found));
        }
        if timeout.is_some_and(|it| now >= it) {
            return Ok(WatchEnd::TimedOut(found));
        }
        sleep(EACH);
    }
}

/// A manager that is asked for what there is to judge.
struct Manager<'a> {
    session: Session<'a>,
    place: String,
}

impl Manager<'_> {
    fn services(&mut self) -> Result<Vec<Service>, Error> {
        Ok(self.session.need(List::Services)?.iter().filter_map(Service::read).collect())
    }

    /// Host names by id; none where they may not be seen.
    fn nodes(&mut self) -> Result<BTreeMap<String, String>, Error> {
        let all = self.session.ask(List::Nodes)?.unwrap_or_default();
        let text = |it: &Value, path: &str| Some(it.pointer(path)?.as_str()?.to_owned());
        let name = |it: &Value| Some((text(it, "/ID")?, text(it, "/Description/Hostname")?));
        Ok(all.iter().filter_map(name).collect())
    }

    fn answers(&mut self, ids: &[String]) -> Result<Answers, Error> {
        let services = self.session.need(List::ServicesOf(ids))?;
        let tasks = self.session.need(List::TasksOf(ids))?;
        let current = self.session.need(List::CurrentTasksOf(ids))?;
        let id = |it: &Value| Some(it.get("ID")?.as_str()?.to_owned());
        Ok(Answers {
            services: services.iter().filter_map(Service::read).collect(),
            tasks: tasks.iter().filter_map(Task::read).collect(),
            current: current.iter().filter_map(id).collect(),
        })
    }
}
