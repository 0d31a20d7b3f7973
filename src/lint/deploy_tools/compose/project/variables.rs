//! The variables of a project's env files. Each included project has its own, but a stack has one set.

use std::collections::BTreeMap;
use std::rc::Rc;

use swarm_plan_core::source::{SourceId, Sources, Span};
use swarm_plan_core::yaml::{Node, Value};

use crate::deploy_tools::compose::project::{ComposeProject, InvalidProject, RenamedVariable};
use crate::deploy_tools::compose::template::{self, ComposeVariables};
use crate::deploy_tools::env_file::{self, EnvAssignment, MAX_VALUE};
use crate::deploy_tools::tree;

/// Returns the variables of an env file. Fails at the first line that Compose refuses.
pub(in crate::deploy_tools::compose) fn assignments(
    sources: &Sources,
    source: SourceId,
) -> Result<Vec<EnvAssignment>, InvalidProject> {
    let file = env_file::parse(&sources.get(source).text);
    match file.given_up.first() {
        Some(it) => {
            Err(InvalidProject::at(Span::new(source, it.range.start, it.range.start), it.reason))
        }
        None => Ok(file.assignments),
    }
}

/// Adds the assignments of the env file `source` to `variables`, as Compose reads them. A value can refer to earlier
/// variables. A name for which `is_set` holds keeps its value. Fails at the first line that Compose refuses.
///
/// `is_open` means that the deploy may add variables that we cannot see. In `URL=${HOST}/api` without a known `HOST`,
/// the reference then stays, instead of becoming empty.
pub(in crate::deploy_tools::compose) fn assign(
    sources: &Sources,
    source: SourceId,
    variables: &mut ComposeVariables,
    is_set: &dyn Fn(&str) -> bool,
    is_open: bool,
) -> Result<(), InvalidProject> {
    for EnvAssignment { name, range, text, .. } in assignments(sources, source)? {
        // A bare `NAME` assigns nothing.
        let Some(text) = text else { continue };
        let parts = template::parse(&text).unwrap_or_default();
        // A variable with a default, as in `${HOST:-db}`, has a value either way.
        let is_lacking = |part: &template::InterpolationPart| match part {
            template::InterpolationPart::Variable(it) => {
                !it.operator.ends_with('-') && !variables.contains_key(it.name)
            }
            template::InterpolationPart::Text(_) => false,
        };

        let value = if is_open && parts.iter().any(is_lacking) {
            template::inline(&parts, &ComposeVariables::new(), variables)
        } else {
            checked_value(&text, Span::new(source, range.start, range.end), variables)?
        };
        if !is_set(&name) {
            variables.insert(name, value);
        }
    }
    Ok(())
}

/// Replaces the `${…}` in a `text` with the `variables`, as Compose does. An error, such as for `${TOKEN:?}` without a
/// value, points at `span`.
pub(in crate::deploy_tools::compose) fn checked_value(
    text: &str,
    span: Span,
    variables: &ComposeVariables,
) -> Result<String, InvalidProject> {
    let parts = template::parse(text).ok_or_else(|| {
        InvalidProject::at(span, "this value has an invalid `${…}`; write `$$` for a dollar sign")
    })?;
    // Check the size first: repeated lines such as `A=$A$A` in an env file grow exponentially.
    let sizes = template::names(&parts).into_iter().filter_map(|it| variables.get(it));
    if sizes.map(String::len).sum::<usize>() > MAX_VALUE {
        return Err(InvalidProject::at(span, "the variables make this value too long"));
    }
    template::evaluate(&parts, variables).map_err(|name| {
        InvalidProject::at(
            span,
            format!("the required variable `{name}` has no value; set it in `.env`"),
        )
    })
}

/// Makes one set of the variables that the documents use. `scopes` has those of each document, and `outer`
/// those of the command. A variable whose name has another value elsewhere gets a number, as in `TAG_2`.
///
/// Two included projects can each set `TAG` in their own `.env`, but a stack has only one value for each name.
pub(super) fn join(
    project: &mut ComposeProject,
    outer: &ComposeVariables,
    scopes: &[Rc<ComposeVariables>],
) {
    let used: Vec<_> =
        project.documents.iter_mut().map(|(_, document)| uses(&mut document.root)).collect();

    // `values` has the names that are taken. One that a file uses while it is unset there is taken with `None`: it must
    // stay unset, so another project's variable of that name is renamed.
    let mut values: BTreeMap<String, Option<&String>> =
        outer.iter().map(|(name, value)| (name.clone(), Some(value))).collect();
    for (used, scope) in used.iter().zip(scopes) {
        let unset = used.keys().filter(|it| !scope.contains_key(*it));
        values.extend(unset.map(|it| (it.clone(), None)));
    }

    for ((used, scope), (_, document)) in used.iter().zip(scopes).zip(&mut project.documents) {
        let mut new_names = ComposeVariables::new();
        // The variables of the command apply to all documents, so they keep their names.
        for (old, span) in used.iter().filter(|(name, _)| !outer.contains_key(*name)) {
            let Some(value) = scope.get(old) else { continue };
            let new = claim_name(old, value, &mut values);

            project.variables.insert(new.clone(), value.clone());
            if new != *old {
                new_names.insert(old.clone(), new.clone());
                project.renamed.push(RenamedVariable { span: *span, old: old.clone(), new });
            }
        }
        if !new_names.is_empty() {
            rename(&mut document.root, &new_names, &project.variables);
        }
    }
}

/// Returns the first of `NAME`, `NAME_2` and so on that has this value or is free, and takes it.
fn claim_name<'v>(
    name: &str,
    value: &'v String,
    values: &mut BTreeMap<String, Option<&'v String>>,
) -> String {
    let mut claimed = name.to_owned();
    let mut number = 1;
    while *values.entry(claimed.clone()).or_insert(Some(value)) != Some(value) {
        number += 1;
        claimed = format!("{name}_{number}");
    }
    claimed
}

/// Returns the variables that a file uses, each with its first place.
fn uses(root: &mut Node) -> BTreeMap<String, Span> {
    let mut found = BTreeMap::new();
    tree::for_each_scalar(root, &mut |node| {
        for name in template::names_in(node.as_text().unwrap_or_default()) {
            found.entry(name.to_owned()).or_insert(node.span());
        }
    });
    for (name, span) in passed_names(root) {
        found.entry(name).or_insert(span);
    }
    found
}

/// Returns the variables whose values an `environment` takes by their name alone, with their places.
pub(in crate::deploy_tools::compose) fn passed_names(root: &mut Node) -> Vec<(String, Span)> {
    let mut found = Vec::new();
    for_each_passed(root, &mut |name, span| {
        found.push((name.to_owned(), span));
        None
    });
    found
}

/// Visits what [`passed_names`] returns. `visit` may return another variable to take the value from.
fn for_each_passed(root: &mut Node, visit: &mut dyn FnMut(&str, Span) -> Option<String>) {
    let objects = tree::entries_mut(root).iter_mut().flat_map(|it| tree::entries_mut(&mut it.node));
    for node in objects.filter_map(|it| tree::get_mut(&mut it.node, &["environment"])) {
        visit_environment(node, visit);
    }
}

/// Calls `visit` for each variable that an `environment` key passes on by its bare name, as in `- TAG` or `TAG:`.
///
/// Such a use has no `$`, but must follow when the variable is renamed. If `visit` returns the new name `TAG_2`, the
/// item becomes `TAG=${TAG_2}`.
fn visit_environment(node: &mut Node, visit: &mut dyn FnMut(&str, Span) -> Option<String>) {
    let span = node.span();
    match &mut node.value {
        // A secret or config with `environment: NAME` takes its content from that variable.
        Value::Text(name) => {
            if let Some(new) = visit(name, span) {
                tree::set_text(node, new);
            }
        }
        Value::List(items) => {
            for item in items {
                let Some(name) = item.as_text().filter(|it| template::is_name(it)) else {
                    continue;
                };
                let Some(new) = visit(name, item.span()) else { continue };
                let text = format!("{name}=${{{new}}}");
                tree::set_text(item, text);
            }
        }
        Value::Map(map) => {
            for entry in map.entries.iter_mut().filter(|it| it.node.is_null()) {
                let Some(new) = visit(&entry.key.text, entry.key.span) else { continue };
                tree::set_text(&mut entry.node, format!("${{{new}}}"));
            }
        }
        _ => {}
    }
}

/// Gives variables the new `names`, whose values are in `variables`.
fn rename(root: &mut Node, names: &ComposeVariables, variables: &ComposeVariables) {
    let texts = names.iter().map(|(old, new)| (old.clone(), format!("${{{new}}}"))).collect();
    tree::for_each_scalar(root, &mut |node| {
        let parts = node.as_text().and_then(template::parse).unwrap_or_default();
        if template::names(&parts).iter().any(|it| names.contains_key(*it)) {
            let text = template::inline(&parts, &texts, variables);
            tree::set_text(node, text);
        }
    });
    for_each_passed(root, &mut |name, _| names.get(name).cloned());
}
