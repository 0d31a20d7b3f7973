//! The advice to replace a secret that has leaked, and the cases in which a new value does damage.

use swarm_plan_core::image::{Kind, RecognizedImage};
use swarm_plan_core::secret::LeakSeverity;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::exposure::Exposure;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::mounts::data_mount;
use crate::behavior::services::recognized_image;
use crate::rules::framework::finding::{CostRole, Help};
use crate::rules::secrets::names::PasswordNames;
use crate::rules::shared::first_start::{FirstValues, first_value_of};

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

/// The same for a program with an external database, such as Keycloak.
const FIRST_START_VALUE_IN_DATABASE: &str = "An existing database keeps the old value from the first start, so change it in the application too.";

/// The caveat for a database that loses its data with any edit.
const DATA_IN_TASK: &str = "The data is not on a volume, so save it before you deploy this edit.";

/// The caveat for a secret whose purpose is not known.
pub(super) const ANY_SECRET: &str = "Before you change the value, check whether a database still expects it, or data \
     is encrypted with it.";

/// Adds the advice to replace a leaked secret to the `help` of its finding, because Git keeps the old value. It also
/// adds caveats if a new value can do damage, as when stored data is encrypted with the old one.
pub(super) fn with_rotation(
    help: Help,
    exposure: &Exposure,
    names: &PasswordNames,
    stack: &Stack,
) -> Help {
    // A placeholder such as `<password>` gives nothing away.
    if exposure.leak.gravity == LeakSeverity::Placeholder {
        return help;
    }

    let mut help = help.then(ROTATE);
    let (service, name) = service_and_setting(exposure, names, stack);
    let database =
        service.and_then(|it| recognized_image(it)).filter(|it| it.product.kind == Kind::Database);
    // A new value replaces the task, and with it the data that is on no volume.
    if service.zip(database).is_some_and(|(service, known)| has_data_in_task(service, &known)) {
        help = help.with_cost_if_deployed(CostRole::DataCaveat, DATA_IN_TASK);
    }

    // Assume that a database keeps a password from its first start, unless our table lists it in `each_start`.
    let keeps_password = database.is_some_and(|it| !it.program().each_start.contains(&name));
    if DATA_KEYS.iter().any(|it| name.contains(it)) {
        help.with_caveat(DATA_KEY)
    } else if keeps_password && name.contains("PASS") {
        help.with_caveat(DATABASE_PASSWORD)
    } else {
        // Other programs, such as Grafana, also keep some values from their first start.
        match service.and_then(|it| first_value_of(it, stack, &name)) {
            Some(FirstValues::OnMount(_)) => help.with_caveat(FIRST_START_VALUE),
            Some(FirstValues::InDatabase(_)) => help.with_caveat(FIRST_START_VALUE_IN_DATABASE),
            None => help,
        }
    }
}

/// Returns the service that uses a leaked secret, and the name of its setting there in the form `DB_PASSWORD`.
///
/// A secret in an env file or under a top-level `x-` key belongs to no service. It is then traced to its *receivers*,
/// the variables of services that get it.
fn service_and_setting<'a>(
    exposure: &Exposure,
    names: &PasswordNames,
    stack: &'a Stack,
) -> (Option<&'a Named<Service>>, String) {
    let is_database = |service: &str| {
        stack
            .service(service)
            .and_then(|it| recognized_image(it))
            .is_some_and(|it| it.product.kind == Kind::Database)
    };
    // Assume that a receiver with more in its value, such as a URL, only uses the password to log in.
    let receivers = names.receivers.iter().filter(|it| exposure.service.is_none() && !it.has_more);
    // Prefer a database, because that is the service which stores the password.
    let receiver = receivers.min_by_key(|it| !is_database(&it.service));

    // The receiver's name describes the secret only if that can be replaced as a whole variable, unlike in a URL.
    let whole_variable =
        receiver.filter(|_| names.replaceable(exposure).is_some()).map(|it| &it.variable);
    let name = whole_variable.or(exposure.leak.name.as_ref()).map_or("", String::as_str);
    let service = exposure
        .service
        .as_ref()
        .or(receiver.map(|it| &it.service))
        .and_then(|it| stack.service(it));
    (service, name.to_ascii_uppercase().replace('-', "_"))
}

/// Whether a `known` program has a data directory, and no mount of its service can keep that for the next task.
fn has_data_in_task(service: &Service, known: &RecognizedImage) -> bool {
    // A mount whose path is a variable may hold the data.
    let has_unknown_mount =
        service.volumes.iter().any(|it| !text(it.target.as_ref()).starts_with('/'));
    !known.product.data.is_empty() && !has_unknown_mount && data_mount(service, known).is_none()
}
