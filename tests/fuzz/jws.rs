//! Signed statements, as whole texts and as the payloads of texts with a valid header.

#![no_main]

use std::sync::LazyLock;

use aegis_crypto::claims::{
    CommandClaims, FoundingClaims, ProposalClaims, RegistrationClaims, SecretVoteClaims, VoteClaims,
};
use aegis_crypto::{Jws, Kid, SecretKey, Typ, jws};

static KID: LazyLock<Kid> = LazyLock::new(|| SecretKey::from_seed(&[1; 32]).public().kid());

fn read(text: &str, typ: Typ) {
    let Ok(statement) = Jws::parse(text, typ, 1 << 16) else { return };
    assert_eq!(statement.compact(), text);
    drop(statement.claims::<CommandClaims>());
    drop(statement.claims::<FoundingClaims>());
    drop(statement.claims::<ProposalClaims>());
    drop(statement.claims::<RegistrationClaims>());
    drop(statement.claims::<SecretVoteClaims>());
    drop(statement.claims::<VoteClaims>());
    drop(statement.plain_claims::<VoteClaims>());
}

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    read(&jws::assemble(Typ::VOTE, &KID, bytes, &[0; 64]), Typ::VOTE);
    for typ in [Typ::VOTE, Typ::REGISTRATION, Typ::COMMAND, Typ::PROPOSAL] {
        read(&String::from_utf8_lossy(bytes), typ);
    }
});
