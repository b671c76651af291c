//! Reads the content of a ballot from the signed claims, and checks it against the voting method and the options.

use std::collections::BTreeSet;

use aegis_crypto::claims::{BallotAnswer, Rank};

use crate::count::OptionNo;
use crate::refusals::{CountingFault, Reason, Refusal};
use crate::tables::FrozenTerms;
use crate::types::{Choice, Marks, Method};

impl Marks {
    /// The side that the ballot takes, or `Abstain`. `None` if the ballot marks options.
    pub const fn side(&self) -> Option<Choice> {
        match self {
            Self::Side(choice) | Self::Credits(choice, _) => Some(*choice),
            Self::Approved(_) | Self::Ranked(_) | Self::Allocated(_) | Self::Hidden | Self::Encrypted => None,
        }
    }

    /// A word for logs and metrics: the side, `options`, `hidden` or `encrypted`.
    pub const fn word(&self) -> &'static str {
        match (self, self.side()) {
            (Self::Hidden, _) => "hidden",
            (Self::Encrypted, _) => "encrypted",
            (_, Some(choice)) => choice.as_str(),
            (_, None) => "options",
        }
    }

    /// Converts the content of a delegate's ballot to an elector with other credits. The elector spends the same share
    /// of its credits, rounded down.
    pub(crate) fn with_credits(&self, of: u32, own: u32) -> Self {
        let share = |spent: u32| {
            let own = u64::from(spent).saturating_mul(u64::from(own));
            u32::try_from(own.checked_div(u64::from(of)).unwrap_or(0)).unwrap_or(u32::MAX)
        };
        match self {
            Self::Credits(choice, spent) => Self::Credits(*choice, share(*spent)),
            Self::Allocated(spent) => {
                let shares = spent.iter().map(|(option, spent)| (*option, share(*spent)));
                Self::Allocated(shares.filter(|(_, spent)| *spent > 0).collect())
            }
            other @ (Self::Side(_) | Self::Approved(_) | Self::Ranked(_) | Self::Hidden | Self::Encrypted) => {
                other.clone()
            }
        }
    }

    /// Reads the content of a ballot by a voter with `credits` credits.
    /// Returns a refusal that describes valid content if the content does not fit the voting method.
    pub fn read(said: &BallotAnswer, frozen: &FrozenTerms, credits: u32) -> Result<Self, Refusal> {
        if frozen.joint_key.is_some() {
            return match said {
                BallotAnswer::Encrypted(_) => Ok(Self::Encrypted),
                BallotAnswer::Choice(_)
                | BallotAnswer::Approvals(_)
                | BallotAnswer::Ranking(_)
                | BallotAnswer::Allocation(_) => Err(Refusal::SecretVote),
            };
        }
        if let BallotAnswer::Choice(choice) = said
            && Choice::parse(choice) == Some(Choice::Abstain)
        {
            return Ok(Self::Side(Choice::Abstain));
        }
        let options = OptionLookup(frozen);
        match (frozen.method, said) {
            (
                Method::SimpleMajority
                | Method::SuperMajority
                | Method::Unanimous
                | Method::ConfidenceWeighted
                | Method::KOfN,
                BallotAnswer::Choice(choice),
            ) => Choice::parse(choice).map(Self::Side).ok_or_else(|| invalid(choice, Reason::Side)),
            (Method::Quadratic, BallotAnswer::Allocation(spent)) if frozen.options.is_empty() => {
                options.side(spent, credits)
            }
            (Method::Quadratic, BallotAnswer::Allocation(spent)) => options.allocation(spent, credits),
            (Method::Plurality, BallotAnswer::Choice(choice)) => Ok(Self::Approved(vec![options.number_of(choice)?])),
            (Method::Approval | Method::Budget, BallotAnswer::Approvals(approved)) => options.approvals(approved),
            (Method::RankedChoice | Method::Condorcet, BallotAnswer::Ranking(ranks)) => options.ranking(ranks),
            (method, said) => {
                let has_options = !frozen.options.is_empty();
                Err(invalid(member(said), Reason::ChoiceOf { method, has_options }))
            }
        }
    }
}

const fn member(said: &BallotAnswer) -> &'static str {
    match said {
        BallotAnswer::Choice(_) => "choice",
        BallotAnswer::Approvals(_) => "approvals",
        BallotAnswer::Ranking(_) => "ranking",
        BallotAnswer::Allocation(_) => "allocation",
        BallotAnswer::Encrypted(_) => "encrypted",
    }
}

fn invalid(choice: &str, expected: Reason) -> Refusal {
    Refusal::InvalidChoice { choice: choice.chars().take(80).collect(), expected }
}

/// The options of a proposal, for looking up their ids.
struct OptionLookup<'f>(&'f FrozenTerms);

impl OptionLookup<'_> {
    fn number_of(&self, option: &str) -> Result<OptionNo, Refusal> {
        let options = &self.0.options;
        let number_of = options.binary_search_by(|known| known.id.as_str().cmp(option));
        let number_of = number_of.ok().and_then(|number_of| u8::try_from(number_of).ok());
        number_of.map(OptionNo).ok_or_else(|| invalid(option, Reason::KnownOption))
    }

    /// Returns the numbers of options in ascending order. Fails if an option occurs twice.
    fn numbers_of(&self, options: &[String]) -> Result<Vec<OptionNo>, Refusal> {
        let mut numbers_of = BTreeSet::new();
        for option in options {
            if !numbers_of.insert(self.number_of(option)?) {
                return Err(invalid(option, Reason::EachOnce));
            }
        }
        Ok(numbers_of.into_iter().collect())
    }

    fn approvals(&self, approved: &[String]) -> Result<Marks, Refusal> {
        if approved.is_empty() {
            return Err(invalid("approvals", Reason::OneAtLeast));
        }
        let approved = self.numbers_of(approved)?;
        let found = approved.len();
        if let Some(limit) = self.0.counting.choose
            && usize::try_from(limit).is_ok_and(|limit| found > limit)
        {
            let fault = CountingFault::TooManyChoices { limit, found };
            return Err(invalid("approvals", Reason::Counting(fault)));
        }
        Ok(Marks::Approved(approved))
    }

    fn ranking(&self, ranks: &[Rank]) -> Result<Marks, Refusal> {
        let mut seen = BTreeSet::new();
        let mut read = Vec::with_capacity(ranks.len());
        for rank in ranks {
            let together = match rank {
                Rank::One(option) => vec![self.number_of(option)?],
                Rank::Equal(options) if self.0.method == Method::Condorcet && !options.is_empty() => {
                    self.numbers_of(options)?
                }
                Rank::Equal(_) => {
                    return Err(invalid("ranking", Reason::OneAtEachRank));
                }
            };
            for option in &together {
                if !seen.insert(*option) {
                    return Err(invalid("ranking", Reason::EachOnce));
                }
            }
            read.push(together);
        }
        if read.is_empty() {
            return Err(invalid("ranking", Reason::OneAtLeast));
        }
        Ok(Marks::Ranked(read.into()))
    }

    fn side(&self, spent: &std::collections::BTreeMap<String, u32>, credits: u32) -> Result<Marks, Refusal> {
        let refuse = || invalid("allocation", Reason::CreditsForOneSide);
        let mut sides = spent.iter();
        let (Some((side, spent)), None) = (sides.next(), sides.next()) else {
            return Err(refuse());
        };
        let side = Choice::parse(side).filter(|side| *side != Choice::Abstain).ok_or_else(refuse)?;
        check_spent(u64::from(*spent), *spent == 0, credits)?;
        Ok(Marks::Credits(side, *spent))
    }

    fn allocation(&self, spent: &std::collections::BTreeMap<String, u32>, credits: u32) -> Result<Marks, Refusal> {
        let mut numbers_of = Vec::with_capacity(spent.len());
        for (option, spent) in spent {
            numbers_of.push((self.number_of(option)?, *spent));
        }
        let total = numbers_of.iter().fold(0_u64, |sum, (_, spent)| sum.saturating_add(u64::from(*spent)));
        let nothing = numbers_of.is_empty() || numbers_of.iter().any(|(_, spent)| *spent == 0);
        check_spent(total, nothing, credits)?;
        // The map is sorted by id, and so are the proposal's options.
        Ok(Marks::Allocated(numbers_of))
    }
}

/// Fails if a voter spends no credits, or more than it has. The amounts are never reduced, since the voter has signed
/// them.
fn check_spent(spent: u64, nothing: bool, credits: u32) -> Result<(), Refusal> {
    if nothing {
        return Err(invalid("allocation", Reason::OneCreditAtLeast));
    }
    if spent > u64::from(credits) {
        return Err(invalid("allocation", Reason::Credits { credits, spent }));
    }
    Ok(())
}
