//! The rules for refusals, sorted by ID.

use crate::rules;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Finding;
use crate::rules::framework::rule::Group::{Compose, References, Swarm, Variables, Yaml};
use crate::rules::framework::rule::{
    Absence, Check, Group, Grouping, Mark, Rule, RuleImpact, RuleTag,
};
use crate::rules::refusals::{check, created, descriptor};

pub(crate) const COMMAND_SYNTAX: Rule =
    refusal("command-syntax", Compose, "command cannot be split into words");
pub(crate) const COMPOSE_ONLY_KEY: Rule =
    refusal("compose-only-key", Compose, "`docker stack deploy` does not support a key")
        .marking_unnecessary();
pub(crate) const CONFIG_EMPTY: Rule = refusal("config-empty", Swarm, "file of a config is empty");
pub(crate) const CONFIG_TOO_LARGE: Rule = Rule {
    tags: &[RuleTag::HasCertainWarnings],
    ..refusal("config-too-large", Swarm, "file of a config is too large")
};
pub(crate) const DEPENDS_ON_LONG_FORM: Rule =
    refusal("depends-on-long-form", Compose, "`depends_on` is a mapping");
pub(crate) const DNSRR_WITH_INGRESS_PORT: Rule = refusal(
    "dnsrr-with-ingress-port",
    Swarm,
    "`dnsrr` does not work with a port in the routing mesh",
);
pub(crate) const DUPLICATE_FILE_TARGET: Rule = refusal(
    "duplicate-file-target",
    References,
    "2 secrets or configs of a service have the same target",
);
pub(crate) const DUPLICATE_KEY: Rule = refusal("duplicate-key", Yaml, "key is defined twice");
pub(crate) const DUPLICATE_LIST_ITEM: Rule =
    refusal("duplicate-list-item", Compose, "list contains the same item twice")
        .marking_unnecessary();
pub(crate) const DUPLICATE_MERGE_KEY: Rule =
    refusal("duplicate-merge-key", Yaml, "mapping has 2 merge keys");
pub(crate) const DUPLICATE_MOUNT_TARGET: Rule =
    refusal("duplicate-mount-target", Swarm, "2 mounts of a service have the same target");
pub(crate) const ENV_FILE_FORMAT: Rule =
    refusal("env-file-format", References, "line of an env file cannot be read");
pub(crate) const ENV_FILE_LONG_FORM: Rule =
    refusal("env-file-long-form", Compose, "`env_file` is a mapping");
pub(crate) const ENV_FILE_MISSING: Rule = Rule {
    check: Check::Several(&[Check::Problem(check), Check::Stack(descriptor::check_env_files)]),
    tags: &[RuleTag::ReadsFiles],
    ..refusal("env-file-missing", References, "`env_file` cannot be read").with_one_cause()
};
pub(crate) const EXTERNAL_NETWORK_SCOPE: Rule = Rule {
    check: Check::Several(&[
        Check::Problem(check),
        Check::Stack(created::check_networks_without_swarm),
        Check::Cluster(created::check_networks),
    ]),
    ..refusal("external-network-scope", References, "external network exists on only one node")
};
pub(crate) const EXTERNAL_WITH_OPTIONS: Rule =
    refusal("external-with-options", Compose, "external object has options");
pub(crate) const FAILURE_RATIO_RANGE: Rule =
    refusal("failure-ratio-range", Swarm, "failure ratio is not between 0 and 1");
pub(crate) const FORBIDDEN_KEY: Rule =
    refusal("forbidden-key", Compose, "Docker refuses a key of older Compose files");
pub(crate) const GLOBAL_WITH_REPLICAS: Rule =
    refusal("global-with-replicas", Compose, "`replicas` is set for a global service");
pub(crate) const IMAGE_MISSING: Rule =
    refusal("image-missing", Compose, "service has no image").with_one_cause();
pub(crate) const IMAGE_REFERENCE_INVALID: Rule =
    refusal("image-reference-invalid", Compose, "image reference is not valid");
pub(crate) const INGRESS_NETWORK_ATTACHED: Rule =
    refusal("ingress-network-attached", Swarm, "service uses the network of the routing mesh");
pub(crate) const INVALID_BYTE_SIZE: Rule =
    refusal("invalid-byte-size", Compose, "value is not an amount of memory");
pub(crate) const INVALID_CONSTRAINT: Rule =
    refusal("invalid-constraint", Swarm, "placement constraint is not valid");
pub(crate) const INVALID_CPU_VALUE: Rule =
    refusal("invalid-cpu-value", Compose, "value is not a number of CPUs");
pub(crate) const INVALID_CREDENTIAL_SPEC: Rule =
    refusal("invalid-credential-spec", Compose, "credential spec is not valid");
pub(crate) const INVALID_DURATION: Rule =
    refusal("invalid-duration", Compose, "value is not a duration");
pub(crate) const INVALID_ENUM: Rule =
    refusal("invalid-enum", Compose, "key does not allow this value").suggesting_spelling();
pub(crate) const INVALID_INTERPOLATION: Rule =
    refusal("invalid-interpolation", Variables, "Docker cannot read a `$` expression");
pub(crate) const INVALID_NAME: Rule =
    refusal("invalid-name", Compose, "name contains characters that are not allowed");
pub(crate) const INVALID_RESTART_POLICY: Rule =
    refusal("invalid-restart-policy", Compose, "restart policy is not valid").suggesting_spelling();
pub(crate) const INVALID_SUBNET: Rule =
    refusal("invalid-subnet", Swarm, "subnet of a network is not valid");
pub(crate) const INVALID_TEMPLATE: Rule =
    refusal("invalid-template", Swarm, "Swarm does not know a template placeholder");
pub(crate) const JOB_UPDATE_CONFIG: Rule =
    refusal("job-update-config", Swarm, "job has an `update_config`");
pub(crate) const KEY_NEEDS_NEWER_VERSION: Rule =
    refusal("key-needs-newer-version", Compose, "key needs a newer `version`");
pub(crate) const MISSING_EXTERNAL_CONFIG: Rule =
    refusal("missing-external-config", References, "external config does not exist")
        .reading_scripts()
        .suggesting_spelling();
pub(crate) const MISSING_EXTERNAL_NETWORK: Rule =
    refusal("missing-external-network", References, "external network does not exist")
        .suggesting_spelling();
pub(crate) const MISSING_EXTERNAL_SECRET: Rule =
    refusal("missing-external-secret", References, "external secret does not exist")
        .reading_scripts()
        .suggesting_spelling();
pub(crate) const MISSING_FILE: Rule = Rule {
    check: Check::Several(&[Check::Problem(check), Check::Stack(descriptor::check_objects)]),
    tags: &[RuleTag::ReadsFiles],
    ..refusal("missing-file", References, "file of a secret or config cannot be read")
        .with_one_cause()
};
pub(crate) const MISSING_KEY: Rule = refusal("missing-key", Compose, "required key is missing");
pub(crate) const MOUNT_OPTION_MISMATCH: Rule =
    refusal("mount-option-mismatch", Compose, "mount has options of a different type of mount");
pub(crate) const MOUNT_SYNTAX: Rule =
    refusal("mount-syntax", Compose, "short form of a mount is not valid");
pub(crate) const NAME_CONFLICT: Rule =
    refusal("name-conflict", Swarm, "2 names differ only in upper and lower case");
pub(crate) const NON_FINITE_NUMBER: Rule =
    refusal("non-finite-number", Yaml, "value is infinite or not a number");
pub(crate) const NON_TEXT_KEY: Rule = refusal("non-text-key", Yaml, "key is not a string");
pub(crate) const NOT_A_MAPPING: Rule = refusal("not-a-mapping", Yaml, "file is not a mapping");
pub(crate) const NUMBER_OUT_OF_RANGE: Rule =
    refusal("number-out-of-range", Compose, "number is negative or too large");
pub(crate) const OBJECT_NAME_INVALID: Rule =
    refusal("object-name-invalid", Swarm, "name of a network, secret or config is not valid");
pub(crate) const PORT_CONFLICT: Rule =
    refusal("port-conflict", Swarm, "2 services publish the same port");
pub(crate) const PORT_DUPLICATE_IN_SERVICE: Rule =
    refusal("port-duplicate-in-service", Swarm, "service publishes the same port twice");
pub(crate) const PORT_SYNTAX: Rule =
    refusal("port-syntax", Compose, "short form of a port is not valid");
pub(crate) const REQUIRED_VARIABLE_MISSING: Rule =
    refusal("required-variable-missing", Variables, "required variable is not set")
        .with_one_cause();
pub(crate) const RESOURCE_BELOW_MINIMUM: Rule =
    refusal("resource-below-minimum", Swarm, "limit or reservation is too small");
pub(crate) const SECRET_DRIVER_AND_FILE: Rule =
    refusal("secret-driver-and-file", Compose, "secret has both a driver and a file");
pub(crate) const SECRET_EMPTY: Rule = refusal("secret-empty", Swarm, "file of a secret is empty");
pub(crate) const SECRET_TOO_LARGE: Rule =
    refusal("secret-too-large", Swarm, "file of a secret is too large");
pub(crate) const SERVICE_NAME_INVALID: Rule =
    refusal("service-name-invalid", Swarm, "name of a service is not valid");
pub(crate) const SERVICE_NAME_TOO_LONG: Rule =
    refusal("service-name-too-long", Swarm, "name of a service is too long");
pub(crate) const STACK_NAME_INVALID: Rule =
    refusal("stack-name-invalid", Compose, "name of the stack is not valid");
pub(crate) const UNDEFINED_CONFIG: Rule =
    refusal("undefined-config", References, "config is not declared")
        .suggesting_spelling()
        .needing_all_files();
pub(crate) const UNDEFINED_NETWORK: Rule =
    refusal("undefined-network", References, "network is not declared")
        .suggesting_spelling()
        .needing_all_files();
pub(crate) const UNDEFINED_SECRET: Rule =
    refusal("undefined-secret", References, "secret is not declared")
        .suggesting_spelling()
        .needing_all_files();
pub(crate) const UNDEFINED_VOLUME: Rule =
    refusal("undefined-volume", References, "volume is not declared")
        .suggesting_spelling()
        .needing_all_files();
pub(crate) const UNKNOWN_KEY: Rule =
    refusal("unknown-key", Compose, "Docker does not know the key").suggesting_spelling();
pub(crate) const VARIABLE_TYPE: Rule =
    refusal("variable-type", Variables, "variable has a value of the wrong type");
pub(crate) const VERSION_MISMATCH: Rule =
    refusal("version-mismatch", Compose, "files of a stack have different versions");
pub(crate) const VERSION_UNSUPPORTED: Rule =
    refusal("version-unsupported", Compose, "Docker does not support the `version`");
pub(crate) const WRONG_TYPE: Rule = refusal("wrong-type", Compose, "value has the wrong type");
pub(crate) const YAML_BOOL_VALUE: Rule =
    refusal("yaml-bool-value", Compose, "`true` or `false` is used instead of a string");
pub(crate) const YAML_SYNTAX: Rule = refusal("yaml-syntax", Yaml, "file is not valid YAML");

/// Returns a rule whose errors mean that Docker or the manager refuses the deploy.
const fn refusal(id: &'static str, group: Group, summary: &'static str) -> Rule {
    Rule {
        id,
        summary,
        group,
        severity: Severity::Error,
        impact: RuleImpact::StopsDeploy,
        check: Check::Problem(check),
        ..Rule::DEFAULT
    }
}

impl Rule {
    const fn marking_unnecessary(mut self) -> Self {
        self.mark = Mark::Unnecessary;
        self
    }

    const fn reading_scripts(mut self) -> Self {
        const CHECKS: &[Check] = &[
            Check::Problem(check),
            Check::Stack(created::check_without_swarm),
            Check::Cluster(created::check),
        ];
        self.check = Check::Several(CHECKS);
        self
    }

    const fn with_one_cause(mut self) -> Self {
        self.grouping = Grouping::OneCause;
        self
    }

    const fn suggesting_spelling(mut self) -> Self {
        assert!(self.tags.is_empty(), "list all tags of the rule in `tags`");
        self.tags = &[RuleTag::SuggestsSpelling];
        self
    }

    const fn needing_all_files(mut self) -> Self {
        self.absence = Absence::Specific;
        self
    }
}

impl Finding {
    /// Whether Docker refuses the deploy for it. That doesn't hold for a warning that the settings made an error.
    #[doc(hidden)]
    pub fn is_refusal(&self) -> bool {
        let can_be_raised =
            || rules::lookup(self.rule).is_some_and(|it| it.has(RuleTag::HasCertainWarnings));
        rules::is_refusal(self.rule, self.severity) && (self.stage.is_certain || !can_be_raised())
    }
}
