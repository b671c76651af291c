//! The commands that alarms and findings tell an operator to paste into a shell.
//!
//! A remedy names a command only through [`RemedyCommand`]. `tests/it/operations/remedies.rs` checks this, and does not compile
//! until a test pastes each variant.

use std::fmt;

/// A command in a remedy. It is displayed between backticks. Values that only the operator knows are written in capitals.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RemedyCommand<'a> {
    AddNode {
        id: Option<u64>,
        host: &'a str,
        zone: Option<&'a str>,
        standby: bool,
    },
    /// Creates the node that takes the place of node `old`.
    AddSuccessor {
        old: u64,
        id: Option<u64>,
    },
    Autopilot,
    CommitteeStatus,
    CorrectTime,
    /// Examines a node that does not answer. It runs in the node's folder.
    ExamineNode,
    /// Appoints the committee of this epoch.
    Found {
        epoch: u64,
    },
    ListHalted,
    RaiseLevel {
        without: &'a [u64],
    },
    ReleaseLevel,
    RemoveFile {
        path: &'a str,
    },
    RemoveFolder {
        path: &'a str,
    },
    RemoveNode {
        id: u64,
    },
    Renew {
        id: u64,
    },
    RenewFor {
        id: u64,
        host: &'a str,
    },
    Replace {
        old: u64,
        new: Option<u64>,
    },
    /// Restores the cluster from the data of a stopped node.
    RestoreSurvivor {
        id: u64,
    },
    /// Restores the cluster from data that was moved aside on a node's machine.
    RestoreOldData {
        id: u64,
        name: &'a str,
    },
    /// Restores the cluster from a snapshot that the operator has just saved.
    RestoreSnapshot,
    /// Restores the cluster from the data on which the seats agree.
    RestoreFromNodes,
    RotateKey {
        seat: &'a str,
    },
    NameDeciders,
    /// Repeats a halted vote.
    Resume,
    SaveSnapshot,
    Status,
    Trust {
        id: u64,
    },
}

impl RemedyCommand<'_> {
    /// Stands for the cluster's folder. The command line replaces it if it knows the folder.
    pub const DIR: &'static str = "DIR";
    /// Stands for the machine of a new node.
    pub const HOST: &'static str = "HOST";
    /// Stands for the zone of a new node.
    pub const ZONE: &'static str = "ZONE";

    /// Returns the command without backticks.
    pub fn line(&self) -> String {
        match *self {
            Self::AddNode { id, host, zone, standby } => {
                let id = id.map_or_else(String::new, |id| format!(" --id {id}"));
                let standby = if standby { " --standby" } else { "" };
                let zone = zone.map_or_else(String::new, |zone| format!(" --zone {}", quoted(zone)));
                let (dir, host) = (Self::DIR, quoted(host));
                format!("aegis init --dir {dir} --add-node{standby}{id} --host {host}{zone}")
            }
            Self::AddSuccessor { old, id } => {
                let id = id.map_or_else(String::new, |id| format!(" --id {id}"));
                format!("aegis init --dir {} --add-node{id} --replaces {old}", Self::DIR)
            }
            Self::Autopilot => "aegis cluster autopilot".to_owned(),
            Self::CommitteeStatus => "aegis committee status".to_owned(),
            Self::CorrectTime => "aegis cluster correct-time".to_owned(),
            Self::ExamineNode => "aegis doctor --config node.toml".to_owned(),
            Self::Found { epoch: 1 } => "aegis committee found --out founding.json".to_owned(),
            // The files of earlier foundings must be kept.
            Self::Found { epoch } => format!("aegis committee found --out founding-{epoch}.json"),
            Self::ListHalted => "aegis proposal list --status halted".to_owned(),
            Self::RaiseLevel { without: [] } => "aegis cluster level raise".to_owned(),
            Self::RaiseLevel { without } => {
                let without: Vec<_> = without.iter().map(u64::to_string).collect();
                format!("aegis cluster level raise --without {}", without.join(","))
            }
            Self::ReleaseLevel => "aegis cluster level release".to_owned(),
            Self::RemoveFile { path } => format!("rm {}", quoted(path)),
            Self::RemoveFolder { path } => format!("rm -r {}", quoted(path)),
            Self::RemoveNode { id } => format!("aegis cluster remove {id}"),
            Self::Renew { id } => format!("aegis init --dir {} --renew {id}", Self::DIR),
            Self::RenewFor { id, host } => {
                format!("{} --host {}", Self::Renew { id }.line(), quoted(host))
            }
            Self::Replace { old, new } => {
                let new = new.map_or_else(|| "NUMBER".to_owned(), |new| new.to_string());
                format!("aegis cluster replace {old} --with {new}")
            }
            Self::RestoreSurvivor { id } => format!("aegis restore --survivor {id}"),
            Self::RestoreOldData { id, name } => {
                format!("aegis restore --survivor {}", quoted(&format!("{id}/{name}")))
            }
            Self::RotateKey { seat } => format!("aegis committee rotate-key {seat} --out {seat}-new.pem"),
            Self::RestoreSnapshot => "aegis restore SNAPSHOT".to_owned(),
            Self::RestoreFromNodes => "aegis restore --from-nodes".to_owned(),
            Self::NameDeciders => "aegis cluster name-deciders AGENTS".to_owned(),
            Self::Resume => "aegis proposal resume PROPOSAL".to_owned(),
            Self::SaveSnapshot => "aegis snapshot save --into .".to_owned(),
            Self::Status => "aegis status".to_owned(),
            Self::Trust { id } => format!("aegis committee trust {id}"),
        }
    }
}

impl fmt::Display for RemedyCommand<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "`{}`", self.line())
    }
}

/// Quotes a word for a shell.
pub fn quoted(word: &str) -> String {
    let plain = |char: char| char.is_ascii_alphanumeric() || "-_./:,=@%+".contains(char);
    if !word.is_empty() && word.chars().all(plain) {
        word.to_owned()
    } else {
        format!("'{}'", word.replace('\'', r"'\''"))
    }
}
