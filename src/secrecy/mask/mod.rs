//! The mask of a stack, which hides its secrets in every output.
//!
//! Reports apply it to their values before they cut or format them. The [`stream`] hides the same secrets in
//! the text that belongs to no single stack, such as the plan of a swarm.

mod fields;
mod pieces;
mod quotes;
pub(crate) mod stream;
mod words;

use std::cell::RefCell;
use std::sync::{Arc, LazyLock};

use rustc_hash::FxHashSet;
use swarm_plan_core::hidden::Hidden;
use swarm_plan_core::memo::Memo;
use swarm_plan_core::source::Sources;

use crate::secrecy::mask::pieces::Pieces;
use crate::secrecy::mask::quotes::{Forms, Quotes};

/// The text of the program itself. Stars in place of one of its words would give a secret away.
type Vocabulary = &'static LazyLock<String>;

/// The secrets in the resolved values and the files of a stack. The default hides nothing.
#[derive(Default)]
pub(crate) struct Mask {
    is_on: bool,
    /// One for each version of the stack that has secrets.
    quotes: Vec<Quotes>,
    pieces: RefCell<Pieces>,
    /// The values of the env files outside the repository, however short or common they are.
    outside: FxHashSet<String>,
}

impl Mask {
    /// Creates the mask for the `versions` of a stack that an output can quote.
    pub(crate) fn new<'a>(
        versions: impl Iterator<Item = (&'a Sources, &'a Hidden)>,
        vocabulary: Vocabulary,
    ) -> Self {
        // Stacks that load one env file have the same secrets. Only what is public differs.
        static FORMS: Memo<Arc<Forms>> = Memo::new();
        static PIECES: Memo<Pieces> = Memo::new();

        let versions: Vec<_> = versions.collect();
        let all = distinct(versions.iter().flat_map(|(sources, hidden)| secrets(sources, hidden)));
        let pieces = PIECES.of_list(&all, || Pieces::of_random_words(&all));

        let mut mask = Self { is_on: true, pieces: pieces.into(), ..Self::default() };
        let pieces = mask.pieces.get_mut();
        for (sources, hidden) in versions {
            let own = distinct(secrets(sources, hidden));
            let forms = FORMS.of_list(&own, || Arc::new(Forms::of(&own)));
            mask.quotes.extend(Quotes::of(forms, sources, hidden, vocabulary));

            for (id, source) in sources.all() {
                if stream::is_outside(&source.text) {
                    mask.outside.extend(stream::assigned_values(&source.text).map(str::to_owned));
                }
                let mut start = 0;
                for span in hidden.spans.iter().filter(|it| it.source == id) {
                    pieces.add_public(source.text.get(start..span.start()).unwrap_or_default());
                    start = span.end();
                }
                pieces.add_public(source.text.get(start..).unwrap_or_default());
            }
        }
        mask
    }

    /// Masks a text that may be a whole value of the stack.
    pub(crate) fn text(&self, text: &str) -> String {
        if self.outside.contains(text) {
            stream::note_hidden();
            return "*".repeat(text.chars().count());
        }
        self.message(text)
    }

    /// Masks the secrets that a text quotes, and their pieces.
    pub(crate) fn message(&self, text: &str) -> String {
        let quoted = self.quotes.iter().fold(text.to_owned(), |text, it| it.apply(&text));
        self.pieces.borrow_mut().apply(&quoted).into_owned()
    }
}

/// Returns the secrets of a stack, as its variables and its files have them.
fn secrets<'a>(sources: &'a Sources, hidden: &'a Hidden) -> impl Iterator<Item = &'a str> {
    let written = hidden.spans.iter().filter_map(|it| sources.get(it.source).text.get(it.range()));
    hidden.values.iter().map(String::as_str).chain(written)
}

/// Returns each text once, in the order of its first occurrence.
fn distinct<'a>(texts: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    let mut seen = FxHashSet::default();
    texts.filter(|it| seen.insert(*it)).collect()
}
