//! The guided runs. They partition the network and press keys as a reader would, and the outcome isn't scripted.
//!
//! All runs follow the same sequence, so each is defined by a table: the initial text, the edits made during the
//! partition, and the narration.

use super::demo::{CrdtText, Options};
use super::node::document::Algorithm;
use super::node::words::quote;
use super::node::{Key, Replica, Stroke};
use super::requests;
use demos_engine::figure::{Cue, CueOf, Demo, MissionOf, NowOf, QuestionOf, Scenario, ScenarioOf};
use demos_engine::lesson::{Choices, Judgement, Mission, MissionStatus, Question, Solution};
use demos_engine::sim::{Groups, Intervention, NodeId};

/// The maximum number of characters of a document that the narration quotes.
const QUOTE_MAX: usize = 40;

const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);
/// The character that represents Backspace in a guided run's list of keystrokes.
const BACKSPACE: char = '⌫';

/// The script of one guided run: its initial text, offline edits and narration.
struct Story {
    /// The initial text of all replicas.
    base: &'static str,
    /// The offline edits, each as a replica, a position and the keys pressed.
    typed: &'static [(NodeId, usize, &'static str)],
    /// The narration after the partition, after the edits, and after convergence. `①` and `②` are placeholders for the
    /// texts of S1 and S2, and `Ⓕ` and `Ⓡ` for S1's text in Fugue and RGA order. A `‖` separates the narration for
    /// Fugue (before it) from the narration for RGA (after it).
    narration: [&'static str; 3],
}

const TWO_NAMES: Story = Story {
    base: "Hi !",
    typed: &[(S1, 3, "Ann"), (S2, 3, "Ben")],
    narration: [
        "Ann and Ben go offline, and each types a name in front of the “!”. Each replica applies its own edits immediately.",
        "S1 sees “①” and S2 sees “②”. In each tree, a letter points to the character that it is attached to.",
        "S1 sees “①” and S2 sees “②”. Only the first letters compete, and the lower editor ID goes first. Every other letter is attached to the one before it, so each name stays whole.‖S1 sees “①” and S2 sees “②”. Both names were inserted after the same character and have the same timestamp, so RGA puts the higher editor ID first.",
    ],
};

const STORIES: [Story; 5] = [
    TWO_NAMES,
    Story {
        base: "Buy:",
        typed: &[(S1, 4, "a"), (S1, 4, "e"), (S1, 4, "t"), (S2, 4, "m"), (S2, 4, "a"), (S2, 4, "j")],
        narration: [
            "Ann and Ben go offline and type backward: each letter goes directly after the colon, in front of the previous one.",
            "S1 sees “①” and S2 sees “②”. In Fugue’s tree, each letter is a left child of the previous one, so a word forms one branch.‖S1 sees “①” and S2 sees “②”. In RGA’s tree, every letter is a child of the colon, so a word’s letters aren’t kept together.",
            "From the same operations, Fugue produces “Ⓕ” and RGA produces “Ⓡ”. RGA sorts the children of the colon by timestamp, which interleaves the words.",
        ],
    },
    Story {
        base: "cat",
        typed: &[(S1, 2, "⌫"), (S2, 2, "r")],
        narration: [
            "Both editors go offline. S1 deletes the “a”, while S2 types an “r” after that “a”.",
            "S1 sees “①” and S2 sees “②”. The deleted “a” stays in S1’s tree as a tombstone.",
            "S1 sees “①” and S2 sees “②”. Both edits took effect: the “a” is deleted, and the “r” follows the tombstone of the “a”.",
        ],
    },
    Story {
        base: "boook",
        typed: &[(S1, 2, "⌫"), (S2, 2, "⌫")],
        narration: [
            "Ann and Ben go offline, and each deletes the first “o”.",
            "S1 sees “①” and S2 sees “②”. The two deletions refer to the same character.",
            "S1 sees “①” and S2 sees “②”. The second deletion of the same character changed nothing.",
        ],
    },
    Story { typed: &[(S1, 3, "Ann"), (S2, 3, "Bob")], ..TWO_NAMES },
];

const BOTH_NAMES: QuestionOf<CrdtText> = Question {
    id: "same-position",
    text: "S1 and S2 go offline, and each types a name in front of the “!”. What do they see after they reconnect?",
    choices: Choices::Answers(&[
        "Only the name that was typed last",
        "Both names, one after the other",
        "The letters of both, interleaved",
    ]),
    judge: |now, _, _| {
        let text = replica(now, S1).text();
        let intact_names = ["Ann", "Ben", "Bob"].iter().filter(|name| text.contains(**name)).count();
        let has_all_letters = text.chars().count() == "Hi AnnBen!".len();
        Judgement::answer(
            match intact_names {
                2 => 1,
                _ if has_all_letters => 2,
                _ => 0,
            },
            format!(
                "{} Each name is attached to a neighboring character’s ID, so neither overwrites the other.",
                shown(now)
            ),
        )
    },
};

const SAME_POSITION: ScenarioOf<CrdtText> = Scenario {
    id: "same-position",
    title: "Two words at the same position",
    questions: &[BOTH_NAMES],
    answer: "Both names stay intact, and every replica has the same text. Concurrent edits have no inherent order, so the editors’ IDs decide which name comes first.",
    now_try: "Switch Ann offline, type a word at the end in each editor, and go back online. Whose word is first?",
    options: &[],
    requires: &[],
    opening: is_open,
    cues: &StoryCues::<0>::CUES,
};

/// Free play starts with an empty document.
pub(super) const FREE_PLAY: ScenarioOf<CrdtText> =
    Scenario { opening: has_started, ..Scenario::new("free-play", "Free play") };

/// All guided runs.
pub(super) const ALL: &[ScenarioOf<CrdtText>] = &[
    SAME_POSITION,
    Scenario {
        id: "from-the-top",
        title: "Two words typed backward",
        questions: &[Question {
            id: "mixed-letters",
            text: "S1 and S2 edit offline with Fugue, the default. After the colon, S1 types “tea” and S2 types “jam”, both last letter first. What do they see after they reconnect?",
            choices: Choices::Answers(&["Two whole words", "The letters of both, interleaved"]),
            judge: |now, _, _| {
                let text = replica(now, S1).text();
                Judgement::answer(usize::from(!(text.contains("tea") && text.contains("jam"))), shown(now))
            },
        }],
        answer: "Fugue can attach a letter to the character on its right, so each word stays in one branch. RGA records only that every letter was typed after the colon, so it interleaves the words. Both algorithms converge, but convergence does not guarantee that the authors’ intent is preserved.",
        now_try: "Turn off “Prevent interleaving” to merge with RGA. Do the two words stay whole?",
        options: &[],
        requires: &[],
        opening: is_open,
        cues: &StoryCues::<1>::CUES,
    },
    Scenario {
        id: "after-deleted",
        title: "Insert after a deleted character",
        questions: &[Question {
            id: "place-is-gone",
            text: "S1 deletes the “a” of “cat”. Concurrently, S2 types an “r” after that “a”. What do they see after they sync?",
            choices: Choices::Answers(&["cart", "crt", "ct"]),
            judge: |now, _, _| {
                let text = replica(now, S1).text();
                let answer = ["cart", "crt"].iter().position(|known| *known == text).unwrap_or(2);
                Judgement::answer(answer, shown(now))
            },
        }],
        answer: "The “r” appears where the deleted letter was. A deleted character stays in the tree as a tombstone, so concurrent operations can still refer to it.",
        now_try: "Delete all the text in one editor. What stays in the tree?",
        options: &[],
        requires: &[],
        opening: is_open,
        cues: &StoryCues::<2>::CUES,
    },
    Scenario {
        id: "both-delete",
        title: "Both delete the same letter",
        questions: &[Question {
            id: "same-letter",
            text: "S1 and S2 both see “boook” and concurrently delete the first “o”. What do they see after they sync?",
            choices: Choices::Answers(&["book", "bok"]),
            judge: |now, _, _| {
                let letters = replica(now, S1).text().chars().count();
                Judgement::answer(usize::from(letters < 4), shown(now))
            },
        }],
        answer: "Only one letter is deleted. A deletion identifies its character by ID, so the second deletion has no effect. If Ann and Ben had each chosen a different “o”, both letters would be deleted, because operations do not record intent.",
        now_try: "Switch Ann offline, delete a different “o” in each editor, and go back online. What remains?",
        options: &[],
        requires: &[],
        opening: is_open,
        cues: &StoryCues::<3>::CUES,
    },
    // Released links replay this run's keystrokes, in which the second editor types another name.
    Scenario {
        id: "two-words",
        title: "Two names at the same position",
        questions: &[Question { id: "two-names", ..BOTH_NAMES }],
        cues: &StoryCues::<4>::CUES,
        ..SAME_POSITION
    },
];

/// The missions, in which the reader makes concurrent edits to produce a given result.
pub(super) const MISSIONS: &[MissionOf<CrdtText>] = &[
    Mission {
        start: Scenario {
            options: &[Options::non_interleaving.off()],
            opening: |now| is_untouched(now, "Buy:"),
            cues: &[Cue { when: has_started, act: |_| press(&[(S1, 0, "Buy:")]), say: |_| String::new() }],
            ..Scenario::new("shuffled", "Interleave two words")
        },
        task: "The editors use RGA. Type a word at the same position in each editor, so that the letters of the two words end up interleaved.",
        standing: |now, links, _| {
            let shuffled = |id| Some((id, now.ghost.shuffled(replica(now, id))?));
            match now.world.ids().find_map(shuffled) {
                Some((id, how)) => MissionStatus::Done {
                    because: format!("{id} sees “{}”: {how}.", quote(&replica(now, id).text(), QUOTE_MAX)),
                    evidence: vec![id],
                },
                None if links.any_broken() => MissionStatus::Open(format!("{} {GO_ONLINE}", shown(now))),
                None if now.ghost.worked_apart("Buy:".len()) => MissionStatus::Open(format!(
                    "{} RGA interleaves concurrent words only if they were typed from right to left.",
                    shown(now)
                )),
                None => MissionStatus::Open(format!(
                    "{} The edits must be concurrent, so go offline before you type.",
                    shown(now)
                )),
            }
        },
        solution: Solution::Run(
            "seed=0;do=14.150.p4,w1-10485857,w1-10485861,w1-10485876,w2-10485869,w2-10485857,w2-10485866,21.250.h,t1,t2",
        ),
    },
    Mission {
        start: Scenario {
            opening: |now| is_untouched(now, "cat"),
            cues: &[Cue { when: has_started, act: |_| press(&[(S1, 0, "cat")]), say: |_| String::new() }],
            ..Scenario::new("nobody-wrote-it", "A word that neither editor typed")
        },
        task: "Both editors show “cat”. Change it to “art” with concurrent edits, so that each editor makes only part of the change.",
        standing: |now, links, _| {
            let all_show_art = now.world.ids().all(|id| replica(now, id).text() == "art");
            if all_show_art && now.ghost.combines_concurrent_edits(replica(now, S1)) {
                let because = "Each editor made part of the change without seeing the other’s edits.";
                return MissionStatus::Done { because: because.to_owned(), evidence: vec![S1, S2] };
            }

            MissionStatus::Open(if all_show_art {
                "Both editors show “art”, but the edits were not concurrent. Start again, go offline, and make one edit in each editor.".to_owned()
            } else if links.any_broken() {
                format!("{} {GO_ONLINE}", shown(now))
            } else {
                shown(now)
            })
        },
        solution: Solution::Run("seed=0;do=11.150.p4,w1-6291570,w2-4194312,14.250.h,t1,t2"),
    },
];

/// The cues for the guided run at index `STORY` of `STORIES`.
struct StoryCues<const STORY: usize>;

impl<const STORY: usize> StoryCues<STORY> {
    const CUES: [CueOf<CrdtText>; 5] = [
        Cue { when: has_started, act: |_| press(&[(S1, 0, STORIES[STORY].base)]), say: |_| String::new() },
        Cue {
            when: |now| is_untouched(now, STORIES[STORY].base),
            act: |now| offline(now, STORIES[STORY].typed),
            say: |now| fill_placeholders(now, STORIES[STORY].narration[0]),
        },
        Cue {
            when: has_waited,
            act: nothing,
            say: |now| fill_placeholders(now, STORIES[STORY].narration[1]),
        },
        Cue { when: has_waited, act: online, say: |now| fill_placeholders(now, RECONNECTION) },
        Cue {
            when: has_converged,
            act: nothing,
            say: |now| fill_placeholders(now, STORIES[STORY].narration[2]),
        },
    ];
}

const GO_ONLINE: &str = "After you have edited the text in both editors, go online to merge the edits.";
const RECONNECTION: &str = "Both editors go back online and send their unacknowledged operations.";

/// Describes the text that each of the first two editors currently shows.
fn shown(now: &NowOf<'_, CrdtText>) -> String {
    let first = replica(now, S1).text();
    let second = replica(now, S2).text();
    if first == second {
        return format!("Both editors show “{}”.", quote(&first, QUOTE_MAX));
    }
    format!("S1 sees “{}” and S2 sees “{}”.", quote(&first, QUOTE_MAX), quote(&second, QUOTE_MAX))
}

fn replica<'a>(now: &'a NowOf<'_, CrdtText>, id: NodeId) -> &'a Replica {
    &now.world.node(id).process
}

/// Converts scripted edits to interventions, one for each keystroke.
fn press(typed: &[(NodeId, usize, &str)]) -> Vec<Intervention> {
    let mut interventions = Vec::new();
    for (id, at, keys) in typed {
        let mut at = Some(*at);
        for key in keys.chars() {
            let key = if key == BACKSPACE { Key::Backspace } else { Key::Letter(key) };
            interventions.push(Intervention::Request(*id, requests::ask(Stroke { at: at.take(), key })));
        }
    }
    interventions
}

/// Returns interventions that isolate every replica and then make the edits.
fn offline(now: &NowOf<'_, CrdtText>, typed: &[(NodeId, usize, &str)]) -> Vec<Intervention> {
    let mut groups = Groups::default();
    for index in 1..now.world.roster().servers {
        groups = groups.with(usize::from(index), index);
    }

    let mut interventions = vec![Intervention::Partition(groups)];
    interventions.extend(press(typed));
    interventions
}

/// Returns interventions that heal the partition and make every replica retransmit immediately.
fn online(now: &NowOf<'_, CrdtText>) -> Vec<Intervention> {
    let mut interventions = vec![Intervention::Heal];
    interventions.extend(now.world.ids().map(|id| Intervention::fire_timer(id, None)));
    interventions
}

fn nothing(_: &NowOf<'_, CrdtText>) -> Vec<Intervention> {
    Vec::new()
}

fn has_started(now: &NowOf<'_, CrdtText>) -> bool {
    now.world.nodes().iter().all(|node| node.timers().next().is_some())
}

fn has_waited(now: &NowOf<'_, CrdtText>) -> bool {
    now.since_cue() >= 30
}

/// Whether every running replica has applied all operations.
fn has_converged(now: &NowOf<'_, CrdtText>) -> bool {
    !CrdtText::is_converging(now.world, now.ghost)
}

/// Whether the run has reached its opening state, in which all replicas have the initial text. Acknowledgments are
/// still in flight then, so the next cue doesn't fire until the reader starts playback.
fn is_open(now: &NowOf<'_, CrdtText>) -> bool {
    now.ghost.operations() > 0 && has_converged(now)
}

/// Whether the initial text is unedited and acknowledged, and no message is in flight. If the reader types first, this
/// never holds, so the guided run stops.
fn is_untouched(now: &NowOf<'_, CrdtText>, text: &str) -> bool {
    let first = replica(now, S1);
    // The acknowledgments are lost if the reader disconnects a link at the start, so check that they have arrived.
    let is_acknowledged = first.broadcast().log.kept.is_empty();
    let is_unedited = first.text() == text && now.ghost.operations() == text.len();
    is_unedited && is_acknowledged && now.world.flights().is_empty()
}

/// Replaces the placeholders in the narration with the replicas' texts.
fn fill_placeholders(now: &NowOf<'_, CrdtText>, words: &str) -> String {
    let mut filled = String::new();
    for letter in words.chars() {
        let text = match letter {
            '①' => replica(now, S1).text(),
            '②' => replica(now, S2).text(),
            'Ⓕ' => replica(now, S1).document().text(Algorithm::Fugue),
            'Ⓡ' => replica(now, S1).document().text(Algorithm::Rga),

            // Fugue keeps the narration before the separator, and RGA keeps the narration after it.
            '‖' if replica(now, S1).config().algorithm == Algorithm::Fugue => break,
            '‖' => {
                filled.clear();
                continue;
            }
            letter => {
                filled.push(letter);
                continue;
            }
        };
        filled.push_str(&quote(&text, QUOTE_MAX));
    }
    filled
}
