//! The metrics of the knowledge base's use.

use super::Event;
use opentelemetry::KeyValue;
use opentelemetry::metrics::Counter;

pub(super) struct Metrics {
    events: Counter<u64>,
    tokens: Counter<u64>,
    dropped: Counter<u64>,
}

impl Default for Metrics {
    fn default() -> Self {
        let meter = opentelemetry::global::meter("centralita");
        let events = meter
            .u64_counter("centralita.knowledge.events")
            .with_description("Uses and ratings of articles, questions, and outcomes of drafts, by kind.")
            .build();
        let tokens = meter
            .u64_counter("centralita.knowledge.tokens")
            .with_description("Tokens that language models reported, by use and direction.")
            .build();
        let dropped = meter
            .u64_counter("centralita.knowledge.dropped_events")
            .with_description(
                "Events left out of the knowledge measures, because too many waited for the store.",
            )
            .build();
        // A rate misses the first increase of a series that did not exist.
        dropped.add(0, &[]);
        events.add(0, &[KeyValue::new("kind", articles::insights::Counter::Views.word())]);
        Self { events, tokens, dropped }
    }
}

impl Metrics {
    pub(super) fn count(&self, event: Event) {
        let Event::Tokens { purpose, input, output } = event else {
            return self.events.add(1, &[KeyValue::new("kind", event.counter().word())]);
        };
        for (direction, tokens) in [("input", input), ("output", output)] {
            self.tokens
                .add(tokens, &[KeyValue::new("use", purpose.word()), KeyValue::new("direction", direction)]);
        }
    }

    pub(super) fn count_dropped(&self) {
        self.dropped.add(1, &[]);
    }
}
