//! Tests for commands that read a running swarm, against a mock manager with failing services.

mod diff;
mod export;
mod manager;
mod plan;
mod unused;
mod watch;
mod without_files;
