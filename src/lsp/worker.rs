//! Checks stacks and computes deploy previews on background threads, so that the main loop stays
//! responsive. There are at most three: for checks, for the last commit, and for one preview.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{self, Sender};
use std::sync::{Arc, Weak};
use std::thread;

use swarm_plan_core::stack::environment::Environment;

use crate::lsp::ServerEvent;
use crate::lsp::check::{self, CheckSnapshot, SharedSnapshot};
use crate::lsp::files::EditorFiles;
use crate::lsp::preview::DeployPreview;
use crate::lsp::project::{CheckJob, CheckJobKey, ProjectCache};
use crate::lsp::swarm::{RunningSwarm, SwarmCache};

/// The stacks to check, with a copy of the open documents.
#[derive(Debug)]
pub(super) struct CheckRequest {
    pub round: u64,
    pub jobs: Vec<CheckJob>,
    pub files: EditorFiles,
    pub projects: ProjectCache,
    pub environment: Environment,
}

/// The result of checking one stack. `snapshot` is `None` if the check panicked.
pub(super) struct FinishedCheck {
    pub round: u64,
    pub key: CheckJobKey,
    pub snapshot: Option<SharedSnapshot>,
}

/// A request to compute the deploy preview of a stack.
pub(super) struct PreviewRequest {
    pub snapshot: SharedSnapshot,
    /// The other stacks that use the same file.
    pub others: Vec<SharedSnapshot>,
    pub projects: ProjectCache,
    pub environment: Environment,
    pub swarm: Arc<SwarmCache>,
    /// Whether the user has enabled comparison with the running swarm.
    pub is_live: bool,
}

/// The result of a [`PreviewRequest`]. `preview` is `None` if the computation panicked.
pub(super) struct PreviewResult {
    pub snapshot: SharedSnapshot,
    pub others: Vec<SharedSnapshot>,
    pub preview: Option<DeployPreview>,
    /// The running swarm, if the stack was compared with it.
    pub running: Option<Arc<RunningSwarm>>,
}

/// A stack to compare with its last commit, unless a later check has replaced it.
struct CompareRequest {
    snapshot: Weak<CheckSnapshot>,
    projects: ProjectCache,
    environment: Environment,
}

/// The main loop's handle to the background threads.
#[derive(Debug)]
pub(super) struct Worker {
    work: Sender<CheckRequest>,
    comparisons: Sender<CompareRequest>,
    /// The current round. The worker abandons jobs from any other round.
    latest: Arc<AtomicU64>,
    events: Sender<ServerEvent>,
}

/// The stack size of background threads, equal to the usual size for the main thread.
const THREAD_STACK_BYTES: usize = 8 << 20;

/// Starts the background threads, which report to the main loop through `events`.
pub(super) fn start(events: Sender<ServerEvent>) -> Worker {
    let latest = Arc::new(AtomicU64::new(0));
    let work = start_checking(events.clone(), Arc::clone(&latest));
    let comparisons = start_comparing(events.clone());
    Worker { work, comparisons, latest, events }
}

/// Starts the thread that checks stacks in the background, and returns the channel for its requests. Each result goes
/// to the main loop through `events`.
///
/// An edit starts a new round of checks. `wanted` has the number of the current one, so that older ones can stop early.
fn start_checking(events: Sender<ServerEvent>, wanted: Arc<AtomicU64>) -> Sender<CheckRequest> {
    let (send, receive) = mpsc::channel::<CheckRequest>();
    let run = move || {
        for work in receive {
            let CheckRequest { round, jobs, files, projects, environment } = work;
            for job in jobs {
                // A newer round has replaced this one, so its remaining results would be out of date.
                if wanted.load(Ordering::Relaxed) != round {
                    break;
                }

                let key = job.key.clone();
                let check_job = || check::check(job, &projects, &environment, &files);
                // The panic hook has already printed the error. Continue with the other stacks.
                let snapshot = catch_unwind(AssertUnwindSafe(check_job)).ok().map(Arc::new);

                let checked = Box::new(FinishedCheck { round, key, snapshot });
                if events.send(ServerEvent::Checked(checked)).is_err() {
                    return;
                }
            }
        }
    };

    // If the thread cannot start, background checks are lost but requests still work.
    let _ = thread::Builder::new().stack_size(THREAD_STACK_BYTES).spawn(run);
    send
}

/// Starts the thread that compares checked stacks with their last commit, and returns the channel for its requests. If
/// a comparison has findings, it tells the main loop through `events`, so that they are published.
fn start_comparing(events: Sender<ServerEvent>) -> Sender<CompareRequest> {
    let (send, receive) = mpsc::channel::<CompareRequest>();
    let run = move || {
        for CompareRequest { snapshot, projects, environment } in receive {
            // The snapshot can be gone by now, as when a later check has replaced it.
            let Some(snapshot) = snapshot.upgrade() else { continue };
            // `past` stores its result in the snapshot. The panic hook has already printed any error.
            let _ = catch_unwind(AssertUnwindSafe(|| {
                snapshot.past(&projects, &environment);
            }));
            // Sending fails if the main loop has ended.
            if !snapshot.consequences().is_empty() && events.send(ServerEvent::Compared).is_err() {
                return;
            }
        }
    };

    // If the thread cannot start, only the findings about the change are lost.
    let _ = thread::Builder::new().stack_size(THREAD_STACK_BYTES).spawn(run);
    send
}

impl Worker {
    /// Queues stacks for checking and abandons the jobs of earlier rounds.
    pub(super) fn check(&self, work: CheckRequest) {
        self.latest.store(work.round, Ordering::Relaxed);
        // The worker lives as long as the loop.
        let _ = self.work.send(work);
    }

    /// Computes what a deploy would do to each service, for lenses and hints. It runs on a new thread, so that it does
    /// not delay checks, and sends the result to the main loop.
    ///
    /// `others` are further stacks that use the same file, whose summaries are merged into the result. If the preview
    /// `is_live`, it compares with the running swarm, and afterwards queries that again if it is due.
    pub(super) fn compute_preview(&self, request: PreviewRequest) {
        let events = self.events.clone();
        let run = move || {
            let PreviewRequest { snapshot, others, projects, environment, swarm, is_live } =
                request;

            let mut running = None;
            let compute = || {
                if is_live {
                    running = swarm.get_or_query();
                }
                let preview = |stack: &CheckSnapshot| {
                    let past = stack.past(&projects, &environment);
                    DeployPreview::compute(stack, running.as_deref(), past)
                };
                let other_previews: Vec<_> =
                    others.iter().map(|it| (it.deploy.label(), preview(it))).collect();
                preview(&snapshot).and(&snapshot.deploy.label(), &other_previews)
            };
            // The panic hook has already printed the error.
            let preview = catch_unwind(AssertUnwindSafe(compute)).ok();

            let result = Box::new(PreviewResult { snapshot, others, preview, running });
            // Sending fails if the main loop has ended. The swarm is not needed then.
            if events.send(ServerEvent::PreviewReady(result)).is_ok()
                && swarm.refresh_swarm(is_live)
            {
                let _ = events.send(ServerEvent::SwarmChanged);
            }
        };

        // If the thread cannot start, no preview arrives and requests are answered at their
        // deadlines.
        let _ = thread::Builder::new().stack_size(THREAD_STACK_BYTES).spawn(run);
    }

    /// Queues a stack for the comparison with its last commit.
    pub(super) fn compare(
        &self,
        snapshot: &SharedSnapshot,
        projects: &ProjectCache,
        environment: &Environment,
    ) {
        // The thread lives as long as the loop.
        let _ = self.comparisons.send(CompareRequest {
            snapshot: Arc::downgrade(snapshot),
            projects: projects.clone(),
            environment: environment.clone(),
        });
    }

    /// Makes `round` the current round, so that the worker skips its remaining jobs.
    pub(super) fn abandon(&self, round: u64) {
        self.latest.store(round, Ordering::Relaxed);
    }
}
