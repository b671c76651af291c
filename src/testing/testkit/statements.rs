//! Signed registrations, ballots, commands and certificates.

use aegis_crypto::certificate::{Certificate, signed_bytes};
use aegis_crypto::claims::{AgentType, CommandClaims, RegistrationClaims, VoteClaims};
use aegis_crypto::{Committee, SeatNo, Typ, jws};
use aegis_ledger::{Archive, Command, Epoch, Genesis, Ordered, Ordinal, Registration, query};

use crate::keys::{REGISTRAR, id, secret, validator};

/// The registration of a person with the id and the key of this number.
pub fn unattested(n: u32) -> Registration {
    Registration {
        id: Some(id(n)),
        name: format!("Agent {n}"),
        agent_type: AgentType::Human,
        key: secret(n).public().into(),
        weight: 1,
        attestation: None,
        proof: None,
    }
}

pub fn registration_claims(genesis: &Genesis, registration: &Registration) -> RegistrationClaims {
    RegistrationClaims {
        aud: genesis.cluster_id(),
        agent_id: registration.id.clone().unwrap().into(),
        agent_type: registration.agent_type,
        weight: serde_json::from_str(&registration.weight.to_string()).unwrap(),
        jwk: registration.key,
        iat: None,
    }
}

/// Adds the registrar's attestation, and a proof that is signed with the key number `signer`.
pub fn attest(genesis: &Genesis, registration: Registration, signer: u32) -> Registration {
    let claims = registration_claims(genesis, &registration);
    let sign = |n| Some(jws::sign(Typ::REGISTRATION, &secret(n), &claims).unwrap());
    Registration { attestation: sign(REGISTRAR), proof: sign(signer), ..registration }
}

pub fn sign_vote(signer: u32, claims: &VoteClaims) -> String {
    jws::sign(Typ::VOTE, &secret(signer), claims).unwrap()
}

pub fn sign_command(signer: u32, claims: &CommandClaims) -> String {
    jws::sign(Typ::COMMAND, &secret(signer), claims).unwrap()
}

pub fn signed(order: Ordered, signer: u32, claims: &CommandClaims) -> Command {
    let statement = sign_command(signer, claims);
    Command::Signed { order, statement }
}

/// Returns the committee that certifies a closing.
pub fn committee_of(tables: &dyn Archive, genesis: &Genesis, ordinal: u64) -> Committee {
    match query::epoch_of(tables, genesis, Ordinal(ordinal)).unwrap() {
        Some(Epoch::Decided(record)) => record.committee().unwrap(),
        other => panic!("{other:?}"),
    }
}

/// Returns a certificate signed by a quorum of seats, beginning with the seat `first` and continuing at seat 0 after
/// the last.
pub fn certificate(committee: &Committee, first: u8, view: u64, ordinal: u64, statement: &str) -> String {
    let signed = signed_bytes(committee.epoch(), view, ordinal, statement);
    let seats = committee.seats();
    let signers = (0..seats.quorum()).map(|n| SeatNo((first + n) % seats.count()));
    let signatures = signers.map(|seat| (seat, validator(committee.key(seat).unwrap()).sign(&signed))).collect();
    Certificate::assemble(committee, view, ordinal, statement.to_owned(), signatures).unwrap().to_envelope(committee)
}
