//! Generates strings that match a regular expression, so that no token has to be committed as test
//! data.

/// Returns a string that matches `pattern`. Supports only the syntax that `tokens.tsv` uses.
pub(super) fn example(pattern: &str, seed: usize) -> String {
    let mut it = Maker { pattern: pattern.chars().collect(), at: 0, seed };
    it.alternatives()
}

struct Maker {
    pattern: Vec<char>,
    at: usize,
    seed: usize,
}

impl Maker {
    fn peek(&self) -> Option<char> {
        self.pattern.get(self.at).copied()
    }

    fn take(&mut self) -> char {
        self.at += 1;
        self.pattern[self.at - 1]
    }

    fn random(&mut self, below: usize) -> usize {
        self.seed = self.seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695);
        (self.seed >> 33) % below
    }

    /// Generates one of the `|` alternatives of the current group.
    fn alternatives(&mut self) -> String {
        let mut texts = vec![self.sequence()];
        while self.peek() == Some('|') {
            self.at += 1;
            texts.push(self.sequence());
        }
        // Prefer an empty alternative, which in a boundary group is the start or end of the text.
        texts.swap_remove(texts.iter().rposition(String::is_empty).unwrap_or(0))
    }

    /// Generates text for one alternative of the regular expression, up to the next `|` or `)`. Each atom is repeated
    /// as often as its quantifier requires, or once more if that is allowed.
    fn sequence(&mut self) -> String {
        let mut text = String::new();
        while let Some(letter) = self.peek().filter(|it| !matches!(it, '|' | ')')) {
            let from = self.at;
            let first = self.atom(letter);
            let (least, most) = self.repetition();
            let after = self.at;

            let times =
                if least == most { least } else { least + self.random(2).min(most - least) };
            for time in 0..times {
                if time == 0 {
                    text.push_str(&first);
                    continue;
                }
                // Read the atom again, so that a class such as `[a-z]` gives a new random character.
                self.at = from;
                let again = self.atom(letter);
                text.push_str(&again);
            }
            self.at = after;
        }
        text
    }

    /// Generates text for one atom of the regular expression: a literal, an anchor, an escape, a class or a group.
    /// `letter` is its first character, which has not been consumed yet.
    fn atom(&mut self, letter: char) -> String {
        self.at += 1;
        match letter {
            '^' | '$' => String::new(),
            '\\' => match self.take() {
                // A word boundary has no text, and the token formats only use `\s` for optional whitespace.
                'b' | 's' => String::new(),
                'd' => self.random(10).to_string(),
                escaped => escaped.to_string(),
            },
            '[' => self.class().to_string(),
            '(' => {
                // The `?:` or `?i:` at the start of a group matches nothing.
                if self.peek() == Some('?') {
                    while self.take() != ':' {}
                }
                let text = self.alternatives();
                // Skip the closing parenthesis.
                self.at += 1;
                text
            }
            letter => letter.to_string(),
        }
    }

    /// Reads a class such as `[a-z_]` after its `[`, and returns a character that it matches.
    fn class(&mut self) -> char {
        let negated = self.peek() == Some('^');
        let mut letters = Vec::new();
        self.at += usize::from(negated);
        while self.peek() != Some(']') {
            let first = match self.take() {
                '\\' => self.take(),
                letter => letter,
            };
            // A `-` at the end of the class stands for itself.
            let is_range = self.peek() == Some('-') && self.pattern[self.at + 1] != ']';
            self.at += usize::from(is_range);
            let last = if is_range { self.take() } else { first };
            letters.extend(first..=last);
        }
        self.at += 1;

        // None of the negated classes in `tokens.tsv` excludes a space.
        if negated {
            return ' ';
        }
        // Prefer letters and digits, so that a following `\b` matches.
        if letters.iter().any(char::is_ascii_alphanumeric) {
            letters.retain(char::is_ascii_alphanumeric);
        }
        letters[self.random(letters.len())]
    }

    /// Parses a quantifier into its minimum and maximum. An open maximum is capped at about 8 more.
    fn repetition(&mut self) -> (usize, usize) {
        let (least, most) = match self.peek() {
            Some('?') => (0, 1),
            Some('*') => (0, 8),
            Some('+') => (1, 8),
            Some('{') => {
                let close = self.pattern[self.at..].iter().position(|it| *it == '}').expect("}");
                let inside: String = self.pattern[self.at + 1..self.at + close].iter().collect();
                self.at += close;
                let (least, most) = inside.split_once(',').unwrap_or((&inside, &inside));
                let least = least.parse().expect("a number");
                (least, most.parse().unwrap_or(least + 8))
            }
            _ => return (1, 1),
        };
        self.at += 1;
        (least, most)
    }
}
