//! Reads a line of YAML on its own, which also works in a file that does not parse.

/// The number of spaces for each level, if a file does not show it.
pub const USUAL_STEP: usize = 2;

/// The shape of a line that has content.
#[derive(Clone, Copy, Debug)]
pub struct LineShape<'t, L> {
    /// Which line it is, in the form that the caller needs.
    pub line: L,
    pub indent: usize,
    /// The width of the `- ` of a list item, and otherwise 0.
    pub dash: usize,
    pub key: Option<&'t str>,
    pub value: LineValue,
}

/// The kind of value after the key or the dash of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineValue {
    /// Nothing, so that a mapping or a list can follow.
    Absent,
    /// `|` or `>`, which starts a block scalar.
    Text,
    Present,
}

impl<'t, L> LineShape<'t, L> {
    /// Finds the list dash, the key and the kind of value in one line of YAML. It needs no other line, so it works in a
    /// file that doesn't parse.
    ///
    /// `content` is the line without its indentation, such as `- target: 80 # web`. `line` is only stored.
    pub fn of(line: L, indent: usize, content: &'t str) -> Self {
        let text = content.split(" #").next().unwrap_or(content).trim_end();
        let item = text.strip_prefix("- ").or((text == "-").then_some("")).map(str::trim_start);
        let rest = item.unwrap_or(text);
        let entry = rest.split_once(": ").or_else(|| Some((rest.strip_suffix(':')?, "")));
        // A space before the colon suggests text, as in `echo note: done`.
        let entry = entry.filter(|(key, _)| !key.contains(' '));

        // An anchor or a tag is no value, so a mapping can still follow `x-base: &base`.
        let mut words = entry.map_or(rest, |(_, value)| value).split_whitespace();
        let value = match words.find(|it| !it.starts_with(['&', '!'])) {
            None => LineValue::Absent,
            Some(word) if word.starts_with(['|', '>']) => LineValue::Text,
            Some(_) => LineValue::Present,
        };

        // The width of the dash with the spaces after it. A lone `-` counts as `- `.
        let dash = item.map_or(0, |it| (text.len() - it.len()).max("- ".len()));
        Self { line, indent, dash, key: entry.map(|(key, _)| key), value }
    }

    /// Whether the line starts an item of a list.
    pub fn is_item(&self) -> bool {
        self.dash > 0
    }

    /// Whether the line looks like a key or a list item. A line inside a scalar can look like one too.
    pub fn is_entry(&self) -> bool {
        self.is_item() || self.key.is_some()
    }

    /// Whether it has no value, so that a mapping or a list can follow.
    pub fn is_open(&self) -> bool {
        self.value == LineValue::Absent
    }

    /// Returns the column after the dash.
    pub fn column(&self) -> usize {
        self.indent + self.dash
    }

    /// If the line starts a `|` or `>` block, returns the column that its text must be indented beyond. That is the
    /// column of the key for `- command: |`, and of the dash for `- |`.
    pub fn parent_of_text(&self) -> Option<usize> {
        let column = if self.key.is_some() { self.column() } else { self.indent };
        (self.is_entry() && self.value == LineValue::Text).then_some(column)
    }

    /// Whether `other` can be inside this line's block. A list can have the indentation of its key.
    pub fn contains(&self, other: &Self) -> bool {
        let is_key_of_block = !self.is_item() && self.is_open();
        let is_unindented_item = other.indent == self.indent && other.is_item();
        other.indent > self.indent || (is_key_of_block && is_unindented_item)
    }
}
