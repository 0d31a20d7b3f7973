//! Rules for YAML that Docker's parser reads differently than the author expects.
//!
//! Each module is one rule. YAML that Docker rejects is reported in `rules/refusals/`.

pub(super) mod anchor_unused;
pub(super) mod list_item_joined;
pub(super) mod merged_mapping_replaced;
pub(super) mod multi_document;
pub(super) mod yaml_value_changed;
