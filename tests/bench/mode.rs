//! The two ways to run a benchmark.
//!
//! `cargo bench` passes `--bench`, and measures each scenario at its full size. Without that argument, as in
//! `.ci/run benchmarks`, each scenario runs once at a small size, only to check that its assertions still hold.

/// Returns whether this run measures times.
pub(crate) fn is_measuring() -> bool {
    std::env::args().any(|it| it == "--bench")
}

/// Returns `full` if this run measures times, and `small` if it only checks the assertions.
pub(crate) fn sized<T>(full: T, small: T) -> T {
    if is_measuring() { full } else { small }
}
