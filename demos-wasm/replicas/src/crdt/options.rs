//! The options of the demo `crdt`.

use super::node::kind::{DisabledRule, Kind, Replication, Rules};
use demos_engine::figure::OptionSpec;
use demos_engine::options;
use demos_engine::options::OptionValue;

/// The names of the types, in the order of [`Kind::ALL`].
const TYPES: &[&str] =
    &["g-counter", "pn-counter", "g-set", "2p-set", "lww-set", "or-set", "lww-register", "mv-register"];

impl OptionValue for Kind {
    fn from_number(number: i64) -> Self {
        Self::ALL[usize::from_number(number)]
    }
}

impl OptionValue for Replication {
    fn from_number(number: i64) -> Self {
        Self::ALL[usize::from_number(number)]
    }
}

options! {
    /// The options of the demo.
    pub(super) struct Options {
        pub(super) kind: Kind = OptionSpec::choice("type", TYPES, "the replicated data type"),
        pub(super) replication: Replication = OptionSpec::choice(
            "replication",
            &["state", "delta", "operation"],
            "what replicas send: their full state, only the changes, or each operation",
        ),
        pub(super) replicas: u8 = OptionSpec::integer("replicas", (2, 5, 3), "number of replicas"),
        pub(super) gossip: u64 =
            OptionSpec::integer("gossip", (50, 2_000, 150), "interval between gossip rounds").with_unit("ms"),
        pub(super) loss: u8 = OptionSpec::integer("loss", (0, 90, 0), "share of messages that are lost").with_unit("%"),
        pub(super) duplication: u8 =
            OptionSpec::integer("duplication", (0, 100, 0), "share of messages that are delivered twice").with_unit("%"),
        max: bool = OptionSpec::rule("max", "a counter merge takes the maximum of each entry instead of the sum"),
        own_entries: bool =
            OptionSpec::rule("own-entries", "each replica has its own counter entry instead of a shared one"),
        tombstones: bool =
            OptionSpec::rule("tombstones", "in a 2P-Set or LWW-Set, a removal leaves a tombstone instead of deleting the entry"),
        tags: bool = OptionSpec::rule("tags", "in an OR-Set, every addition gets a unique tag instead of reusing the item’s tag"),
        context: bool = OptionSpec::rule(
            "context",
            "in an OR-Set or MV-Register, a merge drops tags that either side has removed instead of taking the union",
        ),
        tie_break: bool = OptionSpec::rule(
            "tie-break",
            "the replica ID breaks LWW timestamp ties; otherwise, the last write to arrive wins (in a set, the addition wins)",
        ),
        causal_stamps: bool = OptionSpec::rule(
            "causal-stamps",
            "a new LWW timestamp exceeds every timestamp that the replica has seen; otherwise, the local clock time is used",
        ),
        once: bool = OptionSpec::rule("once", "duplicate operations are discarded instead of being applied again"),
        causal_order: bool =
            OptionSpec::rule("causal-order", "operations are applied in causal order instead of arrival order"),
    }
}

impl Options {
    /// The name of the option that makes the most visible difference to the selected type.
    pub(super) fn decisive_option(self) -> &'static str {
        let is_operation_based = self.replication == Replication::Operation;
        match self.kind {
            Kind::GCounter | Kind::PnCounter if is_operation_based => Self::once.name,
            Kind::GCounter | Kind::PnCounter => Self::max.name,
            Kind::GSet => Self::replication.name,
            Kind::OrSet | Kind::MvRegister if is_operation_based => Self::causal_order.name,
            Kind::OrSet | Kind::MvRegister => Self::context.name,
            Kind::TwoPhaseSet | Kind::LwwSet => Self::tombstones.name,
            Kind::LwwRegister => Self::causal_stamps.name,
        }
    }

    /// Each rule's option, its value, and what turning it off does.
    fn switches(self) -> [(&'static str, bool, DisabledRule); 9] {
        [
            (Self::max.name, self.max, DisabledRule::SumForMax),
            (Self::own_entries.name, self.own_entries, DisabledRule::OneEntry),
            (Self::tombstones.name, self.tombstones, DisabledRule::NoTombstones),
            (Self::tags.name, self.tags, DisabledRule::NoTags),
            (Self::context.name, self.context, DisabledRule::NoContext),
            (Self::tie_break.name, self.tie_break, DisabledRule::TiesByArrival),
            (Self::causal_stamps.name, self.causal_stamps, DisabledRule::ClockAlone),
            (Self::once.name, self.once, DisabledRule::NoDeduplication),
            (Self::causal_order.name, self.causal_order, DisabledRule::NoCausalOrder),
        ]
    }

    /// Whether the rule with this option applies to the selected data type and replication mode.
    pub(super) fn depends_on(self, option: &str) -> bool {
        self.switches()
            .iter()
            .any(|(name, _, rule)| *name == option && rule.concerns(self.kind, self.replication))
    }

    /// Returns the rules for the selected data type, with each rule disabled if its option is off.
    pub(super) fn rules(self) -> Rules {
        let mut rules = Rules::of(self.kind);
        for (_, is_on, rule) in self.switches() {
            if !is_on {
                rules = rules.without(rule);
            }
        }
        rules
    }
}
