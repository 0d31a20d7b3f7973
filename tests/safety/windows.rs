//! Paths resolve as in the Docker CLI on Windows if the stack's directory is a Windows path.

use std::path::Path;

use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::{self, Input};
use swarm_plan_core::value::path::{resolve, resolve_bind};

use crate::support::Case;

#[test]
fn files_follow_the_rules_of_the_directory() {
    for (directory, path, expected) in [
        (r"C:\repo\stacks", "../secrets/key.txt", r"C:\repo\secrets\key.txt"),
        (r"C:\repo\stacks", r"..\.env", r"C:\repo\.env"),
        ("C:/repo/stacks/", "./a//b", r"C:\repo\stacks\a\b"),
        (r"C:\repo", "../../../a", r"C:\a"),
        (r"C:\repo", "", r"C:\repo"),
        (r"C:\repo", r"D:\keys\a.pem", r"D:\keys\a.pem"),
        (r"C:\repo", "d:/keys/a.pem", "d:/keys/a.pem"),
        (r"C:\repo", "/etc/a.pem", r"C:\repo\etc\a.pem"),
        (r"C:\repo", r"\\server\share\a.pem", r"\\server\share\a.pem"),
        (r"\\server\share\repo", "../../a", r"\\server\share\a"),
        (r"\\?\C:\repo", "../../a", r"\\?\C:\a"),
        (r"\\?\UNC\server\share\repo", "../../a", r"\\?\UNC\server\share\a"),
        ("/repo/stacks", "../secrets/key.txt", "/repo/secrets/key.txt"),
        ("/repo", r"C:\keys\a.pem", r"/repo/C:\keys\a.pem"),
        ("//repo/stacks", "../a", "/repo/a"),
    ] {
        assert_eq!(resolve(path, directory), expected, "{path} in {directory}");
    }
}

#[test]
fn absolute_unix_sources_of_binds_stay_as_they_are() {
    let source = |path| resolve_bind(path, None, r"C:\repo\stacks").path;
    assert_eq!(source("/var/run/docker.sock"), "/var/run/docker.sock");
    assert_eq!(source(r"\\.\pipe\docker_engine"), r"\\.\pipe\docker_engine");
    assert_eq!(source("../data"), r"C:\repo\data");
}

#[test]
fn a_stack_on_a_drive_finds_its_files() {
    let text = "services: {web: {image: nginx, env_file: ../.env}}\nsecrets: {key: {file: ../secrets/key.txt}}";
    let mut disk = Case::default();
    disk.beside.insert(r"C:\repo\.env".into(), b"A=1".to_vec());
    let mut sources = Sources::default();
    let files = [sources.add("stack.yml", text)];
    let (working_dir, environment) = (Path::new(r"C:\repo\stacks"), &disk.environment);
    let input = Input { files: &files, working_dir, environment, interpolate: true, disk: &disk };
    let stack = stack::load(&mut sources, &input);
    assert!(stack.problems.is_empty(), "{:?}", stack.problems);
    assert_eq!(stack.secrets[0].file.as_ref().unwrap().value, r"C:\repo\secrets\key.txt");
}
