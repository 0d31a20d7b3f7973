//! Reads scripts, translates their dialects, and searches them for signs of a deploy.

use std::sync::LazyLock;

use memchr::memmem;
use swarm_plan_core::source::decode_lossy;

use crate::repository::discovery::base::script_format::{ScriptFile, ScriptFormat};
use crate::repository::discovery::base::tree::Tree;
use crate::repository::discovery::reading::{batch, powershell};

/// The maximum size of a script in bytes.
pub(crate) const MAX_SCRIPT: usize = 1 << 20;

/// The start of each script that `diff --script` writes.
pub const RELEASE_SCRIPT_START: &str = "#!/bin/sh\n# Written by `swarm-plan diff --script`.";

/// What a value of `uses` starts with if it names a path of the same repository.
pub(crate) const OWN_REPOSITORY: [&str; 2] = ["./", "$/"];

/// How far the options of one command can be from each other, in bytes.
const COMMAND_LENGTH: usize = 400;

/// The language of a script.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Dialect {
    #[default]
    Posix,
    PowerShell,
    Batch,
}

impl Dialect {
    /// Returns the dialect for a file extension, the name of a shell, or the language of a code block.
    pub(crate) fn from_name(name: &str) -> Self {
        match name.to_ascii_lowercase().as_str() {
            "ps1" | "pwsh" | "powershell" => Self::PowerShell,
            "bat" | "cmd" | "batch" => Self::Batch,
            _ => Self::Posix,
        }
    }

    /// Translates a script into the POSIX shell. Each command stays on its line.
    pub(crate) fn translate(self, script: String) -> String {
        match self {
            Self::Posix => script,
            Self::PowerShell => powershell::translate(&script),
            Self::Batch => batch::translate(&script),
        }
    }
}

/// Whether a script is a workflow that may call a reusable workflow or an action of its own repository.
pub(crate) fn may_call_workflow(ScriptFile { kind, text, .. }: &ScriptFile) -> bool {
    *kind == ScriptFormat::Yaml
        && text.contains("uses:")
        && OWN_REPOSITORY.iter().any(|it| text.contains(it))
}

/// Returns the text of a script or an env file, or `None` if it is binary or cannot be read.
pub(crate) fn read_script(tree: &Tree, path: &str) -> Option<String> {
    decode_script(path, &tree.bytes(path)?)
}

/// Returns the text of the script at `path`, which has this `content`, or `None` if it is binary.
///
/// The text has no byte order mark, and its lines end in LF. PowerShell and batch files are translated
/// into the POSIX shell.
pub(super) fn decode_script(path: &str, content: &[u8]) -> Option<String> {
    let mut text = decode_lossy(content);
    // Invalid bytes alone can be a comment in Latin-1, which a shell doesn't mind.
    let is_binary = text.contains('\0') && text.contains(char::REPLACEMENT_CHARACTER);
    if is_binary {
        return None;
    }
    if text.contains('\r') {
        text = text.replace("\r\n", "\n").replace('\r', "\n");
    }

    // A script that `swarm-plan diff --script` has written has the steps of one release. It says nothing about how the
    // stack is usually deployed, so its commands are ignored.
    if text.starts_with(RELEASE_SCRIPT_START) {
        text.clear();
    }

    let extension = path.rsplit_once('.').map_or("", |(_, extension)| extension);
    Some(Dialect::from_name(extension).translate(text))
}

/// Returns whether `text` contains `stack deploy`, possibly written as a list of words, or the `diff --script` that
/// replaces it.
pub fn mentions_deploy(text: &str) -> bool {
    (mentions_docker_deploy(text) || mentions_release_command(text))
        && !text.starts_with(RELEASE_SCRIPT_START)
}

/// Whether a text seems to have `swarm-plan diff` with `--script` and a stack file.
fn mentions_release_command(text: &str) -> bool {
    static OPTION: LazyLock<memmem::Finder> = LazyLock::new(|| memmem::Finder::new("--script"));

    let bytes = text.as_bytes();
    OPTION.find_iter(bytes).any(|at| {
        let around =
            &bytes[at.saturating_sub(COMMAND_LENGTH)..bytes.len().min(at + COMMAND_LENGTH)];
        let has = |word: &str| memmem::find(around, word.as_bytes()).is_some();
        has("swarm-plan") && (has(" -c") || has("--compose-file"))
    })
}

fn mentions_docker_deploy(text: &str) -> bool {
    // Each line of a long script is searched, so the searchers are built once.
    static WORDS: LazyLock<[memmem::Finder; 2]> =
        LazyLock::new(|| ["stack", "docker deploy"].map(memmem::Finder::new));

    let bytes = text.as_bytes();
    let after = |at: usize| {
        let rest = &bytes[at.min(bytes.len())..];
        let gap = rest.iter().take(24).take_while(|it| !it.is_ascii_alphanumeric()).count();
        gap > 0 && (rest[gap..].starts_with(b"deploy") || rest[gap..].starts_with(b"up"))
    };
    WORDS[0].find_iter(bytes).any(|at| after(at + 5)) || WORDS[1].find(bytes).is_some()
}

/// Whether a text has a command that builds or pushes an image, or creates a secret, a config, a network or a volume.
pub(crate) fn mentions_build(text: &str) -> bool {
    const DOCKER: &str = "docker ";
    let starts = memchr::memmem::find_iter(text.as_bytes(), DOCKER);
    let mut commands = starts.map(|at| &text[at + DOCKER.len()..]);
    commands.any(|command| {
        let command = command.trim_start_matches("image ");
        ["build", "config create", "network create", "push", "secret create", "volume create"]
            .iter()
            .any(|word| command.starts_with(word))
    })
}
