//! Records where exercises appear, so that each can link to the next one and to the other stages of its series.

use crate::site::publication::Visibility;
use crate::site::{Page, Site, relative_url};

/// An exercise on a page.
#[derive(Debug, Clone)]
pub(crate) struct Placement {
    pub(crate) id: String,
    pub(crate) title: String,
    /// The page's URL, from the site's root.
    page: String,
    /// The id of the exercise's element, unless links should open the top of the page.
    anchor: Option<String>,
    /// The root folder of the page's language.
    home: String,
    /// Whether the navigation lists the page.
    is_listed: bool,
}

impl Placement {
    /// Returns the URL of this exercise, relative to `page`.
    pub(crate) fn url_from(&self, page: &Page) -> String {
        let anchor = self.anchor.as_ref().map(|anchor| format!("#{anchor}")).unwrap_or_default();
        relative_url(&page.url, &self.page) + &anchor
    }
}

impl Site {
    /// Records the exercises of all pages, in reading order.
    pub(crate) fn place_exercises(&mut self) {
        let mut placements = Vec::new();
        for page in &self.pages {
            let fences = page.document.iter().flat_map(|document| &document.fences);
            for (index, fence) in fences.filter_map(|fence| fence.exercise.as_ref()).enumerate() {
                let exercise = &fence.exercise;
                // A stage's page introduces the stage, so readers should start at its top.
                let opens_page = index == 0 && exercise.series.is_some();
                placements.push(Placement {
                    id: exercise.id.clone(),
                    title: exercise.title.clone(),
                    page: page.url.clone(),
                    anchor: (!opens_page)
                        .then(|| page.figure_ids().next(&format!("exercise-{}", exercise.id))),
                    home: self.home(&page.folder).to_owned(),
                    is_listed: !page.is_hidden() && self.visibility(page) != Visibility::Unlisted,
                });
            }
        }
        self.exercises.placements = placements;
    }

    /// Returns where a reader of `page` finds the exercise `id`: on that page, or else on the first in its language.
    pub(crate) fn find_exercise(&self, page: &Page, id: &str) -> Option<&Placement> {
        let home = self.home(&page.folder);
        let placements = self.exercises.placements.iter().filter(|it| it.id == id && it.home == home);
        placements.min_by_key(|it| (it.page != page.url, !it.is_listed))
    }

    /// Returns the exercise that follows the exercise `id` of `page` in reading order.
    pub(crate) fn next_exercise(&self, page: &Page, id: &str) -> Option<&Placement> {
        let home = self.home(&page.folder);
        let mut rest = self.exercises.placements.iter().skip_while(|it| it.page != page.url || it.id != id);
        rest.find(|it| it.id != id && it.home == home && (it.is_listed || it.page == page.url))
    }
}
