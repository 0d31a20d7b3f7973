//! Tells the addresses in a line of a config from the names of its settings, and finds the secrets inside them.

use std::ops::Range;
use std::sync::LazyLock;

use regex::{Match, Regex};

use crate::private::arguments::paths_and_hosts;
use crate::private::config::{SECRET_WORD, without_comment};
use crate::secret::is_secret_name;

/// The directives that take an address or the path of a file, although their names sound secret.
const ADDRESS_DIRECTIVES: &str = "proxy_pass fastcgi_pass grpc_pass uwsgi_pass scgi_pass memcached_pass \
    ssl_certificate_key proxy_ssl_certificate_key grpc_ssl_certificate_key ssl_session_ticket_key ssl_password_file \
    auth_basic_user_file auth_request ProxyPass ProxyPassMatch ProxyPassReverse SSLCertificateKeyFile AuthUserFile \
    forward_auth tls-key-file ssl_key_file keyfile password_file";

/// A directive at the start of a statement, with its first argument.
static STATEMENT: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r"(?:^[# ]*|[{;][ \t]*)([a-zA-Z_-]+)[ \t]+(?:=[ \t]*)?([^ \t;]+)")
        .expect("a valid pattern")
});

/// An address in which it is clear where each value ends, such as `http://${HOST}/?page=2` or `^/api/(.*)$`. An inner
/// quote, a comma, a nested variable or a final `=` makes that unclear.
static PLAIN_ADDRESS: LazyLock<Regex> = LazyLock::new(|| {
    let variable = r"\$\{[A-Za-z0-9_]+(?::?-[A-Za-z0-9._:/-]*)?\}";
    let part = format!(r"(?:[A-Za-z0-9._:/@$%+~*?&#\[\]-]|{variable})");
    let pattern = r"\^/[A-Za-z0-9._/()|*+$-]*";
    Regex::new(&format!(r#"^["']?(?:(?:=?{part})+|{pattern})["']?$"#)).expect("a valid pattern")
});

/// A name inside an address, such as that of a parameter or a variable.
static NAME: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r"[A-Za-z0-9_]+").expect("a valid pattern"));

/// A line of a config, with its addresses told from the names of its settings.
pub(super) struct AddressedLine {
    /// The line with an `x` for each letter of its addresses, so that only other words can sound secret.
    pub names: String,
    /// The byte ranges of the logins and secret parameters in the addresses after [`ADDRESS_DIRECTIVES`].
    pub secrets: Vec<Range<usize>>,
    /// Whether no `;` ends such a directive, so that its arguments can continue on the next lines.
    pub has_open_directive: bool,
}

impl AddressedLine {
    pub(super) fn of(line: &str) -> Self {
        let mut addresses = Vec::new();
        let mut secrets = Vec::new();
        let mut has_open_directive = false;
        for (statement, address) in after_directives(line) {
            if !has_plain_statements(line) {
                break;
            }
            secrets.extend(secrets_in_arguments(line, address.start));
            // A comment next to a secret might contain its previous value.
            if !secrets.is_empty() || !is_upstream_line(line) {
                secrets.extend(comment_after(line, address.end));
            }
            has_open_directive |= !without_comment(&line[address.end..]).contains(';');
            addresses.push(statement);
        }
        addresses.extend(paths_and_hosts(line));

        let mut names = line.as_bytes().to_vec();
        for address in addresses {
            names[address]
                .iter_mut()
                .filter(|it| it.is_ascii_alphabetic())
                .for_each(|it| *it = b'x');
        }
        Self { names: String::from_utf8_lossy(&names).into_owned(), secrets, has_open_directive }
    }
}

/// Returns the byte ranges of each of the [`ADDRESS_DIRECTIVES`] together with its address, and of that address alone.
fn after_directives(line: &str) -> impl Iterator<Item = (Range<usize>, Range<usize>)> {
    STATEMENT.captures_iter(line).filter_map(|found| {
        let directive = found.get(1)?;
        let address = found.get(2)?;
        // In another format than nginx's, `proxy_pass hunter2` can be the password of a proxy.
        let ends_statement = line[address.end()..].trim_start().starts_with(';');
        let is_address = PLAIN_ADDRESS.is_match(address.as_str())
            && (ends_statement || starts_like_address(address.as_str().trim_matches(['"', '\''])));
        // The lines of a block can have passwords, as after `forward_auth`.
        let arguments = line[address.end()..].split([';', '#']).next().unwrap_or_default();
        let opens_block = arguments.replace("${", "").contains('{');
        (is_listed(ADDRESS_DIRECTIVES, directive.as_str()) && is_address && !opens_block)
            .then(|| (directive.start()..address.end(), address.range()))
    })
}

/// Returns the byte ranges to mask in a directive's arguments, which start at the byte `first`. The first argument and any
/// URL, as in `ProxyPass /api http://api/`, are searched for secrets. Any other argument is masked whole.
fn secrets_in_arguments(line: &str, first: usize) -> Vec<Range<usize>> {
    let statement = line[first..].split(';').next().unwrap_or_default();
    let mut secrets = Vec::new();
    let mut start = first;
    for argument in statement.split([' ', '\t']).take_while(|it| !it.starts_with('#')) {
        let is_syntax = argument.chars().all(|it| "!}".contains(it));
        if start == first || (argument.contains("://") && PLAIN_ADDRESS.is_match(argument)) {
            secrets.extend(secrets_in_address(argument).map(|it| start + it.start..start + it.end));
        } else if !is_syntax {
            secrets.push(start..start + argument.len());
        }
        start += argument.len() + 1;
    }
    secrets
}

/// Returns the byte range of the text of a comment after the byte `start` of a line.
fn comment_after(line: &str, start: usize) -> Option<Range<usize>> {
    let (_, comment) = line[start..].split_once('#')?;
    let text = comment.trim_start();
    (!text.is_empty()).then(|| line.len() - text.len()..line.len())
}

/// Whether it is certain where the statements and the arguments of a line end. If not, the name of a directive hides the
/// rest of the line, as any secret word does. A `;` can also be in a URL or in quotes, or start a comment.
pub(super) fn has_plain_statements(line: &str) -> bool {
    let code = without_comment(line);
    let has_usual_spaces = line.chars().all(|it| !it.is_whitespace() || " \t".contains(it));
    let continues = code.ends_with('\\') || code.contains("<<");
    let has_other_syntax = ["\\\"", "\\'", "`"].iter().any(|it| code.contains(it))
        || code.split(';').any(|it| it.trim_start().starts_with("//"));
    let has_closed_quotes =
        |part: &str| ['"', '\''].iter().all(|it| part.matches(*it).count().is_multiple_of(2));
    let starts_anew = |part: &str| part.is_empty() || part.starts_with([' ', '\t', '}']);
    let is_terminated = code.trim_end_matches(['}', ' ', '\t']).ends_with(';');

    has_usual_spaces
        && !continues
        && !has_other_syntax
        && code.split(';').all(has_closed_quotes)
        && code.split(';').skip(1).all(starts_anew)
        && (is_terminated || !code.contains(';'))
}

/// Whether a line is a single statement such as `proxy_pass http://api;`. It isn't about a password, so its comment is shown.
fn is_upstream_line(line: &str) -> bool {
    let directives = ["proxy_pass ", "fastcgi_pass ", "grpc_pass ", "uwsgi_pass "];
    let code = without_comment(line);
    directives.iter().any(|it| code.starts_with(it))
        && code.ends_with(';')
        && code.matches(';').count() == 1
}

/// Whether a `word` has the syntax of [`PLAIN_ADDRESS`], and contains no login or secret parameter.
pub(super) fn is_plain_and_public(word: &str) -> bool {
    PLAIN_ADDRESS.is_match(word) && secrets_in_address(word).next().is_none()
}

fn starts_like_address(text: &str) -> bool {
    is_path(text) || text.contains("://") || has_port(text)
}

/// Returns the byte ranges of the login and the secret values in an address, as in `?token=…` and `${API_TOKEN:-…}`.
/// The value of a parameter ends at `&`. Any other value is masked to the end of the address.
fn secrets_in_address(address: &str) -> impl Iterator<Item = Range<usize>> {
    let start = address.find("://").map_or(0, |it| it + "://".len());
    let login = address.rfind('@').map(|end| start..end).filter(|it| !it.is_empty());

    let sounds_secret = |name: &Match| {
        let small = name.as_str().to_ascii_lowercase();
        let is_signature = address[name.end()..].starts_with('=')
            && ["sig", "code"].iter().any(|it| small.contains(it));
        SECRET_WORD.is_match(name.as_str()) || is_secret_name(name.as_str()) || is_signature
    };
    let value_of = move |name: Match| {
        let (before, after) = (&address[..name.start()], &address[name.end()..]);
        let is_in_variable = before.rfind('{') > before.rfind('}') && !after.starts_with('}');
        // After a host, a colon starts the port.
        let is_in_path = before.get(start..).is_some_and(|it| it.contains('/'));
        let segment = after.split(['/', '?', '#']).next().unwrap_or(after);
        let is_assigned = segment.contains('=') || (is_in_path && segment.contains(':'));
        let may_have_value = is_in_variable || is_assigned || before.contains(['?', '#', '&']);

        let is_parameter = after.starts_with('=') && !is_in_variable;
        let length = match after.find('&') {
            Some(next_parameter) if is_parameter => next_parameter,
            _ => after.len(),
        };
        let separator = usize::from(after.starts_with(['=', ':']));
        may_have_value.then_some(name.end() + separator..name.end() + length)
    };
    let names = NAME.find_iter(address).filter(sounds_secret);
    login.into_iter().chain(names.filter_map(value_of).filter(|it| !it.is_empty()))
}

pub(super) fn is_path(word: &str) -> bool {
    ["/", "./", "../", "~/", "^/"].iter().any(|it| word.starts_with(it))
}

/// Whether a word is like `api:8000`.
pub(super) fn has_port(word: &str) -> bool {
    word.rsplit_once(':').is_some_and(|(_, port)| port.parse::<u16>().is_ok())
}

pub(super) fn is_listed(list: &str, word: &str) -> bool {
    list.split(' ').any(|it| it.eq_ignore_ascii_case(word))
}
