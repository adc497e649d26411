//! The measures as CSV files.

use super::measures::{self, KnowledgeDay, KnowledgeMeasures, KnowledgeMeasuresRequest};
use ::articles::insights::Counter::{self, *};
use ::articles::insights::counts::Totals;
use reports::Language;
use reports::file_formats::{Cell, Column, Format, Heading, Kind, Reader, Separator, Style};
use web_base::Caller;
use web_base::Result;
use web_base::api::{answers, requests};

const OF_ARTICLES: &[Counter] = &[Views, BotUses, DeskUses, Helpful, NotHelpful];
const OF_QUESTIONS: &[Counter] =
    &[AnsweredSearches, UnansweredSearches, AnsweredQuestions, UnansweredQuestions];
const OF_DRAFTS: &[Counter] = &[DraftsTaken, DraftsEdited, DraftsDropped];
const OF_MODELS: &[Counter] = &[ModelRequests, InputTokens, OutputTokens];

#[derive(Default, serde::Deserialize, ts_rs::TS)]
#[serde(rename_all = "snake_case")]
enum KnowledgeTable {
    #[default]
    Days,
    Articles,
    Tokens,
}

requests! {
    pub(super) struct KnowledgeExportRequest {
        period: KnowledgeMeasuresRequest,
        table: KnowledgeTable,
        separator: Separator,
    }
}

answers! {
    pub(super) struct KnowledgeExport {
        csv: String,
    }
}

/// Some leading columns, and then one for each counter.
struct Table {
    heading: Heading,
    counters: Vec<Counter>,
    rows: Vec<Vec<Cell>>,
}

impl Table {
    fn new(leading: &[(&str, Kind)], counters: &[Counter]) -> Self {
        let mut columns: Vec<Column> =
            leading.iter().map(|(title, kind)| Column::new(*title, *kind)).collect();
        columns.extend(counters.iter().map(|counter| Column::new(counter.word(), Kind::Count)));
        Self {
            heading: Heading { title: String::new(), columns },
            counters: counters.to_vec(),
            rows: Vec::new(),
        }
    }

    fn add(&mut self, mut cells: Vec<Cell>, counts: &Totals) {
        cells.extend(
            self.counters.iter().map(|counter| Cell::Count(counts.get(counter).copied().unwrap_or(0))),
        );
        self.rows.push(cells);
    }
}

pub(super) async fn csv(caller: &Caller, request: KnowledgeExportRequest) -> Result<KnowledgeExport> {
    let measures = measures::read(caller, request.period).await?;
    let zone = measures.period.time_zone()?;
    let table = match request.table {
        KnowledgeTable::Days => by_day(measures),
        KnowledgeTable::Articles => by_article(measures),
        KnowledgeTable::Tokens => by_use(measures),
    };
    let style = Style {
        format: Format::Csv,
        separator: request.separator,
        reader: Reader::Person(Language::ENGLISH),
    };
    let file = style.write_table(zone, &table.heading, &table.rows);
    Ok(KnowledgeExport { csv: String::from_utf8_lossy(&file).into_owned() })
}

fn by_day(measures: KnowledgeMeasures) -> Table {
    let leading = [
        ("day", Kind::Text),
        ("solved_by_bot", Kind::Count),
        ("ended_in_flow", Kind::Count),
        ("reached_queue", Kind::Count),
    ];
    let mut table = Table::new(&leading, &[OF_ARTICLES, OF_QUESTIONS, OF_DRAFTS, OF_MODELS].concat());
    for KnowledgeDay { day, counts, self_service } in measures.days {
        let mut cells = vec![Cell::Text(day)];
        cells.extend(match self_service {
            Some(outcomes) => [outcomes.solved, outcomes.unsolved, outcomes.to_agents].map(Cell::Count),
            None => [Cell::Empty, Cell::Empty, Cell::Empty],
        });
        table.add(cells, &counts);
    }
    table
}

fn by_article(measures: KnowledgeMeasures) -> Table {
    let mut table = Table::new(&[("article", Kind::Count), ("title", Kind::Text)], OF_ARTICLES);
    for article in measures.articles {
        table.add(
            vec![Cell::Count(article.id), Cell::text(article.title.unwrap_or_default())],
            &article.counts,
        );
    }
    table
}

fn by_use(measures: KnowledgeMeasures) -> Table {
    let mut table = Table::new(&[("use", Kind::Text)], OF_MODELS);
    for model_use in measures.model_uses {
        table.add(vec![Cell::text(model_use.purpose.word())], &model_use.counts);
    }
    table
}
