//! *Canaries* are test values that the server must mask: card numbers, IBANs and email addresses in six
//! writing systems. They are sent in messages and all other text inputs, and `holdfast check --search` then
//! looks for them in the server's files.

use std::sync::{Arc, LazyLock};

use serde_json::{Value, json};

use super::run::Run;

/// The masks that the service must enable.
pub const REQUIRED_MASKS: [&str; 3] = ["card", "iban", "email"];

/// The digit zero in the Latin, Arabic, Devanagari, Bengali, Thai and full-width forms.
const ZEROS: [char; 6] = ['0', '\u{660}', '\u{966}', '\u{9e6}', '\u{e50}', '\u{ff10}'];

const ADDRESSES: [&str; 6] = [
    "ann.canary@post.example.com",
    "анна.канарейка@почта.рф",
    "ελένη@παράδειγμα.ελ",
    "नीना@उदाहरण.भारत",
    "สมชาย@ตัวอย่าง.ไทย",
    "محمد@مثال.مصر",
];

/// A card number, an IBAN and an email address for each writing system.
pub static CANARIES: LazyLock<Vec<String>> = LazyLock::new(|| {
    let in_script = |text: &str, zero: char| -> String {
        let digit = |c: char| c.to_digit(10).and_then(|digit| char::from_u32(u32::from(zero) + digit));
        text.chars().map(|c| digit(c).unwrap_or(c)).collect()
    };
    let of_script = |(at, zero): (usize, &char)| {
        let card = visa_number(at as u64);
        let account = german_iban(at as u64);
        // For every second writing system, the numbers are written in groups of four characters.
        let written = |text: String| if at % 2 == 1 { grouped(&text) } else { text };
        [in_script(&written(card), *zero), in_script(&written(account), *zero), ADDRESSES[at].to_owned()]
    };
    ZEROS.iter().enumerate().flat_map(of_script).collect()
});

fn visa_number(number: u64) -> String {
    let begins = format!("{:015}", 492_910_000_370_015 + number * 1_117);
    let sum: u32 = begins.chars().rev().enumerate().fold(0, |sum, (at, digit)| {
        let value = digit.to_digit(10).unwrap_or(0) * if at % 2 == 0 { 2 } else { 1 };
        sum + value / 10 + value % 10
    });
    format!("{begins}{}", (10 - sum % 10) % 10)
}

fn german_iban(number: u64) -> String {
    let bank = 370_400_440_532_013_000_u128 + u128::from(number) * 7;
    // The IBAN checksum is computed with `DE00` appended, and its letters converted to numbers (131400).
    let check = 98 - (bank * 1_000_000 + 131_400) % 97;
    format!("DE{check:02}{bank}")
}

fn grouped(text: &str) -> String {
    let letters: Vec<char> = text.chars().collect();
    letters.chunks(4).map(String::from_iter).collect::<Vec<_>>().join(" ")
}

pub(super) fn canary(number: usize) -> &'static str {
    &CANARIES[number % CANARIES.len()]
}

pub(super) fn insert_canary(text: &str, number: usize) -> String {
    let spaces: Vec<usize> = text.match_indices(' ').map(|(at, _)| at).collect();
    let at = spaces.get(number % spaces.len().max(1)).copied().unwrap_or(text.len());
    format!("{} {}{}", &text[..at], canary(number), &text[at..])
}

impl Run {
    /// Sends a canary through each of a customer's text inputs other than messages.
    pub(super) async fn plant_canaries(self: &Arc<Self>, number: usize, session: &str, token: &str) {
        let say = |at: usize| format!("it is {}", canary(number + at));
        let url = format!("https://shop.example.com/?card={}", canary(0));
        let requests: [(&str, Value); 5] = [
            ("notices", json!({"id": "strewn-1", "kind": "url", "url": url})),
            ("notices", json!({"id": "strewn-2", "kind": "custom", "name": say(1), "data": say(2)})),
            (
                "notices",
                json!({"id": "strewn-3", "kind": "file", "file": "f1", "name": say(3), "bytes": 3, "mime": "text/plain"}),
            ),
            ("data", json!({"id": "strewn-4", "set": {"customer.number": say(4), "customer.more": say(5)}})),
            ("typing", json!({"on": true, "preview": say(6)})),
        ];
        for (route, body) in requests {
            let build_request = |base: &str| {
                let request = self.http.post(format!("{base}/v1/sessions/{session}/{route}"));
                request.bearer_auth(token).json(&body)
            };
            match self.retry_until_final(&self.options.urls, number, build_request).await {
                Ok(response) if response.status < 300 => {}
                Ok(response) => {
                    self.counts.record_rejection("a canary", &format!("{route}: {}", response.describe()))
                }
                Err(_) => self.counts.record_rejection("a canary", route),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use holdfast_text::masking::Masks;

    use super::*;

    #[test]
    fn every_canary_is_masked() {
        let masks = Masks::new(REQUIRED_MASKS, |_| None);
        assert_eq!(CANARIES.len(), 18);
        for (at, canary) in CANARIES.iter().enumerate() {
            let text = insert_canary("can you look at this", at);
            let hidden = masks.mask(&text);
            assert!(text.contains(canary) && hidden.matched_rules.len() == 1, "{text}: {hidden:?}");
            assert!(!hidden.text.contains(canary.as_str()));
        }
    }
}
