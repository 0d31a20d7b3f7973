//! Classifies a file as a script, an application file, or a file that might contain settings.

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::script_format::{ScriptFormat, detect_script_format};

/// The extensions of source code and media. Such files go into an image, and do not set variables for a deploy.
const APPLICATION_EXTENSIONS: &str = "c cc cjs cpp cs css dart ex exs gif go h html ico ipynb java jpeg jpg \
    js jsx kt lock mjs pdf php png po py rb rs scala scss snap sql svelte svg swift ts tsx vue webp woff2";

/// Whether a file belongs to an application or its image, as `app.js`, `Dockerfile` and `package-lock.json` do.
pub(super) fn is_application_file(file: &str) -> bool {
    let extension = file.rsplit('.').next();
    let is_source_or_media = detect_script_format(file).is_none()
        && APPLICATION_EXTENSIONS.split(' ').any(|it| Some(it) == extension);
    // This matches both `Dockerfile` and `web.dockerfile`.
    let is_dockerfile = || path::name(file).contains("ockerfile");
    let is_lock_file = || ["-lock.json", "-lock.yaml"].iter().any(|it| file.ends_with(it));
    is_source_or_media || is_dockerfile() || is_lock_file()
}

/// Whether a file has commands, and not only settings, judging by its path `file` and its content `text`.
pub(super) fn is_script(file: &str, text: &str) -> bool {
    const COMMAND_KEYS: [&str; 8] =
        ["script:", "steps:", "jobs:", "tasks:", "cmds:", "command:", "shell:", "docker_stack:"];
    // A line without a space, such as `TAG=1`, cannot be a command with arguments.
    let is_setting_or_comment =
        |line: &str| line.starts_with("export ") || line.starts_with('#') || !line.contains(' ');

    match detect_script_format(file) {
        Some(ScriptFormat::Make | ScriptFormat::Just) => true,
        Some(ScriptFormat::Shell) => {
            // Most names without an extension are taken for `Shell`, such as `deploy` but also `REPLICAS`.
            let has_extension = path::name(file).contains('.');
            let is_certainly_shell = has_extension || text.starts_with("#!");
            // An `env.sh` with only lines such as `export TAG=1` is a settings file.
            is_certainly_shell && !text.lines().all(is_setting_or_comment)
        }
        Some(ScriptFormat::Yaml) => {
            // A Compose file can also have `command:`.
            let is_compose_file = text.contains("services:\n");
            let has_commands = !is_compose_file && COMMAND_KEYS.iter().any(|it| text.contains(it));
            // As in `.github/workflows/deploy.yml` and `.gitlab-ci.yml`.
            let is_pipeline = file.starts_with(".git");
            let is_ansible_task = file.contains("roles/") && file.contains("/tasks/");
            has_commands || is_pipeline || is_ansible_task
        }
        // `Code` covers programs such as `deploy.py`, but also data files such as `package.json`.
        Some(ScriptFormat::Code) => {
            !matches!(file.rsplit('.').next(), Some("toml" | "json" | "xml"))
        }
        Some(ScriptFormat::Terraform | ScriptFormat::Document | ScriptFormat::Data) | None => false,
    }
}
