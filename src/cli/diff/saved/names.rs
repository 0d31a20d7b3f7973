//! Keeps the stack names under which an earlier release saved its changes.

use std::collections::BTreeSet;

use serde_json::Value;
use swarm_plan_project::deploy::StackDeploy;
use swarm_plan_project::repository::disk::stack_name;

use crate::cli::diff::pair::{OldSideSource, StackPair};
use crate::cli::diff::saved::SavedChanges;

impl SavedChanges {
    /// Names each unnamed stack after its directory, if the saved changes do.
    ///
    /// Earlier releases inferred the name `stacks` for `stacks/monitoring.yml`. The name is part of
    /// every service name, so the changes that they saved would never match under today's name.
    pub(in crate::cli::diff) fn restore_names(&self, pairs: &mut [StackPair]) {
        let saved = self.stack_names();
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

    fn stack_names(&self) -> BTreeSet<String> {
        let saved = &self.document;
        let several = saved["stacks"].as_array().into_iter().flatten().map(|it| &it["name"]);
        several.chain([&saved["stack"]]).filter_map(Value::as_str).map(str::to_owned).collect()
    }
}
