//! The secret numbers of a ballot.

use curve25519_dalek::constants::RISTRETTO_BASEPOINT_POINT as G;
use curve25519_dalek::ristretto::RistrettoPoint;
use curve25519_dalek::scalar::Scalar;
use curve25519_dalek::traits::Identity as _;
use subtle::{Choice, ConditionallySelectable as _, ConstantTimeEq as _};
use zeroize::{Zeroize, ZeroizeOnDrop};

use crate::secret::context::ChoiceRule;
use crate::secret::random::{RandomError, ScalarSource};

/// The secret numbers behind a ciphertext and its proof. Their use takes the same time whether the option is chosen or
/// not.
#[derive(Zeroize, ZeroizeOnDrop)]
pub(super) struct OptionSecrets {
    chosen: bool,
    /// The random number of the ciphertext.
    blinding: Scalar,
    /// The random number of the commitments for the true statement.
    nonce: Scalar,
    /// The challenge and the response for the false statement, which are chosen first.
    simulated_challenge: Scalar,
    simulated_response: Scalar,
}

impl OptionSecrets {
    pub(super) fn draw(chosen: bool, random: &mut impl ScalarSource) -> Result<Self, RandomError> {
        Ok(Self {
            chosen,
            blinding: random.scalar()?,
            nonce: random.scalar()?,
            simulated_challenge: random.scalar()?,
            simulated_response: random.scalar()?,
        })
    }

    fn choice(&self) -> Choice {
        Choice::from(u8::from(self.chosen))
    }

    /// Returns the pad and the data of the ciphertext.
    pub(super) fn ciphertext(&self, key: &RistrettoPoint) -> [RistrettoPoint; 2] {
        let value = RistrettoPoint::conditional_select(&RistrettoPoint::identity(), &G, self.choice());
        [RistrettoPoint::mul_base(&self.blinding), key * self.blinding + value]
    }

    /// Returns the commitments for the statement that the option is not chosen, then those that it is chosen.
    pub(super) fn commitments(&self, key: &RistrettoPoint) -> [RistrettoPoint; 4] {
        let simulated = self.simulated_response - self.simulated_challenge * self.blinding;
        // The data point of the false statement differs by G from a multiple of the key: by G if the option is chosen,
        // and by -G if not. This leaves a multiple of G in its commitment.
        let when_chosen = (simulated, -self.simulated_challenge);
        let when_not = (self.nonce, Scalar::ZERO);
        let not_chosen = self.select(when_not, when_chosen);
        let chosen = self.select((simulated, self.simulated_challenge), when_not);
        let ([a, b], [c, d]) = (commit(key, not_chosen), commit(key, chosen));
        [a, b, c, d]
    }

    /// Returns the challenge for the statement that the option is not chosen, and the responses for both statements.
    pub(super) fn responses(&self, challenge: &Scalar) -> [Scalar; 3] {
        let simulated = (self.simulated_challenge, self.simulated_response);
        let true_challenge = challenge - self.simulated_challenge;
        let proved = (true_challenge, self.nonce + true_challenge * self.blinding);
        let (challenge_0, response_0) = self.select(proved, simulated);
        let (_, response_1) = self.select(simulated, proved);
        [challenge_0, response_0, response_1]
    }

    /// Returns the first pair if the option is not chosen, and the second one if it is.
    fn select(&self, not_chosen: (Scalar, Scalar), chosen: (Scalar, Scalar)) -> (Scalar, Scalar) {
        (
            Scalar::conditional_select(&not_chosen.0, &chosen.0, self.choice()),
            Scalar::conditional_select(&not_chosen.1, &chosen.1, self.choice()),
        )
    }
}

/// The secret numbers behind the proof that the rule allows the number of chosen options. Their use takes the same time
/// for every number.
#[derive(Zeroize, ZeroizeOnDrop)]
pub(super) struct SumSecrets {
    chosen: u8,
    /// The sum of the random numbers of all ciphertexts.
    blinding: Scalar,
    statements: Vec<SumStatement>,
}

/// The statement that `sum` options are chosen. All statements are simulated at first. The true one has the challenge 0
/// then, so its response serves as the nonce.
#[derive(Zeroize)]
struct SumStatement {
    sum: u8,
    challenge: Scalar,
    response: Scalar,
}

impl SumSecrets {
    /// Returns `None` if the rule allows every number.
    pub(super) fn draw(
        rule: ChoiceRule,
        options: &[OptionSecrets],
        random: &mut impl ScalarSource,
    ) -> Result<Option<Self>, RandomError> {
        let Some(sums) = rule.sums() else {
            return Ok(None);
        };
        let summands = rule.summands(options.len());
        let summands = summands.iter().filter_map(|at| options.get(*at));
        let mut secrets = Self {
            chosen: summands.clone().map(|option| u8::from(option.chosen)).sum(),
            blinding: summands.map(|option| option.blinding).sum(),
            statements: Vec::with_capacity(sums.len()),
        };
        for sum in sums {
            let mut challenge = match rule {
                ChoiceRule::ExactlyOne => Scalar::ZERO,
                _ => random.scalar()?,
            };
            challenge.conditional_assign(&Scalar::ZERO, sum.ct_eq(&secrets.chosen));
            secrets.statements.push(SumStatement { sum, challenge, response: random.scalar()? });
        }
        Ok(Some(secrets))
    }

    pub(super) fn commitments(&self, key: &RistrettoPoint) -> impl Iterator<Item = RistrettoPoint> {
        self.statements.iter().flat_map(move |statement| {
            let nonce = statement.response - statement.challenge * self.blinding;
            let error = Scalar::from(statement.sum) - Scalar::from(self.chosen);
            commit(key, (nonce, statement.challenge * error))
        })
    }

    /// Returns the challenges of all statements but the last, and then the responses of all.
    pub(super) fn responses(&self, challenge: &Scalar) -> Vec<Scalar> {
        let simulated: Scalar = self.statements.iter().map(|it| it.challenge).sum();
        let true_challenge = challenge - simulated;
        let proved = self.statements.iter().map(|statement| {
            let is_true = statement.sum.ct_eq(&self.chosen);
            let added = Scalar::conditional_select(&Scalar::ZERO, &true_challenge, is_true);
            (statement.challenge + added, statement.response + added * self.blinding)
        });
        let (mut challenges, responses): (Vec<_>, Vec<_>) = proved.unzip();
        challenges.pop();
        [challenges, responses].concat()
    }
}

/// Returns the two commitments of a statement. `extra` is 0 if the statement is true.
fn commit(key: &RistrettoPoint, (nonce, extra): (Scalar, Scalar)) -> [RistrettoPoint; 2] {
    [RistrettoPoint::mul_base(&nonce), key * nonce + RistrettoPoint::mul_base(&extra)]
}
