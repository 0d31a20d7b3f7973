//! Refactorings that switch an entry between its short and long syntax, or move a value to a
//! secret.

use swarm_plan_core::source::Span;
use swarm_plan_core::stack::file_support::{FileReader, file_support};
use swarm_plan_core::value::keyword::MountType;
use swarm_plan_core::value::{mount, port};
use swarm_plan_core::yaml::{Node, Value};
use swarm_plan_lint::rules::framework::diagnostic::{Edit, Severity};
use swarm_plan_lint::rules::framework::edit::{Patch, YamlCursor, YamlFragment, to_yaml_scalar};
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::id;
use swarm_plan_project::deploy::fixing::{RepositoryFixer, SecretSwarm};

use crate::lsp::actions::fixes::try_fix;
use crate::lsp::actions::{ActionContext, EditorAction, ExtraEffect};
use crate::lsp::complete::matches;
use crate::lsp::target::{holds, written};

/// The code action kind of these refactorings.
pub(super) const KIND: &str = "refactor.rewrite";

/// Returns the refactorings for the start of the requested range: switching an item between its short and long syntax,
/// and moving a variable into a secret, unless one of the `offered` quick fixes does that.
pub(super) fn of(
    context: &ActionContext,
    fixer: &RepositoryFixer,
    offered: &[EditorAction],
) -> Vec<EditorAction> {
    let offset = context.range.start;
    let stack = &context.snapshot.analysis.stack;
    let Some(file) = stack.files.iter().find(|it| it.source == context.source) else {
        return Vec::new();
    };
    // With a syntax error or a duplicate key, the tree may not match the text that would be edited.
    if !file.document.errors.is_empty() || !file.document.duplicates.is_empty() {
        return Vec::new();
    }

    let root = &file.document.root;
    let mut found = Vec::new();
    if let Some((path, node)) = service_item_at(root, offset) {
        found.extend(other_form(context, &path, node));
    }
    found.extend(to_secret(context, fixer, root, offset, offered));
    found
}

/// Returns the path and the node at `offset`, four levels deep, which is the depth of an item in a service's list, as
/// in `services.web.ports.0`.
///
/// Returns `None` if there is none, or if the way to it leads through a YAML alias (`via`). The text is then at the
/// anchor, and rewriting it would change every user of that anchor.
fn service_item_at(root: &Node, offset: usize) -> Option<(Vec<String>, &Node)> {
    let mut node = root;
    let mut path = Vec::new();
    while path.len() < 4 {
        if node.place.via.is_some() {
            return None;
        }

        let (step, next) = match &node.value {
            Value::Map(map) => {
                let mut written_here = map.entries.iter().filter(|it| it.key.via.is_none());
                let entry = written_here.find(|it| holds(written(&it.node), offset))?;
                (entry.key.text.clone(), &entry.node)
            }
            Value::List(items) => {
                let index = items.iter().position(|it| holds(written(it), offset))?;
                (index.to_string(), items.get(index)?)
            }
            _ => return None,
        };
        path.push(step);
        node = next;
    }
    (node.place.via.is_none()).then_some((path, node))
}

/// Returns an action that switches a port, mount, secret or config between its short and long syntax.
///
/// For example, `"8080:80"` becomes a mapping with `target` and `published`. The action is offered only if the
/// specs stay the same.
fn other_form(context: &ActionContext, path: &[String], node: &Node) -> Option<EditorAction> {
    let is_item_of = |key: &str| matches(path, &format!("services.*.{key}.*"));
    let (title, new) = if is_item_of("ports") {
        port_form(node)?
    } else if is_item_of("volumes") {
        mount_form(node)?
    } else if is_item_of("secrets") || is_item_of("configs") {
        reference_form(node)?
    } else {
        return None;
    };

    let text = context.text();
    let span = node.span();
    let old = text.get(span.range())?;
    // Rewriting the entry would drop its comment.
    if old.contains('#') {
        return None;
    }

    let line_start = text[..span.start()].rfind('\n').map_or(0, |it| it + 1);
    let replacement = new.write(text.get(line_start..span.start())?);

    // The span of a block mapping includes trailing whitespace, which must be kept.
    let end = span.start() + old.trim_end().len();
    let edit = Edit { span: Span::new(span.source, span.start(), end), replacement };
    let edits = vec![edit];
    context.preserves_specs(&edits).then(|| EditorAction {
        title: title.to_owned(),
        kind: KIND,
        resolves: None,
        is_preferred: false,
        edits,
        extra: ExtraEffect::None,
    })
}

/// The replacement for an entry, in short or long syntax.
enum Form {
    Short(String),
    Long(Vec<(&'static str, String)>),
}

impl Form {
    /// Returns the YAML text of this list item. `before` is the text before the item on its line.
    ///
    /// After the dash of a block list, the long syntax gets one aligned line for each key. Anywhere else, as inside
    /// `[…]`, it becomes `{target: 80, published: 8080}`.
    fn write(self, before: &str) -> String {
        let entries: Vec<_> = match self {
            Self::Short(text) => return text,
            Self::Long(entries) => {
                entries.iter().map(|(key, value)| format!("{key}: {value}")).collect()
            }
        };

        let is_block = before.chars().all(|c| c == ' ' || c == '-') && before.contains('-');
        if is_block {
            entries.join(&format!("\n{}", " ".repeat(before.len())))
        } else {
            format!("{{{}}}", entries.join(", "))
        }
    }
}

const LONG: &str = "Use the long form";
const SHORT: &str = "Use the short form";

fn text_of(node: &Node) -> Option<String> {
    match &node.value {
        Value::Text(text) => Some(text.clone()),
        Value::Int(it) => Some(it.to_string()),
        _ => None,
    }
}

/// Returns whether `node` is a mapping whose keys are all in `keys`.
fn has_only(node: &Node, keys: &[&str]) -> bool {
    let map = node.as_map();
    map.is_some_and(|map| map.entries.iter().all(|entry| keys.contains(&entry.key.text.as_str())))
}

/// Converts a port to its other syntax: `"8080:80"` to a mapping with `target` and `published`, or the reverse. Returns
/// the title of the action, and the new form.
///
/// Returns `None` for a range, which has no long form, and for `mode: host` or other keys, which have no short one.
fn port_form(node: &Node) -> Option<(&'static str, Form)> {
    if let Some(text) = text_of(node) {
        let parsed = port::read(&text).ok()?;
        let [port] = parsed.ports.as_slice() else { return None };
        let mut entries = vec![("target", port.target.to_string())];
        // 0 means that the short form has no published port, as in `"80"`, so Swarm picks one.
        if port.published > 0 {
            entries.push(("published", port.published.to_string()));
        }
        entries.push(("protocol", port.protocol.as_str().to_owned()));
        entries.push(("mode", "ingress".to_owned()));
        return Some((LONG, Form::Long(entries)));
    }

    let get = |key: &str| node.get(key).and_then(text_of);
    if !has_only(node, &["target", "published", "protocol", "mode"])
        || get("mode").is_some_and(|it| it != "ingress")
    {
        return None;
    }

    let target = get("target")?;
    let published = get("published").map_or_default(|it| format!("{it}:"));
    let protocol = get("protocol").filter(|it| it != "tcp").map(|it| format!("/{it}"));
    let text = format!("\"{published}{target}{}\"", protocol.unwrap_or_default());
    Some((SHORT, Form::Short(text)))
}

/// Converts a mount to its other syntax: `data:/var/lib/db:ro` to a mapping with `type`, `source`, `target` and
/// `read_only`, or the reverse. Returns the title of the action, and the new form.
///
/// Returns `None` unless it is a volume or a bind mount with a source, and with no option other than `read_only`.
fn mount_form(node: &Node) -> Option<(&'static str, Form)> {
    if let Some(text) = node.as_text() {
        let parsed = mount::read(text).ok()?;
        let source = parsed.source?;
        // The long form below has no keys for these options, and would lose them.
        if parsed.nocopy || parsed.propagation.is_some() || !parsed.ignored_options.is_empty() {
            return None;
        }

        let mut entries = vec![
            ("type", parsed.kind.as_str().to_owned()),
            ("source", to_yaml_scalar(&source.text)),
            ("target", to_yaml_scalar(&parsed.target.text)),
        ];
        if parsed.read_only {
            entries.push(("read_only", "true".to_owned()));
        }
        return Some((LONG, Form::Long(entries)));
    }

    let get = |key: &str| node.get(key).and_then(Node::as_text);
    let is_plain = has_only(node, &["type", "source", "target", "read_only"]);
    if !is_plain
        || !matches!(
            get("type").and_then(MountType::parse),
            Some(MountType::Volume | MountType::Bind)
        )
    {
        return None;
    }

    let read_only = node.get("read_only").and_then(Node::as_bool) == Some(true);
    let end = if read_only { ":ro" } else { "" };
    let text = format!("{}:{}{end}", get("source")?, get("target")?);
    Some((SHORT, Form::Short(to_yaml_scalar(&text))))
}

fn reference_form(node: &Node) -> Option<(&'static str, Form)> {
    if let Some(name) = node.as_text() {
        return Some((LONG, Form::Long(vec![("source", to_yaml_scalar(name))])));
    }
    let source = node.get("source").and_then(Node::as_text)?;
    has_only(node, &["source", "target"]).then(|| (SHORT, Form::Short(to_yaml_scalar(source))))
}

/// Returns an action that replaces an environment variable with a secret, if the image can read the
/// value from a file.
///
/// For `postgres`, `POSTGRES_PASSWORD: x` becomes `POSTGRES_PASSWORD_FILE: /run/secrets/postgres_password`, and the
/// service gets that secret. The user has to create it. Returns `None` if an `offered` action does the same.
fn to_secret(
    context: &ActionContext,
    fixer: &RepositoryFixer,
    root: &Node,
    offset: usize,
    offered: &[EditorAction],
) -> Option<EditorAction> {
    let services = root.get("services")?.as_map()?;
    let service = services.entries.iter().find(|it| holds(it.node.span(), offset))?;
    let environment = service.node.get("environment")?.as_map()?;
    // A key with `via` is merged in from an anchor, so its text is not in this service.
    let entry = environment.entries.iter().find(|entry| {
        entry.key.via.is_none()
            && (holds(entry.key.span, offset) || holds(written(&entry.node), offset))
    })?;

    let loaded = context.snapshot.analysis.stack.service(&service.key.text)?;
    // Skip a secret that needs more, such as a special format or file mode, because the action's title has no room to
    // explain that.
    let reader =
        file_support(loaded, &entry.key.text).reader().filter(FileReader::takes_plain_secret)?;
    let file_variable = &reader.variable;
    // A quick fix may already offer the same change.
    let mut offered_edits = offered.iter().flat_map(|it| &it.edits);
    if offered_edits.any(|it| it.replacement.contains(file_variable)) {
        return None;
    }

    let name = entry.key.text.to_lowercase();
    let top = YamlCursor::top(context.source, context.text(), root);
    let service_site = top.find(service.key.span)?;
    let variable = service_site.child("environment")?.child(&entry.key.text)?;
    let reference = reader.reference(&name);
    let secret_patch = add_secret(&top, &service_site, &name)?;
    let patch =
        variable.rename(file_variable)?.and(variable.replace(&reference)?)?.and(secret_patch)?;

    // The fixer decides whether the edit is withheld, but only takes findings, so make one up. Put it at the password
    // if that was recognized, so that the fixer can refuse to remove a password whose value is in doubt.
    let mut passwords = context.snapshot.analysis.stack.exposures.iter().map(|it| it.span);
    let span = passwords.find(|it| entry.node.span().contains(*it)).unwrap_or(entry.key.span);
    let title = format!("Use the secret `{name}`");
    let mut finding =
        Finding::without_decision(id::SECRET_IN_ENVIRONMENT, Severity::Hint, span, &title);
    finding.service = Some(service.key.text.clone());
    let edits = patch.edits.clone();
    finding.fix(Patch::risky(Some(patch), &title));

    let extra = try_fix(context, fixer, &finding)?;
    let title = if matches!(extra, ExtraEffect::Withheld(_)) {
        title
    } else {
        let swarms = fixer.swarms_of(context.snapshot, context.source);
        format!("{title} (create it with {})", SecretSwarm::commands(&swarms, &name, None))
    };
    Some(EditorAction { title, kind: KIND, resolves: None, is_preferred: false, edits, extra })
}

/// Gives a secret to a service, and declares it as external unless the file declares it.
fn add_secret(top: &YamlCursor, service: &YamlCursor, name: &str) -> Option<Patch> {
    let used = match service.child("secrets") {
        Some(secrets) if secrets.node().as_list().is_some() => {
            secrets.append(YamlFragment::text(name))?
        }
        Some(_) => return None,
        None => service.insert(&["secrets"], YamlFragment::List(vec![YamlFragment::text(name)]))?,
    };

    let declared = if top.node().get("secrets").and_then(|it| it.get(name)).is_some() {
        Patch::default()
    } else {
        let external = YamlFragment::Map(vec![(
            "external".to_owned(),
            YamlFragment::Inline("true".to_owned()),
        )]);
        top.insert(&["secrets", name], external)?
    };
    combine(used, declared)
}

/// Combines two patches. If both insert at the same position, the text of `one` comes first.
fn combine(one: Patch, other: Patch) -> Option<Patch> {
    match (one.edits.as_slice(), other.edits.as_slice()) {
        ([first], [second]) if first.span == second.span => {
            let replacement = format!("{}{}", first.replacement, second.replacement);
            let edits = vec![Edit { span: first.span, replacement }];
            Some(Patch { edits, changes: [one.changes, other.changes].concat() })
        }
        _ => one.and(other),
    }
}
