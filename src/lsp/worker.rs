//! Checks stacks and computes deploy previews on background threads, so that the main loop stays
//! responsive.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{self, Sender};
use std::thread;

use swarm_plan_core::stack::environment::Environment;

use crate::lsp::Event;
use crate::lsp::baseline::{Baseline, BaselineCache, BaselineContext};
use crate::lsp::check::{self, SharedSnapshot};
use crate::lsp::files::Overlay;
use crate::lsp::preview::DeployPreview;
use crate::lsp::project::{Job, Key, Projects};

/// The stacks to check, with a copy of the open documents.
#[derive(Debug)]
pub(super) struct CheckRequest {
    pub round: u64,
    pub jobs: Vec<Job>,
    pub files: Overlay,
    pub projects: Projects,
    pub environment: Environment,
    pub baselines: Arc<BaselineCache>,
}

/// The result of checking one stack. `snapshot` is `None` if the check panicked.
pub(super) struct Checked {
    pub round: u64,
    pub key: Key,
    pub snapshot: Option<SharedSnapshot>,
}

/// A request to compute the deploy preview of a stack.
pub(super) struct PreviewRequest {
    pub snapshot: SharedSnapshot,
    /// The other stacks that use the same file.
    pub others: Vec<SharedSnapshot>,
    pub baselines: Arc<BaselineCache>,
    pub context: BaselineContext,
}

/// The result of a [`PreviewRequest`]. `preview` is `None` if the computation panicked.
pub(super) struct PreviewResult {
    pub snapshot: SharedSnapshot,
    pub others: Vec<SharedSnapshot>,
    pub preview: Option<DeployPreview>,
    /// The baseline that was used. `None` if there was none or it was the saved swarm in the
    /// inventory.
    pub baseline: Option<Arc<Baseline>>,
}

/// The main loop's handle to the background threads.
#[derive(Debug)]
pub(super) struct Worker {
    work: Sender<CheckRequest>,
    /// The current round. The worker abandons jobs from any other round.
    latest: Arc<AtomicU64>,
    events: Sender<Event>,
}

/// The stack size of background threads, equal to the usual size for the main thread.
const THREAD_STACK_BYTES: usize = 8 << 20;

pub(super) fn start(events: Sender<Event>) -> Worker {
    let (send, receive) = mpsc::channel::<CheckRequest>();
    let latest = Arc::new(AtomicU64::new(0));
    let wanted = Arc::clone(&latest);
    let preview_events = events.clone();
    let run = move || {
        for work in receive {
            let CheckRequest { round, jobs, files, projects, environment, baselines } = work;
            for job in jobs {
                if wanted.load(Ordering::Relaxed) != round {
                    break;
                }
                let key = job.key.clone();
                let check_job =
                    || check::check(job, &projects, &environment, &files).compared_with(&baselines);
                // The panic hook has already printed the error. Continue with the other stacks.
                let snapshot = catch_unwind(AssertUnwindSafe(check_job)).ok().map(Arc::new);
                let checked = Box::new(Checked { round, key, snapshot });
                if events.send(Event::Checked(checked)).is_err() {
                    return;
                }
            }
        }
    };
    // If the thread cannot start, background checks are lost but requests still work.
    let _ = thread::Builder::new().stack_size(THREAD_STACK_BYTES).spawn(run);
    Worker { work: send, latest, events: preview_events }
}

impl Worker {
    /// Queues stacks for checking and abandons the jobs of earlier rounds.
    pub(super) fn check(&self, work: CheckRequest) {
        self.latest.store(work.round, Ordering::Relaxed);
        // The worker lives as long as the loop.
        let _ = self.work.send(work);
    }

    /// Computes a deploy preview on a new thread, so that it does not delay checks. After sending
    /// the result, the thread queries the swarm again if that is due.
    pub(super) fn compute_preview(&self, request: PreviewRequest) {
        let events = self.events.clone();
        let run = move || {
            let PreviewRequest { snapshot, others, baselines, context } = request;
            let compute = || {
                let baseline = baselines.get_or_load(&snapshot, &context);
                let preview = DeployPreview::compute(&snapshot, baseline.as_deref());
                let more = others.iter().map(|it| {
                    let baseline = baselines.get_or_load(it, &context);
                    (it.deploy.label(), DeployPreview::compute(it, baseline.as_deref()))
                });
                (preview.and(&snapshot.deploy.label(), &more.collect::<Vec<_>>()), baseline)
            };
            // The panic hook has already printed the error.
            let computed = catch_unwind(AssertUnwindSafe(compute)).ok();
            let (preview, baseline) =
                computed.map_or((None, None), |(preview, baseline)| (Some(preview), baseline));
            let result = Box::new(PreviewResult { snapshot, others, preview, baseline });
            // Sending fails if the main loop has ended. The swarm is not needed then.
            if events.send(Event::PreviewReady(result)).is_ok()
                && baselines.refresh_swarm(context.is_live)
            {
                let _ = events.send(Event::SwarmChanged);
            }
        };
        // If the thread cannot start, no preview arrives and requests are answered at their
        // deadlines.
        let _ = thread::Builder::new().stack_size(THREAD_STACK_BYTES).spawn(run);
    }

    /// Loads the last commit of a stack on a new thread, and reports whether the stack has findings about its change.
    pub(super) fn load_commit(
        &self,
        snapshot: SharedSnapshot,
        baselines: Arc<BaselineCache>,
        context: BaselineContext,
    ) {
        let events = self.events.clone();
        let run = move || {
            let load = || {
                baselines
                    .get_or_load(&snapshot, &context)
                    .is_some_and(|it| !snapshot.changes_since(&it).is_empty())
            };
            // The panic hook has already printed the error.
            let has_findings = catch_unwind(AssertUnwindSafe(load)).unwrap_or_default();
            // Sending fails if the main loop has ended.
            let _ = events.send(Event::CommitLoaded(snapshot, has_findings));
        };
        // If the thread cannot start, only the findings about the change are lost.
        let _ = thread::Builder::new().stack_size(THREAD_STACK_BYTES).spawn(run);
    }

    /// Makes `round` the current round, so that the worker skips its remaining jobs.
    pub(super) fn abandon(&self, round: u64) {
        self.latest.store(round, Ordering::Relaxed);
    }
}
