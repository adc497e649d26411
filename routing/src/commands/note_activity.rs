//! `NoteActivity`: records user activity at an agent's desk.

use super::checks::{Answered, done};
use crate::command::Desk;
use crate::domain::{Cx, Domain};
use crate::event::Subject;
use crate::outcome::DoneWhat;

pub(super) fn apply(domain: &mut Domain, cx: &mut Cx<'_>, desk: Desk) -> Answered {
    let no = domain.desk(desk)?;
    domain.note_person(cx, no);
    done(DoneWhat::Ok, Subject::Agent(desk.agent))
}
