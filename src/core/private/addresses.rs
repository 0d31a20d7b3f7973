//! Finds the paths and hosts in a line of a config, in which a word such as `login` or `key` announces no password.

use std::ops::Range;
use std::sync::LazyLock;

use regex::{Match, Regex};

use crate::private::config::{SECRET_WORD, without_comment};
use crate::secret::is_secret_name;

/// The directives that take an address or the path of a file, although their names sound secret.
const ADDRESS_DIRECTIVES: &str = "proxy_pass fastcgi_pass grpc_pass uwsgi_pass scgi_pass memcached_pass \
    ssl_certificate_key proxy_ssl_certificate_key grpc_ssl_certificate_key ssl_session_ticket_key ssl_password_file \
    auth_basic_user_file auth_request ProxyPass ProxyPassMatch ProxyPassReverse SSLCertificateKeyFile AuthUserFile \
    forward_auth tls-key-file ssl_key_file keyfile password_file";

/// The settings after which even a single word is a host.
const HOST_SETTINGS: &str =
    "backend default_backend host hostname reverse_proxy server server_name upstream use_backend";

/// The settings whose further arguments are no passwords, whatever a path among them is called.
const PATH_SETTINGS: &str = "access_log acl alias error_log error_page handle handle_path http-request include location \
    proxy_redirect redir Redirect respond return reverse_proxy rewrite RewriteRule root route try_files";

/// The endings of host names, besides those of two letters.
const DOMAINS: &str = "app biz cloud com dev edu example gov home info internal lan local localhost net online org \
    site tech test xyz";

/// A word of a line. Brackets and quotes end it, as in ``Host(`auth.example.org`)``, and so does the sign of an assignment.
static WORD: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r#"[^ \t"'`()\[\]{}<>|,;=?#&]+"#).expect("a valid pattern"));

/// The location of a regular expression, as in nginx's `location ~ ^/(login|auth)/`.
static PATH_PATTERN: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r#"[ \t"]\^/[^ \t"=]*"#).expect("a valid pattern"));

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

/// A sign of an editing script, whose patterns look like paths, as in `sed '/PASSWORD/s/old/new/'`.
static EDITING_SCRIPT: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r#"(?-u)\b(?:sed|[gmn]?awk|perl)[ \t"]|(?:^|[ \t])-e[ \t]|["' ]/\^|/s[/~%!]"#)
        .expect("a valid pattern")
});

/// A sign that `return`, `alias` or `server` starts a line of code: a call with a string, or an assignment.
static CODE: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r#"(?-u)\w\((?u:.*)["']|^alias \w+=|^(?:host|root|server) *="#)
        .expect("a valid pattern")
});

/// A name inside an address, such as that of a parameter or a variable.
static NAME: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r"[A-Za-z0-9_]+").expect("a valid pattern"));

/// A word that can only stand for a credential, unlike `auth`, `keycloak` and `login`.
static CREDENTIAL_WORD: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r"(?i-u)pass|pwd?\b|psk|secret|token|credential|\bkeys?\b|apikey")
        .expect("a valid pattern")
});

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
            // A comment beside a secret can have its old value.
            if !secrets.is_empty() || !is_upstream_line(line) {
                secrets.extend(comment_after(line, address.end));
            }
            has_open_directive |= !without_comment(&line[address.end..]).contains(';');
            addresses.push(statement);
        }
        // In `cat > /etc/app/password <<END`, the path says what the next lines are.
        if !line.contains("<<") && !EDITING_SCRIPT.is_match(line) {
            addresses.extend(
                WORD.find_iter(line).map(|it| it.range()).filter(|it| is_address(line, it)),
            );
            // A pattern can also have a variable or a query, whose names announce a value.
            let is_only_path = |it: &Match| {
                !it.as_str().contains("${")
                    && !line[it.end()..].starts_with('=')
                    && !has_attached_value(it.as_str())
            };
            addresses
                .extend(PATH_PATTERN.find_iter(line).filter(is_only_path).map(|it| it.range()));
        }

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
fn has_plain_statements(line: &str) -> bool {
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
        let is_assigned = after.split(['/', '?', '#']).next().is_some_and(|it| it.contains('='));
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

/// Whether the word at these bytes of a `line` is a path, a URL or a host, and not the name of a setting.
fn is_address(line: &str, range: &Range<usize>) -> bool {
    let word = &line[range.clone()];
    let before = line[..range.start].trim_end_matches([' ', '\t', '"', '\'']);
    let after = line[range.end..].trim_start_matches([' ', '\t', '"', '\'']);

    // A key can look like an address, as in `/db/password = …`. In a URL with `@`, a login comes before the host.
    if word.ends_with(':')
        || after.starts_with(['=', ':'])
        || word.contains('@')
        || has_attached_value(word)
    {
        return false;
    }
    let setting = line.split([' ', '\t']).next().unwrap_or(line);
    let previous = before.trim_end_matches([':', '=', ' ', '"']).rsplit([' ', '\t', '"']).next();
    let follows_host_setting = previous.is_some_and(|it| is_listed(HOST_SETTINGS, it))
        || (setting == "reverse_proxy" && has_port(word));
    let host = word.split('/').next().unwrap_or(word);
    let is_spelled_out = is_path(word) || word.contains("://") || has_domain(host);
    if !is_spelled_out && !follows_host_setting {
        return false;
    }

    let is_first = before.trim_matches('[').is_empty();
    let is_bare_name = !is_path(word) && !word.contains("://");
    if is_bare_name && is_first && !is_certain_site(host, before) {
        return false;
    }
    let expects_host =
        follows_host_setting || is_listed(HOST_SETTINGS, setting) || before.ends_with("(`");
    if is_bare_name && !expects_host && may_be_dotted_setting(host, before, after) {
        return false;
    }

    // Any other line can be code, whose password comes later, as in `curl https://auth.example.org -u ann:hunter2`.
    let takes_paths = is_listed(PATH_SETTINGS, setting);
    let is_directive = (takes_paths || is_listed(HOST_SETTINGS, setting)) && !CODE.is_match(line);
    if !is_directive {
        let is_pattern_with_block = is_path(word) && word.ends_with('/') && after.starts_with('{');
        return !is_unfinished(line)
            && !is_pattern_with_block
            && has_only_addresses(&line[range.end..]);
    }

    // Even here, an address can be a key with an argument, as in `server /db/password hunter2`.
    let path =
        word.split_once("://").map_or(word, |(_, rest)| rest).split_once('/').map_or("", |it| it.1);
    let may_take_secret = (SECRET_WORD.is_match(path) && !takes_paths)
        || CREDENTIAL_WORD.is_match(host)
        || (!is_spelled_out && !has_port(word));
    !may_take_secret || !starts_with_argument(after)
}

/// Whether a `host` at the start of a line is a site, as in a Caddyfile, and no section such as `[auth.local]` or `secrets.app {`.
fn is_certain_site(host: &str, before: &str) -> bool {
    before.is_empty() && (has_certain_domain(host) || host.matches('.').count() > 1)
}

/// Whether a `host` ends in a way in which the name of a setting doesn't, unlike `.dev` and `.db`.
fn has_certain_domain(host: &str) -> bool {
    let name = host.split(':').next().unwrap_or(host);
    name.rsplit('.').next().is_some_and(|it| is_listed("com lan localhost net org", it))
}

/// Whether what looks like a `host` can be the name of a setting, such as `app.secrets.db` or `<auth.basic.dev>`. In a
/// site such as `auth.example.dev`, only the first label sounds secret, and no value follows.
fn may_be_dotted_setting(host: &str, before: &str, after: &str) -> bool {
    let later_labels = host.split_once('.').map_or("", |it| it.1);
    !has_certain_domain(host)
        && !has_port(host)
        && (CREDENTIAL_WORD.is_match(host)
            || host.contains(char::is_uppercase)
            || SECRET_WORD.is_match(later_labels)
            || before.ends_with('<')
            || !has_only_addresses(after))
}

/// Whether a `word` has a value after a secret word and a colon, as the option `/Password:hunter2` has.
fn has_attached_value(word: &str) -> bool {
    let host = word.split('/').next().unwrap_or(word);
    !word.contains("://")
        && !has_port(host)
        && SECRET_WORD.find(word).is_some_and(|it| word[it.start()..].contains(':'))
}

/// Whether a command, a list or a string continues on the next line, where its password can be.
fn is_unfinished(line: &str) -> bool {
    let code = without_comment(line);
    let count = |sign: char| code.matches(sign).count();
    count('(') > count(')')
        || count('[') > count(']')
        || ['"', '\''].into_iter().any(|it| !count(it).is_multiple_of(2))
        || ["|", "&&"].iter().any(|it| code.trim_end_matches([' ', '{']).ends_with(it))
}

/// Whether the `rest` of a line has no word that can be a password, but only addresses, variables and names of functions.
fn has_only_addresses(rest: &str) -> bool {
    let code = without_comment(rest);
    WORD.find_iter(code).all(|found| {
        let (word, after) = (found.as_str(), &code[found.end()..]);
        let is_variable = code[..found.start()].ends_with('{')
            && after.starts_with('}')
            && word.bytes().all(|it| it.is_ascii_uppercase() || it == b'_');
        let is_plain_path = is_path(word) && !word.contains(':');
        let is_url = word.contains("://") && !word.contains('@');
        let is_port = word.strip_prefix(':').is_some_and(|it| it.parse::<u16>().is_ok());
        is_variable
            || after.starts_with('(')
            || is_plain_path
            || is_url
            || is_port
            || has_domain(word)
    })
}

/// Whether the `rest` of a line starts with a word that can be a password, and not with an address, a bracket or an operator.
fn starts_with_argument(rest: &str) -> bool {
    // In `put("/db/password", "hunter2")`, the argument follows a comma. In a list of sites, another host does.
    if let Some(next) = rest.strip_prefix([',', '|']).filter(|it| !it.starts_with('|')) {
        let next = next.trim_start_matches([' ', '\t', '"', '\'']);
        let is_host = WORD.find(next).is_some_and(|it| it.start() == 0 && has_domain(it.as_str()));
        return !is_host && starts_with_argument(next.trim_start_matches([',', '|']));
    }
    let word = rest.split([' ', '\t', ';']).next().unwrap_or(rest);
    let is_syntax = word.chars().all(|it| "{}()[]<>|&,`#".contains(it));
    !is_syntax && !is_path(word) && !word.contains("://") && !has_port(word)
}

fn is_path(word: &str) -> bool {
    ["/", "./", "../", "~/", "^/"].iter().any(|it| word.starts_with(it))
}

/// Whether a word is like `api:8000`.
fn has_port(word: &str) -> bool {
    word.rsplit_once(':').is_some_and(|(_, port)| port.parse::<u16>().is_ok())
}

/// Whether a word is like `auth.example.org` or `auth.example.org:443`, and not like `db.password`.
fn has_domain(word: &str) -> bool {
    let host = word.rsplit_once(':').filter(|_| has_port(word)).map_or(word, |(host, _)| host);
    host.rsplit_once('.').is_some_and(|(labels, domain)| {
        let is_country = domain.len() == 2 && domain.bytes().all(|it| it.is_ascii_lowercase());
        labels.bytes().all(|it| it.is_ascii_alphanumeric() || b".-*".contains(&it))
            && (is_country || is_listed(DOMAINS, domain))
            && !SECRET_WORD.is_match(domain)
    })
}

fn is_listed(list: &str, word: &str) -> bool {
    list.split(' ').any(|it| it.eq_ignore_ascii_case(word))
}
