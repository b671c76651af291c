//! The earlier names of types that have moved.

pub(crate) use aegis_answers::proposals::{
    ProposalStepped as SteppedBody, ProposalSubmitted as SubmittedBody,
};

pub(crate) use crate::requests::proposals::{OrderBody, ProposalRequest};
