//! A tag such as `latest` can mean a version that cannot read the data, or can have written data that is too new.

use swarm_plan_core::image::releases::ReleaseRange;
use swarm_plan_core::image::upgrade::PossibleJump;
use swarm_plan_core::image::{self, RecognizedImage};
use swarm_plan_core::source::Span;
use swarm_plan_core::value::day::Day;

use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::finding::{Finding, Help, Stated};
use crate::rules::framework::rule::RuleContext;

/// Returns why the image `new` might not start with the data of the image `old`, in a deploy on `day`.
pub(super) fn possible_jump(old: &str, new: &str, day: Option<Day>) -> Option<PossibleJump> {
    let was = image::recognize_image(old)?.as_of(day);
    let is = image::recognize_image(new)?.as_of(day);
    if was.program().origin() != is.program().origin() {
        return None;
    }

    let upgrade = is.program().upgrade.as_ref()?;
    upgrade.possible_jump(releases(old, &was)?, releases(new, &is)?, is.last_read_on(day)?)
}

/// Returns the releases of an image, unless a variable or a bare digest hides its tag.
fn releases(image: &str, known: &RecognizedImage) -> Option<ReleaseRange> {
    let is_hidden = known.tag.map_or(image.contains('@'), |it| it.contains('$'));
    (!is_hidden).then(|| known.releases())
}

/// Reports a change of the tag that the data of the program `known` might not survive. It is never certain, because a
/// tag such as `latest` can mean several versions.
pub(super) fn report<'f>(
    span: Span,
    known: &RecognizedImage,
    jump: &PossibleJump,
    context: &'f mut RuleContext,
) -> &'f mut Finding<Stated> {
    const DUMP: &str = "dump the data with the old version, then restore it into a new volume";

    let product = known.title();
    // `key` is what an ignore comment must name to accept this change.
    let (message, help, key) = match jump {
        // As from `postgres:19` to `postgres:latest`.
        PossibleJump::LaterReader { from } => (
            format!(
                "this tag can mean a later {product}, which might not start with data from {product} {from}"
            ),
            Help::from(format!("keep version {from} in the tag")),
            format!("{}-to-latest", from.key()),
        ),
        // As from `postgres:latest` to `postgres:18`.
        PossibleJump::OtherWriter { from, to } => (
            format!(
                "{product} {to} might not start, because its data can be from {product} {from}"
            ),
            Help::from("use the version that wrote the data").or(DUMP),
            from.key_of_step(*to),
        ),
    };
    let draft = context.draft().with_acceptance_keys([key]).assuming(Assumption::Likely);
    draft.report(span, message).help(help)
}
