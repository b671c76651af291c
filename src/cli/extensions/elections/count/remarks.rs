//! Explains how ballots were counted that were not filled in correctly.

use aegis_elections::Election;
use aegis_ledger::Method;

#[rustfmt::skip]
const WRITE_INS: [&str; 8] = [
    "writein", "writeins", "undeclaredwritein", "undeclaredwriteins", "unresolvedwritein", "uwi", "other",
    "otherpleasespecify",
];

/// Returns a sentence for each kind of irregular ballot that matters to one of the methods.
pub(super) fn remarks(election: &Election, methods: &[Method], choose: Option<usize>) -> Vec<String> {
    let when = |method, voters: u64| if methods.contains(&method) { voters } else { 0 };
    let remarks = &election.remarks;
    let first_beyond = |most| election.voters_with(|ranking| ranking.first().len() > most);
    let cut_off = |most| election.voters_with(|ranking| ranking.first().len() <= most && ranking.named().len() > most);
    let all = [
        ("Blank ballots", remarks.blank, ""),
        ("Ballots that leave out a rank", remarks.skipped, "The next one takes its place."),
        (
            "Ballots that leave out several ranks in a row",
            when(Method::RankedChoice, remarks.skipped_twice),
            "Some laws, such as Maine's, end them there; for that, add --max-skipped-ranks 1.",
        ),
        ("Ballots that leave out too many ranks in a row", remarks.ended_at_gap, "They count up to that gap."),
        ("Ballots that name somebody twice", remarks.repeated, "The better rank counts."),
        (
            "Ballots with several marks for one rank, in a file that does not name the candidates",
            remarks.unnamed,
            "They count up to that rank.",
        ),
        (
            "Ballots with several first choices",
            when(Method::Plurality, first_beyond(1)),
            "Plurality does not count them.",
        ),
        (
            "Ballots with more first choices than --choose allows",
            choose.map_or(0, first_beyond),
            "They approve nobody.",
        ),
        (
            "Ballots that rank more candidates than --choose allows",
            choose.filter(|_| !election.has_categories).map_or(0, cut_off),
            "They approve the best ranks that fit.",
        ),
        (
            "Ballots that give several candidates the same rank",
            when(Method::RankedChoice, election.voters_with(|ranking| ranking.is_overvoted())),
            "The run-off counts them up to that rank.",
        ),
        (
            "Ballots with \"No opinion\" about a candidate",
            election.voters_with(|ranking| ranking.unjudged().next().is_some()),
            if methods.contains(&Method::Condorcet) {
                "With condorcet they count in no pair with that candidate; --no-opinion-last ranks the candidate last."
            } else {
                "They do not rank that candidate."
            },
        ),
    ];
    let shown = all.into_iter().filter(|(_, count, _)| *count > 0);
    let lines = shown.map(|(which, count, rule)| format!("{which}: {count}. {rule}"));
    lines.map(|line| line.trim_end().to_owned()).collect()
}

/// Warns if one of the winners is a word that stands for many people.
pub(super) fn write_in<'n>(mut elected: impl Iterator<Item = &'n str>) -> Option<String> {
    let name = elected.find(|name| {
        let letters: String = name.to_lowercase().chars().filter(|char| char.is_alphabetic()).collect();
        WRITE_INS.contains(&letters.as_str())
    })?;
    Some(format!(
        "Warning: {name:?} is elected, but can stand for many people. To count without it, name it with --withdraw."
    ))
}
