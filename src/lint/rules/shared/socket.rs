//! What a service needs to open the Docker socket.

use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::model::text;

/// Whether a service mounts the Docker socket.
pub(crate) fn has_socket(service: &Service) -> bool {
    service.volumes.iter().any(|it| text(it.source.as_ref()).ends_with("/docker.sock"))
}

/// Returns the advice to run a service without root, if it would lose the socket without the socket's group.
pub(crate) fn user_with_socket_group(service: &Service) -> Option<&'static str> {
    has_socket(service).then_some(
        "set `user: \"1000:GID\"`, where GID is what `stat -c %g /var/run/docker.sock` prints on its nodes; \
         without that group, it cannot open the Docker socket",
    )
}
