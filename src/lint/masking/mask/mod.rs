//! The mask of a stack, which hides its secrets in every output.
//!
//! Reports apply it to their values before they cut or format them. The [`stream`] hides the same secrets in
//! the text that belongs to no single stack, such as the plan of a swarm. Both search with a [`SecretMatcher`], and both leave
//! readable what is [`PublicText`].
//!
//! Start with `Mask` in this file. `forms` lists the spellings of a secret, and `matcher` finds them, using `words`
//! to ignore the formatting. `fields` masks the specs of running services, which have no files. `private` adds the text of
//! a swarm or the shell that is not known to be public, and `ignored` has the values of ignored env files for the stream.

mod fields;
mod forms;
mod ignored;
mod matcher;
mod private;
mod public;
pub mod stream;
mod words;

use std::cell::RefCell;
use std::ops::Range;
use std::sync::{Arc, LazyLock};

use rustc_hash::FxHashSet;
use swarm_plan_core::hidden::Redactions;
use swarm_plan_core::memo::Memo;
use swarm_plan_core::private::{MASK, pieces};
use swarm_plan_core::source::{Sources, Span};

pub use fields::{FieldPlace, with_short_masks};

use crate::masking::mask::matcher::{SecretMatcher, with_joints};
use crate::masking::mask::private::PrivateMask;
use crate::masking::mask::public::{PublicText, TextKind};

/// The text of the program itself. Stars in place of one of its words would give a secret away.
type Vocabulary = &'static LazyLock<String>;

/// Who reads a masked value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reader {
    /// A private value from the shell is shown as its variable, such as `${REGION}`.
    Person,
    /// It gets a mask too, because `${REGION}` would mean that the value is unknown.
    Program,
}

/// The secrets in the resolved values and the files of a stack. The default hides nothing.
#[derive(Default)]
pub struct Mask {
    is_on: bool,
    /// One for each version of the stack that has secrets.
    versions: Vec<VersionMask>,
    /// The values of the env files outside the repository, however short or common they are.
    outside: FxHashSet<String>,
    /// What the first version may show of the text that Git doesn't have, if the output can have any. Spans refer to it.
    private: Option<PrivateMask>,
    /// The same for the other versions.
    private_before: Vec<PrivateMask>,
}

impl Mask {
    /// Creates the mask that hides the secrets of all `versions` of a stack that an output can quote, such as the new
    /// and the old one in a diff. `vocabulary` has the program's own words, which can stay readable in its sentences.
    pub fn new<'a>(
        versions: impl Iterator<Item = (&'a Sources, &'a Redactions)>,
        vocabulary: Vocabulary,
    ) -> Self {
        let mut mask = Self { is_on: true, ..Self::default() };
        for (index, (sources, hidden)) in versions.enumerate() {
            mask.versions.extend(VersionMask::new(sources, hidden, vocabulary));
            // Private text is what Git doesn't have, such as values from a swarm or the shell. The first version is
            // kept apart, because the spans that callers pass refer to its files.
            let private = hidden.private.clone().map(|it| PrivateMask::new(it, vocabulary));
            if index == 0 {
                mask.private = private;
            } else {
                mask.private_before.extend(private);
            }

            // Collect the values of env files outside the repository, however harmless they look. `Self::is_outside`
            // compares whole texts with them.
            for (_, source) in sources.all() {
                if stream::is_outside(&source.text) {
                    mask.outside.extend(stream::assigned_values(&source.text).map(str::to_owned));
                }
            }
        }
        mask
    }

    /// Masks a text that may be a whole value of the stack.
    pub fn redact(&self, text: &str) -> String {
        self.redact_for(text, Reader::Person)
    }

    /// Like [`Self::redact`], for any `reader`.
    pub fn redact_for(&self, text: &str, reader: Reader) -> String {
        self.whole(text, TextKind::Message, reader)
    }

    /// Masks the secrets that a text quotes, and their pieces.
    pub fn message(&self, text: &str) -> String {
        self.message_at(text, &[])
    }

    /// Like [`Self::message`], for a text of the finding at these `places`.
    pub(crate) fn message_at(&self, text: &str, places: &[Span]) -> String {
        let mut private = self.private_in(text, TextKind::Message);
        private.extend(self.private.iter().flat_map(|it| it.in_finding(text, places)));
        let masked = self.with_masks(
            text,
            &self.secrets_in(text, TextKind::Message),
            private,
            Reader::Person,
            None,
        );

        // The stream can hide more of an ignored value. The caller has to know that, so as to offer no command with a mask.
        if self.private.is_some() { stream::without_secrets(&masked).into_owned() } else { masked }
    }

    /// Masks text that has only values of the stack, so that a password is hidden even if it is one of our words.
    pub fn values(&self, text: &str) -> String {
        self.whole(text, TextKind::Value, Reader::Person)
    }

    /// Masks a stack file or a string of its specs. `${NAME}` would look like a variable that was not replaced.
    pub fn document(&self, text: &str) -> String {
        let private = self.private.as_ref().map_or_default(|it| it.in_document(text));
        self.with_masks(
            text,
            &self.secrets_in(text, TextKind::Value),
            private,
            Reader::Program,
            None,
        )
    }

    fn whole(&self, text: &str, kind: TextKind, reader: Reader) -> String {
        if self.is_outside(text) {
            return MASK.to_owned();
        }
        self.with_masks(
            text,
            &self.secrets_in(text, kind),
            self.private_in(text, kind),
            reader,
            None,
        )
    }

    /// Whether a text is a value of an env file outside the repository.
    fn is_outside(&self, text: &str) -> bool {
        let is_outside = self.outside.contains(text);
        if is_outside {
            stream::note_hidden();
        }
        is_outside
    }

    fn all_private(&self) -> impl Iterator<Item = &PrivateMask> {
        self.private.iter().chain(&self.private_before)
    }

    /// Returns the byte ranges of the private pieces that a text quotes.
    fn private_in(&self, text: &str, kind: TextKind) -> Vec<Range<usize>> {
        self.all_private().flat_map(|it| it.quoted_in(text, kind)).collect()
    }

    /// Returns the byte ranges of the stack's secrets in a text.
    fn secrets_in(&self, text: &str, kind: TextKind) -> Vec<Range<usize>> {
        let found = self
            .versions
            .iter()
            .flat_map(|it| it.matcher.find(text, kind, &mut it.public.borrow_mut()));
        found.collect()
    }

    /// Replaces byte ranges of a text with masks, which don't give their lengths away. `secrets` are credentials, and
    /// `private` are pieces that Git doesn't have, such as values from a swarm or the shell. `place` is where the stack
    /// file has the text, if that is known.
    fn with_masks(
        &self,
        text: &str,
        secrets: &[Range<usize>],
        mut private: Vec<Range<usize>>,
        reader: Reader,
        place: Option<Span>,
    ) -> String {
        // If a range is a part of a variable that the deploy takes from an ignored env file, hide the neighboring words
        // of its value too.
        for mask in self.all_private() {
            let parts = private.iter().chain(secrets);
            let rest: Vec<_> =
                parts.flat_map(|it| mask.rule.withheld.rest_of_values(text, it)).collect();
            private.extend(rest);
        }
        // Neighboring ranges become one mask: private ones across separators such as `:` and `/`, and then all of them
        // across a single mark such as `-`.
        let mut hidden = pieces::joined(text, private);
        hidden.extend(secrets.iter().cloned());
        let hidden = with_joints(text, hidden);

        match &self.private {
            // A person can be shown the variable that has supplied a private value, such as `${REGION}`. A program
            // would take that for an unknown value.
            Some(private) if reader == Reader::Person => {
                private.rule.with_variables(text, hidden, secrets, place)
            }
            _ => pieces::replaced(text, &hidden, |_| MASK.to_owned()),
        }
    }
}

/// The secrets of one version of a stack, and the rest of its files.
struct VersionMask {
    matcher: Arc<SecretMatcher>,
    public: RefCell<PublicText>,
}

impl VersionMask {
    /// Prepares the search for the secrets of one version of a stack, which `hidden` locates in its `sources`. Returns
    /// `None` if it has none.
    fn new(sources: &Sources, hidden: &Redactions, vocabulary: Vocabulary) -> Option<Self> {
        // Stacks that load one env file have the same secrets. Only what is public differs.
        static MATCHERS: Memo<Arc<SecretMatcher>> = Memo::new();

        let all = distinct(hidden.secrets(sources));
        if all.is_empty() {
            return None;
        }
        let matcher = MATCHERS.of_list(&all, || Arc::new(SecretMatcher::of_stack(&all)));

        // The text between the secrets is public. With the password `postgres`, masking the image of that name would
        // only give the password away.
        let mut public = PublicText::new(vocabulary);
        for (id, source) in sources.all() {
            let mut start = 0;
            for span in hidden.spans.iter().filter(|it| it.source == id) {
                public.add(source.text.get(start..span.start()).unwrap_or_default());
                start = span.end();
            }
            public.add(source.text.get(start..).unwrap_or_default());
        }
        Some(Self { matcher, public: public.into() })
    }
}

/// Returns each text once, in the order of its first occurrence.
fn distinct<'a>(texts: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    let mut seen = FxHashSet::default();
    texts.filter(|it| seen.insert(*it)).collect()
}
