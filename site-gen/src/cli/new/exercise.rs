//! `site-gen new exercise`: creates a working exercise for the author to adapt.

use site_gen::Error;
use site_gen::internal::displayed;

use super::book_exercise::BookExercise;
use super::name::Name;
use super::plan::Plan;
use super::site::Site;

/// The name and template of each file in a new exercise. The script templates end in `.in` because they use names that
/// only the exercise's interpreter defines.
const FILES: [(&str, &str); 5] = [
    ("exercise.toml", include_str!("../../../scaffolds/exercise/exercise.toml.in")),
    ("task.md", include_str!("../../../scaffolds/exercise/task.md.in")),
    ("starter.js", include_str!("../../../scaffolds/exercise/starter.js.in")),
    ("solution.js", include_str!("../../../scaffolds/exercise/solution.js.in")),
    ("model.js", include_str!("../../../scaffolds/exercise/model.js.in")),
];

const PAGE: &str = include_str!("../../../scaffolds/exercise/page.md.in");
const PAGE_OF_COPY: &str = include_str!("../../../scaffolds/exercise/page-of-copy.md.in");

/// Creates an exercise's folder, its entry in `site.toml` and a page that embeds it. Returns the text to print.
pub(super) fn create(site: &Site, name: &Name, from: Option<BookExercise>) -> Result<String, Error> {
    let mut plan = Plan::default();
    let copy = from.map(BookExercise::files);
    let (files, page) = match &copy {
        Some(files) => (files.each_ref().map(|(name, text)| (*name, text.as_str())), PAGE_OF_COPY),
        None => (FILES, PAGE),
    };
    site.add_folder(&mut plan, "exercises", "exercises", name, &files)?;
    let page = site.add_page(&mut plan, name, page)?;
    let changes = plan.apply()?;

    Ok(format!(
        "{changes}\nNext steps:\n  \
         1. Run `{}`, and go to the page \"{}\" ({}).\n  \
         2. Press Check to see the starter code fail.\n  \
         3. Edit the files in {}. The page reloads whenever you save.\n",
        site.serve_command(),
        name.title(),
        displayed(page),
        displayed(site.path(&format!("exercises/{name}"))),
    ))
}
