//! Tests that computed values, references and samples are not reported as certain credentials.

use super::leaks;
use crate::secret::{Context, LeakSeverity, SecretCertainty, Text, find};

fn in_script(line: &str) -> Vec<String> {
    leaks(Context::Config, "", &format!("#!/usr/bin/env bash\n# It's a script.\n{line}\n"))
}

fn rating(context: Context, name: &str, value: &str) -> (LeakSeverity, SecretCertainty) {
    let found = find(&Text { name: Some(name), value, context });
    assert_eq!(found.len(), 1, "{value}");
    (found[0].gravity, found[0].certainty)
}

fn pem(body: &str) -> String {
    let label = "EC PRIVATE KEY";
    format!("-----BEGIN {label}-----\n{body}\n-----END {label}-----")
}

#[test]
fn ignores_values_that_a_script_computes() {
    for line in [
        "PASSWORD=$(awk '/shop/ { print $2 }' accounts)",
        "local password=$(head -c ${1:-20} /dev/random | base64)",
        "PASSWORD=$(head -c 20 /dev/random \\\n  | base64)",
        "PASSWORD=\"$(jq -r \".word\" \"$file\")\"",
        "PASSWORD=`openssl rand -hex 16`",
        "PASSWORD=`pwgen`",
        "PASSWORD=${line#*=}",
        "PASSWORD=\"${words[0]}\"",
        "PASSWORD=shop_$suffix",
        "PASSWORD=$A$B",
        "PGPASSWORD=$word psql -c 'select 1'",
        "PASSWORD=; TOKEN=",
        "read -r -p \"Password: \" answer",
        "sed -i \"s/password=.*/password=$word/\" app.ini",
        "curl -d \"{\\\"password\\\":\\\"$word\\\"}\" http://shop",
        "case $1 in --token=*) shift;; esac",
    ] {
        assert_eq!(in_script(line), [""; 0], "{line}");
    }
}

#[test]
fn ignores_computed_values_outside_script_files() {
    for (context, value) in [
        (Context::Config, "TOKEN=$(awk '{ print $2 }' accounts)"),
        (Context::Config, "PASSWORD=${line#*=}"),
        (Context::Config, "PGPASSWORD=$word psql shop"),
        (Context::Command, "sh -c 'PASSWORD=`openssl rand -hex 16` run'"),
        (Context::Command, "sh -c 'PASSWORD=$$user:$$word run'"),
    ] {
        assert_eq!(leaks(context, "", value), [""; 0], "{value}");
    }
}

#[test]
fn finds_literal_credentials_in_scripts() {
    for (line, leak) in [
        ("PASSWORD=Harbor17x", "Harbor17x"),
        ("a=`date`\nb=\"`id -u`\"\nPGPASSWORD=Harbor17x psql $c", "Harbor17x"),
        ("rows=`exec mysql -u shop -pHarbor17x`", "Harbor17x"),
        ("PASSWORD='Har$bor17x'", "Har$bor17x"),
        ("PASSWORD=${WORD:-Harbor17x}", "Harbor17x"),
        ("PGPASSWORD=Harbor17x psql -h \"$host\"", "Harbor17x"),
        ("page=$(curl https://shop:Harbor17x@$host/)", "Harbor17x"),
        ("cat > $file <<END\npassword = Harbor17x\nEND", "Harbor17x"),
    ] {
        assert_eq!(in_script(line), [leak], "{line}");
    }
}

#[test]
fn ignores_paths_in_secret_stores() {
    for line in ["secret: kv/shop/signingKey", "password: secret/data/shop", "PATH_TOKEN=shop-v2"] {
        assert_eq!(leaks(Context::Config, "", line), [""; 0], "{line}");
    }
    for key in ["ab/Kq8Zx1vPq9LmN3bR7tYu2w", "v1/9dd86a05dd0a7f8be240"] {
        assert_eq!(leaks(Context::Environment, "API_SECRET", key), [key]);
    }
}

#[test]
fn samples_and_messages_are_not_certain() {
    let of_variable = |name, value| rating(Context::Environment, name, value);
    assert_eq!(of_variable("PASSWORD", "x").0, LeakSeverity::Placeholder);
    assert_eq!(of_variable("API_TOKEN", "${TOKEN:-zxqwerty0987}").0, LeakSeverity::Minor);
    assert_eq!(of_variable("TRUSTSTORE_PASSWORD", "changeit").1, SecretCertainty::Low);
    assert_eq!(of_variable("DB_PASSWORD", "changeit").1, SecretCertainty::High);
    assert_eq!(of_variable("URL", "amqp://username:password@mq").1, SecretCertainty::Low);
    assert_eq!(of_variable("URL", "amqp://username:Harbor17x@mq").1, SecretCertainty::High);
    let of_line = |line| rating(Context::Config, "", &format!("#!/bin/sh\n{line}")).1;
    assert_eq!(of_line("echo 'password: not found' >&2"), SecretCertainty::Low);
    assert_eq!(of_line("PASSWORD='misty nectar spruce'"), SecretCertainty::High);
}

#[test]
fn a_private_key_needs_key_data() {
    let data: String = ('A'..='Z').chain('a'..='z').collect();
    assert_eq!(rating(Context::Config, "", &pem(&data)).0, LeakSeverity::Major);
    for body in ["...", "<paste it here>", &"yourkey".repeat(9), &"X".repeat(64)] {
        assert_eq!(rating(Context::Config, "", &pem(body)).0, LeakSeverity::Placeholder, "{body}");
    }
    assert_eq!(leaks(Context::Config, "", &pem("${KEY}")), [""; 0]);
    let key = pem(&data);
    let header = key.lines().next().expect("a header");
    assert_eq!(rating(Context::Other, "", header).0, LeakSeverity::Major);
    assert_eq!(in_script(&format!("grep -q -- '{header}' key.pem")), [""; 0]);
}
