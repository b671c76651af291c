//! The form for a new proposal.
//!
//! The server keeps nothing. Every answer to the form contains all that was typed, so no error loses it.

mod amounts;
mod check;
pub(super) mod choices;
mod copy;
mod drafting;
mod fields;
pub(super) mod from_draft;
mod quorum;
mod refusals;
mod settings;

use aegis_answers::drafts::Draft;
use aegis_answers::proposals::Proposal;
use aegis_answers::{committee, meetings, proposals};
use aegis_language::{Text, t};

use aegis_ledger::{Document, Role};
use askama::Template;
use jiff::Timestamp;
use jiff::tz::TimeZone;

use super::signed_form::{field, refusal};
use crate::api::{Api, ApiError, read, read_if_visible};
use crate::page::HtmlPage;
use crate::pages::changes::{ChangedWords, merged};
use crate::people;
use crate::picker::{Picker, PickerField};
use crate::policies::SpacePolicies;
use crate::request::BrowserRequest;
use crate::scripts::Script;
use crate::shell::Shell;
pub(super) use amounts::amounts_of;
use amounts::{AmountField, AmountFields};

pub(super) use copy::needs_run_off;
pub(super) use drafting::typed_ratio;
use fields::FieldError;
pub(super) use fields::ProposalFields;

const WHO: PickerField = PickerField { name: "who", legend: || t!("propose-who-decides"), is_multiple: true };

#[derive(Template)]
#[template(path = "propose.html")]
struct ProposePage {
    shell: Shell,
    fields: ProposalFields,
    errors: Vec<FieldError>,
    /// The id of the proposal that the form is a copy of.
    original: Option<String>,
    /// The changes of the amendment that this one moves to a new wording.
    moved: Option<ChangedWords>,
    /// Whether the copy has only the options that were tied.
    is_run_off: bool,
    /// `None` if the members cannot be read now. The form then keeps the chosen ones in hidden fields.
    picker: Option<Picker>,
    groups: Vec<String>,
    offers_secret: bool,
    /// Whether the cluster knows seats, limits and undecided ties.
    /// Whether a policy of the space has several rounds.
    offers_rounds: bool,
    amounts: Vec<AmountField>,
}

impl ProposePage {
    fn new(shell: Shell, fields: ProposalFields) -> Self {
        Self {
            groups: fields.all("group").into_iter().map(str::to_owned).collect(),
            offers_secret: fields.get("results") == "secret",
            offers_rounds: fields.has("rounds"),
            shell,
            fields,
            errors: Vec::new(),
            original: None,
            amounts: Vec::new(),
            moved: None,
            is_run_off: false,
            picker: None,
        }
    }

    /// Reads what the author can choose from.
    async fn read_choices(&mut self, api: &dyn Api) -> Result<(), ApiError> {
        let picker = Picker::read(api, &self.shell, WHO, &self.fields.encoded()).await?;
        self.picker = Some(picker);
        let groups = people::groups(api, self.shell.space_name()).await?.into_iter();
        self.groups.extend(groups.map(|it| it.name.to_string()));
        self.groups.sort();
        self.groups.dedup();
        self.offers_rounds |= SpacePolicies::read(api, self.shell.space()).await?.has_rounds();
        self.amounts = AmountFields::read(api, &self.shell).await?.list();
        if self.shell.has_committee {
            // The committee makes joint keys only if the cluster allows secret votes.
            let committee = read_if_visible(api, committee::READ.target()).await?;
            self.offers_secret |= committee.is_some_and(|it| it.joint_keys.is_some());
        }
        Ok(())
    }

    /// The amounts that were typed, while the form cannot ask for them because the cluster does not answer.
    fn kept_amounts(&self) -> impl Iterator<Item = &(String, String)> {
        self.fields.pairs().iter().filter(|(name, _)| self.picker.is_none() && name.contains('.'))
    }

    fn invalid_fields(&self) -> Vec<&'static str> {
        self.errors.iter().map(|error| error.field).collect()
    }

    fn is_invalid(&self, field: &str) -> bool {
        self.invalid_fields().contains(&field)
    }

    /// Takes the texts from the draft that the form submits, if there is one. Adds an error unless the reader may submit it.
    async fn use_draft(&mut self, api: &dyn Api, request: &BrowserRequest<'_>) -> Result<Option<Draft>, ApiError> {
        let id = match request.form {
            Some(form) => field(form, "draft"),
            None => request.parameter("draft"),
        };
        // Without a reader, the form stays as it is until the browser has signed in again.
        let Some(id) = id.filter(|_| self.shell.member.is_some()) else {
            return Ok(None);
        };
        let draft = from_draft::read_draft(api, &self.shell, &id).await?;
        match request.form {
            Some(_) if self.fields.typed("draft-settings") == from_draft::settings_of(&draft) => {
                from_draft::set_texts(&mut self.fields, &draft);
            }
            Some(_) => {
                from_draft::fill(&mut self.fields, &draft);
                self.errors.push(FieldError::general(t!("check-draft-has-changed")));
            }
            None => from_draft::fill(&mut self.fields, &draft),
        }
        if !draft.may.submit {
            self.errors.push(FieldError::general(match &draft.submission {
                Some(done) => {
                    t!("propose-draft-already-submitted", id = done.proposal_id)
                }
                None => {
                    t!("propose-only-owner-can")
                }
            }));
        }
        Ok(Some(draft))
    }

    fn results(&self) -> Vec<(&'static str, Text)> {
        let mut offered =
            choices::listed(if self.fields.has("meeting") { choices::RESULTS_IN_MEETING } else { choices::RESULTS });
        offered.retain(|(value, _)| self.offers_secret || *value != "secret");
        // With visible answers, one dead phone keeps a vote open. An amendment needs the setting of its motion.
        offered.retain(|(value, _)| *value != "always" || self.fields.get("results") == "always");
        offered
    }

    fn needs(&self) -> Vec<(&'static str, Text)> {
        choices::listed(&choices::NEEDS[..choices::NEEDS.len() - usize::from(!self.fields.has("meeting"))])
    }

    /// Turns an election with one candidate into a vote for or against, and asks the author to look at it.
    fn offer_vote_on_single_candidate(&mut self) {
        let (fields, kind) = (&self.fields, self.fields.kind());
        let mut candidates = fields.get("options").lines();
        let is_election = !["sides", "budget"].contains(&kind) && !fields.has("none") && !fields.has("draft");
        if let (Some(name), None, true) = (candidates.next(), candidates.next(), is_election) {
            let title = t!("propose-elect", title = fields.get("title"), name);
            self.fields.set("title", title.in_language(self.shell.language));
            self.fields.set("kind", "sides");
            self.errors.push(FieldError::general(t!("propose-one-candidate-people")));
        }
    }

    /// Applies the changes of an amendment to a later wording of its motion.
    async fn move_amendment(&mut self, api: &dyn Api, motion: &Proposal, id: &str) -> Result<(), ApiError> {
        let amendment = read(api, proposals::READ.of(id)).await?;
        let earlier = amendment.amended_motion().ok_or_else(ApiError::hidden)?;
        let earlier = read(api, proposals::READ.of(earlier)).await?;
        self.fields.set("title", merged(&earlier.title, &motion.title, &amendment.title));
        self.fields.set("text", merged(&earlier.description, &motion.description, &amendment.description));
        self.moved = Some(ChangedWords::between(&earlier, &amendment));
        Ok(())
    }

    /// Makes the proposal one for a meeting.
    async fn add_meeting(&mut self, api: &dyn Api, id: &str) -> Result<(), ApiError> {
        let meeting = read(api, meetings::READ.of(id)).await?;
        self.fields.set("meeting", meeting.meeting_id);
        self.fields.set("meeting-ends", meeting.ends_at.timestamp());
        Ok(())
    }

    const fn class_of_rounds(&self) -> &'static str {
        if self.offers_rounds { "short" } else { "short for-sides for-confidence" }
    }

    fn periods(&self) -> Vec<(String, Text)> {
        choices::periods(self.fields.get("period").parse().ok())
    }

    fn finish(&self) -> HtmlPage {
        HtmlPage::render(self.shell.language, 200, self, Script::Writing, None)
    }
}

fn is_same(value: impl AsRef<str>, chosen: impl AsRef<str>) -> bool {
    value.as_ref() == chosen.as_ref()
}

fn parse(shell: &Shell, form: &str) -> ProposalFields {
    let zone = if shell.signs { TimeZone::system() } else { TimeZone::UTC };
    ProposalFields::parse(form, zone)
}

pub(super) async fn page(api: &dyn Api, shell: Shell, request: &BrowserRequest<'_>) -> Result<HtmlPage, ApiError> {
    let fields = parse(&shell, request.form.unwrap_or_default());
    let mut page = ProposePage::new(shell, fields);
    let written_in = page.use_draft(api, request).await?;
    if let Some(form) = request.form {
        page.offer_vote_on_single_candidate();
        if let Some(refusal) = refusal(request) {
            page.errors.push(FieldError::general(refusal));
        } else if page.errors.is_empty() && field(form, "change").is_none() && !WHO.is_searching(form) {
            match drafting::draft(&page.fields, Timestamp::now(), request.language) {
                Err(errors) => page.errors = errors,
                Ok(_) if page.shell.member.is_none() => {}
                Ok(draft) => match check::page(api, &page.shell, &page.fields, draft, written_in.as_ref()).await? {
                    Ok(checked) => return Ok(checked),
                    Err(error) => page.errors.push(error),
                },
            }
        }
    } else if let Some(id) =
        request.parameter("copy").or_else(|| request.parameter("run-off")).or_else(|| request.parameter("amends"))
    {
        let proposal = read(api, proposals::READ.of(&id)).await?;
        let target = proposals::DOCUMENT.of(&id);
        let text = api.get(&target).await?;
        let document = Document::read(&String::from_utf8_lossy(&text));
        let document = document.map_err(|error| ApiError::unreadable(target.as_str(), &error))?;
        let is_run_off = request.parameter("run-off").is_some() && needs_run_off(&proposal);
        copy::copy(&mut page.fields, &proposal, &document, Timestamp::now());
        let amounts = AmountFields::read(api, &page.shell).await?;
        amounts.copy(&mut page.fields, &String::from_utf8_lossy(&text));
        if is_run_off {
            copy::narrow_to_run_off(&mut page.fields, &proposal, request.language);
        }
        page = ProposePage::new(page.shell, page.fields);
        page.is_run_off = is_run_off;
        page.original = Some(proposal.proposal_id.to_string());
        if let Some(meeting) = proposal.state.meeting().filter(|_| request.parameter("amends").is_some()) {
            page.add_meeting(api, &meeting.to_string()).await?;
            page.fields.set("amends", proposal.proposal_id);
            if !page.fields.has("results") {
                page.fields.set("results", "always");
            }
            if let Some(id) = request.parameter("moves") {
                page.move_amendment(api, &proposal, &id).await?;
            }
        }
    } else if let Some(meeting) = request.parameter("meeting") {
        page.add_meeting(api, &meeting).await?;
    }
    if page.shell.member.is_some() {
        page.read_choices(api).await?;
    }
    Ok(page.finish())
}

/// Shows a form that was sent once more, while the cluster cannot be read.
pub(super) fn unanswered(shell: Shell, form: &str, error: &ApiError) -> HtmlPage {
    let fields = parse(&shell, form);
    let mut page = ProposePage::new(shell, fields);
    page.errors.push(FieldError::general(Text::paragraph([t!("propose-your-proposal-cannot"), error.sentence()])));
    page.finish()
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;
    use futures::FutureExt as _;
    use futures::future::BoxFuture;

    use super::*;

    struct Leaderless;

    impl Api for Leaderless {
        fn get<'a>(
            &'a self,
            _: &'a aegis_answers::Target<aegis_answers::Raw>,
        ) -> BoxFuture<'a, Result<Bytes, ApiError>> {
            Box::pin(std::future::ready(Err(ApiError {
                status: 503,
                code: "no_leader".to_owned(),
                detail: "there is no leader".to_owned(),
                reason: None,
            })))
        }
    }

    #[test]
    fn a_form_keeps_its_fields_while_the_cluster_does_not_answer() {
        let request = BrowserRequest {
            path: "propose",
            query: "",
            reader: Some("ann"),
            signs: false,
            language: aegis_language::Language::ENGLISH,
            form: Some("title=A+new+roof&text=It+leaks&who=ben&group=board&results=secret"),
        };
        let page = crate::respond(&Leaderless, request).now_or_never();
        let page = String::from_utf8(page.flatten().unwrap().body.into()).unwrap();
        for kept in [
            "value=\"A new roof\"",
            "It leaks</textarea>",
            "name=\"who\" value=\"ben\"",
            "value=\"board\" checked",
            "value=\"secret\" selected",
            "There is no leader.",
        ] {
            assert!(page.contains(kept), "{kept}");
        }
    }
}
