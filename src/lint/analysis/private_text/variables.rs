//! Sorts the values that a stack gets from outside Git by where they come from, and withholds those that no report may show.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::private::{OutsideVariable, WithheldText, generated_pieces, pieces};
use swarm_plan_core::secret::is_secret_name;
use swarm_plan_core::source::{SourceId, Sources, Span};
use swarm_plan_core::stack::public_names::{NamingVariables, public_names};
use swarm_plan_core::stack::{Stack, VariableUse};
use swarm_plan_core::value::interpolation::substitute;

use crate::analysis::DeployContext;
use crate::analysis::value_origin::VariableOrigins;
use crate::masking::mask::stream;

/// Every shell sets these. They describe the machine, whose paths a report shows anyway.
const MACHINE_VARIABLES: [&str; 3] = ["HOME", "PWD", "USER"];

/// The fewest bytes of an ignored value that is recognized inside that of another variable, as in `URL=https://$HOST`.
const SHORTEST_COPIED: usize = 6;

/// The inputs of a stack that are private because of their source.
#[derive(Default)]
pub(super) struct PrivateInputs {
    /// The variables whose values come from an env file that Git ignores.
    pub ignored: Vec<OutsideVariable>,
    /// The variables of the shell that look generated, unless they only name images.
    pub generated: Vec<OutsideVariable>,
    /// The ignored env files among the sources.
    pub files: BTreeSet<SourceId>,
}

impl PrivateInputs {
    /// Finds the inputs of a stack that are private because of their source: the env files that Git ignores, the
    /// variables that come from them, and the variables of the shell that `is_unrecognized_key` takes for keys.
    pub(super) fn of(stack: &Stack, sources: &Sources, context: &DeployContext) -> Self {
        // Without the origins of the variables, no source is known.
        let Some(origins) = context.variable_origins else { return Self::default() };
        let environment = context.request.environment;

        let mut ignored = BTreeSet::new();
        let mut generated = BTreeSet::new();
        for name in used_variables(stack) {
            let Some(value) = environment.get(name).filter(|it| !it.is_empty()) else { continue };
            if is_from_ignored_file(name, value, origins) {
                ignored.insert(name);
            } else if origins.is_from_shell(name) && is_unrecognized_key(name, value, stack) {
                generated.insert(name);
            }
        }

        // Besides the services' env files, a finding can quote one of the deploy's own, if that has a line which the
        // deploy misreads.
        let misread = stack.tool.misread_lines.iter().map(|it| it.span.source);
        let mut files: BTreeSet<_> = stack.env_files.iter().copied().chain(misread).collect();
        files.retain(|it| origins.is_ignored(&sources.get(*it).name));
        Self {
            ignored: located(&ignored, stack, context),
            generated: located(&generated, stack, context),
            files,
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.ignored.is_empty() && self.generated.is_empty() && self.files.is_empty()
    }

    /// Returns the text that reports hide even inside a path or a host, because it comes from these private inputs: env
    /// files that Git ignores, and values of the shell that look like keys.
    pub(super) fn withheld(
        &self,
        stack: &Stack,
        sources: &Sources,
        context: &DeployContext,
    ) -> WithheldText {
        let mut withheld = WithheldText::default();
        if self.is_empty() {
            return withheld;
        }
        // The result also records the text that readers have anyway, which is exempt.
        self.add_public_text(&mut withheld, stack, sources, context);
        self.add_files(&mut withheld, stack, sources);

        self.ignored.iter().for_each(|it| withheld.add_ignored_variable(it));
        self.add_images(&mut withheld, stack);
        self.generated.iter().for_each(|it| withheld.add_shell_value(&it.value));

        // A private value can become a part of a longer word, as `blue` does in `app-${COLOR}`. Record the strings that
        // use these variables, so that such words are hidden too.
        let environment = context.request.environment;
        let variables = self.ignored.iter().chain(&self.generated);
        let places: BTreeSet<Span> = variables.flat_map(|it| it.places.iter().copied()).collect();
        for place in places {
            let written = sources.get(place.source).text.get(place.range()).unwrap_or_default();
            if let Ok(filled) = substitute(written, &|name| environment.get(name).cloned()).result {
                withheld.add_filled_string(&filled);
            }
        }
        withheld
    }

    /// Tells `withheld` which text needs no hiding, even if a private value has the same words: the stack files, the
    /// env files that Git does not ignore, the `public_names`, such as those of objects, which Docker lists to
    /// everyone, and the paths of the working directory and the env files.
    fn add_public_text(
        &self,
        withheld: &mut WithheldText,
        stack: &Stack,
        sources: &Sources,
        context: &DeployContext,
    ) {
        let request = &context.request;
        let env_files = stack.env_files.iter().copied().filter(|it| !self.files.contains(it));
        for file in stack.files.iter().map(|it| it.source).chain(env_files) {
            withheld.add_public(&sources.get(file).text);
        }

        let naming = NamingVariables::of(stack, request.environment);
        for name in public_names(stack, request.stack_name, request.environment, &naming) {
            withheld.add_public(&name);
        }
        withheld.add_public(&request.working_dir.to_string_lossy());
        stack.env_files.iter().for_each(|it| withheld.add_public(&sources.get(*it).name));
    }

    fn add_files(&self, withheld: &mut WithheldText, stack: &Stack, sources: &Sources) {
        for &file in &self.files {
            withheld.add_ignored_file(file, &sources.get(file).text);
        }
        for entry in
            stack.services.iter().flat_map(|it| &it.environment).filter(|it| !it.from_shell)
        {
            if let Some(value) =
                entry.value.as_ref().filter(|it| self.files.contains(&it.span().source))
            {
                withheld.add_ignored_entry(&entry.name.value, &value.value);
            }
        }
    }

    /// Makes the images public, apart from what ignored files supply. A tag from the shell often is the hash of a commit.
    fn add_images(&self, withheld: &mut WithheldText, stack: &Stack) {
        let supplied: Vec<&str> =
            self.ignored.iter().flat_map(|it| pieces::of(&it.value)).collect();
        let images = stack.services.iter().filter_map(|it| it.image.as_ref());
        for piece in images.flat_map(|it| pieces::of(&it.value)) {
            if !supplied.iter().any(|it| piece.contains(it)) {
                withheld.add_public(piece);
            }
        }
    }
}

/// Hides the values of the shell that look like generated keys in the output that belongs to no single stack, such as a
/// plan. An image usually stays readable, even if another stack has its tag in a label.
pub(super) fn hide_in_streams(inputs: &PrivateInputs, stack: &Stack, context: &DeployContext) {
    let Some(origins) = context.variable_origins else { return };
    for piece in inputs.generated.iter().flat_map(|it| generated_pieces(&it.value)) {
        stream::add_generated_piece(piece);
    }

    // A tag from the shell often is the hash of a commit, which only looks like a key. Exempt it, unless an env file
    // that Git ignores supplies the variable or contains the same text.
    let in_images =
        stack.variables.iter().filter(|it| is_in_image(it) && origins.is_from_shell(&it.name));
    let shown = in_images.filter(|used| inputs.ignored.iter().all(|it| it.name != used.name));
    let values = shown.filter_map(|it| context.request.environment.get(&it.name));
    for piece in values.flat_map(|it| generated_pieces(it)) {
        if !origins.ignored_values().values().any(|it| it.contains(piece)) {
            stream::show_name(piece);
        }
    }
}

fn is_in_image(used: &VariableUse) -> bool {
    used.path.get(2).is_some_and(|key| key == "image")
}

/// Whether a variable has its `value` from an ignored env file. The shell can have the same, after `. ./.env`.
fn is_from_ignored_file(name: &str, value: &str, origins: &dyn VariableOrigins) -> bool {
    let ignored = origins.ignored_values();
    // A deploy can misread a line, and then keeps its quotes or cuts it off.
    let is_own = |own: &String| !own.is_empty() && (value.contains(own) || own.contains(value));
    let is_copied = |other: &String| other.len() >= SHORTEST_COPIED && value.contains(other);
    if origins.is_from_shell(name) {
        ignored.get(name).is_some_and(|it| it == value)
    } else {
        ignored.get(name).is_some_and(is_own) || ignored.values().any(is_copied)
    }
}

/// Whether a variable of the shell can be a key although its name doesn't say so, which the detectors would go by.
fn is_unrecognized_key(name: &str, value: &str, stack: &Stack) -> bool {
    let is_only_in_images = || {
        let mut uses = stack.variables.iter().filter(|it| it.name == name).peekable();
        uses.peek().is_some() && uses.all(is_in_image)
    };
    !MACHINE_VARIABLES.contains(&name)
        && !generated_pieces(value).is_empty()
        && !is_secret_name(name)
        && !is_only_in_images()
}

/// Returns the variables that a stack can use, as `${LEVEL}` or by a bare name in `environment`.
pub(super) fn used_variables(stack: &Stack) -> BTreeSet<&str> {
    let entries = stack.services.iter().flat_map(|it| &it.environment);
    let bare = entries.filter(|it| it.from_shell).map(|it| it.name.value.as_str());
    stack.variables.iter().map(|it| it.name.as_str()).chain(bare).collect()
}

/// Returns the variables with these `names`, each with its value and the places that use it. A report needs the places
/// to tell which findings may quote the value.
pub(super) fn located(
    names: &BTreeSet<&str>,
    stack: &Stack,
    context: &DeployContext,
) -> Vec<OutsideVariable> {
    if names.is_empty() {
        return Vec::new();
    }

    let services: BTreeMap<&str, _> =
        stack.services.iter().map(|it| (it.name.value.as_str(), it)).collect();
    let mut places: BTreeMap<&str, Vec<Span>> = BTreeMap::new();
    for used in stack.variables.iter().filter(|it| names.contains(it.name.as_str())) {
        let own = places.entry(&used.name).or_default();
        own.push(used.place.span);
        // The report of a changed field can point at its key, such as `command`, and not at the string in it.
        if let [section, service, key, ..] = &used.path[..]
            && section == "services"
        {
            own.extend(services.get(service.as_str()).and_then(|it| it.key(key)).map(|it| it.span));
        }
    }
    // `environment: [TOKEN]` also uses a variable, although it has no `${…}`.
    let entries = stack.services.iter().flat_map(|it| &it.environment);
    for entry in entries.filter(|it| it.from_shell && names.contains(it.name.value.as_str())) {
        places.entry(&entry.name.value).or_default().push(entry.place.span);
    }

    let variables = places.into_iter().filter_map(|(name, places)| {
        let value = context.request.environment.get(name)?.clone();
        Some(OutsideVariable { name: name.to_owned(), value, places })
    });
    variables.collect()
}
