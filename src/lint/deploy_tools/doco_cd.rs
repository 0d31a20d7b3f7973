//! The keys that doco-cd accepts although Docker does not: `include`, `content`, `environment` and `security_opt`.
//!
//! A repository does not show the version of doco-cd, so this follows its newest release.

use swarm_plan_core::source::{Named, Sources, Spanned};
use swarm_plan_core::stack::check::{Segment, ViolationKind};
use swarm_plan_core::stack::field::known_items;
use swarm_plan_core::stack::joined::parse_files;
use swarm_plan_core::stack::model::{FileObject, text};
use swarm_plan_core::stack::{self, File, Input, Stack, StackProblem, StackProblemDetails};
use swarm_plan_core::swarm::spec::Privileges;

use crate::deploy_tools::compose::{self, ComposePipeline};
use crate::deploy_tools::{ToolLoader, names, tree};

/// The sections and the keys with which an object gets its value without a file.
const INLINE_SOURCES: [(&str, &str); 3] =
    [("configs", "content"), ("configs", "environment"), ("secrets", "environment")];

pub(super) fn load(loader: &ToolLoader, sources: &mut Sources, input: &Input) -> Stack {
    // Docker's loader gets the files as they are, unless one has `include`. Compose then merges all of them first.
    let documents = parse_files(sources, input.files, input.environment);
    let mut stack = if documents.iter().any(|(_, it)| it.root.get("include").is_some()) {
        let pipeline = ComposePipeline::within_tool(&loader.stack_name);
        compose::load_printed_by(&pipeline, loader, sources, input)
    } else {
        stack::load_documents(sources, input, documents, None)
    };

    accept_inline_sources(&mut stack, &loader.stack_name, input);
    apply_security_options(&mut stack);
    stack
}

/// Lets configs and secrets take their values from `content` and `environment`.
fn accept_inline_sources(stack: &mut Stack, stack_name: &str, input: &Input) {
    stack.problems.retain(|it| !is_about_inline_source(it));

    for (section, objects) in [("configs", &mut stack.configs), ("secrets", &mut stack.secrets)] {
        for object in objects {
            let Some((key, written)) = inline_source(&stack.files, section, &object.name) else {
                continue;
            };
            let value =
                if key == "content" { Some(&written) } else { input.environment.get(&written) };
            make_inline(object, value.map(String::as_str), stack_name);
        }
    }
}

/// Whether a problem is that Docker does not know one of the [`INLINE_SOURCES`].
fn is_about_inline_source(problem: &StackProblem) -> bool {
    let StackProblemDetails::Shape(violation) = &problem.fact else { return false };
    match (&violation.path[..], &violation.kind) {
        ([Segment::Key(section), _], ViolationKind::UnknownKey { key, .. }) => {
            INLINE_SOURCES.contains(&(section.as_str(), key.as_str()))
        }
        _ => false,
    }
}

/// Returns the key and the text of the inline source of the object `name`, from the last file that has one.
fn inline_source(files: &[File], section: &str, name: &str) -> Option<(&'static str, String)> {
    let mut definitions = files.iter().rev().filter_map(|it| it.tree().get(section)?.get(name));
    definitions.find_map(|definition| {
        let mut sources = INLINE_SOURCES.iter().filter(|(own, _)| *own == section);
        sources.find_map(|(_, key)| Some((*key, tree::scalar_text(definition.get(key)?)?)))
    })
}

/// Takes the file from an object, and names it after its `value`, if that is known.
fn make_inline(object: &mut Named<FileObject>, value: Option<&str>, stack_name: &str) {
    let Named { name: key, value: declared } = object;
    declared.is_inline = true;
    declared.file = None;
    if let Some(value) = value {
        let name = names::doco_cd_inline(stack_name, key, text(declared.name.as_ref()), value);
        declared.name = Some(Spanned::new(name, key.place));
    }
}

/// Sends `security_opt` to the manager. An entry that no service can have, such as `apparmor=shop`, keeps its warning.
fn apply_security_options(stack: &mut Stack) {
    stack.tool.applies_security_options = true;

    let services = &stack.services;
    stack.problems.retain(|problem| {
        let is_about_key = matches!(&problem.fact, StackProblemDetails::UnsupportedKey { key } if key == "security_opt");
        let service = services.iter().filter(|it| problem.service.as_ref() == Some(&it.name.value));
        let mut options = service.flat_map(|it| known_items(&it.value.security_opt));
        !is_about_key || options.any(|it| !Privileges::default().apply_security_option(it))
    });
}
