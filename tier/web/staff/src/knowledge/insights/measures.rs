//! The endpoint of the Measures screen.

use super::self_service::{self, SelfServiceOutcomes};
use ::articles::insights::counts::{self, Grouping, Totals};
use ::articles::models::Use;
use jiff::ToSpan;
use jiff::civil::Date;
use messages::fair_pool::{Pool, Shares};
use messages::organisation::rights::Right;
use reports::{Day, Period, Span};
use std::collections::BTreeMap;
use web_base::Caller;
use web_base::Result;
use web_base::api::{answers, requests};
use web_services::knowledge::insights;
use workforce::forecasts::calendar::Workspace;

static READERS: Pool = Pool::new(Shares { total: 4, per_account: 2, per_destination: 2 });

requests! {
    pub(super) struct KnowledgeMeasuresRequest {
        span: Span,
        /// A day that replaces the span's first.
        from: Option<Day>,
        /// A day that replaces the span's last.
        to: Option<Day>,
    }
}

answers! {
    pub(super) struct KnowledgeMeasures {
        /// In the workspace's time zone.
        pub(super) period: Period,
        /// Older counts are deleted.
        pub(super) first_kept_day: String,
        /// Each day of the period, up to today.
        pub(super) days: Vec<KnowledgeDay>,
        /// Those that were used or rated.
        pub(super) articles: Vec<ArticleCounts>,
        pub(super) model_uses: Vec<ModelUseCounts>,
    }

    pub(super) struct KnowledgeDay {
        pub(super) day: String,
        pub(super) counts: Totals,
        /// Only for those who may see the reports of the whole workspace.
        pub(super) self_service: Option<SelfServiceOutcomes>,
    }

    pub(super) struct ArticleCounts {
        pub(super) id: i64,
        /// A deleted article has none.
        pub(super) title: Option<String>,
        pub(super) counts: Totals,
    }

    pub(super) struct ModelUseCounts {
        pub(super) purpose: Use,
        pub(super) counts: Totals,
    }
}

pub(super) async fn read(caller: &Caller, request: KnowledgeMeasuresRequest) -> Result<KnowledgeMeasures> {
    let (store, domain) = (caller.store(), &caller.domain);
    let workspace = Workspace::of(domain)?;
    let mut period = request.span.period(store.now(), &workspace.zone_name)?;
    period.from = request.from.unwrap_or(period.from);
    period.to = request.to.unwrap_or(period.to);
    period.check()?;

    insights::save(&caller.tier, &domain.id).await?;
    let _permit = READERS.take(&domain.account, &domain.id, 1).await;
    let days = days(caller, &period, workspace.date_at(store.now())).await?;
    let mut titles = counts::article_titles(store, &domain.id).await?;
    let (mut articles, mut model_uses) = (Vec::new(), Vec::new());
    for (subject, counts) in totals(caller, &period, Grouping::Subject).await? {
        if let Ok(id) = subject.parse::<i64>() {
            articles.push(ArticleCounts { id, title: titles.remove(&id), counts });
        } else if let Some(purpose) = Use::from_word(&subject) {
            model_uses.push(ModelUseCounts { purpose, counts });
        }
    }
    let first_kept_day = insights::first_kept_day(store, domain)?;
    Ok(KnowledgeMeasures { period, first_kept_day, days, articles, model_uses })
}

async fn totals(caller: &Caller, period: &Period, grouping: Grouping) -> Result<BTreeMap<String, Totals>> {
    let (from, to) = (period.from.to_string(), period.to.to_string());
    Ok(counts::totals(caller.store(), &caller.domain.id, &from, &to, grouping).await?)
}

async fn days(caller: &Caller, period: &Period, today: Date) -> Result<Vec<KnowledgeDay>> {
    let mut counts = totals(caller, period, Grouping::Day).await?;
    let mut outcomes = None;
    if caller.has_everywhere(Right::ViewReports) {
        outcomes = Some(self_service::by_day(caller.store(), &caller.domain.id, period).await?);
    }
    let last = today.min(period.to.into());
    let dates = Date::from(period.from).series(1.day()).take_while(|date| *date <= last);
    let days = dates.map(|date| date.to_string()).map(|day| KnowledgeDay {
        counts: counts.remove(&day).unwrap_or_default(),
        self_service: outcomes.as_mut().map(|outcomes| outcomes.remove(&day).unwrap_or_default()),
        day,
    });
    Ok(days.collect())
}
