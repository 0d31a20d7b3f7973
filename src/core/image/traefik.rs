//! The label options of Traefik 2 to 3.7. Checked on 2026-12-23 against its reference of dynamic
//! configuration with labels.

use std::ops::Range;
use std::sync::{LazyLock, OnceLock};

use rustc_hash::FxHashMap;

/// A section and its options. A `*` is a name that the user chooses.
const OPTIONS: &[(&str, &str)] = &[
    ("http.middlewares.*", "compress contenttype"),
    ("http.middlewares.*.addprefix", "prefix"),
    ("http.middlewares.*.basicauth", "headerfield realm removeheader users usersfile"),
    (
        "http.middlewares.*.buffering",
        "maxrequestbodybytes maxresponsebodybytes memrequestbodybytes memresponsebodybytes \
         retryexpression",
    ),
    ("http.middlewares.*.chain", "middlewares"),
    (
        "http.middlewares.*.circuitbreaker",
        "checkperiod expression fallbackduration recoveryduration responsecode",
    ),
    (
        "http.middlewares.*.compress",
        "defaultencoding encodings excludedcontenttypes includedcontenttypes \
         minresponsebodybytes",
    ),
    ("http.middlewares.*.contenttype", "autodetect"),
    ("http.middlewares.*.digestauth", "headerfield realm removeheader users usersfile"),
    (
        "http.middlewares.*.encodedcharacters",
        "allowencodedbackslash allowencodedhash allowencodednullcharacter allowencodedpercent \
         allowencodedquestionmark allowencodedsemicolon allowencodedslash",
    ),
    ("http.middlewares.*.errors", "errorrequestheaders query service status"),
    ("http.middlewares.*.errors.statusrewrites", "*"),
    (
        "http.middlewares.*.forwardauth",
        "addauthcookiestoresponse address authrequestheaders authresponseheaders \
         authresponseheadersregex authsigninurl forwardbody headerfield maxbodysize \
         maxresponsebodysize preservelocationheader preserverequestmethod trustforwardheader",
    ),
    ("http.middlewares.*.forwardauth.tls", "ca caoptional cert insecureskipverify key"),
    ("http.middlewares.*.grpcweb", "alloworigins"),
    (
        "http.middlewares.*.headers",
        "accesscontrolallowcredentials accesscontrolallowheaders accesscontrolallowmethods \
         accesscontrolalloworigin accesscontrolalloworiginlist \
         accesscontrolalloworiginlistregex accesscontrolexposeheaders accesscontrolmaxage \
         addvaryheader allowedhosts browserxssfilter contentsecuritypolicy \
         contentsecuritypolicyreportonly contenttypenosniff custombrowserxssvalue \
         customframeoptionsvalue featurepolicy forcestsheader framedeny hostsproxyheaders \
         isdevelopment permissionspolicy publickey referrerpolicy sslforcehost sslhost \
         sslredirect ssltemporaryredirect stsincludesubdomains stspreload stsseconds",
    ),
    ("http.middlewares.*.headers.customrequestheaders", "*"),
    ("http.middlewares.*.headers.customresponseheaders", "*"),
    ("http.middlewares.*.headers.sslproxyheaders", "*"),
    ("http.middlewares.*.inflightreq", "amount"),
    ("http.middlewares.*.inflightreq.sourcecriterion", "requestheadername requesthost"),
    ("http.middlewares.*.inflightreq.sourcecriterion.ipstrategy", "depth excludedips ipv6subnet"),
    ("http.middlewares.*.ipallowlist", "ipstrategy rejectstatuscode sourcerange"),
    ("http.middlewares.*.ipallowlist.ipstrategy", "depth excludedips ipv6subnet"),
    ("http.middlewares.*.ipwhitelist", "ipstrategy sourcerange"),
    ("http.middlewares.*.ipwhitelist.ipstrategy", "depth excludedips ipv6subnet"),
    ("http.middlewares.*.passtlsclientcert", "pem"),
    ("http.middlewares.*.passtlsclientcert.info", "notafter notbefore sans serialnumber"),
    (
        "http.middlewares.*.passtlsclientcert.info.issuer",
        "commonname country domaincomponent locality organization province serialnumber",
    ),
    (
        "http.middlewares.*.passtlsclientcert.info.subject",
        "commonname country domaincomponent locality organization organizationalunit province \
         serialnumber",
    ),
    ("http.middlewares.*.plugin", "*"),
    ("http.middlewares.*.ratelimit", "average burst period"),
    (
        "http.middlewares.*.ratelimit.redis",
        "db dialtimeout endpoints maxactiveconns minidleconns password poolsize readtimeout \
         username writetimeout",
    ),
    ("http.middlewares.*.ratelimit.redis.tls", "ca caoptional cert insecureskipverify key"),
    ("http.middlewares.*.ratelimit.sourcecriterion", "requestheadername requesthost"),
    ("http.middlewares.*.ratelimit.sourcecriterion.ipstrategy", "depth excludedips ipv6subnet"),
    ("http.middlewares.*.redirectregex", "permanent regex replacement"),
    ("http.middlewares.*.redirectscheme", "permanent port scheme"),
    ("http.middlewares.*.replacepath", "path"),
    ("http.middlewares.*.replacepathregex", "regex replacement"),
    (
        "http.middlewares.*.retry",
        "attempts disableretryonnetworkerror initialinterval maxrequestbodybytes \
         retrynonidempotentmethod status timeout",
    ),
    ("http.middlewares.*.stripprefix", "forceslash prefixes"),
    ("http.middlewares.*.stripprefixregex", "regex"),
    ("http.routers.*", "entrypoints middlewares priority rule rulesyntax service tls"),
    ("http.routers.*.observability", "accesslogs metrics traceverbosity tracing"),
    ("http.routers.*.tls", "certresolver options"),
    ("http.routers.*.tls.domains", "main sans"),
    ("http.services.*", "middlewares"),
    ("http.services.*.loadbalancer", "passhostheader serverstransport sticky strategy"),
    (
        "http.services.*.loadbalancer.healthcheck",
        "followredirects hostname interval method mode path port scheme status timeout \
         unhealthyinterval",
    ),
    ("http.services.*.loadbalancer.healthcheck.headers", "*"),
    ("http.services.*.loadbalancer.passivehealthcheck", "failurewindow maxfailedattempts"),
    ("http.services.*.loadbalancer.responseforwarding", "flushinterval"),
    ("http.services.*.loadbalancer.server", "port preservepath scheme url weight"),
    ("http.services.*.loadbalancer.sticky", "cookie"),
    (
        "http.services.*.loadbalancer.sticky.cookie",
        "domain httponly maxage name path samesite secure",
    ),
    ("tcp.middlewares.*.inflightconn", "amount"),
    ("tcp.middlewares.*.ipallowlist", "sourcerange"),
    ("tcp.middlewares.*.ipwhitelist", "sourcerange"),
    ("tcp.routers.*", "entrypoints middlewares priority rule rulesyntax service tls"),
    ("tcp.routers.*.tls", "certresolver options passthrough"),
    ("tcp.routers.*.tls.domains", "main sans"),
    ("tcp.services.*.loadbalancer", "proxyprotocol serverstransport terminationdelay"),
    (
        "tcp.services.*.loadbalancer.healthcheck",
        "expect interval port send timeout unhealthyinterval",
    ),
    ("tcp.services.*.loadbalancer.proxyprotocol", "version"),
    ("tcp.services.*.loadbalancer.server", "port tls"),
    ("tls.stores.*.defaultgeneratedcert", "resolver"),
    ("tls.stores.*.defaultgeneratedcert.domain", "main sans"),
    ("udp.routers.*", "entrypoints service"),
    ("udp.services.*.loadbalancer.server", "port"),
];

/// The newest version of Traefik whose options are in the table.
pub const NEWEST_TRAEFIK: [u32; 2] = [3, 7];

/// The recent options and sections, and the first version that has each.
const SINCE: &[(&str, [u32; 2])] = &[
    ("http.middlewares.*.compress.encodings", [3, 2]),
    ("http.middlewares.*.encodedcharacters", [3, 7]),
    ("http.middlewares.*.errors.statusrewrites", [3, 4]),
    ("http.middlewares.*.forwardauth.authsigninurl", [3, 7]),
    ("http.middlewares.*.grpcweb", [3, 0]),
    ("http.middlewares.*.ipallowlist", [2, 11]),
    ("http.middlewares.*.ratelimit.redis", [3, 4]),
    ("http.middlewares.*.retry.disableretryonnetworkerror", [3, 7]),
    ("http.middlewares.*.retry.maxrequestbodybytes", [3, 7]),
    ("http.middlewares.*.retry.retrynonidempotentmethod", [3, 7]),
    ("http.middlewares.*.retry.status", [3, 7]),
    ("http.middlewares.*.retry.timeout", [3, 7]),
    ("http.routers.*.observability", [3, 3]),
    ("http.routers.*.rulesyntax", [3, 0]),
    ("http.services.*.loadbalancer.passivehealthcheck", [3, 6]),
    ("http.services.*.loadbalancer.strategy", [3, 4]),
    ("http.services.*.middlewares", [3, 7]),
    ("tcp.middlewares.*.ipallowlist", [2, 11]),
    ("tcp.services.*.loadbalancer.healthcheck", [3, 6]),
];

/// Returns the name and the first version of a recent option. `label` is in lower case.
pub fn option_since(label: &str) -> Option<(&'static str, [u32; 2])> {
    static PARTS: LazyLock<Vec<Vec<&str>>> =
        LazyLock::new(|| SINCE.iter().map(|it| it.0.split('.').collect()).collect());
    let words: Vec<&str> = label.split('.').skip(1).collect();
    let matches = |parts: &Vec<&str>| {
        parts.len() <= words.len()
            && parts.iter().zip(&words).all(|it| *it.0 == "*" || it.0 == it.1)
    };
    let (option, version) = &SINCE[PARTS.iter().position(matches)?];
    Some((option.rsplit('.').next()?, *version))
}

/// The section of a plugin, below which any option is allowed.
const PLUGIN: &str = "http.middlewares.*.plugin.*";

/// The words that can follow each section.
type Tree = FxHashMap<String, Vec<&'static str>>;

fn tree() -> &'static Tree {
    static TREE: OnceLock<Tree> = OnceLock::new();
    TREE.get_or_init(|| {
        let mut tree = Tree::default();
        let mut add = |section: &str, word| {
            let words = tree.entry(section.to_owned()).or_default();
            if !words.contains(&word) {
                words.push(word);
            }
        };
        for (section, options) in OPTIONS {
            options.split(' ').for_each(|it| add(section, it));
            let mut whole = *section;
            while let Some((before, last)) = whole.rsplit_once('.') {
                add(before, last);
                whole = before;
            }
            add("", whole);
        }
        tree
    })
}

/// Returns every label that Traefik reads, without the `traefik.` prefix. A `*` is a name that the
/// user chooses.
pub fn labels() -> impl Iterator<Item = String> {
    OPTIONS.iter().flat_map(|(section, options)| {
        let options = options.split_ascii_whitespace().filter(|it| *it != "*");
        options.map(move |it| format!("{section}.{it}"))
    })
}

/// An option that Traefik does not have.
#[derive(Debug, PartialEq, Eq)]
pub struct Unknown {
    /// The byte range of the unknown word in the label.
    pub range: Range<usize>,
    /// The words that are valid at this position. Empty if the label should have ended before it.
    pub known: &'static [&'static str],
}

/// Returns the first word of a lowercase label that Traefik does not know. Only labels in the
/// `http`, `tcp` and `udp` sections are checked.
pub fn unknown_option(label: &str) -> Option<Unknown> {
    let (root, rest) = label.split_once('.')?;
    if !["http.", "tcp.", "udp."].iter().any(|it| rest.starts_with(it)) {
        return None;
    }
    let mut section = String::new();
    let mut start = root.len() + 1;
    for word in rest.split('.') {
        if section == PLUGIN {
            return None;
        }
        let known = tree().get(&section).map_or(&[][..], Vec::as_slice);
        let plain = word.split('[').next().unwrap_or(word);
        let step = known.iter().find(|it| **it == plain || **it == "*");
        let Some(step) = step else {
            return Some(Unknown { range: start..start + word.len(), known });
        };
        start += word.len() + 1;
        if !section.is_empty() {
            section.push('.');
        }
        section.push_str(step);
    }
    None
}

#[cfg(test)]
mod tests {
    use super::unknown_option;

    fn word(label: &str) -> Option<&str> {
        unknown_option(label).map(|it| &label[it.range])
    }

    #[test]
    fn options_are_known_by_their_whole_path() {
        for label in [
            "traefik.http.routers.shop.rule",
            "traefik.http.routers.shop.tls",
            "traefik.http.routers.shop.tls.domains[0].main",
            "traefik.http.middlewares.zip.compress",
            "traefik.http.middlewares.a.headers.customrequestheaders.x-from",
            "traefik.http.middlewares.a.plugin.geo.countries.allow",
            "traefik.http.services.shop.loadbalancer.server.port",
            "traefik.udp.services.dns.loadbalancer.server.port",
            "traefik.docker.network",
            "traefik.frontend.rule",
        ] {
            assert_eq!(word(label), None, "{label}");
        }
    }

    #[test]
    fn the_first_unknown_word_is_found() {
        assert_eq!(word("traefik.http.routers.shop.entrypoint"), Some("entrypoint"));
        assert_eq!(word("traefik.http.routers.shop.example.org.rule"), Some("example"));
        assert_eq!(word("traefik.http.services.shop.loadbalancer.port"), Some("port"));
        assert_eq!(word("traefik.http.router.shop.rule"), Some("router"));
        assert_eq!(word("traefik.http.routers.shop.rule.host"), Some("host"));
        assert_eq!(word("traefik.udp.routers.dns.rule"), Some("rule"));
    }
}
