//! Separates the fixed words of a text from the names and values that it quotes.

/// A message or a help line in the form in which findings are compared for folding.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct TextPattern {
    /// The text outside code spans.
    words: String,
    /// The content of each code span.
    values: Vec<String>,
}

impl TextPattern {
    /// Splits a text at its backticks.
    pub(super) fn of(text: &str) -> Self {
        // Without the commas, "`a`, `b` and `c`" has the same words as "`a` and `b`".
        let words: Vec<_> = text.split('`').step_by(2).filter(|it| *it != ", ").collect();
        let values = text.split('`').skip(1).step_by(2).map(str::to_owned).collect();
        Self { words: words.join("`"), values }
    }

    /// Whether `text` contains one of the quoted values.
    pub(super) fn has_value_in(&self, text: &str) -> bool {
        self.values.iter().any(|it| !it.is_empty() && text.contains(it))
    }

    /// Reduces each value to the part that must be equal within a group.
    pub(super) fn keeping(&self, shared_part: impl Fn(&str) -> Option<&str>) -> Self {
        let values = self.values.iter().filter_map(|it| shared_part(it)).map(str::to_owned);
        Self { words: self.words.clone(), values: values.collect() }
    }
}
