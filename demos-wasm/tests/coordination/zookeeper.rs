//! Runs the same commands against a real ZooKeeper ensemble, with one CLI process per session, and against the
//! simulated znode tree.

use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Read, Write};
use std::process::{ChildStdin, Command, Stdio};
use std::sync::mpsc::{Receiver, Sender, channel};
use std::time::Duration;

use super::{Running, compare, free_port, installed_version, read, replay};
use demos_parts::store::LeaseId;
use demos_parts::znodes::{EventKind, Interest, Refusal, Session, Tree, Watches};

/// The path of ZooKeeper's JAR file on Debian.
const JAR: &str = "/usr/share/java/zookeeper.jar";

#[test]
fn the_tree_responds_like_zookeeper() {
    let (_, transcript) = read("zookeeper.txt");
    let mut ours = TreeCli { tree: Tree::default(), watches: Watches::default(), sessions: BTreeMap::new() };
    assert_eq!(replay(&transcript, |command| ours.respond(command)), transcript);
}

/// The simulated znode tree, wrapped in the command interface of `zkCli.sh`.
struct TreeCli {
    tree: Tree,
    watches: Watches<Session>,
    sessions: BTreeMap<String, Session>,
}

impl TreeCli {
    fn respond(&mut self, line: &str) -> String {
        let (name, command) = line.split_once(": ").unwrap();
        let session = *self.sessions.entry(name.to_owned()).or_insert_with(|| self.tree.open());
        let before = self.tree.revision();
        let mut output: Vec<(String, String)> =
            self.execute(session, command).into_iter().map(|response| (name.to_owned(), response)).collect();
        for (watcher, path, kind) in self.watches.fire(&self.tree.events_after(before)) {
            let kind = match kind {
                EventKind::Created => "NodeCreated",
                EventKind::Deleted => "NodeDeleted",
                EventKind::DataChanged => "NodeDataChanged",
                EventKind::ChildrenChanged => "NodeChildrenChanged",
            };
            if let Some((name, _)) = self.sessions.iter().find(|(_, session)| **session == watcher) {
                output.push((name.clone(), event(kind, &path)));
            }
        }
        format_output(output)
    }

    fn execute(&mut self, session: Session, command: &str) -> Vec<String> {
        let (flags, arguments) = split(command);
        let has = |flag: &str| flags.iter().any(|(name, _)| *name == flag);
        let version =
            flags.iter().find(|(name, _)| *name == "-v").and_then(|(_, version)| version.parse().ok());
        let (verb, path) = (arguments[0], arguments.get(1).copied().unwrap_or_default());
        let value = arguments.get(2).copied().unwrap_or_default();
        let interest = match verb {
            "ls" => Interest::Children,
            "addWatch" => Interest::Everything,
            _ => Interest::Data,
        };
        if has("-w") || verb == "addWatch" {
            self.watches.add(path, interest, session);
        }
        let refusal = match verb {
            "create" => match self.tree.create(path, value, has("-e").then_some(session), has("-s")) {
                Ok(path) => return vec![format!("Created {path}")],
                Err(refusal) => refusal,
            },
            "set" => match self.tree.set(path, value, version) {
                Ok(()) => return Vec::new(),
                Err(refusal) => refusal,
            },
            "delete" => match self.tree.delete(path, version) {
                Ok(()) => return Vec::new(),
                Err(refusal) => refusal,
            },
            "ls" => {
                let names: Vec<&str> = self
                    .tree
                    .children(path)
                    .into_iter()
                    .filter_map(|child| child.key.rsplit('/').next())
                    .collect();
                return vec![format!("[{}]", names.join(", "))];
            }
            "get" | "stat" => match self.tree.get(path) {
                Some(found) => {
                    let children = u32::try_from(self.tree.children(path).len()).unwrap();
                    let owner = if found.lease.is_some() { "a session" } else { "0x0" };
                    let numbers = [
                        // `cversion` counts both the creations and the deletions of children.
                        format!("cversion = {}", self.tree.births(path) * 2 - children),
                        format!("dataVersion = {}", found.count - 1),
                        format!("ephemeralOwner = {owner}"),
                        format!("numChildren = {children}"),
                    ];
                    let value = found
                        .value
                        .iter()
                        .filter(|_| verb == "get")
                        .map(|value| if value.is_empty() { "null".to_owned() } else { value.clone() });
                    let numbers = numbers.into_iter().filter(|_| verb == "stat" || has("-s"));
                    return value.chain(numbers).collect();
                }
                None => Refusal::Missing,
            },
            "quit" => {
                self.watches.remove(session);
                self.tree.close(session);
                return Vec::new();
            }
            _ => return Vec::new(),
        };
        vec![match refusal {
            Refusal::Exists => format!("Node already exists: {path}"),
            Refusal::Missing => format!("Node does not exist: {path}"),
            Refusal::NotEmpty => format!("Node not empty: {path}"),
            Refusal::Ephemeral => format!("Ephemerals cannot have children: {path}"),
            Refusal::BadVersion => format!("version No is not valid : {path}"),
            Refusal::Expired => panic!("{command}: the session {} is over", LeaseId(session.0).0),
        }]
    }
}

/// Splits a command into its flags, each paired with the next word, and its other words.
fn split(command: &str) -> (Vec<(&str, &str)>, Vec<&str>) {
    let words: Vec<&str> = command.split(' ').collect();
    let is_flag = |place: usize| words[place].starts_with('-');
    let takes = |place: usize| ["-v", "-m"].contains(&words[place]);
    let next = |place: usize| words.get(place + 1).copied().unwrap_or_default();
    let flags = (0..words.len()).filter(|&place| is_flag(place)).map(|place| (words[place], next(place)));
    let others = (0..words.len()).filter(|&place| !is_flag(place) && (place == 0 || !takes(place - 1)));
    (flags.collect(), others.map(|place| words[place]).collect())
}

fn event(kind: &str, path: &str) -> String {
    format!("is told {kind} {path}")
}

/// Groups output by session, with responses before notifications, because the order in which two sessions are notified
/// depends on the network.
fn format_output(mut output: Vec<(String, String)>) -> String {
    output.sort_by_key(|(name, line)| (name.clone(), line.starts_with("is told")));
    output.iter().map(|(name, line)| format!("{name}: {line}")).collect::<Vec<_>>().join("\n")
}

/// A live three-server ensemble, with one client process per session.
struct LiveEnsemble {
    running: Running,
    ports: Vec<u16>,
    sessions: BTreeMap<String, ChildStdin>,
    receiver: Receiver<(String, String)>,
    sender: Sender<(String, String)>,
    _disks: tempfile::TempDir,
}

fn java(main: &str) -> Command {
    let mut java = Command::new("java");
    java.args(["-Xmx128m", "-Dzookeeper.admin.enableServer=false", "-cp", JAR, main]);
    java
}

impl LiveEnsemble {
    fn start() -> Self {
        let disks = tempfile::tempdir().unwrap();
        let ports: Vec<[u16; 3]> = (0..3).map(|_| [free_port(), free_port(), free_port()]).collect();
        let mut servers = String::new();
        for (number, [_, peer, election]) in (1..).zip(&ports) {
            servers += &format!("server.{number}=127.0.0.1:{peer}:{election}\n");
        }
        let start = |(number, [client, ..]): (u8, &[u16; 3])| {
            let disk = disks.path().join(number.to_string());
            std::fs::create_dir(&disk).unwrap();
            std::fs::write(disk.join("myid"), number.to_string()).unwrap();
            let settings = format!(
                "tickTime=500\ninitLimit=20\nsyncLimit=10\nclientPort={client}\nclientPortAddress=127.0.0.1\ndataDir={}\n{servers}",
                disk.display()
            );
            let file = disk.join("zoo.cfg");
            std::fs::write(&file, settings).unwrap();
            let mut server = java("org.apache.zookeeper.server.quorum.QuorumPeerMain");
            server.arg(file).stdout(Stdio::null()).stderr(Stdio::null()).spawn().unwrap()
        };
        let running = Running((1..).zip(&ports).map(start).collect());
        let (sender, receiver) = channel();
        let ports = ports.into_iter().map(|[client, ..]| client).collect();
        Self { running, ports, sessions: BTreeMap::new(), receiver, sender, _disks: disks }
    }

    fn connect(&mut self, name: &str) -> ChildStdin {
        // Assign sessions to the servers in rotation.
        let port = self.ports[self.sessions.len() % self.ports.len()];
        let mut client = java("org.apache.zookeeper.ZooKeeperMain");
        client.args(["-server", &format!("127.0.0.1:{port}")]);
        let pipes = client.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = pipes.spawn().unwrap();
        self.forward_output(name, child.stdout.take().unwrap());
        self.forward_output(name, child.stderr.take().unwrap());
        let input = child.stdin.take().unwrap();
        self.running.0.push(child);
        input
    }

    /// Spawns a thread that forwards each line of a client process's output to the shared channel, labeled with the
    /// session's name.
    fn forward_output(&self, name: &str, stream: impl Read + Send + 'static) {
        let (name, sender) = (name.to_owned(), self.sender.clone());
        std::thread::spawn(move || {
            for line in BufReader::new(stream).lines().map_while(Result::ok) {
                let _ = sender.send((name.clone(), line));
            }
        });
    }

    /// Collects the clients' output until no line has arrived for `milliseconds`.
    fn listen(&self, milliseconds: u64) -> Vec<(String, String)> {
        let mut heard = Vec::new();
        while let Ok(line) = self.receiver.recv_timeout(Duration::from_millis(milliseconds)) {
            heard.push(line);
        }
        heard
    }

    fn respond(&mut self, line: &str) -> String {
        let (name, command) = line.split_once(": ").unwrap();
        if !self.sessions.contains_key(name) {
            let session = self.connect(name);
            self.sessions.insert(name.to_owned(), session);
            let mut greeting = String::new();
            while !greeting.contains("SyncConnected") {
                greeting = self.receiver.recv_timeout(Duration::from_secs(60)).unwrap().1;
            }
            self.listen(300);
        }
        writeln!(self.sessions.get_mut(name).unwrap(), "{command}").unwrap();
        let mut output = self.listen(800);
        output.retain_mut(|(_, line)| {
            if let Some(happened) = line.strip_prefix("WatchedEvent state:SyncConnected type:") {
                let (kind, path) = happened.split_once(" path:").unwrap();
                *line = event(kind, path);
            } else if line.starts_with("ephemeralOwner") && line != "ephemeralOwner = 0x0" {
                *line = "ephemeralOwner = a session".to_owned();
            }
            let left_out = [
                "WATCHER",
                "WatchedEvent",
                "cZxid",
                "ctime",
                "mZxid",
                "mtime",
                "pZxid",
                "aclVersion",
                "dataLength",
            ];
            !line.is_empty() && !left_out.iter().any(|start| line.starts_with(start))
        });
        format_output(output)
    }
}

#[test]
#[ignore = "needs ZooKeeper and Java"]
fn the_zookeeper_recording_matches_a_real_server() {
    let packages = "libzookeeper-java and default-jre-headless";
    let version = installed_version(&mut java("org.apache.zookeeper.version.VersionInfoMain"), packages);
    let mut living = LiveEnsemble::start();
    compare("zookeeper.txt", version.trim(), |command| living.respond(command));
}
