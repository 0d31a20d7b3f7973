//! Finds the addresses in shell scripts and in the commands of health checks.

use memchr::memmem;

use crate::behavior::calls::address::{
    AddressRanges, ExpectedValue, MAX_ADDRESSES, addresses, range_in,
};

/// Programs whose arguments are hosts. Scripts with names such as `wait-for` count too.
const CLIENTS: &[&str] =
    &["curl", "dig", "getent", "nc", "ncat", "netcat", "nslookup", "ping", "telnet", "wget"];

/// Options whose value is not an address that the program connects to.
const OTHER_VALUES: &[&str] = &[
    "--data",
    "--header",
    "--output",
    "--password",
    "--referer",
    "--user",
    "--user-agent",
    "-A",
    "-H",
    "-O",
    "-U",
    "-X",
    "-a",
    "-d",
    "-e",
    "-o",
    "-u",
];

/// Programs that only print or search their arguments.
const TEXT_TOOLS: &[&str] = &["echo", "grep", "printf"];

/// Reads a command word by word.
#[derive(Default)]
pub(super) struct CommandScanner<'a> {
    previous: &'a str,
    /// Whether the current command is one of the [`CLIENTS`].
    is_client: bool,
    /// Whether it is one of the [`TEXT_TOOLS`].
    is_text: bool,
}

/// Cuts a line before its trailing comment.
fn without_comment(line: &str) -> &str {
    memmem::find(line.as_bytes(), b" #").map_or(line, |start| &line[..start])
}

/// Skips a command that yields the password of a URL, such as `:$(cat /run/secrets/db)`, if `rest` starts with one.
fn after_substitution(rest: &str) -> &str {
    let substitutions = [(":$(", ')'), (":`", '`')];
    let skip = |(start, end): (&str, char)| Some(rest.strip_prefix(start)?.split_once(end)?.1);
    substitutions.into_iter().find_map(skip).unwrap_or(rest)
}

impl<'a> CommandScanner<'a> {
    /// Returns the addresses in `text`, each with the option that it follows.
    ///
    /// `text` is the next item of a command such as `["curl", "-f", "http://web"]`, and can be a whole shell script.
    pub(super) fn read(&mut self, text: &'a str) -> Vec<(&'a str, AddressRanges)> {
        let mut found = Vec::new();
        let lines = text.lines().filter(|line| !line.starts_with('#')).map(without_comment);
        for command in lines.flat_map(|line| line.split([';', '|', '&', '(', '`'])) {
            // The start of an item continues the command of the previous item. A later line or operator starts a new
            // one.
            if range_in(text, command).start > 0 {
                *self = Self::default();
            }
            self.read_command(command, text, &mut found);
        }

        // The split above can cut a URL within its password. In `postgres://app:12&ab@db`, `app` then looks like a
        // host, but the `@` after it shows that it is the user. `after_substitution` skips a password such as
        // `$(cat /run/secrets/db)`, whose space and slashes would end the search for the `@`.
        let is_user = |end: usize| {
            let rest = after_substitution(&text[end..])
                .split(|it: char| it.is_whitespace() || it == '/')
                .next();
            rest.is_some_and(|it| it.contains('@'))
        };
        found.truncate(MAX_ADDRESSES);
        found.retain(|(_, address)| !is_user(address.host.end));
        found
    }

    /// Adds the addresses of one `command` in `text`, with their ranges in that text.
    fn read_command(
        &mut self,
        command: &'a str,
        text: &str,
        found: &mut Vec<(&'a str, AddressRanges)>,
    ) {
        let ends_word = |it: char| it.is_whitespace() || matches!(it, '"' | '\'' | ')' | '<' | '>');
        for word in command.split(ends_word).filter(|it| !it.is_empty()) {
            let (option, value) = self.word(word);
            let start = range_in(text, value).start;
            for mut address in self.addresses(option, value) {
                address.host = address.host.start + start..address.host.end + start;
                address.scheme = address.scheme.start + start..address.scheme.end + start;
                found.push((option, address));
            }
        }
    }

    /// Reads the next word of a shell command, and notes whether the command is a network client such as `curl`, or
    /// only handles text, as `echo` does.
    ///
    /// Returns an option and its value, such as `--host` and `db`. A word after a switch is taken for its value too.
    /// The option is empty for any other operand, and the value is empty if it is to be skipped.
    fn word(&mut self, word: &'a str) -> (&'a str, &'a str) {
        let previous = std::mem::replace(&mut self.previous, word);
        let program = word.rsplit('/').next().unwrap_or(word);
        self.is_text |= TEXT_TOOLS.contains(&word);
        // Even an empty value must be a slice of the text.
        let no_value = &word[..0];

        // `ping` only counts at the start of a command, because it is also an argument, as in `redis-cli ping`.
        let is_program = program != "ping" || matches!(previous, "" | "!" | "until" | "while");
        // A script such as `wait-for-it.sh` takes a host, but the shell's own `wait` doesn't.
        let is_wait_script = program.starts_with("wait") && program != "wait";
        let is_client = CLIENTS.contains(&program) || is_wait_script;
        // A word with a colon is an address that only ends like a client, such as `http://web/ping`.
        if is_program && is_client && !word.contains(':') {
            self.is_client = true;
            return ("", no_value);
        }

        // The value of an option is written as `--host=db` or `--host db`.
        let (option, value) = match word.split_once('=') {
            Some(pair) if word.starts_with('-') => pair,
            _ if previous.starts_with('-') && !previous.contains('=') => (previous, word),
            _ => ("", word),
        };
        // The value of an option such as `--user` is no address, and neither is that of a header such as `Host: shop`.
        let is_other = OTHER_VALUES.contains(&option) || previous.ends_with(':');
        (option, if is_other { no_value } else { value })
    }

    /// Returns the addresses in one argument of a shell command. `value` follows this `option`, which is empty for an
    /// operand.
    fn addresses(&self, option: &str, value: &str) -> Vec<AddressRanges> {
        const DEVICE: &str = "/dev/tcp/";
        // Bash opens a connection for a redirection to `/dev/tcp/db/5432`, whatever the command is.
        if let Some((host, port)) = value.strip_prefix(DEVICE).and_then(|it| it.split_once('/')) {
            let mut found = addresses(host, ExpectedValue::Host);
            for it in &mut found {
                it.host = it.host.start + DEVICE.len()..it.host.end + DEVICE.len();
                it.port = port.parse().ok();
            }
            return found;
        }

        // A command such as `echo` or `grep` doesn't connect to its arguments.
        if self.is_text {
            return Vec::new();
        }
        // A plain `db` can only be a host after `-h` or `--host`, or as an argument of a client such as `curl`.
        let may_be_host = self.is_client || matches!(option, "-h" | "--host");
        addresses(value, if may_be_host { ExpectedValue::Address } else { ExpectedValue::Anything })
    }
}

#[cfg(test)]
mod tests {
    use super::CommandScanner;

    #[test]
    fn clients_and_their_options_name_hosts() {
        for (text, expected) in [
            ("curl -fsS http://api:8000/ready || exit 1", "api"),
            ("until nc -z db 5432; do sleep 1; done; exec server", "db"),
            ("pg_isready -U app -h db", "db"),
            ("./wait-for-it.sh db:5432 && run", "db"),
            ("sleep 5; wait web # curl http://db", ""),
            ("mysqladmin ping --silent db", ""),
            ("redis-cli --uri 'redis://app:12&ab@db'", ""),
            ("exec 3<>/dev/tcp/db/5432", "db"),
            ("curl -u app:1234 -H 'Origin: http://web' localhost/up | grep db:1", "localhost"),
            ("# curl http://old\necho see http://web", ""),
        ] {
            let found = CommandScanner::default().read(text);
            let hosts: Vec<_> = found.into_iter().map(|it| &text[it.1.host]).collect();
            assert_eq!(hosts.join(" "), expected, "{text}");
        }
    }
}
