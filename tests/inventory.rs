//! Checks that the published schema of inventories is up to date.

use swarm_plan_core::cluster::inventory;

use crate::support::expect_file;

#[test]
fn the_schema_of_inventories_is_current() {
    expect_file("schemas/nodes.schema.json", &format!("{:#}\n", inventory::json_schema()));
}
