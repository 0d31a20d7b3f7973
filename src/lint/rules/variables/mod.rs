//! Rules for variables and their values.
//!
//! Each module is one rule. Start with `unset_variable`, which reads the uses that the loader has recorded. Rules
//! such as `expression_garbled` read the text before interpolation instead, through `rules/shared/texts.rs`.

mod dotenv;
pub(super) mod dotenv_not_loaded;
pub(super) mod env_file_literal;
pub(super) mod env_line_misread;
pub(super) mod expression_garbled;
pub(super) mod home_not_set;
pub(super) mod interpolated_twice;
pub(super) mod required_variable_forgotten;
pub(super) mod unescaped_dollar;
pub(super) mod unset_variable;
pub(super) mod variable_in_default;
pub(super) mod variable_not_passed;
pub(super) mod variable_without_braces;
