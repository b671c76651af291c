//! Encrypts ballots in secret votes.

use aegis_answers::proposals::{BallotForm as SignedForm, KeyCertificateBody};
use aegis_crypto::secret::{BallotContext, BallotSeed, EncryptBallotError, EncryptedBallot};
use aegis_crypto::{Committee, Signatures};
use aegis_ledger::{AgentId, BallotAnswer, BallotForm, Choice, KeyCertificate, KeyCertificateError, Terms};

/// Why a ballot cannot be encrypted.
#[derive(Debug, thiserror::Error)]
pub enum EncryptionError {
    #[error("the vote is not secret")]
    NotSecret,
    #[error("nothing was signed, since the committee has not confirmed the key of this vote")]
    Key(#[from] KeyCertificateError),
    #[error("{found:?} is no option of this vote; the options are: {options}")]
    Option { found: String, options: String },
    #[error("choose one of {options}")]
    Form { options: String },
    #[error("the ballot cannot be encrypted")]
    Encrypt(#[from] EncryptBallotError),
}

/// Returns the certificate of the joint key that the terms name, or what is wrong with it. Returns `None` if the vote is
/// not secret.
pub(crate) fn certificate_of(
    terms: &Terms,
    body: Option<KeyCertificateBody>,
) -> Result<Option<KeyCertificate>, &'static str> {
    let Some(key) = terms.joint_key else {
        return Ok(None);
    };
    let body = body.ok_or("the certificate of the joint key is missing")?;
    let certificate = body.certificate().ok_or("a signature under the joint key is malformed")?;
    if certificate.record.key() == key {
        Ok(Some(certificate))
    } else {
        Err("the terms name another joint key than its certificate")
    }
}

/// Encrypts an answer to the key in `certificate`, after checking that the committee has confirmed the key.
pub(crate) fn encrypt(
    ballot: &SignedForm,
    form: &BallotForm,
    certificate: &KeyCertificate,
    committee: &Committee,
    voter: &AgentId,
    said: &BallotAnswer,
    seed: &BallotSeed,
) -> Result<EncryptedBallot, EncryptionError> {
    certificate.verify(ballot.aud, committee, &Signatures::default())?;
    let context = BallotContext {
        cluster: ballot.aud,
        proposal: ballot.proposal.0.0,
        voting_digest: ballot.digest,
        round: ballot.round,
        voter: voter.as_str(),
        key: form.key,
    };
    let choices = choices(form, said)?;
    Ok(EncryptedBallot::from_seed(&context, form.rule, &choices, seed)?)
}

/// Returns for each option whether the answer chooses it.
fn choices(form: &BallotForm, said: &BallotAnswer) -> Result<Vec<bool>, EncryptionError> {
    let is_option = |name: &str| form.options.iter().any(|option| option == name);
    // Without a ciphertext for an abstention, a ballot abstains by approving nothing.
    let abstention = Vec::from_iter(Some(Choice::Abstain.as_str()).filter(|it| is_option(it)));
    let chosen = match said {
        BallotAnswer::Choice(choice) if Choice::parse(choice) == Some(Choice::Abstain) => abstention,
        BallotAnswer::Approvals(options) if options.is_empty() => abstention,
        BallotAnswer::Choice(choice) if is_option(choice) => vec![choice.as_str()],
        BallotAnswer::Choice(choice) => {
            vec![Choice::parse(choice).map_or(choice.as_str(), |side| side.as_str())]
        }
        BallotAnswer::Approvals(options) => options.iter().map(String::as_str).collect(),
        _ => {
            let options = form.options.join(", ");
            return Err(EncryptionError::Form { options });
        }
    };
    if let Some(found) = chosen.iter().find(|chosen| !is_option(chosen)) {
        return Err(EncryptionError::Option { found: (*found).to_owned(), options: form.options.join(", ") });
    }
    let options = form.options.iter();
    Ok(options.map(|option| chosen.contains(&option.as_str())).collect())
}

#[cfg(test)]
mod tests {
    use aegis_crypto::Digest;
    use aegis_crypto::secret::{ChoiceRule, JointKey};

    use super::*;

    fn form(rule: ChoiceRule, options: &[&str]) -> BallotForm {
        // RFC 9496 has this encoding of the generator.
        let key = "e2f2ae0a6abc4e71a884a961c500515f58e30b6aa582dd8db6a65945e08d2d76";
        let key: Digest = key.parse().unwrap();
        BallotForm {
            key: JointKey::from_bytes(key.as_bytes()).unwrap(),
            rule,
            options: options.iter().map(|&option| option.to_owned()).collect(),
        }
    }

    #[test]
    fn an_answer_chooses_options_by_their_names() {
        let sides = form(ChoiceRule::ExactlyOne, &["for", "against", "abstain"]);
        let drinks = form(ChoiceRule::ExactlyOne, &["milk", "tea", "abstain"]);
        let approved = form(ChoiceRule::Any, &["milk", "tea"]);
        let limited = form(ChoiceRule::AtMost(1), &["milk", "tea"]);
        let proven = form(ChoiceRule::SomeOrNone(2), &["milk", "tea", "abstain"]);
        let several =
            |options: &[&str]| BallotAnswer::Approvals(options.iter().map(|&option| option.to_owned()).collect());
        for (form, said, expected) in [
            (&sides, "for".into(), vec![true, false, false]),
            (&sides, "reject".into(), vec![false, true, false]),
            (&drinks, "tea".into(), vec![false, true, false]),
            (&drinks, "abstain".into(), vec![false, false, true]),
            (&approved, "abstain".into(), vec![false, false]),
            (&limited, "abstain".into(), vec![false, false]),
            (&approved, several(&["tea", "milk"]), vec![true, true]),
            (&proven, several(&["tea", "milk"]), vec![true, true, false]),
            (&proven, several(&[]), vec![false, false, true]),
            (&proven, "abstain".into(), vec![false, false, true]),
        ] {
            assert_eq!(choices(form, &said).unwrap(), expected, "{said:?}");
        }
        for (form, said, told) in [
            (&sides, "tea".into(), "for, against, abstain"),
            (&drinks, "for".into(), "\"for\" is no option"),
            (&approved, several(&["tea", "beer"]), "\"beer\""),
            (&drinks, BallotAnswer::Ranking(Vec::new()), "choose one of milk"),
        ] {
            let error = choices(form, &said).unwrap_err().to_string();
            assert!(error.contains(told), "{error}");
        }
    }

    #[test]
    fn a_node_cannot_withhold_the_signatures_under_the_key() {
        let mut terms = Terms {
            policy: "{}".to_owned(),
            method: "simple_majority".to_owned(),
            threshold: "1/2".to_owned(),
            power: "equal".to_owned(),
            max_rounds: 1,
            critical: false,
            options: Vec::new(),
            budget: 0,
            electorate_root: Digest::ZERO,
            deadline_ms: 0,
            joint_key: None,
            proves_abstentions: false,
        };
        assert_eq!(certificate_of(&terms, None), Ok(None));
        terms.joint_key = Some(form(ChoiceRule::Any, &[]).key);
        assert!(certificate_of(&terms, None).unwrap_err().contains("missing"));
    }
}
