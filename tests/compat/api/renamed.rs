//! The names of the first release that are kept as deprecated aliases.

use demos::check::forward::{Verdict as _, verdict, verdict_on};
use demos::explore::{Harm, Quest, Spent};
use demos::figure::Lesson;
use demos::sheet::{Exhibit, Key, Layout, Opening, Paper, Reply, Sheet};
use demos::shell::{Errand, Piece, open_sheet};
use demos::sim::cluster::Looking;
use demos::sim::history::{Deed as _, Flight as _, Happening as _, Verdict as _};
use demos::sim::{Deed, Flight, Happening, Intervention, Tick, Verdict};
use demos::stage::Stage;
use demos::view::holdings::{begin, begin_card, end, end_card, part};
use demos::view::ring::Courier;

fn literals_and_variants(
    piece: &mut dyn Piece,
) -> (demos::sim::TimedIntervention, demos::sim::EventKind, bool) {
    let deed = Deed { step: 0, at: Tick(0), what: Intervention::Heal };
    (deed, Happening::Start, piece.handle("share", "") == Errand::CopyLink)
}

fn direction(config: &site_gen::config::Config) -> Option<&'static str> {
    config.direction()
}
