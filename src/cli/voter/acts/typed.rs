//! Builds commands from the ledger's declarations of all acts.
//!
//! Required arguments are positional, optional ones are options, and booleans are flags.

use std::fmt::Display;
use std::str::FromStr;

use aegis_crypto::{JsonLimits, from_slice_strict};
use aegis_explain::time::{parse_moment, parse_seconds};
use aegis_ledger::{
    Act, AgentId, Argument, DelegationScope, ErasureGround, ErasureNo, Form, Name, OperationSpec, Ppb, ProposalNo, Role,
};
use clap::{Arg, ArgAction, ArgMatches, Args as _, Command, FromArgMatches as _};
use serde_json::json;

use super::{now, parse_category, tiers};
use crate::connection::orders::OrderSigner;
use crate::terminal::failure::Failure;
use crate::terminal::jwk::parse_jwk;
use crate::terminal::options::parse_days;
use crate::terminal::thumbprint;
use crate::voter::policy_file::{self, ListedCategories};

/// The command of each act.
const COMMANDS: &[(&str, &str)] = &[
    ("delegate", "delegation create"),
    ("revoke", "delegation revoke"),
    ("revoke_all", "delegation revoke-all"),
    ("resume", "proposal resume"),
    ("rule", "proposal arbitrate"),
    ("report_effect", "proposal report"),
    ("verify_outcome", "proposal confirm-outcome"),
    ("appeal", "proposal appeal create"),
    ("review_appeal", "proposal appeal review"),
    ("hear_appeal", "proposal appeal hear"),
    ("decide_appeal", "proposal appeal decide"),
    ("refuse_key", "agent refuse-key"),
    ("report_stake", "agent report-stake"),
    ("appoint_operator", "agent appoint-operator"),
    ("dismiss_operator", "agent dismiss-operator"),
    ("reset_reputations", "agent reset-reputations"),
    ("analyse", "analysis detect"),
    ("judge", "analysis judge"),
    ("install_policy", "policy install"),
    ("install_panel", "panel install"),
    ("set_tiers", "policy set-tiers"),
    ("end_tiers", "policy delete-tiers"),
    ("require_open_votes", "policy require-open-votes"),
    ("allow_secret_votes", "policy allow-secret-votes"),
    ("name_deciders", "cluster name-deciders"),
    ("refuse_deciders", "cluster refuse-deciders"),
    ("record_override", "approval send-override"),
    ("set_approval_rule", "approval set-rule"),
    ("end_approval_rule", "approval delete-rule"),
    ("require_approval_rules", "approval require-rules"),
    ("allow_any_approvers", "approval allow-any-approvers"),
    ("require_signed_requests", "approval require-signed-requests"),
    ("erase_texts", "erasure erase-texts"),
    ("erase_proposal", "erasure erase-proposal"),
    ("suspend_erasure", "erasure suspend"),
    ("resume_erasure", "erasure resume"),
    ("withdraw_erasure", "erasure withdraw"),
    ("set_retention", "erasure set-retention"),
    ("set_ballot_retention", "erasure set-ballot-retention"),
    ("revoke_invitation", "registrar revoke-invitation"),
    ("request_signature", "signer request-signature"),
    ("revoke_request", "signer revoke-request"),
    ("allow_signers", "signer allow"),
    ("plan_meeting", "meeting create"),
    ("give_notice", "meeting give-notice"),
    ("attend", "meeting attend"),
    ("give_proxy", "meeting give-proxy"),
    ("accept_proxy", "meeting accept-proxy"),
    ("open_vote", "meeting open-vote"),
    ("call_last", "meeting close-vote"),
    ("cancel_vote", "meeting cancel-vote"),
    ("record_lot", "meeting record-lot"),
    ("end_meeting", "meeting end"),
    ("draft_minutes", "meeting draft-minutes"),
    ("revise_minutes", "meeting revise-minutes"),
    ("sign_minutes", "meeting sign-minutes"),
];
/// Boolean arguments that are true unless a flag is given: the argument, the flag, and the flag's help.
const DENIALS: [(&str, &str, &str); 3] = [
    ("effective", "ineffective", "The decision did not have the intended effect"),
    ("right", "wrong", "The decision was wrong"),
    ("misbehaved", "innocent", "The agent did nothing wrong"),
];
/// The default values of arguments.
const USUAL: [(&str, &str); 1] = [("round", "1")];

/// An act with the values of its arguments, each as JSON or as the path of a policy file.
#[derive(Debug)]
pub(crate) struct TypedAct {
    pub(super) by: OrderSigner,
    act: &'static OperationSpec,
    said: Vec<(&'static Argument, String)>,
}

impl TypedAct {
    /// Also returns what a policy's file says beside the policy.
    pub(super) fn act(&self) -> Result<(Act, Option<ListedCategories>), Failure> {
        let mut listed = None;
        let said = self.said.iter().map(|(argument, said)| {
            let json = match argument.form {
                Form::Policy => {
                    let (policy, categories) = policy_file::read(said.as_ref())?;
                    listed = Some(categories);
                    json!(policy).to_string()
                }
                _ => said.clone(),
            };
            Ok(format!("{}:{json}", json!(argument.name)))
        });
        let said = said.collect::<Result<Vec<_>, Failure>>()?.join(",");
        let document = format!("{{{}:{{{said}}}}}", json!(self.act.name));
        let limits = JsonLimits { bytes: document.len(), ..JsonLimits::default() };
        Ok((from_slice_strict(document.as_bytes(), limits).map_err(Failure::failed)?, listed))
    }
}

/// Pairs of acts with one command. The signed form of the first is released, so a further argument needs the second.
const EXTENDED: [(&str, &str); 2] = [("delegate", "delegate_until"), ("verify_outcome", "give_truth")];

fn declared(name: &str) -> &'static OperationSpec {
    let act = Act::ALL.iter().find(|act| act.name == name);
    act.expect("the act is declared")
}

/// Returns the act that extends this one, with its further argument.
fn extension(act: &OperationSpec) -> Option<(&'static OperationSpec, &'static Argument)> {
    let extended = declared(EXTENDED.iter().find(|(first, _)| *first == act.name)?.1);
    Some((extended, extended.arguments.last()?))
}

/// Adds an act's command below the groups in `words`.
fn add_command(group: Command, words: &'static str, act: &'static OperationSpec) -> Command {
    match words.split_once(' ') {
        Some((noun, rest)) => group.mut_subcommand(noun, |noun| add_command(noun, rest, act)),
        None => group.subcommand(command(words, act)),
    }
}

fn command(verb: &'static str, act: &'static OperationSpec) -> Command {
    let title = act.about.first().copied().unwrap_or_default();
    let more = format!("{}\n\nBy {}.", lines(act.about), act.who());
    let further = extension(act).map(|(extended, further)| {
        let dropped = act.arguments.iter().filter(|it| extended.arguments.iter().all(|kept| kept.name != it.name));
        arg(further).long(further.name).required(false).conflicts_with_all(dropped.map(key))
    });
    OrderSigner::augment_args(Command::new(verb).args(act.arguments.iter().map(arg).chain(further)))
        .about(title.trim())
        .long_about(more)
}

fn lines(about: &[&str]) -> String {
    let lines: Vec<_> = about.iter().map(|line| line.trim()).collect();
    // An empty line begins a new paragraph. Other line breaks have no meaning.
    let paragraphs: Vec<_> = lines.split(|line| line.is_empty()).map(|lines| lines.join(" ")).collect();
    paragraphs.join("\n\n")
}

fn arg(argument: &'static Argument) -> Arg {
    let name = argument.name;
    // Help texts have no full stop at the end.
    let about = lines(argument.about);
    let arg = Arg::new(key(argument)).help(about.trim_end_matches('.').to_owned());
    if argument.form == Form::Truth {
        let arg = arg.action(ArgAction::SetTrue);
        return match denial(argument) {
            Some((flag, help)) => arg.long(flag).help(help),
            None => arg.long(name.replace('_', "-")),
        };
    }
    let form = argument.form;
    let arg = arg
        .value_parser(move |text: &str| match name {
            "days" => parse_days(text).map(|days| days.to_string()),
            _ => json_of(form, text),
        })
        .value_name(match form {
            Form::List(_) => format!("{},...", name.to_uppercase()),
            _ => name.to_uppercase(),
        });
    let usual = USUAL.iter().find(|(number, _)| *number == name);
    match usual {
        Some((_, usual)) => arg.long(name).default_value(usual),
        None if form == Form::Seconds => {
            let long = name.trim_end_matches("_s").replace('_', "-");
            arg.long(long).value_name("DURATION")
        }
        None if form == Form::List(&Form::Tier) => {
            let arg = arg.long(name).required(true);
            arg.value_name("AMOUNT=NEED,...").help(tiers::HELP)
        }
        None if argument.is_optional || argument.form == Form::Time => arg.long(name.replace('_', "-")),
        None if argument.form == Form::Policy => arg.required(true).value_name("FILE"),
        None => arg.required(true),
    }
}

/// The argument's id in clap. The prefix keeps it apart from the signer's options, such as `--agent`.
fn key(argument: &Argument) -> String {
    format!("said.{}", argument.name)
}

fn denial(argument: &Argument) -> Option<(&'static str, &'static str)> {
    let mut denials = DENIALS.iter();
    let found = denials.find(|(name, _, _)| *name == argument.name);
    found.map(|(_, flag, help)| (*flag, *help))
}

/// Parses a value and returns it as JSON. The path of a policy file stays as it is.
fn json_of(form: Form, text: &str) -> Result<String, String> {
    fn quoted<T: FromStr<Err: Display> + Display>(text: &str) -> Result<String, String> {
        let value: T = text.parse().map_err(|error: T::Err| error.to_string())?;
        Ok(json!(value.to_string()).to_string())
    }
    match form {
        Form::Proposal => quoted::<ProposalNo>(text),
        Form::Agent => quoted::<AgentId>(text),
        Form::Scope => quoted::<DelegationScope>(text),
        Form::Text | Form::Digest | Form::Field => quoted::<String>(text),
        Form::Name => quoted::<Name>(text),
        Form::Role => quoted::<Role>(text),
        Form::Erasure => quoted::<ErasureNo>(text),
        Form::Ground => {
            let known = ErasureGround::ALL.map(ErasureGround::as_str);
            if known.contains(&text) {
                Ok(json!(text).to_string())
            } else {
                Err(format!("use {}", known[..3].join(", ")))
            }
        }
        Form::Thumbprint => match thumbprint::parse(text) {
            Ok(kid) => Ok(json!(kid).to_string()),
            Err(error) => Err(error.to_string()),
        },
        Form::Count => {
            let count = text.parse::<u32>().map_err(|error| error.to_string())?;
            Ok(count.to_string())
        }
        Form::Seconds => parse_seconds(text).map(|seconds| seconds.to_string()),
        Form::Tier => tiers::parse(text).map(|tier| json!(tier).to_string()),
        Form::Share => {
            let share = Ppb::rounded(text).map_err(|error| error.to_string())?;
            Ok(share.to_string())
        }
        Form::Time => parse_moment(text).map(|time| json!(time.to_string()).to_string()),
        Form::Category => parse_category(text).map(|category| json!(category).to_string()),
        Form::Key => parse_jwk(text).map(|key| json!(key).to_string()),
        Form::Policy | Form::Truth | Form::Invitation => Ok(text.to_owned()),
        Form::List(form) => {
            let values = text.split(',').filter(|value| !value.is_empty());
            let values: Result<Vec<_>, _> = values.map(|value| json_of(*form, value)).collect();
            Ok(format!("[{}]", values?.join(",")))
        }
    }
}

fn said_in(matches: &ArgMatches, argument: &Argument) -> Option<String> {
    matches.get_one(&key(argument)).cloned()
}

impl TypedAct {
    pub(crate) fn add_commands(aegis: Command) -> Command {
        let appeal =
            Command::new("appeal").about("Appeal against a decision, and decide on appeals").subcommand_required(true);
        let aegis = aegis.mut_subcommand("proposal", |proposal| proposal.subcommand(appeal));
        COMMANDS.iter().fold(aegis, |aegis, (act, words)| add_command(aegis, words, declared(act)))
    }

    /// Returns `None` if the line has another command.
    pub(crate) fn read(aegis: &ArgMatches) -> Result<Option<Self>, clap::Error> {
        let typed = COMMANDS.iter().find_map(|(act, words)| {
            Some((declared(act), words.split(' ').try_fold(aegis, ArgMatches::subcommand_matches)?))
        });
        let Some((mut act, matches)) = typed else {
            return Ok(None);
        };
        if let Some((extended, _)) = extension(act).filter(|(_, further)| said_in(matches, further).is_some()) {
            act = extended;
        }
        let said = act.arguments.iter().filter_map(|argument| {
            let said = match argument.form {
                Form::Truth => {
                    let is_flagged = matches.get_flag(&key(argument));
                    Some((is_flagged != denial(argument).is_some()).to_string())
                }
                // Times are optional, and default to now.
                Form::Time => said_in(matches, argument).or_else(|| {
                    let now = now().ok()?;
                    Some(json!(now.rfc3339()).to_string())
                }),
                _ => said_in(matches, argument),
            };
            Some((argument, said?))
        });
        Ok(Some(Self { act, said: said.collect(), by: OrderSigner::from_arg_matches(matches)? }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::line::args::CliCommand;

    /// Commands with code of their own, or flags of other acts, send these acts.
    const ELSEWHERE: [&str; 22] = [
        "give_truth",
        "rename_agent",
        "rename_space",
        "remove_agents",
        "record_export",
        "delete_space",
        "correct_time",
        "delegate_until",
        "add_key",
        "end_key",
        "create_space",
        "remove_space",
        "limit_space",
        "choose_policy",
        "grant_role",
        "join_group",
        "leave_group",
        "set_look",
        "set_logo",
        "set_host_name",
        "record_invitations",
        "use_invitation",
    ];

    fn document(typed: &str) -> Result<String, String> {
        let words = ["aegis"].into_iter().chain(typed.split(' '));
        let line = crate::line::read(words.map(Into::into).collect()).map_err(|error| error.to_string())?;
        let CliCommand::Act(typed) = line.command else { panic!("{typed} is no act") };
        Ok(typed.act().map_err(|error| error.to_string())?.0.document())
    }

    #[test]
    fn command_lines_become_the_documents_that_are_signed() {
        for (typed, expected) in [
            (
                "delegation create ben --scope category:critical",
                r#"{"delegate":{"scope":"category:critical","to":"ben"}}"#,
            ),
            ("delegation create ben", r#"{"delegate":{"scope":"all","to":"ben"}}"#),
            ("delegation revoke", r#"{"revoke":{"scope":"all"}}"#),
            ("proposal appeal create prop_7 unheard", r#"{"appeal":{"grounds":"unheard","proposal":"prop_7"}}"#),
            ("proposal appeal review prop_7 sound", r#"{"review_appeal":{"findings":"sound","proposal":"prop_7"}}"#),
            ("proposal appeal hear prop_7 much", r#"{"hear_appeal":{"minutes":"much","proposal":"prop_7"}}"#),
            (
                "proposal appeal decide prop_7 --revote new",
                r#"{"decide_appeal":{"proposal":"prop_7","reason":"new","revote":true}}"#,
            ),
            ("proposal arbitrate prop_7 weak", r#"{"rule":{"approve":false,"proposal":"prop_7","reason":"weak"}}"#),
            ("proposal resume prop_7", r#"{"resume":{"proposal":"prop_7"}}"#),
            (
                "proposal report prop_7 --ineffective late",
                r#"{"report_effect":{"effective":false,"proposal":"prop_7","report":"late"}}"#,
            ),
            ("proposal confirm-outcome prop_7", r#"{"verify_outcome":{"proposal":"prop_7","right":true}}"#),
            (
                "analysis judge prop_7 ann --severe",
                r#"{"judge":{"agent":"ann","misbehaved":true,"proposal":"prop_7","severe":true}}"#,
            ),
            (
                "analysis detect prop_7 ann 0.8333333333333334",
                r#"{"analyse":{"agent":"ann","proposal":"prop_7","round":1,"score":0.833333333}}"#,
            ),
            ("agent reset-reputations", r#"{"reset_reputations":{}}"#),
        ] {
            assert_eq!(document(typed).as_deref(), Ok(expected), "{typed}");
        }
        let stake = document("agent report-stake ann 70").unwrap();
        assert!(stake.contains(r#""units":70"#), "{stake}");
    }

    #[test]
    fn a_delegation_with_an_end_is_an_act_of_its_own() {
        let typed = "delegation create ben --until 2027-01-04T09:00+01:00 --scope type:decision";
        let expected = r#"{"delegate_until":{"scope":"type:decision","to":"ben","until":"2027-01-04T08:00:00.000Z"}}"#;
        assert_eq!(document(typed).as_deref(), Ok(expected));
        assert!(document("delegation create ben --until soon").is_err());
    }

    #[test]
    fn tiers_are_typed_as_amounts_with_their_needs() {
        let typed = "policy set-tiers spending content.amount --over 1000=significant,50000=critical+10% --window 30d";
        let expected = r#"{"set_tiers":{"field":"content.amount","name":"spending","over":[
            {"absent":null,"category":"significant","need":null,"over":1000},
            {"absent":0.1,"category":"critical","need":null,"over":50000}],"rule":null,"window_s":2592000}}"#;
        assert_eq!(document(typed), Ok(expected.split_whitespace().collect()));
        let typed = "policy set-tiers payments content.action.amount --rule pay --over 500=2";
        let found = document(typed).unwrap();
        assert!(found.contains(r#""need":2,"over":500}],"rule":"pay""#), "{found}");
        for over in ["1,000=critical", "1000", "1000=grave", "1000=2+1/10", "1000=critical+2"] {
            let told = document(&format!("policy set-tiers spending content.amount --over {over}"));
            assert!(told.unwrap_err().contains("1000=significant"), "{over}");
        }
    }

    #[test]
    fn an_invalid_argument_is_refused_before_anything_is_sent() {
        for (typed, expected) in [
            ("proposal appeal create", "<PROPOSAL>"),
            ("proposal appeal create 7 unheard", "prop_"),
            ("analysis detect prop_7 ann 2", "2"),
            ("agent report-stake ann many", "many"),
            ("policy install x.json --category grave", "standard, significant"),
            ("policy install nowhere.json", "nowhere.json"),
            ("correct-time", "correct-time"),
        ] {
            let told = document(typed).unwrap_err();
            assert!(told.contains(expected), "{typed}: {told}");
        }
    }

    #[test]
    fn every_act_has_a_command_whose_help_names_its_users() {
        for act in Act::ALL.iter().filter(|act| !ELSEWHERE.contains(&act.name)) {
            assert!(COMMANDS.iter().any(|(name, _)| *name == act.name), "{}", act.name);
            let help = command("verb", act).render_long_help().to_string();
            assert!(help.contains(&format!("By {}.", act.who())), "{help}");
        }
    }
}
