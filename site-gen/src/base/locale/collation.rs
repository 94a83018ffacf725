//! Alphabetical order for names. Case and accents are ignored, except where an accented letter has its own place in the
//! alphabet.

use unicode_normalization::UnicodeNormalization as _;

/// The Cyrillic letters whose code points are out of order. In each run, the letters follow the first one.
const CYRILLIC: &str = "гґ дђѓ еє зѕ иіїйј лљ нњ тћќ уў чџ";

/// The same for the letters that a language adds to the Latin alphabet.
const ALPHABETS: [(&[&str], &str); 9] = [
    (&["cs", "sk", "sl", "hr"], "cčć dđ rř sš zž"),
    (&["da", "nb", "nn", "no"], "zæøå"),
    (&["es"], "nñ"),
    (&["fi", "sv"], "zåäö"),
    (&["hu"], "oöő uüű"),
    (&["pl"], "aą cć eę lł nń oó sś zźż"),
    (&["ro"], "aăâ iî sș tț"),
    (&["tr"], "cç gğ hı oö sş uü"),
    (&["vi"], "aăâ dđ eê oôơ uư"),
];

/// A letter's place in the alphabet: a base letter, and the position after it.
pub(crate) type Weight = (char, usize);

/// Returns a key that sorts `text` alphabetically for readers of `language`.
pub(crate) fn sort_key(text: &str, language: &str) -> Vec<Weight> {
    let text = text.to_lowercase();
    if text.is_ascii() {
        return text.chars().map(|letter| (letter, 0)).collect();
    }
    let primary = language.split(['-', '_']).next().unwrap_or_default().to_lowercase();
    let own = ALPHABETS.iter().filter(|(tags, _)| tags.contains(&primary.as_str())).map(|(_, runs)| *runs);
    let runs: Vec<&str> = own.chain([CYRILLIC]).flat_map(|runs| runs.split(' ')).collect();
    let mut key = Vec::new();
    for letter in text.nfc() {
        let in_run = |run: &&str| Some((run.chars().next()?, run.chars().position(|other| other == letter)?));
        match runs.iter().find_map(in_run) {
            Some(weight) => key.push(weight),
            None => key.extend(base_letters(letter).chars().map(|base| (base, 0))),
        }
    }
    key
}

/// Removes a letter's accent or stroke, and splits a ligature.
fn base_letters(letter: char) -> String {
    match letter {
        'ß' => "ss".to_owned(),
        'æ' => "ae".to_owned(),
        'œ' => "oe".to_owned(),
        'ø' => "o".to_owned(),
        'ł' => "l".to_owned(),
        'đ' | 'ð' => "d".to_owned(),
        'ı' => "i".to_owned(),
        _ => std::iter::once(letter).nfd().filter(|part| !('\u{300}'..='\u{36f}').contains(part)).collect(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_follow_the_alphabet_of_their_language() {
        for (language, names) in [
            ("fr", "eau Éditeur effet e\u{301}tat œil zone"),
            ("de", "Ändern Anfang Maß Mast Über Zeit"),
            ("sv-SE", "anpassa zon återställ ändra öppna"),
            ("es", "nube ñandú obra"),
            ("pl", "luty łańcuch mapa"),
            ("uk", "гілка ґрунт дані етап єдність запис індекс їжа йод мережа"),
            ("ru", "еда ёлка ель жук"),
        ] {
            let mut sorted: Vec<_> = names.split(' ').rev().collect();
            sorted.sort_by_key(|name| sort_key(name, language));
            assert_eq!(sorted.join(" "), names);
        }
    }
}
