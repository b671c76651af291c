//! The acts of a meeting, as their authors sign them.

use aegis_crypto::Digest;

use crate::authority::{OperationInput, OperationSpec, input};
use crate::tables::AfterRestore;
use crate::types::{AgentId, AuthorizedGroup, LedgerTime, Level, ProposalNo};

pub(super) const fn declare<I: OperationInput>(
    name: &'static str,
    route: &'static str,
    by: AuthorizedGroup,
    after_restore: AfterRestore,
) -> OperationSpec {
    OperationSpec::new::<I>(Level::Seven, name, route, by, after_restore)
}

input! {
    /// Plan a meeting of your space
    ///
    /// The answer has the meeting's id. Submit the proposals for its agenda next, and then give notice.
    PlanMeeting {
        /// The name of the meeting.
        title: String,
        /// The place of the meeting.
        place: String,
        /// The time from which votes can open.
        #[serde(with = "crate::refusals::moment")]
        starts_at: LedgerTime,
        /// The latest end, at most a day after the start.
        #[serde(with = "crate::refusals::moment")]
        ends_at: LedgerTime,
        /// The member who opens and closes the votes.
        chair: AgentId,
        /// The member who signs the minutes with the chair.
        secretary: AgentId,
        /// A member who can do everything that the chair can.
        deputy: Option<AgentId>,
    }
}

input! {
    /// Call the members to a planned meeting
    ///
    /// The agenda cannot change afterwards. Later proposals are marked as not announced.
    GiveNotice {
        /// The meeting's id.
        meeting: Digest,
        /// The digests of the proposals on the agenda, in their order.
        proposals: Vec<Digest>,
        /// The other items of the agenda, one on each line.
        agenda: Option<String>,
    }
}

input! {
    /// Say that you are at a meeting, or that you leave it
    ///
    /// This is possible from an hour before the start. If you go without saying so, you stay present.
    Attend {
        /// The meeting's id.
        meeting: Digest,
        /// You leave the meeting.
        leave: bool,
    }
}

input! {
    /// Let another member vote for you in one meeting
    ///
    /// The holder must accept the proxy. It counts in no secret vote, and your own ballot replaces it.
    GiveProxy {
        /// The meeting's id.
        meeting: Digest,
        /// The member who votes for you. Leave it out to withdraw your proxy.
        holder: Option<AgentId>,
    }
}

input! {
    /// Accept another member's proxy, or give it back
    AcceptProxy {
        /// The meeting's id.
        meeting: Digest,
        /// The member who has given you the proxy.
        giver: AgentId,
        /// Decline the proxy, or give it back.
        decline: bool,
    }
}

input! {
    /// Open a vote, as the chair of a meeting
    ///
    /// The previous vote must have its result, and those who are present or represented must reach the quorum.
    OpenVote {
        /// The meeting's id.
        meeting: Digest,
        /// The proposal.
        #[serde(with = "crate::tables::statement::text")]
        proposal: ProposalNo,
    }
}

input! {
    /// Begin the last call of a vote, as the chair of a meeting
    ///
    /// Voting ends after the number of seconds in the rules. The answers must be hidden or secret.
    CallLast {
        /// The meeting's id.
        meeting: Digest,
        /// The proposal.
        #[serde(with = "crate::tables::statement::text")]
        proposal: ProposalNo,
        /// The round of voting, from 1.
        round: u32,
    }
}

input! {
    /// Cancel a vote before its last call, as the chair of a meeting
    CancelVote {
        /// The meeting's id.
        meeting: Digest,
        /// The proposal.
        #[serde(with = "crate::tables::statement::text")]
        proposal: ProposalNo,
        /// The reason for the minutes. It is needed once somebody has voted.
        reason: Option<String>,
    }
}

input! {
    /// Record the lot that was drawn in a meeting after a tie
    ///
    /// The chair signs first, and then another member who is present. Nothing proves the draw.
    RecordLot {
        /// The meeting's id.
        meeting: Digest,
        /// The election that has ended in a tie.
        #[serde(with = "crate::tables::statement::text")]
        proposal: ProposalNo,
        /// The ids of the tied options that have won, one for each seat that is left.
        winners: Vec<String>,
    }
}

input! {
    /// End a meeting or call it off, as its chair
    ///
    /// If neither the chair nor the deputy can vote any more, an owner of the space can end it.
    EndMeeting {
        /// The meeting's id.
        meeting: Digest,
    }
}

input! {
    /// Write the minutes of a meeting that is over
    ///
    /// They have the notice, the attendance, the proxies, all votes and your notes. They replace only a draft of your own
    /// that nobody has signed.
    DraftMinutes {
        /// The meeting's id.
        meeting: Digest,
        /// 64 random hexadecimal digits, which keep erased names and notes from being guessed.
        salt: Digest,
        /// Your notes.
        notes: Option<String>,
    }
}

input! {
    /// Replace the draft of a meeting's minutes
    ///
    /// It is refused if somebody has saved or signed the minutes since you read them.
    ReviseMinutes {
        /// The meeting's id.
        meeting: Digest,
        /// 64 random hexadecimal digits, which keep erased names and notes from being guessed.
        salt: Digest,
        /// The digest of the draft that you have read. Leave it out if there was none.
        replaces: Option<Digest>,
        /// That draft has a signature, which the new one will lack.
        signed: bool,
        /// Your notes.
        notes: Option<String>,
    }
}

input! {
    /// Sign the minutes of a meeting
    ///
    /// They are final once two of the chair, the deputy and the secretary have signed.
    SignMinutes {
        /// The meeting's id.
        meeting: Digest,
        /// The digest of the draft, which `aegis verify` prints.
        digest: Digest,
    }
}

impl PlanMeeting {
    /// Returns the chair, the secretary and the deputy.
    pub fn officers(&self) -> impl Iterator<Item = &AgentId> {
        [&self.chair, &self.secretary].into_iter().chain(&self.deputy)
    }
}
