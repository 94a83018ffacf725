//! The module list of an index page. A table that mainly lists sibling modules becomes a list of cards.

use foldhash::HashSet;
use pulldown_cmark::{Event, Tag, TagEnd};

use super::Sheet;
use crate::base::web::html::escaped;
use crate::markdown::Piece;
use crate::site::{Page, PageIndex, PageKind, Site, Target, module_number, relative_url};

/// A table's cells by row, starting with the header. Each cell is a slice of pieces.
struct Table<'a> {
    rows: Vec<Vec<&'a [Piece]>>,
    /// The number of pieces that follow the table's start tag, up to and including its end tag.
    length: usize,
}

/// The property of a module that a column contains.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Column {
    Number,
    Time,
    Complexity,
    Description,
    Other,
}

impl Column {
    fn named(header: &str) -> Self {
        let header = header.trim().to_lowercase();
        let has = |names: &[&str]| names.iter().any(|name| header.contains(name));
        if matches!(header.trim_end_matches('.'), "" | "#" | "no" | "nr" | "number" | "№") {
            Self::Number
        } else if has(&["time", "duration"]) {
            Self::Time
        } else if has(&["complexity", "difficulty", "level"]) {
            Self::Complexity
        } else if has(&["description", "what you", "summary", "about", "focus", "topics"]) {
            Self::Description
        } else {
            Self::Other
        }
    }
}

/// Renders a table of modules as a list of cards. `following` holds the pieces after the table's start tag. Returns the
/// HTML and the number of pieces consumed, or `None` for an ordinary table.
#[must_use]
pub(crate) fn cards(sheet: Sheet<'_>, following: &[Piece]) -> Option<(String, usize)> {
    let Sheet { site, page, .. } = sheet;
    if !page.is_index() {
        return None;
    }
    let table = table(following)?;
    let (header, rows) = table.rows.split_first()?;
    let headers: Vec<String> = header.iter().map(|cell| plain(cell)).collect();

    let titles = Vec::from_iter(rows.iter().map(|row| title_cell(site, page, row)));
    let (usual_column, _) = *titles.iter().flatten().next()?;
    let mut seen = HashSet::default();
    if !titles.iter().flatten().all(|(_, module)| seen.insert(*module)) {
        return None;
    }

    // A schedule of several modules may have other rows, such as exams, but no more of them than modules.
    let others = rows.iter().zip(&titles).filter(|(row, title)| title.is_none() && !awaits_module(page, row));
    let others = others.count();
    let modules = rows.len() - others;
    if others > modules || others > 0 && modules == 1 {
        return None;
    }

    let mut html = String::from("<ul class=\"modules\">\n");
    for (row, cell) in rows.iter().zip(titles) {
        let (column, module) = cell.unzip();
        let title = column.or((usual_column < row.len()).then_some(usual_column))?;
        html.push_str(&Card { sheet, headers: &headers, row, title, module }.html());
    }
    Some((html + "</ul>\n", table.length))
}

/// Whether a row links to a module that is not published yet.
fn awaits_module(page: &Page, row: &[&[Piece]]) -> bool {
    row.iter().copied().flatten().any(|piece| match piece {
        Piece::LinkStart(link) if let Some(Target::Dead(path)) = page.targets.get(*link) => {
            path.rsplit('/').next().and_then(module_number).is_some()
        }
        _ => false,
    })
}

/// Splits the pieces that follow a table's start tag into rows and cells. Returns `None` if the table is incomplete.
fn table(following: &[Piece]) -> Option<Table<'_>> {
    let mut rows: Vec<Vec<&[Piece]>> = Vec::new();
    let mut cell_start = 0;
    for (index, piece) in following.iter().enumerate() {
        match piece {
            Piece::Markdown(Event::Start(Tag::TableHead | Tag::TableRow)) => rows.push(Vec::new()),
            Piece::Markdown(Event::Start(Tag::TableCell)) => cell_start = index + 1,
            Piece::Markdown(Event::End(TagEnd::TableCell)) => {
                rows.last_mut()?.push(&following[cell_start..index]);
            }
            Piece::Markdown(Event::End(TagEnd::Table)) => return Some(Table { rows, length: index + 1 }),
            _ => {}
        }
    }
    None
}

/// Finds the cell in `row` that links to a module in the page's folder, and returns its column and the module. If
/// several cells have such a link, the cell with the most text is used.
fn title_cell(site: &Site, page: &Page, row: &[&[Piece]]) -> Option<(usize, PageIndex)> {
    let linking = row.iter().enumerate().filter_map(|(column, cell)| {
        let module = cell.iter().find_map(|piece| match piece {
            Piece::LinkStart(link) => match page.targets.get(*link) {
                Some(Target::Page { page, .. }) => Some(*page),
                _ => None,
            },
            _ => None,
        })?;
        Some((column, module))
    });
    let is_beside = |module: PageIndex| {
        let module = &site.pages[module];
        module.kind == PageKind::Module && module.folder == page.folder
    };
    let beside = linking.filter(|(_, module)| is_beside(*module));
    beside.max_by_key(|(column, _)| (plain(row[*column]).chars().count(), std::cmp::Reverse(*column)))
}

struct Card<'a> {
    sheet: Sheet<'a>,
    headers: &'a [String],
    row: &'a [&'a [Piece]],
    /// The index of the column that contains the link to the module.
    title: usize,
    /// `None` for a row without a published module.
    module: Option<PageIndex>,
}

impl Card<'_> {
    fn html(&self) -> String {
        let url = self.module.map(|module| escaped(&self.sheet.site.pages[module].url));
        let attribute = url.map(|url| format!(" data-page=\"{url}\"")).unwrap_or_default();
        let mut html = format!("<li class=\"module-card\"{attribute}>\n");
        html.push_str(&self.number());
        html.push_str(&self.title());

        let facts = [(Column::Time, "time"), (Column::Complexity, "complexity")];
        for (column, class) in facts {
            for (index, cell) in self.cells(column) {
                html.push_str(&format!("<span class=\"{class}\">{}</span>\n", self.unbracketed(index, cell)));
            }
        }
        for (_, cell) in self.cells(Column::Description) {
            html.push_str(&format!("<p class=\"description\">{}</p>\n", self.rendered(cell)));
        }
        for (index, cell) in self.cells(Column::Other) {
            let header = self.headers.get(index).map_or("", |header| header.trim());
            html.push_str(&format!(
                "<p class=\"cell\"><span class=\"label\">{}:</span> {}</p>\n",
                escaped(header),
                self.rendered(cell)
            ));
        }
        html + "</li>\n"
    }

    /// Returns the nonempty cells of one kind with their column indexes, excluding the title.
    fn cells(&self, kind: Column) -> impl Iterator<Item = (usize, &[Piece])> {
        let cells = self.row.iter().copied().enumerate();
        cells.filter(move |(index, cell)| {
            let header = self.headers.get(*index).map_or("", String::as_str);
            *index != self.title && Column::named(header) == kind && !plain(cell).trim().is_empty()
        })
    }

    /// Renders the module's number from the number column. If that column is missing or empty, uses the number in the
    /// module's file name, unless the title already contains that number.
    fn number(&self) -> String {
        let written: String = self
            .cells(Column::Number)
            .map(|(_, cell)| format!("<span class=\"number\">{}</span>\n", self.rendered(cell)))
            .collect();
        if !written.is_empty() {
            return written;
        }
        let module = self.module.and_then(|module| self.sheet.site.pages[module].document.as_ref());
        let number = module.and_then(|module| module_number(module.path.name()));
        let title = plain(self.row[self.title]);
        number
            .filter(|number| !title.contains(number))
            .map_or_else(String::new, |number| format!("<span class=\"number\">{}</span>\n", escaped(number)))
    }

    /// Renders the title: just the link, or the whole cell if it contains other text too.
    fn title(&self) -> String {
        let cell = self.row[self.title];
        let start = cell.iter().position(|piece| matches!(piece, Piece::LinkStart(_)));
        let end = cell.iter().rposition(|piece| matches!(piece, Piece::LinkEnd));
        let whole = || format!("<span class=\"module-title\">{}</span>\n", self.rendered(cell));
        let (Some(start), Some(end), Some(module)) = (start, end, self.module) else { return whole() };

        let is_markup = |piece: &Piece| {
            matches!(piece, Piece::Markdown(Event::Start(Tag::Strong | Tag::Emphasis) | Event::End(_)))
        };
        let links = cell.iter().filter(|piece| matches!(piece, Piece::LinkStart(_))).count();
        if links > 1 || !cell[..start].iter().chain(&cell[end + 1..]).all(is_markup) {
            return whole();
        }

        let anchor = match &cell[start] {
            Piece::LinkStart(link) => match self.sheet.page.targets.get(*link) {
                Some(Target::Page { anchor: Some(anchor), .. }) => format!("#{}", anchor.id),
                _ => String::new(),
            },
            _ => String::new(),
        };
        let url = relative_url(self.sheet.url, &self.sheet.site.pages[module].url) + &anchor;
        let words = self.rendered(&cell[start + 1..end]);
        format!("<a class=\"module-title\" href=\"{}\">{words}</a>\n", escaped(&url))
    }

    fn rendered(&self, pieces: &[Piece]) -> String {
        self.sheet.html(pieces).trim().to_owned()
    }

    /// Renders a cell without its enclosing square brackets, so `[MEDIUM]` becomes `MEDIUM` even if it is formatted as
    /// code.
    fn unbracketed(&self, column: usize, cell: &[Piece]) -> String {
        let text = plain(self.row[column]);
        match text.trim().strip_circumfix('[', ']') {
            Some(inner) => escaped(inner.trim()),
            None => self.rendered(cell),
        }
    }
}

fn plain(pieces: &[Piece]) -> String {
    let mut text = String::new();
    for piece in pieces {
        match piece {
            Piece::Markdown(Event::Text(words) | Event::Code(words)) => text.push_str(words),
            Piece::Image { alternative, .. } => text.push_str(alternative),
            _ => {}
        }
    }
    text
}
