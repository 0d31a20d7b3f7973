//! The mask of a stack, which hides its secrets in every output.
//!
//! Reports apply it to their values before they cut or format them. The [`stream`] hides the same secrets in
//! the text that belongs to no single stack, such as the plan of a swarm. Both search with a [`SecretMatcher`], and both leave
//! readable what is [`PublicText`].
//!
//! Start with `Mask` in this file. `forms` lists the spellings of a secret, and `matcher` finds them, using `words`
//! to ignore the formatting. `fields` masks the specs of running services, which have no files. `private` adds the text of
//! a swarm or the shell that is not known to be public.

mod fields;
mod forms;
mod matcher;
mod private;
mod public;
pub(crate) mod stream;
mod words;

use std::cell::RefCell;
use std::ops::Range;
use std::sync::{Arc, LazyLock};

use rustc_hash::FxHashSet;
use swarm_plan_core::hidden::Redactions;
use swarm_plan_core::memo::Memo;
use swarm_plan_core::private::{MASK, pieces};
use swarm_plan_core::source::Sources;

use crate::masking::mask::matcher::{SecretMatcher, with_joints};
use crate::masking::mask::private::PrivateMask;
use crate::masking::mask::public::{PublicText, TextKind};

/// The text of the program itself. Stars in place of one of its words would give a secret away.
type Vocabulary = &'static LazyLock<String>;

/// Who reads a masked value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reader {
    /// A private value from the shell is shown as its variable, such as `${REGION}`.
    Person,
    /// It gets a mask too, because `${REGION}` would mean that the value is unknown.
    Program,
}

/// The secrets in the resolved values and the files of a stack. The default hides nothing.
#[derive(Default)]
pub(crate) struct Mask {
    is_on: bool,
    /// One for each version of the stack that has secrets.
    versions: Vec<VersionMask>,
    /// The values of the env files outside the repository, however short or common they are.
    outside: FxHashSet<String>,
    /// What may be shown of the text from a swarm or the shell, if the output can have any.
    private: Option<PrivateMask>,
}

impl Mask {
    /// Creates the mask for the `versions` of a stack that an output can quote.
    pub(crate) fn new<'a>(
        versions: impl Iterator<Item = (&'a Sources, &'a Redactions)>,
        vocabulary: Vocabulary,
    ) -> Self {
        let mut mask = Self { is_on: true, ..Self::default() };
        for (sources, hidden) in versions {
            mask.versions.extend(VersionMask::new(sources, hidden, vocabulary));
            if mask.private.is_none() {
                mask.private = hidden.private.clone().map(|it| PrivateMask::new(it, vocabulary));
            }

            for (_, source) in sources.all() {
                if stream::is_outside(&source.text) {
                    mask.outside.extend(stream::assigned_values(&source.text).map(str::to_owned));
                }
            }
        }
        mask
    }

    /// Masks a text that may be a whole value of the stack.
    pub(crate) fn redact(&self, text: &str) -> String {
        self.whole(text, TextKind::Message)
    }

    /// Masks the secrets that a text quotes, and their pieces.
    pub(crate) fn message(&self, text: &str) -> String {
        self.parts(text, TextKind::Message)
    }

    /// Masks text that has only values of the stack, so that a password is hidden even if it is one of our words.
    pub(crate) fn values(&self, text: &str) -> String {
        self.whole(text, TextKind::Value)
    }

    fn whole(&self, text: &str, kind: TextKind) -> String {
        if self.is_outside(text) { MASK.to_owned() } else { self.parts(text, kind) }
    }

    /// Whether a text is a value of an env file outside the repository.
    fn is_outside(&self, text: &str) -> bool {
        let is_outside = self.outside.contains(text);
        if is_outside {
            stream::note_hidden();
        }
        is_outside
    }

    fn parts(&self, text: &str, kind: TextKind) -> String {
        let private = self.private.as_ref().map_or_default(|it| it.quoted_in(text, kind));
        self.with_masks(text, self.secrets_in(text, kind), private, Reader::Person)
    }

    /// Returns the byte ranges of the stack's secrets in a text.
    fn secrets_in(&self, text: &str, kind: TextKind) -> Vec<Range<usize>> {
        let found = self
            .versions
            .iter()
            .flat_map(|it| it.matcher.find(text, kind, &mut it.public.borrow_mut()));
        found.collect()
    }

    /// Replaces some `secrets` and `private` pieces of a text with masks, which don't give their lengths away.
    fn with_masks(
        &self,
        text: &str,
        mut secrets: Vec<Range<usize>>,
        private: Vec<Range<usize>>,
        reader: Reader,
    ) -> String {
        let secret_texts: Vec<_> = secrets.iter().filter_map(|it| text.get(it.clone())).collect();
        secrets.extend(pieces::joined(text, private));

        let rule = self.private.as_ref().filter(|_| reader == Reader::Person).map(|it| &it.rule);
        pieces::replaced(text, &with_joints(text, secrets), |part| {
            let written = rule.and_then(|rule| {
                // In `hunter2${STAGE}`, the text beside the variable is a part of the password.
                let has_secret = secret_texts.iter().any(|it| part.contains(it));
                if has_secret { rule.as_variable(part) } else { rule.as_written(part) }
            });
            written.unwrap_or_else(|| MASK.to_owned())
        })
    }
}

/// The secrets of one version of a stack, and the rest of its files.
struct VersionMask {
    matcher: Arc<SecretMatcher>,
    public: RefCell<PublicText>,
}

impl VersionMask {
    /// Returns `None` if the version has no secrets.
    fn new(sources: &Sources, hidden: &Redactions, vocabulary: Vocabulary) -> Option<Self> {
        // Stacks that load one env file have the same secrets. Only what is public differs.
        static MATCHERS: Memo<Arc<SecretMatcher>> = Memo::new();

        let all = distinct(secrets(sources, hidden));
        if all.is_empty() {
            return None;
        }
        let matcher = MATCHERS.of_list(&all, || Arc::new(SecretMatcher::of_stack(&all)));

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

/// Returns the secrets of a stack, as its variables and its files have them.
fn secrets<'a>(sources: &'a Sources, hidden: &'a Redactions) -> impl Iterator<Item = &'a str> {
    let written = hidden.spans.iter().filter_map(|it| sources.get(it.source).text.get(it.range()));
    hidden.values.iter().map(String::as_str).chain(written)
}

/// Returns each text once, in the order of its first occurrence.
fn distinct<'a>(texts: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    let mut seen = FxHashSet::default();
    texts.filter(|it| seen.insert(*it)).collect()
}
