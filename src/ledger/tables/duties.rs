//! Each [table](crate::Table) and each [operation](crate::OperationSpec) declares its duties towards erasures, hidden votes,
//! exports and restores. Tests play a sample of every operation, and compare the tables with these declarations.

/// Whether a table has texts that people wrote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Texts {
    /// The rows have only numbers, ids, keys, digests and the ledger's own words.
    None,
    /// Orders to erase texts remove them.
    Erased,
    /// Orders to erase texts remove all but these.
    ErasedExcept(&'static str),
    /// They stay, for this reason.
    Kept(&'static str),
}

/// Whether a table tells how somebody voted, or what the count is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answers {
    /// The rows are the same for all answers.
    None,
    /// The keys begin with the number of a proposal. Readers get its rows without hidden answers.
    OfProposal,
    /// The keys begin with the number of a closing. Readers do not get the rows of a hidden round.
    OfClosing,
    /// The rows depend on answers, but tell a reader nothing, for this reason.
    Shown(&'static str),
}

/// Whether a table describes agents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Person {
    /// No row names an agent.
    None,
    /// The export of an agent has its rows as records of this kind.
    Exported(&'static str),
    /// The export of an agent leaves its rows out, for this reason.
    Omitted(&'static str),
}

/// A restore treats the rows that a table has got after the snapshot in one of these ways.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LaterRows {
    /// The rows give or limit rights. The restore repeats or names each difference.
    Compared,
    /// The restore says how many new rows it loses, with this word for them.
    Counted(&'static str),
    ComparedAndCounted(&'static str),
    /// The restore says in these words that rows have changed.
    Named(&'static str),
    /// The rows follow from other tables, or belong to joint keys, which every restore voids.
    Implied,
}

/// A restore with newer data treats an operation from after the snapshot in one of these ways.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AfterRestore {
    /// The restore repeats what the operation has taken away, and reports the rest.
    Repeated,
    /// The restore tells the operator, who can have it repeated.
    Reported,
    /// Its loss gives nobody a right, like the loss of a ballot.
    Harmless,
}
