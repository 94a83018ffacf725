//! The stages of an election as bands beside the ring: the heartbeats, the election timers, and the votes. A last band
//! shows the write that the election must preserve. Free play puts the timers and votes in the table of logs.

use super::headline::Headline;
use super::tally::{Kind, Tally};
use super::view::label;
use super::{Cluster, Event, ring, tokens};
use crate::raft::node::server::Server;
use demos_engine::scene::drawing::{Align, Color, Drawing, Icon, Part, Style, Token};
use demos_engine::sim::Intervention;

/// The maximum number of missed heartbeats that are drawn.
const MISSED_BEATS_MAX: u64 = 3;

/// The number of recent events that are searched for the timeout that began an election.
const TIMEOUT_SEARCH_DEPTH: usize = 128;

/// The number of heartbeat intervals that the first band shows.
const BEATS: u64 = 5;

pub(super) struct Election<'a> {
    drawing: &'a Drawing,
    cluster: &'a Cluster<'a>,
    tally: Option<Tally<'a>>,
    /// The leading candidate, or the server that has just won, if its timer was the first to expire.
    first: Option<&'a Server>,
    /// The leader whose heartbeats the first band shows, even if they have stopped.
    leader: Option<&'a Server>,
    /// Whether the bands explain an election, which they do only if the timeout followed the last heartbeat.
    is_explained: bool,
}

pub(super) fn part(drawing: &Drawing, cluster: &Cluster<'_>) -> Part {
    let election = Election::new(drawing, cluster);
    let heading = drawing
        .pick(election.heartbeats(), election.labeled("", election.slots(|it| name(cluster, it).into())));
    let headline =
        Part::from(Headline::of(cluster).map(|it| it.line(drawing))).min_size((0, drawing.pick(42, 24)));
    let bands = [heading, election.timers(), election.votes()].into_iter().chain(election.write());
    // On a phone, the spare room goes above the bands, for the captions of the lowest servers.
    let column = Part::column(bands.chain([headline])).gap(drawing.pick(10, 5));
    column.align(Align::Center, drawing.pick(Align::Center, Align::End))
}

fn name(cluster: &Cluster<'_>, server: &Server) -> Token {
    Token::text(server.id.to_string()).bold().faded(!cluster.world.is_up(server.id))
}

/// The time since which a leader's heartbeats have reached no server, and what happens to them.
fn silence(cluster: &Cluster<'_>, leader: &Server) -> Option<(u64, &'static str)> {
    cluster.silent_since(leader.id).map(|since| (since, "stop")).or_else(|| {
        let links = cluster.log.scheduler().links();
        let is_cut_off = cluster.running().all(|it| it.id == leader.id || !links.get(leader.id, it.id).up);
        let mut actions = cluster.log.interventions().iter().filter(|_| is_cut_off);
        let cut =
            actions.rfind(|it| matches!(it.what, Intervention::Partition(_) | Intervention::Cut(..)))?;
        Some((cut.at.0, "are lost"))
    })
}

impl<'a> Election<'a> {
    pub(super) fn new(drawing: &'a Drawing, cluster: &'a Cluster<'a>) -> Self {
        let tally = Tally::focal(cluster).filter(Tally::is_election);
        let candidate = tally.filter(|it| it.kind == Kind::Votes && (it.is_fresh || !it.has_succeeded));
        let timeout =
            candidate.map(|it| it.server).filter(|it| cluster.world.is_up(it.id)).and_then(|server| {
                let this_term = cluster
                    .events()
                    .take(TIMEOUT_SEARCH_DEPTH)
                    .filter(|it| *it.event == Event::TimedOut(server.term()));
                let timeouts: Vec<_> = this_term.collect();
                let is_tied = matches!(timeouts[..], [.., second, first] if second.at == first.at);
                timeouts.last().copied().filter(|it| it.node == server.id && !is_tied && !cluster.is_split())
            });
        let first = timeout.and_then(|it| cluster.server(it.node));

        let winner = first.filter(|it| it.is_leader());
        let mut leaders = cluster
            .ghost
            .leaders()
            .iter()
            .rev()
            .filter(|it| winner.is_none_or(|winner| it.term < winner.term()));
        let leader = leaders.next().and_then(|it| cluster.server(it.id)).filter(|it| it.is_leader());

        let is_explained = timeout.is_some_and(|timeout| {
            leader.is_none_or(|it| silence(cluster, it).is_some_and(|(since, _)| since <= timeout.at.0))
        });
        Self { drawing, cluster, tally, first, leader, is_explained }
    }

    /// Numbers a band's title while the bands explain an election.
    fn step(&self, number: u8, title: impl Into<String>) -> String {
        if self.is_explained && !self.cluster.is_free {
            format!("{number}. {}", title.into())
        } else {
            title.into()
        }
    }

    /// Puts a title above a band in a wide drawing, and before it in a narrow one.
    fn labeled(&self, title: impl Into<Token>, band: Part) -> Part {
        let title = Part::from(title.into().bold().scaled(self.drawing.pick(112, 100)));
        let title = title.align(Align::Start, Align::Center).min_size((46, 0));
        Part::cross_flow([title, band.grow(self.drawing.pick(0, 1))]).gap(4)
    }

    fn band(&self, (title, word): (String, &str), (color, style): (Color, Style), slots: Part) -> Part {
        let title = Token::text(self.drawing.pick(title, word.to_owned()));
        let title = title.color(if color == Color::Gray { Color::Ink } else { color });
        self.labeled(title, slots.framed(color, style).fill())
    }

    /// A row with one slot for each server.
    fn slots(&self, slot: impl Fn(&Server) -> Part) -> Part {
        Part::row(self.cluster.servers().map(slot)).evenly().gap(0).padding(4, 4)
    }

    /// A row of large tokens, each above its server's name in a wide drawing.
    fn named_slots(&self, token: impl Fn(&Server, i64) -> Part) -> Part {
        let scale = self.drawing.pick(175, 150).min(1_050 / self.cluster.size());
        self.slots(|server| {
            let slot = token(server, scale).min_size((0, self.drawing.pick(44, 32)));
            let name = self.drawing.pick(Some(name(self.cluster, server).into()), None);
            Part::column([slot].into_iter().chain(name)).gap(2)
        })
    }

    /// A heart for each recent round of heartbeats, and a dashed one for each interval without one.
    pub(super) fn heartbeats(&self) -> Part {
        let (title, sent, missed) =
            match self.leader.and_then(|it| Some((it, u64::from(it.leader()?.round.0)))) {
                None if self.tally.is_some_and(|it| it.has_succeeded) => {
                    ("no heartbeats arrived".to_owned(), 0, BEATS)
                }
                None => ("no heartbeats arrive".to_owned(), 0, BEATS),
                Some((leader, rounds)) => match silence(self.cluster, leader) {
                    None => (format!("{} sends heartbeats", leader.id), rounds.min(BEATS), 0),
                    Some((since, fate)) => {
                        let intervals = self.cluster.log.now().saturating_sub(since)
                            / leader.config.heartbeat_interval.max(1);
                        let missed = (intervals + 1).min(MISSED_BEATS_MAX);
                        (format!("{}’s heartbeats {fate}", leader.id), rounds.min(BEATS - missed), missed)
                    }
                },
            };

        let heart = |beat| {
            let heart = Token::icon(Icon::HEART).color(Color::Teal).scaled(130);
            let heart = if beat < sent { heart } else { heart.color(Color::Gray).style(Style::Dashed) };
            Part::from((beat < sent + missed).then_some(heart)).min_size((0, 32)).grow(1)
        };
        let hearts = Part::row((0..BEATS).map(heart).chain([Token::note("time →").into()])).padding(12, 6);
        self.band((self.step(1, title), ""), (Color::Gray, Style::Soft), hearts)
    }

    fn timers(&self) -> Part {
        let cluster = self.cluster;
        let (title, color) = self.first.map_or(("election timers".to_owned(), Color::Gray), |it| {
            let title = format!("{} times out{}", it.id, if self.is_explained { " first" } else { "" });
            (self.step(2, title), tokens::term_color(cluster, it.term()))
        });
        self.band(
            (title, "timers"),
            (color, Style::Soft),
            self.named_slots(|it, scale| self.timer(it, scale)),
        )
    }

    /// A server's election timer as on the ring, or else the reason why it isn't running.
    pub(super) fn timer(&self, server: &Server, scale: i64) -> Part {
        let cluster = self.cluster;
        let own = ring::color(cluster, server);
        let is_up = cluster.world.is_up(server.id);

        let token = match ring::timer(cluster, server).filter(|_| is_up) {
            _ if self.first.is_some_and(|it| it.id == server.id) => {
                Token::badge(Icon::CLOCK).color(tokens::term_color(cluster, server.term()))
            }
            Some((left, total)) => Token::gauge(left, total, "").color(own).scaled(92),
            None if is_up && server.is_leader() && cluster.is_deposed(server) && !cluster.is_free => {
                return Token::note("old\nleader").into();
            }
            None if is_up && server.is_leader() => Token::icon(Icon::CROWN).color(own).scaled(85),
            None => Token::icon(Icon::MINUS).color(Color::Gray).scaled(60),
        };
        token.scaled(scale).into()
    }

    fn is_past(&self) -> bool {
        self.tally.is_some_and(|it| !it.is_recent(self.cluster))
    }

    fn is_won(&self) -> bool {
        !self.is_past()
            && self.tally.is_some_and(|it| it.has_succeeded)
            && self.cluster.ghost.breaches().is_empty()
    }

    /// The frame around the votes, which is green while the winner's victory is recent.
    pub(super) fn votes_frame(&self) -> (Color, Style) {
        if self.is_won() { (Color::Green, Style::Outline) } else { (Color::Gray, Style::Soft) }
    }

    /// A slot for each server's vote.
    fn votes(&self) -> Part {
        let cluster = self.cluster;
        let title = match self.tally.filter(|_| !cluster.is_split()) {
            Some(it) if self.is_past() => format!("votes that elected {}", it.server.id),
            Some(it) if self.is_won() => self.step(3, format!("a majority votes for {}", it.server.id)),
            Some(it) => self.step(3, format!("{} for {}", it.unit(), it.server.id)),
            None => "votes".to_owned(),
        };
        let word = match self.tally.filter(|_| !cluster.is_split()) {
            Some(it) if it.kind == Kind::PreVotes => "pre-\nvotes".to_owned(),
            Some(it) => format!("votes\nfor {}", it.server.id),
            None => "votes".to_owned(),
        };
        self.band((title, &word), self.votes_frame(), self.named_slots(|it, scale| self.vote(it, scale)))
    }

    pub(super) fn vote(&self, server: &Server, scale: i64) -> Part {
        let blank = Token::icon(tokens::BLANK_BALLOT).color(Color::Gray).style(Style::Dashed);
        let blank = blank.scaled(scale).key(format!("slot {}", server.id));
        let Some(tally) = self.tally else { return blank.into() };
        Part::from(self.ballot(&tally, server, scale).unwrap_or(blank).faded(self.is_past()))
            .held_by(tally.server.id)
    }

    /// The vote that the candidate has received from a server, the rival that got it, or the server's refusal.
    fn ballot(&self, tally: &Tally<'_>, server: &Server, scale: i64) -> Option<Token> {
        let cluster = self.cluster;
        let candidate = tally.server;
        let is_split = cluster.is_split();

        if tally.members.has(server.id) && !is_split {
            let is_binding = tally.kind == Kind::Votes;
            let vote = if is_binding {
                tokens::vote(server.id, candidate.term()).color(tokens::candidate_color(cluster, candidate))
            } else {
                tokens::pre_vote(server.id)
            };
            return Some(vote.scaled(scale));
        }

        let is_same_election = tally.kind == Kind::Votes && server.term() == candidate.term();
        if let Some(choice) = server.persistent.voted_for.filter(|_| is_same_election) {
            let is_rival = is_split || choice != candidate.id;
            let words =
                Token::text(if cluster.is_free { choice.to_string() } else { format!("for\n{choice}") });
            let words = words
                .bold()
                .color(tokens::term_color(cluster, server.term()))
                .key(format!("choice {}", server.id));
            // The vote is late or lost, but an empty slot would say that the server never voted.
            return if is_rival { Some(words) } else { cluster.is_free.then(|| Token::note("voted")) };
        }

        let own = cluster.events().filter(|it| it.node == candidate.id);
        let mut attempt = own.take_while(|it| *it.event != Event::Campaign);
        let denial = if cluster.is_free { Token::text("no") } else { Token::chip("no") };
        let denial = denial.color(Color::Gray).style(Style::Outline).key(format!("denial {}", server.id));
        attempt.any(|it| *it.event == Event::Denied(server.id)).then_some(denial)
    }

    /// The only write, which every server stores.
    fn write(&self) -> Option<Part> {
        let entry = self.cluster.writes().next()?;
        let chip = Token::chip(label(entry)).color(tokens::term_color(self.cluster, entry.term)).scaled(94);
        let slots = self.slots(|server| Part::from(chip.clone()).held_by(server.id));
        Some(self.band(("committed in every log".to_owned(), "log"), (Color::Gray, Style::Soft), slots))
    }
}
