//! Images that serve the node on which they run.

use crate::image::product::has_role;
use crate::image::program::Role;

/// Whether an image needs one task on every node. `reads_node` is whether the service mounts files
/// of the node.
pub fn is_node_agent(image: &str, reads_node: bool) -> bool {
    let is_collector = || has_role(image, Role::Collector) || has_role(image, Role::LogShipper);
    has_role(image, Role::NodeAgent) || (reads_node && is_collector())
}

/// Whether an image filters the requests to the Docker socket.
pub fn is_socket_proxy(image: &str) -> bool {
    has_role(image, Role::SocketProxy)
}
