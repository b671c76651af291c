//! Reports each log line to the driver.

use std::fmt;

use aegis_simulation::fact::{Fact, LogLine};
use anyhow::Result;
use tracing::field::{Field, Visit};
use tracing::{Event, Subscriber};
use tracing_subscriber::filter::Targets;
use tracing_subscriber::layer::{Context, Layer, SubscriberExt as _};

use crate::system;

/// The usual lines without those of requests, and the lines on which the invariants are checked.
const FILTER: &str = "info,openraft=error,aegis::http=warn,aegis_raft::applier=trace,\
                      aegis_committee::validator=trace,aegis_committee::disk=trace,aegis_committee::verdicts=trace,\
                      aegis::comparison::hashing=debug";

/// `RUST_LOG` adds to the filter.
pub(crate) fn report() -> Result<()> {
    let more = std::env::var("RUST_LOG").map_or_else(|_| String::new(), |more| format!(",{more}"));
    let filter: Targets = format!("{FILTER}{more}").parse()?;
    let subscriber = tracing_subscriber::registry().with(filter).with(Reporter);
    std::panic::set_hook(Box::new(|panic| {
        tracing::error!(target: "panic", "{panic}");
        // The process may abort next.
        system::flush();
    }));
    Ok(tracing::subscriber::set_global_default(subscriber)?)
}

struct Reporter;

impl<S: Subscriber> Layer<S> for Reporter {
    fn on_event(&self, event: &Event<'_>, _: Context<'_, S>) {
        let mut fields = Fields(LogLine {
            level: event.metadata().level().to_string(),
            target: event.metadata().target().to_owned(),
            ..LogLine::default()
        });
        event.record(&mut fields);
        system::report(Fact::Logged(fields.0));
    }
}

struct Fields(LogLine);

impl Visit for Fields {
    fn record_str(&mut self, field: &Field, value: &str) {
        match field.name() {
            "message" | "event" => self.0.message = value.to_owned(),
            name => self.0.fields.push((name.to_owned(), value.to_owned())),
        }
    }

    fn record_debug(&mut self, field: &Field, value: &dyn fmt::Debug) {
        self.record_str(field, &format!("{value:?}"));
    }
}
