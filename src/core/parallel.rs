//! Runs work on all CPUs and returns the results in the order of the input.

use std::num::NonZero;
use std::sync::{Mutex, OnceLock, PoisonError};
use std::thread;

use crate::yaml;

/// The maximum number of threads. A directory of stack files does not keep more of them busy.
const MAX_THREADS: usize = 16;

/// The maximum number of stacks in one batch. Larger batches are not faster.
const MAX_BATCH_SIZE: usize = 8;

/// Splits work into small batches. Each CPU gets several, so that none is idle for long while the
/// last batch finishes.
pub fn groups<T>(work: Vec<T>) -> Vec<Vec<T>> {
    let size = (work.len() / (cpu_count() * 8)).clamp(1, MAX_BATCH_SIZE);
    let mut work = work.into_iter();
    std::iter::from_fn(|| {
        Some(work.by_ref().take(size).collect()).filter(|it: &Vec<T>| !it.is_empty())
    })
    .collect()
}

fn cpu_count() -> usize {
    // On Linux, each call reads several files.
    static COUNT: OnceLock<usize> = OnceLock::new();
    *COUNT.get_or_init(|| thread::available_parallelism().map_or(1, NonZero::get))
}

/// Calls `each` on every item in parallel, and returns the results in the order of `work`.
pub fn in_parallel<T: Send, R: Send>(work: Vec<T>, each: impl Fn(T) -> R + Sync) -> Vec<R> {
    let count = work.len();
    // The calling thread is one of the workers, so one less is started.
    let extra_threads = if count > 1 { cpu_count().min(count).min(MAX_THREADS) - 1 } else { 0 };

    let queue = Mutex::new(work.into_iter().enumerate());
    let next = || queue.lock().unwrap_or_else(PoisonError::into_inner).next();
    let drain_queue = || {
        let mut results = Vec::new();
        while let Some((at, item)) = next() {
            results.push((at, each(item)));
        }
        results
    };

    // Worker threads must accept the same depth of YAML nesting as the main thread.
    let worker = || yaml::deeply(drain_queue);
    let mut results = thread::scope(|scope| {
        let threads: Vec<_> = (0..extra_threads)
            .filter_map(|_| {
                let builder = thread::Builder::new().stack_size(yaml::DEEP_STACK);
                builder.spawn_scoped(scope, worker).ok()
            })
            .collect();

        // This thread works too, so the queue is emptied even if no other could be started.
        let mut results = drain_queue();
        for handle in threads {
            match handle.join() {
                Ok(more) => results.extend(more),
                Err(panic) => std::panic::resume_unwind(panic),
            }
        }
        results
    });

    results.sort_unstable_by_key(|(at, _)| *at);
    results.into_iter().map(|(_, it)| it).collect()
}

#[cfg(test)]
mod tests {
    use super::in_parallel;

    #[test]
    fn results_keep_the_order_of_the_work() {
        let work: Vec<u32> = (0..1000).collect();
        assert_eq!(
            in_parallel(work.clone(), |it| it * 2),
            work.iter().map(|it| it * 2).collect::<Vec<_>>()
        );
        assert_eq!(in_parallel(Vec::<u32>::new(), |it| it), [] as [u32; 0]);
    }
}
