//! Runs lookups in parallel, once for each image, with a time limit and a progress bar.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

use swarm_plan_core::image::facts::ImageFacts;

use crate::remote::progress::TransientProgressBar;

/// The time after which a batch starts no further lookup.
const BATCH_TIME: Duration = Duration::from_secs(60);

/// The results of earlier lookups, by the name of the image.
#[derive(Debug)]
pub(super) struct ImageLookupCache(Mutex<BTreeMap<String, ImageFacts>>);

impl ImageLookupCache {
    pub(super) const fn new() -> Self {
        Self(Mutex::new(BTreeMap::new()))
    }

    /// Returns the facts about each image in `names`, from this cache or else from `look_up`, with a progress bar
    /// unless `quiet`.
    ///
    /// New images are looked up by up to `workers` threads, each with its own state `S`, such as a connection. After
    /// `BATCH_TIME`, no more lookups start, and the remaining images are cached as unknown.
    pub(super) fn get<S: Default>(
        &self,
        names: BTreeSet<String>,
        workers: usize,
        quiet: bool,
        look_up: impl Fn(&mut S, &str) -> ImageFacts + Sync,
    ) -> BTreeMap<String, ImageFacts> {
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let new: Vec<&String> = names.iter().filter(|it| !known.contains_key(*it)).collect();
        let bar = TransientProgressBar::new("reading images", new.len(), quiet || new.is_empty());

        // Each worker takes names from the queue until it is empty or the time is up.
        let queue = Mutex::new(new.iter());
        let start = Instant::now();
        let next = || queue.lock().unwrap_or_else(PoisonError::into_inner).next();
        let work = || {
            let mut state = S::default();
            let mut done = Vec::new();
            while let Some(name) = next()
                && start.elapsed() < BATCH_TIME
            {
                done.push(((*name).clone(), look_up(&mut state, name)));
                bar.step(1);
            }
            done
        };

        thread::scope(|scope| {
            // This thread is a worker too.
            let spawn = |_| thread::Builder::new().spawn_scoped(scope, work).ok();
            let threads: Vec<_> = (1..workers.min(new.len())).filter_map(spawn).collect();
            known.extend(work());
            known.extend(threads.into_iter().flat_map(|it| it.join().unwrap_or_default()));
        });
        drop(bar);

        let too_slow = || ImageFacts::unknown("the lookups took too long");
        let entry = |name: String| {
            let facts = known.entry(name.clone()).or_insert_with(too_slow).clone();
            (name, facts)
        };
        names.into_iter().map(entry).collect()
    }
}
