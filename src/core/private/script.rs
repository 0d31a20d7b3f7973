//! Masks the lines of a script by their secret words: all that follows such a word is hidden, also on later lines.

use std::ops::Range;
use std::sync::LazyLock;

use regex::{Match, Regex};

use crate::private::shape::looks_like_split_key;
use crate::private::{MASK, looks_generated, pieces};
use crate::secret;

/// A word after which a password can follow, with the endings that complete it, and with the sign of an assignment.
pub(super) static SECRET_WORD: LazyLock<Regex> = LazyLock::new(|| {
    let words = "pass(word|wd|phrase)?|pwd?\\b|psk|secret|key|token|auth(orization|entication)?|credential|\
        bearer|cookie|salt|login|identified";
    Regex::new(&format!(r#"(?i-u)({words})s?(["']?\s*[:=]\s*|\s+)?"#)).expect("a valid pattern")
});

/// The start of an entry such as `ann:PASSWORD`, `*:5432:shop:ann:PASSWORD` or `"ann" "PASSWORD"`.
pub(super) static ACCOUNT: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r#"(?-u)^([\w.@*/-]+:[!-~]|"[\w.@-]+"\s+")"#).expect("a valid pattern")
});

/// The key of a value whose name is in another attribute, element or line.
static VALUE_KEY: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r#"(?i-u)\bvalue["']?\s*[:=>]\s*"#).expect("a valid pattern"));

/// The start of a setting, such as `db.password =`.
static SETTING: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r#"(?-u)^["']?[\w.-]+["']?\s*[:=]"#).expect("a valid pattern"));

/// The end of a key without a value, which can have YAML's anchors, tags and signs of a block, as `password: !vault |` does.
static NO_VALUE: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r"[:=]( *[&!|>][^ ]*)*$").expect("a valid pattern"));

/// The start of a here-document, with the word that ends it.
static HERE_DOCUMENT: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r#"(?-u)<<[-~]?\s*["'\\]?(\w+)"#).expect("a valid pattern"));

/// Text between spaces and quotes. The first group says what it is: a name, as in `salt=`, or the host of a URL.
static RUN: LazyLock<Regex> = LazyLock::new(|| {
    let name = "[a-zA-Z0-9_.-]+";
    let pattern = format!(r#"((?:{name}=)?(?:{name}:(?://{name}(?::[0-9]+)?/)?)?)[^ \t"'`]+"#);
    Regex::new(&pattern).expect("a valid pattern")
});

/// Where one line might have secrets. The offsets are bytes after its indentation.
#[derive(Default)]
pub(super) struct LineSecrets {
    /// Whether the whole line belongs to a secret that an earlier line names.
    pub is_continuation: bool,
    /// Where the text after a secret word or the name of an account starts.
    pub value_start: Option<usize>,
    /// The parts that look generated, or that the detectors report as passwords.
    pub detected: Vec<Range<usize>>,
}

impl LineSecrets {
    /// Finds where each line of a `text` might have secrets. A secret can go on for several lines, as after
    /// `password: |`, so this follows the value that a line leaves open.
    pub(super) fn of_lines(text: &str) -> Vec<Self> {
        let lines: Vec<_> = text.lines().collect();
        // The secret value that an earlier line has started, such as the indented block after `passwords:`.
        let mut open: Option<OpenValue> = None;
        // A second one that starts inside that block, such as `token = <<EOF`. Its lines need no indentation, so it can
        // outlast the block.
        let mut nested: Option<OpenValue> = None;

        let mut found = Vec::new();
        for (at, line) in lines.iter().enumerate() {
            let content = line.trim_start();
            let indentation = line.len() - content.len();
            if content.is_empty() {
                found.push(Self::default());
            } else if nested.is_some() || open.is_some_and(|it| it.contains(content, indentation)) {
                // The whole line is secret. `rest` returns `None` for a value that this line closes.
                let outer = open.filter(|it| it.contains(content, indentation));
                nested = match nested {
                    Some(value) => value.rest(content, indentation),
                    None => outer.and_then(|it| it.opened_inside(content)),
                };
                open = outer.and_then(|it| it.rest(content, indentation));
                found.push(Self { is_continuation: true, ..Self::default() });
            } else {
                // A neighboring line can name the value, as `name: DB_PASSWORD` does for `value: hunter2`.
                let around = &lines[at.saturating_sub(1)..lines.len().min(at + 2)];
                let has_secret = SECRET_WORD.is_match(without_comment(content))
                    || secret_value_key(content, around).is_some();
                open = OpenValue::after(content, indentation).filter(|_| has_secret);
                found.push(Self::of_line(content, around));
            }
        }
        found
    }

    /// Searches one line. `around` has it and its neighbors, which can name its value.
    fn of_line(line: &str, around: &[&str]) -> Self {
        let mut detected = generated_parts(line);
        detected.extend(secret::shapes(line).into_iter().chain(secret::suspects(line)));
        detected.extend(password_in_url(line));

        let names = SECRET_WORD.find(line).into_iter().chain(secret_value_key(line, around));
        let account = ACCOUNT.find(line).map(|it| it.end() - 1);
        let value_start = names.map(|it| it.end()).chain(account).min();
        Self { is_continuation: false, value_start, detected }
    }
}

/// Returns each line of a script without its indentation, and without what might be secret.
pub fn masked_lines(text: &str) -> Vec<String> {
    let masked = |(line, secrets): (&str, LineSecrets)| {
        if secrets.is_continuation {
            return MASK.to_owned();
        }
        let mut hidden = secrets.detected;
        hidden.extend(secrets.value_start.map(|it| it..line.len()).filter(|it| !it.is_empty()));
        pieces::replaced(line, &pieces::merged(hidden), |_| MASK.to_owned())
    };
    text.lines().map(str::trim_start).zip(LineSecrets::of_lines(text)).map(masked).collect()
}

/// How far the secret that a line names goes on below that line.
#[derive(Clone, Copy)]
enum OpenValue<'a> {
    /// The next line, and those that are indented further than the key, as after `password: |`.
    Indented { key: usize, is_first: bool },
    /// The lines that are indented further than this key. They continue a value such as `password: two words`.
    Folded { key: usize },
    /// Up to the first line that does not end with a backslash.
    Continued,
    /// Up to the line that ends with this quote, or with the word of a here-document.
    Until(&'a str),
    /// Up to the line that closes this many brackets.
    Brackets { pair: [char; 2], depth: usize },
    /// Up to the end tag of the element with this name.
    Element(&'a str),
    /// Up to the next header, as after `[secrets]`.
    Section,
    /// The rest of a comment.
    Comment,
}

impl<'a> OpenValue<'a> {
    /// Returns how the secret that a line names continues on the following lines, or `None` if it ends with that
    /// line. `content` is the line without its `indentation`.
    fn after(content: &'a str, indentation: usize) -> Option<Self> {
        if is_comment(content) {
            // After `# password:`, the next comment can have the password.
            return lacks_value(content).then_some(Self::Comment);
        }

        let code = without_comment(content);
        if let Some(enclosed) = Self::unclosed(code) {
            Some(enclosed)
        } else if code.ends_with('\\') {
            Some(Self::Continued)
        } else if code.starts_with('[') {
            // A header such as `[secrets]` makes its whole section secret.
            Some(Self::Section)
        } else if lacks_value(code) {
            // After `password:` or `password: |`, the value starts on the next line.
            Some(Self::Indented { key: indentation, is_first: true })
        } else {
            // YAML lets the value of `password: two words` continue on lines that are indented further.
            let key = SETTING.find(code).filter(|it| SECRET_WORD.is_match(it.as_str()));
            key.map(|_| Self::Folded { key: indentation })
        }
    }

    /// Returns the here-document, bracket, quote or XML element that a line opens, but does not close. A secret in it
    /// can go on until the line that does. If there are several, the first kind in this list wins.
    fn unclosed(code: &'a str) -> Option<Self> {
        let here_document = HERE_DOCUMENT.captures(code).and_then(|it| it.get(1));
        let brackets = [['[', ']'], ['(', ')'], ['{', '}']].into_iter().find_map(|pair| {
            let depth = depth_after(code, pair, 0);
            (depth > 0).then_some(Self::Brackets { pair, depth })
        });
        // An odd number of quotes leaves one open. A triple quote would count as three, so it is tried first.
        let quote =
            ["\"\"\"", "'''", "\"", "'"].into_iter().find(|it| code.matches(it).count() % 2 == 1);
        // An XML start tag such as `<secret>`. Declarations, comments and end tags have no letter after the `<`.
        let element = code.strip_prefix('<').and_then(|it| it.split([' ', '>']).next());
        let element = element.filter(|name| {
            name.starts_with(char::is_alphabetic)
                && !code.ends_with("/>")
                && !has_end_tag(code, name)
        });

        here_document
            .map(|it| Self::Until(it.as_str()))
            .or(brackets)
            .or(quote.map(Self::Until))
            .or(element.map(Self::Element))
    }

    /// Returns the value that one of its lines opens with a secret word. Inside quotes or brackets, that is only text.
    fn opened_inside(self, content: &'a str) -> Option<Self> {
        let code = without_comment(content);
        let is_loose =
            matches!(self, Self::Indented { .. } | Self::Folded { .. } | Self::Continued);
        Self::unclosed(code).filter(|_| is_loose && SECRET_WORD.is_match(code))
    }

    /// Whether a line belongs to the value.
    fn contains(self, content: &str, indentation: usize) -> bool {
        match self {
            Self::Indented { key, is_first } => {
                let is_item = indentation == key && content.starts_with('-');
                is_first || indentation > key || is_item
            }
            Self::Folded { key } => indentation > key,
            Self::Continued | Self::Until(_) | Self::Brackets { .. } | Self::Element(_) => true,
            Self::Section => !content.starts_with('['),
            Self::Comment => is_comment(content),
        }
    }

    /// Advances past one line of a secret value that spans several. Returns what is still open afterwards, or `None`
    /// if this line closes the value. `content` is the line without its `indentation`.
    fn rest(self, content: &'a str, indentation: usize) -> Option<Self> {
        let code = without_comment(content);
        match self {
            Self::Indented { key, is_first } => {
                // The line after `password:` is masked even if it is not indented. But it can then be the next secret
                // setting or an opening bracket, which decides anew how far the secret goes.
                let may_be_setting = indentation <= key && !content.starts_with(['-', '#', ';']);
                let may_open = SECRET_WORD.is_match(code) || matches!(code, "{" | "[");
                if may_be_setting
                    && may_open
                    && let Some(next_value) = Self::after(content, indentation)
                {
                    return Some(next_value);
                }
                // A comment is not the value, so the line after it still counts as the first.
                Some(Self::Indented { key, is_first: is_first && is_comment(content) })
            }
            Self::Continued => content.trim_end().ends_with('\\').then_some(self),
            Self::Until(closer) => {
                // The closing quote or word can be followed by the comma of a list, or by the end of a statement.
                (!code.trim_end_matches([',', ';']).ends_with(closer)).then_some(self)
            }
            Self::Brackets { pair, depth } => {
                let depth = depth_after(code, pair, depth);
                // A bracket in the middle of a line can be a part of a password, so only one at its end closes the
                // value. Until then, at least one bracket counts as open.
                let mut last_signs = code.chars().rev().take_while(|it| ",;)]}".contains(*it));
                let is_closed = depth == 0 && last_signs.any(|it| it == pair[1]);
                (!is_closed).then_some(Self::Brackets { pair, depth: depth.max(1) })
            }
            Self::Element(name) => (!has_end_tag(content, name)).then_some(self),
            // These have no closing line. They end before the first line that `contains` rejects.
            Self::Folded { .. } | Self::Section | Self::Comment => Some(self),
        }
    }
}

pub(super) fn is_comment(content: &str) -> bool {
    content.starts_with(['#', ';'])
}

/// Returns a line without a comment that follows its code.
fn without_comment(line: &str) -> &str {
    line.split(" #").next().unwrap_or(line).trim_end()
}

/// Returns how many brackets are open after a line, if `depth` were open before it.
fn depth_after(code: &str, [open, close]: [char; 2], depth: usize) -> usize {
    (depth + code.matches(open).count()).saturating_sub(code.matches(close).count())
}

fn has_end_tag(line: &str, name: &str) -> bool {
    line.contains(&format!("</{name}>"))
}

/// Whether a line can be a key whose value is still to come: it ends like one, or its last word names a secret.
fn lacks_value(line: &str) -> bool {
    let is_in_name = |it: char| it.is_alphanumeric() || it == '_';
    let last_word = line.rsplit(|it| !is_in_name(it)).find(|it| !it.is_empty());
    // A variable or the file of a secret is a value, whatever its name is.
    let end = line.rsplit(' ').next().unwrap_or(line);
    let is_reference = end.contains('$') || end.contains("/run/secrets/");
    let ends_with_name = !is_reference && last_word.is_some_and(|it| SECRET_WORD.is_match(it));

    !line.ends_with(';') && (NO_VALUE.is_match(line) || ends_with_name)
}

/// Finds a key such as `value:` in a line, if one of the lines `around` it names a secret.
fn secret_value_key<'a>(line: &'a str, around: &[&str]) -> Option<Match<'a>> {
    VALUE_KEY.find(line).filter(|_| around.iter().any(|it| SECRET_WORD.is_match(it)))
}

/// Returns the byte ranges of a line that might be generated keys or tokens.
///
/// A key can contain slashes and other signs, so one suspicious part hides its whole *run*, which is the text between
/// spaces or quotes. A prefix such as `salt=` or `https://example.org/` stays readable if possible.
fn generated_parts(line: &str) -> Vec<Range<usize>> {
    let is_generated = |text: &str| {
        let mut in_base64 =
            text.split(|it: char| !it.is_ascii_alphanumeric() && !"+/".contains(it));
        pieces::of(text).any(looks_generated)
            || looks_like_split_key(text)
            || in_base64.any(looks_like_split_key)
    };

    let parts = RUN.captures_iter(line).filter_map(|found| {
        let run = found.get(0)?;
        let prefix = found.get(1)?;
        let value = prefix.end()..run.end();
        if is_generated(prefix.as_str()) {
            Some(run.range())
        } else if is_generated(&line[value.clone()]) {
            Some(value)
        } else {
            // What looks like a prefix can be the start of a key that is only recognized as a whole.
            is_generated(run.as_str()).then_some(run.range())
        }
    });
    parts.collect()
}

/// Returns the place of all that is between a user's name and the last `@`, as in `ann:PASSWORD@tcp(db)`.
fn password_in_url(line: &str) -> Option<Range<usize>> {
    let end = line.rfind('@')?;
    let user = match line[..end].find("://") {
        Some(scheme) => scheme + "://".len(),
        None => line[..end].rfind(char::is_whitespace).unwrap_or(0),
    };
    let start = user + line[user..end].find(':').map_or(0, |colon| colon + 1);
    (start > user || line[..user].ends_with("://"))
        .then_some(start..end)
        .filter(|it| !it.is_empty())
}

#[cfg(test)]
mod tests {
    use super::masked_lines;
    use crate::private::config;

    #[test]
    fn passwords_are_masked_in_any_format() {
        for text in [
            "password = hunter2",
            "requirepass hunter2",
            "  \"apiKey\": \"hunter2\",",
            "<Password>hunter2</Password>",
            "user ann insecure-password hunter2",
            "proxy_set_header Authorization \"Basic hunter2\";",
            "url: postgres://ann:hunter2@db/shop",
            "dsn = ann:hunter2@tcp(db)/shop",
            "remote = https://hunter2@git.example.org/shop",
            "CREATE USER ann IDENTIFIED BY 'hunter2';",
            "db_pw=hunter2",
            "cd /opt/keycloak\nif true; then\n  cat > credentials <<END\nann hunter2\nEND\nfi",
            "touch auth.log && \\\ncat > credentials <<END\nann hunter2\nEND",
            "password: >-\n  hunter2",
            "tokens:\n- first\n- hunter2",
            "- name: DB_PASSWORD\n  value: hunter2",
            "<secret>\nhunter2\n</secret>",
            "mode = my-secret-hunter2",
            "password = \"\"\"\nfirst\nhunter2\n\"\"\"",
            "api_keys = [\n\"first\",\n\"hunter2\",\n]",
            "password: \"first\n  hunter2\"",
            "[secrets]\nann = first\nbob = hunter2",
            "<name>db.password</name>\n<value>hunter2</value>",
            "<add value=\"hunter2\" key=\"Password\"/>",
            "- value: hunter2\n  name: DB_PASSWORD",
            "<add key=\"Token\"/>\n<entry key=\"password\">\nhunter2\n</entry>",
            "# password:\n#   hunter2",
            "realm = shop\nann:hunter2",
            "realm = shop\n\"ann\" \"hunter2\"",
            "proxy_pass http://ann:hunter2@api;",
            "proxy_pass hunter2",
            "keyfile /etc/site \\\n    hunter2",
            "password_file = /etc/site\n    hunter2",
            "ProxyPass / http://api/\n  SetEnv DB_PASSWORD \\\nhunter2",
            "proxy_pass http://sso/login?next=/cb?token=hunter2;",
            "proxy_pass http://api/?u=a#access_token=hunter2;",
            "proxy_pass http://api/${API_TOKEN:-hunter2};",
            "keyfile /etc/site,password=hunter2",
            "keyfile /etc/site,password:hunter2",
            "proxy_pass http://api/?token=${API_TOKEN}; # was hunter2",
            "proxy_pass http://api/?token=\n  hunter2;",
            "proxy_pass http://api/?token=\"ab&hunter2\";",
            "proxy_pass http://api/${TOKEN:-ab; hunter2};",
            "location ~ ^/hook/${API_TOKEN:-hunter2} {",
            "RewriteRule ^/a?password=hunter2 /x",
            "proxy_pass http://api/${env:API_TOKEN:hunter2};",
            "proxy_pass http://api/bot${API_TOKEN:-ab&hunter2=};",
            "proxy_pass http://api/?h=Authorization:hunter2;",
            "proxy_pass http://api/?keys[a,b]=hunter2;",
            "ssl_password_file /etc/site;\t// was hunter2;",
            "keyfile /etc/site `ab; hunter2`;",
            "keyfile /etc/site /hunter2",
            "keyfile /etc/site\u{a0}hunter2",
            "password_file = /etc/site ; rotated\n    hunter2",
            "ProxyPass /a http://api/;v=1 \\\n    hunter2",
            "password_file /etc/users <<END;\nhunter2\nEND",
            "proxy_pass \"http://api/?key=ab;hunter2\";",
            "proxy_pass http://api/?key=ab;hunter2;",
            "forward_auth auth:9091 \"a;b\" {\nheader_up X hunter2\n}",
            "password_file /etc/users <<END\nhunter2\nEND",
            "keyfile /etc/site [\nhunter2\n]",
            "keyfile /etc/site ; was {hunter2}",
            "proxy_pass http://api:80 # hunter2",
            "location / { proxy_pass http://api; } # hunter2",
            "location / { proxy_pass http://hunter2:x@api; }",
            "location / { proxy_pass http://api/tiles?zoom=3&key=hunter2; }",
            "location /login { set $password hunter2; }",
            "location /login {\nset $password hunter2;\n}",
            "basic_auth /admin/* {\nann hunter2\n}",
            "/db/password = hunter2",
            "\"/db/password\": \"hunter2\"",
            "login.example.org: hunter2",
            "//registry.example.org/:_authToken=hunter2",
            "etcdctl put /db/password hunter2",
            "exec /usr/bin/htpasswd -b users ann hunter2",
            "git config secret.id hunter2",
            "consul kv put /app/api_key hunter2",
            "exec /usr/bin/docker-login -u ann -p hunter2",
            "curl https://auth.example.org/login -d ann:hunter2",
            "secrets.app {\ndb hunter2\n}",
            "[auth.local]\nann = hunter2",
            "radius server key hunter2",
            "sqlpackage /Action:Publish /TargetPassword:hunter2",
            "backend = token:hunter2",
            "return kv.put(\"/db/password\", \"hunter2\");",
            "alias db='/opt/keycloak/bin/kcadm.sh -p hunter2'",
            "curl -H \"Host: auth.example.org\" -u ann:hunter2 http://proxy/",
            "etcdctl put /db/password '{\n\"ann\": \"hunter2\"\n}'",
            "command: [\"/usr/bin/htpasswd\",\n  \"-b\", \"users\", \"ann\", \"hunter2\"]",
            "[ -f /data/password ] ||\n  echo hunter2 > /data/password",
            "sed -i '\n/password/ {\ns/old/hunter2/\n}' app.conf",
            "$config['auth.db'] = 'hunter2';",
            "define('auth.db',\n 'hunter2');",
            "<property name=\"signingKey.dev\">\nhunter2\n</property>",
            "xfreerdp /auth-only /p:hunter2 /v:desk",
            "DB=$(cat /run/secrets/db_password || echo hunter2)",
            "[ -f /data/password ] || echo hunter2 > /data/password",
            "curl https://auth.example.org/api -u ann:hunter2",
            "RewriteRule ^/a?password:hunter2 /x",
            "app.secrets.db {\nann = hunter2\n}",
            "<db.password.dev>\nhunter2\n</db.password.dev>",
            "<entry name=\"db.password.dev\">\nhunter2\n</entry>",
            "[env \"secrets.dev\"]\ndb = hunter2",
            "git config app.auth.id hunter2",
            "System.setProperty(\"signingKey.dev\", \"hunter2\")",
            "sed -i '/DB_PASSWORD/s/old/hunter2/' /app/.env",
            "awk '/password/ { $2 = \"hunter2\" }' app.conf",
            "$1 ~ /DB_PASSWORD/ {\nprint $1 \"=hunter2\"\n}",
            "if data =~ /password/\n  send \"hunter2\"",
            "sed -i '/DB_PASSWORD/Is/old/hunter2/' /app/.env",
            "return @api_key || 'hunter2'",
            "respond @token \"hunter2\"",
            "sed -i 's%__TOKEN_URL__%https://example.org/hunter2%' app.conf",
            "keeper = base64key://hunter2",
            "auth.providers.local {\nadmin = hunter2\n}",
            "<entry name=\"db.password.net\">\nhunter2\n</entry>",
            "[profile auth.users.dev]\nann = hunter2",
            "server authentication {\nann = hunter2\n}",
            "url = https://example.org/login;password=hunter2",
            "cat > /etc/app/credentials <<END\nhunter2\nEND",
            "- path: /etc/app/db_password\n  content: hunter2",
            "- put\n- /db/password\n- hunter2",
            "auth.users.db {\nann hunter2\n}",
            "redir https://example.org/auth?code=hunter2",
            "sed '/DB_PASSWORD/s%old%hunter2%' /app/.env",
            "mysql -h auth.example.org -p'/hunter2'",
        ] {
            let shown = masked_lines(text).concat();
            assert!(shown.contains("***") && !shown.contains("hunter2"), "{text}");

            // The rule for configs shows first words and short numbers, but none of these.
            let shown = config::masked_lines(text, text).concat();
            assert!(!shown.contains("hunter2"), "{text}");
            let with_pin = text.replace("hunter2", "4821");
            assert!(
                !config::masked_lines(&with_pin, &with_pin).concat().contains("4821"),
                "{text}"
            );
        }
        assert_eq!(masked_lines("id = Vq7mZr41xKpe # ours"), ["id = *** # ours"]);
    }

    #[test]
    fn settings_stay_readable() {
        let text = "auth:\n  ann: x\nupload_limit = 20m\nserver api:3000 weight=2;\nmail = ann@example.org\npassword = x";
        let shown = [
            "auth:",
            "***",
            "upload_limit = 20m",
            "server api:3000 weight=2;",
            "mail = ann@example.org",
            "password = ***",
        ];
        assert_eq!(masked_lines(text), shown);

        for before in ["# Enable auth", "keys = [\n\"a\",\n]", "[secrets]\na = b\n[web]"] {
            let lines = masked_lines(&format!("{before}\nserver api:3000;"));
            assert_eq!(lines[lines.len() - 1], "server api:3000;", "{before}");
        }
    }
}
