//! Writes a date and time for a customer, in the languages of the widget.

use jiff::ZonedDateTime;

struct Locale {
    language: &'static str,
    /// A `strftime` format with the placeholders `{weekday}` and `{month}`.
    pattern: &'static str,
    /// From Monday, separated by spaces.
    weekdays: &'static str,
    months: &'static str,
}

/// The first is the fallback.
static LOCALES: [Locale; 12] = [
    Locale {
        language: "en",
        pattern: "{weekday}, {month} %-d at %-I:%M %p",
        weekdays: "Monday Tuesday Wednesday Thursday Friday Saturday Sunday",
        months: "January February March April May June July August September October November December",
    },
    Locale {
        language: "ar",
        pattern: "{weekday}، %-d {month} الساعة %-H:%M",
        weekdays: "الاثنين الثلاثاء الأربعاء الخميس الجمعة السبت الأحد",
        months: "يناير فبراير مارس أبريل مايو يونيو يوليو أغسطس سبتمبر أكتوبر نوفمبر ديسمبر",
    },
    Locale {
        language: "de",
        pattern: "{weekday}, %-d. {month}, %-H:%M Uhr",
        weekdays: "Montag Dienstag Mittwoch Donnerstag Freitag Samstag Sonntag",
        months: "Januar Februar März April Mai Juni Juli August September Oktober November Dezember",
    },
    Locale {
        language: "es",
        pattern: "{weekday}, %-d de {month}, %-H:%M",
        weekdays: "lunes martes miércoles jueves viernes sábado domingo",
        months: "enero febrero marzo abril mayo junio julio agosto septiembre \
                 octubre noviembre diciembre",
    },
    Locale {
        language: "fr",
        pattern: "{weekday} %-d {month} à %-H h %M",
        weekdays: "lundi mardi mercredi jeudi vendredi samedi dimanche",
        months: "janvier février mars avril mai juin juillet août septembre octobre novembre décembre",
    },
    Locale {
        language: "it",
        pattern: "{weekday} %-d {month}, ore %-H:%M",
        weekdays: "lunedì martedì mercoledì giovedì venerdì sabato domenica",
        months: "gennaio febbraio marzo aprile maggio giugno luglio agosto settembre \
                 ottobre novembre dicembre",
    },
    Locale {
        language: "ja",
        pattern: "%-m月%-d日（{weekday}）%-H:%M",
        weekdays: "月 火 水 木 金 土 日",
        months: "",
    },
    Locale {
        language: "nl",
        pattern: "{weekday} %-d {month} om %-H:%M uur",
        weekdays: "maandag dinsdag woensdag donderdag vrijdag zaterdag zondag",
        months: "januari februari maart april mei juni juli augustus september oktober november december",
    },
    Locale {
        language: "pl",
        pattern: "{weekday}, %-d {month}, godz. %-H:%M",
        weekdays: "poniedziałek wtorek środa czwartek piątek sobota niedziela",
        months: "stycznia lutego marca kwietnia maja czerwca lipca sierpnia września \
                 października listopada grudnia",
    },
    Locale {
        language: "pt",
        pattern: "{weekday}, %-d de {month}, %-H:%M",
        weekdays: "segunda-feira terça-feira quarta-feira quinta-feira sexta-feira sábado domingo",
        months: "janeiro fevereiro março abril maio junho julho agosto setembro outubro novembro dezembro",
    },
    Locale {
        language: "tr",
        pattern: "%-d {month} {weekday}, saat %H:%M",
        weekdays: "Pazartesi Salı Çarşamba Perşembe Cuma Cumartesi Pazar",
        months: "Ocak Şubat Mart Nisan Mayıs Haziran Temmuz Ağustos Eylül Ekim Kasım Aralık",
    },
    Locale {
        language: "zh",
        pattern: "%-m月%-d日（星期{weekday}）%-H:%M",
        weekdays: "一 二 三 四 五 六 日",
        months: "",
    },
];

/// For example `Tuesday, December 29 at 9:00 AM (CET)`. It avoids "tomorrow", because messages are read later.
pub fn format_date(at: &ZonedDateTime, language: &str) -> String {
    let general = language.split(['-', '_']).next().unwrap_or_default();
    let locale = LOCALES.iter().find(|it| it.language.eq_ignore_ascii_case(general)).unwrap_or(&LOCALES[0]);
    let name = |names: &'static str, index: i8| {
        names.split(' ').nth(index.unsigned_abs().into()).unwrap_or_default()
    };
    let text = at
        .strftime(locale.pattern)
        .to_string()
        .replace("{weekday}", name(locale.weekdays, at.weekday().to_monday_zero_offset()))
        .replace("{month}", name(locale.months, at.month() - 1));
    // A zone without an abbreviation has only its offset.
    let has_name = at.strftime("%Z").to_string().starts_with(char::is_alphabetic);
    format!("{text} ({})", at.strftime(if has_name { "%Z" } else { "UTC%:z" }))
}

/// The codes of the widget's languages.
pub fn languages() -> impl Iterator<Item = &'static str> {
    LOCALES.iter().map(|it| it.language)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_date_is_written_in_the_customers_language() {
        let at = |zone| jiff::civil::date(2026, 12, 27).at(9, 0, 0, 0).in_tz(zone).unwrap();
        for (language, zone, expected) in [
            ("", "America/New_York", "Sunday, December 27 at 9:00 AM (EST)"),
            ("fr-FR", "Europe/Paris", "dimanche 27 décembre à 9 h 00 (CET)"),
            ("DE_at", "Europe/Vienna", "Sonntag, 27. Dezember, 9:00 Uhr (CET)"),
            ("tr", "Europe/Istanbul", "27 Aralık Pazar, saat 09:00 (UTC+03:00)"),
            ("ja", "Asia/Tokyo", "12月27日（日）9:00 (JST)"),
        ] {
            assert_eq!(format_date(&at(zone), language), expected);
        }
        for Locale { language, pattern, weekdays, months } in &LOCALES {
            assert_eq!(weekdays.split(' ').count(), 7, "{language}");
            assert_eq!(months.split(' ').count() == 12, pattern.contains("{month}"), "{language}");
            assert!(!format_date(&at("UTC"), language).contains(['%', '{']), "{language}");
        }
    }
}
