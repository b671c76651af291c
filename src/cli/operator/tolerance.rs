//! Says what a committee of some size tolerates.

use aegis_crypto::SeatCount;

const THREE_SEATS: &str = "\nThree seats recount and certify each result, also after one has crashed. You need a fourth machine \
    against a node\nthat lies or was set back, and for secret votes.";

pub(super) fn tolerance(seats: SeatCount) -> String {
    let (count, faults, quorum) = (seats.count(), seats.faults_max(), seats.quorum());
    let bears = match faults {
        0 => "no dishonest member".to_owned(),
        1 => "1 dishonest member".to_owned(),
        more => format!("{more} dishonest members"),
    };
    let more = if faults == 0 { "; four seats would tolerate one" } else { "" };
    let signatures = if quorum == 1 { "signature" } else { "signatures" };
    let three = if count == 3 { THREE_SEATS } else { "" };
    format!(
        "A committee of {count} tolerates {bears} (n = {count}, f = {faults}): a certificate needs {quorum} {signatures}{more}.{three}"
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_number_of_tolerated_dishonest_members_is_explained() {
        let told = |count| tolerance(SeatCount::new(count).unwrap());
        assert_eq!(
            told(3).lines().next().unwrap(),
            "A committee of 3 tolerates no dishonest member (n = 3, f = 0): a certificate needs 2 signatures; \
             four seats would tolerate one."
        );
        assert_eq!(
            told(4),
            "A committee of 4 tolerates 1 dishonest member (n = 4, f = 1): a certificate needs 3 signatures."
        );
        assert!(told(1).contains("needs 1 signature;"));
        assert!(told(7).contains("tolerates 2 dishonest members (n = 7, f = 2): a certificate needs 5 "));
    }
}
