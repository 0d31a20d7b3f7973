//! The password in a URL is detected and masked in full, whatever punctuation it contains.

use proptest::prelude::{ProptestConfig, proptest};
use proptest::test_runner::RngSeed;

use crate::secret::{Context, LeakSeverity, Text, find, shapes};

const FORMS: [&str; 13] = [
    "postgres://app:PASSWORD@db/app",
    "postgresql+asyncpg://app:PASSWORD@db.example.org:5432/app?owner=ann@example.org",
    "redis://:PASSWORD@cache",
    "https://ann:PASSWORD@[::1]:8443/",
    "smtp://ann@example.org:PASSWORD@mail:587",
    "mongodb://app:PASSWORD@one:27017,two:27017/app",
    "amqp://one:5672,amqp://app:PASSWORD@two",
    "jdbc:oracle:thin:app/PASSWORD@db:1521:app",
    "app/PASSWORD@//db:1521/app",
    "app:PASSWORD@tcp(db:3306)/app",
    "app:PASSWORD@unix(/run/db.sock)/app",
    "app:PASSWORD@(db:3306)/app",
    "serve --db=mysql://app:PASSWORD@db/app --verbose",
];

fn punctuation() -> impl Iterator<Item = char> {
    ('!'..='~').filter(char::is_ascii_punctuation)
}

fn assert_found(form: &str, password: &str) {
    let value = form.replace("PASSWORD", password);
    let masked: Vec<_> = shapes(&value).into_iter().map(|it| &value[it]).collect();
    assert_eq!(masked, [password], "{value}");

    let escaped = value.replace('$', "$$");
    let leaks =
        find(&Text { name: Some("DATABASE"), value: &escaped, context: Context::Environment });
    let gravities: Vec<_> = leaks.iter().map(|it| it.gravity).collect();
    assert_eq!(gravities, [LeakSeverity::Major], "{value}");
}

proptest! {
    #![proptest_config(ProptestConfig {
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(1),
        ..ProptestConfig::with_cases(4)
    })]

    #[test]
    fn any_character_in_any_position(head in "([A-Z][a-z][0-9]){2}", tail in "([A-Z][a-z][0-9]){2}") {
        for character in punctuation() {
            for form in FORMS {
                assert_found(form, &format!("{character}{head}{tail}"));
                assert_found(form, &format!("{head}{character}{tail}"));
                assert_found(form, &format!("{head}{tail}{character}"));
            }
            // In a query, `&` starts the next parameter.
            if character != '&' {
                assert_found("jdbc:mysql://db/app?password=PASSWORD&ssl=true", &format!("{head}{character}{tail}"));
            }
        }
    }
}

#[test]
fn any_two_characters() {
    for first in punctuation() {
        assert_found(FORMS[0], &format!("27{first}Tq27Lm4"));
        for second in punctuation() {
            assert_found(FORMS[0], &format!("Kx9{first}{second}Tq27Lm4"));
            assert_found(FORMS[0], &format!("Kx9{first}Tq27{second}Lm4"));
        }
    }
}

#[test]
fn an_address_after_the_url_is_not_a_password() {
    for text in [
        r#"{"url":"http://web","mail":"ann@example.org"}"#,
        r#"{\"url\":\"http://web:http\",\"mail\":\"ann@example.org\"}"#,
        "<url>http://web:http</url><mail>ann@example.org</mail>",
        "[site](http://web),[mail](mailto:ann@example.org)",
        "http://web:8080|ann@example.org",
        "http://[::1]:8080/@ann",
        "jdbc:sqlserver://db:1433;user=ann@example",
        "ssh://git@example.org:team/app@v1",
        r"file://C:\Users\ann@example",
        "mysql://app:<password>@db",
        "mysql://app:$(PASSWORD)@db",
        "mysql://app:%(password)s@db",
        "curl http://web?token=$TOKEN|jq",
        "^mailto:(.*)@(.*)$",
    ] {
        assert!(shapes(text).is_empty(), "{text}");
    }
}
