//! Compares our predictions with a real swarm of five nodes: `bash tests/swarm/lab.sh test`.
//!
//! To debug one case, run `lab.sh up` and then
//! `SWARM_LAB_ONLY=cpus cargo test swarm:: -- --ignored --nocapture --test-threads=1`.

mod advice;
mod case;
mod command_kinds;
mod converted;
mod difference;
mod docker;
mod edits;
mod explained;
mod forecasts;
mod halts;
mod harm;
mod hopeless;
mod images;
mod incidents;
mod inventory;
mod job;
mod live;
mod loss;
mod maintenance;
mod marked;
mod membership;
mod moved;
mod mutants;
mod names;
mod outages;
mod outcome;
mod pipeline;
mod placement;
mod planned;
mod random;
mod recovery;
mod refusal;
mod registry;
mod release_script;
mod requests;
mod retry;
mod sequences;
mod specs;
mod stack;
mod steps;
mod trouble;
mod unsettled;
mod unused;
mod update;
mod upkeep;
mod user;
mod watched;
