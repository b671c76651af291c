//! Declarations of operations: their input, their route and who may call them.
//!
//! Each operation is a type that is declared with [`input!`], next to the code that carries it out. The signed
//! document, the log entry, the route with its schema, and the help texts of the command line are all derived from this
//! declaration.

use aegis_crypto::claims::Step;
use aegis_crypto::{Digest, Jwk, Kid, canonicalize};
use serde::{Deserialize, Serialize};

use crate::authority::{PermissionSubject, Subject, forbidden};
use crate::memory::Ledger;
use crate::refusals::{Reason, Refusal};
use crate::rules::Policy;
use crate::tables::{AfterRestore, CommandError, CommandResult, Transaction};
use crate::types::{
    AgentId, AuthorizedGroup, Category, DelegationScope, ErasureGround, ErasureNo, Field, LedgerTime, Level, Name,
    Permission, Ppb, Principal, ProposalNo, Role, Tier,
};

/// The deepest nesting of an operation's signed document.
const DEPTH_MAX: u8 = 16;

/// The longest text in an operation's input, in bytes.
pub const ACT_TEXT_BYTES_MAX: usize = 8 * 1024;

/// The maximum number of values in a list of an operation's input.
pub const ACT_LIST_MAX: usize = 100;

/// The description of an operation.
#[derive(Clone, Copy, Debug)]
pub struct OperationSpec {
    /// The name in the signed document.
    pub name: &'static str,
    /// The name in the audit log and in refusals.
    pub kind: &'static str,
    /// The documentation, as the lines of a comment: a title, an empty line, and details.
    pub about: &'static [&'static str],
    /// The HTTP method and path. `{id}` stands for the first argument.
    pub(crate) route: &'static str,
    /// Who may call the operation.
    pub by: AuthorizedGroup,
    /// The lowest role in the space that also permits the operation.
    pub role: Option<Role>,
    /// The first level at which all nodes know the operation.
    pub level: Level,
    pub after_restore: AfterRestore,
    pub arguments: &'static [Argument],
}

/// An argument of an operation.
#[derive(Clone, Copy, Debug)]
pub struct Argument {
    pub name: &'static str,
    /// The documentation, as the lines of a comment.
    pub about: &'static [&'static str],
    /// The type of the value.
    pub form: Form,
    pub is_optional: bool,
}

/// The type of an argument's value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    Proposal,
    Agent,
    /// A text that is not empty, of at most [`ACT_TEXT_BYTES_MAX`] bytes.
    Text,
    /// True or false.
    Truth,
    /// An unsigned 32-bit integer.
    Count,
    Share,
    /// A time in RFC 3339 format.
    Time,
    /// The scope of a delegation.
    Scope,
    Category,
    /// A complete policy.
    Policy,
    Name,
    Role,
    Key,
    /// The thumbprint of a key.
    Thumbprint,
    /// The number of an order to erase texts.
    Erasure,
    /// Why texts are erased.
    Ground,
    /// A SHA-256 digest in hexadecimal digits.
    Digest,
    /// A [signed invitation](crate::SignedInvitation).
    Invitation,
    /// The path to a field of a proposal's document.
    Field,
    Tier,
    /// A duration in seconds.
    Seconds,
    /// Up to [`ACT_LIST_MAX`] different values of one type.
    List(&'static Self),
}

/// An argument that is a duration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Seconds(pub u32);

/// The steps of a proposal's life cycle. Instead of a document, the name of the step and the proposal are signed.
pub const STEPS: [(Step, OperationSpec); 5] = [
    step(
        Step::Open,
        "POST /proposals/{id}/open",
        &["Open voting", "", "From then on, the rules of the vote and the list of electors do not change."],
    ),
    step(Step::Review, "POST /proposals/{id}/review", &["Open a draft for comments"]),
    step(
        Step::Cancel,
        "POST /proposals/{id}/cancel",
        &["Cancel a proposal that is not decided yet, or an approved request that is not used yet"],
    ),
    step(Step::Tally, "POST /proposals/{id}/tally", &["End voting now and count the votes, if the policy allows it"]),
    step(
        Step::Execute,
        "POST /proposals/{id}/execute",
        &[
            "Record that an approved proposal was carried out",
            "",
            "This is possible after the appeal window and the policy's `implementation_delay_s`.",
        ],
    ),
];

const fn step(step: Step, route: &'static str, about: &'static [&'static str]) -> (Step, OperationSpec) {
    let declared = OperationSpec {
        name: step.kind(),
        kind: step.kind(),
        about,
        route,
        by: AuthorizedGroup::Author,
        role: Some(Role::Manager),
        level: Level::One,
        after_restore: match step {
            Step::Cancel => AfterRestore::Repeated,
            Step::Open | Step::Review | Step::Tally | Step::Execute => AfterRestore::Harmless,
        },
        arguments: &[Argument {
            name: "proposal",
            about: &["The proposal."],
            form: Form::Proposal,
            is_optional: false,
        }],
    };
    (step, declared)
}

/// A type that an argument can have.
pub(crate) trait ArgumentValue {
    const FORM: Form;
    const IS_OPTIONAL: bool = false;

    /// Returns the agents and proposals in the value.
    fn subjects(&self) -> Vec<Subject> {
        Vec::new()
    }

    /// Checks requirements that the type does not guarantee.
    fn check(&self, _name: &str) -> Result<(), Refusal> {
        Ok(())
    }
}

macro_rules! values {
    ($($type:ty: $form:ident,)+) => {$(
        impl ArgumentValue for $type {
            const FORM: Form = Form::$form;
        }
    )+};
}

values! {
    bool: Truth,
    u32: Count,
    Ppb: Share,
    LedgerTime: Time,
    Category: Category,
    Box<Policy>: Policy,
    Jwk: Key,
    Kid: Thumbprint,
    Digest: Digest,
    Name: Name,
    Role: Role,
    ErasureNo: Erasure,
    ErasureGround: Ground,
    Field: Field,
    Tier: Tier,
    Seconds: Seconds,
}

impl ArgumentValue for ProposalNo {
    const FORM: Form = Form::Proposal;

    fn subjects(&self) -> Vec<Subject> {
        vec![Subject::Proposal(*self)]
    }
}

impl ArgumentValue for AgentId {
    const FORM: Form = Form::Agent;

    fn subjects(&self) -> Vec<Subject> {
        vec![Subject::Agent(self.clone())]
    }
}

impl ArgumentValue for String {
    const FORM: Form = Form::Text;

    fn check(&self, name: &str) -> Result<(), Refusal> {
        check_text(self, name, ACT_TEXT_BYTES_MAX)
    }
}

/// Refuses an empty text, and one of more than `max` bytes.
pub(crate) fn check_text(text: &str, name: &str, max: usize) -> Result<(), Refusal> {
    let len = text.len();
    if text.trim().is_empty() || len > max {
        Err(Refusal::invalid(name, Reason::SaysNothing { len, max }))
    } else {
        Ok(())
    }
}

impl ArgumentValue for DelegationScope {
    const FORM: Form = Form::Scope;
    const IS_OPTIONAL: bool = true;
}

impl<V: ArgumentValue> ArgumentValue for Option<V> {
    const FORM: Form = V::FORM;
    const IS_OPTIONAL: bool = true;

    fn subjects(&self) -> Vec<Subject> {
        self.as_ref().map(V::subjects).unwrap_or_default()
    }
}

impl<V: ArgumentValue + PartialEq> ArgumentValue for Vec<V> {
    const FORM: Form = Form::List(&V::FORM);

    fn subjects(&self) -> Vec<Subject> {
        self.iter().flat_map(V::subjects).collect()
    }

    fn check(&self, name: &str) -> Result<(), Refusal> {
        let repeated = |(index, value)| self.iter().skip(index).skip(1).any(|other| other == value);
        if self.len() > ACT_LIST_MAX || self.iter().enumerate().any(repeated) {
            let (found, max) = (self.len(), ACT_LIST_MAX);
            return Err(Refusal::invalid(name, Reason::ListOfAct { found, max }));
        }
        self.iter().try_for_each(|value| value.check(name))
    }
}

/// The input of an operation. The macro [`input!`] implements this trait.
pub(crate) trait OperationInput: Serialize + for<'de> Deserialize<'de> {
    const ABOUT: &'static [&'static str];
    const ARGUMENTS: &'static [Argument];

    /// Checks each argument separately.
    fn check(&self) -> Result<(), Refusal>;

    /// Returns the agents and proposals in the input.
    fn subjects(&self) -> Vec<Subject>;
}

/// The caller of an operation.
#[derive(Clone, Copy)]
pub(crate) struct Caller<'a> {
    pub(crate) by: &'a Principal,
    /// The signed command, which has been verified. `None` if the caller was authenticated by a token.
    pub(crate) statement: Option<&'a str>,
}

impl<'a> Caller<'a> {
    /// Returns the calling agent. Fails for other callers.
    pub(crate) fn agent(self, refused: Reason) -> Result<&'a AgentId, Refusal> {
        self.by.agent().ok_or_else(|| forbidden(self.by, refused))
    }
}

/// An operation that somebody can call.
pub(crate) trait Operation: OperationInput {
    const DECLARED: OperationSpec;

    /// Carries out the operation, or refuses it.
    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult;

    /// Fails unless the caller may call the operation.
    fn admit(
        ledger: &Ledger,
        tx: &Transaction<'_>,
        caller: Caller<'_>,
        about: PermissionSubject<'_>,
        refused: Reason,
    ) -> Result<(), CommandError> {
        ledger.require(tx, caller.by, &Self::DECLARED, about, refused)
    }
}

impl From<&OperationSpec> for Permission {
    fn from(declared: &OperationSpec) -> Self {
        Self { by: declared.by, role: declared.role }
    }
}

impl OperationSpec {
    /// Returns the description of a step.
    pub(crate) fn of_step(step: Step) -> &'static Self {
        let found = STEPS.iter().find(|(known, _)| *known == step);
        &found.expect("every step is declared").1
    }

    /// Returns true if the agent who gives this command thereby changes its own keys, or says what only it can say about a vote.
    pub const fn speaks_for_agent(&self) -> bool {
        use AuthorizedGroup as By;
        match self.by {
            By::PresentKey
            | By::Itself
            | By::Delegator
            | By::Elector
            | By::Voter
            | By::Member
            | By::Decider
            | By::Reviewer
            | By::Arbiter
            | By::Chair
            | By::Officer => true,
            // Owners can give such a command in their own name, if it has a role.
            By::RegistrarOrAgent => self.role.is_none(),
            By::Author
            | By::AuthorOrOracle
            | By::Proposer
            | By::Oracle
            | By::Analyser
            | By::Manager
            | By::Owner
            | By::Operator
            | By::Registrar
            | By::Administrator => false,
        }
    }

    /// Describes an operation. Its name is the same in documents and in the audit log.
    pub(crate) const fn new<I: OperationInput>(
        level: Level,
        name: &'static str,
        route: &'static str,
        by: AuthorizedGroup,
        after_restore: AfterRestore,
    ) -> Self {
        Self { name, kind: name, about: I::ABOUT, route, by, role: None, level, after_restore, arguments: I::ARGUMENTS }
    }

    /// Describes an operation whose input is not declared with [`input!`].
    pub(crate) const fn without_input(
        level: Level,
        kind: &'static str,
        route: &'static str,
        by: AuthorizedGroup,
        after_restore: AfterRestore,
        about: &'static [&'static str],
    ) -> Self {
        Self { name: kind, kind, about, route, by, role: None, level, after_restore, arguments: &[] }
    }

    /// Returns a text that says who may call the operation.
    #[expect(clippy::wildcard_enum_match_arm, reason = "only help texts use it")]
    pub fn who(&self) -> String {
        // The texts of `AuthorizedGroup` are part of older refusals, so they cannot be changed.
        let by = match self.by {
            AuthorizedGroup::Delegator => "the agent who delegates".to_owned(),
            AuthorizedGroup::Decider => "a decider".to_owned(),
            by => by.to_string(),
        };
        match self.role {
            Some(Role::Owner) => format!("{by}, or an owner of the space"),
            Some(role) => format!("{by}, or a {role} of the space"),
            None => by,
        }
    }

    /// Returns the HTTP method and the path.
    pub fn route(&self) -> (&'static str, &'static str) {
        self.route.split_once(' ').unwrap_or(("POST", self.route))
    }

    /// Returns the argument that `{id}` in the path stands for, if there is one.
    pub fn subject(&self) -> Option<&'static Argument> {
        let has_subject = self.route.contains("{id}");
        self.arguments.first().filter(|_| has_subject)
    }
}

/// Returns the canonical JSON of an operation's document, which is signed.
pub(crate) fn written(operation: &impl Serialize) -> String {
    let text = serde_json::to_string(operation).expect("operations have only members that JSON can write");
    canonicalize(&text, DEPTH_MAX).expect("what serde_json writes is JSON")
}

/// Declares the input of an operation as a struct. Its doc comments are also the texts of the API document and of the
/// command line: the first line is the title, and the lines after an empty one are the details.
macro_rules! input {
    (
        $(#[doc = $about:literal])+
        $name:ident {$(
            $(#[doc = $of_argument:literal])+
            $(#[serde($($serde:tt)+)])?
            $argument:ident: $type:ty,
        )*}
    ) => {
        $(#[doc = $about])+
        #[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
        #[serde(deny_unknown_fields)]
        pub struct $name {$(
            $(#[doc = $of_argument])+
            $(#[serde($($serde)+)])?
            pub $argument: $type,
        )*}

        impl $crate::authority::operation::OperationInput for $name {
            const ABOUT: &'static [&'static str] = &[$($about),+];
            const ARGUMENTS: &'static [$crate::authority::operation::Argument] = &[$(
                $crate::authority::operation::Argument {
                    name: stringify!($argument),
                    about: &[$($of_argument),+],
                    form: <$type as $crate::authority::operation::ArgumentValue>::FORM,
                    is_optional: <$type as $crate::authority::operation::ArgumentValue>::IS_OPTIONAL,
                },
            )*];

            fn check(&self) -> Result<(), $crate::refusals::refusal::Refusal> {
                $($crate::authority::operation::ArgumentValue::check(&self.$argument, stringify!($argument))?;)*
                Ok(())
            }

            fn subjects(&self) -> Vec<$crate::authority::permission::Subject> {
                let named: [Vec<$crate::authority::permission::Subject>; _] =
                    [$($crate::authority::operation::ArgumentValue::subjects(&self.$argument)),*];
                named.into_iter().flatten().collect()
            }
        }
    };
}
pub(crate) use input;
