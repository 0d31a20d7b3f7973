//! End-to-end tests of `check --fix` and `--diff`: files, symlinks, permissions and standard input.

use std::fs;
use std::io::Write;
use std::path::Path;
use std::process::{Command, Output, Stdio};

use tempfile::TempDir;

const UNFIXED: &str =
    "services:\n  web:\n    image: nginx:1.27\n    labels: {on: true}\n    shm_size: 1g\n";
const FIXED: &str =
    "services:\n  web:\n    image: nginx:1.27\n    labels: {on: \"true\"}\n    shm_size: 1g\n";

fn folder() -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("stack.yml"), UNFIXED).unwrap();
    folder
}

fn run(folder: &Path, args: &[&str], input: &str) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
    command.current_dir(folder).arg("check").args(args).env_clear();
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
    child.wait_with_output().unwrap()
}

fn out(output: &Output) -> &str {
    std::str::from_utf8(&output.stdout).unwrap()
}

fn err(output: &Output) -> &str {
    std::str::from_utf8(&output.stderr).unwrap()
}

fn text(path: &Path) -> String {
    fs::read_to_string(path).unwrap()
}

#[test]
fn fixes_files_in_place_and_reports_the_remaining_findings() {
    let folder = folder();
    let file = folder.path().join("stack.yml");
    let output = run(folder.path(), &["--fix", "--format", "short"], "");
    assert_eq!(text(&file), FIXED);
    assert_eq!(err(&output), "fixed 1 problem in 1 file; 1 more with `--fix --unsafe-fixes`\n");
    assert!(out(&output).contains("[key-ignored]") && !out(&output).contains("[yaml-bool-value]"));
    assert_eq!(output.status.code(), Some(0));

    let output = run(folder.path(), &["--fix", "--unsafe-fixes", "--format", "short"], "");
    assert!(text(&file).starts_with(&FIXED.replace("shm_size: 1g\n", "volumes:\n")));
    assert_eq!(err(&output), "fixed 1 problem in 1 file\n");
    let output = run(folder.path(), &["--fix", "--unsafe-fixes", "-q"], "");
    assert_eq!((out(&output), err(&output)), ("", ""));
    assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 1, "no temporary file is left");
}

#[test]
fn diff_does_not_modify_files() {
    let folder = folder();
    let output = run(folder.path(), &["--diff"], "");
    assert_eq!(out(&run(folder.path(), &["--fix", "--diff"], "")), out(&output));
    assert_eq!(text(&folder.path().join("stack.yml")), UNFIXED);
    let name = out(&output).lines().next().unwrap().strip_prefix("--- ").unwrap().to_owned();
    let expected = format!(
        "--- {name}\n+++ {name}\n@@ -1,5 +1,5 @@\n services:\n   web:\n     image: nginx:1.27\n\
         -    labels: {{on: true}}\n+    labels: {{on: \"true\"}}\n     shm_size: 1g\n"
    );
    assert_eq!(out(&output), expected);
    assert_eq!(err(&output), "would fix 1 problem in 1 file; 1 more with `--fix --unsafe-fixes`\n");
    assert_eq!(output.status.code(), Some(1));
    let output = run(folder.path(), &["--diff", "--color", "always"], "");
    assert!(out(&output).contains("\u{1b}[32m+    labels"), "{}", out(&output));
    fs::write(folder.path().join("stack.yml"), FIXED).unwrap();
    let output = run(folder.path(), &["--diff"], "");
    assert_eq!((out(&output), output.status.code()), ("", Some(0)));
}

#[test]
fn diff_masks_secrets() {
    let folder = folder();
    let text = "services:\n  db:\n    image: postgres:17\n    environment:\n      POSTGRES_PASSWORD: hunter2-correct-horse\n      DEBUG: true\n";
    fs::write(folder.path().join("stack.yml"), text).unwrap();
    let output = run(folder.path(), &["--diff"], "");
    assert!(out(&output).contains("+      DEBUG: \"true\""), "{}", out(&output));
    assert!(!out(&output).contains("hunter2"));
    let output = run(folder.path(), &["--diff", "--show-secrets"], "");
    assert!(out(&output).contains("hunter2"));
}

#[test]
fn prints_fixed_standard_input() {
    let folder = folder();
    let output = run(folder.path(), &["--fix", "-"], UNFIXED);
    assert_eq!(out(&output), FIXED);
    assert!(err(&output).contains("Swarm ignores `shm_size`"), "{}", err(&output));
    let output = run(folder.path(), &["--fix", "-"], "services: {}\n");
    assert_eq!(out(&output), "services: {}\n");
}

#[test]
fn unsafe_fixes_requires_fix_or_diff() {
    let folder = folder();
    assert_eq!(run(folder.path(), &["--unsafe-fixes"], "").status.code(), Some(2));
}

#[cfg(unix)]
#[test]
fn preserves_symlinks_and_permissions() {
    use std::os::unix::fs::{PermissionsExt, symlink};
    let folder = folder();
    let file = folder.path().join("stack.yml");
    fs::set_permissions(&file, fs::Permissions::from_mode(0o640)).unwrap();
    fs::create_dir(folder.path().join("links")).unwrap();
    let link = folder.path().join("links/link.yml");
    symlink("../stack.yml", &link).unwrap();
    run(folder.path(), &["--fix", "links/link.yml"], "");
    assert!(fs::symlink_metadata(&link).unwrap().is_symlink());
    assert_eq!(text(&file), FIXED);
    assert_eq!(fs::metadata(&file).unwrap().permissions().mode() & 0o7777, 0o640);
}

#[cfg(unix)]
#[test]
fn reports_a_read_only_file_and_leaves_it_unchanged() {
    use std::os::unix::fs::PermissionsExt;
    let folder = folder();
    let file = folder.path().join("stack.yml");
    fs::set_permissions(&file, fs::Permissions::from_mode(0o444)).unwrap();
    let output = run(folder.path(), &["--fix", "stack.yml"], "");
    assert_eq!(text(&file), UNFIXED);
    assert!(err(&output).contains("swarm-plan: cannot fix stack.yml: the file is read-only"));
    assert_eq!(output.status.code(), Some(2));
}

#[test]
fn preserves_utf_16() {
    let folder = folder();
    let wide = |text: &str| -> Vec<u8> {
        [0xff, 0xfe].into_iter().chain(text.encode_utf16().flat_map(u16::to_le_bytes)).collect()
    };
    let file = folder.path().join("wide.yml");
    fs::write(&file, wide(UNFIXED)).unwrap();
    run(folder.path(), &["--fix", "wide.yml"], "");
    assert_eq!(fs::read(&file).unwrap(), wide(FIXED));
}

#[test]
fn preserves_a_byte_order_mark_in_files_patches_and_standard_input() {
    let folder = folder();
    let marked = |text: &str| format!("\u{feff}{text}");
    let file = folder.path().join("stack.yml");
    fs::write(&file, marked(UNFIXED)).unwrap();

    let patch = run(folder.path(), &["--diff", "stack.yml"], "");
    assert!(out(&patch).contains(r" \u{feff}services:"), "{}", out(&patch));
    assert_eq!(out(&run(folder.path(), &["--fix", "-"], &marked(UNFIXED))), marked(FIXED));
    run(folder.path(), &["--fix", "stack.yml"], "");
    assert_eq!(text(&file), marked(FIXED));
}

#[test]
fn prints_the_command_to_create_a_new_secret() {
    let folder = folder();
    let file = folder.path().join("db.yml");
    let stack = "services:\n  db:\n    image: postgres:17\n    environment:\n      \
                 POSTGRES_PASSWORD: Xk29vLqp71Zt\nsecrets: {other: {external: true}}\n";
    fs::write(&file, stack).unwrap();
    let output = run(folder.path(), &["--fix", "--unsafe-fixes", "db.yml"], "");
    let to_do = [
        "before the deploy, run `docker secret create ",
        "_db_postgres_password .swarm-plan-secrets/",
    ];
    assert!(to_do.iter().all(|it| err(&output).contains(it)), "{}", err(&output));
    assert!(!err(&output).contains("Xk29vLqp71Zt") && !text(&file).contains("Xk29vLqp71Zt"));
}
