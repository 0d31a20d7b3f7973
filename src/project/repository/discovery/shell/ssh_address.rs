//! Finds the address with which the user's Docker client reaches the machine on which a script deploys over SSH.

use crate::repository::discovery::base::path;
use crate::repository::discovery::shell::docker::{options, ssh_destination};

/// Returns the login and the machine of the `ssh` in `words`, such as `deploy@example.org:2222`. It can have unknown
/// parts. Returns `None` if there is no `ssh`, or that address alone might not reach the machine.
pub(super) fn of_command(words: &[String]) -> Option<String> {
    let destination = ssh_destination(words)?;
    let is_ssh = |word: &String| path::name(word) == "ssh";
    let arguments = &words[words.iter().position(is_ssh)? + 1..];
    let ssh_options = &arguments[..arguments.iter().position(|it| *it == destination)?];

    // A second `ssh`, `-J` and the proxy settings lead through another machine. With `HostName` or a config file
    // (`-F`), the destination can be just an alias.
    let is_indirect = arguments.iter().any(is_ssh)
        || !options(ssh_options, &["-J", "-F"]).is_empty()
        || ["ProxyJump", "ProxyCommand", "HostName"]
            .iter()
            .any(|it| setting(ssh_options, it).is_some());
    if is_indirect {
        return None;
    }

    // `ssh` also accepts its options after the destination. Take only one with its value, as in `ssh host -p 2222`,
    // because later words can belong to the remote command.
    let following = &arguments[ssh_options.len() + 1..];
    let following = following.get(..2).filter(|it| it[0].starts_with('-')).unwrap_or_default();
    let all_options = [ssh_options, following].concat();

    // The first value wins, so `-l` wins over the `USER@` that follows it.
    let mut machine = destination.trim_start_matches("ssh://");
    if first_value(ssh_options, "-l", "User").is_some() {
        machine = machine.rsplit('@').next().unwrap_or(machine);
    }
    let user = first_value(&all_options, "-l", "User");
    Some(join(user.as_deref(), machine, first_value(&all_options, "-p", "Port").as_deref()))
}

/// Returns the first value that the options of `ssh` give to a setting, with its `flag` or with `-o NAME=VALUE`.
fn first_value(words: &[String], flag: &str, name: &str) -> Option<String> {
    (0..words.len()).find_map(|at| {
        let option = &words[at..words.len().min(at + 2)];
        if option[0].starts_with("-o") {
            return setting(option, name);
        }
        options(option, &[flag]).into_iter().next().filter(|_| option[0].starts_with(flag))
    })
}

/// Returns the value of the first `-o NAME=VALUE` among the options of `ssh`.
fn setting(words: &[String], name: &str) -> Option<String> {
    let settings = options(words, &["-o"]);
    let mut pairs = settings.iter().filter_map(|it| it.split_once(['=', ' ']));
    pairs.find(|(key, _)| key.eq_ignore_ascii_case(name)).map(|(_, it)| it.trim().to_owned())
}

/// Adds a user and a port to a `machine`, which can already start with a user.
pub(in crate::repository::discovery) fn join(
    user: Option<&str>,
    machine: &str,
    port: Option<&str>,
) -> String {
    let login = user.filter(|_| !machine.contains('@')).map(|it| format!("{it}@"));
    let port = port.filter(|it| *it != "22").map(|it| format!(":{it}"));
    format!("{}{machine}{}", login.unwrap_or_default(), port.unwrap_or_default())
}

/// Returns the value of `docker -H` for an `address`, or `None` if its machine is unknown. A login is left out if it is
/// unknown or has a password.
pub(in crate::repository::discovery) fn as_docker_host(address: &str) -> Option<String> {
    let is_name = |text: &str| {
        text.starts_with(|it: char| it.is_ascii_alphanumeric())
            && text.chars().all(|it| it.is_ascii_alphanumeric() || "-_.".contains(it))
    };
    let (login, machine) = address.rsplit_once('@').unwrap_or(("", address));
    let address = if is_name(login) { address } else { machine };
    machine.splitn(2, ':').all(is_name).then(|| format!("ssh://{address}"))
}
