//! The files that a deploy joins before Docker reads them, as with `-c <(cat common.yml stack.yml)`.

use swarm_plan_core::stack::joined::JoinedText;

/// The groups of stack files that reach Docker as one text each.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct JoinedFiles {
    /// The paths of the parts of each text, relative to the root of the repository.
    pub texts: Vec<Vec<String>>,
    /// Whether the deploy prints a line break between the parts.
    pub adds_line_breaks: bool,
    /// Whether the deploy can also change the text, as with `cat a.yml b.yml | grep -v '^---'`.
    pub is_edited: bool,
    /// The paths of the parts that start with a byte order mark.
    pub with_byte_order_mark: Vec<String>,
}

impl JoinedFiles {
    /// Returns the texts for the loader. `index_of` finds a path among the files to load. A user can name other files
    /// than the deploy has, so a text applies only if all its parts are there.
    pub fn among(&self, index_of: impl Fn(&str) -> Option<usize>) -> Vec<JoinedText> {
        let text = |paths: &Vec<String>| {
            let files = paths.iter().map(|it| index_of(it)).collect::<Option<_>>()?;
            let marked = self.with_byte_order_mark.iter().filter_map(|it| index_of(it));
            Some(JoinedText {
                files,
                adds_line_breaks: self.adds_line_breaks,
                is_edited: self.is_edited,
                with_byte_order_mark: marked.collect(),
            })
        };
        self.texts.iter().filter_map(text).collect()
    }
}
