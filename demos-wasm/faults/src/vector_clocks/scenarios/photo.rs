//! The photo story as a guided run. It has the people and the letters of the `clocks` editor's first example.

use super::{clock, has_arrived, has_started, merge};
use crate::vector_clocks::ghost::Kind;
use crate::vector_clocks::node::clock::PROCESSES;
use crate::vector_clocks::{ANN, BEN, CARA, COUNT, VectorClocks, WORK, compare, send};
use demos_engine::figure::{Cue, Moment, Scenario, ScenarioOf};
use demos_engine::lesson::{Choice, Choices, Judgement, Question};
use demos_engine::sim::Intervention::Request;
use demos_engine::sim::{CommandId, NodeId};

/// The local event that begins the story.
pub(crate) const SNAP: CommandId = CommandId::new("snap");

/// The story's events, from a to h. The numbers of messages are irrelevant.
const STORY: [(NodeId, Kind, &str); 8] = [
    (ANN, Kind::Local, "snaps"),
    (ANN, Kind::Send(BEN, 0), "shares"),
    (ANN, Kind::Local, "deletes"),
    (BEN, Kind::Local, "logs in"),
    (BEN, Kind::Receive(1), "views"),
    (BEN, Kind::Send(CARA, 0), "forwards"),
    (CARA, Kind::Local, "logs in"),
    (CARA, Kind::Receive(5), "likes"),
];

/// The captions of the run's first events, for as long as they follow the story. A reader may take over at any point.
pub(crate) fn captions(moment: &Moment<'_, VectorClocks>) -> Vec<&'static str> {
    let mut captions = Vec::new();
    if moment.log.interventions().first().is_none_or(|action| action.what != Request(ANN, SNAP)) {
        return captions;
    }

    for (event, (process, kind, caption)) in moment.ghost.events.iter().zip(STORY) {
        let actual = if let Kind::Send(to, _) = event.kind { Kind::Send(to, 0) } else { event.kind };
        if (event.process, actual) != (process, kind) {
            break;
        }
        captions.push(caption);
    }
    captions
}

const ANSWERS: &[&str] = &["0", "2", "3"];

pub(crate) const RUN: ScenarioOf<VectorClocks> = Scenario {
    questions: &[Question {
        id: "what-cara-knows",
        text: "S1 has shared a photo (b) and deleted it (c), so her entry is 3. S2 will forward the photo to S3. What will S1’s entry be in S3’s vector?",
        choices: Choices::Answers(ANSWERS),
        judge: |now, _, _| {
            let known = clock(now, CARA).0[ANN.index()].to_string();
            let because = format!(
                "S1’s entry is {known} in h’s vector, but 3 in c’s. No message left S1 after the deletion, so c is outside h’s past."
            );
            Judgement {
                right: ANSWERS.iter().position(|answer| *answer == known).map(Choice::Answer),
                because,
            }
        },
    }],
    answer: "Each vector is larger somewhere, so neither past contains the other. The like and the deletion are concurrent.",
    now_try: "Have S1 send S3 a message. Then select c and S3’s new event. Are they concurrent?",
    opening: |now| now.ghost.displayed.is_some(),
    cues: &[
        Cue {
            when: has_started,
            act: |_| {
                let ann = [SNAP, send(BEN), WORK].map(|request| Request(ANN, request));
                ann.into_iter().chain([Request(BEN, WORK), Request(ANN, COUNT)]).collect()
            },
            say: |_| String::new(),
        },
        Cue {
            when: has_arrived,
            act: |_| Vec::new(),
            say: |now| {
                format!(
                    "S2 views the photo (e). The events that led to e are shaded. Count them on each lane, and you have his vector: {}.",
                    clock(now, BEN)
                )
            },
        },
        Cue {
            when: has_arrived,
            act: |_| vec![Request(BEN, send(CARA))],
            say: |now| {
                format!(
                    "S2 forwards the photo, and his message carries {}. The deletion isn’t shaded, because he hasn’t heard of it.",
                    clock(now, BEN)
                )
            },
        },
        Cue { when: |_| true, act: |_| vec![Request(CARA, WORK)], say: |_| String::new() },
        Cue {
            when: has_arrived,
            act: |_| vec![Request(CARA, COUNT)],
            say: |now| format!("No process sees the shading. {}", merge(now)),
        },
        Cue {
            when: has_arrived,
            act: |_| vec![Request(CARA, compare(BEN, PROCESSES))],
            say: |now| {
                format!(
                    "Compare the like (h) with the forwarding (f), lane by lane. No entry of {} is larger than in {}, so f’s past fits inside h’s, and f happened before h.",
                    clock(now, BEN),
                    clock(now, CARA)
                )
            },
        },
        Cue {
            when: has_arrived,
            act: |_| vec![Request(CARA, compare(ANN, PROCESSES))],
            say: |_| {
                "Now compare the like with the deletion. Event c is ahead on S1’s lane, and h is ahead on the other two."
                    .to_owned()
            },
        },
    ],
    ..Scenario::new("photo", "The photo story")
};
