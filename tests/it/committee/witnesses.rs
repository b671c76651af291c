//! A cluster's transparency log with tools that do not know this project. They are built with an independent
//! implementation of C2SP's signed notes and transparency logs, and follow the specifications tlog-policy,
//! tlog-cosignature and tlog-witness.

use std::collections::BTreeMap;

use aegis_crypto::{PublicKey, SecretKey};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use signed_note::{Note, NoteError, StandardVerifier, Verifier, VerifierList, key_id};
use tlog_tiles::{Checkpoint, Hash, check_tree};

use crate::extensions::seal::assert_fails;
use crate::support::cluster::{PATIENCE, client, eventually};
use crate::support::files::project;
use crate::support::four::Four;
use crate::support::server::{PreparedAnswer, serve};

/// Verifies cosignatures, which begin with the time.
pub struct Cosigner {
    name: String,
    id: u32,
    key: PublicKey,
}

impl Cosigner {
    pub fn new(vkey: &str) -> Self {
        let [name, id, encoded] = vkey.splitn(3, '+').collect::<Vec<_>>().try_into().unwrap();
        let encoded = STANDARD.decode(encoded).unwrap();
        assert_eq!(encoded[0], 4, "the key is not one for cosignatures");
        assert_eq!(id, format!("{:08x}", key_id(name, &encoded)));
        Self {
            name: name.to_owned(),
            id: key_id(name, &encoded),
            key: PublicKey::from_bytes(encoded[1..].try_into().unwrap()).unwrap(),
        }
    }
}

fn cosigned(time: u64, text: &[u8]) -> Vec<u8> {
    [format!("cosignature/v1\ntime {time}\n").as_bytes(), text].concat()
}

impl Verifier for Cosigner {
    fn name(&self) -> &str {
        &self.name
    }

    fn key_id(&self) -> u32 {
        self.id
    }

    fn verify(&self, text: &[u8], signature: &[u8]) -> bool {
        let (time, signature) = signature.split_first_chunk().unwrap();
        let text = cosigned(u64::from_be_bytes(*time), text);
        self.key.verify(&text, signature.try_into().unwrap()).is_ok()
    }
}

/// A trust policy. Only the witness or the group in its line `quorum` counts.
#[derive(Default)]
struct WitnessPolicy {
    logs: Vec<String>,
    witnesses: BTreeMap<String, String>,
    /// The members of each group, and how many of them must have cosigned.
    groups: BTreeMap<String, (usize, Vec<String>)>,
    quorum: String,
}

impl WitnessPolicy {
    fn parse(text: &str) -> Self {
        let mut policy = Self::default();
        for line in text.lines().filter(|line| !line.starts_with('#')) {
            match line.split_whitespace().collect::<Vec<_>>()[..] {
                ["log", vkey] => policy.logs.push(vkey.to_owned()),
                ["witness", name, vkey] => assert_eq!(policy.witnesses.insert(name.to_owned(), vkey.to_owned()), None),
                ["group", name, needed, ref members @ ..] => {
                    let needed = if needed == "all" { members.len() } else { needed.parse().unwrap() };
                    policy.groups.insert(name.to_owned(), (needed, members.iter().map(ToString::to_string).collect()));
                }
                ["quorum", name] => {
                    assert_eq!(std::mem::replace(&mut policy.quorum, name.to_owned()), "")
                }
                _ => panic!("{line}"),
            }
        }
        policy
    }

    fn check_cosigned(&self, name: &str, note: &Note) -> Result<(), String> {
        let Some((needed, members)) = self.groups.get(name) else {
            let cosigner = VerifierList::new(vec![Box::new(Cosigner::new(&self.witnesses[name]))]);
            return note.verify(&cosigner).map(drop).map_err(|error| error.to_string());
        };
        match members.iter().filter(|it| self.check_cosigned(it, note).is_ok()).count() {
            count if count < *needed => Err(format!("{count} of {needed} have cosigned")),
            _ => Ok(()),
        }
    }

    /// Returns the checkpoint in a note, if the policy accepts it.
    fn accept(&self, note: &str) -> Result<Checkpoint, String> {
        let note = Note::from_bytes(note.as_bytes()).map_err(|error| error.to_string())?;
        let checkpoint = open(&note, &self.logs).map_err(|error| error.to_string())?;
        self.check_cosigned(&self.quorum, &note).map(|()| checkpoint)
    }
}

/// Returns the checkpoint in a note, if any of a log's keys has signed it in the log's name.
fn open(note: &Note, keys: &[String]) -> Result<Checkpoint, NoteError> {
    let logs = keys.iter().map(|vkey| StandardVerifier::new(vkey).unwrap());
    let logs = logs.map(|log| Box::new(log) as Box<dyn Verifier>);
    note.verify(&VerifierList::new(logs.collect()))?;
    let checkpoint = Checkpoint::from_bytes(note.text()).unwrap();
    let (origin, _) = keys[0].split_once('+').unwrap();
    assert_eq!(checkpoint.origin(), origin, "the key and the log have different names");
    assert_eq!(checkpoint.extension(), "");
    Ok(checkpoint)
}

/// A witness that knows these logs and their keys.
struct Witness {
    logs: BTreeMap<String, Vec<String>>,
    seen: BTreeMap<String, (u64, Hash)>,
}

impl Witness {
    const NAME: &str = "witness.example/w1";

    fn key() -> SecretKey {
        SecretKey::from_seed(&[9; 32])
    }

    fn vkey() -> String {
        let encoded = [&[4][..], &Self::key().public().to_bytes()].concat();
        let id = key_id(Self::NAME, &encoded);
        format!("{}+{id:08x}+{}", Self::NAME, STANDARD.encode(encoded))
    }

    /// Answers `add-checkpoint`.
    fn answer(&mut self, request: &str) -> PreparedAnswer {
        let refuse = |status| (status, "", "no\n".to_owned());
        let (head, note) = request.split_once("\n\n").unwrap();
        let mut lines = head.lines();
        let old: u64 = lines.next().unwrap().strip_prefix("old ").unwrap().parse().unwrap();
        let proof: Vec<Hash> = lines.map(|line| Hash::parse_hash(line).unwrap()).collect();
        let (origin, _) = note.split_once('\n').unwrap();
        let Some(keys) = self.logs.get(origin) else {
            return refuse("404 Not Found");
        };
        let note = Note::from_bytes(note.as_bytes()).unwrap();
        let Ok(checkpoint) = open(&note, keys) else {
            return refuse("403 Forbidden");
        };
        let (size, root) = (checkpoint.size(), *checkpoint.hash());
        let seen = self.seen.get(origin).copied();
        let known = seen.map_or(0, |(size, _)| size);
        if known != old {
            let headers = "content-type: text/x.tlog.size\r\n";
            return ("409 Conflict", headers, format!("{known}\n"));
        }
        let consistent = match seen {
            None => proof.is_empty(),
            Some((_, seen)) => check_tree(&proof, size, root, old, seen).is_ok(),
        };
        if !consistent {
            return refuse("422 Unprocessable Entity");
        }
        self.seen.insert(origin.to_owned(), (size, root));
        let time = 1_766_000_000_u64;
        let signature = Self::key().sign(&cosigned(time, note.text()));
        let encoded = STANDARD.decode(Self::vkey().rsplit_once('+').unwrap().1).unwrap();
        let id = key_id(Self::NAME, &encoded).to_be_bytes();
        let signature = STANDARD.encode([&id[..], &time.to_be_bytes(), &signature].concat());
        ("200 OK", "", format!("\u{2014} {} {signature}\n", Self::NAME))
    }
}

/// Returns the policy that follows from the committee's keys.
fn policy(four: &Four) -> WitnessPolicy {
    let genesis = four.path("c/genesis.json");
    let trusted = four.ok(&["committee", "keys", "--genesis", &genesis]);
    assert_eq!(trusted, four.ok(&["committee", "keys"]));
    WitnessPolicy::parse(&trusted)
}

/// Returns the policy that also requires the witness, with the lines that the manual has for this.
fn policy_of_the_manual(four: &Four) -> WitnessPolicy {
    let page = std::fs::read_to_string(project("docs/formats/checkpoint.md")).unwrap();
    let lines = page.lines().skip_while(|line| !line.starts_with("    witness ")).take(3);
    let lines = Vec::from_iter(lines).join("\n").replace("<its vkey>", &Witness::vkey());
    WitnessPolicy::parse(&four.ok(&["committee", "keys"]).replace("quorum committee", &lines))
}

/// Returns the checkpoint that a node serves.
async fn served(four: &Four) -> Option<String> {
    let url = format!("http://{}:8003/api/v1/consensus/tlog/checkpoint", four.host());
    let answer = client(PATIENCE).get(url).send().await.ok()?;
    answer.error_for_status().ok()?.text().await.ok()
}

/// Waits for a checkpoint that the policy accepts and that covers more than `above` entries. Returns it with its note.
async fn checkpoint(four: &Four, policy: &WitnessPolicy, above: u64) -> (String, Checkpoint) {
    eventually("a checkpoint covers the decision", || async {
        let note = served(four).await?;
        let accepted = policy.accept(&note).unwrap();
        (accepted.size() > above).then_some((note, accepted))
    })
    .await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn independent_tools_accept_checkpoints_even_after_a_restore() {
    let mut four = Four::start().await;
    four.decide("First");
    let first = policy(&four);
    assert_eq!((first.logs.len(), first.witnesses.len(), first.groups[&first.quorum].0), (4, 4, 3));
    let (note, seen) = checkpoint(&four, &first, 0).await;
    let snapshot = four.path("snapshot");
    four.ok(&["snapshot", "save", &snapshot]);

    // The policy must refuse a changed note, and one with too few cosignatures.
    let changed = note.replacen(&format!("\n{}\n", seen.size()), "\n1\n", 1);
    assert!(first.accept(&changed).is_err());
    let fewer: Vec<&str> = note.lines().filter(|line| !line.contains("node-1")).collect();
    let fewer: Vec<&str> = fewer.into_iter().filter(|line| !line.contains("node-2")).collect();
    let refusal = first.accept(&(fewer.join("\n") + "\n")).unwrap_err();
    assert!(refusal.contains("of 3 have cosigned"), "{refusal}");

    // A witness follows the log as it grows.
    let log = seen.origin().to_owned();
    let keys = first.logs.clone();
    let mut witness = Witness { logs: BTreeMap::from([(log.clone(), keys)]), seen: BTreeMap::new() };
    let (learn, lessons) = std::sync::mpsc::channel::<(String, Vec<String>)>();
    let url = serve(move |request| {
        witness.logs.extend(lessons.try_iter());
        Some(witness.answer(request))
    });
    let witnessed = policy_of_the_manual(&four);
    assert_eq!(witnessed.accept(&note).unwrap_err(), "1 of 2 have cosigned");
    let silent = serve(|_| Some(("200 OK", "", String::new())));
    assert_fails(&four.run(&["audit", "checkpoint", "--witness", &silent]), 1, "sent no cosignature");
    let cosign = |four: &Four| four.ok(&["audit", "checkpoint", "--witness", &url]);
    let known = witnessed.accept(&cosign(&four)).unwrap();
    let (_, lost) = four.decide("Second");
    checkpoint(&four, &first, known.size()).await;
    let known = witnessed.accept(&cosign(&four)).unwrap();
    assert!(known.size() > seen.size());
    witnessed.accept(&cosign(&four)).unwrap();

    // The second decision is lost. If the log kept its name, this would look like a fork for ever.
    let seats = four.lose_everything(&[1, 2, 3, 4], 1);
    four.restore(&snapshot, &seats);
    four.start_all().await;
    // The number of the lost decision is used again, so its certificate must not be in the way.
    std::fs::remove_file(lost).unwrap();
    four.decide("After the restore");
    let second = policy(&four);
    let (note, after) = checkpoint(&four, &second, 0).await;
    assert_ne!(after.origin(), log);
    assert!(first.accept(&note).is_err());
    let refused = four.run(&["audit", "checkpoint", "--witness", &url]);
    let stderr = String::from_utf8_lossy(&refused.stderr).into_owned();
    assert_eq!(refused.status.code(), Some(1), "{stderr}");
    assert!(stderr.contains("404 Not Found") && stderr.contains("aegis committee keys"), "{stderr}");
    learn.send((after.origin().to_owned(), second.logs.clone())).unwrap();
    let witnessed = policy_of_the_manual(&four);
    witnessed.accept(&cosign(&four)).unwrap();
}
