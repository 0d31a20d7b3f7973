//! Decides whether Traefik reads the labels of a service.

use regex::Regex;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::Text;

use crate::behavior::calls::config::traefik::tree::{TraefikNode, has_unknown_part, may_be_equal};
use crate::behavior::help::Help;
use crate::behavior::message_format::{backticked, backticked_snippet};
use crate::behavior::traefik::fault::{FaultCertainty, FaultEffect, FaultTopic, TraefikFault};
use crate::behavior::traefik::labels::TraefikLabels;
use crate::behavior::traefik::rule::{MatcherCall, RuleExpression, RuleParseError, parse};
use crate::behavior::traefik::view::{ProviderEntry, ProxyView};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProviderSelection {
    Read,
    /// It depends on something unknown.
    Unknown,
    /// `traefik.enable` is false.
    Off,
    /// Traefik has `exposedByDefault=false`, and the service lacks `traefik.enable`.
    NotEnabled,
    /// The labels do not satisfy Traefik's constraints.
    Excluded,
}

impl ProviderSelection {
    /// Decides whether the Traefik of a `view` reads a service, from `traefik.enable` and the provider's `constraints`.
    /// `written` has all labels of the service, because a constraint can ask for any.
    pub(super) fn of(labels: &TraefikLabels, written: &[Named<Text>], view: &ProxyView) -> Self {
        // Traefik can't decode `no` or `off` as a boolean, and so drops the service. Assume that the user wants that.
        let says_no = |label: &TraefikNode| matches!(label.written(), "no" | "off");
        if labels.is_off() || labels.tree.child("enable").is_some_and(says_no) {
            return Self::Off;
        }

        // This is `None` if the constraints can't be evaluated.
        let is_allowed = match view.provider().and_then(|it| it.get_non_empty("constraints")) {
            Some(node) => parse(node.written()).ok().and_then(|it| satisfies(written, &it)),
            None => Some(true),
        };
        match (is_enabled(labels, view), is_allowed) {
            (Some(false), _) => Self::NotEnabled,
            (_, Some(false)) => Self::Excluded,
            (Some(true), Some(true)) => Self::Read,
            _ => Self::Unknown,
        }
    }

    pub(crate) fn may_be_read(self) -> bool {
        matches!(self, Self::Read | Self::Unknown)
    }
}

/// Whether `traefik.enable`, or else the provider's `exposedByDefault`, enables a service. Returns `None` if that is
/// unknown. The caller has ruled out that the label is false.
fn is_enabled(labels: &TraefikLabels, view: &ProxyView) -> Option<bool> {
    if let Some(label) = labels.tree.child("enable") {
        return (!label.is_unknown()).then_some(true);
    }
    // Traefik also decodes a misspelling such as `traefik.enabled=true`, before it looks at its options. Count the
    // service as enabled, so that the typo is reported instead of a missing label.
    if labels.tree.children.iter().any(|it| it.name.starts_with("enable") && it.written() == "true")
    {
        return Some(true);
    }

    let provider = view.provider()?;
    // A label with an unknown name may be `traefik.enable`, and options that were not read may change the default.
    // `is_open` says that there are such labels or options.
    let is_default_known =
        provider.has("exposedbydefault") || view.proxy().is_some_and(|it| !it.is_open);
    if labels.is_open || !is_default_known {
        return None;
    }
    provider.boolean_at("exposedbydefault", true)
}

/// Whether the labels of a service satisfy the provider's `constraints`, with which a Traefik reads only some
/// services. `None` if the result depends on something unknown.
fn satisfies(labels: &[Named<Text>], expression: &RuleExpression) -> Option<bool> {
    // One `decisive` operand settles the result, even if others are unknown.
    let decide = |all: &[RuleExpression], decisive: bool| {
        let results: Vec<_> = all.iter().map(|it| satisfies(labels, it)).collect();
        if results.contains(&Some(decisive)) {
            Some(decisive)
        } else {
            (!results.contains(&None)).then_some(!decisive)
        }
    };

    match expression {
        RuleExpression::Not(inner) => satisfies(labels, inner).map(|it| !it),
        RuleExpression::All(all) => decide(all, false),
        RuleExpression::Any(any) => decide(any, true),
        RuleExpression::Call(MatcherCall { name, values }) => {
            let [key, wanted] = &values[..] else { return None };
            let label = labels.iter().find(|it| may_be_equal(&it.name, key));
            // A missing label counts as an empty value.
            let (written_key, value) =
                label.map_or(("", ""), |it| (it.name.as_str(), it.value.as_str()));
            match *name {
                _ if [written_key, value, key, wanted].into_iter().any(has_unknown_part) => None,
                "Label" => Some(value == wanted),
                "LabelRegex" => Some(Regex::new(wanted).ok()?.is_match(value)),
                _ => None,
            }
        }
    }
}

/// Returns the fault of constraints that Traefik cannot evaluate.
pub(super) fn check_constraints(option: &TraefikNode) -> Option<TraefikFault> {
    let problem = match parse(option.text()?) {
        Ok(expression) => {
            let is_valid = |it: &MatcherCall| {
                matches!(
                    (it.name, it.values.len()),
                    ("Label" | "LabelRegex", 2) | ("MarathonConstraint", 1)
                )
            };
            let wrong = expression.calls().into_iter().find(|it| !is_valid(it))?;
            format!("has a wrong call of {}", backticked(wrong.name))
        }
        Err(RuleParseError::Syntax { problem, .. }) => problem,
        Err(RuleParseError::Unknown) => return None,
    };

    let message = format!("Traefik cannot read its option `constraints`, which {problem}");
    let fault =
        TraefikFault::new(FaultTopic::Value, FaultEffect::DropsAll, &option.value_at, message);
    Some(fault.help("write conditions such as ``Label(`NAME`, `VALUE`)``"))
}

/// Returns the fault of a service that has a router, although Traefik skips it.
pub(super) fn check(entry: &ProviderEntry, view: &ProxyView) -> Option<TraefikFault> {
    let message = format!("Traefik does not read the labels of {}", backticked(&entry.service));
    let at = &entry.labels.router()?.name_at;
    let fault =
        |note| TraefikFault::new(FaultTopic::NotRead, FaultEffect::Other(note), at, message);
    match entry.selection {
        ProviderSelection::NotEnabled => Some(
            fault("Traefik has `exposedByDefault=false`.").help(
                Help::in_steps("publish its routes", [
                    "check that they have a login if they need one, because anyone who can reach Traefik will be \
                     able to use them",
                    "add the label `traefik.enable=true`",
                ])
                .provided("the service is meant to be published")
                .or(Help::from("add `traefik.enable=false`").provided("it is not")),
            ),
        ),
        ProviderSelection::Excluded => {
            let constraints = backticked_snippet(view.provider()?.child("constraints")?.written());
            let fault = fault("")
                .help(format!("add the labels that Traefik's constraints require: {constraints}"));
            // Constraints can divide services among several proxies, and we may not know all of them.
            Some(fault.only_if(!view.has_own_proxy(), FaultCertainty::Possible))
        }
        _ => None,
    }
}
