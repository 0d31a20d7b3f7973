//! Tells whether it is known what a command does to a stack file.

use crate::repository::discovery::base::placeholder;
use crate::repository::discovery::interpreting::programs::ProgramAction;
use crate::repository::discovery::interpreting::script_facts::RunMoment;
use crate::repository::discovery::shell::{ScriptPath, substitutions};

/// A command that gets a file or a directory, and may change it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct UnknownStep {
    pub program: String,
    pub file: ScriptPath,
    pub moment: RunMoment,
}

/// Returns whether we know what the filter command `words` does to a stack file: nothing, or it replaces variables or
/// text that we can identify, such as the `__TAG__` in `sed s/__TAG__/1/`. Such text is called a *mark*.
///
/// A filter that is not understood could change anything, which makes errors in the file uncertain.
pub(crate) fn is_understood(words: &[String]) -> bool {
    let Some((program, arguments)) = words.split_first() else { return true };
    let mut scripts = editing_scripts(arguments);

    match ProgramAction::of(program) {
        // `envsubst` and Ansible's `template` fill in variables and marks. `base64` and `ssh` are taken to pass the
        // content on.
        ProgramAction::Renders
        | ProgramAction::FillsMarks
        | ProgramAction::Recodes
        | ProgramAction::RunsRemotely => true,
        // A download or an upload keeps the content. `cut` and `jq` print something else than they read.
        ProgramAction::Reads => {
            !matches!(program.as_str(), "cut" | "jq" | "rg" | "echo" | "printf")
        }
        // This arm is needed for `s/{{DOMAIN}}/x/` in a CI file. There, the whole pattern has become an unknown value,
        // which the last arm rejects.
        ProgramAction::Edits if only_replaces_marks(words) => true,
        _ => {
            // Otherwise, it must be `sed` or `perl` with at least one substitution, and no pattern that we can't read.
            // `substitutions` ignores other commands, such as `/debug/d`, so each script is tested too: it must start
            // with `s`, be a path such as `./stack.yml`, or have a substitution after an address.
            substitutions(program, arguments).is_some()
                && scripts.all(|script| {
                    script.starts_with(['s', '.'])
                        || substitutions(program, std::slice::from_ref(script)).is_some()
                })
        }
    }
}

/// Whether the command `words` is a `sed` with at least one script, each of which replaces just a word or a mark.
pub(crate) fn only_replaces_marks(words: &[String]) -> bool {
    let Some((program, arguments)) = words.split_first() else { return false };
    let mut scripts = editing_scripts(arguments).peekable();
    program == "sed" && scripts.peek().is_some() && scripts.all(|it| replaces_marks(it))
}

/// Returns the arguments that look like editing commands. Paths such as `./stack.yml` pass this test too.
fn editing_scripts(arguments: &[String]) -> impl Iterator<Item = &String> {
    arguments.iter().filter(|it| !it.starts_with('-') && it.contains(['/', ' ', '|']))
}

/// Whether a script of `sed` has only `s` commands whose pattern is a word or a mark. In a pipeline, a mark such as
/// `{{DOMAIN}}` looks like a variable.
fn replaces_marks(script: &str) -> bool {
    script.split([';', '\n']).map(str::trim).filter(|it| !it.is_empty()).all(|command| {
        let mut rest = command.chars();
        let (Some('s'), Some(delimiter)) = (rest.next(), rest.next()) else { return false };
        let pattern = rest.as_str().split(delimiter).next().unwrap_or_default();
        let is_mark =
            matches!(placeholder::parts(pattern)[..], [placeholder::StringPart::Variable(..)]);
        delimiter.is_ascii_punctuation()
            && (is_mark || pattern.chars().all(|it| it.is_alphanumeric() || it == '_'))
    })
}
