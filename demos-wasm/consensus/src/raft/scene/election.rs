//! The columns of the latest elections. Each cell names the candidate that a server voted for, or says why it refused.

use super::events::Objection;
use super::look::Look;
use super::table::Poll;
use super::tally::{Kind, Tally};
use super::view::label;
use super::{Cluster, Event, Focus, set, tokens, units};
use crate::raft::node::configuration::Servers;
use crate::raft::node::log::{Entry, LogIndex, Payload, Term};
use crate::raft::node::server::Role;
use demos_engine::order::in_order;
use demos_engine::scene::drawing::{Color, Drawing, Rect, Style, Token};
use demos_engine::sim::NodeId;

#[derive(Clone, Copy)]
struct Ballot {
    voter: NodeId,
    candidate: NodeId,
    /// Whether the vote has reached the candidate.
    is_counted: bool,
}

/// The votes of one term.
pub(super) struct Election {
    pub(super) term: Term,
    ballots: Vec<Ballot>,
    objections: Vec<(NodeId, Objection)>,
    /// There is at most one, unless a safety rule is off.
    winners: Vec<NodeId>,
    /// The last committed index when the election began, and the servers that stored its entry then.
    committed: (LogIndex, Servers),
    /// Whether the election is open, or its result is still news.
    pub(super) is_current: bool,
}

/// A committed entry that some server lacked when an election began, so that the election restriction had to protect it.
#[derive(Clone, Copy)]
pub(super) struct Stake {
    pub(super) index: LogIndex,
    /// The servers that stored the entry when the election began.
    pub(super) holders: Servers,
    /// The holders that voted for the winner, if there is one.
    pub(super) overlap: Servers,
    /// The holders that have refused, once the other running servers are too few to elect anyone.
    pub(super) objectors: Servers,
    /// The winner, or the candidate with the most votes.
    pub(super) candidate: NodeId,
}

impl Stake {
    pub(super) fn entry<'a>(&self, cluster: &Cluster<'a>) -> Option<&'a Entry> {
        Some(&cluster.ghost.committed().get(self.index.previous().0 as usize)?.entry)
    }
}

impl Election {
    /// The latest elections since the last write, in order of their terms. A scene about elections has room for two, and
    /// keeps one after a write, unless that is the cluster's first.
    pub(super) fn recent(cluster: &Cluster<'_>) -> Vec<Self> {
        let limit = match cluster.focus {
            _ if matches!(cluster.look, Look::Writes | Look::Service) => return Vec::new(),
            Focus::Elections => 2,
            Focus::Clients | Focus::Terms => 1,
            Focus::Membership => return Vec::new(),
        };

        let mut elections: Vec<Self> = Vec::new();
        let mut needed = limit;
        for logged in cluster.events() {
            if *logged.event == Event::Appended {
                needed = if cluster.ghost.leaders().len() > 1 { limit - 1 } else { 0 };
            }
            if elections.len() >= needed {
                break;
            }
            if let Event::Candidacy { term, .. } = *logged.event
                && elections.iter().all(|election| election.term != term)
            {
                elections.push(Self::of(cluster, term));
            }
        }

        let mut elections = in_order(elections, |election| u64::from(election.term.0));
        if let [earlier, _] = &mut elections[..] {
            earlier.is_current = false;
        }
        elections
    }

    fn of(cluster: &Cluster<'_>, wanted: Term) -> Self {
        let (mut ballots, mut objections, mut winners) = (Vec::<Ballot>::new(), Vec::new(), Vec::new());
        let mut committed = None;
        let mut is_news = false;
        for logged in cluster.log.events::<Event>() {
            let node = logged.node;
            match *logged.event {
                Event::Candidacy { term, commit_index, holders } if term == wanted => {
                    committed.get_or_insert((commit_index, holders));
                    ballots.push(Ballot { voter: node, candidate: node, is_counted: true });
                }
                Event::Voted(term, candidate) if term == wanted => {
                    ballots.push(Ballot { voter: node, candidate, is_counted: false });
                }
                Event::Counted(term, voter) if term == wanted => {
                    for ballot in ballots.iter_mut().filter(|it| (it.voter, it.candidate) == (voter, node)) {
                        ballot.is_counted = true;
                    }
                }
                Event::Refused(term, objection) if term == wanted => objections.push((node, objection)),
                Event::Elected(term, _) if term == wanted => {
                    winners.push(node);
                    // Where elections aren't the subject, a victory is news only for a moment.
                    let still_leads = cluster.running().any(|server| server.id == node && server.is_leader());
                    is_news = still_leads && (cluster.focus == Focus::Elections || cluster.is_fresh(logged));
                }
                Event::Appended => is_news = false,
                _ => {}
            }
        }

        let is_open = winners.is_empty()
            && cluster.running().any(|it| it.term() == wanted && matches!(it.role, Role::Candidate { .. }));
        let committed = committed.unwrap_or_default();
        Self { term: wanted, ballots, objections, winners, committed, is_current: is_open || is_news }
    }

    /// The servers whose votes have reached a candidate.
    fn voters_of(&self, candidate: NodeId) -> Servers {
        set(self.ballots.iter().filter(|it| it.candidate == candidate && it.is_counted).map(|it| it.voter))
    }

    fn candidates(&self) -> Servers {
        set(self.ballots.iter().map(|ballot| ballot.candidate))
    }

    /// The winners, or else the candidates with the most votes.
    fn favorites(&self) -> Servers {
        if !self.winners.is_empty() {
            return set(self.winners.iter().copied());
        }
        let most = self.candidates().iter().map(|id| self.voters_of(id).count()).max();
        set(self.candidates().iter().filter(|id| Some(self.voters_of(*id).count()) == most))
    }

    /// Whether a vote was cast, but hasn't reached its candidate.
    pub(super) fn has_uncounted_vote(&self) -> bool {
        self.ballots.iter().any(|ballot| !ballot.is_counted)
    }

    /// The committed entry that this election puts at risk. A candidate beside a working leader puts nothing at risk.
    pub(super) fn stake(&self, cluster: &Cluster<'_>) -> Option<Stake> {
        let (index, holders) = self.committed;
        let is_harmless =
            self.winners.is_empty() && cluster.leader().is_some_and(|it| cluster.is_healthy_leader(it));
        let is_on_every_server = i64::from(holders.count()) == cluster.size();
        let shows_stakes = cluster.focus == Focus::Elections && cluster.look == Look::Logs;
        if !shows_stakes || !self.is_current || is_harmless || is_on_every_server {
            return None;
        }

        let voters = self.winners.first().map_or(Servers::NONE, |winner| self.voters_of(*winner));
        let candidate = self.favorites().iter().next()?;
        let refused = holders.and(set(self.objections.iter().map(|(voter, _)| *voter)));
        let others = set(cluster.running().map(|server| server.id)).except(refused);
        let is_blocked = self.winners.is_empty() && i64::from(others.count()) * 2 <= cluster.size();
        let objectors = if is_blocked { refused } else { Servers::NONE };
        Some(Stake { index, holders, overlap: holders.and(voters), objectors, candidate })
    }

    /// The count of the favorites' votes, and the words for what it means, longest first.
    fn result(&self, cluster: &Cluster<'_>) -> (String, [String; 2]) {
        let favorites = self.favorites();
        let id = favorites.iter().next().unwrap_or(NodeId(0));
        let count = format!("{} of {}", self.voters_of(id).count(), cluster.size());

        // The vote is split only once the servers that haven't voted are too few to elect anyone.
        let undecided = cluster.running().filter(|it| self.choices(it.id).is_empty()).count();
        let cast = |id| self.ballots.iter().filter(|ballot| ballot.candidate == id).count();
        let can_win = |id| units(cast(id) + undecided) * 2 > cluster.size();
        let is_split =
            self.candidates().count() > 1 && !(self.is_current && self.candidates().iter().any(can_win));
        let (long, short) = match (self.winners.len(), self.is_current) {
            (1, true) => (format!("{id} wins"), "wins"),
            (1, false) => (format!("{id} won"), "won"),
            (2.., _) => ("two winners".to_owned(), "2 win"),
            _ if is_split => ("split vote".to_owned(), "split"),
            (0, true) if favorites.count() > 1 => ("tied so far".to_owned(), "tied"),
            (0, true) => (format!("{id} needs {}", cluster.size() / 2 + 1), "votes"),
            (0, false) => (format!("{id} lost"), "lost"),
        };
        (count, [long, short.to_owned()])
    }

    /// The number of the favorites' votes, and the words for it, such as `3 of 5: majority` or `1 each`.
    pub(super) fn standing(&self, cluster: &Cluster<'_>) -> (u32, String) {
        let favorites = self.favorites();
        let votes = favorites.iter().next().map_or(0, |id| self.voters_of(id).count());
        let words = if favorites.count() > 1 {
            format!("{votes} each")
        } else {
            format!(
                "{votes} of {}{}",
                cluster.size(),
                if self.winners.is_empty() { "" } else { ": majority" }
            )
        };
        (votes, words)
    }

    /// The election in words, for screen readers.
    pub(super) fn description(&self, cluster: &Cluster<'_>) -> String {
        let (count, [verdict, _]) = self.result(cluster);
        let mut phrases = vec![format!("Term {}: {count} votes, {verdict}", self.term)];
        for server in cluster.servers() {
            let choices = self.choices(server.id);
            if let Some(objection) = self.objection(server.id).filter(|_| choices.is_empty()) {
                phrases.push(format!("{} said {}", server.id, reasons(cluster, objection)[0]));
            } else if !choices.is_empty() {
                phrases.push(format!("{} voted for {choices}", server.id));
            }
        }
        phrases.join("; ")
    }

    /// The candidates that a server voted for. There is at most one, unless a safety rule is off.
    fn choices(&self, voter: NodeId) -> Servers {
        set(self.ballots.iter().filter(|ballot| ballot.voter == voter).map(|ballot| ballot.candidate))
    }

    fn objection(&self, voter: NodeId) -> Option<Objection> {
        self.objections.iter().rfind(|(id, _)| *id == voter).map(|(_, objection)| *objection)
    }

    /// A server's vote or refusal. `cell` has the size of its chip.
    fn cell(&self, drawing: &Drawing, cluster: &Cluster<'_>, voter: NodeId, cell: Rect) -> Option<Token> {
        let choices = self.choices(voter);
        let Some(choice) = choices.iter().next() else {
            let reasons = reasons(cluster, self.objection(voter)?);
            let chip = tokens::cell(drawing, &reasons.each_ref().map(String::as_str), cell);
            return Some(chip.color(Color::Red).style(if self.is_current {
                Style::Outline
            } else {
                Style::Soft
            }));
        };
        if choices.count() > 1 {
            return Some(tokens::cell(drawing, &[&choices.to_string(), "twice"], cell).color(Color::Red));
        }

        let style = if !self.voters_of(choice).has(voter) {
            Style::Dashed
        } else if !self.is_current {
            Style::Soft
        } else if self.favorites() == Servers::only(choice) {
            Style::Solid
        } else {
            Style::Outline
        };
        let chip = tokens::cell(drawing, &[&format!("for {choice}"), &choice.to_string()], cell);
        Some(chip.color(tokens::term_color(cluster, self.term)).style(style))
    }

    fn poll(&self, drawing: &Drawing, cluster: &Cluster<'_>, cell: Rect) -> Poll {
        let term = self.term;
        let color = tokens::term_color(cluster, term);
        let heading = tokens::fitting(
            drawing,
            &[&format!("term {term} votes"), &format!("term {term}")],
            cell.width + 10,
        );
        let vote = |id| Some((id, self.cell(drawing, cluster, id, cell)?.key(format!("ballot {term}"))));
        let (count, [verdict, short_verdict]) = self.result(cluster);
        let outlined = if self.is_current { &self.winners[..] } else { &[] };
        Poll {
            heading: Token::note(heading).bold().color(color).key(format!("election {term}")),
            cells: cluster.world.servers().filter_map(vote).collect(),
            outlines: outlined.iter().map(|winner| self.voters_of(*winner)).collect(),
            count,
            verdict: tokens::fitting(drawing, &[&verdict, &short_verdict], cell.width + 10),
            color: if self.winners.len() > 1 { Color::Red } else { color },
        }
    }
}

/// The words for a refusal, from the most to the least informative.
fn reasons(cluster: &Cluster<'_>, objection: Objection) -> [String; 3] {
    let (reason, short_reason) = match objection {
        Objection::LaterTerm(term) => (format!("in term {term}"), format!("term {term}")),
        Objection::Log { last, has_later_term } => {
            let comparison = if has_later_term { "newer" } else { "longer" };
            match last.filter(|entry| entry.payload != Payload::NoOp && cluster.focus != Focus::Terms) {
                Some(entry) => (format!("has {}", label(&entry)), comparison.to_owned()),
                None => (format!("{comparison} log"), comparison.to_owned()),
            }
        }
    };
    [format!("no: {reason}"), format!("no: {short_reason}"), "no".to_owned()]
}

/// The column of the pre-candidate with the most pre-votes, if there is one. Pre-votes bind nobody, so they are gray.
fn pre_vote_poll(drawing: &Drawing, cluster: &Cluster<'_>, cell: Rect) -> Option<Poll> {
    let pre_candidates = cluster.running().filter(|server| matches!(server.role, Role::PreCandidate { .. }));
    let tallies = pre_candidates.filter_map(|server| Tally::of(cluster, server));
    let tally = tallies.filter(|it| it.kind == Kind::PreVotes).max_by_key(|it| it.members.count())?;
    let id = tally.server.id;

    let mut cells = Vec::new();
    for voter in tally.members.iter() {
        cells.push((
            voter,
            tokens::cell(drawing, &[&format!("for {id}"), &id.to_string()], cell).color(Color::Gray),
        ));
    }
    let own_events = cluster.events().filter(|logged| logged.node == id);
    for logged in own_events.take_while(|logged| *logged.event != Event::PreCandidacy) {
        if let Event::PreVoteDenied(voter) = *logged.event
            && cells.iter().all(|(other, _)| *other != voter)
        {
            cells.push((voter, tokens::cell(drawing, &["no"], cell).color(Color::Red)));
        }
    }

    let needs = format!("needs {}", cluster.size() / 2 + 1);
    Some(Poll {
        heading: Token::note(tokens::fitting(drawing, &["pre-votes", "pre-vote", "pre"], cell.width + 10))
            .bold(),
        cells: cells.into_iter().map(|(id, chip)| (id, chip.style(Style::Outline).key("pre-vote"))).collect(),
        outlines: Vec::new(),
        count: tally.count(),
        verdict: tokens::fitting(drawing, &[&format!("{id} {needs}"), &needs], cell.width + 10),
        color: Color::Gray,
    })
}

/// The columns of the elections, followed by that of a pre-vote unless an election is open.
pub(super) fn polls(
    drawing: &Drawing,
    cluster: &Cluster<'_>,
    elections: &[Election],
    cell: Rect,
) -> Vec<Poll> {
    let mut polls: Vec<Poll> =
        elections.iter().map(|election| election.poll(drawing, cluster, cell)).collect();
    if !elections.iter().any(|election| election.is_current && election.winners.is_empty()) {
        polls.extend(pre_vote_poll(drawing, cluster, cell));
    }
    polls
}
