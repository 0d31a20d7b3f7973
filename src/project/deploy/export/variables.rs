//! Replaces the passwords and other private text in exported values with variables.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use aho_corasick::{AhoCorasick, MatchKind};
use swarm_plan_core::private::{PrivateText, SwarmPieces, TextOrigin, pieces};
use swarm_plan_core::secret::{self, Context, Text};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::swarm::spec::{Map, ServiceSpec};
use swarm_plan_core::yaml::emit::Item;
use swarm_plan_lint::masking::mask::stream;

use crate::deploy::IgnoredText;
use crate::deploy::export::value::{self, escape};

/// Variables that a shell usually sets. A deploy would silently use their values.
const SHELL_VARIABLES: [&str; 6] = ["HOME", "OLDPWD", "PATH", "PWD", "SHELL", "USER"];

/// A shorter password can be part of another value by chance. In bytes.
const MIN_SEARCHED: usize = 8;

/// The keys of a service that have no free text, but that an env file often supplies, as in `${DATA}:/data`.
const TYPED_KEYS: [&str; 9] = [
    "image",
    "user",
    "working_dir",
    "hostname",
    "volumes",
    "extra_hosts",
    "dns",
    "dns_search",
    "placement",
];

/// The variables of one stack file. Equal passwords share a variable, and different ones never do.
pub(super) struct ExtractedVariables {
    /// `None` if all values stay in the file.
    private: Option<PrivateText>,
    ignored: Arc<IgnoredText>,
    /// The name of each password's variable.
    names: BTreeMap<String, String>,
    /// The values that the detectors have found, or that look generated. Only their names suggest that the others are secret.
    detected: BTreeSet<String>,
    /// The names that a new variable must not have.
    taken: BTreeSet<String>,
    /// The key of the service that is being written.
    service: String,
    /// The names and images of all services.
    public_names: Vec<String>,
    /// Finds the known passwords in any value.
    finder: Option<AhoCorasick>,
}

impl ExtractedVariables {
    pub(super) fn new(
        services: &[&ServiceSpec],
        swarm: Arc<SwarmPieces>,
        ignored: Arc<IgnoredText>,
    ) -> Self {
        // An entry without a value would take the value of a variable with its name.
        let entries = services.iter().flat_map(|it| &it.task_template.container_spec.env);
        let bare = entries.map(String::as_str).filter(|it| !it.contains('='));
        let taken = bare.chain(SHELL_VARIABLES).map(str::to_owned).collect();
        let names =
            services.iter().flat_map(|it| [&it.name, &it.task_template.container_spec.image]);
        let private = Some(PrivateText::new(TextOrigin::Swarm, swarm));
        Self { private, ignored, taken, public_names: names.cloned().collect(), ..Self::disabled() }
    }

    /// Leaves all passwords in the file.
    pub(super) fn disabled() -> Self {
        let names = BTreeMap::new();
        let taken = BTreeSet::new();
        Self {
            private: None,
            ignored: Arc::default(),
            names,
            detected: BTreeSet::new(),
            taken,
            service: String::new(),
            public_names: Vec::new(),
            finder: None,
        }
    }

    pub(super) fn set_service(&mut self, key: &str) {
        key.clone_into(&mut self.service);
    }

    /// Makes later replacements also search for the passwords found so far, and for the secrets in the environment of
    /// this process. Returns whether there are any to search for.
    ///
    /// Passwords that could occur in other text by chance are not searched for.
    pub(super) fn start_replacing_everywhere(&mut self) -> bool {
        let is_unmistakable = |password: &str| {
            // A plain word that only its name marks as a password is too weak a match. `SNMP_COMMUNITY=public` must not
            // turn the path `/app/public` into that variable, which would also give it away.
            if !self.detected.contains(password) && password.chars().all(char::is_lowercase) {
                return false;
            }
            // A long password hardly occurs by chance, unless it is also a name, as `postgres` or `shop-admin` can be.
            let may_be_name = password.chars().all(|c| c.is_ascii_lowercase() || "_-".contains(c));
            if password.len() >= MIN_SEARCHED && !may_be_name {
                return true;
            }
            // Any other must look like a real secret, and not be a part of a service's name or image.
            secret::is_distinctive(password)
                && !self.public_names.iter().any(|it| it.contains(password))
        };
        let found = self.names.keys().filter(|it| is_unmistakable(it));
        // `private` is `None` with `--show-secrets`, which leaves all values in the file.
        let of_process =
            if self.private.is_some() { stream::secrets_of_process() } else { Vec::new() };
        let known: Vec<&String> = found.chain(&of_process).collect();
        if !known.is_empty() {
            self.finder =
                AhoCorasick::builder().match_kind(MatchKind::LeftmostLongest).build(known).ok();
        }
        self.finder.is_some()
    }

    /// Returns the names of the variables, sorted.
    pub(super) fn names(&self) -> Vec<&str> {
        let mut names: Vec<&str> = self.names.values().map(String::as_str).collect();
        names.sort_unstable();
        names
    }

    /// Returns the variables with their real values.
    pub(super) fn environment(&self) -> Environment {
        self.names.iter().map(|(value, name)| (name.clone(), value.clone())).collect()
    }

    /// Returns the value of the variable, label or option `name`.
    pub(super) fn value(&mut self, name: &str, value: &str, context: Context) -> Item {
        if self.private.is_none() {
            return value::literal(value);
        }
        let mut ranges = secret::in_deployed(&Text { name: Some(name), value, context });
        let mut guess = None;
        if matches!(context, Context::Environment | Context::Label | Context::Option) {
            ranges.extend(secret::in_variable(name, value));
            guess = vague_password(name, value);
        }
        let private =
            if context == Context::Other { Vec::new() } else { self.private_parts(value) };
        value::scalar(self.replace(name, value, ranges, guess, &private))
    }

    /// Returns a mapping of labels or options.
    pub(super) fn map(&mut self, entries: &Map, context: Context) -> Item {
        let entry =
            |(name, value): (&String, &String)| (name.clone(), self.value(name, value, context));
        Item::Map(entries.iter().map(entry).collect())
    }

    /// Returns the `words` of a command line for the exported file, with each password replaced by a variable. `before`
    /// are the arguments that precede them, such as the entrypoint.
    pub(super) fn command(&mut self, before: &[String], words: &[String]) -> Item {
        // With `--show-secrets`, all values stay in the file.
        if self.private.is_none() {
            return value::command(words.iter().map(|it| escape(it)).collect());
        }

        // Find the byte ranges of the passwords in each word. Recognizing one can depend on the program, which is
        // either the first of these words or in the entrypoint, so search both without and with the latter.
        let mut ranges = vec![Vec::new(); words.len()];
        for before in [&[], before] {
            let all: Vec<&str> = before.iter().chain(words).map(String::as_str).collect();
            let found = secret::in_deployed_words(&all).into_iter().skip(before.len());
            ranges.iter_mut().zip(found).for_each(|(ranges, found)| ranges.extend(found));
        }

        // The previous word can suggest a password too, as in `--access-code VALUE`.
        let previous_words = [before.last()].into_iter().chain(words.iter().map(Some));
        let words =
            words.iter().zip(ranges).zip(previous_words).map(|((word, mut ranges), previous)| {
                let guess = vague_argument(previous.map_or("", String::as_str), word);
                // An argument with spaces is probably a script.
                if word.contains(char::is_whitespace) {
                    let text = Text { name: None, value: word, context: Context::Command };
                    ranges.extend(secret::in_deployed(&text));
                }
                let private = self.private_parts(word);
                self.replace("", word, ranges, guess, &private)
            });
        value::command(words.collect())
    }

    /// Replaces the values of ignored env files in the image, the mounts and similar keys of a written `service`.
    pub(super) fn replace_in_typed_fields(&mut self, service: &mut Item) {
        let Item::Map(entries) = service else { return };
        for (key, item) in entries {
            if key == "deploy" {
                self.replace_in_typed_fields(item);
            } else if TYPED_KEYS.contains(&key.as_str()) {
                self.replace_ignored(key, item);
            }
        }
    }

    /// Replaces the values from Git-ignored env files by variables in each `Item::Text` of `item`, so that they don't
    /// get committed. `key` is the setting that has the item, such as `volumes`. The item must have no variables yet.
    fn replace_ignored(&mut self, key: &str, item: &mut Item) {
        match item {
            Item::Text(escaped) => {
                // Each `$` has been doubled for the stack file. `replace` takes the real text, and doubles it again.
                let text = escaped.replace("$$", "$");
                if !self.ignored_parts(&text).is_empty() {
                    *escaped = self.replace(key, &text, Vec::new(), None, &[]);
                }
            }
            Item::List(items) => items.iter_mut().for_each(|it| self.replace_ignored(key, it)),
            Item::Map(entries) => {
                for (_, value) in entries {
                    self.replace_ignored(key, value);
                }
            }
            _ => {}
        }
    }

    /// Returns the byte ranges of what ignored env files have supplied to a text.
    fn ignored_parts(&self, text: &str) -> Vec<Range<usize>> {
        pieces::merged(self.ignored.withheld.in_document(text))
    }

    fn private_parts(&self, text: &str) -> Vec<Range<usize>> {
        let private = self.private.as_ref().map(|it| it.private_pieces(text));
        pieces::joined(text, private.unwrap_or_default())
    }

    /// Returns `value` with each password replaced by `${VARIABLE:?}`, which fails the deploy if it is unset. Any
    /// other `$` is doubled, so that Docker does not interpolate it.
    ///
    /// `name` is the key that has this value, or empty for a word of a command. The other arguments are byte ranges:
    ///
    /// - `ranges` has the passwords that the caller has already found.
    /// - `guess` is a value that only a vague name such as `ACCESS_CODE` marks as a password.
    /// - `private` has other text that might be a token or a key.
    fn replace(
        &mut self,
        name: &str,
        value: &str,
        mut ranges: Vec<Range<usize>>,
        guess: Option<Range<usize>>,
        private: &[Range<usize>],
    ) -> String {
        // Add what is recognizable by format, such as `postgres://user:PASSWORD@db`, and passwords from other values.
        ranges.extend(secret::shapes(value));
        ranges.extend(
            self.finder
                .iter()
                .flat_map(|finder| finder.find_iter(value))
                .map(|found| found.range()),
        );
        // A range that is out of bounds or splits a character cannot be replaced.
        ranges.retain(|range| !range.is_empty() && value.get(range.clone()).is_some());
        // `detected` leaves out the guess, because a guessed plain word must not be searched for in other values.
        self.detected.extend(ranges.iter().chain(private).map(|it| value[it.clone()].to_owned()));
        ranges.extend(guess.filter(|it| !it.is_empty()));
        // The values from Git-ignored env files are replaced too.
        let all = pieces::merged([&ranges[..], private, &self.ignored_parts(value)].concat());

        let mut text = String::new();
        let mut copied_up_to = 0;
        for range in all {
            // Both suffixes make later reports treat the variable as a secret.
            let is_password = ranges.iter().any(|it| range.contains(&it.start));
            let suffix = if is_password { "PASSWORD" } else { "TOKEN" };
            let suggested_name = match name {
                // Neither a word of a command nor the `test` of a health check has a useful name.
                "" | "test" => format!("{}_{suffix}", self.service),
                // The whole value is secret: `API_KEY: ${API_KEY:?}`.
                _ if range.len() == value.len() => name.to_owned(),
                // Only a part is: `DB_URL: postgres://user:${DB_URL_PASSWORD:?}@db`.
                _ => format!("{name}_{suffix}"),
            };
            // With the name that the ignored file uses, the export deploys with that file.
            let own_name = self.ignored.name_of(&value[range.clone()]).cloned();
            let suggested_name = own_name.unwrap_or(suggested_name);
            let variable = self.variable(&suggested_name, &value[range.clone()]);
            text.extend([&escape(&value[copied_up_to..range.start]), "${", &variable, ":?}"]);
            copied_up_to = range.end;
        }
        text + &escape(&value[copied_up_to..])
    }

    /// Returns the name of the variable that replaces a `password`. Equal passwords share one.
    ///
    /// A new one gets the first free name out of the `suggestion` (`TOKEN`), the same with the service in front
    /// (`WEB_TOKEN`) unless it already starts with that, and the latter with a number (`WEB_TOKEN_2`).
    fn variable(&mut self, suggestion: &str, password: &str) -> String {
        if let Some(name) = self.names.get(password) {
            return name.clone();
        }

        let plain = identifier(suggestion);
        let service = identifier(&self.service);
        let scoped =
            if plain.starts_with(&service) { plain.clone() } else { format!("{service}_{plain}") };

        let mut name = if self.taken.contains(&plain) { scoped.clone() } else { plain };
        let mut number = 1;
        while !self.taken.insert(name.clone()) {
            number += 1;
            name = format!("{scoped}_{number}");
        }
        self.names.insert(password.to_owned(), name.clone());
        name
    }
}

/// Returns the range of a whole `value` whose `name` only suggests a password, as `ACCESS_CODE` does. An export is meant to be
/// committed, so it errs towards a variable.
fn vague_password(name: &str, value: &str) -> Option<Range<usize>> {
    let is_switch = ["true", "false"].iter().any(|it| value.eq_ignore_ascii_case(it));
    (secret::may_name_password(name) && !is_switch).then_some(0..value.len())
}

/// Like [`vague_password`], for a `word` of a command, as in `--access-code=VALUE`, or after such an option.
fn vague_argument(previous: &str, word: &str) -> Option<Range<usize>> {
    if let Some((option, value)) = word.split_once('=').filter(|_| word.starts_with('-')) {
        return vague_password(option, value).map(|_| word.len() - value.len()..word.len());
    }
    let is_value = previous.starts_with('-') && !previous.contains('=') && !word.starts_with('-');
    vague_password(previous, word).filter(|_| is_value)
}

/// Converts a name to a valid variable name in upper case.
fn identifier(name: &str) -> String {
    let convert = |c: char| if c.is_ascii_alphanumeric() { c.to_ascii_uppercase() } else { '_' };
    let prefix = name.starts_with(|c: char| c.is_ascii_digit()).then_some('_');
    prefix.into_iter().chain(name.chars().map(convert)).collect()
}
