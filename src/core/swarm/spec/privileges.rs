//! The security options of a container.

use crate::swarm::spec::is_empty;
use serde::{Deserialize, Serialize};

/// Credentials and confinement of a container.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct Privileges {
    pub credential_spec: Option<CredentialSpec>,
    #[serde(rename = "SELinuxContext")]
    pub selinux_context: Option<SeLinuxContext>,
    #[serde(skip_serializing_if = "is_empty")]
    pub seccomp: Option<Seccomp>,
    #[serde(skip_serializing_if = "is_empty")]
    pub app_armor: Option<AppArmor>,
    pub no_new_privileges: bool,
}

impl Privileges {
    /// Applies an entry of `security_opt`, such as `no-new-privileges:true`, for a deploy tool that sends those.
    ///
    /// Returns `false` if a service spec can't express the entry, as with a named profile in `apparmor=shop`. The file
    /// of a seccomp profile is not read.
    #[doc(hidden)]
    pub fn apply_security_option(&mut self, option: &str) -> bool {
        // `label=level:s0` has both separators.
        let parts = option.split_once('=').or_else(|| option.split_once(':'));
        // Without a value, `no-new-privileges` is turned on.
        match parts.unwrap_or((option, "true")) {
            ("no-new-privileges", value) => {
                // This covers `true`, `True` and `1`.
                self.no_new_privileges = value.starts_with(['t', 'T', '1']);
            }
            ("apparmor", "unconfined") => {
                self.app_armor = Some(AppArmor { mode: "disabled".to_owned() });
            }
            ("seccomp", profile) => {
                let mode = match profile {
                    "unconfined" => "unconfined",
                    "builtin" => "default",
                    _ => "custom",
                };
                self.seccomp = Some(Seccomp { mode: mode.to_owned(), ..Seccomp::default() });
            }
            ("label", label) => {
                return self.selinux_context.get_or_insert_default().apply_label(label);
            }
            _ => return false,
        }
        true
    }
}

/// The source of a Windows managed service account. Exactly one field must be set.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct CredentialSpec {
    /// The ID of a config.
    pub config: String,
    pub file: String,
    pub registry: String,
}

/// Labels for `SELinux`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct SeLinuxContext {
    pub disable: bool,
    pub user: String,
    pub role: String,
    #[serde(rename = "Type")]
    pub kind: String,
    pub level: String,
}

impl SeLinuxContext {
    /// Applies a label such as `disable` or `type:spc_t`. Returns `false` if a service cannot have it.
    fn apply_label(&mut self, label: &str) -> bool {
        match label.split_once(':').unwrap_or((label, "")) {
            ("disable", "") => self.disable = true,
            ("user", value) => value.clone_into(&mut self.user),
            ("role", value) => value.clone_into(&mut self.role),
            ("type", value) => value.clone_into(&mut self.kind),
            ("level", value) => value.clone_into(&mut self.level),
            _ => return false,
        }
        true
    }
}

/// The seccomp settings, which restrict system calls.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct Seccomp {
    #[serde(skip_serializing_if = "is_empty")]
    pub mode: String,
    /// The profile, encoded as base64.
    #[serde(skip_serializing_if = "is_empty")]
    pub profile: String,
}

/// Whether `AppArmor` confines the container.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct AppArmor {
    #[serde(skip_serializing_if = "is_empty")]
    pub mode: String,
}
