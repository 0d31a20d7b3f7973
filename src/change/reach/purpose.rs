//! Tells scripts and the content of images from the files that can have settings.

use crate::repository::discovery::kind::{Kind, kind};
use crate::repository::discovery::path;

/// The endings of source code and media. An image contains them, and a name in them is no variable of a deploy.
const CONTENT: &str = "c cc cjs cpp cs css dart ex exs gif go h html ico ipynb java jpeg jpg js jsx kt lock \
    mjs pdf php png po py rb rs scala scss snap sql svelte svg swift ts tsx vue webp woff2";

/// Whether a file is a part of an application or of its image.
pub(super) fn is_content(file: &str) -> bool {
    let ending = file.rsplit('.').next();
    kind(file).is_none() && CONTENT.split(' ').any(|it| Some(it) == ending)
        || path::name(file).contains("ockerfile")
        || ["-lock.json", "-lock.yaml"].iter().any(|it| file.ends_with(it))
}

/// Whether a file has commands, and not only settings.
pub(super) fn is_script(file: &str, text: &str) -> bool {
    const KEYS: [&str; 8] =
        ["script:", "steps:", "jobs:", "tasks:", "cmds:", "command:", "shell:", "docker_stack:"];
    let only_sets =
        |line: &str| line.starts_with("export ") || line.starts_with('#') || !line.contains(' ');

    match kind(file) {
        Some(Kind::Make | Kind::Just) => true,
        Some(Kind::Shell) => {
            (path::name(file).contains('.') || text.starts_with("#!"))
                && !text.lines().all(only_sets)
        }
        Some(Kind::Yaml) => {
            !text.contains("services:\n") && KEYS.iter().any(|it| text.contains(it))
                || file.starts_with(".git")
                || file.contains("roles/") && file.contains("/tasks/")
        }
        Some(Kind::Code) => !matches!(file.rsplit('.').next(), Some("toml" | "json" | "xml")),
        Some(Kind::Terraform | Kind::Document | Kind::Data) | None => false,
    }
}
