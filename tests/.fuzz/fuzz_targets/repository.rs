//! A small in-memory repository with one script, for the targets that fuzz the script parsers.

use std::io;
use std::path::{Path, PathBuf};

use swarm_plan::testing::{Tree, find_stacks};
use swarm_plan_core::source::Files;

const STACK: &str = "services:\n  web:\n    image: nginx:${TAG}\n    deploy: {replicas: 2}\n";

const FILES: [(&str, &str); 5] = [
    (".env", "TAG=1.27\nSTACK=shop\n"),
    ("compose.yaml", STACK),
    ("stack.yml", STACK),
    ("stacks/a.yml", STACK),
    ("stacks/b.yml", STACK),
];

struct Repository<'a>(Vec<(&'a str, &'a str)>);

impl Files for Repository<'_> {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        let file = self.0.iter().find(|(name, _)| Path::new("/repo").join(name) == path);
        file.map(|(_, text)| text.as_bytes().to_vec()).ok_or(io::ErrorKind::NotFound.into())
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        self.read(path).map(|it| it.len() as u64)
    }
}

/// Searches the repository for stacks, with `script` saved under `name`.
pub fn search(name: &str, script: &str) {
    // Only scripts that mention a deploy are followed.
    let script = format!("{script}\n# docker stack deploy\n");
    let mut files = [&FILES[..], &[(name, &script)]].concat();
    files.sort_unstable();
    let names = files.iter().map(|(name, _)| (*name).to_owned()).collect();
    let repository = Repository(files);
    let tree = Tree::new(PathBuf::from("/repo"), names, &repository);
    for stack in find_stacks(&tree).deployments {
        assert!(!stack.files.is_empty() && stack.files.iter().all(|it| tree.has(it)), "{stack:?}");
    }
}
