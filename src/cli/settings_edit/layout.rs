//! Adds and removes parts of a TOML document, so that the comments and the layout of the rest stay.

use toml_edit::{Array, ArrayOfTables, DocumentMut, InlineTable, Item, RawString, Table, Value};

use crate::cli::settings_edit::comments;

/// The length above which a list gets a line for each item.
const MAX_LIST_WIDTH: usize = 64;

/// Adds an empty entry at the end of `stacks`, which is either an inline list or a series of `[[stacks]]` tables.
/// Returns `None` if it is something else.
pub(super) fn append_entry(document: &mut DocumentMut) -> Option<()> {
    if let Some(list) = document.get_mut("stacks").and_then(Item::as_array_mut) {
        append_item(list, InlineTable::new().into());
        return Some(());
    }

    // The comments at the end stay above the entry. They can be top-level keys that the user might uncomment.
    let comments = document.trailing().as_str().unwrap_or_default().trim_end().to_owned();
    document.set_trailing("");
    let mut entry = Table::new();
    // Tables are written in the order of their positions, so this one ends the file.
    entry.set_position(Some(isize::MAX));
    // A blank line separates the entry from anything above it.
    entry.decor_mut().set_prefix(match (comments.is_empty(), document.is_empty()) {
        (false, _) => comments + "\n\n",
        (true, false) => "\n".to_owned(),
        (true, true) => String::new(),
    });
    let stacks = document.entry("stacks").or_insert(ArrayOfTables::new().into());
    stacks.as_array_of_tables_mut()?.push(entry);
    Some(())
}

/// Appends `items` to a list. A single string becomes a list first.
pub(in crate::cli) fn extend_list(value: &mut Value, items: &[String]) {
    if let Some(only) = value.as_str() {
        let mut list: Value = [only].into_iter().collect();
        value.decor().clone_into(list.decor_mut());
        *value = list;
    }
    if let Some(list) = value.as_array_mut() {
        for item in items {
            append_item(list, item.into());
        }
    }
}

/// Appends to a list, on a new line if the last item has its own.
fn append_item(list: &mut Array, item: Value) {
    let prefix = list.iter().last().and_then(|it| it.decor().prefix()?.as_str()?.rsplit_once('\n'));
    let Some(indentation) = prefix.map(|(_, it)| it.to_owned()) else { return list.push(item) };

    // A comment after the last item stays on its line.
    let mut end = list.trailing().as_str().unwrap_or_default().to_owned();
    if let Some(last) = list.iter_mut().last() {
        end.insert_str(0, last.decor().suffix().and_then(|it| it.as_str()).unwrap_or_default());
        last.decor_mut().set_suffix("");
    }
    let (comment, before_bracket) = end.split_at(end.rfind('\n').unwrap_or(0));
    list.push_formatted(item.decorated(format!("{comment}\n{indentation}"), ""));
    list.set_trailing(before_bracket);
}

/// Appends to an inline table, and moves the space before its closing brace.
pub(in crate::cli) fn append_inline(table: &mut InlineTable, key: &str, mut value: Value) {
    if let Some((_, last)) = table.iter_mut().last()
        && let Some(space) = last.decor().suffix().cloned()
    {
        last.decor_mut().set_suffix("");
        value.decor_mut().set_suffix(space);
    }
    table.insert(key, value);
}

/// Puts each item of a long list on its own line.
pub(in crate::cli) fn wrapped(mut value: Value) -> Value {
    if value.to_string().len() > MAX_LIST_WIDTH
        && let Some(list) = value.as_array_mut()
    {
        list.iter_mut().for_each(|it| it.decor_mut().set_prefix("\n  "));
        list.set_trailing_comma(true);
        list.set_trailing("\n");
    }
    value
}

/// Removes an entry of `stacks`, and returns it as TOML.
pub(super) fn remove_entry(document: &mut DocumentMut, index: usize) -> Option<String> {
    match document.get_mut("stacks")? {
        Item::Value(Value::Array(list)) => remove_item(list, index),
        _ => remove_table(document, index),
    }
}

fn raw_text(raw: Option<&RawString>) -> String {
    raw.and_then(RawString::as_str).unwrap_or_default().to_owned()
}

/// Removes a `[[stacks]]` table with the comment that describes it, and returns both as TOML. The other comments above
/// it stay.
fn remove_table(document: &mut DocumentMut, index: usize) -> Option<String> {
    /// Marks the place of the table in the text. TOML allows this character nowhere.
    const PLACE: &str = "#\0\n";

    let table = document["stacks"].as_array_of_tables_mut()?.get_mut(index)?;
    // `toml_edit` stores all comments above a table in its prefix, including those that are about something else.
    let above = raw_text(table.decor().prefix());
    let (kept, own_comment) = comments::split_description(&above);

    let mut kept = kept.to_owned();
    // An entry that is commented out can also stand above a part such as `[stacks.variables]`.
    for part in table.iter_mut().filter_map(|(_, it)| it.as_table_mut()) {
        let above = raw_text(part.decor().prefix());
        let (others, own) = comments::split_description(&above);
        if others.contains('#') {
            kept.push_str(others);
            part.decor_mut().set_prefix(own);
        }
    }

    let mut removed = table.clone();
    removed.decor_mut().set_prefix(own_comment);
    // Find the offset of the table in the text, so that the kept comments can be inserted there once it is gone.
    table.decor_mut().set_prefix(PLACE);
    let place = document.to_string().find(PLACE)?;
    document["stacks"].as_array_of_tables_mut()?.remove(index);

    let text = document.to_string();
    let (before, after) = text.split_at_checked(place)?;
    *document = joined(&format!("{before}{kept}"), after).parse().ok()?;

    let mut alone = DocumentMut::new();
    alone.insert("stacks", ArrayOfTables::from_iter([removed]).into());
    Some(alone.to_string())
}

/// Joins the text before and after a removed table, so that the blank lines around it don't add up.
fn joined(before: &str, after: &str) -> String {
    let blank_lines = after.split_inclusive('\n').take_while(|it| it.trim().is_empty());
    let rest = &after[blank_lines.map(str::len).sum()..];
    let ends_with_blank_line = before.lines().next_back().is_none_or(|it| it.trim().is_empty());

    match (before.trim_end(), rest) {
        ("", rest) => rest.to_owned(),
        (before, "") => format!("{before}\n"),
        _ if ends_with_blank_line => format!("{before}{rest}"),
        _ => format!("{before}{after}"),
    }
}

/// Removes an item of an inline list such as `stacks = [{…}, {…}]`, with the comment above it that describes it, and
/// returns both as TOML. The other items keep their comments and their layout.
fn remove_item(list: &mut Array, index: usize) -> Option<String> {
    let item = list.get(index)?.clone();
    list.remove(index);

    // `toml_edit` stores all text since the previous comma in the item's prefix. That starts with the rest of the
    // previous line, whose comment must stay.
    let prefix = raw_text(item.decor().prefix());
    let (previous_line, above) =
        prefix.split_at(prefix.find('\n').map_or(prefix.len(), |it| it + 1));
    let (kept, own_comment) = comments::split_description(above);
    let indentation = above.rsplit('\n').next().unwrap_or_default();
    let before = format!("{previous_line}{kept}{indentation}");

    // The spaces and comments up to the next item, or up to the closing bracket.
    let after = match list.get(index) {
        Some(next) => raw_text(next.decor().prefix()),
        None => raw_text(item.decor().suffix()) + &raw_text(Some(list.trailing())),
    };
    let joined = match (before.rfind('\n'), after.find('\n')) {
        // The item has a line of its own, which goes as a whole, with any comment at its end.
        (Some(end), Some(start)) => format!("{}{}", &before[..end], &after[start..]),
        // The item is in the middle of a line, and the next item moves into its place.
        (None, None) if index < list.len() => before,
        // The item ends a line or the list, so the line break or the space before the bracket stays.
        (None, _) => after,
        // The item starts a line, and what follows on that line takes over its indentation.
        (Some(_), None) => before,
    };
    match list.get_mut(index) {
        Some(next) => next.decor_mut().set_prefix(joined),
        None => list.set_trailing(joined),
    }
    let own_lines = own_comment.lines().map(str::trim).filter(|it| !it.is_empty());
    let item = item.decorated("", "").to_string();
    Some(own_lines.chain([item.as_str()]).collect::<Vec<_>>().join("\n"))
}
