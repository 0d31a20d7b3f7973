//! Files of Docker secrets that hold nothing secret.

use crate::secret::{is_encrypted, is_instruction, is_plain_setting, is_published_key};
use crate::source;
use crate::stack::Stack;
use crate::stack::model::text;

/// Whether the file of the secret with this key gives nothing away: it is encrypted, is empty, or has a
/// placeholder, a public key or a setting such as the name of a database.
pub fn is_harmless(key: &str, content: &[u8], stack: &Stack) -> bool {
    if is_encrypted(content) {
        return true;
    }
    // Content that is not valid text can't be judged, and may be a binary key.
    let Ok(value) = source::FileKind::Other.decode(content) else { return false };
    if source::has_replaced_bytes(&value) {
        return false;
    }
    let value = value.trim();
    // A key that anyone may know must be alone in the file, because any further word could be a secret.
    let is_only_public_key = || !value.contains(char::is_whitespace) && is_published_key(value);
    if is_instruction(value) || is_only_public_key() {
        return true;
    }

    // The variables that point at the secret say what it holds, as `POSTGRES_USER_FILE` does.
    let mut names = readers(key, stack);
    // Without one, only an unambiguous key counts, such as `db_user`. A secret called `db` usually has the password.
    let key_names_setting = || {
        let key = key.to_ascii_lowercase().replace(['-', '.'], "_");
        ["name", "_user", "postgres_db", "mysql_database", "mariadb_database"]
            .iter()
            .any(|it| key.ends_with(it))
    };
    if names.is_empty() && key_names_setting() {
        names.push(key);
    }

    value.is_empty() || (!names.is_empty() && names.iter().all(|it| is_plain_setting(it, value)))
}

/// Returns the names of the variables that have the path of a secret.
fn readers<'a>(key: &str, stack: &'a Stack) -> Vec<&'a str> {
    let mut names = Vec::new();
    for service in &stack.services {
        for mount in service.secrets.iter().filter(|it| text(it.source.as_ref()) == key) {
            let target = mount.target.as_ref().map_or(key, |it| it.as_str());
            let is_path =
                |it: &str| it == target || it.strip_prefix("/run/secrets/") == Some(target);
            let variables =
                service.environment.iter().filter(|it| is_path(text(it.value.as_ref())));
            names.extend(variables.map(|it| it.name.as_str()));
        }
    }
    names
}
