use super::*;

/// A joint key with the shares of all its holders.
struct SharedKey {
    record: KeyRecord,
    shares: Vec<KeyShare>,
}

impl SharedKey {
    fn new(count: u8) -> Self {
        let seats = Seats::new(count);
        Self::of(&seats, &seats.deals())
    }

    fn of(seats: &Seats, deals: &[Deal]) -> Self {
        Self { record: KeyRecord::from_deals(&seats.setup, deals).unwrap(), shares: seats.shares(deals) }
    }

    /// Returns the seats of another committee, and a deal of each holder for them.
    fn deal_to(&self, count: u8) -> (Seats, Vec<Deal>) {
        let mut seats = Seats::of(&self.record.digest().to_string(), count);
        seats.setup = seats.setup.resharing(self.record.clone());
        let deal = |share| Deal::reshare(&seats.setup, share).unwrap();
        let deals = self.shares.iter().map(deal).collect();
        (seats, deals)
    }
}

fn decrypt<'a>(
    record: &KeyRecord,
    shares: impl IntoIterator<Item = &'a KeyShare>,
    sums: &Ciphertexts,
) -> Result<Vec<Option<u64>>, CombineError> {
    let partial = |share| {
        let partial = PartialDecryption::new(share, sums, &Digest::ZERO).unwrap();
        assert_eq!(partial.verify(record, sums, &Digest::ZERO), Ok(()));
        partial
    };
    let partials: Vec<_> = shares.into_iter().map(partial).collect();
    let decrypted = record.combine(sums, &partials)?;
    Ok(decrypted.iter().map(|sum| sum.count(9)).collect())
}

fn two_to_one(key: JointKey) -> Ciphertexts {
    let ballots = [[true, false], [false, true], [true, false]].map(Vec::from);
    sums(key, ChoiceRule::ExactlyOne, 2, &ballots)
}

#[test]
fn one_committee_after_another_can_decrypt_with_the_same_key() {
    let mut shared = SharedKey::new(4);
    let key = shared.record.key();
    let sums = two_to_one(key);
    for count in [4, 7, 5, 4] {
        let (seats, deals) = shared.deal_to(count);
        assert!(deals.iter().all(|deal| deal.check(&seats.setup).is_ok()));
        // The first holder is gone.
        shared = SharedKey::of(&seats, &deals[1..]);
        assert_eq!(shared.record.key(), key);
        let decrypted = decrypt(&shared.record, &shared.shares[1..], &sums);
        assert_eq!(decrypted, Ok(vec![Some(2), Some(1)]));
    }
}

#[test]
fn new_shares_need_as_many_deals_as_the_old_threshold() {
    let (seats, deals) = SharedKey::new(7).deal_to(4);
    let (needed, found) = (5, 4);
    assert_eq!(
        KeyRecord::from_deals(&seats.setup, &deals[..found]),
        Err(KeyRecordError::TooFewDeals { needed, found })
    );
}

#[test]
fn a_holder_can_deal_only_its_own_share() {
    let (seats, _) = SharedKey::new(4).deal_to(4);
    let dealer = SeatNo(0);
    let refused = Err(DealError::OtherSecret { dealer });
    let announced = Deal::new(&seats.setup, dealer, &seats.secrets[&dealer]);
    assert_eq!(announced.map(drop), refused);
    let (other_seats, other_deals) = SharedKey::new(5).deal_to(4);
    assert_eq!(other_deals[0].check(&other_seats.setup), Ok(()));
    assert_eq!(other_deals[0].check(&seats.setup), refused);
}

#[test]
fn old_and_new_shares_do_not_decrypt_together() {
    let old = SharedKey::new(4);
    let (seats, deals) = old.deal_to(4);
    let new = SharedKey::of(&seats, &deals);
    // A record with such shares is also how a committee would try to prove a false result.
    let mut mixed = new.record.clone();
    let seat = SeatNo(0);
    mixed.public_shares.insert(seat, old.record.public_shares[&seat]);
    let shares = [&old.shares[0], &new.shares[1], &new.shares[2]];
    let decrypted = decrypt(&mixed, shares, &two_to_one(mixed.key()));
    assert_eq!(decrypted, Err(CombineError::OtherKey));
}
