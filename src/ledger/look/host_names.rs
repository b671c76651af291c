//! Host names that lead to spaces.

use super::records::{HostSpace, LookRecord};
use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, input};
use crate::memory::Ledger;
use crate::people::unknown;
use crate::refusals::{Reason, Receipt, Refusal};
use crate::tables::{AfterRestore, CommandResult, Transaction};
use crate::types::{AuthorizedGroup, Level, Name};

/// The limits of RFC 1035 for a host name and for each of its labels, in bytes.
const HOST_BYTES_MAX: usize = 253;
const LABEL_BYTES_MAX: usize = 63;

input! {
    /// Let a host name lead to a space
    ///
    /// Nodes redirect browsers from this host to `api.public_url`, since a browser's keys belong to one address. A space has
    /// at most one host name.
    SetHostName {
        /// The space.
        space: Name,
        /// The host name, like `vote.example.org`. Without it, the space has no host name.
        host: Option<String>,
    }
}

impl Operation for SetHostName {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Six,
        "set_host_name",
        "POST /spaces/{id}/host-name",
        AuthorizedGroup::Operator,
        AfterRestore::Reported,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let about = PermissionSubject::Nothing;
        Self::admit(ledger, tx, caller, about, Reason::SetHostNames)?;
        let space = ledger.spaces.named(&self.space).ok_or_else(|| unknown(&self.space))?.id.clone();
        tx.record_space(&space);
        if let Some(host) = &self.host {
            if !is_host_name(host) {
                return Err(Refusal::invalid("host", Reason::NotAHostName).into());
            }
            let holder = tx.read(host.as_str())?;
            if holder.is_some_and(|HostSpace(holder)| holder != space) {
                return Err(Refusal::invalid("host", Reason::HostNameInUse).into());
            }
        }
        let before = tx.look(Some(&space))?;
        if let Some(old) = &before.host_name {
            tx.remove::<HostSpace>(old);
        }
        if let Some(host) = &self.host {
            tx.put(host.as_str(), &HostSpace(space.clone()));
        }
        let look = LookRecord { host_name: self.host.map(|host| host.to_ascii_lowercase()), ..before };
        tx.keep_look(Some(&space), &look);
        Ok(Receipt::Done)
    }
}

/// Returns true for a DNS name with at least two labels. An IP address is not one: its last label is a number.
fn is_host_name(host: &str) -> bool {
    let is_label = |label: &str| {
        let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
        (1..=LABEL_BYTES_MAX).contains(&label.len())
            && label.bytes().all(is_allowed)
            && label.trim_matches('-') == label
    };
    let last = host.rsplit_once('.').map(|(_, last)| last);
    host.len() <= HOST_BYTES_MAX
        && host.split('.').all(is_label)
        && last.is_some_and(|last| last.starts_with(|first: char| first.is_ascii_alphabetic()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_dns_names_are_host_names() {
        for host in ["vote.example.org", "A-1.Example", "xn--sd-xka.xn--p1ai"] {
            assert!(is_host_name(host), "{host}");
        }
        let long = format!("{}.org", "a".repeat(64));
        for host in [
            "",
            "localhost",
            "10.0.0.1",
            "https://example.org",
            "example.org/",
            "example.org:443",
            "example.org.",
            "*.example.org",
            "-a.example.org",
            "süd.example.org",
            &long,
        ] {
            assert!(!is_host_name(host), "{host}");
        }
    }
}
