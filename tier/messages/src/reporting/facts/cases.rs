//! A row for each time that a case is solved, and for each SLA target that is met or missed.

use super::changes::{self, Fact};
use crate::base::limits::Fields;
use crate::cases::policy::TargetKind;
use crate::cases::row::Case;
use crate::customers::custom_fields::{self, Entity};
use crate::customers::{companies, contacts};
use crate::sql::NamedValues;
use crate::{Db, Result, Tx, Write, new_id};

/// The columns that both tables have.
#[store::boxed_future]
async fn keys(tx: &Tx, case: &Case, at: i64) -> Result<NamedValues> {
    let Case { conversation, domain, queue, channel, touchpoint, priority, company, .. } = case;
    Ok(values![
        case_id = case.id,
        id = new_id(),
        conversation,
        domain,
        queue,
        agent = case.owner,
        channel,
        touchpoint,
        priority,
        company,
        fields = choices(tx, case).await?.join("\n"),
        policy = case.sla.policy,
        happened_at = at
    ])
}

/// The choices of a case, its contact and its company, as in `Product: Bicycle`. Like tags, they come from lists.
async fn choices(db: &Db, case: &Case) -> Result<Vec<String>> {
    let mut lines = Vec::new();
    for entity in [Entity::Case, Entity::Contact, Entity::Company] {
        let mut fields = custom_fields::of(db, &case.account, entity).await?;
        fields.retain(custom_fields::Field::is_choice);
        let values = match entity {
            _ if fields.is_empty() => Fields::new(),
            Entity::Case => case.choices.0.clone(),
            Entity::Contact => {
                let root = contacts::get(db, &case.contact).await?.root;
                contacts::properties(db, &contacts::family(db, &root).await?)?
            }
            Entity::Company => companies::find(db, &case.company).await?.unwrap_or_default().fields,
        };
        for field in fields {
            let value = values.get(&field.name).and_then(|value| field.read(value).ok());
            lines.extend(value.filter(|value| !value.is_empty()).map(|value| field.report_key(&value)));
        }
    }
    Ok(lines)
}

/// Records that a case is solved.
pub(crate) async fn solve(tx: &Tx, case: &Case, was_answered: bool, at: i64) -> Result {
    let is_first_contact = was_answered
        && *case.conversation == *case.id
        && case.conversation_count == 1
        && case.sla.pauses.is_empty();
    let row = values![resolution_ms = (at - case.created_at).max(0), is_first_contact];
    note(tx, case, Fact::Solution, at);
    Write::insert("solution", keys(tx, case, at).await?.and(row)).within("case_id").run(tx).await
}

pub(crate) async fn add_result(tx: &Tx, case: &Case, target: TargetKind, is_met: bool, at: i64) -> Result {
    note(tx, case, Fact::SlaResult, at);
    let row = keys(tx, case, at).await?.and(values![target, is_met]);
    Write::insert("sla_result", row).within("case_id").run(tx).await
}

/// Records that a solved case was not solved after all. Its resolution target is to be met again.
pub(crate) async fn reopen(tx: &Tx, case: &Case) -> Result {
    note(tx, case, Fact::Solution, case.state_since);
    Write::update("solution", values![case_id = case.id], values![is_reopened = true]).run(tx).await?;
    if case.sla.policy.is_empty() {
        return Ok(());
    }
    note(tx, case, Fact::SlaResult, case.state_since);
    let met = values![case_id = case.id, target = TargetKind::Resolution, is_met = true];
    Write::delete("sla_result", met).run(tx).await
}

/// Takes back that a reply met its target at a time, because the reply has not arrived.
pub(crate) async fn withdraw_reply(tx: &Tx, case: &Case, target: TargetKind, at: i64) -> Result {
    note(tx, case, Fact::SlaResult, at);
    Write::delete("sla_result", values![case_id = case.id, target, is_met = true, happened_at = at])
        .run(tx)
        .await
}

/// Takes a case out of the figures.
pub(crate) async fn forget(tx: &Tx, case: &Case) -> Result {
    for fact in [Fact::Solution, Fact::SlaResult] {
        let sql = format!("DELETE FROM {} WHERE case_id = $1 RETURNING domain, happened_at", fact.word());
        for (domain, at) in tx.all_uncached::<(String, i64)>(&sql, args![case.id]).await? {
            changes::note(tx, &domain, fact, at..=at);
        }
    }
    Ok(())
}

fn note(tx: &Tx, case: &Case, fact: Fact, at: i64) {
    changes::note(tx, &case.domain, fact, at..=at);
}
