//! Decides how much of a config's text a report can show.
//!
//! Its format is unknown, so a word is masked unless it is the name of a setting, a short number or a switch. The masks
//! of a [`script`](super::script) are a second layer, which can only hide more.
//!
//! A line's first word is a name if a value follows and the word doesn't look generated. Both versions of the file must
//! have that word, unless `=` or `:` comes next. Quantities and switches are shown unless an earlier word or a key
//! above the line sounds secret, so `password = 4821` becomes `password = ***`. A boolean is also shown as the only
//! value of any name. The names in a block or a section of secrets are masked too.

use std::ops::Range;
use std::sync::LazyLock;

use regex::{Captures, Regex};
use rustc_hash::FxHashSet;

use crate::private::script::{ACCOUNT, LineSecrets, SECRET_WORD, is_comment};
use crate::private::{MASK, looks_generated, pieces};
use crate::secret::{is_secret_name, may_name_password};

/// The switches that say nothing about a secret even after its name, as in `auth_basic off`.
const TOGGLES: [&str; 4] = ["true", "false", "on", "off"];

/// The other switches.
const MODES: [&str; 14] = [
    "yes", "no", "enabled", "disabled", "always", "never", "auto", "none", "trace", "debug",
    "info", "warn", "warning", "error",
];

/// A word ends only at these signs, so that a password with others, such as `4821-walnut`, stays in one piece.
static WORD: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r#"[^ \t"'`()\[\]{}<>=:,;]+"#).expect("a valid pattern"));

/// A number of up to five digits, a size, a duration or a version.
static QUANTITY: LazyLock<Regex> = LazyLock::new(|| {
    let number = r"-?[0-9]{1,5}(\.[0-9]{1,3})?([kmgt]i?b?|b|[num]?s|sec|min|[hdwy%])?";
    let duration = "([0-9]{1,2}[hms]){2,3}";
    let version = r"v?[0-9]{1,4}(\.[0-9]{1,3}){1,2}";
    Regex::new(&format!("(?i-u)^({number}|{duration}|{version})$")).expect("a valid pattern")
});

/// The text of a web server that only sounds secret: `proxy_pass http://api:8000;` and `location /login {`.
static ROUTING: LazyLock<Regex> = LazyLock::new(|| {
    let upstream = r"(proxy|fastcgi|grpc|scgi|uwsgi)_pass +[A-Za-z0-9_./:-]+:[0-9]+/?;";
    let location = r"^[ \t]*((location|handle|handle_path) [^{\n]*\{|<Location [^>\n]*>)";
    Regex::new(&format!("(?m){upstream}|{location}")).expect("a valid pattern")
});

/// The parts of a name by which a file is known to list accounts.
const PASSWORD_FILES: [&str; 9] =
    ["passw", "pgpass", "htdigest", "netrc", "shadow", "userlist", "credential", "secret", "token"];

/// Strings that mark a private key.
const KEY_MARKS: [&str; 5] =
    ["PRIVATE KEY", "AGE-SECRET-KEY", "PuTTY-User-Key-File", "OpenVPN Static key", "\nPrivateKey"];

/// Whether no line of a config may be shown, because it has a private key or lists passwords. `names` are those of
/// its file and of its targets.
pub fn is_confidential<'a>(text: &str, names: impl IntoIterator<Item = &'a str>) -> bool {
    let is_of_passwords = |name: &str| {
        let name = name.to_ascii_lowercase();
        PASSWORD_FILES.iter().any(|it| name.contains(it))
    };
    let lines = text.lines().map(str::trim).filter(|it| !it.is_empty());
    let (comments, entries): (Vec<_>, Vec<_>) = lines.partition(|it| is_comment(it));
    let lists_accounts = if entries.is_empty() {
        // In a file of only comments, one account that is commented out is enough. The rest can be prose.
        comments.iter().any(|it| ACCOUNT.is_match(it.trim_start_matches(['#', ';', ' '])))
    } else {
        // A single line such as `db:5432` can be in any config, so every line must look like an account.
        entries.into_iter().all(is_account)
    };

    KEY_MARKS.iter().any(|it| text.contains(it))
        || names.into_iter().any(is_of_passwords)
        || lists_accounts
}

/// Whether a line is like `ann:HASH` or `db:5432:shop:ann:PASSWORD`, or is one word, which can be a password itself.
fn is_account(line: &str) -> bool {
    let is_one_word = !line.contains(char::is_whitespace);
    ACCOUNT.is_match(line) || (is_one_word && (line.contains(':') || !line.contains('=')))
}

/// Returns each line of a config without its indentation, and with a mask for each word that might be secret. For
/// example, `password = 4821` becomes `password = ***`, but `port = 80` stays.
///
/// `other_version` is the text that a diff compares it with. Its words help to tell a setting's name from a password.
pub fn masked_lines(text: &str, other_version: &str) -> Vec<String> {
    let lasting_words: FxHashSet<_> = other_version.lines().flat_map(words_of).collect();
    // `proxy_pass http://api:8000;` and `location /login {` only sound secret. Search for secret names in a copy that
    // has their letters crossed out, which keeps the offsets.
    let without_routing = ROUTING.replace_all(text, |found: &Captures| {
        found[0].replace(|it: char| it.is_ascii_alphabetic(), "x")
    });

    let mut keys_above = KeysAbove::default();
    let lines =
        text.lines().zip(without_routing.lines()).zip(LineSecrets::of_lines(&without_routing));
    let masked = lines.map(|((line, searched), secrets)| {
        let is_below_secret = keys_above.sound_secret_at(searched) || secrets.is_continuation;
        let name_ends =
            secrets.value_start.into_iter().chain(secret_name_end(searched.trim_start()));
        // Even a short number is hidden after the first name that sounds secret. Below a key such as `passwords:`, that
        // holds for the whole line.
        let line = ConfigLine {
            text: line.trim_start(),
            secret_from: if is_below_secret { Some(0) } else { name_ends.min() },
            secrets,
        };
        line.masked(&lasting_words)
    });
    masked.collect()
}

/// A line of a config, and what is known about its secrets.
struct ConfigLine<'a> {
    /// Without its indentation.
    text: &'a str,
    /// The byte from which its words follow something that sounds secret, in this line or above it.
    secret_from: Option<usize>,
    secrets: LineSecrets,
}

impl ConfigLine<'_> {
    /// Returns the line with a mask for each word that might be secret. A first word that is recognized as the name of
    /// a setting stays, up to the end of a secret word in it. Quantities such as `50m` and switches such as `always`
    /// stay unless they follow a name that sounds secret.
    ///
    /// `lasting_words` are the words of the version that a diff compares it with. They help to tell a name from a
    /// password, which would change with the edit.
    fn masked(&self, lasting_words: &FxHashSet<&str>) -> String {
        let words: Vec<_> = WORD.find_iter(self.text).collect();
        // In a line such as `auth_basic off`, the value gives nothing away, even though its name sounds secret.
        let is_toggle = matches!(words[..], [_, value] if is_listed(&TOGGLES, value.as_str()));

        let mut hidden = Vec::new();
        for (index, word) in words.iter().enumerate() {
            let is_before_value = index == 0 && words.len() > 1;
            if is_before_value && self.is_name(word.range(), lasting_words) {
                // Hide what follows a secret word inside the name, because `password123` can itself be a password.
                let secret_start = self.secrets.value_start.filter(|it| word.range().contains(it));
                hidden.extend(secret_start.map(|start| start..word.end()));
                continue;
            }

            let is_toggle_value = is_toggle && index == 1;
            if !is_toggle_value && !self.is_plain_value(word.range()) {
                hidden.push(word.range());
            }
        }
        pieces::replaced(self.text, &hidden, |_| MASK.to_owned())
    }

    /// Whether the first `word` is the name of a setting. A password that starts a line changes with the edit, and has no
    /// `=` after it.
    fn is_name(&self, word: Range<usize>, lasting_words: &FxHashSet<&str>) -> bool {
        let name = &self.text[word.clone()];
        // Below `tokens:`, a key can be a token, and below `passphrase: |`, any word is a part of the secret.
        if self.secrets.is_continuation || looks_generated(name) || self.is_detected(&word) {
            return false;
        }

        let following = self.text[word.end..].trim_start_matches(['"', '\'', ' ', '\t']);
        following.starts_with(['=', ':']) || lasting_words.contains(name)
    }

    /// Whether a `word` is a quantity or a switch, and does not follow a name that sounds secret.
    fn is_plain_value(&self, word: Range<usize>) -> bool {
        let value = &self.text[word.clone()];
        let is_plain =
            QUANTITY.is_match(value) || is_listed(&TOGGLES, value) || is_listed(&MODES, value);
        is_plain && self.secret_from.is_none_or(|it| word.end <= it) && !self.is_detected(&word)
    }

    fn is_detected(&self, word: &Range<usize>) -> bool {
        self.secrets.detected.iter().any(|it| it.start < word.end && word.start < it.end)
    }
}

/// Follows the keys that a line is below: the header of its section, and the lines that are indented less.
#[derive(Default)]
struct KeysAbove {
    is_in_secret_section: bool,
    /// The indentation of the outermost key that sounds secret.
    secret_key: Option<usize>,
}

impl KeysAbove {
    /// Whether a `line` is below a key that sounds secret, such as `passwords:` in YAML or the header `[secrets]`.
    /// This must be called for every line of the file in order, because it keeps track of those keys.
    fn sound_secret_at(&mut self, line: &str) -> bool {
        let content = line.trim_start();
        let indentation = line.len() - content.len();
        // Comments and empty lines neither start nor end the block below a key.
        if !content.is_empty() && !is_comment(content) {
            // A YAML list item belongs to the key above it even if both have the same indentation.
            let depth = indentation + usize::from(content.starts_with('-'));
            // A line that is not indented further than the secret key ends its block.
            self.secret_key.take_if(|key| depth <= *key);

            let sounds_secret = secret_name_end(content).is_some();
            if line.starts_with('[') {
                self.is_in_secret_section = sounds_secret;
            } else if sounds_secret && self.secret_key.is_none() {
                self.secret_key = Some(depth);
                // This line starts a secret block, but is not itself below that key.
                return self.is_in_secret_section;
            }
        }
        self.is_in_secret_section || self.secret_key.is_some()
    }
}

/// Returns the end of the first word of a line that sounds secret, such as `requirepass`, `pin` or `door_code`.
fn secret_name_end(line: &str) -> Option<usize> {
    let sounds_secret =
        |word: &str| SECRET_WORD.is_match(word) || is_secret_name(word) || may_name_password(word);
    WORD.find_iter(line).find(|it| sounds_secret(it.as_str())).map(|it| it.end())
}

fn words_of(line: &str) -> impl Iterator<Item = &str> {
    WORD.find_iter(line).map(|it| it.as_str())
}

fn is_listed(list: &[&str], word: &str) -> bool {
    list.iter().any(|it| it.eq_ignore_ascii_case(word))
}

#[cfg(test)]
mod tests {
    use super::{is_confidential, masked_lines};

    #[test]
    fn only_names_quantities_and_switches_are_shown() {
        for (text, expected) in [
            ("client_max_body_size 50m;", "client_max_body_size 50m;"),
            ("  \"level\": \"DEBUG\",", "\"level\": \"DEBUG\","),
            (
                "limits = [5min, 1h30m, 0.5, v1.25.3, 65535]",
                "limits = [5min, 1h30m, 0.5, v1.25.3, 65535]",
            ),
            ("others = 123456 10.0.0.5 48-21 1234@a", "others = *** *** *** ***"),
            ("proxy_pass http://auth:8001;", "proxy_pass ***:***:8001;"),
            ("location /login {\n  limit_req burst=5;\n}", "location *** {\nlimit_req ***=5;\n}"),
            ("echo \"walnut\" > /etc/a", "echo \"***\" > ***"),
            ("<port>80</port>", "<port>80<***>"),
            ("walnut", "***"),
            ("\"password123\" ann;", "\"password***\" ***;"),
            ("DB_PASS=yes", "DB_PASS=***"),
            ("Vq7mZr41xKpe = 1", "*** = 1"),
        ] {
            assert_eq!(masked_lines(text, text).join("\n"), expected);
        }
    }

    #[test]
    fn a_new_first_word_needs_an_assignment() {
        let shown = masked_lines("walnut ann\nlisten 80\ndepth = 2\n\"width\": 3", "listen 81");
        assert_eq!(shown, ["*** ***", "listen 80", "depth = 2", "\"width\": 3"]);
    }

    #[test]
    fn a_number_after_a_secret_name_is_masked() {
        for text in [
            "pin 482",
            "door_code = 482",
            "proxy_pass 482;",
            "proxy_pass http://api:80/?sig=482;",
            "senha:\n\n# ours\n  482",
            "pin:\n- 1\n- 482",
            "[pin]\nann = 482",
            "INSERT INTO users (name, password) VALUES\n  ('ann', 482);",
        ] {
            assert!(!masked_lines(text, text).concat().contains("482"), "{text}");
        }
        for text in
            ["pin:\n  ann: 1\nport: 482", "[pin]\na = 1\n[web]\nport = 482", "pin 1\nport 482"]
        {
            assert!(masked_lines(text, text).concat().contains("482"), "{text}");
        }
    }

    #[test]
    fn a_secret_name_can_be_switched_off() {
        let text = "auth_basic off;\npassword = debug\nphrase = dreams come true\nauth:\n  enabled: false\n  walnut: ann";
        let expected = [
            "auth*** off;",
            "password = ***",
            "phrase = *** *** ***",
            "***:",
            "***: false",
            "***: ***",
        ];
        assert_eq!(masked_lines(text, text), expected);
    }

    #[test]
    fn keys_and_lists_of_accounts_are_confidential() {
        let key = format!("a = 1\n-----BEGIN {} KEY-----\n", "PRIVATE");
        for text in [&key, "ann:$apr1$x$y\n# old\nbob:plain\n", "db:5432:shop:ann:x\n", "hunter2\n"]
        {
            assert!(is_confidential(text, ["app.conf"]), "{text}");
        }
        for text in ["ann:x:Ann Lee\n; old\n", "\"ann\" \"x\"\n", "[Interface]\nPrivateKey = x\n"] {
            assert!(is_confidential(text, ["app.conf"]), "{text}");
        }
        assert!(is_confidential("ann x\n", ["users.conf", "userlist.txt"]));
        for text in ["workers = 4\n", "workers=4\n", "server:\n  port: 80\n"] {
            assert!(!is_confidential(text, ["app.conf"]), "{text}");
        }
    }
}
