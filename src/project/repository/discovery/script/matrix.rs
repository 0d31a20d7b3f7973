//! The rows of a GitHub matrix and the items of an Ansible loop.

use std::collections::BTreeMap;

use swarm_plan_core::limit::{ExceededLimits, Limit};
use swarm_plan_core::yaml::Node;

use crate::repository::discovery::base::placeholder;
use crate::repository::discovery::base::yaml_nodes::entries;
use crate::repository::discovery::script::scalar;
use crate::repository::discovery::script::scope::replace_template_expressions;

/// The values of one turn, by names such as `matrix.target.host`.
pub(super) type Values = BTreeMap<String, String>;

/// One turn of a matrix or a loop.
#[derive(Clone, Debug, Default)]
pub(super) struct MatrixRow {
    pub(super) values: Values,
    /// The names and values that tell it from the other rows of a matrix.
    pub(super) branches: Vec<(String, String)>,
}

impl MatrixRow {
    /// Whether the row is known to have all these values.
    fn has_all(&self, values: &Values) -> bool {
        values.iter().all(|(name, value)| {
            placeholder::is_known(value) && self.values.get(name) == Some(value)
        })
    }

    /// Whether these values would replace none of the row's own.
    fn agrees_with(&self, values: &Values) -> bool {
        values.iter().all(|(name, value)| self.values.get(name).is_none_or(|it| it == value))
    }
}

/// Returns the scalars in a value of a CI matrix or a loop, by the names that expressions use for them. For the `name`
/// `matrix.target` and the `node` `{host: a}`, that is `a` as `matrix.target.host`. A list has an unknown value.
pub(super) fn flatten(name: &str, node: &Node) -> Values {
    /// Limits the work for a huge mapping.
    const MAX_KEYS: usize = 64;

    match node.as_map() {
        Some(map) => map
            .entries
            .iter()
            .take(MAX_KEYS)
            .flat_map(|it| flatten(&format!("{name}.{}", it.key.text), &it.node))
            .collect(),
        None => [(
            spelling(name),
            scalar(node).map_or_else(placeholder::unknown, |it| replace_template_expressions(&it)),
        )]
        .into(),
    }
}

/// Returns the name under which a value is kept. The keys of a matrix have any letter case.
pub(super) fn spelling(name: &str) -> String {
    let is_of_matrix = name.get(..7).is_some_and(|it| it.eq_ignore_ascii_case("matrix."));
    if is_of_matrix { name.to_lowercase() } else { name.to_owned() }
}

/// Returns the first scalar of a node, by which people know a row.
fn title(node: &Node) -> String {
    entries(Some(node))
        .first()
        .map_or_else(|| scalar(node).unwrap_or_default(), |it| title(&it.node))
}

/// Returns the rows of a matrix after its `exclude` and `include`. A key whose list is computed has no value.
pub(super) fn rows(matrix: &Node, exceeded_limits: &ExceededLimits) -> Vec<MatrixRow> {
    let mut rows = combinations(matrix, exceeded_limits);

    for excluded in items(matrix, "exclude", exceeded_limits).map(|it| flatten("matrix", it)) {
        rows.retain(|row| !row.has_all(&excluded));
    }

    let has_computed_axis = entries(Some(matrix)).iter().any(|it| it.node.as_list().is_none());
    if !has_computed_axis {
        include(matrix, &mut rows, exceeded_limits);
    }
    rows
}

/// Returns the items of one list of a matrix.
fn items<'n>(
    matrix: &'n Node,
    key: &str,
    exceeded_limits: &ExceededLimits,
) -> impl Iterator<Item = &'n Node> + use<'n> {
    exceeded_limits
        .take(Limit::MatrixRows, matrix.get(key).and_then(Node::as_list).unwrap_or_default())
}

/// Returns a row for each combination of the values on the axes of a GitHub matrix. For example,
/// `{stack: [web, db], stage: [test, prod]}` has four. `include` and `exclude` are left to the caller.
fn combinations(matrix: &Node, exceeded_limits: &ExceededLimits) -> Vec<MatrixRow> {
    /// Limits the work for a huge matrix.
    const MAX_AXES: usize = 16;

    let axes = entries(Some(matrix))
        .iter()
        .filter(|it| !matches!(it.key.text.as_str(), "include" | "exclude"));
    // A matrix with only `include` has just the rows of that list, and no empty row besides.
    if axes.clone().next().is_none() {
        return Vec::new();
    }

    let mut rows = vec![MatrixRow::default()];
    // An axis that is no list is computed, as with `${{ fromJSON(…) }}`, so its value stays unknown.
    for axis in axes.filter(|it| it.node.as_list().is_some()).take(MAX_AXES) {
        let name = format!("matrix.{}", axis.key.text);
        let pairs = rows.iter().flat_map(|row| {
            items(matrix, &axis.key.text, exceeded_limits).map(move |it| (row, it))
        });
        let longer = exceeded_limits.take(Limit::MatrixRows, pairs).map(|(row, node)| {
            let mut row = row.clone();
            row.values.extend(flatten(&name, node));
            // This tells the row from the others, like the branch of a condition.
            row.branches.push((name.clone(), title(node)));
            row
        });
        rows = longer.collect();
    }
    rows
}

/// Applies the `include` of a GitHub matrix to its `rows`.
///
/// GitHub adds the values of an entry to each row in which they overwrite no value of an axis. For example,
/// `{stack: web, host: a}` adds `host` to the rows for `web`. An entry that fits no row becomes a new one.
fn include(matrix: &Node, rows: &mut Vec<MatrixRow>, exceeded_limits: &ExceededLimits) {
    // An entry may overwrite what an earlier one has added, so it is compared with the original rows.
    let originals = rows.clone();
    for node in items(matrix, "include", exceeded_limits) {
        let values = flatten("matrix", node);
        let mut is_used = false;
        for (row, original) in rows.iter_mut().zip(&originals) {
            if original.agrees_with(&values) {
                row.values.extend(values.clone());
                is_used = true;
            }
        }

        if !is_used {
            // `branches` tells a row from the others. A new row uses the first key of its entry for that.
            let key = entries(Some(node)).first().map_or("", |it| it.key.text.as_str());
            rows.push(MatrixRow { values, branches: vec![(format!("matrix.{key}"), title(node))] });
        }
    }
}
