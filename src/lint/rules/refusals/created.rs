//! External objects that a script creates wrongly: under a slightly different name, or as a local network.

use swarm_plan_core::image::build::may_equal;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::{FileObject, Text, is_true};
use swarm_plan_core::stack::nodes::SwarmNodes;
use swarm_plan_core::stack::{Object, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::scripted_networks::scripted_networks;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::rule::{RuleContext, StackOnCluster};
use crate::rules::refusals::table;

pub(super) fn check_without_swarm(stack: &Stack, context: &mut RuleContext) {
    if !matches!(stack.context.nodes, SwarmNodes::Known { .. }) {
        report(stack, context);
    }
}

/// If the swarm lists its objects, that list decides instead.
pub(super) fn check(deployment: &StackOnCluster, context: &mut RuleContext) {
    let cluster = deployment.cluster;
    let listed =
        if object(context) == Object::Secret { &cluster.secrets } else { &cluster.configs };
    if listed.is_none() {
        report(deployment.stack, context);
    }
}

pub(super) fn check_networks_without_swarm(stack: &Stack, context: &mut RuleContext) {
    if !matches!(stack.context.nodes, SwarmNodes::Known { .. }) {
        report_local_networks(stack, context);
    }
}

/// If the swarm lists its networks, that list decides instead. A local network that it lacks is reported as missing.
pub(super) fn check_networks(deployment: &StackOnCluster, context: &mut RuleContext) {
    let has_nodes = matches!(deployment.stack.context.nodes, SwarmNodes::Known { .. });
    if has_nodes && deployment.cluster.networks.is_none() {
        report_local_networks(deployment.stack, context);
    }
}

/// Reports an external network that a deploy script creates on only one node, as `docker network create proxy` does
/// without `--driver overlay`.
fn report_local_networks(stack: &Stack, context: &mut RuleContext) {
    for (declared, created) in scripted_networks(stack).filter(|(_, it)| it.is_local) {
        let name = backticked(&created.name);
        // If the deploy also runs after that command fails (`!is_certain`), the name may belong to an overlay network.
        let caveat = "If an overlay network already has this name, the deploy uses that one.";
        context
            .draft()
            .assuming_if(!created.is_certain, Assumption::Likely)
            .with_caveat((!created.is_certain).then(|| caveat.to_owned()))
            .report(&declared.name, format!("the deploy creates {name} as a local network, which services cannot use"))
            .help(format!(
                "use `--driver overlay` in {}; if the local network already exists, also choose another name",
                created.location
            ));
    }
}

/// Returns the kind of object that the running rule is about.
fn object(context: &RuleContext) -> Object {
    if context.rule() == table::MISSING_EXTERNAL_SECRET.id {
        Object::Secret
    } else {
        Object::Config
    }
}

fn name_in_swarm(object: &Named<FileObject>) -> &Text {
    object.value.name.as_ref().unwrap_or(&object.name)
}

/// Reports an external secret or config whose name nearly matches one that a script of the repository creates, as with
/// `docker secret create`. The deploy fails if the object doesn't exist.
///
/// Two rules share this, and the running one decides whether it checks secrets or configs.
fn report(stack: &Stack, context: &mut RuleContext) {
    let object = object(context);
    let declared = if object == Object::Secret { &stack.secrets } else { &stack.configs };
    let created = stack
        .context
        .builds
        .created
        .iter()
        .filter(|(kind, _)| *kind == object.word())
        .map(|(_, name)| name.as_str());
    // A name that the stack also declares is another object, not a misspelling of this one.
    let is_undeclared = |name: &str| declared.iter().all(|it| name_in_swarm(it).value != name);

    for external in declared.iter().filter(|it| is_true(&it.external)) {
        let wanted = name_in_swarm(external);
        if created.clone().any(|it| may_equal(it, wanted)) {
            continue;
        }
        let Some(similar_name) =
            created.clone().find(|it| is_typo(it, wanted) && is_undeclared(it))
        else {
            continue;
        };

        let message = format!(
            "a script creates the {} {}, but not {}",
            object.word(),
            backticked(similar_name),
            backticked(wanted)
        );
        context
            .draft()
            .assuming(Assumption::Likely)
            .report(&external.name, message)
            .help("use the same name in the script and in the stack file");
    }
}

/// Whether the names of two secrets or configs differ by a typo: in case, in `-` and `_`, or in one missing, extra or
/// swapped character. Names with another letter or number, such as `app_key` and `api_key`, or `key` and `key2`, are
/// different objects.
fn is_typo(one: &str, other: &str) -> bool {
    let letters = |name: &str| {
        let mut letters: Vec<_> = name.bytes().filter(u8::is_ascii_alphabetic).collect();
        letters.sort_unstable();
        letters
    };

    let has_same_digits = || one.matches(char::is_numeric).eq(other.matches(char::is_numeric));
    if one.len().abs_diff(other.len()) > 1 || !has_same_digits() {
        return false;
    }

    let differs_in_case_or_separator =
        one.replace('-', "_").eq_ignore_ascii_case(&other.replace('-', "_"));
    // Swapping two letters leaves the sorted letters the same, but replacing one does not.
    let has_other_letter = || one.len() == other.len() && letters(one) != letters(other);
    // Swarm rejects names above this length, and the distance is slow to compute for long ones.
    let is_one_edit_away = || one.len() <= LONGEST_NAME && strsim::osa_distance(one, other) == 1;
    differs_in_case_or_separator || (!has_other_letter() && is_one_edit_away())
}

/// The longest name of a secret or a config that Swarm accepts.
const LONGEST_NAME: usize = 64;
