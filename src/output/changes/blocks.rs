//! Groups the rows of one or more stacks under headings: one for each service, and one for a widely shared edit.

use indexmap::{IndexMap, IndexSet};
use rustc_hash::FxHashSet;

use crate::output::changes::advice::Advice;
use crate::output::changes::answer::{Content, Reached, Row};
use crate::output::changes::edit::Edit;
use crate::output::changes::place::Places;
use crate::output::signs::Sign;
use crate::output::text::few;
use crate::rules::advice::dependents::Affected;

/// The number of services from which an edit that reaches them all gets a heading of its own.
const LEAST_SHARED: usize = 3;

/// The edits that reach the same objects.
pub(super) struct Block<'a> {
    pub reached: Reached,
    /// At least one, the worst first.
    pub targets: Vec<Target<'a>>,
    pub edits: Vec<(&'a Edit, Places<'a>)>,
    pub notes: Vec<String>,
    pub fixes: Vec<&'a Advice>,
}

/// The objects on which a deploy has the same effect.
pub(super) struct Target<'a> {
    pub sign: Sign,
    pub word: &'static str,
    pub names: Vec<&'a str>,
    pub effect: String,
    pub place: Places<'a>,
}

/// The rows of a block, by their indexes, and the copies of each of its edits.
type Group<'a> = (Vec<usize>, Vec<Vec<&'a Edit>>);

/// Returns the blocks of the rows that are shown, in the order of the deploys. Those that Docker refuses come last.
pub(super) fn of<'a>(stacks: &[&'a Content], is_shown: fn(&Row) -> bool) -> Vec<Block<'a>> {
    let mentions = stacks.iter().flat_map(|stack| {
        let qualifier = stack.qualifier.as_deref().filter(|_| stacks.len() > 1);
        stack.rows.iter().filter(move |it| is_shown(it)).map(move |row| Mention {
            row,
            qualifier,
            has_row: true,
        })
    });
    let mentions: Vec<_> = mentions.collect();
    let mut groups = groups(&mentions);
    groups.sort_by_cached_key(|(indexes, _)| {
        let rows = || indexes.iter().map(|it| mentions[*it].row);
        let stops = rows().any(|it| it.sign == Sign::Fails && it.reached == Reached::Yes);
        (rows().map(|it| it.reached).min(), stops, indexes[0], std::cmp::Reverse(indexes.len()))
    });

    // A row is in the block that it shares with the fewest others.
    let mut homes = vec![(usize::MAX, 0); mentions.len()];
    for (at, (indexes, _)) in groups.iter().enumerate() {
        for index in indexes {
            homes[*index] = homes[*index].min((indexes.len(), at));
        }
    }

    let mut blocks = Vec::new();
    let mut fixes = FxHashSet::default();
    for (at, (indexes, edits)) in groups.into_iter().enumerate() {
        let mention = |index: &usize| Mention {
            has_row: homes[*index] == (indexes.len(), at),
            ..mentions[*index]
        };
        let own: Vec<_> = indexes.iter().map(mention).collect();
        let reached = own.iter().map(|it| it.row.reached).min().unwrap_or(Reached::Yes);
        blocks.push(Block {
            reached,
            targets: targets(&own, reached).into_iter().chain(others(&own, &mentions)).collect(),
            edits: with_places(&edits),
            notes: notes(&own, &edits),
            fixes: own
                .iter()
                .filter(|it| it.has_row)
                .flat_map(|it| &it.row.fix)
                .filter(|it| fixes.insert(*it))
                .collect(),
        });
    }
    blocks
}

/// A row as a block names it.
#[derive(Clone, Copy)]
struct Mention<'a> {
    row: &'a Row,
    /// What tells its deploy from others with the same name.
    qualifier: Option<&'a str>,
    /// Whether this is the one block that shows its effect.
    has_row: bool,
}

fn groups<'a>(mentions: &[Mention<'a>]) -> Vec<Group<'a>> {
    let mut copies: IndexMap<_, (Vec<usize>, Vec<&Edit>)> = IndexMap::new();
    let mut unedited: IndexMap<_, Vec<usize>> = IndexMap::new();
    for (index, Mention { row, .. }) in mentions.iter().enumerate() {
        if row.edits.is_empty() {
            unedited.entry((row.reached, row.word, &row.notes)).or_default().push(index);
        }
        for edit in &row.edits {
            let (indexes, edits) = copies.entry(edit.key()).or_default();
            indexes.extend((indexes.last() != Some(&index)).then_some(index));
            edits.push(edit);
        }
    }
    let mut shared: IndexMap<Vec<usize>, Vec<Vec<&Edit>>> = IndexMap::new();
    let mut keys = FxHashSet::default();
    for (key, (indexes, edits)) in copies {
        let names: FxHashSet<_> = indexes.iter().map(|it| &mentions[*it].row.name).collect();
        if names.len() >= LEAST_SHARED {
            keys.insert(key);
            shared.entry(indexes).or_default().push(edits);
        }
    }
    // Services with the same other edits share a heading.
    let mut own: IndexMap<Vec<_>, Group> = IndexMap::new();
    for (index, Mention { row, .. }) in mentions.iter().enumerate() {
        let edits: Vec<_> = row.edits.iter().filter(|it| !keys.contains(&it.key())).collect();
        if !edits.is_empty() {
            let (indexes, copies) =
                own.entry(edits.iter().map(|it| it.key()).collect()).or_default();
            indexes.push(index);
            copies.resize(edits.len(), Vec::new());
            copies.iter_mut().zip(edits).for_each(|(copies, edit)| copies.push(edit));
        }
    }
    shared
        .into_iter()
        .chain(own.into_values())
        .chain(unedited.into_values().map(|it| (it, Vec::new())))
        .collect()
}

fn targets<'a>(mentions: &[Mention<'a>], reached: Reached) -> Vec<Target<'a>> {
    // The objects of deploys with the same name have equal names too.
    let mut namesakes: IndexMap<_, (&Row, Vec<&str>)> = IndexMap::new();
    for Mention { row, qualifier, .. } in mentions.iter().filter(|it| it.has_row) {
        let key = (row.word, row.effect.as_str(), row.reached, &row.name);
        namesakes.entry(key).or_insert((row, Vec::new())).1.extend(qualifier);
    }
    let mut alike: IndexMap<_, Vec<&Row>> = IndexMap::new();
    for ((word, effect, own, _), (row, qualifiers)) in namesakes {
        let deploys = (!qualifiers.is_empty()).then(|| format!(" (in {})", few(&qualifiers)));
        let doubt = match own {
            _ if own == reached => "",
            Reached::No => " (not reached)",
            _ => " (may not be reached)",
        };
        let effect = format!("{effect}{}{doubt}", deploys.unwrap_or_default());
        alike.entry((word, effect.trim_start().to_owned())).or_default().push(row);
    }
    let target = |((word, effect), rows): (_, Vec<&'a Row>)| Target {
        sign: rows[0].sign,
        word,
        names: rows.iter().map(|it| it.name.as_str()).collect(),
        effect,
        place: rows.iter().flat_map(|it| &it.place).collect(),
    };
    let mut targets: Vec<Target> = alike.into_iter().map(target).collect();
    let order = [Sign::Fails, Sign::Restart, Sign::Unknown, Sign::Risk];
    targets.sort_by_key(|it| order.iter().position(|sign| *sign == it.sign).unwrap_or(order.len()));
    targets
}

/// Returns the heading for the objects that share the edits of a block, but have their rows in other blocks.
fn others<'a>(block: &[Mention<'a>], all: &[Mention]) -> Option<Target<'a>> {
    let elsewhere: IndexSet<_> =
        block.iter().filter(|it| !it.has_row).map(|it| it.row.name.as_str()).collect();
    if elsewhere.is_empty() {
        return None;
    }

    let names = if block.len() == all.len() {
        vec!["all changed services"]
    } else {
        Vec::from_iter(elsewhere)
    };
    let word = if block.iter().any(|it| it.has_row) { "also in" } else { "edit in" };
    Some(Target {
        sign: Sign::Update,
        word,
        names,
        effect: String::new(),
        place: Places::default(),
    })
}

/// Returns the first copy of each edit, with the places of all.
fn with_places<'a>(edits: &[Vec<&'a Edit>]) -> Vec<(&'a Edit, Places<'a>)> {
    edits
        .iter()
        .map(|copies| (copies[0], copies.iter().filter_map(|it| it.place.as_ref()).collect()))
        .collect()
}

/// Returns each sentence of a block once. One that is only about some of its objects starts with their names.
fn notes(mentions: &[Mention], edits: &[Vec<&Edit>]) -> Vec<String> {
    let keys: FxHashSet<_> = edits.iter().map(|it| it[0].key()).collect();
    let mut owners: IndexMap<&String, IndexSet<&str>> = IndexMap::new();
    for Mention { row, has_row, .. } in mentions {
        let of_edits =
            row.edits.iter().filter_map(|it| it.note.as_ref().filter(|_| keys.contains(&it.key())));
        for note in of_edits.chain(row.notes.iter().filter(|_| *has_row)) {
            owners.entry(note).or_default().insert(&row.name);
        }
    }
    let names: FxHashSet<&str> = mentions.iter().map(|it| it.row.name.as_str()).collect();
    let notes = owners.into_iter().map(|(note, owners)| {
        if owners.len() == names.len() {
            note.clone()
        } else {
            format!("{}: {note}", few(&Vec::from_iter(owners)))
        }
    });
    let first = || mentions.iter().filter(|it| it.has_row).map(|it| it.row);
    let callers = first().flat_map(|it| &it.callers).map(String::as_str);
    let routes: IndexSet<_> = first().flat_map(|it| &it.routes).cloned().collect();
    let affected = Affected {
        callers: callers.filter(|it| !names.contains(it)).collect(),
        routes: Vec::from_iter(routes),
    };
    notes.chain(affected.sentence_about(names.len())).collect()
}
