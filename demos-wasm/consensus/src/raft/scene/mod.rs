//! The drawing that the three Raft demos share: a ring of servers, and a table with a row for each of them. Lessons, free
//! play, and examples all use it. [`Look`] says what the rows show.
//!
//! | Mark | Meaning |
//! |---|---|
//! | Teal | A leader, and its heartbeats |
//! | Blue, gold, purple, pink | The term of a vote or an entry, or in a lesson about writes, an entry's client. Beside configurations, terms are blue, pink, or teal. Figure 7 needs every color but red |
//! | Bar on a lane | An election timer: filled for the time left, and empty for the time that has passed. It has a dark outline if it ran out |
//! | Heart, square, ballot, red sign on a lane | The arrival of a heartbeat or of entries, a vote for the named candidate, and a refusal |
//! | Row of boxes | The votes or the copies of an entry, with a line after the majority |
//! | `term 2` or `t2` in a server | Its current term |
//! | Line in a log, `t2` after it | A change of term, and the term of the last entry |
//! | Number in a box, `x=1` next to it | With manual elections, an entry's term and its command |
//! | `↻` after an entry's value | A client's retry of a request that is earlier in the log |
//! | Dot, hollow dot | A heartbeat, and its reply |
//! | Dashed entry, dashed vote | Not committed, or not received by the candidate |
//! | Hollow entry | Committed, but this server doesn't know that yet. Only the demo with clients draws this distinction |
//! | Solid entry | Committed |
//! | Entry below a cell | An entry that the server deleted. It is red if it was committed |
//! | Frame around a cell, `?`, `≠`, `=` | The entry that the leader probes, and the results of its probes. After a match, the frame has all shared entries |
//! | Outline around cells | The copies or the votes that are counted below them |
//! | Band across rows | The servers in both majorities |
//! | Gold and purple columns | The voters of the old and the new configuration. A server has the color of the one that it uses |

mod controls;
mod description;
mod election;
pub(super) mod events;
mod headline;
mod lanes;
mod legend;
pub(super) mod logs;
mod look;
mod majorities;
pub(super) mod members;
mod minority;
mod repair;
mod ring;
mod rows;
pub(super) mod showcase;
mod slots;
mod story;
mod table;
pub(super) mod tally;
mod terms;
pub(super) mod tokens;
mod traffic;
pub(super) mod view;
mod writes;

use super::demo::ELECTION;
use super::ghost::{GhostState, Violation, acting_leader};
use super::node::Member;
use super::node::config::Rules;
use super::node::configuration::Servers;
use super::node::log::{Entry, LogIndex, Term};
use super::node::message::Message;
use super::node::server::Server;
use demos_engine::scene::drawing::{Color, Drawing, Rect, Transit};
use demos_engine::scene::{EventLog, Logged, Scene};
use demos_engine::sim::{EventKind, MessageId, NodeId, Record, Tick, World};
use events::Event;
use look::Look;
use members::Group;
use rows::Rows;
use story::Story;

pub(super) use events::facts;

const WIDE_HEIGHT: i64 = 436;

/// The height that a phone leaves for the drawing. It is exceeded only if the smallest ring and rows don't fit.
const NARROW_HEIGHT: i64 = 440;

/// The subject that the drawing emphasizes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Focus {
    /// The drawing shows the two latest elections.
    Elections,
    /// The drawing shows the logs and the state machines that serve clients.
    Clients,
    /// The drawing shows only the term of each log entry, as in figure 7 of the Raft paper.
    Terms,
    /// The drawing shows the majorities of the old and the new configuration.
    Membership,
}

/// The details of a delivered request that determine the appearance of its reply, and its mark on a lane.
pub(super) struct Origin {
    pub(super) is_heartbeat: bool,
    /// The sender's term, if the request is an `AppendEntries`.
    pub(super) leader_term: Option<Term>,
    pub(super) sent_step: usize,
}

/// The inputs from which a scene and the status of an episode are computed.
pub(super) struct Cluster<'a> {
    pub(super) world: &'a World<Member>,
    pub(super) ghost: &'a GhostState,
    pub(super) log: EventLog<'a>,
    /// Looks up a message, even after its delivery.
    origin: &'a dyn Fn(MessageId) -> Option<Origin>,
    focus: Focus,
    look: Look,
    /// Whether a lesson is playing, so that the reader has no buttons.
    is_guided: bool,
    /// Whether the table's rows are [tall](Rows::are_tall).
    has_tall_rows: bool,
    /// The color of each term, starting with term 0.
    term_colors: Vec<Color>,
    /// The configurations that a membership scene shows.
    groups: Vec<Group>,
}

impl<'a> Cluster<'a> {
    pub(super) fn new(world: &'a World<Member>, ghost: &'a GhostState, log: EventLog<'a>) -> Self {
        Self {
            world,
            ghost,
            log,
            origin: &|_| None,
            focus: Focus::Clients,
            look: Look::Logs,
            is_guided: false,
            has_tall_rows: false,
            term_colors: Vec::new(),
            groups: Vec::new(),
        }
    }

    /// Adds the inputs that only a drawing needs.
    pub(super) fn for_drawing(
        self,
        drawing: &Drawing,
        origin: &'a dyn Fn(MessageId) -> Option<Origin>,
        focus: Focus,
    ) -> Self {
        // `quiet` returns `None` only in a guided run.
        let is_guided = drawing.quiet(()).is_none();
        let term_colors = tokens::term_colors(self.world, self.log, focus);
        let rules = self.servers().next().map_or(Rules::ALL, |server| server.config.rules);
        let look = Look::of(focus, self.log, rules);
        let mut cluster = Self { origin, focus, look, is_guided, term_colors, ..self };
        cluster.has_tall_rows = Rows::are_tall(drawing, &cluster);

        if focus == Focus::Membership {
            cluster.groups = members::groups(&cluster);
        }
        cluster
    }

    /// All servers, including crashed servers with their last state.
    pub(super) fn servers(&self) -> impl Iterator<Item = &'a Server> + use<'a> {
        self.world.nodes().iter().filter_map(|node| node.process.server())
    }

    fn running(&self) -> impl Iterator<Item = &'a Server> + use<'a> {
        let world = self.world;
        self.servers().filter(move |server| world.is_up(server.id))
    }

    pub(super) fn server(&self, id: NodeId) -> Option<&'a Server> {
        self.world.node(id).process.server()
    }

    pub(super) fn size(&self) -> i64 {
        units(self.servers().count())
    }

    /// The latest leader, if it is running and hasn't stepped down.
    pub(super) fn leader(&self) -> Option<&'a Server> {
        self.server(acting_leader(self.world)?).filter(|leader| !self.is_deposed(leader))
    }

    /// Whether an election timer is armed, but expires only when it is forced to.
    pub(super) fn has_manual_elections(&self) -> bool {
        self.running().any(|server| {
            self.world.node(server.id).is_armed(ELECTION) && ring::timer(self, server).is_none()
        })
    }

    /// Whether a leader has been elected in a term later than this server's term.
    fn is_deposed(&self, server: &Server) -> bool {
        self.ghost.leaders().iter().any(|elected| elected.term > server.term())
    }

    /// The time at which a node crashed or was paused, if it hasn't recovered.
    fn silent_since(&self, id: NodeId) -> Option<u64> {
        self.log.outages(id).last().filter(|outage| outage.to.is_none()).map(|outage| outage.from.0)
    }

    /// The voters that would respond to a leader, including itself.
    pub(super) fn reach(&self, leader: &Server) -> Servers {
        let responds = |server: &&Server| {
            self.silent_since(server.id).is_none()
                && (server.id == leader.id
                    || server.term() <= leader.term() && self.log.is_connected(server.id, leader.id))
        };
        set(self.running().filter(responds).map(|server| server.id)).and(leader.configuration.all_voters())
    }

    /// Whether a server is a leader that can commit entries.
    pub(super) fn is_healthy_leader(&self, server: &Server) -> bool {
        server.is_leader()
            && self.silent_since(server.id).is_none()
            && server.configuration.is_quorum(self.reach(server))
    }

    /// The last index of the longest log.
    fn last_index(&self) -> LogIndex {
        self.servers().map(|server| server.log().last_index()).max().unwrap_or_default()
    }

    /// Whether any server has committed `entry` at `index`.
    pub(super) fn is_committed(&self, index: LogIndex, entry: &Entry) -> bool {
        self.ghost
            .committed()
            .get(index.previous().0 as usize)
            .is_some_and(|committed| committed.entry == *entry)
    }

    /// The servers that store the entry that `server` has at `index`, either in their log or in a snapshot.
    pub(super) fn holders(&self, server: &Server, index: LogIndex) -> Servers {
        let stores_entry = |other: &&Server| {
            other.log().base_index() >= index || other.log().term_at(index) == server.log().term_at(index)
        };
        set(self.servers().filter(stores_entry).map(|other| other.id))
    }

    /// The places at which a server's entry, or its lack of one, violates an invariant.
    fn violations(&self) -> impl Iterator<Item = (NodeId, LogIndex)> + use<'a> {
        self.ghost.violations().iter().flat_map(|violation| match *violation {
            Violation::Incomplete { leader: server, index } | Violation::Different { server, index } => {
                vec![(server, index)]
            }
            Violation::Mismatch { one, other, index } => vec![(one, index), (other, index)],
            _ => Vec::new(),
        })
    }

    /// The message whose arrival caused a reply.
    fn cause(&self, reply: &Transit<'_, Message>) -> Option<Origin> {
        let EventKind::Arrival(id) = self.log.records().get(reply.sent_step)?.happening else { return None };
        (self.origin)(id)
    }

    /// Whether a timer caused this step, rather than a request or a reply. Every heartbeat repeats the unacknowledged entries.
    fn is_periodic(&self, step: usize) -> bool {
        self.log.records().get(step).is_some_and(|record| record.happening == EventKind::Timeout)
    }

    /// The latest step, if a lesson pauses after it for its question or a note.
    fn pause(&self) -> Option<&'a Record> {
        self.log.lesson_step()?;
        let records = self.log.records();
        records.last().filter(|record| record.note.is_some() || records.len() == self.log.opening())
    }

    /// The last event of the step at which a lesson pauses.
    fn paused_event(&self) -> Option<&'a Event> {
        self.pause()?;
        let latest = self.events().next()?;
        if latest.step + 1 == self.log.records().len() { Some(latest.event) } else { None }
    }

    /// Whether something that happened at this time is still worth showing, which it is for one election timeout.
    fn is_recent(&self, at: Tick) -> bool {
        self.servers()
            .next()
            .is_some_and(|server| at.0 + server.config.election_timeout.end() > self.log.now())
    }

    /// All events, latest first.
    pub(super) fn events(&self) -> impl Iterator<Item = Logged<'a, Event>> + use<'a> {
        self.log.events::<Event>().rev()
    }

    /// The events since a leader last appended an entry other than a no-op, latest first.
    fn since_write(&self) -> impl Iterator<Item = Logged<'a, Event>> {
        self.events().take_while(|logged| *logged.event != Event::Appended)
    }

    /// The events that are still worth showing, latest first. They expire with time, and at the next write.
    fn recent(&self) -> impl Iterator<Item = Logged<'a, Event>> {
        self.since_write().take_while(|logged| self.is_recent(logged.at))
    }

    /// Whether an event happened within the last half of a heartbeat interval, before the next heartbeats need the links.
    fn is_fresh(&self, event: Logged<'_, Event>) -> bool {
        self.servers().any(|server| self.log.now() <= event.at.0 + server.config.heartbeat_interval / 2)
    }
}

/// Draws the ring with its buttons and messages, and the table beside or below it.
pub(super) fn draw<'a>(
    drawing: Drawing,
    cluster: &Cluster<'_>,
    messages: impl Iterator<Item = Transit<'a, Message>>,
    button: controls::Button<'_>,
) -> Scene {
    let (table_width, table_height) = table::size(&drawing, cluster);
    let narrow_height = NARROW_HEIGHT.max(table_height + ring::narrow_height_min(cluster));
    let mut drawing = drawing.with_height(WIDE_HEIGHT, narrow_height);

    let Rect { width, height, .. } = drawing.bounds();
    let table_y = (height - table_height) / drawing.pick(2, 1);
    let table = Rect::new(width - table_width - drawing.pick(6, 0), table_y, table_width, table_height);
    let ring = drawing.pick(Rect::new(0, 0, table.x - 14, height), Rect::new(0, 0, width, table.y));

    let story = Story::of(cluster);
    let ring = controls::draw(&mut drawing, cluster, ring, button);
    ring::draw(&mut drawing, cluster, &story, ring);
    controls::draw_changes(&mut drawing, cluster, button);
    table::draw(&mut drawing, cluster, &story, table);
    minority::draw_wall(&mut drawing, cluster, story.minority.as_ref(), table);

    ring::connect(&mut drawing, cluster);
    traffic::draw(&mut drawing, cluster, messages);
    description::describe(&mut drawing, cluster, &story);
    drawing.into()
}

pub(super) fn set(ids: impl Iterator<Item = NodeId>) -> Servers {
    ids.fold(Servers::NONE, Servers::with)
}

/// Converts a count to the integer type of coordinates.
fn units(count: impl TryInto<i64>) -> i64 {
    count.try_into().unwrap_or(i64::MAX)
}
