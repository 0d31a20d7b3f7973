//! Searches the text of scripts, pipelines and playbooks for a file, whether or not their commands can be followed.

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::purpose::is_test;
use crate::repository::discovery::base::script_format::{ScriptFormat, detect_script_format};
use crate::repository::discovery::base::tree::Tree;
use crate::repository::discovery::reading::script_text::read_script;
use crate::repository::discovery::reading::settings::NAME;
use crate::repository::discovery::reading::stack_file::StackFile;

impl Tree<'_> {
    /// Whether code that might deploy names a `file`, as a Terraform module does with `path = "shop.yml"`. The file
    /// need not exist. This reads all scripts again, so ask only about a few files.
    pub fn is_named_by_deploy_code(&self, file: &str) -> bool {
        let name = path::name(file);
        // A script that says `stack.yml` may mean another file of that name, so `can_mean` chooses among all of them.
        let mut namesakes: Vec<_> =
            self.files.iter().map(String::as_str).filter(|it| path::name(it) == name).collect();
        namesakes.push(file);

        let names_file = |script: &String| {
            let text = read_script(self, script).filter(|it| it.contains(name));
            // Stack files have paths too, but only of what they mount or extend.
            let code = text.filter(|content| {
                !StackFile::read(content).is_some_and(|summary| summary.has_services)
            });
            code.is_some_and(|code| {
                // Join continued lines, so that `may_lead_to_deploy` can drop a whole `docker compose … up` command.
                let code = code.replace("\\\n", " ");
                let words = code.lines().filter(|it| may_lead_to_deploy(it)).flat_map(words);
                let mut paths = words.filter(|it| path::name(it) == name);
                paths.any(|written| can_mean(script, written, file, &namesakes))
            })
        };
        self.files.iter().filter(|it| may_be_deploy_code(it)).any(names_file)
    }
}

/// Whether a file is a script, a pipeline or the configuration of a tool, other than a test or a linter.
fn may_be_deploy_code(file: &str) -> bool {
    /// The formats of deploy code that discovery doesn't read.
    const OTHER_FORMATS: [&str; 6] = ["hcl", "j2", "nix", "service", "tftpl", "tfvars"];
    /// Parts of the names of files that list paths for another purpose.
    const NO_DEPLOYS: [&str; 6] = [NAME, ".env", ".gitattributes", "ignore", "lint", "pre-commit"];

    let name = path::name(file);
    let is_code = match detect_script_format(file) {
        Some(format) => format != ScriptFormat::Document,
        // Many tools have a hidden file without an extension.
        None => name
            .rsplit_once('.')
            .is_some_and(|(stem, ending)| stem.is_empty() || OTHER_FORMATS.contains(&ending)),
    };
    is_code && !NO_DEPLOYS.iter().any(|it| name.contains(it)) && !is_test(file)
}

/// Whether a line is neither a comment, nor a command such as `docker compose -f dev.yml up`.
fn may_lead_to_deploy(line: &str) -> bool {
    let runs_compose = ["docker compose ", "docker-compose "].iter().any(|it| line.contains(it))
        && !line.contains(" config");
    let is_comment = ["#", "// "].iter().any(|it| line.trim_start().starts_with(it));
    !runs_compose && !is_comment
}

/// Splits a line of any language into words that can be paths.
pub(crate) fn words(line: &str) -> impl Iterator<Item = &str> {
    let all = line.split(|it: char| it.is_whitespace() || "\"'`()[]{}<>=,;:|&".contains(it));
    // `${FILE:-stack.yml}` has the path after a dash.
    all.map(|it| it.trim_start_matches('-')).filter(|it| !it.is_empty())
}

/// Whether a path that is `written` in a `script` can mean `file`, rather than another of its `namesakes`.
fn can_mean(script: &str, written: &str, file: &str, namesakes: &[&str]) -> bool {
    let folders = path::ancestors(path::folder(script));
    let mut exact = folders.iter().map(|it| path::join(it, written));
    if let Some(meant) = exact.find(|it| namesakes.contains(&it.as_str())) {
        return meant == file;
    }

    let shared = path::shared_ending(written, file);
    namesakes.iter().all(|it| path::shared_ending(written, it) <= shared)
}
