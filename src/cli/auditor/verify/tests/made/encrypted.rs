//! Generates secret votes: a joint key, encrypted ballots and their decryption.

use std::collections::BTreeMap;

use aegis_answers::proposals::BundleDecryption;
use aegis_crypto::secret::{
    Ciphertexts, Deal, EncryptedBallot, KeyRecord, KeySecret, KeySetup, KeyShare, PartialDecryption,
};
use aegis_crypto::{SeatNo, Signatures};
use aegis_ledger::{
    Decryption, JointKeyId, KeyCertificate, Outcome, Recounted, SECRET_SETTINGS_TALLY_VERSION, SECRET_TALLY_VERSION,
    SeatSignature, Statement,
};

use super::super::{SEATS, certify};
use super::*;

/// A lie about a secret vote that the committee has signed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in super::super) enum SecretLie {
    None,
    CopiedBallot,
    Delegate,
    Abstentions,
    Quorum,
    Threshold,
    Unconfirmed,
    OtherShares,
    OtherSum,
    OtherContext,
    TooFewSeats,
    SameSeat,
    NotSealed,
    OtherBallots,
}

impl SecretLie {
    pub(in super::super) const ALL: [Self; 13] = [
        Self::CopiedBallot,
        Self::Delegate,
        Self::Abstentions,
        Self::Quorum,
        Self::Threshold,
        Self::Unconfirmed,
        Self::OtherShares,
        Self::OtherSum,
        Self::OtherContext,
        Self::TooFewSeats,
        Self::SameSeat,
        Self::NotSealed,
        Self::OtherBallots,
    ];
}

/// A joint key with the shares of all four seats.
struct SharedKey {
    record: KeyRecord,
    shares: Vec<KeyShare>,
}

impl SharedKey {
    /// Makes a new key, or new shares of `previous`.
    fn new(threshold: u8, previous: Option<&Self>) -> Self {
        let generate = |seat| (SeatNo(seat), KeySecret::generate().unwrap());
        let secrets: BTreeMap<_, _> = (0..4).map(generate).collect();
        let announced = secrets.iter().map(|(seat, it)| (*seat, it.announce(&Digest::ZERO, threshold)));
        let mut setup = KeySetup::new(Digest::ZERO, threshold, announced.collect()).unwrap();
        let deals: Result<Vec<Deal>, _> = match previous {
            None => secrets.iter().map(|(seat, it)| Deal::new(&setup, *seat, it)).collect(),
            Some(previous) => {
                setup = setup.resharing(previous.record.clone());
                previous.shares.iter().map(|share| Deal::reshare(&setup, share)).collect()
            }
        };
        let deals = deals.unwrap();
        let share = |(seat, it): (&SeatNo, _)| KeyShare::from_deals(&setup, &deals, *seat, it).unwrap();
        Self { record: KeyRecord::from_deals(&setup, &deals).unwrap(), shares: secrets.iter().map(share).collect() }
    }

    /// Returns the partial decryptions of all seats except one.
    fn decrypt(&self, sums: &Ciphertexts, context: &Digest, away: usize) -> Vec<PartialDecryption> {
        let partial = |share| PartialDecryption::new(share, sums, context).unwrap();
        let mut all: Vec<_> = self.shares.iter().map(partial).collect();
        all.remove(away);
        all
    }

    fn certificate(&self, genesis: &Genesis) -> KeyCertificate {
        let id = JointKeyId {
            cluster: genesis.cluster_id(),
            incarnation: 0,
            epoch: 0,
            number: 1,
            committee: genesis.committee().unwrap().digest(),
        };
        let digest = id.confirmation(&self.record.digest());
        let confirm = |seat| {
            let signature = secret(SEATS + seat).sign(digest.as_bytes());
            (SeatNo(seat), SeatSignature::new(&signature))
        };
        KeyCertificate { id, record: self.record.clone(), confirmations: (0..4).map(confirm).collect() }
    }
}

pub(super) struct SecretVote {
    lie: SecretLie,
    key: SharedKey,
    /// The ciphertexts of each voter's last ballot.
    counted: Vec<Ciphertexts>,
}

/// Generates the bundle of a secret vote. Each secret lie makes it invalid.
pub(in super::super) fn made_secret(seed: u64, lie: Lie, secret_lie: SecretLie) -> Bundle {
    let mut making = VoteGenerator::begin_secret(SeededRandom::of(seed), lie, secret_lie);
    making.vote_secretly();
    making.close()
}

impl VoteGenerator {
    pub(super) fn begin_secret(mut draw: SeededRandom, lie: Lie, secret_lie: SecretLie) -> Self {
        let key = SharedKey::new(if secret_lie == SecretLie::Threshold { 2 } else { 3 }, None);
        let own = draw.one_of(&[Method::SimpleMajority, Method::SuperMajority]);
        let method = draw.one_of(&[own, own, Method::Plurality, Method::Approval]);
        let mut policy = Policy {
            abstain_counts_quorum: secret_lie != SecretLie::Abstentions,
            power: PowerSource::Equal,
            reputation_threshold: Ppb(0),
            max_rounds: 1,
            ..policy(&mut draw, own, 0)
        };
        let mut document = serde_json::json!({
            "title": "Chair", "description": "", "type": "decision", "content": {},
            "metadata": {"aegis": {"results": "secret"}},
        });
        let options = if method == own { 0 } else { 2 };
        let counting = if draw.one_in(2) {
            random_settings(&mut draw, method, options, &mut policy, true)
        } else {
            CountingSettings::default()
        };
        let settings = document["metadata"]["aegis"].as_object_mut().unwrap();
        settings.extend(counting.to_json());
        if options > 0 {
            document["method"] = method.as_str().into();
            document["options"] = OPTIONS[..options].into();
        }
        let document = aegis_crypto::canonicalize(&document.to_string(), 16).unwrap();
        let elector = |number| BundleElector {
            id: voter(number).parse().unwrap(),
            power_ppb: Ppb::ONE.0,
            credits: weight_of(number) * policy.credits_per_weight,
            delegate: (secret_lie == SecretLie::Delegate && number == 1).then_some(1),
            ignored_delegate: None,
        };
        let electors: Vec<_> = (1..=6).map(elector).collect();
        let genesis = genesis(4);
        let frozen = FrozenTerms {
            meeting: None,
            opened_at: OPENED_AT,
            deadline: OPENED_AT.plus_s(PERIOD_S),
            method,
            threshold: counting.threshold.unwrap_or(policy.threshold),
            power: policy.power,
            max_rounds: 1,
            critical: false,
            options: aegis_ledger::Document::parse(&document).unwrap().options,
            budget: 0,
            electorate_size: 6,
            power_total: 0,
            electorate_root: Digest::ZERO,
            voting_digest: Digest::ZERO,
            quorum_required: 0,
            safeguards: None,
            tally_version: if counting.is_default() { SECRET_TALLY_VERSION } else { SECRET_SETTINGS_TALLY_VERSION },
            counting,
            joint_key: Some(key.record.key()),
            policy,
        };
        let terms = RecountTerms {
            cluster: genesis.cluster_id(),
            proposal: NO,
            proposal_digest: Digest::of(&document),
            round: 1,
            round_of_series: 1,
            is_second: false,
            earlier_ballots: 0,
            frozen,
        };
        let mut making = Self {
            draw,
            lie,
            genesis,
            document,
            terms,
            electors,
            ballots: Vec::new(),
            casts: Vec::new(),
            evidence: Vec::new(),
            secret_vote: Some(SecretVote { lie: secret_lie, key, counted: Vec::new() }),
        };
        making.lie_about_terms();
        freeze(&mut making.terms, &making.electors, &making.document);
        making.terms.frozen.quorum_required -= u64::from(secret_lie == SecretLie::Quorum);
        making
    }

    pub(super) fn vote_secretly(&mut self) {
        let mut vote = self.secret_vote.take().unwrap();
        let frozen = self.terms.frozen.clone();
        let form = frozen.ballot_form().unwrap();
        let options = form.options.len();
        // Lies need a quorum.
        let fewest = if vote.lie == SecretLie::None { 4 } else { 5 };
        for number in 1..=self.draw.one_of(&[fewest, 5, 5, 5, 6, 6]) {
            let changes = frozen.policy.vote_change && self.draw.one_in(4);
            for seq in 1..=1 + u64::from(changes) {
                let chosen = self.draw.below(options);
                let choose = |option| match frozen.method {
                    Method::Approval => self.draw.one_in(2),
                    _ => option == chosen,
                };
                let mut choices: Vec<bool> = (0..options).map(choose).collect();
                let most = frozen.counting.choose.map_or(options, |most| most as usize);
                let excess = choices.iter_mut().filter(|chosen| **chosen).skip(most);
                excess.for_each(|chosen| *chosen = false);
                let maker = voter(if vote.lie == SecretLie::CopiedBallot { 1 } else { number });
                let maker = maker.parse().unwrap();
                let context = frozen.ballot_context(self.terms.cluster, NO, 1, &maker);
                let ballot = EncryptedBallot::encrypt(&context.unwrap(), form.rule, &choices).unwrap();
                vote.counted.truncate(usize::from(number) - 1);
                vote.counted.push(EncryptedBallot::ciphertexts(ballot.as_bytes(), options).unwrap());
                let jws = self.signed(number, BallotAnswer::Encrypted(ballot), Some(seq), ("", "1"));
                self.casts.push((number, "", "1"));
                self.ballots.push(BundleBallot { jws, key: self.key_of(number), justification: None });
            }
        }
        self.secret_vote = Some(vote);
    }

    /// Decrypts the ballots if the vote is secret and has a quorum. The result is always the true one.
    pub(super) fn decrypt(
        &mut self,
        recounted: Recounted,
        closed_at: LedgerTime,
    ) -> (Recounted, Option<BundleDecryption>) {
        let vote = self.secret_vote.take();
        let Some(vote) = vote.filter(|_| recounted.outcome() == Outcome::Sealed) else {
            return (recounted, None);
        };
        // A round that was repeated stays sealed.
        if vote.lie == SecretLie::None && self.draw.one_in(10) {
            return (recounted, None);
        }
        let sum = |ballots: &[Ciphertexts]| {
            let mut sum = Ciphertexts::zero(ballots[0].options());
            ballots.iter().for_each(|ballot| sum.add(ballot).unwrap());
            sum
        };
        let context = |sealed: &Statement| Digest::of(sealed.to_canonical());
        let away = self.draw.below(4);
        let is_reshared = self.draw.one_in(3) || vote.lie == SecretLie::Threshold;
        let reshared = is_reshared.then(|| SharedKey::new(3, Some(&vote.key)));
        let key = reshared.as_ref().unwrap_or(&vote.key);
        let mut sealed = self.statement_of(&recounted, closed_at, 3);
        let mut decryption = Decryption {
            joint_key: match vote.lie {
                SecretLie::Threshold => key.certificate(&self.genesis),
                _ => vote.key.certificate(&self.genesis),
            },
            sealed: sealed.clone(),
            shares: key.record.clone(),
            partial_decryptions: key.decrypt(&sum(&vote.counted), &context(&sealed), away),
        };
        let committee = self.genesis.committee().unwrap();
        let recounted = recounted.decrypt(&decryption, committee, &Signatures::default());

        let (other_key, mut ballots) = (SharedKey::new(3, None), &vote.counted[..]);
        let mut key = key;
        match vote.lie {
            SecretLie::Threshold => decryption.joint_key = vote.key.certificate(&self.genesis),
            SecretLie::Unconfirmed => decryption.joint_key.confirmations.retain(|seat, _| seat.0 < 2),
            SecretLie::OtherShares => key = &other_key,
            SecretLie::OtherSum => ballots = &ballots[1..],
            SecretLie::NotSealed => sealed.outcome = Outcome::Cancelled,
            SecretLie::OtherBallots => sealed.ballots_count -= 1,
            _ => {}
        }
        let context = match vote.lie {
            SecretLie::OtherContext => Digest::ZERO,
            _ => context(&sealed),
        };
        let mut partial_decryptions = key.decrypt(&sum(ballots), &context, away);
        match vote.lie {
            SecretLie::TooFewSeats => partial_decryptions.truncate(2),
            SecretLie::SameSeat => partial_decryptions.push(partial_decryptions[0].clone()),
            _ => {}
        }
        let decryption = BundleDecryption {
            key_certificate: decryption.joint_key.into(),
            sealed: certify(0, &[100, 101, 102, 103], &sealed),
            shares: key.record.clone(),
            partial_decryptions,
        };
        (recounted.unwrap(), Some(decryption))
    }
}
