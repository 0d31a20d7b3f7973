//! Joins the reports of stacks that share a file, so that a change in that file is printed once.

use indexmap::{IndexMap, IndexSet};

use crate::output::changes::answer::{Answer, Entry, Row};
use crate::output::text::{column, few};

/// Whether two reports have enough in common to be printed as one.
pub(super) fn overlap(one: &Answer, other: &Answer) -> bool {
    let has_same_row = || one.rows().any(|row| other.rows().any(|it| is_same_change(row, it)));
    let has_same_finding = || {
        one.findings
            .iter()
            .any(|own| other.findings.iter().any(|it| it.copies.in_file == own.copies.in_file))
    };
    one.halt.is_empty() == other.halt.is_empty() && (has_same_row() || has_same_finding())
}

/// Whether two rows are about the same object of the files, and have a changed line in common.
fn is_same_change(one: &Row, other: &Row) -> bool {
    let is_common = |own: &Entry| {
        other.fields.iter().any(|it| (&it.name, &it.place) == (&own.name, &own.place))
    };
    (one.word, &one.key, &one.place) == (other.word, &other.key, &other.place)
        && (one.fields.is_empty() && other.fields.is_empty() || one.fields.iter().any(is_common))
}

/// Returns one report for several stacks. What only some of them have is marked with their names.
pub(super) fn join<'a>(first: &'a Answer, others: &[&'a Answer]) -> Answer {
    let has_one_name = others.iter().all(|it| it.name == first.name);
    let label =
        |it: &'a Answer| it.qualifier.as_deref().filter(|_| has_one_name).unwrap_or(&it.stack);
    let all: Vec<(&str, &Answer)> =
        [first].into_iter().chain(others.iter().copied()).map(|it| (label(it), it)).collect();
    let halts = distinct(all.iter().map(|(stack, it)| (*stack, [&it.halt])), |it| *it);
    let findings = all.iter().map(|(stack, it)| (*stack, &it.findings));
    let findings = distinct(findings, |it| (it.is_new, &it.copies.in_file));
    let findings = findings.into_iter().map(|(finding, stacks)| {
        let mut finding = finding.clone();
        finding.message.extend(stacks.map(|it| format!(" (in {it})")));
        finding
    });
    let mut answer = Answer {
        changes: rows(&all, |it| &it.changes),
        possible: rows(&all, |it| &it.possible),
        ahead: rows(&all, |it| &it.ahead),
        halt: halts.into_iter().map(labeled).collect::<Vec<_>>().join(" "),
        routes: all.iter().flat_map(|it| &it.1.routes).cloned().collect(),
        findings: findings.collect(),
        unread: all.iter().flat_map(|it| &it.1.unread).cloned().collect(),
        left: all.iter().flat_map(|it| &it.1.left).cloned().collect(),
        remark: first.remark.filter(|_| others.iter().all(|it| it.remark == first.remark)),
        ..first.clone()
    };
    for (object, names) in others.iter().flat_map(|it| &it.unchanged) {
        for name in names {
            answer.add_unchanged(*object, name);
        }
    }
    answer
}

/// Returns each distinct item of the stacks once, with the names of its stacks unless all have it.
fn distinct<'a, T: Copy, K: std::hash::Hash + Eq>(
    stacks: impl ExactSizeIterator<Item = (&'a str, impl IntoIterator<Item = T>)>,
    key: impl Fn(&T) -> K,
) -> Vec<(T, Option<String>)> {
    let total = stacks.len();
    let mut found: IndexMap<K, (T, Vec<&str>)> = IndexMap::new();
    for (stack, items) in stacks {
        for item in items {
            found.entry(key(&item)).or_insert_with(|| (item, Vec::new())).1.push(stack);
        }
    }
    let named = |(item, names): (T, Vec<&str>)| (item, (names.len() < total).then(|| few(&names)));
    found.into_values().map(named).collect()
}

fn labeled((text, stacks): (&String, Option<String>)) -> String {
    stacks.map_or_else(|| text.clone(), |it| format!("In {it}: {text}"))
}

/// Joins the rows of one section of the reports.
fn rows(answers: &[(&str, &Answer)], section: fn(&Answer) -> &[Row]) -> Vec<Row> {
    let mut by_key: IndexMap<&str, Vec<Vec<(&str, &Row)>>> = IndexMap::new();
    for (stack, answer) in answers {
        for row in section(answer) {
            let groups = by_key.entry(&row.key).or_default();
            match groups.iter_mut().find(|it| is_same_change(it[0].1, row)) {
                Some(group) => group.push((stack, row)),
                None => groups.push(vec![(stack, row)]),
            }
        }
    }
    by_key.into_values().flatten().map(|it| row(&it, answers)).collect()
}

/// Joins the rows of one object. Stacks in which the effect differs get a line of their own.
fn row(group: &[(&str, &Row)], answers: &[(&str, &Answer)]) -> Row {
    let mut effects: IndexMap<&str, (IndexSet<&str>, Vec<&str>)> = IndexMap::new();
    for (stack, row) in group {
        let (names, stacks) = effects.entry(&row.text).or_default();
        names.insert(&row.name);
        stacks.push(stack);
    }
    // Objects of deploys with the same name have equal names too.
    let has_namesakes = answers.iter().any(|it| it.1.qualifier.is_some());
    let mut effects = effects.into_iter().map(|(text, (names, stacks))| {
        let only_in = (has_namesakes && stacks.len() < answers.len())
            .then(|| format!(" (in {})", few(&stacks)));
        (column(&Vec::from_iter(names)), format!("{text}{}", only_in.unwrap_or_default()))
    });
    let (name, text) = effects.next().unwrap_or_default();
    let fields = distinct(group.iter().map(|(stack, row)| (*stack, &row.fields)), |it| *it);
    let field = |(entry, stacks): (&Entry, Option<String>)| {
        let mut entry = entry.clone();
        entry.text.extend(stacks.map(|it| format!(" (in {it})")));
        entry
    };
    let notes = distinct(group.iter().map(|(stack, row)| (*stack, &row.notes)), |it| *it);
    Row {
        name,
        text,
        others: effects.collect(),
        fields: fields.into_iter().map(field).collect(),
        notes: notes.into_iter().map(labeled).collect(),
        ..group[0].1.clone()
    }
}
