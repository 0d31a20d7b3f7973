//! Work that is shared among the processors, its results in the order of the work.

use std::num::NonZero;
use std::sync::{Mutex, PoisonError};
use std::thread;

use crate::yaml;

/// The most threads: a folder of stack files does not fill more.
const MOST: usize = 16;

/// The most stacks that one thread checks together: more would not make it faster.
const TOGETHER: usize = 8;

/// Work in groups of a few, so many that no processor waits long for the last one.
pub(crate) fn groups<T>(work: Vec<T>) -> Vec<Vec<T>> {
    let size = (work.len() / (processors() * 8)).clamp(1, TOGETHER);
    let mut work = work.into_iter();
    std::iter::from_fn(|| {
        Some(work.by_ref().take(size).collect()).filter(|it: &Vec<T>| !it.is_empty())
    })
    .collect()
}

fn processors() -> usize {
    thread::available_parallelism().map_or(1, NonZero::get)
}

/// Does all of the work.
pub(crate) fn in_parallel<T: Send, R: Send>(work: Vec<T>, each: impl Fn(T) -> R + Sync) -> Vec<R> {
    let count = work.len();
    let extra_threads = if count > 1 { processors().min(count).min(MOST) - 1 } else { 0 };
    let queue = Mutex::new(work.into_iter().enumerate());
    let next = || queue.lock().unwrap_or_else(PoisonError::into_inner).next();
    let work_off = || {
        let mut done = Vec::new();
        while let Some((at, it)) = next() {
            done.push((at, each(it)));
        }
        done
    };
    // They read whatever the main thread reads.
    let help = || yaml::deeply(work_off);
    let mut done = thread::scope(|scope| {
        let threads: Vec<_> = (0..extra_threads)
            .filter_map(|_| {
                let helper = thread::Builder::new().stack_size(yaml::DEEP_STACK);
                helper.spawn_scoped(scope, help).ok()
            })
            .collect();
        let mut done = work_off();
        for it in threads {
            match it.join() {
                Ok(more) => done.extend(more),
                Err(panic) => std::panic::resume_unwind(panic),
            }
        }
        done
    });
    done.sort_unstable_by_key(|(at, _)| *at);
    done.into_iter().map(|(_, it)| it).collect()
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
        assert!(in_parallel(Vec::<u32>::new(), |it| it).is_empty());
    }
}
