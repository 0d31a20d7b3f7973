//! What the findings of a rule have in common, so that people are told of it once.

/// Findings with one cause wherever they say the same, such as a file that is not there: the other places
/// are told with the first.
pub const ONE_CAUSE: &[&str] = &[
    "env-file-missing",
    "image-missing",
    "missing-file",
    "required-variable-missing",
    "unset-variable",
];

/// Findings that may name the word that was meant: it is another one each time.
pub const GUESSING: &[&str] = &[
    "constraint-unsatisfiable",
    "generic-resource-missing",
    "invalid-enum",
    "invalid-inventory",
    "invalid-restart-policy",
    "log-option-refused",
    "logging-driver-unknown",
    "missing-external-config",
    "missing-external-network",
    "missing-external-secret",
    "missing-external-volume",
    "misspelt-host",
    "mount-key-ignored",
    "preference-label-missing",
    "settings",
    "traefik-label-unknown",
    "traefik-reference-unknown",
    "traefik-rule-invalid",
    "undefined-config",
    "undefined-network",
    "undefined-secret",
    "undefined-service",
    "undefined-volume",
    "unknown-capability",
    "unknown-key",
    "unknown-rule-in-ignore",
    "unknown-stop-signal",
    "unknown-ulimit",
    "unset-variable",
    "volume-options-refused",
];
