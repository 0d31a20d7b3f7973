//! Tests each token format on generated examples, and each context on values with and without
//! credentials.

mod certainty;
mod example;
mod punctuation;

use crate::secret::leak::{LeakKind, LeakSeverity};
use crate::secret::token::{TokenFormat, table};
use crate::secret::{Context, Text, find, find_in_words};
use example::example;
use proptest::prelude::{any, prop_assert, proptest};

const CONTEXTS: &[Context] = &[
    Context::Environment,
    Context::Command,
    Context::Label,
    Context::Healthcheck,
    Context::BuildArg,
    Context::Option,
    Context::Config,
    Context::EnvFile,
    Context::Other,
];

fn leaks(context: Context, name: &str, value: &str) -> Vec<String> {
    let found = find(&Text { name: Some(name), value, context });
    found.into_iter().map(|it| value[it.range].to_owned()).collect()
}

fn is(shape: &TokenFormat, kind: LeakKind) -> bool {
    match kind {
        LeakKind::Token { provider, kind } => (provider, kind) == (shape.provider, shape.kind),
        LeakKind::Hash { scheme } => scheme == shape.kind,
        LeakKind::PrivateKey => shape.kind.contains("key"),
        _ => false,
    }
}

#[test]
fn every_row_is_read_and_every_shape_compiles() {
    let rows = include_str!("../tokens.tsv").lines().filter(|it| !it.starts_with('#')).count();
    assert_eq!(table().shapes.len(), rows);
    for shape in &table().shapes {
        assert!(shape.regex().is_some(), "{} {}", shape.provider, shape.kind);
        assert!(!shape.expression().contains('<'), "unknown encoding in {}", shape.pattern);
        let searched = (shape.keywords().count() > 0) != (shape.names().count() > 0);
        assert!(searched, "{} {}: keywords or names", shape.provider, shape.kind);
    }
}

#[test]
fn keywords_find_what_shapes_match() {
    for (at, shape) in table().shapes.iter().enumerate() {
        for seed in 0..20 {
            let text = example(&shape.expression(), seed);
            let regex = shape.regex().expect("a shape");
            assert!(regex.is_match(text.as_bytes()), "{}: {text}", shape.pattern);
            let found = shape.names().count() > 0 || table().candidates(&text).contains(&at);
            assert!(found, "{}: {text}", shape.pattern);
        }
    }
}

#[test]
fn finds_tokens_in_any_context() {
    // An earlier row of the table also matches these kinds.
    const SHARED: &[&str] = &["personal-access-token-routable", "cloud-token"];
    let anywhere = |it: &&TokenFormat| it.names().count() == 0 && !it.pattern.starts_with('^');
    for shape in table().shapes.iter().filter(anywhere) {
        let token = example(&shape.expression(), 7);
        let value = format!("see {} there", token.replace('$', "$$"));
        let found = find(&Text { name: None, value: &value, context: Context::Other });
        if shape.kind == "publishable-key" {
            assert_eq!(found, [], "{}", shape.pattern);
        } else if !SHARED.contains(&shape.kind) {
            assert!(found.iter().any(|it| is(shape, it.kind)), "{}: {value}", shape.pattern);
        }
    }
}

#[test]
fn named_tokens_are_found_under_their_names() {
    for shape in table().shapes.iter().filter(|it| it.names().count() > 0) {
        let name = shape.names().next().expect("a name").to_uppercase();
        let value = example(&shape.expression(), 3);
        assert_eq!(leaks(Context::Environment, &name, &value), [value.as_str()], "{name}");
    }
}

#[test]
fn finds_credentials_in_each_context() {
    for (context, name, value, leak) in [
        (Context::Environment, "DB_PASSWORD", "Harbor17x", "Harbor17x"),
        (Context::Environment, "DB_PASSWORD", "${P:-Harbor17x}", "Harbor17x"),
        (Context::Environment, "JAVA_OPTS", "-Xmx1g -Dstore.password=Harbor17x", "Harbor17x"),
        (Context::Environment, "APP", "{\"password\":\"Harbor17x\"}", "Harbor17x"),
        (Context::Environment, "NEO4J_AUTH", "neo4j/Harbor17x", "Harbor17x"),
        (Context::Environment, "BASIC_AUTH", "admin:Harbor17x", "Harbor17x"),
        (
            Context::Environment,
            "EXTRA",
            "define('A', 1);\ndefine('PASS', 'Harbor17x');",
            "Harbor17x",
        ),
        (Context::Environment, "CONN", "Server=db;User Id=sa;Password=Harbor17x;", "Harbor17x"),
        (Context::Environment, "API", "http://api/x?segredo=Harbor17x", "Harbor17x"),
        (Context::BuildArg, "NPM_TOKEN", "Harbor17x", "Harbor17x"),
        (Context::Option, "o", "username=u,password=Harbor17x", "Harbor17x"),
        (Context::Label, "homepage.widget.password", "Harbor17x", "Harbor17x"),
        (Context::Label, "traefik.http.middlewares.a.basicauth.users", "u:Harbor17x", "Harbor17x"),
        (Context::Label, "caddy.basicauth.admin", "JDJhJDEwJGZFZZ", "JDJhJDEwJGZFZZ"),
        (Context::Label, "caddy.tls.dns", "cloudflare Harbor17xVeyB3", "Harbor17xVeyB3"),
        (Context::Environment, "REDIS_HOSTS", "a:redis:6379:0:Harbor17x", "Harbor17x"),
        (Context::Environment, "USERS", "ann|Harbor17x", "Harbor17x"),
        (Context::Environment, "MAIL_USERS", "ann:${P} bob:Harbor17x", "Harbor17x"),
        (Context::Environment, "LIVEKIT_KEYS", "main: Harbor17x", "Harbor17x"),
        (Context::Command, "", "--lt-cred-mech --user shop:Harbor17x", "Harbor17x"),
        (Context::Command, "", "fabric-ca-server start -b admin:Harbor17x -d", "Harbor17x"),
        (Context::Environment, "SASL_USERS", "app:Harbor17x,ops:${P}", "Harbor17x"),
        (Context::Environment, "SOLR_OPTS", "-Dbasicauth=solr:Harbor17x", "Harbor17x"),
        (Context::Command, "", "--user=app:Harbor17xVeyB3", "Harbor17xVeyB3"),
        (Context::Command, "", "turnserver --user=app:Harbor17x", "Harbor17x"),
        (Context::Command, "", "cypher-shell -u neo4j -p Harbor17x", "Harbor17x"),
        (Context::Healthcheck, "", "curl -sku admin:Harbor17x https://h", "Harbor17x"),
        (Context::Healthcheck, "", "curl -f -uadmin:Harbor17x https://h", "Harbor17x"),
        (Context::Command, "", "samba -u \"bob;Harbor17x\"", "Harbor17x"),
        (Context::Command, "", "bob:Harbor17x:1001", "Harbor17x"),
        (Context::Command, "", "htpasswd -Bbn admin Harbor17x", "Harbor17x"),
        (Context::Command, "", "docker login -u me -p Harbor17x", "Harbor17x"),
        (Context::Command, "", "openssl x -passin pass:Harbor17x", "Harbor17x"),
        (Context::Command, "", "redis-server --requirepass Harbor17x", "Harbor17x"),
        (Context::Command, "", "sh -c 'PGPASSWORD=Harbor17x psql'", "Harbor17x"),
        (Context::Healthcheck, "", "mysqladmin ping -pHarbor17x", "Harbor17x"),
        (Context::Command, "", "curl -u admin:Harbor17x http://h", "Harbor17x"),
        (Context::Command, "", "server --auth ann:Harbor17x", "Harbor17x"),
        (Context::Command, "", "lftp -u ann,Harbor17x sftp://h", "Harbor17x"),
        (Context::Command, "", "mosquitto_passwd -b /file ann Harbor17x", "Harbor17x"),
        (Context::Command, "", "sh -c \"echo 'ann:Harbor17x' | chpasswd\"", "Harbor17x"),
        (Context::Command, "", "echo Harbor17x | docker login --password-stdin", "Harbor17x"),
        (Context::Command, "", "-c \"mysqldump -pHarbor17x app | gzip\"", "Harbor17x"),
        (
            Context::Command,
            "",
            "kafka-configs --add 'SCRAM-SHA-256=[password=Harbor17x]'",
            "Harbor17x",
        ),
        (Context::Config, "", "auth_password: 'Harbor17x' # note", "Harbor17x"),
        (Context::EnvFile, "", "A=1\nDB_PASSWORD=Harbor17x", "Harbor17x"),
        (Context::Other, "", "http://u:Harbor17x@h/", "Harbor17x"),
    ] {
        assert_eq!(leaks(context, name, value), [leak], "{value}");
    }
}

#[test]
fn ignores_values_without_credentials() {
    for (context, name, value) in [
        (Context::Environment, "DB_PASSWORD", "${P}"),
        (Context::Environment, "DB_PASSWORD", "${P:?set it}"),
        (Context::Environment, "DB_PASSWORD_FILE", "/run/secrets/db"),
        (Context::Environment, "REGISTRY_AUTH", "htpasswd"),
        (Context::Environment, "GPG_KEY", "35DC00000000A1B2C3D4E5F60718293A4B5C6D7E"),
        (Context::Environment, "JAVA_OPTS", "-Xmx512m -Dspring.config.location=/etc/app/"),
        (Context::Label, "caddy.basicauth", "/*"),
        (Context::Label, "traefik.http.routers.a.rule", "Host(`token.example.com`)"),
        (Context::Label, "traefik.http.middlewares.a.basicauth.users", "admin:${HASH?x}"),
        (Context::Label, "traefik.http.middlewares.a.basicauth.users", "USER:HASHED_PASSWORD"),
        (Context::Label, "traefik.http.middlewares.a.basicauth.users", "${U:-<u>}:${H:-<hash>}"),
        (Context::Command, "", "# by hand: PASSWORD=Harbor17x run\nexec run"),
        (Context::Command, "", "login() { PASSWORD=$$1; TOKEN=$${2:?}; }"),
        (Context::Command, "", "echo \"a: $$P\" > /x\necho \"$$U:$$P\" | chpasswd"),
        (Context::Command, "", "echo \"$$U:$$P\" | chpasswd\necho 'mode: Harbor17x' > /x"),
        (Context::Command, "", "redis-server --requirepass \"$$(cat /run/secrets/p)\""),
        (Context::Command, "", "mysqladmin ping -p$$MYSQL_ROOT_PASSWORD"),
        (Context::Command, "", "mysqldump --password shop_2024 orders"),
        (Context::Command, "", "mongo -p 27017 --auth=ldap --password-file /x"),
        (Context::Command, "", "docker run -p 80:80 -u 1000:1000 x"),
        (Context::Command, "", "--user=postgres:postgres --auth=ldap:389"),
        (Context::Command, "", "curl -sf --url http://h -o /dev/null"),
        (Context::Environment, "REDIS_HOSTS", "local:redis:6379"),
        (Context::Environment, "KAFKA_SUPER_USERS", "User:admin;User:kafka"),
        (Context::Command, "", "cat /run/secrets/p | docker login --password-stdin"),
        (Context::Option, "o", "addr=nas,credentials=/root/.smb"),
        (Context::Other, "DB_PASSWORD", "Harbor17x"),
    ] {
        assert_eq!(leaks(context, name, value), [""; 0], "{value}");
    }
}

#[test]
fn words_of_a_list_are_read_together() {
    for (words, at, leak) in [
        (&["worker", "--token", "Harbor17x"][..], 2, "Harbor17x"),
        (&["CMD", "redis-cli", "-a", "Harbor17x", "ping"], 3, "Harbor17x"),
        (&["CMD-SHELL", "redis-cli -a Harbor17x ping || exit 1"], 1, "Harbor17x"),
        (&["sh", "-c", "exec mysqld -p1 & mysql -pHarbor17x"], 2, "Harbor17x"),
        (&["exporter", "--uri", "http://u:Harbor17x@es:9200"], 2, "Harbor17x"),
        (&["rabbitmqctl", "add_user", "app", "Harbor17x"], 3, "Harbor17x"),
    ] {
        let found = find_in_words(words);
        let texts: Vec<_> =
            found.iter().map(|(at, it)| (*at, &words[*at][it.range.clone()])).collect();
        assert_eq!(texts, [(at, leak)]);
    }
    assert_eq!(find_in_words(&["sync", "--token-file", "/run/secrets/token"]), []);
}

#[test]
fn a_leak_has_a_gravity_but_not_the_value() {
    let value = "${P:-Harbor17x}";
    let found = find(&Text { name: Some("PASSWORD"), value, context: Context::Environment });
    let leak = found.first().expect("a leak");
    assert_eq!((leak.gravity, leak.in_default, leak.length), (LeakSeverity::Major, true, 9));
    assert!(!format!("{leak:?}").contains("Harbor"));
    let hash = format!("u:$$2y$$10$${}", "a".repeat(53));
    let name = Some("traefik.http.middlewares.a.basicauth.users");
    let found = find(&Text { name, value: &hash, context: Context::Label });
    assert_eq!(found.first().map(|it| it.kind), Some(LeakKind::Hash { scheme: "bcrypt" }));
}

proptest! {
    #[test]
    fn ranges_are_always_within_the_input(
        value in "(?s)([a-z$:/@=\"'{}<> \\-\u{e9}\n,;()]|://|\\$\\{A:-|`|\\\\|password|mysql -p|--token ){0,40}",
        name in any::<String>(),
    ) {
        for &context in CONTEXTS {
            for leak in find(&Text { name: Some(&name), value: &value, context }) {
                prop_assert!(value.get(leak.range.clone()).is_some(), "{:?}", leak.range);
            }
        }
        let script = format!("#!/bin/sh\n{value}");
        for leak in find(&Text { name: None, value: &script, context: Context::Config }) {
            prop_assert!(script.get(leak.range.clone()).is_some(), "{:?}", leak.range);
        }
        let words: Vec<&str> = value.split(' ').collect();
        for (at, leak) in find_in_words(&words) {
            prop_assert!(words[at].get(leak.range.clone()).is_some(), "{:?}", leak.range);
        }
    }
}
