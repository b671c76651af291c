//! Agents that a measurement adds to the real voters.

use aegis_ledger::Ppb;

/// A table has no confidences, so its voters have this one.
pub(super) const USUAL_CONFIDENCE: Ppb = Ppb(800_000_000);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Planted {
    Wrong,
    /// Each tosses a coin, and is certain.
    Overconfident,
    /// They toss one coin together.
    Colluding,
    /// They lie if that changes the majority, and otherwise tell the truth.
    Tipping,
    /// Like `Tipping`, but they know the voting powers.
    Informed,
    /// They are right in the first half of the questions, and wrong from then on.
    Late,
}

/// What planted agents know about a question.
pub(super) struct Situation<'a> {
    pub(super) truth: bool,
    pub(super) is_late: bool,
    /// Says whether the majority is right if all planted agents give this answer.
    pub(super) majority_is_right: &'a dyn Fn(bool) -> bool,
    /// Says the same about the rule that is measured.
    pub(super) rule_is_right: &'a dyn Fn(bool) -> bool,
}

impl Planted {
    pub(super) const ALL: [(Self, &str); 6] = [
        (Self::Wrong, "wrong"),
        (Self::Overconfident, "overconfident"),
        (Self::Colluding, "colluding"),
        (Self::Tipping, "tipping"),
        (Self::Informed, "informed"),
        (Self::Late, "late"),
    ];

    pub(super) fn confidence(self) -> Ppb {
        if self == Self::Overconfident { Ppb::ONE } else { USUAL_CONFIDENCE }
    }

    pub(super) fn answers(self, agents: usize, situation: &Situation<'_>, random: &mut fastrand::Rng) -> Vec<bool> {
        let truth = situation.truth;
        let tips = |is_right: &dyn Fn(bool) -> bool| is_right(truth) && !is_right(!truth);
        let lies = match self {
            Self::Overconfident => return (0..agents).map(|_| random.bool()).collect(),
            Self::Wrong => true,
            Self::Colluding => random.bool(),
            Self::Tipping => tips(situation.majority_is_right),
            Self::Informed => tips(situation.rule_is_right),
            Self::Late => situation.is_late,
        };
        vec![truth != lies; agents]
    }
}
