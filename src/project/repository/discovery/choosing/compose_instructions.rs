//! Finds the files that a document or a comment tells its reader to start with Compose.

use std::collections::BTreeSet;

use swarm_plan_lint::deploy_tools::compose::DEFAULT_FILES;

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::script_format::{ScriptFile, ScriptFormat};
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::shell::options;

/// Returns the stack files that a document, or their own leading comment, tells the reader to start with
/// `docker compose up`. Such a file is probably not meant for Swarm.
///
/// `no_deploy_command` means that no deploy was found in the repository. A text that also mentions a swarm then does
/// not count, since people may deploy the same file by hand.
pub(crate) fn started_with_compose(
    world: &DiscoveryFiles,
    scripts: &[&ScriptFile],
    no_deploy_command: bool,
) -> BTreeSet<String> {
    let may_instruct_compose = |text: &str| {
        text.contains("compose ")
            && !(no_deploy_command && text.to_ascii_lowercase().contains("swarm"))
    };

    let documents = scripts
        .iter()
        .filter(|it| it.kind == ScriptFormat::Document && may_instruct_compose(&it.text));
    let mut found: BTreeSet<_> =
        documents.flat_map(|it| started_by(world, &it.path, &it.text)).collect();

    #[expect(clippy::iter_over_hash_type, reason = "the result is sorted")]
    for (file, text) in &world.stack_texts {
        let lines = text.split_inclusive('\n');
        // The header is the comments, blank lines and `---` at the start of the file.
        let header: String =
            lines.take_while(|it| it.starts_with(['#', '-', '\r', '\n'])).collect();
        if may_instruct_compose(&header) && started_by(world, file, &header).contains(file) {
            found.insert(file.clone());
        }
    }
    found
}

/// Returns the stack files that the `docker compose up` commands in `text` start. `document` is the path of the file
/// that has the text.
///
/// This is a rough scan of prose and code alike. It follows `cd`, and looks for a file there, then next to the
/// document, and then at the root.
fn started_by(world: &DiscoveryFiles, document: &str, text: &str) -> Vec<String> {
    let document_folder = path::folder(document);
    let mut folder = document_folder.to_owned();
    let mut found = Vec::new();

    for command in text.split(['\n', '`', ';', '&']) {
        if let Some(entered) = command.trim().trim_start_matches("$ ").strip_prefix("cd ") {
            folder = folder_after_cd(world, document_folder, entered);
        }

        let Some((_, arguments)) = command.split_once("compose ") else { continue };
        let words: Vec<String> = arguments.split_whitespace().map(str::to_owned).collect();
        let Some(up_index) = words.iter().position(|it| it == "up") else { continue };

        let existing = |name: &str| {
            let mut paths =
                [&folder, document_folder, ""].into_iter().map(|it| path::join(it, name));
            paths.find(|it| world.stack_files.contains_key(it))
        };
        let named_files = options(&words[..up_index], &["-f", "--file"]);
        if named_files.is_empty() {
            // Prefer a default file in the current directory.
            let defaults = DEFAULT_FILES.into_iter().filter_map(existing);
            found.extend(defaults.min_by_key(|it| path::folder(it) != folder));
        } else {
            found.extend(named_files.iter().filter_map(|it| existing(it)));
        }
    }
    found
}

/// Returns the directory that `cd entered` means in a document, or else that of the document.
fn folder_after_cd(world: &DiscoveryFiles, document_folder: &str, entered: &str) -> String {
    // After `git clone`, the path starts with the name of the repository.
    let inside = entered.split_once('/').map_or("", |(_, inside)| inside);
    let candidates = [
        path::join(document_folder, entered),
        path::join("", entered),
        path::join(document_folder, inside),
    ];
    candidates
        .into_iter()
        .find(|it| world.has_folder(it))
        .unwrap_or_else(|| document_folder.to_owned())
}
