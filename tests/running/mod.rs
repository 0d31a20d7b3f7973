//! Commands that read a running swarm, against a mock manager whose services are in trouble.

mod export;
mod manager;
mod plan;
mod watch;
