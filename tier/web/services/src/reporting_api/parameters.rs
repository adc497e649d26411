//! Parses query parameters. An unknown one is rejected, because a misspelt filter must not widen a report.

use super::client::Client;
use super::names;
use messages::accounts::cluster_config::{self, Kind, Resource};
use reports::file_formats::{Format, Reader, Separator, Style};
use reports::{Dimension, Filter, Language, Period, Span, Time};
use schemars::JsonSchema;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use strum::VariantArray;
use web_base::http::Request;
use web_base::{Problem, Result};

pub(super) const PERIOD: &[&str] = &["from", "to", "span", "zone"];
pub(super) const FILE: &[&str] = &["format", "separator"];
pub(super) const TIMES: &[Time] = Time::VARIANTS;

/// Each dimension's name is that of its filter.
pub(super) fn filter_names() -> Vec<&'static str> {
    Dimension::ALL.iter().map(|dimension| dimension.word()).collect()
}

/// A period as it is asked for.
#[derive(Default, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
#[schemars(inline)]
pub(super) struct PeriodRequest {
    #[schemars(with = "Option<reports::Day>")]
    from: Option<String>,
    #[schemars(with = "Option<reports::Day>")]
    to: Option<String>,
    #[schemars(with = "Option<Span>")]
    span: Option<String>,
    zone: Option<String>,
}

impl PeriodRequest {
    /// `span` and `zone` are those of the report, for a request that names none. An empty zone is UTC.
    pub(super) fn period(self, now: i64, span: Option<Span>, zone: &str) -> Result<Period> {
        let zone = self.zone.unwrap_or_else(|| if zone.is_empty() { "UTC" } else { zone }.to_owned());
        let period = match (self.from, self.to, self.span, span) {
            (Some(from), Some(to), None, _) => Period { from: from.parse()?, to: to.parse()?, zone },
            (None, None, Some(span), _) => names::read("span", &span, Span::ALL)?.period(now, &zone)?,
            (None, None, None, Some(span)) => span.period(now, &zone)?,
            _ => {
                return Err(Problem::invalid(
                    "give either both 'from' and 'to', such as 2026-10-25, or a 'span'",
                ));
            }
        };
        if period.from > period.to {
            let Period { from, to, .. } = period;
            return Err(Problem::invalid(format!("'from' ({from}) is after 'to' ({to}): swap them")));
        }
        period.check()?;
        Ok(period)
    }
}

pub(super) struct Parameters(Vec<(String, String)>);

impl Parameters {
    pub(super) fn of(request: &Request, known: &[&[&str]]) -> Result<Self> {
        let query = request.head.uri.query().unwrap_or_default();
        let mut pairs: Vec<(String, String)> =
            form_urlencoded::parse(query.as_bytes()).into_owned().collect();
        pairs.sort_by(|(one, _), (other, _)| one.cmp(other));
        let known = known.concat();
        match pairs.iter().find(|(name, _)| !known.contains(&name.as_str())) {
            Some((name, _)) if known.is_empty() => {
                Err(Problem::invalid(format!("this request takes no parameters: leave '{name:.80}' out")))
            }
            Some((name, _)) => {
                Err(Problem::invalid(names::refusal("parameter of this request", name, known)))
            }
            None => Ok(Self(pairs)),
        }
    }

    fn all(&self, wanted: &str) -> Vec<&str> {
        self.0.iter().filter(|(name, _)| name == wanted).map(|(_, value)| value.as_str()).collect()
    }

    pub(super) fn get(&self, name: &str) -> Result<Option<&str>> {
        match self.all(name)[..] {
            [] => Ok(None),
            [value] => Ok(Some(value)),
            _ => Err(Problem::invalid(format!("give '{name}' only once"))),
        }
    }

    pub(super) fn word<T: Serialize + DeserializeOwned>(&self, name: &str, all: &[T]) -> Result<Option<T>> {
        self.get(name)?.map(|given| names::read(name, given, all)).transpose()
    }

    pub(super) fn number(&self, name: &str, least: usize, most: usize) -> Result<Option<usize>> {
        let wrong = || Problem::invalid(format!("'{name}' is a whole number from {least} to {most}"));
        let read =
            |text: &str| text.parse().ok().filter(|number| (least..=most).contains(number)).ok_or_else(wrong);
        self.get(name)?.map(read).transpose()
    }

    /// The other parameters as one string that does not depend on their order.
    pub(super) fn without(&self, left_out: &[&str]) -> String {
        let kept = self.0.iter().filter(|(name, _)| !left_out.contains(&name.as_str()));
        form_urlencoded::Serializer::new(String::new()).extend_pairs(kept).finish()
    }

    pub(super) fn days(&self) -> Result<PeriodRequest> {
        let own = |name| Result::Ok(self.get(name)?.map(str::to_owned));
        Ok(PeriodRequest { from: own("from")?, to: own("to")?, span: own("span")?, zone: own("zone")? })
    }

    /// The file that is asked for in place of JSON.
    pub(super) fn file(&self) -> Result<Option<Style>> {
        let separator = self.word("separator", Separator::VARIANTS)?.unwrap_or_default();
        let format = self.word("format", Format::VARIANTS)?.filter(|format| *format != Format::Json);
        Ok(format.map(|format| Style { format, separator, reader: Reader::Program }))
    }

    pub(super) async fn filters(&self, client: &Client) -> Result<Vec<Filter>> {
        let mut filters = Vec::new();
        for &dimension in Dimension::ALL {
            let values: Vec<String> = self.all(dimension.word()).into_iter().map(str::to_owned).collect();
            if !values.is_empty() {
                filters.push(Filter { dimension, values });
            }
        }
        with_ids(client, filters).await
    }
}

/// Resolves the names in filters to IDs. An unknown value is rejected if all valid values are known.
pub(super) async fn with_ids(client: &Client, mut filters: Vec<Filter>) -> Result<Vec<Filter>> {
    Filter::check_all(&filters)?;
    for Filter { dimension, values } in &mut filters {
        let kind = match dimension {
            Dimension::Queue => Kind::Queue,
            Dimension::Agent => Kind::Agent,
            Dimension::Touchpoint => Kind::Touchpoint,
            Dimension::Channel | Dimension::Direction | Dimension::Author => {
                values.iter_mut().for_each(|value| value.make_ascii_lowercase());
                check_words(*dimension, values)?;
                continue;
            }
            _ => continue,
        };
        let known = cluster_config::list(client.store(), &client.domain.id, kind).await?;
        *values = values.iter().map(|value| ids(&known, kind, value)).collect::<Result<Vec<_>>>()?.concat();
    }
    Ok(filters)
}

fn check_words(dimension: Dimension, values: &[String]) -> Result {
    let known = dimension.values(Language::ENGLISH);
    let ids = || known.iter().map(|key| key.id.as_str());
    match values.iter().find(|value| !value.is_empty() && !ids().any(|id| id == *value)) {
        Some(value) => Err(Problem::invalid(names::refusal(dimension.word(), value, ids()))),
        None => Ok(()),
    }
}

/// Several resources can have the same name. The empty value means "none".
fn ids(known: &[Resource], kind: Kind, value: &str) -> Result<Vec<String>> {
    if value.is_empty() {
        return Ok(vec![String::new()]);
    }
    let name = value.trim().to_lowercase();
    let named = known.iter().filter(|one| one.id == value || one.name.to_lowercase() == name);
    let ids: Vec<String> = named.map(|one| one.id.clone()).collect();
    if ids.is_empty() {
        return Err(Problem::invalid(format!(
            "'{value:.80}' is not a known {}: give its ID or its name",
            kind.word()
        )));
    }
    Ok(ids)
}
