//! Polls a manager until the services converge, fail, stall or time out.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::thread::sleep;
use std::time::{Duration, Instant};

use serde_json::Value;
use swarm_plan_core::cluster::hide;
use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::cluster::snapshot::{SCHEMA, Snapshot};
use swarm_plan_core::plan::host_ports::HostPortMove;
use swarm_plan_core::plan::moved::moved_tasks;
use swarm_plan_core::private::{PrivateText, SwarmPieces, TextOrigin};
use swarm_plan_core::watch::{
    Answers, LogSecrets, Progress, ProgressDetails, State, TaskLogTail, Watch, WatchContext,
    WatchedService, WatchedTask, unreadable_driver,
};
use swarm_plan_project::remote::engine::{List, Session, Target};
use swarm_plan_project::repository::phase::Phase;

use crate::cli::error::Error;
use crate::cli::live;
use crate::cli::terminal::Terminal;
use crate::cli::watch::show::ProgressPrinter;
use crate::cli::watch::silence::{INTERVAL, Silence};
use crate::cli::watch::versions::ServicesSnapshot;
use crate::output::{SwarmState, TaskLog, WatchDetails, WatchEnd, WatchNote, has_log};

/// The time between two requests for the nodes.
const NODE_INTERVAL: Duration = Duration::from_secs(2);

/// How long the other services are followed after one has failed. They can fail for the same reason.
const GRACE: Duration = Duration::from_secs(8);

/// Like [`GRACE`], while Swarm rolls a service back. Its result decides how to undo the deploy.
const ROLLBACK_GRACE: Duration = Duration::from_secs(60);

/// How long the last poll may continue after `--timeout`.
const LAST_POLL: Duration = Duration::from_secs(1);

/// How long the manager may take to answer all requests that explain a failure.
const LAST_QUESTIONS: Duration = Duration::from_secs(3);

/// Polls the manager after a deploy, and prints the progress of the `services` until they converge, fail or stall, or
/// until `timeout`. Returns how it ended and the elapsed time.
///
/// Fails if the manager does not respond for 30 seconds, or not at all before `timeout`.
pub(super) fn follow(
    services: &[WatchedService],
    manager: &mut ManagerSession,
    timeout: Option<Duration>,
    printer: &mut ProgressPrinter,
    terminal: &mut Terminal,
) -> Result<(WatchEnd, Duration), Error> {
    let _phase = Phase::start("following");
    let ids: Vec<String> = services.iter().map(|it| it.id.clone()).collect();
    let mut watch = Watch::new(services);
    let start = Instant::now();
    // A request that hangs may outlast the timeout only by `LAST_POLL`.
    manager.session.set_deadline(timeout.and_then(|it| start.checked_add(it + LAST_POLL)));

    let mut latest: Vec<Progress> = Vec::new();
    let mut silence = Silence::since(start);
    let mut failed_at = None;
    loop {
        let answers = manager.poll(&ids);
        let now = start.elapsed();
        let has_timed_out = timeout.is_some_and(|it| now >= it);

        match answers {
            Ok(answers) => {
                silence = Silence::since(Instant::now());
                let reports = watch.observe(now.as_millis() as u64, &answers, &manager.context);
                printer.progress(now, &reports, &manager.node_names, terminal)?;

                latest = reports.iter().map(|(progress, _)| progress.clone()).collect();
                if latest.iter().all(|it| it.state == State::Converged) {
                    return Ok((WatchEnd::Converged, now));
                }

                // Keep following for a while after a failure: other services can fail for the same reason, and the
                // result of a rollback decides how to undo the deploy.
                let has_failure = latest.iter().any(|it| it.state.is_bad());
                failed_at = if has_failure { failed_at.or(Some(now)) } else { None };
                let is_failure_final = failed_at.is_some_and(|since| {
                    has_timed_out || now.saturating_sub(since) >= grace(&latest)
                });
                if is_failure_final {
                    return Ok((WatchEnd::Failed(latest), now));
                }

                // Without a timeout, a stalled deploy would be followed forever. With one, the user has said how long
                // to wait.
                if timeout.is_none() && is_hopeless(&reports) {
                    printer.notice(
                        "the deploy is making no progress; to wait longer, set `--timeout`",
                    );
                    return Ok((WatchEnd::TimedOut(latest), now));
                }
            }
            // No poll has succeeded, so there is no state to report.
            Err(error) if has_timed_out && latest.is_empty() => return Err(error),
            // A manager can be silent for a moment, for example during a leader election.
            Err(error) => silence.tolerate(error, has_timed_out, |it| printer.notice(it))?,
        }

        if has_timed_out {
            return Ok((WatchEnd::TimedOut(latest), now));
        }
        sleep(INTERVAL);
    }
}

/// Returns how long services in these states are followed after the first failure.
fn grace(services: &[Progress]) -> Duration {
    if services.iter().all(|it| it.state.is_final()) {
        Duration::ZERO
    } else if services.iter().any(|it| it.state == State::RollingBack) {
        ROLLBACK_GRACE
    } else {
        GRACE
    }
}

/// Whether every service that has not converged has stalled for too long.
fn is_hopeless(reports: &[(Progress, ProgressDetails)]) -> bool {
    let mut unfinished = reports.iter().filter(|(progress, _)| progress.state != State::Converged);
    unfinished.all(|(_, details)| details.stall.as_ref().is_some_and(|it| it.is_hopeless))
}

/// A connection to a manager, with the nodes and services from its latest responses.
pub(super) struct ManagerSession<'a> {
    session: Session<'a>,
    context: WatchContext,
    /// Host names by node id. Empty if access to the nodes is forbidden.
    node_names: BTreeMap<String, String>,
    nodes_read_at: Option<Instant>,
    /// All specs that each followed service had, by its name. Its log must not show their secrets.
    specs: BTreeMap<String, Vec<Value>>,
    /// The nodes, the followed services and their tasks, from the latest responses.
    nodes: Vec<Value>,
    services: Vec<Value>,
    tasks: Vec<Value>,
    /// The ended tasks that Swarm has dropped from its history since the first response. A crash loop pushes the last
    /// good task out within seconds.
    forgotten_tasks: Vec<Value>,
    /// What the stack files prove to be public, if they are known.
    pub private_text: Option<Arc<PrivateText>>,
}

impl<'a> ManagerSession<'a> {
    /// Opens the connection through which `watch` polls a swarm. Fails if the Engine cannot be reached, or says that it
    /// is not a manager.
    pub(super) fn connect(target: &'a Target) -> Result<Self, Error> {
        let session = Session::open(target)?;
        let context = WatchContext::default();
        Ok(Self {
            session,
            context,
            node_names: BTreeMap::new(),
            nodes_read_at: None,
            specs: BTreeMap::new(),
            nodes: Vec::new(),
            services: Vec::new(),
            tasks: Vec::new(),
            forgotten_tasks: Vec::new(),
            private_text: None,
        })
    }

    /// Returns the host names of the managers that were down at the latest response.
    pub(super) fn lost_managers(&self) -> &[String] {
        self.context.lost_managers()
    }

    /// Lists all services of the swarm.
    pub(super) fn services(&mut self) -> Result<ServicesSnapshot, Error> {
        Ok(ServicesSnapshot::read(&self.session.need(List::Services)?))
    }

    /// Returns the followed services as they were at the latest response. If they have failed, it also asks for the
    /// other services and for the configs, secrets and networks, which are unknown if the manager does not answer.
    ///
    /// The final report of `watch` uses this state to explain a failure and to suggest how to undo it.
    pub(super) fn last_state(&mut self, has_failed: bool) -> SwarmState {
        let mut snapshot = Snapshot {
            schema: SCHEMA.to_owned(),
            nodes: Some(self.nodes.clone()),
            ..Snapshot::default()
        };
        let cluster = live::cluster(&snapshot).unwrap_or_default();

        let mut services = self.services.clone();
        // Swarm keeps only a few ended tasks, so add those that it has dropped while we were watching.
        let mut tasks = [&self.forgotten_tasks[..], &self.tasks].concat();
        // These requests only help to explain the failure, so they share a short deadline, and errors are ignored.
        if has_failed {
            self.session.set_deadline(Instant::now().checked_add(LAST_QUESTIONS));
            snapshot.configs = self.session.ask(List::Configs).ok().flatten();
            snapshot.secrets = self.session.ask(List::Secrets).ok().flatten();
            snapshot.networks = self.session.ask(List::Networks).ok().flatten();

            let (other_services, other_tasks) = self.unfollowed().unwrap_or_default();
            services.extend(other_services);
            tasks.extend(other_tasks);
        }

        snapshot.services = Some(services);
        snapshot.tasks = Some(tasks);
        // Bring the manager's raw list of tasks into the form that a saved snapshot has.
        snapshot.reduce_tasks(self.session.now());
        SwarmState { running: DeployedState::of_snapshot(&snapshot), cluster }
    }

    /// Reads the services that are not followed, and their tasks. A followed service may depend on them.
    fn unfollowed(&mut self) -> Result<(Vec<Value>, Vec<Value>), Error> {
        let followed: BTreeSet<_> = self.services.iter().map(|it| text(it, "/ID")).collect();
        let mut services = self.session.need(List::Services)?;
        services.retain(|it| !followed.contains(&text(it, "/ID")));
        if services.is_empty() {
            return Ok((services, Vec::new()));
        }

        let mut tasks = self.session.need(List::Tasks)?;
        tasks.retain(|it| !followed.contains(&text(it, "/ServiceID")));
        Ok((services, tasks))
    }

    /// Finds the tasks that the last update of the followed services has moved away from their local volumes, or
    /// together with their host ports.
    pub(super) fn moves(&self, state: &SwarmState) -> Vec<WatchNote> {
        let tasks: Vec<WatchedTask> = self.tasks.iter().filter_map(WatchedTask::read).collect();
        let moved = |value: &Value| {
            let service = state.running.services.get(&text(value, "/Spec/Name")?)?;
            let started = text(value, "/UpdateStatus/StartedAt")?;
            let data = moved_tasks(service, &started, &tasks, &state.cluster);
            let ports = HostPortMove::observed(service, &started, &tasks, &state.cluster);
            let ports = ports.map(|it| WatchNote::MovedPorts(service.spec.name.clone(), it));
            Some(data.into_iter().map(WatchNote::Moved).chain(ports))
        };
        self.services.iter().filter_map(moved).flatten().collect()
    }

    /// Makes one round of requests for `watch`: reads the services with these ids and their tasks, and now and then the
    /// nodes. The responses are also kept in `self`, for the final report.
    fn poll(&mut self, ids: &[String]) -> Result<Answers, Error> {
        if self.nodes_read_at.is_none_or(|it| it.elapsed() >= NODE_INTERVAL) {
            self.read_nodes()?;
        }

        let raw_services = self.session.need(List::ServicesOf(ids))?;
        self.context.set_services(&raw_services);
        let services: Vec<WatchedService> =
            raw_services.iter().filter_map(WatchedService::read).collect();

        // A filter that names a removed service makes the whole request fail.
        let existing_ids: Vec<String> = services.iter().map(|it| it.id.clone()).collect();
        // All followed services have been removed, so there are no tasks to ask for.
        if existing_ids.is_empty() {
            return Ok(Answers::default());
        }

        let mut tasks = self.session.need(List::TasksOf(&existing_ids))?;
        // The error of a task can quote a secret from its service's spec.
        let private = self.private_text.clone().unwrap_or_else(|| {
            let names = Arc::new(SwarmPieces::of_services(&raw_services));
            Arc::new(PrivateText::new(TextOrigin::Swarm, names))
        });
        hide::in_task_errors(&raw_services, &mut tasks, Some(&private));
        // These tasks have the current spec of their service, which tells the new ones from the old.
        let current = self.session.need(List::CurrentTasksOf(&existing_ids))?;

        // A task's log can show a secret from any version of its service, so all are kept for masking.
        self.remember_specs(&raw_services);
        self.context.set_tasks(&tasks);
        self.context.set_time(self.session.now());
        self.services = raw_services;
        self.replace_tasks(tasks);

        Ok(Answers {
            services,
            tasks: self.tasks.iter().filter_map(WatchedTask::read).collect(),
            current: current.iter().filter_map(|it| text(it, "/ID")).collect(),
        })
    }

    fn replace_tasks(&mut self, tasks: Vec<Value>) {
        let listed: BTreeSet<_> = tasks.iter().map(|it| text(it, "/ID")).collect();
        let is_history = |task: WatchedTask| task.has_ended() && !task.is_wanted();

        let mut dropped = std::mem::replace(&mut self.tasks, tasks);
        dropped.retain(|it| {
            !listed.contains(&text(it, "/ID")) && WatchedTask::read(it).is_some_and(is_history)
        });
        self.forgotten_tasks.append(&mut dropped);
    }

    /// Adds the previous and the current spec of each service to those that it had.
    fn remember_specs(&mut self, services: &[Value]) {
        let specs = services.iter().flat_map(|it| [it.get("PreviousSpec"), it.get("Spec")]);
        for spec in specs.flatten() {
            let known = self.specs.entry(text(spec, "/Name").unwrap_or_default()).or_default();
            known.retain(|it| it != spec);
            known.push(spec.clone());
        }
    }

    /// Implements `watch --logs`: reads the last `count` lines of one failed task for each service that did not
    /// converge, if its program ran at all.
    ///
    /// Secrets in the lines are masked. They come from the service's specs, and from `secret_contents`, which has the
    /// contents of the stack's secret files. If a log is empty or unreadable, `problem` can say why.
    pub(super) fn logs(
        &mut self,
        end: &WatchEnd,
        watched: &WatchDetails,
        secret_contents: &[String],
        count: usize,
    ) -> Vec<TaskLog> {
        let failed = end.unconverged().into_iter().filter_map(|progress| {
            let cause = progress.cause.as_ref().filter(|it| has_log(it))?;
            let id = watched.details.get(&progress.service)?.failed_task.as_deref()?;
            let specs = self.specs.get(&progress.service)?;
            Some(FailedTask { id, name: &cause.task, service: &progress.service, specs })
        });
        let failed: Vec<_> = failed.collect();

        let ids: Vec<_> = failed.iter().map(|it| it.id).collect();
        let bodies = self.session.logs(&ids, count);

        let mut logs = Vec::new();
        for (task, body) in failed.iter().zip(bodies) {
            let log = body.map(|it| {
                TaskLogTail::read(
                    &it,
                    LogSecrets { specs: task.specs, files: secret_contents },
                    count,
                )
            });
            let problem = match &log {
                Ok(log) => self.problem_of(log, task.id),
                Err(error) => Some(error.to_string()),
            };
            logs.push(TaskLog {
                service: task.service.to_owned(),
                task: task.name.to_owned(),
                lines: log.unwrap_or_default().lines,
                problem,
            });
        }
        logs
    }

    /// Returns why the log of the task with this id is empty or incomplete.
    fn problem_of(&self, log: &TaskLogTail, id: &str) -> Option<String> {
        let task = self.tasks.iter().find(|it| it["ID"] == id);
        match task.and_then(|it| unreadable_driver(&it["Spec"]["LogDriver"])) {
            Some(driver) if log.lines.is_empty() => {
                Some(format!("with the log driver `{driver}`, Docker keeps no copy of it"))
            }
            _ => log.error.as_ref().map(|it| format!("the manager says \"{it}\"")),
        }
    }

    fn read_nodes(&mut self) -> Result<(), Error> {
        let nodes = self.session.ask(List::Nodes)?.unwrap_or_default();
        let name = |it: &Value| Some((text(it, "/ID")?, text(it, "/Description/Hostname")?));
        self.node_names = nodes.iter().filter_map(name).collect();
        self.context.set_nodes(&nodes);
        self.nodes = nodes;
        self.nodes_read_at = Some(Instant::now());
        Ok(())
    }
}

/// A task whose log is shown.
struct FailedTask<'a> {
    id: &'a str,
    name: &'a str,
    service: &'a str,
    /// All specs that its service had.
    specs: &'a [Value],
}

fn text(value: &Value, path: &str) -> Option<String> {
    Some(value.pointer(path)?.as_str()?.to_owned())
}
