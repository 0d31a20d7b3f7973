//! The rules for refusals, sorted by ID.

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::Group::{Compose, References, Swarm, Variables, Yaml};
use crate::rules::framework::rule::{Check, Group, Mark, Preset, Rule, Traits};
use crate::rules::refusals::{check, created};

pub(crate) const COMMAND_SYNTAX: RefusalRule =
    refusal("command-syntax", Compose, "command cannot be split into words");
pub(crate) const COMPOSE_ONLY_KEY: RefusalRule =
    refusal("compose-only-key", Compose, "`docker stack deploy` does not support a key")
        .marking_unnecessary();
pub(crate) const CONFIG_EMPTY: RefusalRule =
    refusal("config-empty", Swarm, "file of a config is empty");
pub(crate) const CONFIG_TOO_LARGE: RefusalRule =
    refusal("config-too-large", Swarm, "file of a config is too large");
pub(crate) const DEPENDS_ON_LONG_FORM: RefusalRule =
    refusal("depends-on-long-form", Compose, "`depends_on` is a mapping");
pub(crate) const DNSRR_WITH_INGRESS_PORT: RefusalRule = refusal(
    "dnsrr-with-ingress-port",
    Swarm,
    "`dnsrr` does not work with a port in the routing mesh",
);
pub(crate) const DUPLICATE_FILE_TARGET: RefusalRule = refusal(
    "duplicate-file-target",
    References,
    "2 secrets or configs of a service have the same target",
);
pub(crate) const DUPLICATE_KEY: RefusalRule =
    refusal("duplicate-key", Yaml, "key is defined twice");
pub(crate) const DUPLICATE_LIST_ITEM: RefusalRule =
    refusal("duplicate-list-item", Compose, "list contains the same item twice")
        .marking_unnecessary();
pub(crate) const DUPLICATE_MERGE_KEY: RefusalRule =
    refusal("duplicate-merge-key", Yaml, "mapping has 2 merge keys");
pub(crate) const DUPLICATE_MOUNT_TARGET: RefusalRule =
    refusal("duplicate-mount-target", Swarm, "2 mounts of a service have the same target");
pub(crate) const ENV_FILE_FORMAT: RefusalRule =
    refusal("env-file-format", References, "line of an env file cannot be read");
pub(crate) const ENV_FILE_LONG_FORM: RefusalRule =
    refusal("env-file-long-form", Compose, "`env_file` is a mapping");
pub(crate) const ENV_FILE_MISSING: RefusalRule =
    refusal("env-file-missing", References, "`env_file` cannot be read").with_one_cause();
pub(crate) const EXTERNAL_NETWORK_SCOPE: RefusalRule =
    refusal("external-network-scope", References, "external network exists on only one node");
pub(crate) const EXTERNAL_WITH_OPTIONS: RefusalRule =
    refusal("external-with-options", Compose, "external object has options");
pub(crate) const FAILURE_RATIO_RANGE: RefusalRule =
    refusal("failure-ratio-range", Swarm, "failure ratio is not between 0 and 1");
pub(crate) const FORBIDDEN_KEY: RefusalRule =
    refusal("forbidden-key", Compose, "Docker refuses a key of older Compose files");
pub(crate) const GLOBAL_WITH_REPLICAS: RefusalRule =
    refusal("global-with-replicas", Compose, "`replicas` is set for a global service");
pub(crate) const IMAGE_MISSING: RefusalRule =
    refusal("image-missing", Compose, "service has no image").with_one_cause();
pub(crate) const IMAGE_REFERENCE_INVALID: RefusalRule =
    refusal("image-reference-invalid", Compose, "image reference is not valid");
pub(crate) const INGRESS_NETWORK_ATTACHED: RefusalRule =
    refusal("ingress-network-attached", Swarm, "service uses the network of the routing mesh");
pub(crate) const INVALID_BYTE_SIZE: RefusalRule =
    refusal("invalid-byte-size", Compose, "value is not an amount of memory");
pub(crate) const INVALID_CONSTRAINT: RefusalRule =
    refusal("invalid-constraint", Swarm, "placement constraint is not valid");
pub(crate) const INVALID_CPU_VALUE: RefusalRule =
    refusal("invalid-cpu-value", Compose, "value is not a number of CPUs");
pub(crate) const INVALID_CREDENTIAL_SPEC: RefusalRule =
    refusal("invalid-credential-spec", Compose, "credential spec is not valid");
pub(crate) const INVALID_DURATION: RefusalRule =
    refusal("invalid-duration", Compose, "value is not a duration");
pub(crate) const INVALID_ENUM: RefusalRule =
    refusal("invalid-enum", Compose, "key does not allow this value").suggesting_spelling();
pub(crate) const INVALID_INTERPOLATION: RefusalRule =
    refusal("invalid-interpolation", Variables, "Docker cannot read a `$` expression");
pub(crate) const INVALID_NAME: RefusalRule =
    refusal("invalid-name", Compose, "name contains characters that are not allowed");
pub(crate) const INVALID_RESTART_POLICY: RefusalRule =
    refusal("invalid-restart-policy", Compose, "restart policy is not valid").suggesting_spelling();
pub(crate) const INVALID_SUBNET: RefusalRule =
    refusal("invalid-subnet", Swarm, "subnet of a network is not valid");
pub(crate) const INVALID_TEMPLATE: RefusalRule =
    refusal("invalid-template", Swarm, "Swarm does not know a template placeholder");
pub(crate) const JOB_UPDATE_CONFIG: RefusalRule =
    refusal("job-update-config", Swarm, "job has an `update_config`");
pub(crate) const KEY_NEEDS_NEWER_VERSION: RefusalRule =
    refusal("key-needs-newer-version", Compose, "key needs a newer `version`");
pub(crate) const MISSING_EXTERNAL_CONFIG: RefusalRule =
    refusal("missing-external-config", References, "external config does not exist")
        .reading_scripts()
        .suggesting_spelling();
pub(crate) const MISSING_EXTERNAL_NETWORK: RefusalRule =
    refusal("missing-external-network", References, "external network does not exist")
        .suggesting_spelling();
pub(crate) const MISSING_EXTERNAL_SECRET: RefusalRule =
    refusal("missing-external-secret", References, "external secret does not exist")
        .reading_scripts()
        .suggesting_spelling();
pub(crate) const MISSING_FILE: RefusalRule =
    refusal("missing-file", References, "file of a secret or config cannot be read")
        .with_one_cause();
pub(crate) const MISSING_KEY: RefusalRule =
    refusal("missing-key", Compose, "required key is missing");
pub(crate) const MOUNT_OPTION_MISMATCH: RefusalRule =
    refusal("mount-option-mismatch", Compose, "mount has options of a different type of mount");
pub(crate) const MOUNT_SYNTAX: RefusalRule =
    refusal("mount-syntax", Compose, "short form of a mount is not valid");
pub(crate) const NAME_CONFLICT: RefusalRule =
    refusal("name-conflict", Swarm, "2 names differ only in upper and lower case");
pub(crate) const NON_FINITE_NUMBER: RefusalRule =
    refusal("non-finite-number", Yaml, "value is infinite or not a number");
pub(crate) const NON_TEXT_KEY: RefusalRule = refusal("non-text-key", Yaml, "key is not a string");
pub(crate) const NOT_A_MAPPING: RefusalRule =
    refusal("not-a-mapping", Yaml, "file is not a mapping");
pub(crate) const NUMBER_OUT_OF_RANGE: RefusalRule =
    refusal("number-out-of-range", Compose, "number is negative or too large");
pub(crate) const OBJECT_NAME_INVALID: RefusalRule =
    refusal("object-name-invalid", Swarm, "name of a network, secret or config is not valid");
pub(crate) const PORT_CONFLICT: RefusalRule =
    refusal("port-conflict", Swarm, "2 services publish the same port");
pub(crate) const PORT_DUPLICATE_IN_SERVICE: RefusalRule =
    refusal("port-duplicate-in-service", Swarm, "service publishes the same port twice");
pub(crate) const PORT_SYNTAX: RefusalRule =
    refusal("port-syntax", Compose, "short form of a port is not valid");
pub(crate) const REQUIRED_VARIABLE_MISSING: RefusalRule =
    refusal("required-variable-missing", Variables, "required variable is not set")
        .with_one_cause();
pub(crate) const RESOURCE_BELOW_MINIMUM: RefusalRule =
    refusal("resource-below-minimum", Swarm, "limit or reservation is too small");
pub(crate) const SECRET_DRIVER_AND_FILE: RefusalRule =
    refusal("secret-driver-and-file", Compose, "secret has both a driver and a file");
pub(crate) const SECRET_EMPTY: RefusalRule =
    refusal("secret-empty", Swarm, "file of a secret is empty");
pub(crate) const SECRET_TOO_LARGE: RefusalRule =
    refusal("secret-too-large", Swarm, "file of a secret is too large");
pub(crate) const SERVICE_NAME_INVALID: RefusalRule =
    refusal("service-name-invalid", Swarm, "name of a service is not valid");
pub(crate) const SERVICE_NAME_TOO_LONG: RefusalRule =
    refusal("service-name-too-long", Swarm, "name of a service is too long");
pub(crate) const STACK_NAME_INVALID: RefusalRule =
    refusal("stack-name-invalid", Compose, "name of the stack is not valid");
pub(crate) const UNDEFINED_CONFIG: RefusalRule =
    refusal("undefined-config", References, "config is not declared")
        .suggesting_spelling()
        .needing_all_files();
pub(crate) const UNDEFINED_NETWORK: RefusalRule =
    refusal("undefined-network", References, "network is not declared")
        .suggesting_spelling()
        .needing_all_files();
pub(crate) const UNDEFINED_SECRET: RefusalRule =
    refusal("undefined-secret", References, "secret is not declared")
        .suggesting_spelling()
        .needing_all_files();
pub(crate) const UNDEFINED_VOLUME: RefusalRule =
    refusal("undefined-volume", References, "volume is not declared")
        .suggesting_spelling()
        .needing_all_files();
pub(crate) const UNKNOWN_KEY: RefusalRule =
    refusal("unknown-key", Compose, "Docker does not know the key").suggesting_spelling();
pub(crate) const VARIABLE_TYPE: RefusalRule =
    refusal("variable-type", Variables, "variable has a value of the wrong type");
pub(crate) const VERSION_MISMATCH: RefusalRule =
    refusal("version-mismatch", Compose, "files of a stack have different versions");
pub(crate) const VERSION_UNSUPPORTED: RefusalRule =
    refusal("version-unsupported", Compose, "Docker does not support the `version`");
pub(crate) const WRONG_TYPE: RefusalRule =
    refusal("wrong-type", Compose, "value has the wrong type");
pub(crate) const YAML_BOOL_VALUE: RefusalRule =
    refusal("yaml-bool-value", Compose, "`true` or `false` is used instead of a string");
pub(crate) const YAML_SYNTAX: RefusalRule = refusal("yaml-syntax", Yaml, "file is not valid YAML");

/// A rule whose errors mean that Docker or the manager refuses the deploy.
pub(crate) struct RefusalRule {
    pub(crate) rule: Rule,
    pub(crate) traits: Traits,
}

const fn refusal(id: &'static str, group: Group, summary: &'static str) -> RefusalRule {
    let rule = Rule {
        id,
        summary,
        group,
        severity: Severity::Error,
        preset: Preset::Default,
        check: Check::Problem(check),
        ..Rule::USUAL
    };
    RefusalRule { rule, traits: Traits::STOPS_DEPLOY }
}

impl RefusalRule {
    const fn marking_unnecessary(mut self) -> Self {
        self.rule.mark = Mark::Unnecessary;
        self
    }

    const fn reading_scripts(mut self) -> Self {
        const CHECKS: &[Check] = &[
            Check::Problem(check),
            Check::Stack(created::check_without_swarm),
            Check::Cluster(created::check),
        ];
        self.rule.check = Check::Several(CHECKS);
        self
    }

    const fn with_one_cause(mut self) -> Self {
        self.traits.has_one_cause = true;
        self
    }

    const fn suggesting_spelling(mut self) -> Self {
        self.traits.suggests_spelling = true;
        self
    }

    const fn needing_all_files(mut self) -> Self {
        self.traits.needs_all_files = true;
        self
    }
}
