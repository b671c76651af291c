//! The exit code of each refusal of a restore, and what to do about it.

use aegis_offline::decision::RestoreRefusal;

use crate::terminal::failure::{Exit, Failure};

impl From<RestoreRefusal> for Failure {
    fn from(refusal: RestoreRefusal) -> Self {
        use RestoreRefusal as Refusal;

        let (exit, advice) = match refusal {
            Refusal::Folder(error) => return error.into(),
            Refusal::NoAddress(_) | Refusal::DifferentFounders | Refusal::OtherCluster { .. } => (Exit::Failed, None),
            Refusal::NamedTwice(_) | Refusal::NoNodeForSeat(_) => (Exit::Usage, None),
            Refusal::NoSeat(_) => (Exit::Negative, None),
            Refusal::UnknownNode(_) => (Exit::NotFound, Some("name newer data that has the node with --newer")),
            Refusal::FoundTwice(_) => (Exit::Failed, Some("check that --through has {host} or {name}")),
            Refusal::OtherJob { .. } => (Exit::Failed, Some("name the hosts of the voting nodes first")),
            Refusal::OtherAddress { .. } => (Exit::Failed, Some("correct the addresses in its node.toml")),
            Refusal::FalseRestores { .. } => (Exit::Negative, Some("move its files away, so that it gets a new node")),
            Refusal::NoSpace { .. } => (Exit::Failed, Some("free some space there, or enlarge the disk")),
            Refusal::TokenRefused(_) => {
                (Exit::Failed, Some("stop it, or give a token that it accepts with --token-file"))
            }
            Refusal::ClusterWorks { incarnation, silent } => {
                let lost = silent.map_or("NODE".to_owned(), |id| id.to_string());
                return Self::failed(refusal).advise(format_args!(
                    "to get a lost node back, run `aegis cluster replace {lost}`. To try the backup, add --dry-run. To give \
                     up the running cluster, stop all its nodes, or add --end-incarnation {incarnation}"
                ));
            }
        };
        advice.into_iter().fold(Self::new(exit, refusal), Self::advise)
    }
}
