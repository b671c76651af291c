//! `aegis propose`: creates a proposal from flags or from a file.

use std::collections::BTreeMap;
use std::ffi::OsStr;
use std::path::{Path, PathBuf};

use aegis_answers::proposals::{self, DraftSettings, PlannedReview, ProposalDraft, ProposalSubmitted};
use aegis_client::proposing::{DOCUMENT_BYTES_MAX, TieredDocument, document_of, with_defaults};
use aegis_client::{Answer, Client, ClientError, Signer, home};
use aegis_crypto::json::digits;
use aegis_explain::time::{parse_moment, parse_seconds};
use aegis_explain::{DocumentEffect, SECRET_VOTE};
use aegis_files::secret;
use aegis_ledger::{AgentId, Category, Method, Name, ProposalType, Status};
use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use clap::{Arg, Args, Command};
use jiff::Timestamp;
use jiff::tz::TimeZone;
use serde_json::value::RawValue;
use serde_json::{Value, json};

use super::election::ElectionFlags;
use super::{changes, faults};
use crate::connection::context::Context;
use crate::connection::orders::OrderSigner;
use crate::connection::schedule::{ScheduleFlags, describe_opening, utc_warning};
use crate::connection::settings::SettingFlags;
use crate::connection::space::ChangedSpace;
use crate::connection::steps;
use crate::terminal::console::{Console, plain};
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::text_file;

/// The longest file, in bytes. A file can be longer than its document: it may be in UTF-16, and white space does not
/// count.
const FILE_BYTES_MAX: usize = 4 * DOCUMENT_BYTES_MAX;

#[derive(Debug, Args)]
pub(crate) struct ProposeArgs {
    /// Read the whole proposal from a JSON file; - is standard input
    #[arg(long, value_name = "FILE", conflicts_with_all = ["Flags", "ElectionFlags", "ScheduleFlags", "SettingFlags"])]
    file: Option<PathBuf>,
    #[command(flatten)]
    flags: Flags,
    #[command(flatten)]
    election: ElectionFlags,
    #[command(flatten)]
    schedule: ScheduleFlags,
    #[command(flatten)]
    settings: SettingFlags,
    #[command(flatten)]
    author: Author,
    /// Print only the proposal's id
    #[arg(short, long)]
    quiet: bool,
    /// Print the proposal as JSON for --file, and submit nothing
    #[arg(long, hide_short_help = true)]
    print: bool,
}

/// The agent that proposes.
#[derive(Clone, Debug, Default, Args)]
pub(crate) struct Author {
    /// Sign as this agent; by default the owner of the token acts, without a signature
    #[arg(long, value_name = "ID", env = "AEGIS_AGENT", requires = "key")]
    agent: Option<AgentId>,
    /// The agent's private key (PKCS#8 PEM, mode 0600)
    #[arg(long, value_name = "FILE", env = "AEGIS_KEY_FILE", requires = "agent")]
    key: Option<PathBuf>,
}

impl Author {
    /// For commands that accept an agent without a key as long as they propose nothing.
    pub(crate) fn of(agent: Option<AgentId>, key: Option<PathBuf>) -> Result<Self, Failure> {
        if agent.is_some() == key.is_some() {
            Ok(Self { agent, key })
        } else {
            Err(Failure::say(Exit::Usage, "to sign as an agent, give both --agent and --key"))
        }
    }

    /// Completes the agent's id with its space, to which its proposals go.
    pub(crate) async fn complete(&mut self, context: &mut Context<'_>, client: &Client) -> Result<(), Failure> {
        self.agent = home::agent_if_any(client, self.agent.as_ref()).await?;
        if let Some(agent) = &self.agent {
            ChangedSpace::Own(Some(agent)).check(context, client).await?;
        }
        Ok(())
    }

    /// Like [`Self::complete`], and returns the agent that asks for an approval: the given one, or the token's owner.
    pub(crate) async fn find_requester(
        &mut self,
        context: &mut Context<'_>,
        client: &Client,
    ) -> Result<Option<AgentId>, Failure> {
        self.complete(context, client).await?;
        Ok(match &self.agent {
            Some(agent) => Some(agent.clone()),
            None => client.caller().await?.agent_id,
        })
    }

    /// The agent that proposes, if one was given.
    pub(crate) const fn agent(&self) -> Option<&AgentId> {
        self.agent.as_ref()
    }

    /// The agent that proposes, and the file of its key.
    pub(crate) fn signer(&self) -> Option<(&AgentId, &Path)> {
        self.agent.as_ref().zip(self.key.as_deref())
    }

    /// Who signs the steps of this author's proposals.
    pub(crate) fn orderer(&self) -> OrderSigner {
        OrderSigner::of(self.agent.clone(), self.key.clone())
    }

    /// Submits a document as the author.
    pub(crate) async fn submit(&self, client: &Client, text: &str) -> Result<Answer<ProposalSubmitted>, Failure> {
        let document = self.document(client, text).await?;
        Ok(self.send(client, &document).await?)
    }

    /// Converts a document to canonical form, and adds the author's space and a salt.
    pub(crate) async fn document(&self, client: &Client, text: &str) -> Result<String, Failure> {
        Ok(document_of(client, self.agent(), text).await?)
    }

    /// Like [`Self::send`], but adds what the document's tier needs to `document`, and tells the author.
    pub(crate) async fn send_in_tier(
        &self,
        console: &mut Console,
        client: &Client,
        document: &mut String,
    ) -> Result<Answer<ProposalSubmitted>, Failure> {
        let tiered = match self.send(client, document).await {
            Ok(answer) => return Ok(answer),
            Err(failure) => TieredDocument::after(client, failure, document).await?,
        };
        console.note(tiered.note);
        *document = tiered.text;
        Ok(self.send(client, document).await?)
    }

    /// Submits a canonical document.
    pub(crate) async fn send(&self, client: &Client, document: &str) -> Result<Answer<ProposalSubmitted>, ClientError> {
        if let (Some(id), Some(path)) = (&self.agent, &self.key) {
            let key = secret::read_key(path)?;
            return client.submit_signed(document, Signer { id, key: &key }).await;
        }
        let body = RawValue::from_string(document.to_owned()).map_err(ClientError::context("the document"))?;
        client.submit(&body).await
    }
}

/// Flags for the fields of a document.
#[derive(Debug, Default, Args)]
#[group(multiple = true)]
struct Flags {
    /// What is proposed, in one line
    #[arg(long, required_unless_present = "file")]
    title: Option<String>,
    /// A longer text, in Markdown; by default the title
    #[arg(long, value_name = "TEXT")]
    description: Option<String>,
    /// What kind of decision it is, by default `decision`; some types change the cluster when they are approved (see
    /// docs/governance.md)
    #[arg(long = "type", value_name = "TYPE", value_parser = words(ProposalType::ALL.map(ProposalType::as_str)),
    hide_short_help = true)]
    kind: Option<String>,
    /// Details for programs, as a JSON object
    #[arg(long, value_name = "JSON", hide_short_help = true)]
    content: Option<String>,
    /// What happens if the proposal is approved. `restrict`, `quarantine`, `escalate`, `release` and `terminate` apply
    /// to the agent in --target, and `rollback` to the decision in it. Any other word has no effect inside Aegis
    #[arg(long, hide_short_help = true)]
    action: Option<String>,
    /// The agent, proposal or other thing to which --action applies
    #[arg(long, value_name = "ID", hide_short_help = true)]
    target: Option<String>,
    /// Which policy applies: higher categories need more votes; by default it follows from --type and --action
    #[arg(long, value_parser = words(Category::ALL.map(Category::as_str)))]
    category: Option<String>,
    /// How votes are counted; by default as the policy says
    #[arg(long, value_parser = words(Method::ALL.map(Method::as_str)))]
    method: Option<String>,
    /// The share of the votes that `for` must reach, like 4/5, 75% or '>2/3'; it cannot be smaller than the share in the
    /// policy. With --method confidence_weighted: the share that a side must reach, by default 0.67 or what the category
    /// needs. That vote then has at most 3 rounds; with a higher --rounds, more for than against is enough from round 4 on
    #[arg(long, value_name = "SHARE", value_parser = parse_share, hide_short_help = true)]
    threshold: Option<Value>,
    /// The share of electors that must vote, like 2/3, 50.1%, '>1/2' or 1 for all
    ///
    /// It cannot be smaller than the share in the policy.
    #[arg(long, value_name = "SHARE", value_parser = parse_share)]
    quorum: Option<Value>,
    /// Count everybody who does not vote as this share of a vote against, like 1/10; a low turnout then needs a larger
    /// majority
    #[arg(long, value_name = "SHARE", value_parser = parse_share, hide_short_help = true)]
    absent: Option<Value>,
    /// Make it a standing vote: approve it as soon as it has been passing for this long without a break, like 7d
    #[arg(long, value_name = "DURATION", value_parser = parse_seconds, hide_short_help = true)]
    hold: Option<u64>,
    /// The largest number of voting rounds, up to the policy's limit (normally 1). If a round misses its quorum, or
    /// neither side reaches the threshold, the next one begins
    #[arg(long, value_name = "N", hide_short_help = true)]
    rounds: Option<u32>,
    /// Who can vote: agents like ada,ben, or a filter like {"types": ["human"]}; by default everybody. Add "attested":
    /// true for agents whose key the registrar has confirmed
    #[arg(long, value_name = "IDS")]
    electorate: Option<String>,
    /// Only members of this group can vote; repeat the option to add groups
    #[arg(long, value_name = "NAME", conflicts_with = "electorate")]
    group: Vec<Name>,
    /// How long voting lasts, like 90m, 12h or 7d; by default as the policy says. Several rounds share this time
    /// equally
    #[arg(long, value_name = "DURATION", conflicts_with = "deadline", value_parser = parse_seconds)]
    period: Option<u64>,
    /// When voting ends, like 2027-12-31T23:59+01:00
    #[arg(long, value_name = "TIME", value_parser = parse_moment)]
    deadline: Option<Timestamp>,
    /// The reason for the proposal
    #[arg(long, value_name = "TEXT", hide_short_help = true)]
    justification: Option<String>,
    /// The effect that you expect, like 'No leaks this winter'
    #[arg(long, value_name = "TEXT", hide_short_help = true)]
    expect: Option<String>,
    /// A report on the effect is due this long after voting ends, like 180d; `aegis notify` then reminds you
    #[arg(long, value_name = "DURATION", value_parser = parse_seconds, hide_short_help = true)]
    review_in: Option<u64>,
    /// Open voting immediately
    #[arg(long)]
    open: bool,
}

/// Parses names of the ledger, such as `ranked_choice`. Hyphens are accepted in place of underscores.
#[derive(Clone, Debug)]
pub(crate) struct NameParser(PossibleValuesParser);

pub(crate) fn words<const N: usize>(names: [&'static str; N]) -> NameParser {
    NameParser(PossibleValuesParser::new(names))
}

impl TypedValueParser for NameParser {
    type Value = String;

    fn parse_ref(&self, command: &Command, arg: Option<&Arg>, value: &OsStr) -> Result<String, clap::Error> {
        let name = value.to_string_lossy().replace('-', "_");
        self.0.parse_ref(command, arg, OsStr::new(&name))
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        self.0.possible_values()
    }
}

pub(crate) fn parse_share(text: &str) -> Result<Value, String> {
    let advice = "use a share like 0.5, 2/3, 50.1%, '>1/2' or 1; for 12 of 30 people, write 12/30";
    proposals::parse_share(text).ok_or_else(|| advice.to_owned())
}

pub(crate) async fn run(context: &mut Context<'_>, mut args: ProposeArgs) -> Result<(), Failure> {
    if !args.print && context.global.space.is_some() {
        let client = context.client()?;
        args.author.complete(context, &client).await?;
        args.flags.complete(&client).await?;
    }
    let now = Timestamp::now();
    let settings = args.settings.settings(args.schedule.settings(now)?);
    let written = match &args.file {
        Some(path) => text_file::read(path, FILE_BYTES_MAX)?,
        None => args.flags.document(&args.election, settings.clone())?,
    };
    let text = changes::with_policies(written.clone())?;
    if let Some(doubt) = args.election.doubt() {
        context.console.settle_doubt(doubt)?;
    }
    if args.print {
        let document = with_defaults(&text)?;
        faults::check(&text, &document)?;
        return context.console.deliver_bytes(printed(&document)? + "\n");
    }
    let client = context.client()?;
    let mut document = args.author.document(&client, &text).await?;
    changes::warn_if_outside(&mut context.console, &document);
    let submitted = args.author.send_in_tier(&mut context.console, &client, &mut document).await;
    let receipt = submitted.map_err(|failure| faults::located(failure, &text, &document))?;
    if let Some(warning) = receipt.warning.as_ref().filter(|_| DocumentEffect::warning(&document).is_none()) {
        context.console.warn(plain(warning));
    }
    changes::warn_of_categories(&mut context.console, &client, &written).await;
    let id = receipt.proposal_id.to_string();
    if let Some(warning) = utc_warning(&settings, &TimeZone::system(), now) {
        context.console.note(warning);
    }
    if args.settings.is_secret() {
        context.console.note(format_args!("the vote is {SECRET_VOTE}"));
    }
    if args.settings.is_secret() || (receipt.status == Status::Voting && !args.quiet) {
        steps::tell_opening(&mut context.console, &client, &id).await;
    }
    if args.quiet {
        return context.console.show_answer(&receipt.raw, id);
    }
    context.console.line(format_args!("{id} {}\ndigest {}", plain(&receipt.status.to_string()), receipt.digest));
    if let Some(told) = describe_opening(&settings) {
        context.console.line(told);
    }
    context.console.json_answer(&receipt.raw)
}

/// Formats a document with a line for each field. The values stay unchanged.
pub(crate) fn printed(document: &str) -> Result<String, Failure> {
    let members: Result<BTreeMap<String, &RawValue>, _> = serde_json::from_str(document);
    let text = members.and_then(|members| serde_json::to_string_pretty(&members));
    text.map_err(Failure::context("the document"))
}

impl Flags {
    /// Completes the ids of the electors with their space.
    async fn complete(&mut self, client: &Client) -> Result<(), Failure> {
        let Some(typed) = self.electorate.as_deref().filter(|typed| !is_json(typed)) else {
            return Ok(());
        };
        let mut electors = Vec::new();
        for elector in listed_electors(typed) {
            // The cluster refuses an invalid id in its own words.
            electors.push(match elector.parse() {
                Ok(id) => home::agent(client, &id).await?.to_string(),
                Err(_) => elector.to_owned(),
            });
        }
        self.electorate = Some(electors.join(","));
        Ok(())
    }

    fn document(&self, election: &ElectionFlags, settings: DraftSettings) -> Result<String, Failure> {
        let title = self.title.clone().unwrap_or_default();
        let content = self.content.as_deref().map(|content| json_flag("content", content));
        let groups = Some(&self.group).filter(|groups| !groups.is_empty()).map(|groups| Ok(json!({"groups": groups})));
        let electorate = self.electorate.as_deref().map(parse_electorate).or(groups);
        let mut draft = ProposalDraft {
            description: self.description.clone().unwrap_or_else(|| title.clone()),
            title,
            kind: self.kind.clone(),
            content: content.transpose()?,
            action: self.action.clone(),
            target: self.target.clone(),
            category: self.category.clone(),
            method: self.method.clone(),
            threshold: self.threshold.clone(),
            quorum: self.quorum.clone(),
            rounds: self.rounds,
            electorate: electorate.transpose()?,
            period_s: self.period,
            deadline: self.deadline,
            justification: self.justification.clone(),
            review: PlannedReview { expect: self.expect.clone(), after_s: self.review_in },
            opens_at_once: self.open,
            settings,
            ..ProposalDraft::default()
        };
        election.add_to(&mut draft)?;
        draft.counting.absent = self.absent.as_ref().and_then(proposals::ratio_of);
        draft.counting.hold_s = self.hold;
        Ok(digits::unwrap(&draft.into_document().to_string()))
    }
}

fn is_json(electorate: &str) -> bool {
    electorate.trim_start().starts_with('{')
}

fn listed_electors(text: &str) -> impl Iterator<Item = &str> {
    text.split(',').map(str::trim).filter(|id| !id.is_empty())
}

fn parse_electorate(text: &str) -> Result<Value, Failure> {
    if is_json(text) { json_flag("electorate", text) } else { Ok(listed_electors(text).collect()) }
}

fn json_flag(flag: &str, text: &str) -> Result<Value, Failure> {
    serde_json::from_str(&digits::wrap(text, digits::is_rounded))
        .map_err(|error| Failure::say(Exit::Usage, format_args!("--{flag} is not JSON: {error}")))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn flags() -> Flags {
        Flags { title: Some("Lunch".into()), ..Flags::default() }
    }

    /// Returns the document that the arguments make.
    fn typed(words: &[&str]) -> Result<Value, clap::Error> {
        use clap::Parser as _;
        let words = ["aegis", "propose", "--title", "Lunch"].iter().chain(words);
        match crate::line::args::Args::try_parse_from(words)?.command {
            crate::line::args::CliCommand::Propose(args) => {
                let document = args.flags.document(
                    &args.election,
                    args.settings.settings(args.schedule.settings(Timestamp::now()).unwrap()),
                );
                Ok(serde_json::from_str(&document.unwrap()).unwrap())
            }
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn every_method_and_its_options_can_be_typed() {
        for method in Method::ALL {
            let name = method.as_str();
            for typed_as in [name.to_owned(), name.replace('_', "-")] {
                assert_eq!(typed(&["--method", &typed_as]).unwrap()["method"], name);
            }
        }
        let document = typed(&["--method", "budget", "--options", "bench=60,park=300", "--budget", "300"]);
        let document = document.unwrap();
        let expected = json!([{"id": "bench", "cost": 60}, {"id": "park", "cost": 300}]);
        assert_eq!((&document["options"], &document["budget"]), (&expected, &json!(300)));
        let words = ["--method", "ranked-choice", "--options", "tea", "--options", "milk", "--period", "7d"];
        let document = typed(&words).unwrap();
        assert_eq!(document["options"], json!(["tea", "milk"]));
        assert_eq!(document["voting_period_s"], 604_800);
        for (quorum, expected) in [("1", json!(1)), ("75%", json!("75/100"))] {
            assert_eq!(typed(&["--quorum", quorum]).unwrap()["quorum"], expected);
        }
        for (threshold, expected) in [("0.6", json!(0.6)), ("2/3", json!("2/3"))] {
            let words = ["--method", "confidence_weighted", "--threshold", threshold, "--rounds", "2"];
            let document = typed(&words).unwrap();
            assert_eq!(document["consensus_threshold"], expected);
            assert_eq!(document["max_rounds"], 2);
        }
    }

    #[test]
    fn labels_keep_their_commas_and_accents() {
        for (words, labels) in [
            (&["--option", "Arm, Ada", "--option", "a=b"][..], ["Arm, Ada", "a=b"]),
            (&["--options", "Müller, Bo Bell"], ["Müller", "Bo Bell"]),
        ] {
            let document = typed(&[&["--method", "approval"], words].concat()).unwrap();
            assert_eq!(document["options"], json!(["option-01", "option-02"]));
            assert_eq!(document["content"], json!({"alternatives": labels}));
        }
        let document = typed(&["--method", "budget", "--budget", "90", "--option", "Benches, oak=60"]).unwrap();
        assert_eq!(document["options"], json!([{"id": "option-01", "cost": 60}]));
    }

    #[test]
    fn settings_of_the_count_are_written_to_the_metadata() {
        let settings = |words: &str| typed(&words.split(' ').collect::<Vec<_>>()).unwrap()["metadata"]["aegis"].take();
        assert_eq!(
            settings("--method approval --options a,b,c --seats 2 --choose 2 --tie undecided --secret"),
            json!({"seats": 2, "choose": 2, "tie": "undecided", "results": "secret"})
        );
        assert_eq!(settings("--method budget --options a=1,b=2 --budget 2 --complete"), json!({"complete": true}));
        assert_eq!(settings("--threshold 4/5"), json!({"threshold": "4/5"}));
        assert_eq!(settings("--method approval --options a,b --seats 1 --tie by-id"), json!({"tie": "by_id"}));
    }

    #[test]
    fn a_review_is_written_beside_the_settings() {
        let words = ["--expect", "No leaks", "--review-in", "180d", "--secret"];
        let review = json!({"expect": "No leaks", "after_s": 15_552_000});
        let expected = json!({"aegis": {"results": "secret"}, "review": review});
        assert_eq!(typed(&words).unwrap()["metadata"], expected);
    }

    #[test]
    fn setting_flags_are_written_to_the_metadata() {
        let document = typed(&["--opens", "2027-01-04T09:00+01:00"]).unwrap();
        let expected = json!({"aegis": {"opens_at": "2027-01-04T08:00:00Z"}});
        assert_eq!(document["metadata"], expected);
        let words = ["--hide-results", "--every", "1w", "--times", "10"];
        let document = typed(&words).unwrap();
        let repeats = json!({"every": {"weeks": 1}, "times": 10});
        let expected = json!({"aegis": {"results": "at_end", "repeats": repeats}});
        assert_eq!(document["metadata"], expected);
        let document = typed(&["--absent", "10%", "--hold", "7d"]).unwrap();
        let expected = json!({"aegis": {"absent": "0.1", "hold_s": 604_800}});
        assert_eq!(document["metadata"], expected);
        let document = typed(&["--secret"]).unwrap();
        assert_eq!(document["metadata"], json!({"aegis": {"results": "secret"}}));
        for (words, expected) in [
            (&["--secret", "--hide-results"][..], "--hide-results"),
            (&["--opens", "2027-01-04T09:00+01:00", "--open"][..], "--open"),
            (&["--every", "1w"], "--times"),
            (&["--times", "3"], "--every"),
            (&["--every", "weekly", "--times", "3"], "1mo"),
        ] {
            let told = typed(words).unwrap_err().to_string();
            assert!(told.contains(expected), "{told}");
        }
        let words = ["aegis", "propose", "--file", "x", "--opens", "2027-01-04T09:00Z"];
        let both = <crate::line::args::Args as clap::Parser>::try_parse_from(words);
        assert!(both.is_err(), "--file was accepted together with a setting");
    }

    #[test]
    fn an_invalid_flag_is_refused_with_a_suggestion() {
        for (words, expected) in [
            (&["--method", "majority"][..], "ranked_choice"),
            (&["--options", "tea,milk"], "--method"),
            (&["--method", "budget", "--options", "tea=much"], "whole number"),
            (&["--method", "approval", "--options", "tea,"], "empty"),
            (&["--method", "approval", "--options", "a,b", "--option", "c"], "cannot be used with"),
            (&["--seats", "2"], "--option"),
            (&["--method", "approval", "--options", "a,b", "--complete"], "--budget"),
            (&["--deadline", "2027-01-01T00:00"], "2027-01-01T00:00:00Z for UTC"),
            (&["--period", "soon"], "7d"),
            (&["--quorum", "most"], "2/3"),
            (&["--quorum", "12"], "12/30"),
        ] {
            let told = typed(words).unwrap_err().to_string();
            assert!(told.contains(expected), "{told}");
        }
    }

    #[test]
    fn a_proposal_needs_only_a_title() {
        let document: Value =
            serde_json::from_str(&flags().document(&ElectionFlags::default(), DraftSettings::default()).unwrap())
                .unwrap();
        assert_eq!(document, json!({"title": "Lunch", "description": "Lunch", "type": "decision", "content": {}}));
    }

    #[test]
    fn every_flag_reaches_the_document() {
        let flags = Flags {
            description: Some("At noon".into()),
            kind: Some("policy_update".into()),
            content: Some(r#"{"a": 1}"#.into()),
            category: Some("critical".into()),
            method: Some("unanimous".into()),
            electorate: Some("a, b,".into()),
            period: Some(60),
            justification: Some("hunger".into()),
            open: true,
            ..flags()
        };
        let document: Value =
            serde_json::from_str(&flags.document(&ElectionFlags::default(), DraftSettings::default()).unwrap())
                .unwrap();
        assert_eq!(
            document,
            json!({
                "title": "Lunch", "description": "At noon", "type": "policy_update",
                "content": {"a": 1}, "category": "critical", "method": "unanimous",
                "electorate": ["a", "b"], "voting_period_s": 60, "justification": "hunger",
                "open": true,
            })
        );
        let flags = Flags { deadline: Some("2027-01-01T00:00:00Z".parse().unwrap()), ..self::flags() };
        assert!(
            flags
                .document(&ElectionFlags::default(), DraftSettings::default())
                .unwrap()
                .contains(r#""voting_deadline":"2027-01-01T00:00:00Z""#)
        );
        let filter = parse_electorate(r#"{"types": ["llm"]}"#).unwrap();
        assert_eq!(filter, json!({"types": ["llm"]}));
    }

    #[test]
    fn faulty_json_is_a_usage_error() {
        let flags = Flags { content: Some("{".into()), ..flags() };
        assert_eq!(
            flags.document(&ElectionFlags::default(), DraftSettings::default()).unwrap_err().exit(),
            Exit::Usage
        );
        assert_eq!(parse_electorate("{").unwrap_err().exit(), Exit::Usage);
    }

    #[test]
    fn the_content_keeps_every_digit() {
        let content = r#"{"share":9.42e-24,"wei":25000000000000000001}"#;
        let flags = Flags { content: Some(content.into()), ..flags() };
        assert!(flags.document(&ElectionFlags::default(), DraftSettings::default()).unwrap().contains(content));
    }
}
