//! Explains recurring votes.

use aegis_answers::proposals::{Proposal, SeriesPlan, SeriesPosition};
use aegis_language::{Text, t};
use aegis_ledger::{Interval, Status};

use crate::time::local;

/// Says which vote of a series a proposal is, and how the series continues. Returns `None` if the vote does not recur.
pub fn series_text(proposal: &Proposal) -> Option<Text> {
    let is_waiting = proposal.status == Status::Draft || proposal.status == Status::Review;
    let state = &proposal.state;
    describe(state.series.as_ref(), state.repeats.as_ref(), is_waiting)
}

/// The first vote has no position until it opens.
fn describe(position: Option<&SeriesPosition>, plan: Option<&SeriesPlan>, is_waiting: bool) -> Option<Text> {
    let place = position.map(|position| position.place).or(plan.map(|_| 1))?;
    let times = plan.and_then(|plan| plan.times);
    let vote = match times {
        Some(times) => t!("series-vote", place, times),
        None => t!("series-vote-place", place),
    };
    let first = position.map(|position| position.first).filter(|_| place > 1);
    let since = first.map(|first| t!("series-since", first = first.to_string()));
    let next = match position.map(|position| (&position.next, &position.ended)) {
        Some((Some(next), _)) => t!("series-follows-cancelling-ends-series", next = next.to_string()),
        Some((None, Some(reason))) => t!("series-no-other-vote-follows", reason = Text::untranslated(reason)),
        _ if times == Some(place) => t!("series-last-one"),
        _ if is_waiting => t!("series-cancelling-ends-series"),
        _ => t!("series-no-other-vote-planned"),
    };
    Some(t!("series-place-and-next", place = Text::series([Some(vote), plan.map(plan_text), since]), next))
}

fn plan_text(plan: &SeriesPlan) -> Text {
    let every = match plan.every {
        Interval::Months(12) => t!("series-yearly"),
        Interval::Minutes(count) => t!("series-every-minute-every-minutes", count),
        Interval::Hours(count) => t!("series-hourly-every-hours", count),
        Interval::Days(count) => t!("series-daily-every-days", count),
        Interval::Weeks(count) => t!("series-weekly-every-weeks", count),
        Interval::Months(count) => t!("series-monthly-every-months", count),
    };
    let zone = plan.time_zone.as_ref().map(|zone| t!("series-time", zone));
    let until = plan.until.map(|until| t!("series-until", until = local(until.timestamp())));
    Text::paragraph([Some(every), zone, until])
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn told(position: &Value, plan: &Value, is_waiting: bool) -> Option<String> {
        let position: Option<_> = serde_json::from_str(&position.to_string()).unwrap();
        let plan: Option<_> = serde_json::from_str(&plan.to_string()).unwrap();
        describe(position.as_ref(), plan.as_ref(), is_waiting).map(|text| text.to_string())
    }

    #[test]
    fn every_vote_of_a_series_says_which_one_it_is() {
        let monthly = json!({"every": {"months": 1}, "times": 5});
        let at = |place: u32| json!({"first": "prop_3", "place": place});
        let followed = json!({"first": "prop_3", "place": 1, "next": "prop_9"});
        let ended = json!({"first": "prop_3", "place": 1, "ended": "no room"});
        for (position, is_waiting, expected) in [
            (Value::Null, true, "vote 1 of 5, monthly; cancelling it ends the series"),
            (Value::Null, false, "vote 1 of 5, monthly; no other vote is planned"),
            (followed, false, "vote 1 of 5, monthly; prop_9 follows; cancelling it ends the series"),
            (ended, false, "vote 1 of 5, monthly; no other vote follows: no room"),
            (at(2), true, "vote 2 of 5, monthly, since prop_3; cancelling it ends the series"),
            (at(5), true, "vote 5 of 5, monthly, since prop_3; it is the last one"),
        ] {
            assert_eq!(told(&position, &monthly, is_waiting).unwrap(), expected);
        }
        assert_eq!(told(&Value::Null, &Value::Null, true), None);
        let of_older_node = told(&at(2), &Value::Null, false).unwrap();
        assert_eq!(of_older_node, "vote 2, since prop_3; no other vote is planned");
        let plan = json!({"every": {"weeks": 2}, "until": "2027-06-15T12:00:00Z", "time_zone": "Europe/Berlin"});
        let text = told(&at(2), &plan, true).unwrap();
        let expected = "vote 2, every 2 weeks in Europe/Berlin time until 2027-06-1";
        assert!(text.starts_with(expected), "{text}");
    }
}
