//! The names that tell a finding from others of its rule.

use swarm_plan_core::source::Span;
use swarm_plan_lint::rules::framework::finding::Finding;

use crate::review::mask::masked;
use crate::review::stack_diagnostics::StackDiagnostics;

/// The most bytes of a file that a message is assumed to quote in full.
const MAX_QUOTED: usize = 200;

/// What a rule states about a finding besides its texts: the service, and the place.
#[derive(Clone, Debug, Default)]
pub(crate) struct OwnNames {
    /// What the finding is about, usually its service.
    pub subject: Option<String>,
    /// The keys that lead to its place, such as `services`, `db`, `environment` and `PASSWORD`. Can be empty.
    pub keys: Vec<String>,
    /// The text at its place. It can be a secret, so it is printed only if the masked message has it.
    text: Option<String>,
}

impl OwnNames {
    /// Collects what tells a finding from others of its rule: the service that it is about at `span`, and the text
    /// there. The `keys` stay empty.
    ///
    /// `facts` is the finding before its secrets were masked, and `masked_service` is its service afterwards.
    pub(crate) fn of(
        masked_service: Option<&str>,
        facts: &Finding,
        span: Span,
        stack: &StackDiagnostics,
    ) -> Self {
        let text = stack.sources.get(span.source).text.get(span.range());
        // The text only matters if a message quotes it in full, which is unlikely for a long one.
        let text = text.filter(|it| it.len() <= MAX_QUOTED).map(|it| it.trim_matches(['"', '\'']));
        // Each name that comes from `facts` still has to be masked.
        let removed_service = || facts.removed_service().map(|it| masked(stack, it));
        // A finding can join those of several services, and is about one of them at each location. At its own location,
        // it is about its own service, even if another was joined with it there.
        let mut joined = facts.joined_services().filter(|(at, _)| *at != facts.span);
        let joined_service =
            joined.find(|(at, _)| *at == span).map(|(_, service)| masked(stack, service));
        Self {
            subject: joined_service
                .or_else(|| masked_service.map(str::to_owned))
                .or_else(removed_service),
            keys: Vec::new(),
            text: text.map(str::to_owned),
        }
    }

    /// Takes the names out of a message, so that it can be compared with that of another finding.
    pub(crate) fn removed_from(&self, sentence: &str) -> String {
        let names = self.text.iter().chain(&self.subject).filter(|it| !it.is_empty());
        // The key of a service also ends a full name, as in `shop_db`, and is in labels, as in `services.shop-db.port`.
        let surroundings = [("`", "`"), ("_", "`"), ("-", "."), ("services.", ".")];
        let mut rest = sentence.to_owned();
        for name in names {
            for (before, after) in surroundings {
                rest = rest.replace(&format!("{before}{name}{after}"), &format!("{before}{after}"));
            }
        }
        rest
    }

    /// Returns what tells the finding with these names and this `message` from the `first` of its group: its text or
    /// its key if the message quotes that, or else its service, or the key that it is under.
    pub(crate) fn difference_from(&self, first: &Self, message: &str) -> Option<String> {
        let is_quoted = |name: &&String| message.contains(&format!("`{name}`"));
        let text = self.text.as_ref().filter(|it| first.text.as_ref() != Some(*it));
        let key = self.keys.last().filter(|it| first.keys.last() != Some(*it));
        let quoted = text.into_iter().chain(key).filter(|it| is_label(it)).find(is_quoted);

        let mut keys = self.keys.iter().rev().zip(first.keys.iter().rev());
        let enclosing = keys.find(|(own, other)| own != other && is_label(own)).map(|(own, _)| own);
        quoted.or(self.subject.as_ref()).or(enclosing).cloned()
    }
}

/// Returns the first port, or else the first name, that a `message` has and the `quoted` one lacks.
pub(crate) fn distinguishing_name(message: &str, quoted: &str) -> Option<String> {
    let port = ports(message).find(|own| ports(quoted).all(|it| it != *own));
    let name = || code_spans(message).find(|own| code_spans(quoted).all(|it| it != *own));
    port.map(|it| format!("port {it}")).or_else(|| name().map(str::to_owned))
}

/// Returns the `80` of "port 80", and the `53/udp` of "port 53/udp".
fn ports(message: &str) -> impl Iterator<Item = &str> {
    let words = message.split(' ');
    let after_port = words.clone().zip(words.skip(1)).filter(|(word, _)| *word == "port");
    let numbers = after_port.map(|(_, next)| next.trim_end_matches([',', ';', ':']));
    numbers.filter(|word| word.starts_with(|it: char| it.is_ascii_digit()))
}

/// Returns the single words that a message has in backticks.
fn code_spans(message: &str) -> impl Iterator<Item = &str> {
    message.split('`').skip(1).step_by(2).filter(|it| is_label(it) && !it.contains(' '))
}

/// Whether a text can tell a place from others. YAML's merge key and the deploy command are the same everywhere.
fn is_label(text: &str) -> bool {
    !matches!(text, "" | "<<" | "docker stack deploy")
}
