//! The example histories that the editor can start from: three with a question and three with a mission.

use super::model::Model;
use demos_engine::lesson::Solution;

/// A history with its question or mission.
pub(super) struct Example {
    /// The ID that selects the example in a Markdown code fence or a URL.
    pub(super) id: &'static str,
    /// The display title.
    pub(super) title: &'static str,
    /// The example's initial history, in the encoding that shared links use.
    pub(super) history: &'static str,
    /// The consistency models that the example introduces. By default, the timeline shows why the first of them holds
    /// or fails.
    pub(super) models: &'static [Model],
    /// The question or mission.
    pub(super) task: Task,
}

/// The reader's task in an example.
pub(super) enum Task {
    /// A multiple-choice question. Each answer is tied to a consistency model, and is correct if that model holds or
    /// fails as specified.
    Answer {
        /// The text of the question.
        question: &'static str,
        /// For each of two to four answers, the model that decides it and whether that model must hold for the answer
        /// to be correct.
        answers: &'static [(Model, bool)],
        /// The text of each answer, in the same order as `answers`.
        words: &'static [&'static str],
        /// The conclusion that the reader should reach.
        lesson: &'static str,
        /// A suggestion for what to try next.
        now_try: &'static str,
    },
    /// A prediction task that starts from a history that satisfies all models. The reader predicts which models will be
    /// violated, then drags the last operation past the others.
    Drag {
        /// The text of the question.
        question: &'static str,
        /// The conclusion that the reader should reach.
        lesson: &'static str,
        /// A suggestion for what to try next.
        now_try: &'static str,
    },
    /// A mission to make one model hold while another fails.
    Achieve {
        /// The mission's goal, as shown to the reader.
        task: &'static str,
        /// The model that must hold.
        holds: Model,
        /// The model that must fail.
        fails: Model,
        /// The mission's solution.
        solution: Solution,
    },
}

/// All examples. The first is the default if the page's code fence selects none.
pub(super) const EXAMPLES: &[Example] = &[
    Example {
        id: "one-copy",
        title: "A read after a write",
        models: &[Model::Linearizable],
        history: "0w0.1.1.8-1r0.n.11.18",
        task: Task::Answer {
            question: "The payment service writes paid = 1. After that write completes, the cart service reads the key and gets \
                       nil. Could a store with a single copy of the data do this?",
            answers: &[(Model::Linearizable, true), (Model::Linearizable, false)],
            words: &["Yes", "No"],
            lesson: "No. The write completed before the read began, so a single copy would have returned 1. If the two operations had overlapped, either result would be valid. Consistency is defined by what clients observe.",
            now_try: "Drag the read to the left until it overlaps the write.",
        },
    },
    Example {
        id: "which-go-out",
        title: "Moving a read",
        models: &[Model::Linearizable, Model::Sequential, Model::Causal],
        history: "0w0.1.1.12-1r0.1.3.10-2r0.n.5.12",
        task: Task::Drag {
            question: "Suppose the stock service reads after the other operations finish and still gets nil. Select the models that this would violate, and then drag the stock service’s read to the right.",
            lesson: "Only linearizability depends on real time. The other models allow a client to lag behind indefinitely.",
            now_try: "Select the end of the cart’s line to add a read, then select that read and make it return nil.",
        },
    },
    Example {
        id: "unpaid-order",
        title: "An order and its payment",
        models: &[Model::Causal, Model::MonotonicReads, Model::ReadYourWrites],
        history: "0w0.1.1.8-1r0.1.4.11-1w1.1.13.20-2r1.1.15.22-2r0.n.24.31",
        task: Task::Answer {
            question: "The cart service sees the payment and places an order. The stock service sees the order but not the \
                       payment. Which guarantee is violated?",
            answers: &[
                (Model::ReadYourWrites, false),
                (Model::Causal, false),
                (Model::MonotonicReads, false),
            ],
            words: &[
                "A client sees its own writes",
                "No client sees an effect without its cause",
                "A client never reads an older value after a newer one",
            ],
            lesson: "Causal consistency is violated. The stock service writes nothing and reads each key only once, so the other two \
                     guarantees hold. But the order depends on the payment, so a client that sees the order must also see the payment.",
            now_try: "Drag the payment service’s write onto the stale read, so that the read returns 1.",
        },
    },
    Example {
        id: "too-late",
        title: "Sequential but not linearizable",
        models: &[Model::Linearizable, Model::Sequential],
        history: "0w0.1.1.8-1r0.1.11.18",
        task: Task::Achieve {
            task: "Edit the history so that one order explains every read, but that order contradicts real time. Select an \
                   operation to change it.",
            holds: Model::Sequential,
            fails: Model::Linearizable,
            solution: Solution::Run("pick:1;see:none"),
        },
    },
    Example {
        id: "two-truths",
        title: "Causal but not sequential",
        models: &[Model::Sequential, Model::Causal],
        history: "0w0.1.1.8-0r1.1.11.18-1w1.1.1.8-1r0.1.11.18",
        task: Task::Achieve {
            task: "Edit the history so that each client’s reads make sense on their own, but no single order explains the reads of both clients. Select an operation to change it.",
            holds: Model::Causal,
            fails: Model::Sequential,
            solution: Solution::Run("pick:1;see:none;pick:3;see:none"),
        },
    },
    Example {
        id: "own-write",
        title: "Miss your own write",
        models: &[Model::ReadYourWrites, Model::MonotonicReads],
        history: "0w0.1.1.8-0r0.1.11.18-0r0.1.21.28",
        task: Task::Achieve {
            task: "Make the payment service miss its own write without violating monotonic reads. Select an operation to \
                   change it.",
            holds: Model::MonotonicReads,
            fails: Model::ReadYourWrites,
            solution: Solution::Run("pick:1;see:none"),
        },
    },
];
