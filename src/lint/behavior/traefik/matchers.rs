//! The matchers of versions 2 and 3, and the requests that a rule matches.

use std::net::IpAddr;

use swarm_plan_core::image::releases::{ReleaseRange, TableCoverage};
use swarm_plan_core::image::traefik::LAST_READ;

use crate::behavior::calls::config::traefik::tree::{TraefikLocation, has_unknown_part};
pub use crate::behavior::calls::route::RequestPattern;
use crate::behavior::message_format::{
    backticked, backticked_snippet, backticked_sorted_list, closest_spelling, is_slip_of_any,
};
use crate::behavior::traefik::fault::{FaultCertainty, FaultEffect, FaultTopic, TraefikFault};
use crate::behavior::traefik::labels::{TraefikObject, TraefikProtocol};
use crate::behavior::traefik::proxy::TraefikProxy;
use crate::behavior::traefik::rule::{MatcherCall, RuleExpression, RuleParseError, parse};
use crate::behavior::traefik::values::{is_range, regex_problem};

/// The number of alternatives of a rule that are told apart.
const MAX_ALTERNATIVES: usize = 256;

const NO_MATCH: FaultEffect =
    FaultEffect::Other("The router exists, but the requests that it is meant for do not match.");

/// A matcher: its name, the only syntax that has it, and its least and most values in version 3.
type Matcher = (&'static str, Option<u32>, usize, usize);

const HTTP: &[Matcher] = &[
    ("Host", None, 1, 1),
    ("PathPrefix", None, 1, 1),
    ("Path", None, 1, 1),
    ("ClientIP", None, 1, 1),
    ("Header", Some(3), 2, 2),
    ("HeaderRegexp", Some(3), 2, 2),
    ("Headers", Some(2), 2, 2),
    ("HeadersRegexp", Some(2), 2, 2),
    ("HostHeader", Some(2), 1, 1),
    ("HostRegexp", None, 1, 1),
    ("Method", None, 1, 1),
    ("PathRegexp", Some(3), 1, 1),
    ("Query", None, 1, 2),
    ("QueryRegexp", Some(3), 1, 2),
];

const TCP: &[Matcher] = &[
    ("HostSNI", None, 1, 1),
    ("ALPN", None, 1, 1),
    ("ClientIP", None, 1, 1),
    ("HostSNIRegexp", None, 1, 1),
];

/// Returns the names of the matchers in the syntax of a major version, each with its least number of values.
pub fn names(
    protocol: TraefikProtocol,
    syntax: Option<u32>,
) -> impl Iterator<Item = (&'static str, usize)> {
    let table = if protocol == TraefikProtocol::Http { HTTP } else { TCP };
    table
        .iter()
        .filter(move |(_, only_in, ..)| only_in.is_none() || syntax.is_none() || *only_in == syntax)
        .map(|&(name, _, least, _)| (name, least))
}

/// Returns the major version whose syntax a router has, if that is known.
pub fn syntax(router: Option<TraefikObject>, proxy: Option<&TraefikProxy>) -> Option<u32> {
    let own = router.and_then(|it| it.node.get_non_empty("rulesyntax"));
    match own.or_else(|| proxy?.options.get_non_empty("core.defaultrulesyntax")) {
        _ if proxy.is_some_and(|it| it.version.major() == Some(2)) => Some(2),
        Some(node) => node.text().map(|it| if it == "v2" { 2 } else { 3 }),
        None if router.is_some_and(|it| it.is_open) => None,
        None => proxy?.version.major().map(|_| 3),
    }
}

impl RequestPattern {
    /// Combines two patterns that a rule joins with `&&`. Returns `None` if no request can match both, because they ask
    /// for different hosts.
    fn and(&self, other: &Self) -> Option<Self> {
        let hosts = self.host.as_ref().zip(other.host.as_ref());
        // A host with a variable or a wildcard may still match the other one.
        if hosts.is_some_and(|(one, other)| {
            !one.eq_ignore_ascii_case(other)
                && ![one, other].iter().any(|it| it.contains(['$', '*']))
        }) {
            return None;
        }

        Some(Self {
            host: self.host.clone().or_else(|| other.host.clone()),
            host_pattern: self.host_pattern.clone().or_else(|| other.host_pattern.clone()),
            path: self.path.clone().or_else(|| other.path.clone()),
            // Only one path is kept, so a second one counts as a further condition.
            has_condition: self.has_condition
                || other.has_condition
                || (self.path.is_some() && other.path.is_some()),
            has_client_filter: self.has_client_filter || other.has_client_filter,
        })
    }

    /// Returns a pattern for each alternative of a Traefik rule, such as two for ``Host(`a.com`) || Host(`b.com`)``.
    ///
    /// `misses` takes the name of a matcher and one value, and says whether no request can match it. The alternatives
    /// that need such a value are left out.
    fn alternatives(expression: &RuleExpression, misses: &dyn Fn(&str, &str) -> bool) -> Vec<Self> {
        let expand = |it: &RuleExpression| Self::alternatives(it, misses);
        match expression {
            // A pattern can't express a negation, so it only records that there is a condition.
            RuleExpression::Not(_) => vec![Self { has_condition: true, ..Self::default() }],
            RuleExpression::Any(any) => {
                any.iter().flat_map(expand).take(MAX_ALTERNATIVES).collect()
            }
            RuleExpression::All(all) => all
                .iter()
                .map(expand)
                .reduce(|ones, others| Self::both(&ones, &others))
                .unwrap_or_default(),
            RuleExpression::Call(MatcherCall { name, values }) => {
                let values = values.iter().take(MAX_ALTERNATIVES).filter(|it| !misses(name, it));
                let name = name.to_ascii_lowercase();
                values.map(|value| Self::of_matcher(&name, value)).collect()
            }
        }
    }

    /// Returns the alternatives that match one of `ones` and one of `others`.
    fn both(ones: &[Self], others: &[Self]) -> Vec<Self> {
        let pairs = ones.iter().flat_map(|one| others.iter().filter_map(|it| one.and(it)));
        pairs.take(MAX_ALTERNATIVES).collect()
    }

    /// Returns the pattern for one value of a matcher, such as ``PathPrefix(`/api`)``. Its `name` is in lowercase.
    fn of_matcher(name: &str, value: &str) -> Self {
        let unconditional = Self::default();
        // `has_condition` marks a matcher that asks for more than a plain host or the start of a path.
        let conditional = Self { has_condition: true, ..Self::default() };
        match (name, value) {
            ("hostsni", "*") | ("pathprefix", "/") => unconditional,
            ("host" | "hostheader" | "hostsni", host) => {
                Self { host: Some(host.to_owned()), ..unconditional }
            }
            ("hostregexp" | "hostsniregexp", pattern) => {
                Self { host_pattern: Some(pattern.to_owned()), ..conditional }
            }
            ("pathprefix", path) => Self { path: Some(path.to_owned()), ..unconditional },
            // The path `/` is left out here as for `PathPrefix`, so that the route's address is just its host.
            ("path", path) if path != "/" => Self { path: Some(path.to_owned()), ..conditional },
            _ => Self { has_client_filter: name == "clientip", ..conditional },
        }
    }
}

impl TraefikObject<'_> {
    /// Returns the alternatives of a router's rule. Empty if it has none that can be parsed.
    pub fn requests(self) -> Vec<RequestPattern> {
        let rule = self.node.child("rule").and_then(|it| parse(it.written()).ok());
        rule.map_or_default(|it| RequestPattern::alternatives(&it, &|_, _| false))
    }

    /// Like [`Self::requests`], without the alternatives that no request to `proxy` matches.
    pub(super) fn served_requests(self, proxy: Option<&TraefikProxy>) -> Vec<RequestPattern> {
        let Some(rule) = self.node.child("rule") else { return Vec::new() };
        // Options that were not read can select the old syntax.
        let judge = Judge::new(self, &rule.value_at, proxy.filter(|it| !it.is_open));
        let misses = |name: &str, value: &str| {
            judge
                .check_matcher(&MatcherCall { name, values: vec![value.to_owned()] })
                .is_some_and(|it| it.effect == NO_MATCH)
        };
        parse(rule.written()).map_or_default(|it| RequestPattern::alternatives(&it, &misses))
    }
}

/// Checks the `rule` of a router, such as ``Host(`example.com`) && PathPrefix(`/api`)``, and returns its worst fault: a
/// syntax error, a matcher that Traefik refuses, or one that can't match as intended.
///
/// `proxy` decides between the syntax of Traefik 2 and 3, and is `None` if no Traefik is in sight. A rule that our
/// parser can't follow, for example because a variable stands for a whole matcher, has no fault.
pub(super) fn check(router: TraefikObject, proxy: Option<&TraefikProxy>) -> Option<TraefikFault> {
    let rule = router.node.get_non_empty("rule").filter(|it| it.key.is_some())?;
    let judge = Judge::new(router, &rule.value_at, proxy);
    let expression = match parse(rule.written()) {
        Ok(expression) => expression,
        Err(RuleParseError::Unknown) => return None,
        Err(RuleParseError::Syntax { problem, help }) => {
            let fault = judge.disables(format!("Traefik cannot read the rule, which {problem}"));
            return Some(
                fault.help(help).only_if(rule.is_unknown(), FaultCertainty::Likely).in_known_part(),
            );
        }
    };

    let faults = expression.calls().into_iter().filter_map(|it| judge.check_matcher(it));
    // The first fault that certainly disables the router, or else the first of any kind.
    let worst = faults.min_by_key(|it| !it.is_outage());
    let Some(fault) = worst else {
        // Valid matchers can still exclude each other, as two different hosts that are joined by `&&` do.
        if !router.requests().is_empty() {
            return None;
        }
        let fault = judge.misses("no request has both hosts of this Traefik rule".to_owned());
        return Some(fault.help("join the hosts with `||`"));
    };

    // Options that we couldn't read (`is_open`) can make Traefik 3 use the syntax of version 2. A fault that depends on
    // the version (`ForThisProxy`) is then only likely.
    let may_be_old = judge.syntax == Some(3) && proxy.is_some_and(|it| it.is_open);
    let is_doubtful = may_be_old && fault.certainty == FaultCertainty::ForThisProxy;
    // Values with unknown variables weren't checked, so the fault is in the known part of the rule.
    Some(fault.only_if(is_doubtful, FaultCertainty::Likely).in_known_part())
}

struct Judge<'a> {
    router: TraefikObject<'a>,
    at: &'a TraefikLocation,
    syntax: Option<u32>,
    version: ReleaseRange,
}

impl<'a> Judge<'a> {
    fn new(
        router: TraefikObject<'a>,
        at: &'a TraefikLocation,
        proxy: Option<&TraefikProxy>,
    ) -> Self {
        let version = proxy.map_or_default(|it| it.version);
        Self { router, at, syntax: syntax(Some(router), proxy), version }
    }

    fn disables(&self, message: String) -> TraefikFault {
        TraefikFault::new(FaultTopic::Rule, FaultEffect::DisablesRouter, self.at, message)
    }

    fn misses(&self, message: String) -> TraefikFault {
        TraefikFault::new(FaultTopic::Rule, NO_MATCH, self.at, message)
    }

    /// Returns the names of the matchers that the router can use.
    fn known_names(&self) -> impl Iterator<Item = &'static str> {
        names(self.router.protocol, self.syntax).map(|(name, _)| name)
    }

    /// Starts the fault of a matcher that the router cannot use.
    fn no_such_matcher(&self, name: &str) -> TraefikFault {
        let version = self.syntax.map_or_default(|it| format!(" {it}"));
        let scope =
            if self.router.protocol == TraefikProtocol::Tcp { " for TCP routers" } else { "" };
        self.disables(format!("Traefik{version} has no matcher {}{scope}", backticked(name)))
            .help(format!("use one of {}", backticked_sorted_list(self.known_names())))
            .with_spelling_suggestion(name, closest_spelling(name, self.known_names()))
    }

    /// Returns the fault of one matcher in a rule.
    fn check_matcher(&self, MatcherCall { name, values }: &MatcherCall) -> Option<TraefikFault> {
        let table = if self.router.protocol == TraefikProtocol::Http { HTTP } else { TCP };
        // Traefik also reads `pathprefix`, `PATHPREFIX` and `Pathprefix`, but no other mix of cases.
        let has_one_case =
            !name.contains(char::is_lowercase) || !name.chars().skip(1).any(char::is_uppercase);
        let row = table
            .iter()
            .find(|(own, ..)| own == name || (has_one_case && own.eq_ignore_ascii_case(name)));

        match row {
            Some(&(name, _, least, most)) if self.known_names().any(|it| it == name) => {
                self.check_values(name, values, least, most)
            }
            // Only the other syntax has it.
            Some(_) => Some(self.no_such_matcher(name).cap_certainty(FaultCertainty::ForThisProxy)),
            // Only a new minor version adds a matcher.
            None if self.version.coverage(&LAST_READ) != TableCoverage::LaterSeries
                || is_slip_of_any(name, self.known_names()) =>
            {
                Some(self.no_such_matcher(name))
            }
            None => Some(
                self.no_such_matcher(name).unless_added_in(self.version, FaultCertainty::Likely),
            ),
        }
    }

    /// Returns the first fault in the `values` of the matcher `name`, such as the two hosts in
    /// ``Host(`a.com`, `b.com`)``.
    ///
    /// `least` and `most` are the numbers of values that it takes in Traefik 3. `self.syntax` is the major version of
    /// the rule syntax, if known. `self.disables` builds a fault for which Traefik disables the router.
    fn check_values(
        &self,
        name: &str,
        values: &[String],
        least: usize,
        most: usize,
    ) -> Option<TraefikFault> {
        if values.len() < least || values.iter().any(String::is_empty) {
            let help = if least == 1 {
                "put a value between its backticks"
            } else {
                "give it a name and a value"
            };
            return Some(
                self.disables(format!("Traefik's matcher `{name}` lacks a value")).help(help),
            );
        }

        // Traefik 2 accepts several hosts in one `Host`. Traefik 3 needs a matcher for each, joined with `||`.
        if self.syntax == Some(3) && values.len() > most {
            let single_matchers =
                values.chunks(most).map(|it| format!("{name}(`{}`)", it.join("`, `")));
            let help = format!(
                "write {}",
                backticked_snippet(&single_matchers.collect::<Vec<_>>().join(" || "))
            );
            // The rewritten rule is only offered for matchers of one value. Others, such as `Header`, take a name too.
            let help = if most == 1 { help } else { "use one matcher for each name".to_owned() };
            let fault = self
                .disables(format!("Traefik 3 does not accept {} values in `{name}`", values.len()));
            return Some(fault.help(help).cap_certainty(FaultCertainty::ForThisProxy));
        }

        // The first of two values is the name of a header or a parameter, and isn't checked. `Query` is the exception,
        // because Traefik 2 expects `NAME=VALUE` there.
        let starts_with_name = most == 2 && name != "Query";
        let values = values.iter().skip(usize::from(starts_with_name));
        values.filter(|it| !has_unknown_part(it)).find_map(|it| self.check_value(name, it))
    }

    /// Returns the fault in one value of the matcher `name`. It either disables the router, or makes it miss requests.
    ///
    /// `self.syntax` is the major version of the rule syntax, if known. Version 2 has named patterns such as
    /// `/{id:[0-9]+}`, where version 3 has plain regular expressions. A rule that was written for the other version
    /// often loads, but does not match.
    ///
    /// The first arm that applies decides. A path without its `/` disables the router, so that is tested before the
    /// mistakes that make it miss requests.
    fn check_value(&self, name: &str, value: &str) -> Option<TraefikFault> {
        // The matchers for headers have no named patterns, so braces in their values are not taken for one.
        let has_pattern = has_named_pattern(value) && !name.starts_with("Header");
        let shown = || backticked(value);

        let fault = match (name, self.syntax) {
            ("ClientIP", _) if !is_range(value) => self
                .disables(format!("Traefik cannot read {} as a range of addresses", shown()))
                .help("write an address, or a range such as `10.0.0.0/8`"),
            ("Path" | "PathPrefix", _) if !value.starts_with('/') => {
                self.disables(format!("Traefik needs a `/` before the path {}", shown())).help("start the path with `/`")
            }
            // `Host` and `HostSNI` take a literal name, so they are left to `check_host` in the next arm.
            (_, Some(3)) if has_pattern && !matches!(name, "Host" | "HostSNI") => self
                .misses(format!("Traefik 3 does not replace the pattern in {}", shown()))
                .help("write a plain regular expression, or add the option `rulesyntax` with the value `v2`"),
            ("Host" | "HostHeader" | "HostSNI", _) => return self.check_host(value),
            ("Path" | "PathPrefix", _) if !has_pattern && value.contains('*') => self
                .misses(format!("Traefik takes the `*` in the path {} literally", shown()))
                .help("use `PathPrefix` with the part before the `*`"),
            ("Query", Some(2)) if !value.contains('=') => self
                .disables("Traefik 2 needs `NAME=VALUE` in `Query`".to_owned())
                .help("write ``Query(`NAME=VALUE`)``")
                .cap_certainty(FaultCertainty::Likely),
            // In version 2, a regular expression only counts inside braces, so `^.+\.example\.com$` is plain text.
            ("HostRegexp", Some(2)) if !value.contains('{') && value.contains(['^', '\\', '*', '+', '[']) => self
                .misses(format!("Traefik 2 takes {} literally", shown()))
                .help("write each variable part as `{name:pattern}`"),
            // With an unknown syntax, the fault is only likely, because the rule may be meant for version 2.
            (_, Some(3) | None) if name.ends_with("Regexp") && !has_pattern => self
                .disables(format!("Traefik cannot read the regular expression in `{name}`, which {}", regex_problem(value)?))
                .help("use the syntax of Go, in which `.+` stands for any text")
                .cap_certainty(if self.syntax.is_some() { FaultCertainty::ForThisProxy } else { FaultCertainty::Likely }),
            _ => return None,
        };
        Some(fault)
    }

    /// Returns the fault of a host that Traefik refuses, or that no request can have.
    fn check_host(&self, host: &str) -> Option<TraefikFault> {
        let is_tcp = self.router.protocol == TraefikProtocol::Tcp;
        if !host.is_ascii() {
            let fault = self
                .disables(format!("Traefik accepts only ASCII in the host {}", backticked(host)));
            return Some(fault.help("write the host in Punycode, which starts with `xn--`"));
        }

        // A TCP router learns the host from the TLS handshake, so without TLS it can only match `*`.
        if is_tcp && host != "*" && !self.router.may_have("tls") {
            let fault = self.disables(format!(
                "router {} needs TLS to match {}",
                backticked(self.router.name()),
                backticked(host)
            ));
            return Some(fault.help(
                "add the option `tls` to the router, or match every host with ``HostSNI(`*`)``",
            ));
        }

        let help = match host {
            "*" if is_tcp => return None,
            // A wildcard is only reported for a version that is known to be older than this.
            _ if host.contains('*') && self.version.is_before([3, 6, 10]) => {
                "use a matcher with a regular expression"
            }
            _ if host.contains("://") => "remove the scheme",
            _ if host.contains('/') => "match the path with `PathPrefix`",
            _ if host.contains([',', '|']) => {
                "use one matcher for each host, and join them with `||`"
            }
            _ if host.contains("{{") => {
                "write the host itself; Traefik fills in templates only in `defaultRule`"
            }
            _ if host.contains([' ', '"', '\'']) => "remove the spaces and quotes",
            // A colon starts a port, unless the host is an IPv6 address.
            _ if host.contains(':') && host.trim_matches(['[', ']']).parse::<IpAddr>().is_err() => {
                "write only the name; the entry point decides the port"
            }
            _ => return None,
        };
        Some(
            self.misses(format!("no request to Traefik has the host {}", backticked(host)))
                .help(help),
        )
    }
}

/// Whether a value has `{name}` or `{name:pattern}`, which begins with a letter.
fn has_named_pattern(value: &str) -> bool {
    let end = value.rfind('}').unwrap_or(0);
    value[..end].match_indices('{').any(|(at, _)| {
        // A regular expression has braces in `\p{L}`, `\x{FF}` and `\{`.
        let is_escape = ["\\", "\\p", "\\P", "\\x"].iter().any(|it| value[..at].ends_with(it));
        !is_escape && value[at + 1..].starts_with(|it: char| it.is_ascii_alphabetic())
    })
}
