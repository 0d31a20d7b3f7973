//! Computes the effective `cap_add` and `cap_drop` lists.

use std::collections::BTreeSet;

const ALL: &str = "ALL";
/// Has an effect only in `docker service update`.
const RESET: &str = "RESET";

/// The Linux capabilities without their `CAP_` prefix, plus `ALL` and `RESET`, separated by spaces.
pub const KNOWN: &str = "AUDIT_CONTROL AUDIT_READ AUDIT_WRITE BLOCK_SUSPEND BPF CHECKPOINT_RESTORE CHOWN DAC_OVERRIDE \
    DAC_READ_SEARCH FOWNER FSETID IPC_LOCK IPC_OWNER KILL LEASE LINUX_IMMUTABLE MAC_ADMIN \
    MAC_OVERRIDE MKNOD NET_ADMIN NET_BIND_SERVICE NET_BROADCAST NET_RAW PERFMON SETFCAP SETGID \
    SETPCAP SETUID SYSLOG SYS_ADMIN SYS_BOOT SYS_CHROOT SYS_MODULE SYS_NICE SYS_PACCT SYS_PTRACE \
    SYS_RAWIO SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG WAKE_ALARM ALL RESET";

/// Whether `name` is a known capability, in any spelling that Docker accepts.
pub fn is_known(name: &str) -> bool {
    let full = normalize(name);
    let name = full.trim_prefix("CAP_");
    KNOWN.split_whitespace().any(|it| it == name)
}

/// Returns the lists as Docker sends them: normalized, sorted and without duplicates. `ALL`
/// replaces the rest of its list, and an added capability is never dropped.
pub fn effective(add: &[&str], drop: &[&str]) -> (Vec<String>, Vec<String>) {
    let [added, dropped] = [add, drop].map(|list| {
        let names: BTreeSet<String> =
            list.iter().map(|it| normalize(it)).filter(|it| it != RESET).collect();
        if names.contains(ALL) { BTreeSet::from([ALL.to_owned()]) } else { names }
    });
    let dropped = dropped.difference(&added).cloned().collect();
    (added.into_iter().collect(), dropped)
}

/// Converts a capability to upper case and adds its prefix: `net_admin` → `CAP_NET_ADMIN`.
pub fn normalize(name: &str) -> String {
    let name: String = name.trim().chars().map(upper).collect();
    match name.as_str() {
        ALL | RESET => name,
        other => format!("CAP_{}", other.trim_prefix("CAP_")),
    }
}

/// Converts to upper case as Go does, which never maps one character to several.
fn upper(c: char) -> char {
    let mut upper = c.to_uppercase();
    match (upper.next(), upper.next()) {
        (Some(only), None) => only,
        _ => c,
    }
}

#[cfg(test)]
mod tests {
    use super::effective;

    #[test]
    fn effective_lists_match_docker() {
        for (add, drop, added, dropped) in [
            (&["NET_ADMIN"][..], &[][..], &["CAP_NET_ADMIN"][..], &[][..]),
            (
                &["net_admin", "CAP_SYS_TIME", " chown "],
                &[],
                &["CAP_CHOWN", "CAP_NET_ADMIN", "CAP_SYS_TIME"],
                &[],
            ),
            (&["NET_ADMIN", "CAP_NET_ADMIN"], &[], &["CAP_NET_ADMIN"], &[]),
            (&["all", "NET_ADMIN"], &["MKNOD"], &["ALL"], &["CAP_MKNOD"]),
            (&["ALL"], &["ALL", "MKNOD"], &["ALL"], &[]),
            (&["MKNOD"], &["ALL", "MKNOD"], &["CAP_MKNOD"], &["ALL"]),
            (&["CAP_ALL"], &[], &["CAP_ALL"], &[]),
            (&["RESET", "A"], &["RESET", "B"], &["CAP_A"], &["CAP_B"]),
            (&["", "straße"], &[], &["CAP_", "CAP_STRAßE"], &[]),
            (&["NET_ADMIN"], &["CAP_NET_ADMIN", "MKNOD"], &["CAP_NET_ADMIN"], &["CAP_MKNOD"]),
        ] {
            let owned = |list: &[&str]| list.iter().map(|it| (*it).to_owned()).collect::<Vec<_>>();
            assert_eq!(effective(add, drop), (owned(added), owned(dropped)));
        }
    }
}
