//! A virtual agent's talk with the customer, one request at a time.

use super::machine::{Course, Machine, Move, exit};
use super::state::Phase;
use super::{Input, Request, Speech};
use crate::agent_request;
use crate::check::uses::BOT_QUEUE;
use crate::exits::{HAND_OVER, SILENCE, SOLVED};
use crate::facts::Value;
use crate::format::Bot;
use crate::limits::{BOT_MESSAGES_MAX, CHOICES_MAX, FRAGMENTS_MAX, TEXT_MAX};
use crate::plain::cut;
use crate::reply::{Next, Reply};

impl Machine<'_> {
    pub(super) fn meet(&mut self, bot: &Bot) -> Course {
        self.set(BOT_QUEUE, Value::Text(String::new()))?;
        let text = self.fill(&bot.text)?;
        if !text.is_empty() {
            let speech = Speech {
                text,
                person: bot.person.clone(),
                bot: bot.bot.clone(),
                is_first: true,
                ..Speech::default()
            };
            self.say(speech, Vec::new());
            self.run.unheard.clear();
        }
        if self.run.unheard.iter().any(|text| agent_request::is_asked_for(text, &bot.person)) {
            self.run.unheard.clear();
            return exit(HAND_OVER);
        }
        self.go_on(bot, 0)
    }

    pub(super) fn talk(&mut self, bot: &Bot, input: Input) -> Course {
        let (turns, is_thinking) = match self.run.phase {
            Phase::Requesting { turns, .. } => (turns, true),
            Phase::Listening { turns } => (turns, false),
            _ => (0, false),
        };
        match input {
            Input::Says(_) if agent_request::is_asked_for(&self.run.message, &bot.person) => {
                self.run.unheard.clear();
                exit(HAND_OVER)
            }
            Input::Says(_) => {
                self.keep_unheard();
                let may_go_on =
                    bot.pause_s > 0 && self.run.payload.is_empty() && self.run.unheard.len() < FRAGMENTS_MAX;
                match (is_thinking, may_go_on) {
                    (true, _) => Ok(Move::Stay),
                    (false, true) => self.wait(Phase::Listening { turns }, bot.pause_s),
                    (false, false) => self.go_on(bot, turns),
                }
            }
            Input::Pause => self.go_on(bot, turns),
            Input::Bot(reply) => self.pass_on(bot, reply, turns),
            _ if is_thinking => Err("the bot has not answered in time".to_owned()),
            _ => exit(SILENCE),
        }
    }

    /// Gives the bot what the customer has written, or waits for that.
    fn go_on(&mut self, bot: &Bot, turns: u32) -> Course {
        if self.run.unheard.is_empty() {
            return self.wait(Phase::Listening { turns }, bot.timeout_s);
        }
        let texts = std::mem::take(&mut self.run.unheard);
        // A bot cannot read a file.
        if turns >= bot.turns_max || texts.iter().all(|text| text.trim().is_empty()) {
            return exit(HAND_OVER);
        }
        let payload = std::mem::take(&mut self.run.payload);
        self.request(Request::Bot { bot: bot.bot.clone(), texts, payload }, turns)
    }

    fn pass_on(&mut self, bot: &Bot, Reply { mut messages, next, queue }: Reply, turns: u32) -> Course {
        messages.truncate(BOT_MESSAGES_MAX);
        let count = messages.len();
        // Only a channel's last message shows buttons.
        let mut choices: Vec<_> =
            messages.iter().flat_map(|message| message.choices.clone()).take(CHOICES_MAX).collect();
        for (index, message) in messages.into_iter().enumerate() {
            let awaits_answer = index + 1 == count && next == Next::Continue;
            let speech = Speech {
                text: cut(message.text.trim(), TEXT_MAX),
                person: if awaits_answer { bot.person.clone() } else { String::new() },
                bot: bot.bot.clone(),
                is_first: index == 0 && turns == 0 && bot.text.is_empty(),
                ..Speech::default()
            };
            self.say(speech, if awaits_answer { std::mem::take(&mut choices) } else { Vec::new() });
        }
        match next {
            // A customer who has written meanwhile has not finished.
            Next::Close if self.run.unheard.is_empty() => exit(SOLVED),
            Next::Close | Next::Continue => self.go_on(bot, turns + 1),
            Next::HandOver => self.set(BOT_QUEUE, Value::Text(queue)).and_then(|()| exit(HAND_OVER)),
        }
    }
}
