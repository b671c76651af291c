//! Says what the seats and the programs need after a restore. A drill says it while the keys can still be saved.

use aegis_crypto::SeatCount;
use aegis_offline::decision::LostSeat;

const FOUNDING: &str = "Every program that verifies then needs that file: `--accept-founding founding.json` for commands,\n\
    and `foundings` in the clients.";

/// A committee of which some seats have lost their keys.
pub(super) struct LostSeats<'a> {
    pub(super) committee: SeatCount,
    pub(super) kept: usize,
    pub(super) lost: &'a [LostSeat],
}

impl LostSeats<'_> {
    pub(super) fn can_certify(&self) -> bool {
        self.kept >= usize::from(self.committee.quorum())
    }

    pub(super) fn in_drill(&self) -> String {
        let save = "Save seat-key.pem and seat-keys of each node now, since no backup has them. To check saved keys, repeat this\n\
            drill with a --seat-key for each.";
        if self.can_certify() {
            format!("{save} Without its key, a seat signs again only after a vote.")
        } else {
            format!(
                "{save} Without them, you must appoint a new committee after a restore:\n  aegis committee found --out founding.json\n{FOUNDING}"
            )
        }
    }

    /// Tells the operator how to have the new keys approved.
    pub(super) fn after_restore(&self) -> String {
        let (kept, count, quorum) = (self.kept, self.committee.count(), self.committee.quorum());
        if !self.can_certify() {
            return format!(
                "Only {kept} of the committee's {count} seats have their keys, but {quorum} must sign: the committee \
                 can\ncertify nothing, not even a change of itself. If you can still save seat-key.pem from old \
                 nodes,\nremove the new nodes, and restore again with --seat-key, or with the keys on their machines.\nOtherwise start the \
                 nodes, and appoint a new committee with their new keys:\n  \
                 aegis committee found --out founding.json\n{FOUNDING}"
            );
        }
        let commands = self.lost.iter().map(|seat| {
            format!(
                "\n  aegis committee rotate-key {} --public-key '{}'",
                seat.name,
                serde_json::json!(seat.public_key)
            )
        });
        format!(
            "{kept} of the committee's {count} seats have their keys, which is enough to certify. The others got new \
             keys,\nand can sign when the agents have approved them. Start the cluster, and propose each new key:{}",
            String::from_iter(commands)
        )
    }
}

/// `incarnation` is `None` in a drill, whose number is thrown away. `ends_old` says whether the nodes can prove the restore.
pub(super) fn of_followers(incarnation: Option<u64>, ends_old: bool) -> String {
    let option = match incarnation {
        Some(number) => format!("--accept-restore {number}"),
        None => "--accept-restore and the number that the restore prints".to_owned(),
    };
    let backups = if ends_old { "" } else { "\n`aegis snapshot follow` needs the same option, and the new endpoints." };
    format!(
        "A follower of verdicts stops if it has delivered one that is lost. Undo the effects of the lost decisions,\n\
         and start it with {option}.{backups}"
    )
}
