//! `ctl hours`: shows or sets a queue's opening hours.

use super::client::Client;
use super::output::{Output, facts, short};
use super::schedule::instant;
use super::settings::missing;
use super::{get, partial_update, queue_name};
use node::failure::Failure;
use proto::v1;
use proto::v1::hours::Closing;
use proto::v1::queue_hours::State;
use proto::v1::supervisor_client::SupervisorClient;

pub(super) const EXAMPLES: &str = "\
Examples:
  centralita ctl hours queue_1_1
  centralita ctl hours queue_1_1 office
  centralita ctl hours queue_1_1 office --serve-out
  centralita ctl hours queue_1_1 --hold              # the same schedule
  centralita ctl hours queue_1_1 --none

A queue makes offers during its opening hours. After closing, conversations keep waiting with
their age, and current offers keep ringing. With --serve-out, offers continue until no
conversation waits or rings. Omitted settings are unchanged.
The queue's policy handles arrivals while it is closed:
  centralita ctl policy queue_1_1 --add-rule '0s when open < 1 then close \"we are closed\"'";

/// Shows or sets a queue's opening hours.
#[derive(Debug, clap::Args)]
pub(super) struct Hours {
    /// Queue id or name.
    queue: String,
    /// The name of a schedule of its domain.
    #[arg(conflicts_with = "none")]
    schedule: Option<String>,
    /// Serve the waiting conversations after closing time.
    #[arg(long)]
    serve_out: bool,
    /// Keep conversations waiting until the next opening: the default.
    #[arg(long, conflicts_with = "serve_out")]
    hold: bool,
    /// Remove the opening hours: the queue is always open.
    #[arg(long, conflicts_with_all = ["serve_out", "hold"])]
    none: bool,
}

impl Hours {
    pub(super) async fn run(
        mut self,
        client: &Client,
        out: Output,
        supervisor: String,
    ) -> Result<(), Failure> {
        queue_name::resolve(client, &mut self.queue).await?;
        if self.schedule.is_none() && !self.serve_out && !self.hold && !self.none {
            let queue = get::queue(client, &self.queue).await?;
            let hours = queue.hours.clone().unwrap_or_default();
            return out.print("QueueHours", &hours, |hours| {
                let hours = queue.hours.as_ref().map(|_| hours.clone());
                shown(&v1::Queue { hours, ..queue })
            });
        }
        let done = partial_update::change(|| async {
            let found = get::queue(client, &self.queue).await?;
            let present = found.hours.and_then(|hours| hours.hours);
            let request = v1::SetHoursRequest {
                mutation: partial_update::mutation_of(found.version),
                supervisor: supervisor.clone(),
                queue: self.queue.clone(),
                hours: if self.none { None } else { Some(self.over(present)?) },
            };
            let call = || async { SupervisorClient::new(client.channel()).set_hours(request.clone()).await };
            client.call(call).await
        });
        out.done(&done.await?)
    }

    /// The present hours with what is given in place of them.
    fn over(&self, present: Option<v1::Hours>) -> Result<v1::Hours, Failure> {
        let closing = match (self.serve_out, self.hold, &present) {
            (true, ..) => Closing::ServeOut,
            (false, false, Some(present)) => present.closing(),
            (false, ..) => Closing::Hold,
        };
        let schedule = self.schedule.clone().or(present.map(|present| present.schedule));
        let schedule = schedule.ok_or_else(|| {
            let domain = get::domain_of(&self.queue);
            missing(&format!(
                "{} has no schedule yet: name one of those that `centralita ctl schedules {domain}` lists",
                self.queue
            ))
        })?;
        Ok(v1::Hours { schedule, closing: closing.into() })
    }
}

fn shown(queue: &v1::Queue) -> String {
    let Some(hours) = &queue.hours else { return format!("{} has no hours: it is always open", queue.id) };
    let kept = hours.hours.clone().unwrap_or_default();
    let closing =
        if kept.closing() == Closing::ServeOut { "serves out who waits" } else { "holds who waits" };
    let next = match (hours.until_ms, hours.state()) {
        (None, _) => "nothing changes ever".to_owned(),
        (Some(until_ms), State::Open) => format!("hours end at {}", instant(until_ms)),
        (Some(until_ms), _) => format!("opens at {}", instant(until_ms)),
    };
    let state = short(hours.state().as_str_name(), "STATE_");
    facts([
        ("queue", queue.id.clone()),
        ("schedule", kept.schedule),
        ("when hours end", closing.to_owned()),
        ("state", state),
        ("next", next),
    ])
    .to_string()
}

/// Whether a queue makes offers, in a word.
pub(super) fn state(queue: &v1::Queue) -> String {
    match &queue.hours {
        _ if queue.paused => "paused".to_owned(),
        Some(hours) => short(hours.state().as_str_name(), "STATE_"),
        None => "open".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::Parser;

    #[derive(Parser)]
    struct Only {
        #[command(flatten)]
        hours: Hours,
    }

    #[test]
    fn what_is_not_given_stays() {
        let over = |args: &[&str], present: Option<(&str, Closing)>| {
            let hours =
                Only::try_parse_from(["ctl", "queue_1_1"].iter().chain(args)).expect("well formed").hours;
            let present = present.map(|(of, how)| v1::Hours { schedule: of.into(), closing: how.into() });
            hours.over(present).map(|hours| (hours.schedule.clone(), hours.closing())).ok()
        };
        let office = |closing| Some(("office", closing));
        for (args, present, result) in [
            (&["night"][..], None, Some(("night", Closing::Hold))),
            (&["night"], office(Closing::ServeOut), Some(("night", Closing::ServeOut))),
            (&["night", "--hold"], office(Closing::ServeOut), Some(("night", Closing::Hold))),
            (&["--serve-out"], office(Closing::Hold), office(Closing::ServeOut)),
            (&["--serve-out"], None, None),
        ] {
            let result = result.map(|(schedule, closing)| (schedule.to_owned(), closing));
            assert_eq!(over(args, present), result, "{args:?}");
        }
    }

    #[test]
    fn a_queue_says_how_it_stands() {
        let mut queue = v1::Queue { id: "queue_1_1".into(), ..Default::default() };
        assert_eq!((shown(&queue).contains("always open"), state(&queue)), (true, "open".to_owned()));
        let hours = v1::Hours { schedule: "office".into(), closing: Closing::ServeOut.into() };
        let until_ms = Some(1_796_058_000_000);
        queue.hours = Some(v1::QueueHours { hours: Some(hours), state: State::Closing.into(), until_ms });
        let said = shown(&queue);
        assert!(said.contains("serves out") && said.contains("opens at 2026-11-30"), "{said}");
        assert_eq!(state(&queue), "closing");
        queue.paused = true;
        assert_eq!(state(&queue), "paused");
    }
}
