//! Samples of the errors of `aegis_crypto` that reasons contain.

use aegis_crypto::certificate::CertificatePart;
use aegis_crypto::json::Place;
use aegis_crypto::jws::StatementPart;
use aegis_crypto::{Base64Error, CertificateError, JsonError, JwsError, SeatNo};

use super::kid;

pub(super) fn jws_errors() -> Vec<JwsError> {
    use JwsError::*;
    let x = || "x".to_owned();
    let member = || "kid".into();
    vec![
        TooLong { found: 2, max: 1 },
        Parts { found: 2 },
        Base64 { part: StatementPart::Header, source: Base64Error::Character { offset: 1 } },
        Base64 { part: StatementPart::Payload, source: Base64Error::Length { found: 1 } },
        Base64 { part: StatementPart::Signature, source: Base64Error::TrailingBits },
        SignatureLength { found: 1 },
        Header(JsonError::NotUtf8 { offset: 1 }),
        HeaderNotObject,
        DuplicateMember { member: member() },
        MissingMember { member: member() },
        MemberNotString { member: member() },
        UnknownMember { member: x() },
        Critical,
        EmbeddedKey { member: member() },
        AlgorithmNone,
        Algorithm { found: x() },
        Type { found: x(), expected: "x".into() },
        KeyId { found: x() },
        Claims(JsonError::NotUtf8 { offset: 1 }),
        OtherKey { found: kid(), expected: kid() },
        BadSignature { kid: kid() },
    ]
}

pub(super) fn json_errors() -> Vec<JsonError> {
    use JsonError::*;
    let at = || Place { line: 1, column: 2, path: "/x".to_owned() };
    vec![
        TooLong { found: 2, max: 1 },
        NotUtf8 { offset: 1 },
        Syntax { at: at(), expected: "x".into() },
        TooDeep { at: at(), max: 1 },
        DuplicateMember { at: at() },
        TrailingData { at: at() },
        Mismatch { at: at(), reason: "x".to_owned() },
        Refused { at: at(), reason: String::new() },
    ]
}

pub(super) fn certificate_errors() -> Vec<CertificateError> {
    use CertificateError::*;
    let x = || "x".to_owned();
    let (first, seat) = (SeatNo(1), SeatNo(2));
    vec![
        Json { part: CertificatePart::Envelope, source: JsonError::NotUtf8 { offset: 1 } },
        NotCanonical { part: CertificatePart::Payload },
        NotCanonical { part: CertificatePart::Statement },
        PayloadType { found: x() },
        PayloadBase64,
        Number { member: "view".into(), found: x() },
        StatementTooLong { found: 1 },
        StatementNotObject,
        StatementNumber { found: x() },
        StatementName { found: x() },
        TooManySignatures { found: 1 },
        Signature { kid: kid() },
        Epoch { found: 1, expected: 2 },
        Count { found: 1, quorum: 2 },
        NoSuchSeat { seat, count: 1 },
        NotAMember { kid: kid(), epoch: 1 },
        Order { first, second: seat },
        BadSignature { seat, kid: kid() },
    ]
}
