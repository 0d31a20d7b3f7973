//! Looks for the file that a missing env file, config or secret is meant to be.

use std::path::Path;

use swarm_plan_core::source::{Files, Span, Unreadable, normalize_path};
use swarm_plan_core::stack::{Stack, StackProblemDetails};

use crate::rules::framework::rule::RuleContext;

/// The most parent directories in which a missing file is looked for.
const MAX_PARENTS: usize = 4;

/// The most missing files for which a similar name is looked for. Each needs a listing of its directory.
const MAX_LISTINGS: usize = 100;

/// Returns a relative path that works, if the file of the problem that is being checked exists further up in the repository.
pub(super) fn path_in_parent(context: &RuleContext) -> Option<String> {
    find_in_parents(missing_path(&context.problem?.fact)?, context.stack()?, context.files())
}

/// Returns the names of the tracked files that might be meant by the missing one at `span`, unless Git ignores that.
pub(super) fn similar_names(span: Span, context: &RuleContext) -> Option<Vec<String>> {
    let stack = context.stack()?;
    let missing = stack.problems.iter().filter_map(|it| Some((it.span, missing_path(&it.fact)?)));
    let (_, path) = missing.take(MAX_LISTINGS).find(|(at, _)| *at == span)?;

    let path = normalize_path(&Path::new(&stack.working_dir).join(path));
    let names = context.files().names_of_similar_length(&path);
    (!names.is_empty() && !context.files().is_ignored(&path)).then_some(names)
}

/// Returns the path of an env file, config or secret, if the problem is that it does not exist.
fn missing_path(problem: &StackProblemDetails) -> Option<&str> {
    match problem {
        StackProblemDetails::EnvFileMissing { path, reason: Unreadable::Missing, .. }
        | StackProblemDetails::FileUnreadable { path, reason: Unreadable::Missing, .. } => {
            Some(path)
        }
        _ => None,
    }
}

/// Returns `../conf/site.conf` for a missing `./conf/site.conf`, if that file exists. People often write a path from
/// the directory in which they run Docker, but Docker starts from that of the first stack file.
fn find_in_parents(missing: &str, stack: &Stack, disk: &dyn Files) -> Option<String> {
    let directory = normalize_path(Path::new(&stack.working_dir));
    let missing = normalize_path(&directory.join(missing));
    // This is the path without a leading `./` or `../`, such as `conf/site.conf`.
    let relative = directory.ancestors().find_map(|it| missing.strip_prefix(it).ok())?;

    // Look for it in the nearest parent directories, but not outside the repository.
    let repository = stack.unknown.files.repository.as_ref();
    let parents = directory.ancestors().skip(1).take(MAX_PARENTS);
    let path = parents
        .take_while(|parent| repository.is_none_or(|root| parent.starts_with(root)))
        .map(|parent| parent.join(relative))
        .find(|path| disk.size(path).is_ok())?;

    // `./stacks/site.conf` in `stacks/shop.yml` becomes `./site.conf`, and not `../stacks/site.conf`.
    let mut ancestors = directory.ancestors().enumerate();
    let (steps, rest) =
        ancestors.find_map(|(steps, it)| Some((steps, path.strip_prefix(it).ok()?)))?;
    let start = if steps == 0 { "./".to_owned() } else { "../".repeat(steps) };
    Some(start + &rest.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/"))
}
