//! Tells the numbers in a command that can be a PIN from those whose meaning is plain.
//!
//! Without the whole history, a number of four or five digits that only a running command has is private, unless it is
//! a port, or follows an option such as `--port` or `--timeout`.

use crate::private::pieces;

/// The parts of the name of an option or a variable that say what its number is.
const PLAIN_NAMES: &str = "addr address bind buffer connections count gid interval limit listen max memory min \
    port ports size threads timeout ttl uid workers";

/// The hosts after which a number is certainly a port.
const LOCAL_HOSTS: [&str; 3] = ["0.0.0.0", "127.0.0.1", "localhost"];

/// A number of four or five digits in a command.
pub(crate) struct ShortNumber<'a> {
    pub digits: &'a str,
    /// Whether it follows an option such as `--port`, or is the port of a URL or of a host such as `localhost`.
    pub is_explained: bool,
}

/// Returns the numbers of four or five digits in a `command`, which can be a PIN. Longer ones are left to the general
/// rule for private text.
///
/// A number *is explained*, and assumed to be no PIN, if it is the port of a URL or of a host such as `localhost`, or
/// follows an option such as `--timeout`.
pub(crate) fn in_command(command: &str) -> impl Iterator<Item = ShortNumber<'_>> {
    pieces::ranges(command).filter_map(|range| {
        let digits = &command[range.clone()];
        if !(4..=5).contains(&digits.len()) || !digits.bytes().all(|it| it.is_ascii_digit()) {
            return None;
        }

        let before = &command[..range.start];
        let word = before.rsplit(' ').next().unwrap_or(before);
        let is_port = word.strip_suffix(':').is_some_and(|host| {
            // In `redis://:4821@cache`, the number is the password.
            let is_in_url = host.contains("://") && !command[range.end..].starts_with('@');
            // Outside a URL, `ann:4821` can be a user and a PIN, so only a host such as `localhost` proves a port.
            is_in_url || LOCAL_HOSTS.iter().any(|it| host.ends_with(it))
        });
        let option = pieces::of(before).next_back().filter(|it| it.starts_with('-'));
        Some(ShortNumber { digits, is_explained: is_port || option.is_some_and(explains_number) })
    })
}

/// Whether the `name` of an option, a variable or a label says that its number is a port, a size or the like.
pub(crate) fn explains_number(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    name.split(['-', '_', '.', ' ']).any(|word| PLAIN_NAMES.split(' ').any(|it| it == word))
}
