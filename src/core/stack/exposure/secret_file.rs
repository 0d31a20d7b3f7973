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
    let Ok(value) = source::FileKind::Other.decode(content) else { return false };
    if source::has_replaced_bytes(&value) {
        return false;
    }
    let value = value.trim();
    if is_instruction(value) || (!value.contains(char::is_whitespace) && is_published_key(value)) {
        return true;
    }

    let mut names = readers(key, stack);
    // A secret called `db` usually has the password of the database.
    let is_telling = || {
        let key = key.to_ascii_lowercase().replace(['-', '.'], "_");
        ["name", "_user", "postgres_db", "mysql_database", "mariadb_database"]
            .iter()
            .any(|it| key.ends_with(it))
    };
    if names.is_empty() && is_telling() {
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
