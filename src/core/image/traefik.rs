//! The keys of Traefik's options, labels and files of routes, with their types and releases. They are in
//! `traefik_keys.txt`.

use std::iter::Peekable;
use std::sync::LazyLock;

use crate::image::releases::{ANY_LATER, LastRead, ReleaseNumber, ReleaseRange, release_number};

/// The last release in the table of each series that still gets patches, which can add keys. The newest is last.
pub const LAST_READ: [LastRead; 3] =
    [LastRead([2, 11, 67]), LastRead([3, 7, 23]), LastRead([3, 8, 3])];

/// The type of a key.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum TraefikKeyType {
    /// It has keys, and no value.
    #[default]
    Section,
    /// A section that can also stand alone. Any value but `true` or an empty one turns it off.
    Switch,
    /// A list of sections.
    Items,
    Text,
    /// Texts, which commas separate.
    List,
    Boolean,
    Integer,
    Number,
    Duration,
}

/// What a text, or each item of a list, stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TraefikValueKind {
    EntryPoint,
    Middleware,
    Service,
    Transport,
    TlsOptions,
    Resolver,
    Rule,
    /// An IP address, or a range in CIDR notation.
    Range,
    Regex,
    /// The address of an entry point.
    Address,
    Port,
    Url,
    /// An HTTP status, or a range of them.
    Status,
    /// A condition with functions, such as `Attempts() < 2`.
    Formula,
    /// One of these words, which `|` separates.
    OneOf(&'static str),
}

/// Where a key can be written.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum TraefikKeyScope {
    #[default]
    Anywhere,
    /// `in-labels`: files do not have it.
    Labels,
    /// `not-in-labels`: labels do not have it.
    NotLabels,
    /// `in-files`: Traefik ignores it in labels.
    Files,
}

/// A key, with the keys below it.
#[derive(Debug, Default)]
pub struct TraefikKey {
    /// The name in lowercase, or `*` if the user chooses it.
    pub name: &'static str,
    pub kind: TraefikKeyType,
    pub meaning: Option<TraefikValueKind>,
    pub scope: TraefikKeyScope,
    /// The first and last release of each range that has it. Empty if all releases have it.
    pub releases: Vec<[ReleaseNumber; 2]>,
    /// `~`: it may have come later than its range starts.
    pub is_start_vague: bool,
    /// `open`: it has more keys than the table lists.
    pub is_open: bool,
    /// `required`: its section does not work without a value for it.
    pub is_required: bool,
    /// `has-default`: leaving it out differs from an empty value, `0` and `false`.
    pub has_default: bool,
    /// `text-in-2`: Traefik 2 decodes any text, and parses it later.
    pub is_text_in_2: bool,
    /// `offered`: it is an option that matters in a swarm.
    is_offered: bool,
    pub children: Vec<TraefikKey>,
    /// The names of the children that are not only for files.
    pub names: Vec<&'static str>,
}

static ROOTS: LazyLock<Vec<TraefikKey>> = LazyLock::new(|| {
    let lines = include_str!("traefik_keys.txt").lines().filter(|it| !it.starts_with('#'));
    read_keys(&mut lines.peekable(), 0)
});

/// Parses the keys that have this `indent` in the table of Traefik's settings, each with the keys below it.
///
/// A line has a name and the words that describe it, as in `bufferingsize integer`. Each level is indented by two more
/// spaces.
fn read_keys(
    lines: &mut Peekable<impl Iterator<Item = &'static str>>,
    indent: usize,
) -> Vec<TraefikKey> {
    let mut keys = Vec::new();
    while let Some(line) = lines.next_if(|it| it.len() - it.trim_ascii_start().len() == indent) {
        let mut words = line[indent..].split_ascii_whitespace();
        let mut key =
            TraefikKey { name: words.next().unwrap_or_default(), ..TraefikKey::default() };
        words.for_each(|it| key.read_word(it));
        key.children = read_keys(lines, indent + 2);
        // `names` leaves out the keys that work only in Traefik's config files, and not in labels.
        key.names = key.children.iter().filter(|it| !it.is_for_files()).map(|it| it.name).collect();
        keys.push(key);
    }
    keys
}

impl TraefikValueKind {
    /// Parses the word in the table of Traefik's settings that says what a value stands for. Any other word lists the
    /// allowed values, separated by `|`.
    fn read(word: &'static str) -> Self {
        match word {
            "entry-point" => Self::EntryPoint,
            "middleware" => Self::Middleware,
            "service" => Self::Service,
            "transport" => Self::Transport,
            "tls-options" => Self::TlsOptions,
            "resolver" => Self::Resolver,
            "rule" => Self::Rule,
            "range" => Self::Range,
            "regex" => Self::Regex,
            "address" => Self::Address,
            "port" => Self::Port,
            "url" => Self::Url,
            "status" => Self::Status,
            "formula" => Self::Formula,
            words => Self::OneOf(words),
        }
    }
}

impl TraefikKey {
    /// The root of Traefik's own options.
    pub fn options() -> &'static Self {
        &ROOTS[0]
    }

    /// The root of a file of routes, and of the labels after `traefik.`.
    pub fn routes() -> &'static Self {
        &ROOTS[1]
    }

    /// Returns the key below this one for a word in any letter case, which may end with an index.
    pub fn child(&self, word: &str) -> Option<&Self> {
        let word = &word[..word.bytes().position(|it| it == b'[').unwrap_or(word.len())];
        self.children.iter().find(|it| it.name.eq_ignore_ascii_case(word) || it.name == "*")
    }

    /// Like [`Self::child`], for several words with dots between them.
    pub fn find(&self, path: &str) -> Option<&Self> {
        path.split('.').try_fold(self, Self::child)
    }

    /// Whether it takes a value, and has no keys.
    pub fn is_value(&self) -> bool {
        !matches!(
            self.kind,
            TraefikKeyType::Section | TraefikKeyType::Switch | TraefikKeyType::Items
        )
    }

    /// Whether none of the `releases` has it.
    pub fn is_missing_in(&self, releases: ReleaseRange) -> bool {
        let is_outside = |&[first, last]: &[ReleaseNumber; 2]| {
            releases.is_before(first) || last < releases.oldest()
        };
        !self.releases.is_empty() && self.releases.iter().all(is_outside)
    }

    fn is_for_files(&self) -> bool {
        matches!(self.scope, TraefikKeyScope::Files | TraefikKeyScope::NotLabels)
    }

    /// Applies one word from the key's line in the table: a type, a scope, a flag, `=MEANING` or `@RELEASES`.
    fn read_word(&mut self, word: &'static str) {
        match word {
            "section" => self.kind = TraefikKeyType::Section,
            "switch" => self.kind = TraefikKeyType::Switch,
            "items" => self.kind = TraefikKeyType::Items,
            "text" => self.kind = TraefikKeyType::Text,
            "list" => self.kind = TraefikKeyType::List,
            "boolean" => self.kind = TraefikKeyType::Boolean,
            "integer" => self.kind = TraefikKeyType::Integer,
            "number" => self.kind = TraefikKeyType::Number,
            "duration" => self.kind = TraefikKeyType::Duration,
            "in-labels" => self.scope = TraefikKeyScope::Labels,
            "not-in-labels" => self.scope = TraefikKeyScope::NotLabels,
            "in-files" => self.scope = TraefikKeyScope::Files,
            "open" => self.is_open = true,
            "required" => self.is_required = true,
            "has-default" => self.has_default = true,
            "text-in-2" => self.is_text_in_2 = true,
            "offered" => self.is_offered = true,
            _ if word.starts_with('=') => self.meaning = Some(TraefikValueKind::read(&word[1..])),
            _ => self.read_releases(word),
        }
    }

    /// Reads `@FIRST-LAST,…`, in which either end can be left out. `@~` says that the start is vague.
    fn read_releases(&mut self, word: &str) {
        debug_assert!(word.starts_with('@'), "unknown word `{word}` in the table");
        self.is_start_vague = word.starts_with("@~");

        let ranges = word.trim_start_matches(['@', '~']).split(',');
        let read = |text, missing| release_number(&super::parse_tag_version(text), missing);
        let ends = ranges.filter_map(|it| it.split_once('-'));
        self.releases = ends.map(|(first, last)| [read(first, 0), read(last, ANY_LATER)]).collect();
    }

    /// Returns the paths of the wanted keys below this one, without those that only files have.
    fn paths(&self, is_wanted: fn(&Self) -> bool) -> Vec<String> {
        let mut paths = Vec::new();
        for key in self.children.iter().filter(|it| !it.is_for_files()) {
            let index = if key.kind == TraefikKeyType::Items { "[0]" } else { "" };
            paths.extend(is_wanted(key).then(|| key.name.to_owned()));
            paths.extend(key.paths(is_wanted).iter().map(|it| format!("{}{index}.{it}", key.name)));
        }
        paths
    }
}

/// Returns every label that Traefik reads, without the `traefik.` prefix. A `*` is a name that the
/// user chooses.
pub fn labels() -> impl Iterator<Item = String> {
    TraefikKey::routes()
        .paths(|it| it.name != "*" && (it.is_value() || it.kind == TraefikKeyType::Switch))
        .into_iter()
}

/// The options that Traefik reads on its command line, without `--`, as far as they matter in a swarm. A
/// `*` is a name that the user chooses.
pub fn options() -> impl Iterator<Item = String> {
    TraefikKey::options().paths(|it| it.is_offered).into_iter()
}

#[cfg(test)]
mod tests {
    use super::{LAST_READ, TraefikKey};
    use crate::image::program_for_image;

    fn first_unknown_word(path: &str) -> Option<&str> {
        let child = |key: &'static TraefikKey, word| key.child(word).ok_or(word);
        path.split('.').try_fold(TraefikKey::routes(), child).err()
    }

    #[test]
    fn options_are_known_by_their_whole_path() {
        for path in [
            "http.routers.shop.rule",
            "http.routers.shop.tls",
            "http.routers.shop.tls.domains[0].main",
            "http.middlewares.zip.compress",
            "http.middlewares.a.headers.customrequestheaders.x-from",
            "http.services.shop.loadbalancer.server.port",
            "udp.services.dns.loadbalancer.server.port",
        ] {
            assert!(TraefikKey::routes().find(path).is_some(), "{path}");
        }
    }

    /// A help recommends the release that added a key.
    #[test]
    fn no_key_is_from_a_release_that_was_not_read() {
        let mut keys = vec![TraefikKey::options(), TraefikKey::routes()];
        while let Some(key) = keys.pop() {
            for [first, _] in &key.releases {
                let of_series = LAST_READ.iter().find(|it| it.0[..2] >= first[..2]);
                assert!(of_series.is_some_and(|it| *first <= it.0), "{}", key.name);
            }
            keys.extend(&key.children);
        }
        let of_image = program_for_image("traefik").and_then(|it| it.last_read);
        assert_eq!(of_image.as_ref(), LAST_READ.last());
    }

    #[test]
    fn a_plugin_takes_any_option() {
        let plugin = ["http.middlewares.a.plugin", "http.middlewares.a.plugin.geo"];
        assert!(plugin.iter().filter_map(|it| TraefikKey::routes().find(it)).any(|it| it.is_open));
    }

    #[test]
    fn the_first_unknown_word_is_found() {
        for (path, word) in [
            ("http.routers.shop.entrypoint", "entrypoint"),
            ("http.routers.shop.example.org.rule", "example"),
            ("http.services.shop.loadbalancer.port", "port"),
            ("http.router.shop.rule", "router"),
            ("http.routers.shop.rule.host", "host"),
            ("udp.routers.dns.rule", "rule"),
        ] {
            assert_eq!(first_unknown_word(path), Some(word), "{path}");
        }
    }
}
