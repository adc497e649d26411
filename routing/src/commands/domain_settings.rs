//! `ChangeDomain` and `UpdateDomain`: change a domain's settings with immediate effect.

use super::checks::{Answered, done, each_once, supervisors_only};
use super::{callback, channel_rules, schedule, validate};
use crate::Channel;
use crate::command::By;
use crate::domain::{AgentNo, Cx, Domain, QueueNo};
use crate::event::{EventKind, Subject};
use crate::outcome::DoneWhat;
use crate::settings::{DomainSetting, DomainSettings};

pub(super) fn change(domain: &mut Domain, cx: &mut Cx<'_>, settings: &[DomainSetting], by: &By) -> Answered {
    domain.caller(by)?;
    each_once(settings.iter().map(DomainSetting::name))?;
    let (mut wanted, mut changed) = (domain.settings.clone(), Vec::new());
    for setting in settings {
        let differs = match setting {
            DomainSetting::Schedule(name, schedule) => {
                schedule::check_named(name, schedule.as_ref())?;
                domain.schedules.get(name) != schedule.as_ref()
            }
            field => wanted.set(field.clone()),
        };
        changed.extend(differs.then_some(setting));
    }
    validate::domain(&wanted)?;
    if settings.iter().any(|setting| matches!(setting, DomainSetting::Callback(_))) {
        callback::check(&wanted)?;
    }
    supervisors_only(by)?;
    for setting in &changed {
        if let DomainSetting::Schedule(name, schedule) = setting {
            schedule::check_possible(domain, name, schedule.as_ref())?;
        }
    }

    if changed.iter().any(|setting| setting.is_basic()) {
        replace_basics(domain, cx, &wanted);
    }
    for setting in &changed {
        take_effect(domain, cx, DomainSetting::clone(setting), by.clone());
    }
    let subject = Subject::Domain(domain.id);
    domain.settings_changed(cx, subject, changed.iter().map(|setting| setting.name()).collect(), by);
    done(DoneWhat::Ok, subject)
}

pub(super) fn update(domain: &mut Domain, cx: &mut Cx<'_>, settings: &DomainSettings) -> Answered {
    let (mut wanted, mut changed) = (domain.settings.clone(), settings.each());
    changed.retain(|setting| setting.is_basic() && wanted.set(setting.clone()));
    validate::domain(&wanted)?;
    let (subject, by) = (Subject::Domain(domain.id), cx.by.clone().unwrap_or(By::System));
    replace_basics(domain, cx, &wanted);
    domain.settings_changed(cx, subject, changed.iter().map(DomainSetting::name).collect(), &by);
    done(DoneWhat::Ok, subject)
}

fn replace_basics(domain: &mut Domain, cx: &mut Cx<'_>, wanted: &DomainSettings) {
    end_holds(domain);
    let settings = domain.settings.clone().with_basics(wanted);
    let before = std::mem::replace(&mut domain.settings, settings);
    if before.rank == wanted.rank {
        domain.index.0.follow(wanted);
    } else {
        domain.rerank(|domain| domain.index.0.follow(wanted));
    }
    for channel in Channel::ALL {
        let index = channel.index();
        if wanted.weights[index] < before.weights[index] {
            look_at_lines(domain, channel as u8);
        }
    }
    domain.emit(cx, EventKind::DomainChanged);
}

/// Stores a setting, and brings the state that depends on it up to date. Settings that had an event of their own in release
/// 2d9a98c keep it, for programs that follow it; a new setting needs none.
fn take_effect(domain: &mut Domain, cx: &mut Cx<'_>, setting: DomainSetting, by: By) {
    if matches!(setting, DomainSetting::ChannelRules(_) | DomainSetting::Interruptible(_)) {
        end_holds(domain);
    }
    domain.settings.set(setting.clone());
    let event = match setting {
        DomainSetting::Schedule(name, schedule) => {
            schedule::set(domain, &name, schedule.clone());
            EventKind::ScheduleChanged { name, schedule, by }
        }
        DomainSetting::ChannelRules(rules) => {
            channel_rules::follow(domain);
            EventKind::ChannelRulesChanged { rules, by }
        }
        DomainSetting::OfferRateLimit(pace) => {
            domain.follow_new_pace(cx.now);
            EventKind::PaceChanged { pace, by }
        }
        DomainSetting::IdleTimeout(after) => {
            domain.follow_new_idle_timeout(cx.now);
            EventKind::IdleTimeoutChanged { after, by }
        }
        DomainSetting::Interruptible(channels) => {
            follow_interruptible(domain);
            EventKind::InterruptibleChanged { channels, by }
        }
        DomainSetting::Handling(handling) => EventKind::HandlingChanged { handling, by },
        DomainSetting::Callback(callback) => EventKind::CallbackChanged { callback, by },
        DomainSetting::WeightBounds(bounds) => EventKind::WeightBoundsChanged { bounds, by },
        DomainSetting::Devices(most) => EventKind::DevicesChanged { most, by },
        DomainSetting::DeclineReasons(reasons) => EventKind::DeclineReasonsChanged { reasons, by },
        _ => return,
    };
    domain.emit(cx, event);
}

fn end_holds(domain: &mut Domain) {
    for holder in domain.index.0.holders.clone() {
        domain.end_hold(holder);
    }
}

/// Agents keep their work and their offers; any waiting conversation may fit now.
fn follow_interruptible(domain: &mut Domain) {
    let busy: Vec<AgentNo> =
        domain.agents.iter().filter(|agent| agent.load > 0).map(|agent| agent.no).collect();
    for agent in busy {
        domain.refresh(agent);
    }
    for channel in Channel::ALL {
        look_at_lines(domain, channel as u8);
    }
}

/// Waiting conversations on this channel now weigh less or are blocked less, and may fit an agent.
pub(super) fn look_at_lines(domain: &mut Domain, channel: u8) {
    let lines: Vec<QueueNo> = domain
        .queues
        .iter()
        .filter(|queue| domain.index.0.waited_by(queue.no) & (1 << channel) != 0)
        .map(|queue| queue.no)
        .collect();
    for queue in lines {
        domain.dirty.line(queue, channel);
    }
    let dedicated: Vec<AgentNo> = domain
        .agents
        .iter()
        .filter(|agent| agent.index.0.dedicated.keys().any(|(by, _)| *by == channel))
        .map(|agent| agent.no)
        .collect();
    for agent in dedicated {
        domain.dirty.agent(agent);
    }
}
