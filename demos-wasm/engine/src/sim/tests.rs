//! Tests of the world, using a process whose effects are controlled by commands.

use std::hash::{Hash, Hasher};
use std::ops::RangeInclusive;
use std::sync::atomic::{AtomicUsize, Ordering};

use super::*;

/// A test process that produces the effect that each command specifies, and remembers the last number written.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
struct TestProcess(u8);

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
enum Instruction {
    Send(NodeId),
    Arm(Alarm, RangeInclusive<u64>),
    Disarm(Alarm),
    Write(u8),
    Sync(u8),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Alarm {
    First,
    Second,
    Third,
}

impl Process for TestProcess {
    type Message = ();
    type Timer = Alarm;
    type Command = Instruction;
    type Reply = ();
    type Disk = u8;

    const TIMERS: &'static [Alarm] = &[Alarm::First, Alarm::Second, Alarm::Third];

    fn disk(&self) -> u8 {
        self.0
    }

    fn step(&mut self, event: Event<Self>, effects: &mut Effects<Self>) {
        let Event::Command(instruction) = event else { return };
        match instruction {
            Instruction::Send(to) => effects.send(to, ()),
            Instruction::Arm(alarm, range) => effects.set_timer(alarm, range),
            Instruction::Disarm(alarm) => effects.cancel_timer(alarm),
            Instruction::Write(number) => {
                self.0 = number;
                effects.write(number);
            }
            Instruction::Sync(number) => {
                self.0 = number;
                effects.persist(number);
            }
        }
    }

    fn recover(&self, disk: &u8) -> Self {
        Self(*disk)
    }
}

const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);
const UNKNOWN_NODE: NodeId = NodeId(7);

fn world() -> World<TestProcess> {
    World::with_clients([TestProcess::default(), TestProcess::default()], [TestProcess::default()])
}

fn instruct(world: &mut World<TestProcess>, instruction: Instruction) -> Change<TestProcess> {
    world.command(S1, instruction).unwrap()
}

#[test]
fn a_world_has_only_its_servers_and_clients() {
    let world = world();
    assert!(world.has(S2) && world.has(NodeId::client(0)));
    assert!(!world.has(UNKNOWN_NODE) && !world.has(NodeId::client(1)));
    assert!(!world.is_up(UNKNOWN_NODE));
}

#[test]
fn a_timer_is_armed_until_it_is_taken_back_or_runs_out_and_no_other_with_it() {
    let mut world = world();
    let (first, second, third) = (TimerId(0), TimerId(1), TimerId(2));
    for alarm in [Alarm::Third, Alarm::First, Alarm::Second] {
        let change = instruct(&mut world, Instruction::Arm(alarm, 1..=2));
        assert_eq!((change.node, change.armed.len()), (Some(S1), 1));
    }
    assert_eq!(
        world.node(S1).timers().collect::<Vec<_>>(),
        [first, second, third],
        "in the order of the list"
    );
    assert!(world.node(S2).timers().next().is_none());
    let change = instruct(&mut world, Instruction::Disarm(Alarm::Second));
    assert_eq!(change.cancelled, [(S1, second)]);
    assert_eq!([first, second, third].map(|timer| world.node(S1).is_armed(timer)), [true, false, true]);
    assert!(world.apply(Action::Fire(S1, second)).is_none());
    assert!(world.apply(Action::Fire(UNKNOWN_NODE, first)).is_none());
    assert_eq!(world.apply(Action::Fire(S1, first)).unwrap().node, Some(S1));
    let change = world.apply(Action::Crash(S1)).unwrap();
    assert_eq!(
        (change.node, change.before, change.cancelled),
        (Some(S1), Some(TestProcess(0)), vec![(S1, third)])
    );
    assert!(world.node(S1).timers().next().is_none());
}

#[test]
fn a_write_can_be_lost_until_the_next_flush_or_sync() {
    let mut world = world();
    let unsynced = |world: &World<TestProcess>| world.node(S1).has_unsynced_writes();
    assert!(!unsynced(&world));
    assert_eq!(instruct(&mut world, Instruction::Write(1)).disk, Disk::Written);
    instruct(&mut world, Instruction::Write(2));
    assert!(unsynced(&world));
    let change = world.apply(Action::Flush(S1)).unwrap();
    assert_eq!((change.node, change.disk), (Some(S1), Disk::Synced));
    assert!(
        !unsynced(&world)
            && world.apply(Action::Flush(S1)).is_none()
            && world.apply(Action::Flush(UNKNOWN_NODE)).is_none()
    );
    // Flushed writes survive a power failure; writes after the last sync don't.
    instruct(&mut world, Instruction::Write(3));
    instruct(&mut world, Instruction::Write(4));
    assert_eq!(world.apply(Action::PowerFailure(S1)).unwrap().node, Some(S1));
    assert!(!unsynced(&world));
    world.apply(Action::Restart(S1)).unwrap();
    assert_eq!(world.node(S1).process, TestProcess(2));
    instruct(&mut world, Instruction::Write(5));
    assert_eq!(instruct(&mut world, Instruction::Sync(6)).disk, Disk::Synced);
    assert!(!unsynced(&world));
    world.apply(Action::PowerFailure(S1)).unwrap();
    world.apply(Action::Restart(S1)).unwrap();
    assert_eq!(world.node(S1).process, TestProcess(6));
    // A process crash preserves unsynced writes.
    instruct(&mut world, Instruction::Write(7));
    world.apply(Action::Crash(S1)).unwrap();
    world.apply(Action::Restart(S1)).unwrap();
    assert_eq!(world.node(S1).process, TestProcess(7));
}

#[test]
fn only_a_node_that_is_down_gets_an_empty_disk() {
    let mut world = world();
    instruct(&mut world, Instruction::Sync(9));
    assert!(world.apply(Action::Wipe(S1)).is_none() && world.apply(Action::Wipe(UNKNOWN_NODE)).is_none());
    assert!(
        world.apply(Action::Restart(S1)).is_none() && world.apply(Action::Restart(UNKNOWN_NODE)).is_none()
    );
    world.apply(Action::Crash(S1)).unwrap();
    assert!(world.apply(Action::Crash(S1)).is_none());
    let change = world.apply(Action::Wipe(S1)).unwrap();
    assert_eq!((change.node, change.before), (Some(S1), Some(TestProcess(9))));
    let change = world.apply(Action::Restart(S1)).unwrap();
    assert_eq!((change.before, &world.node(S1).process), (Some(TestProcess(9)), &TestProcess(0)));
}

#[test]
fn a_message_says_where_it_was_when_it_is_lost_or_arrives() {
    let mut world = world();
    let sent = instruct(&mut world, Instruction::Send(S2)).sent;
    let envelope = sent[0].clone();
    assert_eq!((envelope.id, envelope.from, envelope.to), (MessageId(0), S1, S2));
    let copy = world.apply(Action::Duplicate(envelope.id)).unwrap().sent[0].clone();
    assert_eq!((copy.id, copy.from, copy.to), (MessageId(1), S1, S2));
    assert_eq!(world.enabled(), [Action::Deliver(envelope.id), Action::Deliver(copy.id)]);
    let change = world.apply(Action::Lose(envelope.id)).unwrap();
    assert_eq!((change.node, change.envelope), (None, Some(envelope.clone())));
    assert!(world.apply(Action::Lose(envelope.id)).is_none());
    let change = world.apply(Action::Deliver(copy.id)).unwrap();
    assert_eq!((change.node, change.envelope), (Some(S2), Some(copy)));
    assert_eq!((world.messages_sent(), world.flights().len()), (2, 0));
}

#[test]
fn a_digest_does_not_hash_waiting_messages_again() {
    static HASHED: AtomicUsize = AtomicUsize::new(0);

    #[derive(Debug, Clone, PartialEq, Eq)]
    struct Counted;

    impl Hash for Counted {
        fn hash<H: Hasher>(&self, _: &mut H) {
            HASHED.fetch_add(1, Ordering::Relaxed);
        }
    }

    #[derive(Debug, Clone, PartialEq, Eq, Hash)]
    struct Sender;

    impl Process for Sender {
        type Message = Counted;
        type Timer = Alarm;
        type Command = ();
        type Reply = ();
        type Disk = ();

        const TIMERS: &'static [Alarm] = &[];

        fn disk(&self) {}

        fn step(&mut self, _: Event<Self>, effects: &mut Effects<Self>) {
            effects.send(S2, Counted);
        }

        fn recover(&self, (): &()) -> Self {
            Self
        }
    }

    let mut world = World::new([Sender, Sender]);
    for _ in 0..100 {
        world.command(S1, ());
        world.digest(&mut Fingerprint::default());
    }
    assert_eq!(HASHED.load(Ordering::Relaxed), 100);
}

#[test]
fn an_id_beyond_the_last_client_is_no_alias_of_the_first() {
    let roster = Roster { servers: 3, clients: 1 };
    assert!(roster.has(NodeId::client(0)));
    assert!(!roster.has(NodeId(128)) && !roster.has(NodeId(192)));
}
