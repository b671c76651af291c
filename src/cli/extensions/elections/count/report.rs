//! The JSON output of a count, in which candidates have their names.

use aegis_elections::{Election, FileReading};
use aegis_explain::{ElectionCount, ElectionFigures, Funding, OptionCount, Vacancy, votes};
use aegis_ledger::count::{OptionNo, Runoff, Stage, Weight};
use serde_json::{Map, Value, json};

use super::budget::rule_name;
use super::rules::{FileCount, MethodCount};

/// With a single method, its result is merged into the fields of the election.
pub(super) fn report(election: &Election, counted: &FileCount) -> Value {
    let (names, seats) = (election.names(), counted.settings.seats);
    let mut report = json!({
        "title": election.title,
        "ballots": election.voters(),
        "candidates": names,
        "reading": reading(&election.reading),
        "file_remarks": ([election.remarks.file.clone(), counted.budget_remarks(election)].concat()),
        "remarks": counted.remarks(election),
    });
    if election.is_weighted() {
        report["weighted"] = true.into();
    }
    if seats > 1 {
        report["seats"] = seats.into();
    }
    let names = CandidateNames(&names);
    let field = &counted.field;
    if !field.withdrawn.is_empty() {
        report["withdrawn"] = field.withdrawn.clone().into();
    }
    if let Some(option) = field.none_of_these {
        report["none_of_these"] = names.of(option).into();
    }
    if !field.lot.is_empty() {
        report["lot"] = names.list(&field.lot);
    }
    let results = counted.results.iter().map(|result| names.result(result, seats));
    match results.collect::<Vec<_>>() {
        mut results if results.len() == 1 => merge(&mut report, results.remove(0)),
        results => report["results"] = results.into(),
    }
    report
}

fn reading(reading: &FileReading) -> Value {
    let mut report =
        json!({"summary": reading.to_string(), "format": reading.format, "confirmed": reading.is_confirmed});
    if let Some(table) = &reading.table {
        let more = json!({
            "program": table.program,
            "cells": table.cells.as_str(),
            "columns": table.columns,
            "transposed": table.is_transposed,
            "rows_left_out": table.rows_left_out,
            "details": table.details,
        });
        merge(&mut report, more);
    }
    report
}

fn merge(object: &mut Value, more: Value) {
    if let (Value::Object(object), Value::Object(more)) = (object, more) {
        object.extend(more);
    }
}

/// Converts votes or money to a JSON number, which has decimals only if it needs them.
fn number(ppb: u128) -> Value {
    Value::Number(votes(ppb).parse().expect("a decimal is a JSON number"))
}

#[derive(Clone, Copy)]
struct CandidateNames<'n>(&'n [String]);

impl<'n> CandidateNames<'n> {
    fn of(self, option: OptionNo) -> &'n str {
        &self.0[usize::from(option.0)]
    }

    fn list(self, options: &[OptionNo]) -> Value {
        options.iter().map(|option| self.of(*option)).collect()
    }

    fn by_name(self, figures: impl Iterator<Item = (OptionNo, Value)>) -> Value {
        let named = figures.map(|(option, figure)| (self.of(option).to_owned(), figure));
        named.collect::<Map<_, _>>().into()
    }

    fn powers<'w>(self, weights: impl IntoIterator<Item = (&'w OptionNo, &'w Weight)>) -> Value {
        self.by_name(weights.into_iter().map(|(option, weight)| (*option, number(weight.power))))
    }

    fn in_order(self, figures: impl Iterator<Item = Value>) -> Value {
        self.by_name((0..).map(OptionNo).zip(figures))
    }

    fn result(self, result: &MethodCount, seats: u32) -> Value {
        let MethodCount { method, count, winners } = result;
        let mut report = json!({"method": method.as_str()});
        if !matches!(count, OptionCount::Funded(_)) {
            // Programs that know only one winner must not take the first of several for it.
            if seats == 1 {
                report["winner"] = winners.elected.first().map(|winner| self.of(*winner)).into();
            }
            report["elected"] = self.list(&winners.elected);
            report["tied"] = self.list(&winners.tied);
        }
        if let OptionCount::Election(ElectionCount { vacancy: Some(Vacancy::NoMajority { run_off, .. }), .. }) = count {
            report["run_off"] = self.list(run_off);
        }
        merge(&mut report, self.figures(count));
        report
    }

    fn figures(self, count: &OptionCount) -> Value {
        match count {
            OptionCount::Totals(totals) => self.totals(&totals.options),
            OptionCount::Runoff(runoff) => self.rounds(runoff),
            OptionCount::Schulze(schulze) => self.pairs(&schulze.pairwise, &schulze.order()),
            OptionCount::Funded(funding) => self.funding(funding),
            OptionCount::Election(count) => match &count.figures {
                ElectionFigures::Totals(totals) => self.totals(&totals.options),
                ElectionFigures::Runoff(runoff) => self.rounds(runoff),
                ElectionFigures::Order(schulze) => self.pairs(&schulze.pairwise, &schulze.order),
                ElectionFigures::Stv(stv) => json!({
                    "quota": number(stv.quota),
                    "stages": stv.stages.iter().map(|stage| self.stage(stage)).collect::<Value>(),
                }),
            },
        }
    }

    fn totals(self, totals: &[Weight]) -> Value {
        json!({"votes": self.in_order(totals.iter().map(|total| number(total.power)))})
    }

    fn rounds(self, runoff: &Runoff) -> Value {
        let rounds = runoff.rounds.iter().map(|round| {
            let left = round.elimination.as_ref();
            let tie = left.and_then(|left| left.tie.as_ref());
            json!({
                "votes": self.powers(&round.continuing),
                "exhausted": number(round.exhausted.power),
                "eliminated": left.map(|left| self.of(left.option)),
                "tied": self.list(tie.map_or(&[], |tie| &tie.options)),
            })
        });
        json!({"rounds": rounds.collect::<Value>()})
    }

    fn stage(self, stage: &Stage) -> Value {
        let transfer = stage.transfer.as_ref().map(|transfer| {
            json!({
                "kind": transfer.kind,
                "from": self.of(transfer.option),
                "votes": number(transfer.votes),
                "to": self.powers(&transfer.to),
                "exhausted": number(transfer.exhausted.power),
                "tied": self.list(transfer.tie.as_ref().map_or(&[], |tie| &tie.options)),
            })
        });
        let votes = stage.votes.iter().map(|(option, votes)| (*option, number(*votes)));
        json!({
            "transfer": transfer,
            "votes": self.by_name(votes),
            "exhausted": number(stage.exhausted),
            "lost": number(stage.lost),
            "elected": self.list(&stage.elected),
        })
    }

    fn pairs(self, pairwise: &[Vec<u128>], order: &[Vec<OptionNo>]) -> Value {
        let rows = pairwise.iter().map(|row| self.in_order(row.iter().copied().map(number)));
        json!({
            "pairwise": self.in_order(rows),
            "order": order.iter().map(|equal| self.list(equal)).collect::<Value>(),
        })
    }

    fn funding(self, funding: &Funding) -> Value {
        let funded = funding.funded.iter().map(|funded| {
            json!({
                "name": self.of(funded.option),
                "paid": number(funded.paid_ppb),
                "supporters": funded.supporters.heads,
            })
        });
        let mut report = json!({"funded": funded.collect::<Value>(), "left": number(funding.left_ppb)});
        if let Some(greedy) = &funding.greedy {
            report["rule"] = rule_name(funding).into();
            report["scores"] = self.in_order(greedy.scores.iter().copied().map(number));
            report["tied"] = self.list(&greedy.tied);
        }
        if let Some(completion) = &funding.completion {
            report["completion"] =
                json!({"added": number(completion.added_ppb), "budget": number(completion.budget_ppb)});
        }
        report
    }
}
