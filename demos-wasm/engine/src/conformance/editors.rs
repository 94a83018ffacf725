//! Conformance checks for editors, the demos in which the reader edits a document.

use super::definition::repeated;
use super::editing::{drawn, parts, scribble, written};
use super::playing::{difference, is_url_safe, link_fields};
use super::runner::{each_opening, ensure, rejected};
use super::{Outcome, cases};
use crate::editor::{DemoEntry, Editor};
use crate::figure::Settings;
use crate::player::{Widget, open_editor};
use crate::sim::Rng;

fn in_lab(editor: &'static dyn Editor, settings: &Settings) -> Result<Box<dyn Widget>, String> {
    let mut widget = open_editor(editor, editor.info().id, settings.clone(), None).map_err(rejected)?;
    widget.handle("lab", "");
    Ok(widget)
}

/// Opens an editor and makes random edits. The selection is then cleared, because a link needn't store it.
fn edited(
    editor: &'static dyn Editor,
    settings: &Settings,
    seed: u64,
    edits: usize,
) -> Result<Box<dyn Widget>, String> {
    let mut widget = in_lab(editor, settings)?;
    scribble(&mut *widget, &mut Rng::new(seed), edits);
    widget.handle("let-go", "");
    Ok(widget)
}

fn restored(expected: &str, found: &str, link: &str) -> Outcome {
    let Some(difference) = difference(expected, found) else { return Ok(()) };
    Err(format!(
        "#{link} does not restore the document\n{difference}\nhelp: `Document::restore` must read everything that \
         `Document::text` writes, and the command `let-go` must clear what is not written, such as the selection."
    ))
}

/// Checks that a share link restores both the initial document and the document after random edits.
pub fn editor_links_restore_the_document(demos: &[DemoEntry]) -> Outcome {
    each_opening(demos, |editor, settings| {
        let follow = |link: &str| {
            let mut widget = in_lab(editor, &Settings::default())?;
            ensure!(widget.restore(link), "#{link} is rejected\nhelp: accept it in `Document::restore`.");
            Ok(widget)
        };
        let scenario = settings.scenario.as_deref().unwrap_or_default();
        let link = format!("demo:{}:seed={};scenario={scenario}", editor.info().id, settings.seed);
        let (opened, linked) = (in_lab(editor, &settings)?, follow(&link)?);
        restored(&opened.fragment(), &linked.fragment(), &link)?;
        restored(&written(&*opened, "story"), &written(&*linked, "story"), &link)?;

        for seed in 0..cases(3, 20) {
            let widget = edited(editor, &settings, seed, 60)?;
            let link = widget.fragment();
            ensure!(
                is_url_safe(&link),
                "#{link} needs escaping\nhelp: use only ASCII letters, digits, `.` and `-` in the values of `Document::text`."
            );
            let other = follow(&link)?;
            restored(&link, &other.fragment(), &link)?;
            // Share links don't store the focus, nor the answer to an unedited example, so normalize both.
            let [expected, found] = [widget, other].map(|mut widget| {
                widget.handle("choose:0", "");
                drawn(&*widget, editor)
                    .replace(" data-focus", "")
                    .replace("tabindex=\"0\"", "tabindex=\"-1\"")
            });
            restored(&expected, &found, &link)?;
        }
        Ok(())
    })
}

/// Checks that a document exported as text can be imported into another instance of the editor.
pub fn editor_exports_can_be_imported(demos: &[DemoEntry]) -> Outcome {
    each_opening(demos, |editor, settings| {
        let widget = edited(editor, &settings, 3, 30)?;
        let mut other = open_editor(editor, "there", Settings::default(), None).map_err(rejected)?;
        other.handle("import", &widget.export());
        let link = widget.fragment();
        restored(link_fields(&link), link_fields(&other.fragment()), &link)
    })
}

/// Checks that the layout's keyboard shortcuts work and appear in the help, that browser shortcuts aren't intercepted,
/// and that parts have distinct names.
pub fn editor_keys_and_parts_match_the_layout(demos: &[DemoEntry]) -> Outcome {
    each_opening(demos, |editor, settings| {
        let mut widget = in_lab(editor, &settings)?;
        if let Some(name) = repeated(&parts(&*widget)) {
            return Err(format!("two parts are named `{name}`\nhelp: rename it in `Editor::layout`."));
        }

        ensure!(
            !drawn(&*widget, editor).is_empty(),
            "the drawing is empty\nhelp: write the layers in `Document::write`."
        );
        ensure!(
            written(&*widget, "no such part").is_empty(),
            "an unknown part has content\nhelp: write nothing for an unknown name in `Document::write`."
        );

        widget.handle("help", "");
        let help = written(&*widget, "help");
        for key in editor.layout().keys {
            ensure!(
                (key.meaning.is_empty() || help.contains(key.meaning)) && widget.key(key.key).is_some(),
                "the key `{}` does not work or is missing from the help\nhelp: write `Key::key` in lowercase, and `Key::meaning` \
                 as plain text.",
                key.key
            );
        }

        ensure!(
            widget.key("F5").is_none() && widget.key("Tab").is_none(),
            "the editor takes F5 or Tab from the browser\nhelp: remove the key from `Editor::layout`."
        );
        Ok(())
    })
}
