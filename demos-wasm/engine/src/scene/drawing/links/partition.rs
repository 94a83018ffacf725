//! Decides where the walls go.
//!
//! The groups of a partition come from the simulation's links, so they don't depend on which wires are visible or
//! which nodes are up. Two groups get one straight wall if there is room for it. Otherwise, every group but the largest
//! is enclosed. A device whose switch is off is always enclosed. A link that is cut within a group gets a short wall of
//! its own.

use super::passage;
use super::wall::Wall;
use super::wire::Link;
use crate::scene::DrawContext;
use crate::scene::drawing::elements::outline::{convex_hull, is_near};
use crate::scene::drawing::paint::painter::Painter;
use crate::scene::drawing::{Actor, Drawing, Point, Rect, Silhouette};
use crate::scene::route::{Path, Segment};
use crate::sim::NodeId;
use crate::view::geometry::sine;

type Group<'a> = Vec<&'a Actor>;

/// The number of actors above which enclosures are thin and tight, so that wires can pass between them.
const SPACIOUS_MAX: usize = 6;

/// Angles are in tenths of a degree.
const FULL_TURN: i64 = 3_600;
const RIGHT_ANGLE: i64 = 900;

/// Places the walls, and makes each link visible that has a wall of its own.
pub(crate) fn walls(drawing: &Drawing, painter: &Painter<'_>, links: &mut Vec<Link>) -> Vec<Wall> {
    let context = painter.context;
    if !context.log.scheduler.links().any_broken() {
        return Vec::new();
    }

    // A grid has walls between its cells instead.
    let groups = if drawing.grid.is_some() { Vec::new() } else { groups(drawing, context) };
    let plan = Plan { drawing, painter, links };
    let (offline, online): (Vec<_>, Vec<_>) =
        groups.iter().cloned().partition(|group| plan.is_switched_off(group));
    let mut walls = plan.boundaries(&online);
    for wall in &mut walls {
        "partition".clone_into(&mut wall.label);
    }
    // The switch already says why these walls are there, so they have no label.
    walls.extend(offline.iter().filter_map(|device| plan.enclosure(device)));

    // In a guided run, the author chooses the wires.
    if !context.log.is_guided {
        for group in online.iter().skip(1) {
            passage::connect(drawing, painter, group, &walls, links);
        }
    }

    add_link_walls(painter, &groups, links, &mut walls);
    merge_one_way_labels(&mut walls);
    walls
}

/// Adds a short wall across each cut link that the walls between the groups don't account for, and shows that link.
fn add_link_walls(painter: &Painter<'_>, groups: &[Group<'_>], links: &mut [Link], walls: &mut Vec<Wall>) {
    let context = painter.context;
    let boundary_count = walls.len();
    for index in 0..links.len() {
        let link = &links[index];
        // A visible wire that crosses none of the walls between the groups would look open.
        let misses_boundaries =
            link.is_visible && !walls[..boundary_count].iter().any(|wall| wall.crosses(&link.path));
        let needs_wall = link.is_cut && (misses_boundaries || !are_apart(groups, link));
        if !needs_wall {
            continue;
        }

        let a = link.wire.a;
        let b = link.wire.b;
        let others: Vec<&Path> = links
            .iter()
            .filter(|other| other.is_visible && !other.wire.joins(a, b))
            .map(|other| &other.path)
            .collect();
        let (path, is_one_way, label) = match (context.is_blocked(a, b), context.is_blocked(b, a)) {
            (true, false) => (link.path.clone(), true, format!("{a} → {b} cut")),
            (false, true) => (link.path.reversed(), true, format!("{b} → {a} cut")),
            _ => (link.path.clone(), false, "link cut".to_owned()),
        };

        let mut wall = short(painter, &path, is_one_way, &others);
        if !are_apart(groups, link) {
            wall.label = label;
        }
        walls.push(wall);
        links[index].is_visible = true;
    }
}

/// Gives all one-way cuts the same label if there are many, because different labels would clutter the drawing.
fn merge_one_way_labels(walls: &mut [Wall]) {
    let is_one_way = |wall: &&mut Wall| wall.label.contains('→');
    if walls.iter_mut().filter(is_one_way).count() > 2 {
        for wall in walls.iter_mut().filter(is_one_way) {
            "one-way cuts".clone_into(&mut wall.label);
        }
    }
}

/// A short wall across one path, where it touches the least. For a one-way cut, it stands on the path's right side, so
/// that messages in the other direction can pass it.
pub(crate) fn short(painter: &Painter<'_>, path: &Path, is_one_way: bool, others: &[&Path]) -> Wall {
    // `reach` is how far the wall extends sideways from the path, and `progress` is where it crosses.
    let candidate = |(reach, progress): (i64, i64)| {
        let offsets = if is_one_way { [reach + 8, -3] } else { [reach, -reach] };
        Wall::new(offsets.map(|offset| path.beside(progress, offset)).to_vec(), painter.metrics.pick(5, 4))
    };

    let cost = |wall: &Wall| {
        let crossed =
            others.iter().filter(|other| other.segments().any(|segment| wall.is_near(segment))).count();
        let collisions = wall.collisions(painter);
        let is_clipped = !painter.bounds.encloses(wall.bounds);
        // Touching an obstacle or the edge is worse than touching another path. A wall that would be mostly gaps is
        // the last resort.
        let cost = 3 * (collisions + usize::from(is_clipped)) + crossed;
        if cost > 0 && wall.is_obscured(painter, others) { cost + 100 } else { cost }
    };

    // Prefer a long wall, and then one near the middle of the path. Positions are in thousandths.
    let reaches = painter.metrics.pick([26, 17, 9], [19, 13, 7]);
    let spots = reaches
        .into_iter()
        .flat_map(|reach| [500, 400, 600, 300, 700, 200, 800, 100, 900].map(|progress| (reach, progress)));
    cheapest(spots.map(candidate), cost).unwrap_or_else(|| candidate((reaches[0], 500)))
}

/// The first wall that costs nothing, or else the cheapest.
fn cheapest(walls: impl Iterator<Item = Wall>, cost: impl Fn(&Wall) -> usize) -> Option<Wall> {
    let mut best: Option<(usize, Wall)> = None;
    for wall in walls {
        let wall_cost = cost(&wall);
        if wall_cost == 0 {
            return Some(wall);
        }
        if best.as_ref().is_none_or(|(lowest, _)| wall_cost < *lowest) {
            best = Some((wall_cost, wall));
        }
    }
    best.map(|(_, wall)| wall)
}

impl DrawContext<'_> {
    /// Whether readers may see that messages can't travel from one node to another.
    pub(in crate::scene) fn is_blocked(&self, from: NodeId, to: NodeId) -> bool {
        !self.hides(from, to) && !self.log.scheduler.links().get(from, to).up
    }
}

/// The groups of actors between which no message can travel, largest first, without the hidden node. If only clients
/// hold a cluster of servers together, the servers are grouped by their own links, and the clients that reach several
/// groups belong to none.
fn groups<'a>(drawing: &'a Drawing, context: &DrawContext<'_>) -> Vec<Group<'a>> {
    let reaches =
        |a: &Actor, b: &Actor| !context.is_blocked(a.node, b.node) || !context.is_blocked(b.node, a.node);
    // Finds the connected components: each actor merges all the groups that it reaches.
    let components = |actors: &[&'a Actor]| {
        let mut groups: Vec<Group<'a>> = Vec::new();
        for &actor in actors {
            let (joined, apart): (Vec<_>, Vec<_>) =
                groups.into_iter().partition(|group| group.iter().any(|other| reaches(actor, other)));
            let mut merged: Group<'a> = joined.concat();
            merged.push(actor);
            groups = apart;
            groups.push(merged);
        }
        groups
    };

    let needs_wall = |node| context.hidden != Some(node) && !drawing.marked_offline.contains(&node);
    let actors: Group<'a> = drawing.actors.iter().filter(|actor| needs_wall(actor.node)).collect();
    let mut groups = components(&actors);

    let (clients, servers): (Group<'a>, Group<'a>) = actors.iter().partition(|actor| actor.node.is_client());
    let servers_form_cluster = match servers[..] {
        // Two servers count only if the demo draws a permanent wire between them, whether or not its link is cut.
        [a, b] => drawing.wires.iter().any(|wire| !wire.is_quiet && wire.joins(a.node, b.node)),
        _ => servers.len() > 2,
    };

    // A single group may be connected only through its clients. To find out, group the servers without them. If the
    // servers' own links connect them, the result is a single group again.
    if groups.len() == 1 && servers_form_cluster {
        groups = components(&servers);
        // A client joins a group only if it reaches no other.
        for client in clients {
            let mut reached =
                groups.iter_mut().filter(|group| group.iter().any(|member| reaches(client, member)));
            if let (Some(group), None) = (reached.next(), reached.next()) {
                group.push(client);
            }
        }
    }

    crate::order::in_order(groups, |group| usize::MAX - group.len())
}

/// Describes the blocked wires for screen readers: each cut link, and then those that cross a partition.
pub(crate) fn describe_cuts(drawing: &Drawing, context: &DrawContext<'_>) -> Vec<String> {
    if !context.log.scheduler.links().any_broken() {
        return Vec::new();
    }

    let groups = groups(drawing, context);
    let group = |node| groups.iter().position(|group| group.iter().any(|actor| actor.node == node));
    let mut sentences = Vec::new();
    let mut separated = Vec::new();
    for wire in drawing.all_wires(context) {
        let a = wire.a;
        let b = wire.b;
        match (context.is_blocked(a, b), context.is_blocked(b, a)) {
            (true, true) if group(a).zip(group(b)).is_some_and(|(one, other)| one != other) => {
                separated.push(format!("{a} and {b}"))
            }
            (true, true) => sentences.push(format!("The link between {a} and {b} is cut")),
            (true, false) => sentences.push(format!("The link from {a} to {b} is cut")),
            (false, true) => sentences.push(format!("The link from {b} to {a} is cut")),
            (false, false) => {}
        }
    }

    if !separated.is_empty() {
        sentences.push(format!("A partition separates {}", separated.join("; ")));
    }
    sentences
}

/// Whether a link is cut in both directions and joins two different groups.
fn are_apart(groups: &[Group<'_>], link: &Link) -> bool {
    let group = |node| groups.iter().position(|group| group.iter().any(|actor| actor.node == node));
    let (Some(a), Some(b)) = (group(link.wire.a), group(link.wire.b)) else { return false };
    a != b && link.is_cut_both_ways
}

struct Plan<'a> {
    drawing: &'a Drawing,
    painter: &'a Painter<'a>,
    links: &'a [Link],
}

impl Plan<'_> {
    /// Whether a group is a single device whose switch reads “Offline”.
    fn is_switched_off(&self, group: &[&Actor]) -> bool {
        let log = &self.painter.context.log;
        self.painter.has_switches
            && matches!(group, [device] if log.view.is_offline(log.scheduler.links(), device.node))
    }

    /// The walls that separate `groups`, of which the first is the largest. In order of preference, these are the
    /// demo's own walls, a single wall for two groups, or enclosures around every group but the largest.
    fn boundaries(&self, groups: &[Group<'_>]) -> Vec<Wall> {
        let [largest, others @ ..] = groups else { return Vec::new() };
        let cut: Vec<&Link> = self.links.iter().filter(|link| are_apart(groups, link)).collect();
        if let Some(walls) = self.suggested(&cut) {
            return walls;
        }

        if let [other] = others
            && let Some(wall) = (self.straight(other, largest, &cut))
                .or_else(|| self.enclosure(other))
                .or_else(|| self.enclosure(largest).filter(|wall| wall.collisions(self.painter) == 0))
        {
            return vec![wall];
        }

        others.iter().flat_map(|group| self.enclosures(group)).collect()
    }

    fn blocks_a_working_link(&self, wall: &Wall) -> bool {
        self.links.iter().any(|link| link.is_visible && !link.is_cut && wall.crosses(&link.path))
    }

    /// The number of working links within `margin` units of a wall, other than those of `members`.
    fn crowded_links(&self, wall: &Wall, members: &[&Actor], margin: i64) -> usize {
        let is_own = |link: &Link| members.iter().any(|actor| actor.node == link.wire.a);
        let working = self.links.iter().filter(|link| link.is_visible && !link.is_cut && !is_own(link));
        working.filter(|link| wall.crowds(&link.path, margin)).count()
    }

    /// Those of the demo's own walls that cross a link in `cut` and no visible working link. Returns `None` if there
    /// are none, or if they miss a link in `cut`.
    fn suggested(&self, cut: &[&Link]) -> Option<Vec<Wall>> {
        let walls =
            self.drawing.walls.iter().map(|ends| Wall::new(ends.to_vec(), self.painter.metrics.pick(6, 5)));
        let is_accurate = |wall: &Wall| {
            !self.blocks_a_working_link(wall) && cut.iter().any(|link| wall.crosses(&link.path))
        };
        let walls: Vec<Wall> = walls.filter(is_accurate).collect();

        let is_complete = cut.iter().all(|link| walls.iter().any(|wall| wall.crosses(&link.path)));
        if is_complete && !walls.is_empty() { Some(walls) } else { None }
    }

    /// The best straight wall between two groups that touches nothing. It tries a direction every 15 degrees, and for
    /// each, five positions in the gap between the groups and three lengths.
    fn straight(&self, near: &[&Actor], far: &[&Actor], cut: &[&Link]) -> Option<Wall> {
        let metrics = self.painter.metrics;
        let half_thickness = metrics.pick(6, 5);

        // The wall must be long enough to cross these lines.
        let mut lines: Vec<Segment> =
            near.iter().flat_map(|a| far.iter().map(|b| [a.center, b.center])).collect();
        let wires = cut.iter().filter(|link| link.is_visible || link.wire.joins_actors());
        lines.extend(wires.flat_map(|link| link.path.segments()));

        let mut best: Option<(i64, Wall)> = None;
        for angle in (0..FULL_TURN).step_by(150) {
            // In this direction, the gap between the groups extends from `low` to `high`.
            let axis = Axis { cos: sine(angle + RIGHT_ANGLE), sin: sine(angle) };
            let low = near.iter().map(|actor| axis.across(actor.center) + axis.radius(actor)).max()?
                + half_thickness;
            let high = far.iter().map(|actor| axis.across(actor.center) - axis.radius(actor)).min()?
                - half_thickness;

            let gap = high - low;
            if gap < 4 {
                continue;
            }

            // Between two large actors, the wall is nearly as long as they are. Swapping `cos` and `sin` measures an
            // actor along the wall instead of across it.
            let along_wall = Axis { cos: axis.sin, sin: axis.cos };
            let extent = |group: &[&Actor]| group.iter().map(|actor| along_wall.radius(actor)).max();
            let smaller_extent = extent(near)?.min(extent(far)?);
            let long_overhang = (smaller_extent * 85 / 100).max(metrics.pick(48, 34));

            // `share` is the position in the gap, in thousandths. `overhang` extends the wall beyond `lines`.
            for share in [500, 300, 700, 100, 900] {
                for overhang in metrics.pick([long_overhang, 48, 20], [long_overhang, 34, 14]) {
                    // Prefer a long horizontal or vertical wall in the middle of a wide gap.
                    let slant_cost = if angle % RIGHT_ANGLE == 0 { 0 } else { 60 };
                    let off_center_cost = (share - 500_i64).abs() / 8;
                    let cost = slant_cost + off_center_cost - overhang - gap.min(160) / 2;
                    if best.as_ref().is_some_and(|(lowest, _)| *lowest <= cost) {
                        continue;
                    }

                    let position = low + gap * share / 1_000;
                    let wall = Wall::new(axis.span(position, &lines, overhang)?.to_vec(), half_thickness);
                    if self.painter.bounds.encloses(wall.bounds)
                        && wall.collisions(self.painter) == 0
                        && self.crowded_links(&wall, &[], 4) == 0
                    {
                        best = Some((cost, wall));
                    }
                }
            }
        }

        best.map(|(_, wall)| wall)
    }

    /// Encloses a group in as few walls as it can without enclosing other actors.
    fn enclosures(&self, group: &[&Actor]) -> Vec<Wall> {
        if let Some(wall) = self.enclosure(group) {
            return vec![wall];
        }

        // Each actor joins the first cluster whose wall can include it, or else starts a new one.
        let mut clusters: Vec<(Group<'_>, Wall)> = Vec::new();
        for &actor in group {
            let joined = clusters.iter().enumerate().find_map(|(index, (members, _))| {
                let members = [&members[..], &[actor]].concat();
                // Members that are far apart would need a wall across the links between the other actors.
                let is_close = members
                    .iter()
                    .any(|member| member.node != actor.node && self.are_neighbors(member, actor));
                if !is_close {
                    return None;
                }

                let wall = self.enclosure(&members).filter(|wall| wall.collisions(self.painter) == 0)?;
                Some((index, (members, wall)))
            });
            match joined {
                Some((index, cluster)) => clusters[index] = cluster,
                None => clusters.extend(self.enclosure(&[actor]).map(|wall| (vec![actor], wall))),
            }
        }

        clusters.into_iter().map(|(_, wall)| wall).collect()
    }

    /// Whether no actor is closer to both `a` and `b` than they are to each other.
    fn are_neighbors(&self, a: &Actor, b: &Actor) -> bool {
        let distance = a.center.distance(b.center);
        self.drawing
            .actors
            .iter()
            .all(|actor| actor.center.distance(a.center).max(actor.center.distance(b.center)) >= distance)
    }

    /// A straight wall across the only link that a single actor has or has used, if that link is visible and there is
    /// room. A disc or a switched-off device gets none, and is enclosed instead.
    fn barrier(&self, members: &[&Actor]) -> Option<Wall> {
        let painter = self.painter;
        let [actor] = members else { return None };
        let mut own_links = self.links.iter().filter(|link| [link.wire.a, link.wire.b].contains(&actor.node));
        let (Some(link), None) = (own_links.next(), own_links.next()) else { return None };

        let mut messages = painter
            .context
            .log
            .flights
            .iter()
            .filter(|message| [message.from, message.to].contains(&actor.node));
        let needs_closed_wall = self.is_switched_off(members) || actor.silhouette == Silhouette::Disc;
        if !link.is_visible
            || needs_closed_wall
            || messages.any(|message| !link.wire.joins(message.from, message.to))
        {
            return None;
        }

        let across = |reach: i64| {
            let ends = [reach, -reach].map(|offset| link.path.beside(500, offset));
            Wall::new(ends.to_vec(), painter.metrics.pick(6, 5))
        };
        let is_clear = |wall: &Wall| {
            let mut others =
                self.links.iter().filter(|other| other.is_visible && !std::ptr::eq(*other, link));
            painter.bounds.encloses(wall.bounds)
                && wall.collisions(painter) == 0
                && !others.any(|other| other.path.segments().any(|segment| wall.is_near(segment)))
        };

        let reaches = painter.metrics.pick([60, 42, 28], [40, 28, 18]);
        reaches.into_iter().map(across).find(is_clear)
    }

    /// A [barrier](Self::barrier), or else one closed wall around `members`, and around their captions if there is
    /// room. Returns `None` if it would also enclose another actor, or if the members are spread out and the wall
    /// would touch an obstacle or cross a working link.
    fn enclosure(&self, members: &[&Actor]) -> Option<Wall> {
        if let Some(wall) = self.barrier(members) {
            return Some(wall);
        }

        let painter = self.painter;
        let is_member = |node: NodeId| members.iter().any(|actor| actor.node == node);
        let is_crossing = |link: &&Link| is_member(link.wire.a) != is_member(link.wire.b) && link.is_cut;
        let cost = |wall: &Wall| {
            let leaving = self.links.iter().filter(is_crossing);
            let missed = leaving.filter(|link| link.is_visible && !wall.crosses(&link.path));
            // A working link within 4 units counts twice. Touching an obstacle or missing a cut link is far worse.
            let crowded = self.crowded_links(wall, members, 4) + self.crowded_links(wall, members, 14);
            8 * (wall.collisions(painter) + missed.count()) + crowded
        };
        let candidates = self.enclosure_shapes(members).filter_map(|shape| self.closed_wall(members, shape));
        let wall = cheapest(candidates, cost)?;

        let has_neighbor = |a: &Actor| members.iter().any(|b| a.node != b.node && self.are_neighbors(a, b));
        let is_spread = members.len() > 1 && members.iter().any(|member| !has_neighbor(member));
        if is_spread && (self.blocks_a_working_link(&wall) || wall.collisions(painter) > 0) {
            return None;
        }
        Some(wall)
    }

    /// The shapes to try for a wall around `members`, in order of preference.
    fn enclosure_shapes(&self, members: &[&Actor]) -> impl Iterator<Item = EnclosureShape> {
        let painter = self.painter;
        let (loose, tight, half_thickness) = if self.drawing.actors.len() > SPACIOUS_MAX {
            painter.metrics.pick((9, 7, 3), (7, 7, 2))
        } else {
            painter.metrics.pick((15, 10, 3), (11, 8, 2))
        };
        let shapes = [
            EnclosureShape { has_captions: true, padding: loose, half_thickness },
            EnclosureShape { has_captions: true, padding: tight, half_thickness },
            EnclosureShape { has_captions: true, padding: 6, half_thickness: 2 },
            EnclosureShape { has_captions: false, padding: loose, half_thickness },
            EnclosureShape { has_captions: false, padding: tight, half_thickness },
            EnclosureShape { has_captions: false, padding: 6, half_thickness: 2 },
            // This shape fits between the headings of a table.
            EnclosureShape { has_captions: false, padding: 4, half_thickness: 2 },
        ];

        // On a ring, a caption keeps its distance from an isolated peer, which leaves room for a circle.
        let is_peer =
            matches!(members, [peer] if painter.stands_apart(peer) && peer.silhouette == Silhouette::Disc);
        let circle = if is_peer {
            Some(EnclosureShape { has_captions: false, padding: 8, half_thickness })
        } else {
            None
        };
        circle.into_iter().chain(shapes)
    }

    /// A wall of this shape around `members`, or `None` if it would include another actor. A single actor without its
    /// caption always gets a wall.
    fn closed_wall(&self, members: &[&Actor], shape: EnclosureShape) -> Option<Wall> {
        let EnclosureShape { has_captions, padding, half_thickness } = shape;
        let is_member = |node: NodeId| members.iter().any(|actor| actor.node == node);
        let captions = self.painter.captions.iter().filter(|(node, _)| has_captions && is_member(*node));
        let corners = members.iter().flat_map(|actor| contour(actor));
        let hull = convex_hull(corners.chain(captions.flat_map(|(_, area)| area.corners())).collect());

        let mut others = self.drawing.actors.iter().filter(|actor| !is_member(actor.node));
        let is_alone = members.len() == 1 && !has_captions;
        let includes = |actor: &Actor| {
            let body = actor.body();
            is_near(&hull, actor.center, padding + body.width.min(body.height) / 4)
        };
        if !is_alone && others.any(includes) {
            return None;
        }

        let bounds = self.painter.bounds.grown(-half_thickness - 1);
        Some(Wall::new(around(&hull, padding, bounds), half_thickness))
    }
}

/// How a closed wall fits around its actors.
#[derive(Clone, Copy)]
struct EnclosureShape {
    /// Whether the wall also encloses the actors' captions.
    has_captions: bool,
    padding: i64,
    half_thickness: i64,
}

/// The corners of a polygon around an actor's silhouette.
fn contour(actor: &Actor) -> Vec<Point> {
    if actor.silhouette != Silhouette::Disc {
        return actor.body().corners().to_vec();
    }

    let radius = actor.body().width / 2 + 4;
    let point = |angle| {
        actor.center.offset(radius * sine(angle) / 10_000, radius * sine(angle + RIGHT_ANGLE) / 10_000)
    };
    (0..FULL_TURN).step_by(180).map(point).collect()
}

/// A closed line with rounded corners, `padding` units outside a convex polygon but inside `bounds`.
fn around(hull: &[Point], padding: i64, bounds: Rect) -> Vec<Point> {
    let mut points = Vec::new();
    for (index, &corner) in hull.iter().enumerate() {
        let before = hull[(index + hull.len() - 1) % hull.len()];
        let after = hull[(index + 1) % hull.len()];

        // The arc sweeps between the normals of the corner's two edges. A slight bend needs only one point.
        let from = corner.beside(corner, before, -1_000);
        let to = corner.beside(after, corner, -1_000);
        // Both normals are 1,000 units long, so their tips are 600 apart at a bend of about 35 degrees.
        let is_sharp = from.distance(to) > 600;
        let shares: &[i64] = if is_sharp { &[0, 330, 670, 1_000] } else { &[500] };
        for &share in shares {
            let at = corner.step(from.towards(to, share), padding);
            let x = at.x.min(bounds.right()).max(bounds.x);
            let y = at.y.min(bounds.bottom()).max(bounds.y);
            points.push(Point { x, y });
        }
    }

    points.extend(points.first().copied());
    points
}

/// The direction across a straight wall, in ten-thousandths.
#[derive(Clone, Copy)]
struct Axis {
    cos: i64,
    sin: i64,
}

impl Axis {
    /// The coordinate of `point` in this direction.
    fn across(self, point: Point) -> i64 {
        (point.x * self.cos + point.y * self.sin) / 10_000
    }

    /// How far an actor extends from its center in this direction.
    fn radius(self, actor: &Actor) -> i64 {
        let body = actor.body();
        if actor.silhouette == Silhouette::Disc {
            return body.width / 2 + 8;
        }
        (body.width * self.cos.abs() + body.height * self.sin.abs()) / 20_000 + 5
    }

    /// The wall at `position` that extends `overhang` units beyond the outermost of the `lines` that reach it.
    fn span(self, position: i64, lines: &[Segment], overhang: i64) -> Option<Segment> {
        // Where each line crosses the wall, as a coordinate along the wall.
        let crossings = lines.iter().filter_map(|&[a, b]| {
            let from = self.across(a);
            let to = self.across(b);
            if (from < position) == (to < position) {
                return None;
            }
            let at = a.towards(b, (position - from) * 1_000 / (to - from));
            Some((at.y * self.cos - at.x * self.sin) / 10_000)
        });

        let start = crossings.clone().min()? - overhang;
        let end = crossings.max()? + overhang;
        Some([start, end].map(|along| Point {
            x: (position * self.cos - along * self.sin) / 10_000,
            y: (position * self.sin + along * self.cos) / 10_000,
        }))
    }
}
