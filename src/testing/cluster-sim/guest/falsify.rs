//! Changes one field of any message between nodes. It needs no schema, so it cannot miss a new kind of message.

use std::ops::Range;
use std::sync::Arc;

use aegis_crypto::SecretKey;
use aegis_pbft::{Frame, Message, PrePrepare, Scope, Signature};
use aegis_sim::random::Random;
use aegis_simulation::pretender::encode;
use serde_json::{Value, json};

/// Most messages have their terms, indexes and kinds among the first fields.
const HEAD_FIELDS: usize = 14;

pub(crate) fn falsify(message: &[u8], random: &mut Random) -> Vec<u8> {
    if let Ok(mut object @ Value::Object(_)) = serde_json::from_slice(message) {
        falsify_json(&mut object, random);
        return object.to_string().into();
    }
    let mut fields = fields(message);
    if random.chance(600) {
        fields.truncate(HEAD_FIELDS);
    }
    let Some((place, number)) = random.pick(&fields).cloned() else {
        return encode(&other_number(0, random));
    };
    let (before, after) = (&message[..place.start], &message[place.end..]);
    let other = encode(&other_number(number, random));
    // Another variant of an enum has more or fewer fields.
    let further = Vec::from_iter((0..random.between(1, 3)).flat_map(|_| encode(&other_number(1, random))));
    match random.below(10) {
        0 => [before, &other].concat(),
        1 | 2 => [before, &other, &further, after].concat(),
        3 => [before, &other, after.get(1..).unwrap_or_default()].concat(),
        _ => [before, &other, after].concat(),
    }
}

/// Turns the message of a leader or candidate into that of another node, in this or a later term.
pub(crate) fn claim(message: &[u8], (sender, own): (u64, u64), random: &mut Random) -> Vec<u8> {
    match &fields(message)[..] {
        [_, (first, term), (last, node), ..] if *node == sender => {
            let vote = encode(&(term.saturating_add(random.below(3)), own));
            [&message[..first.start], &vote, &message[last.end..]].concat()
        }
        _ => message.to_vec(),
    }
}

/// postcard writes numbers, lengths, flags and variants as varints. Other bytes are read in the same way.
fn fields(message: &[u8]) -> Vec<(Range<usize>, u64)> {
    let (mut fields, mut start) = (Vec::new(), 0);
    while start < message.len() {
        let (number, rest) = postcard::take_from_bytes(&message[start..]).unwrap_or((0, &message[start + 1..]));
        let end = message.len() - rest.len();
        fields.push((start..end, number));
        start = end;
    }
    fields
}

fn other_number(number: u64, random: &mut Random) -> u64 {
    let distance = *random.pick(&[1, 1, 1, 2, 10, 1_000, 60_000]).unwrap();
    match random.below(8) {
        0..3 => random.below(6),
        3 | 4 => number.wrapping_add(distance),
        5 => number.saturating_sub(distance),
        6 => 1 << random.below(64),
        _ => u64::MAX - random.below(2),
    }
}

fn falsify_json(value: &mut Value, random: &mut Random) {
    let mut inner = match value {
        Value::Object(members) => Vec::from_iter(members.values_mut()),
        Value::Array(items) => Vec::from_iter(items),
        _ => Vec::new(),
    };
    if !inner.is_empty() && random.chance(900) {
        let place = random.below(inner.len().try_into().unwrap());
        return falsify_json(inner.swap_remove(place.try_into().unwrap()), random);
    }
    *value = match &*value {
        Value::Bool(flag) => json!(!flag),
        Value::String(text) => json!(text.replacen(|it: char| it.is_ascii_digit(), &random.below(10).to_string(), 1)),
        Value::Array(items) => json!([&items[..], items].concat()),
        Value::Object(_) => Value::Null,
        other => json!(other_number(other.as_u64().unwrap_or(0), random)),
    };
}

/// Falsifies a message of the committee, and signs it again. Returns `None` if it no longer decodes.
pub(crate) fn falsify_signed(frame: &[u8], key: &SecretKey, random: &mut Random) -> Option<Vec<u8>> {
    let Frame { scope, message } = Frame::decode(frame).ok()?;
    let mut message = postcard::from_bytes(&falsify(&encode(&message), random)).ok()?;
    let sign = |bytes: Vec<u8>| Signature(key.sign(&bytes));
    let propose = |it: &mut Arc<PrePrepare>| {
        Arc::make_mut(it).signature = sign(scope.pre_prepare(it.view, it.sequence, &it.value.full_digest()));
    };
    match &mut message {
        Message::PrePrepare(it) => propose(it),
        Message::Prepare(it) => it.signature = sign(scope.prepare(it.view, it.sequence, &it.digest)),
        Message::Commit(it) => it.signature = sign(scope.commit(it.view, it.sequence, it.value.statement())),
        Message::Checkpoint(it) => it.signature = sign(scope.note(&it.head).to_text().into()),
        Message::ViewChange(it) => {
            let it = Arc::make_mut(it);
            it.prepared.retain(|_| random.chance(700));
            it.signature =
                sign(Scope::view_change(&scope.view_change_digest(it.view, it.stable.as_ref(), &it.prepared)));
        }
        Message::NewView(it) => {
            let it = Arc::make_mut(it);
            it.proposals.retain(|_| random.chance(700));
            it.proposals.iter_mut().for_each(propose);
            let digests = it.proposals.iter().map(|it| (it.sequence, it.value.digest()));
            it.signature = sign(Scope::new_view(&scope.new_view_digest(it.view, &it.view_changes, digests)));
        }
        Message::Certificate(_) | Message::Stable(_) => {}
    }
    Some(Frame { scope, message }.encode())
}
