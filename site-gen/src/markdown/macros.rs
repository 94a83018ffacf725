//! TeX's macros: those that a page or its site defines, and those of MathJax and KaTeX that the converter lacks.
//!
//! The converter has macros of its own, but no `\newcommand`, and none that stands for a row of a table.

use foldhash::HashMap;

/// The most bytes that macros may add to the formulas of a page, and to one of them.
const PAGE_MAX: usize = 1 << 19;
const FORMULA_MAX: usize = 20_000;
/// The most letters of a command's name.
const NAME_MAX: usize = 40;

const BUILT_IN: &str = r"
\def\boxed#1{\begin{array}{|c|}\hline\displaystyle #1\\\hline\end{array}}
\def\substack#1{\begin{subarray}{c}#1\end{subarray}}
\def\cr{\\} \def\mbox{\text} \def\class#1#2{{#2}} \def\require#1{}
\def\textnormal{\textrm} \def\smash#1{{#1}}
\def\TeX{\text{TeX}} \def\LaTeX{\text{LaTeX}} \def\KaTeX{\text{KaTeX}}";

/// What is defined so far on a page.
#[derive(Debug)]
pub(super) struct Macros {
    /// By name, with its backslash: how many arguments each takes, and what it stands for.
    defined: HashMap<String, (usize, String)>,
    /// How many bytes they may still add.
    left: usize,
}

impl Macros {
    /// With the definitions of a site: in TeX, or a line `\name:meaning` each, as mdbook-katex has them.
    pub(super) fn new(definitions: &str) -> Self {
        let mut macros = Self { defined: HashMap::default(), left: PAGE_MAX };
        macros.expanded(BUILT_IN);
        macros.expanded(definitions);
        let lines = definitions.lines().filter_map(|line| line.split_once(':'));
        for (name, meaning) in lines.filter(|(name, _)| name.starts_with('\\')) {
            let count = (1..=9).rfind(|number| meaning.contains(&format!("#{number}")));
            macros.defined.insert(name.to_owned(), (count.unwrap_or(0), meaning.to_owned()));
        }
        macros
    }

    /// A formula without its definitions, which hold from here on, and without macros. None where they have no end.
    pub(super) fn expanded(&mut self, tex: &str) -> Option<String> {
        let (mut input, mut plain) = (Input(tex.chars().rev().collect()), String::new());
        let least = self.left.saturating_sub(FORMULA_MAX);
        let (mut labels, has_rows) = (String::new(), tex.contains(r"\begin"));
        while let Some(token) = input.token().or_else(|| input.go_on_with(&std::mem::take(&mut labels))) {
            // A label without brackets stands behind the formula, or behind the row that it ends.
            if token == r"\tag" && input.0.pop_if(|next| *next == '*').is_some() {
                let label = format!("\n\\qquad\\text{{{}}}", input.argument());
                match has_rows && !plain.trim().is_empty() {
                    true => input.0.extend(label.chars().rev()),
                    false => labels += &label,
                }
                continue;
            }
            let Some(meaning) = self.meaning(&token, &mut input) else {
                append(&mut plain, &self.command(token, &mut input));
                continue;
            };
            self.left = self.left.saturating_sub(meaning.len() + 1);
            if self.left <= least {
                return None;
            }
            input.0.extend(meaning.chars().rev());
        }
        Some(
            with_switches_grouped(&plain)
                .replace("{eqnarray", "{align")
                .replace("{flalign", "{align")
                .replace("{smallmatrix}", "{matrix}"),
        )
    }

    /// What has to be read in the place of a token and its arguments; none where it stands for itself.
    fn meaning(&self, token: &str, input: &mut Input) -> Option<String> {
        let (count, meaning) = self.defined.get(token)?;
        let arguments: Vec<_> = (0..*count).map(|_| input.argument()).collect();
        let mut parts = meaning.split('#');
        let mut filled = parts.next()?.to_owned();
        while let Some(part) = parts.next().filter(|_| filled.len() < FORMULA_MAX) {
            let argument =
                part.get(..1).and_then(|digit| arguments.get(digit.parse::<usize>().ok()?.checked_sub(1)?));
            append(&mut filled, argument.map_or("#", String::as_str));
            append(&mut filled, &part[usize::from(argument.is_some())..]);
        }
        // A blank means nothing in a formula.
        Some(filled + " ")
    }

    /// What the converter gets for a token that is no macro.
    fn command(&mut self, token: String, input: &mut Input) -> String {
        match token.as_str() {
            r"\newcommand"
            | r"\renewcommand"
            | r"\providecommand"
            | r"\def"
            | r"\gdef"
            | r"\DeclareMathOperator" => {
                let star = if input.0.pop_if(|next| *next == '*').is_some() { "*" } else { "" };
                let name = input.argument();
                // `[2]`, or `#1#2`.
                let count = input.up_to('{').chars().rev().find_map(|digit| digit.to_digit(10)).unwrap_or(0);
                let meaning = input.argument();
                let meaning = if token.ends_with("Operator") {
                    format!(r"\operatorname{star}{{{meaning}}}")
                } else {
                    meaning
                };
                self.defined.insert(name, (count as usize, meaning));
                return String::new();
            }
            // The room below a row, which would be taken for the start of the next.
            r"\\" if input.has_length() => drop((input.up_to(']'), input.token())),
            r"\hline" if input.ahead().trim_start().starts_with(r"\hline") => return String::new(),
            "%" => return token + &input.up_to('\n'),
            "\\\n" => return r"\ ".to_owned(),
            r"\text" | r"\textrm" | r"\textbf" | r"\textit" | r"\texttt" => return text(&token, input),
            _ => {}
        }
        token
    }
}

/// With braces around what `\displaystyle` and its like hold for: the converter lets them swallow the end of a table's row.
fn with_switches_grouped(tex: &str) -> String {
    let (mut input, mut grouped) = (Input(tex.chars().rev().collect()), String::new());
    // For each group that is open, whether it was put in here.
    let mut open = Vec::new();
    while let Some(token) = input.token() {
        let is_end = matches!(&*token, "}" | r"\end" | r"\right");
        while open.pop_if(|is_ours| *is_ours && (is_end || matches!(&*token, "&" | r"\\"))).is_some() {
            grouped.push('}');
        }
        match &*token {
            r"\displaystyle" | r"\textstyle" | r"\scriptstyle" | r"\color" if !open.is_empty() => {
                grouped.push('{');
                open.push(true);
            }
            "{" | r"\begin" | r"\left" => open.push(false),
            _ if is_end => drop(open.pop()),
            _ => {}
        }
        grouped += &token;
    }
    grouped
}

/// Adds TeX, so that its letters don't join the name of a command before them.
fn append(tex: &mut String, more: &str) {
    let name = tex.bytes().rev().take(NAME_MAX).take_while(u8::is_ascii_alphabetic).count();
    if name > 0
        && tex[..tex.len() - name].ends_with('\\')
        && more.starts_with(|first: char| first.is_ascii_alphabetic())
    {
        tex.push(' ');
    }
    tex.push_str(more);
}

/// Text up to the first formula in it, which is read next.
fn text(command: &str, input: &mut Input) -> String {
    let all = input.argument();
    let words = match all.splitn(3, '$').collect::<Vec<_>>()[..] {
        [words, formula, rest] if !words.ends_with('\\') => {
            input.0.extend(format!("{{{formula}}}{command}{{{rest}}}}}").chars().rev());
            format!("{{{command}{{{words}}}")
        }
        _ => format!("{command}{{{all}}}"),
    };
    words.replace(r"\_", "_").replace('_', r"\_")
}

/// What is still to be read, the next character last.
struct Input(Vec<char>);

impl Input {
    /// A command or a character.
    fn token(&mut self) -> Option<String> {
        let mut token = String::from(self.0.pop()?);
        if token == "\\" {
            token.extend(self.0.pop());
            let is_word = token.ends_with(|last: char| last.is_ascii_alphabetic());
            token.extend(std::iter::from_fn(|| self.0.pop_if(|next| is_word && next.is_ascii_alphabetic())));
        }
        Some(token)
    }

    /// The first token of some more TeX, whose rest is read next.
    fn go_on_with(&mut self, tex: &str) -> Option<String> {
        self.0.extend(tex.chars().rev());
        self.token()
    }

    /// A token, or what stands in a pair of braces.
    fn argument(&mut self) -> String {
        while self.0.pop_if(|next| next.is_whitespace()).is_some() {}
        if self.0.pop_if(|next| *next == '{').is_none() {
            return self.token().unwrap_or_default();
        }
        let mut depth = 1;
        let is_inside = |token: &String| {
            depth += i32::from(token == "{") - i32::from(token == "}");
            depth > 0
        };
        std::iter::from_fn(|| self.token()).take_while(is_inside).collect()
    }

    fn up_to(&mut self, end: char) -> String {
        std::iter::from_fn(|| self.0.pop_if(|next| *next != end)).collect()
    }

    /// The next few characters.
    fn ahead(&self) -> String {
        self.0.iter().rev().take(16).collect()
    }

    /// Whether something like `[1.5ex]` comes next.
    fn has_length(&self) -> bool {
        let ahead = self.ahead();
        let unit = ahead
            .strip_prefix('[')
            .unwrap_or_default()
            .trim_start_matches(|c: char| c.is_ascii_digit() || "-. ".contains(c));
        ["pt]", "ex]", "em]", "mm]", "cm]", "px]"].iter().any(|known| unit.starts_with(known))
    }
}
