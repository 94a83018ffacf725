//! Git graphs. They always run from left to right, because the library's vertical layout overlaps branch names.

use std::collections::BTreeMap;
use std::f64::consts::FRAC_1_SQRT_2;

use rusty_mermaid_core::{PathSegment, Point, Primitive, Scene, Style, TextAnchor, Theme, Transform};
use rusty_mermaid_diagrams::gitgraph::ir::{CommitType, GitGraph, GitStatement};

use super::canvas::{self, Canvas};
use super::{Chart, Line, empty, plain};
use crate::render::mermaid::hues::{Strength, themed};
use crate::render::mermaid::{Fault, role, theme};

/// A commit ID wider than this many pixels would touch the next one, so it is slanted, away from the branch names.
const ID_WIDTH_MAX: f64 = 48.0;

pub(super) fn chart(body: &[Line<'_>], source: &str) -> Result<Chart, Fault> {
    let main = main_branch(source).unwrap_or("main").to_owned();
    let mut history = History {
        statements: vec![GitStatement::Checkout(main.clone())],
        heads: BTreeMap::from([(main.clone(), None)]),
        current: main,
        ..History::default()
    };
    let mut lines = body.iter();
    while let Some(line) = lines.next() {
        // The legacy `options { … } end` block only configures Mermaid's own layout.
        if line.text.split([' ', '\t', '{']).next() != Some("options") {
            history.read(*line)?;
        } else if !ends_options(line) && !lines.any(ends_options) {
            return Err(line.fault("this `options` block has no `end`"));
        }
    }
    if history.branches.is_empty() {
        return Err(empty());
    }
    let graph = GitGraph { statements: history.statements, ..GitGraph::new() };
    let theme = Theme { background: role("surface"), ..theme() };
    let scene = rusty_mermaid_diagrams::gitgraph::to_scene(&graph, &theme);
    let mut canvas = Canvas::default();
    draw_forks(&scene, &history.forks, &mut canvas);
    scene.elements().iter().for_each(|element| draw(element.primitive.clone(), &mut canvas));
    Ok(Chart { title: history.title, scene: canvas.finish(), description: history.description })
}

fn ends_options(line: &Line<'_>) -> bool {
    line.text.rsplit('}').next().is_some_and(|last| last.trim() == "end")
}

/// The value of `mainBranchName` in the diagram's front matter or `init` directive.
fn main_branch(source: &str) -> Option<&str> {
    let value = source.split_once("mainBranchName")?.1.trim_start_matches(['"', '\'', ':', ' ']);
    value.split(['"', '\'', ',', '}', '\n']).next().map(str::trim)
}

/// Adds one of the library's shapes in the theme's colors.
fn draw(mut shape: Primitive, canvas: &mut Canvas) {
    match &mut shape {
        Primitive::Text { position, content, anchor, style }
            if style.fill == Some(role("soft")) && canvas::width(content) > ID_WIDTH_MAX =>
        {
            let reach = canvas::width(content) * FRAC_1_SQRT_2;
            *anchor = TextAnchor::Start;
            position.y -= 7.0;
            canvas.include(Point::new(position.x + reach / 2.0, position.y + reach / 2.0), reach, reach);
            let transform = Transform::Rotate { degrees: 45.0, cx: position.x, cy: position.y };
            return canvas.push(Primitive::Group { transform, children: vec![shape] });
        }
        Primitive::Rect { style, .. } | Primitive::Circle { style, .. } | Primitive::Path { style, .. } => {
            style.fill = style.fill.map(|color| themed(color, Strength::Solid));
            style.stroke = style.stroke.map(|color| themed(color, Strength::Solid));
        }
        _ => {}
    }
    canvas.push(shape);
}

/// Draws the edges in [`History::forks`], in the style of the library's other edges between branches.
fn draw_forks(scene: &Scene, forks: &[(usize, usize)], canvas: &mut Canvas) {
    // Of the library's circles and rectangles, only commits have an outline two pixels wide.
    let commits = scene.elements().iter().filter_map(|element| match &element.primitive {
        Primitive::Circle { center, style, .. } => Some((*center, style)),
        Primitive::Rect { bbox, style, .. } => Some((Point::new(bbox.x, bbox.y), style)),
        _ => None,
    });
    let commits: Vec<_> = commits.filter(|(_, style)| style.stroke_width == Some(2.0)).collect();
    for &(parent, child) in forks {
        let (Some(&(from, _)), Some(&(to, mark))) = (commits.get(parent), commits.get(child)) else {
            continue;
        };
        let middle = f64::midpoint(from.x, to.x);
        let curve =
            PathSegment::CubicTo { cp1: Point::new(middle, from.y), cp2: Point::new(middle, to.y), to };
        let stroke = mark.fill.filter(|fill| *fill != role("surface")).or(mark.stroke);
        let style = Style {
            stroke,
            stroke_width: Some(2.0),
            stroke_dasharray: Some(vec![5.0, 3.0]),
            ..Style::default()
        };
        let segments = vec![PathSegment::MoveTo(from), curve];
        draw(Primitive::Path { segments, style, marker_start: None, marker_end: None }, canvas);
    }
}

/// The repository that the statements so far describe.
#[derive(Default)]
struct History {
    title: Option<String>,
    statements: Vec<GitStatement>,
    current: String,
    /// The index of each branch's latest commit.
    heads: BTreeMap<String, Option<usize>>,
    /// The branch of each commit.
    branches: Vec<String>,
    /// A parent and a child where a branch starts with a merge. The library draws only the merged parent.
    forks: Vec<(usize, usize)>,
    description: Vec<String>,
}

impl History {
    fn read(&mut self, line: Line<'_>) -> Result<(), Fault> {
        let (keyword, rest) = line.split();
        let (name, after_name) = value(rest);
        let is_known = self.heads.contains_key(name);
        match keyword {
            "title" => self.title = Some(plain(rest)),
            "branch" if is_known => return Err(line.fault(format!("the branch `{name}` already exists"))),
            "branch" if !name.is_empty() => {
                self.heads.insert(name.to_owned(), self.head());
                self.description.push(format!("branch {name} from {}", self.current));
                self.statements.push(GitStatement::Branch { name: name.to_owned(), order: None });
                name.clone_into(&mut self.current);
            }
            "checkout" | "switch" | "merge" if !is_known => {
                return Err(line.fault(format!("the branch `{name}` does not exist")));
            }
            "checkout" | "switch" => {
                self.statements.push(GitStatement::Checkout(name.to_owned()));
                name.clone_into(&mut self.current);
            }
            "merge" => {
                let Attributes { id, tag, commit_type } = attributes(line, after_name)?;
                let fork = self.head().filter(|head| self.branches[*head] != self.current);
                self.forks.extend(fork.map(|parent| (parent, self.branches.len())));
                self.commit(&format!("merge of {name}"), id.as_deref(), tag.as_deref());
                self.statements.push(GitStatement::Merge { branch: name.to_owned(), id, tag, commit_type });
            }
            "commit" | "cherry-pick" => {
                let Attributes { id, tag, commit_type } = attributes(line, rest)?;
                self.commit(keyword, id.as_deref(), tag.as_deref());
                let id = id.map(|id| if keyword == "commit" { id } else { format!("cherry-pick {id}") });
                self.statements.push(GitStatement::Commit { id, tag, commit_type });
            }
            _ => return Err(line.unsupported()),
        }
        Ok(())
    }

    fn head(&self) -> Option<usize> {
        *self.heads.get(&self.current)?
    }

    fn commit(&mut self, action: &str, id: Option<&str>, tag: Option<&str>) {
        let id = id.map_or(String::new(), |id| format!(" {id}"));
        let tag = tag.map_or(String::new(), |tag| format!(", tagged {tag}"));
        self.description.push(format!("{action}{id} on {}{tag}", self.current));
        self.heads.insert(self.current.clone(), Some(self.branches.len()));
        self.branches.push(self.current.clone());
    }
}

#[derive(Default)]
struct Attributes {
    id: Option<String>,
    tag: Option<String>,
    commit_type: CommitType,
}

/// Reads pairs such as `id: "a" type: HIGHLIGHT`. A bare string is a commit message.
fn attributes(line: Line<'_>, mut rest: &str) -> Result<Attributes, Fault> {
    let mut attributes = Attributes::default();
    while !rest.is_empty() {
        let (key, after_key) = if rest.starts_with('"') { Some(("msg", rest)) } else { rest.split_once(':') }
            .ok_or_else(|| line.unsupported())?;
        let (text, after_value) = value(after_key.trim_start());
        rest = after_value;
        match (key.trim(), text) {
            ("id", _) => attributes.id = Some(plain(text)),
            ("msg", _) => attributes.id = attributes.id.or_else(|| Some(plain(text))),
            ("tag", "") | ("parent", _) | ("type", "NORMAL") => {}
            ("tag", _) => {
                attributes.tag = Some(attributes.tag.map_or(String::new(), |tags| tags + ", ") + &plain(text))
            }
            ("type", "REVERSE") => attributes.commit_type = CommitType::Reverse,
            ("type", "HIGHLIGHT") => attributes.commit_type = CommitType::Highlight,
            _ => return Err(line.unsupported()),
        }
    }
    Ok(attributes)
}

/// The word or quoted string that `text` starts with, and the rest.
fn value(text: &str) -> (&str, &str) {
    let quoted = ['"', '\''].into_iter().find_map(|quote| text.strip_prefix(quote)?.split_once(quote));
    let (value, rest) = quoted.or_else(|| text.split_once(char::is_whitespace)).unwrap_or((text, ""));
    (value, rest.trim_start())
}
