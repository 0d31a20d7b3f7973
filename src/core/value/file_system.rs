//! The `type` option of a volume with the `local` driver.

/// Names the network file system that a volume with this `type` mounts. Returns `None` for a local one, such as `ext4`.
pub fn network_file_system(kind: &str) -> Option<&'static str> {
    match kind {
        "nfs" | "nfs4" => Some("NFS"),
        "cifs" | "smb3" => Some("CIFS"),
        "glusterfs" => Some("GlusterFS"),
        "ceph" | "cephfs" => Some("CephFS"),
        _ => None,
    }
}
