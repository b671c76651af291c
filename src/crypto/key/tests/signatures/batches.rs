use super::*;

/// A signature with its key and the right hint. `torsion` is added to R, and `error` to S.
fn signed_with(seed: u8, torsion: EdwardsPoint, error: Scalar) -> (PublicKey, [u8; SIGNATURE_LEN], SignatureHint) {
    let (signer, key) = (SigningKey::from_bytes(&[seed; 32]), SecretKey::from_seed(&[seed; 32]).public());
    let nonce = Scalar::from(u64::from(seed) + 1);
    let hint = ED25519_BASEPOINT_POINT * nonce;
    let r = hint.mul_by_cofactor() + torsion;
    let s = nonce * Scalar::from(8_u8) + challenge(&r, &key, b"yes") * signer.to_scalar();
    (key, signature(r, s + error), hint_of(hint))
}

fn batch_passes(batch: &[(PublicKey, [u8; SIGNATURE_LEN], SignatureHint)]) -> bool {
    let batch =
        batch.iter().map(|(key, signature, hint)| HintedSignature { key, message: b"yes", signature, hint: *hint });
    verify_batch(&batch.collect::<Vec<_>>())
}

fn valid_batch(len: u8) -> Vec<(PublicKey, [u8; SIGNATURE_LEN], SignatureHint)> {
    (0..len).map(|seed| signed_with(seed, EIGHT_TORSION[0], Scalar::ZERO)).collect()
}

/// A plain batch accepts such a signature whenever its factor is a multiple of the torsion's order. The library
/// multiplies in another way from 95 signatures on.
#[test]
fn a_signature_with_torsion_fails_in_every_place_of_a_batch() {
    for (len, step) in [(1, 1), (9, 1), (100, 33)] {
        let valid = valid_batch(len);
        assert!(batch_passes(&valid));
        for place in (0..len).step_by(step) {
            for torsion in &EIGHT_TORSION[1..] {
                let (key, signature, hint) = signed_with(place, *torsion, Scalar::ZERO);
                let hint = CompressedEdwardsY(hint.0).decompress().unwrap();
                for added in EIGHT_TORSION {
                    let mut batch = valid.clone();
                    batch[usize::from(place)] = (key, signature, hint_of(hint + added));
                    assert!(!batch_passes(&batch), "{place} of {len}");
                }
            }
        }
    }
}

#[test]
fn errors_that_cancel_each_other_fail_a_batch() {
    let mut batch = valid_batch(4);
    batch[1] = signed_with(1, EIGHT_TORSION[0], Scalar::ONE);
    batch[2] = signed_with(2, EIGHT_TORSION[0], -Scalar::ONE);
    assert!(!batch_passes(&batch));
}

#[test]
fn signatures_of_one_key_pass_a_batch_only_if_each_is_valid() {
    let signed = |error| signed_with(1, EIGHT_TORSION[0], error);
    let with = |errors: [Scalar; 2]| [valid_batch(3), errors.map(signed).to_vec()].concat();
    assert!(batch_passes(&with([Scalar::ZERO, Scalar::ZERO])));
    assert!(!batch_passes(&with([Scalar::ZERO, Scalar::ONE])));
    assert!(!batch_passes(&with([Scalar::ONE, -Scalar::ONE])));
}

#[test]
fn a_wrong_hint_fails_a_batch() {
    let valid = valid_batch(3);
    assert!(batch_passes(&[]));
    for wrong in [valid[0].2, SignatureHint(IDENTITY), SignatureHint([2; 32]), SignatureHint([0xFF; 32])] {
        let mut batch = valid.clone();
        batch[1].2 = wrong;
        assert!(!batch_passes(&batch));
    }
}

/// The hint solves the equation of the batch, but R is not eight times the hint.
#[test]
fn a_hint_cannot_make_a_forgery_pass() {
    let key = SecretKey::from_seed(&seed()).public();
    let (r, s) = (ED25519_BASEPOINT_POINT, Scalar::from(7_u8));
    let solved = ED25519_BASEPOINT_POINT * s - dalek(&key).to_edwards() * challenge(&r, &key, b"yes");
    let hint = hint_of(solved * Scalar::from(8_u8).invert());
    assert!(!batch_passes(&[(key, signature(r, s), hint)]));
}
