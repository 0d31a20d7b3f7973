//! What the programs, actions and modules of Ansible in a deploy do with the files that they get.
//!
//! Only a whole name counts. A program that is not listed may change each file that it gets.

use std::sync::LazyLock;

use rustc_hash::FxHashMap;

use crate::repository::discovery::base::path;

/// What a program does in a deploy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProgramAction {
    /// It leaves the content of its files as it is. What it prints is not known.
    Reads,
    /// It prints the lines of its input, at most in another order.
    Passes,
    /// It prints some of the lines of its input.
    Selects,
    /// It prints its input in another encoding, which Docker does not notice.
    Recodes,
    /// It copies its files to its last argument. These options take a value.
    Copies(&'static [&'static str]),
    /// It prints its input as its script changes it, or edits its files with `-i`.
    Edits,
    /// Like `Edits`, but it can also compute new names and values from its files.
    Queries,
    /// It prints its input with the variables replaced.
    Renders,
    /// It fills in the marks of a template.
    FillsMarks,
    /// It runs a command with variables from outside the repository.
    ProvidesVariables,
    /// It runs a command with the variables of env files, by default those of `.env`.
    LoadsEnvFiles,
    /// It turns its arguments into variables.
    Exports,
    /// It runs a command with the words of its input, or prints them.
    SplitsWords,
    /// It runs the tool that its arguments name.
    RunsTool,
    /// It runs its arguments as a script on another machine.
    RunsRemotely,
    /// It takes its commands from the first of these files that exists.
    RunsTargets(&'static [&'static str]),
    /// It runs code, which can do anything with its files.
    Interprets,
    /// It is Docker's client, or Compose.
    Docker,
    Unknown,
}

/// Programs that do the same.
struct Row {
    /// In lowercase, separated by spaces. `OWNER/*` stands for all actions of an owner.
    names: &'static str,
    action: ProgramAction,
    /// Whether they end at once, unlike `sleep` or a build.
    is_instant: bool,
}

const fn row(action: ProgramAction, names: &'static str) -> Row {
    Row { names, action, is_instant: false }
}

const fn instant(action: ProgramAction, names: &'static str) -> Row {
    Row { names, action, is_instant: true }
}

const PROGRAMS: &[Row] = &[
    instant(ProgramAction::Reads, ": [ [[ test"),
    row(
        ProgramAction::Reads,
        "cd chgrp chmod chown cmp curl cut diff du echo file find git gzip jq less ls md5sum mkdir \
         printf pushd read rg rm sftp sha1sum sha256sum shasum sleep slurp ssh-add ssh-agent ssh-copy-id \
         ssh-keygen ssh-keyscan stat tar touch trap type wc wget zip",
    ),
    // They move files between machines, or manage the host.
    row(ProgramAction::Reads, "aws az gcloud gsutil journalctl rclone s3cmd service systemctl"),
    // Checkers, and formatters, which keep the meaning.
    row(
        ProgramAction::Reads,
        "actionlint ansible-lint check-jsonschema checkov conftest dclint eslint gitleaks hadolint \
         kics markdownlint prettier pylint ruff semgrep shellcheck swarm-plan trivy yamlfmt yamllint",
    ),
    // The usual functions of a library of scripts, and the commands of PowerShell.
    row(
        ProgramAction::Reads,
        "copy copy-item error info join-path log log_error log_info log_warn resolve-path split-path \
         test-path warn write-error write-host",
    ),
    // Actions of GitHub.
    row(
        ProgramAction::Reads,
        "actions/* docker/* appleboy/scp-action appleboy/ssh-action aquasecurity/trivy-action \
         bridgecrewio/checkov-action burnett01/rsync-deployments cross-the-world/scp-pipeline \
         cross-the-world/ssh-scp-ssh-pipelines dorny/paths-filter easingthemes/ssh-deploy \
         garygrossgarten/github-action-scp garygrossgarten/github-action-ssh hadolint/hadolint-action \
         ibiqlik/action-yamllint karancode/yamllint-github-action shimataro/ssh-key-action \
         tj-actions/changed-files webfactory/ssh-agent wlixcc/sftp-deploy-action",
    ),
    instant(ProgramAction::Passes, "cat sponge tee"),
    row(ProgramAction::Passes, "sort tac uniq"),
    instant(ProgramAction::Selects, "grep"),
    row(ProgramAction::Selects, "egrep head tail"),
    row(ProgramAction::Recodes, "base64 dos2unix tr"),
    instant(ProgramAction::Copies(&[]), "cp"),
    row(ProgramAction::Copies(&[]), "ln mv"),
    row(ProgramAction::Copies(&["-m", "-o", "-g"]), "install"),
    row(ProgramAction::Copies(&["-P", "-i", "-o", "-F", "-J", "-S", "-c", "-l"]), "scp"),
    row(
        ProgramAction::Copies(&[
            "-e",
            "--rsh",
            "-f",
            "--filter",
            "--exclude",
            "--exclude-from",
            "--include",
            "--chmod",
            "--chown",
            "--rsync-path",
            "--port",
            "--timeout",
        ]),
        "rsync",
    ),
    instant(ProgramAction::Edits, "sed"),
    row(ProgramAction::Edits, "awk"),
    row(ProgramAction::Queries, "yq"),
    instant(ProgramAction::Renders, "envsubst"),
    row(ProgramAction::FillsMarks, "template"),
    row(
        ProgramAction::ProvidesVariables,
        "aws-vault berglas chamber direnv doppler envconsul infisical op sops summon teller vault",
    ),
    row(ProgramAction::LoadsEnvFiles, "dotenv dotenvx env-cmd godotenv"),
    row(ProgramAction::Exports, ". declare env eval export include local source"),
    row(ProgramAction::SplitsWords, "xargs"),
    row(ProgramAction::RunsTool, "bunx npx pipx pnpm poetry uv uvx yarn"),
    row(ProgramAction::RunsRemotely, "ssh"),
    row(ProgramAction::RunsTargets(&["GNUmakefile", "makefile", "Makefile"]), "make"),
    row(ProgramAction::RunsTargets(&["justfile", "Justfile", ".justfile"]), "just"),
    row(
        ProgramAction::RunsTargets(&[
            "Taskfile.yml",
            "taskfile.yml",
            "Taskfile.yaml",
            "taskfile.yaml",
        ]),
        "task",
    ),
    row(ProgramAction::RunsTargets(&["package.json"]), "npm"),
    row(ProgramAction::Interprets, "node nodejs perl python python2 python3 ruby"),
    row(ProgramAction::Docker, "docker docker.exe docker-compose"),
];

/// Subcommands with which any tool only checks its files, unless an option [asks it to write](asks_to_write).
const CHECKING: [&str; 5] = ["check", "lint", "scan", "validate", "verify"];

fn find(name: &str) -> Option<&'static Row> {
    static BY_NAME: LazyLock<FxHashMap<&str, &Row>> = LazyLock::new(|| {
        PROGRAMS.iter().flat_map(|row| row.names.split(' ').map(move |name| (name, row))).collect()
    });
    if name.as_bytes().iter().any(u8::is_ascii_uppercase) {
        return find(&name.to_ascii_lowercase());
    }

    let row = BY_NAME.get(name).or_else(|| match name.split_once('/')? {
        // Our own action can have any owner.
        (_, own @ "swarm-plan") => BY_NAME.get(own),
        (owner, _) => BY_NAME.get(format!("{owner}/*").as_str()),
    });
    row.copied()
}

impl ProgramAction {
    /// Looks up a program without its directory, or an action without its version.
    pub fn of(name: &str) -> Self {
        find(name).map_or(Self::Unknown, |it| it.action)
    }

    /// Returns the names of the files from which the program can take its commands.
    pub fn command_files(self) -> &'static [&'static str] {
        if let Self::RunsTargets(files) = self { files } else { &[] }
    }
}

/// Whether a task runner reads a file of this name by default, as `make` reads `Makefile`.
pub(crate) fn is_command_file(name: &str) -> bool {
    PROGRAMS.iter().any(|it| it.action.command_files().contains(&name))
}

/// Whether a program ends at once, unlike `sleep` or a build.
pub(crate) fn is_instant(program: &str) -> bool {
    find(program).is_some_and(|it| it.is_instant)
}

/// Returns the names of the programs that replace the variables of a file.
pub(crate) fn renderers() -> impl Iterator<Item = &'static str> {
    PROGRAMS
        .iter()
        .filter(|it| it.action == ProgramAction::Renders)
        .flat_map(|it| it.names.split(' '))
}

/// Whether a text has the name of one of the [`renderers`].
pub(crate) fn mentions_renderer(text: &str) -> bool {
    static NAMES: LazyLock<Vec<&str>> = LazyLock::new(|| renderers().collect());
    NAMES.iter().any(|it| text.contains(it))
}

/// Whether a program is known only to read, copy or check the files among its arguments.
pub fn only_reads(program: &str, arguments: &[impl AsRef<str>]) -> bool {
    let mut words = arguments.iter().map(AsRef::as_ref);
    let first = words.clone().next().unwrap_or_default();

    match ProgramAction::of(program) {
        ProgramAction::Reads
        | ProgramAction::Passes
        | ProgramAction::Selects
        | ProgramAction::Recodes
        | ProgramAction::Copies(_)
        | ProgramAction::RunsRemotely => true,
        // A container can edit the files that `docker run` mounts into it.
        ProgramAction::Docker => first != "run",
        // Assume that a subcommand such as `lint` changes nothing, unless an option such as `--fix` is given.
        _ if CHECKING.contains(&first) => !asks_to_write(arguments),
        // These can start another tool, which then decides: the `prettier` of `pnpm dlx prettier@3`, or the `yamllint`
        // of `python -m yamllint`.
        ProgramAction::RunsTool | ProgramAction::Interprets | ProgramAction::SplitsWords => {
            let tool =
                words.find(|it| !it.starts_with('-') && !matches!(*it, "run" | "exec" | "dlx"));
            let tool = tool.and_then(|it| path::name(it).split('@').next());
            tool.is_some_and(|it| ProgramAction::of(it) == ProgramAction::Reads)
        }
        _ => false,
    }
}

/// Whether an option tells a tool to change the files that it gets.
pub(crate) fn asks_to_write(arguments: &[impl AsRef<str>]) -> bool {
    arguments.iter().any(|it| matches!(it.as_ref(), "--fix" | "--in-place" | "--write"))
}

/// Whether a program is a script or an interpreter, which can do anything with its files.
pub(crate) fn is_own_program(program: &str) -> bool {
    program.contains('.')
        || program == "awk"
        || ProgramAction::of(program) == ProgramAction::Interprets
}

/// Whether a program only tests a condition, and prints nothing.
pub(crate) fn is_test(program: &str) -> bool {
    matches!(program, "[" | "[[" | "test")
}
