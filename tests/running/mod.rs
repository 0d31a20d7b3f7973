//! Commands that read a running swarm, against a mock manager whose services are in trouble.

mod diff;
mod export;
mod manager;
mod plan;
mod unused;
mod watch;
mod without_files;
