//! Terraform: the commands of its provisioners, with the values of its variables.

use std::collections::BTreeMap;

use crate::project::path;
use crate::project::script::{Script, code, read_script};
use crate::project::script_facts::ScriptFacts;
use crate::project::world::World;

pub(super) fn find_deploys(world: &World, script: &Script, facts: &mut ScriptFacts) {
    let folder = path::folder(&script.path);
    let mut values = BTreeMap::new();
    for file in &world.tree.files {
        let is_near = path::folder(file) == folder;
        if is_near && matches!(file.rsplit_once('.'), Some((_, "tf" | "tfvars"))) {
            read(&read_script(world.tree, file).unwrap_or_default(), &mut values);
        }
    }
    let mut text = script.text.replace("${path.module}", &path::rooted(folder));
    text = text.replace("${path.root}", &path::rooted(folder));
    for (name, value) in &values {
        for kind in ["var", "local"] {
            let reference = format!("${{{kind}.{name}}}");
            if facts.budget.spend(text.len() / 16) && text.contains(&reference) {
                text = facts.budget.replace(&text, &reference, value);
            }
        }
    }
    code::find_deploys(world, &Script { text, ..script.clone() }, facts);
}

/// Adds the assignments `name = "value"` and the defaults of `variable` blocks to `values`.
fn read(text: &str, values: &mut BTreeMap<String, String>) {
    let mut variable = None;
    for line in text.lines().map(str::trim) {
        if let Some(rest) = line.strip_prefix("variable ") {
            variable = rest.split('"').nth(1).map(str::to_owned);
        }
        let Some((name, value)) = line.split_once('=') else { continue };
        let name = name.split(' ').rfind(|it| !it.is_empty() && *it != "{").unwrap_or_default();
        let Some(value) = value.split('"').nth(1).filter(|it| !it.contains('$')) else { continue };
        match (&variable, name) {
            (Some(variable), "default") => {
                values.entry(variable.clone()).or_insert_with(|| value.to_owned());
            }
            _ => {
                values.insert(name.to_owned(), value.to_owned());
            }
        }
    }
}
