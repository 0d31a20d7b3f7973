//! The variables and command-line arguments of a container, as one list of names and values.

use swarm_plan_core::private::StoredHash;
use swarm_plan_core::source::ValueLocation;
use swarm_plan_core::stack::Service;

use crate::behavior::execution::command_words;

/// A value that the program in a container gets.
#[derive(Clone, Debug)]
pub struct ProgramSetting {
    /// The variable, or the option with its dashes. Empty for a positional argument.
    pub name: String,
    pub value: String,
    pub place: ValueLocation,
    pub is_from_env_file: bool,
}

impl ProgramSetting {
    /// Returns the variables of a service, followed by the arguments of its commands.
    pub fn all(service: &Service) -> Vec<Self> {
        let variables = service.environment.iter().map(|variable| Self {
            name: variable.name.value.clone(),
            // A variable without a value gets it from the shell that deploys.
            value: variable.value.as_ref().map_or("${…}", |value| value.as_str()).to_owned(),
            place: variable.value.as_ref().map_or(variable.place, |value| value.place),
            is_from_env_file: variable.env_file.is_some(),
        });
        let mut settings: Vec<_> = variables.collect();

        // `--port=80` and `--port 80` both give the name `--port`. `option` is the previous word if that is an option
        // without `=`, which is assumed to take a value. Any other word is positional, and has no name.
        let mut option = "";
        for word in &command_words(service) {
            let (name, value) = match word.split_once('=') {
                Some(pair) if word.starts_with('-') => pair,
                None if word.starts_with('-') => {
                    option = word;
                    continue;
                }
                _ => (option, word.as_str()),
            };
            settings.push(Self {
                name: name.to_owned(),
                value: value.to_owned(),
                place: word.place,
                is_from_env_file: false,
            });
            option = "";
        }
        settings
    }

    /// Whether the value needs neither the deploy nor a shell to fill it in. A snapshot has hashes for some values.
    pub fn is_known(&self) -> bool {
        !self.place.is_unset()
            && !["$", "{{"].iter().any(|it| self.value.contains(it))
            && !StoredHash::occurs_in(self.value.as_ref())
    }

    /// Whether the value is one absolute path.
    pub fn is_path(&self) -> bool {
        self.value.starts_with('/') && !self.value.contains([' ', ':', ',', '*', '\n'])
    }

    pub fn is_argument(&self) -> bool {
        self.name.is_empty() || self.name.starts_with('-')
    }
}

/// Whether the name of a variable suggests a directory, as `PGDATA` and `UPLOAD_DIR` do.
pub fn may_name_path(name: &str) -> bool {
    ["DATA", "DIR", "DIRECTORY", "FOLDER", "HOME", "PATH", "ROOT"]
        .iter()
        .any(|it| name.ends_with(it))
}

/// Splits a name into words in upper case, so that `--http-port` and `HTTP_PORT` give the same.
pub fn name_words(name: &str) -> Vec<String> {
    let words = name.split(|it: char| !it.is_ascii_alphanumeric());
    words.filter(|it| !it.is_empty()).map(str::to_ascii_uppercase).collect()
}
