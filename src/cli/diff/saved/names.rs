//! Keeps the stack names under which an earlier release saved its changes.

use std::collections::BTreeSet;
use std::path::Path;

use serde_json::Value;
use swarm_plan_core::source::read_json;

use crate::cli::diff::pair::{Old, Pair};
use crate::deploy;
use crate::repository::disk::stack_name;

/// Names each unnamed stack after its directory, if the saved changes at `path` do.
///
/// Earlier releases inferred the name `stacks` for `stacks/monitoring.yml`. The name is part of
/// every service name, so the changes that they saved would never match under today's name.
pub(in crate::cli::diff) fn use_saved_names(path: &Path, pairs: &mut [Pair]) {
    let Some(saved) = saved_names(path) else { return };
    for pair in pairs {
        let old = match &mut pair.old {
            Old::Revision { deploy, .. } => deploy.as_deref_mut(),
            _ => None,
        };
        for deploy in pair.new.iter_mut().chain(old) {
            if deploy.name.is_none() && !saved.contains(&deploy.stack_name()) {
                let directory_name = deploy.directory().ok().map(|it| stack_name(&it));
                deploy.name = directory_name.filter(|it| saved.contains(it));
            }
        }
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
