//! Language tags such as `pt-BR`, and the detection of a message's language.

const DETECTION_CHARS_MAX: usize = 1_000;
const DETECTION_LETTERS_MIN: usize = 10;
/// Above this confidence, fewer than 1% of chat messages get a wrong language.
const CONFIDENCE_MIN: f64 = 0.5;
/// The same among the few languages that a contact center expects.
const EXPECTED_LANGUAGE_CONFIDENCE_MIN: f64 = 0.35;
const QUOTATION_MARKS: [char; 6] = ['"', '„', '“', '”', '«', '»'];
/// The detector's ISO 639-3 codes, each with the code that browsers use.
const DETECTOR_CODES: &str = "afr:af aka:ak amh:am ara:ar aze:az bel:be ben:bn bul:bg cat:ca ces:cs cmn:zh cym:cy \
    dan:da deu:de ell:el eng:en epo:eo est:et fin:fi fra:fr guj:gu heb:he hin:hi hrv:hr hun:hu hye:hy ind:id \
    ita:it jav:jv jpn:ja kan:kn kat:ka khm:km kor:ko lat:la lav:lv lit:lt mal:ml mar:mr mkd:mk mya:my nep:ne \
    nld:nl nob:nb ori:or pan:pa pes:fa pol:pl por:pt ron:ro rus:ru sin:si slk:sk slv:sl sna:sn spa:es srp:sr \
    swe:sv tam:ta tel:te tgl:tl tha:th tuk:tk tur:tr ukr:uk urd:ur uzb:uz vie:vi yid:yi zul:zu";

/// A language code such as `pt_BR` in the form `pt-br`; `None` if it is malformed.
#[must_use]
pub fn normalize_tag(typed: &str) -> Option<String> {
    let tag = typed.trim().to_ascii_lowercase().replace('_', "-");
    let primary = primary_subtag(&tag);
    let is_valid = (2..=3).contains(&primary.len())
        && primary.bytes().all(|byte| byte.is_ascii_lowercase())
        && tag.len() <= 20
        && tag.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    is_valid.then_some(tag)
}

fn primary_subtag(tag: &str) -> &str {
    tag.split(['-', '_']).next().unwrap_or_default()
}

/// Whether two codes name the same language, in any region.
#[must_use]
pub fn is_same(a: &str, b: &str) -> bool {
    primary_subtag(a).eq_ignore_ascii_case(primary_subtag(b))
}

/// Whether `language` is `wanted` or one of its variants: `fr-FR` matches `fr`, but not `fr-CA`.
#[must_use]
pub fn matches(language: &str, wanted: &str) -> bool {
    let mut parts = language.split(['-', '_']);
    !language.is_empty()
        && wanted.split(['-', '_']).all(|part| parts.next().is_some_and(|it| it.eq_ignore_ascii_case(part)))
}

/// The two-letter code of a text's language, unless that is in doubt. URLs, addresses and quotations,
/// such as an error message, do not count. If the likeliest language is expected or English, it need only be
/// clear among those.
#[must_use]
pub fn detect(text: &str, is_expected: impl Fn(&str) -> bool) -> Option<&'static str> {
    let end = text.char_indices().nth(DETECTION_CHARS_MAX).map_or(text.len(), |(at, _)| at);
    let is_prose = |word: &&str| !["@", "://", "www."].iter().any(|mark| word.contains(mark));
    let parts: Vec<&str> = text[..end].split(QUOTATION_MARKS).collect();
    // A single mark may mean inches.
    let unquoted = parts.iter().step_by(if parts.len() % 2 == 1 { 2 } else { 1 });
    let sample =
        unquoted.flat_map(|part| part.split_whitespace()).filter(is_prose).collect::<Vec<_>>().join(" ");
    sample.chars().filter(|c| c.is_alphabetic()).nth(DETECTION_LETTERS_MIN - 1)?;
    // An allowlist would force every other language into one of the listed ones.
    let found = whatlang::detect(&sample)?;
    let is_clear_among_expected = || {
        let expected = codes().filter(|(_, code)| *code == "en" || is_expected(code));
        let expected: Vec<_> = expected.filter_map(|(code, _)| whatlang::Lang::from_code(code)).collect();
        expected.len() > 1
            && whatlang::Detector::with_allowlist(expected).detect(&sample).is_some_and(|it| {
                it.lang() == found.lang() && it.confidence() > EXPECTED_LANGUAGE_CONFIDENCE_MIN
            })
    };
    let (_, code) = codes().find(|(code, _)| *code == found.lang().code())?;
    (found.confidence() > CONFIDENCE_MIN || is_clear_among_expected()).then_some(code)
}

fn codes() -> impl Iterator<Item = (&'static str, &'static str)> {
    DETECTOR_CODES.split(' ').filter_map(|pair| pair.split_once(':'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sentence_decides_and_a_scrap_does_not() {
        for (text, language) in [
            ("Guten Tag, meine Bestellung ist leider immer noch nicht angekommen.", Some("de")),
            ("Je suis déçue parce que le colis que vous avez envoyé est cassé.", Some("fr")),
            ("注文した商品がまだ届いていません。", Some("ja")),
            ("ok", None),
            ("👍🎉👍🎉👍🎉👍🎉👍🎉👍🎉", None),
            ("ok https://example.com/where-is-the-order-that-i-have-placed thomas.mueller@example.com", None),
        ] {
            assert_eq!(detect(text, |_| false), language, "{text}");
        }
    }

    #[test]
    fn a_doubtful_sentence_decides_among_the_expected_languages() {
        let text = "Hallo, beim Bezahlen kommt immer Fehler 502. Wurde meine Karte jetzt belastet?";
        assert_eq!(detect(text, |_| false), None);
        assert_eq!(detect(text, |code| code == "de"), Some("de"));
        assert_eq!(detect(text, |code| code == "nl"), None);
    }

    #[test]
    fn a_quotation_decides_nothing() {
        let quoted = "\"Something went wrong, please try again later\"";
        assert_ne!(detect(&format!("Bekomme nur {quoted} angezeigt"), |_| true), Some("en"));
        let text = format!("Guten Tag, meine Bestellung ist leider immer noch nicht angekommen: {quoted}");
        assert_eq!(detect(&text, |_| false), Some("de"));
    }

    #[test]
    fn every_detectable_language_has_a_code() {
        let codes: Vec<_> = codes().collect();
        for language in whatlang::Lang::all() {
            assert!(codes.iter().any(|(long, short)| *long == language.code() && short.len() == 2));
        }
    }

    #[test]
    fn a_general_code_matches_its_variants_only() {
        assert!(matches("fr-FR", "fr") && matches("FR", "fr") && matches("pt_BR", "pt-br"));
        assert!(!matches("fil-PH", "fi") && !matches("fr", "fr-ca") && !matches("", ""));
    }
}
