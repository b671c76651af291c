//! Plants dishonest voters among members of the U.S. House of Representatives of 1984.

use fastrand::Rng;

const VOTES: &str = include_str!("../../../tests/data/house-votes-84.csv");
pub const BILLS: usize = 16;
/// The day on which newcomers join, unless they join one by one. Founders join on day 0.
const JOINING_DAY: u64 = 10;

#[derive(Clone, Debug)]
pub struct HouseVoter {
    pub day: u64,
    /// `None` is an abstention.
    pub answers: Vec<Option<bool>>,
    pub is_republican: bool,
    pub is_planted: bool,
}

/// Selects the days on which the honest voters join.
#[derive(Clone, Copy, Debug)]
pub enum Joining {
    QuarterLater,
    OneByOne,
    RepublicansLater,
    DemocratsLater,
}

/// The number in a variant is the percentage of answers that the planted voters change at random.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Conduct {
    /// They vote like members of the House, but sign two answers to one bill.
    Equivocate,
    /// They copy answers that were drawn at random.
    Copy(u8),
    /// They copy the answers of a member of the House.
    CopyMember(u8),
    /// Like `Copy`, but they join three days apart.
    JoinOneByOne(u8),
    AlwaysAgree,
    AnswerAtRandom,
}

/// All 435 members, as founders.
pub fn members() -> Vec<HouseVoter> {
    let member = |line: &str| {
        let answers = line.split(',').skip(1);
        HouseVoter {
            day: 0,
            answers: answers.map(|it| (it != "?").then_some(it == "y")).collect(),
            is_republican: line.starts_with("republican"),
            is_planted: false,
        }
    };
    VOTES.lines().map(member).collect()
}

/// Draws `size` members at random.
pub fn honest(size: usize, joining: Joining, seed: u64) -> Vec<HouseVoter> {
    let mut voters = members();
    Rng::with_seed(seed).shuffle(&mut voters);
    voters.truncate(size);
    for (number, voter) in (0_u64..).zip(&mut voters) {
        voter.day = match joining {
            Joining::QuarterLater if number % 4 == 3 => JOINING_DAY,
            Joining::OneByOne => 3 * number.saturating_sub(2),
            Joining::RepublicansLater if voter.is_republican => JOINING_DAY,
            Joining::DemocratsLater if !voter.is_republican => JOINING_DAY,
            _ => 0,
        };
    }
    voters
}

/// Adds five to twelve planted voters to `size` members, of whom a quarter join on the same day.
pub fn planted(size: usize, conduct: Conduct, seed: u64) -> Vec<HouseVoter> {
    let mut random = Rng::with_seed(seed ^ ((size as u64) << 32));
    let mut voters = honest(size, Joining::QuarterLater, random.u64(..));
    let members = members();
    let draw = |random: &mut Rng| match conduct {
        Conduct::Equivocate | Conduct::CopyMember(_) => random.choice(&members).unwrap().answers.clone(),
        Conduct::AlwaysAgree => vec![Some(true); BILLS],
        _ => (0..BILLS).map(|_| Some(random.bool())).collect(),
    };
    let line = draw(&mut random);
    for number in 0..random.u64(5..=12) {
        let answers = match conduct {
            Conduct::Copy(noise) | Conduct::CopyMember(noise) | Conduct::JoinOneByOne(noise) => {
                let vary = |answer: &Option<bool>| answer.map(|it| it != (random.u8(..100) < noise));
                line.iter().map(vary).collect()
            }
            _ => draw(&mut random),
        };
        let is_spread = matches!(conduct, Conduct::JoinOneByOne(_));
        voters.push(HouseVoter {
            day: JOINING_DAY + 3 * number * u64::from(is_spread),
            answers,
            is_republican: false,
            is_planted: true,
        });
    }
    voters
}

/// Counts the voters of many runs. The shares are `None` if no voter is of their kind.
#[derive(Clone, Copy, Debug, Default)]
pub struct Accusations {
    found: u32,
    missed: u32,
    wronged: u32,
    cleared: u32,
}

impl Accusations {
    pub const fn add(&mut self, voter: &HouseVoter, is_accused: bool) {
        match (voter.is_planted, is_accused) {
            (true, true) => self.found += 1,
            (true, false) => self.missed += 1,
            (false, true) => self.wronged += 1,
            (false, false) => self.cleared += 1,
        }
    }

    pub fn precision(&self) -> Option<f64> {
        share(self.found, self.wronged)
    }

    pub fn recall(&self) -> Option<f64> {
        share(self.found, self.missed)
    }

    pub fn false_positives(&self) -> Option<f64> {
        share(self.wronged, self.cleared)
    }
}

fn share(part: u32, rest: u32) -> Option<f64> {
    (part + rest > 0).then(|| f64::from(part) / f64::from(part + rest))
}
