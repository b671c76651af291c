//! Signers, their keys, and their signatures.

use aegis_answers::signers::{
    self, KeySet, NOTICE, SeatAddress, SignatureAnswer, SignatureStatus, SignerAnswer, SignerList, SignerSummary,
};
use aegis_answers::{Text, Time, schema};
use aegis_crypto::{Digest, PublicKey};
use aegis_ledger::query::{self, SignatureState};
use aegis_ledger::{
    Archive, ArchiveError, DECISIONS_SIGNER, FormerSigningKey, Genesis, Name, ProposalNo, Refusal, SignatureId,
    SignerDefinition, SignerKind, SignerRecord, SpaceId, decisions_signer_id,
};
use serde_json::value::to_raw_value;

use super::long_poll::LongPoll;
use crate::backend::Consistency;
use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::reply::{HandlerResult, Reply};
use crate::service::clock;

/// List signers
///
/// The signers of your own space, or of the space in `space`.
#[utoipa::path(
    get,
    path = signers::LIST.template(),
    operation_id = "list_signers",
    tag = "governance",
    params(super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The signers", body = SignerList)),
)]
pub(crate) async fn list(call: &Call) -> HandlerResult {
    let view = call.read(call.query()?.finish()?).await?;
    let (index, space) = (view.index, call.own_space());
    let answer = call.off_thread(view, move |archive| {
        let summary = |signer: SignerRecord| {
            let definition = definition_of(archive, &signer)?;
            Ok(SignerSummary {
                name: signer.name,
                kind: definition.kind.name().to_owned(),
                need: definition.need,
                people: definition.people.len(),
                defined_by: Text(signer.defined_by),
            })
        };
        let signers = query::signers(archive, space.as_ref())?.into_iter();
        Ok(SignerList {
            signers: signers.map(summary).collect::<Result<_, Problem>>()?,
            is_allowed: query::allows_signers(archive)?,
            notice: NOTICE.to_owned(),
        })
    });
    let answer = answer.await.map_err(|problem| problem.at(index))?;
    Ok(Reply::json(&answer).at(index))
}

/// Read a signer
///
/// Returns the signer's people, settings and key. It belongs to your own space, or to the space in `space`.
#[utoipa::path(
    get,
    path = signers::READ.template(),
    operation_id = "read_signer",
    tag = "governance",
    params(
        ("name" = String, Path, description = "The signer's name", example = "prod"),
        super::parameters::ConsistencyParameter,
    ),
    responses((status = 200, description = "The signer", body = SignerAnswer)),
)]
pub(crate) async fn read(call: &Call) -> HandlerResult {
    let name = parse_name(call.param())?;
    let view = call.read(call.query()?.finish()?).await?;
    let (index, space, backend) = (view.index, call.own_space(), call.backend().clone());
    let answer = call.off_thread(view, move |archive| {
        let signer = find(archive, space.as_ref(), &name)?;
        describe(archive, backend.genesis(), signer)
    });
    let answer = answer.await.map_err(|problem| problem.at(index))?;
    Ok(Reply::json(&answer).at(index))
}

/// Read the key of a signer as a JWKS
///
/// JWT libraries verify the signer's tokens with this key set. The built-in signer `decisions` has one too.
#[utoipa::path(
    get,
    path = signers::JWKS.template(),
    operation_id = "read_signer_keys",
    tag = "governance",
    params(
        ("name" = String, Path, description = "The signer's name", example = "decisions"),
        super::parameters::ConsistencyParameter,
    ),
    responses((status = 200, description = "The key set", body = KeySet)),
)]
pub(crate) async fn jwks(call: &Call) -> HandlerResult {
    let name = parse_name(call.param())?;
    let view = call.read(call.query()?.finish()?).await?;
    let (index, space) = (view.index, call.own_space());
    let cluster = call.backend().genesis().cluster_id();
    let answer = call.off_thread(view, move |archive| {
        let (id, signer) = match name.as_str() {
            DECISIONS_SIGNER => (Some(decisions_signer_id(cluster)), None),
            _ => {
                let signer = find(archive, space.as_ref(), &name)?;
                (joint_id(&signer), Some(signer))
            }
        };
        let former = former_keys(archive, signer.as_ref())?.into_iter();
        let former = former.filter_map(|former| Some(former.key.signing_key(&id?)));
        let keys = public_key(archive, id)?.into_iter().chain(former).map(Into::into);
        Ok(KeySet { keys: keys.collect(), notice: NOTICE.to_owned() })
    });
    let answer = answer.await.map_err(|problem| problem.at(index))?;
    Ok(Reply::json(&answer).at(index))
}

/// Read the threshold signature of a proposal
///
/// Returns the signature by the signer that the proposal names, or by the built-in signer `decisions`. The seats begin to
/// sign with the step `execute`, or when somebody requests the signature.
#[utoipa::path(
    get,
    path = signers::SIGNATURE.template(),
    operation_id = "read_signature",
    tag = "governance",
    params(
        ("id" = inline(schema::ProposalId), Path, description = "The proposal's id"),
        ("signer" = Option<String>, Query, description = "The signer's name; if absent, the one that the proposal names, or else `decisions`"),
        ("wait" = inline(Option<schema::Seconds>), Query, description = "How long to wait for the signature, at most 60 s"),
        super::parameters::ConsistencyParameter,
    ),
    responses((status = 200, description = "The signature, or how far it is", body = SignatureAnswer)),
)]
pub(crate) async fn signature(call: &Call) -> HandlerResult {
    let no = call.proposal()?;
    let mut parameters = call.query()?;
    let asked = parameters.take_parsed("signer", "a name", |name| Some(name.to_owned()))?;
    let poll = LongPoll::begin(call, no, &mut parameters)?;
    let mut consistency = parameters.finish()?;
    let asked = asked.as_deref().map(parse_name).transpose()?;
    loop {
        let change = poll.subscribe();
        let view = call.read(consistency).await?;
        let (index, backend, asked) = (view.index, call.backend().clone(), asked.clone());
        let answer = call.off_thread(view, move |archive| signature_of(archive, backend.genesis(), no, asked));
        let answer = answer.await.map_err(|problem| problem.at(index))?;
        if answer.status == SignatureStatus::Signed || !poll.wait_for_change(change).await {
            return Ok(Reply::json(&answer).at(index));
        }
        // The notification came from this node, so its own state is recent enough.
        consistency = Consistency::Stale;
    }
}

fn unknown(name: &str) -> Problem {
    let name: String = name.chars().take(80).collect();
    Problem::not_found(match name.as_str() {
        DECISIONS_SIGNER => format!("the built-in signer has only a key: GET /signers/{name}/jwks"),
        _ => format!("there is no signer {name} in this space; GET /signers lists the signers"),
    })
}

fn parse_name(name: &str) -> Result<Name, Problem> {
    name.parse().map_err(|_| unknown(name))
}

fn find(archive: &dyn Archive, space: Option<&SpaceId>, name: &Name) -> Result<SignerRecord, Problem> {
    query::signer(archive, space, name)?.ok_or_else(|| unknown(name.as_str()))
}

fn definition_of(archive: &dyn Archive, signer: &SignerRecord) -> Result<SignerDefinition, ArchiveError> {
    let no = signer.defined_by;
    query::signer_definition(archive, no)?.ok_or_else(|| ArchiveError {
        reason: format!("{no} has defined a signer, and its document has no definition"),
    })
}

/// Returns the id of a signer whose key is derived from the signing key.
fn joint_id(signer: &SignerRecord) -> Option<Digest> {
    (!signer.has_owner_keys).then_some(signer.id)
}

/// Returns the replaced keys under which a signer's signatures can still be valid, the newest first. Those of the built-in
/// signer, which has no record, never expire.
fn former_keys(archive: &dyn Archive, signer: Option<&SignerRecord>) -> Result<Vec<FormerSigningKey>, ArchiveError> {
    let mut keys = query::signers_state(archive)?.unwrap_or_default().former_keys;
    keys.reverse();
    if let Some(signer) = signer.filter(|_| !keys.is_empty()) {
        let longest_s = match definition_of(archive, signer)?.kind {
            SignerKind::Jwt(jwt) => Some(jwt.longest_s),
            SignerKind::Ssh(ssh) => Some(ssh.longest_s),
            SignerKind::File(_) | SignerKind::Ballot(_) | SignerKind::Safe(_) => None,
        };
        let now = clock(archive)?;
        keys.retain(|key| {
            let has_expired = longest_s.is_some_and(|seconds| key.replaced_at.plus_s(seconds.into()) < now);
            signer.created_by <= key.last_proposal && !has_expired
        });
    }
    Ok(keys)
}

fn public_key(archive: &dyn Archive, id: Option<Digest>) -> Result<Option<PublicKey>, ArchiveError> {
    let joint_key = query::signing_key(archive)?.map(|it| it.record.key());
    Ok(joint_key.zip(id).map(|(key, id)| key.signing_key(&id)))
}

fn describe(archive: &dyn Archive, genesis: &Genesis, signer: SignerRecord) -> Result<SignerAnswer, Problem> {
    let definition = definition_of(archive, &signer)?;
    let committee = query::newest_committee(archive, genesis)?;
    let owners = committee.filter(|_| signer.has_owner_keys).into_iter();
    let known = signer.owners.as_ref();
    let addresses = owners.flat_map(|it| it.seats).map(|seat| {
        let published = signer.addresses.get(&seat.public_key.public_key().kid());
        let address = published.map(|(address, _)| *address);
        SeatAddress {
            seat: seat.name,
            address,
            signature: published.map(|(_, signature)| hex::encode(signature.to_bytes())),
            is_owner: known.zip(address).is_some_and(|(known, it)| known.owners.contains(&it)),
        }
    });
    let addresses: Vec<_> = addresses.collect();
    let is_former = |address: &_| addresses.iter().all(|it| it.address != Some(*address));
    let published = signer.addresses.values().map(|(address, _)| *address);
    let joint_key = query::signing_key(archive)?.filter(|_| !signer.has_owner_keys);
    Ok(SignerAnswer {
        id: signer.id,
        kind: definition.kind.name().to_owned(),
        definition: to_raw_value(&definition).expect("a definition was read from JSON"),
        version: signer.version,
        created_by: Text(signer.created_by),
        defined_by: Text(signer.defined_by),
        voters: query::signer_voters(archive, &definition)?,
        newcomers: query::signer_newcomers(archive, signer.space.as_ref(), &definition)?,
        public_key: public_key(archive, joint_id(&signer))?.map(Into::into),
        joint_key: joint_key.map(Into::into),
        former_addresses: published.filter(is_former).collect(),
        addresses,
        threshold: known.map(|known| known.threshold),
        notice: NOTICE.to_owned(),
        name: signer.name,
        space: signer.space,
    })
}

fn signature_of(
    archive: &dyn Archive,
    genesis: &Genesis,
    proposal: ProposalNo,
    asked: Option<Name>,
) -> Result<SignatureAnswer, Problem> {
    query::proposal(archive, proposal)?.ok_or_else(|| Refusal::unknown_proposal(proposal))?;
    let named = query::requested_signer(archive, proposal)?;
    let built_in = || DECISIONS_SIGNER.parse().expect("the name is valid");
    let signer = asked.or_else(|| named.clone()).unwrap_or_else(built_in);
    let is_built_in = signer.as_str() == DECISIONS_SIGNER;
    if !is_built_in && named.as_ref() != Some(&signer) {
        let detail = format!("{proposal} does not ask {signer} for a signature");
        return Err(Problem::not_found(detail));
    }
    let id = SignatureId { proposal, is_built_in };
    let mut answer = SignatureAnswer {
        proposal: Text(proposal),
        signer,
        status: SignatureStatus::NotStarted,
        output: None,
        signed_at: None,
        missing_seats: Vec::new(),
        revoked: !is_built_in && query::is_revoked(archive, proposal)?,
        notice: NOTICE.to_owned(),
    };
    match query::signature(archive, genesis, id)? {
        SignatureState::NotStarted => {}
        SignatureState::Signing { missing_seats } => {
            (answer.status, answer.missing_seats) = (SignatureStatus::Signing, missing_seats);
        }
        SignatureState::Signed { at, output } => {
            answer.status = SignatureStatus::Signed;
            (answer.signed_at, answer.output) = (Some(Time(at)), output);
        }
    }
    Ok(answer)
}
