//! Linux signals, by name or by number.

/// The names of the Linux signals, except for the real-time signals.
pub const KNOWN: &[&str] = &[
    "SIGABRT",
    "SIGALRM",
    "SIGBUS",
    "SIGCHLD",
    "SIGCLD",
    "SIGCONT",
    "SIGFPE",
    "SIGHUP",
    "SIGILL",
    "SIGINT",
    "SIGIO",
    "SIGIOT",
    "SIGKILL",
    "SIGPIPE",
    "SIGPOLL",
    "SIGPROF",
    "SIGPWR",
    "SIGQUIT",
    "SIGSEGV",
    "SIGSTKFLT",
    "SIGSTOP",
    "SIGSYS",
    "SIGTERM",
    "SIGTRAP",
    "SIGTSTP",
    "SIGTTIN",
    "SIGTTOU",
    "SIGURG",
    "SIGUSR1",
    "SIGUSR2",
    "SIGVTALRM",
    "SIGWINCH",
    "SIGXCPU",
    "SIGXFSZ",
];

/// Whether the Engine accepts `signal`. An empty string selects the image's stop signal.
pub fn is_known(signal: &str) -> bool {
    let upper = signal.to_uppercase();
    let name = upper.trim_prefix("SIG");
    let is_number = name.parse::<u32>().is_ok_and(|it| it > 0);
    let is_name = KNOWN.iter().any(|it| it.strip_prefix("SIG") == Some(name));
    name.is_empty() || is_number || is_name || name.starts_with("RTM")
}

#[cfg(test)]
mod tests {
    use super::is_known;

    #[test]
    fn signals_have_names_and_numbers() {
        for signal in ["", "SIGTERM", "term", "15", "SIGRTMIN+3"] {
            assert!(is_known(signal), "{signal}");
        }
        assert!(!is_known("SIGQIUT"));
        assert!(!is_known("0"));
    }
}
