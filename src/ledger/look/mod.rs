//! The look of the pages: a title, a logo, a colour and a footer, for the cluster and for each space. A space can also
//! have a host name that leads to it.
//!
//! The space `default` has no look of its own. In these operations, its name stands for the cluster.

pub(crate) mod host_names;
pub(crate) mod records;

use aegis_crypto::Hasher;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, input};
use crate::memory::Ledger;
use crate::people::unknown;
use crate::refusals::{Reason, Receipt, Refusal};
use crate::tables::{AfterRestore, ArchiveError, CommandError, CommandResult, Transaction};
use crate::types::{AuthorizedGroup, Colour, DEFAULT_SPACE, Image, Level, Name, Role, SpaceId};
use records::{LogoRecord, LogoSummary, LookRecord, look_key};

/// The longest title, in characters.
pub const LOOK_TITLE_CHARS_MAX: usize = 60;
/// The longest footer, in characters.
pub const FOOTER_CHARS_MAX: usize = 300;

input! {
    /// Set the title, the colour and the footer of a space's pages
    ///
    /// A value that you leave out is removed. The space `default` stands for the cluster, whose look only operators change.
    SetLook {
        /// The space.
        space: Name,
        /// The name that people read, in any script, of up to 60 characters. Commands still use the space's name.
        title: Option<String>,
        /// The colour of links and buttons, like `#1d4f91`. It must be dark enough to read on a light page.
        colour: Option<String>,
        /// One line of plain text at the end of each page, of up to 300 characters.
        footer: Option<String>,
    }
}

impl Operation for SetLook {
    const DECLARED: OperationSpec = OperationSpec {
        role: Some(Role::Owner),
        ..OperationSpec::new::<Self>(
            Level::Six,
            "set_look",
            "POST /spaces/{id}/look",
            AuthorizedGroup::Operator,
            AfterRestore::Reported,
        )
    };

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let space = admitted_space::<Self>(ledger, tx, caller, &self.space)?;
        let colour = self.colour.as_deref().map(readable_colour).transpose()?;
        check_line("title", self.title.as_deref(), LOOK_TITLE_CHARS_MAX)?;
        check_line("footer", self.footer.as_deref(), FOOTER_CHARS_MAX)?;
        let before = tx.look(space.as_ref())?;
        let after = LookRecord { title: self.title, colour, footer: self.footer, ..before.clone() };
        ledger.replace_look(tx, space.as_ref(), &before, &after)?;
        Ok(Receipt::Done)
    }
}

fn readable_colour(text: &str) -> Result<Colour, Refusal> {
    let refuse = |reason| Refusal::invalid("colour", reason);
    let colour: Colour = text.parse().map_err(|_| refuse(Reason::NotAColour))?;
    match colour.on_light_pages() {
        readable if readable == colour => Ok(colour),
        readable => Err(refuse(Reason::UnreadableColour { readable })),
    }
}

fn check_line(field: &str, text: Option<&str>, max: usize) -> Result<(), Refusal> {
    let Some(text) = text else {
        return Ok(());
    };
    let chars = text.chars().count();
    if text.trim().is_empty() || chars > max || text.chars().any(char::is_control) {
        Err(Refusal::invalid(field, Reason::NotALine { chars, max }))
    } else {
        Ok(())
    }
}

input! {
    /// Set the logo of a space's pages
    ///
    /// The space `default` stands for the cluster, whose look only operators change.
    SetLogo {
        /// The space.
        space: Name,
        /// A PNG, JPEG or WebP file in base64 with padding, of up to 32,000 bytes and 512 × 512 pixels. Without it, the
        /// logo is removed.
        logo: Option<String>,
    }
}

impl SetLogo {
    /// Builds the operation from the content of a file.
    pub fn new(space: Name, file: Option<&[u8]>) -> Self {
        let logo = file.map(|file| STANDARD.encode(file));
        Self { space, logo }
    }
}

impl Operation for SetLogo {
    const DECLARED: OperationSpec = OperationSpec {
        role: Some(Role::Owner),
        ..OperationSpec::new::<Self>(
            Level::Six,
            "set_logo",
            "POST /spaces/{id}/logo",
            AuthorizedGroup::Operator,
            AfterRestore::Reported,
        )
    };

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let space = admitted_space::<Self>(ledger, tx, caller, &self.space)?;
        let logo = self.logo.map(|text| decoded_logo(space.clone(), &text)).transpose()?;
        let before = tx.look(space.as_ref())?;
        let after = LookRecord { logo: logo.as_ref().map(|(summary, _)| *summary), ..before.clone() };
        ledger.replace_look(tx, space.as_ref(), &before, &after)?;
        if let Some(old) = before.logo {
            tx.remove::<LogoRecord>(&old.id);
        }
        if let Some((summary, record)) = logo {
            tx.put(&summary.id, &record);
        }
        Ok(Receipt::Done)
    }
}

fn decoded_logo(space: Option<SpaceId>, text: &str) -> Result<(LogoSummary, LogoRecord), Refusal> {
    let refuse = |reason| Refusal::invalid("logo", reason);
    let file = STANDARD.decode(text).map_err(|_| refuse(Reason::NotBase64))?;
    let image = Image::of_logo(&file).map_err(|fault| refuse(Reason::Logo(fault)))?;
    // Two spaces with the same file get different ids, so each row has one owner.
    let id = Hasher::tagged("aegis/logo/1").bytes(&look_key(space.as_ref())).bytes(&file).finish();
    let bytes = file.len();
    Ok((LogoSummary { id, image, bytes }, LogoRecord { space, file }))
}

/// Returns the space whose look an operation changes, or `None` for the cluster. Fails unless the caller may change it.
fn admitted_space<O: Operation>(
    ledger: &Ledger,
    tx: &mut Transaction<'_>,
    caller: Caller<'_>,
    name: &Name,
) -> Result<Option<SpaceId>, CommandError> {
    let space = ledger.spaces.named(name).map(|space| space.id.clone());
    let about = match &space {
        Some(space) => PermissionSubject::Space(Some(space)),
        None => PermissionSubject::Nothing,
    };
    O::admit(ledger, tx, caller, about, Reason::ChangeLook)?;
    match &space {
        Some(space) => tx.record_space(space),
        None if name.as_str() == DEFAULT_SPACE => {}
        None => return Err(unknown(name).into()),
    }
    Ok(space)
}

impl Ledger {
    /// Stores a look, and counts it towards its space's size. A full space can still make its look smaller.
    fn replace_look(
        &mut self,
        tx: &mut Transaction<'_>,
        space: Option<&SpaceId>,
        before: &LookRecord,
        after: &LookRecord,
    ) -> Result<(), Refusal> {
        if let Some(mut space) = space.and_then(|id| self.spaces.get(id)).cloned() {
            space.free_bytes(before.bytes());
            if after.bytes() > before.bytes() {
                space.check_room(after.bytes())?;
            }
            space.take_bytes(after.bytes());
            self.spaces.keep(tx, space);
        }
        tx.keep_look(space, after);
        Ok(())
    }
}

impl Transaction<'_> {
    fn look(&self, space: Option<&SpaceId>) -> Result<LookRecord, ArchiveError> {
        Ok(self.read(space)?.unwrap_or_default())
    }

    fn keep_look(&mut self, space: Option<&SpaceId>, look: &LookRecord) {
        if *look == LookRecord::default() { self.remove::<LookRecord>(space) } else { self.put(space, look) }
    }

    /// Deletes the look, the logo and the host name of a space that is removed.
    pub(crate) fn remove_look(&mut self, space: &SpaceId) -> Result<(), ArchiveError> {
        let Some(look) = self.read::<LookRecord>(Some(space))? else {
            return Ok(());
        };
        if let Some(logo) = look.logo {
            self.remove::<LogoRecord>(&logo.id);
        }
        if let Some(host) = look.host_name {
            self.remove::<records::HostSpace>(&host);
        }
        self.remove::<LookRecord>(Some(space));
        Ok(())
    }
}
