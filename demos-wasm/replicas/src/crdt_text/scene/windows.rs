//! Places the editors' windows. Each holds its editor's text, online switch, and tree.

use super::View;
use demos_engine::scene::drawing::{Actor, Drawing, Line, Point, Rect, Silhouette, Wire};
use demos_engine::sim::NodeId;

/// The room for an online switch, which is reserved while a lesson hides the switch.
const SWITCH_WIDTH: i64 = 104;
const SWITCH_HEIGHT: i64 = 44;

/// The areas of an editor's window.
pub(super) struct Window {
    /// The left end of a short label.
    pub(super) status: Point,
    pub(super) text: Rect,
    pub(super) tree: Rect,
}

/// Creates the drawing, whose size depends only on the number of editors.
pub(super) fn drawing(moment: &View<'_>) -> Drawing {
    moment.drawing().with_height(470, if is_pair(moment) { 440 } else { 661 })
}

/// The area below the windows.
pub(super) fn footer(drawing: &Drawing) -> Rect {
    let bounds = drawing.bounds();
    let height = drawing.pick(58, 46);
    Rect::new(0, bounds.height - height, bounds.width, height)
}

fn is_pair(moment: &View<'_>) -> bool {
    moment.world.nodes().len() == 2
}

/// The outline of a window. Two windows are stacked, so that their trees line up. Of three, the middle one leaves room
/// for the wire between the others. The margins are for the wall around an offline editor.
fn body(drawing: &Drawing, moment: &View<'_>, id: NodeId) -> Rect {
    let place = i64::from(id.0);
    if is_pair(moment) {
        return drawing
            .pick(Rect::new(12, 10 + 232 * place, 856, 168), Rect::new(9, 8 + 216 * place, 342, 169));
    }

    let inset = if place == 1 { 64 } else { 0 };
    drawing.pick(
        Rect::new(12 + 316 * place, 10 + inset, 224, 390 - inset),
        Rect::new(9 + inset, 8 + 217 * place, 342 - inset, 169),
    )
}

/// Draws an editor's window and its switch, and returns the areas for its contents.
pub(super) fn draw(drawing: &mut Drawing, moment: &View<'_>, id: NodeId) -> Window {
    let body = body(drawing, moment, id);
    let actor = Actor::new(id, Silhouette::Server, body.center()).size((body.width, body.height));
    let inside =
        drawing.actor(actor.filled(true).without_caption().short_name(format!("{id} (ID {})", id.number())));
    let Rect { x, y, width, height, .. } = inside;

    let mut status = (body.x + 8, body.y + drawing.pick(15, 13));
    let (text, switch, tree);
    if !drawing.is_wide() {
        // The box has three lines of small type. Its shadow shows that it scrolls to more.
        text = Rect::new(x, y + 1, width - SWITCH_WIDTH, 53);
        switch = Rect::new(text.right(), y + 2, SWITCH_WIDTH, SWITCH_HEIGHT);
        tree = Rect::new(x + 3, y + 55, width - 6, height - 51);
    } else if is_pair(moment) {
        text = Rect::new(x, y + 3, 250, height - SWITCH_HEIGHT - 1);
        switch = Rect::new(x + 4, text.bottom(), SWITCH_WIDTH, SWITCH_HEIGHT);
        tree = Rect::new(text.right() + 16, y + 10, width - text.width - 22, height - 8);
        let divider_x = text.right() + 4;
        drawing.line(Line::new((divider_x, y + 6), (divider_x, inside.bottom() - 2)).faint().above_actors());
    } else {
        text = Rect::new(x, y + 3, width, 106);
        switch = Rect::new(x + 4, text.bottom(), SWITCH_WIDTH, SWITCH_HEIGHT);
        tree = Rect::new(x + 4, switch.bottom() + 4, width - 8, inside.bottom() - switch.bottom() - 4);
        // The title bar has room only for the name.
        status = (switch.right() + 10, switch.center().y);
    }

    drawing.arrange_in(switch, moment.online_switch(id));
    Window { status: status.into(), text, tree }
}

/// Connects the windows.
pub(super) fn wires(drawing: &mut Drawing, moment: &View<'_>) {
    let [ann, ben, cara] = [0, 1, 2].map(NodeId);
    drawing.wire((ann, ben));
    if is_pair(moment) {
        return;
    }

    drawing.wire((ben, cara));
    let [first, last] = [ann, cara].map(|id| body(drawing, moment, id));
    let (from, to) = drawing.pick(
        ((first.right() + 3, first.y + 24), (last.x - 3, last.y + 24)),
        ((first.x + 26, first.bottom() + 3), (last.x + 26, last.y - 3)),
    );
    drawing.wire(Wire::new(ann, cara).ends(from, to));
}
