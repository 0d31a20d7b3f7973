//! Options and variables that make programs accept any certificate. Checked on 2026-12-23 against the
//! manuals of the programs.

/// Lowercase setting names without leading dashes, and the values that disable verification.
const SETTINGS: &[(&str, &[&str])] = &[
    ("git_ssl_no_verify", ON),
    ("gf_auth_generic_oauth_tls_skip_verify_insecure", ON),
    ("gf_auth_ldap_ssl_skip_verify", ON),
    ("gf_smtp_skip_verify", ON),
    ("insecure-skip-tls-verify", ON),
    ("insecure-skip-verify", ON),
    ("node_tls_reject_unauthorized", &["0"]),
    ("serverstransport.insecureskipverify", ON),
    ("ssl-insecure-skip-verify", ON),
    ("ssl-insecure-upstream-skip-verify", ON),
];

const ON: &[&str] = &["1", "on", "true", "yes"];

/// Whether a setting makes a program accept any certificate.
pub fn accepts_any_certificate(setting: &str, value: &str) -> bool {
    let row = SETTINGS.iter().find(|(name, _)| name.eq_ignore_ascii_case(setting));
    row.is_some_and(|(_, values)| values.iter().any(|it| it.eq_ignore_ascii_case(value)))
}

#[cfg(test)]
mod tests {
    use super::accepts_any_certificate;

    #[test]
    fn settings_are_known_in_any_case() {
        assert!(accepts_any_certificate("NODE_TLS_REJECT_UNAUTHORIZED", "0"));
        assert!(accepts_any_certificate("serversTransport.insecureSkipVerify", "true"));
        assert!(!accepts_any_certificate("NODE_TLS_REJECT_UNAUTHORIZED", "1"));
        assert!(!accepts_any_certificate("TZ", "1"));
    }
}
