//! Runs the same commands against a real etcd cluster, through `etcdctl`, and against the simulated key-value store.

use std::process::{Command, Stdio};
use std::time::Duration;

use super::{Running, compare, free_port, installed_version, read, replay, words};
use demos_parts::store::{Condition, LeaseId, Refusal, Revision, Store, Version, Write};

#[test]
fn the_store_responds_like_etcd() {
    let (_, transcript) = read("etcd.txt");
    let mut ours = StoreCli { store: Store::default(), leases: Vec::new() };
    assert_eq!(replay(&transcript, |command| ours.respond(&words(command)).join("\n")), transcript);
}

/// The simulated key-value store, wrapped in the command interface of `etcdctl`.
struct StoreCli {
    store: Store,
    /// The leases and their TTLs in seconds.
    leases: Vec<(LeaseId, u64)>,
}

fn format_version(version: &Version) -> Vec<String> {
    let lease = version.lease.map_or("0".to_owned(), |LeaseId(lease)| format!("lease-{lease}"));
    vec![
        format!("\"Key\" : \"{}\"", version.key),
        format!("\"CreateRevision\" : {}", version.created),
        format!("\"ModRevision\" : {}", version.revision),
        format!("\"Version\" : {}", version.count),
        format!("\"Value\" : \"{}\"", version.value.as_deref().unwrap_or_default()),
        format!("\"Lease\" : {lease}"),
    ]
}

fn format_refusal(refusal: Refusal) -> Vec<String> {
    let why = match refusal {
        Refusal::Compacted(_) => "mvcc: required revision has been compacted",
        Refusal::Future => "mvcc: required revision is a future revision",
        Refusal::NoLease => "requested lease not found",
    };
    vec![format!("Error: etcdserver: {why}")]
}

impl StoreCli {
    fn revision(&self) -> String {
        format!("\"Revision\" : {}", self.store.revision())
    }

    fn get(&self, key: &str, is_prefix: bool, at: Option<u32>) -> Vec<String> {
        let found = match at {
            Some(at) => match self.store.get_at(key, Revision(at)) {
                Ok(found) => found.into_iter().collect(),
                Err(refusal) => return format_refusal(refusal),
            },
            None if is_prefix => self.store.keys(key),
            None => self.store.get(key).into_iter().collect(),
        };
        let mut lines = vec![self.revision()];
        lines.extend(found.iter().flat_map(|version| format_version(version)));
        lines.extend(["\"More\" : false".to_owned(), format!("\"Count\" : {}", found.len())]);
        lines
    }

    fn write(&self, words: &[String]) -> Write {
        let lease =
            words.iter().find_map(|word| word.strip_prefix("--lease=lease-")?.parse().ok().map(LeaseId));
        Write::Put(words[1].clone(), words[2].clone(), lease)
    }

    fn respond(&mut self, command: &[String]) -> Vec<String> {
        let is_prefix = command.iter().any(|word| word == "--prefix");
        let at = command.iter().find_map(|word| word.strip_prefix("--rev=")?.parse().ok());
        let lease = |word: &str| LeaseId(word.trim_start_matches("lease-").parse().unwrap());
        match command.iter().map(String::as_str).collect::<Vec<_>>()[..] {
            ["get", key, ..] => self.get(key, is_prefix, at),
            ["put", ..] => match self.store.transact(&[], &[self.write(command)]) {
                Ok(_) => vec![self.revision()],
                Err(refusal) => format_refusal(refusal),
            },
            ["del", key] => {
                let count = usize::from(self.store.get(key).is_some());
                self.store.transact(&[], &[Write::Delete(key.to_owned())]).unwrap();
                vec![self.revision(), format!("\"Deleted\" : {count}")]
            }
            ["watch", key, ..] => match self.store.since(key, Revision(at.unwrap())) {
                Ok(changes) => {
                    let lines = changes.iter().flat_map(|version| {
                        let kind = if version.value.is_some() { "PUT" } else { "DELETE" };
                        [vec![format!("\"Type\" : {kind}")], format_version(version)].concat()
                    });
                    [self.revision()].into_iter().chain(lines).collect()
                }
                Err(_) => vec![
                    "\"Revision\" : 0".to_owned(),
                    "watch was canceled (etcdserver: mvcc: required revision has been compacted)".to_owned(),
                    "Error: watch is canceled by the server".to_owned(),
                ],
            },
            ["txn", condition, then, otherwise] => {
                let parts: Vec<&str> = condition.split(|letter: char| !letter.is_alphanumeric()).collect();
                let parts: Vec<&str> = parts.into_iter().filter(|part| !part.is_empty()).collect();
                let (key, revision) = (parts[1].to_owned(), Revision(parts[2].parse().unwrap()));
                let condition = match parts[0] {
                    "mod" => Condition::Changed(key, revision),
                    _ => Condition::Created(key, revision),
                };
                let writes: Vec<Write> = then.split("; ").map(|put| self.write(&words(put))).collect();
                let is_done = self.store.transact(&[condition], &writes).unwrap();
                let mut lines = vec![self.revision(), format!("\"Succeeded\" : {is_done}")];
                if is_done {
                    lines.extend(writes.iter().map(|_| self.revision()));
                } else {
                    lines.extend(self.respond(&words(otherwise)));
                }
                lines
            }
            ["compaction", at] => match self.store.compact(Revision(at.parse().unwrap())) {
                Ok(()) => vec![format!("compacted revision {at}")],
                Err(refusal) => format_refusal(refusal),
            },
            ["lease", "grant", seconds] => {
                let lease = self.store.grant();
                self.leases.push((lease, seconds.parse().unwrap()));
                vec![self.revision(), format!("\"ID\" : lease-{}", lease.0), format!("\"TTL\" : {seconds}")]
            }
            ["lease", "revoke", name] => {
                if self.store.revoke(lease(name)) {
                    vec![self.revision()]
                } else {
                    vec!["Error: failed to revoke lease (etcdserver: requested lease not found)".to_owned()]
                }
            }
            ["sleep", seconds] => {
                let seconds: u64 = seconds.parse().unwrap();
                for (lease, _) in self.leases.iter().filter(|(_, ttl)| *ttl < seconds) {
                    self.store.revoke(*lease);
                }
                Vec::new()
            }
            _ => panic!("no such command: {command:?}"),
        }
    }
}

/// A three-member etcd cluster, in which each member has its own port.
struct Cluster {
    _members: Running,
    endpoints: String,
    /// The lease IDs, in the order in which they were granted.
    leases: Vec<u64>,
    _disks: tempfile::TempDir,
}

impl Cluster {
    fn start() -> Self {
        let disks = tempfile::tempdir().unwrap();
        let url = |port: u16| format!("http://127.0.0.1:{port}");
        let members: Vec<(String, String, String)> =
            (1..=3).map(|number| (format!("m{number}"), url(free_port()), url(free_port()))).collect();
        let peers: Vec<String> = members.iter().map(|(name, peer, _)| format!("{name}={peer}")).collect();
        let endpoints: Vec<&str> = members.iter().map(|(.., client)| client.as_str()).collect();
        let start = |(name, peer, client): &(String, String, String)| {
            let mut etcd = Command::new("etcd");
            etcd.args(["--name", name, "--initial-cluster", &peers.join(",")]);
            etcd.arg("--data-dir").arg(disks.path().join(name));
            etcd.args(["--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer]);
            etcd.args(["--listen-client-urls", client, "--advertise-client-urls", client]);
            etcd.stdout(Stdio::null()).stderr(Stdio::null()).spawn().unwrap()
        };
        let running = Running(members.iter().map(start).collect());
        let mut cluster =
            Self { _members: running, endpoints: endpoints.join(","), leases: Vec::new(), _disks: disks };
        for _ in 0..60 {
            if cluster.respond("get nothing").contains("Count") {
                return cluster;
            }
            std::thread::sleep(Duration::from_millis(500));
        }
        panic!("etcd doesn't answer");
    }

    fn respond(&mut self, command: &str) -> String {
        let mut command = words(command);
        if command[0] == "sleep" {
            std::thread::sleep(Duration::from_secs(command[1].parse().unwrap()));
            return String::new();
        }
        for (place, lease) in self.leases.iter().enumerate() {
            for word in &mut command {
                *word = word.replace(&format!("lease-{}", place + 1), &format!("{lease:x}"));
            }
        }
        let mut etcdctl = Command::new("etcdctl");
        etcdctl.env("ETCDCTL_API", "3").args(["--endpoints", &self.endpoints, "-w", "fields", &command[0]]);
        let input = if command[0] == "txn" {
            format!("{}\n\n{}\n\n{}\n\n", command[1], command[2].replace("; ", "\n"), command[3])
        } else {
            etcdctl.args(&command[1..]);
            String::new()
        };
        let pipes = etcdctl.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = pipes.spawn().unwrap();
        std::io::Write::write_all(&mut child.stdin.take().unwrap(), input.as_bytes()).unwrap();
        if command[0] == "watch" {
            // `etcdctl watch` runs forever unless the watch is rejected, so stop the process after a second.
            std::thread::sleep(Duration::from_secs(1));
            let _ = child.kill();
        }
        let output = child.wait_with_output().unwrap();
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        if command[..2] == ["lease", "grant"] {
            let id = text.lines().find_map(|line| line.strip_prefix("\"ID\" : ")).unwrap();
            self.leases.push(id.parse().unwrap());
        }
        self.normalize_output(&text)
    }

    /// Removes cluster-specific details from the output of `etcdctl`, and replaces lease IDs with stable names.
    fn normalize_output(&self, text: &str) -> String {
        let left_out = ["\"ClusterID\"", "\"MemberID\"", "\"RaftTerm\"", "{\"level\""];
        let lines = text.lines().filter(|line| !left_out.iter().any(|start| line.starts_with(start)));
        let mut text = lines.collect::<Vec<_>>().join("\n");
        for (place, lease) in self.leases.iter().enumerate() {
            text = text.replace(&lease.to_string(), &format!("lease-{}", place + 1));
        }
        text
    }
}

#[test]
#[ignore = "needs etcd and etcdctl"]
fn the_etcd_recording_matches_a_real_server() {
    let version = installed_version(Command::new("etcd").arg("--version"), "etcd-server");
    installed_version(Command::new("etcdctl").env("ETCDCTL_API", "3").arg("version"), "etcd-client");
    let mut cluster = Cluster::start();
    compare("etcd.txt", version.lines().next().unwrap(), |command| cluster.respond(command));
}
