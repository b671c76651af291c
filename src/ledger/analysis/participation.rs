//! Computes the turnout.

use std::collections::BTreeMap;

use serde::Serialize;

use super::History;
use super::figures::count;
use crate::types::{AgentId, Ppb, ProposalNo};

/// The share of electors who voted. Abstentions count as votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Turnout {
    /// The number of ballots that were possible.
    pub asked: u64,
    /// The number of ballots that were cast.
    pub answered: u64,
    /// `answered / asked`; 0 without electors.
    pub share: Ppb,
}

impl Turnout {
    fn new(answered: u64, asked: u64) -> Self {
        Self { asked, answered, share: Ppb::fraction(answered.into(), asked.into()) }
    }
}

/// The turnout in total, for each proposal and for each voter.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Participation {
    pub all: Turnout,
    pub proposals: BTreeMap<ProposalNo, Turnout>,
    /// For each voter, the turnout over the proposals on which it could vote.
    pub voters: BTreeMap<AgentId, Turnout>,
}

impl History {
    pub fn participation(&self) -> Participation {
        let proposals = self.calls.iter().map(|(no, call)| (*no, Turnout::new(call.answered, call.asked))).collect();
        let voters = self
            .voters
            .iter()
            .map(|(id, voter)| {
                let answered = count(voter.answers.keys());
                (id.clone(), Turnout::new(answered, voter.asked))
            })
            .collect();
        Participation { all: self.turnout(), proposals, voters }
    }

    pub(super) fn turnout(&self) -> Turnout {
        let (answered, asked) = self.calls.values().fold((0, 0), |(answered, asked), call| {
            (u64::saturating_add(answered, call.answered), u64::saturating_add(asked, call.asked))
        });
        Turnout::new(answered, asked)
    }
}

#[cfg(test)]
mod tests {
    use super::super::fixture::{history, voter};
    use super::*;

    #[test]
    fn turnout_counts_abstentions_and_only_electors() {
        let participation = history(&["y?-", "n- ", "-  "]).participation();
        assert_eq!(participation.all, Turnout::new(3, 6));
        let proposals: Vec<_> = participation.proposals.into_iter().collect();
        assert_eq!(
            proposals,
            [
                (ProposalNo(1), Turnout::new(2, 3)),
                (ProposalNo(2), Turnout::new(1, 2)),
                (ProposalNo(3), Turnout::new(0, 1)),
            ]
        );
        let voters: Vec<_> = participation.voters.into_iter().collect();
        assert_eq!(
            voters,
            [(voter(0), Turnout::new(2, 3)), (voter(1), Turnout::new(1, 2)), (voter(2), Turnout::new(0, 1)),]
        );
    }

    #[test]
    fn turnout_has_a_stable_json_form() {
        let participation = history(&["y", "-"]).participation();
        let half = r#"{"asked":2,"answered":1,"share":500000000}"#;
        let all = r#"{"asked":1,"answered":1,"share":1000000000}"#;
        let none = r#"{"asked":1,"answered":0,"share":0}"#;
        assert_eq!(
            serde_json::to_string(&participation).unwrap(),
            format!(r#"{{"all":{half},"proposals":{{"1":{half}}},"voters":{{"v000":{all},"v001":{none}}}}}"#)
        );
    }

    #[test]
    fn without_proposals_the_turnout_is_zero() {
        let participation = History::default().participation();
        assert_eq!(participation.all, Turnout::new(0, 0));
        assert_eq!(participation.all.share, Ppb(0));
        assert!(participation.proposals.is_empty() && participation.voters.is_empty());
    }
}
