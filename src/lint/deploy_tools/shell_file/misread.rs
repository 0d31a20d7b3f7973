//! Finds the lines of an env file whose values do not arrive as they are meant.

use std::collections::BTreeSet;
use std::ops::Range;

use swarm_plan_core::memo::Memo;
use swarm_plan_core::secret;
use swarm_plan_core::source::{FileKind, Sources, Span, has_byte_order_mark, has_replaced_bytes};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::loader::{MisreadLine, Misreading, ToolEffects};

use crate::deploy_tools::compose::template::is_name;
use crate::deploy_tools::loaded_env_files::{EnvFileSyntax, LoadedEnvFiles};
use crate::deploy_tools::shell_file::{AssignmentLine, lines, unquoted};

/// An env file of a deploy with at least one such line.
#[derive(Clone, Debug, PartialEq)]
pub struct MisreadFile {
    /// The name under which reports show it.
    pub name: String,
    pub text: String,
    pub syntax: EnvFileSyntax,
    /// Whether a shell gets it with a byte order mark.
    has_mark: bool,
    /// The credentials of which only the start arrives. That can be too short to be recognized and hidden.
    pub cut_secrets: BTreeSet<String>,
}

impl MisreadFile {
    /// Returns those of the `loaded` files that have a misread line, given the variables that Docker gets. `read` returns
    /// the name and the content for a path from the root.
    ///
    /// For example, a shell that sources `TITLE=My shop` tries to run `shop`, instead of assigning both words.
    pub fn among(
        loaded: &LoadedEnvFiles,
        environment: &Environment,
        read: impl Fn(&str) -> Option<(String, Vec<u8>)>,
    ) -> Vec<Self> {
        let files = loaded.files.iter().filter_map(|loading| {
            let (name, bytes) = read(&loading.path)?;
            // Reading the variables reports a binary file.
            let text = FileKind::Other.decode(&bytes).ok()?;
            // A shell that sources the file takes a byte order mark for a part of the first name, which spoils that
            // line.
            let has_mark = loading.is_sourced() && has_byte_order_mark(&bytes);
            // A shortcut for the usual case, in which a shell reads the file as it is meant. Its answer is cached.
            if loading.syntax == EnvFileSyntax::Shell && !has_mark && is_plain_for_shell(&text) {
                return None;
            }

            let file =
                Self { name, text, has_mark, syntax: loading.syntax, cut_secrets: BTreeSet::new() };
            let lines: Vec<_> = file.misread(&file.text, environment).collect();
            // A space or an operator cuts a value off: `PASSWORD=ab;cd` assigns `ab`. Such a fragment can be too short
            // to be recognized and hidden in reports. Remember its name, so that the caller can drop the value.
            let cut = lines.iter().filter(|(line, cause)| {
                matches!(cause, Misreading::Space | Misreading::Operator(_) | Misreading::Split)
                    && may_be_secret(line, &file.text)
            });
            let cut_secrets =
                cut.map(|(line, _)| file.text[line.name.clone()].to_owned()).collect();
            (!lines.is_empty()).then_some(Self { cut_secrets, ..file })
        });

        // A script can load the same file several times.
        let mut seen = BTreeSet::new();
        files.filter(|it| seen.insert(it.name.clone())).collect()
    }

    /// Records in `tool` the lines of this env file that the deploy misreads, such as `TITLE=My shop` in a sourced
    /// file, so that a rule can report and fix them. Also records where the file has possible secrets, which excerpts
    /// must hide.
    ///
    /// If `sources` already has the file, that text is used, since a fix may have edited it. Otherwise the file is
    /// added.
    pub(in crate::deploy_tools) fn record(
        &self,
        sources: &mut Sources,
        environment: &Environment,
        tool: &mut ToolEffects,
    ) {
        let known = sources.all().find(|(_, source)| source.name == self.name).map(|(id, _)| id);
        let source = known.unwrap_or_else(|| sources.add(&self.name, &self.text));
        let text = &sources.get(source).text;
        let span = |range: Range<usize>| Span::new(source, range.start, range.end);

        let referenced = referenced_names(text);
        // A fix saves the whole text, which would destroy the bytes that were replaced.
        let is_editable = !has_replaced_bytes(text);

        for (line, cause) in self.misread(text, environment) {
            let name = text[line.name.clone()].trim_end();
            // In `REGION={{ region }}`, the spaces do no harm if a step of the deploy fills in the placeholder first.
            if environment
                .env_placeholders()
                .loaded()
                .any(|(it, value)| it == name && value.is_filled())
            {
                continue;
            }

            // The repair quotes the value or removes spaces around `=`. That only helps if a shell runs the file, and
            // it doesn't remove a byte order mark.
            let can_repair_value =
                self.syntax == EnvFileSyntax::Shell && cause != Misreading::ByteOrderMark;
            let edits =
                if can_repair_value && is_editable { repair(&line, text) } else { Vec::new() };
            tool.misread_lines.push(MisreadLine {
                name: name.to_owned(),
                span: span(line.name.start..line.name.start + name.len()),
                cause,
                // A syntax error can cost the later lines too, and a wrong value spreads to those that refer to it.
                affects_others: cause == Misreading::Syntax || referenced.contains(name),
                edits: edits.into_iter().map(|(range, new)| (span(range), new)).collect(),
            });
        }

        let secrets = lines(text).flatten().filter(|it| may_be_secret(it, text)).map(|it| it.value);
        tool.hidden.extend(secrets.chain(secret::suspects(text)).map(span));
    }

    /// Returns the lines of `text` whose values do not reach Docker as written, each with the cause.
    ///
    /// If a shell runs the file, its syntax decides. If the deploy splits it into words or lines, as
    /// `export $(cat .env)` does, the written value is compared with the one in `environment`.
    fn misread(
        &self,
        text: &str,
        environment: &Environment,
    ) -> impl Iterator<Item = (AssignmentLine, Misreading)> {
        settings(text).filter_map(move |line| {
            let cause = match self.syntax {
                EnvFileSyntax::Shell
                    if self.has_mark && !text[..line.name.start].contains('\n') =>
                {
                    // A byte order mark spoils only the first line.
                    Some(Misreading::ByteOrderMark)
                }
                // An indented line is taken for a part of a script, such as the body of a function, and not for a
                // setting.
                EnvFileSyntax::Shell if line.misreading.is_some() && is_indented(&line, text) => {
                    None
                }
                EnvFileSyntax::Shell => line.misreading,
                // These values were dropped from `environment`, so they cannot be compared.
                EnvFileSyntax::Words if self.cut_secrets.contains(&text[line.name.clone()]) => {
                    Some(Misreading::Split)
                }
                EnvFileSyntax::Words | EnvFileSyntax::Lines => {
                    let received = environment.get(text[line.name.clone()].trim_end())?;
                    difference(
                        text[line.value.clone()].trim_start(),
                        received.trim_end_matches('\r'),
                    )
                }
                // These are read by parsers for env files, which handle spaces and quotes, so nothing is reported.
                EnvFileSyntax::Dotenv | EnvFileSyntax::Compose => None,
            };
            Some((line, cause?))
        })
    }
}

/// Whether a shell reads all lines of a file as they are meant. That is the same for all stacks that source it.
fn is_plain_for_shell(text: &str) -> bool {
    static ANSWERS: Memo<bool> = Memo::new();
    ANSWERS.of(text.as_bytes(), || {
        settings(text).all(|it| it.misreading.is_none() || is_indented(&it, text))
    })
}

/// Returns the assignments of a file up to its first here-document, whose lines are no settings.
fn settings(text: &str) -> impl Iterator<Item = AssignmentLine> {
    lines(text)
        .take_while(|line| {
            !line.as_ref().is_err_and(|unparsed| text[unparsed.range.clone()].contains("<<"))
        })
        .flatten()
        .filter(|it| is_name(text[it.name.clone()].trim_end()))
}

/// Whether a line is indented, as those of a function are.
fn is_indented(line: &AssignmentLine, text: &str) -> bool {
    text[..line.name.start].rsplit('\n').next().is_some_and(|it| it.starts_with([' ', '\t']))
}

/// Explains why a line of an env file with the `written` value gives Docker the `real` one, if the deploy loads it
/// without a shell's parsing, as `export $(cat .env)` does. Returns `None` if no known misreading explains it.
///
/// For example, `My shop` can arrive as `My`, `"shop"` with its quotes, and `${HOST}` unexpanded.
fn difference(written: &str, real: &str) -> Option<Misreading> {
    let without_quotes = written.replace(['"', '\''], "");
    let is_cut = |text: &str| {
        !real.is_empty() && text.split_once([' ', '\t']).is_some_and(|(first, _)| first == real)
    };
    let has_reference = real.split('$').skip(1).any(|after_dollar| {
        after_dollar.starts_with(|first: char| first == '{' || first.is_ascii_uppercase())
    });

    if is_cut(written) || is_cut(&without_quotes) {
        Some(Misreading::Split)
    } else if real == written && unquoted(written) != written {
        Some(Misreading::QuotesKept)
    } else {
        // A `$` can also be a part of a password, so only `${NAME}` and a single leading `$NAME` count.
        let is_clear_reference = written.contains("${")
            || (without_quotes.starts_with('$') && without_quotes.matches('$').count() == 1);
        // Single quotes ask for the literal text.
        let is_meant_to_expand = has_reference && is_clear_reference && !written.starts_with('\'');
        let arrives_unchanged = real == written || real == without_quotes;
        (is_meant_to_expand && arrives_unchanged).then_some(Misreading::NotExpanded)
    }
}

/// Returns the name after each `$` or `${` in a text.
pub fn referenced_names(text: &str) -> BTreeSet<&str> {
    let ends_name = |c: char| !c.is_ascii_alphanumeric() && c != '_';
    let after_dollars = text.split('$').skip(1);
    after_dollars.filter_map(|rest| rest.trim_start_matches('{').split(ends_name).next()).collect()
}

/// Returns the edits after which a shell reads a line as it is meant. They repeat nothing of the value.
fn repair(line: &AssignmentLine, text: &str) -> Vec<(Range<usize>, String)> {
    let value = text[line.value.clone()].trim_start();
    let start = line.value.end - value.len();
    let end = line.value.end;
    let equals = line.name.start + text[line.name.clone()].trim_end().len();

    // If the value is fine by itself, removing the spaces around `=` is enough.
    if line.misreading == Some(Misreading::SpaceAtEquals)
        && lines(&format!("A={value}")).flatten().all(|it| it.misreading.is_none())
    {
        return vec![(equals..start, "=".to_owned())];
    }

    let is_quoted = unquoted(value) != value;
    // It is not clear what a quote at only one end was meant to enclose.
    if !is_quoted && value.starts_with(['"', '\'']) {
        return Vec::new();
    }

    // Put the value in quotes, which replace any that it has.
    let Some(quote) = line.quote(text) else { return Vec::new() };
    let old_quote = usize::from(is_quoted);
    vec![
        (equals..start + old_quote, format!("={quote}")),
        (end - old_quote..end, quote.to_string()),
    ]
}

/// Whether the value in a `line` of an env file may have a credential, so that reports must hide it. `text` is the
/// whole file.
///
/// A name such as `DB_PASSWORD` is enough, because a misread password can look like a reference or a command.
fn may_be_secret(line: &AssignmentLine, text: &str) -> bool {
    let name = text[line.name.clone()].trim_end();
    let value = unquoted(text[line.value.clone()].trim_start());
    if value.is_empty() {
        return false;
    }

    // A connection string or JSON can have a password of its own, as in `Server=db;Password=…`.
    let has_secret_key = || {
        let pairs =
            value.split([';', '&', '?', ' ', ',']).filter_map(|it| it.split_once(['=', ':']));
        pairs.map(|(key, _)| key.trim_matches(['{', '"'])).any(secret::is_secret_name)
    };
    let is_url_with_login = || value.contains("://") && value.contains('@');
    // `shapes` finds known formats such as tokens. A stray `$`, as in `pa$$word`, suggests a password or a hash.
    let looks_like_secret = || {
        !secret::shapes(value).is_empty() || is_url_with_login() || super::has_stray_dollar(value)
    };
    secret::is_secret_name(name) || has_secret_key() || looks_like_secret()
}
