//! The kind `safe`: a transaction of a Safe wallet, whose owners are the seats.
//!
//! Nodes never contact a chain, so a request states the Safe's nonce and owners. If these are wrong, the Safe refuses the
//! transaction.

use std::collections::BTreeSet;

use aegis_crypto::evm::{Address, CallData, ModuleRemoval, OwnerChange, PlainCall, SafeTransaction};
use aegis_crypto::{PublicKey, SeatCount};
use serde::{Deserialize, Serialize};

use super::format::{Decided, Format, Message, Start, Submission, other_kind};
use crate::documents::Document;
use crate::refusals::{CALL_DATA_LEN_MAX, FormatFault, Refusal, SAFE_OWNERS_MAX, SignerFault};
use crate::tables::{SafeOwners, SignedOwnerChange, SignerRecord, ThresholdSignature};
use crate::types::Level;

/// A Safe on one chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Wallet {
    pub chain_id: u64,
    pub address: Address,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SafeSettings {
    /// A new Safe needs the seats' addresses, which depend on the signer. A change of the signer then names it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub wallet: Option<Wallet>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SafeRequest {
    pub wallet: Wallet,
    pub action: SafeAction,
    pub nonce: u64,
    /// Whether the request may take the nonce of an earlier one.
    #[serde(default)]
    pub replace: bool,
    /// The owners are in the order of the Safe's list.
    pub owners: Vec<Address>,
    pub threshold: u8,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum SafeAction {
    Call {
        to: Address,
        #[serde(with = "crate::tables::statement::text")]
        value_wei: u128,
        #[serde(default, skip_serializing_if = "CallData::is_empty")]
        data: CallData,
    },
    ChangeOwners(OwnerChange),
    /// The transaction only uses its nonce.
    Empty,
    RemoveModule(ModuleRemoval),
}

impl SafeRequest {
    /// Returns the requested transaction if it was approved, and otherwise an empty one with the same nonce.
    fn transaction(&self, decided: &Decided) -> SafeTransaction {
        let safe = self.wallet.address;
        let (to, value_wei, data) = match decided.is_approved().then_some(&self.action) {
            Some(SafeAction::Call { to, value_wei, data }) => (*to, *value_wei, data.clone()),
            Some(SafeAction::ChangeOwners(change)) => (safe, 0, change.data()),
            Some(SafeAction::RemoveModule(removal)) => (safe, 0, removal.data()),
            Some(SafeAction::Empty) | None => (safe, 0, CallData::default()),
        };
        SafeTransaction {
            chain_id: self.wallet.chain_id,
            safe,
            call: PlainCall { to, value_wei, data },
            nonce: self.nonce,
        }
    }

    fn changed_owners(&self) -> Option<SafeOwners> {
        let SafeAction::ChangeOwners(change) = self.action else {
            return None;
        };
        let (owners, threshold) = change.applied_to(&self.owners, self.threshold)?;
        Some(SafeOwners { owners, threshold })
    }

    fn named_owners(&self) -> SafeOwners {
        SafeOwners { owners: self.owners.clone(), threshold: self.threshold }
    }

    /// Returns the last signed change of this Safe's owners. `aegis signer sync` confirms the owners that the chain has with
    /// an empty transaction, so that one overrides the change.
    fn known_change<'s>(&self, signer: &'s SignerRecord) -> Option<&'s SignedOwnerChange> {
        let confirms_owners = self.action == SafeAction::Empty && !self.replace;
        let Wallet { chain_id, address } = self.wallet;
        let change = signer.owner_change.as_ref().filter(|_| !confirms_owners);
        change.filter(|it| (it.chain_id, it.safe) == (chain_id, address))
    }

    /// Returns true if the transaction comes after a change, but names the owners from before it.
    fn is_behind(&self, change: &SignedOwnerChange) -> bool {
        let [named, before] = [&self.owners, &change.before.owners].map(BTreeSet::from_iter);
        self.nonce > change.nonce && self.threshold == change.before.threshold && named == before
    }

    fn check_owners(&self) -> Result<(), Refusal> {
        let count = self.owners.len();
        let is_valid = count <= SAFE_OWNERS_MAX
            && (1..=count).contains(&self.threshold.into())
            && BTreeSet::from_iter(&self.owners).len() == count;
        if is_valid { Ok(()) } else { Err(Refusal::invalid("owners", FormatFault::Owners)) }
    }

    fn check_action(&self) -> Result<(), Refusal> {
        let (field, fault) = match &self.action {
            SafeAction::Call { to, .. } if *to == self.wallet.address => ("to", FormatFault::CallOfSafe),
            SafeAction::Call { data, .. } if data.0.len() > CALL_DATA_LEN_MAX => ("data", FormatFault::CallData),
            SafeAction::ChangeOwners(_) if self.changed_owners().is_none() => {
                ("change_owners", FormatFault::OwnerChange)
            }
            SafeAction::Call { .. } | SafeAction::ChangeOwners(_) | SafeAction::Empty | SafeAction::RemoveModule(_) => {
                return Ok(());
            }
        };
        Err(Refusal::invalid(field, fault))
    }

    /// Checks that the seats can sign, and that a change of owners concerns only seats and leaves a quorum in control.
    fn check_seats(&self, signer: &SignerRecord, level: Level) -> Result<(), Refusal> {
        let seats = BTreeSet::from_iter(signer.addresses.values().map(|(address, _)| *address));
        let seats_among = |owners: &[Address]| owners.iter().filter(|it| seats.contains(it)).count();
        let (need, found) = (self.threshold, seats_among(&self.owners));
        if found < need.into() {
            return Err(Refusal::invalid("owners", SignerFault::TooFewOwners { need, found }));
        }
        let Some(after) = self.changed_owners() else {
            return Ok(());
        };
        let [old, new] = [&self.owners, &after.owners].map(BTreeSet::from_iter);
        if let Some(other) = old.symmetric_difference(&new).find(|it| !seats.contains(it)) {
            return Err(Refusal::invalid("change_owners", FormatFault::NoSeat(**other)));
        }
        let max = seats_among(&after.owners);
        let min = SeatCount::new(max).map_or(need, SeatCount::quorum).min(need);
        let others = after.owners.len().saturating_sub(max);
        let gives_control = (usize::from(after.threshold)..usize::from(need)).contains(&others);
        if gives_control && level.guards_safe_owners() {
            return Err(Refusal::invalid("change_owners", FormatFault::OthersPayAlone { others }));
        }
        if (min.into()..=max).contains(&after.threshold.into()) {
            Ok(())
        } else {
            Err(Refusal::invalid("change_owners", FormatFault::Threshold { min, max }))
        }
    }
}

impl Format for (&SafeSettings, &SafeRequest) {
    fn check(&self, _: &Document) -> Result<(), Refusal> {
        let (settings, request) = self;
        let wallet = settings.wallet.ok_or_else(|| Refusal::invalid("wallet", FormatFault::NoSafe))?;
        if wallet != request.wallet {
            let Wallet { chain_id, address } = wallet;
            return Err(Refusal::invalid("wallet", FormatFault::OtherSafe { chain_id, address }));
        }
        request.check_owners()?;
        request.check_action()
    }

    fn slot(&self) -> Option<Vec<u8>> {
        let (_, request) = self;
        let Wallet { chain_id, address } = request.wallet;
        Some(format!("{chain_id}/{address}/{}", request.nonce).into_bytes())
    }

    fn admit(&self, submission: &Submission<'_>) -> Result<(), Refusal> {
        let (_, request) = self;
        if let Some(proposal) = submission.slot_taken_by.filter(|_| !request.replace) {
            let nonce = request.nonce;
            return Err(Refusal::NonceInUse { nonce, proposal });
        }
        let change = request.known_change(submission.signer);
        if let Some(change) = change.filter(|it| request.is_behind(it)) {
            let nonce = change.nonce;
            return Err(Refusal::invalid("owners", FormatFault::BehindOwnerChange { nonce }));
        }
        request.check_seats(submission.signer, submission.level)
    }

    /// A refused replacement yields no empty transaction, since that could cancel an approved one.
    fn start(&self, decided: &Decided) -> Start {
        let (_, request) = self;
        match (decided.is_approved(), request.replace) {
            (true, _) => Start::Execute,
            (false, false) => Start::Certificate,
            (false, true) => Start::Never,
        }
    }

    fn message(&self, decided: &Decided, _: Option<&PublicKey>) -> Result<Message, Refusal> {
        let (_, request) = self;
        Ok(Message::Owners {
            digest: request.transaction(decided).hash(),
            owners: request.owners.clone(),
            threshold: request.threshold,
        })
    }

    fn record_signature(&self, signer: &mut SignerRecord, level: Level) {
        let (_, request) = self;
        let known = request.known_change(signer);
        if known.is_some_and(|it| request.nonce < it.nonce || request.is_behind(it)) {
            return;
        }
        let changed = request.changed_owners();
        signer.owner_change = match changed {
            Some(_) => level.guards_safe_owners().then(|| SignedOwnerChange {
                chain_id: request.wallet.chain_id,
                safe: request.wallet.address,
                nonce: request.nonce,
                before: request.named_owners(),
            }),
            // A transaction with the same nonce replaces the change.
            None => known.filter(|it| it.nonce != request.nonce).cloned(),
        };
        signer.owners = Some(changed.unwrap_or_else(|| request.named_owners()));
    }

    fn render(&self, decided: &Decided, signature: &ThresholdSignature) -> Result<String, Refusal> {
        let ((_, request), ThresholdSignature::Owners(signatures)) = (self, signature) else {
            return Err(other_kind());
        };
        Ok(request.transaction(decided).execution(signatures).to_string())
    }
}

#[cfg(test)]
mod tests {
    use aegis_crypto::{Digest, JsonLimits, SecretKey, from_slice_strict};
    use serde_json::{Value, json};

    use super::*;
    use crate::tables::Record as _;
    use crate::types::{ProposalNo, SeatSignature};

    fn address(number: u8) -> Address {
        format!("0x{number:040}").parse().unwrap()
    }

    /// The seats have the addresses 11 to 15, of which 15 is new. Owners from 97 on are recovery keys.
    fn signer() -> SignerRecord {
        let seat = |number| {
            let kid = SecretKey::from_seed(&[number; 32]).public().kid();
            (kid, (address(number), SeatSignature::new(&[0; 64])))
        };
        SignerRecord {
            space: None,
            name: "treasury".parse().unwrap(),
            id: Digest::ZERO,
            version: 1,
            created_by: ProposalNo(1),
            defined_by: ProposalNo(1),
            is_ended: false,
            has_owner_keys: true,
            addresses: (11..=15).map(seat).collect(),
            owners: None,
            owner_change: None,
        }
    }

    fn request(action: &Value, owners: &[u8], threshold: u8, nonce: u64) -> Result<SafeRequest, String> {
        let owners: Vec<_> = owners.iter().copied().map(address).collect();
        let request = json!({
            "wallet": {"chain_id": 1, "address": address(50)}, "action": action, "nonce": nonce, "owners": owners,
            "threshold": threshold,
        });
        let request = from_slice_strict(request.to_string().as_bytes(), JsonLimits::default());
        request.map_err(|error| error.to_string())
    }

    fn checked(action: &Value, owners: &[u8]) -> Result<(), String> {
        let request = request(action, owners, 3, 0)?;
        let checked = request.check_owners().and_then(|()| request.check_action());
        checked.and_then(|()| request.check_seats(&signer(), Level::LATEST)).map_err(|refusal| refusal.to_string())
    }

    #[test]
    fn a_lower_threshold_must_stay_out_of_reach_of_other_owners() {
        let lower = json!({"change_owners": {"threshold": {"threshold": 3}}});
        let is_accepted = |owners: &[u8], level| {
            let request = request(&lower, owners, 4, 0).unwrap();
            request.check_seats(&signer(), level).is_ok()
        };
        assert!(is_accepted(&[11, 12, 13, 14, 98, 99], Level::Seven));
        assert!(!is_accepted(&[11, 12, 13, 14, 97, 98, 99], Level::Seven));
        assert!(is_accepted(&[11, 12, 13, 14, 97, 98, 99], Level::Six));
    }

    #[test]
    fn a_payment_does_not_undo_a_change_of_the_owners_unless_it_replaces_it() {
        let add = json!({"change_owners": {"add": {"new": address(15), "threshold": 4}}});
        let pay = json!({"call": {"to": address(60), "value_wei": "1"}});
        let threshold_after = |action: &Value, nonce, level| {
            let mut signer = signer();
            for (action, nonce) in [(&add, 5), (action, nonce)] {
                let request = request(action, &[11, 12, 13, 14], 3, nonce).unwrap();
                (&SafeSettings { wallet: None }, &request).record_signature(&mut signer, level);
                signer = SignerRecord::decode(&signer.encode()).unwrap();
            }
            (signer.owners.unwrap().threshold, signer.owner_change.is_some())
        };
        assert_eq!(threshold_after(&pay, 4, Level::Seven), (4, true));
        assert_eq!(threshold_after(&pay, 6, Level::Seven), (4, true));
        assert_eq!(threshold_after(&pay, 5, Level::Seven), (3, false));
        assert_eq!(threshold_after(&json!("empty"), 6, Level::Seven), (3, false));
        assert_eq!(threshold_after(&pay, 6, Level::Six), (3, false));
    }

    #[test]
    fn a_request_cannot_give_others_control_of_the_safe() {
        let owners = [11, 12, 13, 14, 99];
        let call = |name: &str, value: Value| {
            let mut call = json!({"to": address(60), "value_wei": "1"});
            call[name] = value;
            json!({"call": call})
        };
        let change = |change: Value| json!({"change_owners": change});
        let swap = |previous, old, new| {
            change(json!({"swap": {"previous": address(previous), "old": address(old), "new": address(new)}}))
        };
        assert_eq!(checked(&call("data", json!("0x00")), &owners), Ok(()));
        assert_eq!(checked(&swap(11, 12, 15), &owners), Ok(()));
        for (action, expected) in [
            (call("operation", json!(1)), "operation"),
            (call("gas_price", json!(1)), "gas_price"),
            (call("to", json!(address(50))), "may not call itself"),
            (call("data", json!(CallData(vec![0; CALL_DATA_LEN_MAX + 1]))), "at most 8192 bytes"),
            (swap(11, 12, 66), "0066 is not the address of a seat"),
            (swap(14, 99, 15), "0099 is not the address of a seat"),
            (swap(13, 12, 15), "does not fit"),
            (swap(11, 12, 13), "does not fit"),
            (change(json!({"threshold": {"threshold": 2}})), "from 3 to 4"),
            (change(json!({"threshold": {"threshold": 5}})), "from 3 to 4"),
        ] {
            let refusal = checked(&action, &owners).unwrap_err();
            assert!(refusal.contains(expected), "{action}: {refusal}");
        }
    }

    #[test]
    fn a_request_is_refused_if_the_seats_could_not_sign_it() {
        for (owners, expected) in [([11, 12, 99], "only 2 of those named"), ([11, 12, 12], "different owners")] {
            let refusal = checked(&json!("empty"), &owners).unwrap_err();
            assert!(refusal.contains(expected), "{refusal}");
        }
    }
}
