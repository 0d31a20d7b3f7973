//! The advice to replace a secret that has leaked, and the cases in which a new value does damage.

use swarm_plan_core::image::Kind;
use swarm_plan_core::secret::LeakSeverity;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::exposure::Exposure;

use crate::models::services::recognized_image;
use crate::rules::framework::finding::Help;
use crate::rules::shared::first_start::keeps_first_value;

/// Parts of the names of keys that applications use to encrypt or hash the data that they store.
const DATA_KEYS: &[&str] = &[
    "APP_KEY",
    "APP_SECRET",
    "CRYPT",
    "CREDS_",
    "FERNET",
    "KEY_BASE",
    "MASTER_KEY",
    "PASSPHRASE",
    "PEPPER",
    "SALT",
    "SECRET_KEY",
];

const ROTATE: &str = "if the value was committed, replace it with a new one everywhere";

/// The caveat for a key that stored data can depend on.
const DATA_KEY: &str = "Stored data might be encrypted with this value, so follow the application's steps for changing it.";

/// The caveat for the password in a variable of a database, which its image reads only for an empty data directory.
const DATABASE_PASSWORD: &str =
    "An existing database ignores a new value, so change the password in the database too.";

/// The same for another program, such as Grafana.
const FIRST_START_VALUE: &str = "An existing volume keeps the old value from the first start, so change it in the application too.";

/// The caveat for a secret whose purpose is not known.
pub(super) const ANY_SECRET: &str = "Before you change the value, check whether a database still expects it, or data \
     is encrypted with it.";

/// Adds the advice to replace a leaked secret to the `help` of its finding. Git keeps the old value, wherever it moves.
pub(super) fn with_rotation(help: Help, exposure: &Exposure, stack: &Stack) -> Help {
    let leak = &exposure.leak;
    if leak.gravity == LeakSeverity::Placeholder {
        return help;
    }

    let help = help.then(ROTATE);
    let name = leak.name.as_deref().unwrap_or_default().to_ascii_uppercase().replace('-', "_");
    let service = exposure.service.as_ref().and_then(|it| stack.service(it));
    let is_database = service
        .and_then(|it| recognized_image(it))
        .is_some_and(|it| it.product.kind == Kind::Database);

    if DATA_KEYS.iter().any(|it| name.contains(it)) {
        help.with_caveat(DATA_KEY)
    } else if is_database && name.contains("PASS") {
        help.with_caveat(DATABASE_PASSWORD)
    } else if service.is_some_and(|it| keeps_first_value(it, stack, &name)) {
        help.with_caveat(FIRST_START_VALUE)
    } else {
        help
    }
}
