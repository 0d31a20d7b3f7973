//! Display options for a diff.

/// The optional sections and the width of a diff.
#[derive(Clone, Copy, Debug, Default)]
pub struct View {
    /// The width of the terminal, or `None` to leave lines unwrapped.
    pub width: Option<usize>,
    /// Whether to list the unchanged objects.
    pub unchanged: bool,
    /// Whether to show where the tasks run after the deploy.
    pub placement: bool,
}
