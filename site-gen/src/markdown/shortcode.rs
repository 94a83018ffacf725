//! Hugo's `{{< name key="value" >}}` and `{{% name %}}`. Those that are boxes are in `boxes`.

use super::admonitions::arguments;
use crate::base::images::is_picture;

/// The most bytes of a shortcode, and between it and its end: a page may have thousands that never end.
const LONGEST: usize = 8_192;

/// The keys of arguments that say how something looks, and nothing to read.
const LAYOUT: [&str; 13] = [
    "align", "class", "color", "cols", "columns", "gap", "height", "justify", "margin", "padding", "size",
    "style", "width",
];

/// What a box says of the tabs in it, as Docsy's `tabpane` does.
#[derive(Debug)]
pub(super) enum Pane {
    /// Nothing: each tab speaks for itself.
    Silent,
    /// They hold text, whatever their language.
    Text,
    /// They hold code, in this language unless they name another.
    Code(String),
    /// They hold code in the language of their title.
    CodeByTitle,
}

/// The most bytes of a language's name, which every tab of a pane repeats.
const LANGUAGE_MAX: usize = 40;

/// One shortcode.
pub(super) struct Shortcode<'a> {
    /// All of it, with its braces.
    pub(super) written: &'a str,
    /// With a slash before it where it ends another.
    pub(super) name: &'a str,
    arguments: &'a str,
}

impl<'a> Shortcode<'a> {
    /// The one that a text begins with.
    pub(super) fn at(text: &'a str) -> Option<Self> {
        let rest = text.strip_prefix("{{")?.strip_prefix(['<', '%'])?;
        let (inside, _) = rest[..rest.floor_char_boundary(LONGEST)].split_once("}}")?;
        let written = &text[..inside.len() + "{{<}}".len()];
        let inside = inside.trim_end_matches(['>', '%']).trim().trim_end_matches('/');
        let (name, arguments) = inside.split_once(char::is_whitespace).unwrap_or((inside, ""));
        Some(Self { written, name, arguments })
    }

    /// The value of the first of some keys that it has; an empty key is an argument without one.
    pub(super) fn said(&self, keys: &[&str]) -> Option<&'a str> {
        let arguments = arguments(self.arguments);
        keys.iter().find_map(|wanted| Some(arguments.iter().find(|(key, _)| key == wanted)?.1))
    }

    /// The name of the shortcode that it closes, if it is a closing tag.
    pub(super) fn closed_name(&self) -> Option<&'a str> {
        let name = self.name.strip_prefix('/')?;
        Some(if name.is_empty() { self.arguments.trim() } else { name })
    }

    /// Whether it ends with a slash, and so has no body.
    pub(super) fn closes_itself(&self) -> bool {
        self.written.trim_end_matches(['}', '>', '%', ' ']).ends_with('/')
    }

    /// Whether it is an entry of a tree of files, which becomes a list.
    pub(super) fn is_item(&self) -> bool {
        matches!(self.name, "filetree/folder" | "filetree/file")
    }

    /// The file that it brings in. Every theme has its own name for that.
    pub(super) fn file(&self) -> Option<&'a str> {
        let name = self.name.to_ascii_lowercase();
        let is_one = ["include", "readfile", "code", "snippet"].iter().any(|part| name.contains(part));
        self.said(&["file", "path", "src", ""])
            .filter(|file| is_one && file.contains('.') && !file.contains("://"))
    }

    /// The language of what it holds, where that is code.
    pub(super) fn language(&self) -> Option<&'a str> {
        match self.name {
            _ if self.written.ends_with("/>}}") => None,
            "highlight" | "code" => Some(self.said(&["lang", "language", "type", ""]).unwrap_or_default()),
            "mermaid" => Some("mermaid"),
            "katex" => Some("math"),
            // A theme's own, by its name and by the language that it is told.
            name if name.to_ascii_lowercase().contains("code") || name.contains("highlight") => self
                .said(&["lang", "language"])
                .or((name.starts_with("code") && !name.contains("tab") && !name.contains("group"))
                    .then_some("")),
            _ => None,
        }
    }

    /// What it says of the tabs that it holds.
    pub(super) fn pane(&self) -> Pane {
        match self.said(&["lang"]) {
            _ if self.name != "tabpane" => Pane::Silent,
            _ if self.holds_text() == Some(true) => Pane::Text,
            _ if self.said(&["langEqualsHeader"]) == Some("true") => Pane::CodeByTitle,
            Some(language) => Pane::Code(language.to_owned()),
            None => Pane::Silent,
        }
    }

    /// Whether a tab or a pane holds text and not code, if it says so.
    fn holds_text(&self) -> Option<bool> {
        let text = self.said(&["text"]).map(|text| text == "true");
        text.or_else(|| self.said(&["code"]).map(|code| code == "false"))
    }

    /// The language of a tab that holds code. Between `%` signs it holds Markdown.
    pub(super) fn tab_language(&self, pane: &Pane, title: &str) -> Option<String> {
        let holds_text = self.holds_text().unwrap_or(matches!(pane, Pane::Text));
        if self.name != "tab" || holds_text || !self.written.starts_with("{{<") {
            return None;
        }
        let language = self.said(&["lang", "codelang"]).or(match pane {
            Pane::Code(language) => Some(language),
            Pane::CodeByTitle => Some(title),
            Pane::Silent | Pane::Text => None,
        })?;
        let language = &language[..language.floor_char_boundary(LANGUAGE_MAX)];
        Some(language.split_whitespace().next().unwrap_or_default().to_lowercase())
    }

    /// Whether it holds some of the text that follows it, if it ends at all.
    pub(super) fn holds(&self, following: &str) -> bool {
        !self.written.ends_with("/>}}")
            && end(following, self.name).is_none_or(|end| !following[..end].trim().is_empty())
    }

    /// Whether its arguments, if it has any, only say how it looks.
    pub(super) fn is_layout(&self) -> bool {
        arguments(self.arguments).iter().all(|(key, _)| LAYOUT.contains(key))
    }

    /// The same as Markdown; none where only the author's theme knows.
    pub(super) fn meant(&self) -> Option<String> {
        match self.name.to_ascii_lowercase().as_str() {
            name if name.starts_with("/*") => Some(unescaped(self.written).replace('<', "&lt;")),
            name if name.is_empty() || name.starts_with('/') || name == "filetree/container" => {
                Some(String::new())
            }
            // They only lay out the text that they hold.
            "blocks/lead"
            | "blocks/section"
            | "hextra/feature-grid"
            | "hextra/hero-headline"
            | "hextra/hero-subtitle"
            | "rawhtml"
            | "pageinfo" => Some(String::new()),
            "badge" if self.said(&["value"]).is_none() => {
                Some(self.words()).filter(|words| !words.is_empty())
            }
            // Every page has its outline beside it, and no reader misses a picture beside a word.
            "toc" | "table_of_contents" | "icon" | "blocks/link-down" => Some(String::new()),
            // A tab that holds nothing is a label for the others.
            "tab" if self.written.ends_with("/>}}") => self.said(&["header"]).map(str::to_owned),
            // They only load a script.
            "math" if self.arguments.is_empty() => Some(String::new()),
            "katex" if self.written.ends_with("/>}}") => Some(String::new()),
            "ref" | "relref" | "absurl" | "relurl" => self.said(&["", "path"]).map(str::to_owned),
            // A part of a name, which only the theme can complete.
            "imgproc" if self.said(&[""]).is_some_and(|name| !name.contains('.')) => None,
            "figure" | "img" | "image" | "imgproc" => self.figure(),
            _ if let Some(file) = self.said(&["src", ""]).filter(|file| is_picture(file.as_ref())) => {
                Some(format!("![{}](<{file}>)", self.said(&["alt", "caption", "title"]).unwrap_or_default()))
            }
            "youtube" => Some(format!("<https://youtu.be/{}>", self.said(&["id", ""])?)),
            "vimeo" => Some(format!("<https://vimeo.com/{}>", self.said(&["id", ""])?)),
            "x" | "tweet" | "twitter" => {
                Some(format!("<https://x.com/{}/status/{}>", self.said(&["user"])?, self.said(&["id"])?))
            }
            "gist" => Some(format!("<https://gist.github.com/{}>", arguments(self.arguments).get(1)?.1)),
            "kbd" if let Some(key) = self.said(&[""]) => Some(format!("<kbd>{key}</kbd>")),
            _ if self.is_item() => Some(format!("- `{}`", self.said(&["name"])?)),
            _ if self.said(&["image"]).is_some() => None,
            _ => self.said(&["text", "link", "href"]).map(|_| self.words()).filter(|words| !words.is_empty()),
        }
    }

    /// Hugo's `figure` as Markdown: an image, optionally linked, above its title, caption and attribution.
    fn figure(&self) -> Option<String> {
        let argument = |key: &str| self.said(&[key]).filter(|value| !value.is_empty());
        let linked =
            |text: &str, url: Option<&str>| url.map_or(text.to_owned(), |url| format!("[{text}](<{url}>)"));
        let mut alternative = self.said(&["alt", "caption", "title"]).unwrap_or_default().to_owned();
        if alternative.matches('[').count() != alternative.matches(']').count() {
            alternative = alternative.replace('[', "&#91;").replace(']', "&#93;");
        }
        let mut image = format!("![{alternative}](<{}>)", self.said(&["src", "link", ""])?);
        let sizes = ["width", "height"].into_iter().filter_map(|key| {
            argument(key)
                .filter(|size| !size.contains(['"', '{', '}']))
                .map(|size| format!(" {key}=\"{size}\""))
        });
        let sizes: String = sizes.collect();
        if !sizes.is_empty() {
            image += &format!("{{{sizes} }}");
        }
        let anchor = argument("id").map(|id| format!("<span id=\"{}\"></span>", id.replace('"', "&quot;")));
        let image = anchor.unwrap_or_default() + &linked(&image, argument("src").and(argument("link")));
        let attribution = argument("attr").map(|text| linked(text, argument("attrlink")));
        let lines = [Some(image.as_str()), argument("title"), argument("caption"), attribution.as_deref()];
        Some(lines.into_iter().flatten().collect::<Vec<_>>().join("<br>"))
    }

    /// A link or a formula that `text` begins with and ends on the same line: its bytes, and the same as Markdown.
    pub(super) fn pair(&self, text: &str) -> Option<(usize, String)> {
        let rest = &text[self.written.len()..];
        let line = rest[..rest.floor_char_boundary(LONGEST)].lines().next()?;
        let (inside, behind) = line.split_at(line.find("{{")?);
        let last = Shortcode::at(behind)
            .filter(|last| last.name.is_empty() || last.name.strip_prefix('/') == Some(self.name))?;
        let meant = match self.name {
            _ if inside.trim().is_empty() || !self.words().is_empty() => return None,
            "highlight" => format!("`` {} ``", inside.trim()),
            "kbd" => format!("<kbd>{inside}</kbd>"),
            "katex" | "math" => format!("${}$", inside.trim()),
            _ => format!("[{inside}](<{}>)", self.said(&["href", "link", "relref"])?),
        };
        Some((self.written.len() + inside.len() + last.written.len(), meant))
    }

    /// The term that it explains or links to, by the name of its argument.
    pub(super) fn subject(&self) -> Option<&'a str> {
        self.said(&["term", "term_id", "label", "name"])
    }

    /// The text in its arguments, as Markdown; may be empty.
    pub(super) fn words(&self) -> String {
        let bare = || {
            self.said(&[""])
                .filter(|said| matches!(self.name, "badge" | "term") || said.matches(' ').count() > 1)
        };
        let Some(title) = self.said(&["text", "title", "content"]).or_else(bare) else {
            return String::new();
        };
        let title = self
            .said(&["link", "href", "url"])
            .map_or(title.to_owned(), |link| format!("[{title}](<{link}>)"));
        match self.said(&["subtitle", "description"]) {
            Some(more) => format!("{title}: {more}"),
            None => title,
        }
    }
}

/// Where the first shortcode begins that ends one of this name.
pub(super) fn end(text: &str, name: &str) -> Option<usize> {
    ends(&text[..text.floor_char_boundary(LONGEST)], name).next()
}

/// Where each shortcode begins that ends one of this name, however far away.
pub(super) fn ends(text: &str, name: &str) -> impl Iterator<Item = usize> {
    text.match_indices('/').filter_map(move |(at, _)| {
        let behind = text[at + 1..].trim_start_matches(' ').strip_prefix(name)?;
        let before = text[..at].trim_end().strip_suffix(['<', '%'])?.strip_suffix("{{")?;
        behind.starts_with([' ', '>', '%']).then_some(before.len())
    })
}

/// `{{</* x */>}}` → `{{< x >}}`: how authors show a shortcode without calling it.
pub(super) fn unescaped(text: &str) -> String {
    text.replace("{{</*", "{{<").replace("*/>}}", ">}}").replace("{{%/*", "{{%").replace("*/%}}", "%}}")
}
