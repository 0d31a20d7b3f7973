//! Display options for a diff.

/// The optional sections and the width of a diff.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct View {
    /// The width of the terminal, or `None` to leave lines unwrapped.
    pub width: Option<usize>,
    /// Whether to list the unchanged objects.
    pub unchanged: bool,
    /// Whether to show where the tasks run after the deploy.
    pub placement: bool,
}

impl View {
    /// The maximum line width, because longer lines are hard to read.
    pub(super) const WIDEST: usize = 100;

    /// The number of columns that a line may take.
    pub(in crate::output) fn room(self) -> usize {
        self.width.map_or(usize::MAX, |it| it.min(Self::WIDEST))
    }

    /// Whether the user asks for every detail.
    pub(crate) fn shows_all(self) -> bool {
        self.unchanged && self.placement
    }
}
