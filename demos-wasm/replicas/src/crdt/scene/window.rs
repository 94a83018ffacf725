//! Chooses the part of the history that is visible: the latest columns, or an earlier page of them.

use std::sync::Arc;

use super::View;
use super::layout::Layout;
use super::lessons::Lesson;
use crate::crdt::ghost::history::{Card, Cards, Serial, Snapshot};
use demos_engine::scene::Absence;
use demos_engine::sim::NodeId;

/// What the reader has selected, which the player stores as one number.
#[derive(Clone, Copy, Default)]
pub(super) struct Selection {
    /// How many pages the reader has gone back.
    pub(super) page: u32,
    /// The default if no card is selected.
    pub(super) card: Serial,
}

impl Selection {
    const PAGES: u32 = 64;
    /// Each lane's pile needs a key of its own, so it stands for a card that no run reaches.
    pub(super) const FIRST_PILE: u32 = 1 << 24;

    fn of(key: u32) -> Self {
        Self { page: key % Self::PAGES, card: Serial(key / Self::PAGES) }
    }

    pub(super) fn key(self) -> u32 {
        self.card.0 * Self::PAGES + self.page % Self::PAGES
    }
}

pub(super) struct Window {
    pub(super) cards: Cards,
    /// The state that all devices had at the run's opening, which replaces the cards that led to it.
    pub(super) shared: Option<Arc<Snapshot>>,
    /// The column of the update that a lesson's question is about, until it is made.
    pub(super) planned: Option<i64>,
    /// The column at index 0 of the grid.
    pub(super) offset: i64,
    /// The first and the last column that are visible.
    pub(super) first: i64,
    pub(super) last: i64,
    /// Whether a pile hides cards that are still remembered.
    pub(super) has_earlier_page: bool,
    pub(super) selection: Selection,
    /// The step that created each card, newest first.
    steps: Vec<(Serial, usize)>,
}

impl Window {
    pub(super) fn new(
        moment: &View<'_>,
        layout: &Layout,
        lesson: Option<Lesson>,
        absences: &[Absence],
    ) -> Self {
        let history = &moment.ghost.history;
        let mut cards = history.cards.clone();
        let oldest = cards.0.first().map_or_default(|card| card.serial);
        let created = moment.log.events::<Serial>().rev().map(|logged| (*logged.event, logged.step));
        let steps = Vec::from_iter(created.take_while(|(serial, _)| *serial >= oldest));

        // An arrow into the screen of an absent device would seem to have arrived during its absence.
        let is_absent = |id| absences.iter().any(|it| it.node == id && it.steps.end == Absence::ONGOING);
        let planner = lesson.and_then(|lesson| lesson.planned_update(moment)).map(|(id, _)| id);
        cards.settle(&|id| planner.is_some() || is_absent(id));
        let planned = planner.map(|id| cards.next_column(id, None));
        let newest = cards.last_column().max(planned.unwrap_or(-1));

        let selection = moment.selected().map_or_default(Selection::of);
        let columns = layout.grid.columns;
        let (first, last) = (0, columns - 1);
        let mut window = Self {
            cards,
            shared: None,
            planned,
            offset: 0,
            first,
            last,
            has_earlier_page: false,
            selection,
            steps,
        };

        // The register's lesson is about the write on which the devices agree.
        if let Some((agreed, state)) = &history.first_agreement
            && window.step(*agreed) < moment.log.opening()
            && lesson != Some(Lesson::LostWrite)
        {
            let later = window.cards.0.iter().filter(|card| card.serial > *agreed);
            let first = later.filter_map(|card| card.column).min().unwrap_or(newest + 1);
            if newest - first < columns - 1 {
                window.cards.0.retain(|card| card.serial > *agreed);
                return Self {
                    shared: Some(state.clone()),
                    offset: first - 1,
                    first,
                    last: first + columns - 2,
                    ..window
                };
            }
        }

        if newest >= columns {
            let shown = columns - i64::from(!layout.has_room_for_piles);
            let oldest = window.cards.0.iter().filter_map(|card| card.column).min().unwrap_or(0);
            window.first = (newest + 1 - shown - i64::from(selection.page) * (shown - 1).max(1)).max(oldest);
            window.last = window.first + shown - 1;
            window.offset = window.last + 1 - columns;
            window.has_earlier_page = window.first > oldest;
        }
        window
    }

    /// The step that created a card. It is `usize::MAX` for a card that is forgotten.
    pub(super) fn step(&self, card: Serial) -> usize {
        let found = self.steps.binary_search_by(|(serial, _)| card.cmp(serial));
        found.map_or(usize::MAX, |index| self.steps[index].1)
    }

    /// A card's index in the grid, if it is visible.
    pub(super) fn index(&self, card: &Card) -> Option<i64> {
        card.column
            .filter(|column| (self.first..=self.last).contains(column))
            .map(|column| column - self.offset)
    }

    /// The visible cards, oldest first, with their indexes in the grid.
    pub(super) fn visible(&self) -> impl Iterator<Item = (&Card, i64)> {
        self.cards.0.iter().filter_map(|card| Some((card, self.index(card)?)))
    }

    /// Whether earlier columns are folded into piles.
    pub(super) fn has_piles(&self) -> bool {
        self.shared.is_none() && self.first > 0
    }

    /// Whether the reader has paged back, so that the lanes don't reach the present.
    pub(super) fn has_later_page(&self) -> bool {
        self.cards.last_column() > self.last
    }

    /// The merge that a device's screen shows, and that has no card on its lane yet.
    pub(super) fn merge_on_screen(&self, id: NodeId) -> Option<&Card> {
        self.cards.0.iter().find(|card| card.replica == id && card.column.is_none())
    }
}
