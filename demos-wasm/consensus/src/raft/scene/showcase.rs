//! The showcase of the Raft demos: a ring of servers whose leader the reader can crash, described without Raft's terms.

use crate::raft::demo::ELECTION;
use crate::raft::node::Member;
use crate::raft::node::message::Message;
use crate::raft::node::server::{Role, Server};
use demos_engine::lesson::Showcase;
use demos_engine::scene::EventLog;
use demos_engine::scene::drawing::{Actor, Color, Drawing, Icon, MessageStyle, Token, Transit};
use demos_engine::sim::{Action, Intervention, NodeId, World};

/// The servers at one moment.
struct Cluster<'a> {
    log: EventLog<'a>,
    running: Vec<&'a Server>,
    crashed: Vec<&'a Server>,
}

/// The ring with its sentence and one button, which crashes the leader or, without a majority, restarts the servers.
pub(in crate::raft) fn showcase<'a>(
    drawing: Drawing,
    world: &'a World<Member>,
    log: EventLog<'a>,
    messages: impl Iterator<Item = Transit<'a, Message>>,
) -> Showcase {
    let servers = world.nodes().iter().filter_map(|node| node.process.server());
    let (running, crashed) = servers.partition(|server| world.is_up(server.id));
    let cluster = Cluster { log, running, crashed };

    let mut drawing = drawing.with_height(380, 350);
    drawing.peers(drawing.bounds(), world.ids().map(|id| cluster.actor(id)));
    drawing.messages(messages, 0, style);

    let showcase = Showcase::new(drawing, cluster.text());
    if cluster.running.len() < cluster.majority() {
        showcase.with_action(
            "Restart the servers",
            cluster.crashed.iter().map(|server| Intervention::Restart(server.id)),
        )
    } else {
        showcase.with_action("Crash the leader", cluster.leader().map(Intervention::Crash))
    }
}

fn style(transit: &Transit<'_, Message>) -> MessageStyle {
    let badge = |icon, color, label| Token::badge(icon).color(color).message_label(label);
    match transit.message {
        Message::AppendEntries(_) => {
            MessageStyle::payload(Token::icon(Icon::HEART).color(Color::Teal).message_label("I’m alive"))
        }
        Message::RequestVote { .. } => {
            MessageStyle::payload(badge(Icon::QUESTION, Color::Blue, "vote for me?"))
        }
        Message::Vote { granted: true, .. } => MessageStyle::reply(badge(Icon::CHECK, Color::Green, "yes")),
        Message::Vote { .. } => MessageStyle::reply(badge(Icon::MINUS, Color::Gray, "no")),
        _ => MessageStyle::routine_reply().color(Color::Teal),
    }
}

impl Cluster<'_> {
    fn size(&self) -> usize {
        self.running.len() + self.crashed.len()
    }

    fn majority(&self) -> usize {
        self.size() / 2 + 1
    }

    /// The running servers in the latest term whose role matches.
    fn current(&self, is_wanted: fn(&Role) -> bool) -> Vec<NodeId> {
        let latest = self.running.iter().map(|server| server.term()).max();
        self.running
            .iter()
            .filter(|server| Some(server.term()) == latest && is_wanted(&server.role))
            .map(|server| server.id)
            .collect()
    }

    fn leader(&self) -> Option<NodeId> {
        self.current(|role| matches!(role, Role::Leader(_))).pop()
    }

    fn actor(&self, id: NodeId) -> Actor {
        let actor = Actor::peer(id).color(Color::Gray);
        match self.running.iter().find(|server| server.id == id).map(|server| &server.role) {
            Some(Role::Leader(_)) => actor.color(Color::Teal).filled(true).icon(Icon::CROWN).status("leader"),
            Some(Role::Candidate { .. }) => actor.color(Color::Blue).filled(true).status("asks for votes"),
            _ => self.follower(actor, id),
        }
    }

    /// A follower with its timer. While no server leads or campaigns, the timers count down, and the shortest stands out.
    fn follower(&self, actor: Actor, id: NodeId) -> Actor {
        let left = |id| self.log.countdown(id, ELECTION).map(|(left, _)| left);
        let longest = self.running.first().map(|server| *server.config.election_timeout.end());
        let actor = actor.timer(left(id).zip(longest));

        let are_all_followers = self.current(|role| !matches!(role, Role::Follower { .. })).is_empty();
        if !are_all_followers {
            return actor;
        }

        let Some(own) = left(id) else { return actor };
        let countdown = Token::text(format!("waits {own} ms"));
        if self.running.iter().filter_map(|server| left(server.id)).all(|other| own <= other) {
            actor.color(Color::Blue).status(countdown.bold())
        } else {
            actor.status(countdown)
        }
    }

    /// Says what the reader did last, and what has come of it.
    fn text(&self) -> String {
        // The reader's actions are the interventions after the takeover, and are visited latest first.
        let interventions = self.log.interventions();
        let is_after_takeover = |step: usize| {
            interventions.iter().any(|action| action.what == Intervention::TakeOver && action.step < step)
        };
        let mut actions = interventions.iter().rev().take_while(|action| is_after_takeover(action.step));

        let Some(last) = actions.next() else {
            let state = match self.leader() {
                Some(leader) if self.crashed.is_empty() => {
                    format!("{leader} is their leader. What happens if it crashes?")
                }
                _ => self.outcome(0),
            };
            return format!("These {} servers keep copies of the same data. {state}", self.size());
        };

        // The button restarts several servers at the same instant, which counts as one action.
        let is_restart = |what| matches!(what, Intervention::Restart(_));
        let is_group_restart =
            actions.next().is_some_and(|previous| previous.at >= last.at && is_restart(previous.what));
        let was_leader = |id: NodeId| self.crashed.iter().any(|server| server.id == id && server.is_leader());

        let action = match last.what {
            Intervention::Crash(id) if was_leader(id) => format!("You crashed {id}, the leader."),
            Intervention::Crash(id) => format!("You crashed {id}."),
            Intervention::Restart(id) if !is_group_restart => format!("You restarted {id}."),
            _ => "You restarted the servers.".to_owned(),
        };
        format!("{action} {}", self.outcome(last.step))
    }

    /// Describes the cluster's state, given the step of the reader's last action.
    fn outcome(&self, since: usize) -> String {
        let running = self.running.len();
        let size = self.size();
        let majority = self.majority();

        if running == 0 {
            return "Every server is down, but the data is safe on their disks.".to_owned();
        }
        if running < majority {
            return format!(
                "Every decision needs {majority} of the {size} servers, so with only {running} running, the cluster waits rather than risk a disagreement."
            );
        }

        let Some(leader) = self.leader() else {
            return match self.current(|role| matches!(role, Role::Candidate { .. }))[..] {
                [] => "The servers are waiting to hear from a leader, each for a random time.".to_owned(),
                [id] => format!("{id} has waited long enough, and asks the others to make it the leader."),
                _ => format!(
                    "Several servers ask for votes at once. If none gets {majority}, they will try again."
                ),
            };
        };

        let is_new = self.log.records()[since..]
            .iter()
            .any(|record| record.action == Some(Action::Fire(leader, ELECTION)));
        let state = if is_new {
            format!("The servers voted, and {leader} is the new leader.")
        } else {
            format!("The cluster carries on, with {leader} as its leader.")
        };

        let spare_servers = running - majority;
        let next = match spare_servers {
            0 if running < size => " Can it survive one more crash?",
            _ if is_new => " The vote was automatic.",
            _ => "",
        };
        state + next
    }
}
