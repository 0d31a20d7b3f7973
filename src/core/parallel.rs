//! Runs work on all CPUs and returns the results in the order of the input.

use std::num::NonZero;
use std::sync::{LazyLock, Mutex, MutexGuard, OnceLock, PoisonError, TryLockError};
use std::thread;

use rayon_core::{ThreadPool, ThreadPoolBuilder};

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

/// Reserves the pool of worker threads. Returns `None` if there is no pool, as with one CPU, or if it is in use.
/// Waiting for it could deadlock, because its current user might be waiting for this call.
///
/// The threads last as long as the process, because a new one first has to fill its heap and the caches of all regular
/// expressions.
fn reserve_helpers() -> Option<MutexGuard<'static, ThreadPool>> {
    static HELPERS: LazyLock<Option<Mutex<ThreadPool>>> = LazyLock::new(|| {
        let count = NonZero::new(cpu_count().min(MAX_THREADS) - 1)?;
        let builder = ThreadPoolBuilder::new().num_threads(count.get());
        builder.stack_size(yaml::DEEP_STACK).build().ok().map(Mutex::new)
    });

    match HELPERS.as_ref()?.try_lock() {
        Ok(helpers) => Some(helpers),
        Err(TryLockError::Poisoned(helpers)) => Some(helpers.into_inner()),
        Err(TryLockError::WouldBlock) => None,
    }
}

/// Calls `each` on every item in parallel, and returns the results in the order of `work`.
pub fn in_parallel<T: Send, R: Send>(work: Vec<T>, each: impl Fn(T) -> R + Sync) -> Vec<R> {
    let count = work.len();
    let helpers = if count > 1 { reserve_helpers() } else { None };
    let Some(helpers) = helpers else { return work.into_iter().map(each).collect() };

    let queue = Mutex::new(work.into_iter().enumerate());
    let next = || queue.lock().unwrap_or_else(PoisonError::into_inner).next();
    let results = Mutex::new(Vec::with_capacity(count));
    let drain_queue = || {
        while let Some((at, item)) = next() {
            let result = each(item);
            results.lock().unwrap_or_else(PoisonError::into_inner).push((at, result));
        }
    };

    // The calling thread is one of the workers. The others must accept the same depth of YAML nesting.
    let helper_count = helpers.current_num_threads().min(count - 1);
    helpers.in_place_scope(|scope| {
        for _ in 0..helper_count {
            scope.spawn(|_| yaml::deeply(drain_queue));
        }
        drain_queue();
    });

    let mut results = results.into_inner().unwrap_or_else(PoisonError::into_inner);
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

    #[test]
    fn an_item_can_start_parallel_work_that_the_others_wait_for() {
        let shared = std::sync::OnceLock::new();
        let sum = || in_parallel((1..=100).collect(), |it: u32| it).into_iter().sum::<u32>();
        assert_eq!(in_parallel(vec![(); 64], |()| *shared.get_or_init(sum)), [5050; 64]);
    }

    #[test]
    fn a_panic_reaches_the_caller_and_later_work_still_runs() {
        let failing = || in_parallel((0..64).collect(), |it: u32| assert_ne!(it, 40));
        assert!(std::panic::catch_unwind(failing).is_err());
        assert_eq!(in_parallel(vec![1, 2, 3], |it| it + 1), [2, 3, 4]);
    }
}
