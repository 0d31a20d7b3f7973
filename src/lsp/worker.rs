//! Checks stacks beside the loop, so that no request waits for it.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{self, Sender};
use std::thread;

use crate::lsp::Event;
use crate::lsp::baseline::{Baseline, BaselineCache, BaselineContext};
use crate::lsp::check::{self, Shared};
use crate::lsp::files::Overlay;
use crate::lsp::preview::DeployPreview;
use crate::lsp::project::{Job, Key, Projects};
use crate::stack::environment::Environment;

/// What is to be checked, with the texts of one moment.
#[derive(Debug)]
pub(super) struct CheckRequest {
    pub round: u64,
    pub jobs: Vec<Job>,
    pub files: Overlay,
    pub projects: Projects,
    pub environment: Environment,
}

/// A stack that was checked; none where the check failed.
pub(super) struct Checked {
    pub round: u64,
    pub key: Key,
    pub snapshot: Option<Shared>,
}

/// A stack whose outlook is wanted.
pub(super) struct PreviewRequest {
    pub snapshot: Shared,
    pub baselines: Arc<BaselineCache>,
    pub context: BaselineContext,
}

/// What was found out; none where that failed.
pub(super) struct PreviewResult {
    pub snapshot: Shared,
    pub preview: Option<DeployPreview>,
    /// What it was compared with, but for what the inventory has.
    pub baseline: Option<Arc<Baseline>>,
}

/// The way to the worker.
#[derive(Debug)]
pub(super) struct Worker {
    work: Sender<CheckRequest>,
    /// The round that is wanted; the others are abandoned.
    latest: Arc<AtomicU64>,
    events: Sender<Event>,
}

/// What the main thread usually has, in bytes.
const THREAD_STACK_BYTES: usize = 8 << 20;

pub(super) fn start(events: Sender<Event>) -> Worker {
    let (send, receive) = mpsc::channel::<CheckRequest>();
    let latest = Arc::new(AtomicU64::new(0));
    let wanted = Arc::clone(&latest);
    let preview_events = events.clone();
    let run = move || {
        for work in receive {
            let CheckRequest { round, jobs, files, projects, environment } = work;
            for job in jobs {
                if wanted.load(Ordering::Relaxed) != round {
                    break;
                }
                let key = job.key.clone();
                let check_job = || check::check(job, &projects, &environment, &files);
                // The hook has told what it was; the others are checked all the same.
                let snapshot = catch_unwind(AssertUnwindSafe(check_job)).ok().map(Arc::new);
                let checked = Box::new(Checked { round, key, snapshot });
                if events.send(Event::Checked(checked)).is_err() {
                    return;
                }
            }
        }
    };
    // Without a thread nothing is checked, and the rest goes on.
    let _ = thread::Builder::new().stack_size(THREAD_STACK_BYTES).spawn(run);
    Worker { work: send, latest, events: preview_events }
}

impl Worker {
    /// Checks stacks; what was wanted before is abandoned.
    pub(super) fn check(&self, work: CheckRequest) {
        self.latest.store(work.round, Ordering::Relaxed);
        // The worker lives as long as the loop.
        let _ = self.work.send(work);
    }

    /// Finds out what a deploy of a stack would do, beside all else.
    pub(super) fn compute_preview(&self, request: PreviewRequest) {
        let events = self.events.clone();
        let run = move || {
            let PreviewRequest { snapshot, baselines, context } = request;
            let compute = || {
                let baseline = baselines.get_or_load(&snapshot, &context);
                (DeployPreview::compute(&snapshot, baseline.as_deref()), baseline)
            };
            // The hook has told what a failure was.
            let computed = catch_unwind(AssertUnwindSafe(compute)).ok();
            let (preview, baseline) =
                computed.map_or((None, None), |(preview, baseline)| (Some(preview), baseline));
            let result = Box::new(PreviewResult { snapshot, preview, baseline });
            // The loop may have ended.
            if events.send(Event::PreviewReady(result)).is_ok()
                && baselines.refresh_swarm(context.is_live)
            {
                let _ = events.send(Event::SwarmChanged);
            }
        };
        // Without a thread nothing is found out, and the rest goes on.
        let _ = thread::Builder::new().stack_size(THREAD_STACK_BYTES).spawn(run);
    }

    /// Abandons what is being checked.
    pub(super) fn abandon(&self, round: u64) {
        self.latest.store(round, Ordering::Relaxed);
    }
}
