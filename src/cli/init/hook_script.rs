//! The command of the Git hook, and how to recognize it in a script.

/// The command that the hook runs.
pub(super) const COMMAND: &str = "swarm-plan check --new --changed";

/// Whether a shell script runs `swarm-plan check` before it ends. A comment or a message that names it does not count.
pub(super) fn runs_check(script: &str) -> bool {
    for line in script.lines() {
        if is_check(line) {
            return true;
        }
        // `exit` and `exec` end the script, except that `exec 1>&2` only redirects the output. An indented one is
        // probably in a branch, and does not match, because the line is not trimmed.
        let is_redirection = |word: &str| word.contains(['<', '>']);
        let mut words = line.split([' ', ';']);
        match words.next() {
            Some("exit") => return false,
            Some("exec") if !words.next().is_some_and(is_redirection) => return false,
            _ => {}
        }
    }
    false
}

/// Whether a command line starts with `swarm-plan check`, with or without a directory.
pub(super) fn is_check(line: &str) -> bool {
    let words = line.split_whitespace().skip_while(|it| matches!(*it, "exec" | "if" | "!"));
    let mut words = words.map(|it| it.trim_matches(['"', '\'', ';']));
    let program =
        words.next().filter(|it| !it.starts_with('#')).and_then(|it| it.rsplit('/').next());
    program == Some("swarm-plan") && words.next() == Some("check")
}

#[cfg(test)]
mod tests {
    use super::runs_check;

    #[test]
    fn only_a_command_that_is_reached_counts() {
        for script in [
            "#!/bin/sh\nexec swarm-plan check --new --changed\n",
            "exec 1>&2\nif false; then\n  exit 1\nfi\n\"$HOME/bin/swarm-plan\" check || exit\n",
        ] {
            assert!(runs_check(script), "{script}");
        }
        for script in [
            "# swarm-plan check\n",
            "#/usr/bin/swarm-plan check\n",
            "echo swarm-plan check\n",
            "swarm-plan --version\n",
            "exit 0\nswarm-plan check\n",
            "exec make lint\nswarm-plan check\n",
        ] {
            assert!(!runs_check(script), "{script}");
        }
    }
}
