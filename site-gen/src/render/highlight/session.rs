//! Terminal transcripts: tells prompts, commands and output apart, so that only commands are highlighted and copied.

use super::highlight_with;
use crate::base::web::html::escaped_text as escaped;
use crate::site::config::syntaxes::Syntaxes;

/// The labels of transcripts.
const SESSIONS: [&str; 11] = [
    "bash-session",
    "console",
    "doscon",
    "powershell-session",
    "ps1con",
    "pwsh-session",
    "pycon",
    "python-repl",
    "sh-session",
    "shell-session",
    "shellsession",
];

/// The labels of scripts, which authors also give to transcripts. Such a block must start with a prompt.
const SCRIPTS: [&str; 7] = ["bash", "powershell", "pwsh", "sh", "shell", "terminal", "zsh"];

/// The labels of Python code, which is a transcript if it starts with `>>>`.
const PYTHON: [&str; 8] = ["ipython", "ipython3", "py", "py2", "py3", "python", "python2", "python3"];

/// Commands that commonly follow the prompt `#`. They tell it from the start of a comment.
const ROOT_COMMANDS: &str = "apk apt apt-get cat cd chmod chown cp curl dnf docker echo export ip iptables journalctl \
    kubectl ln ls mkdir modprobe mount mv pacman pkg rm rpm service sysctl systemctl tar useradd yum zypper";

const MAX_PROMPT_BYTES: usize = 100;
const MAX_COMMAND_LINES: usize = 500;

/// The start of a line on which a command is typed.
#[derive(Clone, Copy)]
struct Prompt {
    length: usize,
    /// The label of the command's language.
    language: &'static str,
}

pub(super) struct Transcript {
    /// Every element ends on the line on which it starts.
    pub(super) html: String,
    pub(super) commands: String,
    /// Whether the prompts are marked up. Those of a block without a label are not.
    pub(super) has_prompts: bool,
}

/// Returns `None` if the block is not a transcript.
pub(super) fn highlight(label: &str, code: &str, own: &Syntaxes) -> Option<Transcript> {
    if label.is_empty() {
        return Some(Transcript { commands: only_commands(code)?, html: escaped(code), has_prompts: false });
    }

    let is = |labels: &[&str]| labels.iter().any(|known| known.eq_ignore_ascii_case(label));
    let first =
        code.lines().find(|line| !line.trim().is_empty() && !line.starts_with('#')).unwrap_or_default();
    // In a script, a `#` after a space starts a comment.
    let is_certain = |prompt: Prompt| !prompt.language.is_empty() && !first[..prompt.length].contains(" #");
    let is_session = is(&SESSIONS)
        || is(&SCRIPTS) && prompt(first).is_some_and(is_certain)
        || is(&PYTHON) && first.trim_start().starts_with(">>>");
    let lines: Vec<&str> = is_session.then(|| code.lines().collect())?;

    // Output often starts with `#`, `%` or `>`, so these count as prompts only if there are no others.
    let mut sign = match lines.iter().any(|line| prompt(line).is_some()) {
        true => "",
        false => ambiguous_prompt(&lines)?,
    };

    let (mut html, mut commands, mut at) = (String::new(), String::new(), 0);
    // A `#` line is the author's comment at the start of the block, after a blank line or after another comment.
    let mut is_comment = true;
    while let Some(line) = lines.get(at) {
        let signed = (!sign.is_empty() && line.starts_with(sign))
            .then_some(Prompt { length: sign.len(), language: "bash" });
        let Some(prompt) = prompt(line).or(signed) else {
            is_comment = line.starts_with('#') && (is_comment || lines[at - 1].trim().is_empty());
            let class = if is_comment { "c" } else { "output" };
            html.push_str(&format!("<span class=\"{class}\">{}</span>\n", escaped(line)));
            at += 1;
            continue;
        };
        let words: Vec<_> = line[prompt.length..].split_whitespace().take(2).collect();
        if matches!(words[..], ["su", ..] | ["sudo", "su" | "-i" | "-s"]) {
            sign = "# ";
        }
        let command = command(&lines[at..], prompt);
        write_command(&command, prompt.language, own, &mut html);
        commands.extend(command.iter().flat_map(|(_, text)| [*text, "\n"]));
        (at, is_comment) = (at + command.len(), false);
    }
    Some(Transcript { html, commands: commands.trim_end().to_owned(), has_prompts: true })
}

/// Returns the commands of a block that has nothing but commands after `$ `, and comments. Without a label, any other
/// line may mean that the block is not a transcript.
fn only_commands(code: &str) -> Option<String> {
    let lines: Vec<&str> = code.lines().collect();
    let mut commands = Vec::new();
    let mut at = 0;

    while let Some(line) = lines.get(at) {
        let text = line.trim_start();
        if text.is_empty() || text.starts_with("# ") {
            at += 1;
            continue;
        }

        let typed = text.strip_prefix("$ ")?;
        let is_price = typed.trim_start().starts_with(|first: char| first.is_ascii_digit());
        if is_price {
            return None;
        }

        let command = command(&lines[at..], Prompt { length: line.len() - typed.len(), language: "bash" });
        at += command.len();
        commands.extend(command.into_iter().map(|(_, text)| text));
    }
    (!commands.is_empty()).then(|| commands.join("\n"))
}

fn write_command(lines: &[(&str, &str)], language: &str, own: &Syntaxes, html: &mut String) {
    let text: String = lines.iter().flat_map(|(_, text)| [text, "\n"]).collect();
    for ((prompt, _), line) in lines.iter().zip(highlight_with(language, &text, own).lines()) {
        if !prompt.is_empty() {
            html.push_str(&format!("<span class=\"prompt\">{}</span>", escaped(prompt)));
        }
        html.extend([line.as_str(), "\n"]);
    }
}

/// Recognizes a prompt that output is unlikely to start with, such as `$ `, `ana@db:~$ `, `PS C:\> ` or `>>> `.
fn prompt(line: &str) -> Option<Prompt> {
    // Virtual environments put their names before the prompt.
    let (mut rest, mut is_named) = (line, false);
    while let Some((name, after)) =
        environment(rest.trim_start()).filter(|_| line.len() - rest.len() < MAX_PROMPT_BYTES)
    {
        (rest, is_named) = (after, !name.contains(' '));
    }
    let rest = rest.trim_start();
    let prompt = match is_named && (rest.starts_with("% ") || rest.starts_with("# ")) {
        true => Prompt { length: "% ".len(), language: "bash" },
        false => plain_prompt(rest)?,
    };
    Some(Prompt { length: line.len() - rest.len() + prompt.length, ..prompt })
}

/// Splits a name such as `(venv)` from the text after it. Square brackets count only before `$`, because logs use them.
fn environment(text: &str) -> Option<(&str, &str)> {
    let is_name = |name: &str| name.starts_with(char::is_lowercase) && !name.contains([' ', '@']);
    let bracketed = || {
        text.strip_prefix('[')?
            .split_once(']')
            .filter(|(name, rest)| is_name(name) && rest.trim_start().starts_with('$'))
    };
    text.strip_prefix('(').and_then(|rest| rest.split_once(')')).or_else(bracketed)
}

/// Like [`prompt`], for a line without indentation or an environment's name.
fn plain_prompt(line: &str) -> Option<Prompt> {
    if let Some(command) = after_arrow_prompt(line) {
        return Some(Prompt { length: line.len() - command.len(), language: "bash" });
    }

    let head = &line[..line.floor_char_boundary(MAX_PROMPT_BYTES)];
    let (offset, symbol) = head.char_indices().find(|(offset, character)| {
        let after = &line[offset + character.len_utf8()..];
        let is_drive = *character == '>' && line.get(1..3) == Some(":\\");
        "$#%>❯➜λ".contains(*character) && (after.is_empty() || after.starts_with(' ') || is_drive)
    })?;
    let end = offset + symbol.len_utf8();

    let before = &line[..offset];
    let first_word = before.split(' ').next().unwrap_or_default();
    let is_host_or_path =
        (first_word.contains('@') || first_word.starts_with(['~', '/']) || first_word.contains(":~"))
            && before.split_whitespace().count() <= 2
            && !before.ends_with(|last: char| symbol == '%' && last.is_ascii_digit());
    let is_name = before.starts_with(|first: char| first.is_ascii_lowercase())
        && before.chars().all(|c| c.is_ascii_alphanumeric() || "-_.:=".contains(c));

    let language = match symbol {
        '$' | '❯' | '➜' | 'λ' if before.is_empty() => "bash",
        '$' | '#' | '%' | '❯' if is_host_or_path => "bash",
        '#' | '>' if is_name && before.ends_with('=') => "sql",
        '$' | '#' if is_name && !before.contains('=') => "bash",
        '>' if before == ">>" => "py",
        '>' if first_word == "PS" => "ps1",
        '>' if before.get(1..3) == Some(":\\") => "bat",
        '>' if is_name && before.len() > 2 && !before.ends_with('-') => "",
        _ => return None,
    };
    Some(Prompt { length: end + usize::from(line[end..].starts_with(' ')), language })
}

/// Returns the command after Oh My Zsh's default prompt, `➜  folder git:(branch) ✗ `.
fn after_arrow_prompt(line: &str) -> Option<&str> {
    let rest = line.strip_prefix("➜ ")?;
    let (folder, command) = rest.trim_start().split_once(' ').unwrap_or((rest.trim_start(), ""));
    if let Some((_, branch)) = rest.split_once(" git:(").filter(|(place, _)| !place.contains(['"', '\''])) {
        return Some(branch.split_once(')')?.1.trim_start_matches([' ', '✗', '✔']));
    }
    // Other themes put the command directly after the arrow and one space.
    (rest.starts_with(' ') || folder == "~").then_some(command.trim_start())
}

/// Returns the prompt that a transcript starts with, if it could also be the start of a comment or of output.
fn ambiguous_prompt(lines: &[&str]) -> Option<&'static str> {
    let first = lines.iter().find(|line| !line.trim().is_empty())?;
    let sign = ["# ", "% ", "> "].into_iter().find(|sign| first.starts_with(sign))?;
    let mut words = first[sign.len()..].split_whitespace();
    let name = words.next()?;
    let is_command = ROOT_COMMANDS.split_whitespace().any(|known| known == name)
        || name.starts_with(['.', '/'])
        || name.starts_with(char::is_lowercase) && words.any(|word| word.len() > 1 && word.starts_with('-'));
    (sign != "# " || is_command).then_some(sign)
}

/// Returns the prompt and text of each line of the command that starts `lines`.
fn command<'a>(lines: &[&'a str], first: Prompt) -> Vec<(&'a str, &'a str)> {
    let mut command = vec![lines[0].split_at(first.length)];
    let mut shell = Shell::default();
    let mut has_secondary = None;

    for line in lines[1..].iter().take(MAX_COMMAND_LINES) {
        let (_, last) = command[command.len() - 1];
        let prompts: &[&str] = if first.language == "py" { &["..."] } else { &[">>", ">", "->"] };
        let secondary = prompts.iter().find_map(|prompt| {
            let rest = line.trim_start().strip_prefix(prompt)?;
            rest.strip_prefix(' ').or(rest.is_empty().then_some(rest))
        });

        let continues = match first.language {
            "bash" => shell.read(last),
            "ps1" => last.ends_with(['`', '|']) || line.starts_with(">>"),
            "bat" => last.ends_with('^'),
            _ => secondary.is_some(),
        };
        if !continues {
            return command;
        }
        if shell.here_document.is_none() && prompt(line).is_some() {
            break;
        }

        // An indented `>` is a redirection. In a here-document, either all lines have a prompt or none has.
        let is_prompt = *has_secondary.get_or_insert(line.starts_with('>') || first.language != "bash");
        let text = secondary.filter(|_| is_prompt).unwrap_or(line);
        command.push(line.split_at(line.len() - text.len()));
    }

    // A quote or bracket that is never closed is probably part of a placeholder, so the lines after it are output.
    if first.language == "bash" && command.last().is_some_and(|(_, last)| shell.read(last)) {
        let joined = command.iter().take_while(|(_, text)| text.ends_with('\\')).count();
        command.truncate(joined + 1);
    }
    command
}

/// The constructs that are open after some lines of a shell command.
#[derive(Default)]
struct Shell {
    quote: Option<char>,
    /// The number of open brackets and compound commands.
    depth: usize,
    /// The delimiter of the open here-document.
    here_document: Option<String>,
}

impl Shell {
    /// Reads a line, and returns whether the command continues after it.
    fn read(&mut self, line: &str) -> bool {
        if let Some(delimiter) = &self.here_document {
            let is_end = line.trim() == delimiter;
            self.here_document.take_if(|_| is_end);
            return !is_end || self.depth > 0 || self.quote.is_some();
        }
        let code = self.unquoted(line);
        for statement in code.split([';', '|', '&']) {
            let mut words = statement.split_whitespace().skip_while(|word| matches!(*word, "do" | "then"));
            match words.next() {
                Some("for" | "while" | "until" | "if" | "case") => self.depth += 1,
                Some("done" | "fi" | "esac") => self.depth = self.depth.saturating_sub(1),
                _ => {}
            }
        }
        self.depth =
            (self.depth + code.matches(['(', '{']).count()).saturating_sub(code.matches([')', '}']).count());
        let code = code.trim_end();
        code.ends_with(['\\', '|']) || code.ends_with("&&") || self.is_open()
    }

    fn is_open(&self) -> bool {
        self.quote.is_some() || self.depth > 0 || self.here_document.is_some()
    }

    /// Returns a line without its quoted text, escaped characters and comment. Records open quotes and here-documents.
    fn unquoted(&mut self, line: &str) -> String {
        let mut code = String::new();
        let mut characters = line.char_indices();
        while let Some((at, character)) = characters.next() {
            match (self.quote, character) {
                (Some(quote), _) if quote == character => self.quote = None,
                (None | Some('"'), '\\') => code.push(if characters.next().is_some() { '_' } else { '\\' }),
                (Some(_), _) => {}
                (None, '\'' | '"') => {
                    self.quote = Some(character);
                    code.push('_');
                }
                (None, '#') if code.is_empty() || code.ends_with(' ') => break,
                (None, _) => {
                    if let Some(rest) = line[at..].strip_prefix("<<").filter(|_| !code.ends_with('<')) {
                        let word = rest.trim_start_matches(['-', ' ', '\'', '"', '\\']);
                        let word = word.split(|c: char| !c.is_alphanumeric() && !"_-".contains(c)).next();
                        let word =
                            word.filter(|word| word.starts_with(|c: char| c.is_alphabetic() || c == '_'));
                        self.here_document = word.map(str::to_owned).or(self.here_document.take());
                    }
                    code.push(character);
                }
            }
        }
        code
    }
}
