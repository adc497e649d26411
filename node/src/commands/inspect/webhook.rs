//! `inspect webhook`: a saved webhook's body as its connector reads it.

use super::load;
use crate::failure::{Failure, Kind};
use crate::terminal;
use serde_json::{Value, json};
use std::path::PathBuf;

#[derive(Debug, clap::Args)]
pub struct Args {
    /// The channel that it came on.
    channel: Channel,
    /// The body: Meta's JSON, or Twilio's form.
    file: PathBuf,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

#[derive(Debug, Clone, Copy, clap::ValueEnum)]
enum Channel {
    Whatsapp,
    Messenger,
    #[value(alias = "twilio")]
    Sms,
}

pub fn run(args: &Args) -> Result<(), Failure> {
    let bytes = load(&args.file)?;
    // Editors add a mark and a line's end.
    let body = bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(&bytes).trim_ascii();
    let updates = match args.channel {
        Channel::Whatsapp => channels::whatsapp::read(body),
        Channel::Messenger => channels::messenger::read(body),
        Channel::Sms => channels::sms::twilio::read(body),
    };
    let updates = updates.map_err(|fault| {
        let failure =
            Failure::new(Kind::Config, format!("cannot read {}: {}", args.file.display(), fault.detail));
        failure.remedy("give the body alone, as UTF-8, and the channel that it came on")
    })?;
    let events: Vec<Value> = updates.iter().map(channels::update::Update::facts).collect();
    if args.json {
        println!("{}", terminal::lines(&format!("{:#}", json!({ "events": events }))));
    } else {
        events.iter().for_each(print);
    }
    Ok(())
}

fn print(event: &Value) {
    println!("{}", event["kind"].as_str().unwrap_or_default());
    let is_shown =
        |name: &str, fact: &Value| name != "kind" && ![Value::Null, json!(false), json!([])].contains(fact);
    for (name, fact) in event.as_object().into_iter().flatten().filter(|(name, fact)| is_shown(name, fact)) {
        println!(
            "  {name:<14}{}",
            terminal::line(&fact.as_str().map_or_else(|| fact.to_string(), str::to_owned))
        );
    }
}
