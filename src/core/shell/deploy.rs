//! Reads the arguments of `docker stack deploy` as the Docker CLI does.

use std::iter::Peekable;

/// The global options of `docker` that take a value. They precede the command, as in `docker -H ssh://m1 stack deploy`.
pub const GLOBAL_OPTIONS_WITH_VALUE: [&str; 10] = [
    "-H",
    "--host",
    "-c",
    "--context",
    "--config",
    "-l",
    "--log-level",
    "--tlscacert",
    "--tlscert",
    "--tlskey",
];

/// The options that take a value, each with its short form.
const WITH_VALUE: [(&str, Option<char>); 3] =
    [("--compose-file", Some('c')), ("--orchestrator", None), ("--resolve-image", None)];

/// The options that are on or off, each with its short form.
const SWITCHES: [(&str, Option<char>); 5] = [
    ("--detach", Some('d')),
    ("--help", Some('h')),
    ("--prune", None),
    ("--quiet", Some('q')),
    ("--with-registry-auth", None),
];

/// Returns the long names of all options.
pub fn option_names() -> impl Iterator<Item = &'static str> {
    WITH_VALUE.iter().chain(&SWITCHES).map(|(name, _)| *name)
}

/// A reason for which Docker refuses the command before it reads any file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CommandRefusal {
    /// Docker does not have this option. The text is as written, without a value.
    UnknownOption(String),
    /// This option is the last word, and needs a value.
    MissingValue(&'static str),
    /// This option has a value that it does not accept.
    InvalidValue(&'static str),
    /// A space separates this switch from `true` or `false`, which Docker takes for a stack name.
    SeparateValue(&'static str),
    /// This stack file has no `-c` in front of it.
    FileWithoutOption(String),
    /// This word is a second stack name.
    SecondName(String),
    NoName,
}

impl CommandRefusal {
    /// Returns the word of the command that is wrong, if there is one.
    pub fn word(&self) -> Option<&str> {
        match self {
            Self::UnknownOption(word) | Self::FileWithoutOption(word) | Self::SecondName(word) => {
                Some(word)
            }
            Self::MissingValue(option)
            | Self::InvalidValue(option)
            | Self::SeparateValue(option) => Some(option),
            Self::NoName => None,
        }
    }
}

/// The words after `docker stack deploy`.
#[derive(Debug, Default)]
pub struct DeployArguments<'w> {
    /// The long name and the value of each valid option, in order. A switch without a value has `true`.
    options: Vec<(&'static str, &'w str)>,
    /// The words that can be meant as the name of the stack.
    names: Vec<&'w str>,
    /// The words that follow an unknown option, and so are probably its values.
    stray_values: Vec<&'w str>,
    /// The YAML files that are not the value of `--compose-file`.
    stray_files: Vec<&'w str>,
    /// The mistakes in the options, in order.
    mistakes: Vec<CommandRefusal>,
}

impl<'w> DeployArguments<'w> {
    /// Parses the words after `docker stack deploy`. After a mistake, it continues with what the author probably meant.
    ///
    /// For example, Docker refuses `-f stack.yml shop`, but that still tells which file and stack are meant.
    pub fn read(words: impl IntoIterator<Item = &'w str>) -> Self {
        let mut arguments = Self::default();
        let mut words = words.into_iter().peekable();
        while let Some(word) = words.next() {
            if word == "--" {
                arguments.names.extend(words.by_ref());
            } else if !word.starts_with('-') || word == "-" {
                arguments.names.push(word);
            } else if arguments.read_option(word, &mut words).is_none() {
                // Docker doesn't have this option. A word after it is probably its value, and not the stack's name.
                let (name, value) =
                    word.split_once('=').map_or((word, None), |(name, it)| (name, Some(it)));
                arguments.mistakes.push(CommandRefusal::UnknownOption(name.to_owned()));
                let value = value.or_else(|| words.next_if(|it| !it.starts_with('-')));
                arguments.stray_values.extend(value);
            }
        }

        // In `-c a.yml b.yml shop`, `b.yml` is a file without its `-c`. A single name is that of the stack, though,
        // even if it looks like a file.
        if arguments.names.len() > 1 {
            arguments.stray_files = arguments.names.extract_if(.., |it| is_yaml(it)).collect();
        }
        arguments
    }

    /// Records a long option of `docker stack deploy`, or a group of short ones such as `-qc`. Its value can be the
    /// next word in `rest`. Returns `None` if Docker does not have the option.
    fn read_option(
        &mut self,
        word: &'w str,
        rest: &mut Peekable<impl Iterator<Item = &'w str>>,
    ) -> Option<()> {
        let (name, attached) = self.last_option_of(word)?;
        if WITH_VALUE.iter().any(|(it, _)| *it == name) {
            match attached.or_else(|| rest.next()) {
                Some(value) => self.options.push((name, value)),
                None => self.mistakes.push(CommandRefusal::MissingValue(name)),
            }
            return Some(());
        }

        // The option is a switch, whose value needs an `=`. In `--detach false`, Docker takes `false` for a stack name.
        // That is a mistake, but the intended value is still recorded.
        let separate = rest.next_if(|it| attached.is_none() && matches!(*it, "true" | "false"));
        self.mistakes.extend(separate.map(|_| CommandRefusal::SeparateValue(name)));
        self.options.push((name, attached.or(separate).unwrap_or("true")));
        Some(())
    }

    /// Returns the long name and the attached value of an option, or `None` if `docker stack deploy` doesn't have it.
    ///
    /// Of a group of short options such as `-qc`, only the last can take a value. That one is returned, and the
    /// switches before it are recorded as on.
    fn last_option_of(&mut self, word: &'w str) -> Option<(&'static str, Option<&'w str>)> {
        if word.starts_with("--") {
            let (written, value) =
                word.split_once('=').map_or((word, None), |(name, it)| (name, Some(it)));
            return Some((option_names().find(|it| *it == written)?, value));
        }

        let mut letters = word.strip_prefix('-')?.chars();
        loop {
            let letter = letters.next()?;
            let has_letter = |(_, short): &&(&str, Option<char>)| *short == Some(letter);
            let (name, _) = WITH_VALUE.iter().chain(&SWITCHES).find(has_letter)?;

            let rest = letters.as_str();
            if rest.is_empty() {
                return Some((name, None));
            }
            // The rest of the word is a value, as in `-d=false` and `-cstack.yml`.
            if rest.starts_with('=') || WITH_VALUE.iter().any(|(it, _)| it == name) {
                return Some((name, Some(rest.trim_prefix('='))));
            }
            self.options.push((name, "true"));
        }
    }

    /// Returns the stack files that `--compose-file` names.
    pub fn files(&self) -> Vec<&'w str> {
        let values = self.options.iter().filter(|(name, _)| *name == "--compose-file");
        values.flat_map(|(_, value)| value.split(',')).collect()
    }

    /// Returns the stack files that a command without `--compose-file` is meant to deploy, as with `-f stack.yml`.
    pub fn meant_files(&self) -> Vec<&'w str> {
        self.stray_values
            .iter()
            .chain(&self.stray_files)
            .copied()
            .filter(|it| is_yaml(it))
            .collect()
    }

    /// Returns the words that can be the name of the stack. A valid command has one.
    pub fn names(&self) -> &[&'w str] {
        // In `--verbose shop`, the unknown option has no value.
        match &self.stray_values[..] {
            [.., last] if self.names.is_empty() && !last.contains('.') => {
                std::slice::from_ref(last)
            }
            _ => &self.names,
        }
    }

    /// Returns the last value of the option with this long name.
    pub fn value(&self, option: &str) -> Option<&'w str> {
        self.options.iter().rev().find(|(name, _)| *name == option).map(|(_, value)| *value)
    }

    /// Returns whether the switch with this long name is on, if it is given. An unknown value can be true.
    pub fn switch(&self, option: &str) -> Option<bool> {
        self.value(option).map(|it| boolean(it).unwrap_or(true))
    }

    /// Returns why Docker certainly refuses the command. Only words that pass `is_known` can prove that, because any
    /// other might be empty, or hold options.
    ///
    /// For example, `docker stack deploy -c stack.yml shop extra` has two names. With `$FLAGS` in the place
    /// of `extra`, it may be valid.
    pub fn refusal(&self, is_known: fn(&str) -> bool) -> Option<CommandRefusal> {
        // Such a command asks for the usage text, and is not judged as a deploy.
        if self.value("--help").is_some() {
            return None;
        }
        if let Some(mistake) = self.mistakes.iter().find(|it| it.word().is_some_and(is_known)) {
            return Some(mistake.clone());
        }

        let has_invalid_value = |(name, value): &&(&str, &str)| match *name {
            "--resolve-image" => !matches!(*value, "always" | "changed" | "never"),
            name => SWITCHES.iter().any(|(it, _)| *it == name) && boolean(value).is_none(),
        };
        // An empty value is usually a variable that another path through the script sets.
        let mut known_options =
            self.options.iter().filter(|(_, it)| is_known(it) && !it.is_empty());
        if let Some((name, _)) = known_options.find(has_invalid_value) {
            return Some(CommandRefusal::InvalidValue(name));
        }

        // After a doubtful mistake in the options, it is unclear which words are operands.
        if !self.mistakes.is_empty() {
            return None;
        }
        // An unknown operand might end in `-c`, which would make the next word its value.
        let mut operands = self.names.iter().chain(&self.stray_files);
        if !operands.all(|it| is_known(it)) {
            return None;
        }

        // Docker takes exactly one operand, the stack's name.
        match (&self.stray_files[..], &self.names[..]) {
            ([file, ..], _) => Some(CommandRefusal::FileWithoutOption((*file).to_owned())),
            (_, [_, second, ..]) => Some(CommandRefusal::SecondName((*second).to_owned())),
            (_, [_]) => None,
            // An unknown value of `-c` might expand to several words, and so supply the stack's name too.
            (_, []) => self.files().into_iter().all(is_known).then_some(CommandRefusal::NoName),
        }
    }
}

/// Parses the value of a switch as Go does.
fn boolean(value: &str) -> Option<bool> {
    match value {
        "1" | "t" | "T" | "true" | "True" | "TRUE" => Some(true),
        "0" | "f" | "F" | "false" | "False" | "FALSE" => Some(false),
        _ => None,
    }
}

/// Whether a path has the extension of a YAML file.
pub fn is_yaml(word: &str) -> bool {
    matches!(word.rsplit_once('.'), Some((_, "yml" | "yaml")))
}

#[cfg(test)]
mod tests {
    use super::{CommandRefusal, DeployArguments};

    #[test]
    fn refuses_what_the_docker_cli_refuses() {
        let unknown = |option: &str| Some(CommandRefusal::UnknownOption(option.to_owned()));
        for (line, expected) in [
            ("-c a.yml shop", None),
            ("-qc a.yml --orchestrator swarm -d=false -- shop", None),
            ("$FLAGS a.yml shop", None),
            ("--env-file live.env -c a.yml shop", unknown("--env-file")),
            ("-f a.yml shop", unknown("-f")),
            ("-c a.yml -with-registry-auth shop", unknown("-with-registry-auth")),
            ("-c a.yml shop blog", Some(CommandRefusal::SecondName("blog".to_owned()))),
            ("-c a.yml b.yml shop", Some(CommandRefusal::FileWithoutOption("b.yml".to_owned()))),
            ("-c a.yml --detach false shop", Some(CommandRefusal::SeparateValue("--detach"))),
            ("-c a.yml --prune=yes shop", Some(CommandRefusal::InvalidValue("--prune"))),
            (
                "-c a.yml shop --resolve-image",
                Some(CommandRefusal::MissingValue("--resolve-image")),
            ),
        ] {
            let arguments = DeployArguments::read(line.split(' '));
            assert_eq!(arguments.refusal(|it| !it.contains('$')), expected, "{line}");
            assert!(arguments.names().contains(&"shop"), "{line}");
        }
    }
}
