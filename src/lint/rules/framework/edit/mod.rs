//! Format-preserving YAML edits, which rules use to build fixes.
//!
//! A rule gets the [`YamlCursor`] of the key or value that it reports, creates a [`Patch`] from it, and
//! wraps the patch in a fix. Each step returns `None` if the YAML is written in a way that cannot
//! be edited safely. The finding then has no fix:
//!
//! ```text
//! let patch = context.editable_entry_at(span).and_then(|it| it.remove());  // the entry, its comments, its lines
//! context.report(place, "…").help("…").fix(Patch::safe(patch, "remove `replicas`"));
//! ```
//!
//! - Get a cursor with `context.editable_entry_at(span)`, where `span` covers a key or a whole value, or with
//!   `context.top(source)` for the root of a file. Navigate with `child("key")` and `up()`.
//! - Create a patch with `remove()`, `replace("text")` (keeps the quoting if possible),
//!   `write("8080")` (verbatim), `rename("key")`, `insert(&["deploy", "resources"],
//!   YamlFragment::text("x"))`, `append(YamlFragment::…)`, `move_to(&["deploy",
//!   "replicas"])` or `keys_to_list()`. To replace part of a string, use `Patch::part(place, range,
//!   "text")`. `a.and(b)` combines two patches.
//! - Create a fix with `Patch::safe(patch, title)` or `Patch::risky(patch, title)`. Add
//!   `.map(Fix::without_effect)` if the fix does not change what a deploy sends.
//!
//! A patch records what it intends to change. `--fix` rejects it if anything else would change too,
//! such as another service that shares an anchor but does not have the finding. Never edit a value
//! that comes from a variable.
//!
//! Start with `site`, which has the cursor, and `patch`. The other files each add one kind of edit, such as `insert`
//! or `remove`. The exceptions are `layout`, which finds lines and indentation, and `lines`, which diffs texts.

mod convert;
mod indent;
mod insert;
mod layout;
pub mod lines;
mod patch;
mod redundant;
mod remove;
mod scalar;
mod site;
mod sort;

#[cfg(test)]
mod tests;

pub use insert::YamlFragment;
pub use patch::Patch;
pub use scalar::to_yaml_scalar;
pub use site::YamlCursor;
