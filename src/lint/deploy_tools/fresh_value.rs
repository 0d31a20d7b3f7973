//! Recognizes values that are new in every deploy, such as `TAG=$(git rev-parse HEAD)`.

/// The variables and expressions in which CI systems provide the commit.
const COMMIT_VARIABLES: [&str; 10] = [
    "BITBUCKET_COMMIT",
    "BUILDKITE_COMMIT",
    "CI_COMMIT_SHA",
    "CI_COMMIT_SHORT_SHA",
    "CIRCLE_SHA1",
    "DRONE_COMMIT",
    "DRONE_COMMIT_SHA",
    "GITHUB_SHA",
    "gitea.sha",
    "github.sha",
];

/// The parts of a `date` command that print the minute, or something finer.
const TIME_FORMATS: [&str; 7] = ["%s", "%S", "%M", "%N", "%T", "-Is", "=seconds"];

/// The source of a value that differs between any two releases. We don't know the value, but we know that the
/// services which use it will restart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum FreshValue {
    Commit,
    Clock,
}

impl FreshValue {
    /// Returns the name that stands for the value in a script. No real variable can have it.
    pub fn variable(self) -> &'static str {
        match self {
            Self::Commit => "@commit",
            Self::Clock => "@clock",
        }
    }

    /// Recognizes a variable of a CI system, or a name from [`Self::variable`].
    pub fn of_variable(name: &str) -> Option<Self> {
        if COMMIT_VARIABLES.contains(&name) {
            return Some(Self::Commit);
        }
        [Self::Commit, Self::Clock].into_iter().find(|it| it.variable() == name)
    }

    /// Recognizes a command that prints a new value for each release, such as `date +%s` or `git rev-parse HEAD`.
    ///
    /// If a script sets `VERSION=$(date +%s)` and a service uses it, each deploy restarts that service although no file
    /// has changed. Returns `None` for any other command.
    pub fn of_command(command: &str) -> Option<Self> {
        // Stop at a redirection, such as `2>/dev/null`.
        let mut words = command.split_whitespace().take_while(|it| !it.contains('>'));
        let program = words.next().filter(|it| matches!(*it, "date" | "git"))?;
        let arguments: Vec<_> = words.collect();
        let has_option = |start: &str| arguments.iter().any(|it| it.starts_with(start));

        if program == "date" {
            // A format must include the minute or something finer, because two releases can share a day or an hour.
            let prints_time = matches!(arguments[..], [] | ["-u"])
                || TIME_FORMATS.iter().any(|it| command.contains(it));
            // These options print a given date, or that of a file.
            let prints_other_date =
                ["-r", "-d", "--date", "--reference"].into_iter().any(has_option);
            return (prints_time && !prints_other_date).then_some(Self::Clock);
        }

        // A branch, a tag, or the last commit that touched a path can be the same in two releases.
        let prints_commit = match &arguments[..] {
            ["rev-parse", ..] => {
                arguments.contains(&"HEAD")
                    && !has_option("--abbrev-ref")
                    && !has_option("--symbolic")
            }
            ["describe", ..] => !has_option("--abbrev=0") && !has_option("--exact-match"),
            ["log", options @ ..] => {
                // Allow only options, and the `1` of `-n 1`. Another word, or `--`, could select a path or a branch.
                options.iter().all(|it| (it.starts_with('-') && *it != "--") || *it == "1")
                    && (command.contains("%h") || command.contains("%H"))
            }
            _ => false,
        };
        prints_commit.then_some(Self::Commit)
    }
}

#[cfg(test)]
mod tests {
    use super::FreshValue;

    #[test]
    fn only_output_that_changes_with_each_release_is_fresh() {
        for command in [
            "git rev-parse --short HEAD 2>/dev/null",
            "git describe --tags",
            "git log -1 --format=%h",
        ] {
            assert_eq!(FreshValue::of_command(command), Some(FreshValue::Commit), "{command}");
        }
        assert_eq!(FreshValue::of_command("date -u +%FT%T"), Some(FreshValue::Clock));
        for command in [
            "git rev-parse --abbrev-ref HEAD",
            "git rev-parse HEAD:api",
            "git log -1 --format=%h api",
            "date +%Y",
            "date -r app.conf +%s",
        ] {
            assert_eq!(FreshValue::of_command(command), None, "{command}");
        }
    }
}
