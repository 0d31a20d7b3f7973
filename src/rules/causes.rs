//! Lists the rules whose findings are grouped or kept apart in the output.

/// Rules whose findings have one cause if they have the same message, such as a missing file. They
/// are merged into one finding with several locations.
pub const ONE_CAUSE: &[&str] = &[
    "env-file-missing",
    "image-missing",
    "missing-file",
    "required-variable-missing",
    "unset-variable",
];

/// Rules that can suggest a spelling. Their findings are not grouped, because each suggestion is
/// different.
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
    "traefik-provider-mismatch",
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
