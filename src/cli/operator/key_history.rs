//! The keys that the seats of a cluster have and had.

use aegis_answers::committee::SeatStatus;
use aegis_client::Client;
use aegis_crypto::Jwk;

use crate::terminal::failure::Failure;

#[derive(Default)]
pub(super) struct KeyHistory {
    /// Empty if the cluster has no committee.
    pub(super) present: Vec<SeatStatus>,
    earlier: Vec<Jwk>,
}

impl KeyHistory {
    pub(super) async fn ask(client: &Client) -> Result<Self, Failure> {
        let (mut history, mut epoch) = (Self::default(), 0);
        match client.committee().await {
            Err(error) if error.refusal() == Some("no_committee") => {}
            answer => (epoch, history.present) = answer.map(|it| (it.epoch, it.value.members))?,
        }
        for earlier in 0..epoch {
            match client.committee_of_epoch(earlier).await {
                // A cluster that was created without a committee has no epoch 0.
                Err(error) if earlier == 0 && error.refusal().is_some() => {}
                answer => history.earlier.extend(answer?.members.iter().map(|seat| seat.public_key)),
            }
        }
        Ok(history)
    }

    pub(super) fn seat_with(&self, key: Jwk) -> Option<&SeatStatus> {
        self.present.iter().find(|seat| seat.public_key == key)
    }

    pub(super) fn has_dropped(&self, key: Jwk) -> bool {
        self.earlier.contains(&key) && self.seat_with(key).is_none()
    }
}
