//! The last step before output leaves the program: removes secrets, the content of files outside the
//! repository, and workflow commands.
//!
//! Inputs are registered where they are read, and [`MaskedWriter`] filters the finished text of every command
//! and format. A new message or format therefore cannot leak them. The state belongs to the process, like
//! standard output itself. Nothing is registered until the command-line program calls [`enable`], so the
//! library and the language server are not affected.

use std::borrow::Cow;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, OnceLock, PoisonError};

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::hidden::{Redactions, is_unmistakable};
use swarm_plan_core::private::{MASK, pieces};
use swarm_plan_core::secret;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::public_names::{NamingVariables, public_names};

use crate::masking::mask::Vocabulary;
use crate::masking::mask::ignored::IgnoredValues;
use crate::masking::mask::matcher::{self, SecretMatcher, with_joints};
use crate::masking::mask::public::{self, PublicText, TextKind};
use crate::masking::{commands, confidential};

/// Output is filtered when it is flushed, or at the end of a line after this many bytes.
const BUFFER: usize = 1 << 18;

#[derive(Debug)]
struct State {
    matcher: SecretMatcher,
    ignored: IgnoredValues,
    public: PublicText,
    /// The values of each variable that were already examined.
    variables: FxHashMap<String, FxHashSet<String>>,
    /// The secrets that [`add_located`] has added.
    located: FxHashSet<String>,
    /// The unmistakable secrets among the variables of the process.
    of_process: Vec<String>,
    /// The workflow commands that the program itself prints.
    commands: FxHashSet<String>,
    /// Whether any output was hidden so far.
    has_hidden: bool,
}

impl State {
    fn new(vocabulary: Vocabulary) -> Self {
        Self {
            matcher: SecretMatcher::default(),
            ignored: IgnoredValues::default(),
            public: PublicText::new(vocabulary),
            variables: FxHashMap::default(),
            located: FxHashSet::default(),
            of_process: Vec::new(),
            commands: FxHashSet::default(),
            has_hidden: false,
        }
    }

    fn masked<'t>(&mut self, text: &'t str) -> Cow<'t, str> {
        let mut found = self.matcher.find(text, TextKind::Report, &mut self.public);
        found.extend(self.ignored.find(text, &mut self.public));
        if found.is_empty() {
            return Cow::Borrowed(text);
        }
        Cow::Owned(pieces::replaced(text, &with_joints(text, found), |_| MASK.to_owned()))
    }
}

static STATE: OnceLock<Mutex<State>> = OnceLock::new();

/// Returns whether the user passed `--show-secrets`. Called on demand.
static SHOWS_SECRETS: OnceLock<fn() -> bool> = OnceLock::new();

fn with_state<T>(work: impl FnOnce(&mut State) -> T) -> Option<T> {
    Some(work(&mut STATE.get()?.lock().unwrap_or_else(PoisonError::into_inner)))
}

/// Whether the user passed `--show-secrets`.
pub fn shows_secrets() -> bool {
    SHOWS_SECRETS.get().is_some_and(|it| it())
}

/// Turns on the masking of secrets in the output that passes through this filter. `shows_secrets` says whether the user
/// has passed `--show-secrets`, and is called on demand.
///
/// Of the process's `variables`, only unmistakable secrets are hidden from the start, because there is no stack yet to
/// show which words are public. Public words stay readable even if an ordinary password has them. They include the
/// command-line `arguments`, and the program's own words in `vocabulary` and in the `schemas` of its output.
pub fn enable(
    variables: impl Iterator<Item = (String, String)>,
    arguments: &str,
    vocabulary: Vocabulary,
    schemas: &'static [&'static str],
    shows_secrets: fn() -> bool,
) {
    public::add_schemas(schemas);
    let mut state = State::new(vocabulary);
    for (name, value) in variables {
        for secret in secrets(&name, &value).filter(|it| matcher::is_unique(it)) {
            let even_if_public = true;
            state.matcher.add_value(secret, even_if_public);
            state.of_process.push(secret.to_owned());
        }
    }

    state.public.add(arguments);
    SHOWS_SECRETS.get_or_init(|| shows_secrets);
    STATE.get_or_init(|| Mutex::new(state));
}

/// Returns the parts of a variable's value that are secret.
fn secrets<'v>(name: &str, value: &'v str) -> impl Iterator<Item = &'v str> + use<'v> {
    let mut found: Vec<_> = if name == "DOCKER_AUTH_CONFIG" {
        let fields = value.split('"').collect::<Vec<_>>();
        let is_secret = |key| ["auth", "password", "identitytoken", "registrytoken"].contains(&key);
        fields.windows(3).filter(|it| is_secret(it[0])).map(|it| it[2]).collect()
    } else {
        Vec::new()
    };
    found.extend(secret::in_variable(name, value).into_iter().map(|it| &value[it]));
    found.into_iter()
}

/// Registers a stack with the output filter. Its secret variables are hidden from then on. The words of its name and
/// its files are public, so they stay readable even if an ordinary password has them too.
pub fn add_stack(name: &str, environment: &Environment, sources: &Sources) {
    with_state(|state| {
        for (variable, value) in environment.iter() {
            // Stacks often share variables, so each value is examined only once.
            if state.variables.get(variable).is_some_and(|it| it.contains(value)) {
                continue;
            }
            state.variables.entry(variable.clone()).or_default().insert(value.clone());
            secrets(variable, value).for_each(|it| state.matcher.add_secret(it));
        }

        state.public.add(name);
        for source in sources.shared() {
            state.public.add(&source.name);
            // The content of a file outside the repository is confidential.
            if !confidential::is_outside(&source.text) {
                state.public.add_source(source);
            }
        }
    });
}

/// Makes the names of a loaded stack and of its objects public.
pub(crate) fn add_names(name: &str, stack: &Stack, environment: &Environment) {
    // A name could come from a file outside the repository.
    if STATE.get().is_none() || !confidential::outside_files().is_empty() {
        return;
    }

    let naming = NamingVariables::of(stack, environment);
    public::add_names(public_names(stack, name, environment, &naming));
    for value in &naming.values {
        with_state(|state| state.public.add(value));
    }
    public::add_names(naming.values.into_iter().collect());
}

/// Hides the secrets that only the loaded stack shows to be such.
pub fn add_located(sources: &Sources, hidden: &Redactions) {
    with_state(|state| {
        for secret in hidden.secrets(sources) {
            if !state.located.contains(secret) {
                state.located.insert(secret.to_owned());
                state.matcher.add_value(secret, is_unmistakable(secret));
            }
        }
    });
}

/// Hides a value of an env file that a deploy script loads, and that Git ignores.
pub fn add_loaded_value(value: &str) {
    with_state(|state| state.ignored.loaded.add_secret(value));
}

/// Hides a value of an env file that the user names, and that Git ignores.
pub fn add_named_value(value: &str) {
    with_state(|state| state.ignored.named.add_secret(value));
}

/// Hides a piece of a variable's value that looks generated. Its fragments stay, because it can be the hash of a commit.
pub fn add_generated_piece(piece: &str) {
    with_state(|state| state.ignored.named.add_value(piece, false));
}

/// Shows a piece of an image or a host even if such a file has it. A secret stays hidden.
pub(crate) fn show_name(piece: &str) {
    with_state(|state| state.ignored.show(piece));
}

/// Hides the content of a file outside the repository.
pub fn add_outside_file(path: &Path, text: &str) {
    with_state(|state| {
        if text.is_empty() || confidential::is_outside(text) {
            return;
        }

        state.matcher.add_words(text);
        assigned_values(text).for_each(|it| state.matcher.add_value(it, false));
        state.public.add(&path.to_string_lossy());
        confidential::add_outside_file(path, text);
    });
}

/// Returns the values of the `NAME=value` lines in `text`.
pub(super) fn assigned_values(text: &str) -> impl Iterator<Item = &str> {
    text.lines()
        .filter_map(|it| it.split_once('='))
        .map(|(_, value)| value)
        .filter(|it| !it.is_empty())
}

/// Returns whether `text` is the content of a file outside the repository, which must not be quoted.
pub fn is_outside(text: &str) -> bool {
    confidential::is_outside(text) && !shows_secrets()
}

/// Records that a format left out content for which [`is_outside`] is true.
pub fn note_hidden() {
    with_state(|it| it.has_hidden = true);
}

/// Returns the files outside the repository that were read, or nothing if no output was hidden.
pub fn hidden_files() -> Vec<PathBuf> {
    if with_state(|it| it.has_hidden) == Some(true) {
        confidential::outside_files()
    } else {
        Vec::new()
    }
}

/// Returns the secrets in the variables of the process that are hidden from the start.
pub fn secrets_of_process() -> Vec<String> {
    with_state(|it| it.of_process.clone()).unwrap_or_default()
}

/// Returns whether a CI runner could take a part of `text` for a workflow command.
pub fn has_command(text: &str) -> bool {
    text.split_inclusive(['\n', '\r']).any(|it| commands::defused(it, |_| false) != it)
}

/// Returns whether a report would show a mask in `text`, without `--show-secrets`.
pub fn would_hide(text: &str) -> bool {
    with_state(|it| it.masked(text) != text) == Some(true)
}

/// Returns whether `text` has something that must not be sent to a host which the repository chooses.
pub fn is_confidential(text: &str) -> bool {
    let is_found = |State { matcher, ignored, public, .. }: &mut State| {
        [matcher, &mut ignored.loaded]
            .iter()
            .any(|it| !it.find(text, TextKind::Report, public).is_empty())
    };
    with_state(is_found) == Some(true)
}

/// Lets one line through as a workflow command.
pub fn allow_command(line: &str) {
    with_state(|it| it.commands.insert(line.to_owned()));
}

/// Returns `text` without secrets and without the content of files outside the repository.
pub fn without_secrets(text: &str) -> Cow<'_, str> {
    match with_state(|it| it.masked(text)) {
        Some(Cow::Owned(hidden)) if !shows_secrets() => {
            note_hidden();
            Cow::Owned(hidden)
        }
        _ => Cow::Borrowed(text),
    }
}

/// Like [`without_secrets`], but also escapes workflow commands, for text that can end up in a log.
pub fn for_log(text: &str) -> String {
    let is_allowed = |line: &str| with_state(|it| it.commands.contains(line)) == Some(true);
    without_secrets(&commands::defused(text, is_allowed)).into_owned()
}

/// Escapes the workflow commands in a JSON document, which leaves its values unchanged.
pub fn defused_json(text: &str) -> Cow<'_, str> {
    commands::defused(text, |_| false)
}

/// A buffered writer that applies [`for_log`]. It flushes when it is dropped.
pub struct MaskedWriter<W: Write> {
    out: W,
    buffer: Vec<u8>,
}

impl<W: Write> MaskedWriter<W> {
    pub fn new(out: W) -> Self {
        Self { out, buffer: Vec::new() }
    }

    fn write_buffer(&mut self, length: usize) -> io::Result<()> {
        let text = for_log(&String::from_utf8_lossy(&self.buffer[..length]));
        self.buffer.drain(..length);
        self.out.write_all(text.as_bytes())
    }
}

impl<W: Write> Write for MaskedWriter<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let before = self.buffer.len();
        self.buffer.extend_from_slice(bytes);
        if self.buffer.len() > BUFFER
            && let Some(end) = memchr::memrchr(b'\n', bytes)
        {
            self.write_buffer(before + end + 1)?;
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        if !self.buffer.is_empty() {
            self.write_buffer(self.buffer.len())?;
        }
        self.out.flush()
    }
}

impl<W: Write> Drop for MaskedWriter<W> {
    fn drop(&mut self) {
        // Callers that need the error flush first.
        let _ = self.flush();
    }
}
