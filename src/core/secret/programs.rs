//! The command-line syntax with which well-known programs accept passwords.

use std::ops::Range;
use std::sync::LazyLock;

use rustc_hash::FxHashMap;

use crate::secret::programs::Position::{
    After, AfterUser, AtLogin, Bundled, Last, Nth, Prefix, Prompts,
};
use crate::secret::shell::UnquotedWord;
use crate::secret::userinfo::split_login;

/// The position of a password on a command line.
#[derive(Clone, Copy, Debug)]
enum Position {
    /// The word after one of these options.
    After(&'static [&'static str]),
    /// Like `After`, but only in a `login` command. Elsewhere the option means something else, such
    /// as a port.
    AtLogin(&'static [&'static str]),
    /// The rest of a word with this prefix, as in `-pPASSWORD`.
    Prefix(&'static str),
    /// No password: if this option has no `=value`, the program prompts for one.
    Prompts(&'static str),
    /// After the user name and this separator in the value of one of these options, as in
    /// `-u user:password` or `--user=user:password`.
    AfterUser(&'static [&'static str], char),
    /// Like `AfterUser`, for a short option that follows other switches or has its value attached,
    /// as in `-sku` and `-uadmin:password`.
    Bundled { switches: &'static str, option: char, sign: char },
    /// The word at this distance after the given word.
    Nth(&'static str, usize),
    /// The last word, if any option contains this letter.
    Last(char),
}

const USER: &[&str] = &["-u", "--user", "--proxy-user", "-U"];

/// Programs and the positions of their passwords. The first position that matches a word wins.
const PROGRAMS: &[(&[&str], &[Position])] = &[
    (
        &[
            "mariadb",
            "mariadb-admin",
            "mariadb-dump",
            "mysql",
            "mysqladmin",
            "mysqlcheck",
            "mysqldump",
            "mysqlsh",
        ],
        &[Prefix("-p"), Prompts("--password")],
    ),
    (&["redis-cli", "valkey-cli", "keydb-cli"], &[After(&["-a", "--pass"])]),
    (&["mongo", "mongosh", "mongodump", "mongorestore"], &[After(&["-p"])]),
    (&["mongoexport", "mongoimport", "cqlsh", "cypher-shell"], &[After(&["-p"])]),
    (&["influx", "clickhouse-client", "rabbitmqadmin"], &[After(&["-p"])]),
    (&["crane", "skopeo", "oras"], &[After(&["-p"])]),
    (&["docker", "podman", "nerdctl", "helm"], &[AtLogin(&["-p"])]),
    (&["nats-server"], &[After(&["--auth", "-auth"]), Prefix("--auth="), Prefix("-auth=")]),
    (&["sshpass"], &[Prefix("-p"), After(&["-p"])]),
    (&["sqlcmd", "bcp", "zip", "unzip"], &[After(&["-P"])]),
    (&["mosquitto_pub", "mosquitto_sub", "mosquitto_rr"], &[After(&["-P"])]),
    (&["ldapsearch", "ldapwhoami", "ldapadd"], &[After(&["-w"])]),
    (&["ldapmodify", "ldapdelete", "ldappasswd"], &[After(&["-w"])]),
    (
        &["curl"],
        &[AfterUser(USER, ':'), Bundled { switches: "sSkfLIivgN0", option: 'u', sign: ':' }],
    ),
    (&["turnserver", "etcdctl"], &[AfterUser(USER, ':')]),
    (&["fabric-ca-server"], &[AfterUser(&["-b", "--boot"], ':')]),
    (&["smbclient", "rpcclient"], &[AfterUser(&["-U", "--user"], '%')]),
    (&["lftp"], &[AfterUser(&["-u", "--user"], ',')]),
    (
        &["rabbitmqctl"],
        &[Nth("add_user", 2), Nth("change_password", 2), Nth("authenticate_user", 2)],
    ),
    (&["grafana", "grafana-cli"], &[Nth("reset-admin-password", 1)]),
    (&["mosquitto_passwd"], &[Nth("-b", 3)]),
    (&["mc"], &[Nth("set", 4), Nth("add", 4)]),
    (&["htpasswd"], &[Last('b')]),
];

/// Positions that are checked for every program, because a command omits the program if it is the
/// image's entrypoint.
const ANY: &[Position] = &[
    // Samba's `-u "user;password"`.
    AfterUser(&["-u"], ';'),
];

/// Options that identify a program, each with that program.
const UNIQUE_OPTIONS: &[(&str, &str)] = &[
    ("--lt-cred-mech", "turnserver"),
    ("--cluster_name", "nats-server"),
    ("--jetstream", "nats-server"),
    ("-js", "nats-server"),
];

/// The meaning of a command-line word to a program.
pub(super) enum WordMeaning<'a> {
    /// The word matches no known position.
    Unknown,
    /// The word is recognized and introduces no password.
    Harmless,
    /// The word introduces a password, which is at the byte range `part` of the word at index
    /// `word`.
    Password { option: &'a str, word: usize, part: Range<usize> },
}

pub(super) fn is_known(program: &str) -> bool {
    places(program).is_some()
}

/// Returns the password positions of `program`, or `None` if it is unknown.
fn places(program: &str) -> Option<&'static [Position]> {
    static BY_NAME: LazyLock<FxHashMap<&str, &[Position]>> = LazyLock::new(|| {
        let names = |(names, positions): &'static (&[&'static str], &[Position])| {
            names.iter().map(|it| (*it, *positions))
        };
        // Reversed, so that the first row wins if a program is listed twice.
        PROGRAMS.iter().rev().flat_map(names).collect()
    });
    BY_NAME.get(program).copied()
}

/// Returns the program that gets the `command` of an image, if its password option means something else to others.
pub(crate) fn entrypoint_of(image: &str) -> Option<&'static str> {
    let name = image.rsplit('/').next()?.split([':', '@']).next()?;
    matches!(name, "nats" | "nats-server" | "nats-streaming").then_some("nats-server")
}

/// Infers the program from an option that only it has.
pub(super) fn infer_from_options(command: &[UnquotedWord]) -> Option<&'static str> {
    let is_there = |option: &str| command.iter().any(|it| it.text == option);
    UNIQUE_OPTIONS.iter().find(|(option, _)| is_there(option)).map(|(_, program)| *program)
}

/// Classifies the word at index `at` of `command` as an argument of `program`.
pub(super) fn classify<'a>(
    program: &str,
    command: &'a [UnquotedWord],
    at: usize,
) -> WordMeaning<'a> {
    let places = places(program).unwrap_or_default();
    let mut positions = places.iter().chain(ANY);
    positions.find_map(|it| it.classify(command, at)).unwrap_or(WordMeaning::Unknown)
}

impl Position {
    /// Checks whether the word at index `at` matches this way of passing a password, and returns where the
    /// password is. It can be in the same word, as in `mysql -pSECRET`, or in a later one, as in
    /// `docker login -p SECRET`.
    ///
    /// `Harmless` means that the option matches but has no password, as in `mongo -p 27017`. `None` lets the
    /// caller try the program's next position.
    fn classify(self, command: &[UnquotedWord], at: usize) -> Option<WordMeaning<'_>> {
        let text = command[at].text.as_str();
        // Says that the whole word with the index `word` is the password of `option`.
        let whole = |option, word: usize| {
            Some(WordMeaning::Password { option, word, part: 0..command.get(word)?.text.len() })
        };

        match self {
            After(options) if options.contains(&text) => {
                let next = &command.get(at + 1)?.text;
                let is_option_or_port = next.starts_with('-') || next.parse::<u16>().is_ok();
                if is_option_or_port { Some(WordMeaning::Harmless) } else { whole(text, at + 1) }
            }
            // `-p` is a password in `docker login`, but a port in `docker run`.
            AtLogin(options) if command.iter().any(|it| it.text == "login") => {
                After(options).classify(command, at)
            }
            Prefix(option) if text.len() > option.len() && text.starts_with(option) => {
                Some(WordMeaning::Password { option, word: at, part: option.len()..text.len() })
            }
            // `mysql --password shop` asks for the password, and `shop` is the database.
            Prompts(option) if text == option => Some(WordMeaning::Harmless),
            // As in `curl -u ann:SECRET` or `--user=ann:SECRET`. `sign` separates the user from the password.
            // `value_start` is `None` if the value is the next word.
            AfterUser(options, sign) => {
                let equals = text.find('=');
                let option = &text[..equals.unwrap_or(text.len())];
                if !options.contains(&option) {
                    return None;
                }
                let value_start = equals.map(|it| it + 1);
                after_user(option, command, at, value_start, sign)
            }
            // The same, where the option follows other letters or has its value attached: `-sku ann:SECRET` or
            // `-uann:SECRET`.
            Bundled { switches, option, sign } => {
                let end = end_of_bundle(text, switches, option)?;
                let value_start = (end < text.len()).then_some(end);
                after_user(&text[..end], command, at, value_start, sign)
            }
            // As in `rabbitmqctl add_user ann SECRET`, where the password is two words after `add_user`.
            Nth(word, distance) if text == word => whole(text, at + distance),
            // As in `htpasswd -Bbn admin SECRET`, where `b` says that the password is an argument.
            Last(letter) if at + 1 == command.len() => {
                let has_letter =
                    |it: &&UnquotedWord| it.text.starts_with('-') && it.text.contains(letter);
                whole(command.iter().find(has_letter)?.text.as_str(), at)
            }
            After(_) | AtLogin(_) | Prefix(_) | Prompts(_) | Nth(..) | Last(_) => None,
        }
    }
}

/// Returns the offset after `option` in a word such as `-sku`, if only `switches` precede it.
fn end_of_bundle(word: &str, switches: &str, option: char) -> Option<usize> {
    let rest = word.strip_prefix('-')?.trim_start_matches(|it| switches.contains(it));
    Some(word.len() - rest.strip_prefix(option)?.len())
}

/// Finds the password in an option's `user:password` value, as in `curl -u ann:hunter2`. `sign` separates the two.
///
/// The option is the word with the index `at`. Its value starts at byte `value_start` of that word, or is the next word
/// if that is `None`. The result `None` leaves the word to other checks, whereas `Harmless` ends them.
fn after_user<'a>(
    option: &'a str,
    command: &'a [UnquotedWord],
    at: usize,
    value_start: Option<usize>,
    sign: char,
) -> Option<WordMeaning<'a>> {
    let (word, from) = value_start.map_or((at + 1, 0), |from| (at, from));
    let value = command.get(word)?.text.get(from..)?;
    let Some((user, rest)) = split_login(value, sign) else {
        // Samba's `-u "user;password"` is tried for every program, so a mismatch says nothing about the word.
        return if sign == ';' { None } else { Some(WordMeaning::Harmless) };
    };

    // A numeric `uid:gid` pair is not a login.
    if value.bytes().all(|it| it.is_ascii_digit() || it == b':') {
        return Some(WordMeaning::Harmless);
    }

    let start = from + user.len() + sign.len_utf8();
    // In Samba's value, more fields follow the password.
    let password = rest.split(';').next().unwrap_or_default();
    Some(WordMeaning::Password { option, word, part: start..start + password.len() })
}
