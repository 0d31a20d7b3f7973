//! Detects logging options that the service's logging driver will reject.
//!
//! ## Why
//!
//! Each logging driver has its own options. For example, only `json-file` and `local` support
//! `max-size`. `docker stack deploy` doesn't validate these options, so the deployment succeeds,
//! but the nodes then reject the service's tasks.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     logging:
//!       driver: json-file
//!       options: {max_size: 10m}
//! ```
//!
//! ## Fix
//!
//! Correct or remove the option. In this example, `max_size` should be `max-size`:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     logging:
//!       driver: json-file
//!       options: {max-size: 10m}
//! ```
//!
//! ## Details
//!
//! A missing option is only a warning, because it might be set in `/etc/docker/daemon.json` on the
//! nodes. The options of logging plugins aren't checked.
//!
//! If your inventory includes the nodes' Docker versions, the rule also reports options that a node
//! doesn't support yet, or no longer supports.
//!
//! ## Source
//!
//! moby/moby, `ValidateLogOpt` of each driver in `daemon/logger`, from Docker 20.10 to 29.10. For a newer
//! Docker, an unknown option or keyword is a warning, unless it is one letter away from a known one.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::{Text, text};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::release::Version;

use crate::behavior::constraints::has_unknown_constraint;
use crate::behavior::message_format::{
    backticked, backticked_sorted_list, closest_spelling, did_you_mean_help, spelling_fix_title,
};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{
    Check, Group, Rule, RuleContext, RuleImpact, RuleTag, StackOnCluster,
};
use crate::rules::placement::placing::nodes_matching_constraints;
use crate::rules::shared::engines::{
    complete_tables_assumption, describe_node_engine, nodes_with_engine_version,
};

pub(crate) const RULE: Rule = Rule {
    id: "log-option-refused",
    summary: "logging driver rejects an option",
    group: Group::Compose,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Several(&[Check::Service(check), Check::Placement(check_versions)]),
    can_be_info: true,
    tags: &[RuleTag::SuggestsSpelling],
    ..Rule::DEFAULT
};

/// The options that add attributes to each message.
const ATTRIBUTES: &str = "env env-regex labels labels-regex tag";

/// The options of every driver, besides those that start with `cache-`.
const COMMON: &str = "max-buffer-size mode";

/// A built-in logging driver. Lists of options are separated by spaces.
struct Driver {
    name: &'static str,
    options: &'static str,
    attributes: &'static str,
    required: &'static str,
}

const JSON_FILE: Driver = Driver {
    name: "json-file",
    options: "compress max-file max-size",
    attributes: ATTRIBUTES,
    required: "",
};

const DRIVERS: &[Driver] = &[
    JSON_FILE,
    Driver { name: "local", ..JSON_FILE },
    Driver { name: "journald", options: "", ..JSON_FILE },
    Driver {
        name: "awslogs",
        options: "awslogs-create-group awslogs-create-stream awslogs-credentials-endpoint \
                  awslogs-datetime-format awslogs-endpoint awslogs-force-flush-interval-seconds \
                  awslogs-format awslogs-group awslogs-max-buffered-events \
                  awslogs-multiline-pattern awslogs-region awslogs-stream \
                  awslogs-entity-attributes awslogs-entity-environment awslogs-entity-service-name",
        attributes: "tag",
        required: "awslogs-group",
    },
    Driver {
        name: "fluentd",
        options: "fluentd-address fluentd-async fluentd-async-connect \
                  fluentd-async-reconnect-interval fluentd-buffer-limit fluentd-max-retries \
                  fluentd-read-timeout fluentd-request-ack fluentd-retry-wait \
                  fluentd-sub-second-precision fluentd-write-timeout",
        ..JSON_FILE
    },
    Driver {
        name: "gcplogs",
        options: "gcp-log-cmd gcp-meta-id gcp-meta-name gcp-meta-zone gcp-project",
        attributes: "env env-regex labels labels-regex",
        required: "",
    },
    Driver {
        name: "gelf",
        options: "gelf-address gelf-compression-level gelf-compression-type \
                  gelf-tcp-max-reconnect gelf-tcp-reconnect-delay",
        attributes: ATTRIBUTES,
        required: "gelf-address",
    },
    Driver {
        name: "splunk",
        options: "splunk-caname splunk-capath splunk-format splunk-gzip splunk-gzip-level \
                  splunk-index splunk-index-acknowledgment splunk-insecureskipverify splunk-source \
                  splunk-sourcetype splunk-token splunk-url splunk-verify-connection",
        attributes: ATTRIBUTES,
        required: "splunk-token splunk-url",
    },
    Driver {
        name: "syslog",
        options: "syslog-address syslog-facility syslog-format syslog-tls-ca-cert syslog-tls-cert \
                  syslog-tls-key syslog-tls-skip-verify",
        ..JSON_FILE
    },
];

/// A change of the options of a driver, in the first version of Docker that has it.
enum OptionChange {
    Added(Version),
    /// With the option that replaces it.
    Removed(Version, &'static str),
}

/// The driver, its options, and their change.
const CHANGES: &[(&str, &str, OptionChange)] = &[
    ("awslogs", "awslogs-create-stream awslogs-format", OptionChange::Added(Version(23, 0, 0))),
    (
        "awslogs",
        "awslogs-entity-attributes awslogs-entity-environment awslogs-entity-service-name",
        OptionChange::Added(Version(29, 8, 0)),
    ),
    ("fluentd", "fluentd-async-connect", OptionChange::Removed(Version(28, 0, 0), "fluentd-async")),
    ("fluentd", "fluentd-async-reconnect-interval", OptionChange::Added(Version(23, 0, 0))),
    ("fluentd", "fluentd-read-timeout", OptionChange::Added(Version(29, 0, 0))),
    ("fluentd", "fluentd-write-timeout", OptionChange::Added(Version(28, 2, 0))),
    ("local", ATTRIBUTES, OptionChange::Added(Version(29, 5, 0))),
];

const FACILITIES: &str = "auth authpriv cron daemon ftp kern local0 local1 local2 local3 local4 local5 \
                          local6 local7 lpr mail news syslog user uucp";

impl Driver {
    fn all_options(&self) -> impl Iterator<Item = &'static str> {
        [self.options, self.attributes, COMMON].into_iter().flat_map(str::split_whitespace)
    }
}

fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(logging) = &service.logging else { return };
    let options = logging.options.as_deref().unwrap_or_default();
    match &logging.driver {
        Some(name) => check_driver(name, options, stack, context),
        None => check_spelling(options, context),
    }
}

/// Checks the options for the default driver of the nodes. That is unknown, so only misspellings are reported.
fn check_spelling(options: &[Named<Text>], context: &mut RuleContext) {
    for option in options {
        let name = option.name.value.as_str();
        let is_known = DRIVERS.iter().flat_map(Driver::all_options).any(|it| it == name);
        if !is_known && closest_spelling(name, JSON_FILE.all_options()).is_some() {
            report_unknown(option, &JSON_FILE, Some(Assumption::Likely), context);
        }
    }
}

/// Checks the `logging.options` of a service against the built-in driver `name`, such as `max-size` for `json-file`.
/// The deploy succeeds with a wrong option, but the nodes reject every task.
///
/// Other drivers, such as plugins, aren't checked. `complete_tables_assumption` makes a finding less certain if the
/// nodes run a newer Docker than our tables describe.
fn check_driver(name: &Text, options: &[Named<Text>], stack: &Stack, context: &mut RuleContext) {
    let Some(driver) =
        DRIVERS.iter().find(|it| it.name == name.value && !FieldValue::of(name).is_unknown())
    else {
        return;
    };

    let mut has_unknown_option = false;
    // Every driver accepts the options that start with `cache-`.
    for option in options.iter().filter(|it| !it.name.value.starts_with("cache-")) {
        if !driver.all_options().any(|it| it == option.name.value) {
            let doubt = complete_tables_assumption(&option.name.value, driver.all_options(), stack);
            report_unknown(option, driver, doubt, context);
            has_unknown_option = true;
        } else if let Some((valid, expected)) =
            expected_value(&option.name.value, &option.value, driver)
        {
            let message = format!(
                "the `{}` driver rejects the value of {}",
                driver.name,
                backticked(&option.name.value)
            );
            context
                .draft()
                .assuming(valid.assumption(&option.value.value, stack))
                .report(&option.value, message)
                .help(format!("use {expected}"));
        }
    }

    // A misspelled option would also be reported as missing, and an unknown value can't be compared.
    if !has_unknown_option && options.iter().all(|it| !FieldValue::of(&it.value).is_unknown()) {
        check_required_options(name, options, driver, context);
        check_conflicts(options, stack, context);
    }
}

/// Reports a logging option that the Docker version of a node doesn't have yet, or no longer has. For example, Docker
/// 28 has removed `fluentd-async-connect`.
///
/// `CHANGES` lists these options. The finding is certain only if all nodes that can run the service lack it.
fn check_versions(
    service: &Named<Service>,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    let Some(logging) = &service.logging else { return };
    let driver = text(logging.driver.as_ref());
    for option in logging.options.iter().flatten() {
        let name = option.name.value.as_str();
        let has_option = |(changed_driver, options, _): &&(&str, &str, OptionChange)| {
            *changed_driver == driver && options.split(' ').any(|it| it == name)
        };
        let Some((.., change)) = CHANGES.iter().find(has_option) else { continue };

        let nodes = nodes_matching_constraints(service, deployment.cluster);
        let (lacking, help) = match *change {
            OptionChange::Added(since) => (
                nodes_with_engine_version(&nodes, |it| it < since),
                format!("remove it, or update Docker to {since} or newer"),
            ),
            OptionChange::Removed(since, instead) => {
                (nodes_with_engine_version(&nodes, |it| it >= since), format!("use `{instead}`"))
            }
        };
        let Some(node) = lacking.first() else { continue };

        let message = format!(
            "the `{driver}` driver of {} has no option {}",
            describe_node_engine(node),
            backticked(name)
        );
        // An unknown constraint may keep the tasks off that node.
        let doubt =
            if has_unknown_constraint(service) { Assumption::Possible } else { Assumption::Likely };
        let finding = context
            .draft()
            .assuming_if(lacking.len() < nodes.len(), doubt)
            .report(&option.name, message)
            .help(help);
        if lacking.len() == nodes.len() {
            finding.note("The nodes will reject every task of the service.");
        } else {
            finding.note("That node will reject the tasks that are assigned to it.");
        }
    }
}

/// Reports logging options that the driver rejects in combination, such as `gelf-compression-type` with a
/// `gelf-address` that starts with `tcp://`.
fn check_conflicts(options: &[Named<Text>], stack: &Stack, context: &mut RuleContext) {
    let option = |name: &str| options.iter().find(|it| it.name.value == name);
    let address = option("gelf-address").filter(|it| !stack.is_unknown(it.value.span()));
    let has_scheme = |scheme| address.is_some_and(|it| it.value.value.starts_with(scheme));

    for entry in options {
        let other = match entry.name.value.as_str() {
            name if name.starts_with("gelf-compression-") && has_scheme("tcp://") => {
                "a TCP address"
            }
            name if name.starts_with("gelf-tcp-") && has_scheme("udp://") => "a UDP address",
            "awslogs-multiline-pattern" if option("awslogs-datetime-format").is_some() => {
                "`awslogs-datetime-format`"
            }
            _ => continue,
        };

        let message =
            format!("the driver rejects {} together with {other}", backticked(&entry.name.value));
        context
            .report(&entry.name, message)
            .note("The nodes will reject every task of the service.")
            .help("remove the option");
    }
}

/// Reports a logging `option` that the `driver` doesn't have, and offers to correct a misspelling such as `max_size`.
///
/// `doubt` lowers the severity if we can't be sure, for example because the nodes run a newer Docker than we know.
fn report_unknown(
    option: &Named<Text>,
    driver: &Driver,
    doubt: Option<Assumption>,
    context: &mut RuleContext,
) {
    let name = &option.name;
    let near = closest_spelling(&name.value, driver.all_options());
    let patch = near.and_then(|it| context.corrected(name.span(), &name.value, it));
    let list_valid_options = || {
        format!("remove it, or use one of {}", backticked_sorted_list(driver.all_options())).into()
    };
    context
        .draft()
        .assuming(doubt)
        .of_typo_if(patch.is_some())
        .report(
            name,
            format!("the `{}` driver has no option {}", driver.name, backticked(&name.value)),
        )
        .note("The nodes will reject every task of the service.")
        .help(near.map_or_else(list_valid_options, did_you_mean_help))
        .fix(Patch::risky(patch, spelling_fix_title(near)));
}

/// The values that an option takes. Lists are separated by spaces.
#[derive(Clone, Copy)]
enum ValidValues {
    /// A size, a number or a boolean. Holds whether the value is one.
    Format(bool),
    Keywords(&'static str),
    /// An address with one of these schemes.
    Schemes(&'static str),
}

impl ValidValues {
    fn include(self, value: &str) -> bool {
        match self {
            Self::Format(is_valid) => is_valid,
            _ if value.is_empty() => true,
            Self::Keywords(words) => words.split(' ').any(|it| it == value),
            Self::Schemes(schemes) => value.split_once("://").is_some_and(|(scheme, _)| {
                schemes.split(' ').any(|it| it.eq_ignore_ascii_case(scheme))
            }),
        }
    }

    /// Returns what the finding about another `value` assumes. A newer Docker can add a keyword or a scheme.
    fn assumption(self, value: &str, stack: &Stack) -> Option<Assumption> {
        let (name, known) = match self {
            Self::Format(_) => return None,
            Self::Keywords(words) => (value, words),
            Self::Schemes(schemes) => (value.split_once("://")?.0, schemes),
        };
        complete_tables_assumption(name, known.split(' '), stack)
    }
}

/// Checks the `value` of a logging `option`, such as `10m` for `max-size`. If Docker would reject it, returns the
/// valid values and their description, which completes the help "use …".
///
/// Returns `None` if the value is valid or unknown, or if the values of this option aren't checked.
fn expected_value(
    option: &str,
    value: &Text,
    driver: &Driver,
) -> Option<(ValidValues, &'static str)> {
    use ValidValues::{Format, Keywords, Schemes};

    if FieldValue::of(value).is_unknown() {
        return None;
    }

    let value = value.value.as_str();
    let (valid, expected) = match option {
        // `json-file` also rejects a size of 0, which has no digit from 1 to 9.
        "max-size" if driver.name == JSON_FILE.name && is_size(value) => (
            Format(value.contains(|it| matches!(it, '1'..='9'))),
            "a size above 0, or remove the option",
        ),
        // A facility can also be given by its number, from 0 to 23.
        "syslog-facility" if value.parse::<u8>().is_ok_and(|it| it <= 23) => return None,
        "syslog-facility" => (Keywords(FACILITIES), "a facility such as `daemon` or `local0`"),
        "max-size" | "max-buffer-size" => (Format(is_size(value)), "a size such as `10m`"),
        // `json-file` needs at least 1 file, whereas `local` also accepts 0.
        "max-file" => {
            let least = i64::from(driver.name == JSON_FILE.name);
            let is_valid = value.parse::<i64>().is_ok_and(|it| it >= least);
            (Format(is_valid), "a number of files, such as `\"3\"`")
        }
        "compress" | "fluentd-async" | "awslogs-create-group" | "awslogs-create-stream" => {
            let booleans = Keywords("1 t T true True TRUE 0 f F false False FALSE");
            (Format(booleans.include(value)), "`\"true\"` or `\"false\"`")
        }
        "mode" => (Keywords("blocking non-blocking"), "`blocking` or `non-blocking`"),
        "gelf-address" => (Schemes("tcp udp"), "an address that starts with `udp://` or `tcp://`"),
        "gelf-compression-type" => (Keywords("gzip none zlib"), "`gzip`, `zlib` or `none`"),
        "splunk-format" => (Keywords("inline json raw"), "`inline`, `json` or `raw`"),
        "syslog-address" => (
            Schemes("tcp tcp+tls udp unix unixgram"),
            "an address that starts with `udp://`, `tcp://`, `tcp+tls://` or `unix://`",
        ),
        "syslog-format" => {
            (Keywords("rfc3164 rfc5424 rfc5424micro"), "`rfc3164`, `rfc5424` or `rfc5424micro`")
        }
        _ => return None,
    };
    (!valid.include(value)).then_some((valid, expected))
}

/// Whether Docker reads a value as a size, such as `10m`, `1.5 GB` or `64KiB`.
fn is_size(value: &str) -> bool {
    let value = value.to_ascii_lowercase();
    let number = value.strip_suffix("ib").or_else(|| value.strip_suffix('b')).unwrap_or(&value);
    let number = number.strip_suffix(['k', 'm', 'g', 't', 'p']).unwrap_or(number);
    number.trim_suffix(' ').parse::<f64>().is_ok_and(|it| it >= 0.0)
}

/// Reports missing logging options, such as `gelf-address` for the driver `gelf`, or `mode: non-blocking` next to
/// `max-buffer-size`. `name` is the driver's name as written in the stack file.
///
/// These findings aren't certain, because a node's `daemon.json` can supply the options.
fn check_required_options(
    name: &Text,
    options: &[Named<Text>],
    driver: &Driver,
    context: &mut RuleContext,
) {
    let option = |name: &str| options.iter().find(|it| it.name.value == name);
    let value = |name: &str| text(option(name).map(|it| &it.value));
    let mut report = |at: &Text, what: &str, help: &str| {
        context
            .draft()
            .assuming(Assumption::Likely)
            .report(at, format!("the `{}` driver needs {what}", driver.name))
            .note("The nodes will reject every task, unless their `daemon.json` sets the option.")
            .help(help);
    };

    for missing in driver.required.split_whitespace().filter(|it| option(it).is_none()) {
        report(name, &format!("the option `{missing}`"), "add it under `logging.options`");
    }
    if value("mode") != "non-blocking"
        && let Some(size) = option("max-buffer-size")
    {
        report(
            &size.name,
            "`mode: non-blocking` for `max-buffer-size`",
            "set `mode: non-blocking`",
        );
    }

    // Only rotated files are compressed, so there must be at least 2. `local` compresses by default, and
    // `json-file` doesn't.
    let compress = option("compress");
    let is_on = matches!(value("compress"), "1" | "t" | "T" | "true" | "True" | "TRUE");
    let lacks_rotation = value("max-size").is_empty() || matches!(value("max-file"), "" | "1");
    let is_on_or_unset = is_on || compress.is_none();
    match (driver.name, compress, option("max-file")) {
        ("json-file", Some(compress), _) if is_on && lacks_rotation => {
            let what = "`max-size` and a `max-file` of at least 2 for `compress`";
            report(&compress.name, what, "set both options, or remove `compress`");
        }
        ("local", _, Some(files)) if files.value.value == "1" && is_on_or_unset => {
            let help = "keep more files, or set `compress: \"false\"`";
            report(&files.value, "a `max-file` of at least 2 to compress logs", help);
        }
        _ => {}
    }
}
