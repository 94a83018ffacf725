//! Language tags, such as `uk` or `pt-BR`.

use crate::base::diagnostic::{Diagnostic, Rule};

/// The maximum length of a language tag, in bytes.
pub(crate) const TAG_MAX: usize = 255;

/// The tags and native names of languages commonly used for documentation.
const KNOWN: [(&str, &str); 49] = [
    ("ar", "العربية"),
    ("be", "Беларуская"),
    ("bg", "Български"),
    ("bn", "বাংলা"),
    ("ca", "Català"),
    ("cs", "Čeština"),
    ("da", "Dansk"),
    ("de", "Deutsch"),
    ("el", "Ελληνικά"),
    ("en", "English"),
    ("es", "Español"),
    ("et", "Eesti"),
    ("eu", "Euskara"),
    ("fa", "فارسی"),
    ("fi", "Suomi"),
    ("fil", "Filipino"),
    ("fr", "Français"),
    ("gl", "Galego"),
    ("he", "עברית"),
    ("hi", "हिन्दी"),
    ("hr", "Hrvatski"),
    ("hu", "Magyar"),
    ("hy", "Հայերեն"),
    ("id", "Bahasa Indonesia"),
    ("it", "Italiano"),
    ("ja", "日本語"),
    ("ka", "ქართული"),
    ("kk", "Қазақша"),
    ("ko", "한국어"),
    ("lt", "Lietuvių"),
    ("lv", "Latviešu"),
    ("nb", "Norsk bokmål"),
    ("nl", "Nederlands"),
    ("nn", "Norsk nynorsk"),
    ("no", "Norsk"),
    ("pl", "Polski"),
    ("pt", "Português"),
    ("ro", "Română"),
    ("ru", "Русский"),
    ("sk", "Slovenčina"),
    ("sl", "Slovenščina"),
    ("sr", "Српски"),
    ("sv", "Svenska"),
    ("th", "ไทย"),
    ("tr", "Türkçe"),
    ("uk", "Українська"),
    ("ur", "اردو"),
    ("vi", "Tiếng Việt"),
    ("zh", "中文"),
];

/// The ISO 15924 codes of writing systems that run from right to left.
const RTL_SCRIPTS: [&str; 9] = ["arab", "hebr", "thaa", "syrc", "nkoo", "adlm", "rohg", "samr", "mand"];
const RTL: [&str; 12] = ["ar", "arc", "ckb", "dv", "fa", "he", "iw", "ps", "sd", "ug", "ur", "yi"];

/// Returns a language's native name, followed by its region if the tag has one. Returns the tag itself for an unknown
/// language.
#[must_use]
pub(crate) fn name(tag: &str) -> String {
    let (first, rest) = tag.split_once(['-', '_']).unwrap_or((tag, ""));
    match KNOWN.iter().find(|(known, _)| known.eq_ignore_ascii_case(first)) {
        Some((_, name)) if rest.is_empty() => (*name).to_owned(),
        Some((_, name)) => format!("{name} ({rest})"),
        None => tag.to_owned(),
    }
}

/// Whether a word is a known language tag, optionally with a script or region, such as `uk`, `pt-br`, or `zh_CN`.
#[must_use]
pub(crate) fn is_tag(word: &str) -> bool {
    let (first, rest) = word.split_once(['-', '_']).unwrap_or((word, ""));
    let is_region = matches!(rest.len(), 2..=4) && rest.chars().all(|c| c.is_ascii_alphanumeric());
    KNOWN.iter().any(|(known, _)| known.eq_ignore_ascii_case(first))
        && (rest.is_empty() && !word.contains(['-', '_']) || is_region)
}

/// Country codes that are often used in place of language codes.
const COUNTRIES: [(&str, &str); 5] = [("cn", "zh"), ("cz", "cs"), ("jp", "ja"), ("kr", "ko"), ("ua", "uk")];

/// Returns the language tag for a configured locale, given its `name` and the explicit tag `said`, if any. Returns
/// `None` if the locale is not a language, as when a project declares its versions as locales.
pub(crate) fn declared(name: &str, configured: Option<&str>) -> Option<String> {
    let tag = configured.filter(|_| !is_tag(name)).unwrap_or(name);
    let tag = COUNTRIES.iter().find(|(country, _)| *country == tag).map_or(tag, |(_, tag)| tag);
    let first = tag.split(['-', '_']).next()?;
    let is_formed = tag.len() <= TAG_MAX
        && matches!(first.len(), 2 | 3)
        && first.bytes().all(|byte| byte.is_ascii_alphabetic())
        && tag.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte));
    (is_formed && (first != "en" || is_tag(name))).then(|| tag.to_owned())
}

/// Returns a warning if `tag` is not a well-formed BCP 47 tag, or is a country code instead of a language code.
/// Returns an error if it is too long.
pub(crate) fn check(tag: &str, rule: Rule, file: &str) -> Option<Diagnostic> {
    const HINT: &str = "use a tag such as `en`, `uk` or `pt-BR`";
    if tag.len() > TAG_MAX {
        let message = format!("this language tag is longer than the limit of {TAG_MAX} bytes");
        return Some(Diagnostic::error(rule, file, message).hint(HINT));
    }

    let first = tag.split(['-', '_']).next()?.to_lowercase();
    let country = COUNTRIES.iter().find(|(country, _)| *country == first).map(|(_, language)| *language);
    let is_subtag =
        |part: &str| matches!(part.len(), 1..=8) && part.bytes().all(|byte| byte.is_ascii_alphanumeric());
    let is_language =
        first == "x" || matches!(first.len(), 2 | 3) && first.bytes().all(|byte| byte.is_ascii_alphabetic());
    if tag.is_empty() || is_language && country.is_none() && tag.split(['-', '_']).all(is_subtag) {
        return None;
    }
    let start = tag.trim().split(['.', ',', ' ', '@']).next()?.trim_end_matches(['-', '_']).replace('_', "-");
    let named = KNOWN.iter().find(|(_, name)| name.to_lowercase() == tag.to_lowercase()).map(|(tag, _)| *tag);
    let hint = match country.or(named).or(is_tag(&start).then_some(start.as_str())) {
        Some(suggestion) => format!("did you mean `{suggestion}`?"),
        None => HINT.to_owned(),
    };
    let message =
        format!("`{tag}` is not a valid language tag, so browsers and screen readers cannot use it");
    Some(Diagnostic::warning(rule, file, message).hint(hint))
}

/// Guesses the main language of `texts` from characters that are distinctive to a language. Returns `None` unless more
/// than half of the texts contain such characters.
pub(crate) fn by_letters<'a>(texts: impl Iterator<Item = &'a str>) -> Option<&'static str> {
    // Check Japanese first, because it also uses Chinese characters.
    let scripts = [
        ("ja", 'ぁ'..='ゖ'),
        ("ko", '가'..='힣'),
        ("zh", '一'..='鿿'),
        ("th", 'ก'..='ฮ'),
        ("he", 'א'..='ת'),
        ("uk", 'є'..='ї'),
        ("ru", 'ы'..='ы'),
    ];
    let texts: Vec<_> = texts.filter(|text| !text.is_empty()).collect();
    scripts.into_iter().find_map(|(tag, letters)| {
        let with = texts.iter().filter(|text| text.contains(|letter| letters.contains(&letter)));
        (with.count() * 2 > texts.len()).then_some(tag)
    })
}

/// Returns `rtl` for a right-to-left language. An explicit script, as in `az-Arab`, takes precedence.
#[must_use]
pub(crate) fn direction(tag: &str) -> Option<&'static str> {
    let tag = tag.to_lowercase();
    let mut parts = tag.split(['-', '_']);
    let language = parts.next().unwrap_or_default();
    let script = parts.find(|part| part.len() == 4 && part.chars().all(char::is_alphabetic));
    let is_rtl = script.map_or(RTL.contains(&language), |script| RTL_SCRIPTS.contains(&script));
    is_rtl.then_some("rtl")
}

/// Whether a character belongs to a script that doesn't separate words with spaces, or to Korean, in which one word can
/// contain others. `search-engine.js` uses the same ranges.
#[must_use]
pub(crate) fn is_unspaced(character: char) -> bool {
    is_ideograph(character)
        || matches!(character, '\u{e00}'..='\u{eff}' | '\u{1000}'..='\u{109f}' | '\u{1780}'..='\u{17ff}' | '\u{ac00}'..='\u{d7a3}')
}

/// Returns the same result as [`char::is_alphanumeric`], but skips its table lookup for a few Unicode ranges that are
/// common in non-ASCII text.
#[must_use]
pub(crate) fn is_letter(character: char) -> bool {
    match character {
        '\0'..='\x7f' => character.is_ascii_alphanumeric(),
        '\u{400}'..='\u{481}' => true,
        // These ranges contain only symbols, such as dashes, quotes, arrows, lines, and shapes.
        '\u{2000}'..='\u{206f}' | '\u{2190}'..='\u{23ff}' | '\u{2500}'..='\u{2775}' => false,
        _ => character.is_alphanumeric(),
    }
}

/// Whether a character is Chinese or Japanese. In these scripts, a line can break anywhere, and the break doesn't imply
/// a space.
#[must_use]
pub(crate) fn is_ideograph(character: char) -> bool {
    matches!(character,
        '\u{3001}'..='\u{3007}' | '\u{3040}'..='\u{30ff}' | '\u{3400}'..='\u{4dbf}' | '\u{4e00}'..='\u{9fff}'
        | '\u{f900}'..='\u{faff}' | '\u{ff01}'..='\u{ff5e}' | '\u{20000}'..='\u{3ffff}')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_direction_follows_the_language_unless_a_script_is_given() {
        for rtl in ["ar", "he-IL", "FA", "ur_PK", "az-Arab", "pa-Arab-PK"] {
            assert_eq!(direction(rtl), Some("rtl"), "{rtl}");
        }
        for ltr in ["en", "uk", "ar-Latn", "art", ""] {
            assert_eq!(direction(ltr), None, "{ltr}");
        }
    }

    #[test]
    fn letters_are_those_of_the_standard_library() {
        assert!(('\0'..=char::MAX).all(|character| is_letter(character) == character.is_alphanumeric()));
    }

    #[test]
    fn tags_are_distinguished_from_other_short_words() {
        assert!(["uk", "pt-br", "zh_CN", "zh-Hans", "EN"].into_iter().all(is_tag));
        assert!(!["go", "api", "uk-", "en-us-x", "v2", "de-"].into_iter().any(is_tag));
        assert_eq!(
            (name("uk"), name("pt-BR"), name("xx")),
            ("Українська".into(), "Português (BR)".into(), "xx".into())
        );
    }
}
