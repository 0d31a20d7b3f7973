//! Decides from a file's name whether and how discovery reads it.

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::purpose::is_vendored;

/// The format in which a file is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScriptFormat {
    /// Any YAML file, such as a stack, a CI workflow or a playbook.
    Yaml,
    Shell,
    Make,
    Just,
    Terraform,
    /// Documentation, such as a README.
    Document,
    /// A program in another language, `package.json` included.
    Code,
    /// TOML or JSON that may configure a deploy tool.
    Data,
}

/// Words in a program's file name that suggest that it deploys.
const DEPLOYS: [&str; 12] = [
    "deploy",
    "swarm",
    "stack",
    "fabfile",
    "tasks",
    "release",
    "publish",
    "provision",
    "infra",
    "docker",
    "update",
    "rollout",
];

/// The endings of programs and build files in other languages.
const CODE: [&str; 18] = [
    "py",
    "js",
    "mjs",
    "cjs",
    "ts",
    "rb",
    "php",
    "pl",
    "go",
    "groovy",
    "toml",
    "exs",
    "rake",
    "jenkinsfile",
    "xml",
    "kts",
    "gradle",
    "cs",
];

/// Whether a file that a command names can have commands of its own.
pub fn is_program(path: &str) -> bool {
    matches!(
        detect_script_format(path::name(path)),
        Some(ScriptFormat::Shell | ScriptFormat::Make | ScriptFormat::Just)
    ) || path.rsplit_once('.').is_some_and(|(_, ending)| CODE.contains(&ending))
}

/// Returns the format of a file, or `None` if discovery does not need to read it.
pub(crate) fn detect_script_format(path: &str) -> Option<ScriptFormat> {
    let name = path::name(path);
    let (stem, ending) = match name.rsplit_once('.') {
        Some(("", _)) | None => (name, ""),
        Some(it) => it,
    };

    let kind = match ending.to_ascii_lowercase().as_str() {
        // It is often the largest YAML file of a repository.
        "yaml" if stem == "pnpm-lock" => return None,
        "yml" | "yaml" => ScriptFormat::Yaml,
        // The Jinja template of a YAML file, such as `stack.yml.j2`.
        "j2" | "jinja" | "jinja2"
            if matches!(
                stem.rsplit('.').next(),
                Some("yml" | "yaml" | "stack" | "docker-stack" | "docker-compose" | "compose")
            ) =>
        {
            ScriptFormat::Yaml
        }
        "sh" | "bash" | "zsh" | "ksh" | "fish" | "ps1" | "bat" | "cmd" => ScriptFormat::Shell,
        "mk" | "make" => ScriptFormat::Make,
        "just" => ScriptFormat::Just,
        "tf" => ScriptFormat::Terraform,
        // The commands in a changelog may be outdated.
        "md" | "mdx" | "markdown" | "rst" | "adoc" | "org" if !is_history(stem) => {
            ScriptFormat::Document
        }
        "json" if name == "package.json" || name == "composer.json" => ScriptFormat::Code,
        _ if is_jenkinsfile(name) => ScriptFormat::Code,
        // A program is read only if its name or directory suggests a deploy, as in `scripts/release.py`.
        ending if CODE.contains(&ending) && may_deploy(path, name) => ScriptFormat::Code,
        // These can be the configuration of a deploy tool, such as Komodo or Portainer.
        "toml" => ScriptFormat::Data,
        "json" if path.contains("template") || path.contains("portainer") => ScriptFormat::Data,
        "" => match name.to_ascii_lowercase().as_str() {
            "makefile" | "gnumakefile" => ScriptFormat::Make,
            "justfile" | ".justfile" => ScriptFormat::Just,
            "readme" => ScriptFormat::Document,
            "rakefile" | "earthfile" | "capfile" | "procfile" => ScriptFormat::Code,
            "license" | "licence" | "dockerfile" | "copying" | "notice" | "authors"
            | "codeowners" | "changelog" | "version" | "vagrantfile" | "gemfile" | "pipfile"
            | "caddyfile" => return None,
            it if it.starts_with('.') => return None,
            // Any other file without an extension may be a script, such as `bin/deploy`.
            _ => ScriptFormat::Shell,
        },
        _ => return None,
    };

    // Of other projects' code, only the stack files matter.
    let is_stack_file = kind == ScriptFormat::Yaml
        && ["compose", "stack", "swarm"].iter().any(|it| name.contains(it));
    (is_stack_file || !is_vendored(path)).then_some(kind)
}

/// Whether a name is that of a Jenkins pipeline, such as `Jenkinsfile`, `Jenkinsfile.prod` or `prod.Jenkinsfile`.
fn is_jenkinsfile(name: &str) -> bool {
    const COPIES: [&str; 8] =
        ["backup", "bak", "disabled", "example", "old", "orig", "sample", "swp"];

    let has = |wanted: &str| name.split(['.', '-', '_']).any(|it| it.eq_ignore_ascii_case(wanted));
    has("jenkinsfile") && !COPIES.into_iter().any(has)
}

/// Returns whether a document is a changelog or similar, whose commands may be outdated.
fn is_history(stem: &str) -> bool {
    matches!(
        stem.to_ascii_lowercase().as_str(),
        "changelog" | "changes" | "history" | "news" | "license"
    )
}

/// Whether a program is worth searching for deploy commands, because its file `name` or a directory in its `path`
/// suggests so, as in `deploy.py` or `scripts/run.py`.
fn may_deploy(path: &str, name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    let is_tool = |directory: &str| {
        matches!(
            directory,
            "scripts"
                | "script"
                | "bin"
                | "deploy"
                | "deployment"
                | "ci"
                | "ops"
                | "tools"
                | "infra"
                | "hack"
                | ".ci"
        )
    };

    DEPLOYS.iter().any(|it| name.contains(it)) || path::folder(path).split('/').any(is_tool)
}

/// A file that can contain deploys.
#[derive(Clone, Debug, PartialEq)]
pub struct ScriptFile {
    pub path: String,
    pub kind: ScriptFormat,
    pub text: String,
}

/// Returns the word with which a shell script or a Makefile is called.
pub(crate) fn command_name(path: &str) -> &str {
    if detect_script_format(path) == Some(ScriptFormat::Make) { "make" } else { path::name(path) }
}
