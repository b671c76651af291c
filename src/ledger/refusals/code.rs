//! Every error code that a node can answer with. The API's reference is generated from this list.

macro_rules! codes {
    ($($variant:ident $code:literal $status:literal $meaning:literal)+) => {
        /// A stable code with its HTTP status. The audit log has the codes of the ledger's refusals.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum ProblemCode {
            $(#[doc = $meaning] $variant,)+
        }

        impl ProblemCode {
            /// All codes with their meanings.
            pub const ALL: &[(Self, &str)] = &[$((Self::$variant, $meaning),)+];

            pub const fn as_str(self) -> &'static str {
                match self {
                    $(Self::$variant => $code,)+
                }
            }

            pub const fn status(self) -> u16 {
                match self {
                    $(Self::$variant => $status,)+
                }
            }
        }
    };
}

codes! {
    AgentExists "agent_exists" 409 "An agent has or had this id."
    AgentRemoved "agent_removed" 409 "The agent was removed."
    AlreadyAppealed "already_appealed" 409 "There is an appeal against this decision already."
    AlreadyAsked "already_asked" 409 "There is such a request already."
    AlreadyJudged "already_judged" 409 "A verdict is recorded already."
    AlreadyMember "already_member" 409 "The node is a member already."
    AlreadyVoted "already_voted" 409 "Another ballot of this voter counts. With `last_seq`, a higher `seq` replaces it."
    BadCertificate "bad_certificate" 422 "The committee has not signed this certificate."
    BadSignature "bad_signature" 401 "The signed statement is malformed, or its signature is wrong."
    BallotsDeleted "ballots_deleted" 410 "A rule of retention has deleted the ballots."
    BeyondLog "beyond_log" 409 "The position of the first event is beyond the end of the cluster's log."
    BodyTooLarge "body_too_large" 413 "The body, or a text in it, is too long."
    Busy "busy" 429 "There are too many requests. Repeat this one after `Retry-After`."
    CertificateMismatch "certificate_mismatch" 409 "The certificate contradicts the ledger."
    ChangeInProgress "change_in_progress" 409 "Another change of the members has not ended."
    ChangeTimedOut "change_timed_out" 504 "The change of the members may still happen."
    ClosedEarly "closed_early" 503 "The leader has ended the vote too early. Send the ballot again."
    Conflict "conflict" 409 "The state of the draft or the shared object does not allow the change."
    DelegationCycle "delegation_cycle" 409 "The delegations would form a circle."
    DraftDeleted "draft_deleted" 410 "The draft, the thread or the shared object was deleted."
    DraftFull "draft_full" 409 "A draft, a thread or a shared object has reached a limit."
    DraftSubmitted "draft_submitted" 409 "The draft was submitted, and cannot change."
    DraftsStorageFull "drafts_storage_full" 507 "The drafts have used up their share of the disk."
    DraftsUnavailable "drafts_unavailable" 503 "The node cannot read or write its drafts."
    Erased "erased" 410 "The proposal's text was erased, so there is no bundle."
    ExpiredStatement "expired_statement" 401 "The statement's `iat` or `exp` does not fit `ledger_time`."
    Forbidden "forbidden" 403 "The caller may not do this."
    ForeignHost "foreign_host" 403 "The header `Host` does not name this node."
    ForeignOrigin "foreign_origin" 403 "Pages of this origin may not open a WebSocket."
    HistoryGone "history_gone" 410 "The requested events are no longer stored."
    HttpsRequired "https_required" 403 "The request needs TLS."
    IdempotencyMismatch "idempotency_mismatch" 422 "Another request had this `Idempotency-Key`, `jti` or `seq` within 24 hours."
    IllegalTransition "illegal_transition" 409 "The proposal's status does not allow this step, or the approval was used."
    Internal "internal" 500 "The node has failed. Its log has the reason."
    InvalidBody "invalid_body" 400 "The body was cut short."
    InvalidChoice "invalid_choice" 422 "The vote does not offer this answer."
    InvalidConfidence "invalid_confidence" 422 "The confidence is not a decimal from 0 to 1."
    InvalidEdit "invalid_edit" 422 "The change of the draft or the shared object is invalid."
    InvalidField "invalid_field" 422 "A field has a value that is not allowed."
    InvalidHeader "invalid_header" 400 "A header has a value that is not allowed."
    InvalidJson "invalid_json" 400 "The body is not JSON, or a field is missing, unknown or of the wrong type."
    InvalidKey "invalid_key" 422 "The key is not a valid Ed25519 public key."
    InvalidMember "invalid_member" 422 "The node's name or address is not allowed."
    InvalidQuery "invalid_query" 400 "A query parameter is unknown or invalid."
    KeyInUse "key_in_use" 409 "The key belongs to another agent or seat."
    Lagging "lagging" 409 "The node is too far behind the leader for this change."
    LastVoter "last_voter" 409 "The cluster needs at least one voting node."
    LevelKeptBack "level_kept_back" 409 "A node keeps the level from rising."
    LevelNotServed "level_not_served" 503 "The cluster must rise from an old level before this node serves requests."
    LevelTooLow "level_too_low" 409 "The request needs a higher level of the cluster."
    LowSpace "low_space" 507 "The disk is nearly full, and nothing was written."
    MemberLacksSpace "low_space" 409 "The node has too little disk space for this change of the members."
    MethodNotAllowed "method_not_allowed" 405 "The route does not have this method."
    NoBallot "no_ballot" 404 "The agent has no ballot in this vote."
    NoCheckpoint "no_checkpoint" 404 "The committee has not signed such a checkpoint yet."
    NoCommittee "no_committee" 409 "The command needs a committee."
    CommitteeNotFound "no_committee" 404 "There is no committee to read about."
    NoLeader "no_leader" 503 "The node has no leader. Repeat the request after `Retry-After`, on any node."
    NodeBehind "node_behind" 503 "The node cannot answer reads yet. Ask another one."
    NoVerdict "no_verdict" 410 "The proposal never gets a verdict."
    NonceInUse "nonce_in_use" 422 "Another request to the Safe has this nonce."
    NotCertified "not_certified" 409 "The step needs the decision's certificate."
    CertificateNotFound "not_certified" 404 "There is no certificate, or none yet."
    NotCounted "not_counted" 404 "The ballot's round has not ended."
    NotEligible "not_eligible" 403 "The agent may not vote on this proposal."
    NotFinal "not_final" 404 "The proposal has no verdict yet."
    NotFound "not_found" 404 "There is no such route or thing."
    NotOpen "not_open" 409 "Voting has not begun."
    NotSecret "not_secret" 409 "The vote is not secret."
    OutOfRange "out_of_range" 422 "A position or a size lies outside of the log."
    OutcomeUnknown "outcome_unknown" 504 "The write may have happened. Send the same bytes again."
    PolicyViolation "policy_violation" 422 "A rule of the cluster or the space forbids this."
    QuorumLost "quorum_lost" 409 "The change of the members would stop the cluster."
    QuorumRisk "quorum_risk" 409 "The change of the members would put the majority at risk."
    Replayed "replayed" 409 "The voter has used this `jti` for another ballot."
    RequestTimeout "request_timeout" 408 "The body arrived too slowly."
    RightsOutdated "rights_outdated" 503 "The node has had no leader for a week, and does not know who is still a member."
    SeatExists "seat_exists" 409 "The committee has a seat of this name."
    SecretVote "secret_vote" 409 "The vote is secret, and needs an encrypted ballot."
    SignatureRequired "signature_required" 401 "In a cluster with a committee, this command must be signed."
    SpaceExists "space_exists" 422 "A space has this name or id."
    StaleReport "stale_report" 409 "A newer report is recorded."
    StaleSeq "stale_seq" 409 "The `seq` must be higher than `last_seq`."
    StatementMismatch "statement_mismatch" 422 "A signed claim differs from the request or from the ledger."
    Stopping "stopping" 503 "The node is stopping. Ask another one."
    ThreadReadOnly "thread_read_only" 409 "The proposal accepts no comments now."
    TimedOut "timed_out" 504 "The node had no answer in time. A write may have happened."
    TooDense "too_dense" 422 "The analysis has too many similar voters."
    TooEarly "too_early" 409 "The step is not allowed yet."
    TooLarge "too_large" 413 "A text of a draft, a comment or a shared value is too long."
    TooLate "too_late" 409 "The time for this step is over."
    TooManyConnections "too_many_connections" 503 "The node or the caller has too many connections."
    TooManyDrafts "too_many_drafts" 409 "The agent owns too many drafts."
    TooManyOpen "too_many_open" 409 "The author has too many open proposals."
    Unauthenticated "unauthenticated" 401 "The token is missing or invalid."
    UnknownAgent "unknown_agent" 404 "There is no such agent."
    UnknownClosing "unknown_closing" 404 "There is no such closing."
    UnknownEpoch "unknown_epoch" 404 "The epoch has not begun."
    UnknownErasure "unknown_erasure" 404 "There is no such order to erase texts."
    UnknownMember "unknown_member" 404 "There is no such node."
    UnknownParameter "unknown_parameter" 404 "No decision has set this parameter."
    UnknownPolicy "unknown_policy" 404 "There is no such policy."
    UnknownProposal "unknown_proposal" 404 "There is no such proposal, or the caller may not read it."
    UnknownSeat "unknown_seat" 404 "The committee has no such seat."
    UnknownSpace "unknown_space" 404 "There is no such space, or the caller may not read it."
    UnknownToken "unknown_token" 404 "There is no such token."
    UnknownVersion "unknown_version" 409 "The node does not have this version of the draft yet."
    UnknownVote "unknown_vote" 404 "There is no such ballot."
    UnknownVoter "unknown_voter" 403 "The ballot's signer is not registered."
    Unreachable "unreachable" 409 "The leader cannot reach the node."
    UnsupportedMediaType "unsupported_media_type" 415 "The body must be sent as `application/json`."
    UpgradeRequired "upgrade_required" 426 "The route needs a WebSocket."
    VotingClosed "voting_closed" 409 "Voting has ended."
    Withheld "withheld" 410 "There is no bundle, because the ballots were deleted."
    WrongRole "wrong_role" 409 "The change needs a voting node and names a learner, or the reverse."
}
