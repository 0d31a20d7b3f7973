//! The types and the tests of paths that all steps of discovery share.
//!
//! The steps read a `tree`, and their results are the types in `stack_definition`, `deploy_facts` and `route`. `path`
//! handles the paths of a tree, and `script_format`, `name_words` and `purpose` tell what a path says about its file.
//! A `placeholder` is an unknown part of a string.

pub(crate) mod command_names;
pub(crate) mod deploy_facts;
pub(crate) mod file_log;
pub(crate) mod name_words;
pub(crate) mod path;
pub(crate) mod placeholder;
pub(crate) mod play_hosts;
pub(crate) mod purpose;
pub(crate) mod regex_cache;
pub(crate) mod route;
pub mod script_format;
pub(crate) mod stack_definition;
pub(crate) mod tree;
pub(crate) mod yaml_nodes;
