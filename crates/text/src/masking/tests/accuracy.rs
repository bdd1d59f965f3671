//! Precision and recall on a seeded, generated set. `--nocapture` prints the figures of the masking guide.
//! The set was written together with the rules, so it guards against regressions and is not an independent
//! measure.

use super::*;

const SAMPLES: usize = 200;

/// Prefix and length of the numbers of worldwide and regional networks.
const CARD_PREFIXES: [(&str, usize); 20] = [
    ("4", 16),
    ("4", 19),
    ("52", 16),
    ("2221", 16),
    ("37", 15),
    ("36", 14),
    ("6011", 16),
    ("3530", 16),
    ("62", 16),
    ("62", 19),
    ("2200", 16),
    ("6759", 16),
    ("509", 16),
    ("606282", 16),
    ("607", 16),
    ("817", 16),
    ("5061", 19),
    ("9792", 16),
    ("8600", 16),
    ("9704", 16),
];

/// `#` is a digit and `A` a letter of the account number.
const IBAN_TEMPLATES: [(&str, &str); 8] = [
    ("NO", "###########"),
    ("BE", "############"),
    ("NL", "AAAA##########"),
    ("DE", "##################"),
    ("GB", "AAAA##############"),
    ("IR", "######################"),
    ("BR", "#######################A#"),
    ("MA", "########################"),
];

/// `@` stands for the number.
const SENTENCE_TEMPLATES: [&str; 8] = [
    "@",
    "it is @, thanks",
    "(@)",
    "@ 12/28 123",
    "valid 03/29 @",
    "请用@付款",
    "first line\n@\nlast line",
    "my card is @.",
];

/// `#` is a digit, `N` a digit other than 0, `D`, `M` and `Y` a day, a month and a year, `H` an hour.
const HARMLESS_TEMPLATES: [&str; 26] = [
    "away D.M.Y - D.M.Y",
    "D/M/Y D/M/Y",
    "D-M-Y D-M-Y",
    "Y-M-D H:3#:1#.###",
    "on D.M.Y H:30",
    "YMDH3#1#",
    "17###########",
    "0.################",
    "N#,###############",
    "N#.###### N#.######",
    "N ### ### ### ### ###",
    "N#.## N#.## N#.## N#.##",
    "€N.###.###,##",
    "order N##-#######-#######",
    "order no. N#########",
    "9400 #### #### #### #### ##",
    "1Z###X##03########",
    "tracking N###########",
    "tracking N##############",
    "JD01################",
    "RR#########DE",
    "IMEI 35#############",
    "########-####-4###-8###-############",
    "ISBN 978-#-###-#####-#",
    "order N###############",
    "N###############",
];

/// The last two kinds of [`HARMLESS_TEMPLATES`] are 16 random digits, which no rule can tell from a card.
const AMBIGUOUS_TEMPLATE_COUNT: usize = 2;

const PHONES: [&str; 8] = [
    "+49 30 ######## / 0171 #######",
    "N##-555-#### / N##-555-####",
    "(N##) N##-####",
    "+44 20 #### ####",
    "020 #### ####",
    "0N ## ## ## ##",
    "+55 11 9####-####",
    "0049 171 #######",
];

/// `SplitMix64`.
struct Random(u64);

impl Random {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((mixed ^ (mixed >> 31)) % bound as u64) as usize
    }

    fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())]
    }

    fn fill(&mut self, template: &str) -> String {
        let has_date = template.contains('Y');
        let fill_char = |c: char| match c {
            '#' => self.below(10).to_string(),
            'N' if !template.contains("ISBN") => (1 + self.below(9)).to_string(),
            'A' => char::from(b'A' + self.below(26) as u8).to_string(),
            'D' if has_date => format!("{:02}", 1 + self.below(28)),
            'M' if has_date => format!("{:02}", 1 + self.below(12)),
            'H' if has_date => format!("{:02}", self.below(24)),
            'Y' => (2020 + self.below(10)).to_string(),
            c => c.to_string(),
        };
        template.chars().map(fill_char).collect()
    }

    fn card(&mut self) -> String {
        let (prefix, length) = self.pick(&CARD_PREFIXES);
        let body = format!("{prefix}{}", self.fill(&"#".repeat(length - prefix.len() - 1)));
        let doubled = |(at, digit): (usize, u8)| u32::from(digit - b'0') * if at % 2 == 0 { 2 } else { 1 };
        let sum: u32 = body.bytes().rev().enumerate().map(doubled).map(|value| value / 10 + value % 10).sum();
        format!("{body}{}", (10 - sum % 10) % 10)
    }

    fn iban(&mut self) -> String {
        let (country, template) = self.pick(&IBAN_TEMPLATES);
        let account = self.fill(template);
        let append = |rest: u32, value: u32| (rest * if value > 9 { 100 } else { 10 } + value) % 97;
        let rest = format!("{account}{country}00").chars().filter_map(|c| c.to_digit(36)).fold(0, append);
        format!("{country}{:02}{account}", 98 - rest)
    }

    /// A number as somebody might type it, in a sentence, in JSON or in a URL.
    fn type_in_context(&mut self, number: &str) -> String {
        let separator = self.pick(&["", "", " ", " ", "-", ".", "  ", " - ", "\n", "\u{a0}"]);
        let groups: Vec<_> = number.as_bytes().chunks(4).map(String::from_utf8_lossy).collect();
        let zero = self.pick(&['0', '0', '0', '\u{660}', '\u{966}', '\u{ff10}']);
        let digit =
            |c: char| c.to_digit(10).and_then(|digit| char::from_u32(u32::from(zero) + digit)).unwrap_or(c);
        let number: String = groups.join(separator).chars().map(digit).collect();
        let text = self.pick(&SENTENCE_TEMPLATES).replace('@', &number);
        let encode = |byte: u8| {
            if byte.is_ascii_alphanumeric() { char::from(byte).into() } else { format!("%{byte:02X}") }
        };
        let url = || format!("https://example.com/?q={}", text.bytes().map(encode).collect::<String>());
        match self.below(6) {
            0 => format!("{{\"note\":\"{}\"}}", text.replace('\n', "\\n")),
            1 => url(),
            2 => url().replace("%20", "+"),
            _ => text,
        }
    }
}

#[test]
fn precision_and_recall_on_generated_text() {
    let mut random = Random(42);
    let stored = masks(&DEFAULT_RULES);
    let for_bots = masks(&["email", "phone"]);
    let mut found = 0;
    let mut positives = 0;
    for _ in 0..SAMPLES * 20 {
        let card = random.card();
        let iban = random.iban();
        for (number, hidden) in [(&card, card.len() - CARD_VISIBLE_DIGITS), (&iban, iban.len())] {
            let text = random.type_in_context(number);
            let shown = stored.mask(&text).text;
            let is_found = shown.matches(MASK_CHAR).count() >= hidden;
            if !is_found {
                println!("missed: {shown:?}");
            }
            (found, positives) = (found + usize::from(is_found), positives + 1);
        }
    }
    let mut changed = |masks: &Masks, template: &str| {
        (0..SAMPLES).filter(|_| !masks.mask(&random.fill(template)).matched_rules.is_empty()).count()
    };
    let mut wrong = 0;
    let mut avoidable = 0;
    let mut eaten = 0;
    for (at, template) in HARMLESS_TEMPLATES.iter().chain(&PHONES).enumerate() {
        let as_card = changed(&stored, template);
        let as_phone = changed(&for_bots, template);
        println!("{template}: of {SAMPLES}, {as_card} masked as a card and {as_phone} as a phone number");
        let is_ambiguous =
            (HARMLESS_TEMPLATES.len() - AMBIGUOUS_TEMPLATE_COUNT..HARMLESS_TEMPLATES.len()).contains(&at);
        wrong += as_card;
        avoidable += if is_ambiguous { 0 } else { as_card };
        eaten += if at < HARMLESS_TEMPLATES.len() { as_phone } else { SAMPLES - as_phone };
    }
    let negatives = SAMPLES * (HARMLESS_TEMPLATES.len() + PHONES.len());
    println!("cards and IBANs: {found} of {positives} found; {wrong} of {negatives} other texts masked");
    println!(
        "precision {:.4}, recall {:.4}",
        found as f64 / (found + wrong) as f64,
        found as f64 / positives as f64
    );
    println!("phone rule: {eaten} of {negatives} texts wrong");
    assert!(found * 1000 >= positives * 998 && avoidable * 1000 <= negatives && eaten * 1000 <= negatives);
}
