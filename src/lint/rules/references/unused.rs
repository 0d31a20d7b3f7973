//! Objects at the top level of a stack file that no service uses.

use swarm_plan_core::source::Spanned;
use swarm_plan_core::stack::check::ViolationKind;
use swarm_plan_core::stack::field::has_unknown;
use swarm_plan_core::stack::keys::ROOT;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::problem::Object;
use swarm_plan_core::stack::{Stack, StackProblemDetails};
use swarm_plan_core::value::name::is_in;
use swarm_plan_core::yaml::Node;

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::RuleContext;

/// The name of a declared object, and whether it is external.
pub(super) type Declared<'a> = (&'a Text, bool);

/// Reports the declared objects that no service uses. Reports nothing if a reference has an unset
/// variable or a part of the project is unread. Skips names that appear in a variable's default or in a
/// value that Docker refuses, because those may be uses.
pub(super) fn report<'a>(
    object: Object,
    declared: impl Iterator<Item = Declared<'a>>,
    used: &[&Spanned<String>],
    stack: &Stack,
    context: &mut RuleContext,
) {
    if stack.services.is_empty() || has_unknown(used.iter().copied()) || has_unread_part(stack) {
        return;
    }

    let mentions = possible_uses(object, stack, context);
    for (name, is_external) in declared {
        let is_used = used.iter().any(|it| it.value == name.value);
        // Stacks that join a common file each use only some of its declarations.
        let may_serve_others =
            stack.unknown.is_reused && stack.files_joined_with(name.span().source).next().is_some();
        if !is_used && !may_serve_others && !mentions.iter().any(|it| is_in(it, &name.value)) {
            report_one(object, name, is_external, stack, context);
        }
    }
}

/// Returns the texts in which a service may refer to an object of this kind, although the loaded stack has no such
/// reference: the values that Docker refuses, and the defaults of variables.
fn possible_uses<'a>(object: Object, stack: &Stack, context: &RuleContext<'a>) -> Vec<&'a str> {
    let refused = stack.problems.iter().chain(&stack.incomplete).filter(|it| it.refusal.is_some());
    let mut mentions: Vec<&str> = refused.clone().map(|it| context.text(it.span)).collect();

    // Docker does not read the value of an unknown key, which can be a whole service that is indented too far.
    let unknown_keys = refused.filter(|problem| {
        matches!(&problem.fact, StackProblemDetails::Shape(it) if matches!(it.kind, ViolationKind::UnknownKey { .. }))
    });
    for site in unknown_keys.filter_map(|it| context.readonly_entry_at(it.span)) {
        mentions.push(site.as_written());
        // If a section such as `networks` has slipped under `volumes`, Docker takes it for a volume of that name. That
        // is not an unused volume.
        let parent = site.up().and_then(|it| it.key()).map(|it| it.text.as_str());
        mentions.extend(parent.filter(|it| ROOT.key(it).is_some()));
    }

    // In `networks: ["${NET:-back}"]`, the variable is at `services.NAME.networks`, and its default follows the `-`.
    let section = format!("{}s", object.word());
    let defaults =
        stack.variables.iter().filter(|it| it.has_default && it.path.get(2) == Some(&section));
    mentions.extend(
        defaults.filter_map(|it| context.text(it.span).split_once('-')).map(|(_, default)| default),
    );
    mentions
}

/// Reports a top-level network, volume, secret or config that no service uses, with a fix that removes it. `name` is
/// its key.
fn report_one(
    object: Object,
    name: &Text,
    is_external: bool,
    stack: &Stack,
    context: &mut RuleContext,
) {
    let word = object.word();
    let shown = backticked(&name.value);
    let note = match object {
        _ if is_external => "Docker does not check whether it exists.",
        Object::Network | Object::Volume => "Docker does not create it.",
        Object::Secret | Object::Config => "Docker creates it anyway.",
    };

    let site = context.editable_entry_at(name.span());
    // Docker refuses an empty section, so if this is its only entry, the help says to remove the section's key too.
    let siblings = site.as_ref().and_then(|it| it.container()?.as_map());
    let is_alone = siblings.is_some_and(|it| it.entries.len() == 1);
    let also = if is_alone { format!(" and the key `{word}s`") } else { String::new() };
    // Another deploy may merge these files with others, or we may see only a part of the stack.
    let may_be_part = stack.unknown.shared || stack.unknown.partial.is_some();
    let unless = if may_be_part { " unless another file of the stack uses it" } else { "" };
    let patch = site.and_then(|it| it.remove());

    // An unused declaration breaks nothing. It is lowered to info if the deploy may set variables that we don't know.
    let finding = context
        .draft()
        .downgrade_if(stack.unknown.variables, Severity::Info)
        .report(name.place, format!("no service uses the {word} {shown}"));
    finding.note(note);
    finding.help(
        Help::from(format!("remove {shown}{also}{unless}"))
            .or("add it to the service that needs it"),
    );
    finding.fix(Patch::risky(patch, format!("remove the {word}")));
}

/// Returns whether `include` or `extends` names another file of a Compose project, which Docker does not read.
fn has_unread_part(stack: &Stack) -> bool {
    let names_file = |root: &Node| {
        let mut services =
            root.get("services").and_then(Node::as_map).into_iter().flat_map(|it| &it.entries);
        root.get("include").is_some()
            || services.any(|service| {
                service.node.get("extends").is_some_and(|it| it.get("file").is_some())
            })
    };
    !stack.tool.is_merged && stack.files.iter().any(|it| names_file(&it.document.root))
}
