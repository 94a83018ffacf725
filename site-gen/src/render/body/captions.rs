//! The numbered captions of figures and tables.

use pulldown_cmark::Event;

use super::Writer;
use crate::base::web::html::escaped;
use crate::markdown::{Caption, Piece};

/// The styles of numbered images, diagrams and tables.
pub(in crate::render) const FIGURE_SHEET: &str = "numbered-figures.css";

pub(super) const FIGURE_END: &str = "</figcaption></figure>\n";

impl<'a> Writer<'a> {
    /// Returns the `<link>` to the figures' styles, unless it has been written.
    fn figure_style(&mut self) -> String {
        let url = self.first_use(FIGURE_SHEET);
        url.map_or(String::new(), |url| format!("<link rel=\"stylesheet\" href=\"{url}\">"))
    }

    pub(super) fn figure_start(&mut self, caption: usize) {
        self.close_task_label();
        let (id, style) = (escaped(&self.sheet.document.captions[caption].id), self.figure_style());
        self.block(format!("<figure class=\"numbered\" id=\"{id}\">{style}"));
    }

    /// Writes the start of a caption, given the pieces after it.
    pub(super) fn caption_start(&mut self, caption: usize, following: &[Piece]) {
        let has_text = following.first() != Some(&Piece::FigureEnd);
        self.block(format!("<figcaption>{}", number(&self.sheet.document.captions[caption], has_text)));
    }

    /// Returns the name of the figure that an image is in, given the pieces after the image. It replaces an alternative
    /// text that became the caption, because screen readers skip an image without one.
    pub(super) fn figure_name(&self, following: &[Piece]) -> Option<&'a str> {
        let ends_images = |piece: &&Piece| {
            matches!(
                piece,
                Piece::Markdown(Event::End(_))
                    | Piece::CaptionStart(_)
                    | Piece::FigureStart(_)
                    | Piece::FigureEnd
            )
        };
        let Piece::CaptionStart(caption) = following.iter().find(ends_images)? else { return None };
        Some(&self.sheet.document.captions[*caption].name)
    }

    /// Makes a numbered figure of a rendered code block or diagram. Without a `title`, a Mermaid diagram keeps its own.
    pub(super) fn numbered_block(&mut self, html: &str, caption: &Caption, title: &str) -> String {
        let diagram = html.strip_circumfix("<figure class=\"", "</figure>\n");
        let (attributes, content) = diagram.and_then(|rest| rest.split_once('>')).unwrap_or(("\"", html));
        let titled = content.strip_prefix("<figcaption>").and_then(|rest| rest.split_once("</figcaption>"));
        let (own_title, content) = titled.unwrap_or(("", content));

        let title = if title.is_empty() { own_title.to_owned() } else { escaped(title) };
        let space = if diagram.is_some() { " " } else { "" };
        format!(
            "<figure class=\"numbered{space}{attributes} id=\"{}\">{}{content}<figcaption>{}{title}{}",
            escaped(&caption.id),
            self.figure_style(),
            number(caption, !title.is_empty()),
            FIGURE_END
        )
    }
}

/// Returns the words that start a caption, such as "Figure 1."
pub(super) fn number(caption: &Caption, has_text: bool) -> String {
    let name = escaped(&caption.name);
    if has_text { format!("<strong>{name}.</strong> ") } else { format!("<strong>{name}</strong>") }
}
