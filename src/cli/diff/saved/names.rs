//! Keeps the stack names under which an earlier release saved its changes.

use std::collections::BTreeSet;
use std::path::Path;

use serde_json::Value;
use swarm_plan_core::source::read_json;

use crate::cli::diff::pair::{OldSideSource, StackPair};
use crate::deploy::{self, StackDeploy};
use crate::repository::disk::stack_name;

/// Names each unnamed stack after its directory, if the saved changes at `path` do.
///
/// Earlier releases inferred the name `stacks` for `stacks/monitoring.yml`. The name is part of
/// every service name, so the changes that they saved would never match under today's name.
pub(in crate::cli::diff) fn use_saved_names(path: &Path, pairs: &mut [StackPair]) {
    let Some(saved) = saved_names(path) else { return };
    for pair in pairs {
        let is_unnamed =
            |it: &StackDeploy| it.source.name.is_none() && !saved.contains(&it.stack_name());
        let Some(new) = pair.new.as_mut().filter(|it| is_unnamed(it)) else { continue };
        let directory_name = new.directory().ok().map(|it| stack_name(&it));
        let Some(name) = directory_name.filter(|it| saved.contains(it)) else { continue };

        if let OldSideSource::Revision { deploy: Some(old), .. } = &mut pair.old {
            **old = old.clone().with_name(name.clone());
        }
        *new = new.clone().with_name(name);
    }
}

/// Returns the names of the stacks in saved changes, or `None` if the file is invalid. The
/// comparison reports that later.
fn saved_names(path: &Path) -> Option<BTreeSet<String>> {
    // A pipe can be read only once, and the comparison needs its content.
    let text = path.is_file().then(|| deploy::read_text(path))?.ok()?;
    let saved: Value = read_json(&text).ok()?;
    let several = saved["stacks"].as_array().into_iter().flatten().map(|it| &it["name"]);
    Some(several.chain([&saved["stack"]]).filter_map(Value::as_str).map(str::to_owned).collect())
}
