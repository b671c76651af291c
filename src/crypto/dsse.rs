//! The pre-authentication encoding of DSSE (protocol version 1). It binds a payload to its type, so a signature of one
//! type is not valid for another. Validators sign this encoding.

/// Returns `DSSEv1 SP len(type) SP type SP len(payload) SP payload`, with lengths in decimal.
pub fn pae(payload_type: &str, payload: &[u8]) -> Vec<u8> {
    let head = format!("DSSEv1 {} {payload_type} {} ", payload_type.len(), payload.len());
    [head.as_bytes(), payload].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The example in the DSSE protocol document.
    #[test]
    fn the_encoding_equals_the_example_of_the_dsse_protocol() {
        assert_eq!(
            pae("http://example.com/HelloWorld", b"hello world"),
            b"DSSEv1 29 http://example.com/HelloWorld 11 hello world"
        );
    }

    #[test]
    fn bytes_cannot_move_between_the_type_and_the_payload() {
        assert_ne!(pae("a", b" 1 b"), pae("a 4", b" b"));
    }
}
