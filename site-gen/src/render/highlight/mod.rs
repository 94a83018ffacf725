//! Converts source code to HTML with a class for each kind of token and no inline styles. The result depends only on
//! the label, the text and the site's own grammars.
//!
//! Shell and YAML make up most of the code in technical courses, so they have dedicated lexers. All other languages use
//! syntect's grammars, which are many times slower.

mod budget;
mod lines;
mod scanner;
mod session;
mod shell;
#[cfg(test)]
mod shell_and_yaml_tests;
mod writer;
mod yaml;

use std::collections::BTreeMap;
use std::sync::{LazyLock, Mutex, PoisonError};

use foldhash::HashMap;
use syntect::parsing::{Scope, SyntaxReference, SyntaxSet};

use self::budget::Condensed;
pub(crate) use self::budget::MAX_LINE;
pub(super) use self::lines::clear_line_caches;
use self::scanner::Scanner;
use self::writer::{Highlighted, Writer};
use crate::base::diagnostic::nearest;
use crate::site::config::syntaxes::Syntaxes;

static SYNTAXES: LazyLock<SyntaxSet> = LazyLock::new(two_face::syntax::extra_newlines);

/// The code block labels that are not highlighted, because they denote plain text or content that is rendered another
/// way.
const PLAIN: &[&str] = &[
    "",
    "text",
    "txt",
    "plain",
    "plaintext",
    "ascii",
    "output",
    "none",
    "nohighlight",
    "console-output",
    "mermaid",
    "log",
    "logs",
    "tree",
];

/// Common labels for languages that the grammars list under another name.
const ALIASES: &[(&str, &str)] = &[
    ("shell", "bash"),
    ("console", "bash"),
    ("shell-session", "bash"),
    ("shellsession", "bash"),
    ("sh-session", "bash"),
    ("bash-session", "bash"),
    ("terminal", "bash"),
    ("doscon", "bat"),
    ("ps1con", "ps1"),
    ("python-repl", "py"),
    ("npm", "bash"),
    ("zsh", "bash"),
    ("hcl", "tf"),
    ("terraform", "tf"),
    ("pycon", "py"),
    ("tpl", "html"),
    ("golang", "go"),
    ("docker", "Dockerfile"),
    ("jsonc", "json"),
    ("json5", "json"),
    ("proto", "proto"),
    ("protobuf", "proto"),
    ("yml", "yaml"),
    ("helm", "yaml"),
    ("conf", "ini"),
    ("properties", "properties"),
    ("gotemplate", "html"),
    ("go-html-template", "html"),
    ("node", "js"),
    ("pwsh", "ps1"),
    ("powershell", "ps1"),
    ("pwsh-session", "ps1"),
    ("requirements", "requirements.txt"),
    ("emacs-lisp", "lisp"),
    ("elisp", "lisp"),
    ("vue-html", "html"),
    ("mysql", "sql"),
    ("postgresql", "sql"),
    ("astro", "html"),
    ("mdx", "md"),
    ("markdoc", "md"),
];

/// More names that GitHub, Pygments and highlight.js give to a language, after a label that the grammars know.
const OTHER_NAMES: &[(&str, &str)] = &[
    ("adoc", "asciidoctor"),
    ("as", "actionscript3 as3"),
    ("asm", "assembly x86 x86asm x86-64 x86_64 masm"),
    ("asp", "aspx aspx-vb"),
    ("awk", "gawk mawk nawk"),
    ("bash", "shell-script shellscript ksh dash bats envrc"),
    ("bat", "batch batchfile dos dosbatch winbatch"),
    ("clj", "clojurescript"),
    ("coffee", "coffee-script"),
    ("cpp", "cplusplus cuda cu arduino ino"),
    ("crontab", "cron"),
    ("cs", "csharp c-sharp cake"),
    ("css", "postcss pcss"),
    ("d", "dlang"),
    ("diff", "udiff git-diff"),
    ("Dockerfile", "containerfile"),
    ("dot", "graphviz"),
    ("f90", "fortran fortran-free-form"),
    ("fsx", "fsharp f-sharp"),
    ("gd", "gdscript"),
    ("gitconfig", "git-config gitmodules"),
    ("gitignore", "ignore git-ignore dockerignore"),
    ("go.mod", "go-mod go-module"),
    ("groff", "roff nroff"),
    ("htaccess", "apache apacheconf aconf"),
    ("html", "handlebars hbs mustache liquid razor cshtml ejs"),
    ("html.eex", "eex heex"),
    ("ini", "dosini editorconfig systemd"),
    ("j2", "django htmldjango nunjucks njk"),
    ("json", "jsonl ndjson geojson jsonld json-with-comments"),
    ("lean", "lean4"),
    ("lisp", "common-lisp commonlisp scheme emacs"),
    ("Makefile", "bsdmake mf"),
    ("matlab", "octave"),
    ("md", "gfm pandoc rmd"),
    ("nginx", "nginxconf"),
    ("Objective-C", "objc obj-c objectivec"),
    ("Objective-C++", "objc++ obj-c++ objectivec++ objcpp objective-cpp"),
    ("pas", "delphi objectpascal"),
    ("properties", "java-properties"),
    ("proto", "proto3 protocol-buffers"),
    ("ps1", "posh"),
    ("py", "python3 python2 py2 ipython ipython3 cython starlark bazel bzl"),
    ("R", "rscript splus"),
    ("rb", "jruby"),
    ("re", "regex regexp"),
    ("robot", "robotframework"),
    ("ARM Assembly", "arm armasm"),
    ("sls", "salt saltstack"),
    ("sml", "standard-ml"),
    ("sql", "postgres pgsql psql plpgsql plsql tsql t-sql mssql sqlite sqlite3 mariadb cql"),
    ("ssh_config", "ssh-config sshconfig"),
    ("tf", "opentofu"),
    ("tsx", "typescript-react"),
    ("vim", "vimscript vim-script nvim"),
    ("xml", "xsl wsdl plist atom csproj"),
];

/// Returns each alias with the label that it stands for.
fn aliases() -> impl Iterator<Item = (&'static str, &'static str)> {
    let others = OTHER_NAMES.iter().flat_map(|(label, names)| names.split(' ').map(|name| (name, *label)));
    ALIASES.iter().copied().chain(others)
}

/// The grammar scope prefixes, each with the CSS class that highlights it. The first matching prefix is used.
const CLASSES: &[(&str, char)] = &[
    ("comment", 'c'),
    ("punctuation.definition.comment", 'c'),
    ("punctuation.definition.string", 's'),
    ("constant.character", 'x'),
    ("string", 's'),
    ("constant.numeric", 'n'),
    ("constant", 'x'),
    ("keyword.operator", 'o'),
    ("punctuation.separator.continuation", 'o'),
    ("keyword", 'k'),
    ("storage", 'k'),
    ("entity.name.function", 'f'),
    ("support.function", 'f'),
    ("variable.function", 'f'),
    ("entity.name.tag", 'a'),
    ("entity.other.attribute-name", 'a'),
    ("entity.name", 't'),
    ("entity.other.inherited-class", 't'),
    ("support.type", 't'),
    ("support.class", 't'),
    ("support", 'f'),
    ("punctuation.definition.variable", 'v'),
    ("punctuation.section.expansion", 'v'),
    ("variable", 'v'),
    ("markup.heading", 'k'),
    ("markup.inserted", 's'),
    ("markup.deleted", 'k'),
    ("markup.raw", 's'),
    ("punctuation", 'p'),
];

static SCOPES: LazyLock<Vec<(Scope, char)>> = LazyLock::new(|| {
    CLASSES.iter().filter_map(|(prefix, class)| Some((Scope::new(prefix).ok()?, *class))).collect()
});

/// Whether a label names a known language or plain text.
#[must_use]
pub(crate) fn knows(label: &str) -> bool {
    is_plain(label) || language(label).is_some()
}

/// The known label that is most similar to an unknown label.
#[must_use]
pub(crate) fn nearest_label(label: &str) -> Option<String> {
    let names = SYNTAXES.syntaxes().iter().map(|syntax| syntax.name.as_str());
    nearest(label, names.chain(aliases().map(|(alias, _)| -> &str { alias }))).map(str::to_lowercase)
}

/// The byte offset of the first line that exceeds `MAX_LINE`.
fn first_long_line(code: &str) -> Option<usize> {
    let mut start = 0;
    while code.len() - start > MAX_LINE {
        // Skip ahead past every line that ends within the next `MAX_LINE` bytes.
        let window = &code.as_bytes()[start..start + MAX_LINE];
        if let Some(end) = memchr::memrchr(b'\n', window) {
            start += end + 1;
            continue;
        }
        let line = code[start..].split_inclusive('\n').next()?;
        if Condensed::new(line).is_none() {
            return Some(start);
        }
        start += line.len();
    }
    None
}

/// The byte offset of the first line that is too long to highlight, if `label` names a language that uses a grammar.
pub(crate) fn first_skipped_line(label: &str, code: &str, own: &Syntaxes) -> Option<usize> {
    first_long_line(code).filter(|_| {
        own_syntax(label, own).is_some()
            || !is_plain(label) && matches!(language(label), Some(Language::Grammar(_)))
    })
}

/// Returns the code as escaped HTML, with tokens in spans such as `<span class="k">`. Adjacent tokens of the same class
/// share a span.
#[must_use]
pub(crate) fn highlight(label: &str, code: &str) -> String {
    highlight_built_in(label, code).html
}

fn highlight_built_in(label: &str, code: &str) -> Highlighted {
    let Some(language) = language(label).filter(|_| !is_plain(label)) else {
        return Highlighted::plain(code);
    };
    let mut writer = Writer::new(code);
    match language {
        Language::Shell => shell::lex(Scanner::new(code, &mut writer)),
        Language::Yaml => yaml::lex(Scanner::new(code, &mut writer)),
        Language::Grammar(syntax) => {
            lines::read(for_fragment(syntax, code), code, |text, class| writer.write(text, class))
        }
    }
    writer.finish()
}

/// Replaces the grammar of PHP files, which reads everything before `<?php` as HTML, if the code has no such tag.
fn for_fragment(syntax: &'static SyntaxReference, code: &str) -> &'static SyntaxReference {
    if syntax.name != "PHP"
        || code.trim_start().starts_with('<')
        || code.contains("<?php")
        || code.contains("<?=")
    {
        return syntax;
    }
    SYNTAXES.find_syntax_by_name("PHP Source").unwrap_or(syntax)
}

/// Returns the site's own grammar for a label, which may also be an alias or a file name.
pub(crate) fn own_syntax<'a>(label: &str, own: &'a Syntaxes) -> Option<(&'a SyntaxReference, &'a SyntaxSet)> {
    if own.key.is_empty() {
        return None;
    }
    own.find(label)
        .or_else(|| own.find(aliases().find(|(alias, _)| alias.eq_ignore_ascii_case(label))?.1))
        .or_else(|| own.find(label.rsplit_once('.')?.1))
}

/// Like [`highlight`], but prefers the site's own grammars.
fn highlight_with(label: &str, code: &str, own: &Syntaxes) -> Highlighted {
    let Some((syntax, set)) = own_syntax(label, own) else { return highlight_built_in(label, code) };
    let mut writer = Writer::new(code);
    lines::read_uncached(syntax, set, code, |text, class| writer.write(text, class));
    writer.finish()
}

/// Returns the text to copy from a block with lines that are marked as removed, or `None` if it has no such lines.
fn without_removed_lines(
    label: &str,
    code: &str,
    marks: &BTreeMap<usize, String>,
    own: &Syntaxes,
) -> Option<String> {
    let is_removed = |number: &usize| marks.get(number).is_some_and(|element| element == "del");
    marks.keys().any(is_removed).then(|| {
        let kept = code.lines().zip(1..).filter(|(_, number)| !is_removed(number));
        let kept = Vec::from_iter(kept.map(|(line, _)| line)).join("\n");
        session::highlight(label, &kept, own).map_or(kept, |transcript| transcript.commands)
    })
}

/// A rendered code block.
pub(super) struct Block {
    pub(super) html: String,
    /// The text to copy, if that is not the whole block.
    pub(super) copied: Option<String>,
    /// Whether it has line numbers or prompts, whose styles are in `code.css`.
    pub(super) needs_sheet: bool,
}

/// Renders a code block.
///
/// `marks` has the elements that wrap its marked lines, by 1-based position, and
/// `first_number` is the number shown beside its first line, if lines are numbered.
pub(super) fn block(
    label: &str,
    code: &str,
    marks: &BTreeMap<usize, String>,
    first_number: Option<u32>,
    own: &Syntaxes,
) -> Block {
    let transcript = session::highlight(label, code, own);
    let copied = without_removed_lines(label, code, marks, own)
        .or_else(|| Some(transcript.as_ref()?.commands.clone()));
    let (highlighted, has_prompts) = match transcript.filter(|_| own.find(label).is_none()) {
        Some(transcript) => (Highlighted::from_lines(transcript.html), transcript.has_prompts),
        None => (highlight_with(label, code, own), false),
    };
    if marks.is_empty() && first_number.is_none() {
        return Block { html: highlighted.html, copied, needs_sheet: has_prompts };
    }

    let lines = highlighted.lines();
    let needs_sheet = has_prompts || first_number.is_some() && !lines.is_empty();
    let first = first_number.map(|first| first as usize);
    let width = (first.unwrap_or(0) + lines.len()).saturating_sub(1).to_string().len();
    let lines = lines.into_iter().enumerate().map(|(index, line)| {
        // The style sheet draws the number, so that it is never selected, copied or found.
        let number = first.map_or_default(|first| {
            format!("<span data-line=\"{:>width$}\" aria-hidden=\"true\"></span>", first + index)
        });
        match marks.get(&(index + 1)) {
            Some(element) => format!("<{element} class=\"line\">{number}{line}</{element}>\n"),
            None => format!("{number}{line}\n"),
        }
    });
    Block { html: lines.collect(), copied, needs_sheet }
}

pub(super) fn is_plain(label: &str) -> bool {
    PLAIN.iter().any(|plain| plain.eq_ignore_ascii_case(label))
}

/// The highlighter for a language: a built-in lexer or a grammar.
enum Language {
    Shell,
    Yaml,
    Grammar(&'static SyntaxReference),
}

fn language(label: &str) -> Option<Language> {
    // The grammars list all names and file extensions of shell and YAML, so they also select the built-in lexers.
    syntax(label).map(|syntax| match syntax.name.as_str() {
        "Bourne Again Shell (bash)" => Language::Shell,
        "YAML" => Language::Yaml,
        _ => Language::Grammar(syntax),
    })
}

fn syntax(label: &str) -> Option<&'static SyntaxReference> {
    // Pygments and VitePress label templates as `html+jinja` or `js-vue`, so remove the suffix to get the underlying
    // language.
    let label = label.strip_suffix("+jinja").or(label.strip_suffix("-vue")).unwrap_or(label);
    // Cache lookups, because the library scans all its languages each time.
    static KNOWN: Mutex<Option<HashMap<String, Option<&'static SyntaxReference>>>> = Mutex::new(None);
    let mut known = KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
    let known = known.get_or_insert_default();
    if let Some(found) = known.get(label) {
        return *found;
    }
    let found = find_syntax(label);
    known.insert(label.to_owned(), found);
    found
}

fn find_syntax(label: &str) -> Option<&'static SyntaxReference> {
    let lower = label.to_lowercase();
    let name = aliases().find(|(alias, _)| *alias == lower).map_or(lower.as_str(), |(_, name)| name);
    // A file name such as `pyproject.toml` also identifies a language.
    let by_extension = || SYNTAXES.find_syntax_by_extension(name.rsplit_once('.')?.1);
    SYNTAXES.find_syntax_by_token(name).or_else(by_extension)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tokens_get_short_classes_and_neighbours_share_a_span() {
        let html = highlight("rust", "// one\nlet x = \"a<b\"; // two\n");
        assert!(html.starts_with("<span class=\"c\">// one</span>\n<span class=\"k\">let</span> "), "{html}");
        assert!(html.contains("<span class=\"s\">\"a&lt;b\"</span>"), "{html}");
    }

    #[test]
    fn the_first_long_line_is_found_after_any_number_of_short_ones() {
        let line = |length: usize| "a+".repeat(length)[..length].to_owned();
        for count in [0, 1, 99, 100, 101, 1_000] {
            let before = "a + b\n".repeat(count) + &line(MAX_LINE) + "\n";
            assert_eq!(first_long_line(&before), None);
            assert_eq!(first_long_line(&(before.clone() + &line(MAX_LINE + 1))), Some(before.len()));
        }
    }

    #[test]
    fn a_line_is_plain_only_if_it_is_too_long_without_its_runs() {
        assert!(highlight("js", &format!("atob('{}');\n", "QUJD".repeat(10_000))).contains("<span"));
        let line = "f(1, 2); ".repeat(100);
        assert!(first_long_line(&line).is_some());
        assert_eq!(highlight("js", &line), line);
        assert_eq!(first_long_line(&"let x = 1;\n".repeat(100_000)), None);
    }

    #[test]
    fn highlighting_changes_no_text() {
        let code = "if [ \"$x\" = 'y' ]; then\n\techo \"$(date) & <z>\"  \nfi";
        let html = highlight("bash", code);
        let mut text = String::new();
        let mut in_tag = false;
        for character in html.chars() {
            match character {
                '<' => in_tag = true,
                '>' if in_tag => in_tag = false,
                _ if in_tag => {}
                other => text.push(other),
            }
        }
        let text =
            text.replace("&lt;", "<").replace("&gt;", ">").replace("&quot;", "\"").replace("&amp;", "&");
        assert_eq!(text, code);
    }

    #[test]
    fn every_alias_has_a_grammar() {
        let unknown = Vec::from_iter(aliases().filter(|(alias, _)| language(alias).is_none()));
        assert_eq!(unknown, []);
    }

    #[test]
    fn aliases_are_recognized_and_unknown_labels_are_not() {
        for label in ["", "text", "shell", "yaml", "YAML", "hcl", "golang", "toml", "typescript", "mermaid"] {
            assert!(knows(label), "{label}");
        }
        assert!(!knows("promql"));
        assert_eq!(highlight("promql", "a < b"), "a &lt; b");
        assert_eq!(nearest_label("pythn").as_deref(), Some("python"));
    }
}
