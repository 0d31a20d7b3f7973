//! Encrypted files, names of secrets, switches and commands are not reported as secrets.

use super::{Repository, STACK, committed};

fn leaks(repository: &Repository) -> Vec<String> {
    let said = repository.run("check --format short").out;
    said.lines().filter(|it| it.contains("[secret-")).map(str::to_owned).collect()
}

#[test]
fn a_tracked_secret_file_is_no_leak_if_it_is_encrypted() {
    let repository = committed();
    repository.write(
        "stack.yml",
        format!("{STACK}    secrets: [key]\nsecrets: {{key: {{file: key}}}}\n"),
    );
    repository.write("key", "Qm7-xTf29LkWp4\n");
    repository.commit();
    assert_eq!(leaks(&repository).len(), 1);
    for content in [
        "data: ENC[AES256_GCM,data:YQ==,type:str]\nsops:\n  lastmodified: '2025-01-01T00:00:00Z'\n",
        "$ANSIBLE_VAULT;1.1;AES256\n6231336539\n",
        "age-encryption.org/v1\n-> X25519 YQ\n",
        "-----BEGIN AGE ENCRYPTED FILE-----\nYQ==\n-----END AGE ENCRYPTED FILE-----\n",
        "\0GITCRYPT\0abc",
    ] {
        repository.write("key", content);
        assert_eq!(leaks(&repository), [""; 0], "{content}");
    }
}

#[test]
fn the_name_of_a_secret_is_no_leak() {
    let repository = committed();
    repository.write(
        "mail/stack.yml",
        format!(
            "{STACK}    secrets: [mail_api_key]\nsecrets: {{mail_api_key: {{external: true}}}}\n"
        ),
    );
    for (label, count) in [
        ("backup.secret: wiki_db_password", 0),
        ("backup.secret: mail_api_key", 0),
        ("backup.docker-secret: wiki_token_v2", 0),
        ("backup.secret: wiki_api_key", 1),
        ("backup.secret: Qm7-xTf29LkWp4", 1),
        ("backup.password: wiki_db_password", 1),
    ] {
        repository.write("stack.yml", format!("{STACK}    labels: {{{label}}}\n"));
        assert_eq!(leaks(&repository).len(), count, "{label}");
    }
}

#[test]
fn switches_options_and_commands_in_a_script_are_no_leaks() {
    let repository = committed();
    repository.write(
        "stack.yml",
        format!("{STACK}    configs: [start]\nconfigs: {{start: {{file: start}}}}\n"),
    );
    for (line, count) in [
        ("ssh -o PasswordAuthentication=no -o BatchMode=yes host", 0),
        ("sed -i 's/UsePassword=yes/UsePassword=no/' settings", 0),
        ("docker service update --secret-rm db_v1 --secret-add source=db_v2,target=db web", 0),
        ("docker service create --secret=db_v1234 web", 0),
        ("export DB_PASSWORD=\"$(cat \"$DB_PASSWORD_FILE\")\"", 0),
        ("curl -u \"admin:$(cat password)\" -H \"Authorization: Bearer $(cat token)\" db", 0),
        ("mysql -p$(cat password) --password=\"$(< password)\"", 0),
        ("serve --secret Qm7-xTf29LkWp4", 1),
    ] {
        repository.write("start", format!("#!/bin/sh\n{line}\n"));
        assert_eq!(leaks(&repository).len(), count, "{line}");
    }
}
